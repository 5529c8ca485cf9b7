import Law
package import Storage
import StoreBase

/// Counts the cards of each sender, registered or not.
package struct CentreSenders {
    let store: CentreStore

    /// Condition for the rows of `hold` that hold a card because of its sender.
    static let isOpenHold = "code IN \(Set(Hold.senderCodes).sqlList) AND state = 0"

    /// Returns the number of cards and zero reports of each sender that the centre has seen, with cancelled ones.
    package func cardCounts() throws(StorageError) -> [String: Int] {
        try store.file.read { try Self.cardCounts($0) }
    }

    static func cardCounts(_ connection: Connection) throws -> [String: Int] {
        try counts("SELECT sender, SUM(documents + zeros) FROM handed GROUP BY sender", connection)
    }

    /// Returns the number of cards that are held because of their sender, by sender.
    package func heldCounts() throws(StorageError) -> [String: Int] {
        let select = "SELECT sender, COUNT(*) FROM hold INDEXED BY hold_of_code WHERE \(Self.isOpenHold) GROUP BY 1"
        return try store.file.read { try Self.counts(select, $0) }
    }

    private static func counts(_ select: String, _ connection: Connection) throws -> [String: Int] {
        Dictionary(try connection.rows(select) { ($0.text(0), Int($0.integer(1))) }, uniquingKeysWith: +)
    }
}

extension CentreStore {
    package var senders: CentreSenders { CentreSenders(store: self) }
}
