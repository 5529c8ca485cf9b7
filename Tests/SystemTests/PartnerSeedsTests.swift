import Simulation
import SystemSimulation
import Testing

/// Runs seeds in which territories have partners.
struct PartnerSeedsTests {
    /// The first seeds meet all cases. A change of the product shifts their events, and further seeds then follow.
    @Test func partnersKeepTheirNumbersInEveryCase() {
        let chosen: [UInt64] = [37, 38, 5, 101, 74, 61]
        var unmet = Set(PartnerCase.allCases)
        for number in chosen + (0..<36).filter({ !chosen.contains($0) }) where !unmet.isEmpty {
            let world = SystemWorld(seed: SystemWorld.withPartners.lowerBound + number)
            #expect(world.run() == nil, "seed \(SystemWorld.withPartners.lowerBound + number)")
            unmet.subtract(world.cases.keys)
        }
        #expect(unmet == [])
    }

    @Test func partnersSurviveNewKeysAtOneNodeStepsAtBothAndTheLossOfTheCentre() {
        var story: [String] = []
        let report = SystemRung.report(SystemRung.restoresWithPartners.lowerBound + 1) { story.append($0) }
        #expect(report.violation == nil, "\(story.suffix(20))")
        for event in ["has cards without their new keys", "has brought back the numbers of both logs", "form a fork"] {
            #expect(story.contains { $0.hasSuffix(event) }, "\(event)")
        }
    }
}
