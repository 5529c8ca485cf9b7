import Accounts
import Admin
package import CentreState
package import Contract
import Law
package import NodeBase
import Records
package import Replication
package import Storage
package import TerritoryShard
import Vault

/// Answer to a person who asks for the own data. The journal gets the digest of the sheet before the sheet leaves, so
/// that the person can later prove what the sheet said. No node stores the sheet.
package struct Disclosure {
    /// Name for the error of a closure. The compiler does not count such an error as a use of its import.
    package typealias Failure = StorageError

    let persons: PersonOperations
    let queries: RecordQueries
    let acts: CentreActs
    let law: LawInForce
    /// Returns the latest journal lines about a person.
    let looks: @Sendable (_ person: StoredSubject, _ limit: Int) throws(Failure) -> [JournalLine]

    package init(
        persons: PersonOperations, queries: RecordQueries, acts: CentreActs, law: LawInForce,
        looks: @escaping @Sendable (_ person: StoredSubject, _ limit: Int) throws(Failure) -> [JournalLine]
    ) {
        self.persons = persons
        self.queries = queries
        self.acts = acts
        self.law = law
        self.looks = looks
    }

    /// Largest number of journal lines that one sheet takes into account.
    private static let mostLines = 1_000

    package func answer(_ call: ServiceCall) async throws(NodeError) -> DisclosureAnswer {
        let request: DisclosureRequest = try call.request()
        var caller = call.caller
        (caller.basis, caller.purpose) = (request.basis, request.purpose)
        let language = try Language(query: request.language)
        // A sheet needs the same reasons as a search.
        _ = try PersonQuery(PersonFindRequest(iin: request.iin, basis: request.basis, purpose: request.purpose))
        let iin = try PersonQuery.number(request.iin, isOfEntity: false, field: "iin")
        let (position, term) = try await acts.leaderPosition()
        let subject = try subject(iin, chosen: request.subject)
        var sheet = try sheet(for: subject, iin: iin, in: language)
        sheet.number = String(position)
        sheet.notices = try UnreadNotice.lines(persons.store, in: language)
        if let official = law.current.officers.officer(named: caller.officer) {
            (sheet.office, sheet.official) = (official.body, official.nameWithPost)
        }
        let text = sheet.text
        let digest = Digest.of(Array(text.utf8)).hex
        // The journal shows the purpose, so everybody who may read it can compare the digest.
        caller.purpose += " [sha256:\(digest)]"
        try await acts.journal(
            AccessEntry.disclosure, subject?.members ?? [], at: position, terms: Self.terms + iin, caller)
        try acts.requireLead(in: term)
        return DisclosureAnswer(text: text, digest: digest, perhaps: try others(besides: subject))
    }

    /// Returns the subjects that are perhaps the same person. An officer can decide about them before the sheet leaves.
    private func others(besides subject: StoredSubject?) throws(NodeError) -> [String] {
        guard let subject else { return [] }
        let others = try NodeError.translated(persons.store.subjects.perhaps(subject.number))
        var found: [String] = []
        for other in others.shown where try persons.blocks(of: other.members).isEmpty {
            found.append(String(other.number.number))
        }
        return found
    }

    /// Beginning of the search terms of a sheet in the journal. Those of a certificate begin with another word.
    static let terms = "iin "

    /// Returns the person with this number; nil if the centre knows none.
    ///
    /// - Parameter chosen: subject that the officer has compared with the person who asks. Without it, the number must
    ///   lead to one person, and the cards must not contradict it.
    func subject(_ iin: String, chosen: UInt64? = nil) throws(NodeError) -> StoredSubject? {
        let found = try NodeError.translating { () throws(StorageError) in try persons.store.subjects.find(.iin(iin)) }
        let meant = try chosen.map { subject throws(NodeError) in try found.named(by: subject) } ?? found
        guard found.count > 1 else {
            guard let person = meant.first, chosen == nil else { return meant.first }
            try NodeError.translated(persons.store.subjects.subject(person.number, showsBlocked: true))
                .requireOwner(of: iin)
            return person
        }
        for person in meant {
            // A card with a wrong number can belong to another person.
            let others = try NodeError.translated(persons.store.subjects.perhaps(person.number)).shown
            guard others.contains(where: { other in found.contains { $0.number == other.number } }) else { continue }
            throw NodeError(
                .conflict, "\(found.count) subjects have this IIN, and one can be another person. Nothing was shown.",
                remedy: "Decide first who is who: `esep person conflicts`, then `esep person link` or `unlink`.",
                field: "iin")
        }
        if chosen == nil { try NamedPerson(numbers: [], bearers: found, lines: []).requireOne() }
        return meant.first
    }

    /// Writes what the person may learn.
    func sheet(
        for subject: StoredSubject?, iin: String, in language: Language
    ) throws(NodeError) -> AnswerSheet {
        let day = try NodeError.translating { () throws(StorageError) in try persons.store.day() }
        var sheet = AnswerSheet(language: language, person: iin, now: SystemClock.wallMilliseconds)
        guard let subject else { return sheet }
        let own = try OwnRecords(of: subject, queries, on: day)
        sheet.entries = own.entries.map { entry($0.account, $0.type, in: $0.state, $0.steps, on: day, language) }
        let edition = law.catalogue.edition(on: SystemClock.today)
        for record in own.all where own.mayBeTold(record) { add(record, to: &sheet, edition) }
        // A name would tell that there are data, even if none of them can be shown.
        if !sheet.records.isEmpty, let name = persons.view(subject, on: day).names.first {
            sheet.person = "\(name), \(iin)"
        }
        let found = try NodeError.translating { () throws(StorageError) in
            own.mayLearnOfLooks ? try looks(subject, Self.mostLines) : []
        }
        for line in found.reversed() {
            if let look = words(for: line, in: language), !sheet.looks.contains(look) { sheet.looks.append(look) }
        }
        sheet.isCut = subject.records.count > OwnRecords.most || found.count >= Self.mostLines
        return sheet
    }

    // MARK: Accounts and documents

    private func entry(
        _ account: StoredAccount, _ type: AccountType?, in state: String, _ steps: [AccountEntry.Step], on day: Day,
        _ language: Language
    ) -> AnswerSheet.Entry {
        func word(_ state: String) -> String {
            type?.states.first { $0.code == state }?.labels[language]
                ?? (state == AccountType.cancelledState ? Self.cancelled[language] : state)
        }
        let isEnded = account.isEnded(on: day)
        return AnswerSheet.Entry(
            number: account.number.text, type: type?.labels[language] ?? account.scope.type,
            law: type.map { AnswerSheet.Words.law(of: $0)[language] } ?? "", state: word(state),
            opened: account.opened, until: isEnded ? nil : account.until,
            ended: isEnded ? account.ended ?? account.until : nil,
            steps: steps.filter(\.moved).map { step in
                .init(day: step.day, state: word(step.state), document: "№ " + ConfirmedNumber(step.basis).text)
            })
    }

    private func add(_ record: OwnRecord, to sheet: inout AnswerSheet, _ edition: Edition) {
        var shown = record.shown(in: sheet.language)
        // An act of the centre gives senders their names.
        let sender = law.current.senders.sender(record.record.documents[0].entry.sender)
        if let name = sender?.name, !name.isEmpty { shown.sender = name }
        let kind = record.record.kind.code
        shown.kept = edition.storageEnd(of: kind, record.record.values, received: record.accounted)
        sheet.hasTerms = sheet.hasTerms || edition.storage.terms.contains { $0.kind == kind }
        sheet.records.append(shown)
        sheet.add(identity: record.identity(in: sheet.language))
    }

    private static let cancelled = Labels(en: "cancelled", kk: "күші жойылды", ru: "аннулировано")

    // MARK: Looks

    /// Returns what the person may learn of a look; nil if nothing. No typed reason is told.
    private func words(for line: JournalLine, in language: Language) -> String? {
        // A look whose reasons were destroyed or cannot be read can belong to an investigation, too.
        guard line.isLook, ![AccessNote.destroyed, AccessNote.unread].contains(line.basis) else { return nil }
        let officer = law.current.officers.officer(named: line.officer)
        let office = officer.map(\.body) ?? ""
        let body = office.isEmpty ? AnswerSheet.Words.system[language] : office
        guard line.ground.isEmpty else {
            guard let ground = LookGround.all.first(where: { $0.code == line.ground }), ground.isTold else {
                return nil
            }
            return Self.words(
                AnswerSheet.moment(line.atMilliseconds), officer?.name ?? "", officer?.post ?? "", body,
                ground.labels[language])
        }
        // Looks from before the list of grounds have only typed reasons.
        let investigation = InvestigationReason(edition: law.catalogue.edition(on: SystemClock.today))
        return investigation.isNamed(in: line.basis, line.purpose) ? nil : Self.words(line.day.words, body)
    }

    private static func words(_ parts: String...) -> String { parts.filter { !$0.isEmpty }.joined(separator: ", ") }
}

