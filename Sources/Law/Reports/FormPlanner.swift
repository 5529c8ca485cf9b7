import Law

/// Makes the plans for indicators, one for each source and cut.
struct FormPlanner {
    let edition: Edition
    /// The days of the period.
    let period: ClosedRange<Day>
    /// The day of the count. A term cannot have expired after it.
    let today: Day
    var plans: [CountPlan] = []
    var uses: [PlanUse] = []
    var heads: [IndicatorHead] = []

    init(edition: Edition, period: ReportPeriod, today: Day? = nil) {
        self.init(edition: edition, days: period.days, today: today)
    }

    init(edition: Edition, days: ClosedRange<Day>, today: Day? = nil) {
        self.edition = edition
        period = days
        // Later days give the same figures, so they also give equal plans.
        self.today = min(today ?? days.upperBound, days.upperBound)
    }

    /// Returns a binder that derives the fields of offences for the period.
    func binder(_ kind: String, indicator: String) throws(FormDefect) -> FactBinder {
        var binder = try FactBinder(edition: edition, kind: kind, indicator: indicator)
        binder.derivation = (period, today)
        return binder
    }

    mutating func add(_ indicator: Indicator) throws(FormDefect) {
        let position = heads.count
        heads.append(
            IndicatorHead(
                code: indicator.code, labels: indicator.labels, unit: indicator.unit, nature: .additive, scale: 0,
                cuts: []))
        for source in indicator.sources {
            if source.measure == .shareHandedIn {
                addDuties(source, at: position)
                continue
            }
            for kind in source.kind.map({ [$0] }) ?? kindsOfSenders {
                try add(source, binder: binder(kind, indicator: indicator.code), at: position)
            }
        }
        if heads[position].nature == .distinct, indicator.sources.contains(where: \.isSubtracted) {
            heads[position].nature = .movement
        }
    }

    private var kindsOfSenders: [String] {
        let others = edition.kindsOfOfficers
        return edition.kinds.map(\.code).filter { !others.contains($0) }
    }

    private mutating func add(_ source: Indicator.Source, binder: FactBinder, at position: Int) throws(FormDefect) {
        let queries = try plansWithoutCut(source, binder: binder, at: position)
        let sign: Int64 = source.isSubtracted ? -1 : 1
        addAll(queries, PlanUse(indicator: position, sign: sign), group: nil)
        for var cut in source.cuts {
            // An offence counts under one article, but a registration under each that it cites.
            if case .fact(let name, let path) = cut, source.readsOffenceState {
                cut = .fact(name: name, path: edition.countedPath(for: path, of: binder.kind))
            }
            guard let (head, group) = try self.head(of: cut, binder: binder) else { continue }
            if case .fact(let name, let path) = cut, path == source.handedInBy { heads[position].handedInBy = name }
            let place = place(of: head, at: position)
            var use = PlanUse(indicator: position, cut: place, sign: sign)
            if head.isKind { use.code = .text(binder.kind.code) }
            addAll(queries, use, group: group)
        }
    }

    /// Adds the plans for duties. Duties are no records: their only cuts are territory, sender and card kind.
    private mutating func addDuties(_ source: Indicator.Source, at position: Int) {
        setNature(.share, at: position)
        let whole = CountPlan(
            kind: CountPlan.duties, test: .always, accounted: days(of: source.span), joins: [], measure: .rows,
            groups: [])
        var part = whole
        part.test = CountPlan.handedIn
        let queries: [(plan: CountPlan, part: PlanUse.Part)] = [(whole, .whole), (part, .part)]
        addAll(queries, PlanUse(indicator: position, sign: 1), group: nil)
        for cut in source.cuts {
            guard let (head, group) = Self.commonHead(of: cut) else { continue }
            addAll(queries, PlanUse(indicator: position, cut: place(of: head, at: position), sign: 1), group: group)
        }
    }

