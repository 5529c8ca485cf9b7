import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import Testing
import Wire

/// Tests of what stands beside "wanted" when the reason for a search is gone.
@Suite(FollowedByWatchList()) struct SearchRemarkTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    private static let day = Day(year: 2025, month: 3, day: 3)
    private static let suspect = person(iin: "850707100017", "Әбенова", "Әсел")

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func register(_ kind: String, _ document: String, _ values: [(String, Value)]) throws {
        almaty.register(kind, document, values)
        try fixture.send(almaty)
    }

    private func suspectIsNamed() throws {
        let values = [("case_no", Value.text("75-1")), ("status", .text("SUSP")), ("doc_date", .day(Self.day))]
        try register("CR-2", "P1", values + Self.suspect)
    }

    private func searchBegins() throws {
        let values = [("case_no", Value.text("75-1")), ("wanted_ground", .text("INQ")), ("started", .day(Self.day))]
        try register("WN-1", "W1", values + Self.suspect)
    }

    private func caseEnds() throws {
        try register(
            "CR-3", "D1",
            [("case_no", .text("75-1")), ("decision", .text("TERM-R")), ("decision_date", .day(Self.day))])
    }

    private func movedCaseEnds(in number: String, after days: Int) throws {
        let decided = Value.day(Self.day.adding(days: days))
        try register(
            "CR-3", "D1", [("case_no", .text(number)), ("decision", .text("TERM-R")), ("decision_date", decided)])
    }

    private func remarks() throws -> [String] {
        let search = try #require(try fixture.store.accounts.list(type: "3", limit: 1).first)
        return try fixture.store.remarks.grounds(of: search, on: Self.day).map(\.code)
    }

    private func findings() throws -> Int {
        try fixture.store.findings.list(.init(code: "R306", isOpen: true)).count
    }

    /// The cards of a case come in any order.
    @Test(arguments: [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]])
    func aSearchShowsThatItsReasonIsGoneUntilItEnds(order: [Int]) throws {
        let cards = [suspectIsNamed, searchBegins, caseEnds]
        for place in order { try cards[place]() }
        #expect(try remarks() == ["R306"] && findings() == 1)
        try register(
            "WN-2", "E1",
            [
                ("start_ref", .text("MVD/W1")), ("outcome", .text("CANCEL")), ("date", .day(Self.day)),
                ("case_no", .text("75-1")),
            ])
        #expect(try remarks() == [] && findings() == 0)
        #expect(try fixture.store.check.accounts().holds)
    }

    /// The card of the search still has the former number of the case.
    @Test(arguments: [[0, 1, 2, 3], [3, 2, 1, 0], [2, 0, 3, 1], [1, 3, 0, 2]])
    func aSearchUnderTheFormerNumberShowsThatTheMovedCaseHasEnded(order: [Int]) throws {
        let cards: [() throws -> Void] = [
            suspectIsNamed, searchBegins, { try caseMoves("P2", from: "75-1", to: "10-7", after: 1) },
            { try movedCaseEnds(in: "10-7", after: 2) },
        ]
        for place in order { try cards[place]() }
        #expect(try remarks().contains("R306") && findings() == 1)
    }

    /// No decision in the new case ends such an entry before the card of the fingerprints has its number.
    @Test func anEntryUnderTheFormerNumberOfACaseHasARemark() throws {
        let taken = [("case_no", Value.text("75-1")), ("reason", .text("DETAINED")), ("taken_at", .day(Self.day))]
        try register("FP-1", "F1", taken + Self.suspect)
        let joined = [("case_no", Value.text("75-1")), ("decision", .text("JOIN")), ("decision_date", .day(Self.day))]
        try register("CR-3", "D1", joined)
        let entry = try #require(try fixture.store.accounts.list(type: "2", limit: 1).first)
        #expect(try fixture.store.remarks.grounds(of: entry, on: Self.day).map(\.code) == ["R305"])
    }

    private func fingerprintsAreTaken() throws {
        let values = [("case_no", Value.text("75-1")), ("reason", .text("CUSTODY")), ("taken_at", .day(Self.day))]
        try register("FP-1", "F1", values + Self.suspect)
    }

    private func caseMoves(_ document: String, from former: String, to number: String, after days: Int) throws {
        let values = [
            ("case_no", Value.text(number)), ("former_case_no", .text(former)), ("status", .text("SUSP")),
            ("doc_date", .day(Self.day.adding(days: days))),
        ]
        try register("CR-2", document, values + Self.suspect)
    }

    /// The cards come in any order, and none of them has both the first and the last number.
    @Test(arguments: [[0, 1, 2, 3], [3, 2, 1, 0], [2, 0, 3, 1], [1, 3, 0, 2]])
    func fingerprintsFollowACaseThatMovesTwiceAndEnds(order: [Int]) throws {
        let cards: [() throws -> Void] = [
            fingerprintsAreTaken,
            { try caseMoves("P1", from: "75-1", to: "10-7", after: 1) },
            { try caseMoves("P2", from: "10-7", to: "20-3", after: 2) },
            { try movedCaseEnds(in: "20-3", after: 3) },
        ]
        for place in order { try cards[place]() }
        let entries = try fixture.store.accounts.list(type: "2", limit: 10)
        #expect(entries.map(\.state).sorted() == ["MOVED", "MOVED", "REHAB"])
        #expect(entries.allSatisfy { $0.isEnded })
        #expect(try fixture.store.findings.list(.init(code: "R305", isOpen: true)).isEmpty)
        #expect(try fixture.store.check.accounts().holds)
    }

    @Test func fingerprintsFollowACaseThatMovesAndComesBack() throws {
        func open() throws -> StoredAccount {
            let open = try fixture.store.accounts.list(type: "2", limit: 10).filter { !$0.isEnded }
            #expect(open.map(\.state) == ["CUSTODY"])
            return try #require(open.first)
        }
        try fingerprintsAreTaken()
        let first = try open()
        try caseMoves("P1", from: "75-1", to: "10-7", after: 1)
        let second = try open()
        #expect(second.number != first.number)
        #expect(try fixture.store.accounts.entry(type: "2", number: second.number.text)?.state == "CUSTODY")
        #expect(try fixture.store.accounts.entry(type: "2", number: first.number.text)?.state == "MOVED")
        try caseMoves("P2", from: "10-7", to: "75-1", after: 2)
        #expect(try open().number == first.number)
        #expect(try fixture.store.check.accounts().holds)
    }

    @Test func aSearchWithItsReasonHasNoRemark() throws {
        try suspectIsNamed()
        try searchBegins()
        #expect(try remarks() == [] && findings() == 0)
    }
}
