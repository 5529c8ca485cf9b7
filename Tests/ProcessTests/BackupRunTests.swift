import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Backups that nodes make while documents arrive, restored after the loss of the original.
    @Suite(.serialized) struct Backups {
        @Test func aTerritoryBackedUpUnderLoadIsRestoredElsewhere() throws {
            let house = try BackupHouse()
            let seat = house.seat
            try house.registers(200, seed: 1)
            _ = try house.backsUpUnderLoad(seat, seed: 2)
            try house.registers(50, seed: 3)
            let first = try house.backUp(seat)
            let second = try house.backUp(seat)
            #expect(second["new_bytes"].integer ?? .max < (first["new_bytes"].integer ?? 0) / 2, "\(first), \(second)")
            let shown = try seat.json(["node", "status"])["backup"]
            #expect(shown["position"].integer == second["backup"]["position"].integer, "\(shown)")
            try seat.waitForEmptyBacklog()
            let restored = try house.isLostAndRestored(seat)
            let log = try restored.json(["node", "verify"]).list.first { $0["check"].text == "log" }
            let entries = second["backup"]["position"].integer ?? 0
            #expect(log?["finding"].text?.hasPrefix("\(entries) entries read") == true, "\(String(describing: log))")
            try restored.start()
            try untilTrue("it has a new seat: \(restored.log.suffix(2_000))", tries: 600) {
                restored.log.contains("seat 2: restarting") && restored.log.contains("the centre has been heard")
            }
            try house.registers(30, seed: 4, at: restored)
            try restored.waitForEmptyBacklog()
            try house.everyNumberIsThereOnce(at: restored, house.cluster.centre)
            // The folder still belongs to this node, although it has another seat.
            #expect(try house.backUp(restored)["deleted"].list.count == 1)
        }

        @Test func aCentreOfOneBackedUpUnderLoadGoesOnElsewhere() throws {
            let house = try BackupHouse()
            let centre = house.cluster.centre
            try house.registers(200, seed: 5)
            _ = try house.backsUpUnderLoad(centre, seed: 6)
            try house.registers(50, seed: 7)
            try house.seat.waitForEmptyBacklog()
            let restored = try house.isLostAndRestored(centre)
            let checks = try restored.json(["node", "verify"]).list
            #expect(checks.count > 1 && checks.allSatisfy { $0["passed"].flag == true }, "\(checks)")
            do {
                try restored.start()
                Issue.record("a restored centre starts by itself")
            } catch {
                #expect("\(error)".contains("esep node moved"), "\(error)")
            }
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            try house.registers(30, seed: 8)
            try house.everyNumberIsThereOnce(at: house.seat, restored)
        }

        /// Moment at which data and keys were backed up.
        enum Age: CaseIterable { case beforeTheBlock, beforeTheDestruction, afterTheDestruction }

        /// After the loss only the territory knows what is later than the backup.
        @Test(arguments: Sweep.of([Age.beforeTheBlock], long: Age.allCases))
        func aRestoredCentreLearnsLaterDestructionsFromItsTerritory(backup age: Age) throws {
            let house = try BackupHouse()
            let centre = house.cluster.centre
            let file = try house.cluster.generate("KZ-75", count: 60, seed: 9)
            _ = try house.seat.register(file)
            try house.seat.waitForEmptyBacklog()
            let officers = try ["first", "second"].map { try SecondOfficer.Person($0, "dpo", at: centre) }
            for officer in officers { #expect(try officer.signIn(at: centre) == 0) }
            let numbers = try TestFile.lines(file).compactMap { try Reading($0)["person"]["iin"].text }
            let iin = try #require(numbers.first { $0 != "unknown" })
            if age == .beforeTheBlock { _ = try house.backUp(centre) }

            let act = ["--act", "12-p", "--basis", "claim 12"]
            _ = try centre.done(["personal", "block", "--iin", iin, "--ground", "94-V/24/1/4"] + act)
            if age == .beforeTheDestruction { _ = try house.backUp(centre) }
            #expect(try officers[0].run(["personal", "destroy", "1"] + act, at: centre).status == 3)
            #expect(try officers[1].run(["approve", "1"], at: centre).status == 0)
            try untilTrue("all have deleted the keys") {
                try centre.json(["personal", "status", "1"])["destroyed_everywhere"].flag == true
            }
            let find = ["person", "find", "--iin", iin, "--basis", "case 1", "--purpose", "test"]
            #expect(try centre.json(find)["subjects"].list.isEmpty)
            if age == .afterTheDestruction { _ = try house.backUp(centre) }
            let status = try centre.json(["personal", "status", "1"])
            let old = status["old_key_backups"].list.map { $0["node"].text }
            #expect(old == (age == .afterTheDestruction ? [] : [centre.name]), "\(status)")

            let restored = try house.isLostAndRestored(centre)
            try RestoreHouse.isTakenForMoved(restored)
            house.seat.stop()
            try restored.start()
            try untilTrue("the centre does not answer yet") {
                let early = try restored.run(find)
                return early.status == 1 && early.errors.contains("lost data")
            }
            try house.seat.start()
            try untilTrue("the destruction is back", tries: 600) {
                let status = try restored.run(["personal", "status", "1", "--json"])
                return try status.status == 0 && status.json["destroyed_at_centre"].flag == true
                    && status.json["fingerprints_kept"].flag != true
            }
            try untilTrue("the centre answers") { try restored.run(find).status == 0 }
            #expect(try restored.json(find)["subjects"].list.isEmpty)
        }

        /// The backup has a claim and a card. Only the territory still has what the centre decided about them later.
        @Test func aRestoredCentreLearnsLaterDecisionsAndCorrectionsFromItsTerritory() throws {
            let house = try BackupHouse()
            let (centre, seat) = (house.cluster.centre, try house.cluster.join("KZ-39"))
            let desk = try Desk(seat)
            let (claim, other) = (try desk.open("PD-1"), try desk.open("PD-1"))
            let file = try house.cluster.generate("KZ-39", count: 1, seed: 17, kind: "CR-1")
            _ = try seat.register(file, receipts: file + ".receipts")
            let card = try #require(try Receipts.numbers(file + ".receipts").first)
            try seat.waitForEmptyBacklog()
            try untilTrue("the centre has the claims") {
                try [claim, other].allSatisfy { try Desk(centre).state($0) == "OPEN" }
            }
            _ = try house.backUp(centre)

            let decision = try Desk(centre).done(claim, "outcome=REFUSED", "reasons=CL-02")
            _ = try centre.done(["record", "correct", card, "--set", "registration_no=KUI-1", "--reason", "ERR"])
            func hasBoth(_ node: Seat) throws -> Bool {
                let shown = try node.json(["record", "show", card])
                return try Desk(node).state(claim) == "REFUSED" && shown["fields"]["registration_no"].text == "KUI-1"
                    && shown["discrepancies"].list.isEmpty
            }
            try untilTrue("the territory has both") { try hasBoth(seat) }

            let restored = try house.isLostAndRestored(centre)
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            try untilTrue("both are back: \(seat.log.suffix(2_000))", tries: 600) { try hasBoth(restored) }
            try untilTrue("the territory still has both") { try hasBoth(seat) }
            var next: String?
            try untilTrue("the centre decides again") {
                let step = try Desk(restored).take(other, "outcome=REFUSED", "reasons=CL-02")
                if step.status == 0 { next = try step.json["number"].text }
                return next != nil
            }
            #expect(next != decision, "the number is on a letter")
            let found = try restored.json(["record", "show", decision])["former_numbers"].list.compactMap(\.text)
            #expect(found.contains(decision), "\(found)")
        }

        /// The backup lacks the second key for bundles, so the restored centre makes another key of the same number.
        @Test func aTerritorySealsBundlesToTheNewKeyOfARestoredCentre() throws {
            let house = try BackupHouse()
            let (centre, seat) = (house.cluster.centre, house.seat)
            _ = try house.backUp(centre)
            #expect(try centre.json(["bundle", "rekey"])["epoch"].integer == 2)
            try untilTrue("the territory has the key") { try seat.json(["bundle", "status"])["epoch"].integer == 2 }

            let restored = try house.isLostAndRestored(centre)
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            try house.registers(5, seed: 12)
            try seat.waitForEmptyBacklog()
            let file = house.cluster.folder.path("kz.bundle")
            _ = try seat.done(["bundle", "export", "--to", file])
            let refused = try restored.run(["bundle", "import", file])
            #expect(refused.status == 1 && refused.errors.contains("esep bundle rekey"), "\(refused)")

            #expect(try restored.json(["bundle", "rekey"])["epoch"].integer == 2)
            try untilTrue("the centre opens new bundles") {
                try FileManager.default.removeItem(atPath: file)
                _ = try seat.done(["bundle", "export", "--to", file])
                return try restored.run(["bundle", "import", file]).status == 0
            }
        }

        /// Only the directory of the territory still has its seat, its cards and their keys.
        @Test func aNewNodeTakesOverCardsOfASeatThatTheRestoredCentreDoesNotKnow() throws {
            let house = try BackupHouse()
            let centre = house.cluster.centre
            _ = try house.backUp(centre)
            let lost = try house.cluster.join("KZ-10")
            let file = try house.cluster.generate("KZ-10", count: 1, seed: 13, kind: "CR-1")
            _ = try lost.register(file, receipts: file + ".receipts")
            try lost.waitForEmptyBacklog()
            let number = try #require(try Receipts.numbers(file + ".receipts").first)
            let fields = "\(try lost.json(["record", "show", number])["fields"])"

            let restored = try house.isLostAndRestored(centre)
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            try untilTrue("the seat is refused: \(lost.log.suffix(2_000))") { lost.log.contains("esep node adopt") }
            lost.stop()

            let heir = try house.joins("kz-10-2", at: restored)
            _ = try heir.done(["node", "adopt", lost.directory])
            try heir.start()
            try untilTrue("the card is confirmed: \(heir.log.suffix(2_000))") { try heir.confirmedCount() == 1 }
            let moved = try #require(try heir.confirmed().first?.provisional)
            #expect(moved != number, "the old number is on paper, so no other card may have it")
            #expect("\(try heir.json(["record", "show", moved])["fields"])" == fields)
            #expect(try restored.confirmed().contains { $0.provisional == moved })
        }

        /// The centre still has the first seat of the territory. It has lost the second one, and the last card of the
        /// first. Regression: the corrections under the second seat replaced nothing.
        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func correctionsUnderALostSeatCountAtTheRestoredCentre() throws {
            let house = try BackupHouse()
            let centre = house.cluster.centre
            var numbers: [String] = []
            for seed in [14, 15] {
                let file = try house.cluster.generate("KZ-75", count: 1, seed: seed, kind: "CR-1")
                _ = try house.seat.register(file, receipts: file + ".receipts")
                numbers += try Receipts.numbers(file + ".receipts")
                try house.seat.waitForEmptyBacklog()
                if seed == 14 { _ = try house.backUp(centre) }
            }
            _ = try house.backUp(house.seat)
            let lost = try house.isLostAndRestored(house.seat)
            try lost.start()
            try untilTrue("it has a new seat: \(lost.log.suffix(2_000))", tries: 600) {
                lost.log.contains("seat 2: restarting") && lost.log.contains("the centre has been heard")
            }
            for (place, number) in numbers.enumerated() {
                let correct = ["record", "correct", number, "--set", "registration_no=KUI-\(place)", "--reason", "ERR"]
                try untilTrue("\(number) is corrected") { try lost.run(correct).status == 0 }
            }
            try lost.waitForEmptyBacklog()

            let restored = try house.isLostAndRestored(centre)
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            try untilTrue("the seat is refused: \(lost.log.suffix(2_000))") {
                lost.log.contains("the centre does not know author")
            }
            lost.stop()
            let beside = try house.joins("kz-75-8", at: restored)
            let refused = try beside.run(["node", "adopt", lost.directory])
            #expect(refused.status == 1 && refused.errors.contains("esep node join --rebuild"), "\(refused)")
            let heir = try house.joins("kz-75-9", at: restored, ["--rebuild"])
            _ = try heir.done(["node", "adopt", lost.directory])
            try heir.start()
            try restored.waitForLostDecisions()
            for node in [heir, restored] {
                try untilTrue("\(node.name) has both corrections: \(heir.log.suffix(2_000))", tries: 600) {
                    let cards = try node.records().compactMap { $0["provisional"].text }.map {
                        try node.json(["record", "show", $0])
                    }
                    let values = cards.compactMap { $0["fields"]["registration_no"].text }.sorted()
                    return values == ["KUI-0", "KUI-1"] && cards.allSatisfy { $0["discrepancies"].list.isEmpty }
                }
            }
        }

        /// The centre sends keys together with the records of others. Without the keys it must send both again.
        @Test func aTerritoryWithOlderKeysReadsRecordsThatItReceivedLater() throws {
            let house = try BackupHouse()
            let (centre, seat) = (house.cluster.centre, house.seat)
            let giver = try house.cluster.join("KZ-10")
            let file = try house.cluster.generate("KZ-10", count: 5, seed: 10, kind: "CR-1")
            _ = try giver.register(file, receipts: file + ".receipts")
            try giver.waitForEmptyBacklog()
            try house.registers(20, seed: 11)
            _ = try house.backUp(seat)

            let number = try #require(try Receipts.numbers(file + ".receipts").first)
            _ = try centre.done(["record", "transfer", number, "--to", "KZ-75", "--act", "12-o", "--basis", "CPC 187"])
            try untilTrue("the new holder has the record") { try seat.recordCount(territory: "KZ-10") == 1 }
            try seat.waitForEmptyBacklog()
            _ = try seat.done(house.backupWords(seat, withKeys: false))
            let fields = "\(try giver.json(["record", "show", number])["fields"])"

            let restored = try house.isLostAndRestored(seat)
            try restored.start()
            try untilTrue("it has a new seat: \(restored.log.suffix(2_000))", tries: 600) {
                restored.log.contains("seat 2: restarting") && restored.log.contains("the centre has been heard")
            }
            // Without a line the territory answers from its shard.
            centre.stop()
            try untilTrue("the record is open again: \(restored.log.suffix(2_000))", tries: 600) {
                let shown = try restored.run(["record", "show", number, "--json"])
                return try shown.status == 0 && "\(shown.json["fields"])" == fields
            }
        }

        /// A territory joined after the last backup of the keys. Regression: the restored centre never started.
        @Test func aCentreIsRestoredOnlyToDataThatItsKeysOpen() throws {
            let house = try BackupHouse()
            let centre = house.cluster.centre
            let first = try house.backUp(centre)["backup"]
            _ = try house.joins("kz-39-1", at: centre)
            // The first backup stays, although only two are kept otherwise.
            for _ in 1...3 { _ = try centre.done(house.backupWords(centre, withKeys: false)) }
            let status = try centre.run(["node", "status"]).output
            #expect(status.contains("The last backup of the keys lacks later keys"), "\(status)")

            let (restored, words) = try house.isLost(centre)
            let refused = try restored.run(words)
            #expect(refused.status == 1 && refused.errors.contains("lacks the keys of later seats"), "\(refused)")
            // The option is in UTC+5, and so is the time that the refusal names.
            let time = try #require(refused.errors.firstMatch(of: /--to ([0-9T:.-]+)/)).output.1
            #expect(first["made_at"].text?.hasPrefix(time) == false, "\(refused)")
            _ = try restored.done(words + ["--to", String(time)])
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            try house.registers(5, seed: 16)
        }

        @Test func aBackupThatCannotBeMadeNamesTheReasonAndChangesNothing() throws {
            let house = try BackupHouse()
            let folder = house.cluster.folder
            func refusal(_ words: [String]) throws -> String {
                let result = try house.seat.run(["backup", "create"] + words)
                #expect(result.status == 1, "\(result)")
                return result.errors
            }
            let (to, key) = (["--to", folder.path("backups")], ["--key", folder.path("backup.pub")])
            #expect(try refusal(["--to", house.seat.directory + "/mine"] + key).contains("node's own directory"))
            #expect(try refusal(to + key + ["--keys-to", folder.path("backups") + "/keys"]).contains("with the data"))
            #expect(try refusal(to + ["--key", folder.path("backup.key")]).contains("holds the private key"))
            #expect(try refusal(to + ["--key", folder.path("none")]).contains("cannot be read"))
            let keyless = ["--without-keys"]
            #expect(try refusal(["--to", folder.path("no/such")] + key + keyless).contains("cannot be written"))
            #expect(try refusal(to + key).contains("--without-keys"))
            #expect(!FileManager.default.fileExists(atPath: folder.path("backups")))
            let warned = try house.seat.run(["backup", "create"] + to + key + keyless)
            #expect(warned.status == 0 && warned.errors.contains("never backed up"), "\(warned)")
            #expect(try house.seat.nodeStatus()["backup"]["place"].text == nil)
            let verify = ["backup", "verify", folder.path("backups")]
            let unproven = try Program.run(verify)
            #expect(unproven.status == 1 && !unproven.output.contains("good"), "\(unproven)")
            #expect(try Program.run(verify + ["--bytes-only"]).status == 0)
            _ = try house.seat.done(["backup", "create"] + to + key + ["--keys-to", folder.path("safe")])
            _ = try house.seat.done(["backup", "create"] + to + key)
            try FileManager.default.removeItem(atPath: folder.path("safe"))
            #expect(try refusal(to + key).contains("--without-keys"))
            // A node whose last backup is old says so.
            let note = house.seat.directory + "/backup.json"
            #expect(try !house.seat.run(["node", "status"]).output.contains("days old"))
            let text = String(decoding: try TestFile.bytes(note), as: UTF8.self)
            let old = text.replacing(/"moment" : [0-9]+/, with: #""moment" : 1700000000000"#)
            try TestFile.write(Array(old.utf8), to: note)
            #expect(try house.seat.run(["node", "status"]).output.contains("days old. Make one: `esep backup create`"))
            // Damaged notes do not read as "no backup" and "no rehearsal".
            for path in [note, house.seat.directory + "/rehearsal.json"] {
                try TestFile.write(Array("{".utf8), to: path)
            }
            let status = try house.seat.done(["node", "status"])
            #expect("\(status)".contains("backup.json cannot be") && "\(status)".contains("rehearsal.json cannot be"))
            let other = try house.cluster.centre.run(["backup", "create"] + to + key + keyless)
            #expect(other.status == 1 && other.errors.contains("another node, kz-75-1"), "\(other)")
        }

        /// Regression: such backups counted, and replaced the last one that could be opened.
        @Test func keysAreNotBackedUpWithASecretThatDoesNotOpenThem() throws {
            let house = try BackupHouse()
            _ = try house.backUp(house.seat)
            let kept = try FileManager.default.contentsOfDirectory(atPath: house.keys(of: house.seat))
            try TestFile.write([UInt8](repeating: 7, count: 32), to: house.seat.directory + ".secret")
            let refused = try house.seat.run(house.backupWords(house.seat))
            #expect(refused.status == 1 && refused.errors.contains("no longer holds"), "\(refused)")
            #expect(try FileManager.default.contentsOfDirectory(atPath: house.keys(of: house.seat)) == kept)
        }

        /// The folder below an unmounted disk is empty. A backup there would be lost with the machine.
        @Test func anEmptyFolderInPlaceOfTheLastBackupIsRefused() throws {
            let house = try BackupHouse()
            let manager = FileManager.default
            _ = try house.backUp(house.seat)
            for folder in [house.backups(of: house.seat), house.keys(of: house.seat)] {
                try manager.moveItem(atPath: folder, toPath: folder + "-unmounted")
                try manager.createDirectory(atPath: folder, withIntermediateDirectories: false)
                let refused = try house.seat.run(house.backupWords(house.seat))
                #expect(refused.status == 1 && refused.errors.contains("\(folder) held the last backup"), "\(refused)")
                #expect(try manager.contentsOfDirectory(atPath: folder).isEmpty)
                try manager.removeItem(atPath: folder)
                try manager.moveItem(atPath: folder + "-unmounted", toPath: folder)
            }
            _ = try house.backUp(house.seat)
            // The message names the file to delete after the backups were deleted on purpose.
            try manager.removeItem(atPath: house.backups(of: house.seat))
            #expect(try house.seat.run(house.backupWords(house.seat)).errors.contains("/backup.json"))
            try manager.removeItem(atPath: house.seat.directory + "/backup.json")
            _ = try house.backUp(house.seat)
        }
    }
}
