import ArgumentParser
import Client
import Contract
import Terminal

struct RecordJoin: Command {
    static let configuration = CommandConfiguration(
        commandName: "join",
        abstract: "Join two records with the same sender and document id. Needs the centre; audited, cannot be undone.",
        discussion: """
            Two offices can register cards with the same sender and document id, and different content. The centre \
            keeps them as two records, and both offices get the finding D008. If both cards describe the same event, \
            join them: both numbers then lead to one record, and both offices see it. Two cards of one territory \
            cannot be joined: cancel one, and correct the other.

              esep finding list --code D008 --data centre
              esep record join 2026/00000123 2026/00000456 \\
                --basis "letter 75-12/2026" --data centre
            """)

    @Argument(help: "The confirmed number of the first record.") var number: String
    @Argument(help: "The confirmed number of the second record.") var other: String
    @Option(help: "The basis of the decision: a document or an official reply.") var basis: String
    @OptionGroup var connection: Connection

    func execute() async throws {
        let request = RecordJoinRequest(number: number, other: other, basis: basis)
        let _: DecisionAnswer = try await connection.withClient { try await $0.ask(.joinRecords, request) }
        Console.say(Self.done)
    }

    static let done = "The two are one record now. Both numbers lead to it."
}
