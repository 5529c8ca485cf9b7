/// Difference between a form that was counted at an earlier position of the log and the same form today.
package struct ReportRecount: PlainAnswer {
    /// Card that counts differently today. The line has no value of the card.
    package struct Card: PlainAnswer {
        /// Confirmed number of the record.
        package var number: String
        package var kind: String
        package var territory: String
        /// Name of a `Cause`.
        package var cause: String
        /// Codes of the indicators in which the card counts differently, and `section` for the section.
        package var indicators: [String]

        package init(number: String, kind: String, territory: String, cause: Cause, indicators: [String]) {
            self.number = number
            self.kind = kind
            self.territory = territory
            self.cause = cause.rawValue
            self.indicators = indicators
        }
    }

    package enum Cause: String, Sendable, CaseIterable {
        /// The card arrived, or was restored, after the position.
        case arrived
        case corrected
        /// The card was cancelled, or joined to another record.
        case cancelled
        /// The person of the card was joined with another one, or split from another one.
        case person
        /// The card is unchanged. Another card of its case or person decides whether it counts.
        case related
    }

    /// Value of the parameter `at` for the position of the newest filing.
    package static let filed = "filed"
    /// Name of the section among the indicators of a card.
    package static let section = "section"

    /// Position of the log with which the figures are compared.
    package var presentPosition: UInt64
    /// Revision that was filed at the earlier position; absent if there is none. A check V906 names each figure that
    /// differs from it.
    @OptionalMember package var revision: UInt64? = nil
    /// Figures without a breakdown that differ today.
    package var changes: [ReportRunAnswer.Placing.Change]
    /// Cards behind the changed figures and breakdowns, up to the limit of the request.
    package var cards: [Card]
    /// Number of all such cards. It includes those about blocked or destroyed persons, which the list leaves out.
    package var totalCards: UInt64
    /// Acts that have destroyed personal data since the position; absent if there are none. A destruction also removes
    /// the persons from the earlier facts, so counts of persons can differ from those of that time.
    @OptionalMember package var destructions: UInt64 = 0

    package init(
        presentPosition: UInt64, changes: [ReportRunAnswer.Placing.Change], cards: [Card], totalCards: UInt64
    ) {
        self.presentPosition = presentPosition
        self.changes = changes
        self.cards = cards
        self.totalCards = totalCards
    }
}
