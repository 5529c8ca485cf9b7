/// Newest entries of the log in memory, without gaps. The cache has all entries that are not yet stored and applied. It
/// keeps older ones, within a limit, for followers that are slightly behind.
///
/// The host keeps the replica's previous value until an event-loop iteration is durable, so each iteration triggers
/// copy-on-write. The entries are therefore in blocks: an iteration copies only the list of blocks and the changed
/// blocks, not every entry. The boundaries of blocks depend only on indices, so logs with equal entries are equal
/// values.
struct EntryCache: Hashable, Sendable {
    /// Blocks of consecutive entries, none empty. Entries whose index has the same quotient by `blockSize` share a
    /// block.
    private var blocks: [[RaftEntry]] = []
    private(set) var cost = 0

    static let blockSize: UInt64 = 64

    var isEmpty: Bool { blocks.isEmpty }

    var first: LogIndex? { blocks.first?.first?.index }

    private var last: LogIndex? { blocks.last?.last?.index }

    mutating func append(_ entry: RaftEntry) {
        precondition(last.map { $0.next == entry.index } ?? true, "the cache holds no gaps")
        if let last, Self.block(last) == Self.block(entry.index) {
            blocks[blocks.count - 1].append(entry)
        } else {
            blocks.append([entry])
        }
        cost += entry.cost
    }

    /// Returns the entries from `from` through `through`, or nil if the cache lacks one of them.
    func slice(from: LogIndex, through: LogIndex) -> [RaftEntry]? {
        slice(from: from, through: through, costLimit: .max)
    }

    /// Returns as many of these entries as the limit allows, at least one. Nil if the cache lacks any entry of the
    /// whole range.
    func slice(from: LogIndex, through: LogIndex, costLimit: Int) -> [RaftEntry]? {
        guard from <= through, let first, let last, first <= from, through <= last else { return nil }
        var slice: [RaftEntry] = []
        var cost = 0
        for number in place(of: from)...place(of: through) {
            let block = blocks[number]
            for entry in block where entry.index >= from && entry.index <= through {
                cost += entry.cost
                if !slice.isEmpty, cost > costLimit { return slice }
                slice.append(entry)
            }
        }
        return slice
    }

    func entry(at index: LogIndex) -> RaftEntry? {
        guard let first, let last, first <= index, index <= last else { return nil }
        let block = blocks[place(of: index)]
        return block[block[0].index.distance(to: index)]
    }

    mutating func removeSuffix(from index: LogIndex) {
        while let last, last >= index {
            cost -= blocks[blocks.count - 1].removeLast().cost
            if blocks[blocks.count - 1].isEmpty { blocks.removeLast() }
        }
    }

    mutating func removePrefix(through index: LogIndex) {
        drop { entry in entry.index <= index }
    }

    /// Removes the oldest entries while the cost exceeds `limit`, but none after `through`.
    mutating func shrink(to limit: Int, through: LogIndex) {
        guard cost > limit else { return }
        var cost = cost
        drop { entry in
            guard cost > limit, entry.index <= through else { return false }
            cost -= entry.cost
            return true
        }
    }

    /// Removes the oldest entries up to the first that must stay.
    private mutating func drop(while shouldDrop: (RaftEntry) -> Bool) {
        var whole = 0
        search: for block in blocks {
            for (offset, entry) in block.enumerated() {
                if shouldDrop(entry) {
                    cost -= entry.cost
                } else {
                    blocks[whole].removeFirst(offset)
                    break search
                }
            }
            whole += 1
        }
        blocks.removeFirst(whole)
    }

    private static func block(_ index: LogIndex) -> UInt64 { index.number / blockSize }

    /// Returns the position in `blocks` of the block that holds a cached `index`.
    private func place(of index: LogIndex) -> Int {
        Int(Self.block(index) - Self.block(blocks[0][0].index))
    }
}
