import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Vault

/// Records whose storage term has ended.
struct ExpiredDataTests {
    private static let today = Day(year: 2026, month: 3, day: 3)

    /// Enacts an edition in which records of these kinds expire some years after their event.
    private static func enact(years: Int, _ kinds: [String], in fixture: CentreFixture) throws {
        let text = TestAuthority.edition(from: today.adding(days: -1)) { files in
            let terms = kinds.map {
                "{\"kind\":\"\($0)\",\"law\":\"Order 7\",\"after\":\"event_date\",\"years\":\(years)}"
            }
            files["storage_terms.json"] = "{\"terms\":[\(terms.joined(separator: ","))]}"
        }
        let outcome = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(text)))))
        #expect(OwnOutcomeKind(outcome) == .recorded)
        #expect(fixture.store.catalogue.newest.storage.terms.count == kinds.count)
    }

    private static func act(
        _ verb: PersonalAct.Verb, _ number: UInt32, _ parts: [PersonalAct.Part] = [], ground: String = "94-V/24/1/4",
        until: Day? = nil, in fixture: CentreFixture
    ) throws {
        let act = PersonalAct(verb, number: number, parts: parts, ground: ground, day: today, until: until)
        try fixture.decide(act)
    }

    /// Returns all data of a record.
    private static func parts(of number: Serial, in fixture: CentreFixture) throws -> [PersonalAct.Part] {
        let record = try #require(try fixture.store.records.find(ConfirmedNumber(number).text))
        return try #require(try fixture.store.personalData.line(of: record.anchor)).parts
    }

    /// Reads the whole list in pages of this size.
    private static func list(
        _ fixture: CentreFixture, on day: Day = today, limit: Int = 2
    ) throws -> [CentreExpiredData.Line] {
        let expired = fixture.store.expiredData(on: day)
        var lines: [CentreExpiredData.Line] = []
        var after: Int64? = 0
        for _ in 1...1_000 {
            guard let place = after else { return lines }
            let page = try expired.page(after: place, limit: limit)
            #expect(page.lines.count <= limit)
            lines += page.lines
            after = page.next
        }
        Issue.record("the list has no end")
        return lines
    }

    /// The search has no IIN, so only the old card leads from the number to it.
    @Test func theExpiredCardOfAWantedManStaysUntilTheSearchEnds() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let name = "Дәуренов Алан Бекзатұлы"
        almaty.register(
            "CR-2", "old",
            StatedPerson(name, iin: "800507100014").fields + [
                ("status", .text("SUSP")), ("event_date", .day(Day(year: 2020, month: 1, day: 10))),
            ])
        almaty.register(
            "WN-1", "search",
            StatedPerson(name).fields + [("wanted_ground", .text("INQ")), ("started", .day(Self.today))])
        try fixture.send(almaty)
        try Self.enact(years: 5, ["CR-2"], in: fixture)
        #expect(try Self.list(fixture).map(\.bar) == [.searched])
        almaty.amend(.cancel, "WN-1", record: ("MVD", "search"), "search-x", [])
        try fixture.send(almaty)
        #expect(try Self.list(fixture).map(\.bar) == [nil])
    }

    @Test func expiredRecordsAreListedWithWhatBarsTheirDestruction() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        var numbers: [String: Serial] = [:]
        /// Registers a person in a criminal case.
        func register(_ name: String, _ surname: String, case number: String, _ status: String, year: Int) throws {
            almaty.register(
                "CR-2", name,
                person(iin: "8507071000" + number.dropFirst() + "7", surname, "Асел") + [
                    ("status", .text(status)), ("case_no", .text(number)),
                    ("event_date", .day(Day(year: year, month: 1, day: 10))),
                    ("doc_date", .day(Day(year: 2026, month: 1, day: 12))),
                ])
            try fixture.send(almaty)
            let record = RecordName.id(sender: "MVD", document: name)
            numbers[name] = try fixture.store.personalData.numbers(
                of: [PersonalAct.Part(record: RecordID(high: record.high, low: record.low), slot: 0)]
            ).first
        }
        try register("ready", "Абенова", case: "k1", "SUSP", year: 2020)
        try register("blocked", "Бектурова", case: "k2", "SUSP", year: 2020)
        try register("held", "Ветрова", case: "k3", "SUSP", year: 2020)
        try register("recent", "Галиева", case: "k4", "SUSP", year: 2024)
        try register("opened", "Досова", case: "k5", "SUSP", year: 2020)
        try register("ended", "Досова", case: "k5", "ACQ", year: 2024)
        try register("first", "Ермекова", case: "k6", "SUSP", year: 2019)
        try register("second", "Ермекова", case: "k6", "ACQ", year: 2020)
        #expect(try Self.list(fixture).isEmpty, "no term is in force")

        try Self.enact(years: 5, ["CR-2"], in: fixture)
        try Self.act(.block, 1, Self.parts(of: try #require(numbers["blocked"]), in: fixture), in: fixture)
        try Self.act(
            .hold, 2, Self.parts(of: try #require(numbers["held"]), in: fixture), until: Self.today, in: fixture)
        let ended = try #require(numbers["ended"])
        let found = try Self.list(fixture)
        let names = ["ready", "blocked", "held", "opened", "first", "second"]
        #expect(found.map(\.number) == names.compactMap { numbers[$0] })
        #expect(found.map(\.end.text) == ["2025", "2025", "2025", "2025", "2024", "2025"].map { $0 + "-01-10" })
        #expect(
            found.map(\.bar) == [
                nil, .blocked(matter: 1), .held(matter: 2), .kept(ended), nil, nil,
            ])
        #expect(found.suffix(2).map(\.together) == [["second"], ["first"]].map { $0.compactMap { numbers[$0] } })
        #expect(try Self.list(fixture, on: Self.today.adding(days: 1))[2].bar == nil, "the hold has ended")

        let ready = try #require(found.first).number
        let parts = try Self.parts(of: ready, in: fixture)
        try Self.act(.block, 3, parts, ground: CentreExpiredData.ground, in: fixture)
        try Self.act(.destroy, 3, ground: CentreExpiredData.ground, in: fixture)
        #expect(try Self.list(fixture).map(\.number) == found.dropFirst().map(\.number))
    }

    @Test func anOpenClaimKeepsTheDataOfItsPerson() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let claimant = person(iin: "850707100017", "Абенова", "Асел")
        almaty.register(
            "CR-2", "P1",
            claimant + [("status", .text("SUSP")), ("event_date", .day(Day(year: 2020, month: 1, day: 10)))])
        almaty.register("PD-1", "K1", claimant + [("asks", .text("DESTROY")), ("identity", .text("DOC"))])
        try fixture.send(almaty)
        try Self.enact(years: 5, ["CR-2"], in: fixture)
        #expect(try Self.list(fixture).map(\.bar) == [.disputed(claim: fixture.number(of: "K1"))])
        almaty.amend(.cancel, "PD-1", record: ("MVD", "K1"), "K1-x", [])
        try fixture.send(almaty)
        #expect(try Self.list(fixture).map(\.bar) == [nil])
    }

    /// Returns a record with all records of its cases and persons; nil if one of them must stay. If a person kept a
    /// record, more persons would be counted.
    private static func group(
        of first: Serial, among ready: [Serial: CentreExpiredData.Line], in fixture: CentreFixture
    ) throws -> Set<Serial>? {
        var group: Set<Serial> = [first]
        var new = [first]
        while let number = new.popLast() {
            guard let line = ready[number] else { return nil }
            let persons = try line.subjects.flatMap { try fixture.store.subjects.subject($0).members }
            let others = try fixture.store.personalData.lines(of: persons).map(\.confirmed)
            for other in line.together + others where group.insert(other).inserted { new.append(other) }
        }
        return group
    }

    @Test func figuresAndAccountsStayWhenDataExpire() throws {
        let fixture = try CentreFixture()
        let history = try AccountHistory(seed: 5, fixture: fixture)
        var dice = Dice(seed: 5)
        for payload in history.shuffled(&dice) { try fixture.apply([payload]) }
        let kinds = fixture.catalogue.newest.kinds.filter { $0.field(path: "event_date")?.isFact == true }
        try Self.enact(years: 0, kinds.map(\.code), in: fixture)
        let before = try PersonalDataTests.Rest(fixture)
        var destroyed: Set<Serial> = []
        for _ in 1...3 {
            let lines = try Self.list(fixture, limit: 1_000).filter { $0.bar == nil }
            let ready = Dictionary(lines.map { ($0.number, $0) }) { first, _ in first }
            #expect(destroyed.isDisjoint(with: ready.keys))
            var batch: Set<Serial> = []
            for line in lines where batch.count < 20 {
                batch.formUnion(try Self.group(of: line.number, among: ready, in: fixture) ?? [])
            }
            guard !batch.isEmpty else { break }
            let number = fixture.store.lawInForce.current.personal.next
            let ordered = batch.sorted { ($0.year, $0.serial) < ($1.year, $1.serial) }
            let parts = try ordered.flatMap { try Self.parts(of: $0, in: fixture) }
            try Self.act(.block, number, parts, ground: CentreExpiredData.ground, in: fixture)
            try Self.act(.destroy, number, ground: CentreExpiredData.ground, in: fixture)
            destroyed.formUnion(batch)
            #expect(try PersonalDataTests.Rest(fixture) == before, "\(destroyed.count) records")
            #expect(try fixture.store.check.accounts().differences.isEmpty, "\(destroyed.count) records")
        }
        #expect(destroyed.count >= 20)
    }
}
