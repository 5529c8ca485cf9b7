import Law
import Reports

/// Figures of some lanes of a selection, by group.
struct GroupTally {
    /// Column whose values divide the rows.
    struct Group {
        var column: CodeColumn
        /// Codes in `values` for each set of the column, as in `ValueCodes.members`. A row counts once for each.
        var elements: (members: [UInt32], ends: [Int])?
        var values: ValueCodes
        /// Code in `values` for each code of the column, if the group has ranges.
        var buckets: [Int]?

        init(_ group: CountPlan.Group, _ column: CodeColumn) {
            (self.column, values) = (column, column.values)
            switch (group, values.elements) {
            case (.elements, let all?): (elements, values) = ((values.members, values.memberEnds), all)
            case (.pairs(_, let pairs), let all?): select(pairs, among: all)
            case (.buckets(_, let bucket), _):
                let starts = ValueCodes(.integer)
                let codes = values.integers.dropFirst().map { starts.insert(bucket.range(holding: $0).lowerBound) }
                (values, buckets) = (starts, [0] + codes)
            default: break
            }
        }

        private mutating func select(_ pairs: ArticlePairs, among all: ValueCodes) {
            let (sets, shown) = (column.values, ValueCodes(.text))
            let codes = (1..<all.count).map { code in
                pairs.value(of: all.text(of: code)).map { value in
                    value.isEmpty ? 0 : Array(value.utf8).withUnsafeBytes { UInt32(shown.insert($0)) }
                }
            }
            var (members, ends): ([UInt32], [Int]) = ([], [0])
            for (start, end) in zip(sets.memberEnds, sets.memberEnds.dropFirst()) {
                members += Set(sets.members[start..<end].compactMap { codes[Int($0) - 1] })
                ends.append(members.count)
            }
            (elements, values) = ((members, ends), shown)
        }
    }

    enum Measure {
        case rows
        case sum(CodeColumn)
        /// Number of different codes in a column.
        case distinct(CodeColumn)
    }

    private let groups: [Group]
    private let stride: Int
    /// Factor of each group's code. The products add up to one key.
    private let factors: [Int]
    private var places: PairNumbers
    /// Key of each place, and the lanes with a row in it.
    private let keys: StepMemory.Buffer<Int>
    private let present: StepMemory.Buffer<Lanes>
    /// Difference of each lane's figure to that of the lane before, for each place. A row that counts in all months
    /// from some month on changes one number, not one for each month.
    private let steps: StepMemory.Buffer<Int128>

    /// Counts the rows of a selection. Returns nil if the combinations of the groups do not fit into a key.
    ///
    /// - Parameters:
    ///   - wanted: lanes to count.
    ///   - groups: at most three.
    ///   - limit: number of combinations beyond which the count stops.
    init?(
        _ selection: Selection, lanes wanted: Lanes, groups: [Group], measure: Measure, limit: Int, _ memory: StepMemory
    ) {
        precondition(groups.count <= 3, "a figure has \(groups.count) groups instead of at most 3")
        guard let possible = Int(exactly: groups.reduce(Int128(1)) { $0 * Int128($1.values.count) }) else { return nil }
        self.groups = groups
        stride = Lanes.bitWidth - wanted.leadingZeroBitCount + 1
        factors = groups.indices.map { groups[($0 + 1)...].reduce(1) { $0 * $1.values.count } }
        let entries = Self.entries(of: selection, in: wanted, groups, factors, memory)
        let most = min(possible, entries.count, limit + 1)
        places = PairNumbers(firsts: possible, most: most, memory)
        (keys, present, steps) = (
            memory.buffer(most + 1), memory.buffer(most + 1), memory.buffer((most + 1) * stride)
        )
        switch measure {
        case .rows:
            for entry in entries where places.count <= limit { add(1, at: place(of: entry), in: entry.lanes) }
        case .sum(let column):
            let (codes, amounts) = (column.codes, column.values.numbers)
            for entry in entries where places.count <= limit {
                add(Int128(amounts[codes[Int(entry.row)]]), at: place(of: entry), in: entry.lanes)
            }
        case .distinct(let column):
            let codes = column.codes
            var members = PairNumbers(firsts: column.values.count, most: entries.count, memory)
            let seen = memory.zeros(entries.count + 1, of: Lanes.self)
            for entry in entries where places.count <= limit {
                let (place, code) = (place(of: entry), codes[Int(entry.row)])
                guard code != 0 else { continue }
                let member = members.insert(code, place)
                add(1, at: place, in: entry.lanes & ~seen[member])
                seen[member] |= entry.lanes
            }
        }
    }

    /// Row in one of its groups.
    private struct Entry {
        var key: Int
        var lanes: Lanes
        var row: UInt32
    }

    private static func entries(
        of selection: Selection, in wanted: Lanes, _ groups: [Group], _ factors: [Int], _ memory: StepMemory
    ) -> StepMemory.Buffer<Entry> {
        let all = memory.buffer(selection.count, of: Entry.self)
        var count = 0
        for place in 0..<selection.count {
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

    @inline(__always) private mutating func place(of entry: Entry) -> Int {
        let known = places.count
        let place = places.insert(entry.key, 0)
        if place > known {
            (keys[place], present[place]) = (entry.key, 0)
            for lane in 0..<stride { steps[place * stride + lane] = 0 }
        }
        present[place] |= entry.lanes
        return place
    }

    @inline(__always) private func add(_ amount: Int128, at place: Int, in lanes: Lanes) {
        var (rises, falls) = (lanes & ~(lanes << 1), ~lanes & lanes << 1)
        while rises != 0 {
            steps[place &* stride &+ rises.trailingZeroBitCount] &+= amount
            rises &= rises &- 1
        }
        while falls != 0 {
            steps[place &* stride &+ falls.trailingZeroBitCount] &-= amount
            falls &= falls &- 1
        }
    }

    /// Returns the figures of each lane; nil if a sum exceeds the limit.
    func rows() -> [[CountRow]]? {
        var rows = [[CountRow]](repeating: [], count: stride - 1)
        for place in 1..<places.count + 1 {
            let values = zip(groups, factors).map { $0.values[keys[place] / $1 % $0.values.count] }
            var figure: Int128 = 0
            for lane in rows.indices {
                figure += steps[place * stride + lane]
                guard present[place] >> Lanes(lane) & 1 != 0 else { continue }
                guard figure.magnitude <= CountPlan.sumLimit else { return nil }
                rows[lane].append(CountRow(groups: values, value: Int64(figure)))
            }
        }
        // Without groups, even an empty count has one row.
        return groups.isEmpty ? rows.map { $0.isEmpty ? [CountRow(groups: [], value: 0)] : $0 } : rows
    }
}

extension ValueCodes {
    fileprivate subscript(code: Int) -> FactValue {
        code == 0 ? .absent : form == .integer ? .integer(integers[code]) : .text(text(of: code))
    }
}
