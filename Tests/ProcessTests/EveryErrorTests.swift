import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Errors of all rules of the catalogue. `esep generate` makes the wrong documents, and real nodes must report each
    /// error.
    @Suite(.serialized) struct EveryError {
        @Test func aGeneratedRunMakesRealNodesSayEveryErrorOfTheCatalogue() throws {
            let clock = try ShimLibrary("clock")
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let run = try GeneratedRun(cluster.folder)
            var told = try run.follow(centre: cluster.centre, seat: seat)

            let rejects = try Self.rejects(run.documents)
            let rules = try Self.errors()
            for expected in try TestFile.lines(run.expected).map({ try Reading($0) }) {
                // A document that breaks only a rule of the nation is registered. Expected errors without a line belong
                // to the other files of the run.
                guard let line = expected["line"].integer, let code = expected["code"].text,
                    rules[code] != "nation", code != Self.emptyDocument
                else { continue }
                let codes = rejects[line] ?? []
                #expect(codes.contains { $0.hasPrefix(code) }, "line \(line) expects \(code), and is told \(codes)")
                told.formUnion(codes)
            }
            // Some rules wait for other cards, at least until the end of the day on which the centre got the first
            // card.
            cluster.centre.stop()
            cluster.centre.environment = ["LD_PRELOAD": clock.path, "ESEP_CLOCK_AHEAD": "\(3 * 86_400)"]
            try cluster.centre.start()
            for code in rules.keys.sorted() where rules[code] == "nation" {
                try untilTrue("the centre finds \(code)") {
                    try ["finding", "reconciliation"].contains { list in
                        try cluster.centre.json([list, "list", "--code", code, "--limit", "1"]).list.count == 1
                    }
                }
                told.insert(code)
            }
            let silent = rules.keys.filter { !told.contains($0) && $0 != Self.emptyDocument }.sorted()
            #expect(silent.isEmpty, "no generated input brings these about: \(silent)")
            print("\(rules.count) rules of error, each said by the node that decides it")
        }

        /// Code of an empty document. `esep register` skips blank lines, so `ScanningTests` covers this error.
        private static let emptyDocument = "J001"

        /// Rules on figures that bodies count themselves. The generator does not break them; see `Forms`.
        private static let readyFigures: Set = ["V808", "V809", "V810", "V811"]

        /// Beginnings of the codes of proceedings, whose cards the generator does not write. `ProceedingStoryTests` and
        /// `ProceedingTests` bring these errors about.
        private static let ofProceedings = ["P0", "IX-"]

        /// Returns the codes of all rules that can report an error, each with the scope that decides it.
        private static func errors() throws -> [String: String] {
            let rules = try Program.run(["catalogue", "show", "--rules", "--json"]).json["rules"].list
            let decided = rules.filter {
                $0["severity"].text == "error" && !$0["later"].exists && !readyFigures.contains($0["code"].text ?? "")
            }.filter { rule in
                !ofProceedings.contains { rule["code"].text?.hasPrefix($0) ?? false }
            }
            #expect(decided.count > 90)
            return Dictionary(
                decided.map { ($0["code"].text ?? "", $0["scope"].text ?? "") }, uniquingKeysWith: { first, _ in first }
            )
        }

        /// Codes that an accepted document can carry. Some rules are errors in some cases and warnings in others.
        private static func warnings() throws -> Set<String> {
            let rules = try Program.run(["catalogue", "show", "--rules", "--json"]).json["rules"].list
            let both = ["D004", "V111", "V502", "V702", "V704", "V707", "V708", "V710"]
            return Set(rules.filter { $0["severity"].text != "error" }.compactMap { $0["code"].text } + both)
        }

        /// Returns the codes of each refused line.
        private static func rejects(_ file: String) throws -> [Int: [String]] {
            var codes: [Int: [String]] = [:]
            for line in try TestFile.lines(file + ".rejected.ndjson") {
                let reject = try Reading(line)
                let all = [reject["code"].text] + reject["problems"].list.map { $0["code"].text }
                codes[reject["line"].integer ?? 0] = all.compactMap { $0 }
            }
            return codes
        }

        @Test func withoutFaultsTheSignedDocumentsAreTakenAndAgreeWithTheirTotals() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let run = try GeneratedRun(cluster.folder, faults: 0, count: 300)
            let told = try run.follow(centre: cluster.centre, seat: seat)
            #expect(try told.isSubset(of: Self.warnings()), "\(told)")
            #expect(!FileManager.default.fileExists(atPath: run.documents + ".rejected.ndjson"))
            #expect(try String(decoding: TestFile.bytes(run.documents), as: UTF8.self).contains("\"signature\":"))
            let again = try GeneratedRun(cluster.folder, faults: 0, count: 300, folder: "again")
            #expect(try TestFile.bytes(run.documents) == TestFile.bytes(again.documents), "keys come of the seed")
        }
    }
}

