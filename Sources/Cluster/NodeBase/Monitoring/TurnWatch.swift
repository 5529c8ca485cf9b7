import Roles
import Synchronization

/// Time since a node's turns last moved. Ticks cause a turn at least every second, unless a disk hangs.
package final class TurnWatch: Sendable {
    /// Standstill after which the node counts as unable to do its work.
    static let hanging = Duration.milliseconds(StallRule.milliseconds)
    /// Standstill after which only a restart can help.
    static let dead = Duration.seconds(60)

    private let last = Mutex(ContinuousClock.now)

    package init() {}

    /// Notes that a turn begins.
    package func moved() { last.withLock { $0 = .now } }

    var standstill: Duration { .now - last.withLock { $0 } }

    package var standstillMilliseconds: UInt64 { UInt64(max(0, standstill / .milliseconds(1))) }

    package var isStalled: Bool { standstill >= Self.hanging }

    package var isDead: Bool { standstill >= Self.dead }

    /// Reason why the node cannot work now; nil while its turns move.
    package var outage: Outage? {
        let standstill = standstill
        guard standstill >= Self.hanging else { return nil }
        return Outage(.hungDisk, "The node has waited for its disk for \(standstill.components.seconds) seconds.")
    }
}
