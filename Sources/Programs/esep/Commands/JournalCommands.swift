import Admin
import ArgumentParser
import Client
import ClientCommands
import Contract
import Foundation
import Law
import Terminal

struct JournalCommands: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "journal",
        abstract: "Query the audit log, and prove that it has not been altered.",
        subcommands: [
            JournalShow.self, JournalEvidence.self, JournalHeads.self, JournalProof.self, JournalCheckProof.self,
        ])
}

struct JournalProof: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "proof", abstract: "Create an inclusion proof for a document, an audited read or a decision.",
        discussion: """
            The proof contains no personal data. `esep journal check-proof` checks it on any machine, without a node.

              esep journal proof 2026/00000123 --to proof.txt --data centre
              esep journal proof KZ-75/12 --head kept.txt --to entry.txt --data centre

            The second command names log and index, as `esep journal show` prints them. With --head, the proof also \
            shows that nothing was changed since the head that you kept.
            """)

    @Argument(help: "Number of a document, or log and index of an entry: KZ-75/12.") var entry: String
    @Option(help: ArgumentHelp("A signed tree head or proof that you saved earlier.", valueName: "file")) var head:
        String?
    @Option(help: ArgumentHelp("File for the proof. Default: standard output.", valueName: "file")) var to: String?
    @Flag(help: "Replace the file of --to if it exists.") var replace = false
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let since = try head.map { String(try ProofCheck.keptSize(textFile($0))) }
        let query = [("entry", entry), ("since", since)]
        let answer: ProofAnswer = try await connection.withClient { try await $0.ask(.proveEntry, query: query) }
        if let to { try textToFile(answer.proof, to, replaces: replace) }
        if json { return Console.say(answer.json) }
        guard let to else { return Console.write(Array(answer.proof.utf8), to: STDOUT_FILENO) }
        let kept = head.map { " --head \($0.shellWord)" } ?? ""
        let covered =
            answer.provenIndex == answer.index
            ? ""
            : """
            \nThe entry is older than the tree. The proof names entry \(answer.provenIndex), whose digest covers the \
            log up to there as a whole.
            """
        Console.say(
            """
            \(to) proves entry \(answer.index) of the log \(answer.log) (author \(answer.author)) in a tree of \
            \(answer.size) entries.\(covered)
            Check it: esep journal check-proof \(to.shellWord)\(kept) --authority tls/authority.pem
            """)
    }
}

struct JournalCheckProof: Command {
    static let configuration = CommandConfiguration(
        commandName: "check-proof", abstract: "Verify a proof offline, without a node.",
        discussion: """
            Get the CA certificate from a node that you trust, and compare its fingerprint. Exit status 1 means that \
            the proof is invalid, and the message says why.

              esep journal check-proof proof.txt --head kept.txt --authority authority.pem
            """)

    @Argument(help: "File written by `esep journal proof`.") var file: String
    @Option(help: ArgumentHelp("A signed tree head or proof that you saved earlier.", valueName: "file")) var head:
        String?
    @Option(help: ArgumentHelp("The cluster's CA certificate.", valueName: "pem")) var authority: String?
    @Option(
        help: ArgumentHelp(
            "Key of a territory node, from cosigner.pub in its directory. Can be repeated.", valueName: "file"))
    var cosigner: [String] = []
    @Flag(help: "Print JSON.") var json = false

    func execute() async throws {
        let check = try ProofCheck(
            authority: try authority.map { try credentialFile($0, .certificate) }, kept: try head.map(textFile),
            cosigners: try cosigner.map(textFile))
        let finding = try check.check(textFile(file))
        if json { return Console.say(Self.value(finding)) }
        var lines = [
            "The proof holds: entry \(finding.index) of author \(finding.author) is in the tree.",
            "tree            \(finding.tree), \(finding.size) entries",
            "digest          \(finding.digest)",
        ]
        if let size = finding.keptSize {
            lines.append("kept head       \(size) entries, and nothing was changed since")
        }
        if finding.isRecovered { lines.append("recovery        the centre lost its quorum after the kept head") }
        let names = finding.cosigners + finding.others.map { $0 + " (key not given: --cosigner)" }
        lines.append("countersigned   " + (names.isEmpty ? "by nobody" : "by " + names.joined(separator: ", ")))
        Console.say(lines.joined(separator: "\n"))
    }

    private static func value(_ finding: ProofCheck.Finding) -> JSONValue {
        .members([
            "holds": .bool(true), "author": .count(finding.author), "index": .count(finding.index),
            "digest": .string(finding.digest), "tree": .string(finding.tree), "size": .count(finding.size),
            "kept_size": .count(finding.keptSize), "recovered": .bool(finding.isRecovered),
            "cosigners": .texts(finding.cosigners),
            "unchecked_cosigners": .texts(finding.others),
        ])
    }
}
