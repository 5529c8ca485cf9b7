import Contract
import Law
import Sheets

/// Documents of a file that an officer has loaded.
struct ImportFile: Sendable {
    /// Document of the file, or a part of the file that cannot be read as a document.
    struct Row: Hashable, Sendable {
        /// Position among the rows of the file, from 0.
        var place: Int
        var source: FilePosition
        /// JSON of the document; any text if the file is damaged there.
        var document: [UInt8]
        /// False for text that the reader of the file could not turn into a document.
        var isDocument = true
        /// Reasons for which the row was refused; empty before the node has seen it.
        var problems: [DocumentProblemAnswer] = []

        /// Returns the problems that another row has in the same field, too.
        func problems(sharedWith other: Row) -> [DocumentProblemAnswer] {
            problems.filter { problem in
                other.problems.contains { $0.code == problem.code && $0.field == problem.field }
            }
        }
    }

    var name: String
    private(set) var rows: [Row] = []
    /// Names of sheets without a header that names fields, and of hidden sheets.
    var skippedSheets: [String] = []
    var remarks = TableRemarks()

    /// Adds the documents of a batch in the order of their lines. Empty lines are left out.
    mutating func add(_ batch: DocumentBatch) {
        var found = batch.chunk.lines.map { range, source in
            Row(place: 0, source: source, document: Array(batch.chunk.bytes[range]))
        }
        found += batch.rejects.map { reject in
            Row(
                place: 0, source: reject.source, document: reject.document, isDocument: false, problems: reject.problems
            )
        }
        for var row in found.sorted(by: { $0.source.line < $1.source.line }) {
            guard !row.isDocument || row.document.contains(where: { $0 > 0x20 }) else { continue }
            row.place = rows.count
            rows.append(row)
        }
    }
}
