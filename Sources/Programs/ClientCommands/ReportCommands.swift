package import ArgumentParser
import Client
import Contract
import Foundation
import Law
import Pages
import Reports
import Terminal

package struct ReportCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "report", abstract: "List, compute and publish statistical reports, and show which are due.",
        subcommands: [ReportList.self, ReportRun.self, ReportDue.self, ReportPlace.self])

    package init() {}
}

struct ReportList: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the report forms, when they are due, and why some cannot run.")

    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard let forms: [ReportFormAnswer] = try await fetchAll(.listReports) else { return }
        var table = Table(.text("form"), .text("every"), .text("due"), .text("runs"), .text("what"), .text("name"))
        for form in forms {
            table.add(
                form.form, form.frequency, form.dueDay.map { "day \($0)" } ?? "",
                form.lacks.map { "no: \($0)" } ?? "yes",
                form.declaration?.summary ?? "", form.name)
        }
        let official = forms.compactMap { form in
            form.declaration.flatMap { $0.act == nil ? nil : DisplayText.printable("\(form.form): \($0.text)") }
        }
        Console.say(([table.text] + official).joined(separator: "\n\n"))
    }
}

enum ReportFormat: String, ExpressibleByArgument, CaseIterable {
    case table
    case json
    case csv
    case excel
}

struct ReportRun: Command {
    static let configuration = CommandConfiguration(
        commandName: "run", abstract: "Compute a report for a period.",
        discussion: """
            A record counts in the period of its accounting date. Two runs at the same position of the centre's log \
            give identical output.

              esep report run 1-M --data centre
              esep report run 1-M --period 2026-9M --data centre
              esep report run 1-M --period 2026-03 --data centre
              esep report run 1-M --period 2025-12..2026-11 --indicator 1M.01 --data centre
              esep report run 1-M --period 2026-11M --compare 2025-11M --data centre
              esep report run 1-M --period 2026 --section 1 --territory KZ-39 --data centre
              esep report run 1-M --period 2026-9M --at filed --data centre
              esep report run DTP-1 --period 2026-Q1 --format csv --data centre > dtp.csv
              esep report run 1-M --period 2026-11M --format excel --data centre > 1-m.xlsx
            """)

    @Argument(help: "The form: 1-M.") var form: String
    @Option(
        help: """
            Official periods begin in January: 2026-9M, 2026-Q1, 2026-H1 or 2026. 2026-03 and 2026-Q2 count alone. \
            2025-12..2026-11 shows several periods side by side. Default: the newest official period that has ended.
            """)
    var period: String?
    @Option(help: "Also show the statistics of this period, and the change: 2025-11.") var compare: String?
    @Option(help: "Only this indicator, such as 1M.01.") var indicator: String?
    @Option(help: "Only statistics of this territory.") var territory: String?
    @Option(help: "Show this section of the form: 1 of form 1-M has the offences by chapter and article.")
    var section: String?
    @Flag(
        help: """
            Also show the breakdown of each statistic. JSON, CSV and Excel contain it without this flag.
            """)
    var cuts = false
    @Flag(help: "With several periods: leave out the breakdowns, which can be too large for one response.")
    var totalsOnly = false
    @Flag(help: "Fail, and name the territories, if some may still have documents of the period to send.")
    var complete = false
    @Option(
        help: """
            Compute at this earlier position of the centre's log, and list the cards that have changed the statistics \
            since. `filed` is the position of the newest filing.
            """)
    var at: String?
    @Option(help: "With --at: the maximum number of listed cards. Default: \(Limits.listLines).") var limit: Int?
    @Option(help: "The language of names and labels: en, kk, ru.") var language = "en"
    @Option(help: "table, json, csv, or excel: the form to sign as a workbook (.xlsx).") var format = ReportFormat.table
    @OptionGroup var connection: Connection
    @Flag(help: "The same as --format json.") var json = false

