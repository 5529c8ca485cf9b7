import Contract
import Logging
import NodeBase
import ServiceLifecycle
import Synchronization
import Transport

/// Server of the network API. While callers would be unknown, it leaves an address closed that other machines can
/// reach. It opens the address as soon as the nation has officers.
struct NetworkServer: Service {
    let network: Network
    let officers: any OfficerService
    /// True if the address may be served at once.
    let mayOpen: Bool
    let logger: Logger
    let certificate: GivenCertificate
    /// Called once, when all IP addresses of the host are open.
    let onBound: @Sendable () async -> Void
    /// Returns the server of one IP address.
    let application: @Sendable (_ ip: String, _ onBound: @escaping @Sendable () async -> Void) -> any Service

    func run() async throws {
        guard !mayOpen else { return try await serve() }
        logger.notice(
            """
            the HTTP API is not served on \(network.url) until the first user account exists. Add it with `esep \
            officer add`, or require client certificates with `esep node start --http-clients AUTHORITY.pem`
            """)
        guard await officersExist() else { return }
        logger.notice("the first user account exists, so the HTTP API is served on \(network.url)")
        do {
            try await serve()
        } catch {
            // The rest of the node works, so this error must not stop it.
            let warning: Sentence = """
                The node cannot serve its network API at \(network.url): \(BindFailure(error).description). Fix the \
                cause, and restart the node.
                """
            logger.error("\(warning.text)")
            certificate.report(warning.text)
            try? await gracefulShutdown()
        }
    }

    /// Waits for the first officer. Returns false if the node stops before.
    private func officersExist() async -> Bool {
        do {
            try await cancelWhenGracefulShutdown {
                while !officers.exist { try await Task.sleep(for: .seconds(1)) }
            }
            return true
        } catch {
            return false
        }
    }

    private func serve() async throws {
        let addresses = await HostLookup.shared.listenAddresses(for: network.host, isForNodes: false)
        guard !addresses.isEmpty else { throw BindFailure.unknownHost }
        let unbound = Atomic(addresses.count)
        let bound: @Sendable () async -> Void = {
            if unbound.subtract(1, ordering: .relaxed).newValue == 0 { await onBound() }
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            if let tls = network.tls { group.addTask { await tls.watch(logger) } }
            defer { group.cancelAll() }
            for address in addresses { group.addTask { try await application(address, bound).run() } }
            for _ in addresses { try await group.next() }
        }
    }
}
