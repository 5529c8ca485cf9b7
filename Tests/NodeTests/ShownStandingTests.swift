import Accounts
import Contract
import Law
import Records
import Storage
import Testing

@testable import CentreState
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Standings as officers and persons see them. Each story has a person of its own, and all share one cluster.
@Suite(.timeLimit(.minutes(10)))
struct ShownStandingTests {
    @Test func aStandingFollowsTheCardsOfItsPerson() async throws {
        let nodes = try await JoinedNodes()
        try await correctedAndCancelledRelease(OldConvict(0, "Ахметов", nodes))
        try await heldRelease(OldConvict(1, "Борисенко", nodes))
        try await contradictoryReleases(OldConvict(2, "Волков", nodes))
        try await repeatedCaseAndBlock(OldConvict(3, "Дүйсенбаев", nodes))
        try await joinedPersons(OldConvict(4, "Ермолаев", nodes))
        try await oldSuspect(OldConvict(5, "Кузнецов", nodes))
        try await nodes.close()
    }

    private func correctedAndCancelledRelease(_ person: OldConvict) async throws {
        try await person.convict()
        #expect(try await person.shown()?.missing.map(\.reason).contains("no_release") == true)
        let release = try await person.release(on: "2018-06-20")
        let ended = try await person.shown()
        #expect(ended?.status == .ended && ended?.since == "2021-06-21" && ended?.ground == "term")
        let last = Day(year: 2021, month: 6, day: 20)
        #expect(try person.entry(on: last).standing == .atLiberty(until: last))
        #expect(try person.entry(on: last).isShown(to: .certificate))
        let after = try person.entry(on: last.adding(days: 1))
        #expect(!after.isShown(to: .certificate) && after.isShown(to: .authorisedBody))

        let (persons, number) = (person.service.persons, after.account.number.text)
        #expect(try await persons.account(type: "1", number: number, caller: OldConvict.officer).standing == ended)
        let page = try await persons.accounts(AccountFilter(type: "1"), limit: 9, caller: OldConvict.officer)
        #expect(page.entries.map(\.standing) == [ended])
        #expect(try person.sheet().contains("no conviction since 21.06.2021"))

        let changes = Array(#"{"date":"2018-06-01"}"#.utf8)
        _ = try await person.service.correct(
            Correction(number: release, reason: "ERR", changes: changes), caller: OldConvict.officer)
        try await person.until("the correction counts") { $0.answer?.since == "2021-06-02" }
        _ = try await person.service.cancel(number: release, reason: "ERR", caller: OldConvict.officer)
        try await person.until("the release is gone") { $0.gaps.contains { $0.reason == .noRelease } }
    }

    private func heldRelease(_ person: OldConvict) async throws {
        try await person.convict()
        let release = try await person.release(on: "2015-06-20")
        try await person.until("the release is held") { $0.gaps.contains { $0.reason == .held } }
        #expect(try await person.shown()?.missing.contains { $0.card == release && $0.field == "date" } == true)
        #expect(try person.entry().entryClass == .convictionInForce)
    }

    private func contradictoryReleases(_ person: OldConvict) async throws {
        try await person.convict()
        try await person.release(on: "2018-06-20")
        try await person.release(on: "2026-06-20")
        #expect(try person.entry(on: Day(year: 2026, month: 12, day: 1)).standing?.isEnded == false)
    }

    private func repeatedCaseAndBlock(_ person: OldConvict) async throws {
        let article = JSONValue.members(["code": .string("CC-366"), "part": .string("1")])
        try await person.convict(["articles": .array([article]), "marks": .texts(["CORR"])])
        try await person.release(on: "2018-06-20")
        let (own, repeated) = (try person.entry(), try person.entry(in: "9"))
        #expect(repeated.standing?.isEnded == true && repeated.standing == own.standing)
        #expect(repeated.source == own.account.number && repeated.isShown(to: .corruptionCertificate))

        let act = ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1")
        let block = PersonalChangeRequest(verb: "block", iin: person.iin, ground: "94-V/24/1/4", act: act)
        _ = try await person.service.personalData.matters.begin(.block, block, OldConvict.officer)
        #expect(try await person.shown() == nil)
        let entry = try await person.service.persons.account(
            type: "1", number: own.account.number.text, caller: OldConvict.officer)
        #expect(!entry.blocks.isEmpty && entry.standing == nil)
        #expect(try person.entry().gaps.contains { $0.reason == .unreadable })
        #expect(try person.sheet().contains("no conviction since"), "a block hides nothing from the person")
    }

    private func joinedPersons(_ person: OldConvict) async throws {
        try await person.convict()
        let stranger = JSONValue.members([
            "no_iin_reason": .string("FOREIGN"), "identity_kind": .string("EST"), "surname": .string("Зайцев"),
            "name": .string("Илья"), "birth_date": .string(person.birth), "sex": .string("M"),
            "citizenship": .string("RU"), "birth_place": .members(["country": .string("RU")]),
        ])
        let release = try await person.release(on: "2018-06-20", ["person": stranger])
        #expect(try person.entry().isUndecided)
        let records = person.service.store.records
        let anchor = try #require(try records.find(release)).anchor
        let other = try #require(try records.subjects(of: anchor).first)
        let link = PersonDecisionRequest(
            first: try person.subject().number.number, second: other.number, decision: "link", basis: "letter 1")
        _ = try await person.service.ask(ServiceCall(.decidePersons, body: link.bytes, caller: OldConvict.officer))
        try await person.until("the release counts") { $0.standing?.isEnded == true }
    }

    private func oldSuspect(_ person: OldConvict) async throws {
        try await person.add("CR-2", ["doc_date": .string("2016-03-05"), "offence": .null])
        #expect(try await person.shown()?.missing.map(\.reason) == ["no_decision"])
        #expect(try !person.sheet().contains("By the documents"))
        try await person.add("WN-1", ["doc_date": .string("2016-03-10"), "started": .string("2016-03-10")])
        #expect(try person.entry().standing == nil, "the search explains the silence")
    }
}

/// Person with one case about an offence of 2016.
struct OldConvict {
    static let officer = Caller(officer: "officer:a", basis: "letter 7", purpose: "check")

