import TestSupport
import Testing

extension ProcessTests {
    /// Main task of the system from registration to reports.
    @Suite(.serialized) struct Story {
        /// Number of cards for each territory. Some persons with a changed surname are then in cards of both.
        static let cards = 2500

        @Test func territoriesRegisterAloneAndTheCentreMergesAccountsAndAnswers() throws {
            let cluster = try TestCluster()
            let line = try Line(to: Int(cluster.centreAddress.split(separator: ":")[1]) ?? 0)
            let east = try cluster.join("KZ-75", peer: line.address)
            let west = try cluster.join("KZ-10")
            let files = [
                "KZ-75": try cluster.generate("KZ-75", count: Self.cards, seed: 7),
                "KZ-10": try cluster.generate("KZ-10", count: Self.cards, seed: 7),
            ]

            var receipts: [String: [String]] = [:]
            for (territory, seat) in [("KZ-75", east), ("KZ-10", west)] {
                receipts[territory] = try Self.registerTwice(seat, files[territory] ?? "")
                try seat.waitForEmptyBacklog()
            }
            for (territory, seat) in [("KZ-75", east), ("KZ-10", west)] {
                try Self.everyNumberIsConfirmed(cluster.centre, seat, territory, receipts[territory] ?? [])
            }
            try Self.aPersonIsFound(cluster.centre, west, in: [files["KZ-75"] ?? "", files["KZ-10"] ?? ""])
            let documents = try TestFile.lines(files["KZ-75"] ?? "").map { try Reading($0) }
            let position = try #require(documents.firstIndex { $0["form_code"].text == "CR-1" })
            try Self.bothSidesCorrect(cluster.centre, east, line, number: (receipts["KZ-75"] ?? [])[position])
            try Self.reportsAreTheSameTwice(cluster.centre)
            #expect(try cluster.centre.json(["account", "count"]).names.isEmpty == false)
            try Self.entriesShowWhatTheyAreAbout(cluster.centre)
        }

        /// Registers a file twice, and checks that each line gets the same number again.
        ///
        /// - Returns: the number of each line.
        static func registerTwice(_ seat: Seat, _ file: String) throws -> [String] {
            let count = try TestFile.lines(file).count
            let first = try seat.register(file, receipts: file + ".first")
            #expect(first["accepted"].integer == count)
            #expect(first["rejected"].integer == 0)
            #expect(first["duplicates"].integer == 0)
            let again = try seat.register(file, receipts: file + ".again")
            #expect(again["accepted"].integer == 0)
            #expect(again["duplicates"].integer == count)
            let numbers = try Receipts.numbers(file + ".first")
            #expect(numbers.count == count)
            #expect(Set(numbers).count == count, "a number was given to two documents")
            #expect(try Receipts.numbers(file + ".again") == numbers, "a repeat got other numbers")
            return numbers
        }

        /// Checks that every acknowledged number has one confirmed number, known to the centre and the territory.
        static func everyNumberIsConfirmed(
            _ centre: Seat, _ seat: Seat, _ territory: String, _ acknowledged: [String]
        ) throws {
            try untilTrue("\(seat.name) hears all confirmed numbers") {
                try seat.confirmedCount() >= acknowledged.count
            }
            let comparison = try Confirmed(centre: centre, seat: seat, territory: territory)
            #expect(comparison.missing(from: acknowledged) == [])
            #expect(comparison.faults == [])
        }

        static func entriesShowWhatTheyAreAbout(_ centre: Seat) throws {
            let grounds = ["--basis", "case 1-11", "--purpose", "a test of the accounts"]
            func cards(_ type: String) throws -> [Reading] {
                let entries = try centre.json(["account", "list", "--type", type, "--limit", "20"] + grounds).list
                return entries.flatMap { $0["substance"]["cards"].list }
            }
            #expect(try cards("3").contains { $0["fields"]["wanted_ground"].text != nil })
            #expect(try cards("1").contains { $0["fields"]["articles"].list.isEmpty == false })
        }

        static func aPersonIsFound(_ centre: Seat, _ territory: Seat, in files: [String]) throws {
            let person = try #require(
                try People.inBothWithPreviousName(files), "nobody is linked over both territories")
            let grounds = ["--basis", "case 1-11", "--purpose", "a test of the search"]
            let byNumber = try centre.json(["person", "find", "--iin", person.iin] + grounds)
            let found = byNumber["subjects"].list.flatMap { $0["records"].list }
            #expect(Set(found.compactMap { $0["territory"].text }) == ["KZ-10", "KZ-75"])
            #expect(byNumber["freshness"].list.count == 2)

