import CentreState
import Consensus
import Contract
import Foundation
package import NodeBase
package import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard

/// Trial of a restore. It restores a backup into a temporary folder, checks the files as `esep node verify` does,
/// compares the position with that of the backup, and deletes the folder.
package struct BackupRehearsal {
    package struct Outcome: Sendable {
        package var seconds: UInt64
        package var checks: [VerifyReport.Check]
        /// First fault; nil if the backup can be restored.
        package var fault: String?
        /// Folders where the result could not be noted, with the reason.
        package var warnings: [String]
    }

    package let choice: BackupRestore.Choice
    private let restore: BackupRestore
    private let backups: String
    private let node: NodeDirectory?

    /// - Parameters:
    ///   - backups: folder of the backups.
    ///   - node: directory of the node to which they belong, if it is on this machine.
    package init(_ restore: BackupRestore, from backups: String, node: String?) throws(NodeError) {
        self.restore = restore
        self.backups = backups
        choice = restore.choice
        self.node = node.map { NodeDirectory($0) }
        guard let directory = self.node else { return }
        let owner = choice.head.owner
        guard let own = try? NodeConfiguration.load(directory) else { throw .noNode(directory.root.path) }
        guard own.cluster == owner.cluster, own.place == owner.place, own.role.rawValue == owner.role else {
            throw NodeError(
                .conflict,
                "\(directory.root.path) is the node \(own.name), and these are the backups of \(owner.node). Nothing "
                    + "was restored.", remedy: "Give the directory of \(owner.node).", field: "data")
        }
    }

    /// Makes the folder for `run`, which only its owner can read.
    package static func makeFolder(in parent: String) throws(NodeError) -> String {
        try NodeError.translated(SmallFile.makeTemporaryFolder(in: parent))
    }

    /// Throws if the rehearsal could not be carried out. A fault of the backup is in the outcome, and is noted for the
    /// node.
    ///
    /// - Parameters:
    ///   - folder: folder of `makeFolder`. The caller deletes it if the process is interrupted.
    ///   - progress: called with the bytes of the store that are written, and all of them.
    package func run(
        in folder: String, by house: LocalNodeFactory, progress: @escaping @Sendable (UInt64, UInt64) -> Void
    ) async throws(NodeError) -> Outcome {
        let begun = ContinuousClock.now
        defer { try? FileManager.default.removeItem(atPath: folder) }
        var outcome = Outcome(seconds: 0, checks: [], fault: nil, warnings: [])
        do throws(NodeError) {
            // The secret lies beside the directory, as at a real node. Otherwise the check advises to move it.
            let options = OpenOptions(directory: folder + "/node", secretFile: folder + "/secret")
            _ = try restore.run(to: options.directory, secretFile: options.secretFile, progress: progress)
            outcome.checks = try await house.verify(options, accountsOnly: false) { _, _ in }.checks
            outcome.checks.append(try position(in: NodeDirectory(options.directory)))
            let failed = outcome.checks.first { $0.verdict == .damaged }
            outcome.fault = failed.map { "\($0.name): \($0.finding)" }
        } catch let error where error.code == .damaged {
            outcome.fault = error.sentence.text
        }
        outcome.seconds = UInt64((ContinuousClock.now - begun).components.seconds)
        note(&outcome)
        return outcome
    }

    private func position(in directory: NodeDirectory) throws(NodeError) -> VerifyReport.Check {
        let configuration: NodeConfiguration
        do { configuration = try .load(directory) } catch { throw .noNode(directory.root.path) }
        let found = try NodeError.translating { () throws(StorageError) -> UInt64 in
            guard configuration.role == .centre else {
                let store = try TerritoryStore(
                    path: directory.store, seat: configuration.territorySeat, isReadOnly: true)
                defer { try? store.close() }
                return store.recovered.last
            }
            let files = try StoppedCentreFiles(
                path: directory.store, log: directory.raftLog, owner: configuration.owner,
                isReadOnly: true)
            defer { try? files.close() }
            return try files.stored().applied.number
        }
        let expected = choice.head.position
        return VerifyReport.Check(
            name: "position", passed: found == expected,
            finding: found == expected ? "\(found), as the backup says" : "\(found), and the backup says \(expected)")
    }

    /// Leaves the result beside the backups, where the node finds it, and in the node's directory.
    private func note(_ outcome: inout Outcome) {
        let head = choice.head
        let note = RehearsalNote(
            mark: head.owner.mark, moment: SystemClock.wallMilliseconds, shows: head.moment, position: head.position,
            seconds: outcome.seconds, fault: outcome.fault)
        for folder in [backups, node?.root.path].compactMap(\.self) {
            do throws(NodeError) {
                try note.save(in: folder)
            } catch {
                outcome.warnings.append("The result could not be noted for `esep node status`: \(error.sentence)")
            }
        }
    }
}
