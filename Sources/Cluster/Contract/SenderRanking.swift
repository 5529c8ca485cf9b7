/// Senders by their discipline in a period, the worst first.
package struct SenderRanking {
    package struct Line {
        package var sender: String
        package var name: String
        package var territories: [String] = []
        /// Number of cards and zero reports, and of those that came after their term.
        package var cards: UInt64 = 0
        package var late: UInt64 = 0
        /// Number of cards that were refused to the sender's program.
        package var refused: UInt64 = 0
        /// Number of owed kinds of cards of which neither a card nor a zero report came.
        package var missing: UInt64 = 0

        /// Percentage of cards that came in their term. A missing kind counts as one card that did not.
        package var inTime: UInt64 { (cards - min(late, cards)) * 100 / max(1, cards + missing) }

        /// A silent sender precedes one whose cards were all late.
        fileprivate var rank: (UInt64, UInt64, UInt64, String) {
            (inTime, min(cards, 1), .max - late - missing, sender)
        }
    }

    package let lines: [Line]

    /// - Parameter missing: missing cards, for a role that may not read `counts`.
    package init(_ counts: [PunctualityAnswer], missing: [MissingAnswer] = []) {
        var found: [String: Line] = [:]
        for count in counts {
            var line = found[count.sender] ?? Line(sender: count.sender, name: count.name)
            if !count.territory.isEmpty { line.territories.append(count.territory) }
            line.cards += count.cards + count.zeroReports
            line.late += count.late + count.lateZeroReports
            line.refused += count.refused
            line.missing += count.missing
            found[count.sender] = line
        }
        for (sender, cards) in Dictionary(grouping: missing, by: \.sender) {
            found[sender, default: Line(sender: sender, name: cards[0].name)].missing = UInt64(cards.count)
        }
        lines = found.values.sorted { $0.rank < $1.rank }
    }
}
