import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Officers who sign in at a territory's node over HTTP, with and without the centre.
    @Suite(.serialized) struct OfficerSignIns {
        /// Node of KZ-75 that serves HTTP on loopback.
        struct Office {
            let cluster: TestCluster
            let seat: Seat
            let port: Int

            init(environment: [String: String] = [:]) throws {
                cluster = try TestCluster(environment: environment)
                port = try Ports.free()
                seat = Seat(name: "kz-75-1", directory: cluster.folder.path("kz-75-1"))
                let joined = try Program.run([
                    "node", "join", "--token", try cluster.token("KZ-75"), "--data", seat.directory, "--name",
                    seat.name,
                    "--http", "127.0.0.1:\(port)",
                ])
                guard joined.status == 0 else { throw Child.Failure(description: "\(joined)") }
                seat.environment = environment
                try seat.start()
            }

            func ask(
                _ method: String, _ target: String, _ members: [String: String] = [:], session: String? = nil
            ) throws -> RawHTTP {
                let connection = try RawSocket(port: port)
                let body = members.isEmpty ? [] : [UInt8](try JSONEncoder().encode(members))
                let head = [
                    "\(method) \(target) HTTP/1.1", "Host: 127.0.0.1:\(port)", "Connection: close",
                    "Content-Type: application/json", "Content-Length: \(body.count)",
                ]
                let authorization = session.map { ["Authorization: Bearer \($0)"] } ?? []
                connection.send(Array((head + authorization + ["", ""]).joined(separator: "\r\n").utf8) + body)
                return try RawHTTP(connection.receiveAll().bytes)
            }

            func signIn(_ login: String, _ password: String) throws -> RawHTTP {
                try ask("POST", "/v1/sign-in", ["login": login, "password": password])
            }

            /// Changes an officer at the centre, as an operator on its socket.
            func change(_ verb: String, _ login: String, _ members: [String: String] = [:]) throws -> Reading {
                let act = ["act": "17-o", "date": Today.text(daysAgo: 1), "basis": "Order 17"]
                let body = try JSONEncoder().encode(
                    members.merging(act) { first, _ in first }.merging(["verb": verb, "login": login]) { first, _ in
                        first
                    })
                let answer = try RawHTTP.exchange(
                    socket: cluster.centre.socket, "POST", "/v1/officers", body: [UInt8](body))
                guard (200..<300).contains(answer.status) else {
                    throw Child.Failure(description: String(decoding: answer.body, as: UTF8.self))
                }
                return try answer.json
            }

            /// Adds the registrar `a.serikova`. Returns the password, as soon as the territory knows it.
            func addRegistrar() throws -> String {
                let added = try change(
                    "add", "a.serikova",
                    [
                        "name": "Aigul Serikova", "post": "registrar", "body": "Committee, Almaty",
                        "role": "registrar", "territory": "KZ-75", "from": Today.text(daysAgo: 1),
                    ])
                let password = try #require(added["password"].text)
                try untilTrue("the password has arrived") { try signIn("a.serikova", password).status == 201 }
                return password
            }
        }

        @Test func aSuspensionEndsSessionsAndLastsUntilTheNodeResumesTheLogin() throws {
            let office = try Office()
            let (cluster, seat) = (office.cluster, office.seat)
            let first = try office.addRegistrar()
            let act = ["--act", "30-k", "--basis", "dismissal"]
            #expect(try cluster.centre.run(["officer", "suspend", "a.serikova"] + act).errors.contains("disable"))
            let session = try #require(try office.signIn("a.serikova", first).json["session"].text)
            #expect(cluster.centre.stop() == 0)
            #expect(try seat.run(["officer", "suspend", "b.unknown"] + act).errors.contains("knows no officer"))
            _ = try seat.done(["officer", "suspend", "a.serikova"] + act)
            _ = try seat.done(["officer", "resume", "a.serikova"] + act)
            #expect(try seat.done(["officer", "resume", "a.serikova"] + act).errors.contains("in effect already"))
            #expect(try office.ask("GET", "/v1/records", session: session).status == 401, "no session comes back")
            _ = try seat.done(["officer", "suspend", "a.serikova"] + act)
            #expect(try office.signIn("a.serikova", first).status == 401)

            // Neither a restart nor a new password from the centre ends the suspension.
            seat.stop()
            try cluster.centre.start()
            var second = ""
            try untilTrue("the centre gives a new password") {
                second = try office.change("reset", "a.serikova", ["act": "18-o"])["password"].text ?? ""
                return true
            }
            try seat.start()
            try untilTrue("the decision has arrived") { try seat.done(["officer", "list"]).output.contains("18-o") }
            #expect(try seat.done(["officer", "list"]).output.contains("suspended here"))
            #expect(try seat.done(["node", "status"]).output.contains("not disabled at the centre"))
            #expect(try office.signIn("a.serikova", second).status == 401)
            _ = try seat.done(["officer", "resume", "a.serikova"] + act)
            try untilTrue("the officer signs in") { try office.signIn("a.serikova", second).status == 201 }
            try untilTrue("the centre's journal has the lines") {
                let lines = try cluster.centre.json(["journal", "show", "--action", "officer.suspended"]).list
                return lines.count == 2 && lines[0]["purpose"].text?.hasPrefix("a.serikova, act 30-k") == true
            }
        }

        @Test func aRegistrarSignsInWithoutTheCentreAndADisabledOneNoMore() throws {
            let office = try Office()
            let (cluster, seat) = (office.cluster, office.seat)
            let file = try cluster.generate("KZ-75", count: 5, seed: 4)
            #expect(try seat.register(file)["accepted"].integer == 5)
            let password = try office.addRegistrar()

            #expect(cluster.centre.stop() == 0)
            let answer = try office.signIn("a.serikova", password)
            let session = try #require(try answer.json["session"].text, "\(answer.head)")
            let records = try office.ask("GET", "/v1/records", session: session)
            #expect(records.status == 200, "\(String(decoding: records.body, as: UTF8.self))")
            #expect(try office.signIn("a.serikova", "wrong").status == 401)
            #expect(try office.ask("GET", "/v1/records", session: "invented").status == 401)

            try cluster.centre.start()
            _ = try office.change("disable", "a.serikova")
            try untilTrue("the session has ended") {
                try office.ask("GET", "/v1/records", session: session).status == 401
            }
            let refused = try office.signIn("a.serikova", password)
            #expect(refused.status == 401 || refused.status == 429, "\(refused.head)")
            let actions = try seat.json(["journal", "show"]).list.compactMap { $0["action"].text }
            #expect(actions.contains("officer.signed-in") && actions.contains("officer.refused"))
        }
    }
}
