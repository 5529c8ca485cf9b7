import Contract
import NodeBase
import Records
import Replication
import Roles
import Storage
import TerritoryShard
import Uplink
import Vault
import Wire

/// Parts of a bundle that deliver the logs of other nodes of the territory (design, "Partners"). They precede the
/// node's own entries, except those that open their records (`OpeningOrder`).
extension TerritoryBundles {
    /// Returns the reports on the numbers of other logs for a recovered centre. A paired node leaves them to its
    /// partner, which can have received more numbers.
    func reportsForOthers(_ standing: TerritoryNode.Standing) throws(StorageError) -> [ReceivedNumbers] {
        guard !standing.isPaired else { return [] }
        var reports: [ReceivedNumbers] = []
        for log in standing.state.formers where log.kind == .partner {
            reports += try node.store.told(of: log.author, after: log.frontier?.index ?? 0)
        }
        return reports
    }

    /// Next part of a bundle that delivers a copy.
    enum CopyPart {
        case entries(BundledBatch)
        /// The copy's next entry amends a record that this own entry has opened, so the own log goes first.
        case ownLog(upTo: EntryIndex)
    }

    /// Returns the part that continues a copy at an address; nil if the copy has no entry there.
    ///
    /// - Parameter own: last own entry that the centre has before this part; nil if the bundle can have none.
    func part(
        from first: LogAddress, after own: EntryIndex?, bytes: Int, _ state: TerritoryState
    ) throws(StorageError) -> CopyPart? {
        guard let log = state.formers.first(where: { $0.author == first.author && $0.kind == .partner }),
            first.index > 0, first.index <= log.held
        else { return nil }
        let count = min(Int(clamping: log.held - first.index + 1), UplinkLimits.batchEntries)
        var entries = try node.store.readLog(
            of: log.author, from: first.index, maximumBytes: bytes, maximumEntries: count)
        if let own {
            let known = try node.index.knownSoFar(entries.compactMap(EntryCodec.record))
            let waiting = OpeningOrder.firstWaiting(in: entries, of: log.author, { known[$0] }) {
                $0.author == node.seat.author && $0.index > own
            }
            if let waiting, waiting.place == 0 { return .ownLog(upTo: waiting.opening.index) }
            entries = Array(entries.prefix(waiting?.place ?? .max))
        }
        let previous = try node.store.digest(of: LogAddress(author: log.author, index: first.index - 1))
        return .entries(
            BundledBatch(
                author: log.author.number, first: first.index, previous: previous,
                digest: entries.reduce(previous) { LogChain.digest(after: $0, $1) }, entries: entries))
    }
}
