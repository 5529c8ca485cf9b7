package import ArgumentParser
import Client
import Contract
import Law
import Pages
import Reports
import Terminal

package struct QueryCommand: Command {
    package static let configuration = CommandConfiguration(
        commandName: "query", abstract: "Count or list the cards of one kind by their facts.",
        discussion: """
            A condition is a field, one of = != < <= > >=, and a value. = and != also take several values (A,B), a \
            range (A..B), or nothing, for cards without the field. Every query is audited.

              esep query CR-1 --fields --data centre
              esep query CR-1 --where articles.code=CC-188 --where marks=MINOR \\
                --period 2026 --by territory --by month --compare 2025 --data centre
              esep query CR-1 --local --period 2026-12 --by articles.code --data kz-75
              esep query WN-1 --where 'started<2025-12-28' --without WN-2 --list \\
                --basis "order 7" --purpose review --data centre
            """)

    @Argument(help: "The card kind: CR-1. With --indicator, the form: 1-M.") var kind: String
    @Flag(help: "At a territory's node: count its own cards, also offline. The result is provisional.") var local =
        false
    @Option(name: .customLong("where"), help: "A condition. All conditions must hold.") var conditions: [String] = []
    @Option(help: "2026, 2026-Q1, 2026-03, 2026-W10, or 2026-03-01..2026-04-15. Default: all days.") var period: String?
    @Option(help: "The date field for --period, month and week. Default: the accounting date.") var date: String?
    @Option(help: "Require a linked card of this kind. --where CR-2.minor=true tests it.") var with: [String] = []
    @Option(help: "Exclude cards with a linked card of this kind.") var without: [String] = []
    @Option(help: "Link cards only by case, or by person across cases. Default: as report forms do.") var link: String?
    @Option(help: "Group by a field, such as territory, sender, age_group, week or month. Up to three times.")
    var by: [String] = []
    @Option(help: "Sum this field instead of counting cards.") var sum: String?
    @Flag(help: "Count distinct persons instead of cards.") var persons = false
    @Option(help: "Also count this period, and show the change.") var compare: String?
    @Flag(help: "Also show the value per 100,000 inhabitants.") var rate = false
    @Flag(help: "Also show each row's percentage of the total.") var share = false
    @Option(help: "Sort by value, rate, change or percent, largest first, or by group.") var sort: String?
    @Flag(help: "Sort the smallest first.") var ascending = false
    @Option(help: "Only this many rows, by default those with the largest values.") var top: UInt64?
    @Flag(help: "List the cards instead of counting them. Officers must give --basis and --purpose.") var list = false
    @Option(help: "With --list: the cards behind this indicator of a form, such as 1M.01.") var indicator: String?
    @Option(help: "With --indicator: one part of the figure, such as severity=GRAVE.") var cut: String?
    @Option(help: "With --list: the maximum number of cards. Default: 100 in a table, otherwise 200,000.")
    var limit: Int?
    @Option(help: "With --list: the cursor from which to continue.") var after: String?
    @Flag(help: "Only list the fields that a query of this kind can use.") var fields = false
    @Option(help: "table, json, csv, or excel for a workbook (.xlsx).") var format = ReportFormat.table
    @Flag(help: "The same as --format json.") var json = false
    @OptionGroup var reasons: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var connection: Connection

    private static let cardsMost = 200_000

    package init() {}

    package mutating func validate() throws {
        if json, format != .table, format != .json { throw ValidationError("Give either --json or --format.") }
        if json { format = .json }
        if format == .excel, Console.isTerminal(1) {
            throw ValidationError("A workbook cannot be shown on a terminal. Write it to a file: > query.xlsx")
        }
        if !list, limit != nil || after != nil { throw ValidationError("--limit and --after need --list. See --top.") }
        if let limit, !(1...Self.cardsMost).contains(limit) { throw ValidationError("--limit is 1 to 200000.") }
        if fields, list || format != .table || request != QueryRequest(kind: kind) {
            throw ValidationError("--fields takes only a card kind.")
        }
    }

    var request: QueryRequest {
        var request = QueryRequest(kind: kind)
        (request.where, request.period, request.date, request.by) = (conditions, period, date, by)
        (request.with, request.without, request.indicator, request.cut) = (with, without, indicator, cut)
        (request.sum, request.persons, request.compare, request.rate) = (sum, persons, compare, rate)
        (request.sort, request.ascending, request.top) = (sort, ascending, top)
        (request.link, request.share, request.local) = (link, share, local && !fields)
        return request
    }

    package func execute() async throws {
        if fields { return try await printFields() }
        if list { return try await printCards() }
        let answer: QueryAnswer = try await connection.withClient {
            try await $0.ask(.runQuery, request, query: words.query + reasons.given)
        }
        var table = Table(answer.groups.map { .text($0.label) } + answer.figures.map { .number($0.label) })
        var total = answer.total
        let name = Labels(en: "total", kk: "барлығы", ru: "всего")[words.language]
        total.labels = answer.groups.indices.map { $0 == 0 ? name : "" }
        for row in answer.rows + [total] {
            table.add(
                row.labels
                    + answer.figures.map { row[$0.name] == .null ? "–" : row.sign(of: $0.name) + row[$0.name].digits })
        }
        write(answer, table: table.text)
    }

    private func printCards() async throws {
        let limit = limit ?? (format == .table ? Limits.listLines : Self.cardsMost)
        var all = QueryCardsAnswer()
        all.next = after
        try await connection.withClient { client in
            repeat {
                let size = min(limit - all.records.count, Limits.listLinesMost)
                let before = all
                all = try await client.ask(
                    .listQueryCards, request,
                    query: words.query + reasons.given + [("after", all.next), ("limit", "\(size)")])
                all.records = before.records + all.records
                all.gaps = before.gaps + all.gaps.filter { !before.gaps.contains($0) }
            } while all.next != nil && all.records.count < limit
        }
        all.markIfPartial(in: words.language)
        let none = words.language.sentence("No records.")
        write(all, table: all.total == 0 ? none : RecordList.table(all.records, words.language))
        if let next = all.next { Console.complain("For more cards, add --after \(next).") }
        reasons.warnIfMissing()
    }

    private func write(_ result: some QueryFile, table: @autoclosure () -> String) {
        switch format {
        case .json: Console.say(result.json)
        case .csv: Console.write(Array(result.csv.utf8), to: 1)
        case .excel: Console.write(result.workbook, to: 1)
        case .table:
            let notes = (result.gaps + result.notes).map(DisplayText.printable)
            Console.say(([DisplayText.printable(result.title), "", table(), ""] + notes).joined(separator: "\n"))
        }
    }

    private func printFields() async throws {
        let catalogue = try await ProductBuild.editions(connection)
        guard let card = catalogue.find(on: today, { $0.kind(WrittenNumbers.printed(kind)) }) else {
            throw Failure("There is no card kind \(kind).", remedy: "See `esep catalogue show`.")
        }
        var table = Table(.text("field"), .text("code list"), .text("name"))
        for field in QueryField.all(of: card)
            + QueryField.derived(of: card, in: catalogue.edition(on: today), on: today)
        {
            let list = if case .code(let name) = field.type { name } else { "" }
            table.add(field.name, list, field.labels[words.language])
        }
        Console.say(table.text)
    }
}
