import CentreState
import Law
import Records
import Roles
import StoreBase
import TerritoryShard
import Testing
import Wire

/// Tests of amendments whose opening is in the partner's log, while another territory has a card with the same id.
@Suite(FollowedByFeed()) struct EarlyAmendmentTests {
    private let fixture: CentreFixture
    private let stranger: TestTerritory
    private let opener: TestTerritory
    private let partner: TestTerritory

    private static let orders = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]]

    init() throws {
        fixture = try CentreFixture()
        (stranger, opener, partner) = (try fixture.seat("KZ-71"), try fixture.seat("KZ-75"), try fixture.seat("KZ-75"))
    }

    private func search(_ territory: TestTerritory, _ surname: String) -> String {
        territory.register(
            "WN-1", "1", [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515)))] + person(surname, "Асел"))
    }

    /// Amends the opener's search at its partner, which names the opening as `Territory.submit` does.
    private func amend(_ act: DocumentAct, _ document: String, surname: String? = nil) throws -> String {
        let field = try #require(partner.kind("WN-1").field(path: "person.surname")).number
        let writes = [surname].compactMap(\.self).map {
            Write(field: field, place: 0, value: .text($0), replaces: [Dot(at: opener.last, place: 2)])
        }
        let opening = Write(
            field: RecordField.cancelled, place: .max, value: nil, replaces: [Dot(at: opener.last, place: .max)])
        return partner.amend(act, "WN-1", record: ("MVD", "1"), document, writes + [opening])
    }

    private func send(_ order: [Int]) throws {
        for place in order { try fixture.send([stranger, opener, partner][place]) }
    }

    private func record(_ number: String) throws -> StoredRecord {
        try #require(try fixture.store.records.find(number), "no record \(number)")
    }

    /// Returns the surnames in the searches that are not cancelled.
    private func wanted() throws -> [String] {
        let accounted = try fixture.rows("SELECT year, serial FROM record WHERE state = 0")
        let field = try #require(partner.kind("WN-1").field(path: "person.surname")).number
        return try accounted.compactMap { row in
            let number = Serial(year: try #require(UInt16(row[0])), serial: try #require(UInt32(row[1])))
            var state = RecordState()
            for one in try record(ConfirmedNumber(number).text).documents {
                state.apply(one.entry, at: one.at, stamp: one.stamp, opened: one.openedWrites)
            }
            guard case .text(let surname)? = state.view(isSet: { _ in false }).value(of: field) else { return nil }
            return surname
        }.sorted()
    }

    private func expectNothingWaits(_ order: [Int]) throws {
        #expect(try fixture.rows("SELECT at FROM record WHERE state = 2") == [], "\(order)")
        #expect(try fixture.rows("SELECT at FROM finding WHERE code = 'V011' AND withdrawn IS NULL") == [], "\(order)")
        #expect(try fixture.store.check.accounts().differences.isEmpty, "\(order)")
    }

    @Test(arguments: orders) func amendmentsChangeTheirOwnRecordInEveryOrder(order: [Int]) throws {
        let (other, own) = (search(stranger, "Абенова"), search(opener, "Бекова"))
        let amendments = [try amend(.correct, "1-c", surname: "Серікова"), try amend(.cancel, "1-x")]
        try send(order)
        #expect(try wanted() == ["Абенова"])
        #expect(try record(other).documents.count == 1 && record(own).documents.count == 3)
        let confirmed = try record(own).documents.map { ConfirmedNumber($0.confirmed).text }
        #expect(Set(confirmed).count == 3)
        for number in amendments + confirmed { #expect(try record(number).anchor == record(own).anchor) }
        try expectNothingWaits(order)
    }

    @Test(arguments: orders) func aCorrectionReachesTheRecordThatItsOpeningJoins(order: [Int]) throws {
        let numbers = [
            search(stranger, "Абенова"), search(opener, "Абенова"), try amend(.correct, "1-c", surname: "Серікова"),
        ]
        try send(order)
        #expect(try wanted() == ["Серікова"] && Set(numbers.map { try record($0).anchor }).count == 1)
        let received = try fixture.store.downlink(of: "KZ-71", from: 1, maximumBytes: 1 << 20).filter { bytes in
            if case .entry(let entry) = try DownlinkItem(decoding: bytes) { entry.at == partner.last } else { false }
        }
        #expect(received.count == 1, "the other holder gets the correction")
        try expectNothingWaits(order)
    }

    @Test(arguments: orders) func aCancellationWaitsForThePartnersCardBesideAnotherWithItsId(order: [Int]) throws {
        _ = (search(stranger, "Абенова"), search(opener, "Бекова"), search(partner, "Серікова"))
        let seen = Dot(at: opener.last, place: Dot.placeOfSeen)
        let mark = Write(field: RecordField.cancelled, place: 0, value: nil, replaces: [seen])
        _ = partner.amend(.cancel, "WN-1", record: ("MVD", "1"), "c1", [mark])
        try send(order)
        #expect(try wanted() == ["Абенова", "Серікова"])
        try expectNothingWaits(order)
    }

    /// The partner has received the correction of a third node's card, but not that card.
    @Test(arguments: orders) func aCancellationThatSawAnotherCardsCorrectionEndsOnlyItsOwnCard(order: [Int]) throws {
        let third = try fixture.seat("KZ-75")
        _ = (search(third, "Абенова"), search(opener, "Бекова"))
        let field = try #require(third.kind("WN-1").field(path: "person.surname")).number
        let write = Write(field: field, place: 0, value: .text("Серікова"), replaces: [Dot(at: third.last, place: 2)])
        _ = third.amend(.correct, "WN-1", record: ("MVD", "1"), "1-c", [write])
        let seen = [opener.last, third.last].map { Dot(at: $0, place: Dot.placeOfSeen) }.sorted()
        let mark = Write(field: RecordField.cancelled, place: 0, value: nil, replaces: seen)
        _ = partner.amend(.cancel, "WN-1", record: ("MVD", "1"), "1-x", [mark])
        for place in order { try fixture.send([third, opener, partner][place]) }
        #expect(try wanted() == ["Серікова"])
        try expectNothingWaits(order)
    }

    @Test func votersAgreeAfterARebuiltIndex() throws {
        _ = (search(stranger, "Абенова"), search(opener, "Бекова"), try amend(.correct, "1-c", surname: "Серікова"))
        try send([0, 2])
        #expect(try wanted() == ["Абенова"], "a waiting correction changes nothing")
        try send([1])
        #expect(try wanted() == ["Абенова", "Серікова"])
        // The id of the correction is still in use, and the id of the record that has ended is not.
        stranger.register("CR-1", "1-c", [])
        _ = try amend(.cancel, "1-x")
        try send([0, 2])
        let other = try CentreFixture(isStarted: false)
        try other.replay(fixture.history, inGroupsOf: 2, reopening: true)
        for (own, theirs) in zip(
            try fixture.store.check.stateDigests().tables, try other.store.check.stateDigests().tables)
        {
            #expect(own.digest == theirs.digest, "\(own.name)")
        }
    }

    /// The partner's log names the old addresses, where another branch of that log has a correction of the same field.
    @Test func amendmentsReplaceValuesThatWereMovedAndNoOthers() throws {
        let field = try #require(partner.kind("WN-1").field(path: "case_no")).number
        func correct(_ node: TestTerritory, _ document: String, _ text: String, _ dots: [Dot]) {
            let write = Write(field: field, place: 0, value: .text(text), replaces: dots)
            node.amend(.correct, "WN-1", record: ("MVD", "1"), document, [write])
        }
        let number = search(opener, "Бекова")
        correct(opener, "stays", "75-1", [])
        let old = opener.last
        let heir = try fixture.seat("KZ-75")
        correct(heir, "moved", "75-2", [])
        heir.amend(.cancel, "WN-1", record: ("MVD", "1"), "1-x", [])
        for node in [opener, heir] { try fixture.send(node) }

        var seen = try record(number).documents.filter { $0.at.author == heir.author }
        for place in seen.indices { seen[place].at = LogAddress(author: old.author, index: old.index + UInt64(place)) }
        let writes = [
            Write(field: field, place: 0, value: .text("75-1"), replaces: [Dot(at: seen[0].at, place: 0)]),
            Write(field: RecordField.cancelled, place: 1, value: nil, replaces: [Dot(at: seen[1].at, place: .max)]),
        ]
        partner.amend(.correct, "WN-1", record: ("MVD", "1"), "1-c", StableEntryNames(seen).added(to: writes))
        try fixture.send(partner)
        #expect(try wanted() == ["Бекова"], "the cancellation stays undone")
        #expect(try fixture.store.records.discrepancies(limit: 9).isEmpty)
        let replaced = try record(number).documents.resolvingNames.flatMap { $0.entry.writes + $0.openedWrites }
        #expect(!replaced.flatMap(\.replaces).contains { $0.at == old })
    }
}
