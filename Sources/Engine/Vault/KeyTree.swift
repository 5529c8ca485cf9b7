import Crypto

/// A stored node of a key tree. All leaves below the node can be derived from its key.
package struct KeyNode: Hashable, Sendable {
    /// Distance from the root: 0 for the root, `KeyTree.depth` for a leaf.
    package var depth: UInt8
    /// Position among the nodes of the same depth, counted from the left.
    package var place: UInt64
    package var key: Secret

    package init(depth: UInt8, place: UInt64, key: Secret) {
        self.depth = depth
        self.place = place
        self.key = key
    }

    /// Node that replaces the keys of an author's later blocks. It covers the last half of the leaves that the
    /// replacement before it has left.
    ///
    /// - Parameters:
    ///   - number: number of the replacement, counted from 1.
    ///   - seed: secret of this replacement, from which the nodes of all authors follow.
    package init(replacing author: UInt32, number: UInt8, from seed: Secret) {
        let key = SHA256.hash(data: Array("esep tree \(author)\n".utf8) + seed.bytes)
        self.init(depth: number, place: 1 << UInt64(number) - 1, key: Secret(key))
    }

    /// Numbers of the leaves below this node.
    package var leaves: ClosedRange<UInt64> {
        let span = UInt64(KeyTree.depth - Int(depth))
        return place << span...(place << span | (1 << span - 1))
    }
}

