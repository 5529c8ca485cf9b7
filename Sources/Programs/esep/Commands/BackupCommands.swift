import ArgumentParser
import Client
import ClientCommands
import Contract
import Foundation
import Law
import Node
import NodeBase
import Replication
import Terminal

struct BackupCommands: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Create and verify encrypted backups of a running node, and restore from them.",
        discussion: """
            Generate the key pair once, on a machine that runs no node. Only the private key can decrypt backups. \
            Store it and the backups of the node's keys separately from the data backups.

              esep backup key --to backup.key > backup.pub
              esep backup create --to /srv/backups/kz-75-1 --key backup.pub \\
                --keys-to /mnt/safe --keep 14 --data /var/lib/esep/kz-75-1
              esep backup restore /srv/backups/kz-75-1 --key backup.key --keys /mnt/safe \\
                --data /var/lib/esep/kz-75-1
            """,
        subcommands: [
            BackupKeyCommand.self, BackupCreate.self, BackupList.self, BackupVerify.self, BackupRestoreCommand.self,
            BackupRehearse.self,
        ])
}

struct BackupKeyCommand: Command {
    static let configuration = CommandConfiguration(
        commandName: "key", abstract: "Generate the backup key pair: write the private key and print the public key.",
        discussion: """
            Without the private key no backup can be decrypted. Keep two copies, and none on a node.

              esep backup key --to backup.key > backup.pub
            """)

    @Option(help: "A new file for the private key.") var to: String

    func execute() async throws {
        Secrecy.begin()
        let key = BackupKey.draw()
        guard !FileManager.default.fileExists(atPath: to) else {
            throw Failure("\(to) exists. Nothing was changed.", remedy: "Give a new file.")
        }
        do {
            // The mode is 600, because `Secrecy` has set the umask.
            try Data((key.text + "\n").utf8).write(to: URL(fileURLWithPath: to), options: .withoutOverwriting)
        } catch {
            throw Failure(
                "The key could not be written to \(to): \(error.localizedDescription)",
                remedy: "Give a file in a folder that you can write.")
        }
        Console.say(key.publicHalf.text)
        Console.complain("\(to) opens all backups for this public key. Keep it away from the nodes, in two copies.")
    }
}

struct BackupCreate: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Back up the data and keys of a running node.",
        discussion: """
            The node keeps serving requests. It writes the backup itself, so its OS user needs write access to the \
            folders. Backups are incremental. A backup is complete only after it has been read back, and older backups \
            are deleted only then. With --address, give absolute paths on the node's machine.

            Data can be restored only with a backup of the keys. Without --keys-to, the command therefore fails unless \
            the last backup of the keys is current, and the node can read it.

              esep backup create --to /srv/backups/kz-75-1 --key backup.pub \\
                --keys-to /mnt/safe --keep 14 --data /var/lib/esep/kz-75-1
            """)

    @Option(help: ArgumentHelp("Folder for the backups of this node.", valueName: "dir")) var to: String
    @Option(help: ArgumentHelp("File with the public key, as `esep backup key` printed it.", valueName: "file"))
    var key: String
    @Option(
        help: ArgumentHelp(
            "Also back up the keys, to this folder. Keep it apart from the data, on another medium.", valueName: "dir"))
    var keysTo: String?
    @Flag(help: "Accept a backup that no backup of the keys opens. The node's status does not count it.")
    var withoutKeys = false
    @Option(help: "Delete older backups, so that this many remain. Default: delete none.") var keep: UInt64?
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        if keep == 0 { throw ValidationError("--keep is at least 1.") }
    }

    func execute() async throws {
        if connection.data == nil {
            Console.complain("The node uses \(absolute(key)) and \(absolute(to)) on its own machine.")
        }
        let request = BackupRequest(
            to: absolute(to), keyFile: absolute(key), keysTo: keysTo.map(absolute), keep: keep,
            withoutKeys: withoutKeys ? true : nil)
        let answer = try await connection.withClient { client in
            var answer: BackupAnswer = try await client.ask(.startBackup, request)
            var bar = ProgressBar(total: nil, unit: "bytes")
            defer { bar.finish() }
            while answer.state == .running {
                bar.total = answer.total > 0 ? answer.total : nil
                bar.update(done: answer.done, count: answer.done)
                try await Task.sleep(for: .milliseconds(200))
                answer = try await client.ask(.showBackup)
            }
            return answer
        }
        if json { Console.say(answer.json) } else if let backup = answer.backup { say(answer, backup) }
        guard answer.state == .done else {
            throw Failure(
                answer.problem ?? "The node has restarted meanwhile, so no backup was made.",
                remedy: answer.remedy ?? "Repeat the command.")
        }
    }

    private func say(_ answer: BackupAnswer, _ backup: LastBackupAnswer) {
        var table = Table(.text("backup"), .text(backup.place))
        table.add("shows", "\(LocalTime.text(backup.madeAt)), position \(DisplayText.grouped(backup.position))")
        table.add("size", "\(DisplayText.bytes(answer.bytes)), new \(DisplayText.bytes(answer.newBytes))")
        if let keys = answer.keys {
            table.add("keys", "\(answer.keysMadeAt.map(LocalTime.text) ?? ""), \(keys)")
        }
        if !answer.deleted.isEmpty { table.add("deleted", answer.deleted.joined(separator: ", ")) }
        Console.say(table.text)
        for warning in answer.warnings { Console.complain("warning: \(warning)") }
    }
}

