/// Substance of an account entry: offence and sentence, what is forbidden, what is owed.
package struct SubstanceAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("AccountSubstance", Self.self)

    /// Card on which the entry rests, with the values that describe its matter.
    package struct Card: PlainAnswer {
        package var kind: String
        /// Confirmed number.
        package var number: String
        /// Object with the values by dotted path, as in `GET /v1/records/{number}`.
        @ObjectMember package var fields: JSONValue

        package init(kind: String, number: String, fields: JSONValue) {
            self.kind = kind
            self.number = number
            self.fields = fields
        }
    }

    /// Amounts in one currency, such as `41000.00`.
    package struct Sum: PlainAnswer {
        package var currency: String
        package var due: String
        package var paid: String
        package var left: String

        package init(currency: String, due: String, paid: String, left: String) {
            self.currency = currency
            self.due = due
            self.paid = paid
            self.left = left
        }
    }

    package var cards: [Card]
    @OptionalMember package var sums: [Sum]

    package init(cards: [Card], sums: [Sum] = []) {
        self.cards = cards
        self.sums = sums
    }
}
