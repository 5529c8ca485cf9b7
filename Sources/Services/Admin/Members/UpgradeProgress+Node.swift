import Consensus
package import Contract
package import Replication
import Wire

extension UpgradeProgress {
    /// Collects the stages from the node's published state and the last reports of its peers. It reads no file.
    package init(node: CentreNode, peers: Peers) {
        let (published, own) = (node.published, peers.own.replica)
        let isLeader = published.standing?.role == .leader
        let members = Set((published.membership?.members ?? []) + [own]).sorted().map { id in
            Member(
                id: id, name: peers.name(of: id) ?? "number \(id)",
                isVoter: published.membership?.isVoter(id) ?? false,
                stage: (id == own ? published.upgrade : peers.lastState(of: id)?.upgrade).map(UpgradeStage.init),
                isCaughtUp: !isLeader || id == own || published.caughtUp.contains(id),
                isAwaited: published.awaitedVoters.contains(id))
        }
        self.init(members: members, own: own, hasLeader: published.standing?.leader != nil)
    }

    package var ownStage: UpgradeStage? { member(own)?.stage }
}

extension UpgradeStage {
    fileprivate init(_ state: UpgradeState) {
        switch state {
        case .current: self = .current
        case .pending: self = .pending
        case .behind: self = .behind
        }
    }
}
