import CentreState
import Consensus
import Contract
import Foundation
package import Logging
package import NodeBase
import Records
import Storage
import Vault
import Wire

/// Repair of a member's damaged keyring, before the member opens its other files.
///
/// The member keeps the readable secrets and deletions, and those of `keyring.spare`. It takes the key trees and all
/// other secrets from its peers. It needs no peer if the damage has hit no row. The following start carries out all
/// destruction orders again (`CentreKeys.eraseMissed`), so the keys of a lagging peer bring no destroyed key back.
package struct KeyringRecovery {
    private let options: OpenOptions
    private let directory: NodeDirectory
    private let configuration: NodeConfiguration
    private let logger: Logger

    /// Secrets that no peer has. The counter of key numbers is not among them: a leader continues after the store.
    private static let ownSecrets = [
        NodeCertificates.keyName, PieceSealing.secretName, Keyring.marksName, FormFile.keyName,
    ]

    /// Opens the directory of any node. At the centre, checks the whole keyring, and repairs it if necessary.
    package static func open(_ options: OpenOptions, logger: Logger) async throws(NodeError) -> OpenedFiles {
        let failure: NodeError
        do throws(NodeError) { return try openChecked(options, logger) } catch { failure = error }
        let directory = NodeDirectory(options.directory)
        // A damaged header can also look like the file of a newer release.
        guard [.damaged, .refused, .inner].contains(failure.code),
            let configuration = try? NodeConfiguration.load(directory), configuration.role == .centre
        else { throw failure }
        let recovery = Self(options: options, directory: directory, configuration: configuration, logger: logger)
        guard try await recovery.run() else { throw failure }
        return try openChecked(options, logger)
    }

    private static func openChecked(_ options: OpenOptions, _ logger: Logger) throws(NodeError) -> OpenedFiles {
        let files = try OpenedFiles.open(options)
        guard files.configuration.role == .centre else { return files }
        do throws(StorageError) {
            let path = files.directory.keyring
            if KeyringRepair.isMarked(path) { throw .damaged(file: path, what: Self.metEarlier) }
            try files.keyring.check()
        } catch {
            try? files.keyring.close()
            throw NodeError(error)
        }
        do throws(StorageError) {
            try files.keyring.keepSpare(of: ownSecrets)
        } catch {
            if case .failedSync = error { throw NodeError(error) }
            logger.error("this member cannot repair its keyring without the file keyring.spare: \(error)")
        }
        return files
    }

    private static let metEarlier = "the last run found a damaged page"

    /// Returns false if the start has failed for another reason than a damaged keyring.
    private func run() async throws(NodeError) -> Bool {
        let place = CentreDirectoryTrust(directory: directory, configuration: configuration)
        guard let lock = try? DirectoryLock(directory: directory.root.path) else { return false }
        defer { withExtendedLifetime(lock) {} }
        guard !SmallFile.exists(directory.givenUp), (try? place.isCopied()) == false,
            let repair = try? OpenedFiles.keyringRepair(options, configuration), let found = try? repair.salvage()
        else { return false }
        let log = try? StoredState(ofLogIn: directory, owner: configuration.owner)
        let awaitsKeys = configuration.awaitsKeys == true && (log?.last ?? 0) == 0
        let lacksKeys = !awaitsKeys && found.secret(OpenedFiles.blindKeyName) == nil
        let isMarked = KeyringRepair.isMarked(directory.keyring)
        let damage = found.damage ?? (lacksKeys ? "the key of the index is missing" : nil)
        guard let finding = damage ?? (isMarked ? Self.metEarlier : nil) else { return false }
        logger.error("\(directory.keyring) is damaged: \(finding). The node tries to repair it")
        let isWhole = found.isComplete && !lacksKeys
        var rows = found.rows
        if awaitsKeys {
            // The node gets all other keys when it is added to the group.
            rows = KeyringCopy(secrets: rows.secrets.filter { Self.ownSecrets.contains($0.name) })
            guard found.secret(NodeCertificates.keyName) != nil else { throw refusal(finding, .lostIdentity) }
        } else if !isWhole || isMarked {
            let obstacle = try await replaceByPeers(repair, found, log)
            guard let obstacle else { return true }
            if damage == nil, obstacle == .noPeers {
                // The operator may have put the keyring of a backup here.
                try NodeError.translated(KeyringRepair.unmark(directory.keyring))
                return true
            }
            guard isWhole else { throw refusal(finding, obstacle) }
        }
        try NodeError.translating { () throws(StorageError) in
            try repair.replace { keyring throws(StorageError) in _ = try keyring.merge(rows) }
        }
        logger.notice("the keyring is repaired from its readable rows")
        return true
    }

    // MARK: Keys of peers

    private enum Obstacle { case noPeers, lostIdentity, noAnswer }

    /// Replaces the keyring, or returns why that is impossible. The damaged file is unchanged then.
    private func replaceByPeers(
        _ repair: KeyringRepair, _ found: KeyringSalvage, _ log: StoredState?
    ) async throws(NodeError) -> Obstacle? {
        let own = ReplicaID(UInt64(configuration.author))
        guard let log, log.membership.members != [own] else { return .noPeers }
        guard let identity = try? NodeCertificates.identity(directory, configuration, secret: found.secret) else {
            return .lostIdentity
        }
        let store = readStore()
        let fetch = KeyFetch(
            identity: identity, addresses: Set((store?.addresses ?? []) + configuration.centre),
            suppliers: KeySuppliers(membership: log.membership, last: log.last, term: log.hardState.term))
        logger.notice("this member serves nobody until other members have sent the keys")
        guard let supplies = await fetch.run() else { return .noAnswer }
        try NodeError.translating { () throws(StorageError) in
            try repair.replace { keyring throws(StorageError) in
                let first = try Self.fill(keyring, with: found.rows, supplies)
                // Without keys that the peers have deleted since, the remaining entries would yield other rows.
                if store?.applied ?? log.base.mark.index < min(first, log.last), !log.membership.isSoleVoter(own) {
                    try StoreRepairOrder.give(in: directory, finding: "its next entries need keys that were destroyed")
                }
            }
        }
        let names = supplies.map(\.state.name).joined(separator: ", ")
        logger.notice("the keyring is repaired with the keys of \(names)")
        return nil
    }

    /// Fills an empty keyring. Returns the log index before which entries need keys that the keyring lacks.
    static func fill(
        _ keyring: Keyring, with own: KeyringCopy, _ supplies: [KeyFetch.Supply]
    ) throws(StorageError) -> LogIndex {
        // The count of executed orders begins again, but their keys stay deleted.
        let positions = [CentreKeys.Erased.name, KeyImport.asOf]
        let index = own.secrets.filter { positions.contains($0.name) }.map { CentreKeys.Erased(bytes: $0.bytes).index }
        let asOf = KeyringCopy.Named(name: KeyImport.asOf, bytes: CentreKeys.Erased(index: index.max() ?? 0).bytes)
        // Own secrets come first, so that a deleted seed stays deleted.
        _ = try keyring.merge(KeyringCopy(secrets: own.secrets.filter { !positions.contains($0.name) } + [asOf]))
        let keys = KeyImport(keyring: keyring)
        for part in supplies.flatMap(\.parts) {
            if let copy = keys.gathered(part) { _ = try keys.merge(copy) }
        }
        guard try keyring.authors().contains(AuthorNumber.centre.number) else {
            throw .failed(file: "keyring.sqlite", code: 0, message: "the keys of the other members are incomplete")
        }
        for (author, leaves) in Dictionary(grouping: own.punctured, by: \.author) {
            try keyring.puncture(author: author, leaves: leaves.map(\.leaf))
        }
        return try keys.firstReplayable()
    }

    /// Returns nil if the store cannot be read either. `node.json` then names the peers.
    private func readStore() -> (applied: LogIndex, addresses: [String])? {
        let files = try? StoppedCentreFiles(
            path: directory.store, log: directory.raftLog, owner: configuration.owner, isReadOnly: true)
        defer { try? files?.close() }
        guard let stored = try? files?.stored(), let members = try? files?.members() else { return nil }
        return (stored.applied, members.filter { stored.membership.isMember($0.replica) }.map(\.address))
    }

    private func refusal(_ finding: String, _ obstacle: Obstacle) -> NodeError {
        let what = "\(directory.keyring): damaged: \(finding). The node was not started, and no key was deleted."
        let replacement = NodeReplacementCommands(
            former: configuration.name, address: configuration.listen ?? "HOST:PORT",
            folder: directory.root.deletingLastPathComponent().path)
        let remedy =
            switch obstacle {
            case .noPeers:
                "No other member can send the keys. Restore the last backup with its keys to a new directory: "
                    + "`esep backup restore --help`. If the keys have not changed since, it is enough to copy the "
                    + "restored keyring.sqlite here and to delete keyring.sqlite-wal."
            case .lostIdentity:
                "Its private key is lost, so it cannot request the keys. Replace it by a new node:\n"
                    + replacement.commands
            case .noAnswer:
                "Too few members have sent their keys within \(KeyFetch.patienceMinutes) minutes. Start the other "
                    + "members, then this node. If they run, replace it by a new node:\n" + replacement.commands
            }
        return NodeError(.damaged, Sentence(what), remedy: Sentence(remedy))
    }
}
