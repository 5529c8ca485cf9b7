import Accounts
import Law
import Records
import Storage
import Vault
import Wire

/// Finds or creates the subjects that records describe. All cards that say the same about who somebody is have
/// one subject.
struct PersonLinker: ApplyComponent {
    let apply: CentreApply
    /// Set of the tables with the subjects.
    let set: TableSet

    private var rows: SubjectRows { apply.subjectRows(in: set) }
    var grouping: PersonGrouping { PersonGrouping(apply: apply, set: set) }

    /// Entry after which subjects are found.
    struct Cause {
        var anchor: Int64
        /// Address of the entry. Findings belong to it.
        var at: LogAddress
        /// Number of the record's entries that were applied before; nil if no entry has changed the record.
        var place: Int?
    }

    /// Stores and returns the subjects of a record by slot. Persons and accounts that depend on them follow.
    ///
    /// - Parameters:
    ///   - previous: the record before the entry; nil for a new one.
    ///   - former: subjects that a `PersonDerivation` replaces. The first subject with the same cards keeps the number.
    @discardableResult
    func link(
        _ record: DescribedRecord, previous: DescribedRecord?, by cause: Cause,
        former: [UInt16: SubjectNumber] = [:]
    ) throws -> [UInt16: SubjectNumber] {
        let rows = self.rows
        // Before its first entry, a record has no subjects.
        let isFirst = cause.place == 0 && set == .present
        let held = isFirst ? [:] : try apply.slots(of: cause.anchor, in: set)
        let last = try apply.lastSubject()
        let parted = try previous.map {
            try MisattributedCards(apply: apply, set: set).subjects(of: record, previous: $0, by: cause)
        }
        /// Moves the subjects of destroyed persons with their elements, because the slots of a list are positions.
        func heldAfterMoves() throws -> [UInt16: SubjectNumber] {
            guard !record.closedSlots.isEmpty, let first = record.kind.firstSlotOfList,
                let list = record.kind.fields.map(\.number).first(where: record.kind.isListOfPersons)
            else { return held }
            func element(_ slot: UInt16, of version: DescribedRecord?) -> Value? {
                version?.values[list].dropFirst(Int(slot - first)).first?.value
            }
            let closed = record.closedSlots.filter { $0 >= first }.sorted()
            var left = try held.filter { try $0.key >= first && rows.place(of: $0.value)?.matter != nil }
            var moved = held
            for slot in closed {
                let origin = left.keys.sorted().first { element($0, of: previous) == element(slot, of: record) }
                moved[slot] = origin.flatMap { left.removeValue(forKey: $0) }
            }
            // A late correction has written these elements anew.
            for (slot, origin) in zip(closed.filter { moved[$0] == nil }, left.keys.sorted()) {
                moved[slot] = left[origin]
            }
            return moved
        }
        let kept = try heldAfterMoves()
        var subjects: [UInt16: SubjectNumber] = [:]
        /// States of known subjects before the entry.
        var standings: [SubjectNumber: SubjectRows.Standing] = [:]
        for party in record.parties {
            // A destruction has also given a new subject to somebody who is another person than the card says.
            let isClosed = record.closedSlots.contains(party.slot)
            subjects[party.slot] =
                try (isClosed ? nil : parted?[party.slot])
                ?? subject(
                    of: party, in: record, cause.anchor, held: kept[party.slot], former: former[party.slot], &standings)
        }
        let all = Set(held.values).union(subjects.values).sorted()
        let new = SubjectRows.Standing(isDescribed: false)
        let before = try all.map { subject in
            try standings[subject] ?? (subject > last ? new : rows.standing(of: subject) ?? new)
        }
        try store(subjects, of: record, held: held, by: cause)
        apply.watchChanges.note(record, previous: previous, anchor: cause.anchor, subjects: all)
        try noteDocumentNames(of: record, anchor: cause.anchor, isFirst: isFirst)
        var changed = try previous.map { try keepAnswers(of: $0, held, in: record, subjects, by: cause) } ?? []
        for (subject, standing) in zip(all, before) where !changed.contains(subject) {
            if held.isEmpty, record.describesPersons, standing.lastEvent == nil {
                // Most cards say what others have said. Any other subject has got its first card.
                if !standing.isDescribed { changed.append(subject) }
                continue
            }
            if try (rows.standing(of: subject) ?? new) != standing { changed.append(subject) }
        }
        if changed.isEmpty { return subjects }
        if isFirst, try areAlone(changed, in: record, subjects, after: last) {
            if record.describesPersons { rows.knownPersons?.described.formUnion(changed) }
            return subjects
        }
        try grouping.settle(changed, by: cause)
        return subjects
    }

