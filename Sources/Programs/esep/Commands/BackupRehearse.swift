import ArgumentParser
import Client
import ClientCommands
import Contract
import Dispatch
import Foundation
import Node
import NodeBase
import Replication
import Terminal

struct BackupRehearse: Command {
    static let configuration = CommandConfiguration(
        commandName: "rehearse", abstract: "Restore a backup into a temporary folder, check the result, and delete it.",
        discussion: """
            The folder needs room for the node's store, and holds its keys for a while: use a machine that you trust. \
            `esep node status` and the metrics of the node show the result after its next backup, or at once with \
            --data. Exit status 1 means that the backup cannot be restored.

              esep backup rehearse /srv/backups/kz-75-1 --key backup.key --keys /mnt/safe
            """)

    @Argument(help: "Folder of `esep backup create --to`.") var folder: String
    @Option(help: ArgumentHelp("The private key.", valueName: "file")) var key: String
    @Option(help: ArgumentHelp("File or folder with the backup of the node's keys.", valueName: "file"))
    var keys: String
    @Option(
        help: ArgumentHelp(
            "Use the newest backup that is not after this time (UTC+5) or position. Default: the newest.",
            valueName: "time|position"))
    var to: RestoreLimit?
    @Option(
        help: ArgumentHelp(
            "The directory of the running node, if it is on this machine. Its position is compared, too.",
            valueName: "dir"))
    var data: String?
    @Option(help: ArgumentHelp("Folder for the temporary files. Default: TMPDIR or /tmp.", valueName: "dir"))
    var scratch: String?
    @Flag(help: "Print JSON.") var json = false

    func execute() async throws {
        Secrecy.begin()
        let backups = absolute(folder)
        let restore = try BackupRestore(
            from: backups, key: absolute(key), keys: absolute(keys), limit: to?.limit)
        let rehearsal = try BackupRehearsal(restore, from: backups, node: data.map(absolute))
        let temporary = try BackupRehearsal.makeFolder(in: scratchFolder(scratch))
        let signals = deletesOnSignal(temporary)
        defer { for source in signals { source.cancel() } }
        let progress = ShownProgress(unit: "bytes")
        let outcome = try await rehearsal.run(in: temporary, by: Wiring.house, progress: progress.update)
        progress.finish()
        let position = await positionOfNode()
        if json {
            Console.say(Self.json(rehearsal.choice, outcome, position))
        } else {
            say(rehearsal.choice, outcome, position)
        }
        for warning in outcome.warnings { Console.complain("warning: \(warning)") }
        guard outcome.fault == nil else { throw ExitCode(1) }
    }

    /// Returns the position of the running node; nil without `--data`, or if the node does not answer.
    private func positionOfNode() async -> UInt64? {
        guard let data, let connection = try? Connection.parse(["--data", data]) else { return nil }
        return try? await connection.withClient { client -> UInt64? in
            let node: NodeStatusAnswer = try await client.ask(.showNode)
            if let group = node.health?.group { return group.applied }
            let status: ClusterStatusAnswer = try await client.ask(.showStatus)
            guard case .territory(let territory) = status else { return nil }
            return territory.last
        }
    }

    private func say(_ choice: BackupRestore.Choice, _ outcome: BackupRehearsal.Outcome, _ position: UInt64?) {
        var table = choice.table
        if let position { table.add("running node", "position \(DisplayText.grouped(position))") }
        if data != nil, position == nil { table.add("running node", "no answer, so its position was not compared") }
        for check in outcome.checks { table.add(check.name, "\(check.verdict.rawValue): \(check.finding)") }
        table.add("took", DisplayText.age(outcome.seconds))
        table.add("result", outcome.fault ?? "The backup can be restored.")
        Console.say(table.text)
        for lack in choice.lacks { Console.complain("warning: \(lack)") }
    }

    private static func json(
        _ choice: BackupRestore.Choice, _ outcome: BackupRehearsal.Outcome, _ position: UInt64?
    ) -> JSONValue {
        .members([
            "backup": .count(UInt64(choice.head.number)), "place": .string(choice.place),
            "made_at": .string(choice.head.madeAt), "position": .count(choice.head.position),
            "node_position": .count(position), "seconds": .count(outcome.seconds),
            "passed": .bool(outcome.fault == nil), "finding": .text(outcome.fault),
            "checks": .array(outcome.checks.map(\.json)), "warnings": .texts(choice.lacks + outcome.warnings),
        ])
    }
}

/// Deletes a folder when the process is interrupted, because the restored files in it include the node's keys. This
/// holds until the sources are cancelled.
private func deletesOnSignal(_ folder: String) -> [any DispatchSourceSignal] {
    [SIGINT, SIGTERM, SIGHUP].map { (number: Int32) -> any DispatchSourceSignal in
        signal(number, SIG_IGN)
        let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
        source.setEventHandler {
            try? FileManager.default.removeItem(atPath: folder)
            exit(128 + number)
        }
        source.resume()
        return source
    }
}

/// Returns the folder for temporary files.
func scratchFolder(_ given: String?) -> String { given.map(absolute) ?? FileManager.default.temporaryDirectory.path }
