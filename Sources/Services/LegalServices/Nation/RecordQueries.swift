import Accounts
package import CentreState
import Consensus
package import Contract
import Law
package import NodeBase
import Records
package import Replication
import Storage
package import StoreBase
import TerritoryShard

/// Records and discrepancies, as the centre shows them.
package struct RecordQueries {
    let store: CentreStore
    let law: LawInForce
    let acts: CentreActs

    package init(store: CentreStore, law: LawInForce, acts: CentreActs) {
        self.store = store
        self.law = law
        self.acts = acts
    }

    private var rendering: Rendering { Rendering(catalogue: law.catalogue) }

    /// Returns a record after its access entry is committed.
    func shown(_ number: String, as action: String, _ caller: Caller) async throws(NodeError) -> ReadRecord {
        try await look(at: number, as: action, caller).shown
    }

    /// Record that a caller has looked at.
    struct Look {
        /// The record with all persons, for rules that read it.
        var record: ReadRecord
        /// The record with the persons whom the caller may see.
        var shown: ReadRecord
        var personsLeftOut = 0
    }

    /// Commits an access entry that names the persons whom the caller sees in a record.
    func look(at number: String, as action: String, _ caller: Caller) async throws(NodeError) -> Look {
        let (record, stored) = try await found(number, caller)
        guard caller.reach == .found else {
            try await journal(action, about: stored, try subjects(of: stored), caller)
            return Look(record: record, shown: record)
        }
        let all = try NodeError.translated(store.subjects.slots(in: stored.anchor))
        let whole = readWhole(stored)?.values ?? record.values
        let searched = try await searched(among: Set(all.values), by: caller)
        let own = Set(all.filter { searched.contains($0.value) }.keys)
        try await journal(action, about: stored, searched.sorted(), caller)
        return Look(
            record: record, shown: record.keeping(own, of: whole, hasOthers: own.count < all.count),
            personsLeftOut: all.count - own.count)
    }

    package func history(_ number: String, caller: Caller) async throws(NodeError) -> [HistoryAnswer] {
        try await shown(number, as: "record.history", caller).history(rendering)
    }

    private func journal(
        _ action: String, about stored: StoredRecord, _ subjects: [SubjectNumber], _ caller: Caller
    ) async throws(NodeError) {
        let position = try NodeError.translating { () throws(StorageError) in try store.applied() }
        try await acts.journal(
            action, subjects, at: position.number, terms: ConfirmedNumber(stored.confirmed).text, caller)
    }

    /// Commits an access entry for a list that shows sealed values. It names the subjects of the records, but not their
    /// numbers: the journal about one person would lead to the records of the others.
    func journal(list anchors: [Int64], _ caller: Caller) async throws(NodeError) {
        let (subjects, position) = try NodeError.translating { () throws(StorageError) in
            var subjects: Set<SubjectNumber> = []
            for anchor in anchors { subjects.formUnion(try store.records.subjects(of: anchor)) }
            return (subjects, try store.applied())
        }
        try await acts.journal("record.list", subjects.sorted(), at: position.number, terms: "", caller)
    }

    /// Returns the record with this number. A record that the caller may not see is answered like one that does not
    /// exist.
    func found(
        _ number: String, _ caller: Caller
    ) async throws(NodeError) -> (record: ReadRecord, stored: StoredRecord) {
        let stored = try NodeError.translating { () throws(StorageError) in try store.records.find(number) }
        guard let stored, try await isVisible(stored, to: caller), let record = try readable(stored) else {
            if stored == nil { try refuseLostDocument(number) }
            throw NodeError(
                .notFound, "The centre has no record \(number).",
                remedy: """
                    Check the confirmed or provisional number. If the record is new, it may not have arrived yet: ask \
                    again later.
                    """,
                field: "number", words: .noRecord(number))
        }
        return (record, stored)
    }

    /// Throws if no edition has the kind of the record, because the record exists all the same.
    private func readable(_ stored: StoredRecord) throws(NodeError) -> ReadRecord? {
        if let record = read(stored) { return record }
        guard !stored.documents.isEmpty else { return nil }
        throw NodeError(
            .damaged, "Record \(ConfirmedNumber(stored.confirmed).text) cannot be read.",
            remedy: "Run `esep node verify`.")
    }

    /// Returns the card that a field of another one names, by `SENDER/DOCUMENT` or by a number that people read.
    func card(named name: String) throws(NodeError) -> (anchor: Int64, record: ReadRecord)? {
        let stored = try NodeError.translating { () throws(StorageError) -> StoredRecord? in
            let known = try Drafter.identity(named: name).flatMap { identity throws(StorageError) in
                try store.records.find(identity)
            }
            return try known == nil ? store.records.find(name) : known
        }
        return stored.flatMap { one in read(one).map { (one.anchor, $0) } }
    }

    /// Throws if a confirmed number is reserved for a document that the centre has lost.
    private func refuseLostDocument(_ number: String) throws(NodeError) {
        let lost = try NodeError.translating { () throws(StorageError) -> CentreStore.AuthorLine? in
            guard let at = try store.records.lostDocument(with: number) else { return nil }
            return try store.author(at.author)
        }
        guard let lost else { return }
        throw NodeError(
            .notFound,
            "The centre has lost the document with the number \(number), and \(lost.territory) has not sent it again.",
            remedy: "Tell the operator of the node \(lost.name). If that does not bring the document back, ask the "
                + "sender to submit it again.",
            field: "number", words: .lostDocument(number))
    }

    /// Adds the numbers that papers can show to an answer about a record.
    ///
    /// - Parameter number: the number in the request.
    func numbered(
        _ answer: RecordAnswer, asked number: String, _ caller: Caller
    ) async throws(NodeError) -> RecordAnswer {
        let (former, others) = try NodeError.translating { () throws(StorageError) in
            try store.records.formerNumbers(of: number)
        }
        var answer = answer
        answer.formerNumbers = former
        for other in others where try await isVisible(other, to: caller) {
            answer.sameNumber.append(ConfirmedNumber(other.confirmed).text)
        }
        return answer
    }

    private func isVisible(_ record: StoredRecord, to caller: Caller) async throws(NodeError) -> Bool {
        switch caller.reach {
        case .nation, .decided: return true
        case .territory(let code):
            let holders = try NodeError.translating { () throws(StorageError) in
                try store.holders(of: record.anchor)
            }
            return holders.territories.contains(code)
        case .found:
            // No search leads to a claim or a consent.
            if store.personalData.isOwnData(record.kind) { return false }
            return try await !searched(among: Set(subjects(of: record)), by: caller).isEmpty
        }
    }

    private func searched(
        among subjects: Set<SubjectNumber>, by caller: Caller
    ) async throws(NodeError) -> Set<SubjectNumber> {
        // No search leads to the records of a blocked person.
        var open: Set<SubjectNumber> = []
        for subject in subjects where try blocks(of: [subject]).isEmpty { open.insert(subject) }
        return try await PersonSearches(store: store, acts: acts).found(among: open, by: caller)
    }

    private func subjects(of record: StoredRecord) throws(NodeError) -> [SubjectNumber] {
        try NodeError.translated(store.records.subjects(of: record.anchor))
    }

    /// Returns the blocks in force that hide these persons.
    func blocks(of subjects: [SubjectNumber]) throws(NodeError) -> [PersonalRegister.Matter] {
        try NodeError.translated(store.personalData.blocks(of: subjects))
    }

    func read(_ stored: StoredRecord) -> ReadRecord? {
        let documents = stored.documents.map { document in
            ReadDocument(
                at: document.at, stamp: document.stamp, isSuspect: document.isSuspect, entry: document.entry,
                opened: document.opened.filter { !$0.isOfDestroyedPerson }, isUnread: !document.unread.isEmpty,
                memory: document.memory)
        }
        var names = stored.authors.mapValues { AuthorName(place: $0.territory, seat: $0.seat) }
        names[.centre] = .centre
        var record = ReadRecord(
            documents: documents, confirmed: stored.confirmed,
            findings: stored.findings.map {
                law.catalogue.problem($0.finding.code, path: $0.finding.path, on: SystemClock.today)
            }, names: names, law: law.current, isApart: stored.id != stored.documents.first?.entry.record)
        record?.accounted = stored.accounted
        return record
    }

    /// Returns the record with blocked data. Destroyed persons keep their places in lists, so that a slot of the centre
    /// means the same person here.
    func readWhole(_ stored: StoredRecord) -> ReadRecord? {
        guard var record = read(stored)?.unrestricted else { return nil }
        for (place, document) in stored.documents.enumerated() { record.documents[place].opened = document.opened }
        return record
    }

    package func records(_ filter: RecordFilter) throws(NodeError) -> RecordListAnswer {
        guard filter.reach != .found else { return RecordListAnswer(records: [], next: nil) }
        var place = filter.after.flatMap { Int64($0) }
        if let text = filter.after, place == nil { throw .wrongCursor(text) }
        if let anchors = try NodeError.translated(indexed(filter)) { return try records(anchors, after: place, filter) }
        var lines: [RecordListAnswer.Line] = []
        var left = filter.scanned
        while left > 0 {
            let start = try NodeError.translating { () throws(StorageError) in
                try store.records.seek(
                    filter.plaintextTerms, territory: filter.territory, kind: filter.kind, after: place,
                    isNewestFirst: filter.isNewestFirst)
            }
            guard let start else { return RecordListAnswer(records: lines, next: nil) }
            let scanned = min(start.count, filter.entriesAtOnce)
            let part = try NodeError.translating { () throws(StorageError) in
                try store.records.list(
                    territory: filter.territory, kind: filter.kind, holder: filter.reach.holder, after: start.after,
                    scanned: scanned, isNewestFirst: filter.isNewestFirst,
                    limit: filter.needsDecryption ? .max : filter.limit - lines.count
                ) { row in
                    filter.endsBefore(row.confirmed)
                        || filter.mayMatch(
                            registered: row.documents[0].stamp, senders: row.documents.map(\.entry.sender))
                }
            }
            for row in part.lines {
                if filter.endsBefore(row.confirmed) { return RecordListAnswer(records: lines, next: nil) }
                guard let line = try self.line(row, filter) else { continue }
                lines.append(line)
                if lines.count >= filter.limit { return RecordListAnswer(records: lines, next: String(row.place)) }
            }
            guard let next = part.next else { return RecordListAnswer(records: lines, next: nil) }
            place = next
            left -= scanned
        }
        return RecordListAnswer(records: lines, next: place.map { String($0) })
    }

    /// Returns the candidates that the index has for a search; nil if the search needs a scan.
    private func indexed(_ filter: RecordFilter) throws(StorageError) -> Set<Int64>? {
        if let terms = filter.terms(in: law.catalogue) { return try store.records.anchors(with: terms) }
        guard let document = filter.first.document else { return nil }
        return try store.records.anchors(document: document)
    }

    /// Returns a page of candidates, with the order and the cursors of a scan.
    private func records(
        _ anchors: Set<Int64>, after place: Int64?, _ filter: RecordFilter
    ) throws(NodeError) -> RecordListAnswer {
        var lines: [RecordListAnswer.Line] = []
        var last: String?
        for one in try NodeError.translated(
            store.records.sorted(anchors, after: place, isNewestFirst: filter.isNewestFirst))
        {
            let rows = try NodeError.translated(
                store.records.list(
                    territory: filter.territory, kind: filter.kind, holder: filter.reach.holder, after: one.anchor - 1,
                    scanned: 1))
            guard let row = rows.lines.first, row.anchor == one.anchor, let line = try line(row, filter) else {
                continue
            }
            guard lines.count < filter.limit else { return RecordListAnswer(records: lines, next: last) }
            lines.append(line)
            last = String(one.place)
        }
        return RecordListAnswer(records: lines, next: nil)
    }

    /// Commits the audit log entry of a search that has found these records by encrypted data.
    package func auditSearch(finding lines: [RecordListAnswer.Line], _ caller: Caller) async throws(NodeError) {
        let anchors = try lines.map { line throws(NodeError) in
            try NodeError.translated(store.records.find(line.number ?? line.provisional))?.anchor
        }
        try await journal(list: anchors.compactMap(\.self), caller)
    }

    /// Returns the lines of single records.
    func lines(at anchors: [Int64]) throws(NodeError) -> [RecordListAnswer.Line] {
        let rows = try NodeError.translating { () throws(StorageError) in
            try anchors.map { anchor throws(StorageError) in
                try store.records.list(territory: nil, kind: nil, after: anchor - 1, scanned: 1).lines
            }
        }
        return try rows.joined().map { row throws(NodeError) in try line(row, RecordFilter(limit: 1)) }.compactMap(
            \.self)
    }

    /// Returns nil if the record does not belong on the list.
    private func line(_ row: ListedRecord, _ filter: RecordFilter) throws(NodeError) -> RecordListAnswer.Line? {
        var documents = row.documents.map {
            FirstDocument($0.entry, opened: $0.numbers, at: $0.stamp, law.catalogue)
        }
        if let id = row.documents.first?.entry.record, law.current.personal.hasDestroyed(in: id),
            let record = try NodeError.translated(store.records.record(at: row.anchor)).flatMap(read)
        {
            documents = record.listed(law.catalogue)
        }
        guard filter.first.admits(documents) else { return nil }
        let hasPlate = try filter.admitsPlate { () throws(NodeError) in
            guard let stored = try NodeError.translated(store.records.record(at: row.anchor)) else { return nil }
            return try blocks(of: subjects(of: stored)).isEmpty ? read(stored) : nil
        }
        guard hasPlate else { return nil }
        return RecordListAnswer.Line(
            number: ConfirmedNumber(row.confirmed).text,
            provisional: ProvisionalNumber(
                territory: row.territory, kind: row.kind, number: row.provisional, seat: row.seat
            ).text,
            kind: row.kind, territory: row.territory, state: row.isCancelled ? .cancelled : .accounted,
            first: FirstDocument(documents))
    }

    // MARK: Discrepancies

    package func discrepancies(_ filter: DiscrepancyFilter, caller: Caller) async throws(NodeError)
        -> DiscrepancyListAnswer
    {
        guard caller.reach != .found else { return DiscrepancyListAnswer(discrepancies: [], next: nil) }
        let rows = try NodeError.translating { () throws(StorageError) in
            try store.records.discrepancies(
                territory: filter.territory, kind: filter.kind, holder: caller.reach.holder, after: filter.start,
                limit: filter.limit)
        }
        let position = try NodeError.translating { () throws(StorageError) in try store.applied() }
        var subjects: Set<SubjectNumber> = []
        var shown: [StoredRecord] = []
        for row in rows {
            let named = try self.subjects(of: row.record)
            // The values could tell who a blocked person is. They are listed again when the block ends.
            guard try blocks(of: named).isEmpty else { continue }
            subjects.formUnion(named)
            shown.append(row.record)
        }
        if !shown.isEmpty {
            try await acts.journal("discrepancy.list", subjects.sorted(), at: position.number, terms: "", caller)
        }
        let rendering = rendering
        let found = shown.compactMap { stored in read(stored).map { (stored.anchor, $0.discrepancies(rendering)) } }
        let isLast = rows.count < filter.limit
        return DiscrepancyListAnswer(
            found, filter, end: isLast ? nil : rows.last.map { DiscrepancyCursor(record: $0.record.anchor) })
    }

    package func discrepancy(number: String, field: String, caller: Caller) async throws(NodeError) -> DiscrepancyAnswer
    {
        let (record, stored) = try await found(number, caller)
        try await journal("discrepancy.show", about: stored, try subjects(of: stored), caller)
        if let block = try blocks(of: subjects(of: stored)).first { throw .blocked(by: block.act.number, number) }
        return try record.discrepancy(path: field, rendering)
    }
}