    /// Attaches the mentions on a stored record whose subjects have not changed. The persons of a wanted notice get
    /// their mentions at once, because a cancelled card can speak against the notice.
    func attachMentions(around subjects: [UInt16: SubjectNumber], of record: DescribedRecord) throws {
        guard !subjects.isEmpty, !record.describesPersons || law.searchKinds.contains(record.kind.code) else { return }
        try grouping.settle(Set(subjects.values).sorted(), by: nil)
    }

    /// True if these subjects of a new record are new, too, and no tie leads to anybody else, or only to many
    /// namesakes. Each is then a person of its own, as its row says from the beginning, and no other person changes.
    ///
    /// - Parameter last: last subject before the record.
    private func areAlone(
        _ changed: [SubjectNumber], in record: DescribedRecord, _ subjects: [UInt16: SubjectNumber],
        after last: SubjectNumber
    ) throws -> Bool {
        try changed.allSatisfy { subject in
            let party = record.parties.first { party in
                subjects[party.slot] == subject && !record.closedSlots.contains(party.slot)
            }
            // The row must tell of a death.
            guard subject > last, let stated = party?.stated, stated.said?.death == nil else { return false }
            // The first key is that of the subject itself.
            let hasNoTie = try stated.keys[1..<stated.tieCount].allSatisfy { tie in
                try apply.indexing.values(of: tie).allSatisfy { try $0 == subject.number || isErased($0) }
            }
            return try hasNoTie || isFurtherNamesake(subject, after: last)
        }
    }

    /// Number of subjects of each tie among which a new namesake looks for its like.
    private static let comparedNamesakes = 64

    private func isFurtherNamesake(_ subject: SubjectNumber, after last: SubjectNumber) throws -> Bool {
        // During a derivation, stored persons can still follow former keys.
        guard law.persons == .present, try !apply.inPlaceDerivation.isRunning() else { return false }
        let rows = SubjectRows(connection: connection, set: set, blind: store.blind) { tie in
            var first: [UInt64] = []
            for value in try apply.indexing.values(of: tie) where first.count < Self.comparedNamesakes {
                if try !isErased(value) { first.append(value) }
            }
            return first
        }
        var finder = PersonFinder(rows)
        return try finder.isFurtherNamesake(subject) { other in
            try other <= last && rows.place(of: other).map { $0.matter == nil && !$0.isBesideDeath } ?? false
        }
    }

    private func isErased(_ subject: UInt64) throws -> Bool { try store.withoutErased([subject], connection).isEmpty }

    /// Lets decisions of officials hold for the persons of a corrected card. Returns the subjects whose persons can
    /// have changed.
    private func keepAnswers(
        of previous: DescribedRecord, _ held: [UInt16: SubjectNumber], in record: DescribedRecord,
        _ subjects: [UInt16: SubjectNumber], by cause: Cause
    ) throws -> [SubjectNumber] {
        // An official's decision about the card is no correction.
        guard cause.place != nil else { return [] }
        let answers = PersonDecisions(apply: apply, set: set)
        var changed: Set<SubjectNumber> = []
        for (before, now) in previous.places(in: record).sorted(by: { $0.key < $1.key }) {
            guard let former = held[before], let subject = subjects[now], former != subject else { continue }
            // Destroyed persons keep their subjects, and `places` cannot tell them apart.
            if record.closedSlots.contains(now) { continue }
            changed.formUnion(try answers.keep(about: former, for: subject, by: cause))
        }
        return changed.sorted()
    }

