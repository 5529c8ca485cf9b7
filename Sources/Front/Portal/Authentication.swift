import Contract
import HTTPTypes
import HummingbirdCore
import NIOCore
import NIOSSL
import NodeBase

/// Identification of callers: sessions, agencies' tokens, client certificates and system accounts.
///
/// Only this type reads the value of a session. The value is in no `Question`, and so in no log and on no line.
struct Authentication {
    let officers: any OfficerService
    /// True if the server listens on the node's own socket.
    let isOperator: Bool

    /// Returns the officer who makes the request. Nil if the caller has not signed in.
    ///
    /// - Throws: if the request carries credentials that are not accepted. Without this error, a client would not
    ///   notice that its session has ended.
    func officer(of request: Request, _ context: PortalContext) async throws(ProblemAnswer) -> KnownOfficer? {
        // Programs and proxies from before the first officer can send this field for purposes of their own.
        if officers.exist, let field = request.headers[.authorization] {
            if let value = Self.bearer(field) {
                do throws(NodeError) { return try await officers.officer(bearing: value) } catch { throw error.problem }
            }
            guard !officers.areRequired else { throw .otherScheme }
        }
        guard !isOperator, officers.exist,
            let certificate = try? await context.channel.nioSSL_peerCertificate().get(),
            let bytes = try? certificate.toDERBytes()
        else { return nil }
        do throws(NodeError) { return try officers.officer(withCertificate: bytes) } catch { throw error.problem }
    }

    func signIn(_ body: [UInt8], from address: String) async throws(ProblemAnswer) -> Reply {
        do throws(NodeError) {
            let request: SignInRequest = try ServiceCall(.signIn, body: body, caller: Caller(officer: "")).request()
            return .json(
                try await officers.signIn(request, from: isOperator ? "socket" : address),
                status: Contract.Operation.signIn.row.status)
        } catch {
            throw error.problem
        }
    }

    /// Ends the session of the request. A request without a session, or with an ended one, is no error.
    func signOut(_ request: Request) async -> Reply {
        if let value = request.headers[.authorization].flatMap(Self.bearer) { await officers.signOut(value) }
        return .json(.members(["signed_out": .bool(true)]))
    }

    /// Returns the value in `Bearer VALUE`. The scheme has any letter case (RFC 9110).
    static func bearer(_ field: String) -> String? {
        let parts = field.split(separator: " ", omittingEmptySubsequences: true)
        guard parts.count == 2, parts[0].lowercased() == "bearer" else { return nil }
        return String(parts[1])
    }
}

extension ProblemAnswer {
    fileprivate static let otherScheme = NodeError(
        .notSignedIn, "The Authorization field does not have the form `Bearer VALUE`. Nothing was done.",
        remedy: "Get a session by POST /v1/sign-in, and send it as `Authorization: Bearer SESSION`."
    ).problem
}
