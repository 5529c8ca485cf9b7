import Accounts
import Consensus
import Law
import Records
import Roles
import Storage
import StoreBase
import Synchronization
import Vault
import Wire

/// Makes destroyed personal data inaccessible. Statistics and registers do not change: the persons keep their slots
/// under new subject numbers, which no search term points to.
struct PersonalDataErasure: ApplyComponent {
    let apply: CentreApply

    private var reading: CentreReading { CentreReading(store: store, connection: connection) }
    private var indexed: IndexReading {
        IndexReading(store: store, connection: connection, preparer: apply.preparer)
    }

    /// Carries out an act. Blocks and holds change no rows: answers look them up in the law in force.
    func take(_ act: PersonalAct, index: LogIndex) throws {
        // A destruction that failed can have left its addressees.
        if act.verb == .unblock { try dropAddressees(of: act.number) }
        guard act.verb == .destroy, let matter = law.nation.personal.matters[act.number] else { return }
        apply.watchChanges.hasDestroyed = true
        var renamed = Renamed()
        let erasure = Erasure(matter: act.number, index: index)
        for (record, parts) in Dictionary(grouping: matter.parts, by: \.record).sorted(by: { $0.key < $1.key }) {
            for (anchor, own) in try records(record, parts) { try close(anchor, own, erasure, &renamed) }
        }
        try noteKeys(ofLooksAt: renamed, erasure)
        try noteKeys(ofLooks: act.looks.map { LogAddress(author: .centre, index: $0) }, erasure)
        for at in matter.parts.compactMap(\.look) { try eraseNotes(ofLook: at, erasure) }
        try apply.fingerprints.note(act.number, former: formerSubjects(of: renamed))
    }

    /// Closes the destroyed data of a record that has just been opened. A recovered centre can decide on a destruction
    /// before a territory sends the record again.
    func closeReturned(_ record: RecordID, anchor: Int64) throws {
        for matter in law.nation.personal.closures(of: record) where matter.state == .destroyed {
            var renamed = Renamed()
            let erasure = Erasure(matter: matter.number, index: apply.index)
            var parts = matter.parts.filter { $0.record == record }
            if apply.preparer.names.shared.contains(record) {
                parts = try own(parts, of: anchor, isFirst: apply.known(record)?.opening.packed == anchor)
            }
            guard !parts.isEmpty else { continue }
            try close(anchor, parts, erasure, &renamed)
            try noteKeys(ofLooksAt: renamed, erasure)
            try apply.fingerprints.note(matter.number, former: formerSubjects(of: renamed))
        }
    }

    private func close(
        _ anchor: Int64, _ parts: [PersonalAct.Part], _ erasure: Erasure, _ renamed: inout Renamed
    ) throws {
        // Afterwards nothing tells who the persons were.
        if law.persons == .deriving { try apply.personDerivation.deriveNow(anchor) }
        guard let stored = try reading.record(anchor), let before = try reading.describe(stored, apply.preparer)
        else { return }
        let terms = try indexed.terms(of: anchor)
        try keepPresence(in: parts, of: before, stored)
        try insert(DestroyedRecordParts(parts, of: stored.documents, before.kind).parts, of: anchor)
        store.hasClosures.withLock { $0 = true }
        if !stored.holds.isEmpty { try apply.holds.carryOver(anchor) }
        guard let closed = try reading.record(anchor), var after = try reading.describe(closed, apply.preparer)
        else { return }
        try keepContent(of: stored, closed)
        try keepFacts(of: before, after, anchor)
        after.facts = before.facts
        let former = Set(try apply.subjects(of: anchor).values)
        apply.watchChanges.hasDestroyed = true
        apply.watchChanges.note(before, anchor: anchor)
        apply.watchChanges.note(subjects: former)
        // Persons of an earlier destruction keep their numbers. Otherwise more persons would be counted.
        try rename(after.closedSlots.subtracting(before.closedSlots), of: anchor, matter: erasure.matter, &renamed)
        // An equal element that the act does not name now counts on its own, and the persons behind it move.
        if after.kind.firstSlotOfList != nil, !former.isEmpty,
            after.parties.count > before.parties.count
        {
            let cause = PersonLinker.Cause(anchor: anchor, at: LogAddress(packed: anchor), place: nil)
            try apply.personLinker.link(after, previous: before, by: cause)
        }
        let subjects = try apply.subjects(of: anchor)
        try keepTerms(terms, of: anchor)
        for document in closed.documents { try noteKeys(of: document, erasure) }
        let rows = FactRows(apply: apply)
        try rows.rewrite(after, stored, subjects: subjects)
        try apply.pastRows.forgetPersons(of: stored, former: former, present: subjects)
        try rows.writeDiscrepancies(of: after, anchor: anchor, territory: stored.territory, previous: before)
        let formerScopes = before.claims.map(\.scope)
        try apply.accounts.update(
            after, anchor: anchor, number: stored.number, subjects: subjects, formerScopes: formerScopes)
        for scope in formerScopes {
            try ChangedAccounts(connection: connection).delete(apply.sealed(scope))
        }
        if after.isOpened { try apply.accounts.deriveAwaiting(after, anchor: anchor) }
        try apply.accounts.deriveCaused(
            by: after, anchor: anchor, previous: before, subjects: former.union(Set(subjects.values)))
        store.recent.withLock { $0.drop(anchor) }
    }

