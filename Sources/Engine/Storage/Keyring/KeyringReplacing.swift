package import Vault
import Wire

/// Replacement of keys that no block has used yet, because others may know them.
extension Keyring {
    /// Replaces all keys below these nodes. Keys that were deleted stay deleted. Authors without a tree are left out.
    ///
    /// - Returns: true if keys were replaced.
    package func replace(by nodes: [(author: UInt32, node: KeyNode)]) throws(StorageError) -> Bool {
        let count = try file.transaction { connection in
            var count = 0
            for (author, own) in Dictionary(grouping: nodes, by: \.author).sorted(by: { $0.key < $1.key }) {
                let held = try connection.rows(
                    "SELECT author, first, depth, wrapped FROM nodes WHERE author = ?", Int64(author)
                ) { try open($0, author: author) }
                guard !held.isEmpty, var tree = KeyTree(nodes: held) else { continue }
                let deleted = try connection.rows("SELECT leaf FROM punctured WHERE author = ?", Int64(author)) {
                    UInt64($0.integer(0))
                }
                for (_, node) in own { tree.replace(by: node) }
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

    /// Stores the centre's keys where this keyring has none, or those of an earlier authority. Keys that were deleted
    /// stay deleted.
    package func complete(with nodes: [(author: UInt32, node: KeyNode)]) throws(StorageError) {
        var held = Dictionary(uniqueKeysWithValues: try trees().map { ($0.author, $0.tree) })
        var missing = KeyringCopy()
        var differing: [(author: UInt32, node: KeyNode)] = []
        for (author, node) in nodes {
            var sent = KeyTree(nodes: [node])
            // Every replacement changes the last leaf of the nodes that it touches.
            let last = node.leaves.upperBound
            if held[author] == nil {
                missing.nodes.append(.init(author: author, depth: node.depth, place: node.place, key: node.key))
            } else if let own = held[author]?.leafKey(last) {
                // A root is older than any replacement.
                if node.depth > 0, own != sent?.leafKey(last) { differing.append((author, node)) }
            } else {
                differing.append((author, node))
            }
        }
        missing.punctured = try deleted().flatMap { author, leaves in leaves.map { .init(author: author, leaf: $0) } }
        _ = try merge(missing)
        _ = try replace(by: differing)
    }
}