    private func store(
        _ subjects: [UInt16: SubjectNumber], of record: DescribedRecord, held: [UInt16: SubjectNumber], by cause: Cause
    ) throws {
        for (slot, subject) in subjects.sorted(by: { $0.key < $1.key }) where subject != held[slot] {
            let insert = try statements[.insertParty, in: set]
            try insert.run(cause.anchor, Int64(slot), Int64(subject.number))
        }
        for (slot, left) in held.sorted(by: { $0.key < $1.key }) where subjects[slot] != left {
            // The opening of a record replaces nobody.
            if let place = cause.place, place > 0 {
                let former = try statements[.insertFormer, in: set]
                try former.run(cause.anchor, Int64(slot), Int64(place), Int64(left.number))
            }
            if subjects[slot] == nil {
                let delete = try statements[.deleteParty, in: set]
                try delete.run(cause.anchor, Int64(slot))
            }
        }
        try SlotRows(apply: apply, set: set).noteChanges(from: held, to: subjects, of: record, by: cause)
        let present = Set(subjects.values)
        for subject in Set(held.values).subtracting(present).sorted() {
            let delete = try statements[.deleteLink, in: set]
            try delete.run(Int64(subject.number), cause.anchor)
        }
        for subject in present.sorted() {
            let insert = try statements[.insertDatedLink, in: set]
            try insert.run(Int64(subject.number), cause.anchor, record.linkEvent)
        }
    }

    /// Stores the names as in the identity documents. Each is a subject that no card describes. So the index finds it,
    /// and it joins nobody.
    func noteDocumentNames(of record: DescribedRecord, anchor: Int64, isFirst: Bool = false) throws {
        if !isFirst { try connection.statement("DELETE FROM document_name WHERE record = ?").run(anchor) }
        for party in record.parties where !record.closedSlots.contains(party.slot) {
            guard let name = party.stated?.documentName else { continue }
            let known = try apply.values(of: name.core).map { SubjectNumber($0) }.first {
                try rows.place(of: $0) != nil
            }
            let subject = try known ?? insert(name)
            try connection.statement("INSERT OR REPLACE INTO document_name(record, slot, subject) VALUES(?, ?, ?)")
                .run(anchor, Int64(party.slot), Int64(subject.number))
        }
    }

    /// Removes the subjects of a record that becomes a part of another one.
    func unlink(_ anchor: Int64) throws {
        let left = Set(try apply.slots(of: anchor, in: set).values).sorted()
        guard !left.isEmpty else { return }
        let delete = try statements[.deleteLink, in: set]
        for subject in left { try delete.run(Int64(subject.number), anchor) }
        try connection.statement("DELETE FROM document_name WHERE record = ?").run(anchor)
        for table in ["party", "former"] {
            let delete = try connection.statement("DELETE FROM \(set.name(table)) WHERE record = ?")
            try delete.run(anchor)
        }
        try grouping.settle(left, by: nil)
    }

    // MARK: Subjects

