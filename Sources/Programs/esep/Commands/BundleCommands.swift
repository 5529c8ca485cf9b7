import ArgumentParser
import Client
import ClientCommands
import Contract
import Foundation
import NodeBase
import Replication
import Terminal

struct BundleCommands: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bundle",
        abstract: "Replicate between an offline territory and the centre through files.",
        discussion: """
            A complete exchange, with files carried by hand:
              esep bundle export --to kz-75.bundle --data kz-75
              esep bundle import kz-75.bundle --receipt kz-75.receipt --data centre-1
              esep bundle import kz-75.receipt --data kz-75
            A bundle carries a territory's log entries. It is encrypted for the centre and signed by the node. A \
            receipt is the centre's reply. It is encrypted for the node and signed with the cluster's CA key. Files \
            can be imported in any order and more than once, even if the connection returns in between: every entry is \
            applied once. The same exchange gives a restored node its new seat, and returns lost entries to a \
            recovered centre. Each command says if another round trip is needed.
            """,
        subcommands: [
            BundleExport.self, BundleImportCommand.self, BundleReceiptCommand.self, BundleStatus.self, BundleRekey.self,
        ])
}

struct BundleExport: Command {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Write the entries that the centre has not confirmed to a file. Territory only; audited.",
        discussion: """
            The bundle contains all entries that the centre has not confirmed by a receipt or over the network. \
            Without new entries, it only requests a receipt. With --max-size the files are FILE.001, FILE.002, …; each \
            can be imported by itself. The command never overwrites a file and never leaves an incomplete one under \
            its name.

            After a loss of data, the centre can lack entries that it had confirmed. Its receipt makes the next bundle \
            begin with them.

              esep bundle export --to /media/stick/kz-75.bundle --max-size 600M --data kz-75
            """)

    @Option(help: "The file to write.") var to: String
    @Option(help: "Maximum size of one file, at least 64K: 600M, 4G. Default: one file of any size.")
    var maxSize: ByteSize?
    @Option(help: "First entry of the bundle. Default: the first one that the centre has not confirmed.")
    var from: UInt64?
    @Flag(help: "Print JSON.") var json = false
    @OptionGroup var connection: Connection

    private static let leastSize = 64 << 10

    mutating func validate() throws {
        if let maxSize, maxSize.bytes < Self.leastSize { throw ValidationError("--max-size is at least 64K.") }
        if from == 0 { throw ValidationError("--from is at least 1.") }
    }

    func execute() async throws {
        var writer = BundleWriter(
            name: to, maxSize: maxSize?.bytes,
            remedyForSize: "This file system accepts no larger file. Give --max-size 4000M.")
        do {
            let summary = try await connection.withClient { try await write($0, &writer) }
            try writer.finish()
            let (first, last, next) = summary
            if json {
                return Console.say(
                    .members([
                        "first": .count(first), "last": .count(last), "entries": .count(last + 1 - first),
                        "bytes": .count(writer.bytes), "files": .texts(writer.files), "next": .string(next),
                    ]))
            }
            var table = Table(.text("file"), .number("bytes"))
            for (file, bytes) in zip(writer.files, writer.sizes) { table.add(file, DisplayText.grouped(bytes)) }
            Console.say(table.text)
            // With --from, or with a note of the node, the log can have unconfirmed entries outside the bundle.
            let empty = from == nil && next.isEmpty ? "nothing new" : "no entries of this log"
            let what = last < first ? "\(empty); the bundle asks for a receipt" : "entries \(first) to \(last)"
            Console.say("\(what). Carry it to the centre: esep bundle import \(writer.files.joined(separator: " "))")
            if !next.isEmpty { Console.say(next) }
        } catch {
            writer.discard()
            throw error
        }
    }

    private func write(_ client: Client, _ writer: inout BundleWriter) async throws -> (UInt64, UInt64, next: String) {
        // A frame is a little larger than its entries. Entries of half the file size leave enough room.
        let wanted = maxSize.map { UInt64($0.bytes / 2) }
        let said = try await writer.addMessages(of: .exportBundle, BundlePartQuestion(bytes: wanted), client)
        guard !said.isFinal else { return (said.first, said.last, said.next) }
        var question = BundlePartQuestion(after: from.map { $0 - 1 }, bytes: wanted)
        var first: UInt64?
        var bar: ProgressBar?
        while true {
            let part: BundlePartAnswer = try await client.ask(.exportBundle, question)
            try writer.add(part.frame)
            let begin = first ?? part.first
            first = begin
            if bar == nil { bar = ProgressBar(total: part.until + 1 - begin, unit: "entries") }
            bar?.update(done: part.last + 1 - begin, count: part.last + 1 - begin)
            guard part.last < part.until else {
                bar?.finish()
                return (begin, part.last, said.next)
            }
            question = BundlePartQuestion(after: part.last, until: part.until, bytes: wanted)
        }
    }
}

