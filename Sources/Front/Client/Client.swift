import AsyncHTTPClient
package import Contract
import Foundation
package import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import Synchronization
import Terminal

/// Address of a node, on this machine or on the network.
package enum NodePlace: Sendable {
    /// Directory of a node on this machine, as an absolute path. The length of the socket's path depends on it, and the
    /// node used the absolute path, too.
    case directory(String)
    /// URL of a node on the network: `https://host:port`.
    /// - Parameters:
    ///   - authority: PEM file of the authority that signed the node's certificate; nil for the system's authorities.
    ///   - certificate: certificate of the caller; nil if the node does not ask for one.
    case network(String, authority: String?, certificate: ClientCertificate? = nil)

    /// Beginning of every URL of this node.
    fileprivate var base: String {
        let url =
            switch self {
            case .directory(let directory):
                URL(httpURLWithSocketPath: SocketPath.find(directory: directory), uri: "/")?.absoluteString ?? ""
            case .network(let address, _, _): address
            }
        return url.hasSuffix("/") ? String(url.dropLast()) : url
    }

    /// Time limit for a connection. A socket on this machine accepts at once, or no node is running.
    fileprivate var connectSeconds: Int64 {
        if case .directory = self { 1 } else { 5 }
    }
}

/// PEM files of a caller's certificate and of its private key.
package struct ClientCertificate: Sendable {
    package var chain: String
    package var key: String

    package init(chain: String, key: String) {
        self.chain = chain
        self.key = key
    }

    fileprivate func add(to tls: inout TLSConfiguration) throws(Failure) {
        do {
            tls.certificateChain = try NIOSSLCertificate.fromPEMFile(chain).map { .certificate($0) }
            tls.privateKey = .privateKey(try NIOSSLPrivateKey(file: key, format: .pem))
        } catch {
            throw Failure(
                "Your certificate cannot be read from \(chain) and \(key). Nothing was sent.",
                remedy: "Give PEM files of the certificate and of its private key.", exit: 64)
        }
    }
}

