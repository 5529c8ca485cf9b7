package import Records
package import Storage
package import StoreBase
import Synchronization
package import Vault

/// Index of a territory's audit log by basis. Like `JournalIndex`, it is no schema step.
struct BasisIndex {
    struct Keys {
        let opener: any BlockDecryptor
        let blind: BlindIndexKey
    }

    let store: TerritoryStore
    let keys: Keys
    let connection: Connection

    /// Older entries that a commit decrypts in addition to its own.
    private static let stepEntries = 100
    /// Token of the entries that every search examines: control entries, and those that could not be indexed.
    private static let unknown: Int64 = 0
    fileprivate static let table = "journal_basis"

    private static let dropFragments = """
        ON journal_basis WHEN NOT EXISTS (SELECT 1 FROM journal_basis WHERE token = old.token) BEGIN
            DELETE FROM basis_fragment WHERE basis = old.token;
        END;
        """
    /// `token` is null after a destruction. The row at address 0 holds `keyToken`.
    private static let tables = """
        \(BasisFragments.tables)
        CREATE TABLE journal_basis(at INTEGER PRIMARY KEY, stamp INTEGER NOT NULL, token INTEGER);
        CREATE INDEX journal_basis_of_token ON journal_basis(token, stamp);
        CREATE TRIGGER journal_basis_follows AFTER DELETE ON journal BEGIN
            DELETE FROM journal_basis WHERE at = old.at;
        END;
        CREATE TRIGGER journal_basis_deleted AFTER DELETE \(dropFragments)
        CREATE TRIGGER journal_basis_destroyed AFTER UPDATE \(dropFragments)
        """

    private var journal: JournalIndex { JournalIndex(connection: connection) }

    /// Identifies the key of the tokens. A node that has lost its keyring gets another key.
    private var keyToken: Int64 { Int64(bitPattern: keys.blind.short(Array(Self.table.utf8))) }

    private func matchesKey() throws -> Bool {
        try journal.exists(Self.table)
            && connection.holds("SELECT 1 FROM journal_basis WHERE at = 0 AND token = ?", keyToken)
    }

    private func create() throws {
        try connection.execute(
            """
            DROP TRIGGER IF EXISTS journal_basis_follows;
            DROP TABLE IF EXISTS journal_basis;
            DROP TABLE IF EXISTS basis_fragment;
            \(Self.tables)
            INSERT INTO journal_basis(at, stamp, token) VALUES(0, 0, \(keyToken))
            """)
    }

    /// Indexes the entries of a commit and some older ones. It stops at an entry that cannot be decoded.
    func advance(by added: Int) throws {
        if try !matchesKey() { try create() }
        let insert = try connection.statement("INSERT INTO journal_basis(at, stamp, token) VALUES(?, ?, ?)")
        for at in try journal.unindexed(in: Self.table, limit: added + Self.stepEntries) {
            guard let entry = try journal.entry(at) else { return }
            let token = try basis(of: entry, at: LogAddress(packed: at))
                .flatMap(BasisFragments(keys.blind, connection).add)
            try insert.run(at, Int64(clamping: entry.stamp.bits), token ?? Self.unknown)
        }
    }

    /// Returns the tokens of the entries whose basis can contain a text; nil if the caller must examine all entries.
    func tokens(containing text: String) throws -> [Int64]? {
        guard try matchesKey(), try journal.isComplete(Self.table) else { return nil }
        return try BasisFragments(keys.blind, connection).bases(containing: text).map { $0 + [Self.unknown] }
    }

    private func basis(of entry: Entry, at: LogAddress) throws -> String? {
        guard case .access(var access) = entry.body else { return nil }
        guard access.block != nil else { return "" }
        access.terms = nil
        let salt = try store.salt(of: at, connection) ?? 0
        return keys.opener.open(access, at: at, salt: salt)?.statedBasis
    }
}

extension TerritoryStore {
    /// Lets later commits index the audit log by basis.
    package func indexBases(opener: any BlockDecryptor, blind: BlindIndexKey) {
        basisKeys.withLock { $0 = BasisIndex.Keys(opener: opener, blind: blind) }
    }

    /// Deletes the tokens of destroyed bases. Call it after deleting their keys, so that no commit adds them again.
    package func deleteBases(of entries: [LogAddress]) throws(StorageError) {
        guard !entries.isEmpty else { return }
        // Each start repeats the deletion, so it needs no sync.
        try file.turn(synced: false) { connection in
            guard try JournalIndex(connection: connection).exists(BasisIndex.table) else { return }
            let update = try connection.statement(
                "UPDATE journal_basis SET token = NULL WHERE at = ? AND token NOTNULL")
            for at in entries { try update.run(at.packed) }
        }
    }

    func basisIndex(_ connection: Connection) -> BasisIndex? {
        basisKeys.withLock { $0 }.map { BasisIndex(store: self, keys: $0, connection: connection) }
    }
}
