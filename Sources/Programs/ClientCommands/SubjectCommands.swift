import ArgumentParser
import Client
import Contract
import Law
import Pages
import Terminal

struct PersonConflicts: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "conflicts",
        abstract: "List possible duplicate persons that need a decision. Needs the centre.",
        discussion: """
            A subject is the set of cards that state the same identity. Each pair of subjects is listed with a code. \
            V109: same IIN or BIN, but different names and birth dates. V110: same name and birth date, or same \
            identity document, but different numbers. R322: a decision in a case could refer to either person. R323: a \
            possible match for a wanted person. Pairs with a wanted person come first. Esep never links these pairs \
            automatically. Decide with `esep person link` or `esep person unlink`. The query is audited.

            --divided lists persons who were treated as one until an upgrade divided them. One of them may have \
            received the other's data. A decision removes the pair from the list.
            """)

    @Flag(help: "Only persons who were treated as one until an upgrade divided them.") var divided = false
    @OptionGroup var paging: PageOptions
    @OptionGroup var basis: BasisOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let query = [("divided", divided ? "true" : nil)] + basis.given
        try await paging.print(.listConflicts, query: query, at: target, text: Self.text)
        basis.warnIfMissing()
    }

    private static func text(_ conflicts: [ConflictAnswer]) -> String {
        guard !conflicts.isEmpty else { return "No subjects need a decision." }
        var table = Table(
            .text("since"), .text("rule"), .number("subject"), .text("name"), .number("subject"), .text("name"),
            .text("record"), .text("compared"))
        for one in conflicts {
            let (first, second) = (one.sides[0], one.sides[1])
            table.add(
                one.day, one.code, first.subject, first.name, second.subject, second.name, one.record,
                one.facts.map { FactWords.comparison($0, in: .en) } ?? "")
        }
        return table.text
    }
}

struct PersonLink: Command {
    static let configuration = CommandConfiguration(
        commandName: "link",
        abstract: "Decide that two subjects are one person. Needs the centre; audited, can be undone.",
        discussion: """
            Their register entries are then shown together, and a document that closes an entry of one subject also \
            closes entries of the other. `esep person find` and `esep person conflicts` show the numbers of subjects.

              esep person link 17 204 --basis "answer of the civil registry 75-12/2026" \\
                --data centre
            """)

    @Argument(help: "The number of the first subject.") var first: UInt64
    @Argument(help: "The number of the second subject.") var second: UInt64
    @Option(help: "The basis of the decision: a document or an official reply.") var basis: String
    @OptionGroup var connection: Connection

    func execute() async throws {
        let answer = try await decide("link", first, second, basis, connection)
        Console.say(PersonDecisionText.text(answer, "link", first, second))
    }
}

struct PersonUnlink: Command {
    static let configuration = CommandConfiguration(
        commandName: "unlink",
        abstract: "Decide that two subjects are different persons. Undoes a link or resolves a conflict.",
        discussion: "esep person unlink 17 204 --basis \"court act 12/2026\" --data centre")

    @Argument(help: "The number of the first subject.") var first: UInt64
    @Argument(help: "The number of the second subject.") var second: UInt64
    @Option(help: "The basis of the decision: a document or an official reply.") var basis: String
    @OptionGroup var connection: Connection

    func execute() async throws {
        let answer = try await decide("unlink", first, second, basis, connection)
        Console.say(PersonDecisionText.text(answer, "unlink", first, second))
    }
}

struct PersonPart: Command {
    static let configuration = CommandConfiguration(
        commandName: "part",
        abstract: "Reassign cards that name the wrong person. Needs the centre; audited, can be undone.",
        discussion: """
            If an offender used another person's identity documents, the cards name the owner of those documents. This \
            command detaches the cards from the owner (--of) and assigns them to the actual person (--to), or to an \
            unknown person. Later cards with the same details are still assigned to the owner.

              esep person part 2026/00000123 --of 12 --to 18 --basis "expert 75-3/2026" \\
                --data centre
              esep person part 2026/00000123 --undo --basis "letter 12" --data centre
            """)

    @Argument(help: "The confirmed numbers of the cards.") var records: [String]
    @Option(name: .customLong("of"), help: "The number of the subject whom the cards name.") var subject: UInt64?
    @Option(name: .customLong("to"), help: "The number of the subject whom they are about, if it is known.")
    var about: UInt64?
    @Flag(help: "Undo the decision: the cards are about the person whom they name.") var undo = false
    @Option(help: "The basis of the decision: a document or an official reply.") var basis: String
    @OptionGroup var connection: Connection

