import Consensus
import Contract
package import NodeBase
import Records
package import Replication
import Roles
import Storage
import Transport
import Wire

/// Raises the level of a cluster whose nodes are held by `--highest-level`.
///
/// The decision only ends the holds. The leader then raises the level as it does without them: when every member has
/// said that it supports the level.
package struct LevelOperations {
    let node: CentreNode
    let acts: CentreActs
    let peers: Peers
    let level: GroupLevel

    package init(node: CentreNode, acts: CentreActs, peers: Peers, level: GroupLevel) {
        (self.node, self.acts, self.peers, self.level) = (node, acts, peers, level)
    }

    package func add(to handlers: inout Handlers) {
        handlers[.raiseLevel] = { call throws(NodeError) in
            let request: LevelRequest = try call.request()
            return .value(try await raise(request, caller: call.caller))
        }
    }

    private func raise(_ request: LevelRequest, caller: Caller) async throws(NodeError) -> LevelAnswer {
        let published = node.published
        guard let membership = published.membership, published.standing?.role == .leader else { throw .noLeader }
        let levels = level.levelInForce
        let wanted = Level(number: UInt32(clamping: request.level))
        guard wanted >= levels.group else {
            throw NodeError(
                .refused, "The centre works at level \(levels.group.number), and the level never falls.", field: "level"
            )
        }
        let isNew = wanted > levels.decided
        if isNew { try requireSupport(of: wanted, by: membership.members) }
        guard !request.isDryRun else { return LevelAnswer(level: UInt64(levels.group.number), changed: false) }
        if isNew {
            let entry = ControlEntry.member(
                action: "level", number: UInt64(wanted.number), name: "level \(wanted.number)", address: "",
                officer: caller.officer)
            guard case .recorded? = try await acts.commit([.control(entry)]).first else { throw .movedOn }
            try level.follow(decision: wanted)
        }
        try await waitForLevel(wanted)
        // Held territories read the decision in the next greeting.
        for (_, line) in node.lines.all where line.greeting.level < wanted && line.greeting.programLevel >= wanted {
            line.close("an operator has raised the level")
        }
        return LevelAnswer(level: UInt64(levels.group.number), changed: isNew)
    }

    private func requireSupport(of wanted: Level, by members: [ReplicaID]) throws(NodeError) {
        for member in members {
            let name = peers.name(of: member) ?? "number \(member)"
            guard let program = member == peers.own.replica ? .newest : peers.programLevel(of: member) else {
                throw NodeError(
                    .refused, "\(name) is not connected, so its release is unknown. Nothing was changed.",
                    remedy: "Start it or remove it from the centre, then try again.", field: "level")
            }
            guard program >= wanted else {
                throw NodeError(
                    .refused,
                    "The program of \(name) lacks level \(wanted.number). Nothing was changed.",
                    remedy: "Install a later release there, then try again.", field: "level")
            }
        }
    }

    /// Waits at most 20 seconds until the level is in force.
    private func waitForLevel(_ wanted: Level) async throws(NodeError) {
        for _ in 0..<400 {
            if level.levelInForce.group >= wanted { return }
            do { try await Task.sleep(for: .milliseconds(50)) } catch { break }
        }
        throw NodeError(
            .timedOut, "The decision is stored, but level \(wanted.number) is not in force yet.",
            remedy: "`esep cluster status` names the members that hold it back.", isDefinite: false)
    }
}
