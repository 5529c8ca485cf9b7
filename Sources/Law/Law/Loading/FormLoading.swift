/// Reads report forms and their indicators.
///
/// A stored edition can have a defect in `also`, `later`, `unless`, `or`, `by`, `persons`, `order_code`, `layout`,
/// `restricted_by`, `sections`, `beside`, or the `joins` of a join. So a defect in these members does not refuse the
/// edition. It is kept in the form's `defect`, and the form is not counted. `order_code`, `layout`, `sections`,
/// `follow_ups` and `restricted_by` change no indicator: their defect is `paperDefect`, and the form is counted.
struct FormLoader {
    let resolvers: [String: PathResolver]
    private var defect: CatalogueDefect?
    /// Cards that no form counts, except in these units. A disappearance is a case, but no offence.
    private var besides: [(kind: String, condition: Condition, countedIn: [String])] = []
    private var besideDefect: CatalogueDefect?
    private var followUps: [ExpectedCards] = []
    private var followUpDefect: CatalogueDefect?

    /// - Parameter root: the whole of `forms.json`.
    init(resolvers: [String: PathResolver], root: Cell) {
        self.resolvers = resolvers
        do throws(CatalogueDefect) {
            for cell in try root.elements("beside") {
                let kind = try cell.text("kind")
                var units: [String] = []
                for unit in try cell.elements("counted_in") { units.append(try unit.text()) }
                besides.append((kind, try resolver(kind, cell).condition(cell.required("if")), units))
            }
        } catch {
            besideDefect = error
        }
        readFollowUps(root)
    }

    private mutating func readFollowUps(_ root: Cell) {
        var cells: [Cell] = []
        do { cells = try root.elements("follow_ups") } catch { followUpDefect = error }
        for cell in cells {
            do throws(CatalogueDefect) {
                defect = nil
                let followUp = try followUp(cell)
                if let defect { throw defect }
                followUps.append(followUp)
            } catch {
                followUpDefect = followUpDefect ?? error
            }
        }
    }

    private mutating func followUp(_ cell: Cell) throws(CatalogueDefect) -> ExpectedCards {
        let kind = try cell.text("kind")
        var followUp = ExpectedCards(
            kind: kind, condition: try resolver(kind, cell).condition(cell.required("if")), figures: [], proofs: [])
        for figure in try cell.elements("figures") { followUp.figures.append(try figure.text()) }
        for part in try cell.elements("sources") { followUp.proofs.append(try proof(part)) }
        if let word = cell.member("queries") {
            followUp.queries = ExpectedCards.Queries(rawValue: try word.text())
            if followUp.queries == nil { throw word.defect("all or selecting is expected") }
        }
        return followUp
    }

    /// Reads a source that can also have `stated`, `names` and `overdue`.
    private mutating func proof(_ cell: Cell) throws(CatalogueDefect) -> ExpectedCards.Proof {
        let own = try resolver(cell.text("kind"), cell)
        var proof = ExpectedCards.Proof(source: try source(cell))
        for pair in try cell.elements("stated") {
            let parts = try pair.elements()
            guard parts.count == 2 else { throw pair.defect("a number and a join are expected") }
            proof.stated.append(ExpectedCards.Stated(number: try own.path(parts[0]), cards: try join(parts[1], own)))
        }
        if let path = cell.member("names") { proof.reference = try own.path(path) }
        if let term = cell.member("overdue") {
            let parts = try term.elements()
            guard parts.count == 2 else { throw term.defect("a day and a number of days are expected") }
            (proof.due, proof.graceDays) = (try own.path(parts[0]), Int(UInt8(clamping: try parts[1].integer())))
        }
        return proof
    }

    /// Returns the condition for the cards of a kind that figures in this unit leave out; nil if there are none.
    func beside(_ kind: String?, in unit: String) -> Condition? {
        let conditions = besides.filter { $0.kind == kind && !$0.countedIn.contains(unit) }.map(\.condition)
        return conditions.count > 1 ? .any(conditions) : conditions.first
    }

