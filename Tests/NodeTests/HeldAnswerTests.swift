import Contract
import Law
import Records
import Storage
import Testing

@testable import CentreState
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// A held value accuses nobody and clears nobody, in any answer about a person.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct HeldAnswerTests {
    private static let surname = "Әбдірахманов"

    private static func article(_ code: String, part: String = "1") -> JSONValue {
        .array([.members(["code": .string(code), "part": .string(part)])])
    }

    @Test func aThiefWithStrayMarksIsPublishedOnlyWhileASupervisorConfirmsThem() async throws {
        let office = try await Office()
        let verdict = try await office.add("CT-1", ["marks": .texts(["SEXMIN", "TERR"]), "victim_age": .integer(9)])
        let proposal = try await office.add("PB-1", ["verdict_ref": .string(verdict.name)])
        let person = try await office.person()
        #expect(person.accounts.map(\.type) == ["1"])
        #expect(person.accounts[0].grounds.allSatisfy { $0.hold?.fields == ["marks"] && $0.record == verdict.number })
        #expect(!person.accounts[0].grounds.isEmpty)
        let lacks = try ["10-1", "16-1", "16"].map {
            try office.nodes.service.persons.mayLackEntries(of: person, in: [$0])
        }
        #expect(lacks == [true, true, false])
        let held = try await office.record(verdict.number).holds.compactMap { $0.values["marks"]?.line }.joined()
        #expect(held.contains("SEXMIN") && held.contains("TERR"))
        #expect(try await office.certificate().contains("Art. 188"), "the certificate prints no mark")
        #expect(try await office.publish(proposal.number).contains("card \(verdict.number) is held"))
        #expect(try await office.published().isEmpty)

        try await office.confirm(verdict.number)
        #expect(try await office.record(verdict.number).findings.allSatisfy { $0.holds == nil })
        #expect(try await office.publish(proposal.number).hasPrefix("registered"))
        #expect(try await office.published().map { $0.person?.name.hasPrefix(Self.surname) } == [true])

        try await office.ask(.reopenHeld, HeldReopenRequest(number: verdict.number, basis: "letter 2").bytes)
        let entries = try await office.published()
        #expect(entries.count == 1 && entries[0].person == nil && entries[0].isWaiting)
        try await office.nodes.close()
    }

    @Test func aHeldAcquittalStopsTheCertificateAndThePublication() async throws {
        let office = try await Office()
        let offence: [String: JSONValue] = [
            "marks": .texts(["SEXMIN"]), "articles": Self.article("CC-121"), "victim_age": .integer(9),
        ]
        let verdict = try await office.add("CT-1", offence)
        let proposal = try await office.add("PB-1", ["verdict_ref": .string(verdict.name)])
        #expect(try await office.publish(proposal.number).hasPrefix("registered"))
        // The court sends another outcome of the same act.
        let other = try await office.add(
            "CT-1",
            offence.merging([
                "outcome": .string("ACQ"),
                "sentence_kind": .null, "sentence_months": .null,
            ]) { $1 })
        let refusal = await #expect(throws: NodeError.self) { _ = try await office.certificate() }
        #expect([verdict, other].contains { refusal.names($0.number) })
        #expect(try await office.published().map(\.isWaiting) == [true])
        try await office.nodes.close()
    }

    @Test func aHeldArticleIsNeitherShownNorReplacedByThatOfTheInquiry() async throws {
        let office = try await Office()
        try await office.add("CR-2", ["articles": Self.article("CC-192")])
        let verdict = try await office.add("CT-1", ["articles": Self.article("CC-999")])
        let entry = try #require(try await office.person().accounts.first { $0.type == "1" })
        let shown = try #require(entry.substance).json.line
        #expect(entry.state == "CONV" && !shown.contains("CC-999") && !shown.contains("CC-192"), "\(shown)")
        let refusal = await #expect(throws: NodeError.self) { _ = try await office.certificate() }
        #expect(refusal?.code == .conflict && refusal.names(verdict.number))
        let sheet = try await office.sheet()
        #expect(sheet.contains(AnswerSheet.Words.underReview.en) && !sheet.contains("Art. 999"), "\(sheet)")
        try await office.confirm(verdict.number)
        #expect(try await office.certificate().contains("Art. 999"))
        try await office.nodes.close()
    }

    @Test func aReleaseBeforeItsVerdictStopsTheCertificate() async throws {
        let office = try await Office()
        try await office.add("CT-1")
        let release = try await office.add("CT-2", ["event": .string("SPENT"), "date": .string("2020-01-15")])
        let refusal = await #expect(throws: NodeError.self) { _ = try await office.certificate() }
        #expect(refusal.names(release.number))
        try await office.nodes.close()
    }

    @Test func aHeldInquiryDelaysNoCertificateAndWarnsNoSuspect() async throws {
        let office = try await Office()
        let card = try await office.add("CR-2", ["marks": .texts(["TERR"])])
        #expect(try await !office.record(card.number).holds.isEmpty)
        #expect(try await office.certificate().contains(ConvictionCertificate.none.en))
        #expect(try await !office.sheet().contains("verified"))
        try await office.nodes.close()
    }

    @Test func aDuplicateNoticeDelaysNoArrestAndAHeldEndClearsNobody() async throws {
        let office = try await Office()
        let notice = try await office.add("WN-1")
        try await office.add("WN-1")
        var wanted = try #require(try await office.find().wanted)
        #expect(wanted.searches.map(\.state) == [.wanted, .askFirst])
        let end = try await office.add(
            "WN-2",
            [
                "start_ref": .string(notice.name), "case_no": .string("263900031000099"), "region": .string("KZ-39"),
                "settlement": .integer(1_519_928),
            ])
        wanted = try #require(try await office.find().wanted)
        #expect(wanted.searches.map(\.state) == [.askFirst, .askFirst])
        let grounds = wanted.searches.flatMap(\.entry.grounds)
        #expect(grounds.contains { $0.record == end.number && $0.hold?.holds == "reference" })
        #expect(wanted.text?.hasPrefix("WANTED, BUT ASK FIRST") == true)
        try await office.nodes.close()
    }

    @Test(arguments: [
        ("articles", false, "wanted"), ("measure", false, "ask_first"), ("person.iin", true, "ask_first"),
    ])
    func onlyAHoldThatBearsOnTheSearchMakesAnOfficerAsk(path: String, isDecisive: Bool, state: String) {
        var remark = StoredRemark(code: "V000")
        remark.hold = .init(kind: "WN-1", extent: .value, fields: [path], isDecisive: isDecisive, isOnSearch: true)
        var entry = AccountAnswer(
            type: "3", number: "3/2026/00000001", state: "WANTED", subject: "", basis: [], history: [],
            isConflict: false)
        (entry.remarks, entry.grounds) = ([remark.code], [RemarkAnswer(remark)])
        #expect(WantedAnswer(entry)?.state.rawValue == state)
    }
}

