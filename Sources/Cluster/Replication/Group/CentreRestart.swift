package import CentreState
package import Consensus
import Contract
import Foundation
package import NodeBase
import Storage
import Synchronization

/// Reasons for which a node of the centre opens its files again, and the replacement of its store between two runs.
package final class CentreRestart: Sendable {
    private let staging: StagedStore
    private let stopping: StopSignal
    /// Set when the leader's snapshot must replace this node's store. It is installed after the store is closed.
    private let install = Mutex<LogWrite?>(nil)
    private let mustReopen = Mutex(false)
    /// Set when a snapshot must replace the store, but not the Raft log, because the store differs from most others.
    private let renewedStore = Mutex<SnapshotHead?>(nil)

    package init(staging: StagedStore, stopping: StopSignal) {
        self.staging = staging
        self.stopping = stopping
    }

    /// Installs a staged Raft snapshot, if there is one. Throws if the store of a node that already ran is missing.
    package func checkStore(_ files: OpenedFiles) throws(NodeError) {
        let wasReplaced = try NodeError.translating { () throws(StorageError) in try staging.carryOutPlan() }
        let manager = FileManager.default
        if !wasReplaced, manager.fileExists(atPath: files.directory.storeMark),
            !manager.fileExists(atPath: files.directory.store)
        {
            throw NodeError(
                .damaged, "The store of this node is missing, and with it what this node has acknowledged.",
                remedy: "Remove the node from the group and join it again, in an empty directory, with a new token.")
        }
    }

    /// True if all files must be opened again, after a Raft snapshot, new keys or a jump of the clock.
    package var wantsRestart: Bool {
        (install.withLock { $0 != nil } || mustReopen.withLock { $0 } || renewedStore.withLock { $0 != nil })
            && stopping.allowsRestart
    }

    package func reopen() {
        mustReopen.withLock { $0 = true }
        stopping.stopToRestart()
    }

    /// Restarts this node to install a snapshot that it has already received from the leader.
    func renewStore(_ head: SnapshotHead) {
        renewedStore.withLock { $0 = head }
        stopping.stopToRestart()
    }

    package func leave(for write: LogWrite) {
        install.withLock { $0 = write }
        stopping.stopToRestart()
    }

    /// Installs the snapshot for which the node has stopped, if there is one. Call this after the store is closed.
    package func installStagedSnapshot(_ files: OpenedFiles) throws {
        if let write = install.withLock({ $0 }) {
            try staging.prepare(write, owner: files.owner)
            try staging.carryOutPlan()
        } else if let head = renewedStore.withLock({ $0 }) {
            try staging.prepareKeepingLog(head, owner: files.owner)
            try staging.carryOutPlan()
            try files.directory.write([], to: files.directory.storeRenewed)
        }
    }
}

extension StagedStore {
    package init(_ directory: NodeDirectory) {
        self.init(store: directory.store, log: directory.raftLog, index: directory.index)
    }
}
