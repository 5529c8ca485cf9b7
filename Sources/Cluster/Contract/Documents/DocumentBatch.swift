package import Sheets

/// Documents to send, in this order, documents that are refused without sending, and remarks about their table.
package struct DocumentBatch: Sendable {
    /// Consecutive documents, each with its line end.
    package struct Chunk: Sendable {
        package var bytes: [UInt8] = []
        /// Range of each document in `bytes`, and its place in the file.
        package var lines: [(range: Range<Int>, source: FilePosition)] = []

        package init() {}

        package mutating func add(_ line: ArraySlice<UInt8>, source: FilePosition) {
            let start = bytes.count
            bytes.append(contentsOf: line)
            lines.append((start..<bytes.count, source))
            bytes.append(UInt8(ascii: "\n"))
        }
    }

    /// Document that is refused without sending.
    package struct Reject: Sendable {
        package var source: FilePosition
        package var problems: [DocumentProblemAnswer]
        package var document: [UInt8]
    }

    package var chunk = Chunk()
    package var rejects: [Reject] = []
    package var remarks = TableRemarks()
    package var days = ColumnDays()
    /// Each card of a table that has a document id: hashes of that id and of the whole document.
    var cards: [(id: Int, content: Int, source: FilePosition)] = []
}
