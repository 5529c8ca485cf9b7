import Accounts
import Law
import Records
import Roles
import Storage
import StoreBase
import Synchronization
import Vault
import Wire

extension NationRecord {
    init(_ record: DescribedRecord) {
        self.init(
            kind: record.kind.code, sender: record.sender, document: record.document,
            acceptedMilliseconds: record.accepted.milliseconds, values: record.values)
    }
}

/// View of the whole country's records for national rules. It includes all entries up to and including the one being
/// checked.
///
/// Many checks of one record read the same registers and cards, so they share a view. Each record needs a new view.
final class NationalRecordView: NationView {
    let apply: CentreApply
    /// Subjects of the judged record, by slot. Nil if nobody has looked them up.
    private var judgedSubjects: [UInt16: SubjectNumber]?
    /// The record that the rules judge. A lookup by key finds the cards of its persons, however many others there are.
    var judged: NationRecord?
    var memory = Memory()
    /// Cards of persons that tests have asked for.
    private var heldCards: [SubjectNumber: CardsOfPerson] = [:]
    /// Lookups that have returned only their first records (`completing`).
    var cut = RuleLookups()
    /// Lookups that must return all records.
    var uncut = RuleLookups()
    private let asking: PreparedLookups
    /// First error of a lookup. Rules cannot throw, so the caller throws this error after they return.
    var failure: (any Error)?
    /// True if other cards appear without what is held of them. A test that holds something must see them as they are
    /// stated, or one hold could remove the cause of another.
    var omitsHeld = false
    /// Number of times that `omitsHeld` could have changed an answer.
    private(set) var heldRecords = 0

    private struct CardsOfPerson {
        /// Ascending anchors by kind.
        var anchors: [String: [Int64]] = [:]
        /// True if the person can have further cards.
        var isCut = false
    }

    /// Accounts and records that tests have asked for, by subject and by type or kind. The searches for one person are
    /// judged together and ask for the same, so their views share it.
    final class Memory {
        fileprivate var accounts: [SubjectNumber: [String: [NationAccount]]] = [:]
        fileprivate var records: [SubjectNumber: [String: [NationRecord]]] = [:]
        /// Selected entries of subjects who have too many to read them all.
        fileprivate var selected: [SubjectNumber: [String: [NationAccount.Selection: [NationAccount]]]] = [:]

        var isFull: Bool { accounts.count + records.count + selected.count > CentreLimits.nationRecords }
    }

    init(
        apply: CentreApply, judged: NationRecord? = nil, subjects: [UInt16: SubjectNumber]? = nil,
        asking: PreparedLookups = PreparedLookups()
    ) {
        self.apply = apply
        self.judged = judged
        judgedSubjects = subjects
        self.asking = asking
    }

    func records(kind: String, keyPath: String, text: String) -> [NationRecord] {
        guarded([]) {
            let domain = kind + "." + keyPath
            let anchors = try apply.values(of: token(domain, text)).map { Int64($0) }
            let isWhole = uncut.domains.contains(domain)
            let first = try valid(anchors, kind: kind, isWhole: isWhole)
            let found = try opened(first, having: (keyPath, text))
            guard !isWhole, first.count == CentreLimits.nationRecords else { return found }
            cut.domains.insert(domain)
            let own = try cardsOfJudgedPersons(kind: kind).subtracting(first.map(\.anchor))
            // The cards of a log that arrived late have greater numbers, but can have been accepted first.
            let logs = Set(first.map { LogAddress(packed: $0.anchor).author })
            let others = anchors.filter { !logs.contains(LogAddress(packed: $0).author) && !own.contains($0) }
            let last = found.map(\.acceptedMilliseconds).max() ?? 0
            let late = try opened(valid(others, kind: kind, isWhole: false), having: (keyPath, text))
                .filter { $0.acceptedMilliseconds < last }
            let ofPersons = try opened(valid(own.sorted(), kind: kind, isWhole: true))
            return found + late + ofPersons.filter { has($0, keyPath, text) }
        }
    }

    private func cardsOfJudgedPersons(kind: String) throws -> Set<Int64> {
        guard let judged else { return [] }
        var anchors: Set<Int64> = []
        for subject in try apply.compared(Set(subjects(of: judged).values)) {
            let (cards, isCut) = try links(of: subject)
            if isCut { cut.includesPersons = true }
            for card in cards where card.kind == kind { anchors.insert(card.anchor) }
        }
        return anchors
    }

