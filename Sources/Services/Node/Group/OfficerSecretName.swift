import Consensus
import Contract
import Law
import Records
import Roles
import TerritoryShard
import Vault
import Wire

/// Names of officers' secrets in a keyring. An id is drawn at random and never used again.
enum OfficerSecretName {
    static let credentialMark = "officer "
    static let requestMark = "request "
    static let loginMark = "login "
    static let idLength = 16

    static func credential(_ id: [UInt8]) -> String { credentialMark + Hex.encode(id) }
    /// Name under which a list of credentials has the login that belongs to one of them. No keyring stores it.
    static func login(_ id: [UInt8]) -> String { loginMark + Hex.encode(id) }
    static func request(_ id: [UInt8]) -> String { requestMark + Hex.encode(id) }
}

extension Officer {
    /// True if a keyring must hold the officer's password. A disabled officer needs a new one to return.
    var hasUsableCredential: Bool { !isDisabled && !credential.isEmpty }
}

extension NationLaw {
    /// Names of the secrets that the decisions in force need: passwords of officers who may still sign in, and requests
    /// that can still be approved.
    func secretNames(on day: Day) -> Set<String> {
        let credentials = officers.list.filter(\.hasUsableCredential).map {
            OfficerSecretName.credential($0.credential)
        }
        let requests = approvals.list.filter { $0.state == .waiting && day <= $0.until }
            .map { OfficerSecretName.request($0.request) }
        return Set(credentials + requests)
    }
}
