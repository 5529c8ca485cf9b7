import Vault

/// Deleted keys that other data need as well.
///
/// A machine that was restored with its memory uses key numbers again. So the key of a destroyed block can also be the
/// key of another person's block. That entry can be opened once more, to be moved to a new log.
extension Keyring {
    /// Block of an entry, by the number of its key.
    package typealias Block = (author: UInt32, leaf: UInt64)

    /// Returns the numbers of all deleted keys, by author.
    package func deleted() throws(StorageError) -> [UInt32: Set<UInt64>] {
        try file.read { connection in
            var leaves: [UInt32: Set<UInt64>] = [:]
            let select = try connection.statement("SELECT author, leaf FROM punctured")
            while try select.next() {
                leaves[UInt32(select.integer(0)), default: []].insert(UInt64(select.integer(1)))
            }
            return leaves
        }
    }

    /// Takes keys that are deleted or wrong here from the keyring of another copy of the directory. The next round
    /// through all destroyed data deletes the former again, once the entries are moved.
    package func regain(_ blocks: [Block], from other: Keyring) throws(StorageError) {
        var trees = Dictionary(uniqueKeysWithValues: try other.trees().map { ($0.author, $0.tree) })
        let keys = blocks.compactMap { block in
            trees[block.author]?.leafKey(block.leaf).map { (author: block.author, leaf: block.leaf, key: $0) }
        }
        try file.transaction { connection in
            let forget = try connection.statement("DELETE FROM punctured WHERE author = ? AND leaf = ?")
            for (author, leaf, key) in keys {
                try forget.run(Int64(author), Int64(leaf))
                if let wrong = try covering(author: author, leaf: leaf, connection) {
                    var tree = KeyTree(nodes: [wrong])
                    try delete(wrong, author: author, connection)
                    for sibling in tree?.puncture(leaf)?.added ?? [] { try insert(sibling, author: author, connection) }
                }
                try insert(KeyNode(depth: UInt8(KeyTree.depth), place: leaf, key: key), author: author, connection)
            }
        }
    }
}
