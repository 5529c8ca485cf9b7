import Foundation
import Synchronization
import TestSupport
import Testing

extension ProcessTests {
    /// Work that strangers and clerks can cause, beside requests that must not wait for it. The speed of the machine
    /// decides nothing: others must be served before the work ends.
    @Suite(.serialized) struct Crowds {
        private let office: OfficerSignIns.Office
        private let clerk: Browser
        private let cards: [[UInt8]]

        init() throws {
            // Sign-ins load a node only if passwords are hashed at their real cost.
            office = try OfficerSignIns.Office(environment: ["ESEP_INSECURE_TEST_KEYS": ""])
            clerk = try Browser(port: office.port, login: "a.serikova", password: office.addRegistrar())
            cards = try TestFile.lines(try office.cluster.generate("KZ-75", count: 40, seed: 71, kind: "CR-1"))
        }

        @Test func slowBodiesWrongSignInsAndLargeFilesKeepNobodyWaiting() throws {
            do {
                let clients = try slowClients()
                #expect(try office.ask("GET", "/livez").status == 200)
                #expect(try clerk.register(cards[0]) != nil)
                withExtendedLifetime(clients) {}
            }
            #expect(try clerk.signInWrongly() == 401)
            try untilTrue("others are served beside 16 wrong sign-ins", tries: 3) {
                try servesOthers(beside: Crowd(of: 16) { [clerk] in _ = try clerk.signInWrongly() })
            }
            #expect(try clerk.load(Self.table(1)) == 303)
            var rows = 500
            try untilTrue("others are served beside two imports", tries: 7) {
                // A fast machine needs a larger file. Otherwise it has read the file first.
                rows = min(2 * rows, 40_000)
                let table = try Self.table(rows)
                return try servesOthers(beside: Crowd(of: 2) { [clerk] in _ = try clerk.load(table) })
            }
        }

        /// Returns true if the node shows signs of life and registers a card while a client of the crowd still waits.
        private func servesOthers(beside crowd: Crowd) throws -> Bool {
            defer { crowd.end() }
            for _ in 0..<20 { #expect(try office.ask("GET", "/livez").status == 200) }
            let card = try #require(cards.randomElement())
            #expect(try clerk.register(card) != nil)
            return crowd.isWaiting
        }

        /// Connects 512 clients that announce a body and send its first byte.
        private func slowClients() throws -> [RawSocket] {
            try (0..<512).map { _ in
                let client = try RawSocket(port: office.port)
                client.send("POST /v1/sign-in HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000\r\n\r\n{".utf8)
                return client
            }
        }

        /// Returns a table with so many cards.
        private static func table(_ rows: Int) throws -> [UInt8] {
            let path = Repository.root.appendingPathComponent("Tests/Samples/00-clean-cr1.csv").path
            let lines = String(decoding: try TestFile.bytes(path), as: UTF8.self).split(separator: "\r\n").map(
                String.init)
            try #require(lines.count == 2)
            // The row has its number in two places: `-b-1;` and `-b-r1;`.
            let parts = lines[1].components(separatedBy: "-b-")
            try #require(parts.count == 3)
            let (first, second) = (parts[1].dropFirst(), parts[2].dropFirst(2))
            let all = (1...rows).map { "\(parts[0])-b-\($0)\(first)-b-r\($0)\(second)" }
            return Array(([lines[0]] + all).joined(separator: "\r\n").utf8)
        }

        /// Prints how long others wait beside 16 wrong sign-ins, two imports of 40,000 rows and 512 slow bodies. Give
        /// the optimised program in `ESEP_PROGRAM`.
        @Test(.enabled(if: ProcessInfo.processInfo.environment["ESEP_FIGURES"] != nil, "only with ESEP_FIGURES"))
        func timesOfOthersBesideAllOfThem() throws {
            let table = try Self.table(40_000)
            let crowds = [
                Crowd(of: 2) { [clerk] in _ = try clerk.load(table) },
                Crowd(of: 16, isEndless: true) { [clerk] in _ = try clerk.signInWrongly() },
            ]
            let clients = try slowClients()
            let clock = ContinuousClock()
            var (signs, registrations): ([Duration], [Duration]) = ([], [])
            for card in cards {
                signs.append(try clock.measure { _ = try office.ask("GET", "/livez") })
                registrations.append(try clock.measure { _ = try clerk.register(card) })
            }
            for crowd in crowds { crowd.end() }
            withExtendedLifetime(clients) {}
            for (what, times) in [("/livez", signs.sorted()), ("registration", registrations.sorted())] {
                print(
                    "figure: \(what) beside a crowd: median \(times[times.count / 2]), longest \(times.last ?? .zero)")
            }
        }
    }
}

/// Clients with a thread each.
private final class Crowd: Sendable {
    private let size: Int
    private let waiting: Atomic<Int>
    private let isOver = Atomic<Bool>(false)
    private let ended = DispatchSemaphore(value: 0)

