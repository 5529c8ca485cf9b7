/// Reads account types and their rules.
struct AccountLoader {
    let resolvers: [String: PathResolver]
    /// False if `rules_2` and `added` must be ignored.
    let readsLater: Bool

    func type(_ cell: Cell) throws(CatalogueDefect) -> AccountType {
        guard let status = AccountType.Status(rawValue: try cell.text("status")) else {
            throw cell.defect("no such status")
        }
        guard let subject = AccountType.Subject(rawValue: try cell.text("subject")) else {
            throw cell.defect("no such subject")
        }
        var states: [AccountType.State] = []
        for state in try cell.elements("states") {
            let row = try state.elements()
            guard row.count == 6 else { throw state.defect("a state has six columns") }
            states.append(
                AccountType.State(
                    code: try row[0].text(),
                    labels: Labels(en: try row[1].text(), kk: try row[2].text(), ru: try row[3].text()),
                    isEnd: try row[4].integer() == 1, rank: Int(try row[5].integer())))
        }
        var type = AccountType(
            code: try cell.text("code"), labels: try cell.labels("labels"), lawReference: try cell.text("law"),
            status: status, from: try cell.day("from"), to: try cell.day("to"), subject: subject, states: states,
            rules: [],
            termState: try cell.member("term_state").map { cell throws(CatalogueDefect) in try cell.text() })
        if readsLater { type.added = try cell.day("added") }
        for state in try cell.elements("unstated") { type.unstated.insert(try state.text()) }
        type.withheld = try Self.codes(cell.elements("withheld"), of: states)
        type.convicted = try Self.codes(cell.elements("convicted"), of: states)
        for (kind, fields) in try cell.member("shows")?.members() ?? [] {
            let resolver = try resolver(kind, fields)
            var shown = AccountType.Shown(kind: kind, fields: [])
            for field in try fields.elements() {
                shown.fields.append(.init(number: try resolver.field(field), path: try field.text()))
            }
            type.shown.append(shown)
        }
        for sum in try cell.elements("sums") { type.sums.append(try self.sum(sum)) }
        if let terms = cell.member("limitation") { type.limitation = try Limitation(terms, resolvers: resolvers) }
        guard cell.member("causes") == nil else {
            for cause in try cell.elements("causes") { type.rules.append(try rule(cause, isLater: true)) }
            return type
        }
        let former = try formerRules(cell)
        type.rules = former.rules(completedBy: former)
        type.former = former
        return type
    }

    private static func codes(
        _ cells: [Cell], of states: [AccountType.State]
    ) throws(CatalogueDefect) -> Set<String> {
        var codes: Set<String> = []
        for cell in cells {
            let code = try cell.text()
            guard states.contains(where: { $0.code == code }) else { throw cell.defect("no state \(code)") }
            codes.insert(code)
        }
        return codes
    }

    func resolver(_ kind: String, _ cell: Cell) throws(CatalogueDefect) -> PathResolver {
        guard let resolver = resolvers[kind] else { throw cell.unresolved("no card kind \(kind)") }
        return resolver
    }

    /// Reads `[ROLE, KIND, SUM]` or `[ROLE, KIND, SUM, CONDITION]`. The sum is a group with amount and currency.
    private func sum(_ cell: Cell) throws(CatalogueDefect) -> AccountType.Sum {
        let parts = try cell.elements()
        guard (3...4).contains(parts.count), let role = AccountType.Sum.Role(rawValue: try parts[0].text()) else {
            throw cell.defect("a sum has a role, a card kind and a field")
        }
        let resolver = try resolver(parts[1].text(), parts[1])
        let path = try parts[2].text()
        return AccountType.Sum(
            role: role, kind: resolver.kind, amount: try resolver.number(path + ".amount", parts[2]),
            currency: try resolver.number(path + ".currency", parts[2]),
            condition: parts.count == 4 ? try resolver.condition(parts[3]) : .always)
    }

