import Contract
import Law
import Terminal

extension ReportRecount {
    /// Returns the lines that compare the figures of an earlier position with the filed ones and with today's.
    ///
    /// - Parameter checks: broken rules of the recounted form.
    func text(checks: [ReportRunAnswer.Check]) -> String {
        var lines: [String] = []
        if let revision {
            let verdict = checks.contains { $0.code == "V906" } ? "differ from" : "equal"
            lines.append("the figures \(verdict) those that were filed at this position (revision \(revision))")
        }
        if destructions > 0 {
            lines.append("personal data were destroyed since: counts of persons can differ from those of that time")
        }
        guard !changes.isEmpty || totalCards > 0 else {
            return (lines + ["no figure differs today, at position \(presentPosition)"]).joined(separator: "\n") + "\n"
        }
        lines.append("today, at position \(presentPosition), cards that count differently: \(totalCards)")
        var figures = Table(.text("indicator"), .text("territory"), .number("then"), .number("today"))
        for change in changes {
            figures.add(change.indicator, change.territory, FieldText.text(change.before), FieldText.text(change.after))
        }
        var table = Table(.text("number"), .text("kind"), .text("territory"), .text("cause"), .text("indicators"))
        for card in cards {
            table.add(card.number, card.kind, card.territory, card.cause, card.indicators.joined(separator: " "))
        }
        if !changes.isEmpty { lines += ["", figures.text] }
        if !cards.isEmpty { lines += ["", table.text] }
        if totalCards > cards.count {
            lines.append(
                "\(totalCards - UInt64(cards.count)) more: raise --limit, or name an --indicator or a --territory. "
                    + "Cards about blocked or destroyed persons are never listed.")
        }
        return lines.joined(separator: "\n") + "\n\n"
    }
}