extension StoredSubject {
    /// Throws if the cards of the only person with a number can be about somebody else than its owner. A clerk can have
    /// copied the number from the line above.
    func requireOwner(of iin: String) throws(NodeError) {
        let others = identities.compactMap(\.ownNumber).filter { $0 != iin }
        guard !identities.fit(iin) || others.contains(where: identities.fit) else { return }
        throw NodeError(
            .conflict,
            "The cards with this IIN contradict it: they state another birth date, or a second IIN. They can be about "
                + "somebody else. Nothing was done.",
            remedy: "See with `esep personal plan` whose cards they are. If they are about the person who asks, repeat "
                + "the command with `--subject`. Otherwise correct the IIN on them first.", field: "subject")
    }
}

extension [PartyIdentity] {
    /// Returns true if an IIN begins with a birth date of the person, or if no card states one. A clerk can have
    /// written the number of somebody else.
    func fit(_ iin: String) -> Bool {
        let births = compactMap(\.birthDay) + flatMap(\.previousBirthDays)
        return births.isEmpty || births.contains { Identification.agrees(iin, withBirthDay: $0) }
    }
}

/// Documents and account entries of a person. It decides what the person may learn: nothing of an open investigation,
/// except for cards that state a permission (Law 510, Art. 9(2)).
struct OwnRecords {
    /// Account entry with the steps that the person may learn of.
    typealias Entry = (account: StoredAccount, type: AccountType?, state: String, steps: [AccountEntry.Step])

