package import Basics

/// End of the import of a legacy register, after the centre's count has matched the source's.
package struct ClosedLoad: Hashable, Sendable {
    package var sender: String
    /// Cutover day for which the cards were counted. It cannot change afterwards.
    package var until: Day
    package var territories: [String]
    package var cards: UInt64
    /// First day from which the territories' cards are complete; nil if the load covers no period completely.
    package var completeFrom: Day?
    /// Last day on which a node could accept a card of the load.
    package var closedOn: Day

    package init(sender: String, until: Day, territories: [String], cards: UInt64, completeFrom: Day?, closedOn: Day) {
        self.sender = sender
        self.until = until
        self.territories = territories
        self.cards = cards
        self.completeFrom = completeFrom
        self.closedOn = closedOn
    }
}
