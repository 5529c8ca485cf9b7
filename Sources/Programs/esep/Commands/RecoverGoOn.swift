import ArgumentParser
import Client
import ClientCommands
import Contract
import Terminal

struct RecoverGoOn: Command {
    static let configuration = CommandConfiguration(
        commandName: "go-on", abstract: "Stop waiting for territories after a recovery, and assign new numbers.",
        discussion: """
            After a recovery that lost entries, the centre assigns no new numbers until every territory has reported \
            the numbers that it received for these entries, and has sent the entries again. If a territory is offline \
            for a long time, this command ends the wait. Its numbers may then be assigned to other records. When the \
            territory returns, its records get new numbers, and it receives a list of the changes. The act is \
            journaled.

              esep centre recover go-on --dry-run --data centre-3
            """)

    @OptionGroup var options: ChangeOptions

    func execute() async throws {
        let request = MemberChangeRequest(
            verb: .goOn, nodes: [], isDryRun: options.dryRun,
            force: options.forceUnsafe ?? "")
        let answer: MemberChangeAnswer = try await options.connection.withClient {
            try await $0.ask(.changeMembers, request)
        }
        if options.json { Console.say(answer.json) } else { Console.say(GroupText.recoveryText(answer)) }
    }
}
