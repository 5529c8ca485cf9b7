/// Writes decimal numbers with all their digits: `(120000, 2)` is `1200.00`.
package enum Decimals {
    package static func text(unscaled: Int64, scale: UInt8) -> String {
        guard scale > 0 else { return String(unscaled) }
        let digits = String(unscaled.magnitude)
        let padded = String(repeating: "0", count: max(0, Int(scale) + 1 - digits.utf8.count)) + digits
        let point = padded.index(padded.endIndex, offsetBy: -Int(scale))
        return (unscaled < 0 ? "-" : "") + padded[..<point] + "." + padded[point...]
    }
}

/// Writes moments as ISO 8601 in UTC, and times of day.
package enum Moments {
    /// Returns `2026-03-03T08:15:00.250Z`.
    package static func text(milliseconds: UInt64) -> String { text(signed: Int64(clamping: milliseconds)) }

    /// Returns the same for a time that can be before 1970.
    package static func text(signed milliseconds: Int64) -> String {
        let rest = String((milliseconds % 1000 + 1000) % 1000)
        return second(milliseconds) + "." + String(repeating: "0", count: 3 - rest.count) + rest + "Z"
    }

    /// Returns `2026-03-03T08:15:00Z`, the form of times in documents.
    package static func value(milliseconds: Int64) -> String { second(milliseconds) + "Z" }

    /// Returns `08:15:00` for seconds since midnight.
    package static func clock(seconds: Int64) -> String {
        [seconds / 3600, seconds / 60 % 60, seconds % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }.joined(separator: ":")
    }

    private static func second(_ milliseconds: Int64) -> String {
        let day = 86_400_000 as Int64
        let days = (milliseconds >= 0 ? milliseconds : milliseconds - day + 1) / day
        return "\(Day(Int32(clamping: days)).text)T\(clock(seconds: (milliseconds - days * day) / 1000))"
    }
}
