import Accounts
import Law
import Records
package import Storage
import StoreBase

/// Cards about persons whose data an official order has restricted or destroyed.
struct RestrictedCards {
    let register: PersonalRegister
    private let catalogue: Catalogue
    /// Common id of each record that shares its id with others.
    private(set) var shared: [RecordID: RecordID] = [:]

    init(store: CentreStore, _ connection: Connection) throws {
        let law = store.lawInForce.current
        (register, catalogue) = (law.personal, law.catalogue)
        let rows = try connection.statement("SELECT DISTINCT high, low, opener FROM shared_id")
        while try rows.next() {
            let common = rows.recordID(0)
            shared[common] = common
            shared[RecordID(sharing: common, openedBy: rows.text(2))] = common
        }
    }

    func contains(_ id: RecordID, of code: String) -> Bool {
        let common = shared[id]
        let parts = register.closures(of: common ?? id).flatMap(\.parts)
        guard !parts.isEmpty else { return false }
        let kind = catalogue.kind(code, writtenUnder: catalogue.editions.map(\.from))
        return parts.contains { part in
            guard part.record == common ?? id, part.slot > 0 else { return false }
            // An act about a shared id names single entries. Here it closes all records with this id.
            guard common == nil, let kind else { return true }
            return part.hidesPerson(of: kind)
        }
    }
}

extension CentreStore {
    /// Returns the first of these records that a list may show. It skips `RestrictedCards`, and new cards about a
    /// restricted person that no decision hides yet.
    package func listable(_ anchors: ArraySlice<Int64>, limit: Int) throws(StorageError) -> [Int64] {
        try file.read { connection in
            let closed = try RestrictedCards(store: self, connection)
            let select = """
                SELECT high, low, kind FROM record
                WHERE at = ?1 AND NOT EXISTS(SELECT 1 FROM late_card WHERE late_card.record = ?1 AND block IS NULL)
                """
            var shown: [Int64] = []
            for anchor in anchors {
                guard shown.count < limit else { break }
                let isClosed = try connection.row(select, anchor) { closed.contains($0.recordID(0), of: $0.text(2)) }
                if isClosed == false { shown.append(anchor) }
            }
            return shown
        }
    }
}
