package import ArgumentParser
import Client
import Contract
import Law
import Terminal

package struct DeskCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "desk",
        abstract: "Show proceedings, record their steps, write letters and release requested data.",
        discussion: """
            A proceeding is a workflow that a card opens, such as a request for statistics or an inspection order. \
            Officers decide it step by step. These commands work offline, except for steps and responses that belong \
            to the centre.
            """,
        subcommands: [
            DeskList.self, DeskShow.self, DeskTake.self, DeskLetter.self, DeskAnswer.self, DeskSearches.self,
            DeskApplicants.self,
        ])

    package init() {}
}

struct DeskList: Command {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List open proceedings, the most urgent first.",
        discussion: "esep desk list --late --data kz-75")

    @Option(help: "Only proceedings with this code, such as REQUEST, or `own` for all that your role decides.")
    var proceeding: String?
    @Flag(help: "Only overdue proceedings.") var late = false
    @Option(help: "Maximum number of rows.") var limit = Limits.listLines
    @OptionGroup var words: WordsOption
    @OptionGroup var connection: Connection
    @Flag(help: "Print one JSON object per proceeding.") var json = false

    func execute() async throws {
        var found: [ProceedingListAnswer.Line] = []
        var after: String?
        repeat {
            let query: [(String, String?)] = [
                ("proceeding", proceeding), ("late", late ? "true" : nil), ("after", after),
                ("limit", String(min(limit - found.count, Limits.listLinesMost))),
            ]
            let page: ProceedingListAnswer = try await connection.withClient {
                try await $0.ask(.listProceedings, query: query + words.query)
            }
            found += page.proceedings
            after = page.next
        } while after != nil && found.count < limit
        guard !json else {
            return Console.write(found.flatMap { $0.json.bytes() + [UInt8(ascii: "\n")] }, to: 1)
        }
        guard !found.isEmpty else {
            return Console.say(words.language.sentence(late ? "No proceeding is late." : "No open proceedings."))
        }
        var table = words.language.table(
            .text("until"), .text("term"), .text("number"), .text("proceeding"), .text("state"))
        for line in found {
            table.add(
                line.until ?? "–", words.language.word(line.isForked ? "forked" : line.term),
                line.number ?? line.provisional, line.name,
                "\(line.stateName) (\(line.state))")
        }
        Console.say(table.text)
    }
}

struct DeskSearches: Command {
    static let configuration = CommandConfiguration(
        commandName: "searches", abstract: "List open searches whose limitation has passed.",
        discussion: """
            A search stays open until an official ends it. To end one, register the listed end card with the \
            search's number in start_ref, the outcome LIMITATION, and its case number or person. An offline \
            territory lists its own cards.

              esep desk searches --data kz-75
            """)

    @Option(help: "Maximum number of rows.") var limit = Limits.listLines
    @Option(help: ArgumentHelp("Continue a list with the cursor printed below it.", valueName: "cursor"))
    var after: String?
    @OptionGroup var words: WordsOption
    @OptionGroup var connection: Connection
    @Flag(help: "Print one JSON object per search.") var json = false

    func execute() async throws {
        var list = LimitationListAnswer(searches: [], next: after, isLocal: false)
        repeat {
            let query = [
                ("after", list.next), ("limit", String(min(limit - list.searches.count, Limits.listLinesMost))),
            ]
            let page: LimitationListAnswer = try await connection.withClient {
                try await $0.ask(.listLimitations, query: query)
            }
            list = .init(
                searches: list.searches + page.searches, next: page.next, isLocal: list.isLocal || page.isLocal)
        } while list.next != nil && list.searches.count < limit
        if list.isLocal { Console.complain(LimitationWords.local[words.language]) }
        if json {
            for line in list.searches { Console.say(line.json) }
        } else {
            Console.say(Self.text(list.searches, try await Names(words, connection)))
        }
        if let next = list.next { PageOptions.sayIncomplete("--after \(next)", json: json) }
    }

    static func text(_ searches: [LimitationListAnswer.Line], _ names: Names) -> String {
        let language = names.language
        guard !searches.isEmpty else { return LimitationWords.none[language] }
        let lines = searches.flatMap { line in
            [
                "\(line.provisional) · \(names.kind(line.kind)) · \(LimitationWords.since[language]) \(line.since)",
                "    " + LimitationWords.term(of: line, names.catalogue, on: today, in: language),
                "    \(LimitationWords.end[language]): esep register --kind \(line.endKind) --file FILE · "
                    + "start_ref=\(line.provisional), outcome=LIMITATION",
            ]
        }
        return (lines + [LimitationWords.meaning[language]]).map { DisplayText.printable($0) }.joined(separator: "\n")
    }
}

