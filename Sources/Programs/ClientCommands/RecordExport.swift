import ArgumentParser
import Client
import Contract
import Foundation
import Terminal

struct RecordExport: Command {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Export all records with names, numbers and history, as lines of JSON. Centre only; audited.",
        discussion: """
            Run this command on the machine of a centre node, with --data DIR. \
            The first run asks a second supervisor for approval. \
            Repeat the command after the approval, and after any interruption: it continues the file.

              esep record export --out all.ndjson --basis "Order 25" \\
                --purpose archive --data centre

            The export serves other systems; to move Esep, restore a backup. Read the "card" of a line together with \
            its "caveats". Restricted and destroyed values are omitted, but "wanted" always identifies an open wanted \
            notice. The last line has control totals. The output is not encrypted.

            While values are restricted, the export is refused with exit status 2, unless you give \
            --without-restricted. The status is also 2 if records are unreadable, or if documents arrived meanwhile.
            """)

    @Option(help: ArgumentHelp("The file to write or to continue. Default: stdout.", valueName: "file"))
    var out: String?
    @Option(help: ArgumentHelp("Continue an export on stdout after this checkpoint.", valueName: "cursor"))
    var after: String?
    @Option(help: "The legal basis of the export, for the audit log.") var basis: String
    @Option(help: "The purpose of the export, for the audit log.") var purpose: String
    @Flag(help: "Accept that restricted values are omitted.") var withoutRestricted = false
    @Flag(help: "Refuse to omit restricted values. This is the default.") var complete = false
    /// Hidden, because the export is served only on the socket, and the help must not offer `--address`.
    @OptionGroup(visibility: .hidden) var connection: Connection

    static let approved = "The export is approved. The supervisor who requested it can now repeat `esep record export`."

    func validate() throws {
        guard out == nil || after == nil else { throw ValidationError("Give --out or --after, not both.") }
    }

    private var acceptsRestricted: Bool { withoutRestricted && !complete }

    func execute() async throws {
        let file = try out.map(ExportFile.init)
        var cursor = file?.cursor ?? after
        var totals = ExportTotals()
        var lastProgress = ContinuousClock.now
        do {
            try await connection.withClient { client in
                repeat {
                    let page = try await self.page(after: cursor, client)
                    if let file { try file.append(page) } else { try Self.print(page) }
                    for record in page.restricted {
                        let cases = record.cases.map { String($0) }.joined(separator: ", ")
                        Console.complain(
                            "record \(record.number) lacks its restricted values: restriction case \(cases)")
                    }
                    (cursor, totals) = (page.next, page.totals)
                    if lastProgress.duration(to: .now) >= .seconds(10) {
                        Console.complain("\(totals.records) records exported so far")
                        lastProgress = .now
                    }
                } while cursor != nil
            }
        } catch {
            let next = file == nil ? "give the last stored checkpoint in --after" : "repeat the command"
            if cursor != nil { Console.complain("the export is unfinished: \(next) to continue it") }
            file?.deleteIfUnused()
            guard let problem = error as? ProblemAnswer, problem.field == "complete" else { throw error }
            let result = cursor == nil ? " Nothing was written." : ""
            throw Failure(problem.detail.text + result, remedy: problem.remedy.text, exit: 2)
        }
        try Self.report(totals)
        // An earlier run with --without-restricted can have written the first pages.
        guard acceptsRestricted || totals.blocked == 0 else {
            throw Failure(
                "The export is written, but lacks values of restricted records: \(totals.blocked).",
                remedy: "Decide the cases that their lines name in restriction_cases, and export to a new file. "
                    + "Or accept the loss with --without-restricted.",
                exit: 2)
        }
    }

    private func page(after cursor: String?, _ client: Client) async throws -> ExportPage {
        let query: [(String, String?)] = [
            ("after", cursor), ("limit", "1000"), ("basis", basis), ("purpose", purpose),
            ("complete", acceptsRestricted ? nil : "true"),
        ]
        do {
            return try await client.ask(.exportRecords, query: query)
        } catch let problem as ProblemAnswer where problem.field == "approval" {
            let _: DecisionAnswer = try await client.ask(.requestExport, ExportRequest(basis: basis, purpose: purpose))
            throw problem
        }
    }

    private static func print(_ page: ExportPage) throws {
        Console.write(Array(page.lines.utf8) + page.checkpoint, to: STDOUT_FILENO)
        guard Console.hasReader else { throw Console.outputFailure ?? Failure("The reader has closed the output.") }
    }

    static func report(_ totals: ExportTotals) throws(Failure) {
        Console.complain(
            """
            exported records: \(totals.records) (cancelled: \(totals.cancelled), with conflicts: \(totals.conflicts), \
            without restricted values: \(totals.blocked), without destroyed values: \(totals.destroyed)); decisions \
            about persons: \(totals.decisions) (withheld: \(totals.withheldDecisions)); filed reports: \(totals.reports)
            """)
        guard totals.unreadable == 0 else {
            throw Failure(
                "The export is written, but lacks values of unreadable records: \(totals.unreadable).",
                remedy: "Run `esep cluster check`, follow its advice, and export to a new file.", exit: 2)
        }
        guard totals.arrivedMeanwhile == 0 else {
            throw Failure(
                "The export is written, but can lack documents that arrived meanwhile: \(totals.arrivedMeanwhile).",
                remedy: "For a final export, stop all intake, and export to a new file.", exit: 2)
        }
    }
}
