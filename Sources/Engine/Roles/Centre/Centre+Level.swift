package import Consensus
import Records
package import Wire

/// Feature level of the group, and the levels that its members support.
struct GroupLevels: Sendable {
    /// Level to which the group was raised after the last applied entry.
    private(set) var inForce: Level
    /// Highest level that this node supports.
    private(set) var newest: Level
    /// Level that this leader has proposed and not applied yet.
    var proposed: Level?
    /// Highest level of each connected node. The value is removed when the connection ends, because the node may return
    /// with another version.
    var supported: [ReplicaID: Level] = [:]

    init(inForce: Level, newest: Level) { (self.inForce, self.newest) = (inForce, newest) }

    mutating func learn(inForce level: Level) {
        inForce = max(inForce, level)
        if let proposed, proposed <= inForce { self.proposed = nil }
    }

    /// Records the highest level that a node supports. This node's own value rises when an operator lifts its hold.
    mutating func note(_ level: Level, of node: ReplicaID, own: ReplicaID) {
        if node == own { newest = max(newest, level) } else { supported[node] = level }
    }

    /// Level that a new member must support.
    var needed: Level { max(.oldest, inForce, proposed ?? inForce) }

    /// Returns the highest level that all these nodes support, or nil if one of them is not connected. A group below
    /// the oldest level does not wait: no node with an earlier version can be in it any more.
    func common(to members: [ReplicaID], own: ReplicaID) -> Level? {
        var common = newest
        for member in members where member != own {
            guard let level = supported[member] ?? (inForce < .oldest ? .oldest : nil) else { return nil }
            common = min(common, level)
        }
        return common
    }

    /// True if all other nodes among these are connected.
    func areConnected(_ members: [ReplicaID], own: ReplicaID) -> Bool {
        members.allSatisfy { $0 == own || supported[$0] != nil }
    }

    /// Returns why a change must not add its nodes, or nil if it may. The level of a node that is not connected is
    /// unknown. Such a node is checked when it connects: if its version is too old, the connection is refused and it
    /// receives no entry. That check uses the applied level, so no such node is added while a level upgrade is under
    /// way.
    func refusal(of steps: [MembershipStep], isLeaderStarting: Bool) -> GroupOutcome? {
        let mayRise = proposed != nil || isLeaderStarting && inForce < newest
        for case .addLearner(let node) in steps {
            guard let level = supported[node] else {
                if mayRise { return .refused(.busy) }
                continue
            }
            if level < needed { return .outdated(node, needed: needed) }
        }
        return nil
    }
}

extension Centre {
    /// Level in force in the group after the last entry applied here.
    package var level: Level { levels.inForce }

    /// Highest level of this node and of each connected one.
    package var supportedLevels: [ReplicaID: Level] {
        levels.supported.merging([replica.id: levels.newest]) { _, own in own }
    }

    /// True while the group can be raised, as just after its foundation. The audit entry of a query may need the new
    /// level, so queries then wait for the applier.
    package var isRising: Bool {
        levels.proposed != nil
            || levels.common(to: replica.membership.members, own: replica.id).map { $0 > levels.inForce } ?? false
    }

    /// Proposes the highest level that all members support, learners included. It waits until every member is
    /// connected, because each of them must read what the new level allows.
    mutating func raiseLevel(_ events: inout [Replica.Event], _ moment: Moment) {
        // A change in this turn may add a node that supports less and is no member yet.
        let changesGroup = events.contains { if case .change = $0 { true } else { false } }
        guard doesOwnWork, lead.isReady, levels.proposed == nil, levels.inForce < levels.newest, !changesGroup,
            let common = levels.common(to: replica.membership.members, own: replica.id), common > levels.inForce
        else { return }
        levels.proposed = common
        var software = ""
        if case .started(_, let own) = startEntry { software = own }
        let raise = LevelRaise(level: common.number, software: software)
        let entry = ownActs.encode(.levelRaised(raise), by: clock, moment)
        propose(.own([entry]), from: .level, &events, moment)
    }
}