    /// Returns the cards about one subject, and true if further ones are omitted.
    private func links(of subject: SubjectNumber) throws -> (cards: [LinkedCards.Card], isCut: Bool) {
        if uncut.includesPersons { return (try apply.kindsOfManyRecords(of: subject), false) }
        let cards = try apply.kindsOfRecords(of: subject)
        return (cards, cards.count == CentreLimits.nationRecords)
    }

    func count(kind: String, keyPath: String, text: String) -> Int {
        guarded(0) {
            return try apply.values(of: token(kind + "." + keyPath, text)).count { value in
                guard let held = try held(Int64(value), ofKind: kind) else { return false }
                guard held.isAmended else { return true }
                return try (held.recent ?? seen(held.anchor)).map { has($0.record, keyPath, text) } ?? false
            }
        }
    }

    func record(sender: String, document: String) -> NationRecord? {
        guarded(nil) {
            guard let known = try apply.known(RecordID(sender: sender, document: document)) else { return nil }
            return try seen(known.opening.packed).flatMap(shown)
        }
    }

    func formerValues(of record: NationRecord) -> [Values] {
        guarded([]) {
            guard let anchor = try apply.known(RecordID(name: record.name))?.opening.packed,
                try apply.standing(anchor)?.isAmended == true, let stored = try apply.reading.record(anchor),
                let merged = apply.preparer.merge(stored)
            else { return [] }
            return apply.preparer.formerVersions(of: merged, stored.documents).map(\.values)
        }
    }

    func records(kind: String, sameSubjectAs record: NationRecord, slot: UInt16) -> [NationRecord] {
        guarded([]) {
            guard let subject = try subject(of: record, slot: slot) else { return [] }
            if let known = memory.records[subject]?[kind] { return known }
            let isSearch = apply.law.searchKinds.contains(record.kind)
            let person = try cards(about: subject, isSought: isSearch)
            let own = person.anchors[kind] ?? []
            // Any card can state the death or custody of a sought person.
            let isWhole = isSearch ? !apply.law.searchKinds.contains(kind) : uncut.includesPersons
            if !isSearch, person.isCut || own.count > CentreLimits.nationRecords { cut.includesPersons = true }
            let before = heldRecords
            let found = own.isEmpty ? [] : try opened(valid(own, kind: kind, newest: isSearch, isWhole: isWhole))
            if isSearch, heldRecords == before { memory.records[subject, default: [:]][kind] = found }
            return found
        }
    }

    /// Returns the cards of the person to whom a subject belongs. Once all are read, later lookups use them, too.
    private func cards(about subject: SubjectNumber, isSought: Bool) throws -> CardsOfPerson {
        if let known = heldCards[subject], !(known.isCut && uncut.includesPersons) { return known }
        let members = try apply.persons().members(of: subject)
        var person = CardsOfPerson()
        for member in members {
            let found: (cards: [LinkedCards.Card], isCut: Bool) =
                try isSought ? (apply.kindsOfRecords(ofSought: member), false) : links(of: member)
            if found.isCut { person.isCut = true }
            for card in found.cards { person.anchors[card.kind, default: []].append(card.anchor) }
        }
        if members.count > 1 { person.anchors = person.anchors.mapValues { Set($0).sorted() } }
        heldCards[subject] = person
        return person
    }

    func accounts(type: String, of record: NationRecord, slot: UInt16) -> [NationAccount] {
        guarded([]) {
            guard let subject = try subject(of: record, slot: slot) else { return [] }
            return try accounts(type: type, of: subject)
        }
    }

    func accounts(
        type: String, of record: NationRecord, slot: UInt16, only selection: NationAccount.Selection
    ) -> [NationAccount] {
        guarded([]) {
            guard let subject = try subject(of: record, slot: slot) else { return [] }
            if let known = memory.accounts[subject]?[type] { return known.filter(selection.includes) }
            if let known = memory.selected[subject]?[type]?[selection] { return known }
            if memory.selected[subject]?[type] == nil {
                let first = try entries(type: type, of: subject, "LIMIT ?", Self.manyEntries)
                if first.count < Self.manyEntries {
                    memory.accounts[subject, default: [:]][type] = first
                    return first.filter(selection.includes)
                }
            }
            let found =
                switch selection {
                case .scope(let scope): try entries(type: type, of: subject, "AND scope = ?", scope)
                case .ended: try entries(type: type, of: subject, "AND is_ended <> ?", 0)
                }
            memory.selected[subject, default: [:]][type, default: [:]][selection] = found
            return found
        }
    }

