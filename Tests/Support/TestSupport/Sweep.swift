import Foundation

/// Extent of a test that repeats one check with many seeds or items. `ops/test --full sweeps` runs the long form.
package enum Sweep {
    package static let isLong = ProcessInfo.processInfo.environment["ESEP_LONG"] == "1"

    package static func of<Extent>(_ usual: Extent, long: Extent) -> Extent { isLong ? long : usual }

    /// Returns the first seeds of a list, or in the long form all of them.
    package static func seeds(_ usual: Int, of all: some Sequence<UInt64>) -> [UInt64] {
        isLong ? Array(all) : Array(all.prefix(usual))
    }
}
