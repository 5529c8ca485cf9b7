import ArgumentParser
import Client
import ClientCommands
import Contract
import Terminal

struct NodeTrustClock: Command {
    static let configuration = CommandConfiguration(
        commandName: "trust-clock", abstract: "Confirm that this machine's clock is right.",
        discussion: """
            A node assigns no numbers and cannot be the leader if its clock is more than a day ahead of the centre's \
            clock. Without a connection, it assigns none if the clock is 400 days after its last entry. A wrong year \
            in a number, or a deadline that ends years too early, cannot be undone. First check the clock (date). Only \
            if it is right:

              esep node trust-clock --data /var/lib/esep/kz-75-1
            """)

    @OptionGroup var connection: Connection

    func execute() async throws {
        _ = try await connection.withClient { try await $0.bytes(.trustClock, body: Array("{}".utf8)) }
        Console.say("The node trusts its clock until the next start.")
    }
}
