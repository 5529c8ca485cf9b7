import Accounts
import Law
import Storage
import Vault

/// Cards that an official has found to state the wrong identity, as when a thief used stolen identity documents.
///
/// Table `parted` holds the subject of each such person on a card. Later cards with the same data are linked to the
/// identity's real owner. No number that the owner had through the card resolves to the other person.
struct MisattributedCards: ApplyComponent {
    let apply: CentreApply
    let set: TableSet

    struct Row {
        var slot: UInt16
        var subject: SubjectNumber
        /// Address of the act; 0 if the card was about the same person before a correction.
        var at: Int64
        /// Last confirmed number before the act. Later cards open no account entry for the owner of the data.
        var number: Int64
    }

    func rows(of anchor: Int64) throws -> [Row] {
        return try connection.rows(
            "SELECT slot, subject, at, number FROM parted WHERE record = ? ORDER BY slot",
            anchor
        ) {
            Row(
                slot: UInt16($0.integer(0)), subject: SubjectNumber(UInt64($0.integer(1))),
                at: $0.integer(2), number: $0.integer(3))
        }
    }

    func insert(_ row: Row, of anchor: Int64) throws {
        let insert = try connection.statement(
            "INSERT OR REPLACE INTO parted(record, slot, subject, at, number) VALUES(?, ?, ?, ?, ?)")
        try insert.run(anchor, Int64(row.slot), Int64(row.subject.number), row.at, row.number)
    }

    /// Makes the persons of a card those whom it names again. Returns false if an official has decided nothing else.
    func delete(of anchor: Int64) throws -> Bool {
        let delete = try connection.statement("DELETE FROM parted WHERE record = ?")
        try delete.run(anchor)
        return connection.changes > 0
    }

    /// Returns the subjects that officials gave to persons of a record, by their present slots.
    ///
    /// A correction does not undo the decision, unless it takes the person off a list. If the card says something else
    /// about the person now, an official is asked again.
    func subjects(
        of record: DescribedRecord, previous: DescribedRecord, by cause: PersonLinker.Cause
    ) throws -> [UInt16: SubjectNumber] {
        let rows = try rows(of: cause.anchor)
        guard !rows.isEmpty, cause.place != nil else {
            return Dictionary(rows.map { ($0.slot, $0.subject) }) { first, _ in first }
        }
        _ = try delete(of: cause.anchor)
        let (places, first) = (previous.places(in: record), record.kind.firstSlotOfList ?? .max)
        var subjects: [UInt16: SubjectNumber] = [:]
        for row in rows {
            // In a list, the others move into the places of those who have left.
            guard let slot = row.slot < first ? row.slot : places[row.slot] else { continue }
            subjects[slot] = row.subject
            var moved = row
            moved.slot = slot
            try insert(moved, of: cause.anchor)
            let (before, now) = (previous.core(of: row.slot), record.core(of: slot))
            guard let now, now != before else { continue }
            let other = try [now, before].lazy.compactMap(\.self).compactMap { try apply.values(of: $0).first }.first
            guard let other else { continue }
            try IdentityConflicts(apply: apply, set: set).insert(
                SubjectBonds.Bond(row.subject, SubjectNumber(other)), by: cause)
        }
        return subjects
    }
}

extension DescribedRecord {
    fileprivate func core(of slot: UInt16) -> Token? { parties.first { $0.slot == slot }?.stated?.core }

    /// Returns the slots that the persons of this record have after a correction. In a list the slot is a position, so
    /// the others can move.
    func places(in record: DescribedRecord) -> [UInt16: UInt16] {
        let first = record.kind.firstSlotOfList ?? .max
        var places: [UInt16: UInt16] = [:]
        for party in parties where party.slot < first { places[party.slot] = party.slot }
        var new = record.parties.filter { $0.slot >= first }
        var left: [DescribedParty] = []
        for party in parties where party.slot >= first {
            if let same = new.firstIndex(where: { $0.stated?.core == party.stated?.core }) {
                places[party.slot] = new.remove(at: same).slot
            } else {
                left.append(party)
            }
        }
        if left.count == 1 && new.count == 1 { places[left[0].slot] = new[0].slot }
        return places
    }
}
