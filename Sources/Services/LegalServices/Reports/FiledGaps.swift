import Contract
import Records

/// Territories and senders whose data a filed report lacks. The filing itself does not store them.
struct FiledGaps {
    var sources: [ReportRunAnswer.MissingSource]
    /// True if the centre can no longer count at the position of the filing.
    var isEstimated = false

    /// Returns the filed value, or nil for a zero that missing data can explain.
    func value(of figure: FiledReport.Figure) -> Int64? {
        let isIncomplete = sources.contains { [$0.territory, ReportOperations.nation].contains(figure.territory) }
        return isIncomplete && figure.value == 0 ? nil : figure.value
    }
}

extension FiledGaps {
    /// Adds the territories in the filing's note, because they can have caught up since.
    init(estimatedFor filed: FiledReport, missingToday: [ReportRunAnswer.MissingSource]) {
        let named = Set(filed.figures.map(\.territory)).subtracting(
            missingToday.map(\.code) + [ReportOperations.nation]
        )
        .filter { ReportCompleteness(territory: $0, through: "").isNamed(in: filed.note) }
        self.init(
            sources: missingToday + named.sorted().map { .init(code: $0, name: $0, territory: $0) }, isEstimated: true)
    }
}
