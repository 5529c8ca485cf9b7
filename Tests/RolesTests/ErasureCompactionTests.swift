import Consensus
import Roles
import Testing

/// When a centre node compacts its log past an erasure of personal data.
struct ErasureCompactionTests {
    private let now = ContinuousClock.now

    private func isDue(
        _ cut: inout ErasureCompaction, after time: Duration, isSnapshotInUse: Bool = false, isApplied: Bool = true
    ) -> Bool {
        cut.isDue(through: 7, isSnapshotInUse: isSnapshotInUse, isApplied: isApplied, now: now + time)
    }

    @Test func theLogIsCompactedOnceAsSoonAsAllMembersHaveTheAct() {
        var cut = ErasureCompaction()
        #expect(!isDue(&cut, after: .zero, isApplied: false))
        #expect(isDue(&cut, after: .seconds(1)))
        #expect(!isDue(&cut, after: .seconds(2)))
    }

    @Test func aMemberThatDoesNotApplyTheActDelaysCompactionForAWhile() {
        var cut = ErasureCompaction()
        #expect(!isDue(&cut, after: .zero, isApplied: false))
        #expect(!isDue(&cut, after: ErasureCompaction.patience - .seconds(1), isApplied: false))
        #expect(isDue(&cut, after: ErasureCompaction.patience, isApplied: false))
    }

    @Test func aSnapshotInUseArrivesBeforeCompaction() {
        var cut = ErasureCompaction()
        let hours = Duration.seconds(5 * 3_600)
        #expect(!isDue(&cut, after: .zero, isSnapshotInUse: true))
        #expect(!isDue(&cut, after: hours, isSnapshotInUse: true))
        #expect(!isDue(&cut, after: hours + .seconds(1), isApplied: false), "the member applies the rest of the log")
        #expect(isDue(&cut, after: hours + .seconds(2)))
    }

    @Test func noSnapshotDelaysCompactionWithoutLimit() {
        var cut = ErasureCompaction()
        #expect(!isDue(&cut, after: .zero, isSnapshotInUse: true))
        #expect(
            !isDue(
                &cut, after: ErasureCompaction.snapshotTimeout - .seconds(1), isSnapshotInUse: true, isApplied: false))
        #expect(!isDue(&cut, after: ErasureCompaction.snapshotTimeout, isSnapshotInUse: true, isApplied: false))
        let last = ErasureCompaction.snapshotTimeout + ErasureCompaction.patience
        #expect(isDue(&cut, after: last, isSnapshotInUse: true, isApplied: false))
    }
}
