import Contract
import HummingbirdCore
import Logging
import NIOCore

/// Set-up of each connection to the network API: a place for its address, TLS, deadlines, and then HTTP.
struct NetworkChannel: ServerChildChannel {
    let http: HTTP1Channel
    /// Nil if the address is served without TLS.
    let tls: NetworkTLS?
    let places: AddressPlaces

    private struct NoPlace: Error {}

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<HTTP1Channel.Value> {
        let ready = channel.eventLoop.makeCompletedFuture {
            guard places.take(for: channel) else { throw NoPlace() }
            let pipeline = channel.pipeline.syncOperations
            if let tls { try pipeline.addHandler(tls.handler()) }
            try pipeline.addHandler(HeaderDeadline(hasTLS: tls != nil))
        }.flatMap {
            http.setup(channel: channel, logger: logger)
        }
        // The server does not close a connection whose set-up has failed.
        ready.whenFailure { _ in channel.close(promise: nil) }
        return ready
    }

    func handle(value: HTTP1Channel.Value, logger: Logger) async {
        await http.handle(value: value, logger: logger)
    }
}

extension HTTP1Channel.Configuration {
    /// Limits of requests, on the network and on the socket.
    ///
    /// - Parameter handlers: handlers of parsed requests, made for each connection.
    static func limited(
        _ handlers: @autoclosure @escaping @Sendable () -> [any RemovableChannelHandler] = []
    ) -> HTTP1Channel.Configuration {
        HTTP1Channel.Configuration(
            additionalChannelHandlers: [DisconnectWatch(), ContinueAnswer()] + handlers(),
            idleTimeout: .seconds(Int64(Limits.idleSeconds)),
            httpDecoderConfiguration: .init(
                maxHeaderFieldSize: Limits.headerBytes, maxHeaderListSize: Limits.headerBytes,
                maxHeaderFieldCount: Limits.headerFields))
    }
}