/// Client of one node's HTTP API. It throws a problem of the API as `ProblemAnswer`.
package struct Client: Sendable {
    private let http: HTTPClient
    private let base: String
    /// The address as the user wrote it.
    private let name: String
    /// Directory of a node on this machine.
    private let directory: String?
    /// Restart mark of such a node, which can listen again soon.
    private let restart: Restart?
    /// Session or token of the caller, which every request carries; nil for a caller who has not signed in.
    private let bearer: String?

    /// Maximum seconds until an answer. National reports take longest.
    private var answerSeconds: Int64 = 120
    private static let answerBytes = 64 * 1024 * 1024

    /// Runs `body` with a client, and closes its connections afterwards.
    ///
    /// - Parameters:
    ///   - name: the node's name in error messages.
    ///   - connections: maximum number of simultaneous connections.
    ///   - connectSeconds: time limit for a connection; nil for the default of the place.
    ///   - bearer: session or token of the caller; nil for a caller who has not signed in.
    package static func connected<Value>(
        to place: NodePlace, name: String, connections: Int = 8, connectSeconds: Int64? = nil, bearer: String? = nil,
        _ body: (Client) async throws -> Value
    ) async throws -> Value {
        var configuration = HTTPClient.Configuration()
        configuration.timeout = .init(connect: .seconds(connectSeconds ?? place.connectSeconds))
        configuration.connectionPool.concurrentHTTP1ConnectionsPerHostSoftLimit = connections
        // Without a node, a socket on this machine refuses at once. `Restart` waits for a node that restarts.
        if case .directory = place { configuration.connectionPool.retryConnectionEstablishment = false }
        if case .network(_, let authority, let certificate) = place, authority != nil || certificate != nil {
            var tls = TLSConfiguration.makeClientConfiguration()
            if let authority {
                tls.minimumTLSVersion = .tlsv13
                let found = try? NIOSSLCertificate.fromPEMFile(authority).map(Self.withoutLimits)
                tls.trustRoots = found.map { NIOSSLTrustRoots.certificates($0) } ?? .file(authority)
            }
            if let certificate { try certificate.add(to: &tls) }
            configuration.tlsConfiguration = tls
        }
        let http = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
        let directory: String? = if case .directory(let directory) = place { directory } else { nil }
        let client = Client(
            http: http, base: place.base, name: name, directory: directory,
            restart: directory.map { Restart(directory: $0) }, bearer: bearer)
        do {
            let value = try await body(client)
            try await http.shutdown()
            return value
        } catch {
            try? await http.shutdown()
            throw error
        }
    }

    /// Returns an authority without its limits for names.
    ///
    /// BoringSSL cannot compare IP addresses with such limits, so it refuses every certificate that contains one. The
    /// limits are for programs that open any web site, and this client opens only the node that its user names.
    private static func withoutLimits(_ authority: NIOSSLCertificate) -> NIOSSLCertificate {
        // Object identifier of the extension: 2.5.29.30.
        let identifier: [UInt8] = [0x06, 0x03, 0x55, 0x1D, 0x1E]
        guard var bytes = try? authority.toDERBytes(), let place = bytes.firstRange(of: identifier) else {
            return authority
        }
        // No extension is 2.5.29.127. BoringSSL checks neither the signature nor unknown extensions of a trusted
        // authority.
        bytes[place.upperBound - 1] = 0x7F
        return (try? NIOSSLCertificate(bytes: bytes, format: .der)) ?? authority
    }

    /// Returns a client that waits at most this number of seconds for an answer; nil for the usual time.
    package func waiting(atMost seconds: Int64?) -> Client {
        var client = self
        if let seconds { client.answerSeconds = seconds }
        return client
    }

    /// Calls an operation and reads its answer.
    ///
    /// - Parameter names: values for the names in the operation's path, such as `number`.
    package func ask<Answer: ContractValue>(
        _ operation: Contract.Operation, of names: [String: String] = [:], _ request: (any ContractValue)? = nil,
        query: [(String, String?)] = []
    ) async throws -> Answer {
        try Answer(bytes: try await bytes(operation, of: names, query: query, body: request?.bytes))
    }

    /// Calls an operation that answers a list.
    package func list<Answer: ContractValue>(
        _ operation: Contract.Operation, of names: [String: String] = [:], _ request: (any ContractValue)? = nil,
        query: [(String, String?)] = []
    ) async throws -> [Answer] {
        try Answer.list(JSONReader.read(try await bytes(operation, of: names, query: query, body: request?.bytes)))
    }

    /// Calls an operation and returns the bytes of its answer.
    package func bytes(
        _ operation: Contract.Operation, of names: [String: String] = [:], query: [(String, String?)] = [],
        body: [UInt8]? = nil
    ) async throws -> [UInt8] {
        // With an empty name, the path would be that of another operation.
        if let empty = operation.row.namesInPath.first(where: { names[$0, default: ""].isEmpty }) {
            throw Failure("The \(empty) is empty. Nothing was done.", remedy: "Give the \(empty).", exit: 64)
        }
        return try await response(
            operation.path(names) + Self.queryText(query), operation.row.method.rawValue, body: body
        ).body
    }

    /// Returns the node's metrics in the text format of Prometheus.
    package func metrics() async throws -> [UInt8] { try await response("/metrics", "GET", body: nil).body }

    /// Requests one page of a list.
    package func page(
        _ operation: Contract.Operation, _ request: (any ContractValue)? = nil, query: [(String, String?)]
    ) async throws -> ListPage {
        let (body, fields) = try await response(
            operation.path() + Self.queryText(query), operation.row.method.rawValue, body: request?.bytes)
        return try ListPage(
            JSONReader.read(body), cursor: fields.first(name: ListPage.nextField),
            total: fields.first(name: ListPage.totalField).flatMap { UInt64($0) }, of: operation,
            query: Dictionary(query) { $1 }.compactMapValues(\.self))
    }

    private func response(
        _ target: String, _ method: String, body: [UInt8]?
    ) async throws -> (body: [UInt8], fields: HTTPHeaders) {
        var request = HTTPClientRequest(url: base + target)
        request.method = HTTPMethod(rawValue: method)
        request.headers = headers
        if let body {
            request.headers.add(name: "content-type", value: "application/json")
            request.body = .bytes(body)
        }
        let prepared = request
        return try await reaching {
            let response = try await http.execute(prepared, timeout: .seconds(answerSeconds))
            let answer = Array(buffer: try await response.body.collect(upTo: Self.answerBytes))
            if let cause = response.headers.first(name: Contract.Operation.incompleteField) { Self.warn(of: cause) }
            try Self.check(response.status, answer)
            return (answer, response.headers)
        }
    }

    private static let hasWarned = Atomic(false)

    /// Warns once, although a command can ask for many pages.
    private static func warn(of cause: String) {
        guard !hasWarned.exchange(true, ordering: .relaxed) else { return }
        if cause == Contract.Operation.rebuildingMark { return Console.complain(LocalWords.rebuildingWarning) }
        Console.complain(
            "INCOMPLETE: the centre cannot read some records, so this answer can lack entries or be out of date. "
                + "`esep node status` there names them.")
    }

    /// Starts an upload of documents. The answers arrive during the upload.
    package func upload(
        kind: String?, control: String? = nil, isOnlyChecked: Bool = false, language: String? = nil,
        _ documents: some AsyncSequence<ByteBuffer, any Error> & Sendable
    ) async throws -> some AsyncSequence<ByteBuffer, any Error> & Sendable {
        var request = HTTPClientRequest(
            url: base + Contract.Operation.submitDocuments.path()
                + Self.queryText([
                    ("kind", kind), ("control", control), ("check", isOnlyChecked ? "only" : nil),
                    ("language", language),
                ]))
        request.method = .POST
        request.headers = headers
        request.headers.add(name: "content-type", value: "application/x-ndjson")
        request.body = .stream(documents, length: .unknown)
        let prepared = request
        return try await reaching {
            let response = try await http.execute(prepared, deadline: .distantFuture)
            guard response.status == .ok else {
                try Self.check(response.status, Array(buffer: try await response.body.collect(upTo: Self.answerBytes)))
                return response.body
            }
            if !isOnlyChecked, let day = response.headers.first(name: OfficerAnswer.Token.lastDayField) {
                Console.complain(
                    "The last day of your token or certificate is \(day). Ask an operator for the next one.")
            }
            return response.body
        }
    }

    /// Headers of every request.
    private var headers: HTTPHeaders {
        HTTPHeaders(bearer.map { [("authorization", "Bearer \($0)")] } ?? [])
    }

    private static func queryText(_ query: [(String, String?)]) -> String {
        let pairs = query.compactMap { name, value in value.map { "\(name)=\(PercentCoding.encode($0))" } }
        return pairs.isEmpty ? "" : "?" + pairs.joined(separator: "&")
    }

    private static func check(_ status: HTTPResponseStatus, _ answer: [UInt8]) throws {
        guard status.code >= 300 else { return }
        guard let problem = try? ProblemAnswer(bytes: answer) else {
            throw Failure(
                "The server answered with status \(status.code), but is probably no node of Esep.",
                remedy: "Check the address.")
        }
        throw problem
    }

    /// Runs a request, and translates connection errors into messages for people.
    private func reaching<Value>(_ ask: () async throws -> Value) async throws -> Value {
        do {
            guard let restart else { return try await ask() }
            let patience = min(Restart.patience, .seconds(answerSeconds))
            return try await restart.outlasting(within: patience, Self.isUnsent, isBusy: Self.isBusy, ask)
        } catch let error as HTTPClientError where error == .connectTimeout {
            throw unreachable("it does not answer")
        } catch let error as HTTPClientError where error == .deadlineExceeded || error == .readTimeout {
            throw Failure("The node at \(name) took too long.", remedy: "Try again, and check the node's log.")
        } catch let error as IOError where error.errnoCode == EACCES || error.errnoCode == EPERM {
            throw Failure(
                "This account may not open the folder of the node at \(name).",
                remedy: "Ask the node's operator for its network address, and give it as --address.")
        } catch let error as IOError {
            if let end { throw end }
            throw unreachable(error.errnoCode == ENOENT ? "it is not running" : "no program listens there")
        } catch let error as HTTPClientError {
            throw unreachable(error.shortDescription)
        } catch let error as NIOConnectionError {
            // A name can lead to several addresses; these errors concern all of them.
            throw unreachable(
                error.connectionErrors.isEmpty ? "no machine of this name is known" : "no program listens there")
        } catch is NIOSSLError, is NIOSSLExtraError {
            throw Failure(
                "The node at \(name) cannot be reached: its certificate is not accepted.",
                remedy: "Give --authority FILE of the authority that signed it, and the address in the certificate.")
        } catch is BoringSSLError {
            // In TLS 1.3 a server refuses the client's certificate after the handshake.
            throw Failure(
                "The node at \(name) did not answer: it requires a valid client certificate.",
                remedy: "Give --client-cert and --client-key.")
        } catch is NIOTooManyBytesError {
            throw Failure(
                "The answer of the node has more than \(Self.answerBytes >> 20) MiB.",
                remedy: "Request less: a shorter period, one indicator, or one territory.")
        }
    }

    /// True if the request was certainly not sent, because there was no connection.
    private static func isUnsent(_ error: any Error) -> Bool {
        guard let code = (error as? IOError)?.errnoCode else { return false }
        return code == ENOENT || code == ECONNREFUSED
    }

    /// True if the node's socket had no room for another connection at this moment.
    private static func isBusy(_ error: any Error) -> Bool { (error as? IOError)?.errnoCode == EAGAIN }

    /// Reason why the node of this directory never starts again; nil for other nodes.
    private var end: Failure? {
        guard let directory, let why = try? String(contentsOfFile: EndMark.path(directory), encoding: .utf8) else {
            return nil
        }
        return Failure(why, remedy: EndMark.remedy.text)
    }

    private func unreachable(_ why: String) -> Failure {
        Failure(
            "The node at \(name) cannot be reached: \(why).",
            remedy: "Start it with esep node start --data DIR, or give another --data or --address.")
    }
}
