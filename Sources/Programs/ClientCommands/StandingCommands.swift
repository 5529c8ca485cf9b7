import ArgumentParser
import Client
import Contract
import Law
import Terminal

struct AccountUndecided: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "undecided", abstract: "List the undecided entries for which a certificate waits. Audited.",
        discussion: "esep account undecided --basis \"order 12\" --purpose \"daily review\" --data centre")

    @Argument(help: "Only this entry with its last decision, such as 1/2026/00000123.") var entry: String?
    @OptionGroup var page: PageOptions
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let language = words.language
        try await page.print(.listStandings, query: [("entry", entry)] + basis.given, at: target) {
            (cases: [StandingCaseAnswer]) in
            guard !cases.isEmpty else { return language.sentence("No waiting certificate was found.") }
            return cases.map { $0.text(in: language) }.joined(separator: "\n\n")
        }
        basis.warnIfMissing()
    }
}

struct AccountDecide: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "decide", abstract: "Decide the standing of a conviction or a penalty. Audited.",
        discussion: """
            Only an undecided standing can be decided. The decision lapses when a card about the person arrives or \
            changes.

              esep account decide 1/2026/00000123 --ended 2026-03-03 \\
                --reason "fine paid" --basis "letter 75-12"
            """)

    @Argument(help: "The entry's number, such as 1/2026/00000123.") var entry: String
    @Option(help: "The first day on which the entry no longer counts.") var ended: String?
    @Option(help: "The sentence is served, and the entry counts through this day.") var until: String?
    @Flag(help: "The sentence is being served without custody, or the penalty is not yet executed.")
    var serving = false
    @Flag(help: "The sentence is being served in custody.") var inCustody = false
    @Flag(help: "An old case has led to no conviction, or the verdict has no offence of this register.")
    var noConviction = false
    @Flag(help: "Withdraw the decision in force.") var withdraw = false
    @Option(help: "The version that you checked, from `account undecided`.") var seen: String?
    @Option(help: "The facts that you have established.") var reason: String
    @Option(help: "The basis of the decision: a document or an official reply.") var basis: String
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    private var outcomes: [StandingOutcome] {
        let given: [(StandingOutcome, Bool)] = [
            (.ended, ended != nil), (.atLiberty, until != nil), (.serving, serving), (.inCustody, inCustody),
            (.noConviction, noConviction), (.withdrawn, withdraw),
        ]
        return given.filter(\.1).map(\.0)
    }

    func validate() throws {
        guard outcomes.count != 1 else { return }
        throw ValidationError("Give one of --ended, --until, --serving, --in-custody, --no-conviction and --withdraw.")
    }

    func execute() async throws {
        let request = StandingDecisionRequest(
            entry: entry, outcome: outcomes[0], day: ended ?? until, seen: seen, reason: reason, basis: basis)
        do {
            if let answer: StandingCaseAnswer = try await fetch(.decideStanding, request) {
                Console.say(answer.text(in: words.language))
            }
        } catch var problem as ProblemAnswer where problem.field == "outcome" {
            // The node lists the values of the API.
            let named = problem.remedy.text.split { !$0.isLetter && $0 != "_" }
            let options = named.compactMap { StandingOutcome(rawValue: String($0))?.option }
            if !options.isEmpty { problem.remedy = "Choose one of these: \(options.joined(separator: ", "))." }
            throw problem
        }
    }
}

extension StandingOutcome {
    fileprivate var option: String {
        switch self {
        case .inCustody: "--in-custody"
        case .serving: "--serving"
        case .atLiberty: "--until"
        case .ended: "--ended"
        case .noConviction: "--no-conviction"
        case .withdrawn: "--withdraw"
        }
    }
}

extension StandingCaseAnswer {
    /// Returns the standing, the missing facts and the last decision.
    fileprivate func text(in language: Language) -> String {
        var lines = [subject] + standing.missing.map { $0.words(in: language) }
        if let decision {
            let outcome = labels(of: decision.outcome)[language] + (decision.day.map { ": " + $0 } ?? "")
            lines.append("\(decision.decided) \(decision.officer): \(outcome) (\(decision.basis); \(decision.reason))")
            if let lapse = decision.lapse {
                lines.append(([lapse.labels[language]] + decision.changedCards).joined(separator: " "))
            }
        }
        if let note = termNote(in: language) { lines.append(note) }
        if !outcomes.isEmpty { lines.append("--seen \(seen)") }
        let head = "\(entry): \(standing.words(in: language))"
        return ([head] + lines.map { "  " + DisplayText.printable($0) }).joined(separator: "\n")
    }
}
