import Glibc

/// Planted bugs of the replica. One is switched on at a time.
package enum PlantedBug: String, CaseIterable, Sendable {
    /// A repeated answer counts as the vote of another voter.
    case repeatedVotesCount
    /// A vote is sent before it is stored.
    case voteToldBeforeStored
    /// The vote is never stored.
    case voteNotStored
    /// A voter also votes for a second candidate of the same term.
    case votesTwice
    /// The longer log wins an election, whatever its last term (§3.6.1).
    case longerLogWins
    /// A leader commits an entry of an older term by counting copies.
    case oldTermCountedAsCommitted
    /// A follower commits entries that the message does not prove.
    case commitPastProven
    /// A heartbeat names a commit index beyond what the follower acknowledged, and the follower commits up to it.
    case heartbeatCommitsUnbounded
    /// A follower commits up to the index in a heartbeat without checking that it still has these entries.
    case heartbeatCommitsUnproven
    /// Entries are acknowledged before they are stored.
    case appendAcknowledgedBeforeStored
    /// A follower acknowledges its whole log, instead of what the message proves.
    case acknowledgesWholeLog
    /// A late message removes entries that were appended after it.
    case truncatesAlways
    /// The leader counts itself for entries that its disk does not have (§10.2.1).
    case leaderCountsUnstored
    /// An entry that a later write removes still counts as stored.
    case removedEntriesCountAsStored
    /// A snapshot is acknowledged before it is stored.
    case snapshotAcknowledgedBeforeStored
    /// Voters change without a joint phase.
    case jointPhaseSkipped
    /// Learners count in the quorum of a commit.
    case learnersCount
    /// A membership takes effect only when it is committed.
    case membershipOnlyWhenCommitted
    /// After a truncation, the membership of a removed entry stays in effect.
    case truncationKeepsMembership
    /// A single voter is added or removed without a joint phase, even during another change, and before the leader has
    /// committed an entry of its term.
    case changesOverlap
    /// Reads are answered without asking a quorum.
    case readsWithoutRound
    /// Reads are answered if the last check of the quorum is younger than an election timeout. A pause of the leader
    /// stays unnoticed.
    case readsByLease
    /// A refusal leaves the whole window open, so that reordered messages cause more and more refusals.
    case refusalsBreed
    /// A new leader answers reads before it has committed an entry of its term (§6.4).
    case readsBeforeOwnTerm
    /// A follower answers a heartbeat of a new term before it has stored the term.
    case heartbeatHeardBeforeTermStored
    /// A leader that steps down never answers the reads that wait.
    case readsForgottenWithTheLead
    /// Right after a check of the quorum, the log is cut although connected followers still need it.
    case logCutForFollowers
    /// The answer to a heartbeat waits for every write under way, so slow disks of followers depose their leader.
    case heartbeatWaitsForEntries
}

extension PlantedBug {
    /// Bug that is switched on for a direct test.
    static let fromEnvironment = getenv("PLANTED_BUG").flatMap { Self(rawValue: String(cString: $0)) }
}

extension Replica {
    func isPlanted(_ bug: PlantedBug) -> Bool { planted == bug }

    /// Returns true if a planted bug releases this message before its write.
    func broken(_ action: DeferredEffect.Action) -> Bool {
        guard case .send(let message) = action else { return false }
        switch message.body {
        case .vote: return isPlanted(.voteToldBeforeStored)
        case .appended: return isPlanted(.appendAcknowledgedBeforeStored)
        default: return false
        }
    }

    func skipsJointPhase(to changed: Membership) -> Bool {
        guard changed.isJoint else { return false }
        let differing =
            changed.voters.count + changed.outgoing.count - 2 * changed.voters.filter(changed.outgoing.contains).count
        return isPlanted(.jointPhaseSkipped) || isPlanted(.changesOverlap) && differing == 1
    }

    var plantedMembershipWithLearners: Membership {
        Membership(voters: membership.voters + membership.learners, outgoing: membership.outgoing)
    }

    /// Index of the leader itself in the quorum of a commit.
    var ownMatch: LogIndex { isPlanted(.leaderCountsUnstored) ? log.last : stable }
}

extension Progress {
    mutating func forgetRefusal() { burst = nil }
}
