import Consensus
import Wire

/// Election timeout of this node, which is longer while a better candidate exists.
struct Candidacy: Sendable {
    /// Last randomised timeout; nil before the first one is chosen.
    var drawnTicks: Int?
    var extraTicks = 0
    /// True after a pre-vote request from a voter with a shorter log. Only this node may be able to win.
    var hasLongerLog = false
}

/// Preference for a leader that has applied its log. A new leader answers nothing until it has done so.
extension Centre {
    /// True if this node's applier is behind. The role then needs `CentreInput.applierReported`.
    package var needsApplierReports: Bool { failedBatch != nil || ownLag.isLong(applied: applied) }

    package var applierReport: ApplierReport {
        var report = ApplierReport()
        (report.term, report.applied, report.isSlow) = (standing.term, applied, ownLag.isLasting)
        (report.failedBatch, report.lastRejection) = (failedBatch?.batch ?? 0, rejections.lastCommitted)
        return report
    }

    /// Lets a better candidate start its election first. This node must not refuse to lead: it can be the only one that
    /// has the last entries.
    mutating func deferCandidacy(_ events: inout [Replica.Event]) {
        if replica.hasActiveLeader { candidacy.hasLongerLog = false }
        let extra = extraTimeouts * replica.limits.electionTicks
        guard extra != candidacy.extraTicks, let drawn = candidacy.drawnTicks else { return }
        candidacy.extraTicks = extra
        events.append(.electionTicks(drawn + extra))
    }

    /// Number of election timeouts for which this node waits for a better candidate.
    private var extraTimeouts: Int {
        if candidacy.hasLongerLog { return 0 }
        // Completing the index can take hours, and nothing is applied meanwhile.
        if !hasIndex { return 10 }
        let isBehind =
            needsApplierReports
            && replica.membership.voters.contains { $0 != standing.leader && isFit($0, through: applied.next) }
        return isBehind ? 1 : 0
    }

    /// Transfers leadership if this leader cannot serve yet, and another voter can. A slow voter wins an election if it
    /// has the longest log.
    mutating func yieldToFasterVoter(_ events: inout [Replica.Event]) {
        guard isLeader, replica.transferTarget == nil else { return }
        let isLate = applied < lastBeforeLead && ownLag.isLasting
        guard let needed = undecidedFailure?.batch ?? (isLate ? lastBeforeLead : nil),
            let heir = replica.membership.voters.first(where: { isFit($0, through: needed) && isCaughtUp($0) })
        else { return }
        events.append(.transfer(context: nextContext, to: heir))
        nextContext += 1
    }

    private func isFit(_ voter: ReplicaID, through index: LogIndex) -> Bool {
        hasApplied(index, voter) && appliers[voter]?.isSlow == false && leadObstacles[voter] == nil
    }
}
