import Foundation
import Glibc
import TestSupport
import Testing

extension ProcessTests {
    /// The network API over HTTPS, as curl, Python and `esep` use it. They verify the node by the cluster's authority,
    /// or by the one that is limited to the node's names.
    @Suite(.serialized) struct HTTPS {
        /// Centre whose network API is on loopback. The node is stopped.
        private static func centre() throws -> (cluster: TestCluster, port: Int, authority: String) {
            let cluster = try TestCluster()
            let port = try Ports.free()
            _ = try cluster.centre.done(["node", "address", "--http", "127.0.0.1:\(port)"])
            #expect(cluster.centre.stop() == 0)
            return (cluster, port, cluster.centre.directory + "/tls/authority.pem")
        }

        @Test func clientsThatTrustTheAuthorityVerifyTheNodeByItsName() throws {
            let (cluster, port, authority) = try Self.centre()
            cluster.centre.extra = ["--http-name", "localhost"]
            try cluster.centre.start()

            let answer = try Tool.curl(port, ["--cacert", authority, "--include"])
            #expect(answer.status == 0 && answer.output.hasPrefix("HTTP/1.1 200"), "\(answer)")
            let head = answer.output.lowercased()
            for field in [
                "strict-transport-security: max-age=", "x-content-type-options: nosniff",
                "referrer-policy: no-referrer",
                "content-security-policy: default-src 'none'",
            ] {
                #expect(head.contains(field), "\(field)")
            }
            #expect(try Tool.curl(port, []).status == 60, "curl does not know the authority")
            #expect(try Tool.curl(port, ["--cacert", authority, "--tls-max", "1.2"]).status == 35)

            let python = try Tool.python(port, authority: authority)
            #expect(python.output.hasPrefix("TLSv1.3 ") && python.output.contains("HTTP/1.1 200"), "\(python)")
            let stranger = try Tool.python(port, authority: nil)
            #expect(stranger.status != 0 && stranger.output.contains("CERTIFICATE_VERIFY_FAILED"), "\(stranger)")

            #expect(cluster.centre.stop() == 0)
            cluster.centre.extra = []
            try cluster.centre.start()
            #expect(try Tool.curl(port, ["--cacert", authority]).status == 0, "the node keeps the name")

            let place = ["node", "status", "--address", "https://localhost:\(port)"]
            let limited = cluster.centre.directory + "/tls/web-authority.pem"
            for authority in [authority, limited] {
                let trusting = try Program.run(place + ["--authority", authority])
                #expect(trusting.status == 0, "\(trusting)")
            }
            #expect(try Program.run(place).status == 1)
            #expect(try Tool.curl(port, ["--cacert", limited]).status == 0)
            let office = try Tool.python(port, authority: limited)
            #expect(office.output.contains("HTTP/1.1 200"), "\(office)")
        }

        @Test func newAndMovedMembersKeepTheCAAndTheCheckNamesOneThatDoesNot() throws {
            let (cluster, port, _) = try Self.centre()
            let (first, second) = (cluster.centre, Seat(name: "centre-2", directory: cluster.folder.path("centre-2")))
            let (names, authority) = (["--http-name", "localhost"], cluster.folder.path("first-day.pem"))
            func restart(_ node: Seat, _ options: [String]) throws {
                node.stop()
                node.extra = options
                try node.start()
            }
            func isTrusted(_ ip: String) throws -> Bool {
                try Tool.curl(port, ["--cacert", authority, "--resolve", "localhost:\(port):\(ip)"]).status == 0
            }
            func check() throws -> String { try first.run(["cluster", "check"]).output }
            try restart(first, names)
            try TestFile.write(try TestFile.bytes(first.directory + "/tls/web-authority.pem"), to: authority)
            _ = try first.done(["node", "address", "--http", "127.0.0.3:\(port)"])
            try restart(first, names)
            #expect(try isTrusted("127.0.0.3"))

            let addresses = ["--listen", "127.0.0.1:\(try Ports.free())", "--http", "127.0.0.2:\(port)"]
            _ = try second.done(
                ["node", "join", "--token", "-", "--name", second.name] + addresses,
                input: try first.done(["cluster", "token", "--role", "centre"]).bytes)
            try restart(second, names)
            _ = try first.done(["centre", "member", "add", second.name])
            try untilTrue("the first CA verifies the new member") { try isTrusted("127.0.0.2") }
            #expect(try !check().contains("HTTPS"))

            try restart(second, names + ["--http-exact-names"])
            #expect(try !isTrusted("127.0.0.2"))
            let remedy = ["--http-exact-names"] + names + ["--http-name", "127.0.0.1"]
            try untilTrue("the check names the member") {
                try check().contains("restart centre-2 with `\(remedy.joined(separator: " "))`")
            }
            try restart(second, remedy)
            #expect(try isTrusted("127.0.0.2"))
        }

