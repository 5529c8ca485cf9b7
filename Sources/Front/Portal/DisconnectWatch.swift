import HTTPTypes
import NIOCore
import NIOHTTP1
import NIOHTTPTypes
import NodeBase

/// Notices that the client of an HTTP connection has left.
///
/// A client that has only finished sending still gets its response. TCP distinguishes such a client from a closed one
/// only after a write, which the closed one answers with a reset. A Unix socket reports the difference itself.
final class DisconnectWatch: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias OutboundIn = HTTPResponsePart

    private let client = ClientPresence()
    /// True once the connection has carried an interruptible request.
    private var isWatched = false
    /// Number of received requests whose responses have not ended.
    private var unanswered = 0
    private var isResponding = false
    private var lastWrite: EventLoopFuture<Void>?
    private var probe: StatusLineProbe?
    private var timer: Scheduled<Void>?

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if case .head = unwrapInboundIn(data) { unanswered += 1 }
        context.fireChannelRead(data)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        switch unwrapOutboundIn(data) {
        case .head(let head): isResponding = head.status.kind != .informational
        case .body: break
        case .end:
            (isResponding, unanswered) = (false, unanswered - 1)
            let written = promise ?? context.eventLoop.makePromise(of: Void.self)
            lastWrite = written.futureResult
            return context.write(data, promise: written)
        }
        context.write(data, promise: promise)
    }

    /// Closes the output only after the last response. NIO discards unsent bytes if the input is closed as well.
    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        guard mode == .output, let lastWrite else { return context.close(mode: mode, promise: promise) }
        lastWrite.assumeIsolated().whenComplete { _ in
            // The promise completes inside a flush, which the close must not re-enter.
            context.eventLoop.assumeIsolated().execute { context.close(mode: mode, promise: promise) }
        }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case ChannelEvent.inputClosed = event, unanswered > 0, timer == nil, context.localAddress?.port != nil {
            scheduleProbe(0, context)
        }
        context.fireUserInboundEventTriggered(event)
    }

    func channelInactive(context: ChannelHandlerContext) {
        timer?.cancel()
        client.leave()
        context.fireChannelInactive()
    }

    /// Probes at doubling intervals, because a client can leave long after it has finished sending.
    private func scheduleProbe(_ attempt: Int, _ context: ChannelHandlerContext) {
        guard attempt < StatusLineProbe.prefix.count, context.channel.isActive else { return }
        timer = context.eventLoop.assumeIsolated().scheduleTask(in: .seconds(1 << attempt)) {
            if self.isWatched, self.unanswered > 0, !self.isResponding {
                // Only a closed channel refuses the handler.
                if self.probe == nil { self.probe = try? StatusLineProbe(in: context.pipeline.syncOperations) }
                self.probe?.sendByte()
            }
            self.scheduleProbe(attempt + 1, context)
        }
    }

    static func client(of channel: any Channel) async -> ClientPresence {
        let lookup = channel.eventLoop.submit {
            let watch = try channel.pipeline.syncOperations.handler(type: DisconnectWatch.self)
            watch.isWatched = true
            return watch.client
        }
        if let client = try? await lookup.get() { return client }
        // A closed channel has no handlers.
        let client = ClientPresence()
        client.leave()
        return client
    }
}

/// Sends the constant first bytes of the next response early, and omits them from that response.
private final class StatusLineProbe: ChannelOutboundHandler {
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    static let prefix = Array("HTTP/1.1 ".utf8)

    private var context: ChannelHandlerContext?
    private var sentCount = 0

    init(in pipeline: ChannelPipeline.SynchronousOperations) throws {
        try pipeline.addHandler(self, position: .before(pipeline.handler(type: HTTPResponseEncoder.self)))
    }

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func handlerRemoved(context: ChannelHandlerContext) { self.context = nil }

    func sendByte() {
        let byte = ByteBuffer(integer: Self.prefix[sentCount])
        sentCount += 1
        context?.writeAndFlush(wrapOutboundOut(byte), promise: nil)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard sentCount > 0 else { return context.write(data, promise: promise) }
        var bytes = unwrapOutboundIn(data)
        let omitted = min(sentCount, bytes.readableBytes)
        bytes.moveReaderIndex(forwardBy: omitted)
        sentCount -= omitted
        context.write(wrapOutboundOut(bytes), promise: promise)
    }
}
