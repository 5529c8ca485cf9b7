import Records
import Storage
import Vault

/// Appends entries to the Merkle tree over all logs (`Vault.MerkleTree`), in apply order.
///
/// A store can have entries from before its tree. The first leaves are then the last entries of all logs at that
/// moment, and cover all earlier entries as a whole.
struct MerkleTreeRows {
    private let statements: CentreStatements
    /// Number of leaves.
    private(set) var size: UInt64

    /// Leaves, or tiles of the level below, under one tile.
    static let tileLeaves: UInt64 = 256

    init(_ statements: CentreStatements) throws {
        self.statements = statements
        size = try CentreMerkleTree.size(statements.connection)
    }

    /// Adds the leaves that cover the entries from before the tree.
    mutating func begin(with authors: [CentreAuthor]) throws {
        guard size == 0 else { return }
        for author in authors.sorted(by: { $0.number < $1.number }) where author.last > 0 {
            try insert(LogLeaf(author: author.number.number, index: author.last, digest: author.digest).hash)
            try insertChain(after: author)
        }
    }

    /// Appends the hashes of the leaves (`LogLeaf`) of applied entries.
    mutating func append(_ leaves: [Digest]) throws {
        for leaf in leaves { try insert(leaf) }
    }

    /// Stores the digest of an author's chain, and the leaf of the last entry if it is the last leaf.
    func insertChain(after author: CentreAuthor) throws {
        let chain = try statements[.insertChain]
        try chain.run(
            LogAddress(author: author.number, index: author.last).packed, author.digest.bytes,
            size > 0 ? Int64(size - 1) : nil)
    }

    private mutating func insert(_ leaf: Digest) throws {
        let insert = try statements[.insertLeaf]
        try insert.run(Int64(size), leaf.bytes)
        size += 1
        var (level, end) = (0, size)
        while end % Self.tileLeaves == 0 {
            let first = end - Self.tileLeaves
            let parts = try CentreMerkleTree.hashes(level, first..<end, statements.connection)
            (level, end) = (level + 1, end / Self.tileLeaves)
            let insert = try statements[.insertTile]
            try insert.run(Int64(level), Int64(end - 1), MerkleTree.hash(ofParts: parts).bytes)
        }
    }
}

/// Lists the signed heads of the Merkle tree, and the territories' statements about them. The signatures are in the
/// corresponding audit log entries.
struct SignedTreeHeadRows {
    let connection: Connection

    func take(_ access: AccessEntry, at: LogAddress) throws {
        let isOwn = at.author == .centre
        guard isOwn ? access.action == TreeHeadAction.signed : TreeHeadAction.answers.contains(access.action) else {
            return
        }
        // Territories can only answer to a head that the centre has signed.
        let insert = try connection.statement(
            isOwn
                ? "INSERT OR IGNORE INTO head(size, at) VALUES(?1, ?2)"
                : "INSERT OR IGNORE INTO head(size, at) SELECT size, ?2 FROM head WHERE size = ?1 LIMIT 1")
        try insert.run(Int64(clamping: access.position), at.packed)
    }
}
