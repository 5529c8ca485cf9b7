import ArgumentParser
import Client
import ClientCommands
import Contract
import Terminal

struct CentreCommands: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "centre",
        abstract: "Change the centre's Raft membership, drain it, and recover from a lost quorum.",
        subcommands: [MemberCommands.self, CentreDrain.self, RecoverCommands.self])
}

struct MemberCommands: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "member",
        abstract: "List and change the members of the centre's Raft group, and transfer leadership.",
        discussion: """
            To extend a centre from one node to three in one change:
              token=$(esep cluster token --role centre --data centre-1)
              esep node join --token "$token" --name centre-2 --listen 10.0.0.2:7510 \\
                --data centre-2
              esep node start --data centre-2 &
              … the same for centre-3 …
              esep centre member promote centre-2 centre-3 --data centre-1
            Give nodes by name or number. --data can name any centre node: the request goes to the leader.
            """,
        subcommands: [
            MemberList.self, MemberAdd.self, MemberPromote.self, MemberDemote.self, MemberRemove.self,
            MemberReplace.self, MemberTransfer.self, MemberRekey.self,
        ])
}

struct MemberList: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the members with role, state and position in the log.",
        discussion: "With --json, the list always includes removed members.")

    @Flag(help: "Also show removed members, whose numbers are never used again.") var all = false
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard let known: [GroupMemberAnswer] = try await fetchAll(.listMembers) else { return }
        Console.say(GroupText.table(all ? known : known.filter { $0.role != "removed" }))
    }
}

/// Options shared by the commands that change the centre's group.
struct ChangeOptions: ParsableArguments {
    @OptionGroup var connection: Connection
    @Flag(help: "Show the result without changing anything.") var dryRun = false
    @Option(
        help: ArgumentHelp(
            "Force a change that may cost the quorum: type \"\(MemberChangeRequest.sentence)\".",
            valueName: "sentence"))
    var forceUnsafe: String?
    @Flag(help: "Print JSON.") var json = false

    /// - Parameter wait: time within which new voters must catch up; nil for a change without new voters.
    func change(_ verb: MemberChangeRequest.Verb, _ nodes: [String], wait: Span? = nil) async throws {
        let request = MemberChangeRequest(
            verb: verb, nodes: nodes, isDryRun: dryRun, force: forceUnsafe ?? "")
        let answer: MemberChangeAnswer = try await connection.withClient { client in
            guard let wait else { return try await client.ask(.changeMembers, request) }
            return try await CaughtUpChange(client: client, request: request, limit: wait).answer()
        }
        if json { Console.say(answer.json) } else { Console.say(GroupText.text(answer)) }
    }
}

/// Option of the commands that create voters.
struct CatchUpOptions: ParsableArguments {
    @Option(help: "Maximum time to wait until the new voters have caught up: 30s, 10m, 1h.")
    var wait = Span(seconds: 600)
}

struct MemberAdd: Command {
    static let configuration = CommandConfiguration(
        commandName: "add", abstract: "Add joined nodes as learners: they receive the log, but have no vote.")
    @Argument(help: "Names or numbers.") var nodes: [String]
    @OptionGroup var options: ChangeOptions
    func execute() async throws { try await options.change(.add, nodes) }
}

struct MemberPromote: Command {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Make joined nodes or learners voters in one change. Waits until they have caught up.")
    @Argument(help: "Names or numbers.") var nodes: [String]
    @OptionGroup var catchUp: CatchUpOptions
    @OptionGroup var options: ChangeOptions
    func execute() async throws { try await options.change(.promote, nodes, wait: catchUp.wait) }
}

struct MemberDemote: Command {
    static let configuration = CommandConfiguration(
        commandName: "demote", abstract: "Demote voters to learners.")
    @Argument(help: "Names or numbers.") var nodes: [String]
    @OptionGroup var options: ChangeOptions
    func execute() async throws { try await options.change(.demote, nodes) }
}

struct MemberRemove: Command {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove members or joined nodes permanently. Their numbers are never used again.")
    @Argument(help: "Names or numbers.") var nodes: [String]
    @OptionGroup var options: ChangeOptions
    func execute() async throws { try await options.change(.remove, nodes) }
}

struct MemberReplace: Command {
    static let configuration = CommandConfiguration(
        commandName: "replace",
        abstract: "Replace a voter with a joined node or a learner in one change. Waits until it has caught up.")
    @Argument(help: "The voter that leaves.") var old: String
    @Argument(help: "The joined node or learner that replaces it.") var new: String
    @OptionGroup var catchUp: CatchUpOptions
    @OptionGroup var options: ChangeOptions
    func execute() async throws { try await options.change(.replace, [old, new], wait: catchUp.wait) }
}

struct MemberRekey: Command {
    static let configuration = CommandConfiguration(
        commandName: "rekey",
        abstract:
            "Rotate the cluster's certificate authority (CA), after the theft of a node or before the CA expires.",
        discussion: """
            All nodes get certificates from the new CA automatically. Offline nodes get theirs at their next \
            connection, even after months. Name the stolen node: it gets none, and a centre node is removed from the \
            group. If other nodes cannot get a certificate, the command lists them and changes nothing. The centre \
            nodes restart.

              esep centre member rekey --dry-run --data centre-1
              esep centre member rekey centre-2 --data centre-1
            """)
    @Argument(help: "Names of nodes that get no new certificate.") var nodes: [String] = []
    @OptionGroup var options: ChangeOptions
    func execute() async throws { try await options.change(.rekey, nodes) }
}

struct MemberTransfer: Command {
    static let configuration = CommandConfiguration(
        commandName: "transfer",
        abstract: "Transfer leadership to another voter. Default: the one with the most entries.")
    @Argument(help: "Name or number.") var node: String?
    @OptionGroup var connection: Connection
    @Flag(help: "Show the new leader without changing anything.") var dryRun = false
    @Flag(help: "Print JSON.") var json = false

    func execute() async throws {
        let request = TransferRequest(node: node, isDryRun: dryRun)
        let answer: TransferAnswer = try await connection.withClient {
            try await $0.ask(.transferLead, request)
        }
        if json { return Console.say(answer.json) }
        if answer.isChanged {
            Console.say("\(answer.leader) leads, after \(answer.milliseconds) ms")
        } else if answer.leader == answer.before {
            Console.say("\(answer.leader) leads already; nothing was changed")
        } else {
            Console.say("\(answer.leader) would lead in place of \(answer.before); nothing was changed")
        }
        Console.say("quorum \(answer.quorum), failures tolerated \(answer.tolerated), before and after")
    }
}
