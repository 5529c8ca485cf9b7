import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Probes, metrics, alerts and support reports of real nodes.
    @Suite(.serialized) struct Monitoring {
        /// Returns the status and the text of an answer: `200 ready`.
        private static func ask(_ seat: Seat, _ target: String) throws -> String {
            let answer = try RawHTTP.exchange(socket: seat.socket, "GET", target)
            return "\(answer.status) " + String(decoding: answer.body, as: UTF8.self)
        }

        /// Returns the names of all metrics with this prefix in a text.
        private static func names(in text: String) -> Set<String> {
            let endings = ["_bucket", "_sum", "_count"]
            return Set(
                text.matches(of: /\b(?:esep|process)_[a-z_]+/).map { match in
                    let name = String(match.0)
                    return endings.first(where: name.hasSuffix).map { String(name.dropLast($0.count)) } ?? name
                })
        }

        @Test func alertsAndDashboardUseMetricsThatNodesHave() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let file = try cluster.generate("KZ-75", count: 100, seed: 41, faults: 0.2)
            let registered = try seat.register(file)["accepted"].integer ?? 0
            try seat.waitForEmptyBacklog()

            // A request appears in the metrics once it is answered.
            _ = try Self.ask(seat, "/metrics")
            let territory = try Self.ask(seat, "/metrics")
            let centre = try Self.ask(cluster.centre, "/metrics")
            #expect(territory.hasPrefix("200 # HELP"))
            #expect(territory.contains("\nesep_documents_registered_total \(registered)\n"), "\(territory)")
            #expect(territory.contains("\nesep_ready 1\n") && territory.contains("\nesep_backlog 0\n"))
            #expect(territory.contains("esep_requests_total{operation=\"submitDocuments\",status=\"200\"}"))
            #expect(centre.contains("\nesep_leads 1\n"), "\(centre)")
            #expect(centre.contains("esep_territory_connected{territory=\"KZ-75\"} 1\n"), "\(centre)")

            // These have no value without a partner. The tests of partners read them.
            let ofPartners = ["esep_copies", "esep_territory_copies"]
            let known = Self.names(in: territory).union(Self.names(in: centre)).union(ofPartners)
            for path in ["ops/watching/alerts.yml", "ops/watching/dashboard.json"] {
                let used = Self.names(in: try Repository.text(of: path))
                #expect(used.count > 10)
                #expect(used.subtracting(known) == [], "\(path) uses metrics that no node has")
            }
        }

        @Test func probesFailWhileANodeCannotWork() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            #expect(try Self.ask(seat, "/livez") == "200 alive\n")
            #expect(try Self.ask(seat, "/readyz") == "200 ready\n")
            #expect(try Self.ask(cluster.centre, "/readyz?x=1") == "200 ready\n")
            let good = try seat.run(["node", "status", "--nagios"])
            #expect([0, 1].contains(good.status) && good.output.hasPrefix("NODE "), "\(good)")

            // The copy of a directory registers nothing until the centre has answered.
            cluster.centre.stop()
            try untilTrue("the territory is offline") { try seat.status()["centre"]["connected"].flag == false }
            #expect(try Self.ask(seat, "/readyz") == "200 ready\n")
            seat.stop()
            let copy = Seat(name: "copy", directory: cluster.folder.path("copy"))
            try FileManager.default.copyItem(atPath: seat.directory, toPath: copy.directory)
            try copy.start()
            #expect(try Self.ask(copy, "/readyz") == "503 unready\n")
            #expect(try Self.ask(copy, "/livez") == "200 alive\n")
            let bad = try copy.run(["node", "status", "--nagios"])
            #expect(bad.status == 2 && bad.output.hasPrefix("NODE CRITICAL"), "\(bad)")
            copy.stop()
            let gone = try copy.run(["node", "status", "--nagios"])
            #expect(gone.status == 2 && gone.output.hasPrefix("NODE CRITICAL"), "\(gone)")
        }

        @Test func allSignalsReportAMemberThatIsNotAddedOrHasNoLeader() throws {
            let group = try CentreGroup.Group()
            try group.join("centre-4").expectOutage("is not a member", state: "starting")
            for node in group.nodes.dropFirst() { node.kill() }
            try group.nodes[0].expectOutage("has no leader", state: "read-only")
            try group.nodes[0].expectCentreOutage("")
        }

        @Test func aSupportReportHasNoNameOrNumberOfAPerson() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let file = try cluster.generate("KZ-75", count: 400, seed: 42)
            _ = try seat.register(file)
            try seat.waitForEmptyBacklog()
            let values = try People.personalValues(file)
            let asked = try #require(values.filter { $0.count == 12 && $0.allSatisfy(\.isNumber) }.sorted().first)
            _ = try seat.done(
                ["person", "find", "--iin", "-", "--basis", "case 2", "--purpose", "a test"],
                input: Array("\(asked)\n".utf8))

            var reports: [String] = []
            for isRunning in [true, false] {
                for node in [seat, cluster.centre] {
                    if !isRunning { node.stop() }
                    reports.append(cluster.folder.path("\(node.name)-\(isRunning).txt"))
                    _ = try node.done(["node", "report", "--to", reports[reports.count - 1]])
                }
            }
            let catalogue = try Secrecy.catalogueText()
            let scanner = ByteScanner(values.filter { !Secrecy.isWord($0, of: catalogue) })
            try Secrecy.expectNothing(scanner, reports)
            let texts = try reports.map { String(decoding: try TestFile.bytes($0), as: UTF8.self) }
            #expect(texts[0].contains("== Last log messages") && texts[0].contains("esep_ready 1"), "\(texts[0])")
            #expect(texts[2].contains("== Verified files") && texts[2].contains(": good. "), "\(texts[2])")
            let secret = try TestFile.bytes(seat.directory + ".secret")
            let digits = secret.map { String($0 >> 4, radix: 16) + String($0 & 15, radix: 16) }.joined()
            for text in texts {
                #expect(!text.contains(digits) && !text.contains(Data(secret).base64EncodedString().prefix(20)))
            }
            let again = try seat.run(["node", "report", "--to", reports[0]])
            #expect(again.status == 1 && again.errors.contains("exists already"), "\(again)")
        }
    }
}
