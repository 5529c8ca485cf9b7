import Foundation
import NIOConcurrencyHelpers
import NIOCore
import NIOSSL
import SwiftASN1
import Vault
@_spi(DisableValidityCheck) import X509

/// Checks the certificates of a peer. Replaces the checks of NIOSSL, which cover neither role nor cluster.
///
/// 1. The chain ends in a trusted authority, in one that followed it (`AuthorityRotation`), or in the authority with
///    the pinned digest (RFC 5280: version, basic and name constraints).
/// 2. The authority has signed the node's certificate itself. There is no intermediate authority.
/// 3. The certificate has exactly one alternative name: a URI that names a node of this cluster.
/// 4. The node's certificate is valid now. The end of the authority's certificate does not count: nodes trust its key,
///    and no line could bring them another certificate once they refused each other.
struct PeerVerifier: Sendable {
    let cluster: [UInt8]
    let trust: Trust
    /// True if a peer with an expired certificate is accepted, but without a name.
    var takesLapsed = false
    /// True at the dialing end. Only a caller can have missed the replacement of the authority, and strangers must not
    /// make a listener check many signatures.
    var isCaller = false
    /// Earlier authorities (DER). A peer with a certificate of one of them is accepted without a name, too.
    var earlier: [[UInt8]] = []
    /// True between partners. Both ends then follow the authority's replacements, and no certificate lapses.
    var admitsByKey = false

    func verify(_ chain: [NIOSSLCertificate]) async throws(TransportError) -> VerifiedPeer {
        var presented: [Certificate] = []
        var ders: [[UInt8]] = []
        guard 1...Identity.longestChain ~= chain.count else { throw .badCertificate("\(chain.count) certificates") }
        for certificate in chain {
            let der = try CertificateBytes.rethrowing { try certificate.toDERBytes() }
            ders.append(der)
            presented.append(try CertificateBytes.parse(der))
        }
        let authorities: [[UInt8]]
        switch trust {
        case .authorities(let known):
            authorities =
                try isCaller || admitsByKey ? AuthorityRotation.authorities(after: known, among: ders[1...]) : known
        case .pinned(let fingerprint):
            guard let pinned = ders.dropFirst().first(where: { Digest.of($0) == fingerprint }) else {
                throw .badCertificate("the peer does not send the authority that the token names")
            }
            authorities = [pinned]
        }
        let refusal = try await refusal(of: presented[0], authorities)
        var isEarlier = false
        if refusal != nil, !earlier.isEmpty {
            isEarlier = try await self.refusal(of: presented[0], earlier) == nil
        }
        if let refusal, !isEarlier { throw .badCertificate(refusal) }
        let certificate = try PeerCertificate(
            der: ders[0], cluster: cluster, authorities: isEarlier ? earlier : authorities)
        if admitsByKey { return VerifiedPeer(certificate: certificate, isLapsed: false) }
        let isLapsed =
            isEarlier || !certificate.life.isValid(at: UInt64(max(0, Date().timeIntervalSince1970)))
        guard takesLapsed || !isLapsed else { throw .badCertificate("it has expired, or is not valid yet") }
        return VerifiedPeer(certificate: certificate, isLapsed: isLapsed)
    }

    /// Returns the reason for refusing the certificate whatever the time is, or nil if there is none.
    private func refusal(of leaf: Certificate, _ authorities: [[UInt8]]) async throws(TransportError) -> String? {
        var roots: [Certificate] = []
        for authority in authorities { roots.append(try CertificateBytes.parse(authority)) }
        var verifier = Verifier(rootCertificates: CertificateStore(roots)) {
            RFC5280Policy.withValidityCheckDisabled()
            NodePolicy(cluster: cluster)
        }
        let outcome = await verifier.validate(leaf: leaf, intermediates: CertificateStore())
        guard case .couldNotValidate(let failures) = outcome else { return nil }
        let reason = failures.map { "\($0.policyFailureReason)" }.joined(separator: "; ")
        return reason.isEmpty ? TransportError.otherAuthority : reason
    }

    static func name(in certificate: Certificate) -> PeerName? {
        guard let names = try? certificate.extensions.subjectAlternativeNames, names.count == 1,
            case .uniformResourceIdentifier(let uri)? = names.first
        else { return nil }
        return PeerName(uri: uri)
    }
}

extension TransportError {
    /// Reason in `badCertificate` if no trusted authority has signed the certificate.
    package static let otherAuthority = "another authority signed the certificate"
}

/// A peer whose certificate was checked.
struct VerifiedPeer: Sendable {
    let certificate: PeerCertificate
    /// True if the certificate has expired, is not valid yet, or comes from an earlier authority. The peer counts as a
    /// stranger that may receive a new certificate.
    let isLapsed: Bool

    /// Name of the peer; nil for a stranger.
    var name: PeerName? { isLapsed ? nil : certificate.name }
}

/// Checks rules 2 and 3 of `PeerVerifier`.
private struct NodePolicy: VerifierPolicy {
    let verifyingCriticalExtensions: [ASN1ObjectIdentifier] = []
    let cluster: [UInt8]

    func chainMeetsPolicyRequirements(chain: UnverifiedCertificateChain) -> PolicyEvaluationResult {
        guard chain.count == 2 else {
            return .failsToMeetPolicy(reason: "the authority did not sign the certificate itself")
        }
        guard let name = PeerVerifier.name(in: chain.leaf) else {
            return .failsToMeetPolicy(reason: "the certificate names no node")
        }
        guard name.cluster == cluster else {
            return .failsToMeetPolicy(reason: "the certificate belongs to another cluster")
        }
        return .meetsPolicy
    }
}

/// The result of verifying one peer. The verification callback writes it. The session reads it after the handshake.
///
/// It stays empty if the callback did not run: the peer sent no certificate, or resumed a session. The peer then counts
/// as a stranger, because only the check can give it a name.
final class PeerBox: Sendable {
    private let found = NIOLockedValueBox<Result<VerifiedPeer, TransportError>?>(nil)

    var result: Result<VerifiedPeer, TransportError>? {
        get { found.withLockedValue { $0 } }
        set { found.withLockedValue { $0 = newValue } }
    }

    func callback(_ verifier: PeerVerifier) -> NIOSSLCustomVerificationCallback {
        { chain, promise in
            promise.completeWithTask {
                do throws(TransportError) {
                    self.result = .success(try await verifier.verify(chain))
                    return .certificateVerified
                } catch {
                    self.result = .failure(error)
                    return .failed
                }
            }
        }
    }
}
