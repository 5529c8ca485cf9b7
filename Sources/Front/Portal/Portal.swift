import Glibc
import Contract
import HTTPTypes
import HummingbirdCore
package import Logging
import NIOCore
package import NodeBase
package import Pages
import ServiceLifecycle
import Synchronization

/// HTTP server of a node, on a Unix socket in the node's directory, and on the network if `--http` is set.
///
/// It runs until its service group shuts down. Then it completes the requests in progress and deletes the socket.
package struct Portal: Service {
    private let node: any NodeService
    private let answering: Answering
    private let access: NetworkAccess
    private let pages: [any Page]
    private let logger: Logger
    private let onReady: @Sendable (Addresses) async -> Void

    /// Addresses of the server.
    package struct Addresses: Hashable, Sendable {
        package var socket: String
        /// URL on the network; nil if the node serves only its socket.
        package var network: String?
    }

    /// - Parameters:
    ///   - access: rules of the network API; nil for those in the node's directory.
    ///   - pages: web pages on the network address.
    ///   - onReady: called once, when all addresses are open.
    package init(
        node: any NodeService, access: NetworkAccess? = nil, pages: [any Page] = Site.pages, logger: Logger,
        onReady: @escaping @Sendable (Addresses) async -> Void
    ) {
        self.node = node
        self.access = access ?? NetworkAccess(routes: node.identity.routes)
        self.pages = pages
        self.logger = logger
        self.onReady = onReady
        let answering = Answering(node: node)
        self.answering = answering
        node.onForwarded { request, asker in
            await Forwarding.answer(request, from: asker, by: answering)
        }
    }

    package func run() async throws {
        let identity = node.identity
        let network = try Network(identity, access, officers: node.officers)
        if let tls = network?.tls { answering.certificate.serve(tls) }
        let socket = try SocketPath.prepare(directory: identity.directory)
        defer { SocketPath.remove(socket, directory: identity.directory) }
        // New files, including the socket, are closed to other users from their creation.
        umask(0o077)
        let opensNetwork = network.map { !$0.isOpenToStrangers || node.officers.exist } ?? false
        let addresses = Addresses(socket: socket, network: opensNetwork ? network?.url : nil)
        let waiting = Mutex(opensNetwork ? 2 : 1)
        let bound: @Sendable () async -> Void = { [onReady] in
            let isLast = waiting.withLock { count in
                count -= 1
                return count == 0
            }
            if isLast { await onReady(addresses) }
        }
        var services: [any Service] = [
            application(.unixDomainSocket(path: socket), server: .http1(configuration: .limited()), network: nil) {
                chmod(socket, 0o600)
                await bound()
            }
        ]
        if let network {
            warn(of: network)
            services.append(
                NetworkServer(
                    network: network, officers: node.officers, mayOpen: opensNetwork, logger: logger,
                    certificate: answering.certificate, onBound: bound, application: listeners(of: network)))
        }
        // The default name is a description of the whole service by reflection, which delays the start.
        let named = services.map { ServiceGroupConfiguration.ServiceConfiguration(service: $0, serviceName: "http") }
        let group = ServiceGroup(configuration: .init(services: named, logger: logger))
        do {
            try await group.run()
        } catch {
            throw NodeError(listeningOf: identity, at: socket, error) ?? error
        }
    }

    /// Logs warnings about risks of the network address.
    private func warn(of network: Network) {
        // A joined node signs its certificate when it is added.
        if network.isNameless, node.condition.outage?.cause != .notMember {
            let cause: Sentence = """
                Browsers and programs refuse \(network.url), because the node's certificate has no host name.
                """
            let atCentre: Sentence = "Start the node with `--http-name HOST`."
            let atTerritory: Sentence = """
                Run `esep cert issue` at the centre, and start this node with `--http-cert` and `--http-key`.
                """
            let warning = cause.text + " " + (answering.isTerritory ? atTerritory : atCentre).text
            logger.warning("\(warning)")
            answering.certificate.report(warning)
        }
        if network.isLocal, access.routes == .all, !network.requiresCertificates, !node.officers.areRequired,
            node.condition.outage?.cause != .damagedStore
        {
            logger.warning(
                """
                every program on this machine can read and change records at \(network.url). To open only the \
                catalogue, the API description and the status: esep node start --http-routes public
                """)
        }
    }

    /// Returns a function that creates the server of one IP address. All servers share their pages and limits.
    private func listeners(of network: Network)
        -> @Sendable (String, @escaping @Sendable () async -> Void) -> any Service
    {
        let shared = application(.hostname(network.host), server: server(of: network), network: network) {}
        return { ip, onBound in
            var listener = shared
            (listener.address, listener.onBound) = (.hostname(ip, port: network.port), onBound)
            return listener
        }
    }

    private func server(of network: Network) -> HTTPServerBuilder {
        let places = AddressPlaces(most: Limits.connectionsOfAddress, logger: logger)
        let bodySeconds = access.bodySeconds
        return HTTPServerBuilder { responder in
            NetworkChannel(
                http: HTTP1Channel(
                    responder: responder,
                    configuration: .limited([
                        RequestBounds(), SecurityHeaders(hasTLS: network.tls != nil),
                        BodyDeadline(seconds: bodySeconds),
                    ])),
                tls: network.tls, places: places)
        }
    }

    private func application(
        _ address: BindAddress, server: HTTPServerBuilder, network: Network?,
        onBound: @escaping @Sendable () async -> Void
    ) -> HTTPListener {
        let doorkeeper = EarlyRequestCheck(
            isLocal: network?.isLocal ?? false, routes: network == nil ? .all : access.routes,
            requiresCertificates: access.clientAuthorityFile != nil, webServer: access.webServer)
        let pages = network.map { network in
            PageServer(
                answering: answering, doorkeeper: doorkeeper,
                cookies: SessionCookie.Place(hasTLS: network.tls != nil, port: network.port), pages: self.pages)
        }
        return HTTPListener(
            responder: Responder(
                node: node, answering: answering, isOperator: network == nil, doorkeeper: doorkeeper, pages: pages),
            server: server, address: address,
            onBound: onBound, logger: logger)
    }
}
