import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Storage
import StoreBase

/// Reads the cards behind a person's register entries, and computes their standings.
struct Standings {
    let queries: RecordQueries
    /// True to add a stand-in for each reported sentence without an entry. Only certificates and the officers who
    /// decide for them need these.
    var includesUnmatched = false
    /// Audiences whose registers get a stand-in for each conviction that they can lack.
    var completedFor: Set<Audience> = []

    /// Gaps that put a conviction itself in doubt. An officer closes them before the question about its register.
    private static let priorGaps: Set<StandingGap.Reason> = [
        .noVerdict, .impossibleDates, .held, .conflict, .unreadable,
    ]
    /// Largest part of a stand-in's number.
    private static let lastPart: UInt16 = 20

    /// Returns all entries of a person. A caller must not show those of a blocked person.
    ///
    /// - Parameter namesake: another person, whose entries are added as if both were one.
    func of(
        _ person: SubjectNumber, joinedWith namesake: SubjectNumber? = nil, on day: Day
    ) throws(NodeError) -> PersonStandings {
        try standings(of: person, joinedWith: namesake, on: day) { _ in true }
    }

    /// Returns the standings of these entries, which can be of different persons. Entries that cannot have one cost no
    /// read. A list skips a person with a damaged card, and names the entry.
    func answers(for accounts: [StoredAccount], on day: Day) throws(NodeError) -> [AccountNumber: StandingAnswer] {
        guard !accounts.allSatisfy(\.isOpenSearch) else { return [:] }
        let law = StandingLaw(queries.law.catalogue, on: day)
        var answers: [AccountNumber: StandingAnswer] = [:]
        for (person, own) in Dictionary(grouping: accounts.filter(law.canHaveStanding), by: \.subject) {
            guard let person else { continue }
            let numbers = Set(own.map(\.number))
            let found = try SkippedRecords.skipping(own[0].number.text) { () throws(NodeError) in
                try standings(of: person, on: day) { numbers.contains($0.number) }
            }
            for entry in found?.entries ?? [] { answers[entry.account.number] = entry.answer }
        }
        return answers
    }

    /// Returns the standings that a person may learn. They rest on no secret card. Officers' decisions are left out,
    /// because a secret card makes them lapse. Open cases are left out, because a secret search explains their silence.
    func own(_ records: OwnRecords, on day: Day) throws(NodeError) -> [AccountNumber: StandingAnswer] {
        let law = StandingLaw(queries.law.catalogue, on: day)
        let entries = records.entries.map(\.derived)
        let wanted = entries.filter { law.canHaveStanding(StoredAccount($0)) && law.kind(of: $0) != .openCase }
        guard !wanted.isEmpty else { return [:] }
        let cards = StandingCards(queries: queries, person: records.person, showsBlocked: true)
        let known = Set(records.person.records.map(\.confirmed))
        let reading = StandingReading(
            law: law, cards: cards, holds: try StandingHolds(cards, audiences: law.audiences, known: known),
            decisions: [:])
        let found = try reading.standings(of: wanted, cases: entries.filter { $0.scope.type == law.terms.register })
        return found.reduce(into: [:]) { $0[$1.account.number] = $1.answer }
    }

    private func standings(
        of number: SubjectNumber, joinedWith namesake: SubjectNumber? = nil, on day: Day,
        where isWanted: (StoredAccount) -> Bool
    ) throws(NodeError) -> PersonStandings {
        try (OpenedCards.current ?? OpenedCards()).use { () throws(NodeError) in
            let law = StandingLaw(queries.law.catalogue, on: day)
            let own = try NodeError.translated(queries.store.subjects.subject(number))
            let other = try namesake.map { one throws(NodeError) in
                try NodeError.translated(queries.store.subjects.subject(one))
            }
            var person = own
            person.accounts += other?.accounts ?? []
            person.records += other?.records ?? []
            person.members += other?.members ?? []
            let wanted = try entries(of: person.accounts.filter(isWanted))
            let judged = wanted.filter { law.canHaveStanding(StoredAccount($0)) }
            let parts = [own, other].compactMap(\.self)
            let standIns = includesUnmatched ? try unmatched(of: person, parts: parts, wanted, law) : []
            guard !judged.isEmpty else {
                return try completed(wanted.map { law.classified($0) } + standIns, parts: parts, law)
            }
            // Joint sentences and new crimes connect all cases of a person.
            let hasCases = judged.contains { law.kind(of: $0) != .penalty }
            let others = person.accounts.filter { hasCases && $0.scope.type == law.terms.register && !isWanted($0) }
            let cards = StandingCards(queries: queries, person: person)
            var decisions = try StandingDecisions(queries: queries).inForce(about: own)
            if let other { decisions.merge(try StandingDecisions(queries: queries).inForce(about: other)) { $1 } }
            let reading = StandingReading(
                law: law, cards: cards, holds: try StandingHolds(cards, audiences: law.audiences, known: nil),
                decisions: decisions)
            let cases = try wanted.filter { $0.scope.type == law.terms.register } + entries(of: others)
            return try completed(try reading.standings(of: wanted, cases: cases) + standIns, parts: parts, law)
        }
    }

