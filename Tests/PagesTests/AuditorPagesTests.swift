import Contract
import Law
import Pages
import Testing

/// Checks the pages on which an auditor gets proofs and evidence.
struct AuditorPagesTests {
    private static let head = HeadAnswer(
        tree: "esep/1", size: 12_528, at: "2026-12-21T07:00:00.000Z",
        witnesses: [.init(territory: "KZ-39", at: "2026-12-21T07:00:05.000Z", agrees: true)], note: "esep/1\n12528\n")

    private static func file(_ reply: PageReply) -> String {
        guard case .file(_, _, let bytes) = reply else { return "" }
        return String(decoding: bytes, as: UTF8.self)
    }

    @Test(arguments: Language.allCases)
    func headsAndProofsAreSavedAsFiles(language: Language) async throws {
        let proof = ProofAnswer(
            log: "KZ-39", author: 2, index: 12, provenIndex: 12, size: 12_528, proof: "proof of an entry\n")
        let node = PreparedNode([.listHeads: .values([Self.head]), .proveEntry: proof.json])
        let session = NationSession(node: node, language: language, role: .auditor, login: "proofs")
        let region = try #require(try Catalogue.embedded().newest.region("KZ-39")).labels[language]
        let page = try await session.open("journal/proofs")
        #expect(page.html.contains(">\(region)</td>") && page.html.contains("journal/proofs?head=12528\""))
        let saved = try await session.reply("journal/proofs", query: ["head": "12528"])
        #expect(Self.file(saved) == Self.head.note)
        let fields = ["entry": "KZ-39/12", "since": "12 000"]
        let proven = try await session.reply("journal/proofs", form: fields)
        #expect(Self.file(proven) == "proof of an entry\n")
        #expect(node.questions.last?.query == ["entry": "KZ-39/12", "since": "12000"])
    }

    @Test func aRefusedProofNamesTheWrongEntry() async throws {
        let problem = ProblemAnswer.invalid("7 names no entry.", field: "entry")
        let node = PreparedNode([.listHeads: .array([])], refusing: [.proveEntry: problem])
        let session = NationSession(node: node, language: .en, role: .auditor, login: "refused")
        let page = try await session.send("journal/proofs", ["entry": "7"])
        #expect(page.status == 400 && page.html.contains("value=\"7\"") && page.html.contains("href=\"#f-entry\""))
    }

    @Test(arguments: Language.allCases)
    func anAuditorPrintsSettingsOfficersPoliciesAndJournal(language: Language) async throws {
        let officer = OfficerAnswer(
            login: "omarova", name: "С. Омарова", post: "маман", body: "Комитет", role: "dpo", territory: "",
            deputyFor: "", from: "2026-01-12", to: "", isDisabled: false, hasPassword: true, hasCertificate: false,
            tokens: [], act: ActFields(number: "3-k", date: "2026-01-09", basis: "94-V/25/3"))
        let policy = RecordListAnswer.Line(
            number: "2026/00000123", provisional: "KZ-39/2026/PO-1/000001-P", kind: "PO-1", territory: "KZ-39",
            state: "accounted")
        let line = JournalAnswer(
            author: "KZ-39", index: 7, at: "2026-03-31T12:00:00.250Z", officer: "officer:a.serikova",
            action: "person.find", subjects: ["17"], basis: "75-1", purpose: "сот", position: 9)
        let node = PreparedNode([
            .showConfig: ConfigAnswer(takesUnregisteredSenders: true, answersLooksWithoutBasis: false).json,
            .listOfficers: .values([officer]), .listRecords: RecordListAnswer(records: [policy], next: nil).json,
            .showJournal: .values([line]),
        ])
        let session = NationSession(node: node, language: language, role: .auditor, login: "evidence")
        let fields = ["from": "1.3.2026"]
        let page = try await session.send("journal/evidence", fields)
        // Cards of unregistered senders are accepted, but held.
        let accepted = "<dd>\(Labels.word(for: true)[language]), "
        for text in [accepted, "С. Омарова", "000001-P", "a.serikova"] {
            #expect(page.html.contains(text), "\(text) is missing")
        }
        let queries = node.questions.map(\.query)
        #expect(queries == [[:], [:], ["kind": "PO-1", "newest": "true", "about": "true"], ["from": "2026-03-01"]])
        let cut = try await session.send("journal/evidence", fields.merging(["limit": "1"]) { $1 })
        #expect(cut.html.ranges(of: ": 1.</p>").count == 2, "policies and journal can have more lines")
        #expect(try await session.send("journal/evidence", ["from": "31.2.2026"]).status == 422)
        #expect(try await session.open("journal").html.contains("/\(language.rawValue)/journal/evidence\""))
    }

    @Test func theEvidenceSaysThatNoPolicyIsRegistered() async throws {
        let node = PreparedNode([
            .showConfig: ConfigAnswer(takesUnregisteredSenders: true, answersLooksWithoutBasis: false).json,
            .listOfficers: .array([]), .listRecords: RecordListAnswer(records: [], next: nil).json,
            .showJournal: .array([]),
        ])
        let session = NationSession(node: node, language: .kk, role: .auditor, login: "evidence-empty")
        let page = try await session.send("journal/evidence", ["from": "1.3.2026"])
        #expect(page.html.contains("Мұнда әзірге жазба жоқ."))
    }
}
