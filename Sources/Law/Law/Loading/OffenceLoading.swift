import JSON

/// Reads the member `offences` of `forms.json`.
///
/// A defect does not refuse a stored edition: its forms can still name the derived fields, and are counted by the rules
/// of the edition before it. `EditionValidator` reports the defect.
struct OffenceLoader {
    private let root: Cell
    private let kinds: [CardKind]
    private let lists: [CodeList]
    private let resolvers: [String: PathResolver]

    /// Reads the rules, and adds the derived fields to the resolver of their kind.
    ///
    /// - Throws: a defect if a card's own field has the name of a derived one. Forms would read the wrong field.
    static func load(
        _ file: Cell, kinds: [CardKind], lists: [CodeList], into resolvers: inout [String: PathResolver]
    ) throws(CatalogueDefect) -> DerivedFields {
        var derived = DerivedFields()
        guard let root = file.member("offences") else { return derived }
        derived.text = Tape.slice(root.node, in: root.file.bytes).filter { $0 > UInt8(ascii: " ") }
        do throws(CatalogueDefect) {
            let loader = OffenceLoader(root: root, kinds: kinds, lists: lists, resolvers: resolvers)
            (derived.rules, derived.lists) = try loader.rules()
        } catch {
            derived.defect = error
        }
        guard let code = try? root.required("registrations").text("kind"),
            let kind = kinds.first(where: { $0.code == code })
        else { return derived }
        let unlabelled = OffenceFact.allCases.map { field($0, kind.labels, list: DerivedFields.articleList) }
        let fields = derived.rules?.fields ?? unlabelled
        if let same = fields.first(where: { kind.field(path: $0.path) != nil || kind.field($0.number) != nil }) {
            throw root.defect("\(code) has a field with the name or number of the derived field \(same.path)")
        }
        let codes = (lists + derived.lists).map { ($0.name, $0.codes.map(\.code)) }
        resolvers[code] = PathResolver(
            kind: code, fields: kind.fields + fields, codes: Dictionary(codes) { first, _ in first })
        return derived
    }

    private static func field(_ fact: OffenceFact, _ labels: Labels, list: String) -> Field {
        Field(
            number: fact.number, path: fact.rawValue, labels: labels, type: fact.isFlag ? .flag : .code(list: list),
            requirement: .computed, isFact: true)
    }

    private func rules() throws(CatalogueDefect) -> (OffenceRules?, [CodeList]) {
        let offence = try card("registrations")
        let (articles, counted) = try self.articles(root.required("articles"), of: offence)
        var own = [counted]
        for cell in try root.elements("lists") {
            var codes: [Code] = []
            for item in try cell.elements("codes") {
                codes.append(Code(code: try item.text("code"), labels: try item.labels("labels")))
            }
            let name = try cell.text("name")
            guard !(lists + own).contains(where: { $0.name == name }) else {
                throw cell.defect("the list \(name) occurs twice")
            }
            own.append(CodeList(name: name, labels: try cell.labels("labels"), codes: codes))
        }
        let rules = OffenceRules(
            registrations: try registrations(offence), decisions: try decisions(card("decisions")),
            courtActs: try courtActs(card("court_acts")), months: try months(root.required("months"), of: offence),
            articles: articles, fields: try fields(root.required("derived"), among: lists + own))
        return (rules, own)
    }

    private func fields(_ cell: Cell, among lists: [CodeList]) throws(CatalogueDefect) -> [Field] {
        let members = try cell.members()
        for (name, value) in members where OffenceFact(rawValue: name) == nil {
            throw value.defect("the program derives no field \(name)")
        }
        var fields: [Field] = []
        for fact in OffenceFact.allCases {
            guard let own = members.first(where: { $0.name == fact.rawValue })?.value else {
                throw cell.defect("\(fact.rawValue) is missing")
            }
            var list = DerivedFields.articleList
            if !fact.isFlag, fact != .article { list = try own.text("list") }
            guard lists.contains(where: { $0.name == list }) else { throw own.unresolved("no code list \(list)") }
            fields.append(Self.field(fact, try own.labels("labels"), list: list))
        }
        return fields
    }

    // MARK: Cards

