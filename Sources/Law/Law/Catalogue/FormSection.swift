/// A large table of a form. Its columns count cards, and its rows divide them by the fields of one card kind.
///
/// A section has no indicators: it is counted only on request, and it never reaches public pages.
package struct FormSection: Hashable, Sendable {
    /// Cards that a column counts or sums.
    package struct Source: Hashable, Sendable {
        package var cards: Indicator.Source
        /// The reference to the card that the rows test; nil if they test the counted card.
        package var via: FieldPath?
        /// A condition on the card that `via` names. It applies in all rows.
        package var named = Condition.always
    }

    /// An optional field on which a column rests.
    package struct Stated: Hashable, Sendable {
        /// The cards that should state the field. They are of one kind.
        package var candidates: [Source]
        package var field: FieldPath
        /// Holds for a candidate that states the field, or makes it needless.
        package var condition: Condition
        /// True if the column is unknown where it has candidates and none states the field.
        package var isEssential: Bool
        /// Joins that hold if no other card supplies the fact.
        package var joins: [Indicator.Join] = []
    }

    package struct Column: Hashable, Sendable {
        /// The number of the column in the official form.
        package var number: Int
        package var labels: Labels
        /// Figures of several sources are added. A column without sources is unknown.
        package var sources: [Source]
        /// Reason why the cards cannot give the column; nil if it has sources.
        package var lacks: Labels?
        /// Nil for the unit of the section.
        package var unit: String?
        package var stated: Stated?
    }

    package enum Rows: Hashable, Sendable {
        case one(Row)
        case outline(Outline)
    }

    package struct Row: Hashable, Sendable {
        package var code: String
        package var labels: Labels
        /// The number of rows above this one that contain it.
        package var depth: Int
        /// The field that selects the cards; nil for all cards.
        package var path: FieldPath?
        /// A card counts if the field has one of these codes.
        package var codes: [String]
        /// True if a card counts if the field has none of `codes`.
        package var isNegated: Bool
        /// A further condition. Each distinct one needs plans of its own, unlike `codes`.
        package var condition = Condition.always
        /// True if cards can omit the field at `path`. The row then states their number.
        package var isOptional = false
    }

    /// A row for each code of a field's list, under the heading that an attribute of the code names. The row of a
    /// heading counts a card once, even if the card has several of its codes.
    package struct Outline: Hashable, Sendable {
        package struct Heading: Hashable, Sendable {
            /// The word of the attribute, such as the number of a chapter.
            package var word: String
            package var labels: Labels
        }

        package var path: FieldPath
        package var attribute: String
        package var headings: [Heading]
        /// The name of the row for cards without any code of the list.
        package var rest: Labels
        /// Rows that divide the cards of a code, by that code.
        package var parts: [String: [Row]] = [:]
        /// Optional fields that can move a card to another code, by the code that it has without them.
        package var optionalFields: [String: FieldPath] = [:]
    }

    /// The number of the section in the official form.
    package var code: String
    package var labels: Labels
    package var kind: String
    package var unit: String
    /// Cards that count only in the rows of their codes, and in no total; nil if there are none.
    package var beside: Condition?
    package var rows: [Rows]
    package var columns: [Column]
}
