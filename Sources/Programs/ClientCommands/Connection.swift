package import ArgumentParser
package import Client
import Contract
import Foundation
import Terminal

/// Options that select the node for a command.
package struct Connection: ParsableArguments {
    @Option(name: .long, help: ArgumentHelp("The node's directory, which contains its socket.", valueName: "dir"))
    package var data: String?

    @Option(
        name: .customLong("address"),
        help: ArgumentHelp(
            "The node's address, https://host:port, or several with commas for failover. "
                + "Default: ESEP_ADDRESS, or else the addresses of your sign-in.", valueName: "url"))
    var addressLists: [String] = []

    @Option(
        name: .long,
        help: ArgumentHelp(
            "PEM file of the certificate authority (CA) that signed the node's certificate. "
                + "Default: ESEP_AUTHORITY, or the CA of your sign-in.", valueName: "file"))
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

    /// True if named addresses are not checked against an earlier sign-in.
    var startsNewSession = false
    /// The one address of the list that is contacted; nil for any.
    var onlyAddress: String?

    /// The remembered cluster at the first use, so that a sign-in in another terminal cannot redirect this command.
    var remembered = RememberedRemote()

    private var usesSignIn = true

    package init() {}

    /// These options without the remembered cluster. A command that needs no node must not fail after a session ends.
    package var explicit: Connection {
        var copy = self
        copy.usesSignIn = false
        return copy
    }

    /// Tells a signed-in user that the command does not read the law of the remembered cluster.
    func warnOfBuiltInLaw() {
        guard data == nil, explicit.address == nil, let address else { return }
        Console.complain("This is the built-in law, without enacted editions. For those, add --address \(address)")
    }

    /// Addresses from any source, with commas; nil with `--data`, or if no source has any.
    var address: String? {
        guard data == nil else { return nil }
        guard addressLists.isEmpty else { return addressLists.joined(separator: ",") }
        if let named = Self.variable(Remote.addressVariable) { return named }
        return usesSignIn ? (try? remote())?.addresses.joined(separator: ",") : nil
    }

    package mutating func validate() throws {
        guard data == nil || addressLists.isEmpty else { throw ValidationError("Give --data or --address, not both.") }
        do throws(Failure) {
            _ = try Remote.addresses(in: addressLists, source: "--address")
        } catch {
            throw ValidationError(error.sentence)
        }
        guard (clientCert == nil) == (clientKey == nil) else {
            throw ValidationError("Give --client-cert and --client-key together.")
        }
    }

    /// These options as text, for a suggested command that the user can copy.
    var words: String {
        let remote = data == nil ? try? remote() : nil
        return text([
            ("data", data), ("address", address), ("authority", remote?.authority ?? authority),
            ("client-cert", remote?.certificate?.chain ?? clientCert),
            ("client-key", remote?.certificate?.key ?? clientKey), ("token-file", tokenFile),
        ])
    }

    /// Options as text for a command of another user, who has another working directory and other credentials.
    var wordsForOthers: String {
        let authority = (data == nil ? try? remote() : nil)?.authority ?? authority
        return text([("data", data.map(absolute)), ("address", address), ("authority", authority.map(absolute))])
    }

    private func text(_ options: [(name: String, value: String?)]) -> String {
        options.compactMap { name, value in value.map { "--\(name) \($0.shellWord)" } }.joined(separator: " ")
    }

    /// Returns the user's session at the selected node; nil if there is none, or if no node is selected.
    func session() throws -> SessionFile.Entry? {
        if let data { return try Credential.sessions.entry(for: absolute(data)) }
        guard let address else { return nil }
        let addresses = try Remote.addresses(in: [address], source: Remote.addressVariable)
        return Remote.session(at: addresses, among: try Credential.sessions.all())
    }

    /// Connects to the node with the caller's credential, runs `body`, and closes the connection.
    package func withClient<Value>(_ body: (Client) async throws -> Value) async throws -> Value {
        let credential = try credential()
        do {
            return try await withClient(bearing: credential, body)
        } catch let problem as ProblemAnswer {
            if let number = problem.approval { await printDescription(ofRequest: number) }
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
        let remote = try remote()
        let addresses = onlyAddress.map { [$0] } ?? remote.addresses
        if credential != nil { try addresses.forEach(requirePrivacy) }
        let cluster = if case .session(let entry) = credential { entry.cluster } else { remote.session?.cluster }
        guard addresses.count > 1 || cluster != nil || startsNewSession else {
            return try await Client.connected(
                to: .network(addresses[0], authority: remote.authority, certificate: remote.certificate),
                name: addresses[0], bearer: credential?.value, body)
        }
        return try await Client.connected(
            toAnyOf: addresses, cluster: cluster, authority: remote.authority, certificate: remote.certificate,
            bearer: credential?.value, waitsForRestart: remote.addresses.count == 1, body)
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
