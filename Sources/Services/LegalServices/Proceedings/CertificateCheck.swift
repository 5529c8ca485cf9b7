import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import StoreBase

/// Reads the standings of an applicant and of the namesakes, and finds the reason why a certificate must wait.
struct CertificateCheck {
    private let queries: RecordQueries
    private let persons: PersonOperations
    private let found: PersonFindAnswer
    private let named: PersonFindAnswer
    private let person: SubjectNumber?
    private let namesakes: [SubjectNumber]
    private let day: Day
    let decision: CertificateDecision
    let own: PersonStandings
    /// Persons, the applicant or namesakes, who have an entry that an officer must decide.
    private(set) var waiting: [SubjectNumber] = []
    private var isChangedByNamesake = false

    /// Largest number of the applicant's records that are searched for a death, the latest ones.
    private static let mostSearched = 1_000

    /// Throws if no paper can be written at all.
    ///
    /// - Parameters:
    ///   - found: answer to a search by the IIN.
    ///   - named: others who fit the name and birth date of the request.
    init(
        found: PersonFindAnswer, named: PersonFindAnswer, _ decision: CertificateDecision, on day: Day,
        _ disclosure: Disclosure
    ) throws(NodeError) {
        func number(_ subject: String) -> SubjectNumber? { UInt64(subject).map { SubjectNumber($0) } }
        (queries, persons) = (disclosure.queries, disclosure.persons)
        (self.found, self.named, self.decision, self.day) = (found, named, decision, day)
        let first = found.subjects.first
        let person = first.flatMap { number($0.subject) }
        let others = (first?.perhaps.map(\.subject) ?? []) + named.subjects.map(\.subject)
        (self.person, namesakes) = (person, Set(others.compactMap(number)).sorted())
        if let person { try Self.requireNone(disclosure.persons.blocks(besides: person)) }
        try Self.requireReadable(found, named, in: disclosure.law.catalogue.edition(on: day))
        let standings = Standings(
            queries: disclosure.queries, includesUnmatched: true, completedFor: [decision.audience])
        own = try person.map { one throws(NodeError) in try standings.of(one, on: day) } ?? .init(entries: [])
        if let person, !decision.undecided(in: own).isEmpty { waiting.append(person) }
        for namesake in namesakes {
            let other = try standings.of(namesake, on: day)
            if !decision.undecided(in: other).isEmpty { waiting.append(namesake) }
            if decision.isAffected(by: other.entries) { isChangedByNamesake = true }
            guard let person, !isChangedByNamesake, !own.entries.isEmpty, !other.entries.isEmpty else { continue }
            isChangedByNamesake = decision.differs(own, from: try standings.of(person, joinedWith: namesake, on: day))
        }
    }

    /// Throws while the registers are derived again, or while data of the person or of a namesake are blocked.
    static func requireReadable(
        _ found: PersonFindAnswer, _ named: PersonFindAnswer, in edition: Edition
    ) throws(NodeError) {
        let hasRegister = edition.accountTypes.contains { !$0.convicted.isEmpty }
        guard hasRegister, found.derivedPercent == nil, named.derivedPercent == nil else {
            throw NodeError(
                .refused, "The registers do not follow the rules for certificates yet. Nothing was shown.",
                remedy: "Wait until `esep cluster status` shows no registers that are derived again.")
        }
        try requireNone((found.subjects.prefix(1) + named.subjects).flatMap(\.blocks))
    }

    private static func requireNone(_ blocks: [RestrictionAnswer]) throws(NodeError) {
        guard let block = blocks.first else { return }
        throw NodeError(
            .refused, "Act \(block.act) blocks data of this person or of a namesake. Nothing was shown.",
            remedy: "Wait until the block is lifted.")
    }