struct BundleImportCommand: Command {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Import bundles at the centre, or a receipt at a territory. Audited.",
        discussion: """
            All files are checked first. If one is damaged, comes from another cluster, or is encrypted for a \
            destroyed key, nothing is imported. Entries that continue the log are imported at once. Entries after a \
            gap are staged, and the command reports the gap. Exit status 2 means that entries are staged.

            With --adopt, at a stopped node of a territory: copies entries that only a fenced copy of this node's \
            directory has, like `esep node adopt`. Name the whole directory of that copy. A bundle of the copy does \
            not help, because only the centre can decrypt it.

              esep bundle import kz-75.bundle.001 kz-75.bundle.002 --receipt kz-75.receipt \\
                --data centre-1
              esep bundle import --adopt /mnt/fenced/kz-75-1 --data /var/lib/esep/kz-75-1
            """)

    @Argument(help: "Bundle files, or a receipt. With --receipt, all of one territory. With --adopt, a directory.")
    var files: [String]
    @Option(help: "At the centre: write the receipt for the territory here.") var receipt: String?
    @Flag(help: "Copy entries that only a fenced copy of this stopped node has.") var adopt = false
    @Option(help: ArgumentHelp("With --adopt: the operator's secret, if its file has moved.", valueName: "file"))
    var secretFile: String?
    @Flag(help: "Check the files without importing them.") var dryRun = false
    @Flag(help: "Print JSON.") var json = false
    @OptionGroup var connection: Connection

    mutating func validate() throws {
        guard adopt else {
            if secretFile != nil { throw ValidationError("--secret-file needs --adopt.") }
            return
        }
        guard files.count == 1, connection.data != nil, receipt == nil else {
            throw ValidationError("--adopt needs one directory and --data, and cannot write a receipt.")
        }
    }

    func execute() async throws {
        if adopt { return try await takeOver() }
        try await connection.withClient { client in
            let looked = try await pass(client, isCheck: true)
            guard let last = looked.last else {
                throw Failure("The files are empty.", remedy: "Export them again with `esep bundle export`.")
            }
            if receipt != nil, looked.contains(where: { $0.author != last.author }) {
                throw Failure(
                    "The files come from several territories or nodes, but a receipt is for one. Nothing was imported.",
                    remedy: "Import the files of each node separately.", exit: 64)
            }
            let answers = dryRun ? looked : try await pass(client, isCheck: false)
            guard var answer = answers.last else { return }
            if let receipt, !dryRun {
                answer.next = try await ReceiptFile.write(receipt, BundlePartQuestion(author: answer.author), client)
                    .next
            }
            report(answers, answer)
            let frontiers = Dictionary(answers.map { ($0.author, $0.frontier) }) { max($0, $1) }
            if !dryRun, answers.contains(where: { $0.outcome == .waits && $0.last > frontiers[$0.author] ?? 0 }) {
                throw ExitCode(2)
            }
        }
    }

    private func takeOver() async throws {
        var isFolder: ObjCBool = false
        guard FileManager.default.fileExists(atPath: files[0], isDirectory: &isFolder), isFolder.boolValue else {
            throw Failure(
                "\(files[0]) is not a directory. This node cannot decrypt a bundle: only the centre can.",
                remedy: "Name the whole directory of the fenced copy.")
        }
        try await Adoption(copy: files[0], data: connection.data ?? "", secretFile: secretFile, isTrial: dryRun)
            .run(json: json)
    }

    /// - Parameter after: downlink position that the earlier frames of a dry run reach; nil for other frames.
    private func send(_ frame: [UInt8], _ client: Client, isCheck: Bool, after: UInt64?) async throws -> [UInt8] {
        var query = isCheck ? [("check", "only")] : []
        if let after { query.append(("reached", String(after))) }
        do {
            return try await client.bytes(.importBundle, query: query, body: frame)
        } catch let problem as ProblemAnswer
            where isCheck && !dryRun && (problem.field == "checkpoint" || problem.code == "refused")
        {
            // The frame proves a reset of the centre or a refused log. Only an import records that.
            return try await client.bytes(.importBundle, query: [], body: frame)
        }
    }

    /// Sends all frames of all files to the node and returns its answers.
    private func pass(_ client: Client, isCheck: Bool) async throws -> [BundleImportAnswer] {
        var answers: [BundleImportAnswer] = []
        var bar: ProgressBar?
        var reached: UInt64 = 0
        for path in files {
            var file = try opened(path)
            bar = ProgressBar(total: file.size, unit: isCheck ? "frames checked" : "frames imported")
            while true {
                let at = file.position
                do {
                    guard let frame = try file.next() else { break }
                    let end = dryRun ? try BundleSealing.downlinkEnd(of: frame) : nil
                    let bytes = try await send(frame, client, isCheck: isCheck, after: end == nil ? nil : reached)
                    reached = max(reached, end ?? 0)
                    let answer = try BundleImportAnswer(bytes: bytes)
                    answers.append(answer)
                    if answer.restarts { try await awaitRestart(client) }
                } catch let error as NodeError {
                    throw Failure("\(path), from byte \(at): \(error.sentence)", remedy: error.remedy.text)
                } catch let problem as ProblemAnswer where problem.status == 401 && answers.contains(where: \.restarts)
                {
                    throw Failure(
                        "The node has imported a part of the receipt and restarted, which ended your session.",
                        remedy: "Sign in again, and repeat this command. It continues with the rest.")
                } catch var problem as ProblemAnswer {
                    problem.detail = "\(path), from byte \(at): \(problem.detail)"
                    throw problem
                }
                bar?.update(done: file.position, count: UInt64(answers.count))
            }
            bar?.finish()
        }
        return answers
    }

    /// Returns when a node that restarts answers again.
    private func awaitRestart(_ client: Client) async throws {
        let end = ContinuousClock.now + Restart.patience
        while await !isBack(client) {
            guard .now < end else {
                throw Failure(
                    "The node has not come back from its restart, so a part of the receipt may be missing.",
                    remedy: "Import the receipt again when the node runs.")
            }
            try await Task.sleep(for: .milliseconds(100))
        }
    }

    private func isBack(_ client: Client) async -> Bool {
        do {
            _ = try await client.bytes(.listBundles)
            return true
        } catch {
            // A restart ends the caller's session.
            return (error as? ProblemAnswer)?.status == 401
        }
    }

    private func opened(_ path: String) throws -> BundleFile {
        do throws(NodeError) {
            return try BundleFile(path: path)
        } catch {
            throw Failure(error.sentence.text, remedy: error.remedy.text)
        }
    }

    private func report(_ answers: [BundleImportAnswer], _ last: BundleImportAnswer) {
        if json {
            return Console.say(
                .members([
                    "territory": .string(last.territory), "author": .count(last.author),
                    "frames": .count(UInt64(answers.count)),
                    "outcome": .string((last.missing.isEmpty ? last.outcome : .waits).rawValue),
                    "frontier": .count(last.frontier), "missing": last.json["missing"] ?? .array([]),
                    "downlink": .count(last.downlink), "receipt": receipt.map { .string($0) } ?? .null,
                    "next": .string(last.next),
                ]))
        }
        var table = Table(.text("territory"), .text(last.territory))
        table.add("frames", DisplayText.grouped(UInt64(answers.count)))
        table.add(dryRun ? "would be taken" : "outcome", dryRun ? "all frames are sound" : last.outcome.rawValue)
        table.add("at the centre up to entry", DisplayText.grouped(last.frontier))
        if last.downlink > 0 { table.add("downlink taken up to", DisplayText.grouped(last.downlink)) }
        for gap in last.missing {
            table.add(
                "missing", "entries \(DisplayText.grouped(gap.lowerBound)) to \(DisplayText.grouped(gap.upperBound))")
        }
        if let receipt, !dryRun { table.add("receipt to carry back", receipt) }
        Console.say(table.text)
        // After a recovery, the next bundle has the missing entries.
        guard last.next.isEmpty else { return Console.say(last.next) }
        guard let gap = last.missing.first else { return }
        Console.say(
            "Import the file with the missing entries. If there is none, export them at the territory: "
                + "esep bundle export --from \(gap.lowerBound) --to FILE")
    }
}

