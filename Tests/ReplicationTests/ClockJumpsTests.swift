@testable import Replication
import Roles
import Testing

struct ClockJumpsTests {
    private static let minute: Int64 = 60_000

    /// Returns, for each error of the wall clock in minutes, whether the clock has jumped. A second passes between two.
    private func jumps(_ errors: [Int64]) -> [Bool] {
        var jumps = ClockJumps()
        return errors.enumerated().map { second, error in
            let steady = UInt64(second) * 1_000
            let wall = UInt64(1_800_000_000_000 + Int64(steady) + error * Self.minute)
            return jumps.hasJumped(at: Moment(wallMilliseconds: wall, steadyMilliseconds: steady))
        }
    }

    @Test func aClockThatIsSetHasJumpedOnce() {
        #expect(jumps([-2_880, -2_880, 0, 0]) == [false, false, true, false])
        #expect(jumps([0, 2_880, 2_880]) == [false, true, false])
    }

    @Test func aClockThatIsCorrectedSlowlyJumpsWhenTheStepsAddUp() {
        #expect(jumps([0, 2, 4, 6, 8, 10, 12]) == [false, false, false, true, false, false, true])
    }
}
