import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// A centre that is restored from a backup older than an edition (design, "Centre behind").
    @Suite(.serialized) struct LostEditions {
        /// The keys are from after a new authority, and the data from before it.
        @Test func personsOfALostEditionAreFoundAfterARestore() throws {
            let house = try BackupHouse()
            let centre = house.cluster.centre
            let position = try #require(try house.backUp(centre)["backup"]["position"].integer)
            try Self.replaceAuthority(at: centre, house.seat)
            let iins = try Self.registerWanted(underNewEditionAt: house.seat, of: "KZ-75", house)
            _ = try house.backUp(centre)

            let (restored, words) = try house.isLost(centre)
            _ = try restored.done(words + ["--to", String(position)])
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            try Self.expectFound(iins, at: restored, from: house.seat)
        }

        /// The backup knows neither the node nor the authority that has signed the edition.
        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func personsOfALostEditionAreFoundAfterANewNodeHasAdoptedThem() throws {
            let house = try BackupHouse()
            let centre = house.cluster.centre
            _ = try house.backUp(centre)
            house.seat.stop()
            let old = try house.cluster.join("KZ-39")
            try Self.replaceAuthority(at: centre, old)
            let iins = try Self.registerWanted(underNewEditionAt: old, of: "KZ-39", house)
            old.stop()

            let restored = try house.isLostAndRestored(centre)
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            try house.seat.start()
            let new = try house.joins("kz-39-new", at: restored)
            _ = try new.done(["node", "adopt", old.directory])
            try new.start()
            try Self.expectFound(iins, at: restored, from: new)
        }

        /// The restored centre gives the new node the keys that the territory had before the new authority.
        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func aNewNodeTakesTheKeysThatTheCentreHasLostFromTheAdoptedDirectory() throws {
            let house = try BackupHouse()
            let (centre, old) = (house.cluster.centre, house.seat)
            _ = try house.backUp(centre)
            try Self.replaceAuthority(at: centre, old)
            let iins = try Self.registerWanted(underNewEditionAt: old, of: "KZ-75", house)
            old.stop()

            let restored = try house.isLostAndRestored(centre)
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            let new = try house.joins("kz-75-new", at: restored, ["--rebuild"])
            _ = try new.done(["node", "adopt", old.directory])
            try new.start()
            try Self.expectFound(iins, at: restored, from: new)
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func aReturnedEditionThatLacksANewCodeIsNamedUntilItIsReplaced() throws {
            let house = try BackupHouse()
            let (coming, today) = (Today.text(daysAgo: -30), Today.text(daysAgo: 0))
            _ = try house.backUp(house.cluster.centre)
            try Self.enact(from: coming, withCode: false, at: house.cluster.centre, house)
            try untilTrue("the territory has the edition", tries: 600) { try Self.hasEdition(house.seat) }
            house.seat.stop()
            let centre = try house.isLostAndRestored(house.cluster.centre)
            try RestoreHouse.isTakenForMoved(centre)
            try centre.start()
            try Self.enact(from: today, withCode: true, at: centre, house)
            try house.seat.start()
            let gap = "the edition of \(coming) lacks what the edition of \(today) has (code LETTER"
            try untilTrue("status and check name the gap", tries: 600) {
                try [["node", "status"], ["cluster", "check"]].map { try centre.run($0) }
                    .allSatisfy { ($0.output + $0.errors).contains(gap) }
            }
            try Self.enact(from: coming, withCode: true, at: centre, house)
            #expect(try !centre.done(["node", "status"]).output.contains(gap))
        }

        @Test func anExportTakesTheEditionOfTheDayThatNamesItsFolder() throws {
            let cluster = try TestCluster()
            func export(_ name: String, _ more: [String] = []) throws -> String {
                try cluster.centre.done(["catalogue", "export", cluster.folder.path(name)] + more).output
            }
            let (first, before, after) = (Today.text(daysAgo: -30), Today.text(daysAgo: -29), Today.text(daysAgo: -60))
            _ = try export(first)
            _ = try cluster.centre.done(
                ["catalogue", "enact", cluster.folder.path(first), "--act", "5-q", "--basis", "Law 510"])
            let coming = "the edition of \(first) "
            #expect(try export(after).contains(coming) && export("named", ["--at", after]).contains(coming))
            #expect(try !export(before).contains(coming) && !export("today").contains(coming))
            // With this file, the next enactment would replace the coming edition.
            #expect(!FileManager.default.fileExists(atPath: cluster.folder.path(after + "/edition.json")))
        }

        private static func replaceAuthority(at centre: Seat, _ seat: Seat) throws {
            _ = try centre.done(["centre", "member", "rekey"])
            try untilTrue("the territory has a certificate of the new authority", tries: 600) {
                let journal = try centre.run(["journal", "show", "--action", "certificate.renewed", "--json"])
                return try journal.status == 0 && journal.json.list.contains { $0["officer"].text == seat.name }
            }
        }

        private static func enact(from day: String, withCode: Bool, at centre: Seat, _ house: BackupHouse) throws {
            let folder = house.cluster.folder.path(day)
            _ = try centre.done(["catalogue", "export", folder])
            let lists = String(decoding: try TestFile.bytes(folder + "/code_lists.json"), as: UTF8.self)
            let first = "{\"code\":\"ERR\","
            let code = withCode ? "{\"code\":\"LETTER\",\"labels\":[\"letter\",\"хат\",\"письмо\"]}," : ""
            try TestFile.write(
                Array(lists.replacing(first, with: code + first, maxReplacements: 1).utf8),
                to: folder + "/code_lists.json")
            _ = try centre.done(["catalogue", "enact", folder, "--act", "5-q", "--basis", "Law 510"])
            try FileManager.default.removeItem(atPath: folder)
        }

        /// Enacts an edition with one more code from today on, and registers 40 wanted persons.
        ///
        /// - Returns: their IINs.
        static func registerWanted(
            underNewEditionAt seat: Seat, of region: String, _ house: BackupHouse
        ) throws -> [String] {
            try enact(from: Today.text(daysAgo: 0), withCode: true, at: house.cluster.centre, house)
            try untilTrue("the territory has the edition", tries: 600) { try hasEdition(seat) }

            let example = try Desk(seat).card("WN-1", ["region": region], without: ["settlement"])
            var card = try #require(try JSONSerialization.jsonObject(with: Data(example)) as? [String: Any])
            var person = try #require(card["person"] as? [String: Any])
            (person["previous_names"], person["id_document"]) = (nil, nil)
            let iins = Array((1000...).lazy.compactMap { iin("8507073\($0)") }.prefix(40))
            var lines: [UInt8] = []
            for (place, iin) in iins.enumerated() {
                person["iin"] = iin
                (card["person"], card["doc_id"], card["case_no"]) = (person, "w-\(place)", "2639000310001\(place + 10)")
                lines += try JSONSerialization.data(withJSONObject: card) + [10]
            }
            let file = house.cluster.folder.path("wanted.ndjson")
            try TestFile.write(lines, to: file)
            let result = try seat.register(file)
            try #require(result["accepted"].integer == 40, "\(result)")
            try seat.waitForEmptyBacklog()
            return iins
        }

        /// Adds the check digit. Returns nil if that needs the second row of weights.
        private static func iin(_ digits: String) -> String? {
            let sum = digits.enumerated().reduce(0) { $0 + ($1.offset + 1) * ($1.element.wholeNumberValue ?? 0) }
            return sum % 11 == 10 ? nil : digits + String(sum % 11)
        }

        private static func hasEdition(_ node: Seat) throws -> Bool {
            let listed = try node.run(["catalogue", "editions", "--json"])
            return try listed.status == 0 && listed.json.list.last?["act"].text == "5-q"
        }

        static func expectFound(_ iins: [String], at centre: Seat, from seat: Seat) throws {
            func isFound(_ iin: String) throws -> Bool {
                let found = try centre.run(
                    ["person", "find", "--iin", iin, "--basis", "case 1", "--purpose", "test", "--json"])
                return try found.status == 0 && !found.json["subjects"].list.isEmpty
            }
            try untilTrue("the last card is back: \(centre.log.suffix(2_000))\(seat.log.suffix(2_000))", tries: 600) {
                try isFound(iins[iins.count - 1])
            }
            let list = ["account", "list", "--type", "3", "--limit", "100", "--basis", "case 1", "--purpose", "test"]
            let wanted = try centre.json(list).list
            #expect(Set(wanted.compactMap { $0["subject"].text }).count == 40, "\(wanted.prefix(1))")
            #expect(try isFound(iins[0]))
            #expect(try hasEdition(centre) && hasEdition(seat))
            let number = try #require(try seat.records().first?["provisional"].text)
            let shown = try seat.json(["record", "show", number, "--basis", "case 1", "--purpose", "test"])
            #expect("\(shown)".contains("Әбдірахманов"), "the territory shows the person: \(shown)")
        }
    }
}
