import ArgumentParser
import Client
import Contract
import Terminal

/// Options shared by the commands that change a territorial office.
struct OfficeOptions: ParsableArguments {
    @OptionGroup var act: ActOptions
    @Flag(help: "Show the result without changing anything.") var dryRun = false
    @OptionGroup var connection: Connection
    @Flag(help: "Print JSON.") var json = false

    func change(
        _ verb: BodyChangeRequest.Verb, _ territory: String, successor: String? = nil, name: String? = nil,
        node: String? = nil, force: String? = nil
    ) async throws {
        var request = BodyChangeRequest(
            verb: verb, territory: territory, successor: successor, name: name, isDryRun: dryRun, act: act.fields)
        (request.node, request.force) = (node, force ?? "")
        try await Self.send(request, connection, json: json)
    }

    static func send(_ request: BodyChangeRequest, _ connection: Connection, json: Bool) async throws {
        let answer: BodyAnswer = try await connection.withClient { try await $0.ask(.changeBody, request) }
        guard !json else { return Console.say(answer.json) }
        Console.say(Self.text(answer, successor: request.successor))
    }

    static func text(_ answer: BodyAnswer, successor: String?) -> String {
        var lines: [String] = []
        if !answer.closes.isEmpty {
            var table = Table(.text("node"), .number("author"), .number("frontier"), .number("backlog"))
            for node in answer.closes {
                table.add(
                    node.name, String(node.author), DisplayText.grouped(node.frontier),
                    node.backlog.map(DisplayText.grouped) ?? "?")
            }
            lines.append(table.text)
        }
        if let successor, answer.records > 0 {
            lines.append("up to \(DisplayText.grouped(answer.records)) records go to \(successor) in the background")
        }
        if !answer.warning.isEmpty { lines.append("warning: \(answer.warning)") }
        if answer.isDone, !answer.awaited.isEmpty {
            lines.append(
                """
                \(answer.territory) is being closed: the centre accepts the log of \
                \(answer.awaited.joined(separator: ", ")) until the node has acknowledged that, and names the \
                office as a gap. Follow it with `esep territory show \(answer.territory)`.
                """)
        } else {
            lines.append(answer.isDone && !answer.isRepeat ? "done" : "nothing was changed")
        }
        if let token = answer.token { lines.append("the new node joins with: \(token)") }
        return lines.joined(separator: "\n")
    }
}

/// Option of the commands that can cut off a node's log.
struct AbandonOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Abandon the entries that the nodes have not delivered: type \"\(MemberChangeRequest.sentence)\".",
            valueName: "sentence"))
    var forceUnsafe: String?

    mutating func validate() throws {
        if forceUnsafe?.isEmpty == true { throw ValidationError("--force-unsafe needs its sentence.") }
    }
}

struct TerritoryAdd: Command {
    static let configuration = CommandConfiguration(
        commandName: "add", abstract: "Add a territory before its node joins. Centre only; audited.",
        discussion: """
            A territory is also added when its first node joins. With this command, records can be transferred to it \
            before that.

              esep territory add KZ-62 --name "Ulytau" --act 12-o --basis "decree 887" \\
                --data centre-1
            """)

    @Argument(help: "The territory's code.") var territory: String
    @Option(help: "The territory's name.") var name: String?
    @OptionGroup var options: OfficeOptions
    func execute() async throws { try await options.change(.add, territory, name: name) }
}

struct TerritoryRetire: Command {
    static let configuration = CommandConfiguration(
        commandName: "retire",
        abstract: "Close a merged or abolished territory and transfer its records. Centre only; audited.",
        discussion: """
            Each node stops registering when it learns of the closure. The centre accepts its log, by connection or \
            bundle, until the node has acknowledged that. National results name the office as a gap meanwhile. The \
            successor receives the whole history of every record from the centre. If the territory is split, first \
            transfer the cases of the other parts with `esep record transfer`.

            If a node is lost for good, repeat the command with --force-unsafe. If an earlier version has closed the \
            office and cut off entries, repeat the command without it: the centre then accepts those logs again.

              esep territory retire KZ-47 --successor KZ-61 --act 12-o \\
                --basis "decree 887" --dry-run --data centre-1
            """)

