import ArgumentParser
@testable import ClientCommands
@testable import Contract
import Law
import Pages
import Sheets
import Terminal
import TestSupport
import Testing
import esep

/// Tests of texts that the program prints and reads.
@Suite struct ProgramTextTests {
    @Test func widthCountsVisibleCharacters() {
        #expect(DisplayText.width("Әлия") == 4)
        #expect(DisplayText.width("e\u{301}") == 1)
        #expect(DisplayText.width("統計") == 4)
    }

    @Test func controlCharactersAreNotPrinted() {
        #expect(DisplayText.printable("a\u{1B}[2Jb\u{202E}\n") == "a\u{FFFD}[2Jb\u{FFFD}\u{FFFD}")
        #expect(DisplayText.printableLines("a\u{1B}\n\nb\n") == "a\u{FFFD}\n\nb\n")
    }

    @Test func numbersAndAgesReadEasily() {
        #expect(DisplayText.grouped(1_234_567) == "1\u{A0}234\u{A0}567")
        #expect(DisplayText.grouped(999) == "999")
        #expect(DisplayText.bytes(1536) == "1.5 KiB")
        #expect(DisplayText.age(nil) == "never")
        #expect(DisplayText.age(7200) == "2 h")
    }

    @Test(arguments: [
        ["node", "init", "--role", "territory", "--data", "d"], ["person", "find", "--iin", "1", "--basis", "b"],
        ["person", "find", "--iin", "1", "--bin", "2", "--basis", "b", "--purpose", "p"],
        ["register", "--kind", "auto"], ["record", "correct", "N", "--reason", "ERR", "--set", "x", "--data", "d"],
        ["cluster", "token", "--territory", "KZ-75", "--ttl", "1y"],
        ["report", "run", "1-M", "--compare", "2025-11M", "--data", "d"],
        ["discrepancy", "resolve", "N", "--field", "f", "--reason", "ERR", "--choice", "1", "--value", "2"],
        ["record", "show", "N", "--data", "d", "--address", "http://x"], ["bundle", "export"], ["no-such"],
        ["product", "build", "--to", "d", "--licence", "free"], ["catalogue", "codes", "--json"],
        ["backup", "restore", "f", "--key", "k", "--keys", "k", "--to", "02/12/2026", "--data", "d"],
        ["backup", "restore", "f", "--key", "k", "--keys", "k", "--to", "10.05.2023 09:00", "--data", "d"],
    ])
    func wrongUsageIsRefused(arguments: [String]) {
        #expect(
            performing: {
                _ = try Esep.parseAsRoot(arguments)
            }, throws: { Esep.exitCode(for: $0).rawValue == 64 })
    }

    @Test(arguments: [
        ["node", "start", "--data", "d"], ["cluster", "token", "--territory", "KZ-75", "--ttl", "30m", "--data", "d"],
        ["register", "--kind", "auto", "--file", "-", "--data", "d", "--json"],
        ["person", "find", "--surname", "Ахметов", "--name", "Е", "--basis", "b", "--purpose", "p", "--data", "d"],
        ["catalogue", "show", "CR-1", "--schema"], ["account", "list", "--type", "3", "--json", "--data", "d"],
        ["report", "run", "1-M", "--period", "2026-03", "--format", "csv", "--data", "d"],
        ["record", "correct", "N", "--set", "a.b=1", "--set", "c={}", "--reason", "ERR", "--data", "d"],
        ["backup", "restore", "f", "--key", "k", "--keys", "k", "--to", "20.12.2026", "--data", "d"],
        ["backup", "restore", "f", "--key", "k", "--keys", "k", "--to", "2026-12-20", "--data", "d"],
    ])
    func theContractsCommandsAreAccepted(arguments: [String]) throws {
        _ = try Esep.parseAsRoot(arguments)
    }

    @Test func statesOfCancelledEntriesCanBeListed() throws {
        let names = Names(try Catalogue.embedded(), .en)
        for type in ["1", nil] { try AccountList.prove(type, "CANCELLED", names) }
        try AccountList.prove("8", "QUASHED", names)
        #expect(throws: Failure.self) { try AccountList.prove("1", "QUASHED", names) }
    }

    @Test func aStateThatACardContradictsIsShownWithAWarning() throws {
        let names = Names(try Catalogue.embedded(), .en)
        var account = AccountAnswer(type: "1", number: "1/2026/00000001", state: "CONV", subject: "", basis: [])
        #expect(!names.state(of: account).contains("disagrees"))
        account.isConflict = true
        #expect(names.state(of: account).hasSuffix("(CONV); a card disagrees: compare the documents"))
    }

    /// The law changes the name of account 12 on a day that an edition knows before.
    @Test func anAccountHasTheNameThatIsInForceToday() throws {
        let newest = try Catalogue.embedded().newest
        var types = newest.accountTypes.filter { $0.code == "12" }
        try #require(types.count == 2)
        (types[0].to, types[1].from) = (today, today.adding(days: 1))
        types[1].labels = Labels(en: "later", kk: "later", ru: "later")
        let edition = Edition(
            from: newest.from, kinds: newest.kinds, codeLists: newest.codeLists, accountTypes: types, forms: [],
            rules: newest.rules, regions: newest.regions, settlements: newest.settlements, calendar: newest.calendar)
        let names = Names(Catalogue(editions: [edition]), .en)
        #expect(names.account("12") == types[0].labels.en)
    }

    @Test(arguments: Language.allCases)
    func everyAccountHasAShortNameOfItsOwn(language: Language) throws {
        let types = try Catalogue.embedded().newest.accountTypes.filter { $0.status != .excluded }
        for type in types {
            let name = type.shortName(in: language)
            #expect(name != type.labels[language], "add account \(type.code) to names.txt")
            #expect(DisplayText.width(name) <= 40, "\(name)")
        }
        #expect(Set(types.map { $0.shortName(in: language) }).count == Set(types.map(\.code)).count)
    }

    @Test func anAccountThatAnEditionAddsOrRenamesShowsItsFullName() throws {
        let known = try #require(try Catalogue.embedded().newest.accountTypes.first)
        var (added, renamed) = (known, known)
        added.code = "21"
        renamed.labels = Labels(en: "stolen cars", kk: "ұрланған көліктер", ru: "угнанные автомобили")
        #expect(added.shortName(in: .en) == known.labels.en)
        #expect(renamed.shortName(in: .ru) == "угнанные автомобили")
    }

    @Test func theHelpShowsEachCommandInOneGroupAndTheClusterFirst() {
        let groups = Esep.configuration.groupedSubcommands
        let names = groups.flatMap(\.subcommands).map { $0.configuration.commandName }
        #expect(Esep.configuration.ungroupedSubcommands.isEmpty)
        #expect(Set(names).count == names.count)
        #expect(groups.first?.name == "Cluster")
    }

    @Test func aStateIsPrintedWithItsDayAndWithWhatStandsAgainstIt() throws {
        let names = Names(try Catalogue.embedded(), .en)
        var ban = AccountAnswer(type: "8", number: "8/2026/00000001", state: "DEPRIVED", subject: "", basis: [])
        ban.until = "2031-01-15"
        #expect(names.state(of: ban) == "deprived of a right (DEPRIVED) … 2031-01-15")
        (ban.state, ban.ended) = ("LIFTED", "2026-12-01")
        #expect(names.state(of: ban) == "ban lifted by a court (LIFTED), 2026-12-01")
        // The same holds for somebody who is perhaps the person.
        let search = SubjectAnswer.Account(type: "3", number: "3/2026/00000001", state: "WANTED", remarks: ["R306"])
        let subject = SubjectAnswer(
            subject: "17", iin: nil, bin: nil, names: ["Ким Олег"], birth: nil, records: [], accounts: [],
            perhaps: [.init(subject: "18", facts: ComparedFacts(same: ["name"]), accounts: [search])])
        let text = PersonFind.text(PersonFindAnswer(freshness: [], subjects: [subject]), names)
        #expect(text.contains("wanted (WANTED); the reason for this search is gone"), "\(text)")
    }

    @Test func entriesThatNewRulesChangedAreListedWithBothStates() throws {
        let names = Names(try Catalogue.embedded(), .en)
        var account = AccountAnswer(type: "3", number: "3/2026/00000001", state: "", subject: "Ким Олег", basis: [])
        account.formerState = "WANTED"
        #expect(try AccountAnswer(json: account.json) == account)
        let text = AccountList.text([account], names)
        #expect(text.contains("state before") && text.contains("(WANTED)") && text.contains("–"))
    }

    @Test func anEditionNamesTheRulesThatTheNationChanged() throws {
        var edition = EditionAnswer(from: "2026-09-01", kinds: 40, rules: 147, act: "5-q", date: "2026-08-01")
        #expect(!CatalogueEditions.table([edition]).contains("keeps"))
        edition.changed = ["rules.json V208", "account_types.json 8 AD-1"]
        #expect(try EditionAnswer(json: edition.json) == edition)
        #expect(CatalogueEditions.table([edition]).contains("keeps this cluster's changes to the text of an earlier"))
        #expect(CatalogueEditions.table([edition]).contains("rules.json V208, account_types.json 8 AD-1."))
    }

    @Test func aCommandToCopyHasTheOptionsOfItsConnection() throws {
        #expect(try Connection.parse(["--data", "/srv/node 1"]).words == "--data '/srv/node 1'")
        let network = ["--address", "https://a:1", "--authority", "ca.pem", "--client-cert", "c", "--client-key", "k"]
        #expect(try Connection.parse(network).words == network.joined(separator: " "))
    }

    @Test func spreadsheetsReadCellsAsTextOrNumbersNeverAsFormulas() {
        #expect(CSVText.cell("=HYPERLINK(\"x\")") == "\"'=HYPERLINK(\"\"x\"\")\"")
        #expect(
            ["@SUM(A1)", "-2+3", "-2.50", "+7", "КП-7", ""].map(CSVText.cell) == [
                "'@SUM(A1)", "'-2+3", "-2.50", "+7", "КП-7", "",
            ])
    }

    /// Swift reads the line end of Windows, and a sign with an accent, as one character.
    @Test func aCellWithALineEndOrAnAccentBesideASignIsQuoted() {
        #expect(CSVText.cell("a\r\nb") == "\"a\r\nb\"")
        #expect(CSVText.cell("a;\u{301}b") == "\"a;\u{301}b\"")
        #expect(Array(CSVText.cell("\"\u{301}").utf8) == Array("\"\"\"\u{301}\"".utf8))
        #expect(DisplayText.printableLines("a\r\nb") == "a\nb")
        #expect(PluginResult("NODE", .ok, "a\r\nb|c").line == "NODE OK - a b/c")
    }

    /// Help is wrapped at 80 columns, and a wrapped command cannot be copied.
    @Test func examplesOfHelpFitATerminal() {
        var commands: [any ParsableCommand.Type] = [Esep.self]
        var examples = 0
        while let command = commands.popLast() {
            commands += command.configuration.subcommands
            for line in command.configuration.discussion.split(separator: "\n") {
                let text = line.drop { $0 == " " }
                guard text.hasPrefix("esep ") || text.hasPrefix("token=") else { continue }
                examples += 1
                #expect(line.count <= 80, "\(command): \(line)")
            }
        }
        #expect(examples > 20)
    }

    /// People copy the example, so a node must accept what it adds to the set.
    @Test func theSetInTheHelpOfACorrectionIsAccepted() throws {
        let help = RecordCorrect.configuration.discussion
        let start = try #require(help.firstRange(of: "'articles=")).upperBound
        let change = help[start...].prefix { $0 != "'" }
        let correction = """
            {"form_code":"CR-1","kind":"COR","doc_id":"fix-1","sender_subject":"KZ-75","sender_unit":"KZ-75",\
            "official":"b.seitqali","supersedes":"midnight-1","doc_date":"2026-03-03","correction_reason":"NEW",\
            "articles":\(change)}
            """
        let noon = UInt64(Day(year: 2026, month: 3, day: 3).number) * 86_400_000 + 5 * 3_600_000
        var checker = Checker(catalogue: try Catalogue.embedded())
        let outcome = checker.check(
            Array(correction.utf8), in: CheckContext(territory: "KZ-75", receivedMilliseconds: noon))
        if case .refused(let problems) = outcome { Issue.record("\(problems.map { $0.code + " " + $0.path })") }
    }

    @Test func timesForPeopleAreInUTCPlusFive() {
        #expect(LocalTime.text("2026-12-20T19:18:39.428Z") == "2026-12-21 00:18:39")
        #expect(LocalTime.text("no time") == "no time")
    }

    /// Almaty was at UTC+6 then.
    @Test func aTimeOfEarlierYearsIsByTheClocksOfItsRecord() throws {
        let fields = try JSONReader.read(Array(#"{"region":"KZ-75","reported_at":"2024-02-09T18:20:00.000Z"}"#.utf8))
        let names = Names(try Catalogue.embedded(), .en)
        #expect(names.pairs(fields, of: "CR-1").last?.value == "2024-02-10 00:20:00 +06:00")
        let change = try JSONReader.read(Array(#"{"reported_at":"2024-02-09T18:20:00.000Z"}"#.utf8))
        #expect(names.pairs(change, of: "CR-1", in: "KZ-23").last?.value == "2024-02-09 23:20:00 +05:00")
        let edition = try Catalogue.embedded().newest
        let field = try #require(edition.kind("CR-1")?.field(path: "reported_at"))
        let region = try #require(edition.kind("CR-1")?.field(role: .region)?.number)
        let card = Values([FieldValue(field: region, value: .text("KZ-75"))])
        #expect(edition.words(for: .time(1_707_502_800_000), of: field, on: card, in: .ru) == "10.02.2024")
    }

    @Test func codesHaveTheirNamesInThreeLanguages() throws {
        let catalogue = try Catalogue.embedded()
        let fields = try JSONReader.read(
            Array(#"{"severity":"GRAVE","region":"KZ-75","victim_minor":true,"official":"GRAVE"}"#.utf8))
        let texts = Language.allCases.map { language in
            let names = Names(catalogue, language)
            return names.pairs(fields, of: "CR-1").map { $0.value } + [
                names.state("ACCU", of: "1"), names.kind("ZZ-1"),
            ]
        }
        #expect(texts[0][2] == "yes" && texts[1][2] == "иә" && texts[2][2] == "да")
        #expect(texts.map { $0[4] } == ["accused (ACCU)", "айыпталушы (ACCU)", "обвиняемый (ACCU)"])
        for language in texts {
            #expect(language[0].hasPrefix("GRAVE ") && language[1].hasPrefix("KZ-75 "), "\(language)")
            #expect(language[3] == "GRAVE", "the text of a person is no code")
            #expect(language[5] == "ZZ-1")
        }
        #expect(Set(texts.map { $0[0] }).count == 3)
    }

    /// Covers the titles of tables, and the sentences of commands with `--language`.
    @Test func commandsAnswerInTheLanguageOfTheirUser() throws {
        var missing: Set<String> = []
        var count = 0
        for path in try Repository.files(under: "Sources/Programs/ClientCommands", suffix: ".swift") {
            let text = try Repository.text(of: path)
            guard text.contains("language.table(") else { continue }
            let words = text.matches(of: /\.(?:text|number|word)\("([^"\\]+)"\)/).map { String($0.output.1) }
            count += words.count
            missing.formUnion(words.filter { Language.kk.word($0) == $0 || Language.ru.word($0) == $0 })
        }
        #expect(count > 50)
        #expect(missing == [], "add them to TableWords or sentences.txt")
        let problem = ProblemAnswer(code: "not-found", status: 404, title: "", detail: "There is no form 9-X.")
        #expect(ProblemText.text(problem, in: .ru) == "Формы 9-X нет.")
        #expect(ProblemText.text(problem) == "There is no form 9-X.")
    }

    @Test func findingsAreGroupedUnderTheirRule() throws {
        let finding = FindingAnswer(
            code: "V006", severity: "warning", message: "late", territory: "KZ-75", body: "MVD", kind: "CR-1",
            number: "2026/00000001", field: "doc_date", other: "", raised: "2026-12-20", withdrawn: nil, days: 0)
        let catalogue = try Catalogue.embedded()
        let texts = [Language.en, .kk, .ru].map { FindingNarrowing.text([finding, finding], Names(catalogue, $0)) }
        #expect(texts[0].hasPrefix("V006, warning: received later than its term"), "\(texts[0])")
        #expect(texts[1].hasPrefix("V006, ескерту: мерзімінен кеш түсті"), "\(texts[1])")
        let lines = texts[2].split(separator: "\n")
        #expect(lines.count == 5 && lines[2].hasPrefix("запись") && lines[2].contains("территория"), "\(texts[2])")
        #expect(lines[3].contains("CR-1 ") && lines[3].contains("открыто"), "\(texts[2])")
    }

    @Test func aListOfCodesIsNamedInTheReadersLanguage() throws {
        let edition = try Catalogue.embedded().newest
        #expect(try CatalogueCodes.text(of: nil, in: edition, .en).contains("correction_reason"))
        let codes = try CatalogueCodes.text(of: "correction_reason", in: edition, .ru)
        #expect(codes.hasPrefix("код") && codes.contains("\nERR") && !codes.contains("error"), "\(codes)")
        #expect(throws: Failure.self) { try CatalogueCodes.text(of: "reasons", in: edition, .en) }
    }

    @Test func aListThatReachedItsLimitSaysSo() {
        #expect(Cut.text(99, 100).isEmpty)
        #expect(Cut.text(100, 100).contains("--limit"))
    }

    @Test func sentLinesAreKeptUntilTheyAreAnswered() {
        let sent = SentLines()
        for first in [1, 3] {
            var chunk = DocumentBatch.Chunk()
            for line in first..<(first + 2) {
                chunk.add(Array("doc \(line)".utf8)[...], source: FilePosition(line: line * 10))
            }
            sent.add(chunk)
        }
        #expect(sent.line(2).map { String(decoding: $0.document, as: UTF8.self) } == "doc 2")
        #expect(sent.line(4)?.source.line == 40)
        #expect(sent.line(1) == nil)
    }

    /// A file of an earlier register can be larger than the memory.
    @Test func linesThatAreOnlyCountedAreNotKept() {
        let sent = SentLines(areKept: false)
        var chunk = DocumentBatch.Chunk()
        chunk.add(Array("doc 1".utf8)[...], source: FilePosition(line: 1))
        sent.add(chunk)
        #expect(sent.line(1) == nil)
    }
}