    /// - Parameter parts: the persons who are read as one. Decisions are stored for each of them.
    private func unmatched(
        of person: StoredSubject, parts: [StoredSubject], _ entries: [AccountEntry], _ law: StandingLaw
    ) throws(NodeError) -> [EntryStanding] {
        let (terms, cards) = (law.terms, StandingCards(queries: queries, person: person))
        let cases = entries.filter { $0.scope.type == terms.register }
        let groups = try cards.unmatched(terms.noticeKind, besides: cases)
        guard !groups.isEmpty else { return [] }
        let states = law.catalogue.allAccountTypes.filter { $0.code == terms.register }.flatMap(\.states)
        let state = states.map(\.code).first(where: terms.convictedStates.contains) ?? terms.convictedStates.min() ?? ""
        let hasOtherCases = groups.count > 1 || cases.contains { law.kind(of: $0) == .conviction }
        let includesEnded = completedFor.contains { law.audiences.shows(.endedConviction, to: $0) }
        let found = groups.sorted { $0.key < $1.key }.compactMap { number, cards in
            UnmatchedNotices(
                cards, scope: AccountScope(type: terms.register, key: "#" + number), state: state, of: person.number,
                hasOtherCases: hasOtherCases, includesEnded: includesEnded, on: law.day, terms: terms)
        }
        let decisions = try decisions(about: found.map(\.entry), of: parts)
        return found.map { one in
            let decision = decisions[one.entry.number]
            let standing = decision?.standing.aged(to: law.day) ?? .undecided(one.gaps)
            return law.classified(one.entry, CaseStanding(standing: standing), decision: decision?.number)
        }
    }

    private func decisions(
        about standIns: [AccountEntry], of parts: [StoredSubject]
    ) throws(NodeError) -> [AccountNumber: (standing: Standing, number: String)] {
        var found: [AccountNumber: (standing: Standing, number: String)] = [:]
        for var part in parts {
            part.accounts = standIns.map { StoredAccount($0) }
            found.merge(try StandingDecisions(queries: queries).inForce(about: part)) { $1 }
        }
        return found
    }

    /// Adds a stand-in for each conviction that can belong to a register, although no card has entered it there.
    private func completed(
        _ entries: [EntryStanding], parts: [StoredSubject], _ law: StandingLaw
    ) throws(NodeError) -> PersonStandings {
        let registers = Set(completedFor.flatMap { law.audiences.registers(of: $0) ?? [] })
        var found = entries
        for register in registers.subtracting([law.terms.register]).sorted() {
            for source in law.convictions(missingFrom: register, among: entries) {
                guard let standIn = try standIn(for: source, in: register, parts: parts, law) else { continue }
                // A verdict without marks leaves the register's case open. The officer's decision settles that case.
                found.removeAll {
                    $0.account.scope == standIn.account.scope && $0.entryClass == .openCase && $0.gaps.isEmpty
                }
                found.append(standIn)
            }
        }
        return PersonStandings(entries: found)
    }

    /// Returns nil if an officer has found that the case has no conviction at all.
    private func standIn(
        for source: EntryStanding, in register: String, parts: [StoredSubject], _ law: StandingLaw
    ) throws(NodeError) -> EntryStanding? {
        var denials: Set<String?> = []
        for part in parts {
            let latest = try StandingDecisions(queries: queries).latest(about: part).values
            for one in latest where one.decision.outcome == .noConviction { denials.insert(one.number) }
        }
        guard !denials.contains(source.decision) else { return nil }
        var entry = source.entry
        let convicting = entry.history.first { $0.moved && law.terms.convictedStates.contains($0.state) }
        let verdict = convicting?.basis ?? entry.number.serial
        entry.scope.type = register
        entry.number = AccountNumber(type: register, serial: verdict, part: 1)
        // An earlier version of the verdict can have left a cancelled entry with this number.
        while entry.number.part < Self.lastPart,
            try NodeError.translated(queries.store.accounts.entry(type: register, number: entry.number.text)) != nil
        {
            entry.number.part += 1
        }
        let prior = source.gapsOfAnyOffence.filter { Self.priorGaps.contains($0.reason) }
        var found: EntryStanding
        if prior.isEmpty {
            let decision = try decisions(about: [entry], of: parts)[entry.number]
            let gap = StandingGap(reason: .marks, card: verdict, path: "marks")
            let standing = decision?.standing.aged(to: law.day) ?? .undecided([gap])
            found = law.classified(entry, CaseStanding(standing: standing), decision: decision?.number)
            if denials.contains(found.decision) { found.entryClass = .cleared }
        } else {
            found = law.classified(entry, CaseStanding(standing: .undecided(prior)), source: source.account.number)
        }
        found.unmarked = source.account
        return found
    }

    private func entries(of accounts: [StoredAccount]) throws(NodeError) -> [AccountEntry] {
        try accounts.map { account throws(NodeError) -> AccountEntry? in
            let entries = try NodeError.translated(queries.store.accounts.entries(in: account.scope))
            // A card or a new derivation can have changed the entry since its row was read.
            return entries.first { $0.number == account.number } ?? entries.first { $0.subject == account.subject }
        }.compactMap(\.self)
    }
}
