package import Records
package import Storage

extension CentreStore {
    /// Returns the public keys that bundles were sealed to, in the order of their numbers. The last one is in use.
    package func bundleEpochs() throws(StorageError) -> [BundleEpoch] {
        try file.read { try Self.bundleEpochs($0) }
    }

    static func bundleEpochs(_ connection: Connection) throws -> [BundleEpoch] {
        return try connection.rows("SELECT number, key, open_from FROM bundle_epoch ORDER BY number") {
            BundleEpoch(
                number: UInt32(clamping: $0.integer(0)), key: $0.bytes(1),
                openFrom: UInt32(clamping: $0.integer(2)), officer: "")
        }
    }
}
