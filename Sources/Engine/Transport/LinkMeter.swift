import NIOConcurrencyHelpers
import NIOCore

/// Counts the bytes that a connection passes to TCP and receives from it. The handler is next to the socket, so it also
/// counts the handshake, TLS records and frame headers.
final class LinkMeter: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let counters: NIOLockedValueBox<Traffic>

    init(_ counters: NIOLockedValueBox<Traffic>) {
        self.counters = counters
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let bytes = unwrapInboundIn(data).readableBytes
        counters.withLockedValue { $0.wireIn += bytes }
        context.fireChannelRead(data)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let bytes = unwrapOutboundIn(data).readableBytes
        counters.withLockedValue { $0.wireOut += bytes }
        context.write(data, promise: promise)
    }
}
