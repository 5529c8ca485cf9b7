package import ArgumentParser
import Client
import Contract
import Foundation
import Law
import Pages
import Terminal

package struct CollectionCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "collection",
        abstract: "Create statistical collections for state bodies, and track their delivery.",
        discussion: """
            A collection contains the statistics of several report forms for a quarter, half-year or year. The \
            catalogue defines its recipients, the number of copies and the deadline.

              esep collection list --data centre
              esep collection take CRIME --period 2026-Q3 /srv/collections --data centre
              esep collection confirm CRIME --period 2026-Q3 --by AP --by SC \\
                --proof "letter 4-77" --data centre
            """,
        subcommands: [CollectionList.self, CollectionTake.self, CollectionConfirm.self, CollectionAssign.self])

    package init() {}
}

struct CollectionList: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List each recipient's copies as pending, sent or confirmed.")

    @Option(help: "Earliest due date, such as 2026-01-01. Default: half a year ago.") var from: String?
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard let answer: CollectionsAnswer = try await fetch(.listCollections, query: [("from", from)]) else { return }
        guard !answer.copies.isEmpty else { return Console.say("No collection was due.") }
        Console.say(Self.table(answer.copies))
    }

    static func table(_ copies: [CollectionsAnswer.Copy]) -> String {
        var table = Table(
            .text("collection"), .text("period"), .text("due"), .text("for"), .number("copies"), .text("state"),
            .text("receipt"))
        for copy in copies {
            let isUnclear = copy.state == CollectionsAnswer.State.unclear.rawValue
            let state = isUnclear ? "waits for an act that names the recipients" : copy.state
            table.add(
                copy.collection, copy.period, copy.due, copy.recipients.joined(separator: " or "), String(copy.number),
                state + (copy.isLate ? ", late" : ""), copy.receipt ?? "")
        }
        return table.text
    }
}

struct CollectionTake: Command {
    static let configuration = CommandConfiguration(
        commandName: "take", abstract: "Export a collection as a workbook, and record its recipients.",
        discussion: """
            The statistics must match the filed reports. The workbook's SHA-256 is written to a second file for \
            `sha256sum -c`, and to the audit log. Each recipient gets the file only once, unless you name the \
            recipient with --again.
            """)

    @Argument(help: "The collection, as `esep collection list` prints it.") var collection: String
    @Argument(help: "Folder for the files. It is created if it does not exist.") var folder: String
    @Option(help: "2026-Q3, 2026-H1 or 2026.") var period: String
    @Option(help: "Recipient whose file was lost or is outdated; can be repeated. Only these recipients are recorded.")
    var again: [String] = []
    @Option(help: "The language of the workbook: en, kk, ru.") var language = "kk"
    @OptionGroup var connection: Connection

    func validate() throws {
        guard Language(rawValue: language) != nil else { throw ValidationError("--language is en, kk or ru.") }
    }

    func execute() async throws {
        let catalogue = try await ProductBuild.editions(connection)
        let now = UInt64(max(0, Date().timeIntervalSince1970 * 1_000))
        let book = try await connection.withClient { client in
            try await CollectionBook(
                collection, period: period, in: Language(rawValue: language) ?? .kk, node: AskingClient(client: client),
                catalogue: catalogue, now: now)
        }
        let digest = CollectionRequest.digest(of: book.bytes)
        let request = CollectionRequest(
            verb: "take", collection: collection, period: period, recipients: again, proof: digest)
        let answer: CollectionsAnswer = try await connection.withClient {
            try await $0.ask(.changeCollections, request)
        }
        let files: [SiteFolder.File] = [
            (book.name, book.bytes), (book.name + ".sha256", Array("\(digest)  \(book.name)\n".utf8)),
        ]
        do {
            _ = try SiteFolder(URL(fileURLWithPath: absolute(folder), isDirectory: true)).write(files)
        } catch {
            let lost = answer.copies.flatMap(\.recipients).map { "--again \($0)" }.joined(separator: " ")
            throw Failure(
                "The audit log says that \(book.name) was exported, but it could not be written to \(folder).",
                remedy: "Make room, then repeat the command with \(lost)")
        }
        Console.say(CollectionList.table(answer.copies))
        Console.say("\(book.name) is in \(folder). Send it, and confirm each receipt with `esep collection confirm`.")
    }
}

struct CollectionConfirm: Command {
    static let configuration = CommandConfiguration(
        commandName: "confirm", abstract: "Confirm that recipients have received a collection.")

    @Argument(help: "The collection, as `esep collection list` prints it.") var collection: String
    @Option(help: "2026-Q3, 2026-H1 or 2026.") var period: String
    @Option(help: "Recipient that has received it; can be repeated.") var by: [String]
    @Option(help: "Proof of delivery, such as the number of a letter. Recorded in the audit log.") var proof: String
    @OptionGroup var connection: Connection

    func execute() async throws {
        let request = CollectionRequest(
            verb: "confirm", collection: collection, period: period, recipients: by, proof: proof)
        let answer: CollectionsAnswer = try await connection.withClient {
            try await $0.ask(.changeCollections, request)
        }
        Console.say(CollectionList.table(answer.copies))
    }
}

struct CollectionAssign: Command {
    static let configuration = CommandConfiguration(
        commandName: "assign", abstract: "Assign recipients by official order, where the catalogue does not name them.",
        discussion: """
            The order names one recipient of the group for each copy. They get the collection from this period on, \
            until a later order names others.

              esep collection assign DRUGS --period 2026-Q3 --to AP --to SENATE \\
                --act "order 45" --data centre
            """)

    @Argument(help: "The collection, as `esep collection list` prints it.") var collection: String
    @Option(help: "The first period: 2026-Q3, 2026-H1 or 2026.") var period: String
    @Option(help: "Recipient named in the order; can be repeated.") var to: [String]
    @Option(help: "The official order. Recorded in the audit log.") var act: String
    @OptionGroup var connection: Connection

    func execute() async throws {
        let request = CollectionRequest(
            verb: "assign", collection: collection, period: period, recipients: to, proof: act)
        let answer: CollectionsAnswer = try await connection.withClient {
            try await $0.ask(.changeCollections, request)
        }
        Console.say(CollectionList.table(answer.copies))
    }
}