    /// Number of a person's entries in one register from which a query for each selection is cheaper.
    private static let manyEntries = 16

    private func accounts(type: String, of subject: SubjectNumber) throws -> [NationAccount] {
        if let known = memory.accounts[subject]?[type] { return known }
        let found = try entries(type: type, of: subject, "LIMIT ?", Int.max)
        memory.accounts[subject, default: [:]][type] = found
        return found
    }

    /// - Parameter clause: end of the query, with one parameter for `value`.
    private func entries(
        type: String, of subject: SubjectNumber, _ clause: String, _ value: some Bindable
    ) throws -> [NationAccount] {
        try apply.connection.rows(
            """
            SELECT scope, state, is_ended, IFNULL(ended, opened), year, serial FROM account
            WHERE subject = ? AND subject > 0 AND type = ? \(clause)
            """,
            Int64(try apply.persons().person(of: subject).number), type, value
        ) { row in
            let opening = Serial(year: UInt16(row.integer(4)), serial: UInt32(row.integer(5)))
            return NationAccount(
                scope: row.text(0), state: row.text(1),
                ended: row.integer(2) == 0 ? nil : Day(Int32(row.integer(3))),
                opening: ConfirmedNumber(opening).text)
        }
    }

    func meaning(type: String, scope: String, of record: NationRecord, slot: UInt16) -> NationMeaning {
        guarded(.nobody) {
            guard let subject = try subject(of: record, slot: slot) else { return .nobody }
            let person = try apply.persons().person(of: subject)
            let matter = AccountScope(type: type, key: scope)
            switch try apply.matters().meaning(of: subject, person: person, in: matter) {
            case .nobody: return .nobody
            case .unclear: return .unclear
            case .persons(let persons):
                return .entries(try persons.flatMap { try accounts(type: type, of: $0) }.filter { $0.scope == scope })
            }
        }
    }

    func scope(of number: String) -> String { apply.sealed(AccountScope(type: "", key: "#" + number)).key }

    private func token(_ domain: String, _ text: String) -> Token {
        asking.terms.first { $0.term.text == text && $0.term.domain == domain }?.token
            ?? apply.store.blind.token(domain, text)
    }

    /// Returns a subject of the judged record. Rules never ask for subjects of another record.
    private func subject(of record: NationRecord, slot: UInt16) throws -> SubjectNumber? {
        try subjects(of: record)[slot]
    }

    private func subjects(of record: NationRecord) throws -> [UInt16: SubjectNumber] {
        if let known = judgedSubjects { return known }
        let known = try apply.known(RecordID(sender: record.sender, document: record.document))
        let found = try known.map { try apply.slots(of: $0.opening.packed) } ?? [:]
        judgedSubjects = found
        return found
    }

    /// Returns the records that count, by ascending confirmed number, so that every voter finds the same ones.
    ///
    /// - Parameters:
    ///   - anchors: ascending.
    ///   - newest: true to keep the newest records if there are too many, false to keep the first.
    ///   - isWhole: true to keep all records.
    private func valid(_ anchors: [Int64], kind: String, newest: Bool = false, isWhole: Bool) throws -> [ValidRecord] {
        let limit = isWhole ? anchors.count : CentreLimits.nationRecords
        var wanted: [ValidRecord] = []
        var (author, taken): (AuthorNumber?, Int) = (nil, 0)
        // The records of one log get their numbers in its order, so a large case costs only its first ones.
        for anchor in newest ? anchors.reversed() : anchors {
            let own = LogAddress(packed: anchor).author
            if own != author { (author, taken) = (own, 0) }
            guard taken < limit, let held = try held(anchor, ofKind: kind) else { continue }
            wanted.append(held)
            taken += 1
        }
        if wanted.count > 1 { wanted.sort { $0.number.packed < $1.number.packed } }
        return Array(newest ? wanted.suffix(limit) : wanted.prefix(limit))
    }

    /// - Parameter key: field and text by which the index found the records. The index also keeps former values, so an
    ///   amended record is compared again.
    private func opened(
        _ records: [ValidRecord], having key: (path: String, text: String)? = nil
    ) throws -> [NationRecord] {
        try records.compactMap { held in
            guard let record = try (held.recent ?? seen(held.anchor)).flatMap(shown) else { return nil }
            if let key, held.isAmended, !has(record, key.path, key.text) { return nil }
            return record
        }
    }