    private func subject(
        of party: DescribedParty, in record: DescribedRecord, _ anchor: Int64, held: SubjectNumber?,
        former: SubjectNumber?, _ standings: inout [SubjectNumber: SubjectRows.Standing]
    ) throws -> SubjectNumber {
        if let stated = party.stated, !record.closedSlots.contains(party.slot) {
            let shared = try subject(of: stated, former: former, &standings)
            guard shared != held, let own = try ofOwnCase(stated, shared, record, held: held) else { return shared }
            return try subject(of: own, former: nil, &standings)
        }
        // A person whose data are destroyed keeps the subject.
        if let held { return held }
        // Only the former number shows that the cards of a destroyed person are about one person.
        let name = former.map { "level 3|\($0.number)" } ?? "\(anchor)|\(party.slot)"
        let core = store.blind.token("nameless subject", name)
        if former != nil {
            let known = try apply.values(of: core).map { SubjectNumber($0) }.first { try rows.place(of: $0) != nil }
            if let known { return known }
        }
        return try insert(StatedSubject(core: core, said: nil, store.blind), matter: 0, former: former)
    }

    /// Returns the statement with a subject for its case alone, if an official has chosen among namesakes for the cards
    /// that say the same. The choice says nothing about a card of another case. Nil if the card shares their subject.
    private func ofOwnCase(
        _ stated: StatedSubject, _ shared: SubjectNumber, _ record: DescribedRecord, held: SubjectNumber?
    ) throws -> StatedSubject? {
        guard law.persons == .present, let said = stated.said, said.numberKeys.isEmpty,
            !record.claims.isEmpty || held != nil, let known = try rows.known(shared), !known.same.isEmpty
        else { return nil }
        let number = record.kind.field(role: .caseNumber).flatMap { record.values.text($0.number) }
        let scope = number.flatMap { WrittenNumbers.isNumber($0) ? "#" + $0 : nil } ?? "=" + record.name
        let core = store.blind.token("subject of a case", bytes: stated.core.bytes + scope.utf8)
        let own = StatedSubject(core: core, said: said, store.blind)
        if let held, try apply.values(of: core).contains(held.number) { return own }
        let isDecided = try law.caseTypes.contains { type in
            try connection.holds(
                """
                SELECT 1 FROM account_event AS event CROSS JOIN link ON link.record = event.record
                WHERE event.type = ? AND event.scope = ? AND link.subject = ? LIMIT 1
                """, type, apply.sealed(AccountScope(type: type, key: scope)).key, Int64(shared.number))
        }
        guard !isDecided else { return nil }
        var finder = PersonFinder(rows)
        let card = PersonGroup([KnownSubject(number: shared, said: said)])
        return try finder.related(to: card).count { card.question(about: $0) == .severalFit } > 1 ? own : nil
    }

    /// - Parameter standings: gets the state of a known subject.
    private func subject(
        of stated: StatedSubject, former: SubjectNumber?, _ standings: inout [SubjectNumber: SubjectRows.Standing]
    ) throws -> SubjectNumber {
        let known = try apply.values(of: stated.core).lazy.map { SubjectNumber($0) }.first { subject in
            guard let standing = try rows.formerStanding(of: subject) else { return false }
            standings[subject] = standing
            return true
        }
        let subject = try known ?? insert(stated, former: former)
        if let former, former != subject {
            let earlier = try connection.statement("INSERT OR IGNORE INTO earlier(number, subject) VALUES(?, ?)")
            try earlier.run(Int64(former.number), Int64(subject.number))
        }
        return subject
    }

    /// Creates a subject.
    ///
    /// - Parameters:
    ///   - matter: matter that has destroyed the subject's data; 0 if it is not known, nil for other subjects.
    ///   - former: number of the subject if no other has it.
    func insert(
        _ stated: StatedSubject, matter: Int64? = nil, former: SubjectNumber? = nil
    ) throws -> SubjectNumber {
        let free = try former.flatMap { try rows.place(of: $0) == nil ? $0 : nil }
        let subject = try free ?? SubjectNumber(UInt64(apply.counters.next(CentreCounters.subject)))
        let insert = try statements[.insertPerson, in: set]
        try insert.run(Int64(subject.number), stated.core.bytes, matter, stated.hasBIN)
        if let said = stated.said {
            let facts = try statements[.insertSaid]
            try facts.run(Int64(subject.number), said.bytes(hash: store.blind.short))
        }
        for key in stated.keys { apply.indexing.learn(key, leadsTo: subject.number) }
        if law.persons == .present {
            apply.indexing.cover(subjects: subject.number)
            apply.knownPersons.learn(subject)
        }
        return subject
    }
}

