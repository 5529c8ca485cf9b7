import Accounts
import Wire

/// Keeps the persons up to date, with the accounts and the questions that depend on them.
///
/// Only subjects that are tied to a changed one are compared. Ties never leave this set, so the result is that of one
/// comparison of all cards, whatever the order of their arrival.
struct PersonGrouping: ApplyComponent {
    let apply: CentreApply
    let set: TableSet

    /// Finds out to whom subjects belong after a change.
    ///
    /// - Parameters:
    ///   - changed: subjects that got their first card, lost their last one, or were decided about. Beside a death also
    ///     those with another last event.
    ///   - cause: the entry that has changed them; nil for a decision.
    func settle(_ changed: [SubjectNumber], by cause: PersonLinker.Cause?) throws {
        let rows = apply.subjectRows(in: set)
        apply.watchChanges.note(subjects: changed)
        var finder = PersonFinder(rows)
        let known = try changed.compactMap(rows.known)
        let persons = try finder.persons(changedBy: known)
        let described = Set(persons.flatMap(\.subjects))
        let hasDeath = persons.contains(where: \.hasDied)
        var former: [SubjectNumber: SubjectNumber] = [:]
        func store(_ members: [SubjectNumber]) throws {
            apply.knownPersons.described.subtract(members)
            for (subject, person, stored) in try rows.persons(of: members) {
                guard let place = stored else { continue }
                if let matter = place.matter {
                    for one in members { apply.destroyedBeside[one, default: []].insert(UInt32(matter)) }
                }
                // Other persons are here only because a mention can have come or gone.
                let besideDeath =
                    described.contains(subject) ? hasDeath : place.isBesideDeath && !changed.contains(subject)
                let new = SubjectRows.Place(person: person, matter: place.matter, isBesideDeath: besideDeath)
                if new != place { try rows.store(new, of: subject) }
                if person != place.person {
                    former[subject] = place.person
                    apply.watchChanges.note(subjects: [subject, place.person, person])
                    if set == .present {
                        apply.factNotes.notePerson(of: subject)
                        try apply.feedChanges.noteRecords(of: subject)
                        try apply.pastRows.keep(place.person, of: subject)
                        try apply.changesByRules()?.note(subject, from: place.person, to: person)
                    }
                    apply.knownPersons.forget()
                }
            }
        }
        let members = try finder.members(of: persons, changedBy: known)
        for one in members { try store(one) }
        for subject in changed where !members.contains(where: { $0.contains(subject) }) { try store([subject]) }
        try noteCrowd(finder.crowded, among: described.union(changed))

        let left = Set(former.values)
        let touched = persons.filter { person in
            person.subjects.contains { changed.contains($0) || former[$0] != nil || left.contains($0) }
        }
        try IdentityConflicts(apply: apply, set: set).update(
            about: touched, numbers: left.union(changed), &finder, by: cause)
        try deriveAccounts(of: former, left: left, except: cause?.anchor)
    }

    /// Notes for operators that the cards of too many persons are tied to each other, or that this has ended.
    private func noteCrowd(_ crowded: SubjectNumber?, among compared: Set<SubjectNumber>) throws {
        let known = SubjectNumber(UInt64(try apply.counters.value(CentreCounters.crowd)))
        guard crowded != known, crowded != nil || compared.contains(known) else { return }
        apply.counters.set(CentreCounters.crowd, Int64(crowded?.number ?? 0))
    }

    /// Derives the accounts of all persons again who got or lost subjects. A new subject has no other cards, and most
    /// cards change no other person.
    private func deriveAccounts(
        of former: [SubjectNumber: SubjectNumber], left: Set<SubjectNumber>, except anchor: Int64?
    ) throws {
        let moved = try former.keys.filter { subject in
            try apply.records(of: subject, limit: 2, in: set).contains { $0 != anchor }
        }
        // The card of a subject that leaves a person can have caused events and findings of the other cards.
        let hasLeft = former.contains { $0.key != $0.value }
        guard !moved.isEmpty || hasLeft else { return }
        let written = statements.sets
        statements.sets = try apply.writtenSets()
        defer { statements.sets = written }
        guard !statements.sets.isEmpty else { return }
        let persons = PersonNumbers(connection, in: set)
        let concerned = try persons.members(of: left.union(moved)).sorted()
        var anchors: Set<Int64> = []
        for subject in concerned {
            anchors.formUnion(try apply.records(of: subject, limit: Int(Int32.max), in: set))
        }
        if let anchor { anchors.remove(anchor) }
        for other in anchors.sorted().prefix(CentreLimits.awaitingRecords) { try deriveAccounts(of: other) }
        for other in anchors.sorted().dropFirst(CentreLimits.awaitingRecords) {
            try apply.deferredTasks.put(off: .moved, on: other)
        }
    }

    /// Derives the accounts of a record again, and those of cards that name the record. Its persons have other numbers.
    func deriveAccounts(of anchor: Int64) throws {
        guard let (_, record) = try apply.accounts.deriveAgain(anchor) else { return }
        if record.isOpened { try apply.accounts.deriveAwaiting(record, anchor: anchor) }
        if statements.sets.contains(.present) { try apply.judge.noteTestsAboutPersons(of: record, anchor: anchor) }
    }
}
