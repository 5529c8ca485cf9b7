import Records
import Roles
import Storage
import StoreBase
import Vault
import Wire

/// Decides to which record an entry belongs (design, "Formats").
///
/// Senders choose document ids, so any clerk can write the id of another territory's card. Such an id alone
/// therefore leads to no record that the territory does not hold.
struct RecordAssignment: ApplyComponent {
    let apply: CentreApply

    /// Record of an entry.
    struct Place {
        /// Id by which the index finds the record.
        var id: RecordID
        /// Nil if the entry opens the record.
        var known: KnownDocument?
        /// Anchor of the record that has the same sender and document id, if this entry has just been kept apart from
        /// it.
        var first: Int64?
        /// Nil if this is the record that the entry's territory means by the id.
        var waits: Wait?
    }

    enum Wait {
        /// The opening is in another log of the territory (`EarlyAmendments`).
        case forOpening
        /// The territory has never held the record.
        case alone
    }

    var names: RecordNames { apply.preparer.names }

    // MARK: Entries

    /// Returns the record of an entry. An entry that a territory may not add to the record of this id gets another one.
    func place(_ document: PreparedDocument, at: LogAddress, of author: CentreAuthor) throws -> Place {
        if !document.entry.act.opens, let place = try referencedPlace(of: document, by: author) {
            return place
        }
        let named = document.entry.record
        let id = names.id(named, in: author.number == .centre ? chosen(by: document) : author.territory, at: at)
        guard let known = try apply.known(id) else {
            return try apply.early.place(document, of: author) ?? Place(id: id, known: nil)
        }
        let anchor = known.opening.packed
        guard id == named, try !isHeld(anchor, by: author.territory) else {
            guard document.entry.act.opens else { return Place(id: id, known: known) }
            return try place(document, at: at, in: author.territory, beside: id, known)
        }
        guard document.entry.act.opens else {
            if try replacesValues(document, of: anchor) { return Place(id: id, known: known) }
            if let early = try apply.early.place(document, of: author) { return early }
            // The correction waits alone for an opening that never arrives, and reports V011.
            let alone = idAlone(of: document.entry, by: author)
            return Place(id: alone, known: try apply.known(alone), waits: .alone)
        }
        if try isSame(document, as: known) { return Place(id: id, known: known) }
        for opener in names.shared.openers(of: named) {
            let other = RecordID(sharing: named, openedBy: opener)
            guard let known = try apply.known(other), try isSame(document, as: known) else { continue }
            try share(named, in: author.territory, openedBy: opener)
            return Place(id: other, known: known, first: anchor)
        }
        try share(named, in: author.territory, openedBy: author.territory)
        return Place(id: names.id(named, in: author.territory), known: nil, first: anchor)
    }

    /// Returns the territory whose record an officer of the centre amends. The entry replaces values of this record.
    private func chosen(by document: PreparedDocument) -> String {
        guard !names.shared.isEmpty else { return "" }
        let author = document.replacedEntries.map(\.author).first { $0 != .centre }
        return author.flatMap { apply.authors[$0]?.territory } ?? ""
    }

    /// Returns the id under which the index finds a correction or cancellation by its own document id. It must not lead
    /// away from another record that has this id.
    func identity(of document: PreparedDocument, at: LogAddress, in anchor: Int64, by author: CentreAuthor) throws
        -> RecordID
    {
        let id = names.id(document.identity, in: author.territory, at: at)
        guard let known = try apply.known(id),
            known.opening.packed != anchor
        else { return id }
        // The document comes from a record that has just ended.
        if try apply.standing(known.opening.packed) == nil { return id }
        let isUsed = try id != document.identity || isHeld(known.opening.packed, by: author.territory)
        let scope = isUsed ? SharedIDs.scope(of: at) : author.territory
        try share(document.identity, in: scope, openedBy: scope)
        return names.id(document.identity, in: scope)
    }

    /// Returns the record of an entry that was applied before.
    ///
    /// - Parameter applied: address at which the entry was applied, if it is known.
    func known(_ document: DocumentEntry, at applied: LogAddress?, of author: CentreAuthor) throws -> KnownDocument? {
        if let applied, names.shared.contains(document.record) {
            let found = try records(named: document.record).first { $0.record.documents.map(\.at).contains(applied) }
            if let found { return found.place.known }
        }
        if !document.act.opens, let alone = try apply.known(idAlone(of: document, by: author)) { return alone }
        if let early = try apply.early.waiting(for: document.record, in: author.territory) { return early }
        return try apply.known(names.id(document.record, in: author.territory))
    }

    /// Returns the id for a correction of a record that its territory has never held. No card has this id.
    private func idAlone(of document: DocumentEntry, by author: CentreAuthor) -> RecordID {
        let own = RecordID(sender: document.sender, document: document.document)
        return RecordID(sharing: own, openedBy: author.territory + "/")
    }

    /// Returns true if a territory has opened, received or changed a record. Its node then shows the record, even if
    /// another territory holds it by now.
    func isHeld(_ anchor: Int64, by territory: String) throws -> Bool {
        let opener = apply.authors[LogAddress(packed: anchor).author]?.territory
        if opener == territory || territory == apply.authors[.centre]?.territory { return true }
        let select = try connection.statement(
            """
            SELECT EXISTS(SELECT 1 FROM holding WHERE record = ?1 AND territory = ?2)
                OR EXISTS(SELECT 1 FROM amendment WHERE record = ?1
                    AND at >> 40 IN (SELECT number FROM author WHERE territory = ?2))
            """)
        select.bind(anchor, territory)
        defer { select.reset() }
        return try select.next() && select.integer(0) != 0
    }

