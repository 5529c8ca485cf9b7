import ArgumentParser
import ClientCommands
import Contract
import Foundation
import Node
import NodeBase
import Replication
import Terminal

struct RecoverCommands: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover", abstract: "Recover a centre that lost its quorum, from one remaining node.",
        discussion: """
            Use this only if so many voters are permanently lost that the others have no quorum. If enough voters can \
            still be started, start them instead: then nothing is lost. The commands contact the last known voters and \
            refuse to proceed if a quorum is running. Otherwise stop all remaining centre nodes, and:

              1. On each machine: esep centre recover plan --data DIR --json > NAME.json. Bring the files together.
              2. esep centre recover plan --data DIR --summary NAME.json … shows which node has the most entries, what
                 would be lost, and what territories send again. Territories may run; add their directories or
                 summaries, too.
              3. On the machine of the node with the most entries: esep centre recover apply with the same arguments
                 copies the files that will change, and prints a sentence. Run the command that it prints.
              4. esep centre recover verify, then esep node start.
              5. Territories send lost entries again, and these get their old numbers back. New numbers begin after a
                 gap. esep cluster status names the territories that have not reported. esep centre recover go-on ends
                 the wait for them.
              6. Other nodes join again with a token, in empty directories. The centre refuses their old numbers.
            """,
        subcommands: [RecoverPlanCommand.self, RecoverApply.self, RecoverVerify.self, RecoverGoOn.self])
}

struct RecoverOptions: ParsableArguments {
    @Option(help: ArgumentHelp("A node's directory on this machine. Can be repeated.", valueName: "dir"))
    var data: [String] = []
    @Option(
        help: ArgumentHelp(
            "Output of plan --json on another machine. Can be repeated.", valueName: "file"))
    var summary: [String] = []
    @Option(help: "Continue from this node (name or number), even if another has more entries.") var node: String?
    @Option(help: ArgumentHelp("The operator's secret, if its file has moved.", valueName: "file"))
    var secretFile: String?
    @Flag(help: "Show all rows of long lists.") var all = false
    @Flag(help: "Print JSON, which --summary reads on another machine.") var json = false

    func recovery() throws -> RecoveryOptions {
        RecoveryOptions(
            directories: data.map(absolute), summaries: try summary.flatMap(read), going: node,
            secretFile: secretFile.map(absolute), isWhole: all)
    }

    private func read(_ path: String) throws -> [StoppedNodeSummary] {
        do {
            return try JSONDecoder().decode(RecoveryAnswer.self, from: Data(contentsOf: URL(fileURLWithPath: path)))
                .remains
        } catch {
            throw Failure(
                "\(path) cannot be read as a summary: \(error).",
                remedy: "Give the whole output of `esep centre recover plan --json`.")
        }
    }

    /// Number of lines shown without `--all`.
    static let linesShown = 20

    func shown<Element>(_ lines: [Element]) -> ArraySlice<Element> {
        lines.prefix(all ? lines.count : Self.linesShown)
    }

    func rest(_ count: Int) {
        if !all, count > Self.linesShown { Console.say("… and \(count - Self.linesShown) more: --all shows them") }
    }
}

struct RecoverPlanCommand: Command {
    static let configuration = CommandConfiguration(
        commandName: "plan", abstract: "Show which node to continue from, and what would be lost. Changes nothing.",
        discussion: """
              esep centre recover plan --data /var/lib/esep/centre-3 \\
                --summary centre-2.json --summary kz-75-1.json
            """)

    @OptionGroup var options: RecoverOptions

    func execute() async throws {
        Secrecy.begin()
        let answer = try await Wiring.house.planRecovery(try options.recovery())
        guard !options.json else {
            let encoder = JSONEncoder()
            encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
            return Console.write([UInt8](try encoder.encode(answer)) + [UInt8(ascii: "\n")], to: STDOUT_FILENO)
        }
        let plan = try answer.requiredPlan()
        sayNodes(plan)
        sayLost(plan)
        sayAgain(plan)
        for warning in plan.warnings { Console.say("note: \(warning)") }
        if plan.quorum.stands {
            Console.say(
                "\(plan.quorum.here) of \(plan.quorum.voters.count) voters are available, and a quorum needs "
                    + "\(plan.quorum.needed). Start them. There is nothing to recover.")
        } else {
            Console.say(
                "The centre will continue from \(plan.chosen.name) under a new number. "
                    + "Next, on its machine: esep centre recover apply with the same arguments.")
        }
    }

    private func sayNodes(_ plan: RecoveryPlan) {
        var nodes = Table(
            .text("node"), .number("number"), .number("last entry"), .number("of term"), .number("applied"), .text(""))
        for (place, node) in plan.nodes.enumerated() {
            nodes.add(
                node.name, "\(node.number)", DisplayText.grouped(node.last), "\(node.lastTerm)",
                DisplayText.grouped(node.applied), place == 0 ? "continues" : "")
        }
        Console.say(nodes.text)
        var logs = Table(.text("log of"), .text("node"), .number("here"), .number("most elsewhere"))
        for frontier in plan.chosen.frontiers {
            let elsewhere = plan.nodes.dropFirst().compactMap { node in
                node.frontiers.first { $0.author == frontier.author }?.last
            }.max()
            logs.add(
                frontier.place, frontier.name, DisplayText.grouped(frontier.last),
                elsewhere.map(DisplayText.grouped) ?? "")
        }
        Console.say(logs.text)
    }

