package import Storage
import Foundation

/// Encrypts private keys that a stored directory has in clear.
extension NodeCertificates {
    private static let keyLimit = 1 << 16

    /// Moves the private key that an earlier release has left in clear into the keyring. The clear file is deleted only
    /// when the keyring has the key on its disk.
    package static func sealKey(_ files: OpenedFiles) throws(StorageError) {
        // Earlier releases stored a key of its own with this certificate. The node signs another one for its own key.
        let api = try SmallFile.read(files.directory.apiCertificate, limit: keyLimit) ?? []
        if String(decoding: api, as: UTF8.self).contains("PRIVATE KEY") {
            try SmallFile.erase(files.directory.apiCertificate)
        }
        guard SmallFile.exists(files.directory.clearKey) else { return }
        if let key = try clearKey(files.directory) { try files.keyring.store(key, name: keyName) }
        try SmallFile.erase(files.directory.clearKey)
    }

    /// Returns the private key that is in clear; nil if there is none. It is the newer one if the keyring has a key,
    /// too, because an earlier release can have replaced it.
    static func clearKey(_ directory: NodeDirectory) throws(StorageError) -> [UInt8]? {
        let key = try SmallFile.read(directory.clearKey, limit: keyLimit) ?? []
        // An interrupted deletion leaves zeros.
        return key.allSatisfy { $0 == 0 } ? nil : key
    }
}
