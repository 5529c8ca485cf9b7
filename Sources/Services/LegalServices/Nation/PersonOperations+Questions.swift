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

    /// Returns all pairs of some subjects, whether or not they wait for a decision. A single subject is paired with
    /// itself.
    ///
    /// - Parameter list: numbers with commas between them.
    func compare(_ list: String, caller: Caller) async throws(NodeError) -> [ConflictAnswer] {
        let subjects = try Self.subjects(in: list)
        let position = try await acts.vouched(.cards)
        let persons = try subjects.map { subject throws(NodeError) in
            let person = try NodeError.translated(store.subjects.subject(subject))
            guard person.records.isEmpty else { return person.number }
            throw NodeError(
                .notFound, "No card describes subject \(subject.number).", remedy: "See `esep person find`.",
                field: "subjects")
        }
        try await acts.journal(
            "person.conflicts", Set(subjects + persons).sorted(), at: position, terms: "named subjects", caller)
        let sides = try zip(subjects, persons).map { subject, person throws(NodeError) in
            try side(subject, isAlone: persons.count { $0 == person } > 1)
        }
        var pairs: [ConflictAnswer] = []
        for first in subjects.indices {
            for second in subjects.indices where second > first || subjects.count == 1 {
                var pair = ConflictAnswer(
                    code: "", sides: [sides[first], sides[second]], record: "", day: SystemClock.today.text)
                pair.isJoined = first != second && persons[first] == persons[second]
                // Common facts would tell who a blocked person is.
                if persons[first] != persons[second], pair.sides.allSatisfy(\.blocks.isEmpty) {
                    let bond = SubjectBonds.Bond(persons[first], persons[second])
                    pair.facts = try NodeError.translated(store.subjects.comparison(of: bond)).map { ComparedFacts($0) }
                }
                pairs.append(pair)
            }
        }
        return pairs
    }

    private static func subjects(in list: String) throws(NodeError) -> [SubjectNumber] {
        let parts = list.split(separator: ",", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { Int64($0) }.filter { $0 > 0 }
        guard Set(numbers).count == parts.count, parts.count <= Limits.sortedSubjects else {
            throw NodeError(
                .invalid, "Give up to \(Limits.sortedSubjects) different numbers of subjects, such as 17,204.",
                field: "subjects")
        }
        return numbers.map { SubjectNumber(UInt64($0)) }
    }

    /// - Parameter isAlone: true to leave out the cards of the person's other subjects.
    private func side(_ subject: SubjectNumber, isAlone: Bool = false) throws(NodeError) -> ConflictAnswer.Side {
        let person = try NodeError.translated(store.subjects.subject(subject))
        let day = try NodeError.translated(store.day())
        var side = ConflictAnswer.Side(subject: String(subject.number), name: "")
        side.blocks = try blocks(of: person.members)
        let isBlocked = !side.blocks.isEmpty
        side.accounts = person.accounts.filter { isBlocked ? $0.isOpenSearch : !$0.isEnded(on: day) }
            .map { view($0, on: day) }
        guard !isBlocked else { return side }
        let cards = try NodeError.translated(
            store.subjects.cards(of: subject, isAlone: isAlone, limit: Self.shownCards))
        side.cards = cards.map { .init($0) }
        side.name = (isAlone ? cards.map(\.identity) : person.identities).nameAndNumber
        return side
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
