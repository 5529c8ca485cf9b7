import Synchronization
import Vault

/// Forms that officers have begun on web pages and not sent (`forms.sqlite`), each sealed under a key of the keyring.
///
/// A form can name any person. So an act that blocks or destroys personal data deletes all of them, and the pages store
/// what is left without persons. Deleted forms are overwritten, like deleted keys. No backup and no other node has this
/// file.
package final class FormFile: Sendable {
    /// Name in the keyring of the key that encrypts the forms.
    package static let keyName = "forms"

    /// Nil while a damaged file is deleted and no new one could be created.
    private let file = Mutex<DatabaseFile?>(nil)
    private let path: String
    private let owner: FileOwner
    private let key: EpochKey
    private let keyring: Keyring
    private let onDamage: @Sendable (String) -> Void
    /// Number of acts after which no byte of an earlier form was left; nil if the log may have some.
    private let erased = Mutex<Int?>(nil)

    /// - Parameter onDamage: receives the finding whenever a damaged file is replaced by an empty one.
    package init(
        path: String, owner: FileOwner, keyring: Keyring, onDamage: @escaping @Sendable (String) -> Void = { _ in }
    ) throws(StorageError) {
        self.path = path
        self.owner = owner
        self.keyring = keyring
        self.onDamage = onDamage
        key = EpochKey(number: 1, key: try keyring.lastingSecret(Self.keyName))
        try replacingDamage { file throws(StorageError) in try file.checkAllPages() }
    }

    /// Runs `body`. If the file is damaged, replaces it, because the node must work without its forms.
    ///
    /// - Parameter repeats: true to run `body` on the new file. False to throw the damage.
    private func replacingDamage<Result: Sendable>(
        repeats: Bool = true, _ body: (DatabaseFile) throws(StorageError) -> Result
    ) throws(StorageError) -> Result {
        try file.withLock { held throws(StorageError) -> Result in
            do throws(StorageError) {
                let file = if let held { held } else { try open() }
                held = file
                if let finding = file.damage { throw finding }
                return try body(file)
            } catch {
                let what: String
                switch error {
                case .damaged(_, let finding): what = finding
                case .foreign: what = "it belongs to another node"
                case .newer: what = "a newer release wrote it"
                default: throw error
                }
                try? held?.close()
                held = nil
                for end in ["-wal", "-shm", ""] { try SmallFile.erase(path + end) }
                onDamage(what)
                let file = try open()
                held = file
                guard repeats else { throw .failed(file: path, code: 0, message: "it was damaged, and is empty now") }
                return try body(file)
            }
        }
    }

    private func open() throws(StorageError) -> DatabaseFile {
        try DatabaseFile(path: path, schema: Self.schema, owner: owner, durability: .rebuildable, erasing: true)
    }

    private static let schema = Schema(
        kind: "forms",
        steps: [
            """
            CREATE TABLE forms(
                number INTEGER PRIMARY KEY, acts INTEGER NOT NULL, until INTEGER NOT NULL, sealed BLOB NOT NULL);
            """
        ])

    /// A check replaces a damaged file, so no finding remains.
    package var pages: DatabasePages {
        DatabasePages(
            name: path, pageBytes: 4096, hasChecksums: file.withLock { $0 }?.hasChecksums ?? true, damage: { nil },
            check: { first, count throws(StorageError) -> Int? in try self.checkPages(from: first, count: count) })
    }

    package func close() throws(StorageError) { try file.withLock { $0 }?.close() }

    /// Verifies pages as `DatabaseFile.checkPages` does. Replaces a damaged file.
    package func checkPages(from first: Int, count: Int) throws(StorageError) -> Int? {
        try replacingDamage { file throws(StorageError) in try file.checkPages(from: first, count: count) }
    }

    /// Returns the forms that have not ended, by their numbers. Leaves out those that the keyring cannot open.
    ///
    /// - Parameter acts: present number of acts about personal data.
    package func all(acts: Int, now: UInt64) throws(StorageError) -> [Int64: [UInt8]] {
        let rows = try replacingDamage(repeats: false) { file throws(StorageError) in
            try file.read { connection in
                try connection.rows(
                    "SELECT number, sealed FROM forms WHERE acts = ? AND until > ?", Int64(acts), Int64(clamping: now)
                ) { row in
                    (number: row.integer(0), sealed: row.bytes(1))
                }
            }
        }
        var forms: [Int64: [UInt8]] = [:]
        for row in rows { forms[row.number] = try? key.unwrap(row.sealed, name: Self.name(row.number)) }
        return forms
    }

    /// Keeps a form in place of the one with the same number.
    ///
    /// - Parameters:
    ///   - acts: number of acts about personal data when it was typed.
    ///   - until: end of the form, in milliseconds since 1970.
    package func keep(_ form: [UInt8], number: Int64, acts: Int, until: UInt64) throws(StorageError) {
        let nonce = Array(keyring.drawSecret().bytes.prefix(EpochKey.nonceLength))
        let sealed: [UInt8]
        do throws(SealingError) {
            sealed = try key.wrap(form, name: Self.name(number), nonce: nonce)
        } catch {
            throw .failed(file: path, code: 0, message: "a form cannot be encrypted: \(error)")
        }
        try replacingDamage { file throws(StorageError) in
            try file.transaction { connection in
                let insert = try connection.statement(
                    "INSERT OR REPLACE INTO forms(number, acts, until, sealed) VALUES(?, ?, ?, ?)")
                try insert.run(number, Int64(acts), Int64(clamping: until), sealed)
            }
            if file.logGrowth >= DatabaseFile.logStep { try file.checkpoint() }
        }
    }

    package func delete(_ number: Int64) throws(StorageError) {
        try replacingDamage { file throws(StorageError) in
            try file.transaction { connection in
                let delete = try connection.statement("DELETE FROM forms WHERE number = ?")
                try delete.run(number)
            }
        }
    }

    /// Deletes the forms whose end has come, and those that were typed before the last act about personal data.
    ///
    /// - Parameter acts: present number of these acts.
    package func deleteEnded(acts: Int, now: UInt64) throws(StorageError) {
        try replacingDamage { file throws(StorageError) in try deleteEnded(in: file, acts: acts, now: now) }
    }

    private func deleteEnded(in file: DatabaseFile, acts: Int, now: UInt64) throws(StorageError) {
        let hasDeleted = try file.transaction { connection in
            let delete = try connection.statement("DELETE FROM forms WHERE acts <> ? OR until <= ?")
            try delete.run(Int64(acts), Int64(clamping: now))
            return connection.changes > 0
        }
        // A form can be stored after the log was emptied for the act that ends it.
        if hasDeleted { erased.withLock { $0 = nil } }
        guard erased.withLock({ $0 }) != acts else { return }
        // Forms that were sent before the act are deleted, but the log of the file can still have them.
        guard try file.emptyLog() else { throw .notErased(file: file.path) }
        erased.withLock { $0 = acts }
    }

    private static func name(_ number: Int64) -> String { "form \(number)" }
}
