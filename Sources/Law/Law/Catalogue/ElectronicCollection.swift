/// Figures of several forms that state bodies receive together after a period (Order 25, paragraphs 11 to 13).
package struct ElectronicCollection: Hashable, Sendable {
    /// Figures of one form, under a heading.
    package struct Section: Hashable, Sendable {
        package var form: String
        package var labels: Labels
        package var figures: [Figure]
    }

    package struct Figure: Hashable, Sendable {
        package var indicator: String
        /// Names of the breakdowns that follow the figure.
        package var cuts: [String]
    }

    /// Copies for some of these recipients. No act says for which, so nobody gets one.
    package struct Unclear: Hashable, Sendable {
        package var among: [String]
        package var copies: Int
    }

    package var key: String
    package var labels: Labels
    /// Periods of each year: `Q1` to `Q4`, `H1`, `H2` or `year`.
    package var periods: [String]
    /// Last day of the month after the period. A day off moves it to the next working day.
    package var dueDay: Int
    /// Number of copies by the code of the recipient.
    package var copies: [String: Int]
    package var unclear: [Unclear]
    package var sections: [Section]
}

/// The electronic collections of an edition.
package struct ElectronicCollections: Hashable, Sendable {
    package let list: [ElectronicCollection]
    /// State bodies that can receive a collection, in the order of the act.
    package let recipients: [Code]
    /// Defect in the file. There are no collections then.
    package let defect: CatalogueDefect?

    static let none = ElectronicCollections(list: [], recipients: [], defect: nil)
}