    /// Largest number of documents that are read, the latest ones.
    static let most = 1_000

    let all: [OwnRecord]
    /// Entries that the person may learn of.
    private(set) var entries: [Entry] = []
    private let permitted: Set<Serial>
    /// Cards on which told and withheld entries rest.
    private var told: Set<Serial> = []
    private var withheld: Set<Serial> = []
    /// Numbers of the cases that the person knows from told entries.
    private var cases: Set<String> = []
    /// False while a look at the data could warn the person of an open investigation: a card is withheld, and it
    /// belongs to none of these cases.
    private(set) var mayLearnOfLooks = false

    init(of subject: StoredSubject, _ queries: RecordQueries, on day: Day) throws(NodeError) {
        var records: [OwnRecord] = []
        for line in subject.records.suffix(Self.most) {
            if let record = try Self.record(line, of: subject, queries) { records.append(record) }
        }
        all = records
        permitted = Set(records.filter(\.isPermitted).compactMap(\.record.confirmed))
        var moved: [Entry] = []
        for account in subject.accounts {
            let entry = try Self.entry(of: account, queries, on: day)
            if Self.hasMoved(entry) { moved.append(entry) } else { add(entry, isWithheld: Self.isWithheld(entry)) }
        }
        // A case can move several times.
        while let place = moved.firstIndex(where: { isToldElsewhere($0) }) {
            add(moved.remove(at: place), isWithheld: false)
        }
        for entry in moved { add(entry, isWithheld: true) }
        let known = told.subtracting(withheld)
        let cards = records.filter { $0.record.confirmed.map(known.contains) ?? false }
        cases = Set(cards.compactMap(\.caseNumber))
        mayLearnOfLooks = records.allSatisfy { isTold($0) || isOfKnownCase($0) }
    }

    private static func entry(
        of account: StoredAccount, _ queries: RecordQueries, on day: Day
    ) throws(NodeError) -> Entry {
        let found = try NodeError.translated(queries.store.accounts.entries(in: account.scope))
        let types = queries.law.catalogue.edition(on: account.opened).accountTypes
        return (
            account, types.last { $0.code == account.scope.type }, queries.store.accounts.state(of: account, on: day),
            found.first { $0.number == account.number }?.history ?? []
        )
    }