/// Output of `esep generate`: documents, expected errors, and a folder with further files and steps.
private struct GeneratedRun {
    let documents: String
    let expected: String
    private let beside: String

    init(_ place: TemporaryFolder, faults: Double = 0.4, count: Int = 9_000, folder: String = "wrong") throws {
        beside = place.path(folder)
        documents = place.path("\(folder).ndjson")
        expected = place.path("\(folder).expected")
        let made = try Program.run([
            "generate", "--territory", "KZ-75", "--count", "\(count)", "--seed", "11", "--faults", "\(faults)",
            "--from", Today.text(daysAgo: 90), "--to", Today.text(daysAgo: 25), "--beside", beside,
            "--expected", expected,
        ])
        guard made.status == 0 else { throw Child.Failure(description: "\(made)") }
        try TestFile.write(made.bytes, to: documents)
    }

    /// Runs the commands of `steps.txt` one after another.
    ///
    /// - Returns: the codes that the commands printed.
    func follow(centre: Seat, seat: Seat) throws -> Set<String> {
        var told: Set<String> = []
        var certificates = 0
        let totals = String(decoding: try TestFile.bytes(beside + "/control.txt"), as: UTF8.self).dropLast()
        for line in try TestFile.lines(beside + "/steps.txt").map({ String(decoding: $0, as: UTF8.self) })
        where !line.hasPrefix("#") {
            var words = line.replacing("\"$(cat control.txt)\"", with: totals).matches(of: /"([^"]*)"|[^ ]+/)
                .map { String($0.output.1 ?? $0.output.0) }
            #expect(words.removeFirst() == "esep", "\(line)")
            for place in words.indices {
                if words[place] == "DOCUMENTS" { words[place] = documents }
                if words[place] == "CENTRE" { words[place] = centre.directory }
                if words[place] == "TERRITORY" { words[place] = seat.directory }
                let file = beside + "/" + words[place]
                if FileManager.default.fileExists(atPath: file) { words[place] = file }
            }
            if words[0] == "register" { try wait(for: certificates, at: seat) }
            let result = try Program.run(words)
            #expect(result.status != 64, "\(result)")
            told.formUnion(Self.codes(in: result.output + result.errors))
            if words[0] == "sender" {
                certificates += 1
                #expect(result.status == 0, "\(result)")
            }
            if words[0] == "register" { try seat.waitForEmptyBacklog() }
        }
        return told
    }

    /// Waits until the territory knows the certificates. From then on it refuses unsigned documents of their senders.
    private func wait(for certificates: Int, at seat: Seat) throws {
        try untilTrue("the territory hears of \(certificates) certificates") {
            try seat.json(["sender", "list"]).list.reduce(0) { $0 + $1["certificates"].list.count } == certificates
        }
    }

    /// Returns all codes like `V902` in a text.
    private static func codes(in text: String) -> Set<String> {
        Set(text.matches(of: /\b[VDJR][0-9]{3}\b/).map { String($0.output) })
    }
}
