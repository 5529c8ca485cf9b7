import Consensus
import Foundation
import NodeBase
import Storage
import TestSupport
import Testing
import Wire

@testable import Replication

/// Rules for replacing a damaged store by a Raft snapshot.
struct StoreRepairTests {
    private static func head(_ index: LogIndex, term: Term) -> SnapshotHead {
        SnapshotHead(mark: LogPosition(index: index, term: term), membership: Membership(voters: [1, 2, 3]))
    }

    /// The log has the entries 11 to 14 of term 2, and 15 to 20 of term 3. Its member has voted in term 4.
    private func fit(_ index: LogIndex, term: Term, keysFrom: LogIndex = 0) -> SnapshotFit {
        let log = StoredState(
            hardState: HardState(term: 4, vote: 2, last: 20), base: Self.head(10, term: 2), last: 20,
            terms: [LogPosition(index: 15, term: 3)], memberships: [], applied: 0)
        return SnapshotFit(Self.head(index, term: term), log: log, keysFrom: keysFrom)
    }

    @Test func acknowledgedEntriesAfterTheSnapshotStayInTheLog() {
        #expect(
            [fit(10, term: 2), fit(14, term: 2), fit(15, term: 3), fit(20, term: 3)].allSatisfy { $0 == .keepingLog })
    }

    @Test func aSnapshotBeforeTheLogOrBeforeDestroyedKeysIsRefused() {
        #expect(fit(9, term: 2) == .tooOld)
        #expect(fit(15, term: 3, keysFrom: 16) == .tooOld)
        #expect(fit(16, term: 3, keysFrom: 16) == .keepingLog)
    }

    @Test func aReplacedLogKeepsTheVoteOfItsTerm() {
        #expect(fit(21, term: 3) == .replacingLog(HardState(term: 4, vote: 2, last: 21)))
        #expect(fit(18, term: 4) == .replacingLog(HardState(term: 4, vote: 2, last: 18)))
        #expect(fit(30, term: 6) == .replacingLog(HardState(term: 6, vote: nil, last: 30)))
    }

    @Test func onlyASoundMemberIsASource() {
        let sources = SnapshotSources(membership: Membership(voters: [1, 2, 3]), first: 10)
        func isSource(_ change: (inout PeerState) -> Void) -> Bool {
            var peer = PeerState(replica: 2, name: "centre-2", address: "", applied: 10, term: 4, leader: nil)
            peer.upgrade = .current
            change(&peer)
            return sources.includes(peer)
        }
        #expect(isSource { _ in })
        #expect(!isSource { $0.hasDamagedStore = true })
        #expect(!isSource { $0.wantsCopy = true })
        #expect(!isSource { $0.applied = 9 })
        #expect(!isSource { $0.replica = 4 })
    }

    @Test func onlyRepairsInARowAreDelayed() {
        var order = StoreRepairOrder()
        var pauses: [Int64] = []
        for second in UInt64(1)...70 {
            order.begin(.init(finding: "page 7", inode: 1, foundSeconds: second))
            pauses.append(order.pause.components.seconds)
            order.countAttempt(nowSeconds: second)
        }
        #expect(pauses.prefix(6) == [0, 0, 0, 5, 10, 20] && pauses.last == 600)
        order.begin(.init(finding: "page 9", inode: 2, foundSeconds: 4_000))
        #expect(order.pause == .zero)
    }

    @Test func anOrderLastsUntilAnotherFileReplacesTheStore() throws {
        let folder = try TemporaryFolder()
        let directory = NodeDirectory(folder.url.path)
        try directory.write([1], to: directory.store)
        #expect(try StoreRepairOrder.due(in: directory) == nil)
        try StoreRepairOrder.give(in: directory, finding: "page 7")
        #expect(try StoreRepairOrder.due(in: directory)?.damage?.finding == "page 7")
        try directory.write([2], to: directory.store)
        #expect(try StoreRepairOrder.due(in: directory) == nil)
        try StoreRepairOrder.give(in: directory, finding: "page 9")
        #expect(try StoreRepairOrder.due(in: directory)?.repairs == 1)
        withExtendedLifetime(folder) {}
    }
}
