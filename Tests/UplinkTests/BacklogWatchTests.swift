import Testing
import Uplink

struct BacklogWatchTests {
    /// Returns the verdict after keep-alives at these seconds.
    private func stalled(
        at seconds: some Sequence<UInt64>, backlog: UInt64 = 5, cap: BandwidthCap = .none,
        frontier: (UInt64) -> UInt64 = { _ in 7 }
    ) -> UInt64? {
        var watch = BacklogWatch()
        var last: UInt64 = 0
        for second in seconds {
            last = frontier(second)
            // 1970 began at 05:00 in UTC+5.
            watch.note(backlog: backlog, frontier: last, cap: cap, now: second * 1_000, wallMilliseconds: 0)
        }
        return watch.stalledSeconds(at: last)
    }

    @Test func entriesThatWaitAMinuteWithoutProgressAreStalled() {
        #expect(stalled(at: 1...60) == nil && stalled(at: 1...61) == 60)
        #expect(stalled(at: 1...200, backlog: 0) == nil)
        #expect(stalled(at: 1...200) { $0 / 50 } == nil, "a slow line makes progress")
    }

    @Test func theStallTimerSurvivesAShortDisconnectionButNotALongOne() {
        #expect(stalled(at: [1, 30, 70]) == 69)
        #expect(stalled(at: [1, 30, 3_000]) == nil)
    }

    @Test func entriesThatACapHoldsBackAreNotStalled() {
        #expect(stalled(at: 1...200, cap: BandwidthCap(bytesPerSecond: 0, from: 20 * 60, to: 21 * 60)) == nil)
        #expect(stalled(at: 1...200, cap: BandwidthCap(bytesPerSecond: 1_024, from: 0, to: 0)) == nil)
    }
}
