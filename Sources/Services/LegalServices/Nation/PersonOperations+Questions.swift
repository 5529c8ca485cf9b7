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
    /// Pairs that are read beyond the limit, so that questions are complete and all pages group them alike.
    private static let furtherPairs = 10_000
    /// Newest cards that are shown of each person.
    private static let shownCards = 5

    /// Returns pairs of persons that wait for a decision. All pairs of one question follow each other.
    func conflicts(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let (limit, areDivided, caller) = (try call.limit(), call.query["divided"] == "true", call.caller)
        // The cursor has the number of pairs on earlier pages, and the first pair of this page.
        let cursor = try call.cursor(numbers: 3)?.numbers
        let earlier = Int(UInt32(clamping: cursor?[0] ?? 0))
        let position = try await acts.confirmedReadIndex(.cards)
        let (waiting, uncompared) = try NodeError.translating {
            () throws(StorageError) -> ([CentreSubjects.Conflict], Int) in
            let most = earlier + limit + Self.furtherPairs
            if areDivided { return (try store.subjects.divided(limit: most), 0) }
            return try store.subjects.conflictList(limit: most)
        }
        // A question about a blocked person would tell who it is. It returns when the block ends.
        let blocked = try NodeError.translated(store.personalData.blockedSubjects())
        let found = waiting.filter { blocked.isDisjoint(with: [$0.pair.first, $0.pair.second]) }
        let questions = PairedQuestions(found, from: cursor.map { Array($0.dropFirst()) }, limit: limit)
        guard cursor == nil || !questions.pairs.isEmpty else { throw .staleCursor }
        let named = Set(questions.pairs.flatMap { [$0.pair.first, $0.pair.second] }).sorted()
        let terms = areDivided ? "persons who were one person" : "conflicts that wait"
        try await acts.journal("person.conflicts", named, at: position, terms: terms, caller)
        var sides: [SubjectNumber: ConflictAnswer.Side] = [:]
        for subject in named { sides[subject] = try side(subject) }
        let pairs = try questions.pairs.map { conflict throws(NodeError) in
            let facts = try NodeError.translating { () throws(StorageError) in
                try store.subjects.comparison(of: conflict.pair)
            }
            return ConflictAnswer(
                code: conflict.code, sides: [conflict.pair.first, conflict.pair.second].compactMap { sides[$0] },
                record: ConfirmedNumber(conflict.record).text, day: conflict.day.text,
                question: questions.first(with: conflict.pair.first).map { String($0.number) },
                facts: facts.map { ComparedFacts($0) })
        }
        var page = ListPage(
            .values(pairs), next: questions.next.map { ListCursor([Int64(earlier + pairs.count)] + $0).text })
        page.uncompared = UInt64(uncompared)
        return .value(page)
    }

    /// Returns all pairs of some subjects, whether or not they wait for a decision. A single subject is paired with
    /// itself.
    ///
    /// - Parameter list: numbers with commas between them.
    func compare(_ list: String, caller: Caller) async throws(NodeError) -> [ConflictAnswer] {
        let subjects = try Self.subjects(in: list)
        let position = try await acts.confirmedReadIndex(.cards)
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
        let open = person.accounts.filter { isBlocked ? $0.isOpenSearch : !$0.isEnded(on: day) }
        let standings = try standings.answers(for: open, on: day)
        side.accounts = open.map { account in
            var answer = view(account, on: day)
            answer.standing = standings[account.number]
            return answer
        }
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

    /// Subject numbers of the pair that begins the next page; nil on the last page.
    private(set) var next: [Int64]?

    /// - Parameters:
    ///   - start: `next` of the previous page.
    ///   - limit: the largest number of pairs. Only a question that is larger alone is cut.
    init(_ found: [CentreSubjects.Conflict], from start: [Int64]? = nil, limit: Int) {
        let firsts = Self.firsts(in: found)
        self.firsts = firsts
        var questions = Dictionary(grouping: found) { firsts[$0.pair.first] }
        func key(_ one: CentreSubjects.Conflict) -> [Int64] {
            [one.pair.first, one.pair.second].map { Int64(clamping: $0.number) }
        }
        for one in found where next == nil {
            guard var own = questions.removeValue(forKey: firsts[one.pair.first])?[...] else { continue }
            if let start, pairs.isEmpty { own = own.drop { key($0) != start } }
            let count = pairs.isEmpty || pairs.count + own.count <= limit ? limit : 0
            pairs += own.prefix(count)
            next = own.dropFirst(count).first.map(key)
        }
    }

    /// Maps each subject to the least subject of its connected component.
    private static func firsts(in found: [CentreSubjects.Conflict]) -> [SubjectNumber: SubjectNumber] {
        var neighbours: [SubjectNumber: [SubjectNumber]] = [:]
        for one in found {
            neighbours[one.pair.first, default: []].append(one.pair.second)
            neighbours[one.pair.second, default: []].append(one.pair.first)
        }
        var firsts: [SubjectNumber: SubjectNumber] = [:]
        for least in neighbours.keys.sorted() {
            var pending = [least]
            while let subject = pending.popLast() {
                guard let others = neighbours.removeValue(forKey: subject) else { continue }
                firsts[subject] = least
                pending += others
            }
        }
        return firsts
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
