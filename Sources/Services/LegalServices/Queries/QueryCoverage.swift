import CentreState
import Law
import Records
import Roles

/// Days for which the centre has the cards of each territory in a query.
struct QueryCoverage {
    /// Territories that the query includes, also those without a node.
    let territories: [String]
    let frontiers: [CountPosition.Frontier]
    let contacts: [AuthorNumber: CentreContact]
    let edition: Edition
    let today: Day
    let stated: StatedCoverage
    /// Day from which a territory has data: its first covered day, or the month of an earlier card.
    var starts: [String: Day]
    /// Territories of the query that have a refused log.
    let refused: [String]

    /// Returns the territories that cannot have any card of these days at the centre.
    func absent(in days: ClosedRange<Day>?) -> Set<String> {
        if let days, days.lowerBound > today { return Set(territories) }
        return Set(territories.filter { starts[$0] ?? .last > days?.upperBound ?? today })
    }

    /// Returns the territories whose cards of these days are missing, wholly or in part. Today's are not expected yet.
    func lacking(in days: ClosedRange<Day>?) -> Set<String> {
        let last = min(days?.upperBound ?? today, today.adding(days: -1))
        let behind = ReportCompleteness.behind(last, frontiers: frontiers, contacts: contacts).map(\.territory)
        let uncovered: Set<String> = days.map(stated.uncovered)?.filter { !stated.isInferred($0) } ?? []
        return absent(in: days).union(uncovered.union(behind).intersection(territories))
    }

    /// Returns the same without regions that did not exist yet.
    func missing(in days: ClosedRange<Day>?) -> [String] {
        lacking(in: days).filter { edition.region($0)?.from ?? Day(.min) <= days?.upperBound ?? today }.sorted()
    }
}
