import ArgumentParser
import Client
import Contract
import Foundation
import Law
import Pages
import Terminal

struct RecordPaperCommand: Command {
    static let configuration = CommandConfiguration(
        commandName: "paper", abstract: "Print a registered card or inspection document for signing.",
        discussion: "esep record paper KZ-75/2026/IN-1/000123-P --language kk --data kz-75")

    @Argument(help: "A provisional or confirmed number.") var number: String
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var connection: Connection

    func execute() async throws {
        let catalogue = try await EditionFolder.editions(connection)
        let now = UInt64(max(0, Date().timeIntervalSince1970 * 1_000))
        let reasons = basis.given.compactMap { name, reason in reason.map { (name, $0) } }
        let namesSenders = try connection.mayUse(.listSenders)
        let paper = try await connection.withClient { client in
            try await RecordPaper(
                of: number, query: Dictionary(uniqueKeysWithValues: reasons), namesSenders: namesSenders,
                in: words.language, node: AskingClient(client: client), catalogue: catalogue, now: now)
        }
        basis.warnIfMissing()
        Console.say(paper.text)
    }
}
