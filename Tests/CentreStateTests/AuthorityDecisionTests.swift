import CentreState
import Law
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Vault
import Wire

struct AuthorityDecisionTests {
    @Test func onlyTheNewAuthoritySignsDecisionsAfterItsReplacement() throws {
        let fixture = try CentreFixture()
        let next = try SenderPrivateKey(pem: SampleKeys.rsaPrivateKey)
        func replaced(_ number: UInt32) -> Decision {
            let change = AuthorityChange(number: number, key: next.publicKey.subjectPublicKeyInfo, refused: [])
            return TestAuthority.decided(.authorityReplaced(change))
        }
        func outcome(of decision: Decision) throws -> OwnOutcome { try fixture.own(.control(.decision(decision))) }

        guard case .refused("outdated", _) = try outcome(of: replaced(2)), case .recorded = try outcome(of: replaced(1))
        else {
            Issue.record("replacements have no gap")
            return
        }
        var later = TestAuthority.decided(TestAuthority.registered("A"))
        guard case .refused("decision-signature", let reason) = try outcome(of: later) else {
            Issue.record("the earlier authority still signs")
            return
        }
        #expect(reason.contains("try again in a minute"), "the leader may not have the new key yet")
        later.signature = next.signature(over: DecisionCodec.signed(later, cluster: CentreFixture.cluster))
        guard case .recorded = try outcome(of: later) else {
            Issue.record("the new authority cannot sign")
            return
        }
        // A start applies the decisions of both authorities again.
        try fixture.reopen()
        let law = fixture.store.lawInForce.current
        #expect(law.senders.list.map(\.code) == ["A"] && law.authority.next == 2)
    }
}
