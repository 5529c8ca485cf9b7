import Storage

/// Set of the tables that hold what follows from the cards: account events, account entries and facts.
///
/// During a `Derivation`, the rows by new rules go into a second set, and the present one answers.
enum TableSet: Int, CaseIterable {
    case present, next

    private static let prefix = "next_"

    func name(_ table: String) -> String { self == .present ? table : Self.prefix + table }

    /// Returns the sets that exist.
    static func all(in connection: Connection) throws -> [TableSet] {
        let select = try connection.statement("SELECT 1 FROM sqlite_schema WHERE name = ?")
        select.bind(next.name("account"))
        defer { select.reset() }
        return try select.next() ? [.present, .next] : [.present]
    }
}