    @Argument(help: "The territory's code.") var territory: String
    @Option(help: "The territory that receives the records. Default: only the centre keeps them.")
    var successor: String?
    @OptionGroup var options: OfficeOptions
    @OptionGroup var abandon: AbandonOption

    func execute() async throws {
        try await options.change(.retire, territory, successor: successor, force: abandon.forceUnsafe)
    }
}

struct TerritoryReseat: Command {
    static let configuration = CommandConfiguration(
        commandName: "reseat",
        abstract: "Replace a territory nodes with a new node and fence the old ones. Centre only; audited.",
        discussion: """
            Prints a join token for the new node, valid for a week. The node gets a new seat (its identity as the \
            writer of one log). Its registration numbers contain the seat, so no number is assigned twice. With \
            --node, only that node is closed, and the others continue.

            A node with a backlog, or an offline node without a connected partner, needs --force-unsafe. Only \
            `esep node adopt` at the new node can then bring its entries to the centre. Until then national \
            results name a known backlog as a gap. If the entries are lost, end the gap with --node and \
            --force-unsafe "I give up the missing entries". For entries that `esep node adopt` has reported as lost, \
            give --node lost.

              esep territory reseat KZ-75 --act 3-o --basis "new building" --data centre-1
            """)

    @Argument(help: "The territory's code.") var territory: String
    @Option(help: "Close only this node: its name or seat in `esep territory list`. Default: all nodes.") var node:
        String?
    @OptionGroup var options: OfficeOptions
    @OptionGroup var abandon: AbandonOption

    func execute() async throws { try await options.change(.reseat, territory, node: node, force: abandon.forceUnsafe) }
}

struct RecordTransferCommand: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer", abstract: "Transfer records to another territory. Needs the centre; audited.",
        discussion: """
            The target territory receives the whole history of each record and all later entries from the centre, with \
            the keys to read them. Territories that held it before keep receiving the record, unless --release is given.

              esep record transfer 2026/00000123 --to KZ-10 --act 75-2/11 \\
                --basis "CPC art. 187" --data centre-1
            """)

    @Argument(help: "Confirmed or provisional numbers, up to a thousand.") var numbers: [String]
    @Option(help: "The territory that receives the records.") var to: String
    @Flag(help: "Stop sending new entries of these records to the territories that hold them now.") var release = false
    @Flag(help: "Show the result without changing anything.") var dryRun = false
    @OptionGroup var act: ActOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let request = RecordTransferRequest(
            numbers: numbers, to: to, isReleasing: release, isDryRun: dryRun, act: act.fields)
        let answers: [RecordTransferAnswer] = try await connection.withClient {
            try RecordTransferAnswer.list(
                JSONReader.read(try await $0.bytes(.transferRecords, body: request.bytes)))
        }
        if answers.allSatisfy(\.isRepeat) { Console.complain(RecordTransferAnswer.repeatNotice) }
        guard !json else { return Console.say(.values(answers)) }
        var table = Table(.text("record"), .text("held by"), .text(dryRun ? "would be held by" : "held by now"))
        for one in answers {
            table.add(one.number, one.before.joined(separator: " "), one.after.joined(separator: " "))
        }
        Console.say(table.text)
        if dryRun { Console.say("nothing was changed") }
    }
}

/// Hours of a day in the form 20:00-06:00.
struct DayHours: ExpressibleByArgument, Hashable {
    var from: UInt64
    var to: UInt64

    init?(argument: String) {
        let ends = argument.split(separator: "-").map { end -> UInt64? in
            let parts = end.split(separator: ":").map { UInt64($0) }
            guard parts.count == 2, let hour = parts[0], let minute = parts[1], hour < 24, minute < 60 else {
                return nil
            }
            return hour * 60 + minute
        }
        guard ends.count == 2, let from = ends[0], let to = ends[1], from != to else { return nil }
        (self.from, self.to) = (from, to)
    }
}
