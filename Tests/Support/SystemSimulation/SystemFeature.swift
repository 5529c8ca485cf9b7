import Simulation

/// Workload or group of faults that a seed of `SystemWorld` switches on or off.
package enum SystemFeature: String, CaseIterable, Sendable {
    case rollingUpgrade = "rolling upgrades"
    case clockJumps = "clock jumps"
    case rareEvents = "rare events"
    case storms = "copied directories"
    case closings = "closed offices"
    case personalActs = "restricted personal data"
    case cases = "criminal cases"
    case lastActs = "destructions after healing"
    case bundles
    case smallDisks = "small disks"
    case hostileTexts = "hostile texts"
    case damagedLogs = "damaged Raft logs"
    case halfFaults = "partial network faults"
    case lineTrials = "liveness trials"
    case secondSeats = "second seats"
    case sticks = "restores by bundle"
    case lostCentre = "loss of the centre"
    case partners
    case earlyAmendments = "unordered partner bundles"
    case reusedIDs = "reused ids"
    case retriedCorrections = "retried corrections"

    /// Draws each feature independently. New features go last, so that a seed keeps its other features.
    static func drawn(for seed: UInt64) -> Set<SystemFeature> {
        var dice = SplitMix(seed: seed ^ 0xFEA7)
        return Set(allCases.filter { dice.next(below: 4) < $0.quarters })
    }

    /// Probability in quarters. Three features need partners, and the acts after healing double the time of a run.
    private var quarters: Int {
        switch self {
        case .partners: 3
        case .lastActs: 1
        default: 2
        }
    }

    /// Returns the features of a seed outside the mixed range.
    ///
    /// - Parameter base: the seed whose range supplies all but the special features of `seed`.
    static func fixed(for seed: UInt64, base: UInt64) -> Set<SystemFeature> {
        let hasPartners = SystemWorld.withPartners.contains(seed)
        let hasSecondSeats = SystemWorld.withSecondSeats.contains(seed)
        return Set(
            allCases.filter { feature in
                switch feature {
                case .rollingUpgrade:
                    (SystemWorld.withAllEvents..<SystemWorld.withPersonalActs).contains(base) && !hasPartners
                        && !hasSecondSeats
                case .clockJumps, .rareEvents: base >= SystemWorld.withAllEvents
                case .lostCentre: base >= SystemWorld.withAllEvents && !hasSecondSeats
                case .storms: true
                case .closings: !hasPartners
                case .personalActs: base >= SystemWorld.withPersonalActs
                case .cases: base >= SystemWorld.withCases
                case .lastActs, .bundles: base >= SystemWorld.withLastActs
                case .smallDisks: base >= SystemWorld.withSmallDisks
                case .hostileTexts, .damagedLogs: base >= SystemWorld.withHostileTexts
                case .halfFaults, .lineTrials: base >= SystemWorld.withDials
                case .secondSeats: hasSecondSeats
                case .sticks: SystemWorld.withSticks.contains(seed)
                case .partners: hasPartners
                case .earlyAmendments: hasPartners && seed >= SystemWorld.withEarlyAmendments
                case .reusedIDs, .retriedCorrections: false
                }
            })
    }
}
