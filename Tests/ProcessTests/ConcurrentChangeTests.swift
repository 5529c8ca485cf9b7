import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Changes of one record, and cards with one id, at nodes that cannot reach each other.
    @Suite struct ConcurrentChanges {
        private let cluster: TestCluster
        private var centre: Seat { cluster.centre }
        private static let look = ["--basis", "test", "--purpose", "training"]

        init() throws {
            let cluster = try TestCluster()
            self.cluster = cluster
        }

        @Test func anOfflineOfficeAndTheCentreChangeTheSameRecords() throws {
            let office = try cluster.join("KZ-75")
            let wanted = try submit("WN-1", "w", at: office)
            let (verdict, cancelled) = (try submit("CT-1", "v", at: office), try submit("CT-1", "x", at: office))
            try office.waitForEmptyBacklog()
            office.stop()
            try correct(wanted, "measure=LOCATE", at: centre)
            try correct(wanted, "description.hair=", at: centre)
            try correct(verdict, #"articles=[{"code":"CC-189","part":"2"}]"#, at: centre)
            _ = try centre.done(["record", "cancel", cancelled, "--reason", "ERR"])
            centre.stop()
            try office.start()
            try submit("WN-1", "w1", correcting: "w", ["initiator": "Бостандық"], at: office)
            try correct(wanted, "description.hair=сары", at: office)
            try submit("CT-1", "v1", correcting: "v", Self.article("CC-190"), at: office)
            try correct(cancelled, "sentence_months=12", at: office)
            try centre.start()
            for node in [centre, office] {
                try untilTrue("three conflicts") {
                    try conflicts(at: node) == ["articles", "description.hair", "kind"]
                }
                let fields = try show(wanted, at: node)["fields"]
                #expect(fields["measure"].text == "LOCATE" && fields["initiator"].text == "Бостандық")
                #expect(try articles(verdict, at: node) == ["CC-190"])
                #expect(try show(cancelled, at: node)["state"].text == "cancelled")
            }
            for (number, field) in [(verdict, "articles"), (wanted, "description.hair"), (cancelled, "kind")] {
                let choice = ["--field", field, "--choice", "2", "--reason", "ERR"]
                _ = try centre.done(["discrepancy", "resolve", number] + choice + Self.look)
            }
            for node in [centre, office] {
                try untilTrue("no conflict") { try conflicts(at: node).isEmpty }
                #expect(try articles(verdict, at: node) == ["CC-189"])
                #expect(try !show(wanted, at: node)["fields"]["description.hair"].exists)
                #expect(try show(cancelled, at: node)["state"].text == "accounted")
            }

            try submit("WN-1", "w2", correcting: "w", ["initiator": "Медеу"], at: office)
            #expect(try show(wanted, at: office)["fields"]["measure"].text == "LOCATE", "online, too")
        }

        @Test func anOlderCorrectionAfterANewerOneMakesTheWantedCheckAskFirst() throws {
            let office = try cluster.join("KZ-75")
            let wanted = try submit("WN-1", "w", at: office)
            func send(_ id: String, _ measure: String, on day: String) throws -> [String?] {
                try submit("WN-1", id, correcting: "w", ["measure": measure, "doc_date": day], at: office)
                try office.waitForEmptyBacklog()
                let found = try centre.json(["person", "find", "--iin", "850707100017"] + Self.look)
                let search = try #require(found["wanted"]["searches"].list.first)
                let findings = try show(wanted, at: centre)["findings"].list.map { $0["code"].text }
                return [search["state"].text, search["entry"]["search"]["measure"].text]
                    + findings.filter { $0 == "R372" }
            }
            #expect(try send("new", "LOCATE", on: "2026-03-15") == ["wanted", "LOCATE"])
            #expect(try send("old", "DETAIN", on: "2026-03-11") == ["ask_first", "LOCATE", "R372"])
            let candidates = try show(wanted, at: centre)["discrepancies"].list.flatMap { $0["values"].list }
            #expect(candidates.map { $0["document_date"].text } == ["2026-03-15", "2026-03-11"])
            #expect(try send("last", "LOCATE", on: "2026-03-16") == ["wanted", "LOCATE"])
        }

        @Test func aChangeBackAtANodeThatIsNoPartnerMakesTheWantedCheckAskFirst() throws {
            let first = try cluster.join("KZ-75")
            let second = Seat(name: "kz-75-2", directory: cluster.folder.path("kz-75-2"))
            _ = try second.done(["node", "join", "--name", second.name, "--token", cluster.token("KZ-75")])
            try second.start()
            defer { second.stop() }
            let wanted = try submit("WN-1", "w", ["measure": "LOCATE"], at: first)
            try untilTrue("the copy") { try second.recordCount() == 1 }
            centre.stop()
            try submit("WN-1", "w1", correcting: "w", ["measure": "DETAIN"], at: first)
            try submit("WN-1", "w2", correcting: "w", ["measure": "LOCATE"], at: second)
            try centre.start()
            try untilTrue("the conflict") { try conflicts(at: centre) == ["measure"] }
            let found = try centre.json(["person", "find", "--iin", "850707100017"] + Self.look)
            #expect(found["wanted"]["state"].text == "ask_first")
            #expect(try show(wanted, at: centre)["findings"].list.contains { $0["code"].text == "R372" })
        }

        @Test func disconnectedPartnersMixNoCardsAndCountARetryOnce() throws {
            let (first, second) = try Partners().pair(in: cluster)
            let verdict = try submit("CT-1", "v", at: first)
            try untilTrue("the copy") { try second.recordCount() == 1 }
            centre.stop()
            second.stop()
            let change = Self.article("CC-189").merging(["sentence_months": 36]) { $1 }
            try submit("CT-1", "v1", correcting: "v", change, at: first)
            try correct(verdict, "sentence_months=12", at: first)
            try correct(verdict, #"articles=[{"code":"CC-190","part":"2"}]"#, at: first)
            let (one, crime) = (try submit("WN-1", "17", at: first), try submit("CR-1", "18", at: first))
            try submit("WN-1", "c", correcting: "17", ["initiator": "Медеу"], at: first)
            first.stop()
            try second.start()
            try submit("CT-1", "v1", correcting: "v", change, at: second)
            let otherIIN = "850707100027"
            let person: [String: Any] = [
                "iin": otherIIN, "identity_kind": "EST", "surname": "Оспанов", "name": "Ержан",
                "birth_date": "1985-07-07", "sex": "M", "citizenship": "KZ",
                "birth_place": ["country": "KZ", "text": "Алматы"],
            ]
            let otherMan: [String: Any] = ["measure": "LOCATE", "person": person]
            let other = try submit("WN-1", "17", otherMan, at: second)
            let notice = try submit("WN-1", "18", at: second)
            try submit("WN-1", "c", correcting: "18", ["initiator": "Алатау"], at: second)
            try first.start()
            try untilTrue("the partner's cards") { try first.recordCount() == 5 }
            #expect(try submit("WN-1", "17", otherMan, at: first) == other)
            let found = try first.json(["record", "search", "--iin", otherIIN] + Self.look)["records"].list
            #expect(found.map { $0["provisional"].text } == [other])
            try correct(other, "initiator=Бостандық", at: first)
            _ = try first.done(["record", "cancel", notice, "--reason", "DUP"])
            try centre.start()
            for node in [first, second] { try node.waitForEmptyBacklog() }
            for node in [centre, first, second] {
                try untilTrue("\(node.name) has all") { try show(notice, at: node)["state"].text == "cancelled" }
                let records = try [one, other, notice, crime].map { try show($0, at: node) }
                #expect(records.map { $0["kind"].text } == ["WN-1", "WN-1", "WN-1", "CR-1"])
                #expect(records.map { $0["fields"]["initiator"].text } == ["Медеу", "Бостандық", "Алатау", nil])
                #expect(records.map { $0["fields"]["measure"].text } == ["DETAIN", "LOCATE", "DETAIN", nil])
                #expect(records[3]["state"].text != "cancelled")
                #expect(try show(verdict, at: node)["fields"]["sentence_months"].integer == 12)
                #expect(try articles(verdict, at: node) == ["CC-190"])
                #expect(try conflicts(at: node).isEmpty && node.records().count == 5)
            }
            #expect(try show(one, at: centre)["findings"].list.contains { $0["code"].text == "D008" })
            for iin in ["850707100017", otherIIN] {
                let wanted = try centre.json(["person", "find", "--iin", iin] + Self.look)["wanted"]
                let measure = wanted["searches"].list.first?["entry"]["search"]["measure"].text
                #expect(measure == (iin == otherIIN ? "LOCATE" : "DETAIN"))
            }
            let numbers = try [one, other].compactMap { try show($0, at: centre)["number"].text }
            let join = try centre.run(["record", "join"] + numbers + ["--basis", "test"])
            #expect(join.status == 1 && join.errors.contains("cancel one record"), "\(join)")
        }

        @Test func anAdoptedCardShowsNoStepsOfAnotherCardWithItsId() throws {
            let lost = try cluster.join("KZ-75")
            centre.stop()
            let adopted = try submit("CR-4", "file", ["sheets": 12], at: lost)
            lost.stop()
            try centre.start()
            let token = try centre.done(["cluster", "token", "--territory", "KZ-75"]).output.prefix { $0 != "\n" }
            let heir = Seat(name: "kz-75-2", directory: cluster.folder.path("kz-75-2"))
            _ = try heir.done(["node", "join", "--name", heir.name, "--token", String(token), "--rebuild"])
            try heir.start()
            defer { heir.stop() }
            // A rebuilt node restarts once it has the downlink, which can interrupt a command.
            try untilTrue("the downlink") { heir.log.contains("the centre has been heard") }
            var own = ""
            try untilTrue("both cards are registered") {
                own = try submit("CR-4", "file", at: heir)
                return try !submit("CR-5", "loan", ["case_ref": "POL-KZ-75/file"], at: heir).isEmpty
            }
            try heir.waitForEmptyBacklog()
            heir.stop()
            _ = try heir.done(["node", "adopt", lost.directory])
            try heir.start()
            try untilTrue("the adopted card") { try centre.recordCount() == 3 }
            for node in [centre, heir] {
                #expect(try states(of: [own, adopted], at: node) == ["ISSUED", "STORED"], "\(node.name)")
            }
        }

        @Test func aStepCountsForOnlyOneOfThePartnersCardsWithOneId() throws {
            let (first, second) = try Partners().pair(in: cluster)
            second.stop()
            let one = try submit("CR-4", "file", at: first)
            try first.waitForEmptyBacklog()
            centre.stop()
            first.stop()
            try second.start()
            let other = try submit("CR-4", "file", ["sheets": 12], at: second)
            try first.start()
            try centre.start()
            let loan = try submit("CR-5", "loan", ["case_ref": other, "sheets": 12], at: second)
            for node in [centre, first, second] {
                try untilTrue("\(node.name) has all") { try node.recordCount() == 3 }
                #expect(try states(of: [one, other, loan], at: node) == ["STORED", "ISSUED", "ISSUED"])
                let link = try #require(try show(loan, at: node)["references"].list.first?["number"].text)
                #expect(try show(link, at: node)["fields"]["sheets"].integer == 12, "\(node.name)")
            }
            let fields = ["movement=STORED"]
            let refused = try first.run(["desk", "take", other] + fields)
            #expect(refused.status != 0 && refused.errors.contains("would count for another card"), "\(refused)")
            _ = try second.done(["desk", "take", other] + fields)
            try second.waitForEmptyBacklog()
            #expect(try states(of: [one, other], at: centre) == ["STORED", "STORED"])
        }

        private func states(of numbers: [String], at node: Seat) throws -> [String?] {
            try numbers.map { try node.json(["desk", "show", $0])["state"].text }
        }

        private static func article(_ code: String) -> [String: Any] { ["articles": [["code": code, "part": "2"]]] }

        /// Submits the whole example card of a kind with some changes, and returns its number.
        @discardableResult
        private func submit(
            _ kind: String, _ id: String, correcting earlier: String? = nil, _ changes: [String: Any] = [:],
            at node: Seat
        ) throws -> String {
            let example = try Program.run(["catalogue", "show", kind, "--example"]).output
                .replacing("KZ-39", with: "KZ-75").replacing("1519928", with: "1526384")
            var card = try #require(try JSONSerialization.jsonObject(with: Data(example.utf8)) as? [String: Any])
            card.merge(changes) { $1 }
            card["doc_id"] = id
            if let earlier { card.merge(["kind": "COR", "supersedes": earlier, "correction_reason": "ERR"]) { $1 } }
            let file = cluster.folder.path(UUID().uuidString + ".jsonl")
            try JSONSerialization.data(withJSONObject: card).write(to: URL(fileURLWithPath: file))
            _ = try node.register(file, receipts: file + ".receipts")
            return try #require(try Receipts.numbers(file + ".receipts").first)
        }

        private func correct(_ number: String, _ change: String, at node: Seat) throws {
            _ = try node.done(["record", "correct", number, "--set", change, "--reason", "ERR"])
        }

        private func show(_ number: String, at node: Seat) throws -> Reading {
            try node.json(["record", "show", number] + Self.look)
        }

        private func articles(_ number: String, at node: Seat) throws -> [String?] {
            try show(number, at: node)["fields"]["articles"].list.map { $0["code"].text }
        }

        private func conflicts(at node: Seat) throws -> [String] {
            try node.json(["discrepancy", "list"] + Self.look)["discrepancies"].list.compactMap { $0["field"].text }
                .sorted()
        }
    }
}
