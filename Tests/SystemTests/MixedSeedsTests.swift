import Simulation
import SystemSimulation
import Testing

/// Checks the range of seeds that combines features at random.
struct MixedSeedsTests {
    @Test func everyTwoFeaturesOccurTogetherAloneAndNotAtAll() {
        let drawn = SystemWorld.mixed.prefix(200).map { SystemWorld(seed: $0).features }
        for one in SystemFeature.allCases {
            for other in SystemFeature.allCases where other != one {
                #expect(Set(drawn.map { $0.intersection([one, other]) }).count == 4, "\(one), \(other)")
            }
        }
    }

    @Test func freshSeedsAreMixed() {
        let first = SystemWorld.freshSeed()
        #expect(SystemWorld.mixed.contains(first) && SystemWorld.mixed.contains(first + 1_000_000_000))
    }

    /// The chosen seeds reach everything. A change of the product shifts their events, and further seeds then follow.
    @Test func everyFeatureTakesEffectAndPartnersDialThroughRelays() {
        let chosen: [UInt64] = [13, 113, 22, 123, 44]
        var missing = Set(SystemFeature.allCases)
        var relayed = 0
        for number in chosen + (0..<400).filter({ !chosen.contains($0) }) {
            let world = SystemWorld(seed: SystemWorld.mixed.lowerBound + number)
            guard relayed == 0 || !missing.isDisjoint(with: world.features) else { continue }
            #expect(world.run() == nil, "seed \(world.seed)")
            missing.subtract(world.reached)
            relayed += world.relayedPartners
        }
        #expect(missing == [])
        #expect(relayed > 0)
    }
}
