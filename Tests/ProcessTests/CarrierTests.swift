import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Nodes that deliver or receive the log of another node of their territory through the centre.
    @Suite(.serialized) struct Carriers {
        /// Two partners of KZ-75, and the provisional numbers that they have given.
        private final class Office {
            let house: BackupHouse
            let stick: Stick
            let first: Seat
            let second: Seat
            private(set) var given: [String] = []
            private var seed = 0

            var centre: Seat { house.cluster.centre }

            /// - Parameter hasLine: false if the first node loses its line before the second one joins.
            init(hasLine: Bool = true) throws {
                let house = try BackupHouse()
                (self.house, stick, first) = (house, Stick(house), house.seat)
                let address = "127.0.0.1:\(try Ports.free())"
                first.stop()
                _ = try first.done(["node", "address", address])
                if hasLine { try first.start() } else { try stick.cutLine(of: first) }
                second = try house.joins("kz-75-2", at: house.cluster.centre, ["--partner", address])
                if hasLine { try second.start() } else { try stick.cutLine(of: second) }
            }

            func awaitPairing() throws {
                for node in [first, second] {
                    try untilTrue("\(node.name) is paired") { try node.nodeStatus()["copies"].integer == 2 }
                }
            }

            /// Registers cards, and waits until both nodes have them. Returns their file.
            @discardableResult
            func register(_ count: Int, at node: Seat, isCopied: Bool = true) throws -> String {
                seed += 1
                let file = try house.cluster.generate("KZ-75", count: count, seed: seed)
                try untilTrue("the cards are registered") {
                    try node.run(["register", "--kind", "auto", "--file", file, "--receipts", file + ".r"]).status == 0
                }
                given += try Receipts.numbers(file + ".r")
                if isCopied { for node in [first, second] { try awaitAll(at: node) } }
                return file
            }

            func awaitAll(at node: Seat) throws {
                try untilTrue("\(node.name) has all records") {
                    try list(node).compactMap { $0["provisional"].text }.sorted() == given.sorted()
                }
            }

            /// Waits until a node has a confirmed number for each card. Returns them by provisional number.
            @discardableResult
            func confirmed(at node: Seat) throws -> [String: String] {
                var numbers: [String: String] = [:]
                try untilTrue("\(node.name) has all confirmed numbers") {
                    numbers = [:]
                    for line in try list(node) { numbers[line["provisional"].text ?? ""] = line["number"].text }
                    return numbers.count == given.count
                }
                return numbers
            }

            /// Returns no records while the node restarts.
            private func list(_ node: Seat) throws -> [Reading] {
                let result = try node.run(["record", "list", "--json"])
                return result.status == 0 ? try result.lines : []
            }

            func shows(_ text: String, in number: String, at node: Seat) throws -> Bool {
                let words = ["record", "show", number, "--json", "--basis", "test", "--purpose", "training"]
                let result = try node.run(words)
                return result.status == 0 && result.output.contains(text)
            }
        }

        @Test func partnersPairByReceiptsAndTheSurvivorDeliversBothLogsInABundle() throws {
            let office = try Office(hasLine: false)
            let (first, second, centre) = (office.first, office.second, office.centre)
            for node in [first, second] { try office.stick.trip(node, centre) }
            try office.awaitPairing()
            try office.register(150, at: first)
            try office.register(10, at: second)
            first.kill()

            let files = try Bundles.export(second, office.house.cluster.folder.path("parts"), maxSize: "64K")
            let receipt = office.house.cluster.folder.path("whole.receipt")
            let imported = try centre.json(["bundle", "import", "--receipt", receipt] + files)
            #expect(files.count > 1 && imported["next"].text == "", "\(imported)")
            _ = try second.done(["bundle", "import", receipt])
            let numbers = try office.confirmed(at: centre)
            #expect(try Set(numbers.keys) == Set(office.given) && office.confirmed(at: second) == numbers)

            // The dead node returns with a line, and continues its log.
            first.extra = []
            try first.start()
            try office.register(5, at: first)
            #expect(try office.confirmed(at: first).filter { numbers[$0.key] != nil } == numbers)
            #expect(try centre.status()["territories"].list.map { $0["seat"].integer } == [2, 1])
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func aBundleHasAnOwnOpeningBeforeThePartnersCancellationOfIt() throws {
            let office = try Office()
            let (first, second, centre) = (office.first, office.second, office.centre)
            try office.awaitPairing()
            centre.stop()
            try office.register(2, at: second)
            _ = try first.done(["record", "cancel", office.given[0], "--reason", "DUP", "--yes"])
            try office.register(1, at: first, isCopied: false)
            try untilTrue("the copy is whole") { try office.shows(office.given[2], in: office.given[2], at: second) }
            first.kill()
            try office.stick.cutLine(of: second)
            try centre.start()
            try office.stick.trip(second, centre)
            let shown = try office.given.map {
                try centre.json(["record", "show", $0, "--basis", "test", "--purpose", "training"])
            }
            let numbers = shown.compactMap { $0["number"].text }
            #expect(numbers.sorted() == [numbers[0], numbers[2], numbers[1]], "the logs alternate")
            #expect(shown[0]["state"].text == "cancelled", "\(shown[0])")
        }

        /// Follows "Both partners lost" in backup.md.
        @Test(.enabled(if: LongRun.isWanted, LongRun.reason)) func newIDsCancelNoticesThatWereLostWithBothPartners()
            throws
        {
            let office = try Office()
            let (first, second, centre) = (office.first, office.second, office.centre)
            let desk = try Desk(first)
            let own: [String: Any] = ["sender_subject": "POL-KZ-75", "region": "KZ-75", "settlement": 1_526_384]
            let notices = try ["a", "b", "b-new"].map { try desk.card("WN-1", own.merging(["doc_id": $0]) { $1 }) }
            func cancellation(_ id: String, of notice: String) -> [UInt8] {
                let line = """
                    {"form_code":"WN-1","kind":"CAN","doc_id":"\(id)","doc_date":"\(Today.text(daysAgo: 0))",\
                    "sender_subject":"POL-KZ-75","sender_unit":"1","official":"Бекова А.",\
                    "supersedes":"\(notice)","correction_reason":"ERR"}
                    """
                return Array(line.utf8) + [10]
            }
            func submit(_ documents: [UInt8], at node: Seat) throws {
                let file = office.house.cluster.folder.path("documents.ndjson")
                try TestFile.write(documents, to: file)
                try untilTrue("\(node.name) accepts the documents") {
                    try node.done(["register", "--kind", "auto", "--file", file]).status == 0
                }
            }
            try office.awaitPairing()
            centre.stop()
            try submit(notices[0] + notices[1], at: first)
            // These cards push the second node's own entries into a later file of its bundle.
            try office.register(300, at: first, isCopied: false)
            try untilTrue("the copy is whole") { try second.recordCount() == office.given.count + 2 }
            try submit(cancellation("a-x", of: "a") + cancellation("b-x", of: "b"), at: second)
            first.kill()
            try untilTrue("the loss is noticed") { try second.nodeStatus()["copies"].integer == 1 }
            let files = try Bundles.export(second, office.house.cluster.folder.path("parts"), maxSize: "64K")
            second.kill()
            try centre.start()
            _ = try centre.run(["bundle", "import", try #require(files.dropFirst().last)])

            let heir = try office.house.joins("kz-75-3", at: centre, ["--rebuild"])
            try heir.start()
            try untilTrue("the downlink") { heir.log.contains("the centre has been heard") }
            let waiting = try centre.json(["finding", "list", "--code", "V011", "--open", "--territory", "KZ-75"]).list
            let ids = try waiting.map {
                try centre.json(["record", "history", $0["number"].text ?? ""])[0]["document"].text
            }
            #expect(Set(ids) == ["a-x", "b-x"], "\(waiting)")
            try submit(notices[2] + cancellation("b-new-x", of: "b-new") + notices[0], at: heir)
            try submit(cancellation("a-new-x", of: "a"), at: heir)
            for node in [heir, centre] {
                try untilTrue("both notices are cancelled at \(node.name)") {
                    let records = try node.records().filter { $0["provisional"].text?.hasSuffix("-P3") == true }
                    return records.map { $0["state"].text } == ["cancelled", "cancelled"]
                }
            }
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func newKeysAndADestructionReachACopyThatIsMadeAfterThem() throws {
            let office = try Office()
            let (first, second, centre) = (office.first, office.second, office.centre)
            try office.awaitPairing()
            first.stop()
            _ = try centre.done(["centre", "member", "rekey"])
            try untilTrue("the second node has the new keys", tries: 600) {
                let journal = try centre.run(["journal", "show", "--action", "certificate.renewed", "--json"])
                return try journal.status == 0 && journal.json.list.contains { $0["officer"].text == second.name }
            }
            let file = try office.register(30, at: second, isCopied: false)
            let numbers = try office.confirmed(at: centre)
            let persons = try zip(TestFile.lines(file), office.given).compactMap { line, number in
                try Reading(line)["person"]["iin"].text.flatMap { $0 == "unknown" ? nil : (iin: $0, number: number) }
            }
            let gone = try #require(persons.first)
            let living = try #require(persons.last { $0.iin != gone.iin })

            let officers = try ["one", "two"].map { try SecondOfficer.Person($0, "dpo", at: centre) }
            for officer in officers { #expect(try officer.signIn(at: centre) == 0) }
            let act = ["--act", "12-p", "--basis", "claim 12"]
            _ = try centre.done(["personal", "block", "--iin", gone.iin, "--ground", "94-V/24/1/4"] + act)
            #expect(try officers[0].run(["personal", "destroy", "1"] + act, at: centre).status == 3)
            #expect(try officers[1].run(["approve", "1"], at: centre).status == 0)
            try untilTrue("the second node has deleted the keys") {
                try centre.json(["personal", "status", "1"])["destroyed_at_centre"].flag == true
                    && office.shows(living.iin, in: living.number, at: second)
                    && !office.shows(gone.iin, in: gone.number, at: second)
            }
            #expect(try centre.json(["personal", "status", "1"])["destroyed_everywhere"].flag == false)

            // Only the centre can fill the copy.
            second.stop()
            try first.start()
            #expect(try office.confirmed(at: first) == numbers)
            try untilTrue("the copy opens") { try office.shows(living.iin, in: living.number, at: first) }
            try second.start()
            try untilTrue("all have deleted the keys") {
                try centre.json(["personal", "status", "1"])["destroyed_everywhere"].flag == true
            }
            for node in [first, second, centre] { node.stop() }
            let keys = try SurvivingKeys(of: [first, second])
            let closed = try keys.tried(onRecordWith: try #require(numbers[gone.number]), at: centre)
            let open = try keys.tried(onRecordWith: try #require(numbers[living.number]), at: centre)
            #expect(closed.opened < closed.blocks && open.opened == open.blocks, "\(closed), \(open)")
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason), arguments: [true, false])
        func theSurvivorBringsARestoredCentreTheNumbersOfBothLogs(hasLine: Bool) throws {
            let office = try Office()
            let (house, first, second) = (office.house, office.first, office.second)
            try office.awaitPairing()
            _ = try house.backUp(office.centre)
            try office.register(10, at: first)
            try office.register(10, at: second)
            let numbers = try office.confirmed(at: second)
            first.kill()
            if !hasLine { try office.stick.cutLine(of: second) }
            try untilTrue("the loss is noticed") { try second.nodeStatus()["copies"].integer == 1 }

            let centre = try house.isLostAndRestored(office.centre)
            try RestoreHouse.isTakenForMoved(centre)
            try centre.start()
            if !hasLine {
                let notice = try office.stick.carry(try office.stick.export(second), to: centre, status: 2)
                _ = try second.done(["bundle", "import", notice.receipt])
                try office.stick.trip(second, centre)
            }
            #expect(try office.confirmed(at: centre) == numbers)
            #expect(try !centre.status()["territories"].list.contains { $0["seating"]["state"].text == "awaited" })

            try first.start()
            try office.register(5, at: first, isCopied: false)
            #expect(try office.confirmed(at: first) == office.confirmed(at: centre))
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func aPartnerFromAnOlderBackupEndsItsLogAfterTheLongerCopy() throws {
            let office = try Office()
            let (house, second, centre) = (office.house, office.second, office.centre)
            try office.awaitPairing()
            centre.stop()
            try office.register(10, at: office.first)
            _ = try house.backUp(office.first)
            try office.register(20, at: office.first)
            let restored = try house.isLostAndRestored(office.first)
            try restored.start()
            try centre.start()
            #expect(try Set(office.confirmed(at: centre).keys) == Set(office.given))
            for node in [restored, second] {
                try office.awaitAll(at: node)
                try untilTrue("\(node.name) is paired") { (try? node.nodeStatus())?["copies"].integer == 2 }
            }
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func theCopyOfASeatThatWasClosedTooEarlyMovesAndKeepsItsNumbers() throws {
            let office = try Office()
            let (second, centre) = (office.second, office.centre)
            try office.awaitPairing()
            centre.stop()
            try office.register(10, at: office.first)
            office.first.kill()
            second.stop()
            try centre.start()
            let reseat = ["territory", "reseat", "KZ-75", "--node", office.first.name]
            _ = try centre.done(reseat + Acts.forced + Acts.grounds)
            try second.start()
            #expect(try office.confirmed(at: centre).keys.allSatisfy { $0.hasSuffix("-P2") })
            for number in office.given {
                for node in [second, centre] {
                    try untilTrue("\(number) is found at \(node.name)") {
                        try office.shows("-P2", in: number, at: node)
                    }
                }
            }
        }
    }
}
