import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Name, numbers and address of a person are typed wherever a node takes a text. Then every byte of every file is
    /// read.
    @Suite struct EveryByte {
        private static let iin = "850707100017"
        private static let (paper, phone, address) = ("039911226", "+77015550123", "Қабанбай батыр 77-12")
        /// Number of the case in the example of the card `WN-1`.
        private static let caseNumber = "263900031000017"
        /// Numbers of the case and of the court act in the card of a conviction. Courts publish their acts under them.
        private static let (tried, courtAct) = ("263900031000099", "3910-26-00-1/204")
        /// The scanner needs at least eight bytes, so the short surname stands beside the name.
        private static let values = [
            iin, paper, phone, address, caseNumber, tried, courtAct, "Цой Виктор", "Цоя Виктора", "Цой В.",
            "Робертович",
        ]
        private static let act = ["--act", "12-p", "--basis", "claim 12"]

        private let house: BackupHouse
        private let desk: Desk
        private var centre: Seat { house.cluster.centre }

        init() throws {
            house = try BackupHouse()
            desk = try Desk(house.seat)
        }

        /// Registers a card about the person, one about somebody else that names the person in sealed data, and the
        /// conviction of a third person.
        private func register() throws -> (own: String, other: String) {
            let own = try desk.open(
                "WN-1",
                [
                    "region": "KZ-75", "settlement": 1_526_384, "address_text": "\(Self.address), \(Self.phone)",
                    "person": [
                        "iin": Self.iin, "identity_kind": "EST", "surname": "Цой", "name": "Виктор",
                        "patronymic": "Робертович", "birth_date": "1985-07-07", "sex": "M", "citizenship": "KZ",
                        "birth_place": ["country": "KZ"],
                        "id_document": ["kind": "IDCARD", "number": Self.paper],
                        "residence": ["region": "KZ-75", "text": Self.address],
                    ] as [String: Any],
                ])
            let other = try desk.open(
                "MS-1",
                [
                    "region": "KZ-75", "settlement": 1_526_384, "declared_by": "көршісі, Цой В.",
                    "circumstances": "Цой Виктор көрген",
                ])
            let conviction = try desk.open(
                "CT-1",
                [
                    "region": "KZ-75", "settlement": 1_526_384, "case_no": Self.tried,
                    "person": [
                        "iin": "900101300017", "identity_kind": "EST", "surname": "Сериков", "name": "Айдар",
                        "birth_date": "1990-01-01", "sex": "M", "citizenship": "KZ", "birth_place": ["country": "KZ"],
                        "id_document": ["kind": "IDCARD", "number": "039911228"],
                        "residence": ["region": "KZ-75", "text": "Абай 1"],
                    ] as [String: Any],
                ])
            let shown = try desk.seat.done(["record", "show", conviction, "--json"]).output
            #expect(shown.contains(Self.tried) && shown.contains(Self.courtAct), "who has the keys reads both")
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre has all cards") {
                try [own, other, conviction].allSatisfy { try centre.run(["record", "show", $0]).status == 0 }
            }
            return (own, other)
        }

        private func expectNothingInClear() throws {
            let nodes = [centre, desk.seat]
            let backups = nodes.flatMap { [house.backups(of: $0), house.keys(of: $0)] }
            let files = ByteScanner.files(under: house.cluster.places + backups)
            #expect(backups.allSatisfy { folder in files.contains { $0.hasPrefix(folder) } })
            try Secrecy.expectNothing(ByteScanner(Self.values), files)
        }

        @Test func nothingThatWasTypedAboutAPersonLiesInClearOrOutlivesTheDestruction() throws {
            // The centre has no card about the person yet, and the first name has a wrong letter.
            let mistyped = ["--surname", "Цой", "--name", "Вектор", "--basis", "letter 6", "--purpose", "check"]
            _ = try centre.done(["person", "find"] + mistyped)
            let (own, other) = try register()
            // Any act can name somebody by a patronymic. The last two also know whom they concern.
            let commands = [
                ["sender", "register", "POLICE-1", "--name", "Police"], ["person", "link", "1", "2"],
                ["officer", "add", "new", "--role", "analyst", "--name", "new", "--post", "new", "--body", "centre"],
                ["record", "transfer", own, "--to", "KZ-10"],
                ["personal", "block", "--iin", Self.iin, "--ground", "94-V/24/1/4"],
            ]
            for (place, command) in commands.enumerated() {
                let bases = ["заявление Цоя Виктора Робертовича", "letter on \(Self.iin)"]
                for basis in bases + (place < 3 ? [] : ["заявление Цоя", "паспорт \(Self.paper)"]) {
                    let number = command[0] == "person" ? [] : ["--act", "12-p"]
                    let refused = try centre.run(command + number + ["--basis", basis])
                    #expect(refused.status == 1 && refused.errors.contains("names the person"), "\(refused)")
                }
            }
            let reasons = ["--basis", "letter 7", "--purpose", "Цой Виктор, \(Self.phone)"]
            _ = try centre.done(["person", "find", "--iin", Self.iin] + reasons)
            _ = try desk.seat.done(["record", "show", other] + reasons)
            try desk.seat.waitForEmptyBacklog()
            for node in [centre, desk.seat] { _ = try house.backUp(node) }
            try expectNothingInClear()

            try destroy([own, other])
            for node in [centre, desk.seat] {
                var shown = try node.done(["journal", "show", "--limit", "1000", "--json"]).output
                #expect(shown.contains("\"***\""), "\(node.name): \(shown)")
                for number in [own, other] {
                    shown += try ["show", "history"].map {
                        try node.done(["record", $0, number, "--json"]).output
                    }.joined()
                }
                #expect(!shown.contains("Цой") && !shown.contains(Self.phone), "\(node.name): \(shown)")
            }
            for node in [desk.seat, centre] { #expect(node.stop() == 0) }
            try expectNothingInClear()
        }

        /// Blocks and destroys the person, also in the text of the other card.
        private func destroy(_ records: [String]) throws {
            let officers = try ["first", "second"].map { try SecondOfficer.Person($0, "dpo", at: centre) }
            for officer in officers { #expect(try officer.signIn(at: centre) == 0) }
            let plan = try centre.json(
                ["personal", "plan", "--iin", Self.iin, "--search-all", "--basis", "claim 12", "--purpose", "test"])
            #expect(plan["records"].list.map { $0["text_only"].flag == true } == [false, true], "\(plan)")
            // An open search would bar the destruction.
            _ = try centre.done(["record", "cancel", records[0], "--reason", "ERR"])
            let block = ["personal", "block", "--iin", Self.iin, "--ground", "94-V/24/1/4"]
            let named = records.flatMap { ["--record", $0] }
            let open = try centre.run(block + named + Self.act)
            #expect(open.status == 1 && open.errors.contains("in the data of others"), "\(open)")
            _ = try centre.done(block + named + ["--keep-text", records[1]] + Self.act)
            let asked = try officers[0].run(["personal", "destroy", "1"] + Self.act, at: centre)
            #expect(asked.status == 3, "\(asked)")
            let approved = try officers[1].run(["approve", "1"], at: centre)
            #expect(approved.status == 0, "\(approved)")
            try untilTrue("all nodes have deleted the keys") {
                try centre.json(["personal", "status", "1"])["destroyed_everywhere"].flag == true
            }
        }
    }
}
