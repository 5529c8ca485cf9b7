import Synchronization
import Testing

@testable import NodeBase

struct ClockJumpsTests {
    /// Wall clock whose error a test sets.
    final class Clock: Sendable {
        let seconds = Mutex<Int64>(0)

        var jumps: ClockJumps { ClockJumps { self.seconds.withLock { $0 * 1_000 } } }
    }

    /// Returns, for each error of the wall clock in seconds, whether the clock has jumped.
    private func jumps(_ errors: [Int64]) -> [Bool] {
        let clock = Clock()
        var jumps = clock.jumps
        return errors.map { error in
            clock.seconds.withLock { $0 = error }
            return jumps.hasJumped()
        }
    }

    @Test func aClockThatIsSetHasJumpedOnce() {
        #expect(jumps([0, -86_400, -86_400, 0, 0]) == [false, true, false, true, false])
    }

    @Test func aClockThatIsCorrectedSlowlyJumpsWhenTheStepsAddUp() {
        #expect(jumps([0, 25, 50, 75, 100, 125, 150]) == [false, false, false, true, false, false, true])
    }

    @Test func aPauseBetweenTheReadingsOfTheTwoClocksIsNoJump() {
        let readings = Mutex<[Int64]>([0, -90_000, 0])
        var jumps = ClockJumps { readings.withLock { $0.removeFirst() } }
        let hasJumped = jumps.hasJumped()
        #expect(!hasJumped)
    }
}
