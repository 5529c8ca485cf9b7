import Consensus
import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// A clock that runs ahead must not put a wrong year into numbers. It must not stop nodes with a right clock.
struct ClockTests {
    private static let day: UInt64 = 86_400_000

    /// Returns a bench that the centre has welcomed, and whose clock runs ahead of the centre's or behind it.
    private func welcomed(
        ahead: UInt64 = 0, behind: UInt64 = 0, state: TerritoryState = Territory.genesis(of: TerritoryBench.seat)
    ) -> (TerritoryBench, TerritoryTurn) {
        var bench = TerritoryBench(state: state)
        let centre = bench.moment.wallMilliseconds + behind
        bench.moment.wallMilliseconds += ahead
        _ = bench.run(.linkUp(Session(1)))
        let welcome = Welcome(
            frontier: Frontier(author: 4, index: 0, digest: Territory.genesis(of: TerritoryBench.seat).digest),
            pass: [UInt8](repeating: 9, count: UplinkLimits.sessionTokenBytes), wallMilliseconds: centre,
            windowBytes: UplinkLimits.windowBytes, downlinkLast: 0)
        let turn = bench.run(.received(Session(1), .welcome(welcome)))
        return (bench, turn)
    }

    /// Registers a document and returns the year of its number; nil if it gets none.
    private func year(_ document: String, _ bench: inout TerritoryBench) -> UInt16? {
        if case .registered(_, let number)? = bench.submit(TerritoryBench.draft(document)).first {
            number.year
        } else {
            nil
        }
    }

    @Test func noNumberIsAssignedWhileTheClockIsYearsAhead() {
        var (bench, turn) = welcomed(ahead: 3_652 * Self.day)
        #expect(turn.remarks.contains { $0.contains("3652 days ahead") })
        guard case .unavailable(.readOnly(let reason))? = bench.submit(TerritoryBench.draft("a")).first else {
            Issue.record("the node did not refuse the document")
            return
        }
        #expect(reason.contains("trust-clock"))
        bench.moment.wallMilliseconds -= 3_652 * Self.day
        let year1 = year("a", &bench)
        #expect(year1 == 2026)
    }

    @Test func theOperatorCanConfirmAClockThatIsAhead() {
        var (bench, _) = welcomed(ahead: 2 * Self.day)
        _ = bench.run(.clockTrusted)
        let year2 = year("a", &bench)
        #expect(year2 == 2026)
    }

    @Test func aConfirmedClockIsCheckedAgainAfterAJump() {
        var (bench, _) = welcomed(ahead: 2 * Self.day)
        _ = bench.run(.clockTrusted)
        bench.moment.wallMilliseconds += 300 * Self.day
        let remarks = bench.run(.tick).remarks
        #expect(remarks.contains { $0.contains("jumped 300 days ahead since `trust-clock`") })
        let year1 = year("a", &bench)
        bench.moment.wallMilliseconds -= 302 * Self.day
        _ = bench.run(.tick)
        let year2 = year("a", &bench)
        #expect(year1 == nil && year2 == 2026)
    }

    @Test func aJumpAfterAConfirmationStaysAFaultWhenTheConnectionCloses() {
        var (bench, _) = welcomed(ahead: 2 * Self.day)
        _ = bench.run(.clockTrusted)
        let centre = bench.moment.wallMilliseconds - 2 * Self.day
        bench.moment.wallMilliseconds += 300 * Self.day
        _ = bench.run(.received(Session(1), .keepAlive(wallMilliseconds: centre, backlog: 0)))
        _ = bench.run(.linkDown(Session(1)))
        let year1 = year("a", &bench)
        #expect(year1 == nil)
    }

    @Test func numbersAreAssignedAgainAfterTheCentresClockIsCorrectedOnTheOpenConnection() {
        var (bench, _) = welcomed(ahead: 2 * Self.day)
        let year1 = year("a", &bench)
        let right = UplinkMessage.keepAlive(wallMilliseconds: bench.moment.wallMilliseconds, backlog: 0)
        let turn = bench.run(.received(Session(1), right))
        #expect(turn.remarks.contains { $0.contains("trusted again") })
        #expect(bench.role.clockOffset == 0)
        let year2 = year("a", &bench)
        #expect(year1 == nil && year2 == 2026)
    }

