import Foundation

/// Extent of a test that repeats one check with many seeds or items. `ops/test --full sweeps` runs the long form.
package enum Sweep {
    package static let isLong = ProcessInfo.processInfo.environment["ESEP_LONG"] == "1"

    package static func of<Extent>(_ usual: Extent, long: Extent) -> Extent { isLong ? long : usual }
}
