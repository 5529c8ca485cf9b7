import Consensus
import Testing

/// Numbers that are removed before they become members, and the stored form of a membership change.
struct RetiredNumberTests {
    @Test func aRetiredNumberNeverJoinsAndLowerNumbersStillCan() throws {
        let group = try Membership(voters: [1, 2]).changed(by: [.retire(5)])
        #expect(group.isRetired(5) && !group.isRetired(4))
        #expect(throws: MembershipFault.retired(5)) { try group.changed(by: [.addLearner(5)]) }
        #expect(throws: MembershipFault.nothingToDo) { try group.changed(by: [.retire(5)]) }
        #expect(throws: MembershipFault.alreadySeated(2)) { try group.changed(by: [.retire(2)]) }
        #expect(try group.changed(by: [.addLearner(4)]).changed(by: [.promote(4)]).left.isRetired(5))
        let later = try group.changed(by: [.addLearner(6)])
        #expect(later.isRetired(5) && later.retired.isEmpty)
    }

    @Test(arguments: [[], [5]] as [[ReplicaID]], [[], [7, 0, 9]] as [[UInt8]])
    func aChangeIsStoredWithItsProposal(retired: [ReplicaID], proposal: [UInt8]) {
        let payload = RaftEntry.Payload.membership(Membership(voters: [1], retired: retired), proposal: proposal)
        #expect(RaftEntry.Payload(kind: payload.kind, bytes: payload.bytes) == payload)
        #expect(payload.proposedBytes == (proposal.isEmpty ? nil : proposal))
    }
}
