import Records
import Storage

/// Salts of all starts of all authors. A lookup goes by the address of the sealed entry, so a batch that is prepared
/// again gets the same salt.
struct AuthorSalts: Sendable {
    private var starts: [AuthorNumber: [(index: EntryIndex, salt: UInt64)]] = [:]

    mutating func learn(_ salt: UInt64, at: LogAddress) {
        var known = starts[at.author] ?? []
        let place = known.firstIndex { $0.index >= at.index } ?? known.count
        if place < known.count, known[place].index == at.index {
            known[place].salt = salt
        } else {
            known.insert((at.index, salt), at: place)
        }
        starts[at.author] = known
    }

    /// Returns the salt of the author's last start before an entry, or 0 if no start is known.
    func salt(of at: LogAddress) -> UInt64 {
        starts[at.author]?.last { $0.index <= at.index }?.salt ?? 0
    }
}

extension AuthorSalts {
    /// Reads the salts of all starts.
    static func all(_ connection: Connection) throws -> AuthorSalts {
        var salts = AuthorSalts()
        let select = try connection.statement("SELECT at, salt FROM salt ORDER BY at")
        while try select.next() {
            salts.learn(UInt64(bitPattern: select.integer(1)), at: LogAddress(packed: select.integer(0)))
        }
        return salts
    }
}