    private func card(_ member: StaticString) throws(CatalogueDefect) -> NamedFacts {
        let cell = try root.required(member)
        let code = try cell.text("kind")
        guard let kind = kinds.first(where: { $0.code == code }), let resolver = resolvers[code] else {
            throw cell.unresolved("no card kind \(code)")
        }
        return NamedFacts(cell: cell, kind: kind, resolver: resolver, lists: lists)
    }

    private func registrations(_ card: NamedFacts) throws(CatalogueDefect) -> OffenceRules.Registrations {
        var own = OffenceRules.Registrations(kind: card.kind.code, caseNumber: try card.caseNumber())
        own.mainCase = try card.column("main_case", .text)
        own.registered = try card.column("registered", .integer)
        own.procedure = try card.column("procedure", .text)
        own.splitFrom = try card.column("split_from", .text)
        own.articles = try card.column("articles", .textSet)
        own.articleParts = card.kind.articleParts
        own.severity = try card.column("severity", .text)
        own.byProsecutor = try card.match("by_prosecutor")
        own.duplicate = try card.match("duplicate")
        own.privateProsecution = try card.match("private")
        own.removedByCourt = try card.match("removed_by_court")
        own.splitForPerson = try card.match("split_for_person")
        own.splitForOffence = try card.match("split_for_offence")
        own.unfinished = try card.match("unfinished")
        return own
    }

    private func decisions(_ card: NamedFacts) throws(CatalogueDefect) -> OffenceRules.Decisions {
        var own = OffenceRules.Decisions(kind: card.kind.code, caseNumber: try card.caseNumber())
        own.decision = try card.column("decision", .text)
        own.code = try card.column("official_code", .text)
        own.date = try card.column("date", .day)
        own.procedure = try card.column("procedure", .text)
        own.extendedUntil = try card.column("extended_until", .day)
        own.suspectUnknown = try card.column("suspect_unknown", .integer)
        own.personsOnly = try card.column("persons_only", .integer)
        own.duplicateCodes = try card.codes(card.cell.elements("duplicate"), of: own.code)
        own.abroadCodes = try card.codes(card.cell.elements("abroad"), of: own.code)
        for (decision, word) in try card.byCode(card.cell.member("effects"), of: own.decision) {
            guard let effect = OffenceRules.Effect(rawValue: try word.text()) else {
                throw word.defect("no such effect")
            }
            own.effects[decision] = effect
        }
        for (decision, point) in try card.byCode(card.cell.member("points"), of: own.decision) {
            own.points[decision] = try number(point, in: Self.points)
        }
        for code in card.list(of: own.code)?.codes ?? [] {
            guard let word = code.attribute("point").first else { continue }
            guard let point = Int(word), Self.points.contains(point) else {
                throw card.cell.defect("the point of the code \(code.code) is not a number from 1 to 9")
            }
            own.points[code.code] = point
        }
        return own
    }

    private static let points = 1...9
    private static let terms = 1...120

    private func courtActs(_ card: NamedFacts) throws(CatalogueDefect) -> OffenceRules.CourtActs {
        var own = OffenceRules.CourtActs(kind: card.kind.code, caseNumber: try card.caseNumber())
        own.date = try card.column("date", .day)
        own.inForce = try card.column("in_force", .day)
        own.articles = try card.column("articles", .textSet)
        own.outcome = try card.column("outcome", .text)
        own.returns = try card.codes(card.cell.elements("returns"), of: own.outcome)
        own.acquittals = try card.codes(card.cell.elements("acquittals"), of: own.outcome)
        own.convictions = try card.codes(card.cell.elements("convictions"), of: own.outcome)
        own.firstInstance = try card.match("first_instance")
        own.noEvent = try card.match("no_event")
        own.annuls = try card.match("annuls")
        own.replaces = try card.match("replaces")
        return own
    }

    // MARK: Terms and articles

    private func number(_ cell: Cell, in range: ClosedRange<Int>) throws(CatalogueDefect) -> Int {
        let number = Int(clamping: try cell.integer())
        guard range.contains(number) else {
            throw cell.defect("a number from \(range.lowerBound) to \(range.upperBound) is expected")
        }
        return number
    }

