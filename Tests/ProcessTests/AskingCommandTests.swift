import TestSupport
import Testing

extension ProcessTests {
    /// Runs every command that only asks a node, once without and once with its optional arguments.
    @Suite struct AskingCommands {
        /// Calls with their optional arguments in brackets. A record that does not exist is enough: the node refuses
        /// it.
        private static let calls = """
            account count
            account list [--type 1 --limit 5 --basis b --purpose p]
            account show 1/2026/00000001 --type 1 [--basis b --purpose p]
            account undecided [1/2026/00000001 --limit 5 --basis b --purpose p]
            approve list [--json]
            bundle status [--json]
            catalogue codes [correction_reason --json]
            catalogue codes correction_reason
            catalogue editions [--json]
            catalogue show [CR-1]
            catalogue show --rules [--json]
            catalogue show --json [--at 2026-01-01]
            catalogue show CR-1 --schema [--at 2026-01-01]
            catalogue show CR-1 --example [--at 2026-01-01]
            centre drain --dry-run [--json]
            centre member list [--all]
            cluster check [--node centre-1]
            cluster check --nagios
            cluster config [--json]
            cluster status [--json]
            collection list [--from 2026-01-01]
            desk applicants [--limit 5]
            desk letter KZ-75/2026/RQ-1/000001-P [--basis b --purpose p]
            desk list [--proceeding REQUEST --late --limit 5]
            desk searches [--limit 5]
            desk show KZ-75/2026/RQ-1/000001-P [--language kk]
            discrepancy list [--territory KZ-75 --kind CR-1 --limit 5]
            discrepancy show 2026/00000001 --field victims_count [--basis b --purpose p]
            feed statistics
            finding list [--territory KZ-75 --code V109 --kind CR-1 --open --limit 5]
            held list [--territory KZ-75 --code V209 --kind CR-1 --confirmed --by officer --limit 5]
            journal evidence --policies PO-1 [--from 2026-01-01 --to 2026-12-31]
            journal heads [--limit 5]
            journal proof 2026/00000001 [--json]
            journal show [--officer a --action officer.added --from 2026-01-01 --to 2026-12-31 --limit 5]
            node status [--nagios]
            officer list [--json]
            outbox list [--limit 5]
            person candidates [2026/00000001 --limit 5]
            person conflicts [--limit 5]
            person find --iin 850707100017 --basis b --purpose p [--language kk]
            personal expired --basis b --purpose p [--limit 5]
            personal plan --iin 850707100017 --basis b --purpose p [--json]
            personal status [1]
            personal status [--limit 5]
            product withheld [--json]
            query CR-1 [--by territory --period 2026]
            reconciliation list [--territory KZ-75 --limit 5]
            record history 2026/00000001 [--basis b --purpose p]
            record list [--territory KZ-75 --kind CR-1 --limit 5]
            record paper 2026/00000001 [--basis b --purpose p]
            record search --iin 850707100017 --basis b --purpose p [--json]
            record unsent [--json]
            record show 2026/00000001 [--basis b --purpose p]
            report due [--from 2026-01-01 --to 2026-03-31]
            report list [--json]
            report run 1-M --period 2026-01 [--compare 2025-01]
            resource authority
            resource list [--json]
            sender league --period 2026-01 [--territory KZ-75]
            sender list [--json]
            sender missing --period 2026-01 [--json]
            sender sample POLICE-75 --period 2026-01 [--limit 5]
            territory list [--json]
            territory show [--json]
            """

        /// Commands with other tests: they change something, write files, or read documents.
        private static let others: Set = [
            "approve request", "approve withdraw", "backup create", "bundle export", "bundle import", "bundle receipt",
            "bundle rekey", "catalogue check", "catalogue enact", "catalogue export", "cert issue", "centre member add",
            "collection assign", "collection confirm", "collection take",
            "centre member demote", "centre member promote", "centre member rekey", "centre member remove",
            "centre member replace",
            "centre member transfer", "centre recover go-on", "cluster token", "desk answer", "desk take",
            "discrepancy resolve", "generate", "node stop", "node trust-clock", "officer add", "officer disable",
            "officer add-list", "officer reset-list", "officer suspend", "officer resume",
            "held confirm", "held reopen", "officer password", "officer reset", "officer token", "outbox confirm",
            "outbox release", "outbox take",
            "person link", "person part", "person review", "person unlink",
            "personal block", "personal certify", "personal destroy", "personal disclose", "personal hold",
            "personal release",
            "personal unblock", "product build", "record cancel", "record restore",
            "record correct", "record join", "record transfer",
            "register", "report place", "sender register", "sender revoke", "sign-in", "sign-out", "territory add",
            "territory reseat", "territory retire", "node report", "record export", "sender close", "resource connect",
            "resource disconnect", "account decide",
        ]

        /// Returns the names of all commands below this one that can ask a node at an address.
        private static func asking(_ command: Reading, _ path: [String] = []) -> [String] {
            let names = command["arguments"].list.flatMap { $0["names"].list.compactMap { $0["name"].text } }
            let below = command["subcommands"].list.flatMap { asking($0, path + [$0["commandName"].text ?? ""]) }
            return (names.contains("address") && !path.isEmpty ? [path.joined(separator: " ")] : []) + below
        }

        @Test func everyCommandAsksWithAndWithoutItsOptionalArguments() throws {
            let cluster = try TestCluster()
            for line in Self.calls.split(separator: "\n") {
                let parts = line.split(separator: "[")
                let needed = parts[0].split(separator: " ").map(String.init)
                let optional = parts.dropFirst().flatMap { $0.dropLast().split(separator: " ").map(String.init) }
                for call in optional.isEmpty ? [needed] : [needed, needed + optional] {
                    let result = try cluster.centre.run(call)
                    let isRight = (0..<64).contains(result.status) && !result.errors.contains("is empty")
                    #expect(isRight, "\(result)")
                }
            }
        }

        @Test func everyCommandThatAsksANodeIsListedHere() throws {
            let known = Self.asking(try Program.run(["--experimental-dump-help"]).json["command"])
            let lines = Self.calls.split(separator: "\n")
            let missing = known.filter { name in
                !Self.others.contains(name) && !lines.contains { $0 == name || $0.hasPrefix(name + " ") }
            }
            #expect(missing == [])
        }
    }
}
