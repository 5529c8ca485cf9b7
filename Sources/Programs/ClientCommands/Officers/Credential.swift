import Client
import Contract
import Foundation
import Terminal

/// Proof of who sends a request.
enum Credential: Hashable {
    /// Session of an officer, from `esep sign-in`.
    case session(SessionFile.Entry)
    /// Token of an agency's program. `source` names the file or the variable that contains it.
    case token(String, source: String)

    var value: String {
        switch self {
        case .session(let entry): entry.session
        case .token(let token, _): token
        }
    }

    /// Variable with a token, for programs.
    static let variable = "ESEP_TOKEN"

    /// Environment of the program. Tests replace it.
    @TaskLocal static var environment: [String: String] = ProcessInfo.processInfo.environment

    /// Sessions of the present user.
    static var sessions: SessionFile { .ofUser(environment) }

    /// Returns the token in a text that may end with a line end.
    static func read(_ text: String, source: String) throws -> Credential {
        let token = text.trimmingCharacters(in: .whitespacesAndNewlines)
        // Other characters cannot stand in a header of HTTP.
        guard !token.isEmpty, token.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            throw Failure(
                "\(source) contains no token.", remedy: "It must contain one line: the token from `esep officer token`."
            )
        }
        return .token(token, source: source)
    }
}

extension Connection {
    /// Returns the credential for this node: from `--token-file`, from the environment, or the user's session.
    func credential() throws -> Credential? {
        if let tokenFile {
            return try .read(String(decoding: fileBytes(tokenFile), as: UTF8.self), source: tokenFile)
        }
        if let token = Credential.environment[Credential.variable], !token.isEmpty {
            return try .read(token, source: Credential.variable)
        }
        return try session().map { .session($0) }
    }

    /// Returns false if the caller's role has no right to the operation. The role of a client certificate is not
    /// known here, and counts as having every right.
    func mayUse(_ operation: Contract.Operation) throws -> Bool {
        switch try credential() {
        case .session(let entry): AccessTable.grant(of: operation, for: OfficerRole(rawValue: entry.role)) != nil
        case .token: AccessTable.grant(of: operation, for: nil) != nil
        case nil: true
        }
    }

    /// Returns the problem with the next command as its remedy, so that the user can copy the command.
    func advised(_ problem: ProblemAnswer, _ credential: Credential?) -> ProblemAnswer {
        var problem = problem
        switch (problem.code, credential) {
        case (ProblemAnswer.notSignedIn, .token(_, let source)):
            problem.remedy = "Check the token in \(source). The centre issues tokens: `esep officer token`."
        case (ProblemAnswer.notSignedIn, .session(let entry)):
            // The ended session stays in the file, so the node refuses each further command. Without it, the next
            // command would run with the rights of the system account.
            problem.remedy = """
                Sign in again: `esep sign-in \(entry.login.shellWord) \(words)`. To continue without an officer's \
                rights, sign out first: `esep sign-out \(words)`.
                """
        case (ProblemAnswer.notSignedIn, nil): problem.remedy = "Sign in first: esep sign-in LOGIN \(words)"
        case (ProblemAnswer.needsSecondOfficer, _):
            problem.remedy = Sentence(
                problem.remedy.text.replacing(/esep approve [0-9]+/) { "\($0.output) \(wordsForOthers)" })
        default: break
        }
        return problem
    }
}

extension ProblemAnswer {
    static let notSignedIn = "not-signed-in"
    static let needsSecondOfficer = "needs-second-officer"
}
