import Consensus
import Foundation
import Simulation
import TestSupport
import Testing

/// Simulated runs of the consensus group. `SIMULATION_SEEDS=N` sets their number. Half of the seeds are fixed, and half
/// are random. A failure names its seed, and `ops/simulate --seed S --seeds 1` prints the events of that run.
struct SimulationTests {
    @Test func noSeedBreaksAnInvariant() async {
        let count = Self.number("SIMULATION_SEEDS", or: 40)
        let drawn = Self.number("SIMULATION_BASE", or: UInt64.random(in: 1_000_000...1_000_000_000))
        #expect(count > 0)
        let parts: [(UInt64, UInt64)] = [(1, count - count / 2), (drawn, count / 2)]
        for (base, seeds) in parts where seeds > 0 {
            let total = await Campaign(base: base, seeds: seeds, jobs: 2).run {
                ConsensusWorld.report($0)
            }
            for failure in total.failures {
                Issue.record("seed \(failure.seed): \(failure.violation.map { "\($0)" } ?? "")")
            }
            #expect(total.counts[0] > Int(seeds) && total.counts[1] > Int(seeds), "the seeds must do some work")
            #expect(total.counts[4] * 50 <= total.seeds, "too many runs end without a verdict: \(total.counts[4])")
            print("consensus: \(total.seeds) seeds from \(base), \(Int(total.virtualSeconds)) virtual seconds")
        }
    }

    @Test func seedsThatOnceFailedStillPass() throws {
        for (seed, reason) in try SeedTable.rows("consensus.txt") {
            if let violation = ConsensusWorld(seed: try #require(UInt64(seed))).run() {
                Issue.record("seed \(seed) (\(reason)): \(violation)")
            }
        }
    }

    /// Another process wrote the digests, with another order of its sets and dictionaries.
    @Test func aSeedGivesTheSameTraceInEveryProcess() throws {
        var lines = ["# Seed and digest of its trace. Written anew by SEEDS_REWRITE=1."]
        for seed in 1...12 as ClosedRange<UInt64> {
            let world = ConsensusWorld(seed: seed)
            #expect(world.run() == nil, "seed \(seed)")
            lines.append("\(seed) \(world.trace.digest)")
        }
        #expect(try SeedTable.holds(lines, in: "traces.txt"))
    }

    /// Injected bugs of the simulated disk. `ops/test --full planted` tests those of the replica.
    @Test func everyPlantedBugOfTheDiskIsCaughtByItsSeed() async throws {
        let seeds = Dictionary(uniqueKeysWithValues: try SeedTable.rows("planted.txt"))
        let proof = PlantedProof(bugs: ConsensusWorld.bugs, seeds: seeds, unfound: []) {
            ConsensusWorld(seed: $0, planted: $1).run() != nil
        }
        let outcome = await proof.run(jobs: 2)
        #expect(outcome.faults == [])
        #expect(outcome.caught == 12)
    }

    @Test func aBugWithoutSeedIsAFaultUnlessTheListNamesIt() async {
        let proof = PlantedProof(
            bugs: ["caught", "missed", "blamed", "listed", "both", "neither", "wordy"],
            seeds: ["caught": "1", "missed": "2", "blamed": "3", "both": "1", "wordy": "none"],
            unfound: ["listed", "both"]
        ) { seed, bug in seed == 1 && bug != nil || seed == 3 }
        let outcome = await proof.run(jobs: 1)
        #expect(outcome.caught == 1)
        #expect(outcome.unfound == ["listed"])
        #expect(
            outcome.faults == [
                "both has a seed, and the list names it",
                "neither has no seed, and the list does not name it",
                "wordy has no seed, and the list does not name it",
                "blamed: is not proved by seed 3, which fails without the bug, too",
                "missed: is not caught by seed 2",
            ])
    }

    /// A failing run can be reduced: most faults of this seed are not needed for the failure.
    @Test func aFailingRunIsMinimised() throws {
        let seeds = Dictionary(uniqueKeysWithValues: try SeedTable.rows("planted.txt"))
        let seed = try #require(seeds["failedSyncRetried"].flatMap { UInt64($0) })
        let world = ConsensusWorld(seed: seed, planted: "failedSyncRetried")
        var shrinker = Shrinker { reduction in
            let world = ConsensusWorld(seed: seed, reduction: reduction, planted: "failedSyncRetried")
            return world.run().map { ($0.checker, world.now) }
        }
        let shrunk = shrinker.shrink(
            faults: world.faults.map { ($0.number, $0.time) }, duration: world.mix.duration)
        let small = try #require(shrunk)
        let kept = try #require(small.kept)
        #expect(kept.count <= 4 && kept.count < world.faults.count)
        #expect(
            ConsensusWorld(seed: seed, reduction: small, planted: "failedSyncRetried").run() != nil)
    }

    private static func number(_ name: String, or usual: UInt64) -> UInt64 {
        ProcessInfo.processInfo.environment[name].flatMap { UInt64($0) } ?? usual
    }
}
