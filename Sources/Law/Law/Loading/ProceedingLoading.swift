/// Reads files of proceedings. Such a file has a `proceeding` at its root, and can hold cards, code lists and rules of
/// its own.
struct ProceedingLoader {
    let resolvers: [String: PathResolver]
    /// Root of `envelope.json`.
    let envelope: Cell

    func proceeding(_ file: Cell) throws(CatalogueDefect) -> Proceeding {
        let opening = try file.text("opens")
        let own = try resolver(opening, file.required("opens"))
        var steps: [Proceeding.Step] = []
        for cell in try file.elements("steps") { steps.append(try step(cell, own)) }
        var letters: [Proceeding.Letter] = []
        for cell in try file.elements("letters") {
            let kind = try cell.text("of")
            letters.append(
                Proceeding.Letter(
                    kind: kind, condition: try condition(cell, try resolver(kind, cell)), text: try cell.labels("text"))
            )
        }
        let sent = try file.member("letters_to")?.labels()
        let handedOver = try file.member("letters_for")?.labels()
        return Proceeding(
            code: try file.text("proceeding"), labels: try file.labels("labels"), law: try file.text("law"),
            opening: opening, states: try Self.states(of: file), steps: steps,
            grounds: try grounds(file, own), letters: letters,
            addressee: sent ?? handedOver, usesOutbox: sent != nil,
            publication: try file.member("publishes").map { cell throws(CatalogueDefect) in
                try publication(cell, own, steps)
            }, openCards: try openCards(of: file), headings: try headings(of: file),
            isAboutOwnData: file.flag("own_data"), acceptsGaps: file.flag("gaps"),
            site: try file.member("site").map { cell throws(CatalogueDefect) in try site(cell) },
            box: try file.member("box").map { cell throws(CatalogueDefect) in
                _ = try own.field(cell)
                return try cell.text()
            },
            overseers: try file.member("weekly_to").map { cell throws(CatalogueDefect) in try overseers(cell) },
            neverReopened: try neverReopened(in: file), validity: try validity(in: file, own))
    }

    private func validity(in file: Cell, _ opening: PathResolver) throws(CatalogueDefect) -> Proceeding.ValidityRule? {
        guard let cell = file.member("validity") else { return nil }
        let rule = Proceeding.ValidityRule(
            granted: try cell.text("granted"), reopened: try cell.text("reopened"),
            workingDays: Int(try cell.required("workdays").integer()),
            refusal: try resolver(cell.text("of"), cell).condition(cell.required("refused")),
            grounds: try grounds(cell, opening))
        let states = try Self.states(of: file).map(\.code)
        guard states.contains(rule.granted), states.contains(rule.reopened), (0...250).contains(rule.workingDays) else {
            throw cell.defect("two states of the proceeding and up to 250 working days are expected")
        }
        return rule
    }

    private func neverReopened(in file: Cell) throws(CatalogueDefect) -> [String] {
        let code = try file.text("proceeding")
        let listed = try envelope.member("never_reopened")?.members().first { $0.name == code }
        var codes: [String] = []
        for cell in try listed?.value.elements() ?? [] { codes.append(try cell.text()) }
        return codes
    }

    /// Reads `{"register": KIND, "by": FIELD, "to": LABELS}`.
    private func overseers(_ cell: Cell) throws(CatalogueDefect) -> Proceeding.Overseers {
        let (kind, path) = (try cell.text("register"), try cell.required("by"))
        _ = try resolver(kind, cell).field(path)
        return Proceeding.Overseers(kind: kind, path: try path.text(), addressee: try cell.labels("to"))
    }

    /// Reads `["place", "http://… ({form}, {period})"]`.
    private func site(_ cell: Cell) throws(CatalogueDefect) -> Proceeding.Site {
        let parts = try cell.elements()
        guard parts.count == 2 else { throw cell.defect("a field of the step and an address are expected") }
        return Proceeding.Site(field: try parts[0].text(), address: try parts[1].text())
    }

    func resolver(_ kind: String, _ cell: Cell) throws(CatalogueDefect) -> PathResolver {
        guard let resolver = resolvers[kind] else { throw cell.unresolved("no card kind \(kind)") }
        return resolver
    }

    func condition(_ cell: Cell, _ resolver: PathResolver) throws(CatalogueDefect) -> Condition {
        try cell.member("if").map { cell throws(CatalogueDefect) in try resolver.condition(cell) } ?? .always
    }

