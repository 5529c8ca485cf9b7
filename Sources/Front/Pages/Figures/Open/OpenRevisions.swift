import Contract
import Law
import Reports

/// Changes of published figures by revisions.
extension FormFigures {
    /// Returns the filings with the changes that the public may see: those of national counts that are hidden neither
    /// before nor after the revision.
    ///
    /// The difference is a number of cases, too. If it is small, the earlier count is left out, also where it is the
    /// new count of the revision before.
    func openPlacings(hidden: Set<Place>, _ pages: CountedPages) -> [ReportRunAnswer.Placing] {
        var placings = report.placed
        var after = hidden
        // Figures that the next revision has changed by a small number.
        var near: Set<Place> = []
        for position in placings.indices.dropFirst().reversed() where !placings[position].changes.isEmpty {
            let changes = placings[position].changes
            let before = pages.hidden(on: form.key, period, revision: placings[position - 1].revision)
            placings[position].changes = changes.compactMap { change in
                let place = Place(indicator: change.indicator, territory: change.territory)
                guard place.territory == whole, heads.contains(where: { $0.code == place.indicator }),
                    !before.contains(place), !after.contains(place), let old = Amount(change.before),
                    let new = Amount(change.after), old.scale == 0, new.scale == 0
                else { return nil }
                var open = change
                if near.remove(place) != nil { open.after = .null }
                if PublishedCounts.isSmall(abs(old.unscaled - new.unscaled)) {
                    open.before = .null
                    near.insert(place)
                }
                return open.before == .null && open.after == .null ? nil : open
            }
            after = before
        }
        return placings
    }

    /// Returns true if this filing and an earlier one differ by few cases of a figure. The breakdowns and the sums of
    /// money of both pages would tell what these cases are.
    func isRevisedByFewCases(_ indicator: String) -> Bool {
        var change: Int64 = 0
        return report.placed.dropFirst().reversed().contains { placing in
            for own in placing.changes where own.indicator == indicator && own.territory == whole {
                change += (Amount(own.after)?.unscaled ?? 0) - (Amount(own.before)?.unscaled ?? 0)
            }
            return abs(change) < PublishedCounts.threshold
        }
    }

    /// First error in the figures. It can also mean that they have changed since they were placed.
    var error: ReportRunAnswer.Check? { report.checks.first { $0.severity == "E" } }

    /// Pages that readers may have kept: one for each filing, oldest first. Other pages must still hide what would give
    /// their small counts away.
    var versions: [CountedPage] {
        var figures = asPlaced()
        var versions: [CountedPage] = []
        for (place, placing) in report.placed.enumerated().reversed() {
            // The day of an act can be earlier than that of the act before.
            let day = report.placed[...place].map(\.date).max() ?? placing.date
            let isPresent = place == report.placed.count - 1
            versions.append(
                CountedPage(figures, placed: day, revision: placing.revision, isPresent: isPresent))
            // Filings tell nothing about former breakdowns.
            figures.report.parts = []
            figures.undo(placing.changes)
        }
        return versions.reversed()
    }

    /// Returns the figures as they were placed. A page with changed figures is withdrawn.
    private func asPlaced() -> FormFigures {
        var placed = self
        placed.undo(
            report.checks.filter { $0.code == "V906" && $0.cut.isEmpty }.map {
                .init(
                    indicator: $0.indicator, territory: $0.territory, before: .integer($0.expected),
                    after: .integer($0.found))
            })
        return placed
    }

    /// Puts the figures back that a revision has changed.
    private mutating func undo(_ changes: [ReportRunAnswer.Placing.Change]) {
        let values = Dictionary(
            changes.map { (Place(indicator: $0.indicator, territory: $0.territory), $0.before) },
            uniquingKeysWith: { first, _ in first })
        for position in report.figures.indices {
            if let value = values[Place(report.figures[position])] { report.figures[position].value = value }
        }
        readFigures()
    }
}

extension FormView {
    /// Table of the national figures that revisions have changed, newest first.
    var revisions: HTML {
        let rows: [HTML] = figures.report.placed.reversed().flatMap { placing in
            placing.changes.map { change -> HTML in
                let name = figures.heads.first { $0.code == change.indicator }?.labels[visit.language].capitalizedFirst
                let day = visit.day(placing.date)
                let counts: [HTML] = [change.before, change.after].map { count in
                    "<td>\(Amount(count).map { visit.amount($0) } ?? "·")</td>"
                }
                return """
                    <tr><th scope="row" class="long">\(name ?? change.indicator)</th><td>\(day)</td>\(counts)</tr>
                    """
            }
        }
        guard !rows.isEmpty else { return .empty }
        let caption = visit(Labels(en: "Revised figures", kk: "Түзетілген сандар", ru: "Пересмотренные цифры"))
        let names = [
            FormTexts.figure, Labels(en: "Revised on", kk: "Түзетілген күні", ru: "Дата пересмотра"),
            Labels(en: "Before", kk: "Бұрын", ru: "Было"), Labels(en: "Now", kk: "Қазір", ru: "Стало"),
        ]
        let table = FigureTable(caption: caption, heads: FigureTable.heads(names.map { visit($0) }), rows: rows)
        return "<div class=\"panel after\">\(table.html)</div>"
    }
}
