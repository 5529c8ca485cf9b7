import Foundation
import TestSupport
import Testing

/// Personal data that are blocked and destroyed at real nodes.
extension ProcessTests {
    @Suite struct PersonalData {
        private typealias Person = SecondOfficer.Person

        /// Centre, a territory with records of many persons, and two data-protection officers.
        private struct Office {
            let group: CentreGroup.Group
            let seat: Seat
            let first: Person
            let second: Person
            /// IIN of a person to destroy, with the numbers of the person's records.
            let iin: String
            let records: [String]
            /// Card kind and surname of the first document about the person.
            let kind: String
            let surname: String
            /// Record of another person.
            let living: String

            init(_ group: CentreGroup.Group) throws {
                self.group = group
                seat = try group.cluster.join("KZ-75")
                let file = try group.cluster.generate("KZ-75", count: 60, seed: 26)
                _ = try seat.register(file)
                try seat.waitForEmptyBacklog()
                let leader = try group.leader()
                first = try Person("first", "dpo", at: leader)
                second = try Person("second", "dpo", at: leader)
                for person in [first, second] { #expect(try person.signIn(at: leader) == 0) }
                let cards = try TestFile.lines(file).map { try Reading($0) }
                    .filter { ![nil, "unknown"].contains($0["person"]["iin"].text) }
                let numbers = cards.compactMap { $0["person"]["iin"].text }
                let (chosen, other) = (try #require(numbers.first), numbers.last ?? "")
                kind = try #require(cards[0]["form_code"].text)
                surname = try #require(cards[0]["person"]["surname"].text)
                iin = chosen
                #expect(other != chosen)
                records = try Self.records(of: iin, leader)
                living = try #require(Self.records(of: other, leader).first)
                #expect(!records.isEmpty)
            }

            private static func records(of iin: String, _ centre: Seat) throws -> [String] {
                try centre.json(["personal", "plan", "--iin", iin, "--basis", "claim 12", "--purpose", "test"])[
                    "records"
                ].list.compactMap { $0["number"].text }
            }

            func status(_ matter: Int) throws -> Reading {
                try group.leader().json(["personal", "status", String(matter)])
            }
        }

        /// Centre with one node, a territory, and two data-protection officers.
        private struct SmallOffice {
            let cluster: TestCluster
            let desk: Desk
            let first: Person
            let second: Person
            let line: Line
            var centre: Seat { cluster.centre }

            init() throws {
                cluster = try TestCluster()
                let centre = cluster.centre
                line = try Line(to: Int(cluster.centreAddress.split(separator: ":")[1]) ?? 0)
                desk = try Desk(cluster.join("KZ-39", peer: line.address))
                first = try Person("first", "dpo", at: centre)
                second = try Person("second", "dpo", at: centre)
                for person in [first, second] { #expect(try person.signIn(at: centre) == 0) }
            }

            /// Waits until the centre has applied a record of the territory.
            func wait(for number: String) throws {
                try desk.seat.waitForEmptyBacklog()
                try untilTrue("the centre has \(number)") { try centre.run(["record", "show", number]).status == 0 }
            }
        }

        private static let act = ["--act", "12-p", "--basis", "claim 12"]

        /// Blocks the person, and destroys the data with the consent of the second officer.
        private func destroy(_ office: Office) throws {
            let leader = try office.group.leader()
            let block = ["personal", "block", "--iin", office.iin, "--ground", "94-V/24/1/4"]
            let named = try office.first.run(
                block + ["--act", "12-p", "--basis", "claim of \(office.iin)"], at: leader)
            #expect(named.status == 1 && named.errors.contains("names the person"), "\(named)")
            let blocked = try office.first.run(block + Self.act, at: leader)
            #expect(blocked.status == 0, "\(blocked)")

            let alone = try leader.run(["personal", "destroy", "1"] + Self.act)
            #expect(alone.status == 1 && alone.errors.contains("two officers"), "\(alone)")
            let asked = try office.first.run(["personal", "destroy", "1"] + Self.act, at: leader)
            #expect(asked.status == 3 && asked.errors.contains("esep approve 1"), "\(asked)")
            #expect(try office.status(1)["state"].text == "blocked")
            let approved = try office.second.run(["approve", "1"], at: leader)
            #expect(approved.status == 0, "\(approved)")
        }

        @Test func blockedDataAreHiddenOnEveryNodeUntilTheyAreUnblocked() throws {
            let office = try Office(CentreGroup.Group())
            let (leader, number) = (try office.group.leader(), office.records[0])
            let before = try office.seat.done(["record", "show", number, "--json"]).output
            let find = ["person", "find", "--iin", office.iin, "--basis", "case 1", "--purpose", "test", "--json"]
            #expect(before.contains(office.iin))
            let unknown = try leader.run(["personal", "unblock", "7"] + Self.act)
            #expect(unknown.status == 1 && unknown.errors.contains("case 7 does not exist"), "\(unknown)")
            let mistyped = try leader.run(
                ["personal", "plan", "--iin", "850707100018", "--basis", "claim 12", "--purpose", "test"])
            #expect(mistyped.status == 1 && mistyped.errors.contains("cannot be an IIN"), "\(mistyped)")
            _ = try leader.done(
                ["personal", "block", "--iin", office.iin, "--ground", "94-V/24/1/4"] + Self.act)
            for node in [leader, office.seat] {
                try untilTrue("\(node.name) hides the data") {
                    let shown = try node.done(["record", "show", number, "--json"]).output
                    return !shown.contains(office.iin) && shown.contains("\"blocked\"")
                }
            }
            // The answer must say that a record exists.
            let found = try leader.json(find)["subjects"].list
            #expect(found.first?["blocks"][0]["state"].text == "blocked", "\(found)")
            #expect(found.first?["records"].list.isEmpty == true, "a program opens each record: \(found)")
            #expect(found.first?["names"].list.isEmpty == true && found.first?["iin"].text == nil, "\(found)")
            #expect(found.count == 1 && found[0]["accounts"].list.isEmpty, "\(found)")

            _ = try leader.done(
                ["personal", "hold", "--record", number, "--ground", "510/9/3", "--until", "2099-12-31"] + Self.act)
            let held = try office.first.run(["personal", "destroy", "1"] + Self.act, at: leader)
            #expect(held.status == 1 && held.errors.contains("2099-12-31"), "\(held)")
            _ = try leader.done(["personal", "unblock", "1"] + Self.act)
            try untilTrue("the territory shows the data") {
                try office.seat.done(["record", "show", number, "--json"]).output == before
            }
        }

        /// Tests a record that describes both persons and whose text names the destroyed one.
        @Test func aDestroyedPersonStaysHiddenWhenTheBlockOfAnotherPersonEnds() throws {
            let office = try SmallOffice()
            let (desk, centre) = (office.desk, office.centre)
            let persons = [
                ["iin": "850707100017", "surname": "Әбдірахманов", "name": "Қайрат", "birth_date": "1985-07-07"],
                ["iin": "900101300017", "surname": "Смағұлов", "name": "Ерлан", "birth_date": "1990-01-01"],
            ]
            let number = try desk.open(
                "CR-3",
                [
                    "address_text": "Смағұловтың үйі",
                    "per_person": persons.map { $0.merging(["decision": "SUSP-WANT"]) { $1 } },
                ])
            try office.wait(for: number)

            let block = ["personal", "block", "--ground", "94-V/24/1/4"] + Self.act
            for person in persons { _ = try centre.done(block + ["--iin", person["iin"] ?? ""]) }
            let again = try centre.run(block + ["--iin", "900101300017"])
            #expect(again.status == 0 && again.errors.contains("in effect already"), "\(again)")
            let other = try centre.run(
                ["personal", "block", "--ground", "94-V/25/2/8", "--iin", "900101300017"] + Self.act)
            #expect(other.status == 1 && other.errors.contains("case 2 has blocked these data already"), "\(other)")
            let asked = try office.first.run(["personal", "destroy", "2"] + Self.act, at: centre)
            #expect(asked.status == 3, "\(asked)")
            let approved = try office.second.run(["approve", "1"], at: centre)
            #expect(approved.status == 0, "\(approved)")
            _ = try centre.done(["personal", "unblock", "1"] + Self.act)
            for node in [centre, desk.seat] {
                var shown = ""
                try untilTrue("\(node.name) shows the first person") {
                    shown = try node.done(["record", "show", number, "--json"]).output
                    return shown.contains("Әбдірахманов")
                }
                #expect(!shown.contains("Смағұлов") && !shown.contains("900101300017"), "\(node.name): \(shown)")
            }
        }

        /// The centre knows the second person from another record. The territory has not heard of the block yet.
        @Test func aPersonWhoReplacedABlockedOneIsNotDestroyed() throws {
            let office = try SmallOffice()
            let (desk, centre) = (office.desk, office.centre)
            let other = ["iin": "900101300017", "surname": "Смағұлов", "name": "Ерлан", "birth_date": "1990-01-01"]
            _ = try desk.open("CR-3", ["per_person": [other.merging(["decision": "SUSP-WANT"]) { $1 }]])
            let number = try desk.open("CR-2")
            try office.wait(for: number)
            office.line.cut()
            _ = try centre.done(
                ["personal", "block", "--iin", "850707100017", "--ground", "94-V/24/1/4"] + Self.act)
            let values = other.sorted { $0.key < $1.key }.flatMap { ["--set", "person.\($0.key)=\($0.value)"] }
            _ = try desk.seat.done(["record", "correct", number, "--reason", "ERR"] + values)
            try office.line.mend()
            let confirmed = try #require(try centre.json(["record", "show", number])["number"].text)
            try untilTrue("the centre knows who is in the record") {
                let find = ["person", "find", "--iin", "900101300017", "--basis", "case 1", "--purpose", "test"]
                // The block of the record also hides the person whom the correction has put there.
                return try centre.json(find)["subjects"].list.first?["blocks"].exists == true
            }

            let refused = try office.first.run(["personal", "destroy", "1"] + Self.act, at: centre)
            #expect(refused.status == 1 && refused.errors.contains("another person into \(confirmed)"), "\(refused)")
            _ = try centre.done(["personal", "unblock", "1"] + Self.act)
            #expect(try centre.done(["record", "show", number, "--json"]).output.contains("900101300017"))
        }

        @Test func aWithdrawnClaimStopsTheDestruction() throws {
            let office = try SmallOffice()
            let (desk, centre) = (office.desk, office.centre)
            let (claim, card) = (try desk.open("PD-1", ["asks": "DESTROY"]), try desk.open("CR-2"))
            for number in [claim, card] { try office.wait(for: number) }
            _ = try centre.done(
                ["personal", "block", "--iin", "850707100017", "--ground", "94-V/24/1/4"] + Self.act)
            for state in ["BLOCKED", "WITHDRAWN"] { try Desk(centre).done(claim, "outcome=\(state)") }
            let refused = try office.first.run(["personal", "destroy", "1"] + Self.act, at: centre)
            #expect(refused.status == 1 && refused.errors.contains("the person has withdrawn it"), "\(refused)")
        }

        /// Without the data, nobody could decide it later.
        @Test func aDestructionWaitsUntilItIsDecidedWhoThePersonIs() throws {
            let office = try SmallOffice()
            let (desk, centre) = (office.desk, office.centre)
            let subjects = try WhoIsWho.twoNumbersOfOneMan(desk, centre, kind: "CR-2")
            let plan = try centre.done(
                ["personal", "plan", "--iin", "850707100017", "--basis", "claim 12", "--purpose", "check"])
            #expect(plan.output.contains("Perhaps the same person as subject"), "\(plan)")
            _ = try centre.done(
                ["personal", "block", "--iin", "850707100017", "--ground", "94-V/24/1/4"] + Self.act)
            let held = try office.first.run(["personal", "destroy", "1"] + Self.act, at: centre)
            #expect(held.status == 1 && held.errors.contains("perhaps the same person"), "\(held)")
            _ = try centre.done(["person", "unlink"] + subjects + ["--basis", "letter 1"])
            let asked = try office.first.run(["personal", "destroy", "1"] + Self.act, at: centre)
            #expect(asked.status == 3, "\(asked)")
            let approved = try office.second.run(["approve", "1"], at: centre)
            #expect(approved.status == 0, "\(approved)")
        }

        /// The correction writes all data of the person anew, so only the former name is lost.
        @Test func aWrongNameIsDestroyedOnEveryNodeAndTheRecordStays() throws {
            let office = try Office(CentreGroup.Group())
            let leader = try office.group.leader()
            let number = try #require(
                try office.records.first { try leader.json(["record", "show", $0])["kind"].text == office.kind })
            let corrected = try office.first.run(
                [
                    "record", "correct", number, "--set", "person.surname=Түзетілген", "--reason", "CLAIM",
                    "--erase-old", "94-V/25/2/8",
                ] + Self.act, at: leader)
            #expect(corrected.status == 0 && corrected.output.contains("esep personal destroy 1"), "\(corrected)")
            let asked = try office.first.run(["personal", "destroy", "1"] + Self.act, at: leader)
            #expect(asked.status == 3, "\(asked)")
            let approved = try office.second.run(["approve", "1"], at: leader)
            #expect(approved.status == 0, "\(approved)")
            try untilTrue("all have deleted the keys") { try office.status(1)["destroyed_everywhere"].flag == true }
            for node in [leader, office.seat] {
                let shown = try ["show", "history"].map {
                    try node.done(["record", $0, number, "--json"]).output
                }.joined()
                #expect(shown.contains("Түзетілген") && shown.contains(office.iin), "\(node.name): \(shown)")
                #expect(!shown.contains("\"\(office.surname)\""), "\(node.name): \(shown)")
            }
            try office.group.settle()
            let digests = try office.group.digests()
            #expect(Set(digests).count == 1, "\(digests)")
        }

        /// The card describes two persons. Then the other one is destroyed, whose keys the same documents need.
        @Test func aWrongNameInAListIsDestroyedAndTheOtherPersonsStay() throws {
            let office = try SmallOffice()
            let (desk, centre) = (office.desk, office.centre)
            func person(_ iin: String, _ surname: String, _ birth: String) -> [String: String] {
                ["iin": iin, "surname": surname, "name": "Ерлан", "birth_date": birth, "decision": "SUSP-WANT"]
            }
            let wrong = person("850707100017", "Әбдірахманов", "1985-07-07")
            let right = person("850707100017", "Түзетілген", "1985-07-07")
            let number = try desk.open(
                "CR-3", ["per_person": [wrong, person("900101300017", "Смағұлов", "1990-01-01")]])
            try office.wait(for: number)
            let change = try JSONSerialization.data(withJSONObject: ["remove": [wrong], "add": [right]])
            let corrected = try office.first.run(
                [
                    "record", "correct", number, "--set", "per_person=" + String(decoding: change, as: UTF8.self),
                    "--reason", "CLAIM", "--erase-old", "94-V/25/2/8",
                ] + Self.act, at: centre)
            #expect(corrected.status == 0 && corrected.output.contains("esep personal destroy 1"), "\(corrected)")

            func destroy(_ matter: Int) throws {
                let asked = try office.first.run(["personal", "destroy", String(matter)] + Self.act, at: centre)
                #expect(asked.status == 3, "\(asked)")
                let approved = try office.second.run(["approve", String(matter)], at: centre)
                #expect(approved.status == 0, "\(approved)")
                try untilTrue("all have deleted the keys of matter \(matter)") {
                    try centre.json(["personal", "status", String(matter)])["destroyed_everywhere"].flag == true
                }
            }
            func shown(at node: Seat) throws -> String {
                try ["show", "history"].map { try node.done(["record", $0, number, "--json"]).output }.joined()
            }
            try destroy(1)
            for node in [centre, desk.seat] {
                let text = try shown(at: node)
                #expect(text.contains("Түзетілген") && text.contains("Смағұлов"), "\(node.name): \(text)")
                #expect(!text.contains("Әбдірахманов"), "\(node.name): \(text)")
            }
            _ = try centre.done(
                ["personal", "block", "--iin", "900101300017", "--ground", "94-V/24/1/4"] + Self.act)
            try destroy(2)
            for node in [centre, desk.seat] {
                let text = try shown(at: node)
                #expect(text.contains("Түзетілген") && !text.contains("Смағұлов"), "\(node.name): \(text)")
            }
        }

        /// Enacts storage terms that ended on the day of each event.
        private static func enactTerms(_ office: Office) throws {
            let leader = try office.group.leader()
            let records = try leader.done(["record", "list", "--limit", "1000", "--json"]).output
            let kinds = try records.split(separator: "\n").compactMap { try Reading(Array($0.utf8))["kind"].text }
            let terms = Set(kinds).sorted().map {
                "{\"kind\":\"\($0)\",\"law\":\"Order 7\",\"after\":\"event_date\",\"years\":0}"
            }
            let folder = office.group.cluster.folder.path(Today.text(daysAgo: 0))
            _ = try leader.done(["catalogue", "export", folder])
            let text = "{\"terms\":[\(terms.joined(separator: ",\n"))]}"
            try TestFile.write(Array(text.utf8), to: folder + "/storage_terms.json")
            _ = try leader.done(["catalogue", "enact", folder, "--act", "1", "--basis", "test"])
        }

        @Test func expiredDataAreDestroyedByTwoOfficersAndNotBefore() throws {
            let office = try Office(CentreGroup.Group())
            let leader = try office.group.leader()
            let list = ["personal", "expired", "--basis", "order 7", "--purpose", "test"]
            #expect(try leader.done(list).output.contains("No storage term is in force"))
            try Self.enactTerms(office)
            func ready() throws -> [String] {
                try leader.json(list)["records"].list.filter { $0["state"].text == "ready" }.compactMap {
                    $0["number"].text
                }
            }
            let expired = try ready()
            #expect(!expired.isEmpty)
            let destroy = ["personal", "destroy", "--expired"] + Self.act
            let alone = try leader.run(destroy)
            #expect(alone.status == 1 && alone.errors.contains("two officers"), "\(alone)")
            let asked = try office.first.run(destroy, at: leader)
            #expect(asked.status == 3 && asked.errors.contains("esep approve 1"), "\(asked)")
            #expect(try ready() == expired, "nothing is destroyed by one officer")
            let approved = try office.second.run(["approve", "1"], at: leader)
            #expect(approved.status == 0, "\(approved)")
            #expect(try office.status(1)["destroyed_records"].integer == expired.count)
            try untilTrue("all have deleted the keys") { try office.status(1)["destroyed_everywhere"].flag == true }
            #expect(try ready().isEmpty)
            let shown = try office.seat.done(["record", "show", try #require(expired.first), "--json"]).output
            #expect(shown.contains("\"destroyed\""), "\(shown)")
        }

        /// Keyrings from before the destruction come back at a territory. A new member joins after it.
        @Test func noSurvivingSecretOpensDestroyedData() throws {
            let office = try Office(CentreGroup.Group())
            let group = office.group
            let keyring = office.seat.directory + "/keyring.sqlite"
            #expect(office.seat.stop() == 0)
            let former = try Data(contentsOf: URL(fileURLWithPath: keyring))
            try destroy(office)
            try untilTrue("the centre has deleted the keys") {
                try office.status(1)["destroyed_at_centre"].flag == true
            }
            #expect(try office.status(1)["destroyed_everywhere"].flag == false)
            try office.seat.start()
            try untilTrue("all have deleted the keys") { try office.status(1)["destroyed_everywhere"].flag == true }

            #expect(office.seat.stop() == 0)
            try former.write(to: URL(fileURLWithPath: keyring))
            try office.seat.start()
            _ = try office.seat.done(["record", "show", office.living])
            try group.join("centre-4")
            try group.member("add", "centre-4")
            try untilTrue("the new member has caught up") { try group.promotes(["centre-4"]) }
            try group.settle()
            #expect(
                try !group.leader().done(["record", "show", office.records[0], "--json"]).output.contains(office.iin))
            #expect(office.seat.stop() == 0)
            try group.settle()
            let digests = try group.digests()
            #expect(Set(digests).count == 1, "\(digests)")

            let keys = try SurvivingKeys(of: group.nodes + [office.seat])
            let control = try keys.tried(onRecordWith: office.living, at: group.nodes[0])
            #expect(control.blocks > 0 && control.opened == control.blocks, "\(control)")
            // The office has looked for both persons. Each officer was also shown the plan of the destruction.
            let looks = try keys.tried(onLooks: "personal.plan", at: group.nodes[0])
            #expect(looks.blocks == 4 && looks.opened == 1, "\(looks)")
            for record in office.records {
                let (blocks, opened) = try keys.tried(onRecordWith: record, at: group.nodes[0])
                // Blocks of others in the record stay readable.
                #expect(blocks >= 2 && opened <= blocks - 2, "\(record): \(opened) of \(blocks)")
            }
        }
    }
}
