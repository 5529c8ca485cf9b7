package import CentreState
import Consensus
package import Logging
import NodeBase
import Records
import Roles
import Storage
import Wire

/// Background task of a node of the centre for bundles.
package struct BundleMaintenance {
    let store: CentreStore
    let node: CentreNode
    let keys: CentreKeys
    let desk: BundleStore
    let imports: BundleImports
    let logger: Logger
    /// Transfers the records of closed offices to their successors.
    let handOverClosed: @Sendable () async throws -> Void

    package init(
        store: CentreStore, node: CentreNode, keys: CentreKeys, desk: BundleStore, imports: BundleImports,
        logger: Logger, handOverClosed: @escaping @Sendable () async throws -> Void
    ) {
        self.store = store
        self.node = node
        self.keys = keys
        self.desk = desk
        self.imports = imports
        self.logger = logger
        self.handOverClosed = handOverClosed
    }

    /// Repeats three tasks every second: delete the keys of closed epochs, transfer the records of closed offices, and
    /// propose staged entries. The gap before staged entries may have been filled over a connection.
    func maintainBundles() async {
        while !Task.isCancelled {
            do {
                try await Task.sleep(for: .seconds(1))
                try keys.dropClosed(store.bundleEpochs())
                try await handOverClosed()
                try await dropAnsweredRequests()
                for author in try await desk.authors() where node.published.standing?.role == .leader {
                    try await desk.access.runAlone { () async throws(NodeError) in
                        do throws(NodeError) { try await imports.advance(author) } catch {
                            logger.error("a staged bundle of author \(author) is dropped: \(error)")
                        }
                    }
                }
            } catch is CancellationError {
                return
            } catch {
                logger.error("staged bundles cannot be processed now: \(error)")
            }
        }
    }

    /// Deletes the requests of nodes that use their new seats. The seed in a request decrypts all blocks of that seat.
    private func dropAnsweredRequests() async throws {
        let seats = try store.seats()
        let used = Set(seats.filter { $0.frontier > 0 }.map(\.author))
        for seat in seats where seat.successor.map(used.contains) ?? false {
            try await desk.dropRequests(of: seat.author.number)
        }
    }
}
