import Accounts
import Admin
import CentreState
package import Contract
import Law
package import NodeBase
import Records
package import Replication
import Storage
package import StoreBase
import TerritoryShard
import Vault

/// Answer to a person who asks for the own data. The journal gets the digest of the sheet before the sheet leaves, so
/// that the person can later prove what the sheet said. No node stores the sheet.
package struct Disclosure {
    let persons: PersonOperations
    let queries: RecordQueries
    let acts: CentreActs
    let law: LawInForce
    let journal: AuditLogQueries

    package init(
        persons: PersonOperations, queries: RecordQueries, acts: CentreActs, law: LawInForce, journal: AuditLogQueries
    ) {
        self.persons = persons
        self.queries = queries
        self.acts = acts
        self.law = law
        self.journal = journal
    }

    /// Largest number of documents, and of looks, on one sheet. Secret ones do not count.
    private static let most = 1_000

    package func answer(_ call: ServiceCall) async throws(NodeError) -> DisclosureAnswer {
        let request: DisclosureRequest = try call.request()
        var caller = call.caller
        (caller.basis, caller.purpose) = (request.basis, request.purpose)
        let language = try Language(query: request.language)
        // A sheet needs the same reasons as a search.
        _ = try SubjectQuery(PersonFindRequest(iin: request.iin, basis: request.basis, purpose: request.purpose))
        let iin = try SubjectQuery.number(request.iin, isOfEntity: false, field: "iin")
        let (position, term) = try await acts.leaderPosition()
        let refused = try acts.refusedTerritories()
        let freshness = try persons.overview.freshness()
        let subject = try subject(iin, chosen: request.subject)
        var sheet = try sheet(for: subject, iin: iin, in: language)
        sheet.number = String(position)
        if sheet.notices.isEmpty { sheet.notices = try conflicts(naming: iin).notice(in: language) }
        if let subject, try persons.mayLackOwnEntries(of: subject.number) {
            sheet.notices.append(HoldMark.notice[language])
        }
        sheet.notices += try UnreadNotice.lines(persons.store, refused: refused, in: language)
        if let official = law.current.officers.officer(named: caller.officer) {
            (sheet.office, sheet.official) = (official.body, official.nameWithPost)
        }
        let isUnofficial = law.current.isInSetup
        if isUnofficial { sheet.notices.insert(SetupWords.unofficial[language], at: 0) }
        let text = sheet.text
        let digest = Digest.of(Array(text.utf8)).hex
        // The journal shows the purpose, so everybody who may read it can compare the digest.
        caller.purpose += " [sha256:\(digest)]"
        try await acts.journal(
            AccessEntry.disclosure, subject?.members ?? [], at: position, terms: Self.terms + iin, caller)
        try acts.requireLeadership(in: term)
        var answer = DisclosureAnswer(text: text, digest: digest, perhaps: try others(besides: subject))
        answer.isUnofficial = isUnofficial
        answer.silentTerritories = freshness.filter(\.isSilent)
        return answer
    }

    /// Returns the conflicts of records with this IIN among their candidates. A mark for a secret card would warn a
    /// suspect, so a card counts only if the persons whom it shows may see it.
    private func conflicts(naming iin: String) throws(NodeError) -> [ConflictMark] {
        var anchors: [Int64] = []
        for anchor in try queries.valueConflicts.anchors(matching: .iin(iin)).anchors {
            let subjects = try NodeError.translated(queries.store.records.subjects(of: anchor))
            let named = try Addressees(subjects, queries) { _, own throws(NodeError) in
                try queries.mayLearn(own, of: anchor)
            }
            if !named.told.isEmpty, named.withheld.isEmpty { anchors.append(anchor) }
        }
        return try queries.valueConflicts.marks(anchors: anchors)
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
            let stated =
                person.isOnlyMentioned
                ? person : try NodeError.translated(persons.store.subjects.subject(person.number, showsBlocked: true))
            try stated.requireOwner(of: iin)
            return person
        }
        for person in meant {
            // A card with a wrong number can belong to another person.
            let others = try NodeError.translated(persons.store.subjects.perhaps(person.number)).shown
            guard others.contains(where: { other in found.contains { $0.number == other.number } }) else { continue }
            throw NodeError(
                .conflict, "\(found.count) subjects have this IIN, and one can be another person. Nothing was shown.",
                remedy:
                    "Resolve the possible matches first: `esep personal plan`, then `esep person link` or `unlink`.",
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
        let own = try OwnRecords(of: subject, queries)
        // Without the secret cards, this number would lead to nobody.
        guard own.person.identities.contains(where: { $0.iin == iin }) else { return sheet }
        sheet.notices = try persons.valueConflicts
            .marks(anchors: own.person.records.map(\.anchor), entries: own.entries.map(\.derived)).notice(in: language)
        let standings = try Standings(queries: queries).own(own, on: day)
        sheet.entries = own.entries.map { entry($0, standings[$0.derived.number], on: day, language) }
        let edition = law.catalogue.edition(on: SystemClock.today)
        for record in own.records.suffix(Self.most) { add(record, to: &sheet, edition) }
        if !sheet.records.isEmpty, let name = persons.view(own.person, on: day).names.first {
            sheet.person = "\(name), \(iin)"
        }
        let found = try NodeError.translating { () throws(StorageError) in
            try journal.journal(about: [own.person], AuditLogFilter(limit: Self.most), CentreAuditLog.Part()) { row in
                own.wasSeen(by: row) && words(for: AuditLogEntry(row), in: language) != nil
            }
        }
        for line in found.reversed() {
            if let look = words(for: line, in: language), !sheet.looks.contains(look) { sheet.looks.append(look) }
        }
        sheet.isCut = own.isCut || own.records.count > Self.most || found.count >= Self.most
        return sheet
    }

    // MARK: Accounts and documents

    private func entry(
        _ entry: OwnRecords.Entry, _ standing: StandingAnswer?, on day: Day, _ language: Language
    ) -> AnswerSheet.Entry {
        let (account, type) = (StoredAccount(entry.derived), entry.type)
        let state = queries.store.accounts.state(of: account, on: day)
        func word(_ state: String) -> String {
            type?.states.first { $0.code == state }?.labels[language]
                ?? (state == AccountType.cancelledState ? Self.cancelled[language] : state)
        }
        let isEnded = account.isEnded(on: day)
        let effect = standing.map { standing in
            let words = standing.status == .undecided ? Self.unclear[language] : standing.words(in: language)
            return ". \(Self.byDocuments[language]): \(words)"
        }
        return AnswerSheet.Entry(
            number: account.number.text, type: type?.labels[language] ?? account.scope.type,
            law: type.map { AnswerSheet.Words.law(of: $0)[language] } ?? "", state: word(state) + (effect ?? ""),
            opened: account.opened, until: isEnded ? nil : account.until,
            ended: isEnded ? account.ended ?? account.until : nil,
            steps: entry.moves.map { step in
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

    private static let byDocuments = Labels(en: "By the documents", kk: "Құжаттар бойынша", ru: "По документам")
    private static let unclear = Labels(
        en: "the end of the term cannot be determined", kk: "мерзімнің аяқталуын анықтау мүмкін емес",
        ru: "окончание срока определить нельзя")
    private static let cancelled = Labels(en: "cancelled", kk: "күші жойылды", ru: "аннулировано")

    // MARK: Looks

    /// Returns what the person may learn of a look; nil if nothing. No typed reason is told.
    private func words(for line: AuditLogEntry, in language: Language) -> String? {
        // A look whose reasons were destroyed or cannot be read can belong to an investigation, too.
        guard line.isLook, ![AccessNote.destroyed, AccessNote.unread].contains(line.basis) else { return nil }
        let officer = law.current.officers.officer(named: line.officer)
        let office = officer.map(\.body) ?? ""
        let body = office.isEmpty ? AnswerSheet.Words.system[language] : office
        guard line.ground.isEmpty else {
            guard let ground = AuditedReadGround.all.first(where: { $0.code == line.ground }), ground.isTold else {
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
        // A mistyped query contradicts nobody. A cancelled entry can be that of a stranger.
        if isOnlyMentioned, accounts.isEmpty { return }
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