    mutating func validate() throws {
        guard Language(rawValue: language) != nil else { throw ValidationError("--language is en, kk or ru.") }
        if format == .excel, !json, Console.isTerminal(1) {
            throw ValidationError("A workbook cannot be shown on a terminal. Write it to a file: > report.xlsx")
        }
        if totalsOnly, cuts || !isSeries {
            throw ValidationError("--totals-only needs several periods, and no --cuts.")
        }
        if limit != nil, at == nil { throw ValidationError("--limit needs --at.") }
        if let compare, period == nil || compare == period || ((period ?? "") + compare).contains("..") {
            throw ValidationError(
                "--compare needs two different single periods: --period 2026-11 --compare 2025-11.")
        }
    }

    func execute() async throws {
        let format = json ? .json : format
        let (report, heldBack): (ReportRunAnswer, String) = try await connection.withClient { client in
            let report = try await count(client, withCuts: isSeries && !totalsOnly && (cuts || format != .table))
            return (report, format == .table ? await client.heldBackNote() : "")
        }
        if cuts, isSeries, report.parts.isEmpty {
            Console.complain("No breakdown was returned: these figures have none.")
        }
        let shown = report.withoutZerosOfMissingData
        switch format {
        case .json: Console.say(report.json)
        case .csv: Console.write(Array(shown.csv().utf8), to: 1)
        case .excel: Console.write(try await workbook(of: report), to: 1)
        case .table: Console.say(Self.table(shown, cuts: cuts) + heldBack)
        }
        // A script that checks only the exit status must not accept figures that break a rule of error severity.
        if report.checks.contains(where: { $0.severity == "E" }) { throw ExitCode(1) }
    }

    private var isSeries: Bool { compare != nil || period?.contains("..") == true || period?.contains(",") == true }

    private func count(_ client: Client, withCuts: Bool) async throws -> ReportRunAnswer {
        do {
            return try await client.ask(
                .runReport, of: ["form": form],
                query: [
                    ("period", compare.map { "\(period ?? ""),\($0)" } ?? period), ("indicator", indicator),
                    ("territory", territory), ("section", section), ("cuts", withCuts ? "true" : nil),
                    ("complete", complete ? "true" : nil),
                    ("language", language), ("at", at), ("limit", limit.map(String.init)),
                ])
        } catch let problem as ProblemAnswer where withCuts && !cuts && problem.code == "refused" {
            // A refusal that has another cause than the breakdowns is thrown again here.
            _ = try await count(client, withCuts: false)
            throw Failure(
                ProblemText.text(problem), remedy: "No figures were written. For the totals alone, add --totals-only.")
        }
    }

    /// Returns the workbook that the page of the form gives.
    private func workbook(of report: ReportRunAnswer) async throws -> [UInt8] {
        let catalogue = try await ProductBuild.editions(connection)
        let now = UInt64(max(0, Date().timeIntervalSince1970 * 1_000))
        return try await connection.withClient { client in
            try await FormSheet(
                report, territory: territory, in: Language(rawValue: language) ?? .en,
                node: AskingClient(client: client), catalogue: catalogue, now: now
            ).workbook
        }
    }

    static func table(_ report: ReportRunAnswer, cuts: Bool) -> String {
        let figures = ReportSectionGrid(report)?.text ?? ReportFigures(report).table.text
        let parts = cuts ? ReportFigures(partsOf: report).table.text + "\n\n" : ""
        let periods = ReportSeries(report.period)?.periods ?? []
        let declared = report.declaration.map { own -> String in
            if own.act != nil, report.periodNote != nil, periods.count > 1 {
                return subject(periods.filter(\.isCumulative), otherwise: "Periods from January") + own.text
            }
            guard let act = own.act, own.tables.contains(report.section?.code ?? "") else { return own.text }
            return "\(own.summary), \(act)."
        }
        return """
            \(report.form) \(DisplayText.printable(report.name))
            \(declared.map { DisplayText.printable($0) + "\n" } ?? "")\
            period \(report.period) by accounting date, edition of \(report.edition)
            \(periodText(report, periods))\(lengthsText(periods))\
            read at position \(report.position), \(LocalTime.text(report.moment)) (UTC+5)
            \(report.gaps.map { $0 + "\n" }.joined())
            \(figures)

            \(parts)\(checksText(report.checks))\(report.recount?.text(checks: report.checks) ?? "")\
            \(questionsText(report))\(placedText(report.placed))\(sectionsText(report))\
            \(frontiersText(report.freshness))
            """
    }

