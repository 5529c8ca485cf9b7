import Contract
import Law
import NodeBase
import Reports

/// Validated query with its plans for the column engine.
struct QueryPlan {
    /// Count that decides whether the request is valid.
    struct Probe {
        var plan: CountPlan
        var needsCards: Bool
        var error: NodeError
    }

    let request: QueryRequest
    let filter: QueryFilter
    let date: QueryField
    /// The period, followed by the compared one. Nil stands for all days.
    let periods: [ClosedRange<Day>?]
    let days: QueryDays
    let groups: [QueryField]
    let articles: QueryArticles?
    let states: QueryStates
    /// Derived fields of the counted kind in conditions and groups.
    let derived: [QueryField]
    /// True if a condition tests the state of a linked offence.
    let linksByState: Bool
    /// True if the result has removed offences, and does not tell them apart.
    var countsRegistrations: Bool
    private(set) var links: [QueryLink] = []
    private(set) var summed: QueryField?
    /// Plan of each period, with the groups.
    private(set) var plans: [CountPlan] = []
    private(set) var probes: [Probe] = []
    /// The only territory whose cards the caller may see.
    let reach: String?
    /// Rule for the figures; nil unless they leave the body.
    private(set) var publicRule: PublicRule?

    var fields: QueryFields { filter.fields }
    private var reachTest: FactTest { reach.map { .isOneOf(.territory, [.text($0)]) } ?? .always }

    /// - Parameters:
    ///   - caller: nil for the enclosure of a letter, which can use the fields of an analyst.
    ///   - office: territory of the node that counts; nil at the centre.
    init(
        _ request: QueryRequest, in catalogue: Catalogue, senders: [String], today: Day, caller: Caller?,
        office: String? = nil
    )
        throws(NodeError)
    {
        if request.local { try Self.check(request, at: office) }
        try Self.check(request)
        var filters: [QueryFilter] = []
        for kind in [request.kind] + request.with + request.without {
            let fields = try QueryFields(
                kind, date: filters.isEmpty ? request.date : nil, in: catalogue, on: today,
                seesPersons: caller?.seesPersons == true)
            filters.append(QueryFilter(fields, senders: senders))
        }
        try Self.bind(request.where, to: &filters)
        (self.request, filter, reach) = (request, filters[0], try caller?.territory(asking: office))
        for code in filter.required(in: QueryField.territory.name) { _ = try caller?.territory(asking: code) }
        let name = QueryField.territory.name
        if let office,
            !filters[0].admits(office, in: name) || filters[0].required(in: name).contains(where: { $0 != office })
        {
            throw .needsCentre(name)
        }
        date = try filter.fields.field(request.date ?? QueryField.accounted.name, for: "date") {
            $0.isDate && FactBucket(rawValue: $0.name) == nil
        }
        var periods = [try request.period.map { text throws(NodeError) in try QueryFilter.days(text, for: "period") }]
        if let text = request.compare { periods.append(try QueryFilter.days(text, for: "compare")) }
        self.periods = periods
        groups = try Self.groups(of: request, filter.fields)
        days = try QueryDays(periods: periods, of: date, filter, groups: groups)
        articles = try QueryArticles(filter, groups: request.by)
        states = QueryStates(periods: periods, of: date, end: filter.lastAccountingDay, today: today)
        let derived = filter.derived + groups.filter { $0.column.offence != nil }
        if request.local, let field = derived.first { throw .needsCentre(field.name) }
        self.derived = derived
        linksByState = filters.dropFirst().flatMap(\.derived).contains(where: \.column.followsDecisions)
        let telling: [OffenceFact?] = [.state, .removal, .outcome]
        countsRegistrations =
            filter.fields.edition.offences(of: filter.fields.kind) != nil
            && !derived.contains { telling.contains($0.column.offence?.fact) }
        let nameless = fields.seesPersons ? [] : catalogue.kindsWithoutPersonsInFeed
        let tests = self.tests(of: filter, articles)
        let joins = try link(to: filters.dropFirst(), nameless: nameless)
        let measure = try measure(isNameless: nameless.contains(fields.kind.code))
        for (period, days) in periods.enumerated() {
            let within = try days.map { days throws(NodeError) in try filter.within(days.numbers, date) }
            var plan = count(of: fields.kind.code, .all(tests + [within ?? .always]))
            (plan.joins, plan.measure, plan.groups) = (joins, measure, groups.map(\.group))
            if let articles { plan.groups = try articles.paired(plan.groups) }
            plan.rowsMost = QueryRequest.cellsMost
            plans.append(states.applied(to: plan, in: period))
        }
        if caller == nil { publicRule = summed != nil ? .sum : canIdentify ? .rounded : .exact }
    }

