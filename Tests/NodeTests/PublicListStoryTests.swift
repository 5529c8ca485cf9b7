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

/// Conditions of the public list, through real cards. Each story has a person of its own, and all share one cluster.
@Suite(.timeLimit(.minutes(10)))
struct PublicListStoryTests {
    @Test func theListNamesOnlyThoseWhomTheRulesAllow() async throws {
        let nodes = try await JoinedNodes()
        try await releaseAndExpiry(Offender(0, "Ахметов", nodes))
        try await victims(Offender(1, "Борисенко", nodes))
        try await custodyAndDeath(Offender(2, "Волков", nodes))
        try await insanity(Offender(3, "Дүйсенбаев", nodes))
        try await terminatedCase(Offender(4, "Ермолаев", nodes))
        try await eighteenthBirthday(Offender(5, "Кузнецов", nodes), daysAfter: 1)
        try await eighteenthBirthday(Offender(6, "Мұқанов", nodes), daysAfter: 0)
        try await secondProposal(Offender(7, "Нұрланов", nodes))
        try await arrestAndStatedDeath(Offender(8, "Омаров", nodes))
        try await nodes.close()
    }

    private func releaseAndExpiry(_ one: Offender) async throws {
        // Without `against_life`, an officer must decide between the terms of six and eight years.
        let verdict = try await one.convict([
            "victim_age": .integer(13), "conditional": .bool(false), "against_life": .bool(false),
        ])
        let residence = JSONValue.members(["settlement": .string("Қостанай"), "street": .string("Абай даңғылы")])
        let proposal = try await one.propose(verdict, ["residence": residence])
        #expect(try await one.approve(proposal).hasPrefix("registered"))
        #expect(try await one.reasons(proposal) == ["in_custody"])
        let hidden = try #require(try await one.entry(proposal))
        #expect(hidden.isWaiting && hidden.person == nil && !hidden.json.line.contains("custody"))

        try await one.report("EARLY")
        let shown = try #require(try await one.entry(proposal)?.person)
        #expect(shown.birthDate == one.person.birth && shown.residence == "Қостанай, Абай даңғылы")
        guard case .atLiberty(let last)? = try one.person.entry(in: "16-1").standing else {
            Issue.record("the person is not at liberty")
            return
        }
        #expect(try await one.entry(proposal, on: last)?.person != nil)
        let after = try await one.entry(proposal, on: last.adding(days: 1))
        #expect(after?.person == nil && after?.withdrawn == last.adding(days: 1).text)
    }

    private func victims(_ one: Offender) async throws {
        let proposal = try await one.propose(one.convict())
        #expect(try await one.approve(proposal).contains("states the victim"))
        try await one.suspect(["victim_age": .integer(13)])
        #expect(try await one.approve(proposal).hasPrefix("registered"))
        #expect(try await one.entry(proposal)?.person != nil)
        try await one.suspect(["victim_age": .integer(14), "doc_id": .string("accused"), "status": .string("ACCU")])
        #expect(try await one.reasons(proposal).contains("victim_ages_differ"))
        #expect(try await one.entry(proposal)?.person == nil)
    }

    private func custodyAndDeath(_ one: Offender) async throws {
        let proposal = try await one.propose(one.convict(["victim_age": .integer(9)]))
        #expect(try await one.approve(proposal).hasPrefix("registered"))
        #expect(try await one.entry(proposal)?.person != nil)
        let otherCase: [String: JSONValue] = ["case_no": .string("163900031000099")]
        let theft: [String: JSONValue] = [
            "doc_id": .string("theft"), "articles": Offender.article("CC-188", "2"), "marks": .null,
            "conditional": .bool(false), "court": Offender.court("99", daysAgo: 100),
        ]
        try await one.convict(theft.merging(otherCase) { $1 })
        #expect(try await one.reasons(proposal).contains("in_custody"))
        try await one.report("DIED", otherCase)
        #expect(try await one.reasons(proposal).contains("dead"))
        let entry = try #require(try await one.entry(proposal))
        #expect(!entry.isWaiting && entry.withdrawn == nil, "the day of death is private")
    }

