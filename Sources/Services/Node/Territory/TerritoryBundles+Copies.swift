import Contract
import NodeBase
import Records
import Replication
import Roles
import Storage
import TerritoryShard
import Uplink
import Vault

/// Parts of a bundle that deliver the logs of other nodes of the territory (design, "Partners"). They precede the
/// node's own entries, which can name theirs.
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

    /// Returns the entries of a copy from an address on; nil if the copy has none there.
    func piece(from first: LogAddress, bytes: Int, _ state: TerritoryState) throws(StorageError) -> BundledBatch? {
        guard let log = state.formers.first(where: { $0.author == first.author && $0.kind == .partner }),
            first.index > 0, first.index <= log.held
        else { return nil }
        let count = min(Int(clamping: log.held - first.index + 1), UplinkLimits.batchEntries)
        let entries = try node.store.readLog(
            of: log.author, from: first.index, maximumBytes: bytes, maximumEntries: count)
        let previous = try node.store.digest(of: LogAddress(author: log.author, index: first.index - 1))
        return BundledBatch(
            author: log.author.number, first: first.index, previous: previous,
            digest: entries.reduce(previous) { LogChain.digest(after: $0, $1) }, entries: entries)
    }
}
