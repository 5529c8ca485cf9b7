package import ArgumentParser
import ClientCommands
import NodeBase
import Terminal

/// The program `esep`. It runs a node, and it is the command-line client of all nodes.
@main
package struct Esep: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "esep",
        abstract: "A replicated store for the legal statistics of Kazakhstan.",
        discussion: """
            Each territory registers documents in its own SQLite shard, also offline. It sends its log over \
            compressed TCP with mutual TLS to the centre, a Raft group of 1, 3 or 5 nodes. The centre merges the \
            records field by field. Only the centre holds the special accounts, the national registers of the law.

            To try it:
              esep node init --role centre --data centre --listen 127.0.0.1:7510
              esep node start --data centre &
              token=$(esep cluster token --territory KZ-75 --data centre)
              esep node join --token "$token" --data kz-75
              esep node start --data kz-75 &
              esep generate --kind all --territory KZ-75 --count 1000 --seed 1 \\
                > cards.ndjson
              esep register --kind auto --file cards.ndjson --data kz-75
              esep cluster status --data centre

            Commands that ask a node need --data DIR (the node's directory, which contains its socket) or --address \
            URL. Officers first sign in with esep sign-in; programs use a token.

            Tables fit the width of the terminal. In a pipe or a file, each row is one line.

            Exit: 0 done, 1 failed, 2 some documents were rejected, 3 a second officer must agree (nothing was done \
            yet), 64 wrong usage.
            """,
        version: Release.version,
        groupedSubcommands: [
            CommandGroup(
                name: "Cluster",
                subcommands: [
                    NodeCommands.self, ClusterCommands.self, CentreCommands.self, TerritoryCommands.self,
                    BackupCommands.self, BundleCommands.self, CertificateCommands.self, BenchCommand.self,
                    OfficerCommands.self, SignInCommand.self, SignOutCommand.self, ApproveCommands.self,
                ]),
            CommandGroup(
                name: "Card",
                subcommands: [
                    RegisterCommand.self, RecordCommands.self, DiscrepancyCommands.self, FindingCommands.self,
                    ReconciliationCommands.self, SenderCommands.self, GenerateCommand.self,
                ]),
            CommandGroup(
                name: "National answer",
                subcommands: [
                    PersonCommands.self, AccountCommands.self, ReportCommands.self, CollectionCommands.self,
                    ProductCommands.self, FeedCommand.self,
                ]),
            CommandGroup(
                name: "Law",
                subcommands: [
                    CatalogueCommands.self, DeskCommands.self, PersonalCommands.self, OutboxCommands.self,
                    JournalCommands.self,
                ]),
        ])

    package init() {}

    package static func main() async {
        await Table.$screenWidth.withValue(Console.screenWidth) { await main(nil) }
    }
}
