import Consensus
import Foundation
import Logging
import Roles
import Storage
import Synchronization
import Wire

/// Differences between the derived tables of the centre's members, as far as this node has heard of them.
final class StateWatch: Sendable {
    private struct State {
        var comparison = StateComparison()
        var finding: StateComparison.Finding?
        var wantsCopy = false
        /// Time of the last attempt to transfer the lead.
        var transferred: ContinuousClock.Instant?
    }

    private let state = Mutex(State())

    /// True from the moment at which this node differs from most voters until its store is replaced.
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

    /// Returns false if this node has tried to transfer the lead within the last minute. During an attempt, the group
    /// accepts nothing.
    func beginTransfer() -> Bool {
        state.withLock { state in
            if let last = state.transferred, .now - last < .seconds(60) { return false }
            state.transferred = .now
            return true
        }
    }

    /// Returns false if this node wants a copy already.
    func beginWanting() -> Bool {
        state.withLock { state in
            defer { state.wantsCopy = true }
            return !state.wantsCopy
        }
    }
}

extension StateComparison.Finding {
    fileprivate var members: [ReplicaID] {
        switch self {
        case .strays(let members, _), .disputed(let members, _): members
        }
    }
}

/// Comparison of the derived tables of all members.
///
/// A member that differs from most voters takes a copy of the leader's store. A leader that differs first transfers the
/// lead. If no answer has a majority, nothing shows which one is right. No store is then replaced, and an operator must
/// look. The exception is an upgrade from below level 4: voters that had stopped at different entries number persons
/// differently, each in a right way, and the leader's way counts.
extension CentreService {
    /// Time after a replaced store in which the node does not replace it again. If it still differs, a copy does not
    /// help.
    private static let pause: TimeInterval = 86_400

    /// Takes the sums of another member, and begins a copy for it if it needs one.
    func compare(with state: PeerState, of peer: ReplicaID) {
        states.note(state.sums, of: peer)
        let said = node.said
        guard state.wantsCopy, said.standing?.role == .leader, said.isMember(peer), !isStray(replica),
            !copies.sender.serves(peer)
        else { return }
        copyNeeded(by: peer)
    }

    private func isStray(_ member: ReplicaID) -> Bool {
        if case .strays(let strays, _)? = states.finding { strays.contains(member) } else { false }
    }

    /// Compares what is known. Call this at intervals.
    func compareStates() async {
        let said = node.said
        guard let membership = said.membership, membership.isMember(replica) else { return }
        states.note(store.sums, of: replica)
        let (finding, isNew) = states.compare(among: membership.voters)
        if isNew, let finding { report(finding) }
        if isStray(replica) {
            if said.standing?.role == .leader {
                let others = membership.voters.filter { said.caughtUp.contains($0) && !isStray($0) }
                guard let next = others.first, states.beginTransfer() else { return }
                _ = await node.change { .transfer($0, to: next) }.value()
                return
            }
        }
        if followsLeader(finding, said.standing?.role), !hasRenewedStore, states.beginWanting() {
            node.give(.awaitsCopy)
        }
        guard states.wantsCopy, said.standing?.role != .leader, let head = copies.receiver.head,
            head.mark.index <= said.applied
        else { return }
        guard await node.head(at: head.mark.index) == head else { return copies.receiver.discard() }
        logger.notice(
            "stopping: a copy of the leader's store replaces the store of this node, which differs from most others",
            metadata: ["index": "\(head.mark.index)"])
        renewStore(head)
    }

    /// True if this node must take the leader's store.
    private func followsLeader(_ finding: StateComparison.Finding?, _ role: Replica.RoleStatus.Role?) -> Bool {
        if case .disputed? = finding { store.isUpgraded && role == .follower } else { isStray(replica) }
    }

    /// True if a copy has replaced the store a short time ago.
    private var hasRenewedStore: Bool {
        let attributes = try? FileManager.default.attributesOfItem(atPath: files.directory.storeRenewed)
        guard let made = attributes?[.modificationDate] as? Date else { return false }
        return Date().timeIntervalSince(made) < Self.pause
    }

    private func report(_ finding: StateComparison.Finding) {
        Instruments.noteDifference()
        for member in finding.members {
            guard let sentence = difference(of: member) else { continue }
            logger.error("\(sentence)")
            if case .disputed = finding { return }
        }
    }

    /// Describes how the derived data of a member differ from those of others; nil if they do not.
    func difference(of member: ReplicaID) -> String? {
        guard let finding = states.finding, finding.members.contains(member) else { return nil }
        switch finding {
        case .strays(_, let index):
            let name = name(member)
            let what =
                "the accounts and other derived data of \(name) differ from those of most voters at log entry \(index)"
            return member == replica && hasRenewedStore
                ? "\(what), and a new copy of the store did not help: replace it by a new node "
                    + "(esep centre member replace \(name) \(Replacement(former: name, address: "").name))"
                : "\(what): it takes a copy of the leader's store by itself"
        case .disputed(let members, let index):
            let names = members.map(name).joined(separator: " and ")
            if store.isUpgraded, !hasRenewedStore {
                return "\(names) were upgraded at different log entries: followers take a copy of the leader's store"
            }
            return
                "the accounts and other derived data of \(names) differ at log entry \(index), and nothing shows which "
                + "are right: stop one after the other, and run `esep node verify` on each"
        }
    }

    private func name(_ member: ReplicaID) -> String { peers.name(of: member) ?? "number \(member)" }
}
