import Testing

@testable import Replication

/// Limits of the log of refused messages.
struct RefusalThrottleTests {
    private let start = ContinuousClock.now

    @Test func eachReasonOfASenderIsLoggedOnceAMinute() {
        var pauses = RefusalThrottle()
        #expect(pauses.skippedBefore("centre-3", "unknown number", now: start) == 0)
        #expect(pauses.skippedBefore("centre-3", "unknown number", now: start + .seconds(1)) == nil)
        #expect(pauses.skippedBefore("centre-3", "two processes", now: start + .seconds(2)) == 1)
        #expect(pauses.skippedBefore("centre-2", "two processes", now: start + .seconds(3)) == 0)
        #expect(pauses.skippedBefore("centre-3", "unknown number", now: start + .seconds(59)) == nil)
        #expect(pauses.skippedBefore("centre-3", "unknown number", now: start + .seconds(60)) == 1)
    }

    @Test func aSenderWithManyReasonsDoesNotFillTheLog() {
        var pauses = RefusalThrottle()
        let logged = (0..<1_000).count { pauses.skippedBefore("noisy", "\($0)", now: start) != nil }
        #expect(logged == 8)
        #expect(pauses.skippedBefore("noisy", "later", now: start + .seconds(60)) == 992)
    }

    @Test func manySendersDoNotFillTheLog() {
        var pauses = RefusalThrottle()
        let logged = (0..<10_000).count { pauses.skippedBefore("sender \($0)", "refused", now: start) != nil }
        #expect(logged == 1_025)
        #expect(pauses.skippedBefore("sender 9999", "refused", now: start + .seconds(60)) == 0)
    }
}
