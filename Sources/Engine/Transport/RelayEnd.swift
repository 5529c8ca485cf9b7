import NIOCore
import NIOPosix

/// Socket at one end of a relay. It passes its bytes to the other socket, and reads only while that one can take more.
/// Both sockets run on one event loop.
final class RelayEnd: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private var context: ChannelHandlerContext?
    private var other: RelayEnd?
    /// Bytes that arrived before the other socket was connected: at most one round of reads.
    private var early = ByteBuffer()
    private var isReadPending = false

    /// Connects to the target, and joins that connection with the accepted one. Closes the accepted one on a failure.
    /// Must be called on the channel's event loop.
    static func join(_ accepted: any Channel, to target: Relays.Target, early: ByteBuffer, _ limits: Configuration) {
        let near = RelayEnd()
        near.early = early
        do { try near.install(in: accepted, limits) } catch { return accepted.close(promise: nil) }
        let eventLoop = accepted.eventLoop
        eventLoop.makeFutureWithTask { try await connect(to: target, on: eventLoop, limits) }
            .assumeIsolated()
            .whenComplete { result in
                // The target sends nothing before the caller's first bytes, so no byte arrives before the handler.
                guard case .success(let dialled) = result else { return near.close() }
                let far = RelayEnd()
                guard near.context != nil, dialled.isActive, (try? far.install(in: dialled, limits)) != nil else {
                    dialled.close(promise: nil)
                    return near.close()
                }
                (near.other, far.other) = (far, near)
                far.send(near.early)
                near.early = ByteBuffer()
                near.resumeReading()
            }
    }

    private static func connect(
        to target: Relays.Target, on eventLoop: any EventLoop, _ limits: Configuration
    ) async throws -> any Channel {
        for ip in await limits.lookup.addresses(of: target.host) {
            let attempt = ClientBootstrap(group: eventLoop)
                .connectTimeout(.milliseconds(limits.relayConnectMilliseconds))
                .channelOption(.tcpOption(.tcp_nodelay), value: 1)
                .connect(host: ip, port: target.port)
            guard let channel = try? await attempt.get() else { continue }
            limits.lookup.prefer(ip, for: target.host)
            return channel
        }
        throw TransportError.cannotReach(address: target.host, reason: .noAnswer)
    }

    private func install(in channel: any Channel, _ limits: Configuration) throws {
        let pipeline = channel.pipeline.syncOperations
        try pipeline.addHandler(self, position: .first)
        // Both ends can vanish without closing their connections.
        try pipeline.addHandler(
            IdleStateHandler(allTimeout: .milliseconds(limits.silenceMilliseconds)), position: .first)
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        other = nil
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let bytes = unwrapInboundIn(data)
        if let other { other.send(bytes) } else { early.writeImmutableBuffer(bytes) }
    }

    /// Ends here, because the handlers of the abandoned session still follow this one.
    func channelReadComplete(context: ChannelHandlerContext) {}

    func read(context: ChannelHandlerContext) {
        isReadPending = true
        resumeReading()
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) { other?.resumeReading() }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is IdleStateHandler.IdleStateEvent { close() }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { close() }

    func channelInactive(context: ChannelHandlerContext) {
        other?.closeAfterWrites()
        context.fireChannelInactive()
    }

    private func send(_ bytes: ByteBuffer) { context?.writeAndFlush(wrapOutboundOut(bytes), promise: nil) }

    private func resumeReading() {
        guard isReadPending, other?.context?.channel.isWritable == true else { return }
        isReadPending = false
        context?.read()
    }

    /// Delivers the last bytes first, because they can contain the reason of a refusal.
    private func closeAfterWrites() {
        context?.writeAndFlush(wrapOutboundOut(ByteBuffer())).assumeIsolated().whenComplete { _ in self.close() }
    }

    private func close() { context?.close(promise: nil) }
}