    /// The centre's certificate seems to have expired, so no connection opens. Only the time arrives.
    @Test func noNumberIsAssignedIfTheCentreShowsWithoutAConnectionThatTheClockIsAYearAhead() {
        var bench = TerritoryBench()
        let year1 = year("a", &bench)
        let centre = bench.moment.wallMilliseconds
        bench.moment.wallMilliseconds += 365 * Self.day
        let turn = bench.run(.clockHeard(wallMilliseconds: centre), .called(.failed))
        #expect(turn.remarks.contains { $0.contains("365 days ahead") && $0.contains("trust-clock") })
        let year2 = year("b", &bench)
        bench.moment.wallMilliseconds -= 365 * Self.day
        let year3 = year("b", &bench)
        #expect(year1 == 2026 && year2 == nil && year3 == 2026)
    }

    @Test func aClockMinutesAheadIsReportedOnceAndStopsNothing() {
        var (bench, turn) = welcomed(ahead: 10 * 60_000)
        #expect(turn.remarks.count { $0.contains("10 minutes ahead") } == 1)
        let remarks = bench.run(.tick).remarks
        #expect(remarks == [])
        let year3 = year("a", &bench)
        #expect(year3 == 2026)
    }

    @Test func withoutAConnectionOnlyAClockFarAfterTheLastEntryNeedsConfirmation() {
        var bench = TerritoryBench()
        let year4 = year("a", &bench)
        #expect(year4 == 2026)
        var later = TerritoryBench(state: bench.role.state)
        later.index = bench.index
        later.moment.wallMilliseconds += 399 * Self.day
        let year5 = year("b", &later)
        #expect(year5 == 2027)
        var muchLater = TerritoryBench(state: bench.role.state)
        muchLater.moment.wallMilliseconds += 401 * Self.day
        let year6 = year("b", &muchLater)
        #expect(year6 == nil)
        _ = muchLater.run(.clockTrusted)
        let year7 = year("b", &muchLater)
        #expect(year7 == 2027)
    }

    /// While a virtual machine is paused, its monotonic clock stands still. The wall clock is set right afterwards.
    @Test func aMachineThatPausedForDaysWithoutAConnectionStillRegisters() {
        var (bench, _) = welcomed()
        _ = bench.run(.linkDown(Session(1)))
        bench.moment.wallMilliseconds += 3 * Self.day
        _ = bench.run(.tick)
        let year1 = year("a", &bench)
        #expect(year1 == 2026)
        bench.moment.wallMilliseconds += 401 * Self.day
        let remarks = bench.run(.tick).remarks
        #expect(remarks.contains { $0.contains("401 days after the last entry") && $0.contains("trust-clock") })
        let year2 = year("b", &bench)
        #expect(year2 == nil)
    }

    @Test func aClockThatWasAheadOfTheCentresStaysRefusedWithoutTheConnection() {
        var (bench, _) = welcomed(ahead: 2 * Self.day)
        _ = bench.run(.linkDown(Session(1)))
        _ = bench.run(.tick)
        let year1 = year("a", &bench)
        bench.moment.wallMilliseconds -= 2 * Self.day
        _ = bench.run(.tick)
        let year2 = year("a", &bench)
        #expect(year1 == nil && year2 == 2026)
    }

    @Test func numbersHaveTheRightYearAfterTheClockIsCorrected() {
        var bench = TerritoryBench()
        bench.moment.wallMilliseconds += 3_652 * Self.day
        let year8 = year("a", &bench)
        #expect(year8 == 2036)
        bench.moment.wallMilliseconds -= 3_652 * Self.day
        let year9 = year("b", &bench)
        #expect(year9 == 2026)
    }

    /// The timestamps are then only hours ahead. Without another clock, that does not show which time is right.
    @Test func aClockThatTheCentreConfirmsSetsTheYearAtOnce() {
        let (hour, newYear) = (Self.day / 24, UInt64(1_798_743_600_000))
        var bench = TerritoryBench()
        func number(_ document: String) -> Serial? {
            guard case .registered(_, let number)? = bench.submit(TerritoryBench.draft(document)).first else {
                return nil
            }
            return number
        }
        bench.moment.wallMilliseconds = newYear + 10 * hour
        let first = number("a")
        bench.moment.wallMilliseconds -= 30 * hour
        let second = number("b")
        #expect(first == Serial(year: 2027, serial: 1) && second == Serial(year: 2027, serial: 2))
        _ = bench.run(.clockHeard(wallMilliseconds: bench.moment.wallMilliseconds))
        let third = number("c")
        #expect(third == Serial(year: 2026, serial: 1))
        bench.moment.wallMilliseconds += 21 * hour
        bench.moment.steadyMilliseconds += 21 * hour
        let fourth = number("d")
        #expect(fourth == Serial(year: 2027, serial: 3), "no number is assigned twice")
    }