    private static func isWithheld(_ entry: Entry) -> Bool {
        // The case of a cancelled card can go on against somebody else.
        let isCancelled = entry.state == AccountType.cancelledState && entry.type?.withheld.isEmpty == false
        return isCancelled || entry.type?.withheld.contains(entry.state) ?? true
    }

    /// True if the case goes on under another number.
    private static func hasMoved(_ entry: Entry) -> Bool {
        guard let type = entry.type, type.withheld.contains(entry.state) else { return false }
        let state = AccountRule.StateSource.constant(entry.state)
        return type.rules.contains { $0.effect == .end(state) || $0.effect == .leave(state) }
    }

    /// True if the person may learn of the entry under the present number. It rests on the card that ended this one.
    private func isToldElsewhere(_ moved: Entry) -> Bool {
        moved.steps.last(where: \.moved).map { told.contains($0.basis) && !withheld.contains($0.basis) } ?? false
    }

    private mutating func add(_ entry: Entry, isWithheld: Bool) {
        var entry = entry
        let bases = entry.steps.map(\.basis)
        if isWithheld {
            withheld.formUnion(bases)
            // The last card decides on the state.
            guard let last = entry.steps.last(where: \.moved), permitted.contains(last.basis) else { return }
            entry.steps.removeAll { !permitted.contains($0.basis) }
        } else {
            told.formUnion(bases)
        }
        entries.append(entry)
    }

    private static func record(
        _ line: StoredSubject.RecordLine, of subject: StoredSubject, _ queries: RecordQueries
    ) throws(NodeError) -> OwnRecord? {
        let stored = try NodeError.translated(queries.store.records.record(at: line.anchor))
        // A person may see the own data also while they are blocked.
        guard let stored, !line.isCancelled, let record = queries.readWhole(stored) else { return nil }
        let slots = try NodeError.translated(queries.store.subjects.slots(in: line.anchor))
        return OwnRecord(
            record: record, slots: Set(slots.filter { subject.members.contains($0.value) }.keys),
            accounted: stored.accounted)
    }

    func mayBeTold(_ record: OwnRecord) -> Bool { isTold(record) || (mayLearnOfLooks && isOfKnownCase(record)) }

    /// Returns true if the person knows the case of the card, and no entry withholds the card. Many cards of a case
    /// have no account entry, such as the one that sends it to court.
    private func isOfKnownCase(_ record: OwnRecord) -> Bool {
        guard let number = record.record.confirmed, !withheld.contains(number) else { return false }
        return record.caseNumber.map(cases.contains) ?? false
    }

    private func isTold(_ record: OwnRecord) -> Bool {
        let number = record.record.confirmed ?? Serial(year: 0, serial: 0)
        return permitted.contains(number)
            || (!withheld.contains(number) && (told.contains(number) || !record.isOfInvestigation))
    }
}

extension RecordQueries {
    /// Returns true if the notice of an act on these data could warn one of the persons of an open investigation.
    func areSecret(_ lines: [CentrePersonalData.Line]) throws(NodeError) -> Bool {
        // The text of a card can name a person whom the card does not describe.
        for line in lines where line.subjects.isEmpty {
            if try isSecret(line.anchor, to: nil) { return true }
        }
        for subject in Set(lines.flatMap(\.subjects)).sorted() {
            let person = try ownRecords(of: subject)
            for line in lines where line.subjects.contains(subject) {
                if try isSecret(line.anchor, to: person) { return true }
            }
        }
        return false
    }

    /// Returns true if the person must not learn of an act on the record (Law 510 Art. 9(2)).
    ///
    /// - Parameter person: nil if the card does not describe the person. Then the card alone decides.
    func isSecret(_ anchor: Int64, to person: OwnRecords?) throws(NodeError) -> Bool {
        let stored = try NodeError.translated(store.records.record(at: anchor))
        guard let stored, let record = readWhole(stored) else { return true }
        let own = OwnRecord(record: record, slots: [], accounted: stored.accounted)
        guard !own.isPermitted else { return false }
        return person.map { !$0.mayBeTold(own) } ?? own.isOfInvestigation
    }

    func ownRecords(of subject: SubjectNumber) throws(NodeError) -> OwnRecords {
        let person = try NodeError.translated(store.subjects.subject(subject))
        let day = try NodeError.translated(store.day())
        return try OwnRecords(of: person, self, on: day)
    }
}