    private func secondProposal(_ one: Offender) async throws {
        let verdict = try await one.convict(["victim_age": .integer(9)])
        let flat = JSONValue.members(["settlement": .string("Костанай, ул. Абая, д. 12, кв. 4")])
        let detailed = try await one.propose(verdict, ["doc_id": .string("flat"), "residence": flat])
        #expect(try await one.approve(detailed).contains("house or flat"))
        let first = try await one.propose(verdict)
        #expect(try await one.approve(first).hasPrefix("registered"))
        let second = try await one.propose(verdict, ["doc_id": .string("second")])
        #expect(try await one.approve(second).contains("\(first) about the same case"))
        #expect(try await one.take(first, ["outcome": .string("WITHDRAWN"), "why": .string("moved")]).hasPrefix("reg"))
        #expect(try await one.approve(second).hasPrefix("registered"))
        #expect(try await one.entry(first)?.person == nil)
        #expect(try await one.entry(second)?.person != nil)
    }

    private func arrestAndStatedDeath(_ one: Offender) async throws {
        let proposal = try await one.propose(one.convict(["victim_age": .integer(9)]))
        #expect(try await one.approve(proposal).hasPrefix("registered"))
        func theft(_ id: String, _ fields: [String: JSONValue]) async throws {
            let own: [String: JSONValue] = [
                "doc_id": .string(id), "case_no": .string("163900031000098"), "marks": .null,
                "articles": Offender.article("CC-188", "2"),
            ]
            try await one.suspect(own.merging(fields) { $1 })
        }
        try await theft("arrest", ["measure_of_restraint": .string("CUSTODY"), "custody_on": Offender.day(290)])
        #expect(try await one.reasons(proposal) == ["in_custody"])
        try await theft("bail", ["status": .string("ACCU"), "measure_of_restraint": .string("BAIL")])
        #expect(try await one.entry(proposal)?.person != nil)
        let dead = JSONValue.members([
            "iin": .string(one.person.iin), "identity_kind": .string("EST"), "surname": .string(one.person.surname),
            "name": .string("Қайрат"), "birth_date": .string(one.person.birth), "sex": .string("M"),
            "citizenship": .string("KZ"), "birth_place": .members(["country": .string("KZ")]),
            "death": .members(["date": Offender.day(5), "act": .string("77")]),
        ])
        try await theft("death", ["status": .string("ACCU"), "doc_date": Offender.day(4), "person": dead])
        #expect(try await one.reasons(proposal).contains("dead"))
    }

    private func insanity(_ one: Offender) async throws {
        try await one.suspect(["victim_age": .integer(9)])
        let act = try await one.convict([
            "outcome": .string("MED"), "sentence_kind": .null, "sentence_months": .null, "conditional": .null,
        ])
        let proposal = try await one.propose(act)
        #expect(try await one.approve(proposal).hasPrefix("registered"))
        let birthday = try #require(Day(text: one.person.birth)).adding(months: 95 * 12)
        #expect(try await one.entry(proposal, on: birthday.adding(days: -1))?.person != nil)
        #expect(try await one.entry(proposal, on: birthday)?.withdrawn == birthday.text)
    }

    private func terminatedCase(_ one: Offender) async throws {
        let card = try await one.suspect(["victim_age": .integer(9)])
        let proposal = try await one.propose(card, ["insane": .bool(true)])
        #expect(try await one.approve(proposal).contains("16-1"), "the case is open")
        try await one.suspect(["status": .string("TERM"), "doc_id": .string("terminated"), "victim_age": .integer(9)])
        #expect(try await one.approve(proposal).hasPrefix("registered"))
        #expect(try await one.entry(proposal)?.person != nil)
    }

    private func eighteenthBirthday(_ one: Offender, daysAfter: Int) async throws {
        let birthday = Day(year: SystemClock.today.civil.year - 2, month: 3, day: 2)
        let birth = birthday.adding(months: -18 * 12).text
        let start = birth.dropFirst(2).replacing("-", with: "") + "5\(one.person.place)00"
        let iin = (0...9).compactMap { last in
            Identification.checkDigit(ofFirstEleven: Array("\(start)\(last)".utf8))
                .map { "\(start)\(last)" + String(UnicodeScalar($0)) }
        }
        let person = JSONValue.members([
            "iin": .string(try #require(iin.first)), "identity_kind": .string("EST"),
            "surname": .string(one.person.surname), "name": .string("Қайрат"), "birth_date": .string(birth),
            "sex": .string("M"), "citizenship": .string("KZ"), "birth_place": .members(["country": .string("KZ")]),
        ])
        let verdict = try await one.convict([
            "person": person, "victim_age": .integer(9), "event_date": .string(birthday.adding(days: daysAfter).text),
            "conditional": .bool(false),
        ])
        let outcome = try await one.approve(one.propose(verdict))
        #expect(daysAfter > 0 ? outcome.hasPrefix("registered") : outcome.contains("under 18"), "\(outcome)")
    }
}

/// Person with a recent sexual offence against a minor.
private struct Offender {
    let person: OldConvict

