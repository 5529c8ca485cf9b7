import Foundation
import Testing

/// Condition for long tests. Only `ops/test --full processes` and `release` run them.
enum LongRun {
    static let isWanted = ProcessInfo.processInfo.environment["ESEP_LONG"] == "1"
    static let reason: Comment = "only in `ops/test --full processes` and `release`"
}
