import Simulation
import SystemSimulation
import TestSupport
import Testing

struct UpgradeSeedsTests {
    @Test func votersThatStopAtDifferentIndexesContinueFromTheFormerLeadersStore() {
        var repaired: UInt64 = 0
        let last: UInt64 = Sweep.of(300, long: 5_000)
        for seed in UInt64(1)...last {
            let world = UpgradeWorld(seed: seed)
            #expect(world.run(drains: false) == nil, "seed \(seed)")
            if world.behindCount > 0 { repaired += 1 }
        }
        #expect(repaired > last / 2)
    }

    @Test func afterADrainUnderLoadNoVoterNeedsASnapshot() {
        for seed in UInt64(1)...100 {
            let world = UpgradeWorld(seed: seed)
            #expect(world.run(drains: true) == nil, "seed \(seed)")
            #expect(world.indexCount == 1 && world.behindCount == 0, "seed \(seed)")
        }
    }
}
