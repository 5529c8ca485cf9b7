import Law
import Reports

/// Description of the rows that a join searches, and of the keys that must match. Plans with equal joins share one
/// answer.
struct PartnerQuestion: Hashable {
    var kind: String
    var test: FactTest
    var accounted: ClosedRange<Day>?
    var joins: [FactJoin]
    /// Keys that both rows must share, one or two.
    var keys: [CountProgram.Cell]
    /// Day of the searched rows. Set if a join requires a later day.
    var day: FactColumn?
    /// True if the day is the latest one that the first of `joins` has found.
    var hasDayBeside: Bool
    /// Slot whose subject is the answer, in place of a day.
    var subject: UInt16?

    init(_ join: FactJoin) {
        kind = join.kind
        test = join.test
        accounted = join.accounted
        joins = join.joins
        day = join.later?.other
        hasDayBeside = join.later.map { $0.other == nil } ?? false
        keys = join.keys.map { key in
            switch key {
            case .columns(_, .cardName): .name
            case .columns(_, let other), .reference(let other): .column(other)
            case .subject(_, let other): .subject(other)
            }
        }
    }

    /// Question for the subject in a slot of each card of a kind, by the card's name.
    init(subject slot: UInt16, of kind: String) {
        self.kind = kind
        test = .always
        joins = []
        keys = [.name]
        hasDayBeside = false
        subject = slot
    }

    /// Questions that must be answered before this one.
    var inner: [PartnerQuestion] { joins.flatMap(\.all).map { PartnerQuestion($0) } }

    /// Number of nested questions, with this one.
    var depth: Int { 1 + (inner.map(\.depth).max() ?? 0) }

    /// This question and all nested questions.
    var all: [PartnerQuestion] { [self] + inner.flatMap(\.all) }
}

/// Answers to partner questions. For each pair of keys, an answer holds the latest day of a row with these keys, or the
/// subject of the card with this name.
struct CountPartners {
    private let places: [PartnerQuestion: Int]
    private var found: [PairTable]

    /// Creates an empty answer for each question.
    init(_ questions: Set<PartnerQuestion>) {
        places = Dictionary(uniqueKeysWithValues: questions.enumerated().map { ($0.element, $0.offset) })
        found = Array(repeating: PairTable(), count: questions.count)
    }

    func place(of question: PartnerQuestion) -> Int {
        guard let place = places[question] else { preconditionFailure("the question belongs to no plan") }
        return place
    }

    func latest(_ place: Int, _ first: Int64, _ second: Int64) -> Int64? { found[place].value(first, second) }

    mutating func take(_ answer: PairTable, to question: PartnerQuestion) { found[place(of: question)] = answer }
}
