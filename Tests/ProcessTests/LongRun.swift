import TestSupport
import Testing

/// Condition for long tests. Only `ops/test --full processes` and `release` run them.
enum LongRun {
    static let isWanted = Sweep.isLong
    static let reason: Comment = "only in `ops/test --full processes` and `release`"
}
