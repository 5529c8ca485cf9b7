/// Changes of the membership (§4):
///
/// 1. Only a leader that has committed an entry of its own term starts a change, and only one runs at a time. Otherwise
///    two leaders could each start a change that is safe for its own voters, and both together would be unsafe (the
///    correction of 2015 to §4.1).
/// 2. A change of voters goes through a joint phase (§4.3), which is in force as soon as its entry is in the log.
/// 3. A learner is promoted only after it has the newest membership, because a voter without a membership gives no
///    vote.
/// 4. When the joint entry is committed, the present leader appends the entry that ends the phase.
/// 5. A leader that is no longer a voter leads until that entry is committed, and counts in no quorum. Then it asks the
///    voter with the longest log to become a candidate at once, and steps down (§4.2.2).
/// 6. Steps that are safe for one membership can cost another its quorum, so a request names the membership that it was
///    planned on. An equal membership is enough, whatever happened in between: the steps have the same result.
extension Replica {
    /// Applies rule 6. A follower refuses the request anyway, and names the leader.
    func isOutdated(_ planned: Membership) -> Bool { leading != nil && planned != membership }

    mutating func change(context: UInt64, steps: [MembershipStep], proposal: [UInt8]) {
        do throws(Refused) {
            let changed = try changed(by: steps)
            effects.append(.proposed(context: context, first: LogPosition(index: log.last.next, term: term), count: 1))
            appendOwn(.membership(changed, proposal: proposal))
        } catch {
            effects.append(.refused(context: context, error.refusal))
        }
    }

    private struct Refused: Error {
        var refusal: Refusal
    }

    private func changed(by steps: [MembershipStep]) throws(Refused) -> Membership {
        guard let leading else { throw Refused(refusal: .notLeader(leader: leader)) }
        if let transfer = leading.transfer { throw Refused(refusal: .transferring(to: transfer.target)) }
        guard isEstablished else { throw Refused(refusal: .notEstablished) }
        guard memberships.newest.index <= commit, !membership.isJoint else {
            throw Refused(refusal: .changeInFlight)
        }
        do throws(MembershipFault) {
            for case .promote(let id) in steps
            where membership.learners.contains(id) && leading.match(of: id) < memberships.newest.index {
                throw MembershipFault.notCaughtUp(id)
            }
            return try membership.changed(by: steps)
        } catch {
            throw Refused(refusal: .badChange(error))
        }
    }

    /// Applies rules 4 and 5 after the commit index has moved.
    mutating func membershipCommitted() {
        guard isEstablished, memberships.newest.index <= commit else { return }
        if membership.isJoint {
            appendOwn(.membership(membership.left))
        } else if !membership.isVoter(id) {
            if let heir = furthestVoter {
                send(.timeoutNow, to: heir)
            }
            follow(nil, in: term)
        }
    }
}