    /// Stores the token of the opening card's content if this act has closed its text. A rebuilt index has no such
    /// token after an earlier act, so only the first one counts.
    private func keepContent(of before: CentreReading.Record, _ after: CentreReading.Record) throws {
        guard let opening = after.documents.first(where: { $0.entry.act.opens }),
            after.closure?.closes(0, in: opening.at, opens: true) ?? false,
            !(before.closure?.closes(0, in: opening.at, opens: true) ?? false),
            let known = try apply.known(opening.entry.record)
        else { return }
        try DestroyedContentTokens(apply: apply).keep(known.content, after.anchor)
    }

    private func insert(_ parts: [DestroyedRecordParts.Part], of anchor: Int64) throws {
        let insert = try connection.statement(
            "INSERT OR IGNORE INTO closed(record, slot, scope, field, place) VALUES(?, ?, ?, ?, ?)")
        for part in parts {
            try insert.run(
                anchor, Int64(part.slot), part.storedScope, part.element.map { Int64($0.field) },
                part.element.map { Int64($0.place) })
            try part.storeStatements(record: anchor, connection)
        }
    }

    /// Stores the facts that follow from the destroyed data, such as the age from a corrected birth date.
    private func keepFacts(of before: DescribedRecord, _ after: DescribedRecord, _ anchor: Int64) throws {
        let insert = try connection.statement(
            "INSERT OR REPLACE INTO kept_fact(record, name, number, text) VALUES(?, ?, ?, ?)")
        for (place, column) in before.kind.factColumns.enumerated() {
            guard place < before.facts.count, place < after.facts.count, before.facts[place] != after.facts[place]
            else { continue }
            let (number, text): (Int64?, String?) =
                switch before.facts[place] {
                case .absent: (nil, nil)
                case .integer(let number): (number, nil)
                case .text(let text): (nil, text)
                }
            try insert.run(anchor, column.name, number, text)
        }
    }

    /// Stores the search terms that a rebuilt index could no longer derive. Linking uses the index, so the indexes of
    /// all voters must stay equal. The terms lead to the person's former subject number, not to the closed records.
    ///
    /// - Parameter terms: terms of the record before the act.
    func keepTerms(_ terms: Set<NodeIndex.Term>, of anchor: Int64) throws {
        let insert = try connection.statement("INSERT OR IGNORE INTO kept_term(high, low, value) VALUES(?, ?, ?)")
        for term in terms.subtracting(try indexed.terms(of: anchor)) {
            // Linking does not use the name of an organisation, which can contain that of a person.
            guard !store.blind.isOfOrganisation(term.token) else {
                apply.indexing.deleted.append(term)
                continue
            }
            try insert.run(Int64(bitPattern: term.token.high), Int64(bitPattern: term.token.low), Int64(term.value))
        }
    }

    /// Subjects whose data one matter destroys.
    private struct Renamed {
        /// New number of each subject. A person gets one for all records of the matter. Otherwise more persons would be
        /// counted.
        var persons: [SubjectNumber: SubjectNumber] = [:]
        /// Subjects that the records described before they were corrected.
        var earlier: Set<SubjectNumber> = []
        /// Numbers of the persons in the tables that a running `PersonDerivation` replaces. The journal names them.
        var replaced: Set<SubjectNumber> = []
    }

    /// Gives the closed persons of a record new subject numbers, and deletes what leads from the former ones here.
    private func rename(
        _ slots: Set<UInt16>, of anchor: Int64, matter: UInt32, _ renamed: inout Renamed
    ) throws {
        guard !slots.isEmpty else { return }
        renamed.earlier.formUnion(try forgetFormer(slots, of: anchor))
        try apply.personLinker.close(slots, of: anchor, matter: matter, &renamed.persons)
        guard law.persons == .deriving else { return }
        renamed.replaced.formUnion(try apply.slots(of: anchor).filter { slots.contains($0.key) }.values)
    }

    /// Deletes what leads to closed persons from the subjects that the record described before it was corrected.
    /// Returns these subjects.
    private func forgetFormer(_ slots: Set<UInt16>, of anchor: Int64) throws -> Set<SubjectNumber> {
        var earlier: Set<SubjectNumber> = []
        for table in Set([TableSet.present, apply.personLinker.set]).map({ $0.name("former") }).sorted() {
            let select = try connection.statement("SELECT subject FROM \(table) WHERE record = ? AND slot = ?")
            let forget = try connection.statement("DELETE FROM \(table) WHERE record = ? AND slot = ?")
            for slot in slots.sorted() {
                select.bind(anchor, Int64(slot))
                while try select.next() { earlier.insert(SubjectNumber(UInt64(select.integer(0)))) }
                try forget.run(anchor, Int64(slot))
            }
        }
        return earlier
    }

