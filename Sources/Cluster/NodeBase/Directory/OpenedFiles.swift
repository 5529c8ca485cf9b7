import Contract
import Foundation
package import Storage
package import Vault

/// Opened and locked directory of a node, with its configuration and keys.
package struct OpenedFiles: Sendable {
    package let directory: NodeDirectory
    package var configuration: NodeConfiguration
    /// Lock on the directory. It ends when the last copy of this value is released.
    package let lock: DirectoryLock
    package let keyring: Keyring
    package let blind: BlindIndexKey
    /// True at a node of the centre that has joined, but was not added to the group yet. Only members get the group's
    /// keys, so the node draws a search key at each start. It accepts no entries, so the key is never used.
    package let awaitsKeys: Bool
    /// As `OpenOptions.waitsForAbsentVoters`.
    package let waitsForAbsentVoters: Bool
    /// As `OpenOptions.doesOwnWork`.
    package let doesOwnWork: Bool
    /// File of the operator's secret that this start was given. The file that `node.json` names can be closed to the
    /// node, because systemd passes the secret to a service as a credential.
    package let givenSecretFile: String?
    /// Databases without page checksums. The list is empty before `StartRewrite` has run.
    package let oldFiles: OldFiles

    /// Name of the search key in the keyring.
    package static let blindKeyName = "index"

    package var owner: FileOwner { configuration.owner }
    package var verifiedDecisions: VerifiedDecisions {
        VerifiedDecisions(path: directory.verifiedDecisions, key: blind)
    }

    /// - Parameter isReadOnly: true to open the directory without changing anything in it.
    package static func open(_ options: OpenOptions, isReadOnly: Bool = false) throws(NodeError) -> OpenedFiles {
        let directory = NodeDirectory(options.directory)
        guard directory.isInitialised else { throw .noNode(options.directory) }
        let lock = try NodeError.translated(DirectoryLock(directory: directory.root.path, isReadOnly: isReadOnly))
        if !isReadOnly, FileSystem(of: directory.root.path).copiesOnWrite { FileLayer.keepLogIndexInMemory() }
        // An interrupted backup or rewrite can have filled the disk.
        if !isReadOnly { directory.removeBackupCopy() }
        if !isReadOnly { directory.removeRewriteRemains() }
        let configuration: NodeConfiguration
        do {
            configuration = try NodeConfiguration.load(directory)
        } catch {
            throw NodeError(
                .damaged, "\(directory.configuration) cannot be read: \(error).",
                remedy: "Restore the file that `esep node init` or `esep node join` wrote.")
        }
        let versions = UsedVersions(directory: directory, configuration: configuration)
        try versions.check()
        if !isReadOnly { versions.noteProgram() }
        let secretFile = options.secretFile ?? directory.secretFile(configured: configuration.secretFile)
        let secret = try operatorsSecret(directory, file: secretFile)
        return try NodeError.translating { () throws(StorageError) in
            let keyring = try Keyring(
                path: directory.keyring, slot: directory.epochSlot, owner: configuration.owner, secret: secret,
                isReadOnly: isReadOnly, draw: SystemRandom.bytes)
            let held = try keyring.secret(blindKeyName).flatMap { Secret($0) }
            let awaitsKeys = configuration.awaitsKeys == true && held == nil
            guard let blind = held ?? (awaitsKeys ? SystemRandom.secret() : nil) else {
                throw StorageError.damaged(file: directory.keyring, what: "the key of the index is missing")
            }
            return OpenedFiles(
                directory: directory, configuration: configuration, lock: lock, keyring: keyring,
                blind: BlindIndexKey(blind), awaitsKeys: awaitsKeys, waitsForAbsentVoters: options.waitsForAbsentVoters,
                doesOwnWork: options.doesOwnWork, givenSecretFile: options.secretFile, oldFiles: OldFiles(directory))
        }
    }

    /// Returns the means to replace a keyring that does not open. The caller must hold the directory's lock.
    package static func keyringRepair(
        _ options: OpenOptions, _ configuration: NodeConfiguration
    ) throws(NodeError) -> KeyringRepair {
        let directory = NodeDirectory(options.directory)
        let secretFile = options.secretFile ?? directory.secretFile(configured: configuration.secretFile)
        let secret = try operatorsSecret(directory, file: secretFile)
        return try NodeError.translated(
            KeyringRepair(
                path: directory.keyring, slot: directory.epochSlot, owner: configuration.owner, secret: secret,
                draw: SystemRandom.bytes))
    }

    /// Creates the keyring of a new node, with a search key and the key tree of `seed`. Without `seed` the keyring
    /// stays empty, because a node that joins the centre gets the group's keys later.
    package static func makeKeyring(
        _ directory: NodeDirectory, configuration: NodeConfiguration, seed: Secret?
    ) throws(NodeError) -> Keyring {
        let secret = try operatorsSecret(directory, file: configuration.secretFile)
        return try NodeError.translating { () throws(StorageError) in
            let keyring = try Keyring(
                path: directory.keyring, slot: directory.epochSlot, owner: configuration.owner, secret: secret,
                cost: .ofNewKeys, draw: SystemRandom.bytes)
            if let seed {
                try keyring.store(SystemRandom.secret().bytes, name: blindKeyName)
                try keyring.plant(author: configuration.author, seed: seed)
            }
            return keyring
        }
    }

    /// Returns the operator's secret from `file`, or from the node's directory. If the file does not exist and the node
    /// is new, a random secret is written there.
    private static func operatorsSecret(_ directory: NodeDirectory, file: String?) throws(NodeError) -> [UInt8] {
        let path = file ?? directory.secret
        do {
            if !FileManager.default.fileExists(atPath: path) {
                guard !directory.isInitialised else {
                    throw NodeError(
                        .notFound, "The operator's secret is not at \(path).",
                        remedy: "Give its present file with --secret-file.", field: "secret-file")
                }
                try directory.write(SystemRandom.bytes(32), to: path)
            }
            let secret = try directory.read(path)
            guard secret.count >= 16 else {
                throw NodeError(
                    .invalid, "The secret at \(path) has only \(secret.count) bytes.",
                    remedy: "Give a file of at least 16 bytes.", field: "secret-file")
            }
            return secret
        } catch let error as NodeError {
            throw error
        } catch {
            throw NodeError(.damaged, "The secret at \(path) cannot be read or created: \(error).")
        }
    }
}

extension NodeError {
    /// Translates an error of the store.
    package init(_ error: StorageError) {
        let code: Code
        switch error {
        case .full: code = .readOnly
        case .locked: code = .conflict
        case .foreign, .newer, .outdated, .unsafeSettings, .sumTooLarge: code = .refused
        case .wrongSecret: code = .forbidden
        case .damaged, .deletedIndex, .damagedLog, .shortLog, .failedSync: code = .damaged
        case .incompleteIndex, .derivingPersons, .loadingWatchList: code = .starting
        case .notErased, .cannotApply, .failed: code = .inner
        }
        self.init(code, "\(error)", isDefinite: !error.isIndefinite)
    }

    /// Returns the value, or translates its error.
    package static func translated<Result>(
        _ value: @autoclosure () throws(StorageError) -> Result
    ) throws(NodeError) -> Result {
        do throws(StorageError) { return try value() } catch { throw NodeError(error) }
    }

    /// Runs `body` and translates its error.
    package static func translating<Result>(_ body: () throws(StorageError) -> Result) throws(NodeError) -> Result {
        try translated(body())
    }
}

extension NodeConfiguration {
    /// Owner that all database files of the node name.
    package var owner: FileOwner { FileOwner(cluster: clusterBytes, node: "\(role.rawValue) \(place)") }
}
