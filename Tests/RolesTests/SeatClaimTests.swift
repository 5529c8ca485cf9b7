import Records
import Roles
import Testing
import Uplink
import Vault

/// Hellos and requests for a new seat that show the newest session token while another session of the log is open.
struct SeatClaimTests {
    private let open = Session(1)
    private let claiming = Session(2)
    private let pass = [UInt8](repeating: 1, count: 16)

    private func claimed(bySeatRequest: Bool) throws -> CentreBench {
        var bench = try CentreBench()
        bench.give()
        bench.link(open)
        keepAlive(&bench)
        bench.now += 500
        guard bySeatRequest else {
            bench.link(claiming, pass: pass, drawn: 2)
            return bench
        }
        try requestSeat(&bench, showing: pass)
        return bench
    }

    private func requestSeat(_ bench: inout CentreBench, showing shown: [UInt8]) throws {
        let request = Reseat(
            cluster: CentreBench.cluster, version: UplinkLimits.version, author: CentreBench.territory.number, last: 0,
            cause: .behind, treeSeed: try #require(Secret([UInt8](repeating: 3, count: Secret.byteCount))),
            wallMilliseconds: bench.moment.wallMilliseconds, pass: shown)
        bench.give(.linkUp(claiming, CentrePeer(name: "kz-75-1", territory: "KZ-75"), pass: pass))
        bench.give(.received(claiming, .reseat(request)))
    }

    private func keepAlive(_ bench: inout CentreBench, writtenAgo: UInt64 = 0) {
        let message = UplinkMessage.keepAlive(wallMilliseconds: bench.moment.wallMilliseconds - writtenAgo, backlog: 0)
        bench.give(.received(open, message), .tick)
    }

    private func isGranted(_ bench: CentreBench) -> Bool {
        bench.sent(claiming).contains { if case .welcome = $0 { true } else { false } }
            || bench.immediateEffects.contains { if case .reseat = $0 { true } else { false } }
    }

    @Test(arguments: [false, true]) func aCloneIsFencedAndTheLiveSessionStays(bySeatRequest: Bool) throws {
        var bench = try claimed(bySeatRequest: bySeatRequest)
        bench.now += 2_500
        keepAlive(&bench)
        #expect(bench.sent(claiming) == [.refused(.copyOfConnected)] && !isGranted(bench))
        #expect(!bench.isClosed(open) && bench.centre.contacts[CentreBench.territory]?.isConnected == true)
    }

    @Test(arguments: [false, true]) func aReconnectingNodeWaitsUntilItsOldSessionIsSilent(bySeatRequest: Bool) throws {
        var bench = try claimed(bySeatRequest: bySeatRequest)
        bench.now += UplinkLimits.deadMilliseconds - 501
        bench.give(.tick)
        #expect(!isGranted(bench) && !bench.isClosed(open))
        bench.now += 1
        bench.give(.tick)
        #expect(isGranted(bench) && bench.isClosed(open) && !bench.isClosed(claiming))
    }

    @Test(arguments: [false, true]) func aLateKeepAliveOfItsOwnFormerConnectionFencesNoNode(bySeatRequest: Bool) throws
    {
        var bench = try claimed(bySeatRequest: bySeatRequest)
        bench.now += 100
        keepAlive(&bench)
        bench.now += 2_000
        keepAlive(&bench, writtenAgo: 2_200)
        #expect(bench.sent(claiming) == [])
        bench.give(.linkDown(open), .tick)
        #expect(isGranted(bench))
    }

    /// The store returns the same seat for the same secret, because the first response can be lost.
    @Test(arguments: [false, true]) func aSeatIsGrantedAgainOnlyUntilANodeHasUsedIt(isUsed: Bool) throws {
        var bench = try CentreBench(territories: 2) { $0[0].successor = $0[1].author }
        bench.give()
        if isUsed { bench.link(open, place: 1) }
        try requestSeat(&bench, showing: [])
        try #require(isGranted(bench))
        let answer = Reseated(author: bench.seats[1].author.number, seat: 2, formers: [])
        bench.give(.reseated(claiming, answer))
        let isFenced = bench.sent(claiming).contains {
            if case .refused(let refusal) = $0 { refusal.code == .cloned } else { false }
        }
        #expect(isFenced == isUsed)
        #expect(bench.sent(claiming).contains(.reseated(answer)) == !isUsed)
    }

    @Test func everySeatInUseIsWatchedAndContinuesOnlyItsOwnLogs() throws {
        var seats = try CentreBench(territories: 5).seats
        func numbers(_ some: [CentreSeat]) -> [UInt32] { some.map(\.author.number) }
        (seats[0].successor, seats[2].successor) = (seats[2].author, seats[4].author)
        seats[3].closed = "by an act"
        #expect(numbers(seats.watched) == [6, 3])
        #expect(numbers(seats.succeeded(by: seats[4].author)) == [2, 4] && seats.succeeded(by: seats[1].author) == [])
        (seats[1].closed, seats[4].closed) = ("by an act", "by an act")
        #expect(numbers(seats.watched) == [6], "a closed territory stays in the list")
    }
}
