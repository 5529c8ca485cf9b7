package import CentreState
import Consensus
import Foundation
package import Logging
import NodeBase
import Roles
import Storage
import Synchronization
import Vault
import Wire

/// Receiver of a Raft snapshot at a follower. It requests the snapshot in parts, continues after an interruption, and
/// accepts the snapshot only with the right digest. It never changes the node's own store.
package final class SnapshotReceiver: Sendable {
    private let staging: StagedStore
    private let peers: Peers
    private let logger: Logger
    /// Ends the process for the given reason.
    private let onFatal: @Sendable (String) -> Void
    private let state = Mutex(HeldSnapshot())
    /// Time of the last offer, and time of the last message about missing disk space.
    private let times = Mutex((offered: ContinuousClock.now, warnedOfSpace: ContinuousClock.Instant?.none))
    /// Queue for file work, because the threads of the connections must not wait for the disk. It keeps the parts in
    /// order.
    private let queue = DispatchQueue(label: "esep.centre.copy", qos: .utility)

    package init(
        staging: StagedStore, peers: Peers, logger: Logger, onFatal: @escaping @Sendable (String) -> Void
    ) {
        self.staging = staging
        self.peers = peers
        self.logger = logger
        self.onFatal = onFatal
    }

    private var incoming: String { staging.path + ".part" }
    /// File with the digest of the snapshot to which `incoming` belongs.
    private var label: String { staging.path + ".digest" }

    /// Returns true if this node has the complete snapshot with this head.
    func holds(_ head: SnapshotHead) -> Bool { state.withLock { $0.staged?.head == head } }

    /// Head of the complete snapshot that this node has.
    var head: SnapshotHead? { state.withLock { $0.staged?.head } }

    /// Returns when the offers and parts that have arrived so far are processed.
    func finishWork() async {
        await withCheckedContinuation { continuation in queue.async { continuation.resume() } }
    }

    /// Deletes a snapshot that this node cannot use.
    func discard() {
        queue.async { [self] in
            state.withLock { $0 = HeldSnapshot() }
            Self.clean(staging)
        }
    }

    func offered(_ copy: StoreSnapshot, by replica: ReplicaID) {
        times.withLock { $0.offered = .now }
        queue.async { [self] in
            // On a slow link a part can need longer than `HeldSnapshot.patience`. A second request would transfer it
            // twice.
            if let from = state.withLock({ $0.wanted?.from }), peers.isReceiving(from: from) {
                state.withLock { $0.partReceived(now: .now) }
            }
            switch state.withLock({ $0.answer(to: copy, of: replica, now: .now) }) {
            case .staged: peers.post(.copyStaged(digest: copy.digest), to: replica)
            case .another(let held): peers.post(.copyOffered(held), to: replica)
            case .fetch: begin(copy, from: replica)
            case .wait: break
            }
        }
    }

    private func begin(_ copy: StoreSnapshot, from replica: ReplicaID) {
        do {
            let manager = FileManager.default
            let known = try? String(contentsOfFile: label, encoding: .utf8)
            if known != Hex.encode(copy.digest.bytes) {
                for stale in [incoming] + staging.files where manager.fileExists(atPath: stale) {
                    try manager.removeItem(atPath: stale)
                }
                try Hex.encode(copy.digest.bytes).write(toFile: label, atomically: true, encoding: .utf8)
            }
            if try Self.isWhole(copy, in: staging) {
                try SmallFile.remove([incoming])
                return keep(copy, from: replica)
            }
            if !manager.fileExists(atPath: incoming) {
                _ = manager.createFile(atPath: incoming, contents: nil, attributes: [.posixPermissions: 0o600])
            }
            let held = try manager.attributesOfItem(atPath: incoming)[.size] as? UInt64 ?? 0
            guard hasSpace(for: Self.bytesToWrite(of: copy, held: held)) else { return }
            state.withLock { $0.begin(copy, from: replica, now: .now) }
            logger.notice(
                "fetching a Raft snapshot from the leader",
                metadata: ["index": "\(copy.head.mark.index)", "bytes": "\(copy.bytes)", "held": "\(held)"])
            if held >= copy.bytes { finish(copy, from: replica) } else { ask(copy, held, replica) }
        } catch {
            logger.error("the Raft snapshot cannot be stored: \(error)")
        }
    }

    /// Returns the bytes that this node still writes until the snapshot is complete. `FileParts.split` writes the index
    /// a second time before it truncates the first file.
    static func bytesToWrite(of copy: StoreSnapshot, held: UInt64) -> UInt64 {
        copy.bytes - min(held, copy.bytes) + copy.indexBytes
    }

    /// Returns true if the files of a run before a restart are this whole snapshot. Deletes them if they have changed
    /// or cannot be read: a process that was killed during an installation can have written to them.
    static func isWhole(_ copy: StoreSnapshot, in staging: StagedStore) throws -> Bool {
        guard SmallFile.exists(staging.path) else {
            // An interrupted `FileParts.split` leaves a part of the index, and begins again.
            try SmallFile.remove([staging.indexPath])
            return false
        }
        let received = [staging.path, staging.indexPath].filter { SmallFile.exists($0) }
        if (try? FileParts.digest(of: received).0) == copy.digest { return true }
        try SmallFile.remove(staging.files)
        return false
    }

    /// Returns false, and logs a warning once a minute, if the snapshot would leave too little space for the node
    /// itself. The leader repeats its offer.
    private func hasSpace(for bytes: UInt64) -> Bool {
        let needed = bytes + DiskSpace.needed
        guard let free = DiskSpace.free(at: incoming), free < needed else { return true }
        let isWarningDue = times.withLock { times in
            if let warned = times.warnedOfSpace, .now - warned < .seconds(60) { return false }
            times.warnedOfSpace = .now
            return true
        }
        if isWarningDue {
            logger.error(
                """
                a Raft snapshot needs \(needed >> 20) MiB here, but only \(free >> 20) MiB are free: free some space, \
                then the transfer begins by itself
                """)
        }
        return false
    }

    private func ask(_ copy: StoreSnapshot, _ offset: UInt64, _ replica: ReplicaID) {
        peers.post(.copyWanted(digest: copy.digest, offset: offset), to: replica)
    }

    func part(_ digest: Digest, offset: UInt64, _ bytes: [UInt8], from replica: ReplicaID) {
        queue.async { [self] in
            guard let wanted = state.withLock({ $0.wanted }), wanted.from == replica, wanted.copy.digest == digest
            else { return }
            let copy = wanted.copy
            do {
                let file = try FileHandle(forWritingTo: URL(fileURLWithPath: incoming))
                let held = try file.seekToEnd()
                // Ignore a repeated part and a part that does not continue the file.
                guard offset == held, held + UInt64(bytes.count) <= copy.bytes, !bytes.isEmpty else {
                    try file.close()
                    return
                }
                try file.write(contentsOf: Data(bytes))
                let end = held + UInt64(bytes.count)
                try file.close()
                if end == copy.bytes { try SmallFile.sync(incoming) }
                state.withLock { $0.partReceived(now: .now) }
                if end == copy.bytes { finish(copy, from: replica) } else { ask(copy, end, replica) }
            } catch {
                fail("a part of the leader's store cannot be stored", error)
            }
        }
    }

    private func finish(_ copy: StoreSnapshot, from replica: ReplicaID) {
        do {
            // A file that cannot be read must not stay, because each new offer would read it again.
            guard (try? FileParts.digest(of: incoming).0) == copy.digest else {
                logger.error(
                    "the received Raft snapshot has a wrong digest or cannot be read, and was deleted")
                forget()
                return
            }
            if copy.indexBytes > 0 {
                try FileParts.split(incoming, at: copy.bytes - copy.indexBytes, to: staging.indexPath)
            }
            guard rename(incoming, staging.path) == 0 else { throw CocoaError(.fileWriteUnknown) }
            keep(copy, from: replica)
        } catch {
            fail("the Raft snapshot cannot be stored", error)
        }
    }

    /// Notes and reports that the snapshot is complete.
    private func keep(_ copy: StoreSnapshot, from replica: ReplicaID) {
        state.withLock { $0.finish(copy) }
        peers.post(.copyStaged(digest: copy.digest), to: replica)
        // If another node leads by now, offer this snapshot to the new leader.
        if let leader = state.withLock({ $0.leader }), leader != replica {
            peers.post(.copyOffered(copy), to: leader)
        }
    }

    /// Ends the process after a failed sync. The content of the disk is then unknown, and a read can return data that
    /// is only in memory. So the snapshot is deleted.
    private func fail(_ what: String, _ error: any Error) {
        logger.error("\(what): \(error)")
        guard let error = error as? StorageError, error.isFatal else { return }
        state.withLock { $0.forget() }
        Self.clean(staging)
        onFatal("\(error)")
    }

    /// Stops the transfer, because the leader no longer has this snapshot.
    func gone(_ digest: Digest) {
        queue.async { [self] in
            guard state.withLock({ $0.wanted?.copy.digest }) == digest else { return }
            forget()
        }
    }

    private func forget() {
        state.withLock { $0.forget() }
        for path in [incoming, label] { try? FileManager.default.removeItem(atPath: path) }
    }

    /// Deletes received files, also those of an earlier run, after 10 minutes without an offer.
    func tidy() {
        let isOld = times.withLock { times in
            guard .now - times.offered > Self.keeping else { return false }
            times.offered = .now
            return true
        }
        guard isOld else { return }
        queue.async { [self] in
            state.withLock { $0 = HeldSnapshot() }
            Self.clean(staging)
        }
    }

    /// Time without an offer after which files are deleted. A leader repeats an offer that this node needs every few
    /// seconds.
    private static let keeping = Duration.seconds(600)

    private static func clean(_ staging: StagedStore) {
        for path in staging.files + [staging.path + ".part", staging.path + ".digest"] {
            try? FileManager.default.removeItem(atPath: path)
        }
    }
}