            let byName = try centre.json(
                ["person", "find", "--surname", person.previousSurname, "--name", person.name, "--birth", person.birth]
                    + grounds)
            #expect(byName["subjects"].list.contains { $0["iin"].text == person.iin })

            // A territory forwards the query. Its answer must be the same, and the territory must not store it.
            let through = try territory.json(["person", "find", "--iin", person.iin] + grounds)
            let numbers = through["subjects"].list.flatMap { $0["records"].list }.compactMap { $0["number"].text }
            #expect(Set(numbers) == Set(found.compactMap { $0["number"].text }))

            let refused = try centre.run(["person", "find", "--iin", person.iin])
            #expect(refused.status == 64, "a search without basis and purpose: \(refused)")
            let journal = try centre.json(["journal", "show", "--action", "person.find", "--limit", "20"])
            // The journal contains the three answered queries. The query without grounds was refused before.
            #expect(journal.list.filter { $0["purpose"].text == "a test of the search" }.count == 3, "\(journal)")
            #expect(journal.list.allSatisfy { $0["basis"].text == "case 1-11" }, "\(journal)")
            #expect(!"\(journal)".contains(person.iin), "the journal names people by subject numbers alone")
        }

        /// Scripts capture the number from stdout. The sentence for people is on stderr.
        static func expectNumberAlone(_ result: Program.Result) {
            let words = result.output.split(whereSeparator: \.isWhitespace)
            #expect(words.count == 1 && result.errors.contains(words[0]), "\(result)")
        }

        static func bothSidesCorrect(_ centre: Seat, _ seat: Seat, _ line: Line, number: String) throws {
            line.cut()
            let corrected = try seat.done(["record", "correct", number, "--set", "victims_count=3", "--reason", "ERR"])
            expectNumberAlone(corrected)
            _ = try centre.done(["record", "correct", number, "--set", "victims_count=5", "--reason", "ERR"])
            #expect(try seat.backlog() ?? 0 > 0, "the cut line carried the correction all the same")
            try line.mend()
            try seat.waitForEmptyBacklog()

            func values() throws -> [Int] {
                try centre.json(["discrepancy", "list"])["discrepancies"].list
                    .filter { $0["provisional"].text == number && $0["field"].text == "victims_count" }
                    .flatMap { $0["values"].list.compactMap { $0["value"].integer } }
            }
            try untilTrue("the centre lists the discrepancy of \(number)") { try values().count == 2 }
            #expect(try Set(values()) == [3, 5])
            try untilTrue("the territory hears the centre's value") {
                try seat.json(["record", "show", number])["discrepancies"].list.count == 1
            }
            let listed = try seat.json(["discrepancy", "list"])["discrepancies"].list
            #expect(listed.contains { $0["provisional"].text == number })
            let looks = try seat.json(["journal", "show", "--action", "discrepancy.list"]).list
            #expect(looks.count == 1, "the values that were shown stand in the journal: \(looks)")
            let resolved = try centre.done([
                "discrepancy", "resolve", number, "--field", "victims_count", "--value", "5", "--reason", "ERR",
            ])
            expectNumberAlone(resolved)
            #expect(try values() == [])
            try untilTrue("the territory hears of the resolution") {
                let record = try seat.json(["record", "show", number])
                return record["fields"]["victims_count"].integer == 5 && record["discrepancies"].list.isEmpty
            }
        }

        static func reportsAreTheSameTwice(_ centre: Seat) throws {
            for form in ["1-M", "1-AD", "DTP-1"] {
                func run(_ format: String) throws -> Program.Result {
                    try centre.done(["report", "run", form, "--period", Today.month, "--format", format])
                }
                // Only the JSON contains the age of the data, which changes between two runs.
                #expect(try run("csv").bytes == run("csv").bytes, "\(form) printed twice gives two texts")
                let (first, second) = (try run("json").json, try run("json").json)
                #expect("\(first["figures"])" == "\(second["figures"])" && first["figures"].list.isEmpty == false)
                #expect(first["position"].integer == second["position"].integer)
                let figures = first["figures"].list
                #expect(figures.contains { ($0["value"].number ?? 0) > 0 }, "\(form) counts nothing")
                #expect(Set(figures.compactMap { $0["territory"].text }).isSuperset(of: ["KZ-75", "KZ-10"]))
                let kazakh = try centre.done([
                    "report", "run", form, "--period", Today.month, "--language", "kk", "--json",
                ]).json
                #expect(
                    kazakh["figures"].list.compactMap { $0["label"].text } != figures.compactMap { $0["label"].text })
                let values = figures.map { "\($0["indicator"]) \($0["value"])" }
                #expect(kazakh["figures"].list.map { "\($0["indicator"]) \($0["value"])" } == values)
            }
        }
    }
}
