package import Contract
package import Law
package import Sheets
import Synchronization

/// Lines that were sent and not answered yet. They are kept so that a rejected document can be written to the reject
/// file. The task that reads the input and the task that reads the answers share them. Their number is limited by the
/// size of a request, not by the size of the file.
package final class SentLines: Sendable {
    private struct State {
        var chunks: [(first: Int, chunk: DocumentBatch.Chunk)] = []
        var nextLine = 1
        var bytesRead: UInt64 = 0
        var rejects: [DocumentBatch.Reject] = []
        var remarks = TableRemarks()
        var failure: FileProblem?

        /// Returns the chunk that contains a sent line, and removes earlier chunks.
        mutating func chunk(of line: Int) -> (first: Int, chunk: DocumentBatch.Chunk)? {
            while let head = chunks.first, head.first + head.chunk.lines.count <= line { chunks.removeFirst() }
            return chunks.first.flatMap { line >= $0.first ? $0 : nil }
        }
    }

    private let state = Mutex(State())
    /// False if the node only counts the lines, so that nobody asks for them again.
    private let areKept: Bool

    package init(areKept: Bool = true) { self.areKept = areKept }

    package func add(_ chunk: DocumentBatch.Chunk) {
        guard areKept else { return }
        state.withLock { state in
            state.chunks.append((state.nextLine, chunk))
            state.nextLine += chunk.lines.count
        }
    }

    func add(_ batch: DocumentBatch) {
        for reject in batch.rejects { self.reject(reject) }
        note(batch.remarks)
        if !batch.chunk.lines.isEmpty { add(batch.chunk) }
    }

    package func read(bytes: Int) {
        state.withLock { $0.bytesRead += UInt64(bytes) }
    }

    private func reject(_ reject: DocumentBatch.Reject) {
        guard areKept else { return }
        state.withLock { $0.rejects.append(reject) }
    }

    func note(_ remarks: TableRemarks) {
        state.withLock { $0.remarks.add(remarks) }
    }

    /// Records a read error of the file. Only the first error is kept.
    package func fail(_ problem: FileProblem) {
        state.withLock { $0.failure = $0.failure ?? problem }
    }

    var lineCount: Int { state.withLock { $0.nextLine - 1 } }
    package var bytesRead: UInt64 { state.withLock { $0.bytesRead } }
    package var remarks: TableRemarks { state.withLock { $0.remarks } }
    package var failure: FileProblem? { state.withLock { $0.failure } }

    package func takeRejects() -> [DocumentBatch.Reject] {
        state.withLock { state in
            defer { state.rejects = [] }
            return state.rejects
        }
    }

    /// Returns the sent line with this number, and removes earlier chunks.
    package func line(_ line: Int) -> (source: FilePosition, document: [UInt8])? {
        state.withLock { state in
            guard let head = state.chunk(of: line) else { return nil }
            let (range, source) = head.chunk.lines[line - head.first]
            return (source, Array(head.chunk.bytes[range]))
        }
    }

    /// Returns the place in the file from which the sent line with this number came, and removes earlier chunks.
    package func source(of line: Int) -> FilePosition? {
        state.withLock { state in
            state.chunk(of: line).map { head in head.chunk.lines[line - head.first].source }
        }
    }
}
