import Storage

/// Rows from which columns are loaded. Each text follows `FROM` in a query.
struct FactSource {
    /// Returns the rows of a kind, with the columns of its fact table.
    var rows: (FactTable) -> String
    /// Rows with the columns `number` and `person`.
    var subjects: String
    /// Value of the parameter `?1`, which every text must then have; nil for texts without a parameter.
    var position: Int64?
    /// Store whose `ColumnFiles` can hold these rows; nil to read only the tables.
    var savedBy: CentreStore?
    /// Ascending anchors of the only present rows to read, by kind; nil to read all of `rows`.
    var records: [String: [Int64]]?

    static var present: FactSource { FactSource(rows: \.name, subjects: "subject") }

    /// Returns a query over one of the texts, ready to run.
    func statement(_ text: String, _ connection: Connection) throws -> Statement {
        let statement = try connection.statement(text)
        if let position { statement.bind(position) }
        return statement
    }
}
