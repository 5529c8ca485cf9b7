import Contract
@testable import NodeBase
import Synchronization

/// Officers in memory: one of each role, with the role as login, and a program of the sender `S-1`.
///
/// Their territory is KZ-75. The login of the requester ends soon, and wrong codes came with the auditor's password.
/// The session of an officer is `session-LOGIN`, the token of the program is `program`. The centre accepts the pass
/// `proof`.
final class FakeOfficers: OfficerService {
    let areRequired: Bool
    let isInSetup: Bool
    let letsSystemAccountRegister = false
    let exist: Bool
    let haveCertificates: Bool
    private let ended = Mutex<Set<String>>([])
    private let shown = Mutex(0)

    init(areRequired: Bool = false, exist: Bool = true, haveCertificates: Bool = true, isInSetup: Bool? = nil) {
        self.isInSetup = isInSetup ?? !areRequired
        self.areRequired = areRequired
        self.exist = exist
        self.haveCertificates = haveCertificates
    }

    /// Number of requests over connections on which the client has shown a certificate.
    var certificatesShown: Int { shown.withLock { $0 } }

    static func officer(_ role: OfficerRole) -> KnownOfficer {
        KnownOfficer(login: role.rawValue, role: role, territory: "KZ-75")
    }

    static func session(_ role: OfficerRole) -> String { "session-\(role.rawValue)" }

    func signIn(_ request: SignInRequest, from address: String) async throws(NodeError) -> SessionAnswer {
        guard let role = OfficerRole(rawValue: request.login), request.password == "right" else { throw Self.unknown }
        ended.withLock { _ = $0.remove(Self.session(role)) }
        var answer = SessionAnswer(
            session: Self.session(role), login: request.login, name: address, role: request.login, territory: "",
            idleSeconds: 1800, expires: "2026-03-03T12:00:00Z")
        if role == .requester { answer.lastDay = "2026-03-09" }
        if role == .auditor { answer.wrongCodes = 5 }
        return answer
    }

    func signOut(_ session: String) async { ended.withLock { _ = $0.insert(session) } }

    func officer(bearing value: String) async throws(NodeError) -> KnownOfficer {
        if value == "program" {
            var officer = Self.officer(.registrar)
            officer.sender = "S-1"
            officer.lastDay = "2026-03-03"
            return officer
        }
        guard let role = OfficerRole.allCases.first(where: { Self.session($0) == value }),
            !ended.withLock({ $0.contains(value) })
        else { throw Self.unknown }
        var officer = Self.officer(role)
        if role != .registrar { officer.pass = "proof" }
        return officer
    }

    func officer(withCertificateKey key: [UInt8]) -> KnownOfficer? {
        shown.withLock { $0 += 1 }
        return nil
    }

    func officer(
        _ login: String, forwardedBy territory: String?, pass: String?
    ) async throws(NodeError) -> KnownOfficer {
        guard let role = OfficerRole(rawValue: login) else { throw Self.unknown }
        var officer = Self.officer(role)
        guard territory == nil || territory == officer.territory else { throw Self.unknown }
        officer.pass = pass == "proof" ? pass : nil
        return officer
    }

    func requireToken(of login: String, for sender: String) async throws(NodeError) {
        guard login == OfficerRole.registrar.rawValue, sender == "S-1" else { throw Self.unknown }
    }

    private static let unknown = NodeError(
        .notSignedIn, "These credentials are not accepted.", remedy: "Sign in again.")
}