    @Test func aClockThatFellBackDoesNotSetTheYear() {
        var bench = TerritoryBench()
        let year1 = year("a", &bench)
        bench.moment.wallMilliseconds -= 6 * 365 * Self.day
        let year2 = year("b", &bench)
        #expect(year1 == 2026 && year2 == 2026)
    }

    @Test func aClockBehindTheCentresDoesNotSetTheYear() {
        var bench = TerritoryBench()
        bench.moment.wallMilliseconds += 350 * Self.day
        let year1 = year("a", &bench)
        var (behind, _) = welcomed(behind: 350 * Self.day, state: bench.role.state)
        let year2 = year("b", &behind)
        #expect(year1 == 2027 && year2 == 2027)
    }

    @Test func aMovedEntryKeepsItsYearAlthoughItsStampIsFromAWrongClock() {
        var bench = TerritoryBench()
        bench.moment.wallMilliseconds += 3_652 * Self.day
        _ = bench.submit(TerritoryBench.draft("a"))
        bench.moment.wallMilliseconds -= 3_652 * Self.day
        let written = bench.run(.submit(Ticket(9), [TerritoryBench.draft("b")])).appended[0]
        #expect(written.entry.stamp.milliseconds > bench.moment.wallMilliseconds + 3_000 * Self.day)
        let seat = TerritorySeat(
            cluster: TerritoryBench.seat.cluster, territory: "KZ-75", author: AuthorNumber(9), seat: 2)
        var state = Territory.genesis(of: seat)
        state.aside = 1
        var role = Territory(seat: seat, state: state)
        let moved = MovedEntry(
            row: 1, origin: Origin(at: written.at, digest: Digest.of([1]).bytes), entry: written.entry,
            identity: TerritoryBench.id("b"), content: Token(high: 1, low: 0), tokens: [], keepsNumber: false)
        let turn = role.step([.moved(first: 1, [moved])], rows: TerritoryRows(), at: bench.moment)
        guard case .document(let document)? = turn.appended.first?.entry.body else {
            Issue.record("the entry was not moved")
            return
        }
        #expect(document.number == Serial(year: 2026, serial: 1))
    }

    @Test func aCentreNodeWithAClockDaysAheadLeadsOnlyAfterConfirmation() throws {
        var bench = try CentreBench(voters: [1, 2, 3])
        bench.ahead = 2 * Self.day
        bench.give(.clockHeard(2, wallMilliseconds: bench.moment.wallMilliseconds - bench.ahead))
        for _ in 0..<200 {
            bench.give(.tick)
            bench.answerAsSecond()
        }
        #expect(!bench.centre.isLeader && bench.centre.clockFault != nil)
        bench.give(.clockTrusted)
        bench.lead()
    }

    @Test func theCentresNumbersHaveTheRightYearAfterTheClockIsCorrected() throws {
        var bench = try CentreBench()
        func years() -> [UInt16] {
            bench.persisted.flatMap(\.entries).flatMap { entry -> [UInt16] in
                guard case .proposal(let bytes) = entry.payload, let proposal = try? Proposal(decoding: bytes),
                    case .own(let entries) = proposal.payload
                else { return [] }
                return entries.compactMap { bytes in
                    guard case .document(let document)? = (try? EntryCodec.decode(bytes))?.body else { return nil }
                    return document.number.year
                }
            }
        }
        bench.give(.tick)
        bench.ahead = 350 * Self.day
        bench.give(.submit(Ticket(1), [.document(TerritoryBench.draft("a"))]))
        #expect(years() == [2027])
        bench.ahead = 0
        bench.give(.submit(Ticket(2), [.document(TerritoryBench.draft("b"))]))
        #expect(years() == [2027, 2026])
    }
}
