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
              esep sign-in d.akhmetov --address https://c1,https://c2 --authority ca.pem

            With --address, the addresses and the CA are remembered. Later commands need neither, unless you also sign \
            in elsewhere.

            With --password -, the password is the first line of standard input, and the code is the second.

            API clients do not sign in. They use a token (esep officer token).
            """)

    @Argument(help: "Your login.") var login: String
    @OptionGroup var own: OwnPassword
    @OptionGroup var connection: Connection

    package init() {}

    package func execute() async throws {
        var target = connection
        target.startsNewSession = true
        let remote = target.data == nil ? try target.remote() : nil
        try remote?.addresses.forEach(target.requirePrivacy)
        let node = remote?.addresses.joined(separator: ",") ?? absolute(target.data ?? "")
        if remote?.isRemembered == true { Console.complain("Signing in at \(node).") }
        let (password, code) = try own.given()
        let request = SignInRequest(login: login, password: password, code: code)
        // An earlier session is not sent: if it has ended, the node would refuse the request.
        let (answer, cluster): (SessionAnswer, String?) = try await target.withClient(bearing: nil) {
            (try await $0.ask(.signIn, request), $0.cluster)
        }
        var entry = SessionFile.Entry(node: node, login: answer.login, role: answer.role, session: answer.session)
        (entry.cluster, entry.isDefault) = (cluster, cluster != nil)
        entry.authority = remote?.authority.map(absolute)
        if let own = remote?.certificate {
            (entry.clientCert, entry.clientKey) = (absolute(own.chain), absolute(own.key))
        }
        try Credential.sessions.keep(entry)
        Console.say(Self.text(answer))
        if entry.isDefault, try Credential.sessions.all().count == 1 {
            Console.say("The addresses and the CA are remembered until you sign out.")
        }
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
        // With several sessions, this asks the user to name one.
        if connection.data == nil, try !Credential.sessions.all().isEmpty { _ = try connection.remote() }
        guard let entry = try connection.session() else { return Console.say("You are not signed in at this node.") }
        var target = connection
        if target.data == nil { target.authority = try target.remote().authority }
        let nodes = try target.eachNode()
        // Forgotten first: if the node cannot be reached, this machine still has no session.
        try Credential.sessions.forget(entry)
        var failures: [Failure] = []
        // A member that is cut off from the others would not learn of the sign-out.
        for (_, node) in nodes {
            do {
                _ = try await node.withClient(bearing: .session(entry)) { try await $0.bytes(.signOut) }
            } catch let problem as ProblemAnswer where problem.code == ProblemAnswer.notSignedIn {
                // The session had ended before.
            } catch let failure as Failure {
                failures.append(failure)
            }
        }
        for failure in failures { Console.complain(failure.sentence) }
        guard failures.count < nodes.count else {
            throw Failure("The session is deleted on this machine, but stays valid at the node until it expires.")
        }
        Console.say("\(entry.login) is signed out.")
    }
}
