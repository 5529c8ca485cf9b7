/// The matches of all watched persons, and the comparisons that arrivals have made due.
package struct MatchLedger: Sendable {
    package private(set) var results: [SubjectNumber: PersonMatches] = [:]
    /// Changed subjects that were not yet compared with the watched persons.
    package private(set) var arrived: Set<SubjectNumber> = []
    /// Persons whose result a change has outdated. They are compared before `backlog`.
    package private(set) var outdated: Set<SubjectNumber> = []
    /// Persons who had no valid result when the open searches were listed.
    package private(set) var backlog: Set<SubjectNumber> = []
    /// Persons with a saved result whose keys are not in `keys` yet. Arrivals wait for them.
    package private(set) var unindexed: Set<SubjectNumber> = []
    /// Persons whose result lacks some matches.
    package private(set) var cut: Set<SubjectNumber> = []
    /// False until the open searches are listed, after a start or a change of all subjects.
    package private(set) var isListed = false
    /// False if any result can be wrong.
    private var areResultsValid = true
    /// Watched persons by the subjects of their results.
    private var dependents = MatchIndex()
    /// Subjects of the results by their hashed facts.
    private var keys = MatchIndex()
    /// Size of `keys` at which those of former results are removed.
    private var keyLimit = leastKeyLimit

    /// A longer queue takes more time than a comparison of all watched persons.
    package static let maxArrived = 1 << 21
    private static let leastKeyLimit = 1 << 16

    package init() {}

    /// Continues with saved results.
    package init(saved: [SubjectNumber: PersonMatches]) {
        for (person, result) in saved { set(result, of: person) }
        unindexed = Set(saved.keys)
    }

    /// True if every result is that of the last noted transaction.
    package var isSettled: Bool { isListed && arrived.isEmpty && outdated.isEmpty && backlog.isEmpty }

    package func isDue(_ person: SubjectNumber) -> Bool { outdated.contains(person) || backlog.contains(person) }

    /// Returns the watched persons whose results depend on these subjects.
    package func persons(dependingOn subjects: some Sequence<SubjectNumber>) -> Set<SubjectNumber> {
        dependents.subjects(at: subjects.lazy.map { MatchKey($0) })
    }

    package func subjects(at keys: [MatchKey]) -> Set<SubjectNumber> { self.keys.subjects(at: keys) }

    // MARK: Work that becomes due

    /// Queues changed subjects. Returns the persons whose results they outdate.
    package mutating func note(_ subjects: Set<SubjectNumber>) -> Set<SubjectNumber> {
        arrived.formUnion(subjects)
        if arrived.count > Self.maxArrived { noteEverything() }
        let persons = persons(dependingOn: subjects)
        outdate(persons)
        return persons
    }

    /// Makes all comparisons due. The results stay in use until they are replaced.
    package mutating func noteEverything() { (arrived, isListed, areResultsValid) = ([], false, false) }

    package mutating func outdate(_ persons: some Sequence<SubjectNumber>) { outdated.formUnion(persons) }

    /// Call it before the open searches are read for `list`, so that a later `noteEverything` is not lost.
    package mutating func beginListing() {
        if !areResultsValid { backlog.formUnion(results.keys) }
        (isListed, areResultsValid) = (true, true)
    }

    package mutating func list(_ watched: Set<SubjectNumber>) {
        backlog.formUnion(watched.symmetricDifference(results.keys))
    }

    // MARK: Work that is taken

    package mutating func takeArrived(_ count: Int) -> [SubjectNumber] { Self.take(count, from: &arrived) }

    package mutating func takeUnindexed(_ count: Int) -> [SubjectNumber] { Self.take(count, from: &unindexed) }

    package mutating func takePerson() -> SubjectNumber? {
        guard let person = outdated.popFirst() ?? backlog.first else { return nil }
        backlog.remove(person)
        return person
    }

    private static func take(_ count: Int, from subjects: inout Set<SubjectNumber>) -> [SubjectNumber] {
        let taken = Array(subjects.prefix(count))
        subjects.subtract(taken)
        // An empty set keeps the memory of a backlog.
        if subjects.isEmpty { subjects = [] }
        return taken
    }

    // MARK: Results

    /// Replaces a result; nil removes the person. Returns true if the matches have changed.
    @discardableResult
    package mutating func set(_ result: PersonMatches?, of person: SubjectNumber) -> Bool {
        let former = results[person]
        guard result != former else { return false }
        for subject in former.map({ $0.own + $0.related }) ?? [] { dependents.remove(person, at: MatchKey(subject)) }
        for subject in result.map({ $0.own + $0.related }) ?? [] { dependents.insert(person, at: MatchKey(subject)) }
        results[person] = result
        if result?.isCut == true { cut.insert(person) } else { cut.remove(person) }
        return result?.matches ?? [] != former?.matches ?? []
    }

    /// Adds the result of `MatchFinder.keys(of:)`.
    package mutating func add(_ new: [(key: MatchKey, subject: SubjectNumber)]) {
        for (key, subject) in new { keys.insert(subject, at: key) }
        guard keys.count > keyLimit else { return }
        keys.keep { [dependents] in !dependents.subjects(at: CollectionOfOne(MatchKey($0))).isEmpty }
        keyLimit = max(Self.leastKeyLimit, 2 * keys.count)
    }
}
