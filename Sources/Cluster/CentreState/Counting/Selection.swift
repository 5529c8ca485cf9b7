/// Rows of a table that pass at least one of some filters, and the lanes of these filters.
struct Selection {
    let rows: StepMemory.Buffer<UInt32>
    let lanes: StepMemory.Buffer<Lanes>
    private(set) var count = 0

    /// Selects from all rows of a table by the code in one column.
    init(of rowCount: Int, _ codes: CodeColumn.Codes, _ passed: LaneTable, _ memory: StepMemory) {
        let (rows, lanes) = (memory.buffer(rowCount, of: UInt32.self), memory.buffer(rowCount, of: Lanes.self))
        var kept = 0
        // Without a branch, the time does not depend on how well the processor predicts the test.
        for row in 0..<rowCount {
            let left = passed[codes[row]]
            rows[kept] = UInt32(truncatingIfNeeded: row)
            lanes[kept] = left
            kept &+= left == 0 ? 0 : 1
        }
        (self.rows, self.lanes, count) = (rows, lanes, kept)
    }

    /// Sorts the rows of another selection by their codes in a column.
    init(_ other: Selection, sortedBy column: CodeColumn, _ memory: StepMemory) {
        let (count, codes) = (other.count, column.codes)
        let (rows, lanes) = (memory.buffer(count, of: UInt32.self), memory.buffer(count, of: Lanes.self))
        (self.rows, self.lanes, self.count) = (rows, lanes, count)
        // A counting sort visits every code of the column.
        guard count * 128 >= column.values.count else {
            let places = (0..<count).sorted { codes[Int(other.rows[$0])] < codes[Int(other.rows[$1])] }
            for (next, place) in places.enumerated() {
                (rows[next], lanes[next]) = (other.rows[place], other.lanes[place])
            }
            return
        }
        memory.scope {
            let (starts, targets) = (
                memory.zeros(column.values.count, of: UInt32.self), memory.buffer(count, of: UInt32.self)
            )
            for place in 0..<count { starts[codes[Int(other.rows[place])]] &+= 1 }
            var total: UInt32 = 0
            for code in 0..<starts.count { (starts[code], total) = (total, total &+ starts[code]) }
            // In separate loops, no address depends on a cache miss.
            for place in 0..<count {
                let code = codes[Int(other.rows[place])]
                targets[place] = starts[code]
                starts[code] &+= 1
            }
            for place in 0..<count { rows[Int(targets[place])] = other.rows[place] }
            for place in 0..<count { lanes[Int(targets[place])] = other.lanes[place] }
        }
    }

    /// Keeps each row in the lanes that `passed` returns for its place in the selection and its row number.
    @inline(__always) mutating func keep(_ passed: (_ place: Int, _ row: Int) -> Lanes) {
        var kept = 0
        for place in 0..<count {
            let row = rows[place]
            let left = lanes[place] & passed(place, Int(row))
            rows[kept] = row
            lanes[kept] = left
            kept &+= left == 0 ? 0 : 1
        }
        count = kept
    }
}
