import Glibc

/// Planted bugs of the merge. One is switched on at a time.
package enum PlantedMergeBug: String, CaseIterable, Sendable {
    /// A dot that is replaced before its value arrives is forgotten, so the value returns.
    case replacedDotForgotten
    /// The values of one correction share a dot.
    case dotsShared
    /// After two corrections without knowledge of each other, only the later value remains.
    case resolutionsMerged
    /// A moved entry names entries that were set aside with it by their old dots.
    case referencesNotRewritten
    /// Data are destroyed although a hold bars it.
    case holdIgnored
    /// Among records with one id, an amendment reaches the first that has any entry to which it refers.
    case anyEntrySelectsRecord
}

extension PlantedMergeBug {
    /// Bug that is switched on for a direct test.
    static let fromEnvironment = getenv("PLANTED_BUG").flatMap { Self(rawValue: String(cString: $0)) }
    /// Planted bug of the simulated run in this task.
    @TaskLocal package static var current: PlantedMergeBug? = fromEnvironment
}

func isPlanted(_ bug: PlantedMergeBug) -> Bool { PlantedMergeBug.current == bug }
