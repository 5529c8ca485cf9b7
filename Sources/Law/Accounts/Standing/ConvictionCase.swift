package import Law
package import Records

/// A register entry with the cards from which its standing is computed.
package struct ConvictionCase: Sendable {
    package struct Card: Sendable {
        package var kind: String
        package var number: Serial
        /// The merged values, with each article in the Code that applied.
        package var values: Values
        package var edition: Edition
        /// Fields that a hold doubts. For a hold of the whole card, all its fields.
        package var held: Set<FieldNumber>
        /// Fields for which corrections state different values.
        package var conflicting: Set<FieldNumber>
        /// True if the card is blocked, destroyed or damaged. Its values are not read.
        package var isUnreadable: Bool

        package init(
            kind: String, number: Serial, values: Values, edition: Edition, held: Set<FieldNumber> = [],
            conflicting: Set<FieldNumber> = [], isUnreadable: Bool = false
        ) {
            self.kind = kind
            self.number = number
            self.values = values
            self.edition = edition
            self.held = held
            self.conflicting = conflicting
            self.isUnreadable = isUnreadable
        }
    }

    package var entry: AccountEntry
    /// Cards behind the entry's history that are not cancelled, also those of steps without effect, in any order.
    package var cards: [Card]

    package init(entry: AccountEntry, cards: [Card]) {
        self.entry = entry
        self.cards = cards
    }
}
