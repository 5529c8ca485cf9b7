import ArgumentParser
import Client
import Contract
import Terminal

struct PersonalExpired: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "expired",
        abstract: "List records whose retention period has expired. Shows no personal data. Audited.",
        discussion: """
            Retention periods are defined in storage_terms.json of the edition in force. Without this file, nothing \
            expires. `esep personal destroy --expired` destroys the data of the records that are ready.
            """)

    @Option(help: "Maximum number of rows.") var limit = Limits.listLines
    @Option(help: "The cursor printed at the end of the previous page.") var after: String?
    @OptionGroup var basis: BasisOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard
            let answer: PersonalExpiredAnswer = try await fetch(
                .listExpired, query: [("limit", String(limit)), ("after", after)] + basis.given)
        else { return }
        Console.say(ExpiredText.text(answer))
        basis.warnIfMissing()
    }
}

enum ExpiredText {
    static let noTerms = "No storage term is in force, so nothing expires."

    static func text(_ answer: PersonalExpiredAnswer) -> String {
        guard answer.terms > 0 else { return noTerms }
        let more = answer.next.map { "\nThe list goes on: --after \($0)" } ?? ""
        guard !answer.records.isEmpty else { return "No record here has expired." + more }
        var table = Table(.text("record"), .text("kind"), .text("kept until"), .text("data"))
        for record in answer.records { table.add(record.number, record.kind, record.expired, state(of: record)) }
        return table.text + more
    }

    private static func state(of record: PersonalExpiredAnswer.Record) -> String {
        let matter = record.matter.map { " by restriction case \($0)" } ?? ""
        return switch record.state {
        case PersonalExpiredAnswer.Record.ready:
            record.together.isEmpty
                ? "can be destroyed" : "can be destroyed with \(record.together.joined(separator: " "))"
        case "claim": "stay: the claim \(record.other ?? "") about them is open"
        case "search": "stay: a search that can be for one of the persons is open"
        case "case": "stay: \(record.other ?? "another record") of the same case must stay"
        case "large-case": "stay: the case has too many records for one act"
        default: "stay: \(record.state)\(matter)"
        }
    }
}

extension ExpiredBatch {
    /// Reads the list of expired records until the batch is full.
    static func read(_ act: ActOptions, _ connection: Connection) async throws -> ExpiredBatch {
        let basis = act.basis
        return try await connection.withClient { client in
            var batch = ExpiredBatch()
            var after: String?
            repeat {
                let page: PersonalExpiredAnswer = try await client.ask(
                    .listExpired,
                    query: [
                        ("limit", String(Limits.expiredRecords)), ("after", after), ("basis", basis),
                        ("purpose", "destroy expired data"),
                    ])
                batch.add(page.records)
                after = page.next
            } while after != nil && !batch.isFull
            return batch
        }
    }
}
