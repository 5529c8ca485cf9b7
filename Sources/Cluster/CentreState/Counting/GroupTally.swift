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
    private let limit: Int
    /// Number of lanes up to the last wanted one.
    private let stride: Int
    private let countedLanes: Lanes
    /// Factor of each group's code. The products add up to one key.
    private let factors: [Int]
    private var places: PairNumbers
    /// Key of each place, and the lanes with a row in it.
    private let keys: StepMemory.Buffer<Int>
    private let present: StepMemory.Buffer<Lanes>
    /// Difference of each lane's figure to that of the lane before, for each place. A row that counts in all months
    /// from some month on changes one number, not one for each month.
    private let steps: StepMemory.Buffer<Int128>

    struct Request {
        var lanes: Lanes
        /// At most three.
        var groups: [Group]
        /// Number of combinations beyond which the count stops.
        var limit: Int
    }

    /// Returns the figures of each request by lane; nil if its sums or its keys are too large.
    static func rows(
        for requests: [Request], in selection: Selection, measure: Measure, _ memory: StepMemory
    ) -> [[[CountRow]]?] {
        var rows = selection
        if case .distinct(let column) = measure { rows = Selection(selection, sortedBy: column, memory) }
        guard requests.count > 1, rows.count > 4_096 else {
            return requests.map { request in memory.scope { GroupTally(request, rows, measure, memory)?.rows() } }
        }
        // The threads only read the selection and the columns.
        nonisolated(unsafe) let shared = (requests: requests, rows: rows, measure: measure)
        return Array(requests.indices).concurrentMap { place in
            let own = StepMemory()
            return own.scope { GroupTally(shared.requests[place], shared.rows, shared.measure, own)?.rows() }
        }
    }

    /// Returns nil if the combinations of the groups do not fit into a key.
    private init?(_ request: Request, _ selection: Selection, _ measure: Measure, _ memory: StepMemory) {
        let (wanted, groups, limit) = (request.lanes, request.groups, request.limit)
        precondition(groups.count <= 3, "a figure has \(groups.count) groups instead of at most 3")
        guard let possible = Int(exactly: groups.reduce(Int128(1)) { $0 * Int128($1.values.count) }) else { return nil }
        (self.groups, self.limit) = (groups, limit)
        stride = Lanes.bitWidth - wanted.leadingZeroBitCount
        countedLanes = .max >> Lanes(wanted.leadingZeroBitCount)
        factors = groups.indices.map { groups[($0 + 1)...].reduce(1) { $0 * $1.values.count } }
        let entries = GroupedRows(selection: selection, wanted: wanted, groups: groups, factors: factors)
        let most = min(possible, limit + 1, possible <= selection.count ? possible : entries.most)
        places = PairNumbers(firsts: possible, most: most, memory)
        (keys, present, steps) = (
            memory.buffer(most + 1), memory.buffer(most + 1), memory.buffer((most + 1) * stride)
        )
        switch measure {
        case .rows:
            entries.forEachBlock { count($0) }
        case .sum(let column):
            let amounts = column.values.numbers
            entries.forEachBlock { sum($0, column.codes, amounts) }
        case .distinct(let column):
            let latest = memory.buffer(most + 1, of: Counted.self)
            latest.initialize(repeating: (0, 0))
            entries.forEachBlock { countDistinct($0, column.codes, latest) }
        }
    }

    private typealias Block = StepMemory.Buffer<GroupedRows.Entry>
    /// Latest code of a place, and the lanes that have counted it. The rows are sorted by code.
    private typealias Counted = (code: UInt32, lanes: Lanes)

    // Inlined into a closure, these three loops would copy the tally for each row.
    @inline(never) private mutating func count(_ block: Block) {
        var next = 0
        while next < block.count, places.count <= limit {
            // The rows of one territory are mostly adjacent.
            let (entry, first) = (block[next], next)
            repeat {
                next &+= 1
            } while next < block.count && block[next].key == entry.key && block[next].lanes == entry.lanes
            let place = place(of: entry)
            add(Int128(next - first), at: place, in: entry.lanes)
        }
    }

    @inline(never) private mutating func sum(_ block: Block, _ codes: CodeColumn.Codes, _ amounts: [Int64]) {
        for entry in block where places.count <= limit {
            let place = place(of: entry)
            add(Int128(amounts[codes[Int(entry.row)]]), at: place, in: entry.lanes)
        }
    }

    @inline(never) private mutating func countDistinct(
        _ block: Block, _ codes: CodeColumn.Codes, _ latest: StepMemory.Buffer<Counted>
    ) {
        // A loop without branches overlaps its cache misses.
        for next in 0..<block.count { block[next].code = UInt32(truncatingIfNeeded: codes[Int(block[next].row)]) }
        for entry in block where places.count <= limit {
            let place = place(of: entry)
            guard entry.code != 0 else { continue }
            let seen = latest[place].code == entry.code ? latest[place].lanes : 0
            add(1, at: place, in: entry.lanes & ~seen)
            latest[place] = (entry.code, seen | entry.lanes)
        }
    }

    @inline(__always) private mutating func place(of entry: GroupedRows.Entry) -> Int {
        let known = places.count
        let place = places.insert(entry.key, 0)
        if place > known {
            (keys[place], present[place]) = (entry.key, 0)
            for lane in 0..<stride { steps[place * stride + lane] = 0 }
        }
        present[place] |= entry.lanes
        return place
    }

    @inline(__always) private mutating func add(_ amount: Int128, at place: Int, in lanes: Lanes) {
        var (rises, falls) = (lanes & ~(lanes << 1), ~lanes & lanes << 1 & countedLanes)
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
    private func rows() -> [[CountRow]]? {
        var rows = [[CountRow]](repeating: [], count: stride)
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
    subscript(code: Int) -> FactValue {
        code == 0 ? .absent : form == .integer ? .integer(integers[code]) : .text(text(of: code))
    }
}
