package import CentreState
import Law
package import Records
package import Reports
package import Roles

/// Territory that may still hold documents of a period.
package struct ReportCompleteness: Hashable, Sendable {
    package var territory: String
    /// Day of the last entry that the centre has accepted from the territory, or words that say why the day is missing.
    package var through: String
    /// Name of the node that is behind, if the territory has several.
    package var node: String?

    /// Returns the territories that may still hold documents of a period, once for each such node.
    ///
    /// A territory is past the period if the centre holds an entry that it accepted after the period's end, or if it
    /// reported after that day that nothing was left to send. A closed body counts as past every period, because its
    /// successor registers its late documents. A restored territory can still add earlier documents with their old
    /// dates, so its later entries prove nothing until it has moved them.
    package static func behind(
        _ period: ReportPeriod, frontiers: [CountPosition.Frontier], contacts: [AuthorNumber: CentreContact]
    ) -> [ReportCompleteness] {
        behind(period.lastDay, frontiers: frontiers, contacts: contacts)
    }

    static func behind(
        _ lastDay: Day, frontiers: [CountPosition.Frontier], contacts: [AuthorNumber: CentreContact]
    ) -> [ReportCompleteness] {
        func isPast(_ milliseconds: UInt64) -> Bool { Day(milliseconds: milliseconds) > lastDay }
        return frontiers.compactMap { frontier in
            if frontier.isClosed { return nil }
            let contact = contacts[frontier.author]
            // The report of a node without a line is outdated if the centre holds later entries.
            let isRestoring =
                contact.map { $0.isRestoring && ($0.isConnected || frontier.last <= $0.last ?? .max) } ?? false
            if !isRestoring, contact?.completeMilliseconds.map(isPast) ?? false { return nil }
            if isRestoring || frontier.isRestoring {
                return ReportCompleteness(
                    territory: frontier.territory, through: "restored, and earlier entries may still follow",
                    node: frontier.node)
            }
            if frontier.acceptedMilliseconds.map(isPast) ?? false { return nil }
            let unknown = frontier.last == 0 ? "nothing yet" : "an unknown day, because its clock was wrong"
            let through = frontier.acceptedMilliseconds.map { Day(milliseconds: $0).text }
            return ReportCompleteness(territory: frontier.territory, through: through ?? unknown, node: frontier.node)
        }
    }

    /// Returns the territories whose later entries prove nothing: those without a node, those whose coverage lacks
    /// the period, and those from which no body has submitted figures.
    private static func withoutData(
        in report: FinishedReport, frontiers: [CountPosition.Frontier], coverage: StatedCoverage
    ) -> [String] {
        let regions = report.edition.regions.filter { $0.from.map { $0 <= report.period.lastDay } ?? true }.map(\.code)
        let known = Set(frontiers.map(\.territory))
        let closed = Set(frontiers.filter(\.isClosed).map(\.territory))
        let counted = Set(report.figures.filter { $0.unscaled ?? 0 != 0 }.compactMap(\.territory))
        // Agencies can submit their own statistics for a period before the territory's start.
        let submitted = report.bodies().values.flatMap { $0.filter { !$0.value.isEmpty }.compactMap(\.key) }
        let joined = coverage.uncovered(in: report.period.days).intersection(regions).subtracting(closed)
            .subtracting(submitted).subtracting(counted.filter(coverage.isInferred))
        let withoutFigures = report.territoriesWithoutFigures().filter { !closed.contains($0) }
        return regions.filter { !known.contains($0) } + joined.sorted() + withoutFigures
    }

    /// Returns the territories that joined after the act that placed a report, and have no record of its period. Nobody
    /// knows their figures, so they count like territories without a node.
    package static func joined(after placed: FiledReport?, in report: FinishedReport) -> Set<String> {
        guard let placed else { return [] }
        let counted = report.figures.filter { $0.cut != nil || $0.unscaled ?? 0 != 0 }.compactMap(\.territory)
        return Set(report.figures.compactMap(\.territory)).subtracting(counted + placed.figures.map(\.territory))
    }

    /// Returns the codes of the territories whose data are missing, wholly or in part. The log position determines
    /// them, so the connections of a node do not matter.
    ///
    /// - Parameter note: note of the newest act that placed the report; nil without an act. The act has checked each
    ///   territory with a node that the note does not name.
    static func missing(
        in report: FinishedReport, frontiers: [CountPosition.Frontier], coverage: StatedCoverage, note: String?
    ) -> [String] {
        let late = behind(report.period, frontiers: frontiers, contacts: [:]).filter { territory in
            note.map { territory.isNamed(in: $0) } ?? true
        }
        return Set(late.map(\.territory) + withoutData(in: report, frontiers: frontiers, coverage: coverage)).sorted()
    }

    /// True if a note names the territory by its code.
    package func isNamed(in note: String) -> Bool {
        note.split { !$0.isLetter && !$0.isNumber && $0 != "-" }
            .contains { $0.lowercased() == territory.lowercased() }
    }
}