    private var canIdentify: Bool {
        fields.kind.personSlot != nil || !PersonTraits(in: fields.edition).names(in: plans[0]).isEmpty
            || Self.settlement(in: request, fields) != nil
    }

    /// Refuses a list whose conditions would describe the persons on its cards to a role that sees none.
    func requireListable(_ listed: [CountPlan]) throws(NodeError) {
        guard !fields.seesPersons else { return }
        let traits = listed.flatMap { PersonTraits(in: fields.edition).names(in: $0) }
        if let name = traits.first ?? (request.link == "person" ? "link" : nil) {
            throw .revealsPerson(name, field: "where")
        }
    }

    /// The counted kind, followed by those that links and derived fields read.
    var kinds: [String] {
        var kinds = [fields.kind.code] + links.map(\.kind.code)
        if linksByState || derived.contains(where: \.column.followsDecisions),
            let decisions = fields.edition.offences?.decisions.kind, !kinds.contains(decisions)
        {
            kinds.append(decisions)
        }
        return kinds
    }

    func count(of kind: String, _ test: FactTest) -> CountPlan {
        CountPlan(kind: kind, test: .all([reachTest, test]), accounted: nil, joins: [], measure: .rows, groups: [])
    }

    func includes(territory code: String) -> Bool {
        reach ?? code == code && filter.admits(code, in: QueryField.territory.name)
    }

    /// Returns true if the conditions on the place of the event, and on the office of an offence, admit a region.
    func includes(region code: String) -> Bool {
        filter.admits(code, in: fields.kind.field(role: .region)?.path ?? "") && filter.settled?.contains(code) != false
            && derived.allSatisfy { !$0.isOffice || filter.admits(code, in: $0.name) }
    }

    private static func check(_ request: QueryRequest, at office: String?) throws(NodeError) {
        guard office != nil else {
            throw NodeError(
                .wrongRole, "Only a territory's node counts local cards. Nothing was counted.",
                remedy: "At the centre, select a territory with a condition instead.", field: "local")
        }
        if let member = request.nationalMember { throw .needsCentre(member) }
    }

    private static func check(_ request: QueryRequest) throws(NodeError) {
        let sizes = [
            ("where", request.where.count, QueryRequest.conditionsMost),
            ("by", request.by.count, QueryRequest.groupsMost), ("with", request.with.count, 4),
            ("without", request.without.count, 4),
            ("where", request.where.joined(separator: ",").split(separator: ",").count, 256),
        ]
        for (member, count, most) in sizes where count > most {
            throw NodeError(
                .invalid, "\(member) takes at most \(most) values. Nothing was counted.",
                remedy: "Divide the query.", field: member)
        }
        if let sort = request.sort, !QueryRequest.orders.contains(sort) {
            throw .unknown(sort, for: "sort", among: QueryRequest.orders)
        }
        if request.compare != nil, request.period == nil { throw .needs("compare", "period") }
        if request.sort == "rate", !request.rate { throw .needs("sort", "rate") }
        if ["change", "percent"].contains(request.sort), request.compare == nil { throw .needs("sort", "compare") }
        if request.top != nil, request.by.isEmpty { throw .needs("top", "by") }
        if request.share, request.by.isEmpty { throw .needs("share", "by") }
        if let link = request.link {
            guard QueryRequest.links.contains(link) else {
                throw .unknown(link, for: "link", among: QueryRequest.links)
            }
            if request.with.isEmpty, request.without.isEmpty { throw .needs("link", "with") }
        }
        if request.cut != nil { throw .needs("cut", "indicator") }
        if request.indicator != nil { throw .needs("indicator", "--list") }
        if request.persons, request.sum != nil { throw .excludes("persons", "sum") }
    }

