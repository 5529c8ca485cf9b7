import Foundation
import Glibc
import TestSupport
import Testing

/// Programs that the sample client uses.
private enum SampleClientTools {
    static let areInstalled = ["/usr/bin/python3", "/usr/bin/openssl"].allSatisfy(
        FileManager.default.isExecutableFile)
}

extension ProcessTests {
    /// Client of `ops/clients` at a real node, with the key and the token of an agency.
    @Suite(.serialized, .enabled(if: SampleClientTools.areInstalled, "needs python3 and openssl"))
    struct SampleClient {
        private static let act = ["--act", "17-o", "--basis", "agreement 7"]

        private let cluster: TestCluster
        private let seat: Seat
        private let port: Int

        init() throws {
            cluster = try TestCluster()
            port = try Ports.free()
            seat = Seat(name: "kz-75-1", directory: cluster.folder.path("kz-75-1"))
            let joined = try Program.run([
                "node", "join", "--token", try cluster.token("KZ-75"), "--data", seat.directory, "--name", seat.name,
                "--http", "127.0.0.1:\(port)",
            ])
            guard joined.status == 0 else { throw Child.Failure(description: "\(joined)") }
            try seat.start()
        }

        /// Registers the sender with a new key, and stores the token for its program.
        private func registerAgency() throws {
            let (key, certificate) = (cluster.folder.path("police.key"), cluster.folder.path("police.pem"))
            let made = try Child(
                "/usr/bin/openssl",
                [
                    "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "365",
                    "-subj", "/CN=POLICE-75", "-keyout", key, "-out", certificate,
                ])
            #expect(made.wait(seconds: 30) == 0)
            let centre = cluster.centre
            _ = try centre.done(["sender", "register", "POLICE-75", "--cert", certificate] + Self.act)
            _ = try centre.done(
                [
                    "officer", "add", "police-75", "--name", "Program of the police", "--post", "program", "--body",
                    "City police", "--role", "registrar", "--territory", "KZ-75",
                ] + Self.act)
            let issued = try centre.json(
                ["officer", "token", "police-75", "--sender", "POLICE-75", "--to", Today.text(daysAgo: -30)] + Self.act)
            try TestFile.write(try #require(issued["token"].text).utf8, to: cluster.folder.path("token"))
            try untilTrue("the territory knows the token") {
                try seat.json(["officer", "list"])[0]["tokens"].list.count == 1
            }
        }

        /// Returns cards with the day of the new certificate, one on each line.
        private func cards(of sender: String, seed: Int) throws -> [UInt8] {
            let lines = try TestFile.lines(try cluster.generate("KZ-75", count: 3, seed: seed, kind: "CR-1"))
            return try lines.flatMap { line in
                var card = try #require(JSONSerialization.jsonObject(with: Data(line)) as? [String: Any])
                card["sender_subject"] = sender
                card["doc_date"] = Today.text(daysAgo: 0)
                return [UInt8](try JSONSerialization.data(withJSONObject: card)) + [0x0A]
            }
        }

        /// Starts the client. Its output goes to the file `name`.
        private func start(_ name: String, _ cards: [UInt8]) throws -> Child {
            let folder = cluster.folder
            try TestFile.write(cards, to: folder.path(name + ".ndjson"))
            let files = [
                open(folder.path(name + ".ndjson"), O_RDONLY | O_CLOEXEC),
                open(folder.path(name), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600),
            ]
            defer { for file in files { close(file) } }
            let client = Repository.root.appending(path: "ops/clients/submit.py").path
            return try Child(
                "/usr/bin/python3",
                [client, "http://127.0.0.1:\(port)"] + ["token", "police.key", "police.pem"].map(folder.path),
                streams: .init(input: files[0], output: files[1], errors: files[1]))
        }

        private func output(_ name: String) throws -> String {
            String(decoding: try TestFile.bytes(cluster.folder.path(name)), as: UTF8.self)
        }

        @Test func itSignsRepeatsAndReadsRefusals() throws {
            try registerAgency()
            let own = try cards(of: "POLICE-75", seed: 51)

            // The client has no answer at first, and repeats the document until the node is back.
            seat.stop()
            let waiting = try start("first", own)
            try seat.start()
            let isDone = waiting.wait(seconds: 90) == 0
            let printed = try output("first")
            #expect(isDone, "\(printed)")
            let numbers = printed.split(separator: "\n")
            #expect(numbers.count == 3 && numbers.allSatisfy { $0.contains(" KZ-75/") }, "\(numbers)")

            #expect(try start("again", own).wait(seconds: 60) == 0)
            #expect(try output("again") == output("first"), "a repeated document keeps its number")
            #expect(try seat.records().count == 3)

            // The token is bound to one sender.
            #expect(try start("foreign", cards(of: "COURT-10", seed: 52)).wait(seconds: 60) == 2)
            let refusal = try output("foreign")
            #expect(refusal.contains("document-refused"), "\(refusal)")
            #expect(try seat.records().count == 3)
        }

        // MARK: Requests

        /// Hands in a signed request for figures that a prosecutor may have. Returns its number.
        private func request(_ desk: Desk, from sender: String) throws -> String {
            let card = try desk.card(
                "RQ-1",
                [
                    "sender_subject": sender, "requester": "PROS", "channel": "KADAGALAU",
                    "asked_period": Today.quarter, "region": "KZ-75", "settlement": 1_526_384,
                ])
            guard sender == "POLICE-75" else { return try desk.register(card) }
            let files = ["police.key", "police.pem"].map(cluster.folder.path)
            let signed = try Program.run(["sender", "sign", "--key", files[0], "--cert", files[1]], input: card)
            guard signed.status == 0 else { throw Child.Failure(description: "\(signed)") }
            return try desk.register(signed.bytes)
        }

        /// Asks for the answer to a request as a program does.
        private func fetch(_ number: String, token: String) throws -> RawHTTP {
            try send("POST /v1/proceedings/\(number)/answer", token: token, "{}")
        }

        private func send(_ call: String, token: String, _ body: String = "") throws -> RawHTTP {
            let connection = try RawSocket(port: port)
            let head = [
                "\(call) HTTP/1.1", "Host: localhost:\(port)", "Connection: close", "Authorization: Bearer \(token)",
                "Content-Type: application/json", "Content-Length: \(body.utf8.count)",
            ]
            connection.send(Array((head.joined(separator: "\r\n") + "\r\n\r\n" + body).utf8))
            return try RawHTTP(connection.receiveAll().bytes)
        }

        @Test func aProgramFetchesTheLettersToItsOwnSenderAlone() throws {
            let desk = try Desk(seat)
            try registerAgency()
            let token = try output("token")
            let duty = ["--owes", "CR-1", "--territory", "KZ-75", "--date", Today.text(daysAgo: 70)]
            _ = try cluster.centre.done(["sender", "register", "POLICE-75"] + duty + Self.act)
            for agency in ["COURT-10", "POLICE-75"] {
                _ = try desk.open(
                    "SD-1",
                    ["agency": agency, "norm": "§ " + agency, "region": "KZ-75", "settlement": 1_526_384])
            }
            try seat.waitForEmptyBacklog()
            var box = try send("GET /v1/box", token: token)
            try untilTrue("the letter is in the box") {
                box = try send("GET /v1/box", token: token)
                return try box.json["letters"].list.count == 1
            }
            let letter = try box.json["letters"].list[0]["text"].text ?? ""
            #expect(letter.contains("§ POLICE-75") && !letter.contains("COURT-10"), "\(letter)")
            let next = try #require(try box.json["next"].text)
            let end = try send("GET /v1/box?after=\(next)&receipt=4-77", token: token)
            #expect(try end.json["letters"].list.isEmpty)
            #expect(try end.json["end"].flag == true)
            #expect(try end.json["owed"].list.map { $0["kind"].text } == ["CR-1"])
            let journal = try cluster.centre.json(["journal", "show", "--action", "box.opened"]).list
            #expect(journal.contains { $0["basis"].text == "4-77" }, "\(journal)")
        }

        @Test func aProgramFetchesTheAnswerToItsOwnRequestAlone() throws {
            let desk = try Desk(seat)
            try registerAgency()
            let token = try output("token")
            let (own, foreign) = (try request(desk, from: "POLICE-75"), try request(desk, from: "AKIMAT-75"))
            try seat.waitForEmptyBacklog()
            let early = try fetch(own, token: token)
            #expect(early.status == 422, "nobody has decided yet: \(early)")
            for number in [own, foreign] { try desk.done(number, "outcome=ANSWERED") }
            try seat.waitForEmptyBacklog()
            try untilTrue("the program gets its answer") { try fetch(own, token: token).status == 200 }
            #expect(try fetch(own, token: token).json["position"].exists)
            let refused = try fetch(foreign, token: token)
            #expect(refused.status == 403, "\(refused)")
            let journal = try cluster.centre.json(["journal", "show", "--action", "request.refused"]).list
            #expect(journal.count >= 2, "both refusals are in the journal: \(journal)")
        }
    }
}
