import Consensus
import Contract
package import NodeBase

/// Upgrade stages of the centre's members as one member knows them, and the operator's next steps. It needs no leader.
package struct UpgradeProgress {
    struct Member {
        var id: ReplicaID
        var name: String
        var isVoter: Bool
        /// Nil if the member is not connected.
        var stage: UpgradeStage?
        /// True if the member has the whole log, and can therefore win an election.
        var isCaughtUp = true
        /// True if the own member postpones its first election because of this voter.
        var isAwaited = false
    }

    var members: [Member]
    var own: ReplicaID
    var hasLeader: Bool

    func member(_ id: ReplicaID) -> Member? { members.first { $0.id == id } }

    /// Voters without which there is no election. A member with `--without-absent-voters` awaits no absent voter, but
    /// the others can.
    var awaited: [Member] {
        guard !hasLeader else { return [] }
        let named = members.filter(\.isAwaited)
        guard named.isEmpty, members.allSatisfy({ $0.stage ?? .pending == .pending }) else { return named }
        return members.filter { $0.isVoter && $0.stage == nil }
    }

    /// Returns what the operator must know or do about a member; nil if the upgrade needs nothing from it.
    func nextStep(of id: ReplicaID) -> String? {
        guard let member = member(id) else { return nil }
        if member.stage == .behind {
            return leaderless.map { "\($0.sentence) \($0.remedy)" } ?? Self.fetchesSnapshot(member.name).text
        }
        return awaited.contains { $0.id == id } ? Self.remedy(forAwaited: member).text : nil
    }

    /// Reason why the own member serves no reads although it votes; nil unless it is behind.
    package var ownOutage: Outage? {
        guard let member = member(own), member.stage == .behind, leaderless == nil else { return nil }
        return Outage(.starting, Self.fetchesSnapshot(member.name).text)
    }

    /// Error for a centre that has no leader because of an upgrade; nil if it has one, or lacks it for another reason.
    package var leaderless: NodeError? {
        guard !hasLeader else { return nil }
        if let first = awaited.first {
            let names = awaited.map(\.name).joined(separator: ", ")
            return NodeError(
                .noLeader, "The centre has no leader: after the upgrade, this member waits for \(names).",
                remedy: awaited.dropFirst().reduce(Self.remedy(forAwaited: first)) {
                    $0 + " " + Self.remedy(forAwaited: $1)
                })
        }
        let connected = members.filter { $0.isVoter && $0.stage != nil }
        guard !connected.isEmpty, connected.allSatisfy({ $0.stage == .behind }) else { return nil }
        let absent = members.filter { $0.isVoter && $0.stage == nil }.map(\.name).joined(separator: ", ")
        let recovery: Sentence = "Nodes lost for good: `esep centre recover --help`."
        return NodeError(
            .noLeader, "The centre has no leader: all connected voters are behind after the upgrade.",
            remedy: absent.isEmpty ? recovery : "Start \(absent). " + recovery)
    }

    private static func fetchesSnapshot(_ name: String) -> Sentence {
        """
        \(name) is behind after the upgrade, and fetches a snapshot from the leader. Until then it votes, but serves \
        no reads and cannot lead. Keep it and the leader running.
        """
    }

    private static func remedy(forAwaited voter: Member) -> Sentence {
        let name = voter.name
        guard voter.stage == nil else {
            return """
                \(name) had applied more entries before the upgrade, so it must lead first. If it is not elected \
                within a minute, stop it, and restart all other voters with `--without-absent-voters`.
                """
        }
        return """
            Start \(name) with \(Release.software). If it cannot come back, restart all other voters with \
            `--without-absent-voters`.
            """
    }
}

/// Protection of the last voter that can lead.
extension UpgradeProgress {
    /// Returns why the centre would have no leader without this voter; nil if another voter can lead.
    func obstacleToRestart(of id: ReplicaID) -> String? {
        let others = members.filter { $0.isVoter && $0.id != id && $0.stage != nil }
        guard member(id)?.isVoter == true, others.contains(where: { $0.stage != .current }),
            !others.contains(where: { $0.stage == .current && $0.isCaughtUp })
        else { return nil }
        let reason: Sentence = "no other voter can lead after the upgrade: wait until one is current"
        return reason.text
    }

    /// Returns a warning if the named voters could elect no leader; nil if one of them is current.
    func warning(aboutVoters names: [String]) -> String? {
        let voters = members.filter { names.contains($0.name) }
        guard voters.contains(where: { $0.stage == .behind }), !voters.contains(where: { $0.stage == .current }) else {
            return nil
        }
        let warning: Sentence = "no voter after the change is current, so none could lead: the group would stop"
        return warning.text
    }
}
