import Foundation
import Law
import Records
import StoreBase
import TerritoryShard
import Vault
import Wire

/// Decisions about personal data, signed as the centre signs them.
enum PersonalActs {
    /// Ed25519, because its signatures of equal bytes are equal. So a seed gives the same log in every process.
    private static let authority: SenderPrivateKey = {
        let prefix: [UInt8] = [
            0x30, 0x2E, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06, 0x03, 0x2B, 0x65, 0x70, 0x04, 0x22, 0x04, 0x20,
        ]
        let text = Data(prefix + Array(repeating: 5, count: 32)).base64EncodedString()
        let pem = "-----BEGIN PRIVATE KEY-----\n\(text)\n-----END PRIVATE KEY-----\n"
        guard let key = try? SenderPrivateKey(pem: pem) else { preconditionFailure("an Ed25519 key has 32 bytes") }
        return key
    }()

    /// Public key that verifies the decisions.
    static let authorities = [authority.publicKey]

    /// Returns the law before the first decision.
    static func law() -> LawInForce {
        LawInForce(NationLaw(catalogue: Papers.catalogue, cluster: CentreHost.cluster, authorities: authorities))
    }

    static func decision(_ act: PersonalAct, paper: String) -> Decision {
        var decision = Decision(
            act: Decision.Act(number: paper, date: act.day, basis: "94-V", officer: "dpo"), matter: .personal(act))
        decision.signature = authority.signature(over: DecisionCodec.signed(decision, cluster: CentreHost.cluster))
        return decision
    }

    /// Act that destroys data, in a proposal of the centre.
    struct Destruction {
        var act: PersonalAct
        /// True if the proposal has no other act. Another one can change figures, or release a hold.
        var isAlone: Bool
    }

    /// Returns the first act that destroys data in a proposal of the centre; nil if there is none.
    static func destruction(in payload: [UInt8]) -> Destruction? {
        let entries = Proposal.ownEntries(in: payload) ?? []
        for bytes in entries {
            guard case .control(.decision(let decision))? = (try? EntryCodec.decode(bytes))?.body,
                case .personal(let act) = decision.matter, act.verb == .destroy
            else { continue }
            return Destruction(act: act, isAlone: entries.count == 1)
        }
        return nil
    }
}

extension PersonalRegister {
    /// Matters whose data are destroyed, in the order of the acts.
    var destructions: [Matter] { destroyed.compactMap { matters[$0] } }
}
