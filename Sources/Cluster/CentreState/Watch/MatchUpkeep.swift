import Accounts
package import Law
package import Storage
import Synchronization
import Vault

/// Compares arriving cards with the watched persons, and new notices with the stored persons.
///
/// An arriving subject outdates only the watched persons whom it fits or is tied to. These are then compared again, so
/// the results do not depend on the order of arrival. No function here may run in a pinned snapshot.
struct MatchUpkeep {
    let store: CentreStore

    private var shared: PossibleMatches { store.possibleMatches }

    /// Arrived subjects that are compared in one snapshot. That takes about as long as one watched person.
    private static let batch = 64
    /// Steps of the longest queue that a check finishes itself.
    private static let shortQueue = 4

    /// Does at most `count` steps of each kind. Returns true if work is left.
    func run(_ count: Int) throws(StorageError) -> Bool {
        for _ in 0..<count {
            guard try shared.work.withLock({ _ throws(StorageError) in try step() }) else { return false }
        }
        return true
    }

    /// Returns true if work is left.
    private func step() throws(StorageError) -> Bool {
        let hasWork = shared.state.withLock { state in
            state.isWorking = !state.isSettled || !state.ledger.unindexed.isEmpty
            return state.isWorking
        }
        guard hasWork else { return false }
        defer { shared.state.withLock { $0.isWorking = false } }
        try list()
        try compareArrivals()
        try compareNextPerson()
        try shared.publishing.withLock { _ throws(StorageError) in try publish() }
        return shared.state.withLock { !$0.ledger.isSettled || !$0.ledger.unindexed.isEmpty }
    }

    private func list() throws(StorageError) {
        guard !shared.state.withLock({ $0.ledger.isListed }) else { return }
        shared.state.withLock { $0.ledger.beginListing() }
        do throws(StorageError) {
            let watched = try store.file.readDerived { Set(try store.subjects.searches($0).keys) }
            shared.state.withLock { $0.ledger.list(watched) }
        } catch {
            shared.state.withLock { $0.ledger.noteEverything() }
            throw error
        }
    }

    private func compareArrivals() throws(StorageError) {
        for person in shared.state.withLock({ $0.ledger.takeUnindexed(Self.batch) }) {
            guard let result = shared.state.withLock({ $0.ledger.results[person] }) else { continue }
            // A comparison adds the keys, too, and reports the error if it persists.
            let keys = try? read { finder, _ in try finder.keys(of: result) }
            shared.state.withLock { if let keys { $0.ledger.add(keys) } else { $0.ledger.outdate([person]) } }
        }
        let arrived = shared.state.withLock { $0.ledger.unindexed.isEmpty ? $0.ledger.takeArrived(Self.batch) : [] }
        guard !arrived.isEmpty else { return }
        do throws(StorageError) {
            let outdated = try read { finder, rows in
                try arrived.flatMap { try persons(outdatedBy: $0, &finder, rows) }
            }
            shared.state.withLock { $0.ledger.outdate(outdated) }
        } catch {
            shared.state.withLock { _ = $0.ledger.note(Set(arrived)) }
            throw error
        }
    }

    private func persons(
        outdatedBy subject: SubjectNumber, _ finder: inout MatchFinder<SearchRows>, _ rows: SearchRows
    ) throws -> Set<SubjectNumber> {
        let person = try rows.person(describedAs: subject) ?? subject
        let reach = try finder.reach(of: subject, known: known)
        let close = reach.fitting.filter { $0.value == .close }.keys
        var persons = shared.state.withLock { state in
            // A full result would not keep a further loose match.
            state.ledger.persons(dependingOn: reach.fitting.keys)
                .filter { state.ledger.results[$0]?.isFull != true }
                .union(state.ledger.persons(dependingOn: reach.tied + close + [subject, person]))
        }
        if try rows.openEntry(of: person) == .search { persons.insert(person) }
        return persons
    }

    private func compareNextPerson() throws(StorageError) {
        let next = shared.state.withLock { state in
            state.running = state.ledger.takePerson()
            return state.running
        }
        guard let person = next else { return }
        do throws(StorageError) {
            let (result, keys) = try read { finder, _ in
                let result = try finder.matches(of: person)
                return (result, try result.map { try finder.keys(of: $0) } ?? [])
            }
            try shared.publishing.withLock { _ throws(StorageError) in
                shared.state.withLock { state in
                    state.comparisons += 1
                    guard state.running.take() == person else { return }
                    if state.ledger.set(result, of: person) { state.unpublished.insert(person) }
                    state.ledger.add(keys)
                    state.isUnsaved = true
                }
                try publish()
            }
        } catch {
            shared.state.withLock { $0.ledger.outdate([person]) }
            throw error
        }
    }

    /// The caller holds `publishing`.
    private func publish() throws(StorageError) {
        let persons = shared.state.withLock { $0.unpublished }
        guard !persons.isEmpty else { return }
        try store.watch.reload(persons)
        shared.state.withLock { $0.unpublished.subtract(persons) }
    }

