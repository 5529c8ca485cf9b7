import Generator
import Law
import Testing

/// Compares generated offences with those of the real year.
struct RealCountryTests {
    /// Returns the real counts of a territory by the code of the article.
    private static func real(_ territory: String) throws -> [String: Int] {
        let bytes = try #require(DataFiles.ofGenerator().files["offences_of_a_year.csv"])
        let rows = String(decoding: bytes, as: UTF8.self).split(separator: "\n").filter { !$0.hasPrefix("#") }
            .map { $0.split(separator: ",").map(String.init) }
        let column = try #require(rows[0].firstIndex(of: territory))
        return Dictionary(uniqueKeysWithValues: rows.dropFirst().map { ("CC-" + $0[0], Int($0[column]) ?? 0) })
            .filter { $0.value > 0 }
    }

    private static func counts(of key: String, in lines: [String]) -> [String: Int] {
        Dictionary(lines.map { (GeneratorTests.texts(key, in: $0).first ?? "", 1) }, uniquingKeysWith: +)
    }

    @Test(arguments: [("KZ-62", 100), ("KZ-75", 1)])
    func theRealYearHasEachArticleAsOftenAsTheTerritoryRegisteredIt(territory: String, percent: Int) throws {
        var settings = GeneratorTests.settings(territory, kind: "CR-1")
        settings.size = .realYear(percent: percent)
        var lines: [String] = []
        try CheckedGenerationTests.check(settings) { _, outcome, line in
            if case .refused(let problems) = outcome { Issue.record("\(problems.map(\.code)): \(line)") }
            lines.append(line)
        }
        #expect(lines.allSatisfy { GeneratorTests.texts("code", in: $0).count == 1 })
        #expect(try Self.counts(of: "code", in: lines) == Self.real(territory).mapValues { ($0 * percent + 99) / 100 })
    }

    /// Returns the registrations, and the last decision of each case.
    private static func cases(_ settings: GeneratorSettings) throws -> (offences: [String], last: [String: String]) {
        var (offences, last) = ([String](), [String: String]())
        try CheckedGenerationTests.check(settings) { line, outcome, text in
            guard case .accepted(let card) = outcome else { return _ = Issue.record("\(outcome): \(text)") }
            #expect(!card.warnings.contains { $0.code == "V219" }, "\(text)")
            if line.kind == "CR-1" { offences.append(text) }
            if line.kind == "CR-3" { last[caseNumber(text)] = GeneratorTests.texts("decision", in: text).first }
        }
        return (offences, last)
    }

    private static func caseNumber(_ line: String) -> String { GeneratorTests.texts("case_no", in: line).first ?? "" }

    @Test func theRealYearOfAllKindsHasItsArticlesAfterRemovals() throws {
        var settings = GeneratorTests.settings("KZ-62")
        settings.size = .realYear(percent: 100)
        let (offences, last) = try Self.cases(settings)
        let counted = offences.filter { line in
            last[Self.caseNumber(line)] != "TERM-R"
                && !["PERSON", "DUPLICATE", "ATTEMPT"].contains { line.contains(":\"\($0)\"") }
        }
        #expect(try Self.counts(of: "code", in: counted) == Self.real("KZ-62"))
        // The territory has 813 of 157,129 cards, so 293 of the 56,589 removals. Each of four histories is rounded.
        #expect(abs(last.values.count { $0 == "TERM-R" } - 293) <= 4)
    }

    @Test func historiesRemoveAQuarterOfTheOffencesAndKeepTheOtherCards() throws {
        let plain = GeneratorTests.settings(count: 3_000)
        var settings = plain
        settings.hasHistories = true
        let (offences, last) = try Self.cases(settings)
        #expect((21...32).contains(last.values.count { $0 == "TERM-R" } * 100 / offences.count))
        func fines(_ settings: GeneratorSettings) throws -> [String] {
            Array(try GeneratorTests.lines(settings).filter { $0.contains("\"AD-1\"") }.prefix(500))
        }
        #expect(try fines(settings) == fines(plain))
    }

