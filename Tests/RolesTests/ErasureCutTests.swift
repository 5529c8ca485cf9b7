import Consensus
import Roles
import Testing

/// When a centre node compacts its log past an erasure of personal data.
struct ErasureCutTests {
    private let now = ContinuousClock.now

    private func isDue(
        _ cut: inout ErasureCut, after time: Duration, isCopyInUse: Bool = false, isApplied: Bool = true
    ) -> Bool {
        cut.isDue(through: 7, isCopyInUse: isCopyInUse, isApplied: isApplied, now: now + time)
    }

    @Test func theLogIsCutOnceAsSoonAsAllMembersHaveTheAct() {
        var cut = ErasureCut()
        #expect(!isDue(&cut, after: .zero, isApplied: false))
        #expect(isDue(&cut, after: .seconds(1)))
        #expect(!isDue(&cut, after: .seconds(2)))
    }

    @Test func aMemberThatDoesNotApplyTheActDelaysTheCutForAWhile() {
        var cut = ErasureCut()
        #expect(!isDue(&cut, after: .zero, isApplied: false))
        #expect(!isDue(&cut, after: ErasureCut.patience - .seconds(1), isApplied: false))
        #expect(isDue(&cut, after: ErasureCut.patience, isApplied: false))
    }

    @Test func aCopyInUseArrivesBeforeTheCut() {
        var cut = ErasureCut()
        let hours = Duration.seconds(5 * 3_600)
        #expect(!isDue(&cut, after: .zero, isCopyInUse: true))
        #expect(!isDue(&cut, after: hours, isCopyInUse: true))
        #expect(!isDue(&cut, after: hours + .seconds(1), isApplied: false), "the member applies the rest of the log")
        #expect(isDue(&cut, after: hours + .seconds(2)))
    }

    @Test func noCopyDelaysTheCutWithoutLimit() {
        var cut = ErasureCut()
        #expect(!isDue(&cut, after: .zero, isCopyInUse: true))
        #expect(!isDue(&cut, after: ErasureCut.copyPatience - .seconds(1), isCopyInUse: true, isApplied: false))
        #expect(!isDue(&cut, after: ErasureCut.copyPatience, isCopyInUse: true, isApplied: false))
        let last = ErasureCut.copyPatience + ErasureCut.patience
        #expect(isDue(&cut, after: last, isCopyInUse: true, isApplied: false))
    }
}