    /// Returns the first reason for a further check; nil if the certificate can be issued.
    func reasonToWait() throws(NodeError) -> NodeError? {
        if isChangedByNamesake { return Self.namesake }
        let holds = CertificateHolds(persons: persons, decision: decision, own: own)
        if let held = try holds.reasonToWait(about: person, namesakes: namesakes) { return held }
        if let death = try reportOfDeath() {
            return NodeError(
                .conflict,
                "Record \(ConfirmedNumber(death).text) reports the death of this person. No certificate was issued.",
                remedy: "Check the applicant's identity. If the person is alive, have the card corrected or cancelled, "
                    + "and repeat the request.")
        }
        let wrong = decision.undecided(in: own).filter(Self.needsCorrection).map(\.source.text)
        if !wrong.isEmpty {
            return NodeError(
                .conflict, "No decision can settle the standing of \(wrong.abridged). No certificate was issued.",
                remedy: "Have the named cards corrected, or their holds settled, and repeat the request.")
        }
        let undecided = decision.undecided(in: own).map(\.source.text)
        if !undecided.isEmpty {
            return NodeError(
                .conflict, "An officer must decide the standing of \(undecided.abridged). No certificate was issued.",
                remedy: "See the missing facts with `esep account undecided`, decide with `esep account decide`, and "
                    + "repeat the request.")
        }
        let open = own.entries.filter(decision.awaitsEnd).map(\.account.number.text)
        if !open.isEmpty {
            return NodeError(
                .conflict, "The case of \(open.abridged) has no final decision. No certificate was issued.",
                remedy: "Give the applicant only the interim answer, and do not name the case.")
        }
        guard decision.listed(in: own).isEmpty else { return nil }
        let subjects = (person.map { [$0] } ?? []) + namesakes
        if let verdict = try NodeError.translated(persons.store.incompleteVerdict(about: subjects.map(\.number))) {
            let number = ConfirmedNumber(verdict).text
            return NodeError(
                .conflict,
                "The old verdict \(number) about this person or a namesake is incomplete. Nothing was shown.",
                remedy: "Ask the court for the values that finding D021 names, and correct the record.")
        }
        return Self.reasonAgainstClean(found, named)
    }

    private static func needsCorrection(_ entry: EntryStanding) -> Bool {
        StandingDecision.outcomes(for: entry.kind, gaps: entry.gapsOfAnyOffence, isDecided: false).isEmpty
    }

    /// Returns a card that reports the applicant's death. Either the card is wrong, and can have ended a conviction, or
    /// the applicant is somebody else.
    private func reportOfDeath() throws(NodeError) -> Serial? {
        guard let person else { return nil }
        let (store, limits) = (queries.store, queries.law.catalogue.publicationLimits(on: day))
        if let ended = own.entries.first(where: { limits?.deadStates.contains($0.entry.state) == true }) {
            return ended.entry.history.last(where: \.moved)?.basis ?? ended.entry.number.serial
        }
        let subject = try NodeError.translated(store.subjects.subject(person))
        for line in subject.records.suffix(Self.mostSearched) where !line.isCancelled {
            guard let card = try NodeError.translated(store.records.record(at: line.anchor)).flatMap(queries.read)
            else { continue }
            if limits?.deaths.contains(where: { $0.holds(over: card.values, of: card.kind) }) == true {
                return line.confirmed
            }
            for party in card.kind.parties(in: card.values) where party.deathDay != nil {
                let dead = try NodeError.translated(store.subjects.slots(in: line.anchor))[party.slot]
                if dead.map(subject.members.contains) == true { return line.confirmed }
            }
        }
        return nil
    }

    /// Returns a reason if the searches can have missed a conviction.
    static func reasonAgainstClean(_ found: PersonFindAnswer, _ named: PersonFindAnswer) -> NodeError? {
        if named.isCut || found.subjects.first?.hasTooManyNamesakes == true { return namesake }
        guard !found.openLoads.isEmpty else { return nil }
        return NodeError(
            .refused,
            """
            A conviction can be in a legacy register that is still being loaded: \(found.openLoads.abridged). No \
            certificate was issued.
            """, remedy: "Repeat the request after a supervisor has closed the load with `esep sender close`.")
    }

    private static let namesake = NodeError(
        .conflict, "A conviction can be that of this person or of a namesake. Nothing was shown.",
        remedy: """
            Resolve the possible matches on the page “Persons”. If no card has the IIN yet, register the \
            request as a claim about personal data first.
            """)

