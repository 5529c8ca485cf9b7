import Synchronization
import Vault

/// Forms that officers have begun on web pages and not sent (`forms.sqlite`), each sealed under a key of the keyring.
///
/// A form can name any person. So an act that blocks or destroys personal data deletes all of them, and the pages store
/// what is left without persons. Deleted forms are overwritten, like deleted keys. No backup and no other node has this
/// file.
package final class FormFile: Sendable {
    private let file: DatabaseFile
    private let key: EpochKey
    private let keyring: Keyring
    /// Number of acts after which no byte of an earlier form was left; nil if the log may have some.
    private let erased = Mutex<Int?>(nil)

    package init(path: String, owner: FileOwner, keyring: Keyring) throws(StorageError) {
        self.keyring = keyring
        key = EpochKey(number: 1, key: try keyring.lastingSecret("forms"))
        file = try Self.open(path, owner)
    }

    /// Opens the file. A damaged one is deleted, because the node must start without it.
    private static func open(_ path: String, _ owner: FileOwner) throws(StorageError) -> DatabaseFile {
        func opened() throws(StorageError) -> DatabaseFile {
            let file = try DatabaseFile(
                path: path, schema: schema, owner: owner, durability: .rebuildable, erasing: true)
            do throws(StorageError) {
                var next: Int? = 1
                while let page = next { next = try file.checkPages(from: page, count: 256) }
            } catch {
                try? file.close()
                throw error
            }
            return file
        }
        do throws(StorageError) {
            return try opened()
        } catch {
            switch error {
            case .damaged, .foreign, .newer:
                try SmallFile.remove([path, path + "-wal", path + "-shm"])
                return try opened()
            default: throw error
            }
        }
    }

    private static let schema = Schema(
        kind: "forms",
        steps: [
            """
            CREATE TABLE forms(
                number INTEGER PRIMARY KEY, acts INTEGER NOT NULL, until INTEGER NOT NULL, sealed BLOB NOT NULL);
            """
        ])

    package var pages: DatabasePages { DatabasePages(file) }

    package func close() throws(StorageError) { try file.close() }

    /// Returns the forms that have not ended, by their numbers. Leaves out those that the keyring cannot open.
    ///
    /// - Parameter acts: present number of acts about personal data.
    package func all(acts: Int, now: UInt64) throws(StorageError) -> [Int64: [UInt8]] {
        let rows = try file.read { connection in
            try connection.rows(
                "SELECT number, sealed FROM forms WHERE acts = ? AND until > ?", Int64(acts), Int64(clamping: now)
            ) { row in
                (number: row.integer(0), sealed: row.bytes(1))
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
            throw .failed(file: file.path, code: 0, message: "a form cannot be encrypted: \(error)")
        }
        try file.transaction { connection in
            let insert = try connection.statement(
                "INSERT OR REPLACE INTO forms(number, acts, until, sealed) VALUES(?, ?, ?, ?)")
            try insert.run(number, Int64(acts), Int64(clamping: until), sealed)
        }
        if file.logGrowth >= DatabaseFile.logStep { try file.checkpoint() }
    }

    package func delete(_ number: Int64) throws(StorageError) {
        try file.transaction { connection in
            let delete = try connection.statement("DELETE FROM forms WHERE number = ?")
            try delete.run(number)
        }
    }

    /// Deletes the forms whose end has come, and those that were typed before the last act about personal data.
    ///
    /// - Parameter acts: present number of these acts.
    package func deleteEnded(acts: Int, now: UInt64) throws(StorageError) {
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
