package import ArgumentParser
import Client
import Contract
import Law
import Terminal

package struct JournalShow: NodeCommand {
    package static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the latest entries of the audit log, oldest first.",
        discussion: """
            A ! marks the entries of an officer who read the data of unusually many persons that day. Only the \
            supervisor and dpo roles can filter by person. They justify their own query with --own-basis and --purpose.

              esep journal show --person - --own-basis "claim 12" \\
                --purpose "answer to the person" --data centre
              esep journal show --officer a.serikova --basis "case 75-1" --data centre
            """)

    @Option(help: "Only actions of this officer.") var officer: String?
    @Option(help: "Only this action, such as person.find.") var action: String?
    @Option(help: "Only entries about the subject with this IIN or BIN; - reads it from standard input.")
    var person: String?
    @Option(help: "The same as --person.") var iin: String?
    @Option(help: "Only entries whose legal basis contains this text.") var basis: String?
    @Option(help: "Only entries from this day on (UTC+5), such as 2026-03-01.") var from: String?
    @Option(help: "Only entries up to this day (UTC+5).") var to: String?
    @Option(help: "The legal basis of your own query, for the audit log.") var ownBasis: String?
    @Option(help: "The purpose of your own query, for the audit log.") var purpose: String?
    @OptionGroup var paging: PageOptions
    @OptionGroup package var target: NodeOptions

    package init() {}

    package mutating func validate() throws {
        guard person == nil || iin == nil else { throw ValidationError("Give --person or --iin, not both.") }
        try DayOption.check([("--from", from), ("--to", to)])
    }

    package func execute() async throws {
        let number = try (person ?? iin).map { try SecretWord.read($0, person == nil ? "--iin" : "--person") }
        let filter: [(String, String?)] = [
            ("officer", officer), ("action", action), ("basis_text", basis), ("from", from), ("to", to),
        ]
        // The query parameter `basis` is the reason of the query itself, as in all other operations.
        let reasons: [(String, String?)] = [("basis", ownBasis), ("purpose", purpose)]
        let search = number.map { JournalSearchRequest(iin: $0, basis: ownBasis ?? "", purpose: purpose ?? "") }
        let (operation, query): (Contract.Operation, _) =
            search == nil ? (.showJournal, filter + reasons) : (.searchJournal, filter)
        do {
            try await paging.read(operation, search, query: query, at: target) { page in
                // Pages go back in time, so the whole log is in order only with the newest entry first.
                let lines = try JournalAnswer.list(.array(paging.all ? page.rows.reversed() : page.rows))
                if json { paging.sayJSON(.values(lines)) } else { Console.say(Self.table(lines)) }
            }
        } catch var problem as ProblemAnswer where problem.remedy.contains("--basis and --purpose") {
            problem.remedy = Sentence(problem.remedy.text.replacing("--basis", with: "--own-basis"))
            throw problem
        }
    }

    static func table(_ lines: [JournalAnswer]) -> String {
        var table = Table(
            .text(LocalTime.at), .text("officer"), .text("action"), .text("subjects"), .text("records"), .text("basis"),
            .text("purpose"), .text("log"), .number("index"))
        for line in lines {
            table.add(
                LocalTime.text(line.at) + (line.isUnusual ? " !" : ""), line.officer, line.action,
                few(line.subjects), few(line.records), line.basis, line.purpose,
                line.author + (line.seat.map { " P\($0)" } ?? ""), String(line.index))
        }
        return table.text
    }

    /// Returns the first two numbers and a count of the others. `--json` shows them all.
    private static func few(_ numbers: [String]) -> String {
        let shown = numbers.prefix(2).joined(separator: " ")
        return numbers.count > 2 ? "\(shown) and \(numbers.count - 2) more" : shown
    }
}

