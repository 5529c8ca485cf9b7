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
            today: SystemClock.today, caller: call.caller, isList: call.operation == .listQueryCards)
    }

    private func count(_ call: ServiceCall) async throws(NodeError) -> QueryAnswer {
        let (plan, language) = (try plan(call.request(), call), try call.language())
        var totals = plan.plans
        for place in totals.indices { totals[place].groups = [] }
        let read = try await read(plan, counting: totals + plan.plans, call)
        var table = QueryTable(plan, read.coverage)
        let rows = plan.groups.isEmpty ? [] : try table.rows(Array(read.rows.dropFirst(totals.count)))
        let words = QueryWords(plan: plan, coverage: read.coverage, language: language)
        var answer = QueryAnswer()
        answer.total = table.row([], read.rows.prefix(totals.count).map { $0.first?.value ?? 0 })
        answer.rows = rows.prefix(Int(clamping: plan.request.top ?? .max)).map { row in
            var row = row
            row.labels = zip(plan.groups, row.codes).map { $0.label(of: $1, in: plan.fields.edition, language) }
            return row
        }
        answer.groups = plan.groups.map { .init(name: $0.name, label: $0.labels[language]) }
        answer.omitted = UInt64(rows.count - answer.rows.count)
        (answer.position, answer.moment) = (
            read.position.index.number, read.position.milliseconds.map(Moments.text) ?? ""
        )
        (answer.title, answer.figures, answer.missing) = (words.title, words.figures, words.missing)
        (answer.gaps, answer.notes) = (words.gaps(omitted: Int(answer.omitted), hasUnread: read.hasUnread), words.notes)
        return answer
    }

    private func list(_ call: ServiceCall) async throws(NodeError) -> QueryCardsAnswer {
        let request: QueryRequest = try call.request()
        guard request == request.selection else {
            throw NodeError(
                .invalid, "A list of cards has no groups, measure, comparison or order. Nothing was shown.",
                remedy: "Select a row with conditions, such as --where month=2026-03.", field: "by")
        }
        let (after, limit, language) = (try call.after(), try call.limit(), try call.language())
        let (plan, figure) = try selection(request, call)
        let read = try await read(plan, listing: figure.plans.map(\.plan), call)
        let all = figure.cards(read.records)
        let rest = all.drop { $0 <= after }
        let page = Array(rest.prefix(limit))
        var held: [Int64] = []
        for anchor in page {
            if let reach = plan.reach, try !NodeError.translated(store.holders(of: anchor)).territories.contains(reach)
            {
                continue
            }
            held.append(anchor)
        }
        let words = QueryWords(plan: plan, coverage: read.coverage, language: language)
        var answer = QueryCardsAnswer()
        answer.records = try records.lines(at: held)
        for place in answer.records.indices where !call.caller.seesPersons { answer.records[place].caseNumber = nil }
        if call.query["about"] == "true" {
            let values = try cards.clearValues(of: answer.records.map { $0.number ?? $0.provisional }, for: call.caller)
            for (place, about) in values.enumerated() { answer.records[place].about = about }
        }
        (answer.total, answer.next) = (UInt64(all.count), rest.count > limit ? page.last.map { String($0) } : nil)
        answer.title = request.indicator == nil ? words.title : figure.labels[language]
        (answer.missing, answer.notes) = (words.missing, words.notes)
        answer.gaps = words.gaps(hasUnread: read.hasUnread) + (held.count < page.count ? [words.transferred] : [])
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
        let period = try ReportPeriod(text, of: "period")
        let edition = records.law.catalogue.edition(on: period.lastDay)
        guard let form = edition.form(request.kind), !form.indicators.isEmpty else {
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
            figure.plans[place].plan.test = .all([source.test, further.plans[0].test])
            figure.plans[place].plan.joins += further.plans[0].joins
        }
        own.period = text
        return (try plan(own, call), figure)
    }

    // MARK: Reading

    private struct Reading {
        var position: CountPosition
        var rows: [[CountRow]]
        var records: [[Int64]]
        var coverage: QueryCoverage
        var hasUnread: Bool
    }

    private func read(
        _ plan: QueryPlan, counting counted: [CountPlan] = [], listing listed: [CountPlan] = [], _ call: ServiceCall
    ) async throws(NodeError) -> Reading {
        let acts = records.acts
        let term = try await acts.leaderPosition().term
        try acts.requireLostActs()
        var read = try await withTaskExecutorPreference(ReportOperations.counts) { () throws(NodeError) in
            try await snapshot(plan, counting: counted + plan.probes.map(\.plan), listing: listed)
        }
        let request: QueryRequest = try call.request()
        let terms = String(decoding: request.bytes, as: UTF8.self)
        var caller = call.caller
        // Auditors see the purpose of an entry, but not its terms.
        if listed.isEmpty, !caller.purpose.isReason {
            caller.purpose = String(decoding: terms.utf8.prefix(240), as: UTF8.self)
        }
        try await acts.journal(
            listed.isEmpty ? "query.count" : "query.list", [], at: read.position.index.number,
            terms: terms, caller)
        try acts.requireLead(in: term)
        for (probe, rows) in zip(plan.probes, read.rows.dropFirst(counted.count)) where rows.first?.value ?? 0 == 0 {
            throw probe.error
        }
        read.rows.removeLast(plan.probes.count)
        return read
    }

    private func snapshot(
        _ plan: QueryPlan, counting counted: [CountPlan], listing listed: [CountPlan]
    ) async throws(NodeError) -> Reading {
        let refused = try records.acts.refusedTerritories().filter(plan.includes)
        let (position, rows, anchors) = try NodeError.translated(store.query(counting: counted, listing: listed))
        let stated = StatedCoverage(at: position)
        let starts = stated.firstDays
        let edition = plan.fields.edition
        var coverage = QueryCoverage(
            territories: Set(edition.regions.map(\.code) + starts.keys).filter(plan.includes).sorted(),
            frontiers: position.frontiers, contacts: records.acts.contacts, edition: edition,
            today: SystemClock.today, stated: stated, starts: starts, refused: refused)
        let isByTime = plan.groups.contains { $0.column == plan.date.column }
        let ends = plan.periods.map { isByTime ? $0?.lowerBound ?? Day(.min) : $0?.upperBound ?? .last }
        let later = starts.filter { plan.includes(territory: $0.key) && $0.value > ends.min() ?? .last }.keys
        // A rate needs the population of every territory that has cards, even outside its coverage.
        if later.contains(where: { plan.request.rate || stated.isInferred($0) }) {
            var months = plan.count(of: plan.fields.kind.code, .always)
            months.groups = [.territory, .buckets(of: plan.date.column, .month, isMoment: plan.date.type == .time)]
            for row in try NodeError.translated(store.query(counting: [months])).rows[0] {
                guard case .text(let code) = row.groups[0], case .integer(let day) = row.groups[1] else { continue }
                coverage.starts[code] = min(coverage.starts[code] ?? .last, Day(Int32(clamping: day)))
            }
        }
        return Reading(
            position: position, rows: rows, records: anchors, coverage: coverage,
            hasUnread: try NodeError.translated(store.unread.count()) > 0)
    }
}