    /// Returns the plans for the source's records without a cut.
    private mutating func plansWithoutCut(
        _ source: Indicator.Source, binder: FactBinder, at position: Int
    ) throws(FormDefect) -> [(plan: CountPlan, part: PlanUse.Part)] {
        var whole = try plan(source, binder: binder)
        switch source.measure {
        case .count:
            if let persons = source.persons {
                heads[position].nature = .distinct
                whole.measure = try measure(of: persons, binder: binder)
            }
            return [(whole, .whole)]
        case .sum(let path):
            let column = try binder.column(path)
            if case .decimal(let scale) = column.storage { heads[position].scale = scale }
            whole.measure = .sum(column)
            return [(whole, .whole)]
        case .mean(let path):
            setNature(.mean, at: position)
            let column = try binder.column(path)
            whole.test = whole.test.and(.present(column))
            var sum = whole
            sum.measure = .sum(column)
            return [(whole, .whole), (sum, .part)]
        case .distinctSubjects(let slot):
            heads[position].nature = .distinct
            whole.measure = .distinctSubjects(slot: slot)
            return [(whole, .whole)]
        case .distinctValues(let path):
            heads[position].nature = .distinct
            whole.measure = .distinctValues(try binder.column(path))
            return [(whole, .whole)]
        case .share(let condition, let join):
            setNature(.share, at: position)
            var part = whole
            part.test = part.test.and(try binder.test(condition))
            if let join { part.joins.append(try bound(join, binder: binder)) }
            return [(whole, .whole), (part, .part)]
        case .shareInTerm:
            setNature(.share, at: position)
            var part = whole
            part.test = part.test.and(.not(.isLate))
            return [(whole, .whole), (part, .part)]
        case .shareHandedIn:
            return []
        }
    }

    private func measure(
        of persons: Indicator.NamedPersons, binder: FactBinder
    ) throws(FormDefect) -> CountPlan.Measure {
        guard case .reference(let kinds)? = binder.kind.field(persons.reference.field)?.type, kinds.count == 1 else {
            throw .notCountable(
                indicator: binder.indicator, kind: binder.kind.code, reason: "`persons` must name one kind of card")
        }
        return .distinctNamed(by: try binder.column(persons.reference), kind: kinds[0], slot: persons.slot)
    }

    /// Sets the nature of a share or a mean. Both have two decimal digits.
    private mutating func setNature(_ nature: IndicatorHead.Nature, at position: Int) {
        heads[position].nature = nature
        heads[position].scale = 2
    }

    /// Returns the plan that counts the records of a source, without groups.
    func plan(_ source: Indicator.Source, binder: FactBinder) throws(FormDefect) -> CountPlan {
        var plan = CountPlan(
            kind: binder.kind.code, test: try binder.test(source.condition),
            accounted: days(of: source.span, plus: source.workingDays), joins: [], measure: .rows, groups: [])
        if let test = try dayTest(of: source.span, binder: binder) { plan.test = plan.test.and(test) }
        if let office = source.territory { plan.territory = try binder.column(office) }
        for join in source.joins { plan.joins.append(try bound(join, binder: binder)) }
        return plan
    }

    // MARK: Days

    /// Returns the accounting days of a span; nil for all days.
    private func days(of span: Indicator.Span) -> ClosedRange<Day>? {
        switch span {
        case .any, .field, .fieldBefore: nil
        case .period: period
        case .before: Day(.min)...period.lowerBound.adding(days: -1)
        case .through: Day(.min)...period.upperBound
        }
    }

    /// Returns the test for a span of a day field; nil for a span of accounting days.
    private func dayTest(of span: Indicator.Span, binder: FactBinder) throws(FormDefect) -> FactTest? {
        switch span {
        case .any, .period, .before, .through: return nil
        case .field(let number): return .within(try binder.column(FieldPath(field: number)), period)
        case .fieldBefore(let number):
            let first = FactTerm.constant(Int64(period.lowerBound.number))
            return .compare(.column(try binder.column(FieldPath(field: number))), .less, first)
        }
    }

    /// Returns the accounting days whose term of working days ended in a span. So a record whose term ends after the
    /// period counts in the next one. An empty range is represented by the first possible day.
    private func days(of span: Indicator.Span, plus workingDays: Int) -> ClosedRange<Day>? {
        let days = days(of: span)
        guard workingDays > 0 else { return days }
        let last = lastDay(plus: workingDays, endingBy: days?.upperBound ?? period.upperBound)
        guard let first = days?.lowerBound, first > Day(.min) else { return Day(.min)...last }
        let before = lastDay(plus: workingDays, endingBy: first.adding(days: -1))
        return before < last ? before.adding(days: 1)...last : Day(.min)...Day(.min)
    }

    /// Returns the last day after which a term of working days ends by the given day.
    private func lastDay(plus workingDays: Int, endingBy end: Day) -> Day {
        var day = end
        while edition.calendar.adding(workingDays: workingDays, to: day) > end { day = day.adding(days: -1) }
        return day
    }

