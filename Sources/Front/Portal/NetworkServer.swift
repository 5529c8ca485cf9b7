import Logging
import NodeBase
import ServiceLifecycle

/// Server of the network API. While callers would be unknown, it leaves an address closed that other machines can
/// reach. It opens the address as soon as the nation has officers.
struct NetworkServer: Service {
    let network: Network
    let officers: any OfficerService
    /// True if the address may be served at once.
    let mayOpen: Bool
    let logger: Logger
    let application: any Service

    func run() async throws {
        guard !mayOpen else { return try await serve() }
        logger.error(
            """
            the HTTP API is not served on \(network.url): every machine on the network could use it, and the nation \
            has no officers who could sign in. Add the first officer (esep officer add --help), and this node opens \
            the address without a restart. Or require certificates of clients \
            (esep node start --http-clients AUTHORITY.pem), or listen on 127.0.0.1
            """)
        guard await officersExist() else { return }
        logger.notice("the nation has officers now, so the HTTP API is served on \(network.url)")
        do {
            try await serve()
        } catch {
            // The rest of the node works, so this error must not stop it.
            logger.error("the HTTP API cannot be served on \(network.url) until the next start of the node: \(error)")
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
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await network.tls?.watch(logger) }
            defer { group.cancelAll() }
            try await application.run()
        }
    }
}
