import Crypto

/// Merkle tree of RFC 6962 (§2.1), with proofs that a leaf is in a tree and that a tree only grew.
///
/// The functions name the ranges of leaves whose hashes make a root or a proof. The caller supplies the hash of each
/// whole subtree, so a store can keep some of them and compute the others.
package enum MerkleTree {
    /// Root of a tree without leaves.
    package static let emptyRoot = Digest.of([])

    package static func hash(ofLeaf bytes: [UInt8]) -> Digest {
        var hash = SHA256()
        hash.update(data: [0])
        hash.update(data: bytes)
        return Digest(hash.finalize())
    }

    package static func hash(_ left: Digest, _ right: Digest) -> Digest {
        var hash = SHA256()
        hash.update(data: [1])
        left.withBytes { hash.update(bufferPointer: $0) }
        right.withBytes { hash.update(bufferPointer: $0) }
        return Digest(hash.finalize())
    }

    // MARK: Making roots and proofs

    /// Returns the hash over a range of leaves that a root or a proof needs.
    ///
    /// - Parameter subtree: returns the hash of a subtree. Its number of leaves is a power of two, and its first leaf a
    ///   multiple of that number.
    package static func hash<Failure: Error>(
        of leaves: Range<UInt64>, _ subtree: (Range<UInt64>) throws(Failure) -> Digest
    ) throws(Failure) -> Digest {
        guard !leaves.isEmpty else { return emptyRoot }
        guard let middle = middle(of: leaves), leaves.count & (leaves.count - 1) != 0 else {
            return try subtree(leaves)
        }
        let left = try hash(of: leaves.lowerBound..<middle, subtree)
        return hash(left, try hash(of: middle..<leaves.upperBound, subtree))
    }

    /// Returns the hash of a whole subtree from the hashes of its equal parts. Their number is a power of two.
    package static func hash(ofParts parts: [Digest]) -> Digest {
        var row = parts
        while row.count > 1 {
            row = stride(from: 0, to: row.count - 1, by: 2).map { hash(row[$0], row[$0 + 1]) }
        }
        return row.first ?? emptyRoot
    }

    /// Returns the ranges whose hashes prove that a leaf is in the tree of the first `size` leaves, nearest first
    /// (`PATH` of the RFC).
    package static func path(of leaf: UInt64, in size: UInt64) -> [Range<UInt64>] {
        var ranges: [Range<UInt64>] = []
        var tree = 0..<size
        while tree.contains(leaf), let middle = middle(of: tree) {
            let (left, right) = (tree.lowerBound..<middle, middle..<tree.upperBound)
            ranges.append(leaf < middle ? right : left)
            tree = leaf < middle ? left : right
        }
        return ranges.reversed()
    }

    /// Returns the ranges whose hashes prove that the tree of the first `size` leaves begins with the tree of the first
    /// `former` leaves (`PROOF` of the RFC).
    package static func growth(from former: UInt64, to size: UInt64) -> [Range<UInt64>] {
        guard former > 0, former < size else { return [] }
        var ranges: [Range<UInt64>] = []
        var tree = 0..<size
        while former != tree.upperBound, let middle = middle(of: tree) {
            let (left, right) = (tree.lowerBound..<middle, middle..<tree.upperBound)
            ranges.append(former <= middle ? right : left)
            tree = former <= middle ? left : right
        }
        // The verifier knows the hash of the former tree itself.
        if tree.lowerBound > 0 { ranges.append(tree) }
        return ranges.reversed()
    }

    /// Returns the leaf at which a tree is divided: its left part has the greatest power of two below its size.
    private static func middle(of leaves: Range<UInt64>) -> UInt64? {
        guard leaves.count > 1 else { return nil }
        let last = UInt64(leaves.count - 1)
        return leaves.lowerBound + 1 << UInt64(UInt64.bitWidth - 1 - last.leadingZeroBitCount)
    }

    // MARK: Checking proofs

    /// Returns the root that follows from a leaf and its path. Nil if the path has another length than the tree needs.
    package static func root(
        ofLeaf hash: Digest, at leaf: UInt64, in size: UInt64, path: [Digest]
    ) -> Digest? {
        guard leaf < size else { return nil }
        var (place, last, root) = (leaf, size - 1, hash)
        for sibling in path {
            guard last > 0 else { return nil }
            if place & 1 == 1 || place == last {
                root = Self.hash(sibling, root)
                // A subtree on the right edge has no sibling on levels where the size is even.
                while place & 1 == 0, place > 0 { (place, last) = (place >> 1, last >> 1) }
            } else {
                root = Self.hash(root, sibling)
            }
            (place, last) = (place >> 1, last >> 1)
        }
        return last == 0 ? root : nil
    }

    /// Returns true if `proof` shows that a tree with `root` begins with the leaves of a former tree.
    package static func isGrowth(
        from former: (size: UInt64, root: Digest), to tree: (size: UInt64, root: Digest), proof: [Digest]
    ) -> Bool {
        guard former.size < tree.size else {
            return former.size == tree.size && former.root == tree.root && proof.isEmpty
        }
        guard former.size > 0 else { return former.root == emptyRoot && proof.isEmpty }
        var hashes = proof[...]
        // A former tree that is one whole subtree is its own first hash.
        let isWhole = former.size & (former.size - 1) == 0
        guard let first = isWhole ? former.root : hashes.popFirst() else { return false }
        var (place, last) = (former.size - 1, tree.size - 1)
        while place & 1 == 1 { (place, last) = (place >> 1, last >> 1) }
        var (old, new) = (first, first)
        for sibling in hashes {
            guard last > 0 else { return false }
            if place & 1 == 1 || place == last {
                (old, new) = (hash(sibling, old), hash(sibling, new))
                while place & 1 == 0, place > 0 { (place, last) = (place >> 1, last >> 1) }
            } else {
                new = hash(new, sibling)
            }
            (place, last) = (place >> 1, last >> 1)
        }
        return last == 0 && old == former.root && new == tree.root
    }
}

/// Leaf of the tree over all logs: the chain of one author after one entry. The digest binds every earlier entry of the
/// author, and reveals none.
package struct LogLeaf: Hashable, Sendable {
    package var author: UInt32
    package var index: UInt64
    /// Digest of the author's chain after the entry.
    package var digest: Digest

    package init(author: UInt32, index: UInt64, digest: Digest) {
        self.author = author
        self.index = index
        self.digest = digest
    }

    /// 44 bytes: author and index, big-endian, then the digest.
    package var bytes: [UInt8] { bigEndianBytes(author) + bigEndianBytes(index) + digest.bytes }

    package var hash: Digest { MerkleTree.hash(ofLeaf: bytes) }
}
