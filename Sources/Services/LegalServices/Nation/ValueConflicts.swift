import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Storage
import StoreBase
import TerritoryShard

/// Finds the unresolved conflicts on which a result rests. Queries, registers and documents all get their marks here.
struct ValueConflicts {
    let queries: RecordQueries

    /// Fields and groups that decide neither who is wanted nor what an officer must do. A conflict about hair colour
    /// must not delay an arrest. Any other field can, including the fields of later editions.
    private static let descriptive = [
        "description", "priority", "attachments", "person.residence", "person.education", "person.occupation",
        "person.ethnicity", "person.profession", "armed", "convicted_before", "contact_phone", "notes",
        "appearance", "entry_purpose", "signatories", "filing", "case_user", "order_approved_on", "order_received_on",
    ]

    func marks(
        anchors: [Int64] = [], numbers: [Serial] = [], entries: [AccountEntry] = []
    ) throws(NodeError) -> [ConflictMark] {
        let rows = try NodeError.translated(
            ConflictRows(queries.store).rows(anchors: anchors, numbers: numbers + entries.flatMap(\.basis)))
        return Dictionary(grouping: rows, by: \.number).map { number, rows in
            let kind = rows[0].kind
            let paths = rows.compactMap { row in
                queries.law.catalogue.find(on: SystemClock.today) { $0.kind(kind)?.field(row.field)?.path }
            }
            let descriptive = paths.count { path in Self.descriptive.contains { (path + ".").hasPrefix($0 + ".") } }
            return ConflictMark(
                record: ConfirmedNumber(number).text, kind: kind, fields: paths,
                affectsWanted: affectsWanted(kind) && descriptive < rows.count)
        }.sorted { $0.record < $1.record }
    }

    /// Returns the remark on a register entry; empty if its records have no conflict.
    func remarks(on entry: AccountEntry?) throws(NodeError) -> [RemarkAnswer] {
        var remark = RemarkAnswer(code: ConflictMark.code)
        remark.conflicts = try marks(entries: entry.map { [$0] } ?? [])
        return remark.conflicts.isEmpty ? [] : [remark]
    }

    /// Returns the registers that cards of a kind can change.
    func registers(of kind: String) -> [AccountType] {
        queries.law.catalogue.all(\.accountTypes, by: \.code).filter { $0.rules.contains { $0.kind == kind } }
    }

    private func affectsWanted(_ kind: String) -> Bool {
        registers(of: kind).contains { $0.states.contains { $0.code == "WANTED" } }
    }

    /// Returns the records with conflicts that match a query by any value.
    func anchors(matching query: SubjectQuery) throws(NodeError) -> (anchors: [Int64], isPartial: Bool) {
        lazy var search = PartySearch(query.party, year: query.year)
        let candidates = try queries.store.conflictIndex.candidates(
            with: Self.terms(of: search).union(Self.birthTerms(of: query.party)), list: list, read: content)
        var found: [Int64] = []
        for anchor in candidates.anchors {
            guard let record = try record(at: anchor) else { continue }
            // A restriction hides everything except a wanted notice.
            let visible = affectsWanted(record.kind.code) ? record.unrestricted : record
            let parties = try parties(of: visible, at: anchor)
            if parties.contains(where: { search.match($0) >= .compatible }) { found.append(anchor) }
        }
        return (found, candidates.isPartial)
    }

    /// Returns whom a record can be about. A conflict can hide a search from a check by any card of the person.
    private func parties(of record: ReadRecord, at anchor: Int64) throws(NodeError) -> [PartyIdentity] {
        guard affectsWanted(record.kind.code) else { return record.possibleParties }
        return try record.possibleParties + NodeError.translated(queries.store.subjects.identities(affectedBy: anchor))
    }

    private static func terms(of search: PartySearch) -> Set<SearchTerm> {
        // A compatible card has a key of a small set. The large ones find mistyped dates, and a word beside an initial.
        let keys = search.names.keySets.filter { $0.least == 1 && $0.keys.count < 50 }.flatMap(\.keys)
        return search.terms.union(keys.map(term))
    }

    /// Terms for the birth date, as an IIN begins with it. They lead to a record whose person has got a number or
    /// another name from a later card.
    private static func birthTerms(of party: PartyIdentity) -> [SearchTerm] {
        let stated = party.birthDay.map(\.civil).map { $0.year % 100 * 10_000 + $0.month * 100 + $0.day }
        return [stated, party.iin.flatMap { Int($0.prefix(6)) }].compactMap { digits in
            digits.map { SearchTerm(domain: "birth", text: String($0)) }
        }
    }

    private static func term(_ key: PersonTie) -> SearchTerm { SearchTerm(domain: "\(key.high)", text: "\(key.low)") }

    private static func terms(of party: PartyIdentity) -> [SearchTerm] {
        party.lookupTerms + NameSearch.keys(of: party).map(term)
    }

    fileprivate func list(limit: Int) throws(NodeError) -> [Int64] {
        try NodeError.translated(ConflictRows(queries.store).anchors(limit: limit))
    }

    fileprivate func content(at anchor: Int64) throws(NodeError) -> ConflictIndex.Content? {
        guard try hasConflict(anchor) else { return nil }
        // The edition of the record can take effect a moment after its transaction.
        guard let record = try record(at: anchor) else { return ConflictIndex.Content(terms: [], isComplete: false) }
        let parties = try parties(of: record.unrestricted, at: anchor)
        let births = affectsWanted(record.kind.code) ? parties.flatMap(Self.birthTerms) : []
        return ConflictIndex.Content(
            terms: Set(parties.flatMap(Self.terms) + births),
            isComplete: !record.documents.contains(where: \.isUnread))
    }

    private func hasConflict(_ anchor: Int64) throws(NodeError) -> Bool {
        try !NodeError.translated(ConflictRows(queries.store).rows(anchors: [anchor], numbers: [])).isEmpty
    }

    /// Returns nil if the record has no conflict.
    private func record(at anchor: Int64) throws(NodeError) -> ReadRecord? {
        guard try hasConflict(anchor) else { return nil }
        return try NodeError.translated(queries.store.records.record(at: anchor)).flatMap(queries.read)
    }
}

extension RecordQueries {
    var valueConflicts: ValueConflicts { ValueConflicts(queries: self) }

    /// Keeps the index of conflicts loaded until the task is cancelled, so that no person query waits for it after a
    /// start or a failover. Also compares new cards and notices, and saves the possible matches.
    /// After a start, it reads the limitations of open searches, too.
    package func tendConflicts() async {
        let conflicts = valueConflicts
        var lacksLimitations = true
        while !Task.isCancelled {
            // After a failure the records stay unread. The next query then reads them, and reports the error.
            let hasMore = try? store.conflictIndex.load(50, list: conflicts.list, read: conflicts.content)
            let hasNew = try? store.subjects.compareSearches(20)
            // Without the file, the next start compares again.
            try? store.subjects.saveMatches(ifOlderThan: .seconds(300))
            if lacksLimitations {
                lacksLimitations = (try? PassedLimitations(self, on: SystemClock.today).load()) == true
            }
            try? await Task.sleep(for: .milliseconds(hasMore == true || hasNew == true ? 5 : 1_000))
        }
    }
}

extension [ConflictMark] {
    /// Returns the sentence for a document that rests on these records; empty if there are none.
    func notice(in language: Language) -> [String] { isEmpty ? [] : [ConflictMark.notice[language]] }
}
