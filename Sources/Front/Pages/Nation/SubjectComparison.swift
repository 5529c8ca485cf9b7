import Contract
import Law

/// Persons side by side. The officer who decides and the officer who agrees both see this.
struct SubjectComparison {
    let pairs: [ConflictAnswer]

    /// Each person once.
    var sides: [ConflictAnswer.Side] {
        var seen: Set<String> = []
        return pairs.flatMap(\.sides).filter { seen.insert($0.subject).inserted }
    }

    /// Asks for the subjects in one look.
    ///
    /// - Parameter reasons: basis and purpose for the journal.
    static func ask(
        _ subjects: [UInt64], reasons: [String: String], _ visit: Visit
    ) async throws(ProblemAnswer) -> SubjectComparison {
        let numbers = subjects.map(String.init)
        let query = reasons.merging(["subjects": numbers.joined(separator: ",")]) { $1 }
        let found = SubjectComparison(pairs: try await visit.node.list(.listConflicts, query: query))
        // An official must never decide about other persons than the named ones.
        guard Set(found.sides.map(\.subject)) == Set(numbers) else { throw ActRows.missing("", otherPersons) }
        return found
    }

    func html(_ visit: Visit) -> HTML {
        let (sides, words) = (sides, AuditedReadWords(visit))
        func facts(_ name: Labels, _ values: (ConflictAnswer.Card) -> [String?]) -> SideBySide.Row {
            let texts = sides.map { Set($0.cards.flatMap(values).compactMap(\.self).filter { !$0.isEmpty }).sorted() }
            // A fact that one person's cards do not state is no difference.
            let differs = Set(texts.filter { !$0.isEmpty }).count > 1
            return .init(
                name: visit(name), cells: texts.map { "\($0.joined(separator: "; "))" },
                mark: differs ? SideBySide.differs : nil)
        }
        let rows = [
            facts(PersonPage.fullName) { [$0.name] }, facts(PersonPage.birth) { [$0.birth.map(words.day)] },
            facts(SubjectView.iin) { [$0.iin] }, facts(Self.papers) { $0.papers },
            .init(name: visit(Self.entries), cells: sides.map { Self.entries(of: $0, words) }),
            .init(name: visit(Self.cards), cells: sides.map { Self.cards(of: $0, words) }),
        ]
        let notes: [HTML] = pairs.compactMap { pair in
            let facts = pair.facts.map { FactWords.comparison($0, in: visit.language).capitalizedFirst }
            guard let text = pair.isJoined ? visit(Self.joined) : facts, !text.isEmpty else { return nil }
            let which = sides.count > 2 ? pair.sides.map(\.subject).joined(separator: " – ") + ". " : ""
            return "<p class=\"remark\">\(which)\(text).</p>"
        }
        let heads = sides.map { visit(Self.subject) + " " + $0.subject }
        return "\(SideBySide(heads: heads, rows: rows).html(visit))\(notes)"
    }

    /// Returns what a link does to a person without a search; empty if it gives nobody a search.
    func warning(_ visit: Visit) -> HTML {
        let isMixed = Set(sides.map { $0.accounts.contains(where: \.isOpenSearch) }).count > 1
        return isMixed ? "<p class=\"remark bad\"><b>\(visit(Self.spreads))</b></p>" : .empty
    }

    /// Returns the open account entries of a person, searches first.
    static func entries(of side: ConflictAnswer.Side, _ words: AuditedReadWords) -> HTML {
        let lines: [HTML] = side.accounts.sorted { $0.isOpenSearch && !$1.isOpenSearch }.map { entry in
            let text: HTML = "\(words.entry(entry.state, of: entry.type))"
            let state: HTML = entry.isOpenSearch ? "<b class=\"wanted\">\(text)</b>" : text
            let standing = words.standing(entry.standing, of: entry.number)
            return "<p>\(state) <span class=\"hint\">\(entry.number)</span>\(standing)</p>"
        }
        return "\(lines)"
    }

    private static func cards(of side: ConflictAnswer.Side, _ words: AuditedReadWords) -> HTML {
        guard side.blocks.isEmpty else { return "\(words.blocked(by: side.blocks))" }
        let lines: [HTML] = side.cards.map { card in
            let origin = ClerkWords(words.visit).sender(card.sender) + ", " + words.territory(card.territory)
            let stated = [card.name, card.birth.map(words.day), card.iin].compactMap(\.self) + card.papers
            let own: HTML = "<br>\(stated.filter { !$0.isEmpty }.joined(separator: ", "))"
            return """
                <p>\(words.record(card.number)) \(words.kind(card.kind))\(own, if: side.cards.count > 1)<br>\
                <span class="hint">\(origin)</span></p>
                """
        }
        return "\(lines)"
    }

    static let subject = Labels(en: "Subject", kk: "Субъект", ru: "Субъект")
    private static let papers = Labels(en: "Identity documents", kk: "Жеке құжаттары", ru: "Документы")
    private static let entries = Labels(
        en: "Open register entries", kk: "Есепке алудағы ашық жазбалар", ru: "Открытые записи учётов")
    private static let cards = Labels(
        en: "Newest cards that differ", kk: "Деректері әртүрлі соңғы карточкалар",
        ru: "Последние карточки с разными данными")
    private static let joined = Labels(
        en: "They count as one person now, so both show the same register entries",
        kk: "Қазір олар бір адам болып саналады, сондықтан есепке алу жазбалары ортақ",
        ru: "Сейчас они считаются одним лицом, поэтому записи учётов у них общие")
    private static let spreads = Labels(
        en: "If they are one person, the wanted notice applies to both.",
        kk: "Егер бұл бір адам болса, іздеу екіншісіне де қатысты болады.",
        ru: "Если это одно лицо, розыск распространится и на второго.")
    private static let otherPersons = Labels(
        en: "These persons cannot be compared. Search for them again.",
        kk: "Бұл адамдарды салыстыру мүмкін емес. Оларды қайта іздеңіз.",
        ru: "Этих лиц нельзя сравнить. Найдите их заново.")
}
