package import Roles

/// Corrections of this machine's clock while the node runs.
///
/// The other nodes of the centre know the time of this clock only from the greeting of a line. After a correction they
/// would compare their own clocks with a wrong time until the line closes.
package struct ClockJumps {
    /// Difference between wall clock and steady clock after the last jump, in milliseconds.
    private var difference: Int64?

    /// Returns true if the clock was set by more than 5 minutes since the last jump or the first call.
    package mutating func hasJumped(at moment: Moment) -> Bool {
        let now = Int64(clamping: moment.wallMilliseconds) - Int64(clamping: moment.steadyMilliseconds)
        let before = difference ?? now
        let hasJumped = abs(now - before) > ClockWatch.remarkMilliseconds
        difference = hasJumped ? now : before
        return hasJumped
    }
}
