import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Proceedings of the law from the first card to the answer, with the commands of officers.
    @Suite(.serialized) struct ProceedingStories {
        // MARK: Request for figures

        @Test func figuresAreRefusedWithoutALineAndReleasedOnceACourtOverrules() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            cluster.centre.stop()

            let number = try desk.open("RQ-1", ["asked_period": Today.quarter, "channel": "ORAL"])
            let shown = try desk.show(number)
            #expect(shown["state"].text == "OPEN" && shown["until"].exists, "\(shown)")
            #expect(shown["grounds"].list.map { $0["code"].text } == ["SR-01"], "\(shown)")
            let passed = try desk.take(number, "outcome=ANSWERED")
            #expect(passed.status == 1 && passed.errors.contains("P005"), "the ground is passed over: \(passed)")
            try desk.done(number, "outcome=REFUSED", "reasons=SR-01")
            #expect(try desk.letter(number, "kk").contains("25-бұйрық"))
            let paper = try desk.seat.done(["record", "paper", number, "--language", "kk"]).output
            #expect(paper.contains(number) && paper.contains(Today.quarter) && paper.contains("қолы"), "\(paper)")
            #expect(try desk.answer(number).status == 1, "only the centre releases an answer")

            try cluster.centre.start()
            try desk.seat.waitForEmptyBacklog()
            let centre = try Desk(cluster.centre)
            try untilTrue("the centre computes the same state") { try centre.state(number) == "REFUSED" }
            let early = try desk.answer(number)
            #expect(early.status == 1 && early.errors.contains("REFUSED"), "\(early)")

            try desk.done(number, "outcome=ANSWERED", "overruled=Court decision 2-114")
            try untilTrue("the answer is released") { try desk.answer(number).status == 0 }
            let released = try desk.answer(number)
            #expect(released.output.contains("Log position"), "\(released)")
            let journal = try cluster.centre.json(["journal", "show", "--action", "request.released"]).list
            #expect(journal.count == 2, "each answer has its own line: \(journal)")

            let unclear = try desk.open("RQ-1", ["asked_period": "весна 2026", "letter_no": "4-12/119"])
            let promised = try desk.take(unclear, "outcome=ANSWERED")
            #expect(promised.status == 1 && promised.errors.contains("“весна 2026” is not a month"), "\(promised)")
            #expect(try desk.state(unclear) == "OPEN", "the request can still be returned")

            let own = ["requester": "PRIVATE", "asked_period": Today.quarter, "letter_no": "4-12/120"]
            let question = try desk.open("RQ-1", own)
            try desk.done(question, "outcome=ANSWERED")
            try untilTrue("a private person gets the figures of a period that is not published") {
                try desk.answer(question).output.contains("The whole country: 0")
            }
        }

        // MARK: Acts of inspections

        @Test func anActWithABreachIsRefusedAndTheCorrectedOneIsRegistered() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            cluster.centre.stop()

            let long = try desk.open("IN-1", Self.act(days: 30, ["doc_id": "long"]), without: ["plan_ref"])
            #expect(try desk.show(long)["grounds"].list.map { $0["code"].text } == ["IA-03"])
            func correction(days: Int) throws -> [UInt8] {
                try desk.card(
                    "IN-1", Self.act(days: days, ["kind": "COR", "supersedes": "long", "correction_reason": "ERR"]),
                    without: ["plan_ref", "inspectors"])
            }
            let early = try correction(days: 30)
            #expect(try desk.refusal(early) == [])
            let norms = ["norm_kk=94-V Заңы, 27-3-бап", "norm_ru=Закон 94-V, ст. 27-3"]
            try desk.done(long, "decision=REFUSED", "reasons=IA-03", norms[0], norms[1])
            #expect(try desk.letter(long, "ru").contains("Закон 94-V, ст. 27-3"))
            #expect(
                try desk.refusal(correction(days: 4)) == ["P004"], "the sender changes an act that was decided on")
            #expect(try desk.refusal(early) == [], "the same correction is sent again")

            let right = try desk.open(
                "IN-1", Self.act(days: 4, ["replaces_ref": "INSP-KZ-39/long"]), without: ["plan_ref"])
            let registration = try desk.done(right, "decision=REG")
            #expect(try desk.letter(right, "en").contains(registration))

            try cluster.centre.start()
            try desk.seat.waitForEmptyBacklog()
            func figures() throws -> [Double?] {
                let report = try cluster.centre.json(["report", "run", "1-P-INSP", "--period", Today.quarter])
                return ["IP.01.REG", "IP.01.REFUSED"].map { code in
                    report["figures"].list.first {
                        $0["indicator"].text == code && $0["territory"].text == "KZ-39"
                    }?["value"].number
                }
            }
            try untilTrue("the form counts one of each") { try figures() == [1, 1] }
            try untilTrue("everybody can check the number on the letter") {
                let path = "/v1/checks/" + registration
                let check = try RawHTTP.exchange(socket: cluster.centre.socket, "GET", path)
                return try check.status == 200 && check.json["state_name"].text == "registered"
            }

            // The centre learns later that the act should not have been registered. The territory holds the act.
            try Desk(cluster.centre).done(right, "decision=REFUSED", "reasons=IA-05", norms[0], norms[1])
            try untilTrue("the territory hears of the decision") { try desk.state(right) == "REFUSED" }
            for seat in [desk.seat, cluster.centre] {
                let shown = try seat.json(["record", "show", right])["fields"]
                #expect(shown["registration_decision"].text == "REFUSED", "\(seat.name) shows the act: \(shown)")
            }
            try untilTrue("the form counts both as refused") { try figures()[1] == 2 }
        }

        /// Returns the fields of an act whose inspection begins in ten days and lasts so many days.
        private static func act(days: Int, _ more: [String: Any]) -> [String: Any] {
            let term = ["from": Today.text(daysAgo: -10), "to": Today.text(daysAgo: -10 - days)]
            return more.merging(["control_form": "PREV-V", "term": term]) { $1 }
        }

        // MARK: Terminated cases

        @Test func anIssuedCaseIsLateUntilItComesBack() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            cluster.centre.stop()

            let number = try desk.open("CR-4", without: ["archived_on", "shelf"])
            #expect(try desk.state(number) == "HANDED")
            let counted = ["movement=ACCEPTED", "volumes=2", "shelf=4-12"]
            let short = try desk.take(number, counted + ["sheets=417"])
            #expect(short.status == 1 && short.errors.contains("P011") && short.errors.contains("418"), "\(short)")
            #expect(try desk.take(number, counted + ["sheets=418"]).status == 0)
            #expect(try desk.letter(number, "ru").contains("418"), "a receipt for the body")
            func issue(until day: String) throws -> Program.Result {
                try desk.take(
                    number,
                    [
                        "movement=ISSUED", "to_body=POL-KZ-75", "return_by=\(day)", "request_no=4-12/118",
                        "request_date=\(Today.text(daysAgo: 3))", "signed_by=Оспанов Е. М.", "issue_ground=Сот сұрауы",
                        "volumes=2", "sheets=418",
                    ])
            }
            #expect(try issue(until: Today.text(daysAgo: 2)).status == 0)
            let again = try issue(until: Today.text(daysAgo: -20))
            #expect(again.status == 1 && again.errors.contains("P001"), "\(again)")
            #expect(again.errors.contains("Present state: issued"), "\(again)")
            #expect(again.errors.contains("«in the archive»"), "the next step: \(again)")
            #expect(try desk.list("--late") == [number])

            try cluster.centre.start()
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre lists the late case") { try Desk(cluster.centre).list("--late") == [number] }
            let back = try desk.done(number, "movement=STORED")
            #expect(try desk.list("--late").isEmpty)
            try untilTrue("the centre hears of the return") { try Desk(cluster.centre).list("--late").isEmpty }
            let step = try cluster.centre.json(["record", "show", back])
            #expect(step["fields"]["in_term"].flag == false, "the late return can be counted: \(step)")
        }

        @Test func aCaseIsDestroyedOnlyAtTheCentreAndByTwoOfficers() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let centre = cluster.centre
            let officers = try ["first", "second"].map { try SecondOfficer.Person($0, "supervisor", at: centre) }
            for officer in officers { #expect(try officer.signIn(at: centre) == 0) }
            _ = try desk.open("CR-3", ["doc_id": "suspended"])
            let running = try desk.card("CR-4", ["decision_ref": "suspended"])
            #expect(try desk.refusal(running) == ["P012"], "only terminated cases are handed over")
            _ = try desk.open("CR-3", ["doc_id": "end", "decision": "TERM-N"], without: ["per_person"])
            func handOver(months: Int) throws -> String {
                let day = Today.text(daysAgo: 100)
                let number = try desk.open(
                    "CR-4", ["decision_ref": "end", "handed_on": day, "archived_on": day, "retain_months": months])
                try desk.done(number, "movement=DUE")
                return number
            }
            let (number, kept) = (try handOver(months: 1), try handOver(months: 120))
            let act = [
                "movement=DESTROYED", "act_no=3-к", "act_date=\(Today.text(daysAgo: 0))", "method=SHRED",
                "chair=Лим О. В.", "member=Ахметов Д. С.", "answers=1", "volumes=2", "sheets=418",
            ]
            let local = try desk.take(number, act)
            #expect(local.status == 1 && local.errors.contains("P003"), "\(local)")
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre knows the proposal") { try Desk(centre).state(kept) == "DUE" }

            let early = try officers[0].run(["desk", "take", kept] + act, at: centre)
            #expect(early.status == 1 && early.errors.contains("must be kept until"), "\(early)")
            let unlawful = try officers[0].run(["desk", "take", number] + act, at: centre)
            #expect(unlawful.status == 1 && unlawful.errors.contains("no storage term"), "\(unlawful)")
            try Self.enactTerm(of: "CR-4", after: "handed_on", cluster)
            var asked = unlawful
            try untilTrue("the term of the nation has ended") {
                asked = try officers[0].run(["desk", "take", number] + act, at: centre)
                return asked.status == 3
            }
            #expect(asked.errors.contains("esep approve 1"), "\(asked)")
            #expect(try Desk(centre).state(number) == "DUE")
            let shown = try officers[1].run(["approve", "list", "--json"], at: centre)
            #expect(shown.output.contains(#""retain_until""#), "the second officer sees the day: \(shown)")
            let approved = try officers[1].run(["approve", "1"], at: centre)
            #expect(approved.status == 0, "\(approved)")
            #expect(try Desk(centre).state(number) == "DESTROYED")
            try untilTrue("the territory hears of it") { try desk.state(number) == "DESTROYED" }
        }

        /// Enacts a storage term that ends on the day on which it begins.
        private static func enactTerm(of kind: String, after field: String, _ cluster: TestCluster) throws {
            let folder = cluster.folder.path(Today.text(daysAgo: 0))
            _ = try cluster.centre.done(["catalogue", "export", folder])
            let term = #"{"kind":"\#(kind)","law":"Order 7","after":"\#(field)","years":0}"#
            try TestFile.write(Array(#"{"terms":[\#(term)]}"#.utf8), to: folder + "/storage_terms.json")
            _ = try cluster.centre.done(["catalogue", "enact", folder, "--act", "1", "--basis", "test"])
        }
    }
}