    private func sayLost(_ plan: RecoveryPlan) {
        guard !plan.lost.isEmpty else {
            return Console.say(
                plan.nodes.count > 1
                    ? "\(plan.chosen.name) has all entries of the other nodes in this plan."
                    : "No other node is in this plan, so what only other nodes have is not listed.")
        }
        var lost = Table(
            .text("lost from"), .number("entry"), .number("of term"), .text("what"), .text("sent again"))
        for line in options.shown(plan.lost) {
            lost.add(
                line.node, DisplayText.grouped(line.index), "\(line.term)", line.what,
                line.comesAgain ? "by its territory" : "NO")
        }
        Console.say(lost.text)
        options.rest(plan.lost.count)
    }

    private func sayAgain(_ plan: RecoveryPlan) {
        guard !plan.again.isEmpty else { return }
        var again = Table(
            .text("territory"), .text("node"), .number("sends again from"), .number("to"), .number("with number"))
        for line in plan.again {
            let isEmpty = line.first > line.last
            again.add(
                line.place, line.name, isEmpty ? "nothing" : DisplayText.grouped(line.first),
                isEmpty ? "" : DisplayText.grouped(line.last), DisplayText.grouped(line.told))
        }
        Console.say(again.text)
        for line in plan.again where !line.entries.isEmpty {
            var entries = Table(.text("\(line.name) entry"), .text("what"), .text("received number"))
            for entry in options.shown(line.entries) {
                entries.add(DisplayText.grouped(entry.index), entry.what, entry.confirmed ?? "")
            }
            Console.say(entries.text)
            options.rest(line.entries.count)
        }
    }
}

struct RecoverApply: Command {
    static let configuration = CommandConfiguration(
        commandName: "apply", abstract: "Recover the centre from one node, in two steps.",
        discussion: """
            Without --sentence, the command recomputes the plan, copies the store and the identity files to \
            before-recovery-N in the node's directory, and prints a confirmation sentence. With --sentence, it appends \
            the recovery to the log, with a new group of only this node under a new number, and gives the node a new \
            certificate. It does not rewrite the archive. If a step fails, repeat it.

            If all voters stop at an entry of the log that cannot be applied, add --leave-out with its number to the \
            first step. An audit entry then replaces this entry.

            If officers are required (esep cluster config), two operators sign in during the second step, each with \
            password and TOTP code. If only one is left, that one signs in alone.

              esep centre recover apply --data centre-3 --summary centre-2.json
              esep centre recover apply --data centre-3 \\
                --sentence "I give up what nobody but …"
            """)

    @OptionGroup var options: RecoverOptions
    @Option(help: "The sentence that the first step printed.") var sentence: String?
    @Option(help: ArgumentHelp("Continue without this entry of the log, which no voter can apply.", valueName: "entry"))
    var leaveOut: UInt64?

    mutating func validate() throws {
        if sentence != nil, options.data.count != 1 {
            throw ValidationError("--sentence needs one --data: the directory of the node to continue from.")
        }
    }

    func execute() async throws {
        Secrecy.begin()
        guard let sentence else { return try await prepare() }
        if let done = try Wiring.house.completedRecovery(in: absolute(options.data[0]), sentence: sentence) {
            Console.complain("This recovery is complete already. Nothing was changed.")
            return try report(done)
        }
        let order = try await Wiring.house.carryOutRecovery(
            OpenOptions(directory: absolute(options.data[0]), secretFile: options.secretFile.map(absolute)),
            sentence: sentence, signIn: RecoveryOperators.signIn)
        try report(order)
    }

    private func report(_ order: RecoveryOrder) throws {
        guard !options.json else { return try say(order) }
        Console.say(
            "The centre continues from \(order.name) as number \(order.number), generation \(order.generation).")
        if let entry = order.leftOutText { Console.say("The recovery has left out \(entry).") }
        if !order.copy.isEmpty {
            Console.say("The old files are in \(order.copy). Delete them when the centre has all its nodes again.")
        }
        Console.say("Next: esep node start --data \(options.data[0]). Then let other nodes join with a token:")
        Console.say("  esep cluster token --role centre; esep node join; esep node start; esep centre member promote")
        Console.say(
            "Territories return the signed decisions. `esep cluster check` lists those that cannot be restored.")
        Console.say("Lost joins, bundle keys, transfers and identity decisions do not return. Repeat them.")
        Console.say("Until a territory reports, only operators with --data can work, and closed seats are open again.")
        Console.say("Block stolen nodes in the firewall until `esep territory list` shows their seats as closed.")
    }

    private func prepare() async throws {
        var recovery = try options.recovery()
        recovery.leftOut = leaveOut
        let order = try await Wiring.house.prepareRecovery(recovery, officer: NSUserName())
        guard !options.json else { return try say(order) }
        Console.say("The present files were copied to \(order.copy). Nothing is changed yet.")
        if let entry = order.leftOutText { Console.say("The recovery will leave out \(entry).") }
        Console.say(
            "The centre will continue from \(order.name), entry \(order.last), as number \(order.number). Now run:")
        let data = options.data.count == 1 ? options.data[0] : "DIRECTORY-OF-\(order.name)"
        Console.say("  esep centre recover apply --data \(data) --sentence \"\(order.sentence)\"")
    }

    private func say(_ order: RecoveryOrder) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        Console.write([UInt8](try encoder.encode(order)) + [UInt8(ascii: "\n")], to: STDOUT_FILENO)
    }
}

struct RecoverVerify: Command {
    static let configuration = CommandConfiguration(
        commandName: "verify", abstract: "Check all files of the stopped node after a recovery.",
        discussion: """
            Does the same checks as esep node verify. If a recovery was prepared but not applied, this is reported \
            first. Exit status 1 means that something is wrong.

              esep centre recover verify --data centre-3
            """)

    @OptionGroup var verify: NodeVerify

    func execute() async throws { try await verify.execute() }
}
