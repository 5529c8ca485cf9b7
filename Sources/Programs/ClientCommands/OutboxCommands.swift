package import ArgumentParser
import Client
import Contract
import Foundation
import Terminal

package struct OutboxCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "outbox", abstract: "Send notices and letters to external recipients. Needs the centre.",
        discussion: """
            The centre queues a message for each restriction or destruction of personal data, and for each letter that \
            a proceeding sends. Export the messages as files, deliver them, and confirm the delivery. Each message is \
            exported only once.

              esep outbox list
              esep outbox take /srv/letters
              esep outbox confirm matter-12-blocked --proof "receipt 4-77"
            """,
        subcommands: [OutboxList.self, OutboxTake.self, OutboxConfirm.self, OutboxRelease.self])

    package init() {}
}

struct OutboxList: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the messages whose delivery is unconfirmed. Shows no personal data.")

    @OptionGroup var paging: PageOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        try await paging.print(.listOutbox, at: target, text: Self.text)
    }

    private static func text(_ messages: [OutboxAnswer.Message]) -> String {
        guard !messages.isEmpty else { return "The outbox is empty." }
        var table = Table(.text("message"), .text("about"), .text("day"), .text("until"), .text("state"))
        for message in messages {
            table.add(message.id, message.kind, message.day, message.until, Self.state(of: message))
        }
        return table.text
    }

    static func state(of message: OutboxAnswer.Message) -> String {
        switch message.reason {
        case "investigation": "withheld: an investigation must not be disclosed"
        case "nobody": "withheld: no addressee is known"
        default: message.state + (message.isLate ? ", late" : "")
        }
    }
}

struct OutboxTake: Command {
    static let configuration = CommandConfiguration(
        commandName: "take", abstract: "Write the messages that are due to files, one for each addressee.",
        discussion: """
            The first line of a file is the addressee. The text is in Kazakh and Russian. Only the owner can read the \
            files. Delete them after the delivery: no node stores them.
            """)

    @Argument(help: "Folder for the files. It is created if it does not exist.") var folder: String
    @Option(help: "Message whose file was lost; can be repeated. Only these are written.") var again: [String] = []
    @OptionGroup var connection: Connection

    func execute() async throws {
        let url = URL(fileURLWithPath: absolute(folder), isDirectory: true)
        do {
            try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
        } catch {
            throw Failure(
                "The folder \(folder) cannot be made. No message was taken.",
                remedy: "Give a folder that you may write to.", exit: 64)
        }
        var count = 0
        var isMore = true
        while isMore {
            let request = OutboxRequest(
                verb: "take", messages: again, basis: "94-V/8-1", purpose: OutboxRequest.notices)
            let answer: OutboxAnswer = try await connection.withClient { try await $0.ask(.changeOutbox, request) }
            for (place, message) in answer.messages.enumerated() {
                guard Self.write(message, to: url) else {
                    let lost = answer.messages[place...].map { "--again \($0.id)" }.joined(separator: " ")
                    throw Failure(
                        "The node has given messages that could not be written to \(folder).",
                        remedy: "Make room, then run `esep outbox take` with \(lost)")
                }
            }
            count += answer.messages.count
            isMore = again.isEmpty && !answer.messages.isEmpty
        }
        Console.say("\(count) messages in \(folder). Confirm each delivery with `esep outbox confirm`.")
    }

    /// Returns false if a file cannot be written.
    private static func write(_ message: OutboxAnswer.Message, to folder: URL) -> Bool {
        message.papers.enumerated().allSatisfy { place, paper in
            let name = message.id + (place == 0 ? "" : "-\(place + 1)") + ".txt"
            return FileManager.default.createFile(
                atPath: folder.appendingPathComponent(name).path, contents: Data("\(paper.to)\n\n\(paper.text)\n".utf8),
                attributes: [.posixPermissions: 0o600])
        }
    }
}

struct OutboxConfirm: Command {
    static let configuration = CommandConfiguration(
        commandName: "confirm", abstract: "Confirm the delivery of messages, which removes them from the list.")

    @Argument(help: "Messages, as `esep outbox list` prints them.") var messages: [String]
    @Option(help: "Proof of the delivery, such as the number of a receipt. Recorded in the audit log.") var proof:
        String
    @OptionGroup var connection: Connection

    func execute() async throws {
        try await connection.change("confirm", messages, basis: proof, purpose: OutboxRequest.delivered)
        Console.say("Confirmed. `esep journal show --action outbox.confirm` has the proof.")
    }
}

struct OutboxRelease: Command {
    static let configuration = CommandConfiguration(
        commandName: "release", abstract: "Release messages that were withheld for an investigation.")

    @Argument(help: "Messages, as `esep outbox list` prints them.") var messages: [String]
    @Option(help: "The decision that permits the disclosure. Recorded in the audit log.") var basis: String
    @OptionGroup var connection: Connection

    func execute() async throws {
        try await connection.change("release", messages, basis: basis, purpose: OutboxRequest.permitted)
        Console.say("Released. The next `esep outbox take` writes them.")
    }
}

extension Connection {
    fileprivate func change(_ verb: String, _ messages: [String], basis: String, purpose: String) async throws {
        let request = OutboxRequest(verb: verb, messages: messages, basis: basis, purpose: purpose)
        let _: OutboxAnswer = try await withClient { try await $0.ask(.changeOutbox, request) }
    }
}
