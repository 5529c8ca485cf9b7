import Vault
package import Wire

/// Transfer of the centre's keys between its nodes. They are sent beside the copy of a store, never in it.
extension Keyring {
    /// Returns all key trees, all deletions of leaf keys, and the named secrets for which `wanted` returns true.
    package func copy(secrets wanted: (String) -> Bool) throws(StorageError) -> KeyringCopy {
        try file.read { connection in
            var copy = KeyringCopy()
            copy.nodes = try connection.rows(
                "SELECT author, first, depth, wrapped FROM nodes ORDER BY author, first"
            ) { row in
                let author = UInt32(row.integer(0))
                let node = try open(row, author: author)
                return KeyringCopy.Node(author: author, depth: node.depth, place: node.place, key: node.key)
            }
            copy.punctured = try connection.rows("SELECT author, leaf FROM punctured ORDER BY author, leaf") {
                KeyringCopy.Leaf(author: UInt32($0.integer(0)), leaf: UInt64($0.integer(1)))
            }
            copy.secrets = try connection.rows("SELECT name, wrapped FROM secrets ORDER BY name") { row in
                let name = row.text(0)
                guard wanted(name) else { return nil }
                return KeyringCopy.Named(name: name, bytes: try unwrap(row.bytes(1), name: "secret " + name))
            }
            return copy
        }
    }

    /// Stores the missing key trees and secrets in one durable transaction. An author that ever had a tree here keeps
    /// it, because a deleted key must not return. Deletions by the other node concern only the added trees: this node
    /// may still need the same keys, and deletes them at its own place in the log.
    ///
    /// - Returns: authors whose trees were added.
    package func merge(_ copy: KeyringCopy) throws(StorageError) -> [UInt32] {
        var known: [UInt32] = []
        var new: [UInt32] = []
        try file.transaction { connection in
            known = try connection.rows("SELECT author FROM planted") { UInt32($0.integer(0)) }
            for author in Set(copy.nodes.map(\.author)).subtracting(known).sorted() {
                let nodes = copy.nodes.filter { $0.author == author }
                    .map { KeyNode(depth: $0.depth, place: $0.place, key: $0.key) }
                guard KeyTree(nodes: nodes) != nil else {
                    throw StorageError.failed(
                        file: file.path, code: 0, message: "the keys received for author \(author) do not form a tree")
                }
                let plant = try connection.statement("INSERT INTO planted(author) VALUES(?)")
                try plant.run(Int64(author))
                for node in nodes { try insert(node, author: author, connection) }
                new.append(author)
            }
            let insert = try connection.statement("INSERT OR IGNORE INTO secrets(name, wrapped) VALUES(?, ?)")
            for secret in copy.secrets {
                try insert.run(secret.name, try wrap(secret.bytes, name: "secret " + secret.name))
            }
        }
        let punctured = Dictionary(grouping: copy.punctured.filter { new.contains($0.author) }, by: \.author)
        for (author, leaves) in punctured.sorted(by: { $0.key < $1.key }) {
            try puncture(author: author, leaves: leaves.map(\.leaf).sorted())
        }
        return new
    }
}
