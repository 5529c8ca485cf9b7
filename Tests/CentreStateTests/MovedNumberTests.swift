import CentreState
import Law
import Records
import Roles
import Storage
import Testing
import Uplink
import Vault
import Wire

/// Confirmed and provisional numbers after a data loss at the centre, and after a move of the documents to another log.
/// People have papers with the numbers, so each number must lead to its document.
@Suite struct MovedNumberTests {
    /// Centre that has lost documents of two territories. The node of KZ-75 failed after that.
    private final class Loss {
        let almaty: TestTerritory
        let shymkent: TestTerritory
        let after: CentreFixture
        /// Reports of the nodes, and the batch that the node of KZ-79 sends again.
        let told: [Proposal.Payload]
        let shymkentsBatch: Proposal.Payload
        /// Numbers of the document `a1`: provisional and confirmed.
        let numbers: (provisional: String, confirmed: String)

        init() throws {
            let lost = try CentreFixture()
            (almaty, shymkent) = (try lost.seat("KZ-75"), try lost.seat("KZ-79"))
            _ = Self.register(almaty, "a0")
            try lost.send(almaty)
            let kept = lost.history
            _ = Self.register(shymkent, "s1")
            let provisional = Self.register(almaty, "a1")
            shymkentsBatch = shymkent.batch()
            try lost.apply([shymkentsBatch, almaty.batch()])
            let confirmed = try #require(try lost.store.records.find(provisional)).confirmed
            numbers = (provisional, ConfirmedNumber(confirmed).text)
            told = [try Self.told(almaty, by: lost), try Self.told(shymkent, by: lost)]
            after = try CentreFixture(isStarted: false)
            try after.replay(kept, inGroupsOf: 3, reopening: false)
            let recovery = Recovery(
                generation: 1, number: 68, name: "centre-3", address: "h:1", kept: 9, officer: "operator")
            try after.own(.control(.recovered(recovery)))
        }

