/// Free text of a record, divided at the names and numbers of persons.
package struct PersonalTextAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("PersonalText", Self.self)

    package struct Piece: PlainAnswer {
        package var text: String
        /// `person` for a name or number of the person who was asked for, `other` for those of others, else nil.
        package var owner: String?

        package init(text: String, owner: String?) {
            self.text = text
            self.owner = owner
        }
    }

    /// Dotted path of the field.
    package var field: String
    package var pieces: [Piece]
    /// The text without the person, as it would stay.
    package var cleaned: String
    /// True if the text belongs to the data of others. They stay, so a block must name the record in `keep_texts`.
    @DefaultedMember package var isOfOthers: Bool

    package static let person = "person"
    package static let other = "other"

    package init(field: String, pieces: [Piece], cleaned: String, isOfOthers: Bool = false) {
        self.field = field
        self.pieces = pieces
        self.cleaned = cleaned
        self.isOfOthers = isOfOthers
    }

    /// Returns true if the text names the person, or others.
    package func names(_ owner: String) -> Bool { pieces.contains { $0.owner == owner } }
}
