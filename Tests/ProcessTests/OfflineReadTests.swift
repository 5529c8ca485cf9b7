import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Reads at an office that is offline or being rebuilt, and results after its corrections have caused conflicts.
    @Suite struct OfflineReads {
        private let reasons = ["--basis", "test", "--purpose", "training"]
        /// Number of the person in the catalogue's examples, and two other valid numbers with the same birth date.
        private let iin = "850707100017"
        private let losingIIN = "850707100027"
        private let winningIIN = "850707100037"

        @Test func resultsThatRestOnConflictingValuesSaySoUntilTheConflictIsResolved() throws {
            let cluster = try TestCluster()
            let (centre, office) = (cluster.centre, try cluster.join("KZ-39"))
            let notice = try register("WN-1", at: office)
            func firstLine(_ query: String...) throws -> String {
                String(try centre.done(["person", "find"] + query + reasons).output.prefix { $0 != "\n" })
            }
            func certificate() throws -> String {
                let person = ["--iin", iin, "--surname", "Әбдірахманов", "--name", "Қайрат", "--birth", "1985-07-07"]
                let run = try centre.run(["personal", "certify", "--language", "en"] + person + reasons)
                #expect(run.errors.contains("WANTED") && !run.output.contains("WANTED"), "\(run)")
                #expect(run.status == (run.output.hasPrefix("Interim answer") ? 1 : 0), "\(run)")
                return run.output
            }
            _ = try centre.done(["outbox", "take", cluster.folder.path("earlier")])
            try apart(cluster, office) { node in
                try correct(notice, "description.hair=\(node === office ? "сары" : "ақ")", at: node)
            }
            let described = try firstLine("--iin", iin)
            #expect(described.hasPrefix("WANTED: DETAIN · conflicting values"), "\(described)")
            try apart(cluster, office) {
                try correct(notice, "initiator=\($0 === office ? "Алатау" : "Медеу")", at: $0)
            }
            #expect(try firstLine("--iin", iin).hasPrefix("WANTED, BUT ASK FIRST · conflicting values"))
            for field in ["description.hair", "initiator"] { try resolve(notice, field, at: centre) }

            let verdict = try register("CT-1", at: office)
            try apart(cluster, office) { node in
                try correct(notice, "measure=LOCATE", at: node)
                if node === office { try correct(notice, "measure=DETAIN", at: node) }
                try correct(verdict, "sentence_months=\(node === office ? 36 : 12)", at: node)
            }
            let line = try firstLine("--iin", iin)
            #expect(line.hasPrefix("WANTED, BUT ASK FIRST") && line.contains("conflicting values"), "\(line)")
            #expect(try centre.done(["account", "list"] + reasons).output.contains("conflicting values"))
            let paper = try certificate()
            #expect(paper.hasPrefix("Interim answer") || paper.contains("CONFLICTING VALUES"), "\(paper)")
            let sheet = try centre.done(["personal", "disclose", "--iin", iin, "--language", "en"] + reasons)
            #expect(sheet.output.contains("CONFLICTING VALUES"))
            let folder = cluster.folder.path("letters")
            _ = try centre.done(["outbox", "take", folder])
            let letters = try FileManager.default.contentsOfDirectory(atPath: folder)
                .map { try String(contentsOfFile: folder + "/" + $0, encoding: .utf8) }
            #expect(!letters.isEmpty && letters.allSatisfy { $0.contains("ПРОТИВОРЕЧИВЫЕ ЗНАЧЕНИЯ") })

            try resolve(notice, "measure", at: centre)
            try resolve(verdict, "sentence_months", at: centre)
            #expect(try !firstLine("--iin", iin).contains("conflicting") && !certificate().contains("CONFLICTING"))

            try apart(cluster, office) { node in
                try correct(notice, "person.iin=\(node === office ? winningIIN : losingIIN)", at: node)
                try correct(notice, "person.surname=\(node === office ? "Оспанов" : "Тлеуберген")", at: node)
            }
            for line in [
                try firstLine("--iin", losingIIN), try firstLine("--iin", winningIIN),
                try firstLine("--surname", "Тлеуберген", "--name", "Қайрат"),
            ] {
                #expect(line.contains("conflicting values") && !line.hasPrefix("Not wanted"), "\(line)")
            }
            try untilTrue("the office finds both values") { try search(office, "--iin", losingIIN) == [notice] }
            try resolve(notice, "person.iin", at: centre)
            #expect(try firstLine("--iin", losingIIN).hasPrefix("Not wanted"))
        }

        @Test func aHiddenIINAndAnEncryptedListAreMarkedExceptOnTheSheetOfASuspect() throws {
            let cluster = try TestCluster()
            let (centre, office) = (cluster.centre, try cluster.join("KZ-39"))
            func sheet() throws -> String {
                try centre.done(["personal", "disclose", "--iin", losingIIN, "--language", "en"] + reasons).output
            }
            let suspect = try register("CR-2", at: office)
            try apart(cluster, office) { node in
                try correct(suspect, "person.iin=\(node === office ? winningIIN : losingIIN)", at: node)
            }
            #expect(try !sheet().contains("CONFLICTING"))

            let verdict = try register("CT-1", at: office)
            func previous(_ name: String) -> String {
                #"person.previous_names=[{"surname":"\#(name)","to":"2019-05-20","document":"1142"}]"#
            }
            try correct(verdict, previous("Ахметов"), at: office)
            try apart(cluster, office) { node in
                let (number, name) = node === office ? (winningIIN, "Оспанов") : (losingIIN, "Тлеуберген")
                try correct(verdict, "person.iin=\(number)", at: node)
                try correct(verdict, previous(name), at: node)
            }
            #expect(try sheet().contains("CONFLICTING VALUES"))
            let marks = try centre.json(["person", "find", "--iin", winningIIN] + reasons)["conflicts"].list
            #expect(marks.flatMap { $0["fields"].list }.contains { $0.text == "person.previous_names" })
        }

        @Test func anOfflineOfficeFindsItsCardsAndCountsOnlyDocumentsAsWaiting() throws {
            let (cluster, port) = (try TestCluster(), try Ports.free())
            let secrets = try ["registrar", "requester"].map { role in
                let who = ["--name", "A \(role)", "--post", role, "--body", "Police", "--territory", "KZ-39"]
                return try cluster.centre.json(["officer", "add", role, "--role", role] + who + Acts.grounds)
            }
            let passwords = secrets.map { $0["password"].text ?? "" }
            let office = Seat(name: "kz-39-1", directory: cluster.folder.path("kz-39-1"))
            _ = try office.done(["node", "join", "--token", try cluster.token("KZ-39"), "--http", "127.0.0.1:\(port)"])
            try office.start()
            let notice = try register("WN-1", at: office)
            try untilTrue("the card is confirmed") { try office.confirmedCount() == 1 }
            // Accounts, passwords and confirmations travel separately. All passwords arrive in one list.
            try untilTrue("the office has both accounts") { try office.json(["officer", "list"]).list.count == 2 }
            try untilTrue("the office has the passwords") {
                let body = Array(#"{"login":"registrar","password":"\#(passwords[0])"}"#.utf8)
                return try RawHTTP.exchange(socket: office.socket, "POST", "/v1/sign-in", body: body).status == 201
            }
            let clerk = try Browser(port: port, login: "registrar", password: passwords[0])
            let code = Authenticator.code(try #require(secrets[1]["one_time_secret"].text))
            let officer = try Browser(port: port, login: "requester", password: passwords[1], code: code)
            #expect(try search(office, "--iin", iin) == [notice])
            cluster.centre.stop()

            for number in [iin, losingIIN] {
                let result = try office.run(["person", "find", "--iin", number] + reasons)
                #expect(result.status == 1 && result.output.hasPrefix("NOT KNOWN WHETHER WANTED"), "\(result)")
                #expect(result.output.contains(notice) == (number == iin) && !result.errors.contains("may have been"))
            }
            for (options, input) in [
                ([], "\(losingIIN)\n\(iin)"), (["--wanted"], "\(losingIIN)\n\(iin)"), (["--wanted"], iin),
            ] {
                let list = try office.run(
                    ["person", "find", "--iin", "-"] + options + reasons, input: Array(input.utf8))
                #expect(list.status == 1 && list.output.contains(notice), "\(list)")
                #expect(list.output.contains("NOT KNOWN WHETHER WANTED") && !list.output.contains("Not wanted"))
            }
            let page = try officer.text(
                of: "persons", form: [("iin", iin), ("basis", "test"), ("purpose", "training")])
            #expect(page.contains(notice) && page.contains("registers were not asked"))
            #expect(!page.contains("Not wanted") && !page.contains("before you retry"))
            let audited = try office.json(["journal", "show", "--officer", "requester", "--action", "record.list"])
            #expect(audited.list.count == 1)

            for text in [iin, "Абдрахманов", "Қайрат Әбдірахманов", "Әбдірахманов Қайрат 07.07.1985"] {
                #expect(try clerk.text(of: "records", form: [("find", text)]).contains(notice), "\(text)")
            }
            #expect(try clerk.text(of: "query?kind=WN-1&by1=month").contains("local=true"))
            #expect(try clerk.text(of: "query?kind=WN-1&local=true").contains("Local and provisional"))
            #expect(try search(office, "--case", "263900031000017") == [notice])
            #expect(try search(office, "--surname", "Әбдірахманов", "--name", "Ержан") == [])
            #expect(try office.run(["record", "search", "--iin", "850707100018"] + reasons).status == 1)

            try correct(notice, "measure=LOCATE", at: office)
            let record = try clerk.text(of: "records/" + notice)
            #expect(record.contains("Change saved, waiting to be sent") && record.contains("to be sent: 1</a>"))
            #expect(try clerk.text(of: "backlog").contains("correction"))
            #expect(try office.json(["record", "unsent"])["records"].list.map { $0["act"].text } == ["correct"])

            let end = try Desk(office).open(
                "WN-2", ["region": "KZ-39", "settlement": 1_519_928, "sender_subject": "POL-KZ-39"])
            #expect(try search(office, "--iin", iin) == [notice, end])
            let (accident, plan) = (try register("RA-1", at: office), try register("PL-1", at: office))
            #expect(try search(office, "--plate", "777 abc 10") == [accident])
            #expect(try search(office, "--bin", "940740000109") == [plan])
            try cluster.centre.start()
            try untilTrue("all is sent") { try office.json(["territory", "show"])["waiting_documents"].integer == 0 }
        }

        @Test func aHalfLoadedNodeSaysThatItsResultsAreIncomplete() throws {
            let cluster = try TestCluster()
            let first = try cluster.join("KZ-75")
            let file = try cluster.generate("KZ-75", count: 400, seed: 1, kind: "CR-1")
            _ = try first.register(file)
            try first.waitForEmptyBacklog()
            first.stop()
            let port = try #require(cluster.centreAddress.split(separator: ":").last.flatMap { Int($0) })
            let line = try Line(to: port, bytesPerSecond: 12_000)
            defer { line.cut() }
            let second = Seat(name: "kz-75-2", directory: cluster.folder.path("kz-75-2"))
            let partner = ["--partner", "127.0.0.1:\(try Ports.free())"]
            _ = try second.done(["node", "join", "--token", try cluster.token("KZ-75")] + partner)
            second.extra = ["--peer", line.address]
            try second.start()
            try untilTrue("some records have arrived") {
                try !second.ask("/v1/records?limit=1")["records"].list.isEmpty
            }
            cluster.centre.kill()
            second.stop()
            second.extra = []
            try second.start()
            try #require(try second.records().count < 400)

            #expect(try second.done(["record", "list", "--case", "1"]).errors.contains("INCOMPLETE"))
            let card = try #require(try TestFile.lines(file).last)
            let response = try RawHTTP.exchange(socket: second.socket, "POST", "/v1/documents", body: card).json
            #expect(response["warnings"].list.contains { $0["code"].text == "D010" })
            try cluster.centre.start()
            try untilTrue("the node is complete") { try second.done(["record", "list"]).errors.isEmpty }
            #expect(try second.records().count == 400)
            #expect(try !cluster.centre.done(["territory", "list"]).output.contains("territories offline"))
        }

        private func register(_ kind: String, at node: Seat) throws -> String {
            try Desk(node).register(node.done(["catalogue", "show", kind, "--example"]).bytes)
        }

        private func correct(_ number: String, _ change: String, at node: Seat) throws {
            _ = try node.done(["record", "correct", number, "--reason", "ERR", "--set", change])
        }

        private func resolve(_ number: String, _ field: String, at node: Seat) throws {
            _ = try node.done(["discrepancy", "resolve", number, "--field", field, "--choice", "1", "--reason", "ERR"])
        }

        private func search(_ node: Seat, _ query: String...) throws -> [String?] {
            try node.json(["record", "search"] + query + reasons)["records"].list.map { $0["provisional"].text }
        }

        /// Makes changes at the centre and then at the office, while the two cannot see each other.
        private func apart(_ cluster: TestCluster, _ office: Seat, change: (Seat) throws -> Void) throws {
            try office.waitForEmptyBacklog()
            office.stop()
            try change(cluster.centre)
            cluster.centre.stop()
            try office.start()
            try change(office)
            try cluster.centre.start()
            try office.waitForEmptyBacklog()
        }
    }
}
