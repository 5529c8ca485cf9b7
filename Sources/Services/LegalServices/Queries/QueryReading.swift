import CentreState
import Consensus
import Contract
import Law
import NodeBase
import Records
import Replication
import Reports
import Storage
import StoreBase

/// Counts or records of a query from one snapshot of the centre or from a territory, with their coverage.
struct QueryReading {
    let plan: QueryPlan
    let position: CountPosition
    /// Anchors of each listed plan.
    let records: [[Int64]]
    private(set) var coverage: QueryCoverage
    private let gaps: QueryGaps
    var hasUnread = false
    /// Reason why the cards show the request to be invalid.
    let refusal: NodeError?
    private var counts: [QueryCounts] = []

    /// - Parameter listed: plans whose records are wanted; empty for a count.
    static func of(_ plan: QueryPlan, listing listed: [CountPlan] = [], _ centre: RecordQueries) async throws(NodeError)
        -> Self
    {
        try await withTaskExecutorPreference(ReportOperations.counts) { () throws(NodeError) in
            try await Self(plan, listing: listed, centre)
        }
    }

    private init(_ plan: QueryPlan, listing listed: [CountPlan], _ centre: RecordQueries) async throws(NodeError) {
        let store = centre.store
        let wasDeriving = try NodeError.translated(store.isRecomputing())
        let refused = try centre.acts.refusedTerritories().filter(plan.includes(territory:))
        let closing = try NodeError.translated(store.closingTerritories()).filter(plan.includes(territory:))
        let counted = listed.isEmpty ? plan.plans.flatMap(QueryCounts.plans) : []
        let found = try NodeError.translated(store.query(counting: counted + plan.probes.map(\.plan), listing: listed))
        let inputs = PlanInputs(of: plan.plans, on: Day(.min)...Day(.max), in: plan.fields.edition)
        let held = try store.held(of: inputs.kinds.union(plan.kinds), in: centre.law.catalogue)
        try self.init(plan, rows: found.rows, records: found.records, held: held, at: found.position, store)
        hasUnread = try NodeError.translated(store.unread.count()) > 0
        (coverage.contacts, coverage.refused, coverage.closing) = (centre.acts.contacts, refused, closing)
        if centre.law.current.senders.list.contains(where: { !$0.duties.isEmpty }) { try findSilentSenders(store) }
        try countTerritories(by: store.rows)
        coverage.isDeriving = wasDeriving ? true : try NodeError.translated(store.isRecomputing())
    }

    /// - Parameter rows: answers to `QueryCounts.plans` of each period unless records are listed, then to the probes.
    init(
        _ plan: QueryPlan, rows: [[CountRow]], records: [[Int64]], held: [HeldCount], at position: CountPosition,
        _ store: some PlanCounter
    )
        throws(NodeError)
    {
        (self.plan, self.position, self.records) = (plan, position, records)
        gaps = try QueryGaps(plan, held: held, on: position.day, store)
        var rest = rows[...]
        for plans in records.isEmpty ? plan.plans.map(QueryCounts.plans) : [] {
            counts.append(QueryCounts(Array(rest.prefix(plans.count)), plan.articles))
            rest.removeFirst(plans.count)
        }
        refusal = zip(plan.probes, rest).first { $0.needsCards != ($1.first?.value ?? 0 > 0) }?.0.error
        let kinds = plan.kinds
        let first = plan.days.covered.map { $0.firstDay ?? Day(.min) }.min()
        let stated = try KindCoverage(of: Set(kinds), since: first, held: held, at: position, store)
        let (starts, edition) = (stated[kinds[0]].firstDays, plan.fields.edition)
        let territories = Set(edition.regions.map(\.code) + starts.keys).filter(plan.includes(territory:)).sorted()
        let ofRegion = territories.filter(plan.includes(region:))
        coverage = QueryCoverage(
            territories: ofRegion.isEmpty ? territories : ofRegion, frontiers: position.frontiers, edition: edition,
            today: SystemClock.today, kinds: kinds, stated: stated, starts: starts)
        if starts.contains(where: { $0.value > first ?? .last && stated[kinds[0]].isInferred($0.key) }) {
            try inferStarts(store)
        }
        let lacking = plan.days.others.flatMap(coverage.uncovered)
        coverage.lackingOtherDays = Set(lacking)
    }

