import NIOConcurrencyHelpers
import NIOCore
import NIOPosix

/// Connects to other nodes.
package enum Dialer {
    /// Connects to a node. Returns when the peer's certificate is verified and its greeting was read. In TLS 1.3 even a
    /// refused client sees a complete handshake, so the handshake proves nothing. Each address of a host name gets
    /// its own attempt and time limits.
    ///
    /// - Parameters:
    ///   - identity: nil before the node has joined. Trust is then pinned, and the peer accepts only a join request.
    ///   - ticket: makes the node at the address pass the connection on (`Relays`). The peer is then the target.
    ///   - onFailure: receives the traffic of a dial that throws.
    package static func connect(
        host: String, port: Int, cluster: [UInt8], identity: Identity?, trust: Trust,
        configuration: Configuration = Configuration(), ticket: [UInt8]? = nil,
        onFailure: (Traffic) -> Void = { _ in }
    ) async throws(TransportError) -> Connection {
        let address = "\(host):\(port)"
        var failures: [TransportError] = []
        for ip in await configuration.lookup.addresses(of: host) where failures.isEmpty || !Task.isCancelled {
            do throws(TransportError) {
                let connection = try await connect(
                    ip: ip, port: port, named: address, cluster, identity, trust, configuration, ticket, onFailure)
                configuration.lookup.prefer(ip, for: host)
                return connection
            } catch {
                failures.append(error)
            }
        }
        // A failed handshake says more than a closed port, and a closed port more than silence.
        let handshake = failures.first { if case .cannotReach = $0 { false } else { true } }
        let refusal = failures.first { if case .cannotReach(_, .refused) = $0 { true } else { false } }
        throw handshake ?? refusal ?? failures.first ?? .cannotReach(address: address, reason: .unknownHost)
    }

    private static func connect(
        ip: String, port: Int, named address: String, _ cluster: [UInt8], _ identity: Identity?, _ trust: Trust,
        _ configuration: Configuration, _ ticket: [UInt8]?, _ onFailure: (Traffic) -> Void
    ) async throws(TransportError) -> Connection {
        let tls = try SessionPipeline.clientContext(identity, trust: trust)
        let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
        let outcome = eventLoop.makePromise(of: Connection.self)
        let counters = NIOLockedValueBox(Traffic())
        let bootstrap = ClientBootstrap(group: eventLoop)
            .connectTimeout(.milliseconds(configuration.connectMilliseconds))
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try SessionPipeline.add(
                        to: channel, .client, tls: tls,
                        verifier: PeerVerifier(
                            cluster: cluster, trust: trust, takesLapsed: configuration.takesLapsed, isCaller: true,
                            admitsByKey: configuration.admitsByKey),
                        configuration: configuration, counters: counters
                    ) { result in
                        switch result {
                        case .success(let connection): outcome.succeed(connection)
                        case .failure(let reason): outcome.fail(reason)
                        }
                    }
                    guard let ticket else { return }
                    try channel.pipeline.syncOperations.addHandler(RelayPreamble(ticket, counters), position: .first)
                }
            }
        bootstrap.connect(host: ip, port: port).whenFailure { error in
            outcome.fail(TransportError.cannotReach(address: address, reason: ConnectFailure(error)))
        }
        do {
            return try await outcome.futureResult.get()
        } catch {
            onFailure(counters.withLockedValue { $0 })
            throw error as? TransportError ?? .cannotReach(address: address, reason: ConnectFailure(error))
        }
    }
}
