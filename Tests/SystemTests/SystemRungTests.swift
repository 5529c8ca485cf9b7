import Foundation
import Simulation
import SystemSimulation
import TestSupport
import Testing

/// Runs seeds of the system rung: real roles over real stores. `SYSTEM_SEEDS=N` sets their number. One third is fixed,
/// one third is drawn from all ranges, and one third is fixed among the seeds with acts about personal data.
/// `ops/simulate --rung system --seed S --seeds 1` prints the story of one seed.
struct SystemRungTests {
    @Test func noSeedBreaksAPromiseOfTheSystem() async {
        let count = Self.number("SYSTEM_SEEDS", or: 6)
        let drawn = DrawnSeeds(first: Self.number("SYSTEM_BASE", or: DrawnSeeds.drawn().first))
        let third = count / 3
        let parts: [(UInt64, name: String, seed: @Sendable (UInt64) -> UInt64)] = [
            (count - 2 * third, "from 1", { 1 + $0 }),
            (third, "drawn with SYSTEM_BASE=\(drawn.first)", { drawn[$0] }),
            (third, "from \(SystemWorld.withPersonalActs + 1)", { SystemWorld.withPersonalActs + 1 + $0 }),
        ]
        for (seeds, name, seed) in parts where seeds > 0 {
            let total = await Campaign(base: 0, seeds: seeds, jobs: 2).run {
                SystemRung.report(seed($0))
            }
            for failure in total.failures {
                Issue.record("seed \(failure.seed): \(failure.violation.map { "\($0)" } ?? "")")
            }
            #expect(total.counts[0] > Int(seeds), "the runs must register documents")
            print("system: \(total.seeds) seeds \(name), \(Int(total.virtualSeconds)) virtual seconds")
        }
    }

    /// Smaller seeds have one program, and later ones begin with the new program everywhere.
    @Test func drawnSeedsHaveGroupsWithProgramsOfTwoLevels() {
        let drawn = DrawnSeeds(first: 12)
        let mixed = (0..<48 as Range<UInt64>).lazy.map { drawn[$0] }
            .filter { (SystemWorld.withAllEvents..<SystemWorld.withPersonalActs).contains($0) }
        #expect(mixed.contains { SystemRung.report($0).counts[3] == 1 })
    }

    @Test func drawnSeedsAreOfEachRangeAndNeverRepeat() {
        let drawn = DrawnSeeds(first: 999_999_999)
        let seeds = (0..<54 as Range<UInt64>).map { drawn[$0] }
        #expect(Set(seeds).count == 54)
        let ranges: [UInt64] = [
            1, SystemWorld.withAllEvents, SystemWorld.withPersonalActs, SystemWorld.withCases, SystemWorld.withLastActs,
            SystemWorld.withHostileTexts, SystemRung.restores.lowerBound, SystemWorld.withDials,
            SystemWorld.withSecondSeats.lowerBound, SystemWorld.withPartners.lowerBound,
            SystemWorld.withSticks.lowerBound, SystemRung.restoresWithPartners.lowerBound, .max,
        ]
        let counts = zip(ranges, ranges.dropFirst()).map { range in seeds.count { $0 >= range.0 && $0 < range.1 } }
        #expect(counts == [6, 18, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3])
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

    @Test(arguments: try recordedSeeds(areFirst: false))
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
    @Test func everyPlantedBugOfTheNodesLoopIsFoundByItsSeed() async throws {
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
