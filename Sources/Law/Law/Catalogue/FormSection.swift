/// A large table of a form. Its columns count cards of one kind, and its rows divide the cards by codes.
///
/// A section has no indicators: it is counted only on request, and it never reaches public pages.
package struct FormSection: Hashable, Sendable {
    package struct Column: Hashable, Sendable {
        /// The number of the column in the official form.
        package var number: Int
        package var labels: Labels
        /// Figures of several sources are added. A column without sources is unknown.
        package var sources: [Indicator.Source]
        /// Reason why the cards cannot give the column; nil if it has sources.
        package var lacks: Labels?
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
