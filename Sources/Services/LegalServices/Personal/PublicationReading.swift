import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Storage
import StoreBase

/// Reads the facts on which a publication depends. The approval and each request for the list use it.
struct PublicationReading {
    typealias NamedCard = (anchor: Int64, record: ReadRecord)

    struct Found {
        var check: PublicationCheck
        var subjects: [SubjectNumber] = []
        /// False for a person whom the list never had, and so cannot withdraw.
        var wasListed = true
        fileprivate var facts: PublishedListAnswer.Person?

        var person: PublishedListAnswer.Person? { check.isPublished ? facts : nil }
    }

    private let cards: any ProceedingStore
    private let queries: RecordQueries
    private let limits: PublicationLimits
    private let today: Day
    private var store: CentreStore { queries.store }

    init(cards: any ProceedingStore, queries: RecordQueries, today: Day) throws(NodeError) {
        guard let limits = queries.law.catalogue.publicationLimits(on: today) else {
            throw NodeError(
                .damaged, "The law has no limits for the public list. Nothing was shown.",
                remedy: "Run `esep node verify`.")
        }
        self.cards = cards
        self.queries = queries
        self.limits = limits
        self.today = today
    }

    /// A failure withholds this name alone. Otherwise one damaged record would stop the whole list.
    func person(proposedBy proposal: ReadRecord, _ publication: Proceeding.Publication) -> Found {
        var found = Found(check: PublicationCheck(limits, today: today))
        do throws(NodeError) {
            if try !isDeriving() {
                let read = try read(proposal, publication)
                // A derivation can begin during the read.
                if try !isDeriving() { return read }
            }
            found.check.bar(.deriving)
        } catch {
            found.check.bar(.unreadable)
        }
        return found
    }

    /// Returns true if an act has blocked or destroyed data of a card's person, also on other cards.
    static func isRestricted(_ card: NamedCard, _ queries: RecordQueries) throws(NodeError) -> Bool {
        let subjects = try NodeError.translated(queries.store.records.subjects(of: card.anchor))
        let blocks = try queries.blocks(of: subjects)
        return !card.record.restrictionsOfPersons.isEmpty || !blocks.isEmpty
    }

    private func isDeriving() throws(NodeError) -> Bool { try NodeError.translated(store.percentOfChanges()) != nil }

    private func read(_ proposal: ReadRecord, _ publication: Proceeding.Publication) throws(NodeError) -> Found {
        var check = PublicationCheck(limits, today: today)
        guard let name = try cards.name(in: publication.reference, of: proposal),
            let verdict = try queries.card(named: name)
        else {
            check.bar(.noCard)
            return Found(check: check, wasListed: false)
        }
        let subjects = try NodeError.translated(store.records.subjects(of: verdict.anchor))
        let entry = try entry(behind: verdict.record, of: subjects, in: publication.account)
        let hold = try PublicationHold(of: proposal, verdict, entry, publication, in: store)
        let shown = PublishedPerson(verdict: verdict.record, proposal: proposal, limits: limits)
        if try Self.isRestricted(verdict, queries) { check.bar(.blocked) }
        if let card = hold.card { check.bar(.held, ConfirmedNumber(card).text) }
        if !publication.admits(verdict.record, today) { check.bar(.noCard, on: verdict.record.changedOn) }
        // The card states the name of another person, whose papers the convicted one had.
        if try NodeError.translated(store.subjects.isParted(verdict.anchor)) { check.bar(.otherPerson) }
        for card in [verdict.record, proposal] where !card.shownDiscrepancies.isEmpty {
            check.bar(.conflict, card.number)
        }
        for path in limits.residence where limits.namesDwelling(proposal.value(at: path)?.plainText ?? "", at: path) {
            check.bar(.houseNumber, path)
        }
        check.note(birth: shown.party?.birthDay)
        if let entry, let subject = entry.subject {
            // The entry of a held mark can look ended.
            if !hold.hidesEntry, !check.bars.contains(where: { $0.reason == .blocked }) {
                try note(
                    entry, of: subject, Proposal(card: proposal, named: verdict.record, rule: publication), in: &check)
            }
        } else if !hold.hidesEntry {
            check.bar(.notRegistered, publication.account)
        }
        if check.isPublished, shown.answer == nil { check.bar(.unreadable) }
        let wasListed = publication.hasAdmitted(verdict.record, hasEntry: entry != nil || hold.hidesEntry, today)
        return Found(check: check, subjects: subjects, wasListed: wasListed, facts: shown.answer)
    }

