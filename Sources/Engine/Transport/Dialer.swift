import NIOCore
import NIOPosix

/// Connects to other nodes.
package enum Dialer {
    /// Connects to a node. Returns when the peer's certificate is verified and its greeting was read. In TLS 1.3 even a
    /// refused client sees a complete handshake, so the handshake proves nothing.
    ///
    /// - Parameter identity: nil before the node has joined. Trust is then pinned, and the peer accepts only a join
    ///   request.
    package static func connect(
        host: String, port: Int, cluster: [UInt8], identity: Identity?, trust: Trust,
        configuration: Configuration = Configuration()
    ) async throws(TransportError) -> Connection {
        let address = "\(host):\(port)"
        let tls = try SessionPipeline.clientContext(identity, trust: trust)
        let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
        let outcome = eventLoop.makePromise(of: Connection.self)
        let bootstrap = ClientBootstrap(group: eventLoop)
            .connectTimeout(.milliseconds(configuration.connectMilliseconds))
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try SessionPipeline.add(
                        to: channel, .client, tls: tls,
                        verifier: PeerVerifier(
                            cluster: cluster, trust: trust, takesLapsed: configuration.takesLapsed, isCaller: true),
                        configuration: configuration
                    ) { result in
                        switch result {
                        case .success(let connection): outcome.succeed(connection)
                        case .failure(let reason): outcome.fail(reason)
                        }
                    }
                }
            }
        bootstrap.connect(host: host, port: port).whenFailure { error in
            outcome.fail(TransportError.cannotReach(address: address, reason: ConnectFailure(error)))
        }
        do {
            return try await outcome.futureResult.get()
        } catch {
            throw error as? TransportError ?? .cannotReach(address: address, reason: ConnectFailure(error))
        }
    }
}
