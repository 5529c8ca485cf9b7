import Law
import Reports

/// Joins. The searched rows leave their lanes in an array by key, and the rows of the counted kind read them there. So
/// a join costs the rows of both sides once, however many of them share a key.
extension RowSelector {
    /// Returns the test for a join with its alternatives.
    ///
    /// - Parameters:
    ///   - joins: one join for each lane, all of one shape.
    ///   - atOnce: true to search the other kind now for all keys, if one key alone decides.
    func prepared(_ joins: [FactJoin], of kind: String, atOnce: Bool) -> LaneTest {
        let join = joins[0]
        var test = LaneTest.matched(joins)
        if atOnce, join.keys.count == 1, join.later == nil, join.bridge == nil, let keys = keys(of: join, kind) {
            let found = LaneTable(codes: keys.own[0].values.count, lanes: joins.count, memory)
            memory.scope {
                let others = select(joins.map(RowFilter.init))
                let codes = keys.other[0].codes
                for place in 0..<others.count { found.insert(others.lanes[place], at: codes[Int(others.rows[place])]) }
            }
            found.excludeEmpty()
            test = .byCode(keys.own[0], found)
        }
        if join.ownTest != .always { test = combined([prepared(joins.map(\.ownTest), of: kind), test], isAll: true) }
        let alternatives = join.alternatives.indices.map { place in
            prepared(joins.map { $0.alternatives[place] }, of: kind, atOnce: atOnce)
        }
        return combined([negated(test, in: joins.lanes(by: \.exists)[false] ?? 0)] + alternatives, isAll: false)
    }

    /// Finds the lanes in which each row of a selection has a matching row of the joined kind.
    func match(_ joins: [FactJoin], with own: Selection, of kind: String, into result: StepMemory.Buffer<Lanes>) {
        result.initialize(repeating: 0)
        if let bridge = joins[0].bridge { return match(joins, over: bridge, with: own, of: kind, into: result) }
        guard let pairing = pair(joins, with: own, of: kind) else { return }
        let others = pairing.others
        guard let later = joins[0].later else {
            let found = LaneTable(codes: pairing.slots, lanes: joins.count, memory)
            for place in 0..<others.count { found.insert(others.lanes[place], at: Int(pairing.ofOthers[place])) }
            found.excludeEmpty()
            for place in 0..<own.count { result[place] = found[Int(pairing.ofOwn[place])] }
            return
        }
        let latest = latestDays(of: pairing, joins)
        let days = later.ownDay.map { values(of: $0, in: own, of: kind) }
        for place in 0..<own.count {
            let day = days?[place] ?? Self.absent
            if days != nil, day == Self.absent { continue }
            var lanes: Lanes = 0
            latest.forEach(at: Int(pairing.ofOwn[place])) { if $0 > day { lanes |= $1 } }
            result[place] = lanes
        }
    }

    /// Few keys have a bridge, so only their rows are looked up in dictionaries.
    private func match(
        _ joins: [FactJoin], over bridge: FactJoin.Bridge, with own: Selection, of kind: String,
        into result: StepMemory.Buffer<Lanes>
    ) {
        let (from, to) = (column(bridge.from.key, of: bridge.kind), column(bridge.to.key, of: bridge.kind))
        guard let keys = keys(of: joins[0], kind), from.values === keys.own[0].values, to.values === from.values else {
            return
        }
        let bridges = select([RowFilter(bridge)])
        let isStart = LaneTable(codes: from.values.count, lanes: 1, memory)
        let isEnd = LaneTable(codes: to.values.count, lanes: joins.count, memory)
        var ends: [Int: Set<Int>] = [:]
        for place in 0..<bridges.count {
            let (start, end) = (from.codes[Int(bridges.rows[place])], to.codes[Int(bridges.rows[place])])
            guard start != 0, end != 0 else { continue }
            isStart.insert(1, at: start)
            isEnd.insert(joins.allLanes, at: end)
            ends[start, default: []].insert(end)
        }
        guard !ends.isEmpty else { return }
        func second(_ columns: [CodeColumn], _ row: Int) -> Int { columns.count > 1 ? columns[1].codes[row] : 1 }
        let others = select(joins.map(RowFilter.init), wanted: .byCode(keys.other[0], isEnd))
        var found: [SIMD2<Int>: Lanes] = [:]
        for place in 0..<others.count {
            let row = Int(others.rows[place])
            let key = SIMD2(keys.other[0].codes[row], second(keys.other, row))
            if key.y != 0 { found[key, default: 0] |= others.lanes[place] }
        }
        let starts = keys.own[0].codes
        for place in 0..<own.count where isStart[starts[Int(own.rows[place])]] != 0 {
            let row = Int(own.rows[place])
            for end in ends[starts[row]] ?? [] { result[place] |= found[SIMD2(end, second(keys.own, row))] ?? 0 }
        }
    }

    /// Rows of both sides of a join, with a slot for each. Rows with equal keys have equal slots, and slot 0 matches
    /// nothing.
    private struct Pairing {
        var others: Selection
        var slots: Int
        var ofOwn: StepMemory.Buffer<UInt32>
        var ofOthers: StepMemory.Buffer<UInt32>
    }

