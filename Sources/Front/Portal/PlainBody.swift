import Contract
import HTTPTypes
import HummingbirdCore
import NIOCore

extension Request {
    /// Returns the body, or throws if it is compressed or has another content coding.
    ///
    /// Programs also write `Content-Encoding: utf-8`, or name a coding that they do not apply. So the first bytes
    /// decide, and JSON in clear is read under any name.
    func plainBody(on channel: any Channel) async throws(ProblemAnswer) -> RequestBody {
        guard let coding = headers[.contentEncoding], !["", "identity"].contains(coding.lowercased()) else {
            return body
        }
        // A stream of documents has no deadline before its upload begins.
        let idle = channel.eventLoop.scheduleTask(in: .seconds(Int64(Limits.idleSeconds))) {
            channel.close(promise: nil)
        }
        defer { idle.cancel() }
        let pieces = Pieces(body)
        do {
            pieces.first = try await pieces.next()
        } catch {
            throw error as? ProblemAnswer ?? .endedEarly
        }
        guard pieces.first.map(Self.beginsAsJSON) ?? true else { throw .unsupportedEncoding(coding) }
        return RequestBody(asyncSequence: AsyncThrowingStream { try await pieces.next() })
    }

    /// Returns true if a piece can be the beginning of a JSON object or list. Brotli can begin with a bracket, too, but
    /// then has control bytes.
    private static func beginsAsJSON(_ piece: ByteBuffer) -> Bool {
        let blanks: [UInt8] = [0x09, 0x0A, 0x0D, 0x20]
        let mark: [UInt8] = [0xEF, 0xBB, 0xBF]
        let text = piece.readableBytesView.prefix(256).drop { blanks.contains($0) || mark.contains($0) }
        guard let first = text.first else { return true }
        return "{[".utf8.contains(first) && text.allSatisfy { $0 >= 0x20 || blanks.contains($0) }
    }
}

/// Pieces of a body whose first piece is read twice. Only one task reads a body at a time.
private final class Pieces: @unchecked Sendable {
    var first: ByteBuffer?
    private var rest: RequestBody.AsyncIterator

    init(_ body: RequestBody) {
        rest = body.makeAsyncIterator()
    }

    func next() async throws -> ByteBuffer? {
        guard let piece = first else { return try await rest.next() }
        first = nil
        return piece
    }
}
