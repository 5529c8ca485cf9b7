import Simulation

/// Seeds that combine features at random. They always use the product's dialling and snapshot logic.
extension SystemWorld {
    package static let mixed: Range<UInt64> = 70_000_000_000..<80_000_000_000

    /// Draws the first seed of a run. At least 1,000,000,000 mixed seeds follow it.
    package static func freshSeed() -> UInt64 { .random(in: mixed.lowerBound..<mixed.upperBound - 1_000_000_000) }

    var isMixed: Bool { Self.mixed.contains(seed) }

    func has(_ feature: SystemFeature) -> Bool { features.contains(feature) }

    /// Records that a feature has had an effect on this run.
    func reach(_ feature: SystemFeature, if isReached: Bool = true) {
        if isReached, has(feature) { reached.insert(feature) }
    }
}

extension SystemMix {
    /// Makes a small cluster, so that different faults hit the same nodes and a run is cheap.
    mutating func prepareMixed(_ features: Set<SystemFeature>, _ dice: inout SplitMix) {
        let needsGroup = !features.isDisjoint(with: [.damagedLogs, .lineTrials])
        voters = dice.next(below: 12) == 0 ? 5 : dice.pick([needsGroup ? 3 : 1, 3])
        territories = dice.pick([2, 2, 2, 2, 2, 2, 3, 4])
        // The simulator's checks of partners assume that wall time and steady time pass equally fast.
        if features.contains(.partners) { wallRate = 1 }
        workInterval = dice.next(in: 800_000...2_400_000)
        operatorInterval = max(operatorInterval, 800_000)
        documents = dice.next(in: 3...8)
        correctionPerCent = dice.pick([20, 60])
        faultInterval = max(faultInterval, 1_500_000)
        storms = features.contains(.storms) ? 1 : 0
        closingShare = features.contains(.closings) ? 2 : 0
        if features.contains(.smallDisks) { logBytes = Self.shortLog }
    }
}
