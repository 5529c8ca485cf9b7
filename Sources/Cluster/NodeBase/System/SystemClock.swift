import Foundation
package import Law
package import Roles

/// Wall clock and steady clock of a node, read once per turn.
package struct SystemClock: Sendable {
    private let started = ContinuousClock.now

    package init() {}

    package var moment: Moment {
        let steady = (ContinuousClock.now - started).components
        return Moment(
            wallMilliseconds: Self.wallMilliseconds,
            steadyMilliseconds: UInt64(steady.seconds) * 1000 + UInt64(steady.attoseconds / 1_000_000_000_000_000))
    }

    package static var wallMilliseconds: UInt64 {
        UInt64(max(0, Date().timeIntervalSince1970 * 1000))
    }

    package static var wallSeconds: UInt64 { wallMilliseconds / 1000 }

    package static var today: Day { Day(milliseconds: wallMilliseconds) }
}
