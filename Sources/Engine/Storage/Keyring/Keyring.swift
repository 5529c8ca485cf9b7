import Synchronization
package import Vault

/// Keys of a node (`keyring.sqlite`). Every row is encrypted under the epoch key. `epoch.slot` holds the epoch key,
/// encrypted under the operator's secret. The file stays small: it grows with authors, granted leaf keys and deleted
/// keys, not with records.
///
/// Deleted keys are overwritten (`secure_delete` from the first page on), and the write-ahead log is emptied before the
/// call returns. The only personal data are in requests that wait for a second officer. No copy of the store contains a
/// key. Keys have backups of their own (`image`). All methods may be called from any thread and block it.
package final class Keyring: Sendable {
    var file: DatabaseFile { openFile.withLock { $0 } }
    private let openFile: Mutex<DatabaseFile>
    private let fileOwner: FileOwner
    /// Number of key deletions, and number of those whose bytes have left the file and its log.
    private let erasing = Mutex((destroyed: 1, erased: 0))
    /// Second copy of some secrets; nil until `keepSpare` is called.
    let spare = Mutex<KeyringSpare?>(nil)
    let epoch: EpochKey
    private let draw: @Sendable (Int) -> [UInt8]

    /// Opens the keyring. Creates the epoch slot if it is missing.
    ///
    /// - Parameters:
    ///   - slot: path of `epoch.slot`.
    ///   - secret: operator's secret, of any length.
    ///   - isReadOnly: true to open the keyring read-only while no node uses it.
    ///   - draw: returns the given number of random bytes from the system.
    package convenience init(
        path: String, slot: String, owner: FileOwner, secret: [UInt8], cost: EpochSlot.Cost = .standard,
        isReadOnly: Bool = false, draw: @escaping @Sendable (Int) -> [UInt8]
    ) throws(StorageError) {
        if !isReadOnly { try KeyringRepair.finishSwap(at: path) }
        let epoch = try Keyring.openSlot(slot, keyring: path, secret: secret, cost: cost, draw: draw)
        try self.init(path: path, epoch: epoch, owner: owner, isReadOnly: isReadOnly, draw: draw)
    }

    init(
        path: String, epoch: EpochKey, owner: FileOwner, isReadOnly: Bool, draw: @escaping @Sendable (Int) -> [UInt8]
    ) throws(StorageError) {
        self.draw = draw
        self.epoch = epoch
        fileOwner = owner
        openFile = Mutex(try Keyring.openDatabase(path, owner: owner, isReadOnly: isReadOnly))
        do throws(StorageError) {
            // An earlier process may have ended before it emptied its log.
            try eraseDestroyed()
        } catch .notErased {
            // The next change of the keys tries this again.
        }
    }

    private static func openDatabase(
        _ path: String, owner: FileOwner, isReadOnly: Bool
    ) throws(StorageError) -> DatabaseFile {
        try DatabaseFile(
            path: path, schema: Keyring.schema, owner: owner, durability: .durable, erasing: true,
            isReadOnly: isReadOnly)
    }

    package func close() throws(StorageError) {
        try file.close()
    }

    package var hasChecksums: Bool { file.hasChecksums }

    /// Closes the file while `body` replaces it, and opens it again. No other thread may use the keyring meanwhile.
    package func whileClosed<Result>(_ body: () -> Result) throws(StorageError) -> Result {
        try close()
        let result = body()
        let reopened = try Keyring.openDatabase(file.path, owner: fileOwner, isReadOnly: false)
        openFile.withLock { $0 = reopened }
        return result
    }

    /// Number of the epoch key that encrypts the rows.
    package var epochNumber: UInt32 { epoch.number }

    // MARK: Key trees

    /// Stores the key tree of a new author. Throws and changes nothing if the author ever had a tree, because a deleted
    /// key must not return.
    package func plant(author: UInt32, seed: Secret) throws(StorageError) {
        try file.transaction { connection in
            if try connection.holds("SELECT 1 FROM planted WHERE author = ?", Int64(author)) {
                throw StorageError.failed(
                    file: file.path, code: 0, message: "the key tree of author \(author) is already held")
            }
            let plant = try connection.statement("INSERT INTO planted(author) VALUES(?)")
            try plant.run(Int64(author))
            try insert(KeyNode(depth: 0, place: 0, key: seed), author: author, connection)
        }
    }

    /// Returns the key trees of all authors, ascending by author. A tree contains only the nodes that are held.
    package func trees() throws(StorageError) -> [(author: UInt32, tree: KeyTree)] {
        try file.read { connection in
            var nodes: [(author: UInt32, nodes: [KeyNode])] = []
            let select = try connection.statement(
                "SELECT author, first, depth, wrapped FROM nodes ORDER BY author, first")
            while try select.next() {
                let author = UInt32(select.integer(0))
                let node = try open(select, author: author)
                if nodes.last?.author != author { nodes.append((author, [])) }
                nodes[nodes.count - 1].nodes.append(node)
            }
            return try nodes.map { author, nodes in
                guard let tree = KeyTree(nodes: nodes) else { throw damaged("the key tree of author \(author)") }
                return (author, tree)
            }
        }
    }

    /// Returns the authors of whom keys are held, without decrypting the keys.
    package func authors() throws(StorageError) -> Set<UInt32> {
        try file.read { connection in
            Set(try connection.rows("SELECT DISTINCT author FROM nodes") { UInt32($0.integer(0)) })
        }
    }

    /// Returns the key tree of one author. The tree is empty if no key is held.
    package func tree(of author: UInt32) throws(StorageError) -> KeyTree {
        guard let tree = try trees().first(where: { $0.author == author })?.tree ?? KeyTree(nodes: []) else {
            throw damaged("the key tree of author \(author)")
        }
        return tree
    }

    /// Stores leaf keys of other authors. Ignores keys that are held already or were deleted.
    package func grant(_ keys: [(author: UInt32, leaf: UInt64, key: Secret)]) throws(StorageError) {
        guard !keys.isEmpty else { return }
        try file.transaction { connection in
            for (author, leaf, key) in keys {
                guard try !isPunctured(author: author, leaf: leaf, connection) else { continue }
                guard try covering(author: author, leaf: leaf, connection) == nil else { continue }
                let node = KeyNode(depth: UInt8(KeyTree.depth), place: leaf, key: key)
                try insert(node, author: author, connection)
            }
        }
        try shortenLog()
    }

    /// Returns the key of one block, held itself or derived from the tree. Nil if it was deleted or never received.
    ///
    /// For many blocks, call `tree(of:)` once and use the tree.
    package func leafKey(author: UInt32, leaf: UInt64) throws(StorageError) -> Secret? {
        var tree = try tree(of: author)
        return tree.leafKey(leaf)
    }

    /// Deletes the keys of these blocks. Remembers the deletion, so that such a key is refused if it arrives again.
    /// Only `regain` takes one back.
    package func puncture(author: UInt32, leaves: [UInt64]) throws(StorageError) {
        let destroys = try file.transaction { connection in
            var destroys = false
            for leaf in leaves {
                if let node = try covering(author: author, leaf: leaf, connection) {
                    destroys = true
                    guard var tree = KeyTree(nodes: [node]), let change = tree.puncture(leaf) else {
                        throw damaged("a node of author \(author)")
                    }
                    try delete(node, author: author, connection)
                    for sibling in change.added { try insert(sibling, author: author, connection) }
                }
                let remember = try connection.statement("INSERT OR IGNORE INTO punctured(author, leaf) VALUES(?, ?)")
                try remember.run(Int64(author), Int64(leaf))
            }
            return destroys
        }
        try eraseDestroyed(isNew: destroys)
    }

    /// Returns true if the key of a block was deleted on purpose. A key that never arrived is missing, not deleted.
    package func isDeleted(author: UInt32, leaf: UInt64) throws(StorageError) -> Bool {
        try file.read { try isPunctured(author: author, leaf: leaf, $0) }
    }

    // MARK: The file

    /// Removes the bytes of deleted keys from the file and its log, if there may be any.
    ///
    /// - Parameter isNew: true if the caller has just deleted a key.
    package func eraseDestroyed(isNew: Bool = false) throws(StorageError) {
        let (destroyed, erased) = erasing.withLock { state in
            if isNew { state.destroyed += 1 }
            return state
        }
        guard destroyed > erased else { return }
        do throws(StorageError) {
            guard try file.emptyLog() else { throw .notErased(file: file.path) }
        } catch .full {
            throw .notErased(file: file.path)
        }
        erasing.withLock { $0.erased = max($0.erased, destroyed) }
    }

    /// Shortens the write-ahead log, which grows with every granted key. No other code does this for the keyring.
    private func shortenLog() throws(StorageError) {
        guard file.logGrowth >= DatabaseFile.logStep else { return }
        do throws(StorageError) {
            try file.checkpoint()
        } catch .full {
            // The keys are stored. The log is shortened when there is space again.
        }
    }

    // MARK: Named secrets

    /// Stores a named secret of the node, such as `index` or `authority`. Replaces a secret of the same name.
    ///
    /// - Parameter destroysFormer: true to erase the bytes of the replaced secret from the file and its log.
    package func store(
        _ material: [UInt8], name: String, destroysFormer: Bool = false
    ) throws(StorageError) {
        let wrapped = try wrap(material, name: "secret " + name)
        try file.transaction { connection in
            let insert = try connection.statement("INSERT OR REPLACE INTO secrets(name, wrapped) VALUES(?, ?)")
            try insert.run(name, wrapped)
        }
        try updateSpare(changed: name)
        if destroysFormer { try eraseDestroyed(isNew: true) } else { try shortenLog() }
    }

    package func secret(_ name: String) throws(StorageError) -> [UInt8]? {
        try file.read { connection in
            try connection.row("SELECT wrapped FROM secrets WHERE name = ?", name) {
                try unwrap($0.bytes(0), name: "secret " + name)
            }
        }
    }

    /// Returns the names of all secrets that begin with `prefix`, in ascending order.
    package func names(withPrefix prefix: String) throws(StorageError) -> [String] {
        try file.read { connection in
            try connection.rows("SELECT name FROM secrets ORDER BY name") { $0.text(0) }
                .filter { $0.hasPrefix(prefix) }
        }
    }

    /// Deletes a named secret. A missing secret is no error.
    package func remove(_ name: String) throws(StorageError) {
        let isHeld = try secret(name) != nil
        if isHeld {
            try file.transaction { connection in
                let delete = try connection.statement("DELETE FROM secrets WHERE name = ?")
                try delete.run(name)
            }
        }
        // An earlier removal may have failed to erase the bytes because of a reader.
        try eraseDestroyed(isNew: isHeld)
    }

    /// Returns a named secret of 32 random bytes. The first call creates it.
    package func lastingSecret(_ name: String) throws(StorageError) -> Secret {
        let held: [UInt8]
        if let stored = try secret(name) {
            held = stored
        } else {
            held = draw(Secret.byteCount)
            try store(held, name: name)
        }
        guard let secret = Secret(held) else { throw damaged("the secret \(name)") }
        return secret
    }

    /// Returns a new secret, which is not stored.
    func drawSecret() -> Secret { Self.secret(drawnBy: draw) }

    private static func secret(drawnBy draw: (Int) -> [UInt8]) -> Secret {
        guard let secret = Secret(draw(Secret.byteCount)) else {
            preconditionFailure("the random source returned another number of bytes than \(Secret.byteCount)")
        }
        return secret
    }

    // MARK: Rows

    func insert(_ node: KeyNode, author: UInt32, _ connection: Connection) throws {
        let insert = try connection.statement("INSERT INTO nodes(author, first, depth, wrapped) VALUES(?, ?, ?, ?)")
        try insert.run(
            Int64(author), Int64(node.leaves.lowerBound), Int64(node.depth),
            try wrap(node.key.bytes, name: Keyring.name(author: author, node)))
    }

    func delete(_ node: KeyNode, author: UInt32, _ connection: Connection) throws {
        let delete = try connection.statement("DELETE FROM nodes WHERE author = ? AND first = ?")
        try delete.run(Int64(author), Int64(node.leaves.lowerBound))
    }

    func covering(author: UInt32, leaf: UInt64, _ connection: Connection) throws -> KeyNode? {
        let select = try connection.statement(
            """
            SELECT author, first, depth, wrapped FROM nodes WHERE author = ? AND first <= ?
            ORDER BY first DESC LIMIT 1
            """
        )
        select.bind(Int64(author), Int64(leaf))
        guard try select.next() else { return nil }
        defer { select.reset() }
        let node = try open(select, author: author)
        return node.leaves.contains(leaf) ? node : nil
    }

    private func isPunctured(author: UInt32, leaf: UInt64, _ connection: Connection) throws -> Bool {
        return try connection.holds("SELECT 1 FROM punctured WHERE author = ? AND leaf = ?", Int64(author), Int64(leaf))
    }

    func open(_ row: Statement, author: UInt32) throws -> KeyNode {
        let depth = row.integer(2)
        let first = row.integer(1)
        guard (0...Int64(KeyTree.depth)).contains(depth), first >= 0 else {
            throw damaged("a node of author \(author)")
        }
        let place = UInt64(first) >> UInt64(Int64(KeyTree.depth) - depth)
        let name = "author \(author), node \(depth)/\(place)"
        guard let key = Secret(try unwrap(row.bytes(3), name: name)) else { throw damaged(name) }
        return KeyNode(depth: UInt8(depth), place: place, key: key)
    }

    private static func name(author: UInt32, _ node: KeyNode) -> String {
        "author \(author), node \(node.depth)/\(node.place)"
    }

    func wrap(_ material: [UInt8], name: String) throws(StorageError) -> [UInt8] {
        do {
            return try epoch.wrap(material, name: name, nonce: draw(EpochKey.nonceLength))
        } catch {
            throw .failed(file: file.path, code: 0, message: "\(name) cannot be encrypted: \(error)")
        }
    }

    func unwrap(_ wrapped: [UInt8], name: String) throws(StorageError) -> [UInt8] {
        do {
            return try epoch.unwrap(wrapped, name: name)
        } catch {
            throw damaged("\(name) cannot be decrypted under epoch key \(epoch.number)")
        }
    }

    private func damaged(_ what: String) -> StorageError {
        .damaged(file: file.path, what: what)
    }
}