    init(_ place: Int, _ surname: String, _ nodes: JoinedNodes) { person = OldConvict(place, surname, nodes) }

    static func day(_ daysAgo: Int) -> JSONValue { .string(SystemClock.today.adding(days: -daysAgo).text) }

    static func article(_ code: String, _ part: String) -> JSONValue {
        .array([.members(["code": .string(code), "part": .string(part)])])
    }

    static func court(_ number: String, daysAgo: Int) -> JSONValue {
        .members([
            "code": .string("3910"), "judge": .string("Ысқақова Г. М."), "act_no": .string("3910-00-1/\(number)"),
            "act_date": day(daysAgo), "in_force": day(daysAgo - 15),
        ])
    }

    private var offence: [String: JSONValue] {
        ["marks": .texts(["SEXMIN"]), "articles": Self.article("CC-121", "1"), "event_date": Self.day(300)]
    }

    /// Registers a conditional sentence of five years, and returns the number of the card.
    @discardableResult
    func convict(_ fields: [String: JSONValue] = [:]) async throws -> String {
        let own: [String: JSONValue] = [
            "court": Self.court("\(person.place)", daysAgo: 200), "doc_date": Self.day(50),
            "sentence_months": .integer(60),
        ]
        return try await person.add("CT-1", offence.merging(own) { $1 }.merging(fields) { $1 })
    }

    @discardableResult
    func suspect(_ fields: [String: JSONValue]) async throws -> String {
        let own: [String: JSONValue] = ["offence": .null, "doc_date": Self.day(fields["status"] == nil ? 290 : 280)]
        return try await person.add("CR-2", offence.merging(own) { $1 }.merging(fields) { $1 })
    }

    func report(_ event: String, _ fields: [String: JSONValue] = [:]) async throws {
        let own: [String: JSONValue] = ["event": .string(event), "doc_date": Self.day(2)]
        try await person.release(on: SystemClock.today.adding(days: -3).text, own.merging(fields) { $1 })
    }

    func propose(_ card: String, _ fields: [String: JSONValue] = [:]) async throws -> String {
        let entry = try #require(try person.service.store.records.find(card)?.documents.first?.entry)
        let own: [String: JSONValue] = [
            "verdict_ref": .string(entry.sender + "/" + entry.document), "event_date": Self.day(1),
            "doc_date": Self.day(1),
        ]
        return try await person.add("PB-1", own.merging(fields) { $1 })
    }

    /// Returns the outcome of the step in words.
    func approve(_ proposal: String) async throws -> String {
        try await take(proposal, ["outcome": .string("PUBLISHED")])
    }

    func take(_ proposal: String, _ fields: [String: JSONValue]) async throws -> String {
        let step = StepRequest(fields: .object(fields.map { .init($0, $1) }))
        let call = ServiceCall(.takeStep, names: ["number": proposal], body: step.bytes, caller: OldConvict.officer)
        return "\(try await person.service.takeStep(call))"
    }

    func entry(_ proposal: String, on day: Day = SystemClock.today) async throws -> PublishedListAnswer.Entry? {
        let list = person.service.publishedList
        let later = PublishedList(
            cards: list.cards, store: list.store, queries: list.queries, acts: list.acts, law: list.law,
            journaled: list.journaled, today: day)
        let answer = try await later.answer(ServiceCall(.listPublished, caller: OldConvict.officer))
        return answer.entries.first { $0.number == proposal }
    }

    func reasons(_ proposal: String) async throws -> [String] {
        let answer = try await person.service.ask(ServiceCall(.listWithheld, caller: OldConvict.officer))
        return try WithheldListAnswer(json: answer).entries.first { $0.number == proposal }?.reasons.map(\.reason) ?? []
    }
}