    // MARK: Keys

    /// Matter and log index for which keys must be deleted.
    struct Erasure {
        var matter: UInt32
        var index: LogIndex
    }

    /// Orders the deletion of the keys of a document's closed blocks.
    func noteKeys(of document: CentreDocument, _ erasure: Erasure) throws {
        guard let closure = document.closure else { return }
        for block in document.entry.blocks
        where closure.closes(block.slot, in: document.at, opens: document.entry.act.opens) {
            try noteKey(of: block, by: document.at.author, erasure)
        }
    }

    /// Orders the deletion of the search terms with which officers have found these subjects. Basis and purpose stay,
    /// except in stored entries that have one block for all.
    private func noteKeys(ofLooksAt renamed: Renamed, _ erasure: Erasure) throws {
        // An earlier subject with other records can be another person.
        let earlier = try renamed.earlier.union(formerNumbers(of: renamed.persons.keys))
            .filter { try apply.records(of: $0, limit: 1).isEmpty }
        let select = try connection.statement("SELECT at FROM journal_subject WHERE subject = ?")
        var looks: Set<Int64> = []
        for subject in earlier.union(renamed.replaced).union(renamed.persons.keys) {
            select.bind(Int64(subject.number))
            while try select.next() { looks.insert(select.integer(0)) }
        }
        try noteKeys(ofLooks: looks.sorted().map(LogAddress.init(packed:)), erasure)
    }

    /// Returns the subjects that can still have fingerprints of the destroyed persons.
    private func formerSubjects(of renamed: Renamed) throws -> Set<SubjectNumber> {
        try renamed.earlier.union(renamed.persons.keys).union(formerNumbers(of: renamed.persons.keys))
    }

    /// Returns the numbers that only cards of these subjects had before a migration gave them other subjects.
    private func formerNumbers(of subjects: some Sequence<SubjectNumber>) throws -> Set<SubjectNumber> {
        let select = try connection.statement(
            """
            SELECT number FROM earlier AS own WHERE subject = ? AND NOT EXISTS(
                SELECT 1 FROM earlier AS other JOIN link ON link.subject = other.subject
                WHERE other.number = own.number)
            """)
        var numbers: Set<SubjectNumber> = []
        for subject in subjects {
            select.bind(Int64(subject.number))
            while try select.next() { numbers.insert(SubjectNumber(UInt64(select.integer(0)))) }
        }
        return numbers
    }

    private func noteKeys(ofLooks looks: [LogAddress], _ erasure: Erasure) throws {
        let forget = try connection.statement("DELETE FROM unfound_look WHERE at = ?")
        for at in looks {
            guard let block = try block(\.naming, ofLook: at) else { continue }
            try noteKey(of: block, by: at.author, erasure)
            try AuditIndex(apply: apply).delete(block, at: at)
            try forget.run(at.packed)
        }
    }

    func eraseNotes(ofLook at: LogAddress, _ erasure: Erasure) throws {
        guard let block = try block(\.block, ofLook: at) else { return }
        try noteKey(of: block, by: at.author, erasure)
        try AuditIndex(apply: apply).delete(block, at: at)
    }

    /// Returns a block of an access entry; nil if its key must be deleted already.
    private func block(_ wanted: (AccessEntry) -> SealedBlock?, ofLook at: LogAddress) throws -> SealedBlock? {
        guard try reading.bytes(at) != nil, case .access(let access) = try reading.entry(at).body,
            let block = wanted(access), try !CentreErasures.isErased(block, by: at.author, connection)
        else { return nil }
        return block
    }

    private func noteKey(of block: SealedBlock, by author: AuthorNumber, _ erasure: Erasure) throws {
        let insert = try connection.statement(
            "INSERT INTO erased_key(author, leaf, matter, idx) VALUES(?, ?, ?, ?)")
        try insert.run(Int64(author.number), Int64(block.leaf), Int64(erasure.matter), Int64(erasure.index.number))
    }

    /// Closes the persons of a list that a late correction has written in place of destroyed ones.
    func closeRewritten(in document: CentreDocument, of record: inout CentreReading.Record) throws {
        guard var closure = record.closure,
            let kind = law.catalogue.edition(on: document.entry.edition).kind(record.kind)
        else { return }
        let parts = closure.rewritten(in: record.documents + [document], kind)
        guard !parts.isEmpty else { return }
        try insert(parts, of: record.anchor)
        closure.parts += parts
        record.closure = closure
        for place in record.documents.indices { record.documents[place].closure = closure }
    }

    /// Closes the blocks of a document that arrived after the destruction of its record.
    func closeLate(_ document: CentreDocument) throws {
        guard document.closure != nil else { return }
        let matters = law.nation.personal.closures(of: document.entry.record)
        guard let matter = matters.last(where: { $0.state == .destroyed }) else { return }
        try noteKeys(of: document, Erasure(matter: matter.number, index: apply.index))
    }
}
