package import Contract
import Terminal

/// Terminal output about the load of a legacy register.
package enum LoadText {
    /// Returns an empty text for a sender without a legacy register.
    package static func state(of sender: SenderAnswer) -> String {
        sender.before.map { "before \($0), " + (sender.closed.map(state) ?? "open") } ?? ""
    }

    private static func state(_ closed: ClosedLoadAnswer) -> String {
        "closed on \(closed.date) with \(closed.cards) cards"
            + (closed.completeFrom.map { ", \(closed.territories.abridged) complete from \($0)" } ?? "")
    }

    package static func text(_ answer: SenderCloseAnswer) -> String {
        var counts = Table(.text("card"), .text("year"), .number("cards"))
        for row in answer.counts { counts.add(row.kind, String(row.year), String(row.cards)) }
        let findings = answer.openFindings.map { "\($0.rule): \($0.count)" }.joined(separator: ", ")
        var lines = [
            "\(answer.sender): \(state(answer.closed))", "", counts.text, "",
            "open findings: " + (findings.isEmpty ? "none" : findings),
        ]
        if answer.laterCards > 0 { lines.append("later cards of this sender, outside the load: \(answer.laterCards)") }
        if answer.closed.completeFrom == nil {
            lines.append("This load completes no period in reports. If it should, repeat with --complete-from.")
        }
        return lines.joined(separator: "\n")
    }
}
