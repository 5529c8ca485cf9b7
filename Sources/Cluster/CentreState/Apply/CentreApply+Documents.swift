import Accounts
import Law
import Records
import Roles
import Storage
import StoreBase
import Vault
import Wire

/// Applies documents.
extension CentreApply {
    /// Applies one document, which creates its record or changes it.
    func take(
        _ document: PreparedDocument, of entry: PreparedEntry, author: CentreAuthor
    ) throws -> DocumentReceipt {
        let place = try placing.place(document, at: entry.at, of: author)
        var receipt: DocumentReceipt
        let anchor: Int64
        if let before = place.known {
            anchor = before.opening.packed
            receipt = try amend(anchor, with: document, of: entry, author: author, place: place, known: before)
        } else {
            anchor = entry.at.packed
            receipt = try open(try renamed(document, of: entry), of: entry, author: author, as: place.id)
            if place.waits != .forOpening {
                try PersonalDataErasure(apply: self).closeReturned(document.entry.record, anchor: anchor)
            }
            if document.alone == nil || document.opened.count < document.entry.blocks.count { try unread.note(anchor) }
        }
        if let first = place.first {
            try placing.follow(document.entry, in: author.territory)
            receipt.findings.append(try placing.report(anchor, and: first, at: entry.at))
        }
        try RecordRows(statements: statements)
            .insertProvisional(document.entry, author: author.number, anchor: anchor)
        try numbers.keepFormer(of: entry, document.entry, in: author.territory, confirmed: receipt.confirmed, anchor)
        try placing.followNumbers(of: document.entry, by: author, confirmed: receipt.confirmed)
        if place.waits == nil { try early.release(for: document.entry.record, in: author.territory, into: anchor) }
        return receipt
    }

    /// Returns the document with the names by which the centre finds the records that it means.
    private func renamed(_ document: PreparedDocument, of entry: PreparedEntry) throws -> PreparedDocument {
        let hasNumbers = document.alone?.named.contains(where: PrintedNumbers.isNumber) ?? false
        guard hasNumbers || preparer.names.areOwn(to: entry.at.author), let alone = document.alone else {
            return document
        }
        var own = CentreDocument(entry, document, confirmed: Serial(year: 0, serial: 0))
        if hasNumbers { own.numbered = try reading.cards(numberedIn: document.entry) }
        return PreparedDocument(
            entry: document.entry, opened: document.opened, identity: document.identity, content: document.content,
            alone: preparer.describe([own], accounted: alone.accounted, holds: .evaluated))
    }

    /// Returns the day on which an entry was accepted. If the author's clock was ahead of the leader's, the leader's
    /// day counts.
    private func acceptedDay(_ entry: PreparedEntry) -> Day {
        entry.isSuspect ? today : Day(milliseconds: entry.stamp.milliseconds)
    }

    // MARK: The first entry of a record

    private func open(
        _ document: PreparedDocument, of entry: PreparedEntry, author: CentreAuthor, as id: RecordID
    ) throws -> DocumentReceipt {
        let serial = try numbers.confirm(entry, anchor: entry.at.packed)
        let accepted = acceptedDay(entry)
        let opens = document.entry.act.opens
        try RecordRows(statements: statements).insert(
            document, id: id, anchor: entry.at.packed, territory: author.territory, number: serial, day: accepted)
        recordChange += 1
        try RecordTermIndex(apply: self).add(
            RecordTerm.all(of: document.entry, at: entry.stamp) + [.kind(document.entry.kind, in: author.territory)],
            anchor: entry.at.packed, number: serial.packed)
        indexing.learn(
            IndexedDocument(
                at: entry.at, entry: document.entry, content: document.content, record: id, anchor: entry.at,
                isFirstOpening: opens,
                identity: opens ? id : try placing.identity(of: document, at: entry.at, in: entry.at.packed, by: author)
            ))
        if opens { try addHanded(document, accepted: accepted, anchor: entry.at.packed) }
        if opens { try sharing.handOverLate(entry.at.packed, openedBy: author) }
        var findings: [Law.Finding] = []
        if !opens {
            findings.append(
                try keep(
                    Law.Finding(code: "V011", severity: .warning, path: "supersedes"), of: document,
                    anchor: entry.at.packed, at: entry.at))
        }
        if let record = document.alone {
            for one in record.asking.numbers { numberTokens[one.number] = one.token }
            destroyedBeside = [:]
            findings += try settle(
                record, anchor: entry.at.packed, at: entry.at, number: serial, territory: author.territory)
            if opens { try RestrictionPropagation(apply: self).note(record, anchor: entry.at.packed, id: id) }
        }
        return DocumentReceipt(confirmed: serial, findings: findings)
    }

    // MARK: Later entries of a record

