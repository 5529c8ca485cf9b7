import Contract
import Foundation
import TestSupport
import Testing
import Vault

extension ProcessTests {
    /// Rights of all roles at real nodes over HTTPS, after officers are required.
    @Suite(.serialized) struct Rights {
        /// Operations that end a session or a node. They come last.
        private static let last: [Contract.Operation] = [.resetOwnPassword, .signOut]

        /// Returns the operations whose answer shows whether the caller had a right.
        private static var operations: [Contract.Operation] {
            Contract.Operation.all.filter { !last.contains($0) && $0 != .stopNode } + last
        }

        /// Compares the answer to each operation with the table.
        private func walk(_ role: OfficerRole?, as caller: HTTPSCaller) throws {
            for operation in Self.operations {
                let answer = try caller.ask(operation)
                let hasRight = AccessTable.grant(of: operation, for: role) != nil
                let isRefused = answer.status == 401 || answer.status == 403
                #expect(
                    isRefused != hasRight,
                    """
                    \(role?.rawValue ?? "anybody") \(operation.id): \(answer.status) \
                    \(String(decoding: answer.body.prefix(400), as: UTF8.self))
                    """)
                let isUnauthorized = answer.head.lowercased().contains("www-authenticate: bearer")
                #expect(isUnauthorized == (answer.status == 401), "\(operation.id): \(answer.head)")
            }
        }

        @Test func everyOperationIsAnsweredToExactlyTheRolesOfTheTable() throws {
            let bench = try OfficerBench()
            try walk(nil, as: bench.centre)
            for role in OfficerRole.allCases {
                let caller = try bench.signIn(role.rawValue, at: bench.centre)
                if role != .operator { #expect(try caller.ask(.stopNode).status == 403, "\(role)") }
                try walk(role, as: caller)
            }
            // The walk has ended the sessions of the first officers.
            let auditor = try bench.signIn("auditor-2", at: bench.centre)
            let journal = try auditor.send("GET", "/v1/journal?action=access.refused&officer=analyst").json
            #expect(journal.list.contains { $0["officer"].text == "officer:analyst" }, "\(journal)")
            let second = try bench.signIn("operator-2", at: bench.centre)
            #expect(try second.ask(.stopNode).status == 202)
        }

        @Test func aTerritoryAnswersItsRegistrarAndNoStranger() throws {
            let bench = try OfficerBench()
            try untilTrue("the territory knows that officers are required") {
                try bench.territory.ask(.listRecords).status == 401
            }
            var registrar = bench.territory
            try untilTrue("the territory signs its registrar in") {
                registrar = try bench.signIn("registrar", at: bench.territory)
                return true
            }
            try walk(nil, as: bench.territory)
            try walk(.registrar, as: registrar)
        }

        /// TLS proves the key of the certificate only to the node that the officer is connected to.
        @Test(.enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl"), "needs openssl"))
        func aClientCertificateOpensTheNationOnlyAtTheCentre() throws {
            let bench = try OfficerBench(certificateOf: "supervisor-2")
            var (centre, territory) = (bench.centre, bench.territory)
            #expect(try centre.ask(.listRecords).status == 401)
            (centre.certificate, territory.certificate) = (bench.certificate, bench.certificate)
            let person = #"{"iin":"850707100017","basis":"case 1","purpose":"check"}"#
            let found = try centre.send("POST", "/v1/persons/find", person)
            #expect(found.status == 200, "\(found)")
            #expect(try centre.ask(.stopNode).status == 403, "a supervisor does not run nodes")

            // Until the territory requires officers, it also answers callers whom it does not know.
            try untilTrue("the territory refuses strangers and knows the certificate") {
                try bench.territory.ask(.listRecords).status == 401 && territory.ask(.listRecords).status == 200
            }
            let refused = try territory.send("POST", "/v1/persons/find", person)
            let remedy = try refused.json["remedy"].text
            #expect(refused.status == 401 && remedy?.contains("a node of the centre") == true, "\(refused)")
        }
    }
}

extension HTTPSCaller {
    /// Sends a request that no operation can carry out: members of other requests, and numbers that do not exist.
    fileprivate func ask(_ operation: Contract.Operation) throws -> RawHTTP {
        let target = operation.path([
            "number": "2026/99999999", "kind": "CR-1", "form": "1-M", "type": "3", "code": "NOBODY", "approval": "9999",
        ])
        guard operation.row.method == .post else { return try send("GET", target + "?basis=case%201&purpose=check") }
        return try send("POST", target, #"{"basis":"case 1","purpose":"check","reason":"check"}"#)
    }
}

/// Centre and territory with an officer of each role, a second operator and a second auditor. Officers are required.
/// The officers belong to KZ-75. The login is the role. Both nodes serve HTTPS for `localhost`.
private final class OfficerBench {
    let cluster: TestCluster
    /// Callers of the nodes who have not signed in.
    let centre: HTTPSCaller
    let territory: HTTPSCaller
    /// Client certificate that belongs to one of the officers.
    let certificate: (chain: String, key: String)
    private var secrets: [String: (password: String, oneTimeSecret: String)] = [:]

