import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Roles
import Storage

/// Questions to officials about persons whose cards contradict each other.
extension PersonOperations {
    /// Pairs that are read beyond the limit, so that the last question is complete.
    private static let furtherPairs = 100
    /// Newest cards that are shown of each person.
    private static let shownCards = 5

    /// Returns pairs of persons that wait for a decision. All pairs of one question follow each other.
    ///
    /// - Parameter areDivided: true for persons whose cards were one person below level 4.
    func conflicts(
        limit: Int, areDivided: Bool = false, caller: Caller
    ) async throws(NodeError) -> [ConflictAnswer] {
        let position = try await acts.vouched(.cards)
        let waiting = try NodeError.translating { () throws(StorageError) in
            let most = limit + Self.furtherPairs
            return try areDivided ? store.subjects.divided(limit: most) : store.subjects.conflicts(limit: most)
        }
        // A question about a blocked person would tell who it is. It returns when the block ends.
        var found: [CentreSubjects.Conflict] = []
        for one in waiting where try blocks(of: [one.pair.first, one.pair.second]).isEmpty { found.append(one) }
        let questions = PairedQuestions(found, limit: limit)
        let named = Set(questions.pairs.flatMap { [$0.pair.first, $0.pair.second] }).sorted()
        let terms = areDivided ? "persons who were one person" : "conflicts that wait"
        try await acts.journal("person.conflicts", named, at: position, terms: terms, caller)
        var sides: [SubjectNumber: ConflictAnswer.Side] = [:]
        for subject in named { sides[subject] = try side(subject) }
        return try questions.pairs.map { conflict throws(NodeError) in
            let facts = try NodeError.translating { () throws(StorageError) in
                try store.subjects.comparison(of: conflict.pair)
            }
            return ConflictAnswer(
                code: conflict.code, sides: [conflict.pair.first, conflict.pair.second].compactMap { sides[$0] },
                record: ConfirmedNumber(conflict.record).text, day: conflict.day.text,
                question: questions.first(with: conflict.pair.first).map { String($0.number) },
                facts: facts.map { ComparedFacts($0) })
        }
    }

    private func side(_ subject: SubjectNumber) throws(NodeError) -> ConflictAnswer.Side {
        let cards = try NodeError.translating { () throws(StorageError) in
            try store.subjects.cards(of: subject, limit: Self.shownCards)
        }
        return ConflictAnswer.Side(
            subject: String(subject.number), name: try subjectLine(subject), cards: cards.map { .init($0) })
    }
}

/// Pairs of persons, grouped by question: if A may be B, and B may be C, an official sees all three side by side.
struct PairedQuestions {
    private(set) var pairs: [CentreSubjects.Conflict] = []
    /// For each person, the first person of the question.
    private var firsts: [SubjectNumber: SubjectNumber] = [:]

    /// - Parameter limit: the largest number of pairs. Only a question that is larger alone is cut.
    init(_ found: [CentreSubjects.Conflict], limit: Int) {
        for one in found {
            let sides = [one.pair.first, one.pair.second]
            let joined = Set(sides.map { firsts[$0] ?? $0 })
            let least = joined.min() ?? one.pair.first
            for side in sides { firsts[side] = least }
            for (subject, first) in firsts where joined.contains(first) { firsts[subject] = least }
        }
        var seen: Set<SubjectNumber> = []
        for one in found {
            guard let first = firsts[one.pair.first], seen.insert(first).inserted else { continue }
            let own = found.filter { firsts[$0.pair.first] == first }
            guard pairs.isEmpty || pairs.count + own.count <= limit else { break }
            pairs += own.prefix(limit)
        }
    }

    func first(with subject: SubjectNumber) -> SubjectNumber? { firsts[subject] }
}

extension ConflictAnswer.Card {
    fileprivate init(_ card: PersonCard) {
        let name = card.identity.name
        self.init(
            number: ConfirmedNumber(card.number).text, kind: card.kind, territory: card.territory, sender: card.sender,
            name: [name?.surname, name?.name, name?.patronymic].compactMap(\.self).filter { !$0.isEmpty }
                .joined(separator: " "),
            birth: card.identity.birthDay?.text, iin: card.identity.iin, papers: card.identity.documentNumbers)
    }
}
