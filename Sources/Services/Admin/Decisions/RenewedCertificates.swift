import Contract
package import Logging
import NodeBase
import Records
package import StoreBase
package import Transport
import Vault

/// Decisions that a territory's node has changed to a new authority.
package struct RenewedCertificates {
    let law: LawInForce
    let authority: Authority
    let decisions: DecisionOperations
    let logger: Logger

    package init(law: LawInForce, authority: Authority, decisions: DecisionOperations, logger: Logger) {
        self.law = law
        self.authority = authority
        self.decisions = decisions
        self.logger = logger
    }

    /// Notes in the log that a territory's node uses a certificate of the present authority. Its earlier certificate is
    /// refused from then on.
    package func noteRenewal(of certificate: PeerCertificate) {
        let (name, key) = (certificate.name.name, certificate.keyDigest.hex)
        let register = law.current.authority
        // Until this node has followed the new authority, it knows peers by the earlier one.
        guard let last = register.last, (try? X509File(der: authority.certificate).key) == last.key,
            !register.hasRenewed(key)
        else { return }
        let act = ActRequest(number: "certificate", date: SystemClock.today, basis: "replacement of the authority")
        Task {
            do throws(NodeError) {
                try await decisions.decide([.certificateRenewed(node: name, key: key)], act, Caller(officer: name))
            } catch {
                logger.notice("the new certificate of \(name) will be noted at its next connection: \(error)")
            }
        }
    }
}
