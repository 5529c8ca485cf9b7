/// Step of a change of membership. A change executes a list of steps at once (thesis §4.3).
package enum MembershipStep: Hashable, Sendable {
    /// Adds a new member, whose number was never assigned before, as a learner.
    case addLearner(ReplicaID)
    /// Makes a learner a voter.
    case promote(ReplicaID)
    /// Makes a voter a learner.
    case demote(ReplicaID)
    /// Removes a member permanently.
    case remove(ReplicaID)
    /// Ensures that a number that was never added cannot become a member.
    case retire(ReplicaID)
}

/// Reason why a change is refused.
package enum MembershipFault: Hashable, Sendable, Error {
    case nothingToDo
    case alreadySeated(ReplicaID)
    /// The number belonged to a removed member, and cannot be used again.
    case retired(ReplicaID)
    case notLearner(ReplicaID)
    case notVoter(ReplicaID)
    case notMember(ReplicaID)
    /// The learner does not have the newest membership yet. As a voter it could not vote, and the group might need its
    /// vote.
    case notCaughtUp(ReplicaID)
    /// Two steps of one change concern the same member.
    case namedTwice(ReplicaID)
    case noVoterLeft
    case tooManyMembers
}

extension Membership {
    /// Maximum number of members. The stored form counts them in one byte. The group is intended for 1, 3 or 5 voters
    /// and a few learners.
    package static let membersMax = 32

    /// Returns the membership that results from a change:
    ///
    /// 1. No joint phase is in progress, and each member occurs in one step only.
    /// 2. If the voters remain the same, the result is final at once, because learners count in no quorum.
    /// 3. Otherwise the result is joint: the new voters, with the old ones as `outgoing`. A voter that becomes a
    ///    learner waits in `demoted` until the joint phase ends, because no member can be both.
    package func changed(by steps: [MembershipStep]) throws(MembershipFault) -> Membership {
        precondition(!isJoint, "a change begins outside a joint phase")
        var voters = self.voters
        var learners = self.learners
        var demoted: [ReplicaID] = []
        var highest = self.highest
        var retired = self.retired
        var named: [ReplicaID] = []
        for step in steps {
            let id = step.id
            guard !named.contains(id) else { throw .namedTwice(id) }
            named.append(id)
            switch step {
            case .addLearner:
                guard !isMember(id) else { throw .alreadySeated(id) }
                guard id > self.highest, !retired.contains(id) else { throw .retired(id) }
                learners.append(id)
                highest = max(highest, id)
            case .promote:
                guard let place = learners.firstIndex(of: id) else { throw .notLearner(id) }
                learners.remove(at: place)
                voters.append(id)
            case .demote:
                guard let place = voters.firstIndex(of: id) else { throw .notVoter(id) }
                voters.remove(at: place)
                demoted.append(id)
            case .remove:
                guard isMember(id) else { throw .notMember(id) }
                voters.removeAll { $0 == id }
                learners.removeAll { $0 == id }
            case .retire:
                guard !isMember(id) else { throw .alreadySeated(id) }
                retired.append(id)
            }
        }
        guard !voters.isEmpty else { throw .noVoterLeft }
        let outgoing = Membership.sorted(voters) == self.voters ? [] : self.voters
        let result = Membership(
            voters: voters, outgoing: outgoing, learners: learners, demoted: demoted, highest: highest, retired: retired
        )
        guard result != self else { throw .nothingToDo }
        guard result.members.count <= Membership.membersMax, result.retired.count <= UInt8.max else {
            throw .tooManyMembers
        }
        return result
    }

    /// Membership after the joint phase: the old voters no longer count, and those in `demoted` are learners.
    package var left: Membership {
        precondition(isJoint, "only a joint phase can end")
        return Membership(voters: voters, learners: learners + demoted, highest: highest, retired: retired)
    }
}

extension MembershipStep {
    package var id: ReplicaID {
        switch self {
        case .addLearner(let id), .promote(let id), .demote(let id), .remove(let id), .retire(let id): id
        }
    }
}
