import CentreState
import Contract
import NodeBase
import Records
import Roles
import Storage
import Uplink
import Wire

/// Logs that a bundle delivers for other nodes of its territory (design, "Partners").
///
/// A part that cannot be imported is skipped, because the node's own entries must arrive in any case. The receipt tells
/// the node where the centre's log ends, and its next bundle continues there.
extension BundleImports {
    /// Proposes those entries of another node's log that continue the centre's copy of that log.
    func take(_ piece: BundledBatch, carriedBy carrier: CentreSeat) async throws(NodeError) {
        guard let seat = try absent(piece.author, beside: carrier), piece.first <= seat.frontier + 1, piece.isWhole,
            case .continues(let batch, let previous) = piece.rest(after: seat.log(.absent).frontier)
        else { return }
        if let fault = batch.fault { return noteRefused(seat, from: batch.first, fault) }
        _ = await propose(batch, previous: previous, downlinkTaken: 0)
    }

    /// Prepares a partner's report of another log's confirmed numbers for proposal. Returns nil if the centre is not
    /// waiting for that report.
    func report(
        _ told: ReceivedNumbers, carriedBy carrier: CentreSeat, answering notice: RecoveryNotice?
    ) throws(NodeError) -> ReceivedNumbers? {
        guard let seat = try absent(told.author, beside: carrier), seat.awaitsReport, !carrier.owesReport,
            seat.gathering?.generation == notice?.generation
        else { return nil }
        var told = told
        told.isByPartner = true
        return told
    }

    /// Returns the seat of another log of the carrier's territory, if it is in use and has no session.
    private func absent(_ author: UInt32, beside carrier: CentreSeat) throws(NodeError) -> CentreSeat? {
        let seat = try others(beside: carrier).first { $0.author.number == author && $0.isInUse }
        return seat.flatMap { node.published.contacts[$0.author]?.isConnected == true ? nil : $0 }
    }

    private func others(beside seat: CentreSeat) throws(NodeError) -> [CentreSeat] {
        seat.isInUse ? try NodeError.translated(store.seats()).others(beside: seat.author) : []
    }

    /// Returns the territory's other logs for a receipt, with the keys of those that the node has not reported.
    func logs(for seat: CentreSeat, holding copies: [LogCopy]) throws(NodeError) -> [TerritoryLog] {
        keys.addingKeys(
            to: try others(beside: seat).map { other in
                var log = other.log(other.isInUse ? .absent : .ended)
                log.hasKeys = !copies.contains { $0.author == log.author }
                return log
            })
    }

    /// Returns a sentence for each copy of which the centre still lacks entries; empty if it lacks none.
    func advice(on copies: [LogCopy], of carrier: CentreSeat) throws(NodeError) -> String {
        var sentences: [String] = []
        for copy in copies {
            guard let seat = try absent(copy.author, beside: carrier), copy.last > seat.frontier else { continue }
            sentences.append(
                """
                \(carrier.name) has \(copy.last - seat.frontier) entries of \(seat.name) that are not imported. Import \
                all files of the bundle in the order of their numbers. If that does not help, carry the receipt to \
                \(carrier.name), and export again.
                """)
        }
        return sentences.joined(separator: " ")
    }
}
