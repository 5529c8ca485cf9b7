import ArgumentParser
import Bench
import ClientCommands
import Foundation
import Terminal

struct DemoCommand: Command {
    static let configuration = CommandConfiguration(
        commandName: "demo", abstract: "Start a temporary cluster with synthetic data and a web UI.",
        discussion: """
            Starts a centre of one voter and a node for each territory on 127.0.0.1, and loads two years of synthetic \
            cards. Then prints the address of the web UI, two accounts for each role, and commands to try. Allow a \
            minute and 3 GB of memory.

            Ctrl-C stops the nodes and removes all their data. Do not enter real data.

              esep demo
              esep demo --territories 3
            """)

    @Option(help: "Approximate number of cards in the country. Each territory gets its share. Default: 20000.")
    var cards: Int?
    @Option(help: "Start only this many territories, to save memory. Default: all.") var territories: Int?
    @Option(name: .customLong("in"), help: ArgumentHelp("Where to create the temporary folder.", valueName: "dir"))
    var parent: String?
    @Option(help: ArgumentHelp("Only print the current one-time code for a demo account's TOTP key.", valueName: "key"))
    var code: String?

    mutating func validate() throws {
        if let cards, !(1_000...1_000_000).contains(cards) { throw ValidationError("--cards is from 1000 to 1000000.") }
        guard code == nil || (cards == nil && territories == nil && parent == nil) else {
            throw ValidationError("--code starts no cluster. Give it without other options.")
        }
    }

    func execute() async throws {
        if let code {
            guard let digits = DemoAuthenticator.code(for: code) else {
                throw Failure(
                    "The value of --code is not a TOTP key.",
                    remedy: "Copy the 32 characters that the demo printed after the password.", exit: 64)
            }
            return Console.say(digits)
        }
        let demo = try Demo(
            cards: cards ?? 20_000, territories: territories, today: today,
            in: absolute(parent ?? FileManager.default.temporaryDirectory.path), house: Wiring.house)
        try await demo.run()
    }
}
