import Logging
import NodeBase
import Pages
import Portal
import ServiceLifecycle
import Testing

extension FakeNode {
    /// Serves the node while `body` runs with its addresses.
    func serve(
        access: NetworkAccess? = nil, pages: [any Page] = Site.pages,
        _ body: @Sendable (Portal.Addresses) async throws -> Void
    ) async throws {
        let (ready, announced) = AsyncStream<Portal.Addresses>.makeStream()
        var logger = Logger(label: "test")
        logger.logLevel = .critical
        let portal = Portal(
            node: self, access: access, pages: pages, logger: logger, onReady: { announced.yield($0) })
        let group = ServiceGroup(configuration: .init(services: [portal], logger: logger))
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            tasks.addTask { try await group.run() }
            var addresses = ready.makeAsyncIterator()
            let address = try #require(await addresses.next())
            do {
                try await body(address)
            } catch {
                await group.triggerGracefulShutdown()
                throw error
            }
            await group.triggerGracefulShutdown()
            try await tasks.waitForAll()
        }
    }
}
