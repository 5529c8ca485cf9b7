import Contract
import Law
import NodeBase
import Reports

/// Validated query with its plans for the column engine.
struct QueryPlan {
    let request: QueryRequest
    private(set) var filter: QueryFilter
    let date: QueryField
    /// The period, followed by the compared one. Nil stands for all days.
    private(set) var periods: [ClosedRange<Day>?] = []
    private(set) var groups: [QueryField] = []
    private(set) var summed: QueryField?
    /// Plan of each period, with the groups.
    private(set) var plans: [CountPlan] = []
    /// Plans that must count at least one card, or else the request has an unknown value.
    private(set) var probes: [(plan: CountPlan, error: NodeError)] = []
    /// The only territory whose cards the caller may see.
    let reach: String?

    var fields: QueryFields { filter.fields }
    private var reachTest: FactTest { reach.map { .isOneOf(.territory, [.text($0)]) } ?? .always }

    init(
        _ request: QueryRequest, in catalogue: Catalogue, senders: [String], today: Day, caller: Caller, isList: Bool
    ) throws(NodeError) {
        try Self.check(request)
        func filter(of kind: String, date: String? = nil) throws(NodeError) -> QueryFilter {
            let fields = try QueryFields(
                kind, date: date, in: catalogue, on: today, seesPersons: caller.seesPersons, isList: isList)
            return QueryFilter(fields, senders: senders)
        }
        self.request = request
        self.filter = try filter(of: request.kind, date: request.date)
        reach = try caller.territory(asking: nil)
        date = try self.filter.fields.field(request.date ?? QueryField.accounted.name, for: "date") {
            $0.isDate && FactBucket(rawValue: $0.name) == nil
        }
        periods = [try request.period.map { text throws(NodeError) in try QueryFilter.days(text, for: "period") }]
        if let text = request.compare { periods.append(try QueryFilter.days(text, for: "compare")) }
        let joins = try bind(
            linked: (request.with + request.without).map { kind throws(NodeError) in try filter(of: kind) })
        for code in self.filter.required(in: QueryField.territory.name) { _ = try caller.territory(asking: code) }
        try bindGroups()
        let measure = try measure(isNameless: catalogue.kindsWithoutPersonsInFeed.contains(fields.kind.code))
        for days in periods {
            let within = try days.map { days throws(NodeError) in try self.filter.within(days.numbers, date) }
            var plan = count(of: fields.kind.code, .all(self.filter.tests + [within ?? .always]))
            (plan.joins, plan.measure, plan.groups) = (joins, measure, groups.map(\.group))
            plan.rowsMost = QueryRequest.cellsMost
            plans.append(plan)
        }
    }

    func count(of kind: String, _ test: FactTest) -> CountPlan {
        CountPlan(kind: kind, test: .all([reachTest, test]), accounted: nil, joins: [], measure: .rows, groups: [])
    }

    func includes(territory code: String) -> Bool {
        reach ?? code == code && filter.admits(code, in: QueryField.territory.name)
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
        if request.cut != nil { throw .needs("cut", "indicator") }
        if request.indicator != nil { throw .needs("indicator", "--list") }
        if request.persons, request.sum != nil { throw .excludes("persons", "sum") }
    }

    /// Binds the conditions, and returns the joins. A condition such as `CR-2.minor=true` applies to the linked card.
    private mutating func bind(linked: [QueryFilter]) throws(NodeError) -> [FactJoin] {
        var linked = linked
        for text in request.where {
            guard var condition = QueryCondition(text) else {
                throw NodeError(
                    .invalid, "\(text) is not a condition. Nothing was counted.",
                    remedy: "Write a field, a sign and a value, such as severity=GRAVE.", field: "where")
            }
            if let place = linked.firstIndex(where: { condition.field.hasPrefix($0.fields.kind.code + ".") }) {
                condition.field.removeFirst(linked[place].fields.kind.code.count + 1)
                try linked[place].add(condition)
            } else {
                try filter.add(condition)
            }
        }
        probes = ([filter] + linked).flatMap { filter in
            filter.unlisted.map { (count(of: filter.fields.kind.code, $0.test), $0.error) }
        }
        var joins: [FactJoin] = []
        for (place, other) in linked.enumerated() {
            joins += try fields.joins(
                to: other.fields, test: .all([reachTest] + other.tests), exists: place < request.with.count)
        }
        return joins
    }

    private mutating func bindGroups() throws(NodeError) {
        for name in request.by {
            let field = try fields.field(name, for: "by")
            // Facts do not say which members of a list belong together, such as an article and its part.
            let same = groups.first {
                $0.column == field.column || (field.isSet && $0.column.path.field == field.column.path.field)
            }
            if let same { throw .excludes(name, same.name) }
            groups.append(field)
        }
        let used = request.by + request.where.compactMap { QueryCondition($0)?.field }
        if request.rate, let place = fields.all.first(where: { $0.type == .settlement && used.contains($0.name) }) {
            throw .excludes("rate", place.name)
        }
    }

    private mutating func measure(isNameless: Bool) throws(NodeError) -> CountPlan.Measure {
        if let name = request.sum {
            let field = try fields.field(name, for: "sum", fitting: \.isSummable)
            summed = field
            return .sum(field.column)
        }
        guard request.persons else { return .rows }
        guard fields.seesPersons || !isNameless else { throw .revealsPerson("persons", field: "persons") }
        let slots = fields.kind.fields.compactMap { if case .person(let slot) = $0.placement { slot } else { nil } }
        guard let slot = slots.min() else {
            throw NodeError(
                .invalid, "\(fields.kind.code) has no person of its own to count. Nothing was counted.",
                remedy: "Choose another card kind.", field: "persons")
        }
        return .distinctSubjects(slot: slot)
    }
}

extension NodeError {
    static func needs(_ member: String, _ other: String) -> NodeError {
        NodeError(.invalid, "Here \(member) also requires \(other). Nothing was counted.", field: member)
    }

    static func excludes(_ member: String, _ other: String) -> NodeError {
        NodeError(
            .invalid, "\(member) cannot be combined with \(other). Nothing was counted.",
            remedy: "Remove one of the two.", field: member)
    }
}