    /// Returns the columns of the keys; nil if their values cannot be equal, as those of a number and a text.
    private func keys(of join: FactJoin, _ kind: String) -> (own: [CodeColumn], other: [CodeColumn])? {
        let (own, other) = (
            join.keys.map { column($0.own, of: kind) }, join.keys.map { column($0.other, of: join.kind) }
        )
        return zip(own, other).allSatisfy { $0.values === $1.values } ? (own, other) : nil
    }

    /// Returns nil if no rows match.
    private func pair(_ joins: [FactJoin], with own: Selection, of kind: String) -> Pairing? {
        guard let keys = keys(of: joins[0], kind) else { return nil }
        let firsts = keys.own[0].values.count
        let ofOwn = codes(in: keys.own[0], of: own)
        var wanted: LaneTest?
        if Double(own.count) <= Self.selective * Double(firsts) {
            let lanes = LaneTable(codes: firsts, lanes: joins.count, memory)
            for place in 0..<own.count { lanes.insert(own.lanes[place], at: Int(ofOwn[place])) }
            lanes.excludeEmpty()
            wanted = .byCode(keys.other[0], lanes)
        }
        let others = select(joins.map(RowFilter.init), wanted: wanted)
        guard others.count > 0 else { return nil }
        let ofOthers = codes(in: keys.other[0], of: others)
        guard keys.own.count > 1 else {
            return Pairing(others: others, slots: firsts, ofOwn: ofOwn, ofOthers: ofOthers)
        }
        var pairs = PairNumbers(firsts: firsts, most: others.count, memory)
        let (ownSeconds, otherSeconds) = (keys.own[1].codes, keys.other[1].codes)
        for place in 0..<others.count {
            let (first, second) = (Int(ofOthers[place]), otherSeconds[Int(others.rows[place])])
            ofOthers[place] = first == 0 || second == 0 ? 0 : UInt32(pairs.insert(first, second))
        }
        for place in 0..<own.count {
            ofOwn[place] = UInt32(pairs.find(Int(ofOwn[place]), ownSeconds[Int(own.rows[place])]))
        }
        return Pairing(others: others, slots: pairs.count + 1, ofOwn: ofOwn, ofOthers: ofOthers)
    }

    private func codes(in column: CodeColumn, of selection: Selection) -> StepMemory.Buffer<UInt32> {
        let (codes, result) = (column.codes, memory.buffer(selection.count, of: UInt32.self))
        for place in 0..<selection.count {
            result[place] = UInt32(truncatingIfNeeded: codes[Int(selection.rows[place])])
        }
        return result
    }

    private func latestDays(of pairing: Pairing, _ joins: [FactJoin]) -> LatestDays {
        let (join, others) = (joins[0], pairing.others)
        var latest = LatestDays(slots: pairing.slots, expected: others.count, memory)
        if let later = join.later, later.other == nil {
            // The day of a searched row is the latest one that its own first join finds.
            let inner = joins.map { $0.joins[0] }
            guard let beside = pair(inner, with: others, of: join.kind) else { return latest }
            let days = latestDays(of: beside, inner)
            for place in 0..<others.count {
                days.forEach(at: Int(beside.ofOwn[place])) { day, lanes in
                    latest.raise(Int(pairing.ofOthers[place]), to: day, in: lanes & others.lanes[place])
                }
            }
            return latest
        }
        let days = values(of: join.later?.other.map(FactTerm.column) ?? .constant(0), in: others, of: join.kind)
        for place in 0..<others.count where days[place] != Self.absent {
            latest.raise(Int(pairing.ofOthers[place]), to: days[place], in: others.lanes[place])
        }
        return latest
    }
}

/// Latest day of each slot in each lane. A slot has a list of days, and each lane is in at most one entry of the list.
/// So no list has more than 64 entries, and most have one.
private struct LatestDays {
    private struct Entry {
        var day: Int64
        var lanes: Lanes
        var next: UInt32
    }

    /// First entry of each slot. Entry 0 ends a list.
    private let heads: StepMemory.Buffer<UInt32>
    private var entries = [Entry(day: 0, lanes: 0, next: 0)]

    init(slots: Int, expected: Int, _ memory: StepMemory) {
        heads = memory.zeros(slots)
        entries.reserveCapacity(expected + 1)
    }

    @inline(__always) func forEach(at slot: Int, _ body: (_ day: Int64, _ lanes: Lanes) -> Void) {
        var place = Int(heads[slot])
        while place != 0 {
            body(entries[place].day, entries[place].lanes)
            place = Int(entries[place].next)
        }
    }

    mutating func raise(_ slot: Int, to day: Int64, in lanes: Lanes) {
        guard slot != 0 else { return }
        var (lanes, place, unused) = (lanes, Int(heads[slot]), 0)
        while place != 0 {
            if entries[place].day >= day { lanes &= ~entries[place].lanes } else { entries[place].lanes &= ~lanes }
            if entries[place].lanes == 0 { unused = place }
            place = Int(entries[place].next)
        }
        guard lanes != 0 else { return }
        if unused != 0 {
            (entries[unused].day, entries[unused].lanes) = (day, lanes)
        } else {
            entries.append(Entry(day: day, lanes: lanes, next: heads[slot]))
            heads[slot] = UInt32(entries.count - 1)
        }
    }
}
