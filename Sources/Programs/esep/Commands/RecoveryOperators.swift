import ClientCommands
import Contract
import Foundation
import Law
import NodeBase
import Terminal

/// Sign-in of the operators who agree to a recovery. The centre does not run then, so `esep sign-in` cannot be used.
enum RecoveryOperators {
    /// Asks one operator on the terminal, or reads three lines from standard input: login, password and one-time code.
    static func signIn(_ operators: [String]) throws(NodeError) -> SignInRequest {
        let isTerminal = Console.isTerminal(STDIN_FILENO)
        if isTerminal {
            // On stderr, because stdout can be a file for the JSON.
            let question = "An operator must agree to the recovery: \(operators.joined(separator: ", ")).\nLogin: "
            Console.write(Array(question.utf8), to: STDERR_FILENO)
        }
        let piped = isTerminal ? [] : try pipedLines(isOnlyOperator: operators.count == 1)
        guard let login = isTerminal ? readLine() : piped[0],
            let password = isTerminal ? SecretPrompt.ask("Password") : piped[1],
            let code = isTerminal ? SecretPrompt.ask("One-time code") : piped[2]
        else {
            throw NodeError(
                .notSignedIn,
                "An operator who must agree to the recovery did not sign in. Nothing was changed.",
                remedy: """
                    Repeat the command on a terminal. On standard input, give three lines for each operator: login, \
                    password and one-time code. These can sign in here: \(operators.joined(separator: ", ")).
                    """)
        }
        return SignInRequest(
            login: login.trimmingCharacters(in: .whitespaces), password: password,
            code: code.filter { !$0.isWhitespace })
    }

    /// Returns the three lines of the next operator. Two operators agree at most, and nothing may follow the last.
    private static func pipedLines(isOnlyOperator: Bool) throws(NodeError) -> [String?] {
        do {
            let lines = try (0..<3).map { _ in try StandardInput.next() }
            if isOnlyOperator || StandardInput.linesTaken > 3 { try StandardInput.requireEnd() }
            return lines
        } catch {
            throw NodeError(.invalid, Sentence((error as? FileProblem)?.message.en ?? "\(error)"))
        }
    }
}