    private func shown(_ seen: SeenRecord) -> NationRecord? {
        if seen.isHeld { heldRecords += 1 }
        return omitsHeld ? seen.counted : seen.record
    }

    private func has(_ record: NationRecord, _ path: String, _ text: String) -> Bool {
        // A field's number is the same in every edition.
        guard let field = apply.law.find(on: apply.today, { $0.kind(record.kind)?.field(path: path) }) else {
            return false
        }
        return record.values[field.number].contains { $0.value == .text(text) }
    }

    /// Record that counts. No block of it has been opened yet.
    private struct ValidRecord {
        var anchor: Int64
        var number: Serial
        var isAmended: Bool
        var recent: SeenRecord?
    }

    /// Returns nil if the record has another kind or does not count.
    private func held(_ anchor: Int64, ofKind kind: String) throws -> ValidRecord? {
        if let recent = apply.store.recent.withLock({ $0[anchor] }) {
            guard recent.record.kind == kind else { return nil }
            return ValidRecord(anchor: anchor, number: recent.number, isAmended: recent.isAmended, recent: recent)
        }
        guard let standing = try apply.standing(anchor), standing.kind == kind, standing.isAccounted else {
            return nil
        }
        return ValidRecord(anchor: anchor, number: standing.number, isAmended: standing.isAmended)
    }

    /// Returns the record with the values that rules about other records read, from memory if possible.
    func seen(_ anchor: Int64) throws -> SeenRecord? {
        if let recent = apply.store.recent.withLock({ $0[anchor] }) { return recent }
        return try merged(anchor).flatMap(apply.remember)
    }

    private func merged(_ anchor: Int64) throws -> (DescribedRecord, CentreReading.Record)? {
        let reading = apply.reading
        guard let stored = try reading.record(anchor),
            let merged = apply.preparer.merge(
                stored, stepValues: try reading.stepValues(of: anchor, kind: stored.kind, apply.preparer)),
            merged.isOpened, !merged.isCancelled
        else { return nil }
        return (merged, stored)
    }

    /// Returns a record with all its values, for judging. The next records often ask for it.
    func whole(_ anchor: Int64) throws -> DescribedRecord? {
        guard let (record, stored) = try merged(anchor) else { return nil }
        apply.remember(record, stored)
        return record
    }

    private func guarded<Answer>(_ otherwise: Answer, _ body: () throws -> Answer) -> Answer {
        guard failure == nil else { return otherwise }
        do {
            return try body()
        } catch {
            failure = error
            return otherwise
        }
    }
}

/// Values from a record's row that decide whether and how the record counts.
struct RecordSummary {
    var kind: String
    var number: Serial
    var isAccounted: Bool
    var isAmended: Bool
}

extension CentreApply {
    /// Caches what rules about other records read of a record. Returns nil if no rule reads its kind.
    @discardableResult
    func remember(_ record: DescribedRecord, _ stored: CentreReading.Record) -> SeenRecord? {
        guard let asked = law.askedOfOthers[record.kind.code] else { return nil }
        let seen = SeenRecord(
            record, evidence: preparer.evidence(of: record), asked: asked, number: stored.number,
            isAmended: stored.documents.count > 1 || preparer.names.areOwn(to: LogAddress(packed: stored.anchor).author)
        )
        // Readers of the cache do not ask whether a record counts.
        let counts = record.isCounted && record.isOpened && !record.isCancelled
        store.recent.withLock { counts ? $0.keep(seen, at: stored.anchor) : $0.drop(stored.anchor) }
        return seen
    }

    func standing(_ anchor: Int64) throws -> RecordSummary? {
        let select = try statements[.selectStanding]
        select.bind(anchor)
        defer { select.reset() }
        guard try select.next() else { return nil }
        return RecordSummary(
            kind: select.text(0), number: Serial(year: UInt16(select.integer(1)), serial: UInt32(select.integer(2))),
            isAccounted: select.integer(3) == RecordStatus.accounted.rawValue,
            // The index may still find a card by a name that means another record by now.
            isAmended: select.integer(4) != 0 || preparer.names.areOwn(to: LogAddress(packed: anchor).author))
    }
}
