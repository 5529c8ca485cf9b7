import Simulation
import SystemSimulation
import Testing

struct RollbackSeedsTests {
    @Test(arguments: [0, 1] as [UInt64])
    func aCentreThatIsResetGetsItsNumbersAndDecisionsBack(offset: UInt64) {
        var story: [String] = []
        let report = SystemRung.report(SystemRung.withRollbacks.lowerBound + offset) { story.append($0) }
        #expect(report.violation == nil, "\(story.suffix(20))")
        for event in ["and all numbers are back", "the lost officers.required is decided again"] {
            #expect(story.contains { $0.hasSuffix(event) }, "\(event)")
        }
    }
}
