import Contract
import Law
import Testing

@testable import Pages

/// Tests of the list of persons who may be one, and of their comparison.
struct PairPagesTests {
    private static let reasons = PersonPagesTests.reasons
    private static let compare = "conflicts/compare"

    static func side(_ subject: String, isWanted: Bool = false) -> ConflictAnswer.Side {
        let card = ConflictAnswer.Card(
            number: "2026/00000\(subject)", kind: "CR-2", territory: "KZ-39", sender: "POL-KZ-39",
            name: "Ахметов Ержан", birth: "1985-07-07", iin: nil, papers: ["N\(subject)"])
        var side = ConflictAnswer.Side(subject: subject, name: "Ахметов Ержан", cards: [card])
        side.accounts = isWanted ? [.init(type: "3", number: "3/2026/00000009", state: "WANTED")] : []
        return side
    }

    static func pair(_ first: String, _ second: String) -> ConflictAnswer {
        ConflictAnswer(
            code: "V110", sides: [side(first), side(second, isWanted: true)], record: "2026/00000123",
            day: "2026-03-31", question: "17", facts: ComparedFacts(same: ["name", "birth"], differs: ["paper"]))
    }

    static let record = RecordAnswer(
        number: "2026/00000123", provisional: "KZ-39/2026/MS-1/000001-P", kind: "MS-1", territory: "KZ-39",
        state: "accounted", fields: .members(["region": .string("KZ-39")]), discrepancies: [], findings: [])

    /// Compares, and returns the page with the fields that every decision about it has.
    private func compared(
        _ fields: [String: String], _ session: NationSession
    ) async throws -> (html: String, fields: [String: String]) {
        let page = try await session.send(Self.compare, fields.merging(Self.reasons) { $1 })
        let key = try #require(page.address.split(separator: "=").last.map(String.init))
        return (page.html, ["answer": key, "basis": "75-12/2026"])
    }

    @Test(arguments: Language.allCases)
    func oneListHasPersonsAndSimilarRecordsAndLeadsToOneComparison(language: Language) async throws {
        let sides = [CandidateAnswer.Side(number: "2026/00000123", kind: "MS-1"), .init(number: "456", kind: "UC-1")]
        let similar = CandidateAnswer(sides: sides, likeness: 87, day: "2026-03-31", isReviewed: false)
        let node = PreparedNode([
            .listConflicts: .values([Self.pair("17", "204"), Self.pair("204", "305")]),
            .listCandidates: .values([similar]),
        ])
        let list = try await NationSession(node: node, language: language, login: "list").send(
            "conflicts", Self.reasons)
        for text in ["Ахметов Ержан", "class=\"wanted\"", "87 %", "value=\"17, 204, 305\"", "value=\"456\""] {
            #expect(list.html.contains(text), "\(text)")
        }
        #expect(list.html.ranges(of: "action=\"/\(language.rawValue)/conflicts/compare\"").count == 2)
        #expect(!list.html.contains("name=\"decision\""), "no decision without the comparison")
    }

    @Test(arguments: Language.allCases)
    func aDecisionAboutAPairIsShownInItsPlace(language: Language) async throws {
        let node = PreparedNode([
            .listConflicts: .values([Self.pair("17", "204")]), .decidePersons: DecisionAnswer().json,
        ])
        let session = NationSession(node: node, language: language, login: "pairs")
        var (html, fields) = try await compared(["subjects": "17, 204"], session)
        #expect(node.questions.map(\.query) == [Self.reasons.merging(["subjects": "17,204"]) { $1 }])
        #expect(html.ranges(of: "<tr class=\"lit\">").count == 1 && html.contains("remark bad"), "the papers differ")
        fields["part"] = "17-204"
        let refused = try await session.send(Self.compare, fields)
        #expect(refused.status == 422 && refused.html.contains("value=\"75-12/2026\"") && node.questions.count == 1)

        fields["decision"] = "unlink"
        html = try await session.send(Self.compare, fields).html
        #expect(!html.contains("name=\"decision\"") && html.contains("remark done"))
        let request = PersonDecisionRequest(first: 17, second: 204, decision: "unlink", basis: "75-12/2026")
        #expect(node.questions.last?.body == request.json)
        // A double click decides once.
        #expect(try await session.send(Self.compare, fields).html == html)
        #expect(node.questions.count == 2)
    }

    @Test func oneFormSortsAllPersonsOfAQuestion() async throws {
        let pairs = [Self.pair("17", "204"), Self.pair("204", "305")]
        let node = PreparedNode([.listConflicts: .values(pairs), .sortPersons: DecisionAnswer().json])
        let session = NationSession(node: node, login: "sorting")
        var (html, fields) = try await compared(["subjects": "17 204 305"], session)
        for text in ["N17", "N204", "N305", "POL-KZ-39", ActRows.nameless.kk] { #expect(html.contains(text)) }
        fields.merge(["part": "sort-17-204-305", "decision": "sort", "subject-17": "1", "subject-204": "1"]) { $1 }
        #expect(try await session.send(Self.compare, fields).status == 400 && node.questions.count == 1)
        fields["subject-305"] = "2"
        html = try await session.send(Self.compare, fields).html
        let request = PersonSortRequest(persons: [[17, 204], [305]], basis: "75-12/2026")
        #expect(html.contains("remark done") && node.questions.last?.body == request.json)
    }

    @Test func theFirstOfficerIsLedToTheWaitingRequest() async throws {
        let node = PreparedNode(
            [.listConflicts: .values([Self.pair("17", "204")])], refusing: [.decidePersons: .waiting])
        let session = NationSession(node: node, language: .en, login: "second")
        let fields = try await compared(["subjects": "17,204"], session).fields
        let sent = fields.merging(["part": "17-204", "decision": "link"]) { $1 }
        for _ in 1...2 { #expect(try await session.reply(Self.compare, form: sent) == .redirect("/en/approvals/7")) }
    }

    @Test(arguments: ["17, 999", "17", "17, x", ""])
    func otherPersonsThanTheNamedOnesAreNeverCompared(subjects: String) async throws {
        let session = NationSession(
            node: PreparedNode([.listConflicts: .values([Self.pair("17", "204")])]), login: "old")
        let page = try await session.send(Self.compare, Self.reasons.merging(["subjects": subjects]) { $1 })
        #expect(page.status == 422 && !page.html.contains("Ахметов"))
    }

    @Test func twoSimilarRecordsAreReadOnceAndThenDecidedAbout() async throws {
        let node = PreparedNode([.showRecord: Self.record.json, .reviewCandidate: DecisionAnswer().json])
        let session = NationSession(node: node, login: "compare")
        let numbers = ["first": "2026/00000123", "second": "2026/00000456"]
        let (html, fields) = try await compared(numbers, session)
        #expect(html.contains("<tr class=\"lit\">"))
        #expect(node.questions.map(\.names) == ["2026/00000123", "2026/00000456"].map { ["number": $0] })
        let sent = fields.merging(["part": "2026/00000123-2026/00000456", "decision": "rejected"]) { $1 }
        #expect(try await session.send(Self.compare, sent).status == 200)
        let request = CandidateReviewRequest(
            first: "2026/00000123", second: "2026/00000456", verdict: "rejected", basis: "75-12/2026")
        #expect(node.questions.last?.body == request.json)
    }
}
