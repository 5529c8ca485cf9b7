import CSQLite

/// SQLite library that this process uses.
package enum SQLiteRelease {
    package static var name: String { String(cString: sqlite3_libversion()) }

    /// Warning at the start; nil if the library has no known fault.
    package static var warning: String? {
        guard canLoseLog(sqlite3_libversion_number()) else { return nil }
        return """
            SQLite \(name) can damage a database whose write-ahead log restarts during a checkpoint by another \
            connection (https://sqlite.org/wal.html#walresetbug). This program avoids the fault, but other programs \
            that open its files while it runs may not. The fault is corrected in SQLite 3.51.3, 3.50.7 and 3.44.6.
            """
    }

    /// - Parameter number: version as SQLite encodes it; 3.44.6 is 3044006.
    package static func canLoseLog(_ number: Int32) -> Bool {
        switch number {
        case ..<3_007_000, 3_044_006..<3_045_000, 3_050_007..<3_051_000, 3_051_003...: false
        default: true
        }
    }
}