    private func formerSchedule(_ cell: Cell?) throws(CatalogueDefect) -> Form.FormerSchedule? {
        guard let cell else { return nil }
        guard let periodicity = Form.Periodicity(rawValue: try cell.text("period")) else {
            throw cell.defect("no such periodicity")
        }
        return Form.FormerSchedule(
            lastDay: try cell.required("to").day(), periodicity: periodicity,
            dueDay: Int(UInt8(clamping: try cell.required("due").integer())))
    }

    mutating func form(_ cell: Cell) throws(CatalogueDefect) -> Form {
        defect = besideDefect
        guard let periodicity = Form.Periodicity(rawValue: try cell.text("period")) else {
            throw cell.defect("no such periodicity")
        }
        var indicators: [Indicator] = []
        for indicator in try cell.elements("indicators") { indicators.append(try self.indicator(indicator)) }
        var accounts: [String] = []
        for account in try cell.elements("accounts") { accounts.append(try account.text()) }
        let known = Set(indicators.map(\.code))
        var balances: [Form.Balance] = []
        for balance in try cell.elements("balances") { balances.append(try self.balance(balance, among: known)) }
        let due = try cell.member("due").map { cell throws(CatalogueDefect) in Int(try cell.integer()) }
        var form = Form(
            key: try cell.text("key"), code: try cell.text("code"), labels: try cell.labels("labels"),
            periodicity: periodicity, dueDay: due,
            rollOver: cell.flag("roll_over"), group: try cell.text("group"), accountTypes: accounts,
            indicators: indicators, balances: balances,
            lacks: try cell.member("lacks").map { cell throws(CatalogueDefect) in try cell.labels() })
        form.defect = defect
        form.isCumulative = cell.member("cumulative") == nil ? due != nil : cell.flag("cumulative")
        do throws(CatalogueDefect) {
            form.formerSchedule = try formerSchedule(cell.member("former"))
            form.method = try cell.member("method")?.integer() ?? 1
        } catch {
            form.paperDefect = error
        }
        // Stored editions can have this member, so it must not count as unknown. It has no effect.
        _ = cell.member("sums")
        do throws(CatalogueDefect) {
            form.orderCode = try cell.member("order_code")?.text()
            form.restrictingLaw = try cell.member("restricted_by")?.text()
            form.layout = try layout(cell.member("layout"), of: indicators)
        } catch {
            form.layout.rows = indicators.map { .indicator($0.code) }
            form.paperDefect = error
        }
        do throws(CatalogueDefect) {
            defect = nil
            for part in try cell.elements("sections") {
                let section = try section(part, after: form.sections)
                if let defect { throw defect }
                form.sections.append(section)
            }
        } catch {
            form.paperDefect = form.paperDefect ?? error
        }
        do throws(CatalogueDefect) {
            if let official = cell.member("official") { form.official = try .init(official, among: form.sections) }
        } catch {
            form.paperDefect = form.paperDefect ?? error
        }
        form.paperDefect = form.paperDefect ?? followUpDefect
        let prefix = form.key + "/"
        form.followUps = followUps.filter { $0.figures.contains { known.contains($0) || $0.hasPrefix(prefix) } }
        return form
    }

    /// Reads `[start, taken, ended, end]`, four codes of indicators of the same form.
    private func balance(_ cell: Cell, among known: Set<String>) throws(CatalogueDefect) -> Form.Balance {
        var codes: [String] = []
        for part in try cell.elements() {
            let code = try part.text()
            guard known.contains(code) else { throw part.unresolved("the form has no indicator \(code)") }
            codes.append(code)
        }
        guard codes.count == 4 else { throw cell.defect("a balance is start, taken, ended and end") }
        return Form.Balance(start: codes[0], taken: codes[1], ended: codes[2], end: codes[3])
    }

