import Law
package import NodeBase

/// Splitter of an upload, which arrives in pieces of any size, into lines with documents.
///
/// Lines are numbered from 1, including blank ones. A byte order mark and `\r` before a line end are removed. A line
/// that is longer than a document can be is refused and not kept in memory.
package struct LineSplitter {
    /// Consecutive documents, with their line numbers in the upload.
    package struct Batch {
        package var lines: DocumentLines
        /// Lines of the upload in order. Each is either the next document of `lines`, or refused here.
        package var plan: [Planned]
    }

    package enum Planned: Hashable, Sendable {
        case document(line: Int)
        case refused(line: Int)
    }

    private let limit: Int
    private var carry: [UInt8] = []
    /// True if the current line exceeds the limit. The rest of the line is then skipped.
    private var isTooLong = false
    private var line = 1

    /// - Parameter limit: the maximum number of bytes in a line.
    package init(limit: Int) {
        self.limit = limit
    }

    /// Number of the current line.
    package var nextLine: Int { line }

    /// Adds the next piece. Returns the lines that it completes, or nil if there are none.
    package mutating func add(_ piece: [UInt8]) -> Batch? {
        guard let last = piece.lastIndex(of: UInt8(ascii: "\n")) else {
            keep(piece[...])
            return nil
        }
        var bytes = carry
        bytes.append(contentsOf: piece[...last])
        carry = []
        let batch = split(bytes)
        keep(piece[(last + 1)...])
        return batch
    }

    /// Ends the upload, and returns the last line if it has no line end.
    package mutating func finish() -> Batch? {
        guard !carry.isEmpty || isTooLong else { return nil }
        let rest = carry + [UInt8(ascii: "\n")]
        carry = []
        return split(rest)
    }

    private mutating func keep(_ rest: ArraySlice<UInt8>) {
        guard !isTooLong else { return }
        guard carry.count + rest.count <= limit + 1 else {
            isTooLong = true
            carry = []
            return
        }
        carry.append(contentsOf: rest)
    }

    private mutating func split(_ bytes: [UInt8]) -> Batch? {
        var lines: [Range<Int>] = []
        var plan: [Planned] = []
        var start = line == 1 ? TextDecoder.markLength(of: bytes) : 0
        while let end = bytes[start...].firstIndex(of: UInt8(ascii: "\n")) {
            let last = end > start && bytes[end - 1] == UInt8(ascii: "\r") ? end - 1 : end
            if isTooLong || last - start > limit {
                plan.append(.refused(line: line))
                isTooLong = false
            } else if bytes[start..<last].contains(where: { $0 != UInt8(ascii: " ") && $0 != UInt8(ascii: "\t") }) {
                lines.append(start..<last)
                plan.append(.document(line: line))
            }
            line += 1
            start = end + 1
        }
        return plan.isEmpty ? nil : Batch(lines: DocumentLines(bytes: bytes, lines: lines), plan: plan)
    }
}