    @Test func aShortRunHasTheArticlesOfItsTerritoryAndTheSeveritiesOfTheCountry() throws {
        let lines = try GeneratorTests.lines(GeneratorTests.settings("KZ-39", kind: "CR-1", count: 2_000))
        let (made, real) = (Self.counts(of: "code", in: lines), try Self.real("KZ-39"))
        let total = real.values.reduce(0, +)
        for (article, count) in real where !["CC-000", "CC-001"].contains(article) {
            #expect(abs(made[article, default: 0] - count * 2_000 / total) <= 12, "\(article)")
        }
        #expect(made.keys.allSatisfy { real[$0] != nil } && made["CC-000"] == nil && made["CC-001"] == nil)
        // The shares of the country, in percent. The articles of one territory move them a little.
        let severities = Self.counts(of: "severity", in: lines)
        for (severity, share) in ["MISD": 13, "MINOR": 15, "MEDIUM": 43, "GRAVE": 28, "ESPGRAVE": 1] {
            #expect(abs(severities[severity, default: 0] / 20 - share) <= 4, "\(severities)")
        }
    }

    @Test func aTerritoryGetsItsRealShareOfTheCountry() throws {
        func count(_ territory: String) throws -> Int {
            var settings = GeneratorTests.settings(territory, count: 1_000)
            settings.size = .shareOfCountry
            return try GeneratorTests.lines(settings).count
        }
        // 35,248 and 813 of 157,129.
        #expect(try [count("KZ-75"), count("KZ-62")] == [224, 5])
    }

    @Test func cardsOfTheLastDayAreLateByTheirActsAndNoneDisagreesWithItsArticles() throws {
        var settings = GeneratorTests.settings(count: 3_000)
        settings.isWrittenOnLastDay = true
        settings.rareLives = 300
        var warnings: [String: Int] = [:]
        try CheckedGenerationTests.check(settings) { _, outcome, line in
            guard case .accepted(let document) = outcome else { return _ = Issue.record("\(outcome): \(line)") }
            for warning in document.warnings { warnings[warning.code + " " + warning.path, default: 0] += 1 }
        }
        #expect(warnings["V006 registered_at"] ?? 0 > 60 && warnings["V006 doc_date"] ?? 0 < 60, "\(warnings)")
        let ofArticles = ["articles", "severity", "marks", "fine"]
        #expect(warnings.keys.allSatisfy { key in !ofArticles.contains { key.contains($0) } }, "\(warnings)")
    }

    @Test func aWrongDayIsRefusedOnTheLastDayToo() throws {
        var settings = GeneratorTests.settings(count: 1_500, faults: 0.9)
        settings.isWrittenOnLastDay = true
        let rules = try GeneratorTests.catalogue.get().newest.rules
        let atIntake = Set(rules.filter { $0.scope == .document }.map(\.code))
        try CheckedGenerationTests.check(settings) { line, outcome, text in
            guard let code = line.fault?.expectedCode, atIntake.contains(code), case .accepted = outcome else { return }
            Issue.record("\(code) is accepted: \(text)")
        }
    }

    @Test func aRealYearOfAnotherKindOrSizeIsRefused() throws {
        for (kind, percent, refusal) in [
            ("AD-1", 5, GeneratorRefusal.kindOfRealYear("CR-1")), ("CR-1", 0, .yearPercent(0)),
            ("CR-1", Int.max, .yearPercent(Int.max)),
        ] {
            var settings = GeneratorTests.settings(kind: kind)
            settings.size = .realYear(percent: percent)
            #expect(throws: refusal) { try GeneratorTests.lines(settings) }
        }
    }

    @Test func aWrongCountOfTheRealYearIsReportedWithItsLine() throws {
        var files = DataFiles.ofGenerator()
        files.files["offences_of_a_year.csv"] = Array("# note\narticle,KZ,KZ-10,KZ-11\n99,3,1,2\n188,4,1,2\n".utf8)
        #expect(#expect(throws: CatalogueDefect.self) { try Stories(files: files) }?.place == "line 4")
    }
}
