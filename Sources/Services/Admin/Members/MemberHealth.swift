package import Consensus
import Contract
import NodeBase
package import Replication
import Transport

/// Report of a member for the cluster check: its outage, and the issuer of its HTTPS certificate.
package struct MemberHealth: PlainAnswer {
    package var member: String
    /// Reason why the member refuses national requests; nil if it is ready.
    package var outage: String?
    /// Distinguished name; empty if the member serves no HTTPS.
    package var issuer: String
    /// Names of the CA; empty unless the member signs its own certificate for names that the operator gave.
    package var authorityNames: [String]

    /// Request of the leader.
    package static let question = Array("member-health\n".utf8)

    /// Describes this process.
    package init(own member: String, outage: String?, authorityNames: [String]) {
        (self.member, self.outage, self.authorityNames) = (member, outage, authorityNames)
        issuer = HTTPSCertificate.shared.served.flatMap(HostCertificate.issuer(ofDER:)) ?? ""
    }

    /// Returns the reports of the members that respond within a second, the oldest member first.
    package static func collect(from members: [ReplicaID], own: Self, _ peers: Peers) async -> [Self] {
        await withTaskGroup(of: (ReplicaID, Self?).self) { group in
            for member in members where member != peers.own.replica {
                group.addTask {
                    let bytes = await peers.ask(member, question, timeout: .seconds(1))
                    return (member, bytes.flatMap { try? Self(bytes: $0) })
                }
            }
            var found = [peers.own.replica: own]
            for await (member, report) in group { found[member] = report }
            return found.sorted { $0.key < $1.key }.map(\.value)
        }
    }

    package var failure: String? { outage.map { "\(member) is not ready. \($0)" } }

    /// Names each member whose CA differs from that of the oldest member with names.
    package static func warnings(about members: [Self]) -> [String] {
        let serving = members.filter { !$0.issuer.isEmpty }
        guard let oldest = serving.first(where: { !$0.authorityNames.isEmpty }) else { return [] }
        let options = "--http-exact-names" + oldest.authorityNames.map { " --http-name " + $0 }.joined()
        return serving.filter { $0.issuer != oldest.issuer }.map { other in
            let warning: Sentence = """
                Clients that trust the CA of \(oldest.member) refuse the HTTPS certificate of \(other.member). To give \
                both that CA, restart \(other.member) with `\(options)` and the same `--http-authority`. To add \
                subdomains, start it once more without `--http-exact-names`.
                """
            return warning.text
        }
    }
}
