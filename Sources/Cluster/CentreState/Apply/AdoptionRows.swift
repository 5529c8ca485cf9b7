import Records
package import Storage
import StoreBase

/// Stores the `AdoptionNote`s of territories as rows of `counter`. `CentreCounters` caches none of these names.
struct AdoptionRows {
    let connection: Connection

    /// Start of a name that continues with an author who has adopted a directory.
    static let adopter = "adopter/"
    /// Start of a name that continues with an author. The value is the last adopted entry of that author.
    private static let adopted = "adopted/"
    /// Start of a name that continues with `/TERRITORY/AUTHOR`. The value is the last lost entry of that author.
    private static let lost = "lost entries"

    /// Does nothing for an audit log entry with another action.
    func take(_ access: AccessEntry, by author: AuthorNumber) throws {
        if author == .centre {
            guard access.action == AdoptionNote.givenUpAction,
                let territory = try territory(of: AuthorNumber(UInt32(clamping: access.position)))
            else { return }
            let prefix = "\(Self.lost)/\(territory)"
            let delete = try connection.statement("DELETE FROM counter WHERE name > ? AND name < ?")
            try delete.run(prefix + "/", prefix + "0")
            return
        }
        guard let note = AdoptionNote(action: access.action, position: access.position),
            let own = try territory(of: author)
        else { return }
        // The same index in the writer's own log holds another entry. A note about another territory proves nothing.
        var last: LogAddress?
        if let named = note.last, named.author != author, try territory(of: named.author) == own { last = named }
        switch note.kind {
        case .lost:
            try raise("\(Self.lost)/\(own)/\(last?.author.number ?? 0)", to: last.map { Int64($0.index) } ?? .max)
        case .adopted:
            try raise(Self.adopter + "\(author.number)", to: 1)
            if let last { try raise(Self.adopted + "\(last.author.number)", to: Int64(last.index)) }
        }
    }

    /// Returns the last entry of the author's directory that another node has adopted; 0 without an adoption.
    func lastAdopted(of author: AuthorNumber) throws -> EntryIndex {
        let name = Self.adopted + "\(author.number)"
        return try connection.row("SELECT value FROM counter WHERE name = ?", name) { EntryIndex($0.integer(0)) } ?? 0
    }

    fileprivate func territoriesWithLostEntries() throws -> [String] {
        let rows = try connection.rows(
            "SELECT name, value FROM counter WHERE name > ? AND name < ?", Self.lost + "/", Self.lost + "0"
        ) { (name: $0.text(0), last: $0.integer(1)) }
        var territories: Set<String> = []
        for row in rows {
            let parts = row.name.split(separator: "/")
            guard parts.count == 3, let author = Int64(parts[2]) else {
                throw StorageError.damaged(file: connection.file, what: "the counter \(row.name)")
            }
            // The entries can have arrived before the damage, or from a partner's copy.
            let hasArrived = try connection.holds(
                "SELECT 1 FROM author WHERE number = ? AND last >= ?", author, row.last)
            if !hasArrived { territories.insert(String(parts[1])) }
        }
        return territories.sorted()
    }

    private func territory(of author: AuthorNumber) throws -> String? {
        try CentreStore.line(of: author, connection)?.territory
    }

    private func raise(_ name: String, to value: Int64) throws {
        let insert = try connection.statement(
            "INSERT INTO counter(name, value) VALUES(?1, ?2) ON CONFLICT(name) DO UPDATE SET value = MAX(value, ?2)")
        try insert.run(name, value)
    }
}

extension CentreStore {
    /// Returns the territories that have reported lost entries, which the centre lacks and no operator has given up.
    package func territoriesWithLostEntries() throws(StorageError) -> [String] {
        try file.read { try AdoptionRows(connection: $0).territoriesWithLostEntries() }
    }
}
