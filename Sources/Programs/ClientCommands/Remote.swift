import Client
import Foundation
import Synchronization
import Terminal

/// Network target of a command: from its options, else from the environment, else from the user's sign-in.
struct Remote {
    var addresses: [String]
    var authority: String?
    var certificate: ClientCertificate?
    /// The user's sign-in at these addresses.
    var session: SessionFile.Entry?
    /// True if neither an option nor a variable names the addresses.
    var isRemembered = false

    static let addressVariable = "ESEP_ADDRESS"
    static let authorityVariable = "ESEP_AUTHORITY"
    private static let addressLimit = 16

    /// Returns the distinct URLs of comma-separated lists.
    ///
    /// - Parameter source: the option or variable, for the error message.
    static func addresses(in lists: [String], source: String) throws(Failure) -> [String] {
        var addresses: [String] = []
        for part in lists.flatMap({ $0.split(separator: ",", omittingEmptySubsequences: false) }) {
            let address = part.trimmingCharacters(in: [" ", "/"])
            guard let url = URL(string: address), url.scheme == "http" || url.scheme == "https",
                url.host?.isEmpty == false
            else { throw Failure("\(source) is a URL, or several with commas: https://host:port", exit: 64) }
            if !addresses.contains(address) { addresses.append(address) }
        }
        guard addresses.count <= addressLimit else {
            throw Failure("\(source) takes at most \(addressLimit) addresses.", exit: 64)
        }
        return addresses
    }

    /// Returns the session for addresses that the user has named.
    static func session(at addresses: [String], among sessions: [SessionFile.Entry]) -> SessionFile.Entry? {
        let named = Set(addresses.map { $0.lowercased() })
        // A new address gets the session only if the client can check that address's cluster.
        return sessions.last { $0.cluster == nil ? named.isSubset(of: $0.places) : !named.isDisjoint(with: $0.places) }
    }

    /// Returns the cluster for a command that names none. Throws unless the user can mean only one.
    static func remembered(_ sessions: [SessionFile.Entry]) throws(Failure) -> Remote {
        guard sessions.count <= 1 else {
            throw Failure(
                "No node is named, and you are signed in at several: \(sessions.map(\.node).joined(separator: "; ")).",
                remedy: "Give --data DIR or --address URL, or set \(addressVariable).", exit: 64)
        }
        guard let entry = sessions.first, entry.isDefault else {
            throw Failure(
                "No node is named.",
                remedy: "Give --data DIR or --address URL, set \(addressVariable), or sign in with --address.", exit: 64
            )
        }
        return Remote(
            addresses: entry.node.split(separator: ",").map(String.init), authority: entry.authority,
            certificate: ClientCertificate(entry.clientCert, entry.clientKey), session: entry, isRemembered: true)
    }
}

/// Remembered cluster of one command, read once.
final class RememberedRemote: Sendable, Decodable {
    private let remote = Mutex<Remote?>(nil)

    init() {}
    init(from decoder: any Decoder) {}

    func value() throws -> Remote {
        if let known = remote.withLock({ $0 }) { return known }
        let found = try Remote.remembered(try Credential.sessions.all())
        remote.withLock { $0 = found }
        return found
    }
}

extension ClientCertificate {
    fileprivate init?(_ chain: String?, _ key: String?) {
        guard let chain, let key else { return nil }
        self.init(chain: chain, key: key)
    }
}

extension Connection {
    static func variable(_ name: String) -> String? { Credential.environment[name].flatMap { $0.isEmpty ? nil : $0 } }

    /// Returns the network target of a command without `--data`.
    func remote() throws -> Remote {
        let lists = addressLists.isEmpty ? Self.variable(Remote.addressVariable).map { [$0] } ?? [] : addressLists
        let named = try Remote.addresses(in: lists, source: addressLists.isEmpty ? Remote.addressVariable : "--address")
        let hasToken = tokenFile != nil || Self.variable(Credential.variable) != nil
        var remote = Remote(addresses: named)
        if named.isEmpty {
            guard !hasToken else {
                throw Failure(
                    "No node is named. An API token is never sent to a remembered cluster.",
                    remedy: "Give --data DIR or --address URL, or set \(Remote.addressVariable).", exit: 64)
            }
            remote = try remembered.value()
        } else if !hasToken, !startsNewSession {
            remote.session = Remote.session(at: named, among: try Credential.sessions.all())
        }
        remote.authority =
            authority ?? remote.authority ?? Self.variable(Remote.authorityVariable) ?? remote.session?.authority
        remote.certificate = ClientCertificate(clientCert, clientKey) ?? remote.certificate
        return remote
    }

    /// Returns a connection to each address, for a command that concerns every node.
    package func eachNode() throws -> [(name: String, connection: Connection)] {
        if let data { return [(data, self)] }
        return try remote().addresses.map { address in
            var one = self
            one.onlyAddress = address
            return (address, one)
        }
    }
}
