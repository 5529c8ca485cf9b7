import Records
import Roles
import Storage
import StoreBase
import Vault
import Wire

/// Finds documents by numbers that they had in a log from which they were moved. These numbers are on papers, so they
/// stay valid for ever.
///
/// Each entry that is set aside adds its numbers, under the first address of the document. A number leads to no entry
/// while the document waits to be moved.
struct FormerNumbers {
    let connection: Connection
    let seat: TerritorySeat

    /// Keeps the numbers of an entry that is set aside, and those of its earlier places.
    func insert(_ aside: QuarantineEntry, _ entry: Entry) throws {
        guard case .document(let document) = entry.body else { return }
        let root = RootEntry(entry, at: aside.at, digest: aside.digest, bytes: aside.bytes).origin
        try insert(entry.formerPlaces + [aside.place(of: document)], kind: document.kind, of: root)
    }

    /// Keeps the numbers of a moved entry that the centre returns with a former log.
    func insert(returned entry: Entry) throws {
        guard case .document(let document) = entry.body, let root = entry.origin else { return }
        try insert(entry.formerPlaces, kind: document.kind, of: root)
    }

    private func insert(_ places: [FormerPlace], kind: String, of root: Origin) throws {
        let insert = try connection.statement("INSERT OR IGNORE INTO former_number(number, at, digest) VALUES(?, ?, ?)")
        for place in places {
            let confirmed = place.confirmed.map { ConfirmedNumber($0).text }
            for case let number? in [place.provisionalText(territory: seat.territory, kind: kind), confirmed] {
                try insert.run(number, root.at.packed, root.digest)
            }
        }
    }

    /// Returns the present address of the document that had this number. If copies of a log gave the number to several
    /// documents, the first of them that is in a log counts.
    func address(of number: String) throws -> LogAddress? {
        let select = try connection.statement(
            """
            SELECT IFNULL(stands, former_number.at), stands IS NOT NULL, former_number.at, former_number.digest
            FROM former_number LEFT JOIN origin USING(at, digest) WHERE number = ? ORDER BY 3, 4
            """)
        select.bind(number)
        defer { select.reset() }
        while try select.next() {
            let at = LogAddress(packed: select.integer(0))
            if select.integer(1) != 0 { return at }
            // Another copy of the directory had moved the document. Here it is at its first address, or it waits.
            if try isHeld(Origin(at: at, digest: select.bytes(3))) { return at }
        }
        return nil
    }

    private func isHeld(_ origin: Origin) throws -> Bool {
        // The recovered centre can have another entry there. The shard has only parts of the centre's log.
        guard origin.at.author != .centre else { return false }
        let held = try connection.statement("SELECT 1 FROM entries WHERE at = ?")
        held.bind(origin.at.packed)
        defer { held.reset() }
        guard try held.next() else { return false }
        return try LogRows.digest(connection, seat: seat, of: origin.at).bytes == origin.digest
    }
}

extension QuarantineEntry {
    /// The place of a document in the log from which it was removed.
    func place(of document: DocumentEntry) -> FormerPlace {
        FormerPlace(at: at, seat: seat, provisional: document.number, confirmed: confirmed)
    }
}

extension TerritorySeat {
    /// Returns the number of the seat that an author of this territory has. Nil if the centre has lost that seat.
    func number(of author: AuthorNumber, _ formers: [LogCopyProgress]) -> UInt32? {
        author == self.author ? seat : formers.first { $0.author == author }?.seat
    }
}
