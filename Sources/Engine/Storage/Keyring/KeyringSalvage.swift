import Vault
package import Wire

/// Readable rows of a keyring that may be damaged.
package struct KeyringSalvage: Sendable {
    package var rows = KeyringCopy()
    /// First finding; nil if the file is intact.
    package var damage: String?
    /// True if checksums prove that `rows` lacks nothing. The damage then lies in a page without keys.
    package var isComplete = false

    package func secret(_ name: String) -> [UInt8]? { rows.secrets.first { $0.name == name }?.bytes }
}

extension Keyring {
    /// First damaged page that any reader has met since the file was opened.
    package var damage: StorageError? { file.damage }

    /// Reads the whole file. Throws if any part of it is damaged.
    package func check() throws(StorageError) {
        if file.hasChecksums { return try file.checkAllPages() }
        if let finding = try findings().first { throw .damaged(file: file.path, what: finding) }
        _ = try copy { _ in true }
    }

    /// Reads each table up to its first damage.
    func salvage() throws(StorageError) -> KeyringSalvage {
        var found = KeyringSalvage(isComplete: file.hasChecksums)
        do throws(StorageError) { try check() } catch .damaged(_, let what) { found.damage = what }
        func read(_ query: String, _ take: (Statement, inout KeyringCopy) throws -> Void) throws(StorageError) {
            do throws(StorageError) {
                try file.read { connection in
                    let select = try connection.statement(query)
                    defer { select.reset() }
                    while try select.next() { try take(select, &found.rows) }
                }
            } catch .damaged(_, let what) {
                (found.damage, found.isComplete) = (found.damage ?? what, false)
            }
        }
        try read("SELECT name, wrapped FROM secrets") { row, rows in
            let name = row.text(0)
            rows.secrets.append(.init(name: name, bytes: try unwrap(row.bytes(1), name: "secret " + name)))
        }
        // Without checksums, a changed number would delete the key of another block.
        guard file.hasChecksums else { return found }
        try read("SELECT author, leaf FROM punctured") { row, rows in
            rows.punctured.append(.init(author: UInt32(row.integer(0)), leaf: UInt64(row.integer(1))))
        }
        try read("SELECT author, first, depth, wrapped FROM nodes") { row, rows in
            let author = UInt32(row.integer(0))
            let node = try open(row, author: author)
            rows.nodes.append(.init(author: author, depth: node.depth, place: node.place, key: node.key))
        }
        return found
    }
}

extension DatabaseFile {
    /// Verifies every page at once. Meant for small files.
    func checkAllPages() throws(StorageError) {
        var next: Int? = 1
        // A reader can delay the verdict on a page.
        var repeats = 0
        while let first = next {
            next = try checkPages(from: first, count: 1_024)
            if next == first { repeats += 1 }
            guard repeats < 100 else { throw .locked(file: path) }
        }
    }
}
