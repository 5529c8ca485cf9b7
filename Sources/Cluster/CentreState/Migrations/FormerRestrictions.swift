import Accounts
import Law
import Records
package import Storage
import StoreBase

/// Completes the rows about restricted persons and late cards in a store of an older release. Releases up to 3 stored
/// no such rows, so their acts are read in the background.
extension RestrictionPropagation {
    /// Matters that one step reads.
    private static let matterLimit = 10
    /// Stands in `restricted_person` for persons whom no new card can show.
    fileprivate static let unknownPerson: Int64 = 0

    /// Notes whose data the next matters have closed before the present persons were known. Nothing tells any more
    /// who was destroyed, so only the matter is noted.
    func noteFormerActs(after last: Int64) throws {
        let register = law.nation.personal
        let end = min(last + Int64(Self.matterLimit), Int64(register.matters.count))
        let insert = try connection.statement("INSERT OR IGNORE INTO restricted_person(subject, matter) VALUES(?, ?)")
        for number in last..<max(last, end) {
            guard let matter = register.matters[UInt32(number + 1)] else { continue }
            switch matter.state {
            case .blocked:
                for record in try records(of: matter) { try block(record.anchor, record.parts, matter.number) }
            case .destroyed where matter.ground != CentreExpiredData.ground:
                if try hasUnknownPerson(matter) { try insert.run(Self.unknownPerson, Int64(matter.number)) }
            case .destroyed, .unblocked, .held, .released: break
            }
        }
        if end < Int64(register.matters.count) { return try apply.deferredTasks.put(off: .acts, on: end) }
        apply.counters.set(CentreCounters.unreadActs, 0)
        try noteArrived()
    }

    /// Cards that one step compares.
    private static let arrivedLimit = 100

    func hasUnreadActs() throws -> Bool { try apply.counters.value(CentreCounters.unreadActs) > 0 }

    /// Lets a card wait until all former acts are read.
    ///
    /// - Parameter place: number of the record's entries before the one that can make it late.
    func postpone(_ anchor: Int64, before place: Int) throws {
        let insert = try connection.statement(
            "INSERT OR IGNORE INTO late_card(subject, record, matter, block) VALUES(?, ?, ?, 0)")
        try insert.run(Int64(-place), anchor, Int64(law.nation.personal.matters.count))
    }

    /// Notes the late ones among the next cards that arrived or were corrected before all former acts were read.
    /// Corrected ones come first, because a person whom an officer has left on another card is not late.
    func noteArrived() throws {
        let cards: [(anchor: Int64, last: UInt32, place: Int64)] = try connection.rows(
            "SELECT record, matter, -subject FROM late_card WHERE subject <= 0 ORDER BY subject, record LIMIT ?",
            Int64(Self.arrivedLimit)
        ) { ($0.integer(0), UInt32($0.integer(1)), $0.integer(2)) }
        let delete = try connection.statement("DELETE FROM late_card WHERE subject = ? AND record = ?")
        let reading = CentreReading(store: store, connection: connection)
        for card in cards {
            try delete.run(-card.place, card.anchor)
            guard let stored = try reading.record(card.anchor),
                let record = try reading.describe(stored, apply.preparer), canBeLate(record, stored.id)
            else { continue }
            try findDestroyed(beside: apply.slots(of: card.anchor).values)
            try note(card.anchor, besides: persons(on: stored, before: card.place), upTo: card.last)
        }
        if cards.count == Self.arrivedLimit { return try apply.deferredTasks.put(off: .arrived, on: 0) }
        try apply.fingerprints.scheduleAll()
    }

    /// Returns all subjects of the persons who were on a card before one of its entries.
    private func persons(on stored: CentreReading.Record, before place: Int64) throws -> Set<SubjectNumber> {
        guard place > 0 else { return [] }
        let indexed = IndexReading(store: store, connection: connection)
        let places = try indexed.places(of: stored.anchor)
        let documents = stored.documents.filter { places[$0.at.packed, default: 0] < place }
        let slots = apply.preparer.describe(documents, accounted: stored.day)?.parties.map(\.slot) ?? []
        let held = try indexed.subjects(of: stored.anchor, after: place - 1)
        let subjects = Set(slots.compactMap { held[$0] }.map { SubjectNumber($0) })
        return try apply.persons().members(of: subjects).union(withDestroyed(subjects))
    }

    private func hasUnknownPerson(_ matter: PersonalRegister.Matter) throws -> Bool {
        let rows = apply.subjectRows(in: .present)
        return try records(of: matter).contains { record in
            try apply.slots(of: record.anchor).values.contains { try rows.place(of: $0)?.matter == 0 }
        }
    }

    /// Deletes the rows that releases up to 6 kept for persons who had left a late card.
    func forgetAllAbsentPersons() throws {
        let anchors = try connection.rows("SELECT DISTINCT record FROM late_card WHERE block IS NULL") { $0.integer(0) }
        for anchor in anchors { _ = try forgetAbsentPersons(of: anchor) }
    }
}

extension CentrePersonalData {
    /// Returns the matters whose persons are not recognised on new cards, because a release up to 3 destroyed their
    /// data.
    package func forgotten() throws(StorageError) -> Set<UInt32> {
        try store.file.read { connection in
            let select = try connection.statement("SELECT matter FROM restricted_person WHERE subject = ?")
            select.bind(RestrictionPropagation.unknownPerson)
            var matters: Set<UInt32> = []
            while try select.next() { matters.insert(UInt32(select.integer(0))) }
            return matters
        }
    }
}
