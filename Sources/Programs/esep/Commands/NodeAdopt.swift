import ArgumentParser
import ClientCommands
import Contract
import Foundation
import Node
import NodeBase
import Terminal

struct NodeAdopt: Command {
    static let configuration = CommandConfiguration(
        commandName: "adopt", abstract: "Copy entries that only another directory of this territory has.",
        discussion: """
            If a directory was copied and both copies registered documents, the centre accepts one copy and fences the \
            other. Stop both nodes, bring the fenced directory to this machine, and run this command. At its next \
            start, this node appends the missing entries to its log, each once and under a new number. `esep node \
            status` lists them.

            A centre that was restored from a backup does not know nodes that joined later. Stop such a node, and join \
            a new one with `esep node join --rebuild`. Before its first start, give the directory of the old one here.

            A damaged directory gives all entries on its intact pages. The command names the unsent ones that are lost.

              esep node adopt /mnt/fenced/kz-75-1 --data /var/lib/esep/kz-75-1 --dry-run
            """)

    @Argument(help: "The other directory. Its node must be stopped. It is only read.") var copy: String
    @Option(help: ArgumentHelp("The directory of the accepted node, which must be stopped.", valueName: "dir"))
    var data: String
    @Option(help: ArgumentHelp("The operator's secret, if its file has moved.", valueName: "file"))
    var secretFile: String?
    @Flag(help: "Only compare the copies, without changing anything.") var dryRun = false
    @Flag(help: "Print JSON.") var json = false

    func execute() async throws {
        try await Adoption(copy: copy, data: data, secretFile: secretFile, isTrial: dryRun).run(json: json)
    }
}

/// Work of `node adopt` and `bundle import --adopt`: copies entries that only a fenced copy of the directory has.
struct Adoption {
    let copy: String
    let data: String
    let secretFile: String?
    let isTrial: Bool

    func run(json: Bool) async throws {
        Secrecy.begin()
        let report = try await Wiring.house.adopt(
            OpenOptions(directory: absolute(data), secretFile: secretFile.map(absolute)), from: absolute(copy),
            isTrial: isTrial)
        if json {
            return Console.say(
                .members([
                    "author": .count(UInt64(report.author)), "last": .count(report.last),
                    "entries": .count(report.entries), "dry_run": .bool(isTrial),
                    "lost": .array(report.lost.map { .string($0) }),
                    "lost_cards": .array(report.lostCards.map { .string($0) }),
                ]))
        }
        for part in report.lost { Console.say("warning: that copy is damaged, and has lost \(part).") }
        if !report.lostCards.isEmpty {
            Console.say("Have the senders resubmit these cards: \(report.lostCards.joined(separator: ", ")).")
        }
        if report.hasLostEntries {
            Console.say(
                """
                No search or wanted check finds the cards of lost entries until a partner delivers them or their \
                senders resubmit them. If no numbers are named, resubmit all cards since the last connection to the \
                centre: resubmission is idempotent. After this node's start, national results name the loss as a gap. \
                `esep cluster check` at the centre prints the command that ends it.
                """)
        }
        let what = "\(report.entries) entries of author \(report.author) are in that copy and not yet in this directory"
        guard report.entries > 0 else { return Console.say("\(what): nothing to take over.") }
        Console.say(
            isTrial
                ? "\(what). To take them over, leave out --dry-run."
                : "\(what). Start this node to add those that the centre lacks to its log.")
    }
}