    /// - Parameter joined: the number that the document got in another record, which an official has joined to this
    ///   one.
    func amend(
        _ anchor: Int64, with document: PreparedDocument, of entry: PreparedEntry, author: CentreAuthor,
        place: RecordAssignment.Place, known before: KnownDocument, joined: Serial? = nil
    ) throws -> DocumentReceipt {
        let reading = self.reading
        guard var record = try reading.record(anchor) else {
            throw StorageError.damaged(file: connection.file, what: "record \(anchor) is in the index alone")
        }
        let opens = document.entry.act.opens
        let isFirstOpening = opens && !record.documents.contains { $0.entry.act.opens }
        let isTextClosed = record.closure?.closes(0, in: entry.at, opens: true) ?? false
        if isFirstOpening, isTextClosed { try DestroyedContentTokens(apply: self).keep(document.content, anchor) }
        let serial: Serial
        if let joined {
            serial = joined
        } else if opens && !isFirstOpening {
            // A document that arrives through two territories makes one record with one number.
            serial = record.number
            try numbers.keepGiven(of: entry, beside: serial, anchor: anchor)
        } else {
            serial = try numbers.confirm(entry, anchor: anchor)
        }
        var number = record.number
        if isFirstOpening {
            number = serial
            try renumber(anchor, serial)
        }
        try RecordRows(statements: statements)
            .insertAmendment(entry.at, of: anchor, number: serial, place: record.documents.count)
        indexing.learn(
            IndexedDocument(
                at: entry.at, entry: document.entry, content: document.content, record: place.id,
                anchor: before.opening, isFirstOpening: isFirstOpening,
                identity: opens ? place.id : try placing.identity(of: document, at: entry.at, in: anchor, by: author)))
        if isFirstOpening { try addHanded(document, accepted: acceptedDay(entry), anchor: anchor) }
        var added = CentreDocument(entry, document, confirmed: serial)
        added.numbered = try reading.cards(numberedIn: document.entry)
        try PersonalDataErasure(apply: self).closeRewritten(in: added, of: &record)
        added = added.closed(by: record.closure)
        try PersonalDataErasure(apply: self).closeLate(added)
        let isUnread = try unread.note(record.documents + [added], of: anchor)
        try sharing.sendToHolders(added, opens: opens, author: author, to: record)
        var counted = (day: record.day, territory: record.territory)
        if opens, record.documents.allSatisfy({ !$0.entry.act.opens || added.rank < $0.rank }) {
            counted = (acceptedDay(entry), author.territory)
        }
        let findings = try derive(
            record, with: added, anchor: anchor, id: place.id, number: number, counted: counted, isUnread: isUnread)
        return DocumentReceipt(confirmed: serial, findings: findings)
    }

    /// Derives the rows of a record again after one more document, and returns the findings.
    ///
    /// - Parameters:
    ///   - record: the record without the added document.
    ///   - counted: day and territory for which the record now counts.
    ///   - isUnread: true if a part of the record cannot be read.
    private func derive(
        _ record: CentreReading.Record, with added: CentreDocument, anchor: Int64, id: RecordID, number: Serial,
        counted: (day: Day, territory: String), isUnread: Bool
    ) throws -> [Law.Finding] {
        let stepValues = try reading.stepValues(of: anchor, kind: record.kind, preparer)
        let (documents, place) = (record.documents + [added], record.documents.count)
        // The record's memory extends its merge, so the earlier state comes first.
        let previous = preparer.describe(record, stepValues: stepValues, indexed: place)
        let changed = preparer.describe(
            documents, accounted: counted.day, stepValues: stepValues, holds: .stored(record.holds),
            indexed: previous == nil ? 0 : place)
        try RecordRows(statements: statements)
            .update(anchor, status: RecordStatus(changed), day: counted.day, territory: counted.territory)
        // Only an opening can give the record another number, under which all terms must be found.
        let terms = (added.entry.act.opens ? documents : [added]).flatMap { RecordTerm.all(of: $0.entry, at: $0.stamp) }
        try RecordTermIndex(apply: self)
            .add(terms + [.kind(record.kind, in: counted.territory)], anchor: anchor, number: number.packed)
        if added.entry.act == .cancel { try placing.withdrawFindings(naming: anchor) }
        guard let changed else { return [] }
        let blocks = RestrictionPropagation(apply: self)
        let persons = try blocks.persons(on: anchor, before: added.entry)
        destroyedBeside = [:]
        let findings = try settle(
            changed, anchor: anchor, at: added.at, number: number, territory: counted.territory, previous: previous,
            place: place)
        if isUnread, changed.isCancelled { try cancelAccounts(ofUnread: changed, anchor, number) }
        try blocks.noteCorrected(changed, anchor: anchor, id: id, former: persons, place: place)
        return findings
    }