    /// - Parameter isLater: false for `rules`. These cannot have `resume`, `terminate`, `exclude`, `annul`, `act`,
    ///   `named`, `followed` and `served`.
    func rule(_ cell: Cell, isLater: Bool) throws(CatalogueDefect) -> AccountRule {
        let kind = try cell.text("kind")
        guard let resolver = resolvers[kind] else { throw cell.unresolved("no card kind \(kind)") }
        let stateCell = try cell.required("state")
        let state = try stateCell.text()
        let source: AccountRule.StateSource =
            state.hasPrefix("@")
            ? .field(try resolver.number(String(state.dropFirst()), stateCell)) : .constant(state)
        let effect: AccountRule.Effect
        switch try cell.text("effect") {
        case "open": effect = .open(source)
        case "change": effect = .change(source)
        case "end": effect = .end(source)
        case "resume" where isLater: effect = .resume(source)
        case "terminate" where isLater: effect = .terminate(source)
        case "exclude" where isLater: effect = .exclude(source)
        case "annul" where isLater: effect = .annul(source)
        case "leave" where isLater: effect = .leave(source)
        case "release" where isLater: effect = .release(source)
        case "imprison" where isLater: effect = .imprison(source)
        case "term" where isLater: effect = .term(source)
        case "probation" where isLater: effect = .probation(source)
        case "amend" where isLater: effect = .amend(source)
        case "reschedule" where isLater: effect = .reschedule(source)
        case "strike" where isLater: effect = .strike(source)
        default: throw cell.defect("no such effect")
        }
        var rule = AccountRule(
            kind: kind, effect: effect, condition: try resolver.condition(cell.required("if")),
            scope: try scope(cell.required("scope"), resolver), subject: try subject(cell.required("who"), resolver),
            day: try resolver.field(cell.required("day")),
            until: try cell.member("until").map { cell throws(CatalogueDefect) in try resolver.field(cell) },
            months: try cell.member("months").map { cell throws(CatalogueDefect) in try months(cell) })
        guard isLater else { return rule }
        rule.act = try cell.member("act").map { cell throws(CatalogueDefect) in try resolver.field(cell) }
        rule.named = try cell.member("named").map { cell throws(CatalogueDefect) in try named(cell, resolver) }
        if let followed = cell.member("followed") {
            for cell in try followed.isArray ? followed.elements() : [followed] {
                rule.followUps.append(try followUp(cell, of: resolver))
            }
        }
        rule.served = try cell.member("served").map { cell throws(CatalogueDefect) in
            AccountRule.Served(
                condition: try resolver.condition(cell.required("if")),
                endless: try resolver.condition(cell.required("endless")),
                months: try resolver.field(cell.required("months")), days: try cell.text("days"),
                custody: try cell.member("custody").map { cell throws(CatalogueDefect) in try cell.text() })
        }
        return rule
    }

    /// Reads a condition over the fields of the card that `ref` names.
    private func named(_ cell: Cell, _ own: PathResolver) throws(CatalogueDefect) -> AccountRule.Named {
        let kind = try cell.text("of")
        guard let other = resolvers[kind] else { throw cell.unresolved("no card kind \(kind)") }
        return AccountRule.Named(
            reference: try own.field(cell.required("ref")), kind: kind,
            condition: try other.condition(cell.required("if")), isOptional: cell.flag("optional"))
    }

    /// Reads conditions over the fields of the later card. In `ref` it names this card, or the record that this card
    /// names in `same`; or it is about the same `person`, and perhaps has `equal` values, or names in `ref` another
    /// card about the person, or has a number from which the case `moved`.
    func followUp(_ cell: Cell, of own: PathResolver) throws(CatalogueDefect) -> AccountRule.FollowUp {
        let kind = try cell.text("by")
        guard let later = resolvers[kind] else { throw cell.unresolved("no card kind \(kind)") }
        let link: AccountRule.FollowUp.Link
        if let person = cell.member("person") {
            guard let slot = UInt16(exactly: try person.integer()) else { throw person.defect("a slot is a number") }
            if let moved = cell.member("moved") {
                link = .moved(try self.moved(moved, slot, own, later))
            } else if cell.member("equal") != nil || cell.member("ref") != nil {
                link = .alike(try alike(cell, slot, own, later))
            } else {
                guard kind == own.kind else { throw person.defect("another card of the same kind is expected") }
                link = .person(slot: slot, order: try later.field(cell.required("order")))
            }
        } else if let same = cell.member("same") {
            let order = cell.member("order")
            guard order == nil || kind == own.kind else { throw same.defect("only cards of one kind have an order") }
            link = .common(
                AccountRule.FollowUp.Common(
                    field: try later.field(cell.required("ref")), path: try cell.text("ref"), own: try own.field(same),
                    domain: own.kind + "." + (try same.text()),
                    order: try order.map { cell throws(CatalogueDefect) in try later.field(cell) }))
        } else {
            link = .reference(try later.field(cell.required("ref")), path: try cell.text("ref"))
        }
        var followUp = AccountRule.FollowUp(
            kind: kind, link: link, condition: try later.condition(cell.required("if")),
            last: try cell.member("last").map { cell throws(CatalogueDefect) in try later.condition(cell) } ?? .always,
            day: try later.field(cell.required("day")))
        followUp.cover = try cell.member("covers").map { cover throws(CatalogueDefect) in
            guard kind == own.kind else { throw cover.defect("amounts are those of cards of one kind") }
            return AccountRule.FollowUp.Cover(
                amount: try own.field(cover.required("amount")), currency: try own.field(cover.required("currency")),
                paying: try own.condition(cover.required("by")))
        }
        return followUp
    }

