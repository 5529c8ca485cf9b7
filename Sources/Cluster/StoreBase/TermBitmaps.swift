/// New rows for a table of `RecordTerm` bitmaps. Consecutive cards share their rows, so a batch needs few writes.
package struct TermBitmaps {
    package struct Key: Hashable {
        package let term: Int64
        package let word: Int64
    }

    package private(set) var rows: [Key: Int64] = [:]

    package static let columns = """
        (term INTEGER NOT NULL, word INTEGER NOT NULL, bits INTEGER NOT NULL, PRIMARY KEY(term, word)) WITHOUT ROWID
        """
    /// End of an `INSERT` that adds bits. It changes no page if the row has them already.
    package static let merging = """
        ON CONFLICT(term, word) DO UPDATE SET bits = bits | excluded.bits WHERE excluded.bits & ~bits
        """

    package init() {}

    package mutating func add(_ terms: some Sequence<RecordTerm>, at position: Int64) {
        for term in terms { rows[Key(term: term.number, word: position >> 6), default: 0] |= 1 << (position & 63) }
    }
}
