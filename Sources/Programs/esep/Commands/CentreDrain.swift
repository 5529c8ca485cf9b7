import ArgumentParser
import Client
import ClientCommands
import Contract
import Terminal

struct CentreDrain: Command {
    static let configuration = CommandConfiguration(
        commandName: "drain", abstract: "Bring all members to the same log position before an upgrade. Audited.",
        discussion: """
            The leader stops proposing entries: territories keep their cards, and audited requests, such as person \
            queries and sign-ins, are refused. The command returns when all connected members have applied the last \
            entry. Then stop the followers, and the leader last. No connected member needs a snapshot after the upgrade.

            The drain ends by itself two minutes after the command, or when the leader changes. Repeating the command \
            is harmless, and restarts the two minutes. --data can name any centre node.

              esep centre drain --data centre-1
            """)

    @Option(help: "Keep trying for this long while members catch up: 90s, 10m.") var wait = Span(seconds: 120)
    @OptionGroup var connection: Connection
    @Flag(help: "Show the order in which to stop the members, without draining.") var dryRun = false
    @Flag(help: "Print JSON.") var json = false

    func execute() async throws {
        let answer = try await connection.withClient { try await drain($0) }
        if json { Console.say(answer.json) } else { Console.say(GroupText.text(answer)) }
    }

    /// Repeats the request, because the leader waits only for some seconds in each.
    private func drain(_ client: Client) async throws -> DrainAnswer {
        let begun = ContinuousClock.now
        while true {
            do {
                return try await client.ask(.drainCentre, DrainRequest(isDryRun: dryRun))
            } catch let problem as ProblemAnswer where problem.code == "timed-out" {
                guard ContinuousClock.now - begun < .seconds(wait.seconds) else { throw problem }
                Console.complain("waiting: \(problem.detail)")
            }
        }
    }
}