struct BackupList: Command {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the backups in a folder. Needs no key.",
        discussion: """
              esep backup list /srv/backups/kz-75-1
            """)

    @Argument(help: "Folder of `esep backup create --to`.") var folder: String
    @Flag(help: "Print JSON.") var json = false

    func execute() async throws {
        let folder = BackupFolder(absolute(folder))
        let owner = try folder.owner()
        let content = try folder.content()
        guard !json else {
            return Console.say(
                .members([
                    "node": .string(owner.node), "role": .string(owner.role), "place": .string(owner.place),
                    "cluster": .string(owner.cluster), "backups": .array(content.backups.map(\.json)),
                    "damaged": .texts(content.damaged),
                ]))
        }
        Console.say("\(owner.text), cluster \(owner.cluster)")
        var table = Table(
            .number("backup"), .text(LocalTime.at), .number("position"), .number("size"), .number("new"),
            .text("program"))
        for head in content.backups {
            table.add(
                "\(head.number)", LocalTime.text(head.madeAt), DisplayText.grouped(head.position),
                DisplayText.bytes(head.bytes), DisplayText.bytes(head.newBytes), head.program)
        }
        Console.say(table.text)
        for name in content.damaged { Console.complain("warning: the head of \(name) cannot be read") }
    }
}

extension BackupHead {
    fileprivate var json: JSONValue {
        .members([
            "backup": .count(UInt64(number)), "made_at": .string(madeAt), "position": .count(position),
            "bytes": .count(bytes), "new_bytes": .count(newBytes), "program": .string(program),
            "level": .count(UInt64(level)),
        ])
    }
}

struct BackupVerify: Command {
    static let configuration = CommandConfiguration(
        commandName: "verify", abstract: "Read all backups in a folder and check that they can be restored.",
        discussion: """
            Every byte is compared with its digest. With --key and --keys, every backup is also decrypted, and SQLite \
            checks its database in a temporary file. Only then is a backup called good. Exit status 1 means that a \
            backup is damaged, lacks its keys, or was not checked in full.

              esep backup verify /srv/backups/kz-75-1 --key backup.key --keys /mnt/safe
              esep backup verify /srv/backups/kz-75-1 --bytes-only
            """)

    @Argument(help: "Folder of `esep backup create --to`.") var folder: String
    @Option(help: ArgumentHelp("The private key.", valueName: "file")) var key: String?
    @Option(help: ArgumentHelp("File or folder with the backup of the node's keys.", valueName: "file"))
    var keys: String?
    @Option(help: ArgumentHelp("Folder for the temporary file. Default: TMPDIR or /tmp.", valueName: "dir"))
    var scratch: String?
    @Flag(help: "Succeed if the bytes are intact, although a restore was not checked. Needs no keys.")
    var bytesOnly = false
    @Flag(help: "Print JSON.") var json = false

