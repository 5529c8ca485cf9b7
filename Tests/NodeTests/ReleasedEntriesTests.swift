import Accounts
import CentreState
import Contract
import Law
import Records
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Each row of the table of audiences in an answer of the information exchange. Each story has a person of its own.
@Suite(.timeLimit(.minutes(10)))
struct ReleasedEntriesTests {
    @Test func anAuthorisedBodySeesWhatTheTableShows() async throws {
        let nodes = try await JoinedNodes()
        try await convictions(OldConvict(0, "Ахметов", nodes), OldConvict(1, "Борисенко", nodes))
        try await penalties(OldConvict(2, "Волков", nodes))
        try await foreignConviction(OldConvict(3, "Дүйсенбаев", nodes))
        try await openCaseAndSearch(OldConvict(4, "Ермолаев", nodes))
        try await endedCases(OldConvict(5, "Кузнецов", nodes), OldConvict(6, "Лебедев", nodes))
        try await omittedCases([OldConvict(7, "Морозов", nodes), OldConvict(8, "Оспанов", nodes)])
        try await additionalPenalties(OldConvict(9, "Шевченко", nodes))
        try await nodes.close()
    }

    private func additionalPenalties(_ person: OldConvict) async throws {
        let ban = JSONValue.members(["kind": .string("POST"), "post": .string("мұғалім"), "months": .integer(12)])
        try await person.convict([
            "deprivation": ban, "confiscation": .bool(true), "additional_penalties": .string("loss of a rank"),
        ])
        let text = try await answer(about: person, in: ["1"]).text
        let penalties = ["to hold a post (", "мұғалім", "months: 12)", "Confiscation", "loss of a rank"]
        #expect(penalties.allSatisfy(text.contains), "\(text)")
    }

    private func convictions(_ recent: OldConvict, _ old: OldConvict) async throws {
        try await recent.convict()
        let unclear = try await answer(about: recent)
        #expect(unclear.states == ["1 CONV"] && unclear.text.contains("an officer must decide"))
        #expect(unclear.entries.first?.standing?.missing == [], "the missing facts are for officers")
        let released = SystemClock.today.adding(days: -30).text
        try await recent.release(on: released, ["doc_date": .string(released)])
        #expect(try await answer(about: recent).text.contains("sentence served; at liberty, conviction in force"))

        try await old.convict()
        try await old.release(on: "2018-06-20")
        let ended = try await answer(about: old)
        #expect(ended.text.contains("sentence served; no conviction since 21.06.2021"))
        let verdict = ["163900031000011", "Court: 3910", "05.06.2016", "served in full: 20.06.2018"]
        #expect(verdict.allSatisfy(ended.text.contains) && !ended.text.contains("Confiscation"), "\(ended.text)")
        #expect(ended.entries.map { $0.standing?.status } == [.ended])
    }

    private func penalties(_ person: OldConvict) async throws {
        for (name, day) in [("old", "2024-03-01"), ("new", SystemClock.today.adding(days: -30).text)] {
            var fields: [String: JSONValue] = [
                "doc_id": .string(name), "case_no": .string("АД-\(day)"), "outcome": .string("WARN"), "fine": .null,
                "paid_voluntarily_until": .null,
            ]
            for path in ["event_date", "doc_date", "offence_at", "protocol_at", "decision_at", "in_force"] {
                fields[path] = .string(day)
            }
            try await person.add("AD-1", fields)
        }
        let both = try await answer(about: person)
        #expect(both.states == ["6 PENALTY", "6 TERM-END"], "ended entries come last")
        #expect(both.text.contains("penalty counts through") && both.text.contains("no longer counts since 02.03.2025"))
        #expect(try await answer(about: person, in: ["1"]).states == [])
    }

    private func foreignConviction(_ person: OldConvict) async throws {
        try await person.add("FC-1", ["case_no": .null, "served": .string("2026-02-01")])
        let foreign = try await answer(about: person)
        #expect(foreign.states == ["6-2 SERVED"] && ["1-44/2026", "02.03.2016"].allSatisfy(foreign.text.contains))
    }

    private func openCaseAndSearch(_ person: OldConvict) async throws {
        try await person.add("CR-2", ["offence": .null])
        let search = try await person.add("WN-1", [:])
        #expect(try await answer(about: person).states.sorted() == ["1 SUSP", "3 WANTED"])
        #expect(try await !answer(about: person, in: ["1"]).text.contains("163900031000014"), "the case is open")
        _ = try await person.service.cancel(number: search, reason: "ERR", caller: OldConvict.officer)
        try await person.nodes.centre.until("the search is left out") {
            try await answer(about: person).states == ["1 SUSP"]
        }
    }

    private func endedCases(_ discharged: OldConvict, _ insane: OldConvict) async throws {
        try await discharged.convict()
        try await discharged.release(on: "2017-01-10", ["event": .string("DECRIM")])
        #expect(try await answer(about: discharged).states == ["1 DECRIM"])
        try await end(insane, "MED")
        #expect(try await answer(about: insane).states == ["1 MED"])
    }

    /// The answer must not differ from one about a register without any entry of the person.
    private func omittedCases(_ persons: [OldConvict]) async throws {
        for (person, (outcome, state)) in zip(persons, [("ACQ", "ACQ"), ("TERM", "TERM-U")]) {
            try await end(person, outcome)
            #expect(try person.subject().accounts.map(\.state) == [state])
            let (omitted, empty) = (try await answer(about: person), try await answer(about: person, in: ["7"]))
            #expect(omitted.states == [] && omitted.text == empty.text)
            #expect(omitted.text.contains("No answer lists the following"))
        }
    }

    private func end(_ person: OldConvict, _ outcome: String) async throws {
        try await person.add("CR-2", ["doc_date": .string("2016-03-05"), "offence": .null])
        try await person.convict([
            "outcome": .string(outcome), "sentence_kind": .null, "sentence_months": .null, "conditional": .null,
        ])
    }

    private struct Answer {
        var text: String
        var entries: [SubjectAnswer.Account]

        var states: [String] { entries.map { "\($0.type) \($0.state)" } }
    }

    private func answer(about person: OldConvict, in types: [String] = []) async throws -> Answer {
        let (service, query) = (person.service, SubjectQuery.iin(person.iin))
        let asked = AskedPerson(party: try #require(person.subject().identities.first), needsCase: false)
        let found = try await service.persons.findPersons(query, caller: OldConvict.officer)
        let verification = PersonVerification(queries: service.recordQueries, persons: service.persons)
        let draft = try await ReleasedEntries(
            verification, query: query, found: found, types: types, .en, on: SystemClock.today, at: 0
        ).draft(about: asked, verification.verify(asked, in: found), for: OldConvict.officer)
        #expect(draft.content["omitted"] == .texts(["cleared", "unknown_ground", "other_ended"]), "\(draft.lines)")
        guard case .array(let entries)? = draft.content["accounts"] else { throw BadPeerTests.Centre.Wrong() }
        return Answer(
            text: draft.lines.joined(separator: "\n"), entries: try entries.map { try SubjectAnswer.Account(json: $0) })
    }
}
