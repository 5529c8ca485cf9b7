import NIOCore
import NodeBase

/// Notices that the client of an HTTP connection has left.
final class DisconnectWatch: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = NIOAny

    private let client = ClientPresence()

    /// TCP does not distinguish a closed connection from a client that has only finished sending. Such a client still
    /// gets a response that is ready within this time.
    private static let halfCloseDelay = Duration.seconds(1)

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case ChannelEvent.inputClosed = event { client.leave(after: Self.halfCloseDelay) }
        context.fireUserInboundEventTriggered(event)
    }

    func channelInactive(context: ChannelHandlerContext) {
        client.leave()
        context.fireChannelInactive()
    }

    static func client(of channel: any Channel) async -> ClientPresence {
        let lookup = channel.eventLoop.submit {
            try channel.pipeline.syncOperations.handler(type: DisconnectWatch.self).client
        }
        if let client = try? await lookup.get() { return client }
        // A closed channel has no handlers.
        let client = ClientPresence()
        client.leave()
        return client
    }
}
