import Accounts
import Records
import Storage

/// Rows of `replaced_person`: who is in a slot of a card since each correction that put somebody else there.
///
/// The account entries of a card depend on them, also after the data of the persons were destroyed.
struct SlotRows: ApplyComponent {
    let apply: CentreApply
    /// Set of the tables with the subjects.
    let set: TableSet

    /// Person in a slot from an entry of the record on. Persons are counted from 1, and 0 is nobody.
    private struct Span {
        var place: Int64
        var person: Int64
    }

    /// Notes the changes of a correction. Lists are left out, because their slots are positions, and no card opens
    /// account entries for them.
    func noteChanges(
        from held: [UInt16: SubjectNumber], to subjects: [UInt16: SubjectNumber], of record: DescribedRecord,
        by cause: PersonLinker.Cause
    ) throws {
        // The opening of a record replaces nobody.
        guard let place = cause.place, place > 0, !held.isEmpty else { return }
        let list = record.kind.firstSlotOfList ?? .max
        for slot in Set(held.keys).union(subjects.keys).sorted() where slot < list && held[slot] != subjects[slot] {
            var spans = try spans(of: slot, cause.anchor, before: place)
            let isFirst = spans.isEmpty
            if isFirst { spans = [Span(place: 0, person: held[slot] == nil ? 0 : 1)] }
            let person = try subjects[slot].map { try self.person($0, in: slot, of: cause.anchor, spans) } ?? 0
            guard person != spans[spans.count - 1].person else { continue }
            let insert = try connection.statement(
                "INSERT OR REPLACE INTO replaced_person(record, slot, place, stamp, person) VALUES(?, ?, ?, ?, ?)")
            if isFirst { try insert.run(cause.anchor, Int64(slot), Int64(0), Int64(0), spans[0].person) }
            try insert.run(
                cause.anchor, Int64(slot), Int64(place), Int64(bitPattern: record.latest.bits), person)
        }
    }

    private func spans(of slot: UInt16, _ anchor: Int64, before place: Int) throws -> [Span] {
        try connection.rows(
            "SELECT place, person FROM replaced_person WHERE record = ? AND slot = ? AND place < ? ORDER BY place",
            anchor, Int64(slot), place
        ) { Span(place: $0.integer(0), person: $0.integer(1)) }
    }

    /// Returns which of the slot's persons a subject is. Each is compared as the card first named them, because a
    /// person can be replaced field by field.
    private func person(
        _ subject: SubjectNumber, in slot: UInt16, of anchor: Int64, _ spans: [Span]
    ) throws -> Int64 {
        for span in spans where span.person > 0 {
            let first = try connection.row(
                """
                SELECT subject FROM \(set.name("former")) WHERE record = ? AND slot = ? AND place > ?
                ORDER BY place LIMIT 1
                """, anchor, Int64(slot), span.place
            ) { SubjectNumber(UInt64($0.integer(0))) }
            if let first, try !isOther(subject, than: first) { return span.person }
        }
        return (spans.map(\.person).max() ?? 0) + 1
    }

    /// True if a correction from one subject to the other names somebody else. Without a BIN, another name of an
    /// organisation can be a spelling.
    private func isOther(_ subject: SubjectNumber, than first: SubjectNumber) throws -> Bool {
        let rows = apply.subjectRows(in: set)
        guard subject != first, let one = try rows.known(first), let other = try rows.known(subject) else {
            return false
        }
        if PersonGroup([one]).isReplaced(by: PersonGroup([other])) { return true }
        // The column is only true for organisations with a BIN.
        return try connection.holds(
            """
            SELECT 1 FROM \(set.name("subject")) AS one JOIN \(set.name("subject")) AS other
            WHERE one.number = ? AND other.number = ? AND one.numbered AND other.numbered
            """, Int64(first.number), Int64(subject.number))
    }
}
