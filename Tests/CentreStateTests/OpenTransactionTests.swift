import Consensus
import Roles
import Storage
import TestSupport
import Testing
import Vault

@testable import CentreState

/// Transactions that take further entries while they are open.
@Suite struct OpenTransactionTests {
    /// Returns the log of a centre with accounts, and the centre.
    private func history() throws -> CentreFixture {
        let fixture = try CentreFixture()
        var dice = Dice(seed: 3)
        for payload in try AccountHistory(seed: 3, fixture: fixture).shuffled(&dice) { try fixture.apply([payload]) }
        return fixture
    }

    private func application(
        _ place: Int, of log: [[UInt8]], _ preparer: inout CentrePreparer
    ) -> CentreStore.Application {
        .proposal(LogPosition(index: LogIndex(UInt64(place + 1)), term: 1), preparer.prepare(payload: log[place]))
    }

    @Test func entriesThatJoinLaterGiveTheSameRowsAndAreSeenOnlyAfterTheCommit() throws {
        let (first, second) = (try history(), try CentreFixture(isStarted: false))
        let log = first.history
        var (place, preparer) = (0, try second.store.preparer())
        let applied = try second.store.apply([application(0, of: log, &preparer)]) { () throws(StorageError) in
            let seen = try second.store.applied()
            #expect(seen == 0)
            place += 1
            return place < log.count ? application(place, of: log, &preparer) : nil
        }
        #expect(applied.entries.count == log.count)
        let digests = try [first, second].map { try $0.store.check.stateDigests().tables.map(\.digest) }
        #expect(digests[0] == digests[1])
        try second.store.file.transaction(synced: true) { try $0.execute("UPDATE applied SET stamp = stamp + 1") }
        #expect(second.store.file.durableMark == UInt64(log.count), "the log is cut behind this mark")
    }

    @Test func aFailureWhileTheNextEntryIsReadUndoesTheWholeTransaction() throws {
        let (log, fixture) = (try CentreFixture().history, try CentreFixture(isStarted: false))
        var preparer = try fixture.store.preparer()
        #expect(throws: StorageError.self) {
            try fixture.store.apply([application(0, of: log, &preparer)]) { () throws(StorageError) in
                throw .full(file: "raft")
            }
        }
        #expect(try fixture.store.applied() == 0)
        try fixture.replay(log, inGroupsOf: 1, reopening: false)
        #expect(try fixture.store.applied() == LogIndex(UInt64(log.count)))
    }
}
