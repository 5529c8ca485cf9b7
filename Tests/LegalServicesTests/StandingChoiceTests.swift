import Accounts
import Contract
import Testing

@testable import LegalServices

/// Decisions that an officer may take about a standing.
struct StandingChoiceTests {
    private func outcomes(
        _ kind: StandingAnswer.Kind, _ reasons: [StandingGap.Reason], isDecided: Bool = false
    ) -> [StandingOutcome] {
        StandingDecision.outcomes(for: kind, gaps: reasons.map { StandingGap(reason: $0) }, isDecided: isDecided)
    }

    @Test func noDecisionOverrulesCardsThatSettleTheStanding() {
        #expect(outcomes(.conviction, []).isEmpty)
        #expect(outcomes(.conviction, [], isDecided: true).contains(.withdrawn))
    }

    @Test func impossibleDatesAndAHeldVerdictNeedACard() {
        #expect(outcomes(.conviction, [.noRelease, .impossibleDates]).isEmpty)
        #expect(outcomes(.openCase, [.noDecision, .held]).isEmpty)
        #expect(outcomes(.conviction, [.held, .conflict]).contains(.ended))
    }

    @Test func noDecisionConvictsASuspectOrDeniesAVerdict() {
        #expect(outcomes(.openCase, [.noDecision]) == [.noConviction])
        #expect(!outcomes(.conviction, [.noRelease]).contains(.noConviction))
    }

    @Test func onlyASupervisorDecides() {
        #expect(OfficerRole.allCases.filter { AccessTable.grant(of: .decideStanding, for: $0) != nil } == [.supervisor])
    }
}
