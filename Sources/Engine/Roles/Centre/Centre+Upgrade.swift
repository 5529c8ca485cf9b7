package import Consensus
import Records
package import Wire

/// Upgrade states of this member and of the connected ones, and the rule for who may lead after an upgrade.
struct UpgradeWatch: Sendable {
    var own: UpgradeState
    /// Last report of each connected node. It ends with the connection.
    var peers: [ReplicaID: UpgradeState] = [:]
    let waitsForAbsentVoters: Bool

    /// Returns the voters that keep a pending member from campaigning.
    ///
    /// The former leader has sent the results of all entries that it applied, so the store with the highest index must
    /// win. A voter that has not reported can have that store.
    func awaitedVoters(of replica: Replica) -> [ReplicaID] {
        guard case .pending(let index) = own else { return [] }
        let group = replica.membership
        let others = group.members.filter { group.isVoter($0) && $0 != replica.id }
        var higher: [ReplicaID] = []
        for voter in others {
            switch peers[voter] {
            case .pending(let other)?: if other > index { higher.append(voter) }
            // An upgrade entry is committed, so no election changes which store counts.
            case .current?, .behind?: return []
            case nil: continue
            }
        }
        let absent = others.filter { peers[$0] == nil }
        let ignoresAbsent = !waitsForAbsentVoters && Quorum.holds(group) { !absent.contains($0) }
        return ignoresAbsent ? higher : (higher + absent).sorted()
    }

    /// A pending member that has won its election keeps the leadership if a voter disconnects.
    ///
    /// - Parameter hasLongerLog: true if a candidate lacks entries of this member, and so cannot win. A member that is
    ///   behind then runs for election only to replicate its log. It serves nobody, and steps down at once.
    func allowsLeading(_ replica: Replica, hasLongerLog: Bool) -> Bool {
        guard own != .behind else { return hasLongerLog }
        return replica.standing.role == .leader || awaitedVoters(of: replica).isEmpty
    }

    /// True if all other nodes among these are connected.
    func areConnected(_ members: [ReplicaID], own: ReplicaID) -> Bool {
        members.allSatisfy { $0 == own || peers[$0] != nil }
    }
}

extension Centre {
    /// State of this member's store after the last applied entry.
    package var upgrade: UpgradeState { upgrades.own }

    /// States that the connected nodes have reported.
    package var peerUpgrades: [ReplicaID: UpgradeState] { upgrades.peers }

    /// Voters that keep this pending member from campaigning: absent ones, and those that were migrated later.
    package var awaitedVoters: [ReplicaID] { upgrades.awaitedVoters(of: replica) }

    /// True if this replica leads with the store that counts. A pending leader can still find an upgrade entry with
    /// another index in its log, so it serves nobody.
    var isCurrentLeader: Bool { isLeader && upgrade == .current }

    /// Entry that follows the start entry of a pending leader; nil for any other leader.
    var upgradeEntry: ControlEntry? {
        guard case .pending(let index) = upgrade, case .started(_, let software) = startEntry else { return nil }
        return .levelRaised(LevelRaise(level: Level.newest.number, software: software, upgradedAfter: index.number))
    }

    mutating func take(_ state: UpgradeState, _ events: inout [Replica.Event]) {
        // No entry may be applied by two releases, so a new member must begin with a snapshot.
        if case .pending(let index) = upgrade, state == .current, index > replica.baseMark.index {
            events.append(.compact(through: index))
        }
        upgrades.own = state
    }
}
