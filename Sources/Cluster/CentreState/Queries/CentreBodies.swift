package import Law
package import Storage

/// Territorial office that an official order has created or closed. An office that only has a node has no row.
package struct TerritoryOffice: Hashable, Sendable {
    package var code: String
    package var name: String
    /// Act that closed the body, as `act NUMBER of DAY`. Nil if the body is open.
    package var closedBy: String?
    package var successor: String
    /// Last record that was transferred to the successor. Nil if no transfer is pending.
    package var handed: Int64?

    /// Number and day of the act that closed the body.
    package var closingAct: (number: String, date: Day)? {
        guard let words = closedBy, words.hasPrefix("act "), let day = Day(text: String(words.suffix(10))) else {
            return nil
        }
        return (String(words.dropFirst("act ".count).dropLast(" of ".count + 10)), day)
    }
}

extension CentreStore {
    /// Returns all bodies, ascending by code.
    package func bodies() throws(StorageError) -> [TerritoryOffice] { try file.read { try Self.bodies($0) } }

    /// Returns the codes of the closed offices whose logs the centre still accepts, in ascending order.
    package func closingTerritories() throws(StorageError) -> [String] {
        try file.read { connection in
            try connection.rows(
                """
                SELECT DISTINCT code FROM body JOIN author ON territory = code
                WHERE closed_by IS NOT NULL AND closed IS NULL AND author.successor IS NULL ORDER BY code
                """
            ) { $0.text(0) }
        }
    }

    static func bodies(_ connection: Connection) throws -> [TerritoryOffice] {
        return try connection.rows("SELECT code, name, closed_by, successor, handed FROM body ORDER BY code") {
            TerritoryOffice(
                code: $0.text(0), name: $0.text(1), closedBy: $0.isNull(2) ? nil : $0.text(2),
                successor: $0.text(3), handed: $0.optionalInteger(4))
        }
    }
}
