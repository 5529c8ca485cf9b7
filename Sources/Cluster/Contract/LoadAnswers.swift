/// `POST /v1/senders/{code}/close`.
package struct SenderCloseRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("SenderCloseRequest", Self.self)

    /// Territories of the legacy register. `KZ` means all.
    package var territories: [String]
    /// Number of uncancelled cards according to the source system.
    package var cards: UInt64
    /// First day from which the cards of these territories are complete.
    @OptionalMember package var completeFrom: String?
    package var act: ActFields

    package init(territories: [String], cards: UInt64, completeFrom: String? = nil, act: ActFields) {
        self.territories = territories
        self.cards = cards
        self.completeFrom = completeFrom
        self.act = act
    }
}

/// Content of the decision that closed a load.
package struct ClosedLoadAnswer: PlainAnswer {
    package var date: String
    package var territories: [String]
    package var cards: UInt64
    @OptionalMember package var completeFrom: String?

    package init(date: String, territories: [String], cards: UInt64, completeFrom: String?) {
        self.date = date
        self.territories = territories
        self.cards = cards
        self.completeFrom = completeFrom
    }
}

/// Reconciliation of a closed load.
package struct SenderCloseAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("LoadSummary", Self.self)

    package struct Count: PlainAnswer {
        package var kind: String
        package var year: UInt64
        package var cards: UInt64

        package init(kind: String, year: UInt64, cards: UInt64) {
            (self.kind, self.year, self.cards) = (kind, year, cards)
        }
    }

    package struct Findings: PlainAnswer {
        package var rule: String
        package var count: UInt64

        package init(rule: String, count: UInt64) { (self.rule, self.count) = (rule, count) }
    }

    package var sender: String
    package var closed: ClosedLoadAnswer
    package var counts: [Count] = []
    package var openFindings: [Findings] = []
    /// Cards of the sender that count on or after the cutover day. They are not part of the load.
    package var laterCards: UInt64 = 0
    @OptionalMember package var warning: String? = nil

    package init(sender: String, closed: ClosedLoadAnswer) {
        self.sender = sender
        self.closed = closed
    }
}

extension [String] {
    /// The first codes as text. A national migration can have hundreds of open loads.
    package var abridged: String { prefix(5).joined(separator: ", ") + (count > 5 ? " (+\(count - 5))" : "") }
}
