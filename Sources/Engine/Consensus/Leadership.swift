/// State that only a leader has. It is discarded when the leader steps down, because the next leader can determine all
/// of it again.
struct Leadership: Hashable, Sendable {
    struct Transfer: Hashable, Sendable {
        var target: ReplicaID
        var ticks = 0
    }

    /// Index of the no-op that began the term. Its commit makes the leader *established*.
    let firstOfTerm: LogIndex
    /// State of all other members, in ascending order.
    var followers: [Progress] = []
    var transfer: Transfer?
    /// Cost of this term's entries after the commit index.
    var uncommittedCost = 0
    var ticksSinceHeartbeat = 0
    var ticksSinceQuorumCheck = 0
    var reads = ReadRounds()

    /// Adjusts `followers` to a membership. Remaining members keep their progress.
    mutating func follow(_ membership: Membership, except own: ReplicaID, next: LogIndex) {
        followers = membership.members.filter { $0 != own }.map { id in
            followers.first { $0.id == id } ?? Progress(id: id, next: next)
        }
    }

    func place(of id: ReplicaID) -> Int? { followers.firstIndex { $0.id == id } }

    func match(of id: ReplicaID) -> LogIndex { place(of: id).map { followers[$0].match } ?? 0 }
}

/// Reads that wait for a quorum to confirm leadership (ReadIndex, thesis §6.4). One round is in progress at a time, and
/// later reads wait for the next. So a read under load needs no message of its own.
struct ReadRounds: Hashable, Sendable {
    /// Number of the current or last round. It only rises within a term.
    private(set) var round: UInt64 = 0
    private(set) var open: [UInt64] = []
    private(set) var index: LogIndex = 0
    private(set) var waiting: [UInt64] = []

    static let waitingMax = 100_000

    var all: [UInt64] { open + waiting }

    mutating func wait(_ context: UInt64) {
        waiting.append(context)
    }

    /// Starts the next round with all waiting reads, at the given commit index. Returns false if no round is due.
    mutating func begin(at commit: LogIndex) -> Bool {
        guard open.isEmpty, !waiting.isEmpty else { return false }
        round += 1
        index = commit
        swap(&open, &waiting)
        return true
    }

    mutating func close() -> [UInt64] {
        defer { open = [] }
        return open
    }
}
