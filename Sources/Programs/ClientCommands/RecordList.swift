import ArgumentParser
import Client
import Contract
import Law
import Terminal

struct RecordList: Command {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the records of a node, newest first.",
        discussion: """
            --sender, --document and --case match any document of a record, including corrections. With --json, the \
            list contains all records in the order in which they were opened, one object per line.

              esep record list --day yesterday --data kz-75
              esep record list --case 267500031000017 --data kz-75
              esep record list --sender KZ-75-PD-02 --document 118 --data kz-75
            """)

    @Option(help: "Only records registered on this day: today, yesterday, 2026-12-19.") var day: DayWord?
    @Option(help: "Only records with a document of this sender.") var sender: String?
    @Option(name: .customLong("case"), help: "Only records with this case number, current or earlier.")
    var caseNumber: String?
    @Option(help: "Only records with a document of this id (doc_id).") var document: String?
    @Option(help: "Only records with this registration number, or another number of the card.") var number: String?
    @Option(help: "Only records that name this number plate. The search is audited.") var plate: String?
    @Option(help: "Only records that this territory opened.") var territory: String?
    @Option(help: "Only records of this card kind.") var kind: String?
    @Option(help: "Maximum number of records. Default: 100; with --json, all.") var limit: Int?
    @Option(help: ArgumentHelp("Continue a list with the cursor printed below it.", valueName: "cursor"))
    var after: String?
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var connection: Connection
    @Flag(help: "Print one JSON object per line.") var json = false

    mutating func validate() throws {
        if let limit, limit < 1 { throw ValidationError("--limit is at least 1.") }
        if plate == nil, basis.given.contains(where: { $0.1 != nil }) {
            throw ValidationError("--basis and --purpose apply only to a search with --plate.")
        }
    }

    func execute() async throws {
        var found: [RecordListAnswer.Line] = []
        var left = limit ?? (json ? Int.max : Limits.listLines)
        let after = try await connection.withClient { client in
            var after = self.after
            repeat {
                let page: RecordListAnswer = try await client.ask(
                    plate == nil ? .listRecords : .findPlate, query: query(after: after, left) + basis.given)
                left -= page.records.count
                after = page.next
                if json {
                    Console.write(page.records.flatMap { $0.json.bytes() + [UInt8(ascii: "\n")] }, to: 1)
                } else {
                    found += page.records
                }
            } while after != nil && left > 0
            return after
        }
        if plate != nil { basis.warnIfMissing() }
        guard !json else {
            if let after { PageOptions.sayIncomplete("--after \(after)", json: true) }
            return
        }
        Console.say(found.isEmpty ? words.language.sentence("No records.") : Self.table(found, words.language))
        if let after {
            Console.say(words.language.sentence("There may be older records: add a filter, or give a larger --limit."))
            Console.say("\(Self.nextPage[words.language]): --after \(after)")
        }
    }

    private static let nextPage = Labels(en: "Next page", kk: "Келесі бет", ru: "Следующая страница")

    private func query(after: String?, _ left: Int) -> [(String, String?)] {
        [
            ("territory", territory), ("kind", kind), ("day", day?.day.text), ("sender", sender),
            ("case", caseNumber), ("document", document), ("newest", json ? nil : "true"), ("after", after),
            ("limit", String(min(left, Limits.listLinesMost))), ("number", number), ("plate", plate),
        ]
    }

    static func table(_ records: [RecordListAnswer.Line], _ language: Language) -> String {
        var table = language.table(
            .text(LocalTime.registered), .text("number"), .text("provisional"), .text("state"), .text("sender"),
            .text("document"), .text("case"))
        for record in records {
            let marks = LocalWords.match(of: record, in: language)
            table.add(
                record.at.map(LocalTime.text) ?? "", record.number ?? "–", record.provisional,
                language.word(record.state) + (marks.isEmpty ? "" : ", " + marks),
                record.sender ?? "", record.document ?? "", record.caseNumber ?? "")
        }
        return table.text
    }
}

/// Argument with a day: `today`, `yesterday`, or a date as in a table.
struct DayWord: ExpressibleByArgument, Hashable {
    var day: Day

    init?(argument: String) {
        switch argument {
        case "today": day = today
        case "yesterday": day = today.adding(days: -1)
        default:
            guard let written = Day(written: argument) else { return nil }
            day = written
        }
    }
}
