import Roles
import Testing

/// Choice between a centre and a recovery that was made without it.
struct QuorumEvidenceTests {
    private static let hour: UInt64 = 3_600_000
    private static let recovery = 100 * hour

    /// Returns the verdict of a voter at hour 200 about a recovery at hour 100.
    private func verdict(
        _ hasQuorum: Bool, _ change: (inout QuorumEvidence) -> Void = { _ in }
    ) -> QuorumEvidence.Verdict {
        var evidence = QuorumEvidence(hasQuorum: hasQuorum, now: 200 * Self.hour, recovery: Self.recovery)
        evidence.before = .init(milliseconds: Self.recovery - Self.hour / 2, isStart: false)
        change(&evidence)
        return evidence.verdict
    }

    @Test func aVoterWithoutAQuorumGivesWayUnlessAnElectionIsUnderWay() {
        #expect(verdict(false) == .giveWay)
        #expect(verdict(false) { $0.mayHaveQuorum = true } == .undecided)
        #expect(verdict(false) { $0.recovery = nil } == .giveWay)
    }

    @Test func aTermThatOutlivedTheRecoveryMakesItVoid() {
        let next = QuorumEvidence.Entry(milliseconds: 101 * Self.hour, isStart: false)
        for hasQuorum in [true, false] { #expect(verdict(hasQuorum) { $0.after = next } == .voidRecovery) }
        #expect(verdict(true) { $0.leads = true } == .voidRecovery)
        // A follower can lack the start entry of a new leader.
        #expect(verdict(true) == .undecided)
    }

    @Test func aDifferenceOfClocksProvesNothing() {
        let next = QuorumEvidence.Entry(milliseconds: 101 * Self.hour, isStart: false)
        #expect(verdict(true) { ($0.after, $0.hasStartNearby) = (next, true) } == .keepQuorum)
        #expect(verdict(true) { ($0.leads, $0.time) = (true, Self.recovery + 60_000) } == .keepQuorum)
        #expect(verdict(true) { $0.recovery = nil } == .keepQuorum)
    }

    @Test func votersOfARealRecoveryGiveWayAlthoughTheyHaveElectedALeader() {
        let soon = QuorumEvidence.Entry(milliseconds: Self.recovery + Self.hour, isStart: true)
        let late = QuorumEvidence.Entry(milliseconds: Self.recovery + 2 * Self.hour, isStart: true)
        #expect(verdict(true) { $0.after = soon } == .keepQuorum)
        #expect(verdict(true) { $0.after = late } == .giveWay)
    }
}
