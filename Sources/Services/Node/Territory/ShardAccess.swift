package import NodeBase
package import Records
import Replication
package import Roles
import Storage
import StoreBase
import TerritoryShard
package import Uplink

/// Access to a territory's shard for code in the same process: its log, its downlink and its merged records.
package protocol ShardAccess: Sendable {
    /// Author of the node's own log.
    var author: AuthorNumber { get }

    /// Returns the state of the own log and of the downlink.
    func state() async -> TerritoryState

    /// Returns the stored bytes of an entry of the own log; nil after the end of the log.
    func entry(_ index: EntryIndex) throws(NodeError) -> [UInt8]?

    /// Submits items of the downlink to the next turn. Items are stored in the order of the calls.
    /// - Parameter frontier: Last entry of the own log that the centre has.
    /// - Returns: Function that waits for the turn. It returns nil once the items are stored, or the reason for a
    /// refusal.
    func take(_ downlink: Downlink, _ frontier: Frontier) -> @Sendable () async throws(NodeError) -> String?

    /// Returns the record that an entry opened; nil if the entry opened none.
    func merged(_ opening: LogAddress) throws(NodeError) -> Records.RecordView?
}

extension TerritoryService: ShardAccess {
    package var author: AuthorNumber { node.seat.author }

    package func state() async -> TerritoryState { await node.standing.state }

    package func entry(_ index: EntryIndex) throws(NodeError) -> [UInt8]? {
        let at = LogAddress(author: author, index: index)
        return try NodeError.translated(node.store.entry(at)?.bytes)
    }

    package func take(
        _ downlink: Downlink, _ frontier: Frontier
    ) -> @Sendable () async throws(NodeError) -> String? {
        node.take(downlink, frontier)
    }

    package func merged(_ opening: LogAddress) throws(NodeError) -> Records.RecordView? {
        try read(opening: opening)?.merged
    }
}

extension TerritoryNode {
    /// Submits items of the downlink, as `ShardAccess.take` describes.
    nonisolated func take(
        _ downlink: Downlink, _ frontier: Frontier
    ) -> @Sendable () async throws(NodeError) -> String? {
        submitReceipt { .carried($0, frontier, downlink) }
    }

    /// Submits a part of a receipt. The result waits for its turn, and returns the reason why the part is not stored.
    nonisolated func submitReceipt(
        _ input: (Ticket) -> TerritoryInput
    ) -> @Sendable () async throws(NodeError) -> String? {
        let (ticket, reply) = receipts.open()
        give(input(Ticket(ticket)))
        return { () async throws(NodeError) -> String? in
            switch await reply.value() {
            case .stored?: return nil
            case .refused(let reason)?: return reason
            case .diskFull?: throw NodeError.receiptWithoutSpace
            case .indexing?: throw NodeError(StorageError.incompleteIndex(lacks: self.index.lacks))
            case nil: throw NodeError.stopping
            }
        }
    }
}
