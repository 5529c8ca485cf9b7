import CentreState
import Law
import Records
import Reports
import Roles

/// Days for which the counting node has the cards of each territory in a query.
struct QueryCoverage {
    /// Territories that the query includes, also those without a node.
    let territories: [String]
    let frontiers: [CountPosition.Frontier]
    var contacts: [AuthorNumber: CentreContact] = [:]
    let edition: Edition
    let today: Day
    /// The counted kind, followed by those that the query also reads.
    let kinds: [String]
    let stated: KindCoverage
    /// Day from which a territory has data: its first covered day, or the month of an earlier card.
    var starts: [String: Day]
    /// Territories of the query that have a refused log.
    var refused: [String] = []
    /// Offices that are being closed.
    var closing: [String] = []
    /// True if a derivation has overlapped the count.
    var isDeriving = false
    /// Territories that lack `QueryDays.others`.
    var lackingOtherDays: Set<String> = []
    /// Agencies that owe cards of these kinds for the chosen months.
    var silent: [SilentSender] = []

    /// Returns the territories whose cards of these days are missing, wholly or in part. Today's are not expected yet.
    func lacking(in days: RangeSet<Day>) -> Set<String> {
        if let first = days.firstDay, first > today { return Set(territories) }
        let last = min(days.lastDay ?? today, today.adding(days: -1))
        let behind = ReportCompleteness.behind(last, frontiers: frontiers, contacts: contacts).map(\.territory)
        return uncovered(in: days).union(behind).intersection(territories)
    }

    /// Returns the same without regions that did not exist yet.
    func missing(in days: RangeSet<Day>) -> [String] { lacking(in: days).filter { exists($0, in: days) }.sorted() }

    func exists(_ territory: String, in days: RangeSet<Day>) -> Bool {
        edition.region(territory)?.from ?? Day(.min) <= days.lastDay ?? today
    }

    /// Returns the territories for which waiting brings no cards of some of these days.
    func uncovered(in days: RangeSet<Day>) -> Set<String> {
        var found = Set(territories.filter { starts[$0] ?? .last > days.lastDay ?? today })
        for kind in kinds {
            let own = stated[kind]
            for range in ranges(of: days) { found.formUnion(own.uncovered(in: range).filter { !own.isInferred($0) }) }
            found.formUnion(beginningLater(kind, in: days))
        }
        return found.union(lackingOtherDays).intersection(territories)
    }

    /// Returns the kinds that are missing although a load covers the days.
    func unloadedKinds(in days: RangeSet<Day>) -> [String] {
        kinds.filter { kind in
            let lacking = ranges(of: days).flatMap { stated.unloaded(kind, in: $0) } + beginningLater(kind, in: days)
            return lacking.contains(where: territories.contains)
        }
    }

    /// Days without a beginning start with a territory's earliest load, whichever kinds it has.
    private func beginningLater(_ kind: String, in days: RangeSet<Day>) -> [String] {
        guard days.firstDay == nil else { return [] }
        let counted = stated.anyKind.firstDays
        return stated[kind].firstDays.filter { $0.value > counted[$0.key] ?? .last }.map(\.key)
    }

    /// Splits the days at the last New Year, because only the current year can count as unfinished.
    private func ranges(of days: RangeSet<Day>) -> [ClosedRange<Day>] {
        guard days.firstDay != nil else { return [] }
        let past = days.subtracting(RangeSet(Day(year: today.civil.year, month: 1, day: 1)..<Day(.max)))
        return [past, days.subtracting(past)].flatMap(\.ranges).map { $0.lowerBound...$0.upperBound.adding(days: -1) }
    }
}