    // MARK: The register

    private struct Proposal {
        var card: ReadRecord
        /// The card that describes the person.
        var named: ReadRecord
        var rule: Proceeding.Publication
    }

    /// Returns the register entry that a card supports.
    private func entry(
        behind card: ReadRecord, of subjects: [SubjectNumber], in type: String
    ) throws(NodeError) -> AccountEntry? {
        try NodeError.translating { () throws(StorageError) in
            for subject in subjects {
                for account in try store.subjects.subject(subject).accounts where account.scope.type == type {
                    let entry = try store.accounts.entries(in: account.scope).first { $0.number == account.number }
                    if let entry, card.confirmed.map(entry.basis.contains) == true { return entry }
                }
            }
            return nil
        }
    }

    private func note(
        _ entry: AccountEntry, of subject: SubjectNumber, _ proposal: Proposal, in check: inout PublicationCheck
    ) throws(NodeError) {
        let standings = try Standings(queries: queries).of(subject, on: today)
        guard let own = standings[entry.number.text] else { return check.bar(.unreadable) }
        let person = try NodeError.translated(store.subjects.subject(subject))
        let all = try liveCards(of: person)
        let behind = all.filter { $0.confirmed.map(entry.basis.contains) == true }
        if own.isUndecided || own.standing?.isEnded == true {
            let known = try lastArrival(for: standings, own)
            check.note(own.standing, of: own.source.text, known: known)
        }
        if let act = decidingCard(of: own, among: behind, proposal) {
            if own.entryClass == .convictionInForce { check.note(own.standing, of: own.source.text) }
            if act.kind.code == proposal.rule.kind, !isInForce(act) { check.bar(.notInForce) }
            if entry.isConflict, own.decision == nil { check.bar(.conflict, entry.number.text) }
        } else if !own.isUndecided, own.standing?.isEnded != true {
            check.bar(.notRegistered, on: try lastChange(of: entry), proposal.rule.account)
        }
        let register = queries.law.catalogue.convictionTerms(on: today).register
        for other in standings.entries {
            if limits.deadStates.contains(other.entry.state) { check.bar(.dead, other.entry.number.text) }
            // An entry of another register repeats the standing of its source, or of one offence in it.
            if other.entryClass == .convictionInForce, other.source == other.entry.number, let standing = other.standing
            {
                check.note(custody: standing, of: other.source.text)
            }
            if other.entryClass == .openCase, other.entry.scope.type == register, isInCustody(other.entry, all) {
                check.bar(.inCustody, other.entry.number.text)
            }
        }
        for card in try NodeError.translated(store.subjects.cards(statingDeathOf: person)) {
            check.bar(.dead, ConfirmedNumber(card).text)
        }
        for card in all where limits.deaths.contains(where: { $0.holds(over: card.values, of: card.kind) }) {
            check.bar(.dead, card.number)
        }
        if try !NodeError.translated(store.subjects.perhaps(subject)).isEmpty { check.bar(.samePerson) }
        // The suspect's card can lack the mark that the court has added, and a held card is behind no entry.
        let cased = standings.entries.filter { $0.entry.scope.key == entry.scope.key }.flatMap(\.entry.basis)
        let number = proposal.named.caseNumber
        let ofCase = all.filter { $0.confirmed.map(cased.contains) == true || number != nil && $0.caseNumber == number }
        check.note(victimAges: ages(at: limits.victim.path, on: ofCase, &check))
        check.note(
            offenderAge: offenderAges(on: [proposal.named], &check).first, others: offenderAges(on: behind, &check))
        try noteDuplicates(of: proposal, citing: behind, in: &check)
    }