    let place: Int
    let surname: String
    let nodes: JoinedNodes

    init(_ place: Int, _ surname: String, _ nodes: JoinedNodes) {
        (self.place, self.surname, self.nodes) = (place, surname, nodes)
    }

    var service: CentreService { nodes.service }
    var birth: String { "197\(place)-01-1\(place)" }

    var iin: String {
        (1_000...1_010).lazy.compactMap { serial -> String? in
            let eleven = "7\(place)011\(place)3\(serial)"
            return Identification.checkDigit(ofFirstEleven: Array(eleven.utf8))
                .map { eleven + String(UnicodeScalar($0)) }
        }.first ?? ""
    }

    /// Registers a sentence of two years in prison, for a crime of medium severity.
    func convict(_ fields: [String: JSONValue] = [:]) async throws {
        let court = JSONValue.members([
            "code": .string("3910"), "judge": .string("Ысқақова Г. М."), "act_no": .string("3910-16-00-1/20\(place)"),
            "act_date": .string("2016-06-05"), "in_force": .string("2016-06-20"),
        ])
        let verdict: [String: JSONValue] = ["court": court, "conditional": .bool(false)]
        try await add("CT-1", verdict.merging(fields) { $1 })
    }

    @discardableResult
    func release(on day: String, _ fields: [String: JSONValue] = [:]) async throws -> String {
        let served: [String: JSONValue] = [
            "event": .string("SERVED"), "date": .string(day), "event_date": .string(day), "act_no": .null,
            "doc_id": .string("release-\(place)-\(day)"),
        ]
        return try await add("CT-2", served.merging(fields) { $1 })
    }

    /// Registers the example of a kind with other values, and returns its confirmed number. Null removes a field.
    @discardableResult
    func add(_ kind: String, _ changes: [String: JSONValue]) async throws -> String {
        let example = try JSONReader.read(Array(try #require(nodes.node.catalogue.newest.kind(kind)).example.utf8))
        let own: [String: JSONValue] = [
            "iin": .string(iin), "surname": .string(surname), "birth_date": .string(birth), "id_document": .null,
            "previous_names": .null,
        ]
        let fields: [String: JSONValue] = [
            "doc_id": .string("\(kind)-\(place)"), "case_no": .string("16390003100001\(place)"),
            "event_date": .string("2016-03-02"), "person": Self.replacing(own, in: example["person"] ?? .null),
        ]
        let card = Self.replacing(fields.merging(changes) { $1 }, in: example)
        let outcome = try await nodes.node.submit(card.bytes(), kind: nil, caller: Caller(officer: "clerk"))
        guard case .registered(let number, _) = outcome else {
            Issue.record("refused: \(outcome)")
            throw BadPeerTests.Centre.Wrong()
        }
        let store = service.store
        try await nodes.centre.until("the centre has the card") { try store.records.find(number) != nil }
        try await nodes.untilAccountsAreDerived()
        return ConfirmedNumber(try #require(try store.records.find(number)).confirmed).text
    }

    private static func replacing(_ fields: [String: JSONValue], in object: JSONValue) -> JSONValue {
        guard case .object(let members) = object else { return object }
        let added: [JSONValue.Member] = fields.filter { $0.value != .null }.map { .init($0, $1) }
        return .object(members.filter { fields[$0.name] == nil } + added)
    }

    func subject() throws -> StoredSubject { try #require(try service.store.subjects.find(.iin(iin)).first) }

    func entry(in type: String = "1", on day: Day = SystemClock.today) throws -> EntryStanding {
        let standings = try Standings(queries: service.recordQueries).of(subject().number, on: day)
        return try #require(standings.entries.first { $0.account.scope.type == type })
    }

    func until(_ what: String, _ holds: (EntryStanding) -> Bool) async throws {
        try await nodes.centre.until(what) { try holds(entry()) }
    }

    /// Returns the standing of the case in the answer to a search.
    func shown() async throws -> StandingAnswer? {
        let request = PersonFindRequest(iin: iin, basis: "post 1", purpose: "check")
        let answer = try await service.ask(ServiceCall(.findPersons, body: request.bytes, caller: Self.officer))
        return try PersonFindAnswer(json: answer).subjects.flatMap(\.accounts).first { $0.type == "1" }?.standing
    }

    func sheet() throws -> String {
        try service.disclosure.sheet(for: service.disclosure.subject(iin), iin: iin, in: .en).text
    }
}
