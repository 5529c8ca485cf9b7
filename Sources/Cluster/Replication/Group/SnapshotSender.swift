package import CentreState
package import Consensus
import Foundation
package import Logging
package import NodeBase
package import Roles
import Storage
import Synchronization
import Vault
import Wire

/// Sender of Raft snapshots to followers that need entries which the log no longer contains. A follower requests the
/// snapshot in parts. `SnapshotOffers` decides which step comes next.
///
/// A snapshot never uses disk space that the node itself needs. It is not begun without enough space, and is deleted if
/// the disk becomes nearly full. The follower then waits, and the node continues to lead.
package final class SnapshotSender: Sendable {
    private let directory: NodeDirectory
    private let store: CentreStore
    private let peers: Peers
    /// Passes an input to the next turn of the node.
    private let give: @Sendable (CentreInput) -> Void
    /// Returns the head of the log at an applied index, or nil if the log no longer contains that index.
    private let head: @Sendable (LogIndex) async -> SnapshotHead?
    private let logger: Logger
    private let offers = Mutex(SnapshotOffers(now: .now))
    private let queue = DispatchQueue(label: "esep.centre.copies", qos: .utility)

    private var path: String { directory.storeCopy }

    package init(
        directory: NodeDirectory, store: CentreStore, peers: Peers, logger: Logger,
        give: @escaping @Sendable (CentreInput) -> Void, head: @escaping @Sendable (LogIndex) async -> SnapshotHead?
    ) {
        self.directory = directory
        self.store = store
        self.peers = peers
        self.logger = logger
        self.give = give
        self.head = head
    }

    /// Deletes the files of complete and incomplete snapshots. Called at each start, before the node writes to the
    /// disk, and when a snapshot is no longer needed.
    package static func clean(_ directory: NodeDirectory) {
        let copy = URL(fileURLWithPath: directory.storeCopy).lastPathComponent
        let files = (try? FileManager.default.contentsOfDirectory(atPath: directory.root.path)) ?? []
        for name in files where name.hasPrefix(copy) {
            try? FileManager.default.removeItem(at: directory.root.appendingPathComponent(name))
        }
    }

    /// Records that a follower needs a snapshot. The next `tick` acts on it.
    package func needed(by replica: ReplicaID) { offers.withLock { $0.needed(by: replica) } }

    /// Records that a member without a store needs a snapshot from `index` or later.
    func needed(by replica: ReplicaID, atLeast index: LogIndex) {
        if offers.withLock({ $0.needed(by: replica, atLeast: index) }) { Self.clean(directory) }
    }

    /// Returns true if this follower needs a snapshot or is receiving one.
    func serves(_ replica: ReplicaID) -> Bool { offers.withLock { $0.serves(replica) } }

    /// Returns true if a follower needs the log from before this entry, because it fetches an older snapshot.
    func needsLog(before index: LogIndex) -> Bool { offers.withLock { $0.needsLog(before: index, now: .now) } }

    /// Ends all offers, because this node no longer leads.
    func stepDown() {
        if offers.withLock({ $0.stepDown(now: .now) }) { give(.holdLog(false)) }
    }

    /// Deletes an unused snapshot. Call this at intervals while another node leads.
    func tidy() {
        guard offers.withLock({ $0.isOld(now: .now) }) else { return }
        Self.clean(directory)
        give(.holdLog(false))
    }

    /// Deletes the snapshot if the log no longer continues from it. Call this before `tick`.
    ///
    /// A follower could fetch such a snapshot in vain. A new member that lacks the keys of destroyed data silently
    /// refuses it.
    func removeOutdated() async {
        guard let copy = offers.withLock({ $0.copy }), await head(copy.head.mark.index) != copy.head else { return }
        if offers.withLock({ $0.outdated(copy) }) { Self.clean(directory) }
    }

    /// Carries out due tasks. Call this at intervals while this node leads.
    func tick(isCaughtUp: (ReplicaID) -> Bool, isRetired: (ReplicaID) -> Bool) {
        if offers.withLock({ $0.copy != nil }), !DiskSpace.isEnough(at: directory.root.path) {
            return fail("the disk of \(peers.own.name) is nearly full, so the Raft snapshot was deleted")
        }
        carryOut(offers.withLock { $0.tick(now: .now, isCaughtUp: isCaughtUp, isRetired: isRetired) })
    }

    private func carryOut(_ duties: [SnapshotOffers.Duty]) {
        for duty in duties {
            switch duty {
            case .offer(let copy, let replica): peers.post(.copyOffered(copy), to: replica)
            case .provide: Task { await provide() }
            case .remove:
                Self.clean(directory)
                give(.holdLog(false))
            }
        }
    }

    /// Returns the reason why a follower has no snapshot yet.
    package func trouble(with replica: ReplicaID) -> String? {
        offers.withLock { $0.trouble(with: replica) }
    }

    // MARK: Making a snapshot

    /// Uses the existing snapshot if the log still continues from it; otherwise makes a new one.
    private func provide() async {
        if let copy = offers.withLock({ $0.copy }), await head(copy.head.mark.index) == copy.head {
            give(.holdLog(true, from: copy.head.mark.index))
            return carryOut(offers.withLock { $0.made(copy, now: .now) })
        }
        offers.withLock { $0.begin() }
        Self.clean(directory)
        if let damage = store.damage { return fail("no Raft snapshot can be made: \(damage)") }
        if let lack { return fail(lack) }
        do {
            let begun = ContinuousClock.now
            // Keep the log from here on, because the follower continues from the snapshot when it arrives.
            give(.holdLog(true))
            let (applied, indexBytes) = try await inBackground { [self] in
                let index = path + ".index"
                try store.copyIndex(to: index, goesOn: checkSpace)
                let applied = try store.copy(to: path, goesOn: checkSpace)
                // The follower compares only bytes, so it would inherit any corruption.
                if let finding = try DatabaseCheck(path).run().first {
                    store.noteDamage(finding)
                    throw StorageError.damaged(file: directory.store, what: finding)
                }
                return (applied, try FileParts.move(index, toEndOf: path, goesOn: checkSpace))
            }
            guard let head = await head(applied) else {
                return fail("the log no longer reaches back to the Raft snapshot")
            }
            let (digest, bytes) = try await inBackground { [path] in try FileParts.digest(of: path) }
            let copy = StoreSnapshot(head: head, bytes: bytes, indexBytes: indexBytes, digest: digest)
            logger.notice(
                "a Raft snapshot is ready for a follower",
                metadata: ["index": "\(applied)", "bytes": "\(bytes)", "took": "\(ContinuousClock.now - begun)"])
            carryOut(offers.withLock { $0.made(copy, now: .now) })
        } catch {
            fail("no Raft snapshot can be made: \(error)")
        }
    }

    /// Runs long work on the queue of this object, so that the work does not block a thread of the shared pool.
    private func inBackground<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value {
        try await withCheckedThrowingContinuation { continuation in
            queue.async { continuation.resume(with: Result { try body() }) }
        }
    }

    private func fail(_ reason: String) {
        Self.clean(directory)
        give(.holdLog(false))
        if offers.withLock({ $0.failed(reason, now: .now) }) {
            let first = reason.hasSuffix(".") ? reason : reason + "."
            logger.error(
                "\(first) Followers that need a snapshot wait. This node continues to work and will try again.")
        }
    }

    /// Describes missing disk space for a snapshot; nil if there is enough.
    private var lack: String? {
        func bytes(_ path: String) -> UInt64 {
            [path, path + "-wal"].reduce(0) { sum, file in
                sum + ((try? FileManager.default.attributesOfItem(atPath: file)[.size] as? UInt64) ?? 0)
            }
        }
        let needed =
            SnapshotOffers.bytesNeeded(store: bytes(directory.store), index: bytes(directory.index)) + DiskSpace.needed
        guard let free = DiskSpace.free(at: directory.root.path), free < needed else { return nil }
        return "a Raft snapshot needs \(needed >> 20) MiB on the disk of \(peers.own.name), and \(free >> 20) MiB "
            + "are free"
    }

    /// Throws if the disk is nearly full. Other programs can fill the disk while a snapshot is made.
    private func checkSpace() throws(StorageError) {
        guard DiskSpace.isEnough(at: directory.root.path) else { throw .full(file: path) }
    }

    // MARK: Messages of followers

    /// Repeats the offer to a follower that has connected again. If the follower has the snapshot already, it answers
    /// so and gets the head of the log again.
    func up(_ replica: ReplicaID) { carryOut(offers.withLock { $0.offerAgain(to: replica, now: .now) }) }

    /// Sends a part of the snapshot, or `copyGone` if this snapshot does not exist any more.
    func wanted(_ digest: Digest, offset: UInt64, by replica: ReplicaID) {
        guard offers.withLock({ $0.wanted(digest, offset: offset, by: replica, now: .now) }) else {
            peers.post(.copyGone(digest: digest), to: replica)
            return
        }
        do {
            let file = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
            defer { try? file.close() }
            try file.seek(toOffset: offset)
            let part = try file.read(upToCount: offers.withLock { $0.nextPartBytes(for: replica) }) ?? Data()
            peers.post(.copyPart(digest: digest, offset: offset, bytes: Array(part)), to: replica)
        } catch {
            logger.error("a part of the Raft snapshot cannot be read: \(error)")
            peers.post(.copyGone(digest: digest), to: replica)
        }
    }

    /// Handles the answer of a follower that has a snapshot from an earlier leader. That snapshot is used if this
    /// node's log continues from it. Otherwise this node offers its own snapshot again.
    func holds(_ copy: StoreSnapshot, _ replica: ReplicaID) async {
        guard await head(copy.head.mark.index) == copy.head else { return up(replica) }
        // The follower continues from there after it has installed the snapshot.
        give(.holdLog(true, from: copy.head.mark.index))
        offers.withLock { $0.holds(copy, replica, now: .now) }
        logger.notice(
            "a follower has a Raft snapshot that another node made", metadata: ["index": "\(copy.head.mark.index)"])
        give(.snapshotReady(to: replica, copy.head))
    }

    /// Handles the message that a follower has the whole snapshot.
    func staged(_ digest: Digest, by replica: ReplicaID) {
        if let head = offers.withLock({ $0.staged(digest, by: replica, now: .now) }) {
            give(.snapshotReady(to: replica, head))
        }
    }
}
