import Records
import Roles
import Storage
import StoreBase
import Wire

/// Keeps amendments that arrive before their opening, which is in another log of their territory.
///
/// The content of that opening decides whether it joins another territory's record with the same id. Until then the
/// amendments form a record that no name leads to, and report V011. So they change no stranger's record, in any order.
struct EarlyAmendments: ApplyComponent {
    let apply: CentreApply

    /// Returns the place in which an amendment waits. Nil if it names no entry of its territory, or if data with its
    /// record id were destroyed before a recovery: these must be closed at once.
    func place(_ document: PreparedDocument, of author: CentreAuthor) throws -> RecordAssignment.Place? {
        let named = document.entry.record
        guard !document.entry.act.opens, author.number != .centre,
            document.replacedEntries.contains(where: { apply.authors[$0.author]?.territory == author.territory })
        else { return nil }
        let isDestroyed = law.nation.personal.closures(of: named).contains { $0.state == .destroyed }
        guard try !isDestroyed || apply.known(named) != nil else { return nil }
        let known = try waiting(for: named, in: author.territory)
        if known == nil { try count(1) }
        return RecordAssignment.Place(id: Self.id(named, in: author.territory), known: known, waits: .forOpening)
    }

    /// Returns the record of the amendments that wait for a territory's opening; nil if none waits.
    func waiting(for named: RecordID, in territory: String) throws -> KnownDocument? {
        // The index keeps the id of a record that has ended.
        guard try apply.counters.value(CentreCounters.earlyRecords) > 0,
            let known = try apply.known(Self.id(named, in: territory)), try apply.standing(known.opening.packed) != nil
        else { return nil }
        return known
    }

    /// Moves waiting amendments into the record that their territory has turned out to mean by an id.
    func release(for named: RecordID, in territory: String, into anchor: Int64) throws {
        guard let early = try waiting(for: named, in: territory) else { return }
        if let first = try apply.reading.record(early.opening.packed)?.documents.first,
            !first.entry.writes.seenEntries.isEmpty
        {
            // The territory can have another card with this id.
            let documents = try apply.reading.record(anchor)?.documents ?? []
            guard documents.isOpeningReferenced(by: first.entry.writes) else { return }
        }
        try RecordJoining(apply: apply).join(early: early.opening.packed, to: anchor)
        try count(-1)
    }

    private func count(_ change: Int64) throws {
        let before = try apply.counters.value(CentreCounters.earlyRecords)
        apply.counters.set(CentreCounters.earlyRecords, before + change)
    }

    /// Returns an id that no card has.
    private static func id(_ named: RecordID, in territory: String) -> RecordID {
        RecordID(sharing: named, openedBy: territory + "/early")
    }
}

extension PreparedDocument {
    /// Entries whose values the document replaces, which its author has therefore seen.
    var replacedEntries: [LogAddress] { (entry.writes + opened.flatMap(\.writes)).flatMap(\.replaces).map(\.at) }
}

extension CentreApply {
    var early: EarlyAmendments { EarlyAmendments(apply: self) }
}
