import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Answer sheets, claims and the public list, with the commands of officers.
    @Suite(.serialized) struct RightsOfPersons {
        private static let own = "850707100017"
        private static let reasons = ["--basis", "request 4-12/119", "--purpose", "answer to the person"]

        /// The person is convicted, and wanted in the same case.
        @Test func theAnswerSheetNamesNobodyElseHidesTheSearchAndIsStoredNowhere() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let centre = cluster.centre
            for kind in ["WN-1", "CT-1"] { _ = try desk.open(kind) }
            // The same decision is about a second person.
            let persons = [
                ["iin": Self.own, "surname": "Әбдірахманов", "name": "Қайрат", "birth_date": "1985-07-07"],
                ["iin": "900101300017", "surname": "Смағұлов", "name": "Ерлан", "birth_date": "1990-01-01"],
            ]
            _ = try desk.open(
                "CR-3",
                [
                    "per_person": persons.map { $0.merging(["decision": "SUSP-WANT"]) { $1 } },
                    "disclosure_permission": ["by": "PROS", "ref": "letter 5"],
                ])
            try desk.seat.waitForEmptyBacklog()
            func find(_ basis: String, _ purpose: String) throws {
                _ = try centre.done(
                    ["person", "find", "--iin", "-", "--basis", basis, "--purpose", purpose],
                    input: Array("\(Self.own)\n".utf8))
            }
            try untilTrue("the centre has the person") {
                try centre.done(
                    ["person", "find", "--iin", Self.own, "--json"] + Self.reasons
                ).json["subjects"].list.first?["records"].list.count == 3
            }
            try find("letter 7-77", "data of Smagulov, 900101300017")
            try find("letter 7-78", "answer to a request of a body")
            try find("letter 7-79", "check of the data")

            let file = cluster.folder.path("sheet.txt")
            let told = try centre.done(
                ["personal", "disclose", "--iin", "-", "--language", "ru", "--to", file] + Self.reasons,
                input: Array("\(Self.own)\n".utf8))
            let sheet = String(decoding: try TestFile.bytes(file), as: UTF8.self)
            #expect(sheet.contains(Self.own) && sheet.contains("осуждён") && sheet.contains("Әбдірахманов"))
            for hidden in ["900101300017", "Смағұлов", "Ерлан"] { #expect(!sheet.contains(hidden)) }
            for hidden in ["в розыске", "Объявлен розыск"] { #expect(!sheet.contains(hidden), "\(sheet)") }
            #expect(sheet.contains("сверка данных"), "a missing look would warn the person of the search")
            for hidden in ["letter 7", "Smagulov", "ответ на запрос органа"] { #expect(!sheet.contains(hidden)) }
            #expect(sheet.contains("Данные незавершённого дознания"), "the sheet says that there can be more")

            let journal = try centre.json(["journal", "show", "--action", "person.disclose"]).list
            let digest = try #require(
                told.output.split(separator: " ").last.map { $0.trimmingCharacters(in: .newlines) })
            #expect(journal.count == 1 && journal[0]["purpose"].text?.contains("sha256:\(digest)") == true)
            // The number of the other person on the same decision is not in the journal of this act.
            let other = try centre.json(["person", "find", "--iin", "900101300017"] + Self.reasons)["subjects"].list
            let shown = journal[0]["subjects"].list.compactMap(\.text)
            #expect(try !shown.isEmpty && !shown.contains(#require(other.first?["subject"].text)))

            // This line of the sheet is in no other text of a node.
            let words = try #require(sheet.split(separator: "\n").map(String.init).first { $0.contains(Self.own) })
            for seat in [centre, desk.seat] { #expect(seat.stop() == 0) }
            try Secrecy.expectNothing(ByteScanner([words]), ByteScanner.files(under: cluster.places))
        }

        @Test func aMistypedNumberIsRefusedAndAnUnknownPersonGetsASheet() throws {
            let cluster = try TestCluster()
            let wrong = try cluster.centre.run(["personal", "disclose", "--iin", "850707100018"] + Self.reasons)
            #expect(wrong.status == 1 && wrong.errors.contains("IIN"), "\(wrong)")
            let unknown = try cluster.centre.done(["personal", "disclose", "--iin", Self.own] + Self.reasons)
            #expect(unknown.output.contains("no entry to show"), "\(unknown)")
        }

        /// Officers still have to decide on the claim and to answer the person. The letter states only what was done.
        @Test func aClaimStaysReadableWhenItsPersonIsBlocked() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let centre = cluster.centre
            let (claim, card) = (try desk.open("PD-1"), try desk.open("CR-2"))
            try desk.seat.waitForEmptyBacklog()
            func shown(_ number: String) throws -> String {
                try centre.run(["record", "show", number, "--json"]).output
            }
            try untilTrue("the centre has both records") {
                try [claim, card].allSatisfy { try shown($0).contains(Self.own) }
            }
            // Other users of the machine see a number that stands in the command line.
            let number = Array("\(Self.own)\n".utf8)
            let plan = try centre.done(["personal", "plan", "--iin", "-"] + Self.reasons, input: number)
            #expect(
                plan.output.contains("Claims and consents of the person stay readable")
                    && plan.output.contains("(PD-1)"), "\(plan)")

            for untrue in ["BLOCKED", "SHOWN", "CORRECTED"] {
                let early = try Desk(centre).take(claim, "outcome=\(untrue)", "act_no=60-p")
                #expect(early.status == 1 && early.errors.contains("P011"), "\(early)")
                #expect(early.errors.contains(" first, then "), "the advice names the missing act: \(early)")
            }
            let block = ["personal", "block", "--iin", "-", "--ground", "94-V/24/1/4", "--act", "12-p"]
            let list = ["account", "list", "--type", "1"] + Self.reasons
            let entry = try #require(try centre.json(list).list.first?["number"].text)
            _ = try centre.done(block + ["--basis", "claim 12"], input: number)
            #expect(try !shown(card).contains(Self.own))
            // The claim has the name, and no answer about the person may take it from there.
            for question in [
                ["person", "find", "--iin", "-"] + Self.reasons, list,
                ["account", "show", "--type", "1", entry] + Self.reasons,
            ] {
                let answer = try centre.done(question, input: number).output
                #expect(answer.contains("blocked by order 12-p"), "\(answer)")
                for hidden in [Self.own, "Әбдірахманов", "SUSP"] { #expect(!answer.contains(hidden), "\(answer)") }
            }
            #expect(try shown(claim).contains("Тәуелсіздік к-сі"), "the address for the answer")
            try Desk(centre).done(claim, "outcome=BLOCKED")
            #expect(try Desk(centre).letter(claim, "en").contains("Decision No. 12-p"), "the number is filled in")
            let destroyed = try Desk(centre).take(claim, "outcome=DESTROYED")
            #expect(destroyed.status == 1 && destroyed.errors.contains("P011"), "\(destroyed)")
            _ = try centre.done(block + ["--basis", "claim 12", "--record", claim], input: number)
            #expect(try !shown(claim).contains("Тәуелсіздік к-сі"))
        }

        // MARK: Public list

        @Test func anOverturnedVerdictTakesTheNameOutOfAllFiles() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let centre = cluster.centre
            let offence = Desk.publicVerdict
            _ = try desk.open("CT-1", offence.merging(["doc_id": "verdict"]) { $1 })
            let proposal = try desk.open("PB-1", ["verdict_ref": "COURT-KZ-39/verdict"])
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre has the proposal") { (try? Desk(centre).state(proposal)) == "PROPOSED" }
            let folder = cluster.folder.path("open")
            func names() throws -> [Int] {
                _ = try centre.done(["product", "build", "--to", folder])
                return try ["html", "json", "csv"].map { ending in
                    let text = String(decoding: try TestFile.bytes("\(folder)/kk/persons.\(ending)"), as: UTF8.self)
                    return text.ranges(of: "Әбдірахманов").count
                }
            }
            #expect(try names() == [0, 0, 0], "a proposal is no publication")

            // The block is on another card of the person.
            let search = try desk.open("WN-1")
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre has the search") { try centre.run(["record", "show", search]).status == 0 }
            let act = ["--act", "12-p", "--basis", "claim 12"]
            _ = try centre.done(["personal", "block", "--record", search, "--ground", "94-V/24/1/4"] + act)
            let blocked = try Desk(centre).take(proposal, "outcome=PUBLISHED")
            #expect(blocked.status == 1 && blocked.errors.contains("blocked or destroyed"), "\(blocked)")
            _ = try centre.done(["personal", "unblock", "1"] + act)
            try Desk(centre).done(proposal, "outcome=PUBLISHED")
            try untilTrue("the list has the person") { try names() == [1, 1, 1] }

            // A build that cannot test the list must not leave it.
            #expect(try Program.run(["product", "build", "--to", folder, "--data", folder + "/none"]).status != 0)
            #expect(!FileManager.default.fileExists(atPath: folder + "/kk/persons.csv"))
            #expect(try names() == [1, 1, 1])

            let appeal: [String: Any] = ["doc_id": "appeal", "instance": "APPEAL", "outcome": "ACQ"]
            _ = try desk.open("CT-1", offence.merging(appeal) { $1 })
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the list has lost the name") { try names() == [0, 0, 0] }
            let page = String(decoding: try TestFile.bytes("\(folder)/en/persons.html"), as: UTF8.self)
            #expect(page.contains(" withdrawn on "), "the number stays: \(page)")
        }

        @Test func aNameIsPublishedOnlyAfterItIsDecidedWhoThePersonIs() throws {
            let cluster = try TestCluster()
            let (desk, centre) = (try Desk(cluster.join("KZ-39")), cluster.centre)
            _ = try desk.open("CT-1", Desk.publicVerdict.merging(["doc_id": "verdict"]) { $1 })
            // Another man has the same name and birthday.
            let card = String(decoding: try desk.card("WN-1"), as: UTF8.self)
            _ = try desk.register(Array(card.replacing(Self.own, with: "850707100027").utf8))
            let proposal = try desk.open("PB-1", ["verdict_ref": "COURT-KZ-39/verdict"])
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre has the proposal") { (try? Desk(centre).state(proposal)) == "PROPOSED" }
            try Desk(centre).done(proposal, "outcome=PUBLISHED")
            let folder = cluster.folder.path("open")
            func page() throws -> String {
                _ = try centre.done(["product", "build", "--to", folder])
                return String(decoding: try TestFile.bytes(folder + "/en/persons.html"), as: UTF8.self)
            }
            try untilTrue("the entry waits") { try page().contains("Not shown at present") }
            #expect(try centre.done(["product", "withheld", "--json"]).output.contains("same_person"))
            #expect(try !page().contains("Әбдірахманов"))
            let find = ["person", "find", "--surname", "Әбдірахманов", "--birth", "1985-07-07"] + Self.reasons
            let subjects = try centre.json(find)["subjects"].list.compactMap { $0["subject"].text }
            #expect(subjects.count == 2)
            _ = try centre.done(["person", "unlink"] + subjects + ["--basis", "letter 1"])
            try untilTrue("the list has the person") { try page().contains("Әбдірахманов") }
        }

        /// Regression: the command reported a failed write only at its end, and a watch has none.
        @Test func aWatchReportsAnOutputThatCannotBeWrittenAndContinues() throws {
            let cluster = try TestCluster()
            let (folder, errors) = (cluster.folder.path("open"), cluster.folder.path("errors"))
            let full = open("/dev/full", O_WRONLY | O_CLOEXEC)
            let file = open(errors, O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
            defer { for descriptor in [full, file] { close(descriptor) } }
            let watch = try Child(
                Program.path, ["product", "build", "--to", folder, "--watch", "--data", cluster.centre.directory],
                streams: .init(output: full, errors: file))
            defer { watch.kill() }
            try untilTrue("the watch reports the failed write") {
                String(decoding: try TestFile.bytes(errors), as: UTF8.self).contains("No space left on device")
            }
            #expect(watch.isRunning)
        }

        @Test func oneOfficerCannotPublishAPersonByChangingAStep() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let centre = try Desk(cluster.centre)
            func open(_ verdict: String) throws -> String {
                let proposal = try desk.open("PB-1", ["verdict_ref": "COURT-KZ-39/\(verdict)"])
                try desk.seat.waitForEmptyBacklog()
                try untilTrue("the centre has the proposal") { (try? centre.state(proposal)) == "PROPOSED" }
                return proposal
            }
            func refusal(_ seat: Seat, _ arguments: String...) throws -> String {
                let result = try seat.run(["record"] + arguments + ["--reason", "ERR"])
                return result.status == 0 ? "done" : result.errors
            }
            // The example is a conviction of theft.
            let days = Desk.publicVerdict.filter { ["event_date", "court"].contains($0.key) }
            _ = try desk.open("CT-1", days.merging(["doc_id": "1"]) { $1 })
            let refused = try open("1")
            let theft = try centre.take(refused, "outcome=PUBLISHED")
            #expect(theft.status == 1 && theft.errors.contains("P011") && theft.errors.contains("16-1"), "\(theft)")
            let refusing = try centre.done(refused, "outcome=REFUSED", "why=no verdict")
            #expect(try refusal(cluster.centre, "correct", refusing, "--set", "outcome=PUBLISHED") == "done")
            #expect(try centre.state(refused) == "PROPOSED", "a corrected step does not count")

            let other = ["doc_id": "2", "case_no": "263900031000099"]
            _ = try desk.open("CT-1", Desk.publicVerdict.merging(other) { $1 })
            let withdrawn = try open("2")
            try centre.done(withdrawn, "outcome=PUBLISHED")
            let withdrawal = try centre.done(withdrawn, "outcome=WITHDRAWN", "why=appeal")
            try untilTrue("the territory hears of it") { try desk.state(withdrawn) == "WITHDRAWN" }
            #expect(try refusal(desk.seat, "cancel", withdrawal).contains("P003"))
            #expect(try refusal(cluster.centre, "cancel", withdrawal).contains("P004"))
            #expect(try refusal(cluster.centre, "correct", withdrawal, "--set", "outcome=REFUSED").contains("P001"))
            #expect(try centre.state(withdrawn) == "WITHDRAWN")
        }
    }
}