package struct JournalEvidence: Command {
    package static let configuration = CommandConfiguration(
        commandName: "evidence",
        abstract: "Print the settings, officers, policies and audit log as one report for a regulator.",
        discussion: """
            An auditor and a dpo may see all four. A dpo adds --basis and --purpose.

              esep journal evidence --policies PO-1 --from 2026-01-01 --data centre
            """)

    @Option(help: "The card kind of the policies, such as PO-1.") var policies: String
    @Option(help: "Only entries of the audit log from this day on (UTC+5), such as 2026-03-01.") var from: String?
    @Option(help: "Only entries up to this day (UTC+5).") var to: String?
    @OptionGroup var basis: BasisOptions
    @OptionGroup var connection: Connection

    package init() {}

    package mutating func validate() throws {
        try DayOption.check([("--from", from), ("--to", to)])
    }

    package func execute() async throws {
        let most = Limits.listLinesMost
        let ofPolicies: [(String, String?)] = [("kind", policies), ("newest", "true"), ("limit", String(most))]
        let ofJournal: [(String, String?)] = [("from", from), ("to", to), ("limit", String(most))]
        let parts = try await connection.withClient { client -> [String] in
            let settings: ConfigAnswer = try await client.ask(.showConfig)
            let officers: [OfficerAnswer] = try await client.list(.listOfficers)
            var cards: RecordListAnswer = try await client.ask(.listRecords, query: ofPolicies)
            while let next = cards.next {
                let page: RecordListAnswer = try await client.ask(.listRecords, query: ofPolicies + [("after", next)])
                cards = RecordListAnswer(records: cards.records + page.records, next: page.next)
            }
            let lines: [JournalAnswer] = try await client.list(.showJournal, query: ofJournal + basis.given)
            return [
                "SETTINGS", ConfigText.text(settings), "OFFICERS", OfficerText.table(officers, on: today),
                "POLICIES", RecordList.table(cards.records, .en),
                "AUDIT LOG", JournalShow.table(lines),
                lines.count < most ? "" : "The audit log has more entries: name fewer days.",
            ]
        }
        Console.say(parts.joined(separator: "\n\n"))
    }
}

package struct JournalHeads: NodeCommand {
    package static let configuration = CommandConfiguration(
        commandName: "heads", abstract: "List the signed heads of the Merkle tree over all logs, newest first.",
        discussion: """
            The centre signs a head every hour. Territories countersign it if it contains their own log. Save a head \
            on your own machine, so that you can later verify whether the logs were changed.

              esep journal heads --to head-2026-06-01.txt --data centre
            """)

    @Option(help: ArgumentHelp("Also write the newest head to this file.", valueName: "file")) var to: String?
    @Flag(help: "Replace the file of --to if it exists.") var replace = false
    @Option(help: "Maximum number of rows.") var limit = 24
    @OptionGroup package var target: NodeOptions

    package init() {}

    package func execute() async throws {
        let query = [("limit", String(limit))]
        let heads: [HeadAnswer] = try await connection.withClient { try await $0.list(.listHeads, query: query) }
        if let to {
            guard let newest = heads.first else {
                throw Failure("The centre has signed no head yet, so \(to) was not written.", remedy: Self.first)
            }
            try textToFile(newest.note, to, replaces: replace)
        }
        if json { return Console.say(.values(heads)) }
        guard !heads.isEmpty else { return Console.say("The centre has signed no head yet. \(Self.first)") }
        var table = Table(
            .text(LocalTime.at), .number("entries"), .text("countersigned by"), .text("refused by"), .text("tree"))
        for head in heads {
            table.add(
                LocalTime.text(head.at), String(head.size), Self.names(head, agree: true),
                Self.names(head, agree: false), head.tree)
        }
        Console.say(table.text + Cut.text(heads.count, limit))
    }

    private static let first = "It signs the first one within minutes, or for a proof: `esep journal proof --help`."

    private static func names(_ head: HeadAnswer, agree: Bool) -> String {
        head.witnesses.filter { $0.agrees == agree }.map(\.territory).joined(separator: " ")
    }
}
