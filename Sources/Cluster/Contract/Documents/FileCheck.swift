package import Law
import Sheets

/// Check of a whole file before its first card is sent. A truncated, wrongly saved or foreign file thus leaves no
/// documents at the node.
package struct FileCheck {
    /// Facts about a whole table that decide how its single rows are read.
    package struct Findings: Sendable {
        /// Order of day and month in columns with doubtful dates, by sheet and path.
        var dayOrders: [String?: [String: Spelling.Order]] = [:]
        /// Two rows with different values for each document id that has such rows, by the hash of the id.
        var sharedIDs: [Int: [FilePosition]] = [:]

        package var isEmpty: Bool { dayOrders.isEmpty && sharedIDs.isEmpty }
    }

    /// Number of document ids that are remembered. The node still refuses the second card of any later id.
    private static let idsMost = 1_000_000

    /// False if the file contains no documents so far.
    package private(set) var hasCards = false
    private var found = TableRemarks()
    private var days = ColumnDays()
    /// The first card of each document id.
    private var cards: [Int: (content: Int, source: FilePosition)] = [:]
    private var sharedIDs: [Int: [FilePosition]] = [:]
    private var beyondASCII = 0
    private var noText: [Int] = []

    package init() {}

    package var remarks: TableRemarks {
        var remarks = found
        remarks.add(days.remarks)
        return remarks
    }

    /// A file with findings must be read again with them.
    package var findings: Findings { Findings(dayOrders: days.decided, sharedIDs: sharedIDs) }

    package mutating func add(_ batch: DocumentBatch) throws(FileProblem) {
        hasCards = hasCards || !batch.rejects.isEmpty
        found.add(batch.remarks)
        days.add(batch.days)
        if let row = batch.rejects.first(where: { $0.problems.first?.code == "J007" }) {
            throw Self.notUnicode(row.source.line)
        }
        for (id, content, source) in batch.cards where sharedIDs[id] == nil {
            if let first = cards[id] {
                if first.content != content { sharedIDs[id] = [first.source, source] }
            } else if cards.count < Self.idsMost {
                cards[id] = (content, source)
            }
        }
        for (range, source) in batch.chunk.lines where !range.isEmpty {
            hasCards = true
            let bytes = batch.chunk.bytes[range]
            guard bytes.contains(where: { $0 >= 0x80 }) else { continue }
            beyondASCII += 1
            if !TextDecoder.isText(bytes) { noText.append(source.line) }
        }
    }

    package func finish() throws(FileProblem) {
        // The node refuses single lines with invalid bytes. If at least half of the non-ASCII lines are invalid, the
        // whole file has another encoding.
        if let first = noText.first, noText.count * 2 >= beyondASCII { throw Self.notUnicode(first) }
    }

    private static func notUnicode(_ line: Int) -> FileProblem {
        FileProblem(TextDecoder.Fault(line: line, reason: .notUnicode))
    }
}