    private func step(_ cell: Cell, _ opening: PathResolver) throws(CatalogueDefect) -> Proceeding.Step {
        let kind = try cell.text("kind")
        let own = try resolver(kind, cell)
        let state = try cell.required("state")
        let text = try state.text()
        var roles: [String] = []
        for role in try cell.elements("by") { roles.append(try role.text()) }
        let place = try cell.required("at")
        guard let known = Proceeding.Step.Place(rawValue: try place.text()) else {
            throw place.defect("a place is any, holder or centre")
        }
        var same: [String] = []
        for path in try cell.elements("same") {
            _ = try own.field(path)
            _ = try opening.field(path)
            same.append(try path.text())
        }
        return Proceeding.Step(
            kind: kind, reference: try cell.member("of").map { cell throws(CatalogueDefect) in try own.field(cell) },
            condition: try condition(cell, own),
            result: text.hasPrefix("@")
                ? .field(try own.path(named: String(text.dropFirst()), state).field) : .state(text),
            until: try cell.member("until").map { cell throws(CatalogueDefect) in try own.operand(cell) },
            reminder: Int(try cell.member("remind")?.integer() ?? 0), roles: roles, place: known,
            needsSecondOfficer: cell.flag("second"), mustBeInTerm: cell.flag("in_term"),
            extendsDeadline: cell.flag("from_deadline"),
            answer: try answer(cell, own, opening), same: same, needs: try needs(cell, own, opening))
    }

    /// Reads the facts that a step needs: `{"if": CONDITION}` over the opening card, the same with `ref` and `of` over
    /// a card that the opening card names, or with `register` and `by` over cards about the sender, `{"rule": CODE}`,
    /// or `{"act": NAME}`. The field `on` of the step has the day that counts.
    private func needs(
        _ cell: Cell, _ own: PathResolver, _ opening: PathResolver
    ) throws(CatalogueDefect) -> [Proceeding.Need] {
        var needs: [Proceeding.Need] = []
        for need in try cell.elements("needs") {
            let test: Proceeding.Need.Test
            if let name = need.member("act") {
                guard let act = Proceeding.Need.Act(rawValue: try name.text()) else {
                    let known = Proceeding.Need.Act.allCases.map(\.rawValue).joined(separator: ", ")
                    throw name.defect("an act is one of \(known)")
                }
                test = .act(act)
            } else if let rule = need.member("rule") {
                test = .rule(try rule.text())
            } else if let register = need.member("register") {
                let kind = try register.text()
                let (card, path) = (try resolver(kind, register), try need.required("by"))
                _ = try card.field(path)
                let ending = try need.member("unless").map { cell throws(CatalogueDefect) in try card.condition(cell) }
                test = .registered(
                    try card.condition(need.required("if")), unless: ending ?? .not(.always), kind: kind,
                    path: try path.text())
            } else {
                let field = try need.member("ref").map { cell throws(CatalogueDefect) in try opening.field(cell) }
                let card = try field == nil ? opening : resolver(need.text("of"), need)
                test = .card(try card.condition(need.required("if")), namedBy: field)
            }
            let on = try need.member("on").map { cell throws(CatalogueDefect) in try own.field(cell) }
            needs.append(Proceeding.Need(test: test, on: on, text: try need.labels("text")))
        }
        return needs
    }

    private func answer(
        _ cell: Cell, _ own: PathResolver, _ opening: PathResolver
    ) throws(CatalogueDefect) -> Proceeding.Answer? {
        guard let parts = try cell.member("answer")?.elements(), let first = parts.first else { return nil }
        guard let content = Proceeding.Answer.Content(rawValue: try first.text()) else {
            throw first.defect("an answer is figures or person")
        }
        let condition = parts.count > 1 ? try own.condition(parts[1]) : .always
        // A third part has no effect. A territory of the previous release refuses an edition with a defect in it.
        if parts.count > 2 { _ = try opening.condition(parts[2]) }
        return Proceeding.Answer(content: content, condition: condition)
    }

    private func grounds(_ file: Cell, _ opening: PathResolver) throws(CatalogueDefect) -> [Proceeding.Ground] {
        var grounds: [Proceeding.Ground] = []
        for (list, rows) in try file.member("grounds")?.members() ?? [] {
            for row in try rows.elements() {
                let parts = try row.elements()
                guard parts.count == 2 || parts.count == 5, let last = parts.last else {
                    throw row.defect("a ground has a code and a condition, and names in three languages if it is new")
                }
                let test = try test(last, opening)
                grounds.append(Proceeding.Ground(code: try parts[0].text(), list: list, test: test))
            }
        }
        return grounds
    }

    /// Reads a condition over the opening card, `["rule", CODE]` or `["published", CONDITION]`.
    private func test(_ cell: Cell, _ opening: PathResolver) throws(CatalogueDefect) -> Proceeding.Ground.Test {
        let parts = try cell.elements()
        guard parts.count == 2 else { return .condition(try opening.condition(cell)) }
        switch try parts[0].text() {
        case "rule": return .rule(try parts[1].text())
        case "published": return .published(try opening.condition(parts[1]))
        default: return .condition(try opening.condition(cell))
        }
    }

