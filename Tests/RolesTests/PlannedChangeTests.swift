import Consensus
import Records
import Roles
import Testing
import Wire

/// Membership changes that name the membership on which they were planned, and carry their audit log entries.
struct PlannedChangeTests {
    /// Four voters. The first one leads, and the fourth one is dead.
    private struct Voters {
        var benches: [CentreBench]

        init() throws {
            benches = try (1...3).map { try CentreBench(replica: ReplicaID($0), voters: [1, 2, 3, 4]) }
            for _ in 0..<200 where benches[0].centre.openTerm == nil {
                benches[0].give(.tick)
                deliver()
            }
            settle()
        }

        var membership: Membership { benches[0].centre.replica.membership }

        var outcomes: [GroupOutcome] {
            benches[0].effectsAfterCommit.compactMap { if case .changed(_, let outcome) = $0 { outcome } else { nil } }
        }

        /// Delivers all messages, and a heartbeat with the last commit index.
        mutating func settle() {
            for _ in 0..<4 {
                deliver()
                benches[0].give(.tick)
            }
            deliver()
        }

        private mutating func deliver() {
            for _ in 0..<50 {
                for place in benches.indices {
                    benches[place].immediateEffects.removeAll {
                        if case .sendPeer(let message) = $0 { message.to == 4 } else { false }
                    }
                }
                guard CentreBench.exchange(&benches) else { return }
            }
        }

        /// Returns the numbers of the nodes that audit log entries in a voter's log name.
        func audited(at place: Int) throws -> [UInt64] {
            var numbers: [UInt64] = []
            for entry in benches[place].persisted.flatMap(\.entries) {
                guard let bytes = entry.payload.proposedBytes else { continue }
                for own in Proposal.ownEntries(in: bytes) ?? [] {
                    guard case .control(.member(_, let number, _, _, _)) = try EntryCodec.decode(own).body else {
                        continue
                    }
                    #expect(entry.payload != .proposal(bytes), "a new leader could keep only one of two entries")
                    numbers.append(number)
                }
            }
            return numbers
        }
    }

    private static func change(_ step: MembershipStep, plannedOn membership: Membership) -> CentreInput {
        let audit = ControlEntry.member(action: "change", number: step.id.number, name: "n", address: "", officer: "o")
        return .change(Ticket(step.id.number), [step], plannedOn: membership, audit: [audit])
    }

    /// Each demotion leaves two of three voters alive. Both together leave one of two.
    @Test(arguments: [false, true]) func onlyTheFirstOfTwoChangesWithOnePlanIsMade(isSameTurn: Bool) throws {
        var voters = try Voters()
        let changes = [2, 3].map { Self.change(.demote(ReplicaID($0)), plannedOn: voters.membership) }
        for turn in isSameTurn ? [changes] : changes.map({ [$0] }) {
            voters.benches[0].give(turn)
            voters.settle()
        }
        #expect(voters.outcomes.count == 2 && voters.outcomes.contains(.refused(.outdatedPlan)))
        #expect(voters.benches[0].centre.replica.committedMembership == Membership(voters: [1, 3, 4], learners: [2]))
        for place in 0..<3 { #expect(try voters.audited(at: place) == [2]) }
    }

    @Test func aTransferIsRefusedAfterTheMembersHaveChanged() throws {
        var voters = try Voters()
        let planned = voters.membership
        voters.benches[0].give(Self.change(.addLearner(5), plannedOn: planned))
        voters.benches[0].give(.transfer(Ticket(9), to: 2, plannedOn: planned))
        #expect(voters.outcomes == [.refused(.outdatedPlan)])
    }

    @Test func theRemovalOfTheLeaderIsAudited() throws {
        var voters = try Voters()
        voters.benches[0].give(Self.change(.remove(1), plannedOn: voters.membership))
        voters.settle()
        #expect(voters.outcomes.contains { if case .done = $0 { true } else { false } })
        #expect(!voters.benches[0].centre.isLeader)
        #expect(try voters.audited(at: 1) == [1])
    }
}
