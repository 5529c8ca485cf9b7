import Records
import TestSupport
import Testing
import Vault

@testable import Law
@testable import NodeBase

struct SenderSigningTests {
    private static let day = Day(year: 2027, month: 3, day: 1)

    /// Returns the register after the sender was registered with the sample certificate.
    private static func register(_ code: String, certificateID id: String) -> SenderRegister {
        let certificate = SenderCertificate(
            id: id, key: SampleKeys.rsa, bytes: [], from: day.adding(days: -10), to: day.adding(days: 10))
        let act = Decision.Act(number: "1", date: day, basis: "test", officer: "test")
        var register = SenderRegister()
        register.apply(
            Decision(
                act: act,
                matter: .senderRegistered(SenderRegistration(code: code, name: "", certificate: certificate))))
        return register
    }

    @Test func aNodeAcceptsADocumentThatAnRSAKeySigned() throws {
        let signing = try SenderSigning(
            keyPEM: SampleKeys.rsaPrivateKey, certificatePEM: SampleKeys.rsaCertificate)
        let signed = try signing.sign(Array(#"{"doc_id":"1"}"#.utf8))
        let covered = Array(#"{"cert_id":"\#(signing.certificateID)","doc_id":"1"}"#.utf8)
        let signature = Base64.encode(try SenderPrivateKey(pem: SampleKeys.rsaPrivateKey).signature(over: covered))
        #expect(String(decoding: signed, as: UTF8.self).hasSuffix(#","signature":"\#(signature)"}"#))
        let checking = SenderChecking(
            senders: Self.register("POLICE-75", certificateID: signing.certificateID), own: "KZ-75")
        var document = CheckContext.Signed(
            sender: "POLICE-75", certificate: signing.certificateID, signature: signature, canonical: covered,
            day: Self.day, received: Self.day)
        #expect(checking.verdict(document) == .good)
        let last = Self.day.adding(days: 10)
        document.received = last.adding(days: 1)
        #expect(checking.verdict(document) == .certificateEnded(last, isRefused: false))
        document.day = document.received
        #expect(checking.verdict(document) == .certificateEnded(last, isRefused: true), "the refusal names the day")
        (document.day, document.received) = (Self.day, Self.day)
        document.canonical.append(0)
        #expect(checking.verdict(document) == .wrong)
    }

    @Test func theSenderIsWarnedBeforeTheCertificateEnds() throws {
        let signing = try SenderSigning(
            keyPEM: SampleKeys.rsaPrivateKey, certificatePEM: SampleKeys.rsaCertificate)
        #expect(signing.warning(on: signing.lastDay.adding(days: -31)) == nil)
        let warning = signing.warning(on: signing.lastDay.adding(days: -30))
        #expect(warning?.contains(signing.lastDay.text) == true)
    }

    @Test func aKeyOfAnotherCertificateCannotSign() {
        #expect(throws: NodeError.self) {
            try SenderSigning(keyPEM: SampleKeys.rsaPrivateKey, certificatePEM: SampleKeys.p384Certificate)
        }
    }
}