    /// Reads the rows and columns on paper. A row is the code of an indicator, or a heading in three languages. A group
    /// of columns is a breakdown and its codes.
    ///
    /// - Parameter cell: without it, or without rows, the rows are all indicators.
    private func layout(_ cell: Cell?, of indicators: [Indicator]) throws(CatalogueDefect) -> Form.Layout {
        var layout = Form.Layout()
        for row in try cell?.elements("rows") ?? [] {
            guard !row.isArray else {
                layout.rows.append(.heading(try row.labels()))
                continue
            }
            let code = try row.text()
            guard indicators.contains(where: { $0.code == code }) else {
                throw row.unresolved("the form has no indicator \(code)")
            }
            layout.rows.append(.indicator(code))
        }
        if layout.rows.isEmpty { layout.rows = indicators.map { .indicator($0.code) } }
        for group in try cell?.elements("columns") ?? [] {
            var words: [String] = []
            for word in try group.elements() { words.append(try word.text()) }
            guard let cut = words.first, let known = codes(of: cut, in: indicators) else {
                throw group.unresolved("no indicator of the form has a breakdown \(words.first ?? "") by codes")
            }
            let chosen = Array(words.dropFirst())
            if let unknown = chosen.first(where: { !known.contains($0) }) {
                throw group.unresolved("the breakdown \(cut) has no code \(unknown)")
            }
            layout.columns.append(Form.Layout.Columns(cut: cut, codes: chosen.isEmpty ? known : chosen))
        }
        layout.act = try cell?.member("act")?.labels()
        return layout
    }

    /// Returns the codes of a breakdown; nil if no indicator has it, or if its values are no codes.
    private func codes(of cut: String, in indicators: [Indicator]) -> [String]? {
        for source in indicators.flatMap(\.sources) {
            for case .fact(let name, let path) in source.cuts where name == cut {
                if let codes = source.kind.flatMap({ resolvers[$0] })?.codes(of: path) { return codes }
            }
        }
        return nil
    }

    private mutating func indicator(_ cell: Cell) throws(CatalogueDefect) -> Indicator {
        var sources: [Indicator.Source] = []
        let unit = try cell.text("unit")
        for part in try cell.elements("sources") {
            var source = try source(part)
            if let beside = beside(source.kind, in: unit) {
                source.condition = source.condition == .always ? .not(beside) : .all([source.condition, .not(beside)])
            }
            sources.append(source)
        }
        guard !sources.isEmpty else { throw cell.defect("the indicator has no sources") }
        return Indicator(code: try cell.text("code"), labels: try cell.labels("labels"), unit: unit, sources: sources)
    }

    /// Reads a source. Card kinds have no fact in common, so a source of all kinds (`*`) can only count records,
    /// records received in term, and cards handed in.
    mutating func source(_ cell: Cell) throws(CatalogueDefect) -> Indicator.Source {
        let kind = try cell.text("kind")
        let span = try cell.required("span")
        var joins: [Indicator.Join] = []
        guard kind != "*" else {
            return Indicator.Source(
                kind: nil, condition: .always, measure: try measure(cell.required("measure"), nil),
                span: try self.span(span, nil), joins: [], cuts: try cuts(cell, nil), isSubtracted: cell.flag("minus"))
        }
        let resolver = try resolver(kind, cell)
        for join in try cell.elements("joins") { joins.append(try self.join(join, resolver)) }
        joins += unless(cell, resolver)
        var source = Indicator.Source(
            kind: kind, condition: try resolver.condition(cell.required("if")),
            measure: try measure(cell.required("measure"), resolver), span: try self.span(span, resolver),
            joins: joins, cuts: try cuts(cell, resolver), isSubtracted: cell.flag("minus"))
        do throws(CatalogueDefect) {
            source.handedInBy = try cell.member("by").map { cell throws(CatalogueDefect) in try resolver.path(cell) }
            source.territory = try cell.member("territory").map { cell throws(CatalogueDefect) in
                let path = try resolver.path(cell)
                guard let fact = OffenceFact(path), fact == .office || fact == .firstOffice else {
                    throw cell.defect("a derived field with an office is expected")
                }
                return path
            }
            source.persons = try cell.member("persons").map { cell throws(CatalogueDefect) in
                try persons(cell, resolver)
            }
        } catch {
            defect = defect ?? error
        }
        return source
    }

