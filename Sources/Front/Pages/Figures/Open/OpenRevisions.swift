import Contract
import Law
import Reports

/// Changes of published figures by revisions.
extension FormView {
    /// Table of the national figures that revisions have changed, newest first.
    var revisions: HTML {
        let rows: [HTML] = figures.report.placed.reversed().flatMap { placing in
            placing.changes.map { change -> HTML in
                let name = figures.heads.first { $0.code == change.indicator }?.labels[visit.language].capitalizedFirst
                let day = visit.day(placing.date)
                let counts: [HTML] = [change.before, change.after].map { count in
                    "<td>\(visit.amount(Amount(count)))</td>"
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
