import Client
import Contract
import Law
import Reports
import Terminal

/// Measures a query with two conditions and two groups, on the facts of `FormsBench`.
struct QueryBench {
    private var request: QueryRequest
    private let statements: [String]

    init(_ edition: Edition, until last: Day, _ translation: inout PlanQueries) throws {
        request = QueryRequest(kind: edition.form(FormsBench.usualForm)?.indicators.first?.sources.first?.kind ?? "")
        let fields = edition.kind(request.kind).map { QueryField.all(of: $0) } ?? []
        let columns = ["articles.code", "severity", "means"].compactMap { name in
            fields.first { $0.name == name }?.column
        }
        guard columns.count == 3 else { throw Failure("The edition lacks a field of the measured query.") }
        let days = last.adding(days: -364)...last
        (request.where, request.by) = (["articles.code=CC-188,CC-190", "severity!=GRAVE"], ["territory", "means"])
        request.period = days.lowerBound.text + ".." + days.upperBound.text
        let test = FactTest.all([
            .isOneOf(columns[0], [.text("CC-188"), .text("CC-190")]), .not(.isOneOf(columns[1], [.text("GRAVE")])),
        ])
        statements = translation.queries(of: [
            CountPlan(
                kind: request.kind, test: test, accounted: days, joins: [], measure: .rows,
                groups: [.territory, .column(columns[2])])
        ])
    }

    func measure(_ client: Client, beside peers: [FactPeer]) async throws -> [Figure] {
        let (name, rounds) = ("query with two filters and two groups", 9)
        let answer: QueryAnswer = try await client.ask(.runQuery, request)
        let cells = Set(answer.rows.map { [$0.value.digits] + $0.codes })
        guard Double(answer.total.value.digits) ?? 0 > 0 else { throw Failure("The query counted no card.") }
        var own: [Double] = []
        for _ in 0..<rounds {
            let asked = ContinuousClock.now
            _ = try await client.bytes(.runQuery, body: request.bytes)
            own.append((ContinuousClock.now - asked) / .milliseconds(1))
        }
        let counted = Figure(.report, "counted by the query", Double(answer.total.value.digits) ?? 0, "cards")
        return try [counted, Figure(.report, name, "ms", rounds: own)]
            + peers.map { peer in
                let (milliseconds, rows) = try peer.timed(statements, rounds: rounds)
                guard Set(rows.map { $0.dropFirst().map(String.init) }) == cells else {
                    throw Failure("\(peer.name) has another result for the \(name).")
                }
                return Figure(.report, name, "ms", rounds: own, beside: peer.name, milliseconds) {
                    peer.name == "DuckDB" ? .atMost($0) : nil
                }
            }
    }
}
