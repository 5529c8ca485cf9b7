import Contract
package import Law
import Records
import Storage
import StoreBase
import Vault

/// Names of officers' secrets in a keyring. An id is drawn at random and never used again.
package enum OfficerSecretName {
    static let credentialMark = Keyring.credentialPrefix
    static let requestMark = "request "
    static let loginMark = "login "
    package static let idLength = 16

    package static func credential(_ id: [UInt8]) -> String { credentialMark + Hex.encode(id) }
    /// Name under which a list of credentials has the login that belongs to one of them. No keyring stores it.
    static func login(_ id: [UInt8]) -> String { loginMark + Hex.encode(id) }
    package static func request(_ id: [UInt8]) -> String { requestMark + Hex.encode(id) }
}

extension Officer {
    /// True if a keyring must hold the officer's password. A disabled officer needs a new one to return.
    var hasUsableCredential: Bool { !isDisabled && !credential.isEmpty }
}

extension NationLaw {
    /// Operations whose requests outlive their approval, so that a repeated approval can report whether the change is
    /// in effect. Requests about persons or officers are deleted at once.
    private static let keptAfterApproval = Set(
        [Operation.changeMembers, .changeBody, .changeConfig, .registerSender, .connectResource].map(\.id))

    /// Names of the secrets that the decisions in force need: passwords of officers who may still sign in, and requests
    /// that can still be approved.
    package func secretNames(on day: Day) -> Set<String> {
        let credentials = officers.list.filter(\.hasUsableCredential).map {
            OfficerSecretName.credential($0.credential)
        }
        let recent = (1..<approvals.next).suffix(100).compactMap { approvals.approvals[$0] }.filter {
            if case .given = $0.state { Self.keptAfterApproval.contains($0.operation) } else { false }
        }
        let requests = (approvals.undecided + recent).filter { day <= $0.until }
            .map { OfficerSecretName.request($0.request) }
        return Set(credentials + requests)
    }
}