    /// Reads `["start_ref", 1]`: the persons in slot 1 of the cards that the field names.
    private func persons(
        _ cell: Cell, _ resolver: PathResolver
    ) throws(CatalogueDefect) -> Indicator.NamedPersons {
        let parts = try cell.elements()
        guard parts.count == 2 else { throw cell.defect("a reference and a slot are expected") }
        return Indicator.NamedPersons(
            reference: try resolver.path(parts[0]), slot: UInt16(clamping: try parts[1].integer()))
    }

    private func cuts(_ cell: Cell, _ resolver: PathResolver?) throws(CatalogueDefect) -> [Indicator.Cut] {
        var cuts: [Indicator.Cut] = []
        for cut in try cell.elements("cuts") {
            let name = try cut.text()
            switch (name, resolver) {
            case ("territory", _): cuts.append(.territory)
            case ("sender", _): cuts.append(.sender)
            case ("form_code", _): cuts.append(.kind)
            case (_, let resolver?): cuts.append(.fact(name: name, path: try resolver.path(cut)))
            case (_, nil): throw cut.defect("the cards have no field in common")
            }
        }
        return cuts
    }

    func resolver(_ kind: String, _ cell: Cell) throws(CatalogueDefect) -> PathResolver {
        guard let resolver = resolvers[kind] else { throw cell.unresolved("no card kind \(kind)") }
        return resolver
    }

    /// Reads `["count"]`, `["sum", path]`, `["mean", path]`, `["distinct", slot or path]`, `["share", condition,
    /// join?]`, `["in_term"]` or `["handed_in"]`.
    private mutating func measure(_ cell: Cell, _ resolver: PathResolver?) throws(CatalogueDefect) -> Indicator.Measure
    {
        let parts = try cell.elements()
        guard let head = parts.first else { throw cell.defect("no such measure") }
        let word = try head.text()
        switch (word, parts.count, resolver) {
        case ("count", 1, _): return .count
        case ("in_term", 1, _): return .shareInTerm
        case ("handed_in", 1, nil): return .shareHandedIn
        case ("sum", 2, let resolver?): return .sum(try resolver.path(parts[1]))
        case ("mean", 2, let resolver?): return .mean(try resolver.path(parts[1]))
        case ("distinct", 2, let resolver?):
            guard parts[1].isNumber else { return .distinctValues(try resolver.path(parts[1])) }
            return .distinctSubjects(slot: UInt16(clamping: try parts[1].integer()))
        case ("share", 2, let resolver?): return .share(of: try resolver.condition(parts[1]), join: nil)
        case ("share", 3, let resolver?):
            return .share(of: try resolver.condition(parts[1]), join: try join(parts[2], resolver))
        default: throw cell.defect("no such measure")
        }
    }

    /// Reads `any`, `period`, `before`, `through`, `field:PATH` or `before:PATH`.
    private func span(_ cell: Cell, _ resolver: PathResolver?) throws(CatalogueDefect) -> Indicator.Span {
        let text = try cell.text()
        switch text {
        case "any": return .any
        case "period": return .period
        case "before": return .before
        case "through": return .through
        default:
            let parts = text.split(separator: ":", maxSplits: 1).map(String.init)
            guard parts.count == 2, let resolver else { throw cell.defect("no such span") }
            switch parts[0] {
            case "field": return .field(try resolver.number(parts[1], cell))
            case "before": return .fieldBefore(try resolver.number(parts[1], cell))
            default: throw cell.defect("no such span")
            }
        }
    }

