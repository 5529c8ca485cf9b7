import Contract
import HTTPTypes
import HummingbirdCore
import NodeBase

/// Check that refuses network requests before their bodies are read.
struct EarlyRequestCheck {
    /// True if only programs on this machine can reach the listener.
    let isLocal: Bool
    let routes: NodeIdentity.Routes
    /// True if the listener refuses connections without a certificate of a known authority.
    var requiresCertificates = false
    /// IP address of the web server in front of the node; nil if callers connect to the node themselves.
    var webServer: String?

    /// Returns the IP address of a caller. Behind a web server, it is the last one in `X-Forwarded-For`: a client can
    /// send others before it.
    func address(of request: Request, _ context: PortalContext) -> String {
        let address = Peer.address(of: context.channel)
        // An IPv6 socket reports IPv4 clients as ::ffff:a.b.c.d.
        guard let webServer, let bytes = Network.address(address),
            [webServer, "::ffff:" + webServer].contains(where: { Network.address($0) == bytes }),
            let field = HTTPField.Name("X-Forwarded-For"),
            let last = request.headers[values: field].last?.split(separator: ",").last
        else { return address }
        let named = String(last.drop { $0 == " " })
        return Network.address(named) == nil ? address : named
    }

    /// Returns the reason for refusing a request, or nil if the request may be answered.
    func refusal(of request: Request) -> ProblemAnswer? {
        // A proxy and this node could read different ones of two hosts. Simple load balancers send probes by HTTP/1.0,
        // which needs no host.
        let hasHost = request.head.authority != nil || WatchPoint(target: request.head.path ?? "") != nil
        guard hasHost, !request.headers.contains(where: { $0.name.canonicalName == "host" }) else {
            return .invalid("A request needs exactly one Host header.")
        }
        // A web page in a browser on this machine can send requests here, by a host name that resolves to this machine.
        if isLocal, let host = request.head.authority, !Network.isLoopback(Self.name(of: host)) {
            return Self.foreign("\(host) is not a name of this address.", remedy: "Use 127.0.0.1 or localhost.")
        }
        if let origin = request.headers[.origin], !request.isOwn(origin: origin) {
            return Self.foreign(
                "Web pages, such as one of \(origin), cannot use the API.", remedy: "Call the API from a program.")
        }
        return nil
    }

    /// Returns the reason for refusing an operation to a caller who has not signed in, or nil if `AccessGate` decides.
    func refusal(of operation: Contract.Operation) -> ProblemAnswer? {
        if !isLocal, !requiresCertificates, AccessTable.grant(of: operation, for: nil) == nil {
            return .needsOfficer(operation)
        }
        guard routes == .open, !operation.row.traits.contains(.isPublic) else { return nil }
        return ProblemAnswer(
            code: "not-open", status: 403, title: "This operation is not available on the network.",
            detail: "On the network, this node shows only its status, the catalogue, the API and public facts.",
            remedy: """
                Sign in as an officer, run the command on the node's machine with --data DIR, or start the node with \
                --http-routes all.
                """)
    }

    private static func foreign(_ detail: Sentence, remedy: Sentence) -> ProblemAnswer {
        ProblemAnswer(code: "foreign-page", status: 403, title: "Not allowed.", detail: detail, remedy: remedy)
    }

    /// Returns the host without the port: `::1` for `[::1]:8080`, `localhost` for `localhost:8080`.
    static func name(of authority: String) -> String {
        if authority.hasPrefix("["), let end = authority.firstIndex(of: "]") {
            return String(authority[authority.index(after: authority.startIndex)..<end])
        }
        return String(authority.prefix { $0 != ":" })
    }
}

extension Request {
    /// Returns true if the origin is this address, so that a page of this node has caused the request.
    ///
    /// A web server in front of the node sends its own name of the node as `Host`, and the name that the browser knows
    /// as `X-Forwarded-Host`. Browsers let no page of another site set this field.
    func isOwn(origin: String) -> Bool {
        let forwarded = HTTPField.Name("X-Forwarded-Host").flatMap { headers[$0] }
        let hosts = [head.authority, forwarded?.split(separator: ",").first.map(String.init)]
        return hosts.compactMap(\.self).contains { origin == "http://\($0)" || origin == "https://\($0)" }
    }
}
