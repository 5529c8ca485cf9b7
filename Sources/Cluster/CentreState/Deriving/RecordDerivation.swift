import Accounts
import Law
import Records
import Storage
import StoreBase
import Synchronization
import Vault

/// Derives the rows of one stale record, for an `InPlaceDerivation`.
struct RecordDerivation: ApplyComponent {
    let apply: CentreApply
    /// True if the name keys or the rules that group subjects have changed.
    let renewsSubjects: Bool

    /// Returns the other records that must be derived because of this one.
    func derive(_ stale: StaleRecords.Record) throws -> Set<Int64> {
        let (anchor, reading, events) = (stale.anchor, apply.reading, StagedEvents(connection: connection))
        guard let stored = try reading.record(anchor) else {
            try events.stage([], of: anchor, claimed: [])
            return []
        }
        // The last step of a proceeding gives values to the opening card.
        if law.openings.contains(stored.kind) { try apply.proceedings.deriveState(of: stored) }
        // Rows by the former rules are better than rows without the person.
        guard try !apply.unread.note(stored.documents, of: anchor),
            let previous = try reading.describe(stored, apply.preparer)
        else {
            let doubts = apply.preparer.describe(stored)?.doubts(by: store.blind) ?? []
            let tokens = apply.preparer.idTokens(of: stored.documents) + doubts
            try apply.indexing.learnNew(tokens, leadTo: UInt64(anchor))
            return []
        }
        // The judge would otherwise open the record again for the tests of other records.
        apply.remember(previous, stored)
        let (former, subjects) =
            renewsSubjects
            ? try SubjectRenewal(apply: apply).renew(previous, anchor) : try findSubjects(of: previous, anchor)
        apply.watchChanges.note(previous, anchor: anchor)
        for subject in subjects.values { apply.watchChanges.note(.subject(subject)) }
        try apply.indexing.learnNew(previous.keys, leadTo: UInt64(anchor))
        try apply.judge.raiseNew(
            apply.judge.brokenByLaterRates(previous) + apply.judge.unknownOrder(in: previous), previous, anchor)
        // Holds come before events, so that their effect is staged and listed with all other changes.
        try apply.judge.judgeHoldingTests(of: previous, anchor: anchor)
        let held = try apply.holds.update(previous, stored)
        if let held { apply.remember(held, stored) }
        let record = held ?? previous
        let hasOtherFacts = try FactRows(apply: apply).correct(record, stored, subjects: subjects)
        if stored.documents.count > 1 {
            try FactRows(apply: apply)
                .writeDiscrepancies(of: record, anchor: anchor, territory: stored.territory, previous: record)
        }
        try apply.placing.noteNumbers(in: record)
        var own = try apply.accounts.events(
            of: record, anchor: anchor, number: stored.number, subjects: subjects, isNew: false)
        for place in own.indices { own[place].scope = apply.sealed(own[place].scope) }
        try events.stage(own, of: anchor, claimed: (previous.claims + record.claims).map { apply.sealed($0.scope) })
        // The index of one voter can have a term earlier than that of another. So the law tells whether keys differ.
        let isChanged = stale.keys == .other || hasOtherFacts || former != subjects || held != nil
        guard isChanged || stale.keys == .unknown else { return [] }
        if isChanged {
            try apply.judge.noteTests(affectedBy: record, anchor: anchor, subjects: subjects, previous: previous)
        }
        return try dependents(of: record, previous, anchor, subjects: Set(former.values).union(subjects.values))
    }

    /// Returns the subjects of a record as they were, and as the present rules find them.
    private func findSubjects(
        of record: DescribedRecord, _ anchor: Int64
    ) throws -> (former: [UInt16: SubjectNumber], present: [UInt16: SubjectNumber]) {
        let event = record.linkEvent
        var former: [UInt16: SubjectNumber] = [:]
        let agreeing = try connection.rows(
            """
            SELECT slot, party.subject, core, event FROM party
            LEFT JOIN subject ON subject.number = party.subject
            LEFT JOIN link ON link.subject = party.subject AND link.record = party.record WHERE party.record = ?
            """, anchor
        ) { row in
            let slot = UInt16(row.integer(0))
            former[slot] = SubjectNumber(UInt64(row.integer(1)))
            let core = record.parties.first { $0.slot == slot }?.stated?.core
            return core?.bytes == row.bytes(2) && row.optionalInteger(3) == event ? slot : nil
        }
        if agreeing.count == former.count, agreeing.count == record.parties.count {
            try apply.personLinker.noteDocumentNames(of: record, anchor: anchor)
            try apply.personLinker.attachMentions(around: former, of: record)
            return (former, former)
        }
        let cause = PersonLinker.Cause(anchor: anchor, at: LogAddress(packed: anchor), place: nil)
        let subjects = try apply.personLinker.link(record, previous: record, by: cause)
        try RestrictionPropagation(apply: apply).noteRelinked(anchor)
        try apply.personLinker.attachMentions(around: subjects, of: record)
        return (former, subjects)
    }

    /// Returns the records whose accounts or proceedings read a record that has changed.
    private func dependents(
        of record: DescribedRecord, _ previous: DescribedRecord, _ anchor: Int64, subjects: Set<SubjectNumber>
    ) throws -> Set<Int64> {
        var others = try apply.accounts.records(
            causedBy: record, anchor: anchor, previous: previous, subjects: subjects)
        for token in record.awaiting { others.formUnion(try apply.values(of: token).map { Int64($0) }) }
        if let opening = try apply.proceedings.opening(namedBy: record) { others.insert(opening) }
        return others.subtracting([anchor])
    }
}
