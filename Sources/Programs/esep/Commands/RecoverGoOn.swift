import ArgumentParser
import Client
import ClientCommands
import Contract
import Terminal

struct RecoverGoOn: Command {
    static let configuration = CommandConfiguration(
        commandName: "go-on", abstract: "Stop waiting for territories to report their state after a recovery.",
        discussion: """
            A recovered centre serves users and person queries only after the first territory has reported, and \
            accepts no entries from bundles of a territory that has not reported. This command ends both waits. \
            Documents in such bundles get new confirmed numbers. If no territory has reported, user accounts are \
            disabled until `esep officer reset`, except those of the acting operators. The operation is audited.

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
