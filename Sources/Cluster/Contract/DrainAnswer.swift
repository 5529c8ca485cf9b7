/// `POST /v1/centre/drain`: makes the leader propose nothing more, so that all members can stop at one index.
package struct DrainRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("DrainRequest", Self.self)

    @DefaultedMember package var isDryRun: Bool

    package init(isDryRun: Bool) { self.isDryRun = isDryRun }
}

package struct DrainAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Drain", Self.self)

    /// The last index of the Raft log. If `done` is true, all members in `stop_order` have applied it.
    package var index: UInt64
    package var leader: String
    /// Connected members in the order in which to stop them: the followers, then the leader.
    package var stopOrder: [String]
    /// Members without a connection to the leader. They can need a snapshot after an upgrade.
    package var absent: [String]
    /// Seconds after which the drain ends unless the request is repeated. It also ends with the leadership.
    package var endsAfterSeconds: UInt64
    /// False for a dry run.
    package var isDone: Bool

    package init(
        index: UInt64, leader: String, stopOrder: [String], absent: [String], endsAfterSeconds: UInt64, isDone: Bool
    ) {
        self.index = index
        self.leader = leader
        self.stopOrder = stopOrder
        self.absent = absent
        self.endsAfterSeconds = endsAfterSeconds
        self.isDone = isDone
    }
}
