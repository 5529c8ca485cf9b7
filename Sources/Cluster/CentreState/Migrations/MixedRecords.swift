import Law
import Records
import Storage

extension RecordAssignment {
    /// Code of the finding about a record that has cards of several offices with different content.
    static let mixedCode = "D009"

    /// Reports stored records in which cards of several territories with one id and different content were mixed.
    /// Releases up to 3 did so, and noted V004.
    func reportMixed(from first: Int64, to last: Int64) throws {
        let select = try connection.statement(
            """
            SELECT DISTINCT record, at >> 40 FROM finding
            WHERE code = 'V004' AND withdrawn IS NULL AND record BETWEEN ? AND ? ORDER BY record
            """)
        select.bind(first, last)
        var mixed: Set<Int64> = []
        while try select.next() {
            let openers = [LogAddress(packed: select.integer(0)).author, AuthorNumber(UInt32(select.integer(1)))]
                .map { apply.authors[$0]?.territory }
            if openers[0] != openers[1] { mixed.insert(select.integer(0)) }
        }
        for anchor in mixed.sorted() {
            let finding = Law.Finding(code: Self.mixedCode, severity: .warning, path: "doc_id")
            try apply.judge.raise(finding, of: anchor, body: try sender(of: anchor), at: anchor, waits: [])
        }
    }
}
