import Contract
import Terminal

/// Text about the last known condition of nodes.
enum NodeReportText {
    /// Returns a table with a row for each node, and the last errors below it. Empty if no node has reported.
    static func table(_ territories: [TerritoryAnswer]) -> String {
        var table = emptyTable(of: "territory")
        for one in territories {
            guard let report = one.report else { continue }
            table.add([territories.title(of: one)] + cells(report))
        }
        guard !table.isEmpty else { return "" }
        let errors = territories.compactMap { one in
            one.report?.lastError.map { "\(territories.title(of: one)): last error \(text($0))" }
        }
        let single = territories.compactMap { one in
            one.report?.oneCopySince.map { "\(territories.title(of: one)): \(oneCopy(since: $0))" }
        }
        return ([table.text] + single + errors).joined(separator: "\n")
    }

    /// Returns a table with a row for each member of the centre. The values of a member without a report are unknown.
    static func table(members: [(name: String, report: NodeReportAnswer?)]) -> String {
        var table = emptyTable(of: "member")
        for (name, report) in members { table.add([name] + cells(report)) }
        return table.text
    }

    private static func emptyTable(of subject: String) -> Table {
        Table(
            .text(subject), .text("release"), .number("disk free"), .text("certificate until"), .text("last backup"),
            .text("rehearsed restore"), .text("reported (UTC+5)"))
    }

    /// Returns the six cells after the name of a node.
    private static func cells(_ report: NodeReportAnswer?) -> [String] {
        guard let report else { return Array(repeating: "?", count: 6) }
        return rows(report).dropLast().map { $0.value } + [LocalTime.text(report.at)]
    }

    /// Returns names and values of a report, for a table of one node.
    static func rows(_ report: NodeReportAnswer) -> [(name: String, value: String)] {
        [
            ("release", report.release),
            ("disk free", report.diskFreeBytes.map(DisplayText.bytes) ?? "?"),
            ("certificate until", report.certificateEnd.map { String(LocalTime.text($0).prefix(10)) } ?? "?"),
            ("last backup", text(report.backup)), ("rehearsed restore", text(report.rehearsal)),
            ("reported", LocalTime.text(report.at) + " (UTC+5)"),
        ]
    }

    /// Returns `rows`, and for a node with a partner the copies of new numbers.
    static func all(_ report: NodeReportAnswer) -> [(name: String, value: String)] {
        rows(report) + (report.copies.map { [("copies", report.oneCopySince.map(oneCopy) ?? "\($0)")] } ?? [])
    }

    private static func oneCopy(since: String) -> String { "one copy since \(LocalTime.text(since)) (UTC+5)" }

    static func text(_ error: LogMessageAnswer) -> String { "\(LocalTime.text(error.at)): \(error.text)" }

    private static func text(_ outcome: NodeReportAnswer.Outcome?) -> String {
        guard let outcome else { return "?" }
        guard let last = outcome.succeededAt.map(LocalTime.text) else {
            return outcome.hasFailedSince ? "failed" : "never"
        }
        return outcome.hasFailedSince ? "\(last), failed since" : last
    }
}
