import Contract
import NIOCore
import NIOHTTPTypes
import NIOTLS

/// Closes a connection whose TLS handshake or whose request header takes too long. Otherwise a client that sends one
/// byte at a time would hold its place.
///
/// The handler is behind TLS and before the parser. `RequestBounds` reports the parsed requests to it.
final class HeaderDeadline: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer

    private enum Phase {
        case handshake
        /// A header is expected, or has begun.
        case header
        /// The body is being received, or the connection is idle between two requests.
        case other
    }

    private var phase: Phase
    private var timer: Scheduled<Void>?
    /// True if a request is incomplete, so that further bytes belong to its body.
    private var isInBody = false
    /// True if a request has ended since the last bytes came.
    private var hasEnded = false

    init(hasTLS: Bool) { phase = hasTLS ? .handshake : .header }

    func handlerAdded(context: ChannelHandlerContext) { start(context) }

    func handlerRemoved(context: ChannelHandlerContext) { timer?.cancel() }

    func channelInactive(context: ChannelHandlerContext) {
        timer?.cancel()
        context.fireChannelInactive()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case .handshakeCompleted? = event as? TLSUserEvent, phase == .handshake {
            phase = .header
            start(context)
        }
        context.fireUserInboundEventTriggered(event)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        hasEnded = false
        // The parser reports a complete header during this call.
        context.fireChannelRead(data)
        if phase == .other, !isInBody, !hasEnded {
            phase = .header
            start(context)
        }
    }

    func headerEnded() {
        (phase, isInBody) = (.other, true)
        timer?.cancel()
    }

    func requestEnded() { (isInBody, hasEnded) = (false, true) }

    private func start(_ context: ChannelHandlerContext) {
        timer?.cancel()
        let channel = context.channel
        timer = context.eventLoop.scheduleTask(in: .seconds(Int64(Limits.headerSeconds))) {
            channel.close(promise: nil)
        }
    }
}

/// Reports the end of each header and of each request to the `HeaderDeadline` of the same connection.
final class RequestBounds: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias InboundOut = HTTPRequestPart

    private var deadline: HeaderDeadline?

    func handlerAdded(context: ChannelHandlerContext) {
        deadline = try? context.pipeline.syncOperations.handler(type: HeaderDeadline.self)
    }

    func handlerRemoved(context: ChannelHandlerContext) { deadline = nil }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head: deadline?.headerEnded()
        case .body: break
        case .end: deadline?.requestEnded()
        }
        context.fireChannelRead(data)
    }
}