    /// Reads pairs of fields: that of this card and that of the later one.
    private func alike(
        _ cell: Cell, _ slot: UInt16, _ own: PathResolver, _ later: PathResolver
    ) throws(CatalogueDefect) -> AccountRule.FollowUp.Alike {
        func pair(_ cell: Cell) throws(CatalogueDefect) -> AccountRule.FollowUp.Pair {
            let parts = try cell.elements()
            guard parts.count == 2 else { throw cell.defect("two fields are expected: own, later") }
            return AccountRule.FollowUp.Pair(own: try own.field(parts[0]), later: try later.field(parts[1]))
        }
        func pairs(_ name: StaticString) throws(CatalogueDefect) -> [AccountRule.FollowUp.Pair] {
            var pairs: [AccountRule.FollowUp.Pair] = []
            for cell in try cell.elements(name) { pairs.append(try pair(cell)) }
            return pairs
        }
        let reference = try cell.member("ref").map { cell throws(CatalogueDefect) in
            AccountRule.FollowUp.Reference(field: try later.field(cell), path: try cell.text())
        }
        return AccountRule.FollowUp.Alike(
            slot: slot, kind: own.kind, equal: try pairs("equal"), different: try pairs("other"),
            order: try pair(cell.required("order")), reference: reference)
    }

    /// Reads the fields with the present and the former number of a case. Both cards have the first one.
    private func moved(
        _ cell: Cell, _ slot: UInt16, _ own: PathResolver, _ later: PathResolver
    ) throws(CatalogueDefect) -> AccountRule.FollowUp.Moved {
        let parts = try cell.elements()
        guard parts.count == 2 else { throw cell.defect("two fields are expected: present number, former number") }
        return AccountRule.FollowUp.Moved(
            slot: slot, kind: own.kind, present: try own.field(parts[0]), former: try own.field(parts[1]),
            other: try later.field(parts[0]))
    }

    func months(_ cell: Cell) throws(CatalogueDefect) -> Int {
        let months = try cell.integer()
        guard (1...1200).contains(months) else { throw cell.defect("a term is from 1 to 1200 months") }
        return Int(months)
    }

    /// Reads `record`, `key:FIELD`, `key:FORMER:PRESENT` or `ref:FIELD`.
    private func scope(_ cell: Cell, _ resolver: PathResolver) throws(CatalogueDefect) -> AccountRule.Scope {
        let parts = try cell.text().split(separator: ":").map(String.init)
        if parts == ["record"] { return .record }
        guard (2...3).contains(parts.count) else { throw cell.defect("no such scope") }
        let field = try resolver.number(parts[1], cell)
        if parts.count == 3 {
            guard parts[0] == "key" else { throw cell.defect("no such scope") }
            return .formerKey(field, present: try resolver.number(parts[2], cell))
        }
        switch parts[0] {
        case "key": return .key(field)
        case "ref": return .reference(field)
        default: throw cell.defect("no such scope")
        }
    }

    /// Reads `none`, `scope`, `party:SLOT`, `each:FIELD` or `of:REFERENCE`.
    private func subject(_ cell: Cell, _ resolver: PathResolver) throws(CatalogueDefect) -> AccountRule.Subject {
        let parts = try cell.text().split(separator: ":").map(String.init)
        if parts == ["none"] { return .none }
        if parts == ["scope"] { return .everyoneInScope }
        guard parts.count == 2 else { throw cell.defect("no such subject") }
        switch parts[0] {
        case "party":
            guard let slot = UInt16(parts[1]) else { throw cell.defect("a slot is a number") }
            return .party(slot: slot)
        case "each": return .eachOf(try resolver.number(parts[1], cell))
        case "of": return .partiesOf(reference: try resolver.number(parts[1], cell))
        default: throw cell.defect("no such subject")
        }
    }
}

extension PathResolver {
    /// Returns the number of a field whose path is part of a word, such as `key:FIELD`.
    func number(_ path: String, _ cell: Cell) throws(CatalogueDefect) -> FieldNumber {
        let found = try self.path(named: path, cell)
        guard found.member == nil else { throw cell.defect("a field is expected, not a member") }
        return found.field
    }
}
