import Foundation
import Simulation
import SystemSimulation
import TestSupport
import Testing

/// Runs seeds of the system rung: real roles over real stores. `SYSTEM_SEEDS=N` sets their number. All are fresh seeds
/// of the mixed range.
/// `ops/simulate --rung system --seed S --seeds 1` prints the story of one seed.
struct SystemRungTests {
    private static let longOnly: Comment = "only with ESEP_LONG"

    @Test func noSeedBreaksAPromiseOfTheSystem() async {
        let count = Self.number("SYSTEM_SEEDS", or: 6)
        let base = Self.number("SYSTEM_BASE", or: SystemWorld.freshSeed())
        let total = await Campaign(base: base, seeds: count, jobs: 2).run { SystemRung.report($0) }
        for failure in total.failures {
            Issue.record("seed \(failure.seed): \(failure.violation.map { "\($0)" } ?? "")")
        }
        #expect(total.counts[0] > Int(count), "the runs must register documents")
        print("system: \(total.seeds) seeds with SYSTEM_BASE=\(base), \(Int(total.virtualSeconds)) virtual seconds")
    }

    /// Returns the first recorded seed of each thousand million, where the kinds of faults change, or all others.
    private static func recordedSeeds(areFirst: Bool) throws -> [UInt64] {
        var ranges: Set<UInt64> = []
        let seeds = try SeedTable.rows("system.txt").map { try #require(UInt64($0.0)) }
        return seeds.filter { ranges.insert($0 / 1_000_000_000).inserted == areFirst }
    }

    @Test(arguments: try recordedSeeds(areFirst: true))
    func seedsThatOnceFailedStillPass(seed: UInt64) {
        #expect(SystemRung.report(seed).violation == nil)
    }

    @Test(.enabled(if: Sweep.isLong, longOnly), arguments: try recordedSeeds(areFirst: false))
    func theOtherSeedsThatOnceFailedStillPass(seed: UInt64) {
        #expect(SystemRung.report(seed).violation == nil)
    }

    /// Another process wrote the digests. Its sets and dictionaries had another order.
    @Test func aSeedGivesTheSameTraceInEveryProcess() throws {
        var lines = ["# Seed and digest of its trace. Written anew by SEEDS_REWRITE=1."]
        for seed in 1...4 as ClosedRange<UInt64> {
            let world = SystemWorld(seed: seed)
            #expect(world.run() == nil, "seed \(seed)")
            lines.append("\(seed) \(world.trace.digest)")
        }
        #expect(try SeedTable.holds(lines, in: "system-traces.txt"))
    }

    /// Runs the bugs of the simulator's own loop. `ops/test --full planted` also runs those of the modules under it.
    @Test(.enabled(if: Sweep.isLong, longOnly))
    func everyPlantedBugOfTheNodesLoopIsFoundByItsSeed() async throws {
        let seeds = Dictionary(uniqueKeysWithValues: try SeedTable.rows("planted-system.txt"))
        let unfound = Set(try SeedTable.rows(SeedTable.unfound).map(\.0))
        let proof = PlantedProof(bugs: SystemWorld.bugs, seeds: seeds, unfound: unfound) {
            SystemRung.report($0, planted: $1).violation != nil
        }
        let outcome = await proof.run(jobs: 2)
        #expect(outcome.faults == [])
        #expect(outcome.caught + outcome.unfound.count == PlantedNodeBug.allCases.count)
    }

    private static func number(_ name: String, or usual: UInt64) -> UInt64 {
        ProcessInfo.processInfo.environment[name].flatMap { UInt64($0) } ?? usual
    }
}
