package import Admin
package import CentreState
import Contract
import Law
package import NodeBase
import Records
package import Replication
import Roles
package import StoreBase
import TerritoryShard
import Transport
import Wire

/// Collects the warnings about everything that ends soon or has ended, as the centre knows it.
package struct CentreExpiries {
    let store: CentreStore
    let law: LawInForce
    let peers: Peers
    let renewal: CertificateRenewal
    let nodeReports: KnownReports
    let collections: CollectionDelivery

    package init(
        store: CentreStore, law: LawInForce, peers: Peers, renewal: CertificateRenewal, nodeReports: KnownReports,
        collections: CollectionDelivery
    ) {
        self.store = store
        self.law = law
        self.peers = peers
        self.renewal = renewal
        self.nodeReports = nodeReports
        self.collections = collections
    }

    package var warnings: [ExpiryWarning] {
        let (own, today) = (renewal.warnings.map { ExpiryWarning(kind: .node, sentence: $0) }, SystemClock.today)
        return own + Self.read(.node, certificatesOfOthers).filter { !own.contains($0) }
            + ExpiryWarning.all(in: law.current, on: today) + Self.read(.collection, collections.warnings)
            + Self.read(.card) { () throws(NodeError) in try endingCards(on: today) }
    }

    /// Turns a failure into a warning, because an empty list would say that nothing ends.
    static func read(_ kind: ExpiryWarning.Kind, _ list: () throws(NodeError) -> [ExpiryWarning]) -> [ExpiryWarning] {
        do {
            return try list()
        } catch {
            return [ExpiryWarning(kind: kind, sentence: "Some last days cannot be checked. \(error.description)")]
        }
    }

    /// Warnings about cards that are valid until a day. Later, the centre refuses what they allow.
    func endingCards(on today: Day) throws(NodeError) -> [ExpiryWarning] {
        let days = today.adding(days: -ExpiryWarning.days)...today.adding(days: ExpiryWarning.days)
        let cards = try NodeError.translated(store.proceedings.ending(in: days, by: law.catalogue.edition(on: today)))
        return cards.map { card in
            let number = ConfirmedNumber(card.number).text
            return ExpiryWarning(
                kind: .card,
                sentence: """
                    The last day of the card \(number) (\(card.kind)) of \(card.sender) is \(card.last.text): hand in \
                    the next one, or end this one with a step (`esep desk show \(number)`).
                    """)
        }
    }

    /// Warnings about the certificates of other nodes, by their last reports. Without a line, none is renewed.
    private func certificatesOfOthers() throws(NodeError) -> [ExpiryWarning] {
        let reports = try NodeError.translated(store.seats()).filter(\.isInUse).compactMap { seat in
            nodeReports.report(of: seat.name, in: seat.territory).map { (seat.name, $0) }
        }
        let sentences: [String] = reports.compactMap { node, report in
            guard let end = NodeReportAnswer.milliseconds(report.certificateEnd) else { return nil }
            let life = CertificateLife(signed: 0, end: UInt64(max(0, end)) / 1_000)
            return CertificateWarning(of: node, life, at: SystemClock.wallSeconds)?.sentence
        }
        return sentences.map { ExpiryWarning(kind: .node, sentence: $0) } + webCertificates(territories: reports)
    }

    /// Warnings about the certificates that operators gave for the network APIs of other nodes. Nodes report only the
    /// ends that are near.
    private func webCertificates(territories reports: [(String, NodeReportAnswer)]) -> [ExpiryWarning] {
        let members = peers.connected().compactMap { peers.lastState(of: $0) }.map { ($0.name, $0.webEndMilliseconds) }
        let territories = reports.map { node, report in
            (node, UInt64(max(0, NodeReportAnswer.milliseconds(report.webCertificateEnd) ?? 0)))
        }
        return (members + territories).filter { $0.1 > 0 }.map { node, end in
            ExpiryWarning(
                kind: .web,
                sentence: """
                    A certificate that the network API of \(node) needs is valid until \(Day(milliseconds: end).text): \
                    `esep node status` names its file there.
                    """)
        }
    }
}
