import Roles
import Testing

@Suite struct TemporaryRefusalTests {
    @Test func aTemporaryRefusalIsNotReportedAsABrokenRule() {
        #expect(OwnOutcome.notLeading.unavailability == .busy)
        #expect(OwnOutcome.refused(code: "not-now", reason: "").unavailability == .busy)
        #expect(OwnOutcome.refused(code: "V011", reason: "").unavailability == nil)
    }
}