extension Keyring {
    package static let schema = Schema(
        kind: "keyring",
        steps: [
            """
            CREATE TABLE planted(author INTEGER PRIMARY KEY);
            CREATE TABLE nodes(
                author INTEGER NOT NULL, first INTEGER NOT NULL, depth INTEGER NOT NULL, wrapped BLOB NOT NULL,
                PRIMARY KEY(author, first)) WITHOUT ROWID;
            CREATE TABLE punctured(
                author INTEGER NOT NULL, leaf INTEGER NOT NULL, PRIMARY KEY(author, leaf)) WITHOUT ROWID;
            CREATE TABLE secrets(name TEXT PRIMARY KEY, wrapped BLOB NOT NULL) WITHOUT ROWID;
            """
        ])

    /// Opens the epoch slot, or creates the first epoch key if the slot is missing.
    static func openSlot(
        _ path: String, keyring: String, secret: [UInt8], cost: EpochSlot.Cost, draw: (Int) -> [UInt8]
    ) throws(StorageError) -> EpochKey {
        if let slot = try SmallFile.read(path, limit: EpochSlot.byteCount) {
            do {
                return try EpochSlot.open(slot, secret: secret)
            } catch EpochSlot.Failure.wrongSecret {
                throw .wrongSecret(file: path)
            } catch {
                throw .damaged(file: path, what: "it is not an epoch slot of a known version")
            }
        }
        guard !SmallFile.exists(keyring) else {
            throw .damaged(file: path, what: "it is missing, and without it the keyring cannot be opened")
        }
        let epoch = EpochKey(number: 1, key: Keyring.secret(drawnBy: draw))
        let slot = EpochSlot.seal(
            epoch, secret: secret, salt: draw(EpochSlot.saltLength), nonce: draw(EpochKey.nonceLength), cost: cost)
        try SmallFile.replace(path, with: slot)
        return epoch
    }
}
