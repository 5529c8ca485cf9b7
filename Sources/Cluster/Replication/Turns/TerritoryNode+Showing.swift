import Contract
package import NodeBase
package import Records
import Roles
import StoreBase
import TerritoryShard

/// Keeps reads from revealing the number of a document that is not yet replicated. A read sees a locally committed
/// entry before the partner node has acknowledged it.
extension TerritoryNode {
    /// Waits until the partner has acknowledged all entries committed so far, if the role is withholding unreplicated
    /// numbers. Call this after the read.
    ///
    /// - Returns: a predicate that is true if an entry's number may be shown. If the wait fails, it is false for this
    ///   node's own entries that neither the centre nor a partner has acknowledged.
    package nonisolated func replicatedEntryFilter() async throws(NodeError) -> @Sendable (LogAddress) -> Bool {
        guard store.formers.contains(where: { $0.kind != .continued }) else { return { _ in true } }
        let (ticket, reply) = recordings.open()
        give(.partner(.shows(Ticket(ticket), upTo: .max)))
        guard case .failure(let error) = await reply.value() else { return { _ in true } }
        guard error.code != .stopping else { throw error }
        let state = await standing.state
        let last = state.formers.reduce(state.frontier) { max($0, $1.acknowledged) }
        return { $0.author != self.seat.author || $0.index <= last }
    }

    /// Throws if the number of one of these entries must be withheld because the entry is not yet replicated.
    package nonisolated func requireReplicated(_ entries: [LogAddress]) async throws(NodeError) {
        guard entries.contains(where: { $0.author == seat.author }),
            try await !entries.allSatisfy(replicatedEntryFilter())
        else {
            return
        }
        throw NodeError(
            .readOnly, "A document of this record is on one disk only, so this node does not show its number yet.",
            remedy: "Try again when `esep node status` shows two copies.", isDefinite: false)
    }
}
