/// Skips the positions that cannot have all terms of a search, using a table of `RecordTerm` bitmaps.
package struct TermSeek {
    /// Runs a query with three parameters, and returns both columns of its first row.
    package typealias Select = (String, Int64, Int64, Int64) throws -> (word: Int64, bits: Int64)?

    private let isDescending: Bool
    private let query: String

    package init(table: String, isDescending: Bool) {
        self.isDescending = isDescending
        query = """
            SELECT word, bits & iif(word = ?2, ?3, -1) AS rest FROM \(table)
            WHERE term = ?1 AND word \(isDescending ? "<=" : ">=") ?2 AND rest <> 0
            ORDER BY word \(isDescending ? "DESC" : "") LIMIT 1
            """
    }

    /// Returns the position after which the caller must scan, and the number of rows that are worth reading before the
    /// next seek. Nil if no match follows `last`.
    package func next(_ terms: [RecordTerm], after last: Int64, _ select: Select) throws -> (after: Int64, count: Int)?
    {
        guard isDescending ? last > 0 : last < .max else { return nil }
        let step: Int64 = isDescending ? -1 : 1
        var found: [(after: Int64, count: Int)] = []
        groups: for group in [terms, [.pending], [.corrupt]] {
            var (position, count) = (last + step, 64)
            for term in group {
                let mask = isDescending ? UInt64.max >> (63 - position & 63) : UInt64.max << (position & 63)
                guard let row = try select(query, term.number, position >> 6, Int64(bitPattern: mask)) else {
                    continue groups
                }
                let bit = isDescending ? 63 - row.bits.leadingZeroBitCount : row.bits.trailingZeroBitCount
                position = row.word << 6 | Int64(bit)
                count = min(count, row.bits.nonzeroBitCount)
            }
            found.append((position - step, count))
        }
        return found.min { isDescending ? $0.after > $1.after : $0.after < $1.after }
    }
}
