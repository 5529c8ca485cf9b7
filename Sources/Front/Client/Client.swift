import AsyncHTTPClient
package import Contract
import Foundation
package import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import Synchronization
import Terminal
import Transport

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

    /// Time limit for a connection. A socket without a node refuses at once, so only a busy machine needs this long.
    fileprivate var connectSeconds: Int64 {
        if case .directory = self { 10 } else { 5 }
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

/// Client of the HTTP API. It throws a problem of the API as `ProblemAnswer`.
package struct Client: Sendable {
    private let pools: ConnectionPools
    private var http: HTTPClient
    private var base: String
    /// The address as the user wrote it.
    private var name: String
    /// Directory of a node on this machine.
    private let directory: String?
    /// Restart mark of such a node, which can listen again soon.
    private let restart: Restart?
    /// Session or token of the caller, which every request carries; nil for a caller who has not signed in.
    private let bearer: String?

    /// Nodes to choose from; nil if the user has named only one.
    private var failover: Failover?
    /// Header `Esep-Cluster` of the nodes; nil if they were not probed or do not send it.
    package private(set) var cluster: String?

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
        configuration.connectionPool.idleTimeout = idleTimeout
        // Without a node, a socket on this machine refuses at once. `Restart` waits for a node that restarts.
        if case .directory = place { configuration.connectionPool.retryConnectionEstablishment = false }
        if case .network(_, let authority, let certificate) = place {
            configuration.tlsConfiguration = try tls(authority: authority, certificate: certificate)
        }
        let pools = ConnectionPools(configuration)
        defer { pools.close() }
        let directory: String? = if case .directory(let directory) = place { directory } else { nil }
        let client = Client(
            pools: pools, http: pools.direct, base: place.base, name: name, directory: directory,
            restart: directory.map { Restart(directory: $0) }, bearer: bearer)
        return try await body(client.resolved())
    }

    /// Probes the addresses, and runs `body` with a client that fails over among them.
    ///
    /// - Parameters:
    ///   - cluster: the only cluster that may receive requests; nil if the addresses only have to agree.
    ///   - waitsForRestart: true to retry a refused connection for five seconds.
    package static func connected<Value>(
        toAnyOf addresses: [String], cluster: String?, authority: String?, certificate: ClientCertificate?,
        bearer: String?, waitsForRestart: Bool, _ body: (Client) async throws -> Value
    ) async throws -> Value {
        var configuration = HTTPClient.Configuration(
            tlsConfiguration: try tls(authority: authority, certificate: certificate),
            redirectConfiguration: .disallow, timeout: .init(connect: .seconds(probeSeconds - 2)))
        configuration.connectionPool.retryConnectionEstablishment = waitsForRestart
        configuration.connectionPool.idleTimeout = idleTimeout
        let pools = ConnectionPools(configuration)
        defer { pools.close() }
        let unbound = Client(
            pools: pools, http: pools.direct, base: "", name: "", directory: nil, restart: nil, bearer: bearer)
        let selection = try await NodeSelection.probing(addresses, expected: cluster) { address in
            do {
                return try await unbound.at(address).resolved().probe()
            } catch {
                return .failed(error as? Failure ?? Failure("\(error)"))
            }
        }
        for failure in selection.skipped where reported.withLock({ $0.insert(failure.sentence).inserted }) {
            Console.complain("\(failure.sentence) Using \(selection.addresses[0]).")
        }
        var client = unbound.at(selection.addresses[0])
        client.cluster = selection.cluster
        if addresses.count > 1 {
            client.failover = Failover(selection.addresses, areReplicas: selection.cluster?.contains("/") == false)
        }
        return try await body(client)
    }

    /// Shorter than a server's limit, so that no request starts on a connection that the server is closing.
    private static let idleTimeout = TimeAmount.seconds(4)
    private static let probeSeconds: Int64 = 7
    /// Messages about skipped addresses that were printed. A command can connect many times.
    private static let reported = Mutex<Set<String>>([])

    /// Returns a client of only this address.
    private func at(_ address: String) -> Client {
        var client = self
        (client.http, client.base, client.name, client.failover) = (pools[address], address, address, nil)
        return client
    }

    /// Returns a client that is bound to an IP address of its host name. Of several, it prefers one with a ready node.
    private func resolved() async throws -> Client {
        guard directory == nil, let host = URL(string: base)?.host, !host.contains(":") else { return self }
        var addresses = await HostLookup.shared.addresses(of: host)
        guard addresses != [host] else { return self }
        guard !addresses.isEmpty else { throw unreachable("no machine of this name is known").failure }
        if addresses.count > 1 {
            addresses = try await NodeSelection.probing(addresses, expected: nil, takesFirstReady: true) { ip in
                var one = self
                one.http = pools.client(for: host, at: ip)
                return await one.probe()
            }.addresses
        }
        HostLookup.shared.prefer(addresses[0], for: host)
        var client = self
        client.http = pools.client(for: host, at: addresses[0])
        pools[base] = client.http
        return client
    }

    private func probe() async -> Probe {
        do {
            return try await reaching {
                let request = HTTPClientRequest(url: base + "/readyz")
                let response = try await http.execute(request, timeout: .seconds(Self.probeSeconds))
                let cluster = response.headers.first(name: Contract.Operation.clusterField)
                // A proxy responds in this way for a node that is down.
                if cluster == nil, [.badGateway, .gatewayTimeout].contains(response.status) {
                    return .failed(unreachable("its proxy gets no response").failure)
                }
                return .responded(cluster: cluster, isReady: response.status == .ok)
            }
        } catch {
            return .failed((error as? ConnectionFailure ?? unreachable("\(error)")).failure)
        }
    }

    private static func tls(authority: String?, certificate: ClientCertificate?) throws -> TLSConfiguration {
        var tls = TLSConfiguration.makeClientConfiguration()
        if let authority {
            tls.minimumTLSVersion = .tlsv13
            if let found = try? NIOSSLCertificate.fromPEMFile(authority), !found.isEmpty {
                tls.trustRoots = .certificates(found.map(withoutLimits))
            } else if FileManager.default.fileExists(atPath: authority + "/.") {
                tls.trustRoots = .file(authority)
            } else {
                throw Failure(
                    "No CA certificate can be read from \(authority). Nothing was sent.",
                    remedy: "Give --authority with the PEM file of the CA that signed the node's certificate.")
            }
        }
        try certificate?.add(to: &tls)
        return tls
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
        let answer = try Answer(bytes: try await bytes(operation, of: names, query: query, body: request?.bytes))
        if let change = answer as? any RepeatableAnswer, change.isRepeat {
            Console.complain(type(of: change).repeatNotice)
        }
        return answer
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
        return try await response(operation.path(names) + Self.queryText(query), operation, body: body).body
    }

    /// Returns the node's metrics in the text format of Prometheus.
    package func metrics() async throws -> [UInt8] { try await response("/metrics", .showNode, body: nil).body }

    /// Requests one page of a list.
    package func page(
        _ operation: Contract.Operation, _ request: (any ContractValue)? = nil, query: [(String, String?)]
    ) async throws -> ListPage {
        let (body, fields) = try await response(
            operation.path() + Self.queryText(query), operation, body: request?.bytes)
        var page = ListPage(
            try JSONReader.read(body), cursor: fields.first(name: ListPage.nextField),
            total: fields.first(name: ListPage.totalField).flatMap { UInt64($0) })
        page.uncompared = fields.first(name: ListPage.uncomparedField).flatMap { UInt64($0) } ?? 0
        return page
    }

    private func response(
        _ target: String, _ operation: Contract.Operation, body: [UInt8]?
    ) async throws -> (body: [UInt8], fields: HTTPHeaders) {
        let (row, rule) = (operation.row, RetryRule(operation))
        let notice = InterruptionNotice(rule)
        defer { notice?.end() }
        guard let failover else {
            return try await explaining(isRead: rule == .read) {
                try await send(target, row.method.rawValue, body: body)
            }
        }
        guard row.scope != .operatorHere || !row.traits.contains(.needsNoLeader) else {
            throw Failure(
                "This command concerns one node, but there are several addresses. Nothing was done.",
                remedy: "Name the node with one --address URL.", exit: 64)
        }
        return try await failover.send(rule, hasCredential: bearer != nil) {
            try await at($0).send(target, row.method.rawValue, body: body)
        }
    }

    private func explaining<Value>(isRead: Bool, _ request: () async throws -> Value) async throws -> Value {
        do { return try await request() } catch let lost as ConnectionFailure { throw lost.explained(isRead: isRead) }
    }

    private func send(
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
        // Like the node, the client allows a second for each kilobyte of the body.
        let seconds = answerSeconds + Int64(body?.count ?? 0) / 1_000
        return try await reaching {
            let response = try await http.execute(prepared, timeout: .seconds(seconds))
            let answer = Array(buffer: try await response.body.collect(upTo: Self.answerBytes))
            let unreadable = response.headers.first(name: Contract.Operation.unreadableField)
            if let unreadable { Console.complain(GapWords.unreadableWarning(unreadable)) }
            if let cause = response.headers.first(name: Contract.Operation.incompleteField),
                unreadable == nil || cause == Contract.Operation.rebuildingMark
            {
                Self.warn(of: cause)
            }
            if [.badGateway, .gatewayTimeout].contains(response.status), (try? ProblemAnswer(bytes: answer)) == nil {
                throw broken
            }
            try Self.check(response.status, answer)
            return (answer, response.headers)
        }
    }

    private static let hasWarned = Atomic(false)
    private static let hasNamedLastDay = Atomic(false)

    /// Warns once, although a command can ask for many pages.
    private static func warn(of cause: String) {
        guard !hasWarned.exchange(true, ordering: .relaxed) else { return }
        if cause == Contract.Operation.rebuildingMark { return Console.complain(LocalWords.rebuildingWarning) }
        Console.complain(
            "INCOMPLETE: the centre cannot read some records, so this answer can lack entries or be out of date. "
                + "`esep node status` there names them.")
    }

    /// Starts an upload of documents. Without a proxy, the answers arrive during the upload.
    package func upload(
        kind: String?, control: String? = nil, isOnlyChecked: Bool = false, language: String? = nil,
        _ documents: some AsyncSequence<ByteBuffer, any Error> & Sendable
    ) async throws -> some AsyncSequence<ByteBuffer, any Error> & Sendable {
        // The stream can be read only once, so an upload stays at one node.
        let node = failover.map { at($0.current) } ?? self
        var request = HTTPClientRequest(
            url: node.base + Contract.Operation.submitDocuments.path()
                + Self.queryText([
                    ("kind", kind), ("control", control), ("check", isOnlyChecked ? "only" : nil),
                    ("language", language),
                ]))
        request.method = .POST
        request.headers = headers
        request.headers.add(name: "content-type", value: "application/x-ndjson")
        request.body = .stream(documents, length: .unknown)
        do {
            return try await node.startUpload(request, isOnlyChecked: isOnlyChecked)
        } catch let lost as ConnectionFailure {
            guard !isOnlyChecked, !lost.isUnsent else { throw lost.failure }
            throw Failure(
                lost.failure.sentence, remedy: "Documents without a result may be registered. A retry is safe.")
        }
    }

    private func startUpload(_ request: HTTPClientRequest, isOnlyChecked: Bool) async throws -> HTTPClientResponse.Body
    {
        try await reaching {
            let response = try await http.execute(request, deadline: .distantFuture)
            if [.badGateway, .gatewayTimeout].contains(response.status) { throw broken }
            guard response.status != .payloadTooLarge else {
                throw Failure(
                    "The proxy at \(name) refused a request as too large. Its documents were not registered.",
                    remedy: "Ask the operator to raise the limit for /v1/documents: in nginx, client_max_body_size.")
            }
            guard response.status == .ok else {
                try Self.check(response.status, Array(buffer: try await response.body.collect(upTo: Self.answerBytes)))
                return response.body
            }
            if !isOnlyChecked, let day = response.headers.first(name: OfficerAnswer.Token.lastDayField),
                !Self.hasNamedLastDay.exchange(true, ordering: .relaxed)
            {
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
        } catch let error as HTTPClientError where error == .connectTimeout || error == .tlsHandshakeTimeout {
            throw unreachable("it does not answer")
        } catch let error as HTTPClientError where error == .deadlineExceeded || error == .readTimeout {
            throw lost("The node at \(name) took too long.")
        } catch let error as IOError where directory != nil && [EACCES, EPERM].contains(error.errnoCode) {
            throw Failure(
                "This account may not open the folder of the node at \(name).",
                remedy: "Ask the node's operator for its network address, and give it as --address.")
        } catch let error as IOError {
            if let end { throw end }
            let isOnSocket = directory != nil && ![ECONNRESET, EPIPE].contains(error.errnoCode)
            guard isOnSocket || Self.isUnsent(error) else { throw broken }
            throw unreachable(error.errnoCode == ENOENT ? "it is not running" : "no program listens there")
        } catch let error as HTTPClientError {
            throw lost("The node at \(name) cannot be reached: \(error.shortDescription).")
        } catch ChannelError.connectTimeout {
            throw unreachable("it does not answer")
        } catch is ChannelError, is HTTPParserError, NIOSSLError.uncleanShutdown {
            throw broken
        } catch is NIOConnectionError {
            throw unreachable("no program listens there")
        } catch NIOSSLError.handshakeFailed, is NIOSSLExtraError {
            let failure = Failure(
                "The node at \(name) cannot be reached: its certificate is not accepted.",
                remedy: "Nothing was sent. Give --authority FILE of the CA that signed the certificate, and an address "
                    + "that the certificate names.")
            throw ConnectionFailure(failure, isUnsent: true)
        } catch let error as BoringSSLError where "\(error)".contains(/CERTIFICATE|UNKNOWN_CA|DECRYPT_ERROR/) {
            // In TLS 1.3 a server refuses the client's certificate after the handshake.
            let failure = Failure(
                "The node at \(name) did not answer: it requires a valid client certificate.",
                remedy: "Give --client-cert and --client-key.")
            throw ConnectionFailure(failure, isUnsent: true)
        } catch is NIOSSLError, is BoringSSLError {
            throw broken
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

    private var broken: ConnectionFailure { lost("The connection to the node at \(name) broke before its response.") }

    private func lost(_ sentence: String) -> ConnectionFailure {
        ConnectionFailure(Failure(sentence, remedy: "Try again, and check the node's log."), isUnsent: false)
    }

    private func unreachable(_ why: String) -> ConnectionFailure {
        let remedy =
            directory == nil
            ? "Check the address and that the node runs. To fail over, list all voters: --address URL,URL,URL."
            : "Start it with esep node start --data DIR, or give another --data or --address."
        return ConnectionFailure(
            Failure("The node at \(name) cannot be reached: \(why).", remedy: remedy), isUnsent: true)
    }
}
