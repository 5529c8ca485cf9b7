import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import StoreFixtures
import Testing
import Wire

struct JournalTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func register(_ document: String, iin: String) -> String {
        almaty.register(
            "WN-1", document,
            [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515))), ("case_no", .text("75-1"))]
                + person(iin: iin, "Әбенова", "Әсел"))
    }

    /// Writes the access entry that a territory's node stores before it shows records. The numbers of the records are
    /// sealed.
    private func look(at records: String, by officer: String, leaf: UInt64) {
        let notes = [Write(field: 3, place: 0, value: .text(records))]
        almaty.append(
            .access(
                AccessEntry(
                    officer: officer, action: "record.show", subjects: [], position: 0,
                    block: MirrorOpening.seal(notes, slot: 0, leaf: leaf, content: nil))))
    }

    @Test func readsInTerritoriesAreFoundByTheNumberOfTheRecord() throws {
        let number = register("W1", iin: "850707100017")
        let other = register("W2", iin: "520314100012")
        look(at: other, by: "other", leaf: 901)
        look(at: other + " " + number, by: "aliya", leaf: 902)
        try fixture.send(almaty)
        let anchors = try fixture.store.subjects.find(.iin("850707100017")).flatMap(\.records).map(\.anchor)
        let known = try fixture.store.journal.knownAtTerritories(anchors)
        #expect(known.numbers == [number] && known.territories == ["KZ-75"])
        func looks(officer: String?, limit: Int) throws -> [String] {
            try fixture.store.journal.looks(
                of: known.numbers, at: known.territories, officer: officer, action: nil, limit: limit
            ) { row in
                row.opened.contains { $0.value?.text?.contains(number) ?? false }
            }.map(\.officer)
        }
        #expect(try looks(officer: nil, limit: 9) == ["aliya"])
        #expect(try looks(officer: "other", limit: 9).isEmpty)
    }

    /// Writes an access entry of the centre.
    private func record(_ action: String, by officer: String, _ subjects: [UInt64] = []) throws {
        try fixture.own(
            .access(AccessEntry(officer: officer, action: action, subjects: subjects, position: 1, block: nil)))
    }

    private static let day = Day(milliseconds: CentreFixture.noon)

    @Test func aSearchIsLimitedToDaysAndToOneTerritory() throws {
        look(at: "KZ-75/2026/WN-1/000001-P", by: "officer:aliya", leaf: 901)
        try fixture.send(almaty)
        try record("person.find", by: "officer:aliya at KZ-75")
        try record("person.find", by: "officer:marat")
        fixture.leaderMilliseconds += 86_400_000
        try record("account.show", by: "officer:marat")

        func lines(_ part: CentreAuditLog.Part, by officer: String? = nil) throws -> [String] {
            try fixture.store.journal.rows(officer: officer, in: part, limit: 99)
                .filter { AuditedReadCounts.actions.contains($0.action) }.map { "\($0.action) \($0.officer)" }
        }
        let (today, tomorrow) = (Self.day.firstMillisecond, Self.day.adding(days: 1).firstMillisecond)
        #expect(try lines(.init(from: tomorrow)) == ["account.show officer:marat"])
        #expect(try lines(.init(to: today)).isEmpty)
        #expect(try lines(.init(from: today, to: tomorrow)).count == 3)
        let own = ["record.show officer:aliya", "person.find officer:aliya at KZ-75"]
        #expect(try lines(.init(territory: "KZ-75")) == own)
        #expect(try lines(.init(), by: "aliya") == own, "a search by login finds the officer in all logs")
        #expect(try lines(.init(territory: "KZ-10")).isEmpty)
    }

    @Test func theLatestEntriesAreFoundWithoutReadingTheWholeJournal() throws {
        let plan = try fixture.rows(
            "EXPLAIN QUERY PLAN SELECT officer, action FROM journal WHERE stamp >= 1 ORDER BY stamp DESC")
        #expect(plan.joined().joined().contains("COVERING INDEX journal_of_time"), "\(plan)")
    }

    @Test func messagesOfTheOutboxAreFoundWithoutReadingTheWholeJournal() throws {
        let plan = try fixture.rows(
            "EXPLAIN QUERY PLAN SELECT at FROM journal WHERE substr(action, 1, 7) = 'outbox.' ORDER BY at")
        #expect(plan.joined().joined().contains("INDEX journal_of_outbox"), "\(plan)")
    }

    @Test func anEntryAboutSeveralSubjectsIsListedOnce() throws {
        try record("person.find", by: "officer:aliya", [7])
        try record("person.find", by: "officer:marat", [7, 8])
        try record("person.find", by: "officer:dana", [9])
        func officers(limit: Int) throws -> [String] {
            let subjects = [SubjectNumber(7), SubjectNumber(8)]
            return try fixture.store.journal.rows(subjects: subjects, limit: limit).map(\.officer)
        }
        #expect(try officers(limit: 9) == ["officer:aliya", "officer:marat"])
        #expect(try officers(limit: 1) == ["officer:marat"])
        #expect(try fixture.store.journal.rows(subjects: [], limit: 9).isEmpty)
    }

    @Test func looksAreCountedByOfficerAndDayInAllLogs() throws {
        for leaf in 901...930 as ClosedRange<UInt64> { look(at: "A", by: "officer:aliya", leaf: leaf) }
        try fixture.send(almaty)
        for _ in 1...21 { try record("person.find", by: "officer:aliya at KZ-75") }
        for _ in 1...60 { try record("person.link", by: "officer:marat") }
        let counts = try fixture.store.journal.lookCounts(on: Self.day...Self.day)
        #expect(counts.areUnusual(by: AuditedOfficer("officer:aliya"), on: Self.day), "30 and 21 looks")
        #expect(!counts.areUnusual(by: AuditedOfficer("officer:marat"), on: Self.day), "a decision is no look")
        let own = try fixture.store.journal.lookCounts(on: Self.day...Self.day, by: "officer:aliya")
        #expect(own == counts, "nobody else looked")
        #expect(
            try fixture.store.journal.lookCounts(on: Self.day...Self.day, by: "officer:marat") == AuditedReadCounts())
        let next = Self.day.adding(days: 1)
        #expect(try fixture.store.journal.lookCounts(on: next...next) == AuditedReadCounts())
    }

    @Test func onlyAnOfficersOwnRecentSearchesCount() throws {
        try record("person.find", by: "officer:aliya at KZ-75", [7])
        try record("account.list", by: "officer:aliya", [8])
        almaty.append(
            .access(
                AccessEntry(officer: "officer:aliya", action: "person.find", subjects: [9], position: 1, block: nil)))
        try fixture.send(almaty)
        func hasFound(_ subjects: [UInt64], by officer: String = "officer:aliya", since: UInt64 = 0) throws -> Bool {
            try fixture.store.journal.hasFound(subjects.map { SubjectNumber($0) }, by: officer, since: since)
        }
        #expect(try hasFound([7]))
        #expect(try hasFound([1, 7]))
        #expect(try !hasFound([]))
        #expect(try !hasFound([8]), "a list of accounts is no search for a person")
        #expect(try !hasFound([9]), "a territory's log proves no search at the centre")
        #expect(try !hasFound([7], by: "officer:marat"))
        #expect(try !hasFound([7], since: fixture.leaderMilliseconds + 1))
    }
}

extension Value {
    fileprivate var text: String? { if case .text(let text) = self { text } else { nil } }
}
