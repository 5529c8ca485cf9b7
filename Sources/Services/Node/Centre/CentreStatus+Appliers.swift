import CentreState
import Consensus
import NodeBase
import Replication
import Roles
import Wire

extension CentreStatus {
    /// Returns warnings about logs that wait after a rejected batch, and about members whose appliers are behind.
    func applierWarnings() throws(NodeError) -> [String] {
        let logs = try NodeError.translated(store.rejectedLogs()).map { seat, rejection in
            """
            The centre cannot apply entries \(rejection.first) to \(rejection.last) of \(seat.name) \
            (\(seat.territory)): \(rejection.reason). This log waits at its node, and is retried every hour and after \
            an upgrade. Send the output of `esep node report` to the maintainers.
            """
        }
        let published = node.published
        return logs + (published.membership?.members ?? []).compactMap { warning(about: $0, published) }
    }

    private func warning(about member: ReplicaID, _ published: CentreNode.PublishedState) -> String? {
        let isOwn = member == peers.own.replica
        guard let report = isOwn ? published.applier : peers.lastState(of: member).map(ApplierReport.init),
            let name = isOwn ? peers.own.name : peers.name(of: member)
        else { return nil }
        if report.failedBatch > 0 {
            return """
                \(name) cannot apply entry \(report.failedBatch) of the Raft log, and applies nothing after it. Start \
                all voters, or install a release that applies the entry.
                """
        }
        let isFollower = published.membership?.isVoter(member) == true && published.standing?.leader != member
        guard isFollower, report.isSlow, report.applied < published.committed else { return nil }
        let count = published.committed.number - report.applied.number
        return """
            \(name) is slow, and is \(count) entries behind in applying the Raft log. If this lasts, check its disk \
            and processor load.
            """
    }
}