    /// Conflicts that can change a listed entry or hide a conviction. A mark for another card could reveal an open
    /// investigation.
    var conflicts: [ConflictMark] {
        let edition = queries.law.catalogue.edition(on: day)
        let listed = decision.listed(in: own).map(\.account.number.text)
        return [found, named].flatMap { answer in
            let entries = answer.subjects.flatMap(\.accounts).filter {
                listed.contains($0.number) || decision.reads(register: $0.type) && $0.ended != nil
            }
            return entries.flatMap(\.conflicts)
                + answer.conflicts.filter { edition.kind($0.kind)?.field(path: "sentence_kind") != nil }
        }
    }

    // MARK: Entries in words

    /// Returns what the paper says about each listed entry.
    func items(in language: Language) throws(NodeError) -> [(number: String, text: String)] {
        try decision.listed(in: own).map { entry throws(NodeError) in
            let omitted = decision.omittedArticles(of: entry, in: own)
            let (particulars, hasVerdict) = try EntrySubstances(queries: queries)
                .particulars(of: entry.entry, class: entry.entryClass, in: language)
            var parts = try [words(about: entry, without: omitted, in: language)] + particulars
            if let number = entry.decision, !hasVerdict || entry.unmarked != nil {
                parts.append("\(Self.decided[language]): \(number)")
            }
            if entry.entryClass == .endedConviction { parts.append(Self.ended[language]) }
            return (entry.account.number.text, parts.joined(separator: "; "))
        }
    }

    /// Adds the undecided entries and the foreign convictions.
    func add(to remarks: inout ApplicantRemarks, in language: Language) throws(NodeError) {
        for entry in own.entries {
            let gaps = decision.gaps(of: entry)
            if !gaps.isEmpty {
                var remark = try remark(about: entry, number: entry.source, in: language)
                remark.missing = StandingAnswer(.undecided(gaps), of: entry.kind).missing
                remark.needsCorrection = Self.needsCorrection(entry)
                remarks.undecided.append(remark)
            } else if entry.entryClass == .foreignConviction, !entry.isShown(to: decision.audience) {
                remarks.foreignConvictions.append(try remark(about: entry, number: entry.account.number, in: language))
            }
        }
    }

    private func remark(
        about entry: EntryStanding, number: AccountNumber, in language: Language
    ) throws(NodeError) -> ApplicantRemarks.Entry {
        let texts = try Labels(
            en: words(about: entry, in: .en), kk: words(about: entry, in: .kk), ru: words(about: entry, in: .ru))
        var remark = ApplicantRemarks.Entry(type: entry.account.scope.type, number: number.text, text: texts[language])
        (remark.textEn, remark.textKk, remark.textRu) = (texts[.en], texts[.kk], texts[.ru])
        return remark
    }

    private func words(
        about entry: EntryStanding, without omitted: Set<Value> = [], in language: Language
    ) throws(NodeError) -> String {
        // Only the answer to the search has the tie of the cards to the IIN.
        let stored = entry.unmarked ?? entry.account
        let account =
            found.subjects.first?.accounts.first { $0.number == stored.number.text } ?? persons.view(stored, on: day)
        let types = queries.law.catalogue.edition(on: day).accountTypes.filter { $0.code == account.type }
        let state = types.flatMap(\.states).last { $0.code == account.state }?.labels[language] ?? account.state
        var about = try persons.about(account, without: omitted, in: language)
        // The stand-in for a sentence without a verdict is not stored.
        if about.isEmpty {
            about = try EntrySubstances(queries: queries).words(about: entry.entry, without: omitted, in: language)
        }
        return about.isEmpty ? state : "\(state); \(about)"
    }

    private static let decided = Labels(
        en: "Established by an officer's decision", kk: "Қызметкердің шешімімен анықталған",
        ru: "Установлено решением сотрудника")
    private static let ended = Labels(
        en: "the conviction has ended", kk: "соттылығы жойылған не алынған", ru: "судимость погашена или снята")
}