    /// Cancels the account entries that a record opened while it could still be read. Without its person, the previous
    /// version has no claims, so `settle` does not know that these entries exist.
    private func cancelAccounts(ofUnread record: DescribedRecord, _ anchor: Int64, _ number: Serial) throws {
        try accounts.update(
            record, anchor: anchor, number: number, subjects: try subjects(of: anchor),
            formerScopes: record.claims.map(\.scope))
    }

    /// Gives a record the number of its opening. After a loss at the centre, a correction can arrive first. The record
    /// then has the correction's number until its opening arrives, but the territories know the number of the opening.
    /// The correction keeps its own number.
    private func renumber(_ anchor: Int64, _ number: Serial) throws {
        let update = try connection.statement(
            "UPDATE record SET first_number = year << 32 | serial, year = ?, serial = ? WHERE at = ?")
        try update.run(Int64(number.year), Int64(number.serial), anchor)
    }

    // MARK: Everything that is derived from a record

    /// Derives subjects, facts, discrepancies, accounts and search terms from a record, and judges the record by the
    /// national rules.
    ///
    /// - Parameters:
    ///   - territory: territory for which the record counts.
    ///   - previous: the record before this entry, or nil if the entry is its first.
    ///   - place: number of the record's entries that were applied before this one.
    private func settle(
        _ record: DescribedRecord, anchor: Int64, at: LogAddress, number: Serial, territory: String,
        previous: DescribedRecord? = nil, place: Int = 0
    ) throws -> [Law.Finding] {
        let held = previous == nil ? [:] : try self.subjects(of: anchor)
        let last = try place == 0 && law.persons == .present ? lastSubject() : SubjectNumber(.max)
        let cause = PersonLinker.Cause(anchor: anchor, at: at, place: place)
        let subjects =
            law.persons == .present
            ? try personLinker.link(record, previous: previous, by: cause)
            : try personDerivation.link(record, previous: previous, by: cause)
        if place == 0 {
            try holds.begin(record, anchor: anchor)
        } else {
            try holds.noteCorrection(of: record, anchor: anchor)
        }
        if record.isOpened, previous.map({ !$0.isOpened || $0.isCancelled }) ?? true {
            try senderHolds.doubt(record, anchor: anchor, territory: territory)
        }
        let linked = LinkedCards(statements)
        for subject in subjects.values where subject > last {
            linked.learn(subject, (anchor, record.kind.code))
        }
        linkedCards = linked
        defer { linkedCards = nil }
        let rows = FactRows(apply: self)
        if let table = law.tables[record.kind.code] {
            try rows.write(
                record, anchor: anchor, to: table, territory: countedRegion(of: record, openedBy: territory),
                subjects: subjects, isNew: previous == nil && place == 0)
        }
        try rows.writeDiscrepancies(of: record, anchor: anchor, territory: territory, previous: previous)
        try placing.noteNumbers(in: record)
        for key in record.keys { indexing.learn(key, leadsTo: UInt64(anchor)) }
        try accounts.update(
            record, anchor: anchor, number: number, subjects: subjects,
            formerScopes: previous?.claims.map(\.scope) ?? [], after: last)
        if record.isOpened { try accounts.deriveAwaiting(record, anchor: anchor) }
        try accounts.deriveCaused(
            by: record, anchor: anchor, previous: previous,
            subjects: try withOtherCards(Set(subjects.values).union(held.values), after: last),
            hasArrived: previous == nil && place == 0)
        try sharing.shareReferences(record, anchor: anchor, previous: previous)
        let findings = try judge.judge(
            record, anchor: anchor, at: at, number: number, subjects: subjects, previous: previous)
        try proceedings.update(after: record, previous: previous, anchor: anchor, isNew: place == 0)
        return findings
    }

    /// Returns the subjects of a record without the new ones whose persons are on no other card.
    ///
    /// - Parameter last: last subject before the record; the greatest number if none counts as new.
    private func withOtherCards(
        _ subjects: Set<SubjectNumber>, after last: SubjectNumber
    ) throws -> Set<SubjectNumber> {
        try subjects.filter { try $0 <= last || persons().members(of: $0).count > 1 }
    }

    /// Returns the region under which reports count a record. Only a closed body has a successor.
    func countedRegion(of record: DescribedRecord, openedBy territory: String) -> String {
        retired.isEmpty ? territory : law.region(of: record, openedBy: territory)
    }

    /// Stores a finding about a document and returns it for the receipt.
    private func keep(
        _ finding: Law.Finding, of document: PreparedDocument, anchor: Int64, at: LogAddress
    ) throws -> Law.Finding {
        try judge.raise(finding, of: anchor, body: document.entry.sender, at: at.packed, waits: [])
        return finding
    }
}

extension CentreDocument {
    var rank: OpeningRank { OpeningRank(isSuspect: isSuspect, stamp: stamp, at: at) }
}
