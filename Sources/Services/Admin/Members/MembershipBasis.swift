import Consensus
import Contract
import NodeBase
import Replication

/// The voters, and the nodes behind the names of a request, at the time when the request was made.
///
/// A request can wait minutes for a learner, and days for an approval. Meanwhile the voters can change, and a new node
/// can get the name of a removed one. Learners are no part of the basis, because the request itself adds them.
struct MembershipBasis: Sendable {
    private let voters: [UInt64]
    private let nodes: [UInt64]

    /// Name under which a request for a second officer keeps `text` among its parameters.
    static let parameter = "planned_on"

    init(_ request: MemberChangeRequest, _ known: MembershipPlan.Knowledge) {
        voters = known.membership.voters.map(\.number)
        // The plan refuses an unknown name.
        nodes = request.nodes.compactMap { try? known.replica($0).number }
    }

    /// A malformed text gives a basis that fits no group.
    init(text: String) {
        let lists = text.split(separator: "/").map { $0.split(separator: " ").compactMap { UInt64($0) } }
        (voters, nodes) = lists.count == 2 ? (lists[0], lists[1]) : ([], [])
    }

    var text: String { [voters, nodes].map { $0.map { "\($0)" }.joined(separator: " ") }.joined(separator: "/") }

    /// Throws unless the steps change the group and the nodes that the request meant. No steps always fit.
    func require(_ steps: [MembershipStep], in membership: Membership) throws(NodeError) {
        guard steps.allSatisfy({ nodes.contains($0.id.number) && membership.voters.map(\.number) == voters }) else {
            throw .outdatedMembership
        }
    }
}

extension NodeError {
    static let outdatedMembership = NodeError(refusal: .outdatedPlan) { "\($0)" }
}