extension PersonLinker {
    /// Gives the destroyed persons of a record subjects of their own. These say the same, so that no person changes and
    /// later cards are recognised, but no search finds them.
    ///
    /// - Parameter renamed: new subject of each former one. A person gets one for all records of the matter.
    func close(
        _ slots: Set<UInt16>, of anchor: Int64, matter: UInt32, _ renamed: inout [SubjectNumber: SubjectNumber]
    ) throws {
        let held = try apply.slots(of: anchor, in: set)
        var subjects = held
        for slot in slots.sorted() {
            guard let former = held[slot] else { continue }
            let subject = try renamed[former] ?? nameless(former, matter: matter)
            renamed[former] = subject
            subjects[slot] = subject
            let party = try statements[.insertParty, in: set]
            try party.run(anchor, Int64(slot), Int64(subject.number))
        }
        let (before, present) = (Set(held.values), Set(subjects.values))
        let select = try connection.statement("SELECT event FROM \(set.name("link")) WHERE subject = ? AND record = ?")
        for subject in before.sorted() {
            select.bind(Int64(subject.number), anchor)
            let event = try select.next() ? select.optionalInteger(0) : nil
            select.reset()
            if let new = renamed[subject], present.contains(new) {
                let insert = try statements[.insertDatedLink, in: set]
                try insert.run(Int64(new.number), anchor, event)
            }
            guard !present.contains(subject) else { continue }
            let delete = try statements[.deleteLink, in: set]
            try delete.run(Int64(subject.number), anchor)
        }
        let changed = before.union(present).sorted()
        apply.factNotes.isDestroying = true
        defer { apply.factNotes.isDestroying = false }
        try grouping.settle(changed, by: nil)
    }

    private func nameless(_ former: SubjectNumber, matter: UInt32) throws -> SubjectNumber {
        let known = try apply.subjectRows(in: set).known(former)
        let core = store.blind.token("nameless subject", "\(matter) of \(former.number)")
        let said = known?.said ?? .nothing
        let subject = try insert(
            StatedSubject(core: core, said: said, store.blind, isFound: false), matter: Int64(matter))
        // The answers of officials are about the same person.
        let insert = try connection.statement(
            """
            INSERT INTO answer(first, second, same, at, is_named)
            SELECT CASE WHEN first = ?1 THEN second ELSE first END, ?2, same, at, 0 FROM answer
            WHERE first = ?1 OR second = ?1
            """)
        try insert.run(Int64(former.number), Int64(subject.number))
        return subject
    }
}

extension CentreApply {
    /// Finds the subjects of a stored record again and derives what follows from them, after an official has decided
    /// about its persons.
    func linkAgain(_ anchor: Int64) throws {
        let reading = CentreReading(store: store, connection: connection)
        guard let stored = try reading.record(anchor), let record = try reading.describe(stored, preparer) else {
            return
        }
        let former = try slots(of: anchor)
        let cause = PersonLinker.Cause(anchor: anchor, at: LogAddress(packed: anchor), place: nil)
        let subjects = try personLinker.link(record, previous: record, by: cause)
        try FactRows(apply: self).rewrite(record, stored, subjects: subjects)
        try accounts.update(
            record, anchor: anchor, number: stored.number, subjects: subjects, formerScopes: record.claims.map(\.scope))
        if record.isOpened { try accounts.deriveAwaiting(record, anchor: anchor) }
        try accounts.deriveCaused(
            by: record, anchor: anchor, previous: record, subjects: Set(former.values).union(subjects.values))
        try judge.judgeAgain(record, anchor: anchor, subjects: subjects)
        try RestrictionPropagation(apply: self).noteRelinked(anchor)
    }
}
