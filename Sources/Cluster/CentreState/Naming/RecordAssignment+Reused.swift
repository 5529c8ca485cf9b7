import Records
import Roles
import StoreBase

/// Ids that are used for different documents within one territory: by disconnected partners, by a restored node, or
/// beside a transferred record.
extension RecordAssignment {
    /// Returns the stored records whose entries have this id.
    func records(named: RecordID) throws -> [(place: Place, record: CentreReading.Record)] {
        try names.ids(of: named).compactMap { id in
            guard let known = try apply.known(id), let record = try apply.reading.record(known.opening.packed),
                record.documents.first?.entry.record == named
            else { return nil }
            return (Place(id: id, known: known), record)
        }
    }

    /// Returns the record to whose entries an amendment refers, or the place in which the amendment waits for them.
    /// Returns nil if the id decides.
    func referencedPlace(of amendment: PreparedDocument, by author: CentreAuthor) throws -> Place? {
        let (named, seen) = (amendment.entry.record, amendment.entry.writes.seenEntries)
        if !names.shared.contains(named) {
            guard !seen.isEmpty, let known = try apply.known(named), !seen.contains(known.opening) else { return nil }
        }
        let writes = amendment.entry.writes + amendment.opened.flatMap(\.writes)
        let all = try records(named: named)
        let found = [CentreDocument].index(referencedBy: writes, among: all.map(\.record.documents)).map { all[$0] }
        if seen.isEmpty || found?.record.documents.isOpeningReferenced(by: writes) == true { return found?.place }
        return try apply.early.place(amendment, of: author) ?? found?.place
    }

    /// Returns the record of an opening whose territory already holds a document with its id.
    ///
    /// - Parameters:
    ///   - id: id by which the index finds the held document.
    ///   - held: the held document.
    func place(
        _ opening: PreparedDocument, at: LogAddress, in territory: String, beside id: RecordID, _ held: KnownDocument
    ) throws -> Place {
        let named = opening.entry.record
        if try isSame(opening, as: held, isHeld: true) { return Place(id: id, known: held) }
        // The first record has no opener, so the search below skips it.
        if id != named, let first = try apply.known(named), try isHeld(first.opening.packed, by: territory),
            try isSame(opening, as: first, isHeld: true)
        {
            return Place(id: named, known: first)
        }
        let same = try names.shared.openers(of: named).first { opener in
            try apply.known(RecordID(sharing: named, openedBy: opener))
                .map { try isSame(opening, as: $0, isHeld: true) } ?? false
        }
        let opener = same ?? SharedIDs.scope(of: at)
        try share(named, in: SharedIDs.scope(of: at), openedBy: opener)
        // A log can have both documents after a move. Its references then keep meaning the first one.
        let earlier = try apply.reading.record(held.opening.packed)?.documents ?? []
        if !earlier.contains(where: { $0.at.author == at.author && $0.entry.identity == named }) {
            try share(named, in: SharedIDs.scope(of: at.author), openedBy: opener)
        }
        let own = RecordID(sharing: named, openedBy: opener)
        return Place(id: own, known: try apply.known(own), first: held.opening.packed)
    }

    /// Returns the opener in the id of a record that was separated within its territory; nil for any other record.
    func separateOpener(of anchor: Int64, named: RecordID) -> String? {
        names.shared.opener(of: named, for: SharedIDs.scope(of: LogAddress(packed: anchor)))
    }
}
