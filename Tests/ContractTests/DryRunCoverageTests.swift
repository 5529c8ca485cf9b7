import ArgumentParser
import Contract
import TestSupport
import Testing
import esep

/// Fails if a command or an operation has a dry run that no test compares with the real one.
@Suite struct DryRunCoverageTests {
    /// Operation behind each command. `DryRunPropertyTests` fails unless it has every operation with `dry_run`.
    private static let operations: [String: Contract.Operation] = [
        "cluster config": .changeConfig, "centre member add": .changeMembers, "centre member promote": .changeMembers,
        "centre member demote": .changeMembers, "centre member remove": .changeMembers,
        "centre member replace": .changeMembers, "centre member rekey": .changeMembers,
        "centre member transfer": .transferLead, "centre drain": .drainCentre, "centre recover go-on": .changeMembers,
        "territory add": .changeBody, "territory retire": .changeBody, "territory reseat": .changeBody,
        "record transfer": .transferRecords, "held confirm": .confirmHeld, "personal block": .changePersonal,
        "personal unblock": .changePersonal, "personal destroy": .changePersonal, "personal hold": .holdPersonal,
        "personal release": .holdPersonal, "bundle import": .importBundle, "register": .submitDocuments,
    ]

    /// Tests of the operations that take `check=only`.
    private static let testsOfChecks: [Contract.Operation: (file: String, name: String)] = [
        .importBundle: ("NodeTests/DryRunOfBundleTests", "aCheckOfAFrameIsRefusedExactlyIfItsImportIs"),
        .submitDocuments: ("NodeTests/DryRunTests", "theCheckGivesTheOutcomesOfTheLoad"),
        .openProceeding: ("NodeTests/DryRunPropertyTests", "aCheckOfAnOpeningCardHasTheOutcomeOfItsRegistration"),
    ]

    /// Tests of the commands that need no running node.
    private static let testsOfCommands: [String: (file: String, name: String)] = [
        "backup restore": ("ReplicationTests/BackupInputTests", "aDryRunOfARestoreIsRefusedExactlyIfTheRestoreIs"),
        "node adopt": ("NodeTests/AdoptingTests", "aDryRunOfAnAdoptionHasTheResultOfTheAdoption"),
    ]

    private static func commandsWithDryRun(below parent: any ParsableCommand.Type, _ path: [String]) -> [String] {
        parent.configuration.subcommands.flatMap { command -> [String] in
            let path = path + [command._commandName]
            guard command.configuration.subcommands.isEmpty else { return commandsWithDryRun(below: command, path) }
            let lines = Esep.helpMessage(for: command, includeHidden: true, columns: 200).split(separator: "\n")
            let hasDryRun = lines.contains { $0.hasPrefix("  --dry-run ") || $0.hasPrefix("  --check ") }
            return hasDryRun ? [path.joined(separator: " ")] : []
        }
    }

    @Test func everyDryRunIsComparedWithItsRealCommand() throws {
        let commands = Set(Self.commandsWithDryRun(below: Esep.self, []))
        #expect(commands == Set(Self.operations.keys).union(Self.testsOfCommands.keys))
        let checks = Contract.Operation.all.filter { $0.row.query.contains { $0.name == "check" } }
        #expect(Set(checks) == Set(Self.testsOfChecks.keys))
        for (command, operation) in Self.operations {
            #expect(operation.hasDryRun || checks.contains(operation), "\(command)")
        }
        for (file, name) in Array(Self.testsOfChecks.values) + Array(Self.testsOfCommands.values) {
            #expect(try Repository.text(of: "Tests/\(file).swift").contains("@Test func \(name)("), "\(name)")
        }
    }
}