    /// Returns true if an entry replaces values of a record, so that its author has seen the record. A recovered centre
    /// can have lost the act that gave the record to the territory.
    private func replacesValues(_ document: PreparedDocument, of anchor: Int64) throws -> Bool {
        let entries = Set(document.replacedEntries)
        guard !entries.isEmpty else { return false }
        let reading = CentreReading(store: store, connection: connection)
        return try CentreStore.addresses(of: anchor, reading).contains(where: entries.contains)
    }

    /// Returns true if an opening may join a record: the record has no opening yet, or the content is equal. If the
    /// territory holds the record or the sender has signed both cards, the spelling may differ.
    func isSame(_ document: PreparedDocument, as known: KnownDocument, isHeld: Bool = false) throws -> Bool {
        if known.content == document.content { return true }
        let reading = CentreReading(store: store, connection: connection)
        guard let record = try reading.record(known.opening.packed) else { return false }
        let openings = record.documents.filter { $0.entry.act.opens }
        guard let first = openings.first else { return true }
        if record.closure?.closes(0, in: first.at, opens: true) ?? false {
            return try DestroyedContentTokens(apply: apply).isSame(document.content, record.anchor)
        }
        guard isHeld || document.opened.isSigned && openings.contains(where: \.opened.isSigned) else { return false }
        return openings.contains { $0.isSameCard(as: document.entry, document.opened, in: law.catalogue) }
    }

    // MARK: Holders

    /// Returns true if a territory can receive a record. A territory that has another record under the same id cannot,
    /// because its references would be ambiguous.
    ///
    /// - Parameter predecessor: closed office that hands the record over. If it had both records, its successor
    ///   receives both.
    func canReceive(_ anchor: Int64, in territory: String, from predecessor: String? = nil) throws -> Bool {
        guard let common = try sharedID(of: anchor), let other = try namesake(of: anchor, in: territory)
        else { return true }
        if separateOpener(of: anchor, named: common) != nil, try isHeld(anchor, by: territory) { return true }
        guard let predecessor else { return false }
        return try isHeld(other, by: predecessor)
    }

    /// Returns the anchor of another record that a territory holds and means by the id of this record.
    func namesake(of anchor: Int64, in territory: String) throws -> Int64? {
        guard let common = try sharedID(of: anchor),
            let meant = try apply.known(names.id(common, in: territory))?.opening.packed, meant != anchor
        else { return nil }
        return try isHeld(meant, by: territory) ? meant : nil
    }

    /// Makes the id of a record mean this record for a territory that has received it. A second record with the id
    /// must not redirect the territory's references.
    func received(_ anchor: Int64, in territory: String) throws {
        if try namesake(of: anchor, in: territory) != nil { return }
        guard let common = try sharedID(of: anchor),
            let opener = separateOpener(of: anchor, named: common)
                ?? apply.authors[LogAddress(packed: anchor).author]?.territory,
            try apply.known(names.id(common, in: territory))?.opening.packed != anchor,
            try apply.known(RecordID(sharing: common, openedBy: opener))?.opening.packed == anchor
        else { return }
        try share(common, in: territory, openedBy: opener)
        let record = try CentreReading(store: store, connection: connection).record(anchor)
        if let first = record?.documents.first(where: { $0.entry.act.opens }) {
            try follow(first.entry, in: territory)
        }
    }

    /// Returns the common id of a record if others have it, too.
    private func sharedID(of anchor: Int64) throws -> RecordID? {
        guard !names.shared.isEmpty else { return nil }
        let entry = try CentreReading(store: store, connection: connection).entry(LogAddress(packed: anchor))
        guard case .document(let first) = entry.body, names.shared.contains(first.record) else { return nil }
        return first.record
    }

    // MARK: Shared ids

    /// Makes a common id mean another record for all territories that meant the record of this opener. Returns these
    /// territories, ascending.
    ///
    /// - Parameter kept: territory that opened the other record; nil for the first one.
    func unite(_ common: RecordID, openedBy opener: String, with kept: String?) throws -> [String] {
        try apply.feedChanges.noteRestricted(common)
        let territories = names.shared.territories(meaning: common, openedBy: opener)
        for territory in territories {
            if let kept {
                try share(common, in: territory, openedBy: kept)
                continue
            }
            apply.preparer.names.shared.remove(common, for: territory)
            let delete = try connection.statement(
                "DELETE FROM shared_id WHERE high = ? AND low = ? AND territory = ?")
            try delete.run(Int64(bitPattern: common.high), Int64(bitPattern: common.low), territory)
        }
        return territories
    }

    func share(_ common: RecordID, in territory: String, openedBy opener: String) throws {
        try apply.feedChanges.noteRestricted(common)
        if names.shared.isEmpty { apply.preparer.names.territories = apply.authors.mapValues(\.territory) }
        apply.preparer.names.shared.insert(common, for: territory, openedBy: opener)
        let insert = try connection.statement(
            "INSERT OR REPLACE INTO shared_id(high, low, territory, opener) VALUES(?, ?, ?, ?)")
        try insert.run(Int64(bitPattern: common.high), Int64(bitPattern: common.low), territory, opener)
    }
}

extension [OpenedBlock] {
    /// True if the node that accepted the document has verified the sender's signature.
    fileprivate var isSigned: Bool { contains(where: \.isSigned) }
}
