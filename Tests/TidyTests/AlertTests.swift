import TestSupport
import Testing

/// Checks that each alert for Prometheus leads an operator to a section of the manual and to a command.
struct AlertTests {
    @Test func eachAlertHasASectionAndACommandInTheManual() throws {
        let rules = try Repository.text(of: "ops/watching/alerts.yml").split(separator: "- alert: ").dropFirst()
        let pages = try ["ops/docs/operating", "ops/docs/using"].flatMap {
            try Repository.files(under: $0, suffix: ".md")
        }
        let manual = try pages.flatMap { try TidinessTests.lines(of: $0) }
        let watch = try TidinessTests.lines(of: "ops/docs/operating/monitoring.md")
        let table = watch.drop { $0 != "## Alerts" }.dropFirst().prefix { !$0.hasPrefix("## ") }
        let rows = table.filter { $0.hasPrefix("| `") }
        for rule in rules {
            let name = rule.prefix { !$0.isWhitespace }
            let section = try #require(rule.firstMatch(of: /manual: "?([^"\n]+)/), "\(name)").1
            #expect(manual.contains { $0.hasPrefix("#") && $0.hasSuffix("# \(section)") }, "\(name): \(section)")
            let answers = rows.filter { $0.hasPrefix("| `\(name)` |") }
            #expect(answers.count == 1, "the section Alerts has \(answers.count) rows for \(name)")
            #expect(answers.allSatisfy { $0.contains("`esep ") }, "\(name) has no command")
        }
        #expect(rules.count > 10)
        #expect(rows.count == rules.count, "the manual names an alert that does not exist")
    }
}
