import ArgumentParser
import Client
import Contract
import Law
import Terminal

struct DeskApplicants: Command {
    static let configuration = CommandConfiguration(
        commandName: "applicants", abstract: "List wanted persons who have asked for a certificate.",
        discussion: """
            The list has the requests of the last 30 days whose search is still open, the latest first. A territory \
            sees those about its own notices.

              esep desk applicants --data kz-75
            """)

    @Option(help: "Maximum number of rows.") var limit = Limits.listLines
    @Option(help: ArgumentHelp("Continue a list with the cursor printed below it.", valueName: "cursor"))
    var after: String?
    @OptionGroup var words: WordsOption
    @OptionGroup var connection: Connection
    @Flag(help: "Print one JSON object per request.") var json = false

    func execute() async throws {
        let query = [("after", after), ("limit", String(min(limit, Limits.listLinesMost)))]
        let list: ApplicantListAnswer = try await connection.withClient {
            try await $0.ask(.listApplicants, query: query)
        }
        if json {
            for line in list.applicants { Console.say(line.json) }
        } else {
            Console.say(Self.text(list.applicants, try await Names(words, connection)))
        }
        if let next = list.next { PageOptions.sayIncomplete("--after \(next)", json: json) }
    }

    static func text(_ applicants: [ApplicantListAnswer.Line], _ names: Names) -> String {
        let language = names.language
        guard !applicants.isEmpty else { return ApplicantWords.none[language] }
        let lines = applicants.map { line in
            [
                LocalTime.text(line.at), "\(ApplicantWords.search[language]) \(line.search)", line.match[language],
                line.place(names.catalogue, on: today, in: language),
            ].joined(separator: " · ")
        }
        return (lines + [ApplicantWords.meaning[language]]).map { DisplayText.printable($0) }.joined(separator: "\n")
    }
}