/// A tree of keys from which single leaves can be deleted (after Goldreich, Goldwasser and Micali; design, "Formats").
///
/// 1. The key of the root is the author's secret seed. The keys of the left and right child are SHA-256 of a label byte
///    and the parent's key. Leaf `n` of 2^40, counted from the left, is the key of the author's block with number `n`.
/// 2. The tree is stored as a *set of nodes*, none above another. At first the set is the root. A leaf key granted by
///    another author is a node of full depth. So a whole tree, a punctured tree and single keys have the same type.
/// 3. Puncturing leaf `n` replaces the node above it by the siblings along the path to `n`. Leaf `n` can never be
///    derived again, every other leaf can. One puncture adds at most 39 nodes. A leaf that is stored alone is only
///    removed.
/// 4. The path to the last requested leaf is cached, so leaves in ascending order cost about two hashes each.
package struct KeyTree: Sendable {
    package static let depth = 40
    package static let leafCount: UInt64 = 1 << 40

    /// Stored nodes, in ascending order of their leaves.
    package private(set) var nodes: [KeyNode]
    /// Node at which the cached path to `pathLeaf` starts. `path` holds the keys from this node down to the leaf.
    private var pathStart: KeyNode?
    private var pathLeaf: UInt64 = 0
    private var path: [Secret] = []

    package init(seed: Secret) {
        self.init(node: KeyNode(depth: 0, place: 0, key: seed))
    }

    private init(node: KeyNode) {
        nodes = [node]
    }

    /// Returns nil if a node lies outside the tree or if two nodes cover the same leaf. Without nodes the tree has no
    /// keys.
    package init?(nodes: [KeyNode]) {
        guard nodes.allSatisfy({ Int($0.depth) <= Self.depth && $0.place < 1 << UInt64($0.depth) }) else { return nil }
        let ordered = nodes.sorted { $0.leaves.lowerBound < $1.leaves.lowerBound }
        for (left, right) in zip(ordered, ordered.dropFirst())
        where left.leaves.upperBound >= right.leaves.lowerBound {
            return nil
        }
        self.nodes = ordered
    }

    /// Nodes that a puncture or a grant has changed. The keyring on disk must get the same change.
    package struct Change: Hashable, Sendable {
        package var removed: [KeyNode]
        package var added: [KeyNode]
    }

    /// Returns the key of a block, or nil if the leaf was punctured or never granted.
    package mutating func leafKey(_ leaf: UInt64) -> Secret? {
        guard let held = position(covering: leaf) else { return nil }
        let top = nodes[held]
        let steps = Self.depth - Int(top.depth)
        var valid = 0
        if pathStart == top, !path.isEmpty {
            // Both paths share the keys above the highest bit in which the two leaves differ.
            let differing = UInt64.bitWidth - (leaf ^ pathLeaf).leadingZeroBitCount
            valid = steps - differing
        } else {
            pathStart = top
            path.removeAll(keepingCapacity: true)
            path.append(top.key)
        }
        pathLeaf = leaf
        path.removeLast(path.count - 1 - valid)
        for step in path.count - 1..<steps {
            path.append(Self.child(of: path[step], right: Self.isRight(leaf, below: Int(top.depth) + step)))
        }
        return path[steps]
    }

    /// True if the leaf can be derived. Does not derive it.
    package func holds(_ leaf: UInt64) -> Bool {
        position(covering: leaf) != nil
    }

    /// Deletes a leaf for ever. Returns nil if the tree did not cover the leaf.
    @discardableResult
    package mutating func puncture(_ leaf: UInt64) -> Change? {
        guard let held = position(covering: leaf) else { return nil }
        let top = nodes[held]
        let siblings = Self.siblings(below: top, along: leaf, to: Self.depth)
        nodes.replaceSubrange(held...held, with: siblings)
        // The cached path contains deleted keys.
        pathStart = nil
        path.removeAll()
        return Change(removed: [top], added: siblings)
    }

    /// Replaces the keys of all leaves below `node`. Other leaves keep their keys, also the deleted ones.
    package mutating func replace(by node: KeyNode) {
        let first = node.leaves.lowerBound
        var kept: [KeyNode] = []
        for held in nodes {
            if held.depth < node.depth, held.leaves.contains(first) {
                kept += Self.siblings(below: held, along: first, to: Int(node.depth))
            } else if !node.leaves.contains(held.leaves.lowerBound) {
                kept.append(held)
            }
        }
        nodes = (kept + [node]).sorted { $0.leaves.lowerBound < $1.leaves.lowerBound }
        pathStart = nil
        path.removeAll()
    }

    /// Returns the nodes beside the path from `top` to the node of depth `end` above the leaf, in ascending order.
    private static func siblings(below top: KeyNode, along leaf: UInt64, to end: Int) -> [KeyNode] {
        var siblings: [KeyNode] = []
        var key = top.key
        for depth in Int(top.depth)..<end {
            let right = isRight(leaf, below: depth)
            let below = leaf >> UInt64(Self.depth - depth - 1)
            siblings.append(KeyNode(depth: UInt8(depth + 1), place: below ^ 1, key: child(of: key, right: !right)))
            key = child(of: key, right: right)
        }
        return siblings.sorted { $0.leaves.lowerBound < $1.leaves.lowerBound }
    }

    /// Deletes many leaves for ever, in one pass over the nodes. Leaves that the tree does not cover are skipped.
    package mutating func puncture(_ leaves: [UInt64]) {
        var rest = Set(leaves).sorted()[...]
        var new: [KeyNode] = []
        // Number of nodes that are in `new` already, or were replaced there.
        var done = 0
        while let leaf = rest.popFirst() {
            guard let held = position(covering: leaf) else { continue }
            var below = KeyTree(node: nodes[held])
            below.puncture(leaf)
            while let next = rest.first, next <= nodes[held].leaves.upperBound {
                below.puncture(next)
                rest.removeFirst()
            }
            new += nodes[done..<held]
            new += below.nodes
            done = held + 1
        }
        guard done > 0 else { return }
        nodes = new + nodes[done...]
        pathStart = nil
        path.removeAll()
    }

    /// Adds the key of a single leaf of another author. Returns nil if the tree already covers the leaf.
    @discardableResult
    package mutating func grant(_ leaf: UInt64, _ key: Secret) -> Change? {
        precondition(leaf < Self.leafCount, "leaf \(leaf) is outside the key tree")
        guard position(covering: leaf) == nil else { return nil }
        let node = KeyNode(depth: UInt8(Self.depth), place: leaf, key: key)
        let place = nodes.firstPosition { $0.leaves.lowerBound > leaf }
        nodes.insert(node, at: place)
        return Change(removed: [], added: [node])
    }

    private func position(covering leaf: UInt64) -> Int? {
        let after = nodes.firstPosition { $0.leaves.lowerBound > leaf }
        guard after > 0, nodes[after - 1].leaves.contains(leaf) else { return nil }
        return after - 1
    }

    private static func isRight(_ leaf: UInt64, below depth: Int) -> Bool {
        leaf >> UInt64(Self.depth - depth - 1) & 1 == 1
    }

    private static func child(of key: Secret, right: Bool) -> Secret {
        withUnsafeTemporaryAllocation(byteCount: 1 + Secret.byteCount, alignment: 1) { bytes in
            bytes[0] = right ? 2 : 1
            key.withBytes { UnsafeMutableRawBufferPointer(rebasing: bytes[1...]).copyMemory(from: $0) }
            return Secret(SHA256.hash(data: UnsafeRawBufferPointer(bytes)))
        }
    }
}

extension [KeyNode] {
    /// Returns the first position at which `isAfter` is true. It must be false before that position and true from there
    /// on.
    fileprivate func firstPosition(where isAfter: (KeyNode) -> Bool) -> Int {
        var low = 0
        var high = count
        while low < high {
            let middle = (low + high) / 2
            if isAfter(self[middle]) {
                high = middle
            } else {
                low = middle + 1
            }
        }
        return low
    }
}