struct DeskShow: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a proceeding's state, deadline, history, grounds for refusal and possible next steps.",
        discussion: "esep desk show KZ-75/2026/RQ-1/000007-P --data kz-75")

    @Argument(help: "A number of the opening card or of a step.") var number: String
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard
            let found: ProceedingAnswer = try await fetch(.showProceeding, of: ["number": number], query: words.query)
        else { return }
        Console.say(Self.text(found, words.language))
    }

    static func text(_ found: ProceedingAnswer, _ language: Language) -> String {
        let line = found.line
        var head = Table(.text(line.name), .text(line.number ?? line.provisional))
        head.add(language.word("state"), "\(line.stateName) (\(line.state))")
        if let until = line.until { head.add(language.word("until"), "\(until), \(language.word(line.term))") }
        for (label, day) in found.validityLines { head.add(label[language].lowercased(), day) }
        for card in found.requestedBy { head.add(ProceedingAnswer.requestedByLabel[language].lowercased(), card) }
        head.add(language.word("law"), found.law)
        var parts = [head.text]
        if !found.steps.isEmpty {
            var steps = language.table(.text("day"), .text("state"), .text("number"), .text("standing"))
            for step in found.steps { steps.add(step.day, step.stateName, step.number, language.word(step.standing)) }
            parts.append(steps.text)
        }
        if !found.grounds.isEmpty {
            parts.append(
                language.word("Reasons to refuse") + "\n"
                    + found.grounds.map { "  \($0.code)  \($0.name)" }.joined(separator: "\n"))
        }
        parts.append(found.next.isEmpty ? language.sentence("No step is possible now.") : next(found, language))
        return parts.joined(separator: "\n\n")
    }

    private static func next(_ found: ProceedingAnswer, _ language: Language) -> String {
        language.word("Possible steps") + "\n"
            + found.next.map { next in
                let field = next.field.map { "\($0)=\(next.state)" } ?? next.kind
                let place = next.place == "centre" ? language.word(", at the centre") : ""
                let second = next.needsSecondOfficer ? language.word(", with a second officer") : ""
                return "  \(field)  \(next.stateName) (\(next.roles.joined(separator: ", "))\(place)\(second))"
            }.joined(separator: "\n")
    }
}

struct DeskTake: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "take", abstract: "Record the next step of a proceeding.",
        discussion: """
            Give the fields of the step as arguments. `esep desk show` lists the possible steps. Separate several \
            codes with commas.

              esep desk take KZ-75/2026/RQ-1/000007-P outcome=REFUSED reasons=SR-06,SR-07 \\
                --data kz-75
            """)

    @Argument(help: "A number of the opening card or of a step.") var number: String
    @Argument(help: ArgumentHelp("Fields of the step.", valueName: "field=value")) var fields: [Change]
    @Option(help: "Card kind of the step, if the proceeding has several.") var kind: String?
    @Option(help: "Number of the last step that you saw. The command fails if a newer step exists.") var after: String?
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        // An edition that this program does not contain can describe the proceeding, so the node is asked.
        let kinds = Self.kinds(of: kind, try await EditionFolder.editions(connection))
        var values: [JSONValue.Member] = []
        for field in fields {
            let known = kinds.lazy.compactMap { $0.field(path: field.path) }.first
            let owner = kinds.first { $0.field(path: field.path) != nil }
            if known?.isSet == true, !field.text.hasPrefix("[") {
                values.append(
                    .init(field.path, .texts(field.text.split(separator: ",").map { Blanks.trimmed(String($0)) })))
            } else {
                values.append(.init(field.path, try FieldTyping.value(field.text, field.path, owner)))
            }
        }
        let request = StepRequest(fields: .object(values), kind: kind, after: after)
        guard
            let answer: AcknowledgementAnswer = try await fetch(
                .takeStep, of: ["number": number], request, query: words.query)
        else { return }
        Console.say(words.language.sentence("The step is registered as \(answer.number)."))
    }

    /// Returns the card kinds that the step can have.
    private static func kinds(of kind: String?, _ catalogue: Catalogue) -> [CardKind] {
        let codes = kind.map { [$0] } ?? catalogue.all(\.proceedings, by: \.code).flatMap(\.stepKinds)
        return codes.compactMap { code in catalogue.findLast { $0.kind(code) } }
    }
}

struct DeskLetter: Command {
    static let configuration = CommandConfiguration(
        commandName: "letter", abstract: "Write the letter about the last step. The letter is not stored.",
        discussion: "esep desk letter KZ-75/2026/RQ-1/000007-P --language kk --data kz-75")

    @Argument(help: "A number of the opening card or of a step.") var number: String
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var connection: Connection

    func execute() async throws {
        let letter: LetterAnswer = try await connection.withClient {
            try await $0.ask(.showLetter, of: ["number": number], query: words.query + basis.given)
        }
        Console.say(letter.text)
    }
}

struct DeskAnswer: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "answer", abstract: "Release statistics or personal data to the requester.",
        discussion: """
            The centre checks that the requester is entitled to the data, writes an audit entry, and only then \
            computes the response. The response is not stored. A refusal states its reason and is also audited.

              esep desk answer KZ-75/2026/RQ-1/000007-P --data kz-75
            """)

    @Argument(help: "A number of the opening card or of a step.") var number: String
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let given = Dictionary(basis.given.map { ($0.0, $0.1 ?? "") }) { first, _ in first }
        let request = ReleaseRequest(
            basis: given["basis"] ?? "", purpose: given["purpose"] ?? "", language: words.language.rawValue)
        guard let answer: ReleaseAnswer = try await fetch(.answerProceeding, of: ["number": number], request) else {
            return
        }
        Console.say(answer.text)
        Console.say(words.language.sentence("Log position \(answer.position)."))
    }
}
