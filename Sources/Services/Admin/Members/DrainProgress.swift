import Contract
import NodeBase

/// Positions of the centre's members during a drain, as the leader knows them.
struct DrainProgress {
    struct Member {
        var name: String
        /// The last applied index; nil if the member is not connected.
        var applied: UInt64?
        /// True if the member waits for a snapshot. Its store then differs from the leader's at any index.
        var isBehind = false
    }

    var leader: Member
    /// The other voters, and the learners.
    var followers: [Member]
    /// The last index of the leader's log.
    var index: UInt64
    /// True if the leader will propose nothing after `index`.
    var isFinal: Bool

    private var connected: [Member] { followers.filter { $0.applied != nil } + [leader] }

    private var lagging: [Member] { connected.filter { $0.isBehind || $0.applied ?? 0 < index } }

    var isComplete: Bool { isFinal && lagging.isEmpty }

    func answer(endsAfterSeconds: UInt64) -> DrainAnswer {
        DrainAnswer(
            index: index, leader: leader.name, stopOrder: connected.map(\.name),
            absent: followers.filter { $0.applied == nil }.map(\.name), endsAfterSeconds: endsAfterSeconds,
            isDone: isComplete)
    }

    /// Error for a drain that is not complete in time.
    var timeout: NodeError {
        let names = (lagging.isEmpty ? [leader] : lagging).map(\.name).joined(separator: ", ")
        return NodeError(
            .timedOut, "The centre is not drained: these members have not reached entry \(index) yet: \(names).",
            remedy: """
                Stop no node yet. Repeat `esep centre drain`, or see `esep cluster status` for the cause. Otherwise \
                the centre resumes its work in two minutes.
                """)
    }
}
