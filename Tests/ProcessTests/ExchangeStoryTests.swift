import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Questions of bodies about persons, with the commands of officers.
    @Suite(.serialized) struct ExchangeStories {
        @Test func aPersonIsShownOnlyUnderTheAskersOwnCase() throws {
            let cluster = try TestCluster()
            let line = try Line(to: Int(cluster.centreAddress.split(separator: ":")[1]) ?? 0)
            let (desk, far) = (try Desk(cluster.join("KZ-39")), try Desk(cluster.join("KZ-71", peer: line.address)))
            let asker = try Asker(cluster, at: desk)
            let own = "267100031000017"
            _ = try desk.open("WN-1", ["case_no": own])
            let stranger = try asker.ask(case: "263900031000099")
            // The case of the asker is registered, but its territory has no line.
            line.cut()
            let place: [String: Any] = ["region": "KZ-71", "settlement": 1_526_273]
            let numbers = ["case_no": own, "registration_no": own + "-1", "case_user": Asker.name]
            _ = try far.open("CR-1", place.merging(numbers) { $1 })
            let number = try asker.ask(case: own)
            try desk.seat.waitForEmptyBacklog()

            let refused = try desk.answer(stranger)
            #expect(refused.status == 1 && refused.errors.contains("IX-05"), "\(refused)")
            #expect(try Self.journal(cluster, "exchange.refused").count == 1)
            let waiting = try desk.answer(number)
            #expect(waiting.status == 1 && waiting.errors.contains("IX-10"), "\(waiting)")
            #expect(try Self.journal(cluster, "exchange.released").isEmpty)

            try line.mend()
            try far.seat.waitForEmptyBacklog()
            try untilTrue("the same question is answered") { try desk.answer(number).status == 0 }
            let answer = try desk.answer(number)
            #expect(answer.output.contains(own) && answer.output.contains("Art. 16-3"), "\(answer)")
            #expect(answer.output.contains("wanted"), "\(answer)")
            #expect(answer.output.contains("Person in the question: IIN 850707100017\nAccount 3, "), "\(answer)")
            #expect(answer.output.contains("hiding from inquiry or investigation"), "\(answer)")
            #expect(answer.output.contains("No answer lists the following"), "\(answer)")
            let proof = try Self.journal(cluster, "exchange.answered").first?["purpose"].text
            #expect(proof?.contains("[sha256:") == true, "the journal proves the text of the answer")
            #expect(try Self.journal(cluster, "exchange.released").count == 2)
            #expect(try desk.answer(stranger).status == 1, "the other case is still not the asker's")

            let other = ["--set", "person.iin=900101300017", "--set", "person.birth_date=1990-01-01"]
            let unsigned = try desk.seat.run(["record", "correct", number, "--reason", "ERR"] + other)
            #expect(unsigned.status != 0 && unsigned.errors.contains("only a signed card"), "\(unsigned)")
        }

        @Test func aSearchCasePermitsAnswersAboutTheWantedPersonUntilItEnds() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let asker = try Asker(cluster, at: desk)
            let notice = try desk.open("WN-1", ["search_case_no": "39-R-17", "case_user": Asker.name])
            let other = ["iin": "900101300017", "surname": "Оспанов", "name": "Ерлан", "birth_date": "1990-01-01"]
            _ = try desk.open("WN-1", ["search_case_no": "39-R-18", "case_no": "263900031000018"])
            let own = try asker.ask(case: nil, ["search_case_no": "39 r 17"])
            let foreign = try asker.ask(case: nil, ["search_case_no": "39-R-18"])
            let stranger = try asker.ask(case: nil, about: other, ["search_case_no": "39-R-17"])
            try desk.seat.waitForEmptyBacklog()

            try untilTrue("the question is answered") { try desk.answer(own).status == 0 }
            let answer = try desk.answer(own)
            #expect(answer.output.contains("Account 3, ") && answer.output.contains("For search case"), "\(answer)")
            #expect(try desk.answer(foreign).errors.contains("not among the asker's own"))
            #expect(try desk.answer(stranger).output.contains("No card of this case describes the person"))

            _ = try desk.open("WN-2", ["start_ref": notice, "region": "KZ-39", "settlement": 1_519_928])
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the ended search permits nothing") { try desk.answer(own).errors.contains("has ended") }
        }

        @Test func theOfficialOfABodyGetsAListOfItsQuestionsOnce() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let asker = try Asker(cluster, at: desk)
            _ = try asker.ask(case: "263900031000017")
            try desk.seat.waitForEmptyBacklog()
            func states() throws -> [String?] {
                try cluster.centre.json(["outbox", "list"])["messages"].list.filter { $0["kind"].text == "asked" }
                    .map { $0["state"].text }
            }
            try untilTrue("a list is due") { try states() == ["due"] }
            let folder = cluster.folder.path("lists")
            _ = try cluster.centre.done(["outbox", "take", folder])
            let files = try FileManager.default.contentsOfDirectory(atPath: folder).filter { $0.hasPrefix("asked-") }
            #expect(files.count == 1)
            let list = String(decoding: try TestFile.bytes(folder + "/" + (try #require(files.first))), as: UTF8.self)
            #expect(list.hasPrefix("Қостанай облысының полиция департаменті, Оспанов Е. М.\n"), "\(list)")
            #expect(list.contains(Asker.name + ": ") && !list.contains("{") && !list.contains("850707100017"))
            _ = try asker.ask(case: "263900031000018")
            try desk.seat.waitForEmptyBacklog()
            #expect(try states() == ["taken"], "the next list follows after a week")
        }

        @Test func noAccountIsShownWhenTwoPersonsCanBeMeant() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let asker = try Asker(cluster, at: desk)
            let own = "263900031000017"
            _ = try desk.open("CR-1", ["case_no": own, "registration_no": own + "-1", "case_user": Asker.name])
            // Both have the same name and birth date.
            let (first, second) = ("850707100017", "850707100027")
            let card = String(decoding: try desk.card("WN-1"), as: UTF8.self)
            _ = try desk.register(Array(card.utf8))
            let other = card.replacing(first, with: second).replacing("039911225", with: "039911226").replacing(
                #""doc_id":"t-"#, with: #""doc_id":"n-"#)
            _ = try desk.register(Array(other.utf8))

            func answer(_ person: [String: String]) throws -> String {
                let number = try asker.ask(case: own, about: person)
                try desk.seat.waitForEmptyBacklog()
                try untilTrue("the question is answered") { try desk.answer(number).status == 0 }
                return try desk.answer(number).output
            }
            let named = try answer(["surname": "Әбдірахманов", "name": "Қайрат", "birth_date": "1985-07-07"])
            #expect(named.contains("not certain who is meant") && !named.contains("wanted"), "\(named)")
            #expect(try answer(["iin": second, "surname": "Абдрахманов"]).contains("wanted"), "the former surname")
            // A question with only the IIN lets no other name join the person.
            _ = try answer(["iin": first])
            let mistyped = try answer(["iin": first, "surname": "Смағұлов"])
            #expect(mistyped.contains("not certain who is meant") && !mistyped.contains("wanted"), "\(mistyped)")
        }

        /// "No entry" cannot be taken back, and the wanted man differs in his number only.
        @Test func noEntryIsToldWhileAWantedManIsPerhapsTheSame() throws {
            let cluster = try TestCluster()
            let (desk, centre) = (try Desk(cluster.join("KZ-39")), cluster.centre)
            let asker = try Asker(cluster, at: desk)
            let own = "263900031000017"
            _ = try desk.open("CR-1", ["case_no": own, "registration_no": own + "-1", "case_user": Asker.name])
            let name = ["surname": "Дәуренов", "name": "Алан", "birth_date": "1985-07-07"]
            func person(_ iin: String) -> [String: Any] {
                let more: [String: Any] = [
                    "iin": iin, "identity_kind": "EST", "birth_place": ["country": "KZ"], "sex": "M",
                    "citizenship": "KZ",
                ]
                return more.merging(name) { $1 }
            }
            _ = try desk.open("CR-2", ["case_no": own, "person": person("850707100017")])
            let search = try desk.open("WN-1", ["person": person("850707100027")])
            let number = try asker.ask(case: own, about: name.merging(["iin": "850707100017"]) { $1 })
            try desk.seat.waitForEmptyBacklog()
            func answer() throws -> String {
                try untilTrue("the question is answered") { try desk.answer(number).status == 0 }
                return try desk.answer(number).output
            }
            let held = try answer()
            #expect(held.contains("must first decide") && !held.contains("wanted"), "\(held)")
            let act = ["--act", "12-p", "--basis", "claim 12"]
            _ = try centre.done(["personal", "block", "--record", search, "--ground", "94-V/24/1/4"] + act)
            let blocked = try answer()
            #expect(blocked.contains("blocked by act 12-p") && !blocked.contains("suspect"), "\(blocked)")
            _ = try centre.done(["personal", "unblock", "1"] + act)
            let find = ["person", "find", "--surname", "Дәуренов", "--birth", "1985-07-07", "--basis", "case 1"]
            let subjects = try centre.json(find + ["--purpose", "check"])["subjects"].list
                .compactMap { $0["subject"].text }
            #expect(subjects.count == 2)
            _ = try centre.done(["person", "unlink"] + subjects + ["--basis", "letter 1"])
            #expect(try answer().contains("suspect"))
        }

        @Test func onlyPersonsOfAnOpenCaseOfTheAskerAreShown() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let asker = try Asker(cluster, at: desk)
            let own = "263900031000017"
            _ = try desk.open("CR-1", ["case_no": own, "registration_no": own + "-1", "case_user": Asker.name])
            let card = try desk.open("CR-2", ["case_no": own])
            let person = ["iin": "900101300017", "surname": "Смағұлов", "name": "Ерлан", "birth_date": "1990-01-01"]
            let more: [String: Any] = [
                "identity_kind": "EST", "birth_place": ["country": "KZ"], "sex": "M", "citizenship": "KZ",
            ]
            _ = try desk.open(
                "WN-1", ["case_no": "263900031000099", "person": more.merging(person as [String: Any]) { $1 }])
            let (suspect, stranger) = (try asker.ask(case: own), try asker.ask(case: own, about: person))
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the questions are answered") {
                try [suspect, stranger].allSatisfy { try desk.answer($0).status == 0 }
            }
            #expect(try desk.answer(suspect).output.contains("suspect"))
            let answer = try desk.answer(stranger).output
            #expect(answer.contains("No card of this case") && !answer.contains("wanted"), "\(answer)")

            let consent = try desk.open("CN-1", ["third_persons": "YES", "valid_to": Today.text(daysAgo: -30)])
            let allowed = try asker.ask(case: own, ["ground": "CONSENT", "consent_ref": consent])
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the consent allows the answer") { try desk.answer(allowed).output.contains("suspect") }
            try desk.done(consent, "outcome=REVOKED")
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the consent is withdrawn") { try desk.answer(allowed).errors.contains("consent_ref") }

            let act = ["--ground", "94-V/24/1/4", "--act", "12-p", "--basis", "claim 12"]
            _ = try cluster.centre.done(["personal", "block", "--record", card] + act)
            let number = "850707100017"
            let late = try asker.ask(
                case: own,
                about: ["iin": number, "surname": "Әбдірахманов", "name": "Қайрат", "birth_date": "1985-07-07"])
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the question is blocked, too") {
                let shown = try cluster.centre.run(["record", "show", late, "--json"])
                return shown.status == 0 && !shown.output.contains(number)
            }
            try untilTrue("the question is answered") { try desk.answer(late).status == 0 }
            let blocked = try desk.answer(late).output
            #expect(blocked.contains("blocked by act 12-p and") && !blocked.contains("suspect"), "\(blocked)")
            #expect(!blocked.contains(number) && !blocked.contains("Әбдірахманов"), "\(blocked)")
            _ = try desk.open("WN-1")
            try untilTrue("the block does not hide a search") { try desk.answer(suspect).output.contains("WANTED") }

            _ = try desk.open("CR-3", ["case_no": own, "decision": "TERM-R"], without: ["per_person"])
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the case has ended") { try desk.answer(suspect).errors.contains("IX-15") }
        }

        @Test func aBodyAsksWithoutACaseUnderAJointActThatTwoOfficersHaveGranted() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let centre = cluster.centre
            let officers = try ["first", "second"].map { try SecondOfficer.Person($0, "supervisor", at: centre) }
            for officer in officers { #expect(try officer.signIn(at: centre) == 0) }
            let asker = try Asker(cluster, at: desk)
            _ = try desk.open("WN-1")
            let right = try desk.open("IX-4", ["user": Asker.name, "right_no": "45-n"])
            let number = try asker.ask(case: nil, ["right_no": "45-n"])
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the right is not in force") { try desk.answer(number).errors.contains("IX-06") }

            let asked = try officers[0].run(["desk", "take", right, "outcome=GRANTED"], at: centre)
            #expect(asked.status == 3 && asked.errors.contains("esep approve 1"), "\(asked)")
            #expect(try desk.answer(number).errors.contains("IX-06"), "one officer is not enough")
            #expect(try officers[1].run(["approve", "1"], at: centre).status == 0)
            try untilTrue("the question is answered") { try desk.answer(number).output.contains("wanted") }
            #expect(try desk.answer(number).output.contains("45-n"), "the answer names its ground")
        }

        private static func journal(_ cluster: TestCluster, _ action: String) throws -> [Reading] {
            try cluster.centre.json(["journal", "show", "--action", action]).list
        }
    }
}
