import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Decisions, signatures and blocks against the corrections of one officer.
    @Suite struct Consents {
        private static let act = ["--act", "12-p", "--basis", "claim 12"]
        private let cluster: TestCluster
        private let desk: Desk
        private let centre: Desk

        init() throws {
            cluster = try TestCluster()
            (desk, centre) = (try Desk(cluster.join("KZ-39")), try Desk(cluster.centre))
        }

        private func correct(_ number: String, _ values: String...) throws -> Program.Result {
            try desk.seat.run(["record", "correct", number, "--reason", "ERR"] + values.flatMap { ["--set", $0] })
        }

        private func wait(for state: String, of number: String, at node: Desk) throws {
            try untilTrue("\(node.seat.name) shows \(state)") { (try? node.state(number)) == state }
        }

        @Test func aCorrectedVerdictPublishesNobodyUntilTwoSupervisorsHaveSeenIt() throws {
            let verdict = try desk.open("CT-1", Desk.publicVerdict.merging(["doc_id": "verdict"]) { $1 })
            let proposal = try desk.open("PB-1", ["verdict_ref": "COURT-KZ-39/verdict"])
            try wait(for: "PROPOSED", of: proposal, at: centre)
            func list() throws -> String {
                let folder = cluster.folder.path("open")
                _ = try centre.seat.done(["product", "build", "--to", folder])
                return String(decoding: try TestFile.bytes(folder + "/en/persons.html"), as: UTF8.self)
            }
            try centre.done(proposal, "outcome=PUBLISHED")
            try untilTrue("the list has the person") { try list().contains("Әбдірахманов") }
            try wait(for: "PUBLISHED", of: proposal, at: desk)

            let other = try correct(
                verdict, "person.iin=900101300017", "person.surname=Смағұлов", "person.birth_date=1990-01-01")
            #expect(other.status == 0, "\(other)")
            for node in [desk, centre] {
                try untilTrue("\(node.seat.name) lists the proposal again") { try node.list() == [proposal] }
            }
            let page = try list()
            #expect(page.contains(" withdrawn on ") && !page.contains("Смағұлов") && !page.contains("Әбдірахманов"))

            let officers = try ["first", "second"].map { try SecondOfficer.Person($0, "supervisor", at: centre.seat) }
            for officer in officers { #expect(try officer.signIn(at: centre.seat) == 0) }
            let step = ["desk", "take", proposal, "outcome=PUBLISHED"]
            #expect(try officers[0].run(step, at: centre.seat).status == 3)
            #expect(try correct(verdict, "person.surname=Серіков").status == 0)
            try untilTrue("the centre has the second correction") {
                try centre.seat.json(["record", "history", verdict]).list.count == 3
            }
            let late = try officers[1].run(["approve", "1"], at: centre.seat)
            #expect(late.status == 1 && late.errors.contains("corrected meanwhile"), "\(late)")
            #expect(try officers[0].run(step, at: centre.seat).status == 3)
            #expect(try officers[1].run(["approve", "2"], at: centre.seat).status == 0)
            try untilTrue("the list has the corrected person") { try list().contains("Серіков") }

            let number = try #require(try centre.seat.json(["record", "show", verdict])["number"].text)
            let find = ["person", "find", "--iin", "900101300017", "--basis", "case 1", "--purpose", "check"]
            let subject = try #require(try centre.seat.json(find)["subjects"].list.first?["subject"].text)
            _ = try centre.seat.done(["person", "part", number, "--of", subject, "--basis", "letter 1"])
            try untilTrue("the list has lost the owner of the stolen papers") { try !list().contains("Серіков") }
        }

        @Test func aTransferIsAllowedOnlyToItsRecipientAndACorrectionLiftsNoBar() throws {
            let transfer = try desk.open("XB-1", ["purpose": "Әбдірахманов Қайрат туралы сұрау"])
            let bar = try desk.open("XS-1", ["status": "BARRED", "state": "TR"])
            try wait(for: "PROPOSED", of: bar, at: centre)
            try centre.done(bar, "outcome=CONFIRMED")
            try centre.done(transfer, "outcome=ALLOWED")
            let block = ["personal", "block", "--record", transfer, "--keep-text", transfer, "--ground", "94-V/24/1/4"]
            for command in [block, ["personal", "unblock", "1"]] {
                _ = try centre.seat.done(command + Self.act)
                #expect(try centre.state(transfer) == "ALLOWED", "a cleaned text reopens nothing")
            }
            for (card, values) in [(transfer, ["state=TR", "recipient=Other"]), (bar, ["act_no=77"])] {
                _ = try centre.seat.done(
                    ["record", "correct", card, "--reason", "ERR"] + values.flatMap { ["--set", $0] })
            }
            try wait(for: "PROPOSED", of: bar, at: centre)
            #expect(try centre.state(transfer) == "ASKED")
            #expect(try centre.seat.run(["desk", "letter", transfer]).errors.contains("no letter"))
            let barred = try centre.take(transfer, "outcome=ALLOWED")
            #expect(barred.status == 1 && barred.errors.contains("a law prohibits"), "\(barred)")
        }

        @Test func aRegistrarCannotFreeASuspendedUserByChangingTheCard() throws {
            let card = try desk.open("IX-2", [:])
            try wait(for: "ASKED", of: card, at: centre)
            try centre.done(card, "outcome=ACTIVE")
            try centre.done(card, "outcome=SUSPENDED", "why=Босатылды")
            try wait(for: "SUSPENDED", of: card, at: desk)
            let cancel = ["record", "cancel", card, "--reason", "ERR"]
            for refused in [try correct(card, "user=MVD-KZ-75"), try desk.seat.run(cancel)] {
                #expect(refused.status != 0 && refused.errors.contains("must stay"), "\(refused)")
            }
        }

        @Test func aBlockedRecordIsNeitherCorrectedNorCancelled() throws {
            let card = try desk.open("CT-1", ["doc_id": "verdict"])
            try untilTrue("the centre has the card") { try centre.seat.run(["record", "show", card]).status == 0 }
            _ = try centre.seat.done(["personal", "block", "--record", card, "--ground", "94-V/24/1/4"] + Self.act)
            func isBlocked() throws -> Bool { try desk.seat.done(["record", "show", card]).output.contains("12-p") }
            try untilTrue("the territory knows of the block") { try isBlocked() }
            for seat in [desk.seat, centre.seat] {
                for command in [["correct", card, "--set", "person.surname=Серіков"], ["cancel", card]] {
                    let refused = try seat.run(["record"] + command + ["--reason", "ERR"])
                    #expect(refused.status != 0 && refused.errors.contains("act 12-p blocks"), "\(refused)")
                }
            }
            for act in ["COR", "CAN"] {
                let amendment = ["kind": act, "supersedes": "verdict", "correction_reason": "ERR"]
                #expect(try desk.refusal(try desk.card("CT-1", amendment)) == ["V011"], "\(act) of the sender")
            }
            _ = try centre.seat.done(["personal", "unblock", "1"] + Self.act)
            try untilTrue("the territory knows that the block has ended") { try !isBlocked() }
            #expect(try correct(card, "person.surname=Серіков").status == 0)
        }

        @Test func anOfficerIsShownTheWarningsOfACorrection() throws {
            let card = try desk.open("WN-1", ["doc_id": "notice"])
            #expect(try correct(card, "measure=LOCATE", "measure=DETAIN").errors.contains("names measure twice"))
            let warned = try correct(card, "person.iin=900101124071")
            #expect(warned.status == 0 && warned.errors.contains("V103 person.iin"), "\(warned)")
        }

        @Test func aBlockedTextIsNotCorrected() throws {
            let card = try desk.open("CR-1", ["doc_id": "offence"])
            try untilTrue("the centre has the card") { try centre.seat.run(["record", "show", card]).status == 0 }
            _ = try centre.seat.done(["personal", "block", "--record", card, "--ground", "94-V/24/1/4"] + Self.act)
            try untilTrue("the territory knows of the block") {
                try desk.seat.done(["record", "show", card]).output.contains("12-p")
            }
            for seat in [desk.seat, centre.seat] {
                let refused = try seat.run(["record", "correct", card, "--set", "fabula_ru=Кража", "--reason", "ERR"])
                #expect(refused.status != 0 && refused.errors.contains("act 12-p blocks"), "\(refused)")
            }
        }
    }
}
