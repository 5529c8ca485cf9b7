import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import NIOSSL

/// Accepts connections of other nodes.
package final class Listener: Sendable {
    /// New connections whose greeting was read. Read by one task. Ends when the listener is closed.
    package let connections: AsyncStream<Connection>
    /// Port that was bound. Needed if port 0 was requested.
    package let port: Int
    package let relays: Relays

    /// A socket for each local address of the host name.
    private let channels: [any Channel]
    private let state: State
    private let continuation: AsyncStream<Connection>.Continuation

    /// Settings for new connections, and the places that are taken.
    private final class State: Sendable {
        struct Current {
            var tls: NIOSSLContext
            var authorities: [[UInt8]]
            var earlier: [[UInt8]]
            var places = ConnectionSlots()
            /// True after `close` was called.
            var isClosing = false
        }

        let current: NIOLockedValueBox<Current>

        init(_ current: Current) {
            self.current = NIOLockedValueBox(current)
        }
    }

    private init(
        channels: [any Channel], port: Int, relays: Relays, state: State, connections: AsyncStream<Connection>,
        continuation: AsyncStream<Connection>.Continuation
    ) {
        self.channels = channels
        self.port = port
        self.relays = relays
        self.state = state
        self.connections = connections
        self.continuation = continuation
    }

    /// Opens a port and accepts connections.
    ///
    /// - Parameter onRefusal: called for each failed connection with the peer's IP address and the reason.
    package static func bind(
        host: String, port: Int, identity: Identity, configuration: Configuration = Configuration(),
        onRefusal: @escaping @Sendable (_ address: String, _ reason: TransportError) -> Void = { _, _ in }
    ) async throws(TransportError) -> Listener {
        let tls = try SessionPipeline.serverContext(identity)
        let state = State(
            State.Current(tls: tls, authorities: identity.authorities, earlier: identity.earlierAuthorities))
        let (connections, continuation) = AsyncStream<Connection>.makeStream()
        let cluster = identity.cluster
        let relays = Relays(limit: configuration.connectionLimit / 8)
        let bootstrap = ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelOption(.backlog, value: 128)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { channel in
                let address = channel.remoteAddress?.ipAddress ?? "unknown"
                return channel.eventLoop.makeCompletedFuture {
                    let traffic = NIOLockedValueBox(Traffic())
                    guard let place = Self.place(for: channel, traffic, state, configuration) else {
                        let refusal = TransportError.tooManyConnections(limit: configuration.connectionLimit)
                        onRefusal(address, refusal)
                        throw refusal
                    }
                    channel.closeFuture.whenComplete { _ in state.current.withLockedValue { $0.places.free(place) } }
                    let (tls, authorities, earlier) = state.current.withLockedValue {
                        ($0.tls, $0.authorities, $0.earlier)
                    }
                    let session = try SessionPipeline.add(
                        to: channel, .server, tls: tls,
                        verifier: PeerVerifier(
                            cluster: cluster,
                            trust: .authorities(authorities + (configuration.admitsByKey ? earlier : [])),
                            takesLapsed: configuration.takesLapsed, earlier: configuration.takesLapsed ? earlier : [],
                            admitsByKey: configuration.admitsByKey),
                        configuration: configuration, counters: traffic
                    ) { outcome in
                        switch outcome {
                        case .success(let connection):
                            if connection.peer != nil {
                                state.current.withLockedValue { $0.places.markVerified(place) }
                            }
                            continuation.yield(connection)
                        case .failure(let reason):
                            onRefusal(address, reason)
                        }
                    }
                    let gate = RelayGate(relays, session: session, configuration: configuration) {
                        state.current.withLockedValue { $0.places.markVerified(place) }
                    }
                    try channel.pipeline.syncOperations.addHandler(gate, position: .first)
                }
            }
        let channels = try await bind(bootstrap, host: host, port: port, configuration.lookup)
        return Listener(
            channels: channels, port: channels[0].localAddress?.port ?? port, relays: relays, state: state,
            connections: connections, continuation: continuation)
    }

    /// Returns at least one socket. If one closes, all close.
    private static func bind(
        _ bootstrap: ServerBootstrap, host: String, port: Int, _ lookup: HostLookup
    ) async throws(TransportError) -> [any Channel] {
        var channels: [any Channel] = []
        do {
            for ip in await lookup.listenAddresses(for: host, isForNodes: true) {
                let port = channels.first?.localAddress?.port ?? port
                channels.append(try await bootstrap.bind(host: ip, port: port).get())
            }
            guard !channels.isEmpty else { throw BindFailure.unknownHost }
        } catch {
            for channel in channels { try? await channel.close().get() }
            throw .cannotBind(address: "\(host):\(port)", reason: BindFailure(error))
        }
        for channel in channels.dropFirst() {
            channel.closeFuture.whenComplete { [first = channels[0]] _ in first.close(promise: nil) }
            channels[0].closeFuture.whenComplete { _ in channel.close(promise: nil) }
        }
        return channels
    }

    /// Returns a place for a new connection, or nil if none is free.
    private static func place(
        for channel: any Channel, _ traffic: NIOLockedValueBox<Traffic>, _ state: State, _ limits: Configuration
    ) -> UInt64? {
        let address = channel.remoteAddress?.ipAddress ?? "unknown"
        switch state.current.withLockedValue({ $0.places.take(channel, from: address, traffic, limits) }) {
        case .taken(let id): return id
        case .takenFrom(let former, let id):
            former.close(promise: nil)
            return id
        case .full: return nil
        }
    }

    /// Uses this identity for new connections. Open connections stay as they are.
    package func use(_ identity: Identity) throws(TransportError) {
        let tls = try SessionPipeline.serverContext(identity)
        state.current.withLockedValue {
            $0.tls = tls
            $0.authorities = identity.authorities
            $0.earlier = identity.earlierAuthorities
        }
    }

    /// Waits until the port is closed.
    ///
    /// - Returns: true if `close` was not called. The system has then closed the socket, and the node accepts no
    ///   connection.
    package func closesByItself() async -> Bool {
        // The close future of a channel never fails.
        for channel in channels { try? await channel.closeFuture.get() }
        continuation.finish()
        return !state.current.withLockedValue { $0.isClosing }
    }

    /// Stops accepting connections. Open connections stay open until their owners close them.
    package func close() async {
        state.current.withLockedValue { $0.isClosing = true }
        // An error means that the port is already closed.
        for channel in channels { try? await channel.close().get() }
        continuation.finish()
    }
}
