import Contract
import Foundation
import Glibc
import NodeBase
import Portal
import TestSupport
import Testing

/// Tests of a network port: what strangers can ask, and the rules of HTTP.
@Suite(.serialized) struct EarlyRequestCheckTests {
    /// Serves a fake node on loopback while `body` runs with the port.
    private func serving(
        _ access: NetworkAccess, _ body: @escaping @Sendable (Int) throws -> Void
    ) async throws {
        let folder = try TemporaryFolder()
        let port = try Ports.free()
        let node = try FakeNode(directory: folder.url.path, http: "127.0.0.1:\(port)")
        try await node.serve(access: access) { _ in
            // `body` blocks while it waits for answers. On its own thread it does not block the server.
            let result = await withCheckedContinuation { done in
                Thread.detachNewThread { done.resume(returning: Result { try body(port) }) }
            }
            try result.get()
        }
    }

    /// Sends the lines on one connection. Returns everything that the server sends before it closes.
    private static func exchange(_ port: Int, _ lines: [String]) throws -> String {
        let client = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(client) }
        var limit = timeval(tv_sec: 10, tv_usec: 0)
        setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        let connected = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(client, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard connected == 0 else { throw Child.Failure(description: "the port is closed: \(errno)") }
        let text = lines.joined(separator: "\r\n") + "\r\n\r\n"
        _ = text.withCString { send(client, $0, strlen($0), 0) }
        var answer: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 65_536)
        while answer.count < 1 << 24 {
            let count = recv(client, &buffer, buffer.count, 0)
            guard count > 0 else { break }
            answer += buffer[..<count]
        }
        return String(decoding: answer, as: UTF8.self)
    }

    private static func get(_ port: Int, _ target: String, _ headers: [String] = [], method: String = "GET") throws
        -> String
    {
        try exchange(port, ["\(method) \(target) HTTP/1.1", "Host: 127.0.0.1:\(port)", "Connection: close"] + headers)
    }

    @Test func theNetworkPortOfANewNodeShowsNoPersons() async throws {
        try await serving(NetworkAccess(routes: .open)) { port throws in
            #expect(try Self.get(port, "/v1/catalogue").hasPrefix("HTTP/1.1 200"))
            #expect(try Self.get(port, "/v1/openapi.json").hasPrefix("HTTP/1.1 200"))
            let open: Set<Contract.Operation> = [
                .listCatalogue, .showKind, .showSchema, .showExample, .listCodes, .showContract, .showStatus, .showNode,
                .signIn,
                .signOut, .checkProceeding,
            ]
            for operation in Contract.Operation.all where !open.contains(operation) {
                let target = operation.row.path.replacing("{number}", with: "2026/00000001")
                    .replacing("{", with: "").replacing("}", with: "")
                let answer = try Self.get(port, target, ["Content-Length: 0"], method: operation.row.method.rawValue)
                #expect(answer.hasPrefix("HTTP/1.1 403") && answer.contains("not-open"), "\(target): \(answer)")
            }
        }
    }

    @Test func aClientThatAsksFirstIsToldToSendTheBody() async throws {
        try await serving(NetworkAccess(routes: .all)) { port throws in
            let answer = try Self.exchange(
                port,
                [
                    "POST /v1/documents HTTP/1.1", "Host: 127.0.0.1:\(port)", "Connection: close",
                    "Content-Type: application/json", "Content-Length: 2", "Expect: 100-continue", "", "{}",
                ])
            #expect(answer.hasPrefix("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 "), "\(answer)")
            #expect(try !Self.get(port, "/v1/catalogue").contains("100 Continue"))
        }
    }

    @Test func aWebPageOfAnotherOriginIsRefused() async throws {
        try await serving(NetworkAccess(routes: .all)) { port throws in
            #expect(try Self.get(port, "/v1/catalogue", ["Origin: http://example.org"]).hasPrefix("HTTP/1.1 403"))
            let renamed = ["GET /v1/catalogue HTTP/1.1", "Host: 127.example.org:\(port)", "Connection: close"]
            #expect(try Self.exchange(port, renamed).hasPrefix("HTTP/1.1 403"))
        }
    }

    /// nginx asks by HTTP/1.0 and names the caller. Apache appends the caller to what the client has sent.
    @Test(
        arguments: [("127.0.0.1", "10.0.75.9"), ("10.0.0.2", "127.0.0.1"), (nil, "127.0.0.1")] as [(String?, String)])
    func onlyTheConfiguredWebServerNamesTheCaller(webServer: String?, known: String) async throws {
        try await serving(NetworkAccess(routes: .all, webServer: webServer)) { port throws in
            let body = #"{"login":"operator","password":"right"}"#
            for (version, callers) in [("1.0", "10.0.75.9"), ("1.1", "203.0.113.7, 10.0.75.9")] {
                let answer = try Self.exchange(
                    port,
                    [
                        "POST /v1/sign-in HTTP/\(version)", "Host: 127.0.0.1:\(port)", "Connection: close",
                        "X-Forwarded-For: \(callers)", "X-Forwarded-Host: esep.example", "X-Forwarded-Proto: https",
                        "Content-Type: application/json", "Content-Length: \(body.utf8.count)", "", body,
                    ])
                // The officers of the fake node answer with the address as name.
                #expect(answer.contains("\"\(known)\""), "\(answer)")
            }
        }
    }

    @Test func aRequestHasExactlyOneHostUnlessItIsAProbe() async throws {
        try await serving(NetworkAccess(routes: .all)) { port throws in
            for hosts in [[], ["Host: localhost", "Host: localhost"]] {
                let answer = try Self.exchange(port, ["GET /v1/catalogue HTTP/1.1", "Connection: close"] + hosts)
                #expect(answer.hasPrefix("HTTP/1.1 400"), "\(hosts)")
            }
            let probe = try Self.exchange(port, ["GET /livez HTTP/1.1", "Connection: close"])
            #expect(!probe.isEmpty && !probe.hasPrefix("HTTP/1.1 400"), "\(probe)")
        }
    }

    @Test func headHasNoBodyAndAWrongMethodGetsTheAllowedOnes() async throws {
        try await serving(NetworkAccess(routes: .all)) { port throws in
            let both = try Self.exchange(
                port,
                [
                    "HEAD /v1/catalogue HTTP/1.1", "Host: localhost", "", "GET /v1/catalogue HTTP/1.1",
                    "Host: localhost", "Connection: close",
                ])
            let parts = both.components(separatedBy: "\r\n\r\n")
            #expect(parts.count == 3 && parts[1].hasPrefix("HTTP/1.1 200"), "\(both.prefix(600))")
            let wrong = try Self.get(port, "/v1/catalogue", ["Content-Length: 0"], method: "DELETE")
            #expect(wrong.hasPrefix("HTTP/1.1 405"))
            #expect(wrong.lowercased().contains("allow: get, head"))
        }
    }

    /// `find` needs the body and `livez` does not, so one is answered after the deadline and the other before it.
    @Test(arguments: [("POST /v1/persons/find", "408"), ("GET /livez", "200")])
    func clientsWithSlowBodiesAreAnsweredAndLoseTheirPlaces(request: String, status: String) async throws {
        var access = NetworkAccess(routes: .all)
        access.bodySeconds = 1
        try await serving(access) { port throws in
            let connections = try (0..<8).map { _ in try RawSocket(port: port) }
            for connection in connections {
                connection.send("\(request) HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000\r\n\r\n{".utf8)
            }
            for connection in connections {
                let (bytes, isClosed) = connection.receiveAll()
                let answer = String(decoding: bytes, as: UTF8.self)
                #expect(isClosed && answer.hasPrefix("HTTP/1.1 \(status)"), "\(answer)")
            }
        }
    }

    @Test func queriesAreReadAsFormsWriteThem() throws {
        #expect(RequestTarget("/v1/journal?officer=A+B%2BC&officer=D")?.query == ["officer": "A B+C"])
        #expect(PercentCoding.decode("%+4") == nil)
        #expect(PercentCoding.decode("a+b") == "a+b")
    }
}
