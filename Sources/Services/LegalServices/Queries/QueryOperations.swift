import CentreState
import Consensus
import Contract
import Law
package import NodeBase
import Records
import Replication
import Reports
import Storage
import StoreBase

/// Operations that count and list cards by their facts. Each commits an audit log entry before it responds, because
/// even a count of 1 can identify somebody.
package struct QueryOperations {
    private let records: RecordQueries
    private let cards: CentreCards
    private var store: CentreStore { records.store }

    package init(records: RecordQueries, cards: CentreCards) { (self.records, self.cards) = (records, cards) }

    package func add(to handlers: inout Handlers) {
        handlers[.runQuery] = { call throws(NodeError) in .value(try await count(call)) }
        handlers[.listQueryCards] = { call throws(NodeError) in .value(try await list(call)) }
    }

    private func plan(_ request: QueryRequest, _ call: ServiceCall) throws(NodeError) -> QueryPlan {
        try QueryPlan(
            request, in: records.law.catalogue, senders: Array(records.law.current.senders.senders.keys),
            today: SystemClock.today, caller: call.caller)
    }

    private func count(_ call: ServiceCall) async throws(NodeError) -> QueryAnswer {
        let (plan, language) = (try plan(call.request(), call), try call.language())
        return try await read(plan, call).answer(in: language)
    }

    private func list(_ call: ServiceCall) async throws(NodeError) -> QueryCardsAnswer {
        let request = try call.querySelection()
        let (after, limit, language) = (try call.after(), try call.limit(), try call.language())
        let (plan, figure) = try selection(request, call)
        try plan.requireListable(figure.plans.map(\.plan))
        let read = try await read(plan, listing: figure.plans.map(\.plan), call)
        if let refusal = read.refusal { throw refusal }
        let all = figure.cards(read.records)
        let rest = all.drop { $0 <= after }
        // No cursor is the address of a withheld card.
        let listable = try NodeError.translated(store.listable(rest, limit: limit + 1))
        let page = Array(listable.prefix(limit))
        var held: [Int64] = []
        for anchor in page {
            if let reach = plan.reach, try !NodeError.translated(store.holders(of: anchor)).territories.contains(reach)
            {
                continue
            }
            held.append(anchor)
        }
        let words = QueryWords(plan: plan, coverage: read.coverage, language: language)
        var answer = try read.list(of: records.lines(at: held), call) { numbers throws(NodeError) in
            try cards.clearValues(of: numbers, for: call.caller)
        }
        (answer.total, answer.next) = (UInt64(all.count), listable.count > limit ? page.last.map { String($0) } : nil)
        if request.indicator != nil { answer.title = figure.labels[language] }
        if held.count < page.count { answer.gaps.append(words.transferred) }
        if plan.reach != nil, figure.plans.contains(where: { $0.plan.territory != .territory }) {
            answer.gaps.append(words.registeredElsewhere)
        }
        if !rest.prefix(limit + 1).elementsEqual(listable) { answer.gaps.append(words.withheld) }
        return answer
    }

    /// Returns the plans that select the cards of a query, or those of a figure under the query's conditions.
    private func selection(_ request: QueryRequest, _ call: ServiceCall) throws(NodeError) -> (QueryPlan, FigureCards) {
        guard let indicator = request.indicator else {
            let plan = try plan(request, call)
            return (plan, FigureCards(labels: plan.fields.kind.labels, plans: [(plan.plans[0], false)]))
        }
        guard let text = request.period else { throw .needs("indicator", "period") }
        guard request.date == nil else { throw .excludes("date", "indicator") }
        let named = request.where.compactMap { QueryCondition($0)?.field }
        if named.contains(QueryArticles.part), !named.contains(QueryArticles.article) {
            throw .needs(QueryArticles.part, QueryArticles.article)
        }
        let period = try ReportPeriod(text, of: "period")
        let edition = records.law.catalogue.edition(on: period.lastDay)
        guard let form = edition.form(records.law.catalogue.formKey(typed: request.kind)), !form.indicators.isEmpty
        else {
            throw .unknown(request.kind, for: "kind", among: edition.forms.map(\.key))
        }
        let cut = (request.cut ?? "").prefix { $0 != "=" }
        let code = String((request.cut ?? "").dropFirst(cut.count + 1))
        let counting = try ReportOperations.counting(form, edition, period)
        guard var figure = FigureCards.of(indicator, cut: String(cut), code: code, in: counting) else {
            throw NodeError(
                .notFound, "Form \(form.key) has no such figure that is counted from cards. Nothing was shown.",
                remedy: "Take indicator, cut and code from `esep report run --format csv`.", field: "indicator")
        }
        var own = request
        (own.indicator, own.cut, own.period) = (nil, nil, nil)
        for (place, source) in figure.plans.map(\.plan).enumerated() {
            own.kind = source.kind
            let further = try plan(own, call)
            if further.fields.all.contains(where: { $0.name == cut }) {
                _ = try further.fields.field(String(cut), for: "cut")
            }
            // A territory means the office for which the figure counts a card. The reach also limits the card itself.
            let chosen = further.plans[0].test.mappingColumns {
                $0 == .territory ? source.territory : $0.derived(for: period.days, today: counting.today)
            }
            figure.plans[place].plan.test = .all([further.count(of: source.kind, source.test).test, chosen])
            figure.plans[place].plan.joins += further.plans[0].joins
        }
        own.period = text
        var described = try plan(own, call)
        described.countsRegistrations = false
        return (described, figure)
    }

    private func read(_ plan: QueryPlan, listing listed: [CountPlan] = [], _ call: ServiceCall) async throws(NodeError)
        -> QueryReading
    {
        let acts = records.acts
        let term = try await acts.leaderPosition().term
        try acts.requireLostActsRestored()
        let read = try await QueryReading.of(plan, listing: listed, records)
        let audit = try call.queryAudit()
        try await acts.journal(audit.action, [], at: read.position.index.number, terms: audit.terms, audit.caller)
        try acts.requireLeadership(in: term)
        return read
    }
}

extension ServiceCall {
    func querySelection() throws(NodeError) -> QueryRequest {
        let query: QueryRequest = try request()
        guard query == query.selection else {
            throw NodeError(
                .invalid, "A list of cards has no groups, measure, comparison or order. Nothing was shown.",
                remedy: "Select a row with conditions, such as --where month=2026-03.", field: "by")
        }
        return query
    }

    /// Returns the content of a query's audit log entry.
    package func queryAudit() throws(NodeError) -> (action: String, terms: String, caller: Caller) {
        let query: QueryRequest = try request()
        let terms = String(decoding: query.bytes, as: UTF8.self)
        guard operation == .runQuery else { return ("query.list", terms, caller) }
        var caller = caller
        // Auditors see the purpose of an entry, but not its terms.
        if !caller.purpose.isReason { caller.purpose = String(decoding: terms.utf8.prefix(240), as: UTF8.self) }
        return ("query.count", terms, caller)
    }
}
