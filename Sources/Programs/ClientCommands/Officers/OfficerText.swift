import Contract
import Foundation
import Law
import Terminal

/// Texts about officers.
enum OfficerText {
    static func table(_ officers: [OfficerAnswer], on day: Day) -> String {
        guard !officers.isEmpty else { return "There are no officers. Add one with `esep officer add`." }
        var table = Table(
            .text("login"), .text("name"), .text("post"), .text("office"), .text("role"), .text("territory"),
            .text("state"), .text("signs in with"), .text("replaces"), .text("order"))
        for officer in officers {
            table.add(
                officer.login, officer.name, officer.post, officer.body, officer.role, officer.territory,
                state(officer, on: day), credentials(officer), officer.deputyFor, officer.act.number)
        }
        return table.text
    }

    private static func state(_ officer: OfficerAnswer, on day: Day) -> String {
        if officer.isSuspended { return officer.isDisabled ? "disabled, suspended here" : "suspended here" }
        if officer.isDisabled { return "disabled" }
        // Days in ISO 8601 have the order of their texts.
        if day.text < officer.from { return "from \(officer.from)" }
        if officer.to.isEmpty { return "active" }
        return officer.to < day.text ? "ended \(officer.to)" : "active until \(officer.to)"
    }

    private static func credentials(_ officer: OfficerAnswer) -> String {
        let tokens = officer.tokens.map { "token for \($0.sender.isEmpty ? "feeds" : $0.sender) until \($0.to)" }
        return ((officer.hasPassword ? ["password"] : []) + (officer.hasCertificate ? ["certificate"] : []) + tokens)
            .joined(separator: ", ")
    }

    static func say(_ answer: OfficerSecretsAnswer) {
        Console.say(text(answer))
        QRCode.show(answer)
    }

    /// Returns what has changed, and each new secret on its own line with its use below.
    static func text(_ answer: OfficerSecretsAnswer) -> String {
        let officer = answer.officer
        let place = officer.territory.isEmpty ? "the centre" : officer.territory
        let state = officer.isDisabled ? "disabled" : "\(officer.role) of \(place)"
        var parts = ["\(officer.login) (\(officer.name)): \(state)."]
        let hasSecrets = answer.password != nil || answer.oneTimeSecret != nil || answer.token != nil
        if hasSecrets { parts.append("No node shows these lines again:") }
        if let password = answer.password {
            let use = "For `esep sign-in \(officer.login)`. Give it only to this officer."
            let other = otherHalf(answer, "The officer types both, one after the other.")
            parts.append("password: \(password)\n  \(use)\(other)")
        }
        if let address = answer.oneTimeSecret {
            parts.append("one-time codes: \(address)\n  Opens an authenticator on the officer's phone.")
            if let key = typedKey(of: address) {
                parts.append(
                    "key to type: \(key)\n  For an authenticator that cannot open the address. Choose time-based.")
            }
        }
        if let token = answer.token {
            let other = otherHalf(answer, "The file has both in one line: the first one, then this one, and no space.")
            parts.append(
                """
                token: \(token)
                  Store it in a file that only the program can read, and give the file as --token-file. Over HTTP, the \
                header is `Authorization: Bearer TOKEN`.\(other)
                """)
        }
        return parts.joined(separator: "\n\n")
    }

    /// Returns who has the first half of a password or token; empty if the answer has all of it.
    private static func otherHalf(_ answer: OfficerSecretsAnswer, _ use: String) -> String {
        answer.firstHalfWith.map { "\n  This is the second half. \($0) has the first one. \(use)" } ?? ""
    }

    /// Returns the secret in an `otpauth:` address in groups of four letters; nil if the address has none.
    static func typedKey(of address: String) -> String? {
        guard let secret = URLComponents(string: address)?.queryItems?.first(where: { $0.name == "secret" })?.value
        else { return nil }
        let letters = Array(secret)
        return stride(from: 0, to: letters.count, by: 4)
            .map { String(letters[$0..<min($0 + 4, letters.count)]) }.joined(separator: " ")
    }
}