struct BundleReceiptCommand: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "receipt",
        abstract: "Write another receipt for a territory whose bundle was imported. Centre only; audited.",
        discussion: """
            A receipt tells the territory which entries the centre has. It also contains confirmed numbers, entries of \
            other territories on the same records, decisions, and a new key for bundles. If the territory has several \
            nodes, the receipt is for the one with the newest bundle.

              esep bundle receipt --territory KZ-75 --to kz-75.receipt --data centre-1
            """)

    @Option(help: "The territory's code.") var territory: String
    @Option(help: "The file to write.") var to: String
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let part = try await connection.withClient {
            try await ReceiptFile.write(to, BundlePartQuestion(territory: territory), $0)
        }
        if json {
            Console.say(
                .members([
                    "author": .count(part.author), "downlink": .count(part.last), "receipt": .string(to),
                    "next": .string(part.next),
                ]))
        } else {
            Console.say("Carry \(to) to the territory: esep bundle import \(to)")
            if !part.next.isEmpty { Console.say(part.next) }
        }
    }
}

extension BundleWriter {
    /// Adds the parts with messages, which begin a bundle and a receipt. Returns the last part, with the advice of all.
    fileprivate mutating func addMessages(
        of operation: Contract.Operation, _ first: BundlePartQuestion, _ client: Client
    ) async throws -> BundlePartAnswer {
        var question = first
        question.step = BundlePartQuestion.firstStep
        var advice: [String] = []
        while true {
            var part: BundlePartAnswer = try await client.ask(operation, question)
            if !part.frame.isEmpty { try add(part.frame) }
            if !part.next.isEmpty, !advice.contains(part.next) { advice.append(part.next) }
            part.next = advice.joined(separator: " ")
            if part.step.isEmpty { return part }
            question = BundlePartQuestion(author: part.author, bytes: first.bytes, step: part.step)
        }
    }
}

