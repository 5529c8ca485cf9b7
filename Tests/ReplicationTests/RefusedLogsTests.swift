import Logging
import Records
import Replication
import Roles
import TestSupport
import Testing
import Vault

struct RefusedLogsTests {
    private static let noRows = Array("[]".utf8)

    private let folder: TemporaryFolder
    private let seat = CentreSeat(
        author: AuthorNumber(2), name: "kz-39-1", territory: "KZ-39", seat: 1, frontier: 2, digest: Digest.of([]))

    init() throws {
        folder = try TemporaryFolder()
        open("leader").note(seat.author, first: 3, reason: "bad entry", at: 100)
    }

    private func open(_ name: String) -> RefusedLogs {
        RefusedLogs(path: folder.path(name), logger: Logger(label: name))
    }

    @Test func aRefusalOutlastsARestartAndAFailover() {
        let follower = open("follower")
        follower.replace(with: open("leader").bytes)
        follower.prune([seat], [:])
        #expect(open("follower").reason(for: seat, nil) == "bad entry")
    }

    @Test func theGapOfAReplacedNodeLastsUntilItsEntriesArrive() {
        var closed = seat
        closed.closed = "closed"
        open("leader").noteUndelivered(seat.author, first: 3)
        let logs = open("follower")
        logs.replace(with: open("leader").bytes)
        logs.prune([closed], [:])
        logs.endUndelivered(seat.author, delivered: 2)
        #expect(open("follower").hasUndeliveredEntries(closed))
        logs.endUndelivered(seat.author, delivered: 3)
        #expect(open("follower").bytes == Self.noRows)
    }

    @Test func aLossIsAGapOfItsTerritoryAtEachMember() {
        let (leader, follower) = (open("other"), open("follower"))
        leader.setLosses(in: [seat.territory])
        follower.replace(with: leader.bytes)
        follower.prune([seat], [:])
        #expect(follower.lacksEntries(of: seat) && follower.reason(for: seat, nil) == nil)
        follower.setLosses(in: [])
        #expect(!follower.lacksEntries(of: seat))
    }

    @Test func entriesThatWereGivenUpOpenNoGapAgain() {
        open("leader").giveUp(seat.author)
        let logs = open("leader")
        logs.endUndelivered(seat.author, delivered: 2)
        logs.note(seat.author, first: 3, reason: "closed", at: 200)
        logs.noteUndelivered(seat.author, first: 3)
        #expect(!logs.hasUndeliveredEntries(seat) && !logs.lacksEntries(of: seat))
    }

    @Test func aRefusalEndsWhenItsEntryArrivesItsSeatClosesOrNothingIsLeftToSend() {
        func complete(at time: UInt64) -> CentreContact {
            CentreContact(isConnected: true, last: 2, completeMilliseconds: time, isRestoring: false)
        }
        let logs = open("leader")
        var (advanced, closed) = (seat, seat)
        (advanced.frontier, closed.closed) = (3, "closed")
        #expect(logs.reason(for: seat, complete(at: 99)) != nil && logs.reason(for: seat, complete(at: 101)) == nil)
        #expect(logs.reason(for: advanced, nil) == nil && logs.reason(for: closed, nil) == nil)
        logs.prune([advanced], [:])
        #expect(open("leader").bytes == Self.noRows)
    }
}
