package import Admin
package import CentreState
import Contract
import Law
package import NodeBase
import Records
package import Replication
import Roles
package import TerritoryShard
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
        let known = renewal.warnings
        let nodes = known + reportedCertificates.filter { !known.contains($0) }
        return nodes.map { ExpiryWarning(kind: .node, sentence: $0) } + webCertificatesOfOthers
            + ExpiryWarning.all(in: law.current, on: SystemClock.today) + collections.warnings
            + endingCards(on: SystemClock.today)
    }

    /// Warnings about cards that are valid until a day. Later, the centre refuses what they allow.
    func endingCards(on today: Day) -> [ExpiryWarning] {
        let days = today.adding(days: -ExpiryWarning.days)...today.adding(days: ExpiryWarning.days)
        guard let cards = try? store.proceedings.ending(in: days, by: law.current.catalogue.edition(on: today)) else {
            let sentence = "The cards with a last day cannot be read: stop the node, and run `esep node verify`."
            return [ExpiryWarning(kind: .card, sentence: sentence)]
        }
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

    /// Warnings about the certificates of territories by their last reports. Without a line, no certificate is renewed.
    private var reportedCertificates: [String] {
        territoryReports.compactMap { node, report in
            guard let end = NodeReportAnswer.milliseconds(report.certificateEnd) else { return nil }
            let life = CertificateLife(signed: 0, end: UInt64(max(0, end)) / 1_000)
            return CertificateWarning(of: node, life, at: SystemClock.wallSeconds)?.sentence
        }
    }

    /// Warnings about the certificates that operators gave for the network APIs of other nodes. Nodes report only the
    /// ends that are near.
    private var webCertificatesOfOthers: [ExpiryWarning] {
        let members = peers.connected().compactMap { peers.lastState(of: $0) }.map { ($0.name, $0.webEndMilliseconds) }
        let territories = territoryReports.map { node, report in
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

    /// Last reports of the territories' nodes, by name.
    private var territoryReports: [(node: String, report: NodeReportAnswer)] {
        let seats = (try? store.seats()) ?? []
        return seats.filter(\.isInUse).compactMap { seat in
            nodeReports.report(of: seat.name, in: seat.territory).map { (seat.name, $0) }
        }
    }
}