    /// Returns the start of a statement that holds for only some periods of a report.
    private static func subject(_ periods: [ReportPeriod], otherwise words: String) -> String {
        ((1...2).contains(periods.count) ? periods.map(\.text).joined(separator: " and ") : words) + ": "
    }

    private static func lengthsText(_ periods: [ReportPeriod]) -> String {
        let months = periods.map { $0.lastDay.civil.month - $0.firstDay.civil.month + 1 }
        guard months.count == 2, months[0] != months[1] else { return "" }
        return """
            The periods differ in length, so the change shows no trend. Months: \(months[0]) in \(periods[0].text), \
            \(months[1]) in \(periods[1].text).

            """
    }

    private static func periodText(_ report: ReportRunAnswer, _ periods: [ReportPeriod]) -> String {
        guard let note = report.periodNote else { return "" }
        let single = periods.filter { !$0.isCumulative }
        let about = periods.count > 1 ? subject(single, otherwise: "Each period that begins after January") : ""
        let official = report.officialPeriod.map { " For the official figures, use --period \($0)." } ?? ""
        return DisplayText.printable(about + note + official) + "\n"
    }

    private static func sectionsText(_ report: ReportRunAnswer) -> String {
        let others = report.sections.filter { $0 != report.section?.code }.map(DisplayText.printable)
        return others.map { "the form also has section \($0): add --section \($0)\n" }.joined()
    }

    private static func questionsText(_ report: ReportRunAnswer) -> String {
        guard let open = report.openQuestions else { return "" }
        return "persons: at most \(open) fewer, \(open) questions are open: `esep person conflicts`\n"
    }

    private static func placedText(_ placed: [ReportRunAnswer.Placing]) -> String {
        placed.map { one in
            let note = one.note.isEmpty ? "" : ": \(one.note)"
            let what = one.revision == 1 ? "filed" : "revision \(one.revision)"
            let position = one.position.map { "  count it again with --at \($0)\n" } ?? ""
            return "\(what) by order \(one.act) of \(one.date)\(note)\n\(position)"
        }.joined()
    }

    private static func checksText(_ checks: [ReportRunAnswer.Check]) -> String {
        guard !checks.isEmpty else { return "" }
        var table = Table(
            .text("rule"), .text("indicator"), .text("territory"), .text("cut"), .number("expected"),
            .number("found"), .text("what"))
        for check in checks {
            // A filing keeps only a digest of a breakdown or section, so there are no numbers to compare.
            let isDigest = check.isChange && check.expected == check.found
            let differs = "the \(check.cut.isEmpty ? "section" : "breakdown") differs from the published one"
            table.add(
                check.code + " " + check.severity, check.indicator, check.territory, check.cut,
                isDigest ? "" : String(check.expected), isDigest ? "" : String(check.found),
                isDigest ? differs : check.message)
        }
        return table.text + "\n\n"
    }

    private static func frontiersText(_ frontiers: [ReportRunAnswer.Frontier]) -> String {
        let each = frontiers.map { line in
            line.through.isEmpty
                ? "\(line.territory) nothing yet"
                : "\(line.territory) to entry \(line.frontier) of \(LocalTime.text(line.through))"
        }
        return "data received: " + (each.isEmpty ? "nothing yet" : each.joined(separator: ", "))
    }
}

struct ReportDue: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "due", abstract: "List when each form is due for each period, and which are late.")

    @Option(help: "First day: 2026-03-01.") var from: String?
    @Option(help: "Last day, inclusive.") var to: String?
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard let due: [ReportDueAnswer] = try await fetchAll(.listDueReports, query: [("from", from), ("to", to)])
        else { return }
        var table = Table(.text("form"), .text("period"), .text("due"), .text("late"), .text("lacks"), .text("note"))
        for one in due {
            let late = one.isLate ? "late" : one.isPlacedLate ? "filed late, on \(one.placed ?? "")" : ""
            table.add(
                one.form, one.period, one.due, late, one.lacks ?? "", one.isChanged ? "changed since publication" : "")
        }
        Console.say(table.text)
    }
}
