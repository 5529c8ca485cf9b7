import ArgumentParser
import Client
import Contract
import Terminal

struct ReportPlace: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "place", abstract: "Publish (file) a report for a finished period. Needs the centre.",
        discussion: """
            Computes the report and stores its results as official, under an official order. The command fails if \
            statistics break a rule of error severity, or if the node of a territory may still have documents of the \
            period to send, unless --note names that territory. A territory without a node or without submitted \
            statistics needs no note: the form lists it as missing. To file a report again with different results, \
            explain the revision in --note.

              esep report place 1-M --period 2026-2M --act 41 --basis "Order 25" \\
                --data centre
              esep report place 1-M --period 2026-2M --note "late cards" --act 52 \\
                --basis "Order 25" --data centre
              esep report place 1-M --period 2026-4M --note "without KZ-39" --act 53 \\
                --basis "Order 25" --data centre
            """)

    @Argument(help: "The form: 1-M.") var form: String
    @Option(help: "An official period, from January: 2026-01, 2026-2M, 2026-Q1, 2026-H1 or 2026.") var period: String
    @Option(
        help: """
            Why the statistics differ from those filed before, or which territories are missing. The note is public.
            """)
    var note = ""
    @OptionGroup var act: ActOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let request = ReportPlaceRequest(period: period, note: note, act: act.fields)
        guard let report: ReportRunAnswer = try await fetch(.placeReport, of: ["form": form], request) else { return }
        Console.say(ReportRun.table(report.withoutZerosOfMissingData, cuts: false))
    }
}