    // MARK: A check

    /// Does the comparisons that can change the verdict for a question.
    func complete(for question: PartyIdentity) throws(StorageError) {
        func isExact() -> Bool { shared.state.withLock { $0.isSettled && $0.ledger.cut.isEmpty } }
        if isExact() { return }
        try finishShortQueue()
        if isExact() { return }
        let watched = try read { finder, _ in
            try finder.holders(of: question).sorted().map { holder in
                let subjects = try finder.subjects(around: holder)
                return (subjects: subjects, persons: try uncertainPersons(near: holder, subjects, &finder))
            }
        }
        for (subjects, persons) in watched {
            for person in persons { try compare(person, with: subjects) }
        }
    }

    /// Leaves the queue to another thread that works on it, because one comparison can take a second.
    private func finishShortQueue() throws(StorageError) {
        for _ in 0..<Self.shortQueue {
            let isShort = shared.state.withLock { state in
                let ledger = state.ledger
                let batches = (ledger.arrived.count + ledger.unindexed.count) / Self.batch
                return batches + ledger.outdated.count + ledger.backlog.count <= Self.shortQueue
            }
            guard isShort, try shared.work.withLockIfAvailable({ _ throws(StorageError) in try step() }) == true
            else { return }
        }
    }

    /// Returns the watched persons whose stored result can be wrong about a person.
    ///
    /// - Parameter subjects: the person's subjects, and those that are tied to them.
    func uncertainPersons(
        near person: SubjectNumber, _ subjects: Set<SubjectNumber>, _ finder: inout MatchFinder<SearchRows>
    ) throws -> Set<SubjectNumber> {
        let (isSettled, hasKeys, cut, dependents) = shared.state.withLock { state in
            (
                state.isSettled, state.ledger.unindexed.isEmpty, state.ledger.cut,
                state.ledger.persons(dependingOn: subjects)
            )
        }
        if isSettled, cut.isEmpty { return [] }
        guard isSettled, hasKeys else { return try finder.watchedPersons(near: person).union(dependents) }
        let fitting = try subjects.flatMap { try finder.reach(of: $0, known: known).fitting.keys }
        return shared.state.withLock { $0.ledger.persons(dependingOn: fitting) }.union(dependents).intersection(cut)
    }

    /// Compares a watched person with some subjects, ahead of the queue.
    private func compare(_ person: SubjectNumber, with subjects: Set<SubjectNumber>) throws(StorageError) {
        try shared.publishing.withLock { _ throws(StorageError) in
            guard let newer = try read({ finder, _ in try finder.matches(of: person, only: subjects) }) else { return }
            shared.state.withLock { state in
                var result = state.ledger.results[person] ?? PersonMatches()
                result.update(subjects, from: newer)
                guard result.matches != state.ledger.results[person]?.matches ?? [] else { return }
                state.ledger.set(result, of: person)
                state.unpublished.insert(person)
                // A running comparison can have an older snapshot.
                if !result.isCut || state.running == person { state.ledger.outdate([person]) }
                if state.running == person { state.running = nil }
            }
            try publish()
        }
    }

    private func known(_ keys: [MatchKey]) -> Set<SubjectNumber> {
        shared.state.withLock { $0.ledger.subjects(at: keys) }
    }

    private func read<Result>(
        _ body: (inout MatchFinder<SearchRows>, SearchRows) throws -> Result
    ) throws(StorageError) -> Result {
        if store.index.lacks > 0 { throw .incompleteIndex(lacks: store.index.lacks) }
        return try store.file.readDerived { connection in
            let rows = SearchRows(store, connection)
            var finder = MatchFinder(rows, hash: store.blind.short)
            return try body(&finder, rows)
        }
    }
}

extension CentreSubjects {
    /// Does some of the comparisons that arrivals have made due: at most `count` watched persons, and as many batches
    /// of arrived subjects. Returns true if work is left.
    @discardableResult
    package func compareSearches(_ count: Int) throws(StorageError) -> Bool {
        // A comparison with an incomplete index would have to be repeated.
        guard store.index.lacks == 0 else { return false }
        return try MatchUpkeep(store: store).run(count)
    }

    /// Makes the watch list complete for the holders of a question's number or identity document, and for the persons
    /// with its name and birth date. Call it before a check, outside a pinned snapshot.
    package func completeMatches(for question: PartyIdentity) throws(StorageError) {
        try MatchUpkeep(store: store).complete(for: question)
    }

    /// True if the cards of an IIN's holder state a name. `completeMatches` compares that name with the watch list.
    package func isKnownByName(iin: String) throws(StorageError) -> Bool {
        // The comparison can have skipped a damaged card of the holder.
        guard store.seenDamaged.withLock(\.isEmpty) else { return false }
        return try store.file.readDerived { connection in
            var finder = MatchFinder(SearchRows(store, connection), hash: store.blind.short)
            return try finder.isKnownByName(iin: iin)
        }
    }
}
