import Contract
import Law
import Records
import Reports
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Forms and queries state their missing and held cards, at the centre and at a territory.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct IncompleteFigureTests {
    private static let supervisor = Caller(officer: "officer:aliya")
    /// The cards count today, which lies in one of these years even if a year ends during the test.
    private let year = SystemClock.today.civil.year

    private func card(_ kind: String, _ edits: [String: String] = [:]) throws -> String {
        let example = try #require(Catalogue.embedded().newest.kind(kind)).example
        return edits.reduce(example) { $0.replacing($1.key, with: $1.value) }
    }

    private func run(_ form: String, _ nodes: JoinedNodes, _ query: [String: String] = [:]) async throws
        -> ReportRunAnswer
    {
        let query = query.merging(["period": "\(year)..\(year + 1)", "cuts": "true"]) { own, _ in own }
        let call = ServiceCall(.runReport, names: ["form": form], query: query, caller: Self.supervisor)
        return try ReportRunAnswer(json: await nodes.centre.node.ask(call))
    }

    private func count(_ request: String, at node: any RunningNode) async throws -> QueryAnswer {
        try QueryAnswer(
            json: await node.ask(ServiceCall(.runQuery, body: Array(request.utf8), caller: Self.supervisor)))
    }

    private func missing(_ report: ReportRunAnswer) -> [String: UInt64] {
        let totals = report.figures.filter { $0.territory == "KZ" }
        return Dictionary(totals.flatMap { figure in figure.missingCards.map { (figure.indicator, $0.cards) } }) { $1 }
    }

    @Test func victimsWithoutCardsAreAGapUntilTheCardsArrive() async throws {
        let nodes = try await JoinedNodes()
        try await nodes.untilAccountsAreDerived()
        try await nodes.register(cards: [card("RA-1", [#""injured":1,"#: #""injured":2,"#]), card("RA-2")])
        let report = try await run("DTP-1", nodes)
        #expect(missing(report) == ["DTP.02.INJURED": 1])
        let shown = report.withoutZerosOfMissingData
        let injured = shown.figures.filter { !$0.missingCards.isEmpty }
        #expect(injured.map(\.territory) == ["KZ", "KZ-39"] && injured.allSatisfy { $0.value == .null })
        #expect(shown.parts.filter { $0.indicator == "DTP.02.INJURED" }.allSatisfy { $0.value == .null })
        #expect(shown.gapMarks.map(\.en).joined().hasSuffix("Injured – missing cards: 1 (RA-2), counted so far: 1"))
        #expect(shown.csv().contains(",RA-2 DTP.02.INJURED,,KZ-39,missing_cards,1,"))
        let open = try await run("DTP-1", nodes, ["public": "true"]).withoutZerosOfMissingData
        #expect(open.gapMarks.map(\.en).joined().contains("missing cards: < 5 (RA-2)"))
        for (local, node) in [(false, nodes.centre.node), (true, nodes.node)] {
            let answer = try await count(#"{"kind":"RA-2","by":["injury"],"local":\#(local)}"#, at: node)
            #expect(answer.missingCards.map(\.cards) == [1] && answer.total.sign(of: "value") == "≥ ")
            let dead = try await count(#"{"kind":"RA-2","where":["injury=DEAD-0"],"local":\#(local)}"#, at: node)
            #expect(dead.missingCards.isEmpty && dead.total.atLeast.isEmpty)
        }

        try await nodes.register(cards: [card("RA-2", ["ra2-000081": "ra2-2", "MEDIUM": "UNGRADED"])])
        #expect(try await missing(run("DTP-1", nodes)).isEmpty)
        #expect(try await count(#"{"kind":"RA-2","local":true}"#, at: nodes.node).missingCards.isEmpty)
        try await nodes.close()
    }

    @Test func heldValuesAndDuplicatesCountAlikeAtTheCentreAndOffline() async throws {
        let nodes = try await JoinedNodes()
        try await nodes.untilAccountsAreDerived()
        func offences(_ number: String) throws -> [String] {
            let disputed = ["cr1-000017": "a" + number, "017-1": "017-a" + number, "MEDIUM": "ESPGRAVE"]
            let repeated = ["b", "c"].map { ["cr1-000017": $0 + number, "017-1": "017-b" + number] }
            return try ([disputed] + repeated).map { try card("CR-1", $0) }
        }
        func severities(local: Bool) async throws -> (cards: [String: JSONValue], held: [UInt64]) {
            let request = #"{"kind":"CR-1","by":["severity"],"local":\#(local)}"#
            let answer = try await count(request, at: local ? nodes.node : nodes.centre.node)
            return (Dictionary(answer.rows.map { ($0.codes[0], $0.value) }) { $1 }, answer.heldCards.map(\.cards))
        }
        #expect(try await run("1-M", nodes).heldCards.isEmpty)
        try await nodes.register(cards: offences("1"))
        for local in [false, true] {
            #expect(try await severities(local: local) == (["": .integer(1), "MEDIUM": .integer(1)], [2]))
        }
        let report = try await run("1-M", nodes)
        // The open offences count in the next year, too.
        #expect(report.heldCards.map(\.cards) == [2, 2, 2, 2])
        #expect(report.gapMarks.map(\.en).joined().contains("2 (CR-1)"))
        #expect(try await run("1-M", nodes, ["period": "2025"]).heldCards.isEmpty)
        #expect(try await run("1-M", nodes, ["territory": "KZ-75"]).heldCards.isEmpty)
        #expect(try await count(#"{"kind":"CR-1"}"#, at: nodes.centre.node).heldCards.map(\.cards) == [1])

        let list = try await nodes.service.records(RecordFilter(limit: 9)).records
        let number = try #require(list.first { $0.document == "a1" }?.number)
        let request = HeldConfirmRequest(number: number, basis: "letter 4")
        _ = try await nodes.centre.node.ask(
            ServiceCall(.confirmHeld, body: request.json.bytes(), caller: Self.supervisor))
        try await nodes.centre.until("the territory knows the confirmation") {
            try await severities(local: true) == (["ESPGRAVE": .integer(1), "MEDIUM": .integer(1)], [1])
        }

        try await nodes.centre.close()
        for card in try offences("2") {
            _ = try await nodes.node.submit(Array(card.utf8), kind: nil, caller: Caller(officer: "clerk"))
        }
        #expect(
            try await severities(local: true) == (
                ["": .integer(1), "ESPGRAVE": .integer(1), "MEDIUM": .integer(2)], [3]
            ))
        try await nodes.territory.stop()
    }

    @Test func anOfflineOfficeHoldsTheSecondCardAboutOnePerson() async throws {
        let nodes = try await JoinedNodes()
        try await nodes.centre.close()
        let other = [
            "850707100017": "900101300017", "1985-07-07": "1990-01-01", "Әбдірахманов": "Омаров",
            "039911225": "039911226", "981125201807": "900101300017", "1998-11-25": "1990-01-01", "Ыбыраева": "Омарова",
        ]
        for kind in ["AD-1", "WN-1", "RA-2"] {
            for (place, changes) in [[:], [:], other].enumerated() {
                let text = try card(kind, changes).replacing(#""doc_id":""#, with: #""doc_id":"\#(place)-"#)
                _ = try await nodes.node.submit(Array(text.utf8), kind: nil, caller: Caller(officer: "clerk"))
            }
            let answer = try await count(#"{"kind":"\#(kind)","local":true}"#, at: nodes.node)
            #expect(answer.total.value == .integer(2) && answer.heldCards.map(\.cards) == [1], "\(kind)")
        }
        try await nodes.territory.stop()
    }

    @Test func aFilingKeepsItsGapsBesideItsFigures() throws {
        var figure = ReportRunAnswer.Figure(indicator: "A", label: "", unit: "", territory: "KZ", value: .integer(0))
        var answer = ReportRunAnswer(
            form: "F", name: "", period: "2026", edition: "", position: 0, moment: "", freshness: [], figures: [figure],
            parts: [], checks: [])
        var (counted, held) = (answer, CardCount(kind: "CR-1", cards: 3))
        (figure.missingCards, held.territory) = ([CardCount(kind: "RA-2", cards: 2)], "KZ")
        (counted.figures, counted.heldCards) = ([figure], [held])
        let filed = FiledReport(
            form: "F", period: "2026", note: "", position: 0, figures: CardGaps.filed(with: counted))
        CardGaps(of: filed).mark(&answer, period: nil, territory: nil, publicIn: nil)
        #expect(answer == counted && filed.changedParts(in: []).isEmpty)
    }
}