    /// - Parameter cited: cards behind the entry. Proposals can cite different ones, such as a verdict and its appeal.
    private func noteDuplicates(
        of proposal: Proposal, citing cited: [ReadRecord], in check: inout PublicationCheck
    ) throws(NodeError) {
        let (kind, field) = (proposal.card.kind, proposal.rule.reference)
        guard let path = kind.field(field)?.path else { return }
        var others: [(number: String, decision: PublicationDecision)] = []
        for name in cited.map({ cards.named($0).documentName }) {
            for other in try cards.records(kind: kind.code, path: path, text: name) {
                // The index also keeps former values.
                guard let number = other.confirmed, number != proposal.card.confirmed,
                    try cards.name(in: field, of: other) == name, let decision = try decision(on: other)
                else { continue }
                others.append((ConfirmedNumber(number).text, decision))
            }
        }
        if !others.isEmpty { check.note(own: try decision(on: proposal.card), others: others) }
    }

    private func decision(on proposal: ReadRecord) throws(NodeError) -> PublicationDecision? {
        guard let proceeding = proposal.edition.proceeding(openedBy: proposal.kind.code),
            let publication = proceeding.publication
        else { return nil }
        return try PublicationDecision(proposal, proceeding, publication, cards)
    }

    /// Returns true if the latest card of an open case that states a measure of restraint states custody.
    private func isInCustody(_ entry: AccountEntry, _ cards: [ReadRecord]) -> Bool {
        func isBehind(_ card: ReadRecord) -> Bool { card.confirmed.map(entry.basis.contains) == true }
        let numbers = Set(cards.filter(isBehind).compactMap(\.caseNumber))
        var measures: [(day: Day, isCustody: Bool)] = []
        for card in cards where isBehind(card) || card.caseNumber.map(numbers.contains) == true {
            for test in limits.custody
            where test.kind ?? card.kind.code == card.kind.code && card.value(at: test.path) != nil {
                let isCustody = test.holds(over: card.values, of: card.kind)
                // A held card proves no release.
                guard isCustody || !card.holds.holdsCard else { continue }
                measures.append((card.kind.documentDay(in: card.values) ?? card.changedOn, isCustody))
            }
        }
        let last = measures.map(\.day).max()
        return measures.contains { $0.day == last && $0.isCustody }
    }

    /// Returns the card that makes an entry public; nil if the entry in its present state is not public.
    private func decidingCard(of own: EntryStanding, among cards: [ReadRecord], _ proposal: Proposal) -> ReadRecord? {
        let (entry, named) = (own.entry, proposal.named)
        func isMarked(_ card: ReadRecord) -> Bool { limits.mark.holds(over: card.computedValues, of: card.kind) }
        // No card has a code for this ground of a termination, so the officers attest it.
        if limits.terminatedStates.contains(entry.state), proposal.card.value(at: limits.insanity) == .flag(true) {
            return own.audiences.shows(.insane, in: entry.scope.type, to: .publicList) && isMarked(named) ? named : nil
        }
        guard own.isShown(to: .publicList), named.kind.code == proposal.rule.kind else { return nil }
        if own.entryClass == .convictionInForce {
            return proposal.rule.accountStates.contains(entry.state) ? named : nil
        }
        // Such an act ends the entry whatever its marks are. An approved conviction is no approval of this ground.
        let acts = entry.history.filter { $0.state == entry.state }
            .compactMap { step in cards.first { $0.confirmed == step.basis && $0.kind.code == proposal.rule.kind } }
        guard own.entryClass == .insane, acts.contains(where: { $0.confirmed == named.confirmed }) else { return nil }
        return acts.last.flatMap { isMarked($0) ? $0 : nil }
    }

