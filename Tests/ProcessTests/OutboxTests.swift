import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Notices and letters that leave the centre as files.
    @Suite(.serialized) struct Outbox {
        private static let own = "850707100017"

        private struct Office {
            let cluster: TestCluster
            let desk: Desk
            var centre: Seat { cluster.centre }

            init() throws {
                cluster = try TestCluster()
                desk = try Desk(cluster.join("KZ-39"))
            }

            /// Messages of the outbox as `id state`.
            func list() throws -> [String] {
                try centre.json(["outbox", "list"])["messages"].list.map {
                    "\($0["id"].text ?? "") \($0["state"].text ?? "")"
                }
            }

            /// Takes the messages that are due. Returns the files by name.
            func take(_ options: String...) throws -> [String: String] {
                let folder = cluster.folder.path("letters-\(UUID().uuidString)")
                _ = try centre.done(["outbox", "take", folder] + options)
                var files: [String: String] = [:]
                for name in try FileManager.default.contentsOfDirectory(atPath: folder) {
                    files[name] = String(decoding: try TestFile.bytes(folder + "/" + name), as: UTF8.self)
                }
                return files
            }

            /// Registers a card, and waits until the centre has it and its accounts.
            func open(_ kind: String, _ changes: [String: Any] = [:]) throws -> String {
                let number = try desk.open(kind, changes)
                try desk.seat.waitForEmptyBacklog()
                try untilTrue("the centre has \(number)") {
                    let isShown = try centre.run(["record", "show", number]).status == 0
                    return try isShown && !centre.nodeStatus()["derived_percent"].exists
                }
                return number
            }

            /// Registers a suspect, and blocks the data.
            func block(_ changes: [String: Any] = [:]) throws { try block(open("CR-2", changes)) }

            func block(_ number: String) throws {
                _ = try centre.done(
                    [
                        "personal", "block", "--record", number, "--ground", "94-V/24/1/4", "--act", "12-p", "--basis",
                        "claim 12",
                    ])
            }
        }

        @Test func aBlockedPersonGetsOneNoticeAlsoAfterARestart() throws {
            let office = try Office()
            try office.block(["disclosure_permission": ["by": "INV", "ref": "letter 5 of the investigator"]])
            #expect(try office.list() == ["matter-1-blocked due"])
            let files = try office.take()
            let notice = try #require(files["matter-1-blocked.txt"])
            #expect(files.count == 1 && notice.contains(Outbox.own) && notice.contains("12-p"), "\(files)")
            #expect(notice.contains("бұғатталды") && notice.contains("заблокированы") && !notice.contains("{"))

            #expect(office.centre.stop() == 0)
            try office.centre.start()
            try untilTrue("the centre leads again and knows what was taken") {
                (try? office.list()) == ["matter-1-blocked taken"]
            }
            #expect(try office.take().isEmpty, "nothing is given twice")
            #expect(try office.take("--again", "matter-1-blocked") == files, "a lost file can be written again")

            let unknown = try office.centre.run(["outbox", "confirm", "matter-2-blocked", "--proof", "4-77"])
            #expect(unknown.status == 1 && unknown.errors.contains("not in the outbox"), "\(unknown)")
            let unproven = try office.centre.run(["outbox", "confirm", "matter-1-blocked", "--proof", " "])
            #expect(unproven.status != 0 && unproven.errors.contains("proof of the delivery"), "\(unproven)")
            _ = try office.centre.done(["outbox", "confirm", "matter-1-blocked", "--proof", "receipt 4-77"])
            #expect(try office.list().isEmpty)
            let journal = try office.centre.json(["journal", "show", "--action", "outbox.confirm"]).list
            #expect(journal.map { $0["basis"].text } == ["receipt 4-77"])
        }

        @Test func aPersonLearnsOfTheEndOfTheBlock() throws {
            let office = try Office()
            try office.block(["disclosure_permission": ["by": "INV", "ref": "letter 5 of the investigator"]])
            _ = try office.centre.done(["personal", "unblock", "1", "--act", "13-p", "--basis", "claim 12"])
            #expect(try office.list() == ["matter-1-unblocked due"])
            let notice = try #require(try office.take()["matter-1-unblocked.txt"])
            #expect(notice.contains(Outbox.own) && notice.contains("13-p") && !notice.contains("{"), "\(notice)")
            #expect(notice.contains("бұғатталуы алынды") && notice.contains("снято блокирование"), "\(notice)")
        }

        @Test func aPersonLearnsOfATransferUnderTheConsent() throws {
            let office = try Office()
            let consent = try office.desk.open(
                "CN-1", ["third_persons": "YES", "valid_to": Today.text(daysAgo: -30)])
            try office.desk.done(
                consent, "outcome=PASSED", "passed_on=\(Today.text(daysAgo: 0))", "third_person=ЖШС Мұрағат",
                "passed_data=Мекенжайы")
            try office.desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre has the transfer") { try office.list().count == 1 }
            let notice = try #require(try office.take().values.first)
            #expect(notice.hasPrefix("Әбдірахманов Қайрат, ") && !notice.contains("{"), "\(notice)")
            #expect(notice.contains("үшінші тұлғаға берілді: ЖШС Мұрағат. Деректер: Мекенжайы"), "\(notice)")
            #expect(notice.contains("переданы третьему лицу") && notice.contains("Данные: Мекенжайы"), "\(notice)")
        }

        @Test func aBodyThatHasAskedLearnsOfTheBlock() throws {
            let office = try Office()
            let asker = try Asker(office.cluster, at: office.desk)
            _ = try asker.ask(case: "263900031000017")
            try office.block()
            #expect(try office.list().contains("recall-1-blocked due"))
            let notice = try #require(try office.take()["recall-1-blocked.txt"])
            #expect(notice.hasPrefix(Asker.name + "\n") && notice.contains("12-p"), "\(notice)")
            #expect(!notice.contains(Outbox.own) && !notice.contains("{"), "\(notice)")
        }

        @Test func aBodyIsWarnedBeforeItsRegistrationAndItsRightToAskEnd() throws {
            let office = try Office()
            let (near, far) = (Today.text(daysAgo: -20), Today.text(daysAgo: -60))
            let cards = [("IX-2", near, "ACTIVE"), ("IX-4", near, "GRANTED"), ("IX-4", far, "GRANTED")]
            let numbers = try cards.map { try office.desk.open($0.0, ["valid_to": $0.1]) }
            try office.desk.seat.waitForEmptyBacklog()
            let centre = try Desk(office.centre)
            for (number, card) in zip(numbers, cards) {
                try untilTrue("the centre decides on \(card.0)") {
                    try centre.take(number, "outcome=\(card.2)").status == 0
                }
            }
            func warnings() throws -> [String] { try office.list().filter { $0.hasPrefix("ending-") } }
            try untilTrue("two warnings are due") {
                try warnings().map { $0.hasSuffix(" due") } == [true, true]
            }
            let notices = try office.take().filter { $0.key.hasPrefix("ending-") }.map(\.value)
            #expect(notices.count == 2)
            for notice in notices {
                #expect(notice.hasPrefix("Қостанай облысының полиция департаменті, Оспанов Е. М.\n"), "\(notice)")
                #expect(notice.contains("Последний день Вашей карточки") && !notice.contains("{"), "\(notice)")
            }
            #expect(try warnings().allSatisfy { $0.hasSuffix(" taken") })
        }

        @Test func aPersonLearnsOfTheDestructionAlthoughTheDataAreGone() throws {
            let office = try Office()
            let centre = office.centre
            let officers = try ["first", "second"].map { try SecondOfficer.Person($0, "dpo", at: centre) }
            for officer in officers { #expect(try officer.signIn(at: centre) == 0) }
            // After the destruction, no account says any more that the case has ended.
            try office.block(office.open("CT-1"))
            let act = ["--act", "15-p", "--basis", "claim 12"]
            #expect(try officers[0].run(["personal", "destroy", "1"] + act, at: centre).status == 3)
            #expect(try officers[1].run(["approve", "1"], at: centre).status == 0)

            #expect(try office.list() == ["matter-1-destroyed due"])
            let notice = try #require(try office.take()["matter-1-destroyed.txt"])
            #expect(notice.contains(Outbox.own) && notice.contains("15-p") && !notice.contains("{"), "\(notice)")
            #expect(notice.contains("жойылады") && notice.contains("уничтожаются"), "\(notice)")
            _ = try centre.done(["outbox", "confirm", "matter-1-destroyed", "--proof", "receipt 4-78"])
            #expect(try office.list().isEmpty)
            let again = try centre.run(["outbox", "take", office.cluster.folder.path("again")])
            #expect(again.output.hasPrefix("0 messages"), "\(again)")
        }

        @Test func aNoticeAboutACriminalCaseWaitsForADecision() throws {
            let office = try Office()
            try office.block()
            #expect(try office.list() == ["matter-1-blocked withheld"])
            #expect(try office.take().isEmpty)
            _ = try office.centre.done([
                "outbox", "release", "matter-1-blocked", "--basis", "decision 5 of the investigator",
            ])
            #expect(try office.take().keys.sorted() == ["matter-1-blocked.txt"])
            _ = try office.centre.done(["personal", "unblock", "1", "--act", "13-p", "--basis", "claim 12"])
            #expect(try office.list() == ["matter-1-unblocked due"], "the person knows of the block")
        }

        /// The answer sheet shows the verdict, too.
        @Test func aConvictedPersonLearnsOfActsOnTheCardOfTheVerdict() throws {
            let office = try Office()
            let verdict = try office.open("CT-1")
            #expect(try office.take().isEmpty, "notices of corrections begin here")
            _ = try office.centre.done(
                ["record", "correct", verdict, "--set", "person.patronymic=Болатұлы", "--reason", "ERR"])
            let files = try office.take()
            #expect(files.count == 1 && files.keys.allSatisfy { $0.hasPrefix("change-") }, "\(files)")
            try office.block(verdict)
            #expect(try office.list().contains("matter-1-blocked due"))
        }

        @Test func aPersonLearnsOfALookIfItsGroundOrADecisionPermits() throws {
            let office = try Office()
            let number = try office.desk.open("CR-2")
            try office.desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre has \(number)") { try office.centre.run(["record", "show", number]).status == 0 }
            #expect(try office.take().isEmpty, "notices of looks begin here")
            func look(_ purpose: String) throws {
                _ = try office.centre.done(
                    ["person", "find", "--iin", Outbox.own, "--basis", "letter 7", "--purpose", purpose])
            }
            func sheet() throws -> String {
                let reasons = ["--basis", "letter 8", "--purpose", "answer"]
                return try office.centre.done(
                    ["personal", "disclose", "--iin", Outbox.own, "--language", "ru"] + reasons
                ).output
            }
            try look("check of the data")
            #expect(try !sheet().contains("сверка данных"), "the answer sheet would warn the suspect, too")
            #expect(try office.take().isEmpty, "a notice would warn the suspect of the investigation")
            _ = try office.centre.done(
                [
                    "record", "correct", number, "--set", "disclosure_permission.by=INV", "--set",
                    "disclosure_permission.ref=letter 5 of the investigator", "--reason", "ERR",
                ])
            for purpose in ["check of the data", "check before a trial"] { try look(purpose) }
            let files = try office.take()
            let told = files.filter { $0.key.hasPrefix("look-") }
            #expect(told.count == 1 && told.values.contains { $0.contains("сверка данных") }, "\(files)")
            #expect(told.values.allSatisfy { !$0.contains(": –") }, "the notice says which body looked: \(told)")
            let looks = try office.centre.json(["journal", "show", "--action", "person.find"]).list
            let other = try #require(looks.last?["index"].integer)
            #expect(told["look-\(other).txt"] == nil)
            _ = try office.centre.done(["outbox", "release", "look-\(other)", "--basis", "end of the investigation"])
            #expect(try office.take().keys.sorted() == ["look-\(other).txt"])
            #expect(try office.take().isEmpty)
            #expect(try sheet().contains("сверка данных"))
        }

        @Test func aPersonLearnsOfACorrectionUnlessTheCardBelongsToAnInvestigation() throws {
            let office = try Office()
            let permission = ["by": "INV", "ref": "letter 5 of the investigator"]
            let cards = [
                try office.desk.open("CR-2", ["disclosure_permission": permission]), try office.desk.open("WN-1"),
            ]
            try office.desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre has both cards") {
                try cards.allSatisfy { try office.centre.run(["record", "show", $0]).status == 0 }
            }
            #expect(try office.take().isEmpty, "notices of corrections begin here")
            for card in cards {
                _ = try office.centre.done(
                    ["record", "correct", card, "--set", "person.patronymic=Болатұлы", "--reason", "ERR"])
            }
            let notices = try office.take().filter { $0.key.hasPrefix("change-") }.map(\.value)
            #expect(notices.count == 1, "\(notices)")
            let notice = try #require(notices.first)
            #expect(notice.contains(Outbox.own) && notice.contains("исправлены") && !notice.contains("{"), "\(notice)")
            #expect(try office.take().isEmpty)
        }

        @Test func aBreachIsReportedToTheAuthorisedBodyOnTheNextWorkingDay() throws {
            let office = try Office()
            let number = try office.desk.open("BR-1", ["detected": Today.text(daysAgo: 20)])
            try office.desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre has the breach") { (try? Desk(office.centre).state(number)) == "DETECTED" }
            let message = try #require(try office.centre.json(["outbox", "list"])["messages"].list.first)
            #expect(message["kind"].text == "BREACH" && message["late"].flag == true, "\(message)")
            #expect(try Desk(office.centre).list("--late") == [number], "the desk shows it, too")
            let letter = try #require(try office.take().values.first)
            #expect(letter.contains("уполномоченный орган") && letter.contains("Число лиц: 12"), "\(letter)")
            try Desk(office.centre).done(number, "outcome=REPORTED", "proof=4-77")
            try untilTrue("the step ends the message") { try office.list().isEmpty }
        }
    }
}