    func bound(_ join: Indicator.Join, binder: FactBinder) throws(FormDefect) -> FactJoin {
        let other = try self.binder(join.kind, indicator: binder.indicator)
        var keys = [try key(join.key, binder, other)]
        if let also = join.also { keys.append(try key(also, binder, other)) }
        var test = try other.test(join.condition)
        if let own = try dayTest(of: join.span, binder: other) { test = test.and(own) }
        var joins: [FactJoin] = []
        for inner in join.joins { joins.append(try bound(inner, binder: other)) }
        var later: FactJoin.Later?
        if let days = join.later {
            later = FactJoin.Later(own: try binder.column(FieldPath(field: days.own)), shift: days.shift)
            if days.isBeside {
                let beside = try self.binder(join.joins[0].kind, indicator: binder.indicator)
                joins[0].later = FactJoin.Later(other: try beside.column(FieldPath(field: days.other)))
            } else {
                later?.other = try other.column(FieldPath(field: days.other))
            }
        }
        var alternatives: [FactJoin] = []
        for alternative in join.alternatives { alternatives.append(try bound(alternative, binder: binder)) }
        return FactJoin(
            kind: join.kind, test: test, accounted: days(of: join.span), keys: keys, later: later, exists: join.exists,
            joins: joins, alternatives: alternatives)
    }

    private func key(
        _ key: Indicator.Join.Key, _ own: FactBinder, _ other: FactBinder
    ) throws(FormDefect) -> FactJoin.Key {
        switch key {
        case .fields(let field, let joined):
            .columns(own: try own.column(FieldPath(field: field)), other: try other.column(FieldPath(field: joined)))
        case .reference(let joined): .reference(other: try other.column(FieldPath(field: joined)))
        case .named(let field): .columns(own: try own.column(FieldPath(field: field)), other: .cardName)
        case .subject(let slot, let joined): .subject(own: slot, other: joined)
        }
    }

    // MARK: Cuts

    /// Returns the head of a cut and the group of its rows, or nil for the territory, which every figure has.
    private func head(
        of cut: Indicator.Cut, binder: FactBinder
    ) throws(FormDefect) -> (head: IndicatorHead.Cut, group: CountPlan.Group?)? {
        switch cut {
        case .territory, .sender, .kind:
            guard let (head, group) = Self.commonHead(of: cut) else { return nil }
            // A plan for records counts only one kind, so it does not group by kind.
            return (head, cut == .kind ? nil : group)
        case .fact(let name, let path):
            let column = try binder.column(path)
            let isSet = column.storage == .textSet
            let field = edition.field(at: path, of: binder.kind)
            let isTrait = field.map { edition.trait(of: $0) == .personal || !edition.traitCodes(of: $0).isEmpty }
            let head = IndicatorHead.Cut(
                name: name, labels: field?.labels ?? Labels(en: name, kk: name, ru: name), codeList: field?.codeList,
                isSettlement: field?.type == .settlement, isFlag: field?.type == .flag, overlaps: isSet,
                isTrait: isTrait ?? false)
            return (head, isSet ? .elements(of: column) : .column(column))
        }
    }

    /// Returns the same for cuts that all kinds have; nil for the territory.
    private static func commonHead(of cut: Indicator.Cut) -> (head: IndicatorHead.Cut, group: CountPlan.Group)? {
        switch cut {
        case .territory, .fact:
            return nil
        case .sender:
            let labels = Labels(en: "Sender", kk: "Жіберуші", ru: "Отправитель")
            return (IndicatorHead.Cut(name: "sender", labels: labels), .sender)
        case .kind:
            let labels = Labels(en: "Card kind", kk: "Карточка түрі", ru: "Вид карточки")
            return (IndicatorHead.Cut(name: "form_code", labels: labels, isKind: true), .kind)
        }
    }

    /// Returns the position of a cut in the indicator's `cuts`, and adds the cut if it is new. Sources can share a cut.
    private mutating func place(of cut: IndicatorHead.Cut, at position: Int) -> Int {
        if let known = heads[position].cuts.firstIndex(where: { $0.name == cut.name }) {
            if cut.overlaps { heads[position].cuts[known].overlaps = true }
            if cut.isTrait { heads[position].cuts[known].isTrait = true }
            return known
        }
        heads[position].cuts.append(cut)
        return heads[position].cuts.count - 1
    }

    private mutating func addAll(
        _ queries: [(plan: CountPlan, part: PlanUse.Part)], _ use: PlanUse, group: CountPlan.Group?
    ) {
        let distinct = heads[use.indicator].nature == .distinct
        let groups = group.map { [$0] } ?? []
        for (plan, part) in queries {
            var plan = plan
            var use = use
            use.part = part
            use.feedsNation = !distinct
            plan.groups = [.territory] + groups
            plans.append(plan)
            uses.append(use)
            guard distinct else { continue }
            plan.groups = groups
            use.byTerritory = false
            use.feedsNation = true
            plans.append(plan)
            uses.append(use)
        }
    }
}

extension Indicator.Source {
    /// The longest term for another record, in working days; 0 if no join has a term.
    fileprivate var workingDays: Int {
        var terms = joins.map(\.afterWorkingDays)
        if case .share(_, let join?) = measure { terms.append(join.afterWorkingDays) }
        return terms.max() ?? 0
    }
}
