import ArgumentParser
import Client
import ClientCommands
import Contract
import Foundation
import Law
import Node
import NodeBase
import Terminal

struct NodeReport: Command {
    static let configuration = CommandConfiguration(
        commandName: "report", abstract: "Write a diagnostic report for support, without personal data.",
        discussion: """
            The report is a text file. Read it before you pass it on: its first lines say what it contains. At a \
            stopped node it has the result of `esep node verify` instead of the state and the last log messages.

              esep node report --to report.txt --data kz-75-1

            Without --data, the report covers the running node at each address, without settings and file sizes. The \
            exit status is 1 if a node is missing from it.
            """)

    @Option(help: ArgumentHelp("A new file for the report.", valueName: "file")) var to: String
    @Option(help: ArgumentHelp("The operator's secret, if its file has moved.", valueName: "file"))
    var secretFile: String?
    @Flag(help: "Do not verify the files of a stopped node. Verification can take a long time.") var withoutVerify =
        false
    @OptionGroup var connection: Connection

    mutating func validate() throws {
        guard connection.data != nil || secretFile == nil && !withoutVerify else {
            throw ValidationError("--secret-file and --without-verify need --data.")
        }
    }

    func execute() async throws {
        Secrecy.begin()
        let path = absolute(to)
        guard !FileManager.default.fileExists(atPath: path) else {
            throw Failure("\(to) exists already. Nothing was written.", remedy: "Name a new file with --to.")
        }
        let now = Moments.value(milliseconds: Int64(Date().timeIntervalSince1970 * 1000))
        var report = SupportReport(madeAt: now, isRemote: connection.data == nil)
        var missing: [String] = []
        if let data = connection.data {
            try await addLocalNode(data, to: &report)
        } else {
            missing = try await addRemoteNodes(to: &report)
        }
        guard FileManager.default.createFile(atPath: path, contents: Data(report.text.utf8)) else {
            throw Failure("\(to) cannot be written.", remedy: "Name a file in a folder that you may write to.")
        }
        Console.say("\(to): \(DisplayText.bytes(UInt64(report.text.utf8.count))). Read it before you pass it on.")
        guard missing.isEmpty else {
            throw Failure(
                "The report is incomplete for \(missing.joined(separator: ", ")).",
                remedy: "Run `esep node report --to FILE --data DIR` on each of these machines.")
        }
    }

    private func addLocalNode(_ data: String, to report: inout SupportReport) async throws {
        let directory = NodeDirectory(absolute(data))
        guard directory.isInitialised else {
            throw Failure("\(data) is no directory of a node.", remedy: "Give the right --data.")
        }
        report.add(directory)
        do {
            try await addState(of: connection, to: &report)
        } catch let failure as Failure {
            report.add("Not running", failure.sentence)
            if !withoutVerify { report.add("Verified files", await verification(data)) }
        }
    }

    /// Returns the addresses whose part is incomplete. Throws if that holds for all of them.
    private func addRemoteNodes(to report: inout SupportReport) async throws -> [String] {
        let nodes = try connection.eachNode()
        var missing: [String] = []
        for (address, node) in nodes {
            report.add("Address", address, isMasked: false)
            do {
                try await addState(of: node, to: &report)
            } catch {
                missing.append(address)
                guard missing.count < nodes.count else { throw error }
                let reason = (error as? Failure)?.sentence ?? (error as? ProblemAnswer)?.detail.text ?? "\(error)"
                Console.complain(reason)
                report.add("Incomplete", reason)
            }
        }
        return missing
    }

    /// Adds the answers of the running node.
    private func addState(of node: Connection, to report: inout SupportReport) async throws {
        try await node.withClient { client in
            do {
                var node: NodeStatusAnswer = try await client.ask(.showNode)
                // These lists name records.
                node.seating = node.seating?.withoutRecords
                report.add("Node", node.json)
                let cluster: ClusterStatusAnswer = try await client.ask(.showStatus)
                report.add("Cluster", cluster.withoutRecords.json)
            } catch let problem as ProblemAnswer where problem.code == "damaged" {
                report.add("Damage", problem.detail.text)
            }
            let metrics = String(decoding: try await client.metrics().dropLast(), as: UTF8.self)
            report.add("Metrics", metrics, isMasked: false)
            let messages: [LogMessageAnswer] = try await client.list(.listLogMessages)
            report.add("Last log messages", messages.map { "\($0.at) \($0.level) \($0.text)" }.joined(separator: "\n"))
        }
    }

    /// Returns the result of each check of a stopped node's files.
    private func verification(_ data: String) async -> String {
        let shown = ShownProgress(unit: "rows")
        defer { shown.finish() }
        let options = OpenOptions(directory: absolute(data), secretFile: secretFile.map(absolute))
        do throws(NodeError) {
            let report = try await Wiring.house.verify(options, accountsOnly: false, progress: shown.update)
            return report.checks.map { "\($0.name): \($0.verdict.rawValue). \($0.finding)" }.joined(separator: "\n")
        } catch {
            return "not verified: \(error.sentence)"
        }
    }
}

extension ClusterStatusAnswer {
    fileprivate var withoutRecords: ClusterStatusAnswer {
        switch self {
        case .centre(var centre):
            for place in centre.territories.indices {
                centre.territories[place].seating = centre.territories[place].seating?.withoutRecords
            }
            return .centre(centre)
        case .territory(var territory):
            territory.seating = territory.seating?.withoutRecords
            return .territory(territory)
        }
    }
}

extension SeatingAnswer {
    fileprivate var withoutRecords: SeatingAnswer {
        var answer = self
        answer.moved = []
        answer.discrepancies = []
        return answer
    }
}