    private func months(_ cell: Cell, of card: NamedFacts) throws(CatalogueDefect) -> OffenceRules.Months {
        var byProcedure: [String: Int] = [:]
        for (code, months) in try card.byCode(cell.member("by_procedure"), of: card.column("procedure", .text)) {
            byProcedure[code] = try number(months, in: Self.terms)
        }
        return OffenceRules.Months(
            usual: try number(cell.required("usual"), in: Self.terms), byProcedure: byProcedure,
            resumed: try number(cell.required("resumed"), in: Self.terms))
    }

    /// Returns the data for the choice of an article, and the list of its results.
    private func articles(_ cell: Cell, of card: NamedFacts) throws(CatalogueDefect)
        -> (OffenceRules.Articles, CodeList)
    {
        let column = try card.column("articles", .textSet)
        guard let list = card.list(of: column) else { throw cell.defect("the articles have no code list") }
        var codes = list.codes
        var unfinished: [String: String] = [:]
        for (article, part) in try card.byCode(cell.member("unfinished"), of: column) {
            guard let place = codes.firstIndex(where: { $0.code == article }) else { continue }
            var code = codes[place]
            (code.code, code.labels) = (try part.text("code"), try part.labels("labels"))
            code.attributes.removeAll { $0.name == "known_as" }
            guard code.code.hasPrefix(article + "-"), list.code(code.code) == nil else {
                throw part.defect("a new code that begins with \(article)- is expected")
            }
            codes.insert(code, at: place + 1)
            unfinished[article] = code.code
        }
        let severities = card.list(of: try card.column("severity", .text))?.codes.map(\.code) ?? []
        let articles = OffenceRules.Articles(
            list: list, severities: severities, attempts: try card.codes(cell.elements("attempts"), of: nil),
            unfinished: unfinished)
        let counted = CodeList(
            name: DerivedFields.articleList, labels: list.labels, codes: codes, isOpen: list.isOpen, former: list.former
        )
        return (articles, counted)
    }
}

/// The part of `offences` that names the facts and codes of one card kind.
private struct NamedFacts {
    let cell: Cell
    let kind: CardKind
    let resolver: PathResolver
    let lists: [CodeList]

    func caseNumber() throws(CatalogueDefect) -> FactColumn { try column(at: cell.required("case"), .text) }

    func column(_ member: StaticString, _ storage: FactColumn.Storage) throws(CatalogueDefect) -> FactColumn? {
        guard let path = cell.member(member) else { return nil }
        return try column(at: path, storage)
    }

    private func column(at name: Cell, _ storage: FactColumn.Storage) throws(CatalogueDefect) -> FactColumn {
        let path = try resolver.path(name)
        guard let column = kind.factColumns.first(where: { $0.path == path }), column.storage == storage else {
            throw name.defect("the field is no fact, or has another type")
        }
        return column
    }

    func list(of column: FactColumn?) -> CodeList? {
        let name = column.flatMap { resolver.list(of: $0.path) }
        return lists.first { $0.name == name }
    }

    /// Reads `[path, code, …]`.
    func match(_ member: StaticString) throws(CatalogueDefect) -> OffenceRules.Match {
        let parts = try cell.elements(member)
        guard let path = parts.first else { return OffenceRules.Match() }
        let column = try column(at: path, .text)
        return OffenceRules.Match(column, try codes(Array(parts.dropFirst()), of: column))
    }

    func codes(_ cells: [Cell], of column: FactColumn?) throws(CatalogueDefect) -> [String] {
        var codes: [String] = []
        for cell in cells {
            try require(cell.text(), of: column, at: cell)
            codes.append(try cell.text())
        }
        return codes
    }

    /// Reads an object whose members are codes of a column.
    func byCode(_ object: Cell?, of column: FactColumn?) throws(CatalogueDefect) -> [(name: String, value: Cell)] {
        let members = try object?.members() ?? []
        for (code, value) in members { try require(code, of: column, at: value) }
        return members
    }

    private func require(_ code: String, of column: FactColumn?, at cell: Cell) throws(CatalogueDefect) {
        guard let list = list(of: column), list.code(code) == nil else { return }
        throw cell.unresolved("the list \(list.name) has no code \(code)")
    }
}