    /// A condition such as `CR-2.minor=true` applies to the linked card, and any other to the first filter.
    private static func bind(_ conditions: [String], to filters: inout [QueryFilter]) throws(NodeError) {
        for text in conditions {
            guard var condition = QueryCondition(text) else {
                throw NodeError(
                    .invalid, "\(text) is not a condition. Nothing was counted.",
                    remedy: "Write a field, a sign and a value, such as severity=GRAVE.", field: "where")
            }
            let place = filters.firstIndex { condition.field.hasPrefix($0.fields.kind.code + ".") }
            let prefix = String(condition.field.prefix { $0 != "." })
            if place == nil, filters[0].fields.edition.kind(prefix) != nil {
                throw .needs(condition.field, "--with " + prefix)
            }
            if let place { condition.field.removeFirst(filters[place].fields.kind.code.count + 1) }
            try filters[place ?? 0].add(condition)
        }
    }

    /// Returns the tests of a filter, and adds its probes.
    private mutating func tests(of filter: QueryFilter, _ articles: QueryArticles?) -> [FactTest] {
        let kind = filter.fields.kind.code
        for value in filter.unlisted {
            probes.append(Probe(plan: count(of: kind, value.test), needsCards: true, error: value.error))
        }
        guard let articles else { return filter.tests }
        probes.append(
            Probe(plan: count(of: kind, articles.unpairedCards), needsCards: false, error: QueryArticles.unpaired))
        return articles.paired(filter.tests)
    }

    /// - Parameter nameless: kinds whose persons the caller may not follow.
    private mutating func link(to linked: ArraySlice<QueryFilter>, nameless: Set<String>) throws(NodeError)
        -> [FactJoin]
    {
        var joins: [FactJoin] = []
        for (place, other) in linked.enumerated() {
            let (code, exists) = (other.fields.kind.code, place < request.with.count)
            if let same = links.first(where: { $0.kind.code == code }) {
                guard same.exists == exists else { throw .excludes("without " + code, "with " + code) }
                continue
            }
            let link = try QueryLink(
                from: fields.kind, to: other.fields.kind, exists: exists, choice: request.link, reach: reachTest,
                fields.edition)
            if link.personKey != nil, !nameless.isDisjoint(with: [code, fields.kind.code]) {
                throw .revealsPerson(code, field: "link")
            }
            links.append(link)
            let tests = tests(of: other, try QueryArticles(other, groups: []))
            joins += link.joins(testing: .all([reachTest] + tests))
        }
        return joins
    }

    private static func groups(of request: QueryRequest, _ fields: QueryFields) throws(NodeError) -> [QueryField] {
        var groups: [QueryField] = []
        for name in request.by {
            let field = try fields.field(name, for: "by")
            if let same = groups.first(where: { $0.column == field.column }) { throw .excludes(name, same.name) }
            groups.append(field)
        }
        if request.rate, let place = settlement(in: request, fields) { throw .excludes("rate", place.name) }
        return groups
    }

    private static func settlement(in request: QueryRequest, _ fields: QueryFields) -> QueryField? {
        let used = request.by + request.where.compactMap { QueryCondition($0)?.field }
        return fields.all.first { $0.type == .settlement && used.contains($0.name) }
    }

    private mutating func measure(isNameless: Bool) throws(NodeError) -> CountPlan.Measure {
        if let name = request.sum {
            let field = try fields.field(name, for: "sum", fitting: \.isSummable)
            summed = field
            return .sum(field.column)
        }
        guard request.persons else { return .rows }
        guard !isNameless else { throw .revealsPerson("persons", field: "persons") }
        guard let slot = fields.kind.personSlot else {
            throw NodeError(
                .invalid, "\(fields.kind.code) has no person of its own to count. Nothing was counted.",
                remedy: "Choose another card kind.", field: "persons")
        }
        return .distinctSubjects(slot: slot)
    }
}

extension NodeError {
    fileprivate static func needsCentre(_ member: String) -> NodeError {
        NodeError(
            .invalid,
            "\(member) needs the centre, which alone has all territories, persons and links. Nothing was counted.",
            remedy: "Remove it, or run the query without local when the centre is reachable.", field: member)
    }

    static func needs(_ member: String, _ other: String) -> NodeError {
        NodeError(.invalid, "Here \(member) also requires \(other). Nothing was counted.", field: member)
    }

    static func excludes(_ member: String, _ other: String) -> NodeError {
        NodeError(
            .invalid, "\(member) cannot be combined with \(other). Nothing was counted.",
            remedy: "Remove one of the two.", field: member)
    }
}
