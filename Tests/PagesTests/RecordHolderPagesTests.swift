import Contract
import Law
import Pages
import Testing

/// Checks the pages on which a supervisor gives records to another territory, and joins two records.
struct RecordHolderPagesTests {
    private static let number = "2026/00000123"

    @Test(arguments: Language.allCases)
    func recordsAreGivenToAnotherTerritoryAfterATrial(language: Language) async throws {
        let holders = RecordTransferAnswer(number: Self.number, before: ["KZ-39"], after: ["KZ-10", "KZ-39"])
        let node = PreparedNode([.transferRecords: .values([holders])])
        let session = NationSession(node: node, language: language, login: "transfers")
        let fields = [
            "numbers": "\(Self.number) 2026/00000456", "to": "KZ-10", "release": "", "act": "9-t", "basis": "order 5",
        ]
        let tried = try await session.send("records/transfer", fields.merging(["verb": "trial"]) { $1 })
        let region = try #require(try Catalogue.embedded().newest.region("KZ-10")).labels[language]
        #expect(tried.html.contains(">\(region), "))
        #expect(tried.html.contains("value=\"9-t\""), "the officer sends the same form again")
        #expect(try await !session.send("records/transfer", fields).html.contains("value=\"9-t\""))
        let requests: [JSONValue?] = [true, false].map { isDryRun in
            RecordTransferRequest(
                numbers: [Self.number, "2026/00000456"], to: "KZ-10", isReleasing: false, isDryRun: isDryRun,
                act: ActFields(number: "9-t", date: "2026-12-21", basis: "order 5")
            ).json
        }
        #expect(node.questions.map(\.body) == requests)
        let refused = try await session.send("records/transfer", fields.merging(["to": ""]) { $1 })
        #expect(refused.status == 422 && node.questions.count == 2, "a request without a territory reaches no node")
    }

    @Test func twoRecordsAreJoinedOnceASecondOfficerAgrees() async throws {
        let fields = [
            "number": Self.number, "other": "2026/00000456", "basis": "letter 75-12/2026",
            "compared": Self.number + " 2026/00000456",
        ]
        let problem = ProblemAnswer.waiting
        let waiting = NationSession(
            node: PreparedNode(refusing: [.joinRecords: problem]), language: .en, login: "joins")
        #expect(try await waiting.send("records/join", fields).address == "/en/approvals/7")
        let node = PreparedNode([.joinRecords: DecisionAnswer().json])
        let alone = NationSession(node: node, language: .en, login: "joins")
        #expect(try await alone.send("records/join", fields).address == "/en/records/" + Self.number)
        let request = RecordJoinRequest(number: Self.number, other: "2026/00000456", basis: "letter 75-12/2026")
        #expect(node.questions.map(\.body) == [request.json])
        #expect(try await alone.send("records/join", fields.merging(["basis": ""]) { $1 }).status == 422)
    }

    /// The join cannot be undone.
    @Test func twoRecordsAreShownBeforeTheyAreJoined() async throws {
        let record = RecordAnswer(
            number: Self.number, provisional: "KZ-39/2026/CR-1/000001-P", kind: "CR-1", territory: "KZ-39",
            state: "accounted", fields: .members(["registration_no": .string("17-1")]), discrepancies: [], findings: [])
        let node = PreparedNode([.showRecord: record.json, .joinRecords: DecisionAnswer().json])
        let session = NationSession(node: node, language: .en, login: "compares")
        let fields = ["number": Self.number, "other": "2026/00000456", "basis": "letter 75-12/2026"]
        let page = try await session.send("records/join", fields)
        #expect(page.html.ranges(of: ">17-1</td>").count == 2, "both records are side by side")
        #expect(page.html.contains("name=\"compared\" value=\"\(Self.number) 2026/00000456\""))
        #expect(node.questions.map(\.operation) == [.showRecord, .showRecord])
        // The numbers of other records were not compared.
        let other = fields.merging(["compared": "\(Self.number) 2026/00000789"]) { $1 }
        _ = try await session.send("records/join", other)
        #expect(!node.questions.contains { $0.operation == .joinRecords })
    }

    @Test(arguments: Language.allCases)
    func theRecordOfASupervisorLeadsToBothPages(language: Language) async throws {
        let record = RecordAnswer(
            number: Self.number, provisional: "KZ-39/2026/MS-1/000001-P", kind: "MS-1", territory: "KZ-39",
            state: "accounted", fields: .members(["region": .string("KZ-39")]), discrepancies: [], findings: [])
        let node = PreparedNode([.showRecord: record.json, .showHistory: .array([])])
        let session = NationSession(node: node, language: language, login: "reads")
        let reasons = ["do": "reading", "reading-basis": "75-1", "reading-purpose": "check"]
        let page = try await session.send("records/{number}", reasons, names: ["number": Self.number])
        for path in ["records/transfer", "records/join"] {
            #expect(page.html.contains("/\(language.rawValue)/\(path)?number=2026%2F00000123\""))
        }
    }
}