    private mutating func findSilentSenders(_ store: CentreStore) throws(NodeError) {
        var silent: Set<SilentSender> = []
        for days in plan.days.covered {
            guard let first = days.firstDay, first <= coverage.today else { continue }
            let last = ReportPeriod(holding: min(days.lastDay ?? .last, coverage.today), length: .month)
            var plans = SilentSender.plans(for: last)
            for place in plans.indices { plans[place].accounted = first...last.lastDay }
            let answers = try NodeError.translated(store.count(plans)).answers
            silent.formUnion(SilentSender.list(answers, owing: Set(coverage.kinds)))
        }
        let included = silent.filter {
            plan.includes(territory: $0.territory) && plan.filter.admits($0.code, in: "sender")
        }
        coverage.silent = Array(included)
    }

    private mutating func inferStarts(_ store: some PlanCounter) throws(NodeError) {
        var months = plan.count(of: plan.fields.kind.code, .always)
        months.groups = [.territory, .buckets(of: plan.days.column, .month)]
        for row in try store.rows(of: [months])[0] {
            guard case .text(let code) = row.groups[0], case .integer(let day) = row.groups[1] else { continue }
            coverage.starts[code] = min(coverage.starts[code] ?? .last, Day(Int32(clamping: day)))
        }
    }

    /// Rates, changes and charts must know which territories have cards despite a gap.
    mutating func countTerritories(by count: ([CountPlan]) throws(NodeError) -> [[CountRow]]) throws(NodeError) {
        let plans = plan.plansByTerritory
        guard !counts.isEmpty, !plans.isEmpty else { return }
        let hasGaps = plan.days.covered.contains { days in
            guard let first = days.firstDay else { return true }
            let lacking = coverage.lacking(in: days).union(
                coverage.lacking(in: RangeSet(first..<first.adding(days: 1))))
            return !lacking.isDisjoint(with: coverage.starts.keys)
        }
        guard hasGaps else { return }
        for (period, rows) in try count(plans).enumerated() {
            counts[period].addTerritories(rows)
        }
    }

    /// Returns a page of a list with its title and remarks.
    ///
    /// - Parameter about: returns the values that describe records, by their numbers.
    func list(
        of lines: [RecordListAnswer.Line], _ call: ServiceCall, about: ([String]) throws(NodeError) -> [JSONValue]
    ) throws(NodeError) -> QueryCardsAnswer {
        let words = QueryWords(plan: plan, coverage: coverage, language: try call.language())
        var answer = QueryCardsAnswer()
        answer.records = lines
        for place in lines.indices where !call.caller.seesPersons { answer.records[place].caseNumber = nil }
        if call.query["about"] == "true" {
            let values = try about(lines.map { $0.number ?? $0.provisional })
            for (place, about) in values.enumerated() { answer.records[place].about = about }
        }
        (answer.title, answer.missing, answer.notes) = (words.title, words.missing, words.notes)
        (answer.gaps, answer.local) = (
            words.gaps(hasUnread: hasUnread) + gaps.sentences(in: words.language), plan.request.local
        )
        return answer
    }

    func answer(in language: Language) throws(NodeError) -> QueryAnswer {
        if let refusal { throw refusal }
        var table = QueryTable(plan, coverage, counts, gaps)
        let rows = try table.rows()
        let words = QueryWords(plan: plan, coverage: coverage, language: language)
        var answer = QueryAnswer()
        (answer.total, answer.local) = (table.total(), plan.request.local)
        answer.rows = rows.prefix(Int(clamping: plan.request.top ?? .max)).map { row in
            var row = row
            row.labels = zip(plan.groups, row.codes).map { $0.label(of: $1, in: plan.fields.edition, language) }
            return row
        }
        answer.groups = plan.groups.map { .init(name: $0.name, label: $0.labels[language]) }
        answer.omitted = UInt64(rows.count - answer.rows.count)
        (answer.position, answer.moment) = (position.index.number, position.milliseconds.map(Moments.text) ?? "")
        (answer.title, answer.figures, answer.missing, answer.notes) = (
            words.title, words.figures, words.missing, words.notes
        )
        answer.gaps = words.gaps(omitted: Int(answer.omitted), hasUnread: hasUnread) + gaps.sentences(in: language)
        (answer.missingCards, answer.heldCards) = (gaps.missingCards, gaps.held)
        answer.gaps += words.gaps(unstated: counts.map(\.total.unstated), incomparable: table.incomparable)
        return answer
    }
}

extension QueryPlan {
    /// Plans that `QueryReading.countTerritories` can need. Only rates and comparisons over time have any.
    var plansByTerritory: [CountPlan] {
        let time = groups.filter { $0.column == days.column }
        guard request.rate || plans.count > 1 || !time.isEmpty else { return [] }
        return plans.map {
            CountPlan(
                kind: $0.kind, test: $0.test, accounted: nil, joins: $0.joins, measure: .rows,
                groups: [.territory] + time.map(\.group))
        }
    }
}