    mutating func validate() throws {
        guard (key == nil) == (keys == nil) else { throw ValidationError("Give --key and --keys together.") }
    }

    func execute() async throws {
        Secrecy.begin()
        let check = try BackupCheck(
            absolute(folder), key: key.map(absolute), keys: keys.map(absolute), scratch: scratchFolder(scratch))
        let progress = ShownProgress(unit: "bytes")
        let (verdicts, damaged) = try check.run(progress: progress.update)
        progress.finish()
        if json {
            let lines = verdicts.map { verdict in
                JSONValue.members([
                    "backup": .count(UInt64(verdict.head.number)), "made_at": .string(verdict.head.madeAt),
                    "passed": .bool(passes(verdict)), "finding": .text(verdict.fault),
                    "unchecked": .text(unchecked(verdict)),
                ])
            }
            Console.say(.members(["backups": .array(lines), "damaged": .texts(damaged)]))
        } else {
            var table = Table(.number("backup"), .text(LocalTime.at), .text("verdict"))
            for verdict in verdicts {
                table.add(
                    "\(verdict.head.number)", LocalTime.text(verdict.head.madeAt),
                    verdict.fault ?? unchecked(verdict).map { "bytes intact; \($0)" }
                        ?? "good: the keys open it, and its database is intact")
            }
            Console.say(table.text)
            for name in damaged { Console.complain("warning: the head of \(name) cannot be read") }
        }
        guard verdicts.allSatisfy({ $0.fault == nil }), damaged.isEmpty else { throw ExitCode(1) }
        guard !verdicts.isEmpty else {
            throw Failure("\(folder) holds no complete backup.", remedy: "Make one: `esep backup create`.")
        }
        guard verdicts.allSatisfy(passes) else {
            throw Failure(
                "The bytes are intact, but it is unknown whether the backups can be restored.",
                remedy: (key == nil ? "Give --key and --keys" : "Give --scratch a folder with more space")
                    + ", or accept this check with --bytes-only.")
        }
    }

    /// Returns what the check has left out; nil if it has shown that the backup can be restored.
    private func unchecked(_ verdict: BackupCheck.Verdict) -> String? {
        key == nil ? "keys and database were not checked" : verdict.unchecked
    }

    private func passes(_ verdict: BackupCheck.Verdict) -> Bool {
        verdict.fault == nil && (bytesOnly || unchecked(verdict) == nil)
    }
}

struct BackupRestoreCommand: Command {
    static let configuration = CommandConfiguration(
        commandName: "restore", abstract: "Restore a node from a backup into a new directory.",
        discussion: """
            Make sure that the old node is no longer running. The command prints the next step. A restored territory \
            node gets a new seat (its identity as the writer of one log). A single-voter centre continues after `esep \
            node moved`. A member of a larger centre must join as a new node.

              esep backup restore /srv/backups/kz-75-1 --key backup.key --keys /mnt/safe \\
                --to 2026-12-20T18:00 --data /var/lib/esep/kz-75-1 --dry-run
            """)

    @Argument(help: "Folder of `esep backup create --to`.") var folder: String
    @Option(help: ArgumentHelp("The private key.", valueName: "file")) var key: String
    @Option(help: ArgumentHelp("File or folder with the backup of the node's keys.", valueName: "file"))
    var keys: String
    @Option(help: ArgumentHelp("An empty or new directory for the node.", valueName: "dir")) var data: String
    @Option(
        help: ArgumentHelp(
            "Use the newest backup that is not after this time (UTC+5) or position. Default: the newest.",
            valueName: "time|position"))
    var to: RestoreLimit?
    @Option(help: NewSecretFile.help)
    var secretFile: String?
    @Flag(help: "Restore the backup even if SQLite finds damage in its database.") var damaged = false
    @Flag(help: "Restore even if the keys lack some data or passwords, or if later data can exist elsewhere.")
    var incomplete = false
    @Flag(help: "Check the backup and the directory without restoring.") var dryRun = false
    @Flag(help: "Print JSON.") var json = false

