import TestSupport
import Testing

/// Condition for long tests. The release gate and `ops/test --full processes` run them.
enum LongRun {
    static let isWanted = Sweep.isLong
    static let reason: Comment = "only with ESEP_LONG"
}
