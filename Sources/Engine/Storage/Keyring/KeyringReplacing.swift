package import Vault

/// Replacement of keys that no block has used yet, because others may know them.
extension Keyring {
    /// Replaces all keys below these nodes. Keys that were deleted stay deleted. Authors without a tree are left out.
    ///
    /// - Returns: true if keys were replaced.
    package func replace(by nodes: [(author: UInt32, node: KeyNode)]) throws(StorageError) -> Bool {
        let count = try file.turn { connection in
            var count = 0
            for (author, node) in nodes {
                let held = try connection.rows(
                    "SELECT author, first, depth, wrapped FROM nodes WHERE author = ?", Int64(author)
                ) { try open($0, author: author) }
                guard !held.isEmpty, var tree = KeyTree(nodes: held) else { continue }
                let deleted = try connection.rows("SELECT leaf FROM punctured WHERE author = ?", Int64(author)) {
                    UInt64($0.integer(0))
                }
                tree.replace(by: node)
                tree.puncture(deleted)
                try connection.statement("DELETE FROM nodes WHERE author = ?").run(Int64(author))
                for node in tree.nodes { try insert(node, author: author, connection) }
                count += 1
            }
            return count
        }
        do throws(StorageError) {
            try eraseDestroyed(isNew: count > 0)
        } catch .notErased {
            // The next change of the keys tries this again.
        }
        return count > 0
    }
}