    private func isInForce(_ act: ReadRecord) -> Bool {
        if case .day(let day)? = act.value(at: limits.inForce) { day <= today } else { false }
    }

    /// Returns the day on which the centre had the document that gave the entry its present state.
    private func lastChange(of entry: AccountEntry) throws(NodeError) -> Day? {
        guard let step = entry.history.last(where: \.moved) ?? entry.history.last else { return nil }
        return try arrival(of: step.basis)
    }

    /// Returns the day since which the centre has had all cards behind a standing; nil if an officer decided it.
    private func lastArrival(for standings: PersonStandings, _ own: EntryStanding) throws(NodeError) -> Day? {
        guard own.decision == nil else { return nil }
        let basis = (standings[own.source.text] ?? own).entry.basis
        return try basis.map { card throws(NodeError) in try arrival(of: card) }.compactMap(\.self).max()
    }

    private func arrival(of card: Serial) throws(NodeError) -> Day? {
        let stored = try NodeError.translated(store.records.find(ConfirmedNumber(card).text))
        return [stored?.accounted, stored.flatMap(queries.read)?.changedOn].compactMap(\.self).max()
    }

    // MARK: Cards of the person

    /// Returns the cards that are not cancelled, and can state an age, a death or custody.
    private func liveCards(of person: StoredSubject) throws(NodeError) -> [ReadRecord] {
        let catalogue = queries.law.catalogue
        var cards: [ReadRecord] = []
        for line in person.records where !line.isCancelled {
            let kind = catalogue.findLast { $0.kind(line.kind) }
            let statesAge = [limits.victim, limits.offender].contains { kind?.field(path: $0.path) != nil }
            let tests = limits.deaths + limits.custody
            guard statesAge || tests.contains(where: { $0.kind ?? line.kind == line.kind }) else { continue }
            guard let card = try NodeError.translated(store.records.record(at: line.anchor)).flatMap(queries.read),
                !card.documents.contains(where: \.isUnread)
            else {
                throw NodeError(
                    .damaged, "Record \(ConfirmedNumber(line.confirmed).text) cannot be read.",
                    remedy: "Run `esep node verify`.")
            }
            cards.append(card)
        }
        return cards
    }

    /// Returns the ages that cards state. A held or contradictory one bars the publication.
    private func ages(
        at path: String, on cards: [ReadRecord], _ check: inout PublicationCheck
    ) -> [(card: String, years: Int64)] {
        cards.compactMap { card in
            guard let field = card.kind.field(path: path)?.number, let years = card.computedValues.integer(field)
            else { return nil }
            // An age is that on the day of the offence.
            let read = [field] + [card.kind.field(role: .eventDay)?.number].compactMap(\.self)
            if card.holds.holdsCard || !card.heldFields.isDisjoint(with: read) { check.bar(.held, card.number) }
            if card.shownDiscrepancies.contains(where: { read.contains($0.field) }) {
                check.bar(.conflict, card.number)
            }
            return (card.number, years)
        }
    }

    /// Courts count an age from the day after the birthday, and cards from the birthday. The lower age counts.
    private func offenderAges(on cards: [ReadRecord], _ check: inout PublicationCheck) -> [Int64] {
        cards.compactMap { card in
            guard let years = ages(at: limits.offender.path, on: [card], &check).first?.years else { return nil }
            let birth = card.kind.parties(in: card.values).first { !$0.isEntity }?.birthDay
            let committed = card.kind.field(role: .eventDay).flatMap { card.values.day($0.number) }
            let isBirthday = birth.map { $0.adding(months: 12 * Int(years)) == committed } ?? false
            return isBirthday ? years - 1 : years
        }
    }
}

extension ReadRecord {
    fileprivate var caseNumber: String? {
        kind.field(role: .caseNumber).flatMap { values.text($0.number) }.map(WrittenNumbers.compared)
    }
}
