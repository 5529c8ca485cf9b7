import Contract
import Law
import NodeBase
import Reports
import StoreBase

/// Figure, period and breakdown that a request asks for. People write period and breakdown in their own words.
struct AskedFigures {
    let question: ReportQuestion
    /// Form, edition and figure of the last asked period.
    let form: Form
    let edition: Edition
    let head: IndicatorHead
    /// Nil for whole figures, which are always by territory.
    let cut: IndicatorHead.Cut?

    /// Reason why no form answers a request, whatever the data are.
    struct Gap: Error {
        var reason: Labels

        static let remedy = Labels(
            en: "Enclose a query’s result with the field query, or return the request to be completed.",
            kk: "query өрісі арқылы сұрау нәтижесін қоса беріңіз немесе сұрау салуды толықтыруға қайтарыңыз.",
            ru: "Приложите результат конструктора запросов в поле query или верните запрос на доработку.")
    }

    /// - Throws: `Gap` if no data could answer the request.
    init(_ opening: ReadRecord, in catalogue: Catalogue, language: Language) throws(Gap) {
        func text(_ path: String) -> String? {
            opening.kind.field(path: path).flatMap { opening.values.text($0.number) }
        }
        try self.init(
            indicator: text("indicator"), period: text("asked_period"), cut: text("cut"), in: catalogue,
            language: language)
    }

    init(
        indicator: String?, period: String?, cut: String?, in catalogue: Catalogue, language: Language
    ) throws(Gap) {
        guard let indicator, let period else {
            throw Gap(
                reason: Labels(
                    en: "The request names no indicator or no period, so there is nothing to count.",
                    kk: "Сұрауда көрсеткіш не кезең жоқ, сондықтан есептейтін ештеңе жоқ.",
                    ru: "В запросе нет показателя или периода, поэтому считать нечего."))
        }
        guard let series = ReportSeries(ReportPeriod(reading: period)?.text ?? period), let last = series.periods.last
        else {
            throw Gap(
                reason: Labels(
                    en: "“\(period)” is not a month, a quarter, a half-year, a year, or its first months.",
                    kk: "«\(period)» ай, тоқсан, жартыжылдық, жыл не оның алғашқы айлары емес.",
                    ru: "«\(period)» – не месяц, не квартал, не полугодие, не год и не его первые месяцы."))
        }
        edition = catalogue.edition(on: last.lastDay)
        guard let form = edition.forms.first(where: { $0.indicators.contains { $0.code == indicator } }),
            let counting = try? FormCounting(form: form, edition: edition, period: last),
            let head = counting.heads.first(where: { $0.code == indicator })
        else {
            throw Gap(
                reason: Labels(
                    en: "The asked figure is not counted for “\(period)”.",
                    kk: "Сұралған көрсеткіш «\(period)» кезеңі үшін саналмайды.",
                    ru: "Запрошенный показатель за период «\(period)» не считается."))
        }
        (self.form, self.head) = (form, head)
        question = ReportQuestion(
            form: form.key, period: series.text, indicator: indicator, language: language, isPublic: true)
        self.cut = try Self.cut(reading: cut ?? "", of: head)
        guard self.cut == nil || series.periods.count == 1 else {
            throw Gap(
                reason: Labels(
                    en: "A breakdown is counted for a single period.", kk: "Бөлініс бір ғана кезең үшін саналады.",
                    ru: "Разрез считается только за один период."))
        }
    }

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
        reading text: String, of head: IndicatorHead
    ) throws(Gap) -> IndicatorHead.Cut? {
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
        func known(_ language: Language) -> String {
            ([territory] + head.cuts.map(\.labels)).map { $0[language].lowercased() }.joined(separator: ", ")
        }
        throw Gap(
            reason: Labels(
                en: "The figure has no breakdown “\(text)”. It has these: \(known(.en)).",
                kk: "Көрсеткіште «\(text)» бөлінісі жоқ. Бар бөліністер: \(known(.kk)).",
                ru: "У показателя нет разреза «\(text)». Есть разрезы: \(known(.ru))."))
    }

    /// Returns true if two words differ only in their endings, such as `статья` and `статьям`.
    private static func isSameWord(_ one: String, _ other: String) -> Bool {
        // The plural `статей` loses a letter of its stem.
        let one = one == "статей" ? "статья" : one
        return zip(one, other).prefix { $0 == $1 }.count >= max(3, min(one.count, other.count) - 1)
    }
}

extension FoundProceeding {
    /// Returns the reason why a step cannot promise figures; nil for any other step. No step follows the answer, so a
    /// request that nobody can count must be noticed before it.
    func gap(before step: Values, kind: CardKind, in catalogue: Catalogue, today: Day) -> Problem? {
        let context = ConditionContext(edition: edition, received: today)
        let answers = state.proceeding.steps.filter { $0.kind == kind.code }.compactMap(\.answer)
        guard answers.contains(where: { $0.content == .figures && $0.condition.holds(over: step, in: context) }) else {
            return nil
        }
        let isOverruled = step.text(at: "overruled", of: kind) != nil
        if let query = step.text(at: EnclosedQuery.field, of: kind) {
            return EnclosedQuery.problem(of: query, isOverruled: isOverruled, in: catalogue, today: today)
        }
        // The officer attaches figures of their own.
        if isOverruled { return nil }
        do throws(AskedFigures.Gap) {
            _ = try AskedFigures(opening, in: catalogue, language: .en)
            return nil
        } catch {
            return Problem(code: "P011", path: "", message: error.reason, remedy: AskedFigures.Gap.remedy)
        }
    }
}
