/// Element of `GET /v1/journal`.
package struct JournalAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("JournalLine", Self.self)
    /// Text in place of a basis or purpose that can name a person, for a role that sees no persons.
    package static let hidden = "(hidden)"

    package var author: String
    /// Seat of the node that wrote the line. Each seat has a log with indexes of its own. Absent for seat 1.
    @OptionalMember package var seat: UInt64? = nil
    package var index: UInt64
    package var at: String
    package var officer: String
    package var action: String
    /// Subject numbers as `person find` prints them.
    package var subjects: [String]
    /// Numbers of the records that the officer read.
    package var records: [String] = []
    package var basis: String
    package var purpose: String
    package var position: UInt64
    /// True for a look on a day on which the officer looked unusually often.
    @DefaultedMember package var isUnusual = false
    /// Cursor of the page that precedes this line. It is not a member of the JSON.
    package var cursor = ""

    private enum CodingKeys: String, CodingKey {
        case author, seat, index, at, officer, action, subjects, records, basis, purpose, position, isUnusual
    }

    package init(
        author: String, index: UInt64, at: String, officer: String, action: String, subjects: [String],
        basis: String, purpose: String, position: UInt64
    ) {
        self.author = author
        self.index = index
        self.at = at
        self.officer = officer
        self.action = action
        self.subjects = subjects
        self.basis = basis
        self.purpose = purpose
        self.position = position
    }
}
