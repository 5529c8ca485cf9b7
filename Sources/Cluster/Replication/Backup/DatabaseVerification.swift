import Consensus
import Contract
import Foundation
package import NodeBase
import Storage

/// Runs SQLite's integrity check on the databases of a stopped node, and repairs their indexes.
package struct DatabaseVerification {
    let directory: NodeDirectory

    package init(_ path: String) throws(NodeError) {
        let directory = NodeDirectory(path)
        guard directory.isInitialised else { throw .noNode(path) }
        self.directory = directory
    }

    private var paths: [String] {
        [directory.store, directory.index, directory.keyring, directory.forms].filter { SmallFile.exists($0) }
    }

    /// Checks all databases without changing them. Throws `.conflict` if the node runs.
    package func run() throws(NodeError) -> [VerifyReport.Check] {
        try NodeError.translating { () throws(StorageError) in
            let lock = try DirectoryLock(directory: directory.root.path, isReadOnly: true)
            defer { _ = lock }
            var checks: [VerifyReport.Check] = []
            for path in paths {
                let findings = try DatabaseCheck(path).run()
                let size = try SmallFile.length(path) >> 10
                checks.append(
                    VerifyReport.Check(
                        name: URL(fileURLWithPath: path).lastPathComponent, passed: findings.isEmpty,
                        finding: findings.first.map { "\($0). \(advice(for: path))" }
                            ?? "SQLite finds no damage in \(size) KiB"))
            }
            return checks
        }
    }

    private func advice(for path: String) -> String {
        if path == directory.forms { return "The node replaces this file by itself. Officers lose their unsent forms" }
        if path != directory.index, let remedy = DamageRemedy(ofTerritory: directory) { return remedy.text(for: path) }
        let command = "`esep node verify --repair --data \(directory.root.path.shellWord)`"
        switch path {
        case directory.index: return "\(command) deletes this file, and the next start makes it again"
        case _ where hasOtherVoters: return "Start the node: it repairs this file from the other members"
        case directory.store:
            return "\(command) repairs it if only indexes are damaged. Otherwise restore the node from a backup"
        default: return "Restore the node from a backup"
        }
    }

    /// False if the Raft log cannot be read, because the repair needs it, too.
    private var hasOtherVoters: Bool {
        guard let configuration = try? NodeConfiguration.load(directory),
            let log = try? StoredState(ofLogIn: directory, owner: configuration.owner)
        else { return false }
        return log.membership.voters.contains { $0 != ReplicaID(UInt64(configuration.author)) }
    }

    /// Repairs damaged indexes. Returns what was done to each damaged file. Throws if a table is damaged.
    package func repair() throws(NodeError) -> [String] {
        let lock = try NodeError.translated(DirectoryLock(directory: directory.root.path))
        defer { _ = lock }
        var done: [String] = []
        for path in [directory.store, directory.index, directory.forms] where SmallFile.exists(path) {
            let findings = try NodeError.translated(DatabaseCheck(path).run())
            guard !findings.isEmpty else { continue }
            if path == directory.index {
                try NodeError.translated(NodeIndex.remove(path: path))
                done.append("index.sqlite was deleted. The next start makes it again.")
            } else if path == directory.forms {
                try NodeError.translated(SmallFile.remove([path + "-wal", path + "-shm", path]))
                done.append("forms.sqlite was deleted. Officers lose their unsent forms.")
            } else {
                try rebuildStore()
                done.append("The indexes of store.sqlite were made again from its tables.")
            }
        }
        try StoreRepairOrder.end(in: directory)
        var last = LastBackup.load(directory)
        if last.damage != nil {
            last.damage = nil
            try last.save(directory)
        }
        return done
    }

    private func rebuildStore() throws(NodeError) {
        let path = directory.store
        do throws(StorageError) {
            let needed = try SmallFile.length(path) + SmallFile.length(path + "-wal") + DiskSpace.needed
            if let free = DiskSpace.free(at: path), free < needed {
                throw StorageError.failed(
                    file: path, code: 0, message: "a copy of it needs \(needed >> 20) MiB, and \(free >> 20) are free")
            }
            try DatabaseRebuild.run(path)
        } catch .damaged(_, let what) {
            let atCentre: Sentence = """
                Restore the only node of a centre from a backup: `esep backup restore`. A member of a larger centre \
                fetches a sound store when it starts.
                """
            throw NodeError(
                .damaged, "A table of store.sqlite is damaged, not only its indexes: \(what). Nothing was changed.",
                remedy: DamageRemedy(ofTerritory: directory)?.replacement ?? atCentre)
        } catch {
            throw NodeError(error)
        }
    }
}
