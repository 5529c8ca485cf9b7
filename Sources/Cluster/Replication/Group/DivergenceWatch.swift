import Consensus
import Roles
import Synchronization
import Wire

/// Differences between the derived tables of the centre's members, as reported to this node.
package final class DivergenceWatch: Sendable {
    private struct State {
        var comparison = StateComparison()
        var finding: StateComparison.Finding?
        var wantsCopy = false
    }

    private let state = Mutex(State())

    package init() {}

    /// True from the moment at which this node differs from most voters, or is behind, until its store is replaced.
    var wantsCopy: Bool { state.withLock { $0.wantsCopy } }

    var finding: StateComparison.Finding? { state.withLock { $0.finding } }

    func note(_ sums: [StateSum], of member: ReplicaID) { state.withLock { $0.comparison.note(sums, of: member) } }

    /// Returns the present finding, and whether the last call returned other members.
    func compare(among voters: [ReplicaID]) -> (finding: StateComparison.Finding?, isNew: Bool) {
        state.withLock { state in
            let before = state.finding?.members
            state.finding = state.comparison.finding(among: voters)
            return (state.finding, state.finding?.members != before)
        }
    }

    /// Returns false if this node wants a snapshot already.
    func markSnapshotNeeded() -> Bool {
        state.withLock { state in
            defer { state.wantsCopy = true }
            return !state.wantsCopy
        }
    }
}

extension StateComparison.Finding {
    var members: [ReplicaID] {
        switch self {
        case .strays(let members, _), .disputed(let members, _): members
        }
    }
}