extension NodeError? {
    fileprivate func names(_ card: String) -> Bool { self?.problem.json.line.contains(card) == true }
}

/// Nodes at which a clerk registers example cards, which are all about one person.
private final class Office {
    private static let iin = "850707100017"

    let nodes: JoinedNodes
    private var count = 0

    init() async throws { nodes = try await JoinedNodes() }

    /// Registers the example of a kind with other values, and waits for the centre. Null removes a field.
    @discardableResult
    func add(_ kind: String, _ fields: [String: JSONValue] = [:]) async throws -> (name: String, number: String) {
        count += 1
        let fields = fields.merging(["doc_id": .string("card-\(count)")]) { $1 }
        let example = try JSONReader.read(
            Array(try #require(nodes.node.catalogue.newest.kind(kind)).recentExample.utf8))
        guard case .object(let members) = example else { throw BadPeerTests.Centre.Wrong() }
        let card = JSONValue.object(
            members.filter { fields[$0.name] == nil } + fields.filter { $0.value != .null }.map { .init($0, $1) })
        let outcome = try await nodes.node.submit(card.bytes(), kind: nil, caller: Caller(officer: "clerk"))
        guard case .registered = outcome, case .string(let sender)? = card["sender_subject"] else {
            Issue.record("refused: \(outcome)")
            throw BadPeerTests.Centre.Wrong()
        }
        let (name, store) = ("\(sender)/card-\(count)", nodes.service.store)
        try await nodes.centre.until("the centre has the card") { try store.records.find(RecordID(name: name)) != nil }
        try await nodes.untilAccountsAreDerived()
        return (name, ConfirmedNumber(try #require(try store.records.find(RecordID(name: name))).confirmed).text)
    }

    @discardableResult
    func ask(_ operation: Contract.Operation, _ body: [UInt8] = []) async throws -> JSONValue {
        try await nodes.service.ask(ServiceCall(operation, body: body, caller: Caller(officer: "officer:a")))
    }

    func confirm(_ number: String) async throws {
        for code in Set(try await record(number).holds.map(\.code)) {
            try await ask(.confirmHeld, HeldConfirmRequest(number: number, code: code, basis: "letter 1").bytes)
        }
    }

    func record(_ number: String) async throws -> RecordAnswer {
        let call = ServiceCall(.showRecord, names: ["number": number], caller: Caller(officer: "officer:a"))
        return try RecordAnswer(json: await nodes.service.ask(call))
    }

    func find() async throws -> PersonFindAnswer {
        let request = PersonFindRequest(iin: Self.iin, basis: "post 1", purpose: "check")
        return try PersonFindAnswer(json: await ask(.findPersons, request.bytes))
    }

    func person() async throws -> SubjectAnswer { try #require(try await find().subjects.first) }

    func certificate() async throws -> String {
        let request = CertificateRequest(
            iin: Self.iin, surname: "Әбдірахманов", name: "Қайрат", birth: "1985-07-07", basis: "request 1",
            purpose: "answer", language: "en")
        return try DisclosureAnswer(json: await ask(.certifyPerson, request.bytes)).text
    }

    func sheet() async throws -> String {
        let request = DisclosureRequest(iin: Self.iin, basis: "request 1", purpose: "answer", language: "en")
        return try DisclosureAnswer(json: await ask(.disclosePerson, request.bytes)).text
    }

    /// Returns the outcome of the step in words.
    func publish(_ proposal: String) async throws -> String {
        let step = StepRequest(fields: .members(["outcome": .string("PUBLISHED")]))
        let call = ServiceCall(
            .takeStep, names: ["number": proposal], body: step.bytes, caller: Caller(officer: "officer:a"))
        return "\(try await nodes.service.takeStep(call))"
    }

    func published() async throws -> [PublishedListAnswer.Entry] {
        try PublishedListAnswer(json: await ask(.listPublished)).entries
    }
}