    /// - Parameter certificateOf: login of a further officer who has a client certificate; nil for none.
    init(certificateOf holder: String? = nil) throws {
        cluster = try TestCluster()
        let seat = try cluster.join("KZ-75")
        let (folder, authority) = (cluster.folder, cluster.centre.directory + "/tls/authority.pem")
        certificate = (folder.path("officer.pem"), folder.path("officer.key"))
        centre = HTTPSCaller(port: try Ports.free(), authority: authority)
        territory = HTTPSCaller(port: try Ports.free(), authority: authority)
        let stick = folder.path("stick")
        _ = try cluster.centre.done(["cert", "issue", "--name", "localhost", "--out", stick])
        cluster.centre.extra = ["--http-name", "localhost"]
        seat.extra = ["--http-cert", stick + "/cert.pem", "--http-key", stick + "/key.pem"]
        for (node, caller) in [(cluster.centre, centre), (seat, territory)] {
            _ = try node.done(["node", "address", "--http", "127.0.0.1:\(caller.port)"])
            node.stop()
            node.extra += ["--http-routes", "all"]
            try node.start()
        }
        for login in OfficerRole.allCases.map(\.rawValue) + ["operator-2", "auditor-2"] { try add(login) }
        if let holder { try add(holder, certificate: makeCertificate()) }
        let required = try decide("/v1/config", #""requires_officers":true"#)
        guard required.status == 200 else { throw Self.failure(required) }
    }

    /// Makes the files of `certificate`, and returns the certificate as a JSON text.
    private func makeCertificate() throws -> String {
        let made = try Child(
            "/usr/bin/openssl",
            [
                "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "365",
                "-subj", "/CN=officer", "-keyout", certificate.key, "-out", certificate.chain,
            ])
        #expect(made.wait(seconds: 30) == 0)
        let text = String(decoding: try TestFile.bytes(certificate.chain), as: UTF8.self)
        return String(decoding: try JSONEncoder().encode(text), as: UTF8.self)
    }

    private func add(_ login: String, certificate: String? = nil) throws {
        let role = login.split(separator: "-")[0]
        let certified = certificate.map { #","certificate":\#($0)"# } ?? ""
        let officer = """
            "verb":"add","login":"\(login)","name":"Test","post":"Officer","body":"Office","role":"\(role)",\
            "territory":"KZ-75","from":"\(Today.text(daysAgo: 1))"\(certified)
            """
        let answer = try decide("/v1/officers", officer)
        try #require(answer.status == 200, "\(answer.head)")
        let json = try answer.json
        secrets[login] = (json["password"].text ?? "", json["one_time_secret"].text ?? "")
    }

    private func decide(_ target: String, _ members: String) throws -> RawHTTP {
        let act = #""act":"1-o","date":"\#(Today.text(daysAgo: 0))","basis":"Order 1""#
        return try RawHTTP.exchange(
            socket: cluster.centre.socket, "POST", target, body: Array("{\(members),\(act)}".utf8))
    }

    /// Returns the caller with a new session.
    func signIn(_ login: String, at caller: HTTPSCaller) throws -> HTTPSCaller {
        let (password, address) = secrets[login] ?? ("", "")
        let code = login == "registrar" ? "" : #","code":"\#(Authenticator.code(address))""#
        let answer = try caller.send(
            "POST", "/v1/sign-in", #"{"login":"\#(login)","password":"\#(password)"\#(code)}"#)
        guard answer.status == 201, let session = try answer.json["session"].text else { throw Self.failure(answer) }
        var officer = caller
        officer.session = session
        return officer
    }

    private static func failure(_ answer: RawHTTP) -> Child.Failure {
        Child.Failure(description: "\(answer.status): \(String(decoding: answer.body, as: UTF8.self))")
    }
}

/// Program that computes one-time codes, as on an officer's phone.
enum Authenticator {
    /// - Parameter address: `otpauth:` address with the secret in Base32 (RFC 4648).
    static func code(_ address: String) -> String {
        let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567")
        let secret = address.components(separatedBy: "secret=").last?.prefix { $0 != "&" } ?? ""
        var (bytes, bits, held): ([UInt8], Int, Int) = ([], 0, 0)
        for letter in secret {
            bits = (bits << 5 | (letters.firstIndex(of: letter) ?? 0)) & 0xFFFF
            held += 5
            guard held >= 8 else { continue }
            held -= 8
            bytes.append(UInt8(truncatingIfNeeded: bits >> held))
        }
        return OneTimeCode.code(bytes, step: OneTimeCode.step(atSeconds: UInt64(Date().timeIntervalSince1970)))
    }
}