/// Writer of a receipt, which arrives in parts, to one file.
enum ReceiptFile {
    /// Writes the receipt and returns its last part.
    static func write(
        _ path: String, _ question: BundlePartQuestion, _ client: Client
    ) async throws -> BundlePartAnswer {
        var writer = BundleWriter(
            name: path, maxSize: nil,
            remedyForSize: "This file system accepts no larger file. Use another one, such as exFAT.")
        do {
            var part = try await writer.addMessages(of: .receiptOfBundle, question, client)
            let next = part.next
            var question = BundlePartQuestion(author: part.author)
            while !part.isFinal {
                part = try await client.ask(.receiptOfBundle, question)
                try writer.add(part.frame)
                part.isFinal = part.last >= part.until
                question = BundlePartQuestion(author: part.author, after: part.last, until: part.until)
            }
            try writer.finish()
            part.next = next
            return part
        } catch {
            writer.discard()
            throw error
        }
    }
}

struct BundleStatus: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show the epoch of the bundle key, and at the centre the staged entries.")

    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard let answer: BundlesAnswer = try await fetch(.listBundles) else { return }
        Console.say(BundlesText.text(answer))
    }
}

struct BundleRekey: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "rekey", abstract: "Create a new key for bundles. Centre only; audited.",
        discussion: """
            Territories receive the new key over the network or in a receipt. The centre can still import bundles for \
            earlier keys, unless --close destroys these keys on every centre node. A territory must then receive the \
            new key and export its bundle again.
            """)

    @Flag(help: "Destroy all earlier keys.") var close = false
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let request = BundleRekeyRequest(isClosing: close)
        guard let answer: BundlesAnswer = try await fetch(.rekeyBundles, request) else { return }
        Console.say(BundlesText.text(answer))
    }
}
