import Contract

/// Senders by their discipline in a period, the worst first.
struct SenderLeague {
    struct Line {
        var sender: String
        var name: String
        var territories: [String] = []
        var cards: UInt64 = 0
        /// Number of the cards that came after their term.
        var late: UInt64 = 0
        /// Number of cards that were refused to the sender's program.
        var refused: UInt64 = 0
        /// Number of owed kinds of cards of which neither a card nor a zero report came.
        var missing: UInt64 = 0

        /// Percentage of cards that came in their term. A missing kind counts as one card that did not.
        var inTime: UInt64 { (cards - min(late, cards)) * 100 / max(1, cards + missing) }
    }

    let lines: [Line]

    init(_ counts: [PunctualityAnswer], missing: [MissingAnswer]) {
        var found: [String: Line] = [:]
        for count in counts {
            var line = found[count.sender] ?? Line(sender: count.sender, name: count.name)
            line.territories.append(count.territory)
            line.cards += count.cards
            line.late += count.late
            line.refused += count.refused
            found[count.sender] = line
        }
        for card in missing {
            found[card.sender, default: Line(sender: card.sender, name: card.name)].missing += 1
        }
        lines = found.values.sorted { one, other in
            (one.inTime, other.late + other.missing, one.sender) < (other.inTime, one.late + one.missing, other.sender)
        }
    }
}
