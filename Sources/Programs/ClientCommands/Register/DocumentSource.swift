import Contract
import Foundation
import Law
import NIOCore
import Synchronization
import Terminal

/// Open source of documents: text with its parser, or a workbook.
enum DocumentInput: Sendable {
    case text(Int32, DocumentReader)
    case workbook(WorkbookDocuments)
    case end

    private static let pieceBytes = 64 * 1024

    /// Returns the next documents, or nil at the end.
    ///
    /// - Parameter note: receives the number of bytes read.
    mutating func next(_ note: (Int) -> Void) throws -> DocumentBatch? {
        // Clearing `self` leaves one reference to the parser, so its buffers are changed in place and not copied.
        let input = self
        self = .end
        switch input {
        case .end: return nil
        case .workbook(var documents):
            guard let batch = try documents.next() else { return nil }
            self = .workbook(documents)
            return batch
        case .text(let descriptor, var reader):
            let piece = try Self.piece(of: descriptor)
            note(piece.count)
            if piece.isEmpty { return try reader.finish() }
            let batch = try reader.add(piece)
            self = .text(descriptor, reader)
            return batch
        }
    }

    /// Returns true if `next` would still block after this time.
    func pauses(milliseconds: Int32) -> Bool {
        guard case .text(let descriptor, _) = self else { return false }
        var wanted = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
        return poll(&wanted, 1, milliseconds) <= 0
    }

    private static func piece(of descriptor: Int32) throws -> [UInt8] {
        var failure: Int32 = 0
        let piece = [UInt8](unsafeUninitializedCapacity: pieceBytes) { room, count in
            var got = 0
            repeat { got = read(descriptor, room.baseAddress, room.count) } while got < 0 && errno == EINTR
            if got < 0 { failure = errno }
            count = max(0, got)
        }
        guard failure == 0 else {
            let reason = String(cString: strerror(failure))
            throw FileProblem(
                Labels(
                    en: "The file cannot be read to its end: \(reason).", kk: "Файл әрі қарай оқылмайды: \(reason).",
                    ru: "Файл дальше не читается: \(reason)."),
                remedy: Labels(
                    en: "Copy it to this machine and try again.", kk: "Оны осы машинаға көшіріп, қайталаңыз.",
                    ru: "Скопируйте его на эту машину и повторите."))
        }
        return piece
    }
}

/// Divider of the input into request bodies. Each iteration yields one body, and reads the next documents only when
/// the connection can send them. No request stays open while the input pauses, so no network timeout applies to a pipe.
final class DocumentSource: AsyncSequence, Sendable {
    /// Limits that end a request.
    struct Bounds {
        var bytes: Int
        var pauseMilliseconds: Int32 = 200
        /// A proxy can hold back a request until its end, so a slow producer gets its numbers after this time.
        var age: Duration? = .seconds(5)

        static let socket = Bounds(bytes: 64 << 20)
        /// The default limit of nginx.
        static let network = Bounds(bytes: 1 << 20)

        /// A check compares only the documents of one request. The lines of a stream stay in memory until it ends.
        static func check(ofStream isStream: Bool) -> Bounds {
            Bounds(bytes: isStream ? 256 << 20 : .max, pauseMilliseconds: 30_000, age: nil)
        }
    }

    struct Counts {
        var requests = 0
        var lines = 0
        /// Number of the last sent line that is not blank.
        var lastDocument = 0
    }

    private struct State: Sendable {
        var input: DocumentInput
        var progress: ProgressBar?
        var counts = Counts()
        var chunk = DocumentBatch.Chunk()
        /// Position in `chunk` of the first line that is not sent yet.
        var unsent = 0
        var requestBytes = 0
        var requestStart = ContinuousClock.now
    }

    private let state: Mutex<State>
    private let bounds: Bounds
    private let accepted: Set<TableOmission>
    let sent: SentLines

    /// - Parameters:
    ///   - progress: bar that follows the sent lines. A check needs it, because valid documents get no result.
    ///   - accepted: omissions that do not end the input. A stream shows its omissions only while it is sent.
    init(
        input: DocumentInput, sent: SentLines, bounds: Bounds, progress: ProgressBar? = nil,
        accepted: Set<TableOmission> = Set(TableOmission.allCases)
    ) {
        self.accepted = accepted
        state = Mutex(State(input: input, progress: progress))
        self.sent = sent
        self.bounds = bounds
    }

    var counts: Counts { state.withLock { $0.counts } }

    func finishProgress() { state.withLock { $0.progress }?.finish() }

    /// Waits for the first line of the next request. Returns false at the end, and after a read error, which is in
    /// `SentLines.failure`. An empty input gives one request, so that the node still checks the caller and the totals.
    func beginRequest() throws -> Bool {
        try state.withLock { state in
            guard try fill(&state, isInRequest: false) || state.counts.requests == 0 else { return false }
            state.counts.requests += 1
            state.requestBytes = 0
            state.requestStart = .now
            return true
        }
    }

    /// Reads until there is a line to send. Returns false if the input or the request ends first.
    private func fill(_ state: inout State, isInRequest: Bool) throws -> Bool {
        while state.unsent == state.chunk.lines.count {
            if isInRequest {
                if let age = bounds.age, ContinuousClock.now - state.requestStart > age { return false }
                if state.input.pauses(milliseconds: bounds.pauseMilliseconds) { return false }
            }
            do {
                guard let batch = try state.input.next({ sent.read(bytes: $0) }) else { return false }
                guard accepted.isSuperset(of: batch.remarks.omissions()) else {
                    sent.note(batch.remarks)
                    state.input = .end
                    return false
                }
                sent.add(batch)
                state.chunk = batch.chunk
                state.unsent = 0
            } catch let problem as FileProblem {
                sent.fail(problem)
                return false
            }
        }
        return true
    }

    private func nextPiece() throws -> ByteBuffer? {
        try state.withLock { state -> ByteBuffer? in
            guard try fill(&state, isInRequest: true) else { return nil }
            let start = state.chunk.lines[state.unsent].range.lowerBound
            var end = start
            for (range, _) in state.chunk.lines[state.unsent...] {
                guard state.requestBytes == 0 || range.count < bounds.bytes - state.requestBytes else { break }
                end = range.upperBound + 1
                state.requestBytes += range.count + 1
                state.unsent += 1
                state.counts.lines += 1
                if state.chunk.bytes[range].contains(where: { $0 > 0x20 && $0 < 0x80 }) {
                    state.counts.lastDocument = state.counts.lines
                }
            }
            let count = UInt64(state.counts.lines)
            state.progress?.update(done: sent.bytesRead, count: count)
            return end > start ? ByteBuffer(bytes: state.chunk.bytes[start..<end]) : nil
        }
    }

    func makeAsyncIterator() -> Iterator { Iterator(source: self) }

    struct Iterator: AsyncIteratorProtocol {
        let source: DocumentSource

        func next() async throws -> ByteBuffer? { try source.nextPiece() }
    }
}
