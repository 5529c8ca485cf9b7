package import Simulation

/// The system rung of the simulator. A seed runs in `SystemWorld`, or in `RestoreWorld` if it is among `restores` or
/// `restoresWithPartners`.
package enum SystemRung {
    /// Seeds with editions, new authorities, backups and restores.
    package static let restores: Range<UInt64> = 10_000_000_000..<20_000_000_000
    /// The first of these seeds that also kills nodes.
    package static let withKills: UInt64 = 15_000_000_000
    /// Seeds of the same world in which a territory has partners.
    package static let restoresWithPartners: Range<UInt64> = 60_000_000_000..<70_000_000_000
    /// Seeds of the same world with officers, and with a centre that is reset to an image. Odd seeds have partners.
    package static let withRollbacks: Range<UInt64> = 110_000_000_000..<120_000_000_000

    private static func isOfRestores(_ seed: UInt64) -> Bool {
        restores.contains(seed) || restoresWithPartners.contains(seed) || withRollbacks.contains(seed)
    }

    /// Names of the values in `SeedReport.counts`.
    package static let counted =
        ["documents acknowledged", "faults", "turns", "relayed connections of partners"]
        + SystemFeature.allCases.map { "runs with \($0.rawValue)" }
        + PartnerCase.allCases.map(\.rawValue)

    /// Runs a seed and deletes its files.
    ///
    /// - Parameters:
    ///   - planted: name of the planted bug to switch on.
    ///   - writeLine: receives the story of the run.
    package static func report(
        _ seed: UInt64, _ reduction: Reduction = .none, planted: String? = nil, writeLine: ((String) -> Void)? = nil
    ) -> SeedReport {
        guard isOfRestores(seed) else {
            let world = SystemWorld(seed: seed, reduction: reduction, planted: planted)
            world.writeLine = writeLine
            let violation = world.run()
            let reached = SystemFeature.allCases.map { world.reached.contains($0) ? 1 : 0 }
            return SeedReport(
                seed: seed, violation: violation, virtualSeconds: world.virtualSeconds,
                counts: [world.oracle.acknowledged, world.nextFault, world.turns, world.relayedPartners]
                    + reached
                    + (world.hasPartners ? PartnerCase.allCases.map { world.cases[$0] ?? 0 } : []))
        }
        do {
            let world = try RestoreWorld(seed: seed, reduction: reduction, writeLine: writeLine)
            let violation = Planting.run(with: planted) { world.run() }
            return SeedReport(
                seed: seed, violation: violation, virtualSeconds: Double(world.now) / 1_000_000,
                counts: [world.persons.acknowledged, world.stepsTaken, world.turns, 0])
        } catch {
            return SeedReport(seed: seed, violation: Violation("storage", "\(error)"), virtualSeconds: 0, counts: [])
        }
    }

    /// Returns the smallest run in which the same checker still fails, or nil if the seed passes.
    package static func shrink(_ seed: UInt64) -> Reduction? {
        guard isOfRestores(seed) else { return SystemWorld.shrink(seed) }
        // Steps have no times, so `until` changes nothing.
        var shrinker = Shrinker(runsMax: 40) { report(seed, $0).violation.map { ($0.checker, 0) } }
        let steps = OperatorStep.draw(seed: seed).map { (number: $0.number, time: UInt64(0)) }
        return shrinker.shrink(faults: steps, duration: 0).map { Reduction(kept: $0.kept) }
    }
}
