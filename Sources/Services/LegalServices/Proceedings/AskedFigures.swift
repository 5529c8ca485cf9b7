import Contract
import Law
import NodeBase
import Reports
import TerritoryShard

/// Figure, period and breakdown that a request asks for. People write period and breakdown in their own words.
struct AskedFigures {
    let question: ReportQuestion
    /// Form, edition and figure of the last asked period.
    let form: Form
    let edition: Edition
    let head: IndicatorHead
    /// Nil for whole figures, which are always by territory.
    let cut: IndicatorHead.Cut?

    /// - Throws: `NodeError` if no data could answer the request.
    init(_ opening: ReadRecord, in catalogue: Catalogue, language: Language) throws(NodeError) {
        func text(_ path: String) -> String? {
            opening.kind.field(path: path).flatMap { opening.values.text($0.number) }
        }
        try self.init(
            indicator: text("indicator"), period: text("asked_period"), cut: text("cut"), in: catalogue,
            language: language)
    }

    init(
        indicator: String?, period: String?, cut: String?, in catalogue: Catalogue, language: Language
    ) throws(NodeError) {
        guard let indicator, let period else {
            throw NodeError(
                .refused, "The request names no indicator or no period, so there is nothing to count.",
                remedy: "Return the request to be completed.")
        }
        guard let series = ReportSeries(ReportPeriod(reading: period)?.text ?? period), let last = series.periods.last
        else {
            throw NodeError(
                .refused, "\(period) is not a period. Nothing was released.",
                remedy: "Correct the request. A period is a month, a quarter, a half-year, a year, or its first months."
            )
        }
        edition = catalogue.edition(on: last.lastDay)
        guard let form = edition.forms.first(where: { $0.indicators.contains { $0.code == indicator } }),
            let counting = try? FormCounting(form: form, edition: edition, period: last),
            let head = counting.heads.first(where: { $0.code == indicator })
        else {
            throw NodeError(
                .refused, "The figure \(indicator) cannot be counted for \(period). Nothing was released.",
                remedy: "Return the request to be completed.")
        }
        (self.form, self.head) = (form, head)
        question = ReportQuestion(
            form: form.key, period: series.text, indicator: indicator, language: language, isPublic: true)
        self.cut = try Self.cut(reading: cut ?? "", of: head, language)
        guard self.cut == nil || series.periods.count == 1 else {
            throw NodeError(
                .refused, "A breakdown is counted for a single period. Nothing was released.",
                remedy: "Return the request to be completed.")
        }
    }

    /// True if the public site has the asked figures once their form is placed for the period.
    var isOnSite: Bool { form.dueDay != nil && (cut == nil || cut?.codeList != nil) }

    // MARK: Breakdown

    private static let fillers: Set = ["by", "and", "of", "по", "в", "и", "разрезе", "бойынша", "бөлінісінде", "және"]
    private static let territoryStems = [
        "territor", "region", "территор", "регион", "област", "аумақ", "өңір", "облыс",
    ]

    private static func words(_ text: String) -> [String] {
        text.lowercased().replacing("ё", with: "е").split { !$0.isLetter }.map(String.init)
    }

    /// Returns the breakdown that a text names by its path or by words of its name, in any case of the grammar.
    private static func cut(
        reading text: String, of head: IndicatorHead, _ language: Language
    ) throws(NodeError) -> IndicatorHead.Cut? {
        if let cut = head.cuts.first(where: { $0.name == text }) { return cut }
        let asked = words(text).filter { word in
            !fillers.contains(word) && !territoryStems.contains { word.hasPrefix($0) }
        }
        guard !asked.isEmpty else { return nil }
        let fitting = head.cuts.filter { cut in
            let own = Language.allCases.flatMap { words(cut.labels[$0]) }
            return asked.allSatisfy { word in own.contains { isSameWord(word, $0) } }
        }
        guard fitting.count != 1 else { return fitting[0] }
        let territory = Labels(en: "territory", kk: "аумақ", ru: "территория")
        let known = ([territory] + head.cuts.map(\.labels)).map { $0[language] }.joined(separator: ", ")
        throw NodeError(
            .refused, "\(head.labels[language]) has no breakdown \(text). Nothing was released.",
            remedy: "Return the request to be completed. Known breakdowns: \(known).")
    }

    /// Returns true if two words differ only in their endings, such as `статья` and `статьям`.
    private static func isSameWord(_ one: String, _ other: String) -> Bool {
        // The plural `статей` loses a letter of its stem.
        let one = one == "статей" ? "статья" : one
        return zip(one, other).prefix { $0 == $1 }.count >= max(3, min(one.count, other.count) - 1)
    }
}
