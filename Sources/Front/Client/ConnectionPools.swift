import AsyncHTTPClient
import Synchronization

/// HTTP clients of one command. The library resolves a name within its connect timeout, unless the client is bound to
/// one IP address of that name. So each such address has its own client.
final class ConnectionPools: Sendable {
    /// Client for sockets and for URLs with an IP address.
    let direct: HTTPClient
    private let configuration: HTTPClient.Configuration
    private let bound = Mutex<[[String]: HTTPClient]>([:])
    private let chosen = Mutex<[String: HTTPClient]>([:])

    init(_ configuration: HTTPClient.Configuration) {
        self.configuration = configuration
        direct = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
    }

    /// Returns a client that connects to `ip`, and verifies the certificate for `host`.
    func client(for host: String, at ip: String) -> HTTPClient {
        bound.withLock { bound in
            if let known = bound[[host, ip]] { return known }
            var configuration = configuration
            configuration.dnsOverride = [host: ip]
            let client = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
            bound[[host, ip]] = client
            return client
        }
    }

    /// Client that the requests to a URL use.
    subscript(url: String) -> HTTPClient {
        get { chosen.withLock { $0[url] } ?? direct }
        set { chosen.withLock { $0[url] = newValue } }
    }

    /// Does not wait, because a shutdown waits for the connection attempts to dead machines.
    func close() {
        for client in [direct] + bound.withLock({ Array($0.values) }) { Task { try? await client.shutdown() } }
    }
}