        @Test func anOfficeIsWarnedOfACertificateWithoutAName() throws {
            let (cluster, port) = (try TestCluster(), try Ports.free())
            let seat = try cluster.join("KZ-75", starting: false)
            _ = try seat.done(["node", "address", "--http", "127.0.0.1:\(port)"])
            // Client certificates make even a loopback address use TLS.
            seat.extra = ["--http-clients", seat.directory + "/tls/authority.pem"]
            try seat.start()
            let check = try seat.run(["node", "status", "--nagios"])
            #expect(check.status == 1 && check.output.contains("certificate has no host name"), "\(check)")
        }

        @Test func aReplacedCertificateIsServedWithoutARestartAndABrokenOneIsNot() throws {
            let (cluster, port, authority) = try Self.centre()
            let folders = ["first", "second"].map { cluster.folder.path($0) }
            for folder in folders {
                _ = try cluster.centre.done(["cert", "issue", "--name", "localhost", "--out", folder])
            }
            let (certificate, key) = (folders[0] + "/cert.pem", folders[0] + "/key.pem")
            cluster.centre.extra = ["--http-cert", certificate, "--http-key", key]
            try cluster.centre.start()
            let running = cluster.centre.node?.id

            func served() throws -> String {
                let answer = try Tool.python(port, authority: authority)
                return answer.output.split(separator: " ").dropFirst().first.map(String.init) ?? "\(answer)"
            }
            let first = try served()
            try TestFile.write(try TestFile.bytes(folders[1] + "/key.pem"), to: key)
            try TestFile.write(try TestFile.bytes(folders[1] + "/cert.pem"), to: certificate)
            try untilTrue("the second certificate is served") { try served() != first }
            let second = try served()
            try TestFile.write(Array("no certificate".utf8), to: certificate)
            try untilTrue("the node reports the broken file") { cluster.centre.log.contains("cannot be used") }
            #expect(try served() == second)
            #expect(cluster.centre.node?.id == running && cluster.centre.node?.isRunning == true)
        }

        @Test func theCentreRenewsTheCertificateOfATerritoryOverItsLine() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75", starting: false)
            let (port, stick) = (try Ports.free(), cluster.folder.path("stick"))
            _ = try seat.done(["node", "address", "--http", "127.0.0.1:\(port)"])
            cluster.centre.stop()
            let clock = try ShimLibrary("clock")
            let issued = try Program.run(
                ["cert", "issue", "--name", "localhost", "--out", stick, "--data", cluster.centre.directory],
                environment: ["LD_PRELOAD": clock.path, "ESEP_CLOCK_AHEAD": "-\(500 * 86_400)"])
            #expect(issued.status == 0, "\(issued)")
            let given = try TestFile.bytes(stick + "/cert.pem")
            func curl() throws -> Int32 { try Tool.curl(port, ["--cacert", stick + "/authority.pem"]).status }

            seat.extra = ["--http-cert", stick + "/cert.pem", "--http-key", stick + "/key.pem"]
            try seat.start()
            #expect(try curl() == 60, "the certificate has ended")
            try cluster.centre.start()
            try untilTrue("clients accept the node again", tries: 600) { try curl() == 0 }
            #expect(try !"\(seat.json(["node", "status"])["warnings"])".contains("network API"))

            cluster.centre.stop()
            seat.stop()
            try seat.start()
            #expect(try curl() == 0, "the renewal outlives a restart")
            #expect(try TestFile.bytes(stick + "/cert.pem") == given)
        }

