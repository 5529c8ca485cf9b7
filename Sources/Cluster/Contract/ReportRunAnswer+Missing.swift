extension ReportRunAnswer {
    /// Report for people. A zero is unknown in a territory whose data are missing, and then in the whole country, too.
    /// Figures of a period that is not over stay as they are so far.
    ///
    /// The JSON of the API keeps these zeros, because programs of the first release read them.
    package var withoutZerosOfMissingData: ReportRunAnswer {
        guard unfinished.isEmpty, !missing.isEmpty else { return self }
        let places = Set(missing.map(\.territory) + [figures.first?.territory ?? ""])
        // In a report with several periods, `missing` is about the last one.
        let last = figures.last?.period
        var report = self
        for (place, figure) in figures.enumerated() where figure.period == last && places.contains(figure.territory) {
            if Self.isZero(figure.value) { report.figures[place].value = .null }
        }
        if let section, places.contains(section.territory) {
            for (place, row) in section.rows.enumerated() {
                report.section?.rows[place].values = row.values.map { $0 == 0 ? nil : $0 }
            }
        }
        return report
    }

    private static func isZero(_ value: JSONValue) -> Bool {
        switch value {
        case .integer(let integer): integer == 0
        case .number(let digits): digits.allSatisfy { $0 == "0" || $0 == "." }
        default: false
        }
    }
}
