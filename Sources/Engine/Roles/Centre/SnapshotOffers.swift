package import Consensus
import Uplink
package import Vault
package import Wire

/// Snapshots for followers that need older entries than the log holds. One snapshot serves all of them. The type reads
/// no clock: the caller passes the time.
///
/// A follower is `waiting` until a snapshot is ready, then `offered`, then `staged` when it has the whole snapshot. It
/// leaves the list when it has caught up. If a snapshot cannot be made, its followers wait, and the leader tries again
/// after a pause.
package struct SnapshotOffers: Sendable {
    enum Stage: Hashable, Sendable {
        case waiting
        case offered(StoreSnapshot, at: ContinuousClock.Instant)
        /// The follower has the snapshot. Raft messages deliver its head.
        case staged(StoreSnapshot, at: ContinuousClock.Instant)
    }

    /// Time without an answer after which an offer is repeated.
    private static let patience = Duration.seconds(5)
    /// Time between two attempts to make a snapshot.
    package static let pause = Duration.seconds(10)
    /// Time without a request after which a snapshot from an earlier term is deleted.
    private static let keeping = Duration.seconds(60)
    /// Time after the last request for a part in which a follower checks the snapshot, installs it and starts again.
    static let installing = Duration.seconds(600)
    /// Time between two log messages about snapshots that cannot be made.
    private static let silence = Duration.seconds(60)

    private(set) var followers: [ReplicaID: Stage] = [:]
    /// Size of the next part on the present connection to each follower.
    private var partSizes: [ReplicaID: BatchSize] = [:]
    /// Snapshot on this node's disk.
    package private(set) var copy: StoreSnapshot?
    /// True if this node has lost leadership since it offered `copy`. Followers that are not in `followers` may still
    /// be fetching it.
    private var isOfEarlierLead = false
    private var isMaking = false
    /// Time and reason of the last failed attempt.
    private var failure: (at: ContinuousClock.Instant, reason: String)?
    /// Time of the last message in the log about a failure.
    private var failureLoggedAt: ContinuousClock.Instant?
    /// Time of the last request for a part, or of the last message that a follower has a snapshot from another node.
    private var askedAt: ContinuousClock.Instant

    package init(now: ContinuousClock.Instant) { askedAt = now }

    /// Task for the caller.
    package enum Duty: Hashable, Sendable {
        case offer(StoreSnapshot, to: ReplicaID)
        /// Find or make a snapshot for the waiting followers, and report `made` or `failed`.
        case provide
        /// Delete the snapshot, because no follower needs it.
        case remove
    }

    // MARK: Followers

    package mutating func needed(by replica: ReplicaID) { followers[replica] = .waiting }

    /// Notes that a member without a store needs a snapshot from `index` or later. A transfer of such a snapshot
    /// continues.
    ///
    /// - Returns: true if the caller must delete the present snapshot, because it is older.
    package mutating func needed(by replica: ReplicaID, atLeast index: LogIndex) -> Bool {
        switch followers[replica] {
        case .offered(let held, _), .staged(let held, _): if held.head.mark.index < index { needed(by: replica) }
        case .waiting, nil: needed(by: replica)
        }
        guard let copy, copy.head.mark.index < index else { return false }
        return outdated(copy)
    }

    /// Returns true if this follower needs a snapshot or is receiving one.
    package func serves(_ replica: ReplicaID) -> Bool { followers[replica] != nil }

    /// Returns the tasks that are due. Call this at intervals while this node leads.
    ///
    /// - Parameters:
    ///   - isCaughtUp: returns true if a member continues with the log.
    ///   - isRetired: returns true if no member has this number any more.
    package mutating func tick(
        now: ContinuousClock.Instant, isCaughtUp: (ReplicaID) -> Bool, isRetired: (ReplicaID) -> Bool
    ) -> [Duty] {
        let hadFollowers = !followers.isEmpty
        followers = followers.filter { replica, stage in
            if case .staged = stage, isCaughtUp(replica) { return false }
            return !isRetired(replica)
        }
        guard !followers.isEmpty else {
            // A snapshot that is still being made is removed when it is complete.
            guard !isMaking, hadFollowers || copy != nil else { return [] }
            if copy != nil, isOfEarlierLead, now - askedAt <= Self.keeping { return [] }
            copy = nil
            return [.remove]
        }
        var duties: [Duty] = []
        for (replica, stage) in followers.sorted(by: { $0.key < $1.key }) {
            switch stage {
            case .offered(let copy, let at) where now - at > Self.patience,
                .staged(let copy, let at) where now - at > Self.patience * 2:
                followers[replica] = .offered(copy, at: now)
                duties.append(.offer(copy, to: replica))
            default: break
            }
        }
        let isPausing = failure.map { now - $0.at < Self.pause } ?? false
        if !isMaking, !isPausing, followers.values.contains(.waiting) {
            isMaking = true
            duties.append(.provide)
        }
        return duties
    }

    /// Forgets the present snapshot, because a new one replaces it. Followers that were still fetching it wait for the
    /// new one.
    package mutating func begin() {
        guard let former = copy else { return }
        copy = nil
        for (replica, stage) in followers {
            if case .offered(former, _) = stage { followers[replica] = .waiting }
        }
    }

    /// Forgets a snapshot that is older than the start of the log, so that its followers get a new one.
    ///
    /// - Returns: true if the caller must delete the snapshot. False if it was replaced already, or if `provide` is
    ///   about to replace it.
    package mutating func outdated(_ old: StoreSnapshot) -> Bool {
        guard copy == old, !isMaking else { return false }
        begin()
        return true
    }

    /// Offers a new snapshot to all waiting followers.
    package mutating func made(_ copy: StoreSnapshot, now: ContinuousClock.Instant) -> [Duty] {
        isMaking = false
        failure = nil
        askedAt = now
        self.copy = copy
        partSizes = [:]
        isOfEarlierLead = false
        let waiting = followers.filter { $0.value == .waiting }.keys.sorted()
        for replica in waiting { followers[replica] = .offered(copy, at: now) }
        return waiting.map { .offer(copy, to: $0) }
    }

    /// Notes that a snapshot could not be made or had to be deleted. Its followers wait for the next snapshot.
    ///
    /// - Returns: true if the failure belongs in the log now.
    package mutating func failed(_ reason: String, now: ContinuousClock.Instant) -> Bool {
        isMaking = false
        copy = nil
        failure = (now, reason)
        for replica in followers.keys { followers[replica] = .waiting }
        if let failureLoggedAt, now - failureLoggedAt < Self.silence { return false }
        failureLoggedAt = now
        return true
    }

    /// Returns the reason why a follower waits for a snapshot; nil if it needs none or is receiving one.
    package func trouble(with replica: ReplicaID) -> String? {
        followers[replica] == .waiting ? failure?.reason : nil
    }

    /// Repeats the offer after a new connection to the follower.
    package mutating func offerAgain(to replica: ReplicaID, now: ContinuousClock.Instant) -> [Duty] {
        partSizes[replica] = nil
        switch followers[replica] {
        case .offered(let copy, _), .staged(let copy, _):
            followers[replica] = .offered(copy, at: now)
            return [.offer(copy, to: replica)]
        case .waiting, nil: return []
        }
    }

    /// Notes that a follower has the whole snapshot.
    ///
    /// - Returns: the head of the log for the follower; nil if it was offered another snapshot.
    package mutating func staged(
        _ digest: Digest, by replica: ReplicaID, now: ContinuousClock.Instant
    ) -> SnapshotHead? {
        guard case .offered(let copy, _) = followers[replica], copy.digest == digest else { return nil }
        followers[replica] = .staged(copy, at: now)
        return copy.head
    }

    /// Notes that a follower has a valid snapshot from another node.
    package mutating func holds(_ copy: StoreSnapshot, _ replica: ReplicaID, now: ContinuousClock.Instant) {
        askedAt = now
        followers[replica] = .staged(copy, at: now)
    }

    /// Returns true if this node has the requested part. A request also counts as an answer to the offer. A follower
    /// that requests a deleted snapshot waits for the next one. For example, it lost its snapshot in a restart.
    package mutating func wanted(
        _ digest: Digest, offset: UInt64, by replica: ReplicaID, now: ContinuousClock.Instant
    ) -> Bool {
        var offered: StoreSnapshot?
        if case .offered(let copy, _) = followers[replica] { offered = copy }
        guard let copy, copy.digest == digest else {
            if offered?.digest == digest { followers[replica] = .waiting }
            return false
        }
        guard offset < copy.bytes else { return false }
        askedAt = now
        if let offered { followers[replica] = .offered(offered, at: now) }
        return true
    }

    /// Returns the size of the part to send now. Parts start small on each connection, and double with each request.
    package mutating func nextPartBytes(for replica: ReplicaID) -> Int {
        defer { partSizes[replica, default: BatchSize()].grow() }
        return partSizes[replica, default: BatchSize()].bytes
    }

    /// Returns true if a snapshot from before this entry is being made, or was fetched recently by a follower that is
    /// not caught up yet. Without the log from there on, the snapshot is useless.
    package func needsLog(before index: LogIndex, now: ContinuousClock.Instant) -> Bool {
        if isMaking { return true }
        guard now - askedAt < Self.installing else { return false }
        return followers.values.contains { stage in
            switch stage {
            case .waiting: false
            case .offered(let copy, _), .staged(let copy, _): copy.head.mark.index < index
            }
        }
    }

    // MARK: After stepping down

    /// Ends all offers, because this node no longer leads. A follower can still fetch the rest of the snapshot.
    ///
    /// - Returns: true if the log was kept for followers but there is no snapshot here, so that the caller must release
    ///   it.
    @discardableResult
    package mutating func stepDown(now: ContinuousClock.Instant) -> Bool {
        let hadFollowers = !followers.isEmpty
        followers = [:]
        failure = nil
        askedAt = now
        isOfEarlierLead = copy != nil
        return hadFollowers && copy == nil && !isMaking
    }

    /// Returns true if the snapshot is no longer requested. The caller must then delete it and release the log. Call
    /// this at intervals while another node leads.
    package mutating func isOld(now: ContinuousClock.Instant) -> Bool {
        guard copy != nil, !isMaking, now - askedAt > Self.keeping else { return false }
        copy = nil
        return true
    }
}

// MARK: - Disk space

extension SnapshotOffers {
    /// Returns the free bytes that a new snapshot needs: for the store, twice for the index, and for the log that is
    /// kept until the snapshot has arrived.
    package static func bytesNeeded(store: UInt64, index: UInt64) -> UInt64 {
        let copy = store + 2 * index
        return copy + min(copy, UInt64(CentreTurnLimits.logBytesForSnapshots))
    }
}
