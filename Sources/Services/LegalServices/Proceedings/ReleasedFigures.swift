import Contract
import Law
import Reports

/// Figures of a letter. The node has counted them by `PublicRule`, so they equal those of the public site.
struct ReleasedFigures {
    let report: ReportRunAnswer
    let asked: AskedFigures

    private var language: Language { asked.question.language }

    /// Lines for the letter: what is counted, what is missing, and a line for each territory.
    var lines: [String] {
        let unit = asked.edition.unitLabels(asked.head.unit)[language]
        let periods = ReportSeries(report.period)?.periods ?? []
        let days = periods.count == 1 ? ", " + periods[0].daysInWords : ""
        let head = ["\(asked.head.labels[language]) (\(unit))\(days)."] + gaps + rules
        return [head.joined(separator: " ")] + report.figures.flatMap(lines(of:))
    }

    /// Report for programs. The value of a settlement is no count, so it is only in the text.
    var content: ReportRunAnswer {
        var content = report
        content.parts.removeAll { part in asked.head.cuts.contains { $0.isSettlement && $0.name == part.cut } }
        return content
    }

    /// Sentences that say what the figures lack, so that nobody takes missing data for zero.
    private var gaps: [String] {
        let territories = report.missing.filter(\.isTerritory).map(\.name).joined(separator: ", ")
        let incomplete = Labels(
            en: "Data are missing, wholly or in part, from these territories: \(territories).",
            kk: "Мына аумақтардың деректері жоқ немесе толық емес: \(territories).",
            ru: "По этим территориям данных нет или они неполные: \(territories).")
        return (report.unfinished.isEmpty ? [] : [Self.preliminary[language]])
            + (territories.isEmpty ? [] : [incomplete[language]])
            + report.gapMarks.map { $0[language] + "." }
    }

    /// Sentences that say how the figures differ from the true ones.
    private var rules: [String] {
        let whole = PublicRule(asked.head, of: asked.form, in: asked.edition)
        let rule = asked.cut.map { whole.ofParts(by: $0, of: asked.head) } ?? whole
        let isByGravest =
            asked.cut != nil && asked.cut == asked.head.articleCut(in: asked.edition)
            && asked.form.indicators.contains {
                $0.code == asked.head.code && $0.countsGravestArticle(in: asked.edition)
            }
        let words = [
            rule == .exact ? nil : PublicRule.words, isByGravest ? GravestArticle.words : nil,
            asked.cut?.isSettlement == true ? SettlementBands.words : nil,
        ]
        return words.compactMap { $0?[language] }
    }

    /// Returns a whole figure with its parts. The reader has no table beside it, so it names its territory, and its
    /// period if the report has several.
    private func lines(of figure: ReportRunAnswer.Figure) -> [String] {
        let territory = asked.edition.region(figure.territory)?.labels
        let name = territory ?? (figure.territory == ReportOperations.nation ? Self.nation : nil)
        let names = [name?[language] ?? figure.territory, figure.period.flatMap { ReportPeriod($0) }?.daysInWords]
        let whole = "\(names.compactMap(\.self).joined(separator: ", ")): \(plain(figure.value))"
        return [whole] + parts(in: figure.territory).map { "– " + $0 }
    }

    private func parts(in territory: String) -> [String] {
        guard let cut = asked.cut else { return [] }
        return report.parts.filter { $0.cut == cut.name }.compactMap { part in
            guard cut.isSettlement else {
                return part.territory == territory ? OfficialPaper.row(part.codeLabel, plain(part.value)) : nil
            }
            guard Int64(part.code).flatMap(asked.edition.settlement)?.region == territory,
                case .integer(let lowest) = part.value
            else { return nil }
            return OfficialPaper.row(part.codeLabel, SettlementBands.text(of: lowest))
        }
    }

    private func plain(_ value: JSONValue) -> String { Self.plain(value, language) }

    static func plain(_ value: JSONValue, _ language: Language) -> String {
        switch value {
        case .integer(let number): String(number)
        case .number(let text): language == .en ? text : text.replacing(".", with: ",")
        default: "–"
        }
    }

    private static let nation = Labels(en: "The whole country", kk: "Бүкіл ел", ru: "Вся страна")
    private static let preliminary = Labels(
        en: "The figures are preliminary, because the period is not over.",
        kk: "Кезең аяқталмағандықтан, мәліметтер алдын ала берілген.",
        ru: "Сведения предварительные: период ещё не закончился.")
}
