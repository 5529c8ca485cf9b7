/// Rows of a selection with the keys of their groups, in blocks that fit into the processor's cache.
struct GroupedRows {
    /// Row in one of its groups.
    struct Entry {
        var key: Int
        var lanes: Lanes
        var row: UInt32
        /// Code in the measured column. Only a distinct count fills it in.
        var code: UInt32 = 0
    }

    let selection: Selection
    let wanted: Lanes
    let groups: [GroupTally.Group]
    /// Factor of each group's code. The products add up to one key.
    let factors: [Int]

    private static let blockRows = 2_048

    /// Upper bound for the number of entries.
    var most: Int {
        let sets = groups.filter { $0.elements != nil }
        guard !sets.isEmpty else { return selection.count }
        var count = 0
        GroupedRows(selection: selection, wanted: wanted, groups: sets, factors: sets.map { _ in 0 }).forEachBlock {
            count += $0.count
        }
        return count
    }

    @inline(__always) func forEachBlock(_ body: (StepMemory.Buffer<Entry>) -> Void) {
        // A scope of the count's own memory would also free what `body` takes from it.
        let memory = StepMemory()
        for first in stride(from: 0, to: selection.count, by: Self.blockRows) {
            memory.scope { body(entries(in: first..<min(first + Self.blockRows, selection.count), memory)) }
        }
    }

    private func entries(in block: Range<Int>, _ memory: StepMemory) -> StepMemory.Buffer<Entry> {
        let all = memory.buffer(block.count, of: Entry.self)
        var count = 0
        for place in block {
            let lanes = selection.lanes[place] & wanted
            all[count] = Entry(key: 0, lanes: lanes, row: selection.rows[place])
            count &+= lanes == 0 ? 0 : 1
        }
        var entries = all.extracting(0..<count)
        for (group, factor) in zip(groups, factors) {
            let codes = group.column.codes
            if let buckets = group.buckets {
                for place in 0..<entries.count {
                    entries[place].key &+= buckets[codes[Int(entries[place].row)]] &* factor
                }
                continue
            }
            guard let (members, ends) = group.elements else {
                for place in 0..<entries.count { entries[place].key &+= codes[Int(entries[place].row)] &* factor }
                continue
            }
            let total = entries.reduce(0) { $0 + ends[codes[Int($1.row)] + 1] - ends[codes[Int($1.row)]] }
            let divided = memory.buffer(total, of: Entry.self)
            var next = 0
            for entry in entries {
                let set = codes[Int(entry.row)]
                for member in ends[set]..<ends[set + 1] {
                    divided[next] = Entry(
                        key: entry.key + Int(members[member]) * factor, lanes: entry.lanes, row: entry.row)
                    next += 1
                }
            }
            entries = divided
        }
        return entries
    }
}
