package import Records

/// Confirmed numbers that a recovery leaves out, because the lost centre may have assigned them.
package enum SkippedNumbers {
    static let action = "numbers-skipped"

    /// Returns a million, and 20 for each second that the files are old. The clock separates two recoveries from one
    /// backup, which know nothing of each other.
    package static func count(ageMilliseconds: UInt64) -> UInt64 {
        // Each year has a series of its own.
        1_000_000 + min(ageMilliseconds, 366 * 86_400_000) / 50
    }

    /// Returns the entry that follows the recovery in its proposal.
    package static func entry(_ count: UInt64, after recovery: Recovery) -> ControlEntry {
        .member(action: action, number: count, name: recovery.name, address: "", officer: recovery.officer)
    }
}
