import Consensus
import Roles
import Testing

@testable import Replication

/// Entries that join the applier's open transaction.
@Suite struct TransactionSpanTests {
    private typealias Demands = TransactionSpan.Demands

    /// Returns how many entries the first transaction takes. Each has 50 kB, and all are committed.
    ///
    /// - Parameter committed: last entry that waits when an entry with this index is taken.
    private func taken(
        _ contents: [TransactionSpan.Content], each work: Duration = .milliseconds(1), _ demands: Demands = Demands(),
        committed: (UInt64) -> UInt64 = { _ in 1_000 }
    ) -> Int {
        var span = TransactionSpan()
        for (place, content) in contents.enumerated() {
            let index = UInt64(place + 1)
            guard span.continues(after: work * place, demands), span.fits(bytes: 50_000),
                span.add(content, at: LogIndex(index), bytes: 50_000, committed: LogIndex(committed(index)))
            else { return place }
        }
        return contents.count
    }

    private let backlog = [TransactionSpan.Content](repeating: .batch, count: 100)

    @Test func aBacklogKeepsATransactionOpenForASecondOrUntilItIsFull() {
        #expect(taken(backlog, each: .milliseconds(100)) == 10)
        #expect(taken(backlog) == CentreTurnLimits.appliedBytes / 50_000)
    }

    @Test func anAwaitedActEndsTheTransactionButAnAuditedReadDoesNot() {
        #expect(taken([.batch, .unawaited, .batch, .awaited, .unawaited, .awaited] + backlog) == 6)
    }

    @Test func actsThatKeepArrivingDoNotDelayTheFirst() {
        #expect(taken(Array(repeating: .awaited, count: 30)) { $0 + 2 } == 3)
    }

    @Test func aSeatAssignmentEndsTheTransaction() {
        #expect(taken([.batch, .awaited, .seating, .awaited]) == 3)
    }

    @Test func aWaitingReadEndsTheTransactionAtItsReadIndex() {
        #expect(taken(backlog, Demands(awaitedIndex: 4)) == 4)
    }

    @Test func aWaitingThreadOrALongWALLimitsTheTransactionToOneBatch() {
        #expect(taken(backlog, Demands(isStoreAwaited: true)) == 1)
        #expect(taken([.unawaited, .unawaited] + backlog, Demands(isRestartDue: true)) == 3)
    }

    @Test func anEntryAboveTheLimitIsATransactionOfItsOwn() {
        #expect(TransactionSpan().fits(bytes: 2 * CentreTurnLimits.appliedBytes))
    }
}
