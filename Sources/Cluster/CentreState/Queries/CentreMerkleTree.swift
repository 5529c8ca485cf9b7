package import Records
package import Storage
package import Vault
import Wire

/// Reads the Merkle tree over all logs: roots, proofs and signed heads. `MerkleTreeRows` writes it.
package struct CentreMerkleTree {
    let store: CentreStore

    /// Place of an entry in the tree.
    package enum Place: Hashable, Sendable {
        case leaf(UInt64)
        /// The entry is older than the tree. The leaf of this later entry of the same log covers it.
        case coveredBy(LogAddress)
    }

    /// Proof that an entry is in a tree. `growth` proves that the tree begins with a former one.
    package struct Proof: Hashable, Sendable {
        package var leaf: LogLeaf
        package var place: UInt64
        package var path: [Digest]
        package var growth: [Digest]
    }

    /// Signed head of the tree, by the addresses of the journal entries about it.
    package struct Head: Hashable, Sendable {
        package var size: UInt64
        package var at: LogAddress
        /// Entries in which territories countersigned or refused the head.
        package var answers: [LogAddress]
    }

    /// Returns size and root of the tree. Nil if the group has not begun a tree.
    package func present() throws(StorageError) -> (size: UInt64, root: Digest)? {
        try store.file.read { connection in
            let size = try Self.size(connection)
            return size == 0 ? nil : (size, try Self.root(of: size, connection))
        }
    }

    /// Returns the root over the first `size` leaves.
    package func root(of size: UInt64) throws(StorageError) -> Digest {
        try store.file.read { try Self.root(of: size, $0) }
    }

    /// Returns the generation of the centre. Each recovery renames the tree.
    package func recoveries() throws(StorageError) -> UInt32 {
        try store.file.read { connection in
            return try connection.row("SELECT MAX(generation) FROM recovery") { UInt32(clamping: $0.integer(0)) } ?? 0
        }
    }

    // MARK: Entries

    /// Returns the place of an entry. Nil if the centre does not hold the entry, or has no tree.
    package func place(of at: LogAddress) throws(StorageError) -> Place? {
        try store.file.read { try Self.place(of: at, $0) }
    }

    private static func place(of at: LogAddress, _ connection: Connection) throws -> Place? {
        let select = try connection.statement(
            "SELECT at, leaf FROM chain WHERE at BETWEEN ? AND ? AND leaf IS NOT NULL ORDER BY at LIMIT 1")
        select.bind(at.packed, LogAddress(author: at.author, index: (1 << 40) - 1).packed)
        defer { select.reset() }
        guard at.index > 0, try select.next() else { return nil }
        let (last, leaf) = (LogAddress(packed: select.integer(0)), UInt64(select.integer(1)))
        // The rows between two digests are the entries of one batch, and so are their leaves.
        let distance = last.index - at.index
        guard distance > 0 else { return .leaf(leaf) }
        return leaf >= (try firstLeaf(connection)) + distance ? .leaf(leaf - distance) : .coveredBy(last)
    }

    /// Returns the authors of a territory's or the centre's logs that have an entry with this index.
    package func authors(of place: String, with index: EntryIndex) throws(StorageError) -> [AuthorNumber] {
        try store.file.read { connection in
            try CentreAuthor.all(connection).values
                .filter { $0.territory == place && $0.last >= index }.map(\.number).sorted()
        }
    }

    /// Returns the last entry of an author in the tree of the first `size` leaves.
    package func lastEntry(of author: AuthorNumber, in size: UInt64) throws(StorageError) -> LogAddress? {
        try store.file.read { connection in
            let select = try connection.statement(
                "SELECT at FROM chain WHERE at BETWEEN ? AND ? AND leaf < ? ORDER BY at DESC LIMIT 1")
            select.bind(
                LogAddress(author: author, index: 0).packed, LogAddress(author: author, index: (1 << 40) - 1).packed,
                Int64(clamping: size))
            defer { select.reset() }
            return try select.next() ? LogAddress(packed: select.integer(0)) : nil
        }
    }

    /// Returns the proof that an entry is in the tree of the first `size` leaves.
    ///
    /// - Parameter former: size of an earlier tree. The proof then also shows that the tree begins with it.
    /// - Throws: if the archive no longer holds the entry that the tree names.
    package func proof(
        of at: LogAddress, in size: UInt64, since former: UInt64? = nil
    ) throws(StorageError) -> Proof? {
        try store.file.read { connection in
            guard case .leaf(let place)? = try Self.place(of: at, connection), place < size,
                size <= (try Self.size(connection)),
                let digest = try CentreStore.digest(of: at.author, at: at.index, cluster: store.cluster, connection)
            else { return nil }
            let leaf = LogLeaf(author: at.author.number, index: at.index, digest: digest)
            guard try Self.hashes(0, place..<place + 1, connection) == [leaf.hash] else {
                throw StorageError.damaged(
                    file: connection.file,
                    what: "the log of author \(at.author.number) up to entry \(at.index) is not what was applied")
            }
            return Proof(
                leaf: leaf, place: place,
                path: try MerkleTree.path(of: place, in: size).map { try Self.hash(of: $0, connection) },
                growth: try MerkleTree.growth(from: former ?? 0, to: size).map { try Self.hash(of: $0, connection) })
        }
    }

    // MARK: Heads

    /// Returns the newest signed heads, the newest first.
    package func heads(limit: Int) throws(StorageError) -> [Head] {
        try store.file.read { connection in
            let select = try connection.statement(
                """
                SELECT size, at FROM head WHERE size IN (
                    SELECT size FROM head WHERE at >> 40 = ?1 ORDER BY size DESC LIMIT ?2)
                ORDER BY size DESC, at
                """)
            select.bind(Int64(AuthorNumber.centre.number), Int64(limit))
            defer { select.reset() }
            var heads: [Head] = []
            while try select.next() {
                let (size, at) = (UInt64(select.integer(0)), LogAddress(packed: select.integer(1)))
                // The centre has the lowest author number, so its entry comes first. Two requests for a proof at the
                // same moment can make the centre sign a head twice.
                if heads.last?.size == size, let last = heads.indices.last {
                    if at.author != .centre { heads[last].answers.append(at) }
                } else {
                    heads.append(Head(size: size, at: at, answers: []))
                }
            }
            return heads
        }
    }

    // MARK: Hashes

    static func size(_ connection: Connection) throws -> UInt64 {
        return try connection.row("SELECT MAX(n) FROM leaf") { row in
            row.optionalInteger(0).map { UInt64($0) + 1 } ?? 0
        } ?? 0
    }

    static func root(of size: UInt64, _ connection: Connection) throws -> Digest {
        try hash(of: 0..<size, connection)
    }

    private static func hash(of leaves: Range<UInt64>, _ connection: Connection) throws -> Digest {
        try MerkleTree.hash(of: leaves) { subtree in
            var (level, first, count) = (0, subtree.lowerBound, UInt64(subtree.count))
            while count >= MerkleTreeRows.tileLeaves {
                (level, first, count) = (
                    level + 1, first / MerkleTreeRows.tileLeaves, count / MerkleTreeRows.tileLeaves
                )
            }
            return MerkleTree.hash(ofParts: try hashes(level, first..<first + count, connection))
        }
    }

    /// Reads hashes of consecutive leaves (level 0) or tiles.
    static func hashes(_ level: Int, _ range: Range<UInt64>, _ connection: Connection) throws -> [Digest] {
        let select = try connection.statement(
            level == 0
                ? "SELECT hash FROM leaf WHERE n >= ?1 AND n < ?2 ORDER BY n"
                : "SELECT hash FROM tile WHERE level = ?3 AND n >= ?1 AND n < ?2 ORDER BY n")
        select.bind(Int64(range.lowerBound), Int64(range.upperBound))
        if level > 0 { select.bind(at: 3, Int64(level)) }
        defer { select.reset() }
        var hashes: [Digest] = []
        while try select.next() {
            if let hash = Digest(select.bytes(0)) { hashes.append(hash) }
        }
        guard hashes.count == range.count else {
            throw StorageError.damaged(file: connection.file, what: "the tree over all logs is incomplete")
        }
        return hashes
    }
}