    private static func states(of file: Cell) throws(CatalogueDefect) -> [Proceeding.State] {
        var states: [Proceeding.State] = []
        for row in try file.elements("states") {
            let parts = try row.elements()
            guard parts.count == 6 else {
                throw row.defect("a state has a code, three names, 0 or 1 for closed, and the states before it")
            }
            var follows: [String] = []
            for state in try parts[5].elements() { follows.append(try state.text()) }
            states.append(
                Proceeding.State(
                    code: try parts[0].text(), labels: try labels(parts), isClosed: try parts[4].integer() != 0,
                    follows: follows))
        }
        return states
    }

    private static func labels(_ parts: [Cell]) throws(CatalogueDefect) -> Labels {
        Labels(en: try parts[1].text(), kk: try parts[2].text(), ru: try parts[3].text())
    }

    /// Returns the code lists that a file of a proceeding adds: its own lists, its grounds with names, and its states
    /// under the proceeding's code.
    static func codeLists(of file: Cell) throws(CatalogueDefect) -> [CodeList] {
        let names = try file.labels("labels")
        var lists = [
            CodeList(
                name: try file.text("proceeding"), labels: names,
                codes: try states(of: file).map { Code(code: $0.code, labels: $0.labels) })
        ]
        for (name, rows) in try file.member("lists")?.members() ?? [] {
            lists.append(CodeList(name: name, labels: names, codes: try codes(of: rows)))
        }
        for (name, rows) in try file.member("grounds")?.members() ?? [] {
            let codes = try codes(of: rows)
            if !codes.isEmpty { lists.append(CodeList(name: name, labels: names, codes: codes)) }
        }
        return lists
    }

    /// Returns the rules that are grounds of a proceeding, by the kind of the opening card.
    static func groundRules(of files: [Cell]) throws(CatalogueDefect) -> [String: Set<String>] {
        var rules: [String: Set<String>] = [:]
        for file in files {
            for (_, rows) in try file.member("grounds")?.members() ?? [] {
                for row in try rows.elements() {
                    guard let test = try row.elements().last?.elements(), test.count == 2,
                        try test[0].text() == "rule"
                    else { continue }
                    rules[try file.text("opens"), default: []].insert(try test[1].text())
                }
            }
        }
        return rules
    }

    private static func codes(of rows: Cell) throws(CatalogueDefect) -> [Code] {
        var codes: [Code] = []
        for row in try rows.elements() {
            let parts = try row.elements()
            // A ground of an existing list has only a code and a condition.
            guard parts.count >= 4 else { continue }
            codes.append(Code(code: try parts[0].text(), labels: try labels(parts)))
        }
        return codes
    }
}

/// Makes the example of a card from its own fields in the file of a proceeding. The fields of the envelope come from an
/// example of the edition.
struct ProceedingExample {
    let envelope: Set<String>
    /// Codes of each code list.
    let codes: [String: [String]]

    /// First day of the edition. The card exists from this day on, so its example is not older.
    let from: Day

    /// - Parameter base: example of another card of the same body.
    func text(of card: Cell, like base: Cell) throws(CatalogueDefect) -> String {
        let code = try card.text("code")
        let own = try card.required("example").members()
        let number = code.lowercased().filter { $0 != "-" } + "-000001"
        var parts = [#""doc_id":"\#(number)""#, #""form_code":"\#(code)""#]
        let written = Set(own.map(\.name)).union(["doc_id", "form_code", "case_no"])
        for (name, value) in try base.members() where envelope.contains(name) && !written.contains(name) {
            let day = value.isArray || value.isNumber ? nil : (try? value.text()).flatMap { Day(text: $0) }
            parts.append("\"\(name)\":\(day.map { "\"\(max($0, from).text)\"" } ?? value.written)")
        }
        let unknown = try unknownCodes(of: card)
        for (name, value) in own where unknown[name] != value.written { parts.append("\"\(name)\":\(value.written)") }
        return "{" + parts.joined(separator: ",") + "}"
    }

    /// Returns optional values whose code the edition lacks. Forms change freely, and an example can name an indicator.
    private func unknownCodes(of card: Cell) throws(CatalogueDefect) -> [String: String] {
        var unknown: [String: String] = [:]
        let example = try card.required("example").members()
        for field in try card.elements("fields") where !field.flag("req") {
            guard let type = try field.member("type")?.text(), type.hasPrefix("code:"),
                let path = try field.member("path")?.text(),
                let value = example.first(where: { $0.name == path })?.value, !value.isArray
            else { continue }
            let code = try value.text()
            if codes[String(type.dropFirst("code:".count))]?.contains(code) != true { unknown[path] = value.written }
        }
        return unknown
    }
}
