import Simulation
import SystemSimulation
import Testing

struct ApplyBugSeedsTests {
    /// Runs seeds with several voters until one reaches the outcome.
    @Test(arguments: [false, true]) func votersStayEqualAndGetEveryCardAfterABugAtApply(isLocal: Bool) {
        let isReached = SystemWorld.withApplyBugs.prefix(200).contains { seed in
            let world = SystemWorld(seed: seed)
            guard (seed % 4 == 3) == isLocal, world.mix.voters == 3 else { return false }
            #expect(world.run() == nil, "seed \(seed)")
            return isLocal ? world.hasStoppedAtBatch : world.hasRejectedBatch
        }
        #expect(isReached)
    }
}