        static func register(_ territory: TestTerritory, _ name: String) -> String {
            territory.register(
                "WN-1", name,
                [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515))), ("case_no", .text(name))]
                    + person(iin: nil, "Әбенова", "Әсел"))
        }

        private static func told(_ territory: TestTerritory, by lost: CentreFixture) throws -> Proposal.Payload {
            let items = try lost.store.downlink(of: territory.territory, from: 1, maximumBytes: 1 << 20).filter {
                if case .receipts = try DownlinkItem(decoding: $0) { true } else { false }
            }
            return .told(
                ReceivedNumbers(
                    author: territory.author.number, through: territory.last.index, items: items, isLast: true))
        }

        /// Seats another node in place of a failed one.
        func heir(of former: TestTerritory) throws -> TestTerritory {
            let seated = try after.own(
                .control(
                    .reseated(
                        secretHash: [UInt8(former.author.number)], name: "heir", territory: former.territory,
                        former: former.author, cause: .behind, author: AuthorNumber(0), seat: 0)))
            guard case .seated(_, let author, let seat) = seated else {
                preconditionFailure("the territory was not seated: \(seated)")
            }
            return TestTerritory(
                territory: former.territory, author: author, seat: seat, catalogue: after.catalogue)
        }

        /// Returns the place that `a1` had, with the number that its node had received.
        func place(confirmed: UInt32? = nil) -> FormerPlace {
            FormerPlace(
                at: almaty.last, seat: almaty.seat, provisional: Serial(year: 2026, serial: 2),
                confirmed: confirmed.map { Serial(year: 2026, serial: $0) })
        }

        /// Moves `a1` to the log of another node. Returns its new provisional number.
        func move(to heir: TestTerritory, _ places: [FormerPlace]) throws -> String {
            try after.send(heir)
            heir.origin = Origin(at: almaty.last, digest: Digest.of([1]).bytes)
            heir.formerPlaces = places
            let number = Self.register(heir, "a1")
            (heir.origin, heir.formerPlaces) = (nil, [])
            try after.send(heir)
            return number
        }

        func confirmed(_ number: String) throws -> UInt32? {
            try after.store.records.find(number)?.confirmed.serial
        }
    }

    /// - Parameter way: how the centre learns the number: from the report of the failed node, or from the entry. A
    ///   stored entry can name only the first address.
    @Test(arguments: ["report", "entry", "report without places"])
    func aMovedDocumentKeepsItsConfirmedNumber(way: String) throws {
        let loss = try Loss()
        #expect(loss.numbers.confirmed == "2026/00000003")
        if way == "entry" { try loss.after.apply([loss.told[1]]) } else { try loss.after.apply(loss.told) }
        let heir = try loss.heir(of: loss.almaty)
        let places = [loss.place(confirmed: way == "entry" ? 3 : nil)]
        let moved = try loss.move(to: heir, way == "report without places" ? [] : places)
        try loss.after.apply([loss.shymkentsBatch])
        #expect(try loss.confirmed(moved) == 3)
        #expect(try loss.confirmed(loss.numbers.confirmed) == 3)
        if way != "report without places" {
            let record = try #require(try loss.after.store.records.find(loss.numbers.provisional))
            #expect(record.confirmed.serial == 3)
            #expect(try loss.after.store.records.address(of: loss.numbers.provisional) == heir.last)
            let numbers = try loss.after.store.records.formerNumbers(of: moved)
            #expect(numbers.former == [loss.numbers.provisional] && numbers.others.isEmpty)
        }
        let next = Loss.register(loss.shymkent, "new")
        try loss.after.send(loss.shymkent)
        #expect(try loss.confirmed(next) == 4, "the number of the moved document is not given again")
    }

    /// The second move happens before the centre has the document.
    @Test func aDocumentKeepsItsNumberOverSeveralMoves() throws {
        let loss = try Loss()
        try loss.after.apply(loss.told)
        let heir = try loss.heir(of: loss.heir(of: loss.almaty))
        let between = FormerPlace(
            at: LogAddress(author: AuthorNumber(heir.author.number - 1), index: 2), seat: heir.seat - 1,
            provisional: Serial(year: 2026, serial: 1))
        let moved = try loss.move(to: heir, [loss.place(), between])
        #expect(try loss.confirmed(moved) == 3)
        for number in try loss.after.store.records.formerNumbers(of: moved).former {
            #expect(try loss.confirmed(number) == 3)
        }
        #expect(try loss.after.store.records.formerNumbers(of: moved).former.count == 2)
    }

    /// The failed node had reported nothing, so the centre gave its number to another document.
    @Test func aNumberThatWasGivenAgainLeadsToBothDocuments() throws {
        let loss = try Loss()
        try loss.after.apply([loss.told[1], loss.shymkentsBatch])
        let other = Loss.register(loss.shymkent, "other")
        try loss.after.send(loss.shymkent)
        #expect(try loss.confirmed(other) == 3)
        let moved = try loss.move(to: loss.heir(of: loss.almaty), [loss.place(confirmed: 3)])
        #expect(try loss.confirmed(moved) == 4)
        #expect(try loss.after.store.records.find(loss.numbers.confirmed)?.territory == "KZ-79")
        let numbers = try loss.after.store.records.formerNumbers(of: loss.numbers.confirmed)
        #expect(numbers.others.map(\.confirmed.serial) == [4] && numbers.former.isEmpty)
        #expect(try loss.confirmed(loss.numbers.provisional) == 4)
        let notices = try loss.after.store.downlink(of: "KZ-75", from: 1, maximumBytes: 1 << 20).compactMap { bytes in
            if case .notice(let notice) = try DownlinkItem(decoding: bytes) { notice.code } else { nil as String? }
        }
        #expect(notices == ["renumbered"])
    }

    /// Another copy of the directory got a seat of its own. Its document was at the same address as one of the
    /// original.
    @Test func aReservedNumberBelongsToTheNodeThatStillWritesTheLog() throws {
        let loss = try Loss()
        try loss.after.apply(loss.told)
        let copy = try loss.after.seat("KZ-75")
        let moved = try loss.move(to: copy, [loss.place()])
        #expect(try loss.confirmed(moved) == 4)
        #expect(try loss.after.store.records.lostDocument(with: loss.numbers.confirmed) == loss.almaty.last)
    }

    @Test func aNumberWithoutItsDocumentStaysReservedAndIsExplained() throws {
        let loss = try Loss()
        try loss.after.apply(loss.told + [loss.shymkentsBatch])
        let heir = try loss.heir(of: loss.almaty)
        _ = Loss.register(heir, "new")
        try loss.after.send(heir)
        #expect(try loss.after.store.records.find(loss.numbers.confirmed) == nil)
        #expect(try loss.after.store.records.lostDocument(with: loss.numbers.confirmed) == loss.almaty.last)
        let seat = try #require(try loss.after.store.seats().first { $0.author == heir.author })
        #expect(try loss.after.store.seating.report(of: seat, limit: 9)?.reservedNumbers == 1)
    }
}