    func execute() async throws {
        Secrecy.begin()
        let restore = try BackupRestore(
            from: absolute(folder), key: absolute(key), keys: absolute(keys), limit: to?.limit)
        if !json { say(restore.choice) }
        guard incomplete || !restore.choice.isIncomplete else {
            let lacks = json ? restore.choice.lacks : []
            throw Failure(
                (lacks + ["The restored node would be incomplete. Nothing was restored."]).joined(separator: " "),
                remedy: "Give another backup or later keys, or accept the loss with --incomplete.")
        }
        let secret = try NewSecretFile(secretFile, data: data, holding: restore.secret)
        var next = try restore.stepAfterEarlierRun(to: absolute(data), secretFile: secret.path)
        if next == nil {
            next = try run(restore, secret)
        } else {
            Console.complain("This backup was restored there already. Nothing was changed.")
        }
        if next != nil { secret.announce() }
        if json { return Console.say(Self.json(restore.choice, next)) }
        guard let next else { return Console.say("Nothing was restored.") }
        Console.say("restored to \(absolute(data))")
        Console.say(next)
    }

    /// Returns the next step for the operator; nil after a dry run.
    private func run(_ restore: BackupRestore, _ secret: NewSecretFile) throws -> String? {
        let progress = ShownProgress(unit: "bytes")
        defer { progress.finish() }
        guard !dryRun else {
            try restore.check(
                to: absolute(data), secretFile: secret.path, acceptsDamage: damaged, progress: progress.update)
            return nil
        }
        return try restore.run(
            to: absolute(data), secretFile: secret.path, acceptsDamage: damaged, progress: progress.update)
    }

    private func say(_ choice: BackupRestore.Choice) {
        var table = choice.table
        table.add("size", DisplayText.bytes(choice.head.bytes))
        table.add("keys from", LocalTime.text(choice.keysMadeAt))
        Console.say(table.text)
        if let newest = choice.newest {
            Console.say(
                "It lacks what the newest backup has: up to position \(DisplayText.grouped(newest.position)), "
                    + LocalTime.text(newest.madeAt))
        }
        for lack in choice.lacks { Console.complain("warning: \(lack)") }
    }

    private static func json(_ choice: BackupRestore.Choice, _ next: String?) -> JSONValue {
        .members([
            "place": .string(choice.place), "made_at": .string(choice.head.madeAt),
            "position": .count(choice.head.position), "newest_position": .count(choice.newest?.position),
            "keys_made_at": .string(choice.keysMadeAt), "warnings": .texts(choice.lacks),
            "restored": .bool(next != nil),
            "next": .text(next),
        ])
    }
}

extension BackupRestore.Choice {
    /// First rows of a table about the chosen backup.
    var table: Table {
        var table = Table(.text("backup"), .text(place))
        table.add("node", head.owner.text)
        table.add("shows", "\(LocalTime.text(head.madeAt)), position \(DisplayText.grouped(head.position))")
        return table
    }
}

/// Time such as `2026-12-20T18:00`, day such as `2026-12-20` or `20.12.2026`, or position such as `123456`.
struct RestoreLimit: ExpressibleByArgument {
    var limit: BackupRestore.Limit

    init?(argument: String) {
        if let position = UInt64(argument) {
            limit = .position(position)
            return
        }
        do {
            if let moment = try Spelling.time(argument) {
                guard moment >= 0 else { return nil }
                limit = .moment(UInt64(moment))
            } else if let day = try Spelling.day(argument), day.number >= 0 {
                // A day includes its last moment in UTC+5.
                limit = .moment((UInt64(day.number) + 1) * 86_400_000 - 5 * 3_600_000 - 1)
            } else {
                return nil
            }
        } catch {
            // A time or day with two meanings could restore more than was asked for.
            return nil
        }
    }
}

extension BackupOwner {
    /// The node with its place: `kz-75-1, territory KZ-75` or `centre-1, centre`.
    var text: String { role == place ? "\(node), \(role)" : "\(node), \(role) \(place)" }
}
