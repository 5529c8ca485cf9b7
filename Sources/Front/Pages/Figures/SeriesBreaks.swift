import Law

/// Days in a series from which on a figure is not comparable with its earlier values (Law 510, Art. 4(2)).
struct SeriesBreaks {
    let form: String
    let indicator: String
    /// Code of the territory; nil for the whole country.
    let territory: String?
    /// First and last day of the series.
    let days: ClosedRange<Day>
    let visit: Visit

    var sentences: [String] {
        let editions = visit.catalogue.editions
        let changed = zip(editions, editions.dropFirst()).filter { rules(in: $0) != rules(in: $1) }.map(\.1.from)
        let borders = territory.flatMap { visit.catalogue.newest.region($0)?.from }
        return changed.filter(isInside).map { visit(Self.otherRules(from: visit.day($0))) }
            + [borders].compactMap(\.self).filter(isInside).map { visit(Self.otherBorders(from: visit.day($0))) }
    }

    private func isInside(_ day: Day) -> Bool { days.lowerBound < day && day <= days.upperBound }

    /// Returns what the figure counts. Breakdowns do not change the whole figure.
    private func rules(in edition: Edition) -> [Indicator.Source]? {
        edition.form(form)?.indicators.first { $0.code == indicator }?.sources.map { source in
            var source = source
            source.cuts = []
            return source
        }
    }

    private static func otherRules(from day: String) -> Labels {
        Labels(
            en: """
                From \(day) on, this indicator is calculated by different rules. Do not compare it with earlier \
                periods.
                """,
            kk: "\(day) бастап бұл көрсеткіш басқа ережелермен есептеледі. Оны бұрынғы кезеңдермен салыстырмаңыз.",
            ru: "С \(day) этот показатель считается по другим правилам. Не сравнивайте его с прежними периодами.")
    }

    private static func otherBorders(from day: String) -> Labels {
        Labels(
            en: "This territory has had its current borders since \(day). Do not compare it with earlier periods.",
            kk: "Бұл аумақ қазіргі шекарасында \(day) бастап бар. Оны бұрынғы кезеңдермен салыстырмаңыз.",
            ru: "Территория существует в нынешних границах с \(day). Не сравнивайте её с прежними периодами.")
    }
}
