import Contract
import HTTPTypes
import NIOCore
import NIOHTTPTypes

/// Refuses a body that takes too long, and closes a connection whose answer came before the end of the body. Otherwise
/// a client that sends one byte at a time would hold its place.
final class BodyDeadline: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias InboundOut = HTTPRequestPart
    typealias OutboundIn = HTTPResponsePart
    typealias OutboundOut = HTTPResponsePart

    private enum Body {
        /// The last request has ended, or none has begun.
        case complete
        case arriving
        /// Stream of documents, which may take any time.
        case stream
        /// The deadline has passed. Nothing more is read, and the connection closes after the answer.
        case late
    }

    private let seconds: Int
    private var body = Body.complete
    /// Bytes of the present body.
    private var received = 0
    /// Number of requests without a complete answer. A client can send the next request before the answer.
    private var unanswered = 0
    private var timer: Scheduled<Void>?

    /// - Parameter seconds: time for each body. Every kilobyte that arrives adds a second.
    init(seconds: Int) { self.seconds = seconds }

    func handlerRemoved(context: ChannelHandlerContext) { timer?.cancel() }

    func channelInactive(context: ChannelHandlerContext) {
        timer?.cancel()
        context.fireChannelInactive()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard body != .late else { return }
        switch unwrapInboundIn(data) {
        case .head(let request):
            body = request.isStreamOfDocuments ? .stream : .arriving
            received = 0
            unanswered += 1
        case .body(let piece): received += piece.readableBytes
        case .end:
            body = .complete
            timer?.cancel()
            timer = nil
        }
        context.fireChannelRead(data)
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        // Most requests arrive at once and need no timer.
        if body == .arriving, timer == nil { expire(context, after: seconds, since: .now()) }
        context.fireChannelReadComplete()
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        if case .end = unwrapOutboundIn(data) {
            unanswered -= 1
            if body == .late || (body != .complete && unanswered == 0) { closeSoon(context) }
        }
        context.write(data, promise: promise)
    }

    private func expire(_ context: ChannelHandlerContext, after limit: Int, since begin: NIODeadline) {
        timer = context.eventLoop.assumeIsolated().scheduleTask(deadline: begin + .seconds(Int64(limit))) {
            let present = self.seconds + self.received / 1000
            guard present <= limit else { return self.expire(context, after: present, since: begin) }
            self.body = .late
            // The reader of the body throws this error, and the client gets it as the answer.
            context.fireErrorCaught(ProblemAnswer.tooSlow(seconds: limit))
        }
    }

    /// Leaves the client some time to read the answer. If the body ends meanwhile, the connection stays open.
    private func closeSoon(_ context: ChannelHandlerContext) {
        timer?.cancel()
        let channel = context.channel
        timer = context.eventLoop.scheduleTask(in: .seconds(Int64(min(seconds, Limits.restSeconds)))) {
            channel.close(promise: nil)
        }
    }
}

extension HTTPRequest {
    /// True if the request submits one document or a stream of documents.
    var submitsDocuments: Bool {
        guard method == .post, let path else { return false }
        return path == "/v1/documents" || path.hasPrefix("/v1/documents?")
    }

    var isStreamOfDocuments: Bool {
        submitsDocuments && (headerFields[.contentType] ?? "").lowercased().hasPrefix("application/x-ndjson")
    }
}
