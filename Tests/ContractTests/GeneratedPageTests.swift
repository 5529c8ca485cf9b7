import ArgumentParser
import Foundation
import TestSupport
import Testing
import esep

/// Generates the reference pages of commands and metrics from their help texts. `ESEP_GOLDEN=write` writes them.
struct GeneratedPageTests {
    private static let commandsIntroduction = """
        # Commands

        This page is generated from the help texts. `esep COMMAND --help` shows a command's options and examples.
        [Configuration](configuration.md) lists ports, files, environment variables and exit codes, and the
        [glossary](../concepts.md#glossary) defines terms such as territory, centre and card. An *audited* command
        writes an entry to the audit log.

        | command | description |
        |---|---|
        """

    private static let metricsIntroduction = """
        # Metrics

        Each node serves its metrics at `/metrics` in the Prometheus text format. This page is generated from their
        help texts. [Monitoring](../operating/monitoring.md) describes access to the endpoint and the alerts.

        A node exports only the metrics that apply to its role: a territory (a regional node) or a member of the centre
        (the Raft group). Only the Raft leader exports `esep_territory_*`. No label names a person, a sender or a user.

        | metric | type | description |
        |---|---|---|
        """

    private static func compare(_ lines: [String], with path: String) throws {
        let page = lines.joined(separator: "\n") + "\n"
        if ProcessInfo.processInfo.environment["ESEP_GOLDEN"] == "write" {
            try Data(page.utf8).write(to: Repository.root.appending(path: path))
        }
        #expect(try Repository.text(of: path) == page, "ESEP_GOLDEN=write writes the page")
    }

    /// Returns a row for each visible command below `parent`, in the order of the help.
    private static func rows(below parent: CommandConfiguration, named path: String) -> [String] {
        var found: [String] = []
        for command in parent.subcommands where command.configuration.shouldDisplay {
            let configuration = command.configuration
            let name = "\(path) \(command._commandName)"
            found.append("| `\(name)` | \(configuration.abstract) |")
            found += rows(below: configuration, named: name)
        }
        return found
    }

    /// Returns the type that the suffix of a metric's name implies.
    private static func kind(ofMetric name: String) -> String {
        if name.hasSuffix("_total") { return "counter" }
        return name.hasSuffix("_duration_seconds") ? "histogram" : "gauge"
    }

    @Test func theListOfCommandsIsWrittenFromTheHelp() throws {
        let rows = Self.rows(below: Esep.configuration, named: "esep")
        #expect(rows.count > 100)
        try Self.compare([Self.commandsIntroduction] + rows, with: "ops/docs/reference/commands.md")
    }

    /// Reads the sources, because no single node exports every metric.
    @Test func theListOfMetricsIsWrittenFromTheHelp() throws {
        let metric = #/"((?:esep|process)_[a-z_]+)"(?:[,:]\s*(?:\.[a-z]+,\s*)?"([^"]+)")?/#
        var names: Set<String> = []
        var help: [String: String] = [:]
        for file in try Repository.files(under: "Sources", suffix: ".swift") {
            let text = try Repository.text(of: file)
            guard text.contains("\"esep_") else { continue }
            for match in text.matches(of: metric) {
                names.insert(String(match.1))
                if let words = match.2 { help[String(match.1)] = String(words) }
            }
        }
        #expect(names.count > 60)
        var lines = [Self.metricsIntroduction]
        for name in names.sorted() {
            let words = try #require(help[name], "no help text follows the name \(name)")
            lines.append("| `\(name)` | \(Self.kind(ofMetric: name)) | \(words) |")
        }
        try Self.compare(lines, with: "ops/docs/reference/metrics.md")
    }
}
