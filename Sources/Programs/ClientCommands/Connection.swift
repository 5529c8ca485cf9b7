package import ArgumentParser
package import Client
import Contract
import Foundation
import Terminal

/// Options that select the node for a command.
package struct Connection: ParsableArguments {
    @Option(name: .long, help: ArgumentHelp("The node's directory, which contains its socket.", valueName: "dir"))
    package var data: String?

    @Option(name: .long, help: ArgumentHelp("The node's network address: https://host:port.", valueName: "url"))
    var address: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "PEM file of the certificate authority (CA) that signed the node's certificate.", valueName: "file"))
    var authority: String?

    @Option(
        name: .long,
        help: ArgumentHelp("Your certificate, if the node at --address requires one.", valueName: "pem"))
    var clientCert: String?

    @Option(name: .long, help: ArgumentHelp("The private key of --client-cert.", valueName: "pem"))
    var clientKey: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "File with an API token. Default: ESEP_TOKEN, or else your session (esep sign-in).",
            valueName: "file"))
    var tokenFile: String?

    package init() {}

    package mutating func validate() throws {
        guard data == nil || address == nil else { throw ValidationError("Give --data or --address, not both.") }
        if let address, !address.hasPrefix("http://"), !address.hasPrefix("https://") {
            throw ValidationError("--address is a URL: https://host:port")
        }
        guard (clientCert == nil) == (clientKey == nil) else {
            throw ValidationError("Give --client-cert and --client-key together.")
        }
    }

    /// These options as text, for a suggested command that the user can copy.
    var words: String {
        text([
            ("data", data), ("address", address), ("authority", authority), ("client-cert", clientCert),
            ("client-key", clientKey), ("token-file", tokenFile),
        ])
    }

    /// Options as text for a command of another user, who has another working directory and other credentials.
    var wordsForOthers: String {
        text([("data", data.map(absolute)), ("address", address), ("authority", authority.map(absolute))])
    }

    private func text(_ options: [(name: String, value: String?)]) -> String {
        options.compactMap { name, value in value.map { "--\(name) \($0.shellWord)" } }.joined(separator: " ")
    }

    /// Name of the node in the file of sessions; nil if no node is named.
    var node: String? {
        data.map(absolute) ?? address.map { $0.lowercased().trimmingCharacters(in: ["/"]) }
    }

    /// Connects to the node with the caller's credential, runs `body`, and closes the connection.
    package func withClient<Value>(_ body: (Client) async throws -> Value) async throws -> Value {
        let credential = try credential()
        do {
            return try await withClient(bearing: credential, body)
        } catch let problem as ProblemAnswer {
            throw advised(problem, credential)
        }
    }

    /// Connects to the node with this credential, or without one.
    func withClient<Value>(
        bearing credential: Credential?, _ body: (Client) async throws -> Value
    ) async throws -> Value {
        if let data {
            return try await Client.connected(
                to: .directory(absolute(data)), name: data, bearer: credential?.value, body)
        }
        guard let address else {
            throw Failure("No node is named.", remedy: "Give --data DIR or --address URL.", exit: 64)
        }
        if credential != nil { try requirePrivacy(of: address) }
        let certificate = clientCert.flatMap { chain in clientKey.map { ClientCertificate(chain: chain, key: $0) } }
        return try await Client.connected(
            to: .network(address, authority: authority, certificate: certificate), name: address,
            bearer: credential?.value, body)
    }

    /// Throws if others could read a password or a session on the way to the node.
    func requirePrivacy(of address: String) throws {
        guard address.lowercased().hasPrefix("http://"), let host = URL(string: address)?.host else { return }
        let name = host.lowercased().trimmingCharacters(in: ["[", "]"])
        var numbers = in_addr()
        // Names such as 127.example.org do not count: only a number is this machine for certain.
        let isLocal =
            name == "localhost" || name == "::1"
            || inet_pton(AF_INET, name, &numbers) == 1 && UInt32(bigEndian: numbers.s_addr) >> 24 == 127
        guard !isLocal else { return }
        throw Failure(
            "The connection to \(address) is not encrypted, so others could read your credentials. Nothing was sent.",
            remedy: "Give the node's https:// address.")
    }
}

/// Returns the absolute path. The node measures the length of its socket's path in this form.
package func absolute(_ path: String) -> String {
    URL(fileURLWithPath: path).standardizedFileURL.path
}
