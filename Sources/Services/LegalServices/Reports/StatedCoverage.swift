import CentreState
import Law
import Records

/// Days for which a territory's cards are in Esep: those since its first entry, and those that closed loads cover.
struct StatedCoverage {
    /// Day of each territory's first entry.
    private let starts: [String: Day]
    /// Days that the loads of each territory cover, ascending by their first days.
    private let loaded: [String: [Range<Day>]]
    private let today: Day
    /// True while a legacy register without a stated load is open. Only stored cards then show its periods.
    let infersFromCards: Bool

    init(frontiers: [CountPosition.Frontier], loads: [ClosedLoad], today: Day, infersFromCards: Bool = false) {
        let days = frontiers.map { ($0.territory, $0.beganMilliseconds.map { Day(milliseconds: $0) } ?? Day(.min)) }
        starts = Dictionary(days) { min($0, $1) }
        var loaded: [String: [Range<Day>]] = [:]
        for load in loads {
            guard let first = load.completeFrom, first < load.until else { continue }
            for territory in load.territories { loaded[territory, default: []].append(first..<load.until) }
        }
        self.loaded = loaded.mapValues { $0.sorted { $0.lowerBound < $1.lowerBound } }
        self.today = today
        self.infersFromCards = infersFromCards
    }

    init(at position: CountPosition) {
        self.init(
            frontiers: position.frontiers, loads: position.closedLoads,
            today: Day(milliseconds: position.milliseconds ?? 0), infersFromCards: position.hasUnconfirmedRegisters)
    }

    /// First covered day of each territory with a node.
    var firstDays: [String: Day] {
        Dictionary(uniqueKeysWithValues: starts.map { ($0, min($1, loaded[$0]?.first?.lowerBound ?? $1)) })
    }

    /// Returns true if the periods of this territory must be inferred from its cards.
    func isInferred(_ territory: String) -> Bool { infersFromCards && loaded[territory] == nil }

    /// Returns the territories with a node whose coverage lacks some of these days.
    func uncovered(in days: ClosedRange<Day>) -> Set<String> {
        Set(starts.filter { !covers(days, of: $0.key, start: $0.value) }.keys)
    }

    private func covers(_ days: ClosedRange<Day>, of territory: String, start: Day) -> Bool {
        var next = days.lowerBound
        for range in loaded[territory] ?? [] where range.contains(next) { next = range.upperBound }
        if next > days.upperBound || next >= start { return true }
        guard start <= days.upperBound else { return false }
        // A territory's first month counts as a whole. An unfinished period is already marked as partial.
        return next > start.adding(days: -start.civil.day) || days.upperBound >= today || isInferred(territory)
    }
}
