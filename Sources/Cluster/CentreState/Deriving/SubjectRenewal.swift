import Accounts
import Records
import Storage
import Vault

/// Finds and groups the subjects of a record after a release has changed the name keys or the rules about persons.
///
/// The first card of a subject keeps it if its wide keys are unchanged. Any other card whose statement has another hash
/// gets another subject. The rulings of officials and the restrictions about the former subject hold for the new one,
/// and the former number leads to it. Destroyed persons keep their subjects.
struct SubjectRenewal: ApplyComponent {
    let apply: CentreApply

    private var rows: SubjectRows { apply.subjectRows(in: .present) }

    /// Returns the subjects of a record by slot, as they were and as they are now.
    func renew(
        _ record: DescribedRecord, _ anchor: Int64
    ) throws -> (former: [UInt16: SubjectNumber], present: [UInt16: SubjectNumber]) {
        let former = try apply.subjects(of: anchor)
        let statements: [(slot: UInt16, stated: StatedSubject)] = record.parties.compactMap { party in
            record.closedSlots.contains(party.slot) ? nil : party.stated.map { (party.slot, $0) }
        }
        let parted = MisattributedCards(apply: apply, set: .present)
        let decided = Set(try parted.rows(of: anchor).map(\.slot))
        for (slot, stated) in statements where !decided.contains(slot) {
            guard let held = former[slot] else { continue }
            try narrow(held, to: stated)
            guard try mustKeep(held, stating: stated) else { continue }
            let number = try connection.row("SELECT max(number) FROM confirmed") { $0.integer(0) } ?? 0
            try parted.insert(MisattributedCards.Row(slot: slot, subject: held, at: 0, number: number), of: anchor)
        }
        for (slot, stated) in statements {
            guard let name = stated.documentName else { continue }
            let held = try connection.row(
                "SELECT subject FROM document_name WHERE record = ? AND slot = ?", anchor, Int64(slot)
            ) { SubjectNumber(UInt64($0.integer(0))) }
            if let held { try narrow(held, to: name) }
        }
        let cause = PersonLinker.Cause(anchor: anchor, at: LogAddress(packed: anchor), place: nil)
        let present = try apply.personLinker.link(record, previous: record, by: cause)
        var changed = Set(present.values)
        for (slot, stated) in statements {
            guard let subject = present[slot] else { continue }
            try refresh(subject, from: stated)
            if let name = stated.documentName, let known = try self.subject(of: name) { try refresh(known, from: name) }
            guard let held = former[slot], held != subject else { continue }
            changed.formUnion(try carryOver(from: held, to: subject, on: anchor))
        }
        if !changed.isEmpty { try apply.personLinker.grouping.settle(changed.sorted(), by: cause) }
        try RestrictionPropagation(apply: apply).noteRelinked(anchor)
        return (former, present)
    }

    /// Returns the subject of all cards that make this statement; nil if there is none yet.
    private func subject(of stated: StatedSubject) throws -> SubjectNumber? {
        try apply.values(of: stated.core).map { SubjectNumber($0) }.first { try rows.place(of: $0) != nil }
    }

    /// Gives a subject the core of a statement with the same wide keys, so that the person keeps its number.
    private func narrow(_ held: SubjectNumber, to stated: StatedSubject) throws {
        guard let wide = stated.wideCore(store.blind), try subject(of: stated) == nil else { return }
        try connection.statement("UPDATE subject SET core = ?2 WHERE number = ?1 AND core = ?3")
            .run(Int64(held.number), stated.core.bytes, wide.bytes)
        guard connection.changes > 0 else { return }
        apply.indexing.learn(stated.core, leadsTo: held.number)
        try refresh(held, from: stated)
    }

    /// Stores the facts of a subject with their new keys. A subject that states nothing stays so.
    private func refresh(_ subject: SubjectNumber, from stated: StatedSubject) throws {
        guard let said = stated.said else { return }
        try connection.statement("UPDATE said SET facts = ?2 WHERE subject = ?1 AND facts <> ?2")
            .run(Int64(subject.number), said.bytes(hash: store.blind.short))
        guard connection.changes > 0 else { return }
        // The first key is the hash of the statement, which can belong to another subject.
        try apply.indexing.learnNew(Array(stated.keys.dropFirst()), leadTo: subject.number)
    }

    // MARK: Rulings

    /// True if a card would contradict a ruling by sharing the subject of all cards that now state the same.
    private func mustKeep(_ held: SubjectNumber, stating stated: StatedSubject) throws -> Bool {
        let shared = try subject(of: stated)
        guard shared != held, let own = try rows.known(held) else { return false }
        let isKept = try connection.holds(
            """
            SELECT 1 FROM link CROSS JOIN parted ON parted.record = link.record
            WHERE link.subject = ?1 AND parted.subject = ?1
            """, Int64(held.number))
        if isKept { return true }
        if let chosen = try decidedTwin(of: own), chosen != shared { return true }
        guard let other = try shared.flatMap(rows.known) else { return false }
        return own.others.contains(other.number) || !Set(own.same).isDisjoint(with: other.others)
            || !Set(own.others).isDisjoint(with: other.same)
    }

    /// Returns an earlier subject with equal facts, for which an official has chosen among namesakes. That choice does
    /// not hold for the cards of another case, which have a subject of their own.
    private func decidedTwin(of own: KnownSubject) throws -> SubjectNumber? {
        guard own.said.numberKeys.isEmpty else { return nil }
        return try Set(own.said.ties.flatMap(rows.subjects)).sorted().first { other in
            guard other < own.number, let twin = try rows.known(other) else { return false }
            return !twin.same.isEmpty && twin.said.isEqualWhereKnown(to: own.said)
        }
    }

    /// Lets the rulings and restrictions about a subject hold for its successor. Returns the subjects of these rulings.
    private func carryOver(from held: SubjectNumber, to subject: SubjectNumber, on anchor: Int64) throws
        -> [SubjectNumber]
    {
        let (former, present) = (Int64(held.number), Int64(subject.number))
        for copy in [
            """
            INSERT OR IGNORE INTO answer(first, second, same, at, is_named)
            SELECT min(other, ?2), max(other, ?2), same, at, is_named FROM (
                SELECT second AS other, same, at, is_named FROM answer WHERE first = ?1
                UNION ALL SELECT first, same, at, is_named FROM answer WHERE second = ?1)
            WHERE other <> ?2
            """,
            """
            INSERT OR IGNORE INTO restricted_person(subject, matter)
            SELECT ?2, matter FROM restricted_person WHERE subject = ?1
            """,
            "INSERT OR IGNORE INTO earlier(number, subject) SELECT number, ?2 FROM earlier WHERE subject = ?1",
            "INSERT OR IGNORE INTO earlier(number, subject) VALUES(?1, ?2)",
        ] {
            try connection.statement(copy).run(former, present)
        }
        try connection.statement("UPDATE OR IGNORE late_card SET subject = ?2 WHERE subject = ?1 AND record = ?3")
            .run(former, present, anchor)
        return try rows.known(subject).map { $0.same + $0.others } ?? []
    }
}
