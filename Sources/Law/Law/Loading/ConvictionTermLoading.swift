/// Reads the member `conviction_terms` of the file of registers. An edition can lack it.
struct ConvictionTermLoader {
    static let file = "account_types.json"

    let root: Cell
    let types: [AccountType]
    let kinds: [CardKind]
    let lists: [CodeList]

    /// - Throws: the first defect. It refuses a new edition, but no stored one.
    func terms() throws(CatalogueDefect) -> ConvictionTerms? {
        guard let cell = root.member("conviction_terms") else { return nil }
        let register = try cell.required("register")
        let code = try register.text()
        guard let type = types.last(where: { $0.code == code }), !type.convicted.isEmpty else {
            throw register.unresolved("no register \(code) with convictions")
        }
        let (verdict, notice) = (try kind(cell.required("verdict")), try kind(cell.required("notice")))
        let severities = codes(of: "severity", in: verdict)
        let terms = ConvictionTerms(
            register: code, convictedStates: type.convicted,
            endedStates: try Self.words(cell.required("ended"), among: type.states.filter(\.isEnd).map(\.code)),
            verdictKind: verdict.code, noticeKind: notice.code, severities: severities,
            misdemeanours: try Self.words(cell.required("misdemeanours"), among: severities),
            rows: try cell.required("terms").elements().map { row throws(CatalogueDefect) in
                try Self.row(row, severities: severities)
            }, adultAge: try Self.number(cell.required("adult_age"), in: 1...130),
            againstLife: try Self.words(cell.required("against_life"), among: nil),
            notAgainstLife: try Self.words(cell.required("not_against_life"), among: nil),
            penalties: try Self.meanings(cell.required("penalties"), of: codes(of: "sentence_kind", in: verdict)),
            events: try Self.meanings(cell.required("events"), of: codes(of: "event", in: notice)),
            silenceMonths: try Self.number(cell.required("silence_months")),
            executionMonths: try Self.number(cell.required("execution_months")),
            minorProbationMonths: try Self.number(cell.required("minor_probation_months")),
            additionalMonths: try Self.number(cell.required("additional_months")))
        try Self.requireComplete(terms, cell)
        return terms
    }

    private func kind(_ cell: Cell) throws(CatalogueDefect) -> CardKind {
        let code = try cell.text()
        guard let kind = kinds.first(where: { $0.code == code }) else { throw cell.unresolved("no card kind \(code)") }
        return kind
    }

    private func codes(of path: String, in kind: CardKind) -> [String] {
        let name = kind.field(path: path)?.codeList
        return lists.first { $0.name == name }?.codes.map(\.code) ?? []
    }

    private static func row(_ cell: Cell, severities: [String]) throws(CatalogueDefect) -> ConvictionTerms.Row {
        let row = ConvictionTerms.Row(
            severities: try words(cell.required("severity"), among: severities), isForMinors: cell.flag("minor"),
            isAgainstLife: cell.flag("against_life"), from: try cell.day("from"), to: try cell.day("to"),
            months: try number(cell.required("months"), in: 0...1200), basis: Basis(try cell.text("basis")))
        if let from = row.from, let to = row.to, to < from { throw cell.defect("the row ends before it begins") }
        return row
    }

    /// Requires a term for every crime of every day, and one answer for every article.
    private static func requireComplete(_ terms: ConvictionTerms, _ cell: Cell) throws(CatalogueDefect) {
        if let article = terms.againstLife.intersection(terms.notAgainstLife).min() {
            throw cell.defect("\(article) is in both against_life and not_against_life")
        }
        let days = [Day(0)] + terms.turningDays.flatMap { [$0.adding(days: -1), $0] }
        for severity in terms.severities where !terms.misdemeanours.contains(severity) {
            for day in days
            where terms.months(severity: severity, isMinor: false, isAgainstLife: false, committed: day) == nil {
                throw cell.defect("no row of terms fits an adult's crime of the severity \(severity) on \(day.text)")
            }
        }
    }

    private static func number(_ cell: Cell, in range: ClosedRange<Int64> = 1...1200) throws(CatalogueDefect) -> Int {
        let number = try cell.integer()
        guard range.contains(number) else {
            throw cell.defect("a number from \(range.lowerBound) to \(range.upperBound) is expected")
        }
        return Int(number)
    }

    /// - Parameter known: nil for the codes of an open list.
    private static func words(_ list: Cell, among known: [String]?) throws(CatalogueDefect) -> Set<String> {
        var words: Set<String> = []
        for cell in try list.elements() {
            let word = try cell.text()
            guard known?.contains(word) ?? true else { throw cell.unresolved("no code \(word)") }
            words.insert(word)
        }
        return words
    }

    private static func meanings<Meaning: RawRepresentable<String> & CaseIterable>(
        _ object: Cell, of codes: [String]
    ) throws(CatalogueDefect) -> [String: Meaning] {
        var meanings: [String: Meaning] = [:]
        for (code, cell) in try object.members() {
            guard codes.contains(code) else { throw cell.unresolved("no code \(code)") }
            guard let meaning = Meaning(rawValue: try cell.text()) else {
                throw cell.defect("one of \(Meaning.allCases.map(\.rawValue).joined(separator: ", ")) is expected")
            }
            meanings[code] = meaning
        }
        return meanings
    }
}

extension ConvictionTermLoader {
    /// Returns the defect in the terms of a new edition.
    static func defect(in root: Cell, of edition: Edition) -> CatalogueDefect? {
        do throws(CatalogueDefect) {
            _ = try Self(root: root, types: edition.accountTypes, kinds: edition.kinds, lists: edition.codeLists)
                .terms()
            return nil
        } catch {
            return error
        }
    }
}