    mutating func validate() throws {
        if undo == (subject != nil) { throw ValidationError("Give either --of or --undo.") }
        if undo, about != nil { throw ValidationError("--to needs --of.") }
    }

    func execute() async throws {
        let request = CardPartRequest(records: records, subject: subject, about: about, basis: basis)
        let _: DecisionAnswer = try await connection.withClient { try await $0.ask(.partCards, request) }
        Console.say(PersonDecisionText.parted(isUndone: undo))
    }
}

enum PersonDecisionText {
    static let sorted = "It is decided who is one person. To undo a part of this: `esep person link` or `unlink`."

    static func parted(isUndone: Bool) -> String {
        isUndone
            ? "The cards are about the person whom they name."
            : """
            The cards are no longer about the person whom they name. To undo this: `esep person part --undo`.
            They still state the person's data. Correct them with `esep record correct --erase-old`.
            """
    }

    static func text(_ answer: DecisionAnswer, _ decision: String, _ first: UInt64, _ second: UInt64) -> String {
        guard answer.joinedBy.isEmpty else {
            let pairs = answer.joinedBy.map { "\($0.first)-\($0.second)" }.joined(separator: ", ")
            return "The link between \(first) and \(second) is undone, but other links still join them: \(pairs)."
        }
        return decision == "link"
            ? "\(first) and \(second) are one person now. To undo this: `esep person unlink`."
            : "\(first) and \(second) are different persons now."
    }
}

private func decide(
    _ decision: String, _ first: UInt64, _ second: UInt64, _ basis: String, _ connection: Connection
) async throws -> DecisionAnswer {
    let request = PersonDecisionRequest(first: first, second: second, decision: decision, basis: basis)
    return try await connection.withClient { try await $0.ask(.decidePersons, request) }
}

struct PersonCandidates: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "candidates",
        abstract: "List possible matches among missing, unidentified and unnamed persons. Needs the centre.",
        discussion: """
            Each new card is compared with the open cards of the other kinds by sex, age, height, date, place and \
            distinguishing marks. The most similar pairs come first. Esep never links them automatically. Mark a pair \
            as checked with `esep person review`.

              esep person candidates 2026/00000123 --data centre
            """)

    @Argument(help: "A record's confirmed number. Default: show all pairs.") var number: String?
    @OptionGroup var paging: PageOptions
    @OptionGroup var basis: BasisOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        try await paging.print(.listCandidates, query: [("number", number)] + basis.given, at: target, text: Self.text)
    }

    private static func text(_ pairs: [CandidateAnswer]) -> String {
        guard !pairs.isEmpty else { return "No similar records." }
        var table = Table(
            .number("likeness"), .text("record"), .text("kind"), .text("record"), .text("kind"), .text("since"),
            .text("looked at"))
        for pair in pairs {
            let (first, second) = (pair.sides[0], pair.sides[1])
            table.add(
                "\(pair.likeness) %", first.number, first.kind, second.number, second.kind, pair.day,
                pair.isReviewed ? "yes" : "no")
        }
        return table.text
    }
}

struct PersonReview: Command {
    static let configuration = CommandConfiguration(
        commandName: "review",
        abstract: "Mark a pair of similar records as checked or rejected. Needs the centre; audited.",
        discussion:
            """
            esep person review 2026/00000123 2026/00000456 --rejected \\
              --basis "expert 75-3/2026" --data centre
            """)

    @Argument(help: "The confirmed number of the first record.") var first: String
    @Argument(help: "The confirmed number of the second record.") var second: String
    @Flag(help: "The records describe different persons. Removes the pair from the list.") var rejected = false
    @Option(help: "The basis of the decision: a document or an official reply.") var basis: String
    @OptionGroup var connection: Connection

    func execute() async throws {
        let request = CandidateReviewRequest(
            first: first, second: second, verdict: rejected ? "rejected" : "reviewed", basis: basis)
        let _: DecisionAnswer = try await connection.withClient { try await $0.ask(.reviewCandidate, request) }
        Console.say(rejected ? "The pair is rejected." : "The pair is marked as checked.")
    }
}