    private mutating func join(_ cell: Cell, _ own: PathResolver) throws(CatalogueDefect) -> Indicator.Join {
        let kind = try cell.text("kind")
        let other = try resolver(kind, cell)
        let span = try cell.member("span").map { cell throws(CatalogueDefect) in try self.span(cell, other) }
        var join = Indicator.Join(
            kind: kind, condition: try other.condition(cell.required("if")),
            key: try key(cell.required("on"), own, other), span: span ?? .any, exists: cell.flag("exists"),
            afterWorkingDays: Int(
                try cell.member("after").map { cell throws(CatalogueDefect) in try cell.integer() } ?? 0))
        let joins = laterJoins("joins", cell, other) + unless(cell, other)
        join.joins = joins
        do throws(CatalogueDefect) {
            join.also = try cell.member("also").map { cell throws(CatalogueDefect) in try key(cell, own, other) }
            join.later = try cell.member("later").map { cell throws(CatalogueDefect) in
                try later(cell, own, other, joins)
            }
            if join.later != nil, let shift = cell.member("shift") {
                let days = try shift.integer()
                guard (-9999...9999).contains(days) else { throw shift.defect("at most 9999 days are expected") }
                join.later?.shift = days
            }
        } catch {
            defect = defect ?? error
        }
        join.alternatives = laterJoins("or", cell, own)
        return join
    }

    /// Reads joins that exclude a record if they match.
    mutating func unless(_ cell: Cell, _ own: PathResolver) -> [Indicator.Join] {
        var joins = laterJoins("unless", cell, own)
        for place in joins.indices { joins[place].exists = false }
        return joins
    }

    /// Reads joins whose defects do not refuse the edition.
    private mutating func laterJoins(_ member: StaticString, _ cell: Cell, _ own: PathResolver) -> [Indicator.Join] {
        var joins: [Indicator.Join] = []
        do throws(CatalogueDefect) {
            for join in try cell.elements(member) { joins.append(try self.join(join, own)) }
        } catch {
            defect = defect ?? error
        }
        return joins
    }

    /// Reads `[own day, other's day]`, or `[own day, kind, day]` for a day of the card that the first of `joins` finds.
    private func later(
        _ cell: Cell, _ own: PathResolver, _ other: PathResolver, _ joins: [Indicator.Join]
    ) throws(CatalogueDefect) -> Indicator.Join.Later {
        let parts = try cell.elements()
        guard parts.count == 3 else {
            guard parts.count == 2 else { throw cell.defect("two days are expected: own, other") }
            return Indicator.Join.Later(own: try own.field(parts[0]), other: try other.field(parts[1]))
        }
        let kind = try parts[1].text()
        guard let first = joins.first, first.kind == kind, first.exists, first.later == nil else {
            throw parts[1].defect("the first of `joins` finds no such card")
        }
        let beside = try resolver(kind, parts[1])
        return Indicator.Join.Later(own: try own.field(parts[0]), other: try beside.field(parts[2]), isBeside: true)
    }

    /// Reads `[own path, other's path]`, `["ref", other's path]`, `["named", own path]` or `["subject", own slot,
    /// other's slot]`.
    private func key(
        _ cell: Cell, _ own: PathResolver, _ other: PathResolver
    ) throws(CatalogueDefect) -> Indicator.Join.Key {
        let parts = try cell.elements()
        let head = try parts.first?.text()
        switch (head, parts.count) {
        case ("subject", 3):
            return .subject(
                own: UInt16(clamping: try parts[1].integer()), other: UInt16(clamping: try parts[2].integer()))
        case ("named", 2): return .named(own: try own.field(parts[1]))
        case ("ref", 2): return .reference(other: try other.field(parts[1]))
        case (_, 2): return .fields(own: try own.field(parts[0]), other: try other.field(parts[1]))
        default: throw cell.defect("a join is on two fields, on a reference, or on a subject")
        }
    }
}
