import Accounts
import CentreState
import Consensus
import Foundation
import Law
import Records
import Reports
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import TestSupport
import Testing
import Vault
import Wire

/// Tests that destroyed data cannot be read at the centre, and that nothing else changes. `MirrorOpening` opens every
/// block without a key, so these tests show what the act alone closes.
@Suite(FollowedByFeed()) struct PersonalDataTests {
    /// Figures, accounts and records that stay when a person's data are destroyed.
    struct Rest: Equatable {
        var figures: [String]
        var accounts: [String]
        var records: [String]
        var persons: Int

        /// - Parameter isCounted: selects forms by their position in the edition.
        init(_ fixture: CentreFixture, isCounted: (Int) -> Bool = { _ in true }) throws {
            figures = []
            let edition = fixture.store.catalogue.newest
            for (position, form) in edition.forms.enumerated() where !form.indicators.isEmpty && isCounted(position) {
                for month in ["2026-01", "2026-02", "2026-03"] {
                    guard let period = ReportPeriod(month) else { continue }
                    let counting = try FormCounting(form: form, edition: edition, period: period)
                    for (place, rows) in try fixture.store.count(counting.plans).answers.enumerated() {
                        figures += rows.map { "\(form.key) \(month) \(place) \($0.groups) \($0.value)" }.sorted()
                    }
                }
            }
            accounts = try fixture.rows(
                """
                SELECT type, year, serial, part, state, is_ended, opened, ended, until, conflict FROM account
                """
            ).map { $0.joined(separator: " ") }.sorted()
            records = try fixture.rows("SELECT at, kind, territory, state FROM record").map {
                $0.joined(separator: " ")
            }.sorted()
            persons = try fixture.rows("SELECT DISTINCT subject FROM party").count
        }
    }

    private func act(
        _ verb: PersonalAct.Verb, _ number: UInt32, _ parts: [PersonalAct.Part] = [], in fixture: CentreFixture
    ) throws {
        let act = PersonalAct(verb, number: number, parts: parts, ground: "94-V/25/2/8", day: Day(20_515))
        try fixture.decide(act)
    }

    /// Blocks and destroys all data of a random person. Returns false if there is none.
    private func destroyOne(_ fixture: CentreFixture, _ dice: inout Dice, _ note: String) throws -> Bool {
        let subjects = try fixture.rows("SELECT DISTINCT subject FROM party ORDER BY subject").compactMap {
            UInt64($0[0])
        }
        guard !subjects.isEmpty else { return false }
        let subject = try fixture.store.subjects.subject(SubjectNumber(subjects[dice.below(subjects.count)]))
        let lines = try fixture.store.personalData.lines(of: subject.members)
        guard !lines.isEmpty, !subject.identities.isEmpty else { return false }
        #expect(try fixture.store.personalData.omitted(from: lines).isEmpty, "\(note)")
        let number = fixture.store.lawInForce.current.personal.next
        // Counting is most of the cost. In the usual run, four consecutive destructions share the forms.
        func rest() throws -> Rest { try Rest(fixture) { Sweep.isLong || $0 % 4 == Int(number) % 4 } }
        let before = try rest()
        try act(.block, number, lines.flatMap(\.parts), in: fixture)
        #expect(try fixture.store.subjects.subject(subject.number).identities.isEmpty, "\(note): blocked")
        let hidden = try fixture.store.subjects.subject(subject.number, showsBlocked: true).identities
        #expect(hidden == subject.identities, "\(note): an act must not name the person")
        #expect(try rest() == before, "\(note): blocked")
        try act(.destroy, number, in: fixture)
        let after = try rest()
        #expect(after.figures == before.figures, "\(note)")
        #expect(Set(after.accounts).symmetricDifference(before.accounts) == [], "\(note)")
        #expect(after.records == before.records && after.persons == before.persons, "\(note)")
        let anchors = Set(lines.map(\.anchor))
        for number in subject.identities.compactMap(\.iin) {
            let found = try fixture.store.subjects.find(.iin(number)).flatMap(\.records).map(\.anchor)
            #expect(anchors.isDisjoint(with: found), "\(note): \(number) still leads to the records")
        }
        for line in lines {
            let record = try #require(try fixture.store.records.record(at: line.anchor))
            for document in record.documents {
                let opens = document.entry.act.opens
                let open = document.opened.filter { block in
                    block.content != nil
                        && line.parts.contains { $0.slot == block.slot && $0.scope.includes(document.at, opens: opens) }
                }
                #expect(open.isEmpty, "\(note): a destroyed block is readable")
            }
        }
        return true
    }

    @Test(arguments: Sweep.seeds(2, of: 1...4))
    func figuresAndAccountsStayWhenPersonsAreDestroyed(seed: UInt64) throws {
        let fixture = try CentreFixture()
        // No act may close the numbers of cases, on which accounts rest.
        fixture.hidesNumbers = seed.isMultiple(of: 2)
        let history = try AccountHistory(seed: seed, fixture: fixture)
        var dice = Dice(seed: seed &+ 7)
        var destroyed = 0
        for (turn, payload) in history.shuffled(&dice).enumerated() {
            try fixture.apply([payload])
            guard turn % 5 == 4 else { continue }
            if try destroyOne(fixture, &dice, "seed \(seed), turn \(turn)") { destroyed += 1 }
            guard turn % 25 == 24 else { continue }
            if dice.below(2) == 0 { try fixture.reopen(withoutIndex: dice.below(2) == 0) }
            #expect(try fixture.store.check.accounts().differences.isEmpty, "seed \(seed), turn \(turn)")
        }
        #expect(destroyed > 10, "seed \(seed)")
        #expect(try fixture.store.check.accounts().differences.isEmpty, "seed \(seed)")
        let other = try CentreFixture(isStarted: false)
        try other.replay(fixture.history, inGroupsOf: 1 + dice.below(12), reopening: false)
        let kept = try [fixture, other].map { Set(try $0.rows("SELECT * FROM kept_term")) }
        #expect(kept[0].subtracting(kept[1]) == kept[1].subtracting(kept[0]), "seed \(seed)")
        let (own, theirs) = (try fixture.store.check.stateDigests(), try other.store.check.stateDigests())
        for (left, right) in zip(own.tables, theirs.tables) {
            #expect(left.name == right.name && left.digest == right.digest, "\(left.name), seed \(seed)")
        }
    }

    @Test func aDestroyedInspectionKeepsTheCancelledEntryOfItsFormerSubject() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let cards = ["940740000109", "050140000656"].map { bin -> [(String, Value)] in
            [("registration_decision", .text("REG")), ("subject.bin", .text(bin))]
        }
        almaty.register("IN-1", "I1", cards[0])
        almaty.correct("IN-1", "I1", as: "I1-c", at: almaty.last, from: cards[0], to: cards[1])
        try fixture.send(almaty)
        let before = try Rest(fixture)
        #expect(before.accounts.count == 2)
        try fixture.destroy(fixture.store.personalData.lines(of: [fixture.subject(of: "I1")]).flatMap(\.parts))
        #expect(try Rest(fixture) == before && fixture.store.check.accounts().differences.isEmpty)
    }

    @Test func aLateCorrectionAndASecondCopyEndWithoutThePerson() throws {
        let fixture = try CentreFixture()
        let (almaty, shymkent) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-79"))
        let card = person(iin: "850707100017", "Абенова", "Асел") + [("status", .text("SUSP"))]
        almaty.register("CR-2", "P1", card)
        try fixture.send(almaty)
        let subject = try #require(try fixture.store.subjects.find(.iin("850707100017")).first)
        let lines = try fixture.store.personalData.lines(of: subject.members)
        try act(.block, 1, lines.flatMap(\.parts), in: fixture)
        try act(.destroy, 1, in: fixture)
        let ordered = try fixture.store.erasures.orders(after: 0, limit: 100)
        #expect(ordered.count == lines.flatMap(\.parts).count)
        #expect(ordered.map(\.number) == Array(1...UInt64(ordered.count)))

        let surname = try #require(almaty.kind("CR-2").field(path: "person.surname")).number
        almaty.amend(
            .correct, "CR-2", record: ("MVD", "P1"), "P1-c",
            [Write(field: surname, place: 0, value: .text("Серікова"), replaces: [Dot(at: almaty.last, place: 0)])])
        shymkent.register("CR-2", "P1", card)
        try fixture.send(almaty)
        try fixture.send(shymkent)
        #expect(try fixture.store.subjects.find(.iin("850707100017")).isEmpty)
        #expect(try fixture.store.subjects.find(.name(surname: "Серікова", name: "Асел", birth: nil)).isEmpty)
        #expect(try fixture.store.erasures.orders(after: UInt64(ordered.count), limit: 100).count >= 3)
        #expect(
            try fixture.store.erasures.last(of: 1)?.number
                == fixture.store.erasures.orders(after: 0, limit: 100).last?.number)
        #expect(try fixture.store.check.accounts().differences.isEmpty)
    }

    @Test func aReusedDocumentIdIsKeptApartAfterTheDestruction() throws {
        let fixture = try CentreFixture()
        let (almaty, shymkent, kostanay) = (
            try fixture.seat("KZ-75"), try fixture.seat("KZ-79"), try fixture.seat("KZ-39")
        )
        let card = person(iin: "850707100017", "Абенова", "Асел") + [("status", .text("SUSP"))]
        almaty.register("CR-2", "P1", card)
        try fixture.send(almaty)
        let subject = try #require(try fixture.store.subjects.find(.iin("850707100017")).first)
        try act(.block, 1, try fixture.parts(of: subject), in: fixture)
        try act(.destroy, 1, in: fixture)
        func otherRecords() throws -> Int { try fixture.rows("SELECT at FROM record").count - 1 }
        shymkent.register("CR-2", "P1", card)
        try fixture.send(shymkent)
        #expect(try otherRecords() == 0, "a copy of the destroyed card")
        try fixture.reopen(withoutIndex: true)
        kostanay.register("CR-2", "P1", person(iin: "520314100012", "Омаров", "Ерлан") + [("status", .text("SUSP"))])
        try fixture.send(kostanay)
        #expect(try otherRecords() == 1, "the card of another person")
    }

    /// A correction wrote all data of the person anew, and the blocks before it are destroyed.
    @Test func aWrongNameIsDestroyedAndThePersonStays() throws {
        let fixture = try CentreFixture()
        let (almaty, shymkent) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-79"))
        let wrong = person(iin: "850707100017", "Абенова", "Асел")
        almaty.register("CR-2", "P1", wrong + [("status", .text("SUSP"))])
        let opening = almaty.last
        let kind = almaty.kind("CR-2")
        let whole = try person(iin: "850707100017", "Серікова", "Асел").enumerated().map { place, field in
            let number = try #require(kind.field(path: field.0)).number
            return Write(
                field: number, place: UInt16(place), value: field.1,
                replaces: [Dot(at: opening, place: UInt16(place))])
        }
        almaty.amend(.correct, "CR-2", record: ("MVD", "P1"), "P1-c", whole)
        try fixture.send(almaty)
        let old = SubjectQuery.name(surname: "Абенова", name: "Асел", birth: nil)
        let subject = try #require(try fixture.store.subjects.find(.iin("850707100017")).first)
        #expect(try fixture.store.subjects.find(old).map(\.number) == [subject.number])

        let before = try Rest(fixture)
        let parts = try #require(try fixture.store.personalData.lines(of: subject.members).first).parts
            .filter { $0.slot > 0 }.map { PersonalAct.Part(record: $0.record, slot: $0.slot, scope: .openings) }
        #expect(parts.count == 1)
        try act(.block, 1, parts, in: fixture)
        try act(.destroy, 1, in: fixture)
        shymkent.register("CR-2", "P1", wrong + [("status", .text("SUSP"))])
        try fixture.send(shymkent)

        let found = try #require(try fixture.store.subjects.find(.iin("850707100017")).first)
        #expect(found.number == subject.number && found.identities.compactMap(\.name?.surname) == ["Серікова"])
        #expect(try fixture.store.subjects.find(old).isEmpty)
        #expect(try Rest(fixture) == before)
        #expect(try fixture.store.check.accounts().differences.isEmpty)
        try fixture.reopen(withoutIndex: true)
        #expect(try fixture.store.subjects.find(old).isEmpty)
    }

    /// Each person of the list has the name and birth date of another subject, which gives V110.
    @Test func aDestructionLeavesTheConflictsOfOthersInTheRecord() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let list = try #require(almaty.kind("CR-3").field(path: "per_person"))
        let names = [("Абенова", "Асел"), ("Омаров", "Ерлан")]
        var persons: [(String, Value)] = []
        for (place, name) in names.enumerated() {
            let known = personWithFather(iin: "85070710001\(place)", name.0, name.1)
            almaty.register("CR-2", "P\(place)", known + [("status", .text("SUSP"))])
            let members = try personWithFather(iin: "85070740001\(place)", name.0, name.1).map { path, value in
                let member = try #require(list.members.first { "person." + $0.path == path })
                return Value.Member(field: member.number, value: value)
            }
            persons.append((list.path, .group(members.sorted { $0.field < $1.field })))
        }
        almaty.register("CR-3", "C1", [("decision", .text("SUSP-WANT"))] + persons)
        try fixture.send(almaty)
        func subject(_ iin: String) throws -> SubjectNumber {
            try #require(try fixture.store.subjects.find(.iin(iin)).first).number
        }
        let other = SubjectBonds.Bond(try subject("850707100011"), try subject("850707400011"))
        #expect(try fixture.store.subjects.conflictList(limit: 10).pairs.count == 2)
        let parts = try fixture.store.personalData.lines(of: [subject("850707400010")]).flatMap(\.parts)
        try act(.block, 1, parts, in: fixture)
        try act(.destroy, 1, in: fixture)
        #expect(try fixture.store.subjects.conflictList(limit: 10).pairs.map(\.pair) == [other])
    }

    /// The act names slots, so its destruction would take whoever is there.
    @Test func aPersonWhoReplacedABlockedOneIsFoundBeforeTheDestruction() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let blocked = person(iin: "850707100017", "Абенова", "Асел")
        let other = person(iin: "520314100012", "Омаров", "Ерлан", birth: "1952-03-14")
        var openings: [String: LogAddress] = [:]
        for (document, card) in [("P1", other), ("P2", blocked), ("P3", other)] {
            almaty.register("CR-2", document, card + [("status", .text("SUSP"))])
            openings[document] = almaty.last
        }
        func correct(_ document: String, to card: [(String, Value)]) throws {
            let opening = try #require(openings[document])
            let writes = try card.enumerated().map { place, field in
                Write(
                    field: try #require(almaty.kind("CR-2").field(path: field.0)).number, place: UInt16(place),
                    value: field.1, replaces: [Dot(at: opening, place: UInt16(place))])
            }
            almaty.amend(.correct, "CR-2", record: ("MVD", document), document + "-c", writes)
            try fixture.send(almaty)
        }
        // A correction before the block changes nothing: the officer has seen its result.
        try correct("P1", to: blocked)
        let subject = try #require(try fixture.store.subjects.find(.iin("850707100017")).first)
        let lines = try fixture.store.personalData.lines(of: subject.members)
        #expect(lines.count == 2)
        try act(.block, 1, lines.flatMap(\.parts), in: fixture)
        let matter = try #require(fixture.store.lawInForce.current.personal.matters[1])
        #expect(try fixture.store.personalData.corrected(since: matter).isEmpty)
        try correct("P2", to: other)
        let numbers = lines.map(\.confirmed).sorted { $0.serial < $1.serial }
        let corrected = try fixture.store.personalData.corrected(since: matter)
        #expect(corrected == Array(numbers.suffix(1)))
    }

    @Test func keysAreDeletedOnlyWhenTheActIsOnTheDisk() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        almaty.register("CR-2", "P1", person(iin: "850707100017", "Абенова", "Асел") + [("status", .text("SUSP"))])
        try fixture.send(almaty)
        let subject = try #require(try fixture.store.subjects.find(.iin("850707100017")).first)
        try act(.block, 1, try fixture.parts(of: subject), in: fixture)
        try act(.destroy, 1, in: fixture)
        let orders = try fixture.store.erasures.orders(after: 0, limit: 100)
        #expect(!orders.isEmpty)
        #expect(try fixture.store.applied().number >= (orders.last?.index.number ?? .max))
    }
}
