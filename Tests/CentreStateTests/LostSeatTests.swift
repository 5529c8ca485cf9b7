import CentreState
import Law
import Records
import Roles
import Storage
import Testing
import Uplink
import Vault
import Wire

/// Seats that a centre has lost, and the nodes that continue in their place.
@Suite struct LostSeatTests {
    private let fixture: CentreFixture

    init() throws {
        fixture = try CentreFixture()
    }

    private func search(_ territory: TestTerritory) -> String {
        territory.register(
            "WN-1", "W1",
            [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515))), ("case_no", .text("75-1"))]
                + person(iin: nil, "Әбенова", "Әсел"))
    }

    /// Provisional numbers contain the number of the seat, and a lost seat has assigned some.
    @Test func aSeatAfterARecoveryHasTheNumberOfNoLostSeat() throws {
        #expect(try fixture.seat("KZ-75").seat == 1)
        let recovery = Recovery(
            generation: 1, number: 68, name: "centre-3", address: "h:1", kept: 9, officer: "operator")
        try fixture.own(.control(.recovered(recovery)))
        #expect(try fixture.seat("KZ-75").seat == 10)
        #expect(try fixture.seat("KZ-79").seat == 9)
    }

    @Test func restoresAtOtherSecondsSkipOtherSeatsAndNeverGiveAUsedOne() throws {
        func seats(_ count: Int, after second: UInt32, number: UInt32) throws -> [UInt32] {
            let recovery = Recovery(
                generation: 127 * 14_000_000 + second, number: number, name: "c", address: "h:1", kept: 9, officer: "o")
            try fixture.own(.control(.recovered(recovery)))
            return try (0..<count).map { _ in try fixture.seat("KZ-75").seat }
        }
        #expect(try seats(8, after: 1, number: 100) == Array(17...24))
        #expect(try seats(2, after: 127, number: 200) == [25, 26])
        #expect(try seats(1, after: 127 + 126, number: 300) == [1027])
    }

    @Test func anAdoptedEntryThatTheCentreHoldsCountsOnce() throws {
        let former = try fixture.seat("KZ-75")
        let begin = former.stamp
        let number = search(former)
        guard case .advanced(let frontier) = try fixture.send(former) else {
            Issue.record("the batch was not taken")
            return
        }
        let present = try fixture.seat("KZ-75")
        // A moved entry keeps its stamp.
        present.stamp = begin
        present.origin = Origin(at: former.last, digest: frontier.digest.bytes)
        let moved = search(present)
        try fixture.send(present)
        let record = try #require(try fixture.store.records.find(number))
        #expect(try fixture.store.records.find(moved)?.anchor == record.anchor)
        #expect(record.documents.count == 1)
    }

    @Test func anAdoptedCorrectionThatTheCentreHoldsKeepsItsNumber() throws {
        func correct(_ territory: TestTerritory) throws {
            let field = try #require(territory.kind("WN-1").field(path: "case_no")).number
            territory.amend(
                .correct, "WN-1", record: ("MVD", "W1"), "W1-c", [Write(field: field, place: 0, value: .text("75-2"))])
        }
        func numbers(of author: AuthorNumber) throws -> [UInt32] {
            let items = try fixture.store.downlink(of: "KZ-75", from: 1, maximumBytes: 1 << 20)
            return try items.flatMap { bytes -> [UInt32] in
                guard case .receipts(let receipts) = try DownlinkItem(decoding: bytes), receipts.author == author else {
                    return []
                }
                return receipts.confirmed
            }
        }
        let former = try fixture.seat("KZ-75")
        _ = search(former)
        let begin = former.stamp
        try correct(former)
        guard case .advanced(let frontier) = try fixture.send(former) else {
            Issue.record("the batch was not taken")
            return
        }
        #expect(try numbers(of: former.author) == [0, 1, 2])
        let present = try fixture.seat("KZ-75")
        present.stamp = begin
        present.origin = Origin(at: former.last, digest: frontier.digest.bytes)
        try correct(present)
        try fixture.send(present)
        #expect(try numbers(of: present.author) == [0, 2])
    }

    @Test(arguments: [0, 1]) func aNewSeatEndsOnlyTheLogOfTheNodeThatRequestedIt(requester: Int) throws {
        let nodes = try [fixture.seat("KZ-75"), fixture.seat("KZ-75")].map(\.author)
        let outcome = try fixture.own(
            .control(
                .reseated(
                    secretHash: [1], name: "n", territory: "KZ-75", former: nodes[requester], cause: .behind,
                    author: AuthorNumber(0), seat: 0)))
        guard case .seated(_, let successor, _) = outcome else {
            Issue.record("the node got no new seat: \(outcome)")
            return
        }
        #expect(try fixture.store.seat(of: nodes[requester])?.successor == successor)
        #expect(try fixture.store.seat(of: nodes[1 - requester])?.successor == nil)
    }
}
