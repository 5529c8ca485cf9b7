import AsyncHTTPClient
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import Records
import Synchronization
import Transport

/// Posts requests to resources with mutual TLS. A waiting call holds no thread and no lock.
package final class ResourceClient: Sendable {
    typealias Credential = (keyPEM: String, certificate: [UInt8])

    /// Limit for a whole call: the wait for a slot, the lookup, the connection and the response.
    private static let timeout = Duration.seconds(8)
    private static let maxResponseBytes = 1 << 20
    private static let maxCalls = 64
    /// A hung resource leaves slots for the others.
    private static let maxCallsOfResource = 8

    private let running = Mutex<[String: Int]>([:])

    package init() {}

    /// Returns the host of a URL that may be connected.
    static func host(of text: String) -> String? {
        guard text.utf8.count <= 250, text.utf8.allSatisfy({ (0x21...0x7E).contains($0) }), let url = URL(string: text),
            url.scheme == "https", url.user == nil, url.password == nil, url.query == nil, url.fragment == nil,
            (1...65_535).contains(url.port ?? 443), let host = url.host, HostName(host)?.isWildcard == false
        else { return nil }
        return host
    }

    static func areCertificates(_ list: [[UInt8]]) -> Bool {
        !list.isEmpty && list.allSatisfy { (try? NIOSSLCertificate(bytes: $0, format: .der)) != nil }
    }

    func post(_ body: [UInt8], to resource: ResourceConnection, as own: Credential) async -> Result<
        [UInt8], ResourceFailure
    > {
        let deadline = ContinuousClock.now + Self.timeout
        while !takeSlot(resource.code) {
            // A call without time for its response would disclose the person for nothing.
            guard .now < deadline - .seconds(2), !Task.isCancelled else { return .failure(.busy) }
            try? await Task.sleep(for: .milliseconds(25))
        }
        defer { running.withLock { $0[resource.code] = $0[resource.code].flatMap { $0 > 1 ? $0 - 1 : nil } } }
        return await withTaskGroup(of: Result<[UInt8], ResourceFailure>.self) { group in
            group.addTask { await Self.send(body, to: resource, as: own) }
            group.addTask {
                try? await Task.sleep(until: deadline)
                return .failure(.timeout)
            }
            defer { group.cancelAll() }
            return await group.next() ?? .failure(.timeout)
        }
    }

    private func takeSlot(_ code: String) -> Bool {
        running.withLock { running in
            guard running.values.reduce(0, +) < Self.maxCalls, running[code] ?? 0 < Self.maxCallsOfResource else {
                return false
            }
            running[code, default: 0] += 1
            return true
        }
    }

    /// Tries the next address of the host only if the request was certainly not sent.
    private static func send(_ body: [UInt8], to resource: ResourceConnection, as own: Credential) async -> Result<
        [UInt8], ResourceFailure
    > {
        guard let host = host(of: resource.url) else { return .failure(.unreachable) }
        var failure = ResourceFailure.unreachable
        for ip in await HostLookup.shared.addresses(of: host) where !Task.isCancelled {
            do {
                var configuration = try configuration(for: resource, as: own)
                if ip != host { configuration.dnsOverride = [host: ip] }
                let response = try await exchange(body, resource.url, configuration)
                HostLookup.shared.prefer(ip, for: host)
                return .success(response)
            } catch {
                failure = ResourceFailure(error)
                guard failure == .unreachable || failure == .certificate else { break }
            }
        }
        return .failure(failure)
    }

    private static func configuration(for resource: ResourceConnection, as own: Credential) throws
        -> HTTPClient.Configuration
    {
        var tls = TLSConfiguration.makeClientConfiguration()
        tls.minimumTLSVersion = .tlsv12
        tls.trustRoots = .certificates(try NIOSSLCertificate.fromPEMBytes(Array(resource.authority.utf8)))
        tls.certificateChain = [.certificate(try NIOSSLCertificate(bytes: own.certificate, format: .der))]
        tls.privateKey = .privateKey(try NIOSSLPrivateKey(bytes: Array(own.keyPEM.utf8), format: .pem))
        var configuration = HTTPClient.Configuration(
            tlsConfiguration: tls, redirectConfiguration: .disallow, timeout: .init(connect: .seconds(3)))
        configuration.httpVersion = .http1Only
        configuration.connectionPool.retryConnectionEstablishment = false
        return configuration
    }

    private static func exchange(_ body: [UInt8], _ url: String, _ configuration: HTTPClient.Configuration) async throws
        -> [UInt8]
    {
        let client = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
        // A shutdown waits for a pending connection attempt, which must not delay the result.
        defer { Task { try? await client.shutdown() } }
        var request = HTTPClientRequest(url: url)
        request.method = .POST
        request.headers = ["content-type": "application/json", "accept": "application/json"]
        request.body = .bytes(body)
        let response = try await client.execute(request, deadline: .distantFuture)
        guard response.status.code == 200 else { throw ResourceFailure.status(Int(response.status.code)) }
        return Array(buffer: try await response.body.collect(upTo: maxResponseBytes))
    }
}

extension ResourceFailure {
    fileprivate init(_ error: any Error) {
        switch error {
        case let failure as ResourceFailure: self = failure
        case is NIOTooManyBytesError: self = .tooLarge
        case is NIOConnectionError, ChannelError.connectTimeout: self = .unreachable
        case let error as HTTPClientError where [.connectTimeout, .tlsHandshakeTimeout].contains(error):
            self = .unreachable
        case let error as IOError where [ECONNREFUSED, EHOSTUNREACH, ENETUNREACH].contains(error.errnoCode):
            self = .unreachable
        case NIOSSLError.handshakeFailed, is NIOSSLExtraError: self = .certificate
        case let error as BoringSSLError where "\(error)".contains(/CERTIFICATE|UNKNOWN_CA/): self = .certificate
        default: self = .invalidResponse
        }
    }
}
