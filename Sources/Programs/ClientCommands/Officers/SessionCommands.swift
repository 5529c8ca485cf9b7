package import ArgumentParser
import Client
import Contract
import Foundation
import Terminal

package struct SignInCommand: Command {
    package static let configuration = CommandConfiguration(
        commandName: "sign-in", abstract: "Sign in to a node as an officer.",
        discussion: """
            The command asks for your password and for the TOTP code of your authenticator. Press Enter if your role \
            needs no code. Later commands with the same --data or --address then run in your name, until you sign out, \
            for 12 hours at most. The session also expires after 30 minutes without a command.

              esep sign-in a.serikova --data kz-75

            With --password -, the password is the first line of standard input, and the code is the second.

            API clients do not sign in. They use a token (esep officer token).
            """)

    @Argument(help: "Your login.") var login: String
    @OptionGroup var own: OwnPassword
    @OptionGroup var connection: Connection

    package init() {}

    package func execute() async throws {
        if let address = connection.address { try connection.requirePrivacy(of: address) }
        let (password, code) = try own.given()
        let request = SignInRequest(login: login, password: password, code: code)
        // An earlier session is not sent: if it has ended, the node would refuse the request.
        let answer: SessionAnswer = try await connection.withClient(bearing: nil) { try await $0.ask(.signIn, request) }
        try Credential.sessions.keep(
            .init(node: connection.node ?? "", login: answer.login, role: answer.role, session: answer.session))
        Console.say(Self.text(answer))
        guard try connection.mayUse(.decideApproval), let number = try? await waitingRequests(), number > 0 else {
            return
        }
        Console.say("Requests that wait for a second officer: \(number). See esep approve list \(connection.words)")
    }

    private func waitingRequests() async throws -> Int {
        let approvals: [ApprovalAnswer] = try await connection.withClient { try await $0.list(.listApprovals) }
        return approvals.count { $0.state == "waiting" }
    }

    static func text(_ session: SessionAnswer) -> String {
        let place = session.territory.isEmpty ? "the centre" : session.territory
        var text = """
            \(session.name) is signed in: \(session.role) of \(place).
            The session ends at \(LocalTime.text(session.expires)) (UTC+5), or after \
            \(DisplayText.age(session.idleSeconds)) without a command.
            """
        if let day = session.lastDay {
            text += "\nThe last day of this login is \(day). If you need it for longer, ask an operator."
        }
        guard session.wrongCodes > 0 else { return text }
        return text + """

            Wrong one-time codes with your password in the last day: \(session.wrongCodes). If they were not yours, \
            run `esep officer password` now, and tell an operator.
            """
    }
}

/// Password and one-time code of the officer who runs the command.
struct OwnPassword: ParsableArguments {
    @Option(help: "Give - to read the password and TOTP code from standard input. Default: prompt on the terminal.")
    var password: String?

    mutating func validate() throws {
        guard password == nil || password == "-" else {
            throw ValidationError("Other users can read a command line. Give --password - and the password on stdin.")
        }
    }

    func given() throws -> (password: String, code: String?) {
        guard password != nil else { return try Self.ask() }
        let given = try Self.read([StandardInput.next(), StandardInput.next()])
        try StandardInput.requireEnd()
        return given
    }

    private static func ask() throws -> (password: String, code: String?) {
        guard Console.isTerminal(0) else {
            throw Failure(
                "There is no terminal to ask for the password.",
                remedy: "Add --password -, and give the password on standard input.", exit: 64)
        }
        let lines = [SecretPrompt.ask("Password"), SecretPrompt.ask("One-time code, or Enter if you have none")]
        return try read(lines)
    }

    private static func read(_ lines: [String?]) throws -> (password: String, code: String?) {
        var rest = lines[...]
        return try read { rest.popFirst() ?? nil }
    }

    /// Returns the password and the code from two lines. The second line can be empty or missing.
    static func read(_ next: () -> String?) throws -> (password: String, code: String?) {
        let password = next()?.trimmingCharacters(in: .whitespaces) ?? ""
        guard !password.isEmpty else {
            throw Failure("The password is empty. Nothing was done.", remedy: "Give your password.", exit: 64)
        }
        // Authenticators show the code in two groups.
        let code = next()?.filter { !$0.isWhitespace } ?? ""
        return (password, code.isEmpty ? nil : code)
    }
}

package struct SignOutCommand: Command {
    package static let configuration = CommandConfiguration(
        commandName: "sign-out", abstract: "End your session at a node.",
        discussion: "esep sign-out --data kz-75")

    @OptionGroup var connection: Connection

    package init() {}

    package func execute() async throws {
        let file = Credential.sessions
        guard let entry = try connection.node.flatMap({ try file.entry(for: $0) }) else {
            return Console.say("You are not signed in at this node.")
        }
        // Forgotten first: if the node cannot be reached, this machine still has no session.
        try file.forget(entry)
        do {
            _ = try await connection.withClient(bearing: .session(entry)) { try await $0.bytes(.signOut) }
        } catch let problem as ProblemAnswer where problem.code == ProblemAnswer.notSignedIn {
            // The session had ended before.
        }
        Console.say("\(entry.login) is signed out.")
    }
}
