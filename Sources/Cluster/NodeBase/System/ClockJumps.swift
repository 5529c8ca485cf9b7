import Glibc
package import Logging

/// Detector of jumps of the wall clock against the steady clock.
///
/// A machine that resumes a snapshot of its memory shows such a jump when its clock is set. Another machine can have
/// resumed the same snapshot, with the same salt and key numbers. Two blocks would then share a key, and destroying one
/// would destroy both. So a node restarts after each jump. The restart also sends the new time to the other nodes.
package struct ClockJumps: Sendable {
    /// Largest difference that is no jump. The live migration of a machine pauses it for some seconds.
    private static let limitMilliseconds: Int64 = 60_000

    private let lead: @Sendable () -> Int64
    private var known: Int64

    /// - Parameter lead: returns the lead of the wall clock over the steady clock, in milliseconds.
    package init(lead: @escaping @Sendable () -> Int64 = ClockJumps.systemLead) {
        self.lead = lead
        known = lead()
    }

    /// Returns true if the clock was set by more than a minute since the last jump.
    mutating func hasJumped() -> Bool {
        guard abs(lead() - known) > Self.limitMilliseconds else { return false }
        // A process that was paused between the readings of the two clocks has seen no jump.
        let now = lead()
        guard abs(now - known) > Self.limitMilliseconds else { return false }
        known = now
        return true
    }

    /// Calls `restart` after each jump, until the task is cancelled.
    package func watch(_ logger: Logger, restart: () -> Void) async {
        var jumps = self
        while !Task.isCancelled {
            if jumps.hasJumped() {
                logger.notice("this machine's clock was set: restarting, because a snapshot may have been resumed")
                restart()
            }
            try? await Task.sleep(for: .milliseconds(250))
        }
    }

    /// Reads the coarse clocks, which are cheap enough for each block. This steady clock stops during a hibernation.
    package static func systemLead() -> Int64 {
        var (wall, steady) = (timespec(), timespec())
        clock_gettime(CLOCK_REALTIME_COARSE, &wall)
        clock_gettime(CLOCK_MONOTONIC_COARSE, &steady)
        return Int64(wall.tv_sec - steady.tv_sec) * 1_000 + Int64(wall.tv_nsec - steady.tv_nsec) / 1_000_000
    }
}
