/// State of a territory's log that a node could not continue, because its files were restored from a backup, copied or
/// lost. It is the member `seating` of a territory in `GET /v1/status` and `/v1/territories`, and of `GET /v1/node`.
/// The member is absent if this never happened.
package struct SeatingAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Seating", Self.self)

    /// Moved entry: its old and new address as AUTHOR/INDEX, its number, and the number that papers can show.
    package struct Moved: PlainAnswer {
        package var from: String
        package var to: String
        package var number: String?
        package var formerNumber: String?

        package init(from: String, to: String, number: String?, formerNumber: String? = nil) {
            self.formerNumber = formerNumber
            self.from = from
            self.to = to
            self.number = number
        }
    }

    /// `restored`, `restoring`, `moving`, `fenced`, `closing` or `closed`; at the centre also `awaited`, `carried` and
    /// `cloned`.
    package var state: String
    package var sentence: String
    /// Next step for the operator; empty if there is none.
    package var next = ""
    /// Minimum number of entries that are known to have existed, but are neither at the centre nor here.
    package var missing: UInt64 = 0
    package var waiting: UInt64 = 0
    package var movedCount: UInt64 = 0
    /// First thousand moved entries.
    package var moved: [Moved] = []
    /// Numbers of records with a moved entry and an unresolved discrepancy.
    package var discrepancies: [String] = []

    package init(state: String, sentence: String) {
        self.state = state
        self.sentence = sentence
    }
}