        @Test(.enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl"), "needs openssl"))
        func theStatusWarnsBeforeACertificateOfTheOperatorEnds() throws {
            let (cluster, _, _) = try Self.centre()
            let (certificate, key) = (cluster.folder.path("api.pem"), cluster.folder.path("api.key"))
            let clients = cluster.folder.path("clients.pem")
            let clock = try ShimLibrary("clock")
            func make(_ certificate: String, daysOld: Int, daysLeft: Int) throws {
                let made = try Tool(
                    [
                        "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-days", "\(daysOld + daysLeft)", "-subj", "/CN=localhost", "-keyout", key, "-out", certificate,
                    ], environment: ["LD_PRELOAD": clock.path, "ESEP_CLOCK_AHEAD": "-\(daysOld * 86_400)"])
                #expect(made.status == 0, "\(made)")
            }
            func warnings(of file: String) throws -> [String] {
                try cluster.centre.json(["node", "status"])["warnings"].list.compactMap(\.text)
                    .filter { $0.contains("is valid until") && $0.contains(file) }
            }
            try make(clients, daysOld: 300, daysLeft: 40)
            try make(certificate, daysOld: 300, daysLeft: 50)
            cluster.centre.extra = ["--http-cert", certificate, "--http-key", key, "--http-clients", clients]
            try cluster.centre.start()
            #expect(try warnings(of: certificate).count == 1)
            #expect(try warnings(of: clients).count == 1)
            try untilTrue("the list of the centre has the warning") {
                try cluster.centre.run(["cluster", "check", "--json"]).output.contains("network API is valid until")
            }
            let check = try cluster.centre.run(["cluster", "check", "--json"]).json
            let desk = try RawHTTP.exchange(socket: cluster.centre.socket, "GET", "/v1/desk").json
            let counted = desk["lines"].list.first { $0["work"].text == "warnings" }?["count"].integer
            #expect(counted == check["warnings"].list.count)
            let metrics = try RawHTTP.exchange(socket: cluster.centre.socket, "GET", "/metrics")
            #expect(String(decoding: metrics.body, as: UTF8.self).contains("esep_expiring{kind=\"web\"} 2\n"))
            // A program renews such a certificate every few weeks.
            try make(certificate, daysOld: 0, daysLeft: 50)
            try untilTrue("the new certificate is used") { try warnings(of: certificate).isEmpty }
        }

        @Test func onlyTheCentreCanSignACertificate() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75", starting: false)
            let named = try seat.run(["node", "start", "--http-name", "localhost"])
            #expect(named.status == 1 && named.errors.contains("esep cert issue"), "\(named)")
            let folder = cluster.folder.path("stick")
            let issue = ["cert", "issue", "--name", "localhost", "--out", folder]
            let refused = try seat.run(issue)
            #expect(refused.status == 1 && refused.errors.contains("only the centre"), "\(refused)")
            #expect(!FileManager.default.fileExists(atPath: folder))
            let running = try cluster.centre.run(issue)
            #expect(running.status == 0 && running.output.contains(folder + "/key.pem"), "\(running)")
            let modes = try ["/key.pem", "/cert.pem"].map {
                try FileManager.default.attributesOfItem(atPath: folder + $0)[.posixPermissions] as? NSNumber
            }
            #expect(modes.map { $0?.intValue } == [0o600, 0o644])
            let journal = try cluster.centre.json(["journal", "show", "--action", "certificate.issued"]).list
            #expect(journal.count == 1, "\(journal)")
        }
    }
}

extension Tool {
    fileprivate static func curl(_ port: Int, _ options: [String]) throws -> Tool {
        try Tool(["curl", "--silent", "--show-error"] + options + ["https://localhost:\(port)/v1/catalogue"])
    }

    /// Prints the version of TLS, the number of the node's certificate, and the start of an answer.
    fileprivate static func python(_ port: Int, authority: String?) throws -> Tool {
        let script = """
            import socket, ssl, sys
            context = ssl.create_default_context(cafile=sys.argv[2] if len(sys.argv) > 2 else None)
            context.verify_flags |= ssl.VERIFY_X509_STRICT
            with socket.create_connection(("127.0.0.1", int(sys.argv[1])), 10) as line:
                with context.wrap_socket(line, server_hostname="localhost") as tls:
                    tls.sendall(b"GET /v1/catalogue HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n")
                    print(tls.version(), tls.getpeercert()["serialNumber"], tls.recv(12).decode())
            """
        return try Tool(["python3", "-c", script, "\(port)"] + (authority.map { [$0] } ?? []))
    }
}