    /// - Parameters:
    ///   - isEndless: true if each client repeats its request until `end`.
    ///   - request: returns or throws when the client has its answer.
    init(of size: Int, isEndless: Bool = false, _ request: @escaping @Sendable () throws -> Void) {
        self.size = size
        waiting = Atomic(size)
        for _ in 0..<size {
            Thread.detachNewThread {
                repeat { try? request() } while isEndless && !self.isOver.load(ordering: .relaxed)
                self.waiting.subtract(1, ordering: .relaxed)
                self.ended.signal()
            }
        }
    }

    /// True while a client has no answer.
    var isWaiting: Bool { waiting.load(ordering: .relaxed) > 0 }

    /// Waits until all clients have their answers.
    func end() {
        isOver.store(true, ordering: .relaxed)
        for _ in 0..<size { ended.wait() }
    }
}

/// Browser in which a clerk has signed in.
struct Browser: Sendable {
    private static let boundary = "border"

    private let port: Int
    private var session = ""
    /// Cookie of the pages, and the secret that their forms send back.
    private var cookie = ""
    private var token = ""

    init(port: Int, login: String, password: String, code: String? = nil) throws {
        self.port = port
        let credentials = Array(#"{"login":"\#(login)","password":"\#(password)"}"#.utf8)
        // A one-time code is valid once, so its owner gets no second session for the API.
        if code == nil {
            let answer = try Self.send(port, "POST", "/v1/sign-in", ["Content-Type: application/json"], credentials)
            session = try #require(try answer.json["session"].text, "\(answer.head)")
        }
        let page = try submit("sign-in", [("login", login), ("password", password), ("code", code ?? "")])
        let name = "set-cookie: "
        let field = page.head.split(separator: "\r\n").first { $0.lowercased().hasPrefix(name) }
        cookie = String(try #require(field, "\(page.head)").dropFirst(name.count).prefix { $0 != ";" })
        let form = String(decoding: try Self.send(port, "GET", "/en/import", ["Cookie: \(cookie)"]).body, as: UTF8.self)
        let found = form.firstMatch(of: /name="form-token" value="([^"]+)"/)?.output.1
        token = String(try #require(found, "\(form)"))
    }

    private static func send(
        _ port: Int, _ method: String, _ target: String, _ fields: [String], _ body: [UInt8] = []
    ) throws -> RawHTTP {
        let connection = try RawSocket(port: port)
        let head = [
            "\(method) \(target) HTTP/1.1", "Host: 127.0.0.1:\(port)", "Connection: close",
            "Content-Length: \(body.count)",
        ]
        connection.send(Array((head + fields + ["", ""]).joined(separator: "\r\n").utf8) + body)
        return try RawHTTP(connection.receiveAll().bytes)
    }

    /// Sends the form of a page.
    private func submit(
        _ page: String, _ fields: [(name: String, value: String)], file: [UInt8]? = nil
    ) throws -> RawHTTP {
        func part(_ name: String, _ value: [UInt8]) -> [UInt8] {
            Array("--\(Self.boundary)\r\nContent-Disposition: form-data; \(name)\r\n\r\n".utf8) + value + [13, 10]
        }
        var body = fields.flatMap { part("name=\"\($0.name)\"", Array($0.value.utf8)) }
        if let file { body += part("name=\"file\"; filename=\"cards.csv\"", file) }
        body += Array("--\(Self.boundary)--\r\n".utf8)
        let head = [
            "Origin: http://127.0.0.1:\(port)", "Cookie: \(cookie)",
            "Content-Type: multipart/form-data; boundary=\(Self.boundary)",
        ]
        return try Self.send(port, "POST", "/en/\(page)", head, body)
    }

    /// Returns a page, or the response to its form.
    func text(of page: String, form: [(name: String, value: String)] = []) throws -> String {
        let response =
            try form.isEmpty
            ? Self.send(port, "GET", "/en/" + page, ["Cookie: \(cookie)"])
            : submit(page, [("form-token", token)] + form)
        return String(decoding: response.body, as: UTF8.self)
    }

    /// Loads a file on the page "Import a file". Returns the status, as soon as the node has read the file.
    func load(_ table: [UInt8]) throws -> Int {
        try submit("import", [("form-token", token), ("kind", "CR-1"), ("do", "import")], file: table).status
    }

    /// Registers a card. Returns its number.
    func register(_ card: [UInt8]) throws -> String? {
        let fields = ["Authorization: Bearer \(session)", "Content-Type: application/json"]
        return try Self.send(port, "POST", "/v1/documents", fields, card).json["number"].text
    }

    /// Signs in with a login that nobody has. Returns the status.
    func signInWrongly() throws -> Int {
        let credentials = Array(#"{"login":"\#(UUID().uuidString)","password":"wrong"}"#.utf8)
        return try Self.send(port, "POST", "/v1/sign-in", ["Content-Type: application/json"], credentials).status
    }
}
