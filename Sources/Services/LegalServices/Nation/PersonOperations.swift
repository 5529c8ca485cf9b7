import Accounts
package import Admin
package import CentreState
import Consensus
import Contract
import Law
package import NodeBase
import Records
package import Replication
import Roles
import Storage
package import StoreBase
import TerritoryShard

/// Operations about persons and their special accounts, and decisions of officials about subjects.
package struct PersonOperations: Sendable {
    let store: CentreStore
    let law: LawInForce
    let acts: CentreActs
    let overview: TerritoryOverview
    let check: AccountsCheck
    let memory: WantedMemory

    package init(
        store: CentreStore, law: LawInForce, acts: CentreActs, overview: TerritoryOverview, check: AccountsCheck,
        memory: WantedMemory
    ) {
        self.memory = memory
        self.store = store
        self.law = law
        self.acts = acts
        self.overview = overview
        self.check = check
    }

    package func add(to handlers: inout Handlers) {
        handlers[.findPersons] = national { call throws(NodeError) in
            let request: PersonFindRequest = try call.request()
            var caller = call.caller
            (caller.basis, caller.purpose) = (request.basis, request.purpose)
            return .value(try await findPersons(try SubjectQuery(request), showsSearches: true, caller: caller))
        }
        addWantedChecks(to: &handlers)
        handlers[.listConflicts] = national { call throws(NodeError) in
            if let subjects = call.query["subjects"] { return .list(try await compare(subjects, caller: call.caller)) }
            return try await conflicts(call)
        }
        handlers[.listCandidates] = national { call throws(NodeError) in try await candidates(call) }
        handlers[.listAccounts] = national { call throws(NodeError) in .value(try await register(call)) }
        handlers[.countAccounts] = national { call throws(NodeError) in
            let percent = call.query["derivation"] == "true" ? try derivedPercent() : nil
            return .value(AccountCountAnswer(counts: try await accountCounts(), derivedPercent: percent))
        }
        handlers[.showAccount] = { call throws(NodeError) in
            .value(try await account(type: call.name("type"), number: call.name("number"), caller: call.caller))
        }
        handlers[.startAccountsCheck] = { _ throws(NodeError) in
            check.begin(store)
            return .value(check.view.answer)
        }
        handlers[.showAccountsCheck] = { _ throws(NodeError) in .value(check.view.answer) }
        addDecisions(to: &handlers)
    }

    /// Handler of an operation that shows or changes persons and accounts of the whole nation.
    func national(_ handler: @escaping Handlers.Handler) -> Handlers.Handler {
        { call throws(NodeError) in
            try call.caller.requireNation()
            return try await handler(call)
        }
    }

    // MARK: Persons and accounts

    /// Data that a search has read in one snapshot, before its audit log entry.
    private struct Listing {
        var found: FoundSubjects
        var persons: [(person: StoredSubject, perhaps: PossiblePersons)]
        var percent: UInt64?
        var areSearchesStale: Bool
        var openLoads: [String]

        /// The audit log names everybody who is shown.
        var shown: [SubjectNumber] { persons.flatMap { $0.person.members + $0.perhaps.shown.flatMap(\.members) } }

        var notices: Set<AccountNumber> {
            let accounts = persons.flatMap { $0.person.accounts + $0.perhaps.shown.flatMap(\.accounts) }
            return Set(accounts.filter(\.isOpenSearch).map(\.number))
        }
    }

    /// - Parameter showsSearches: true for an officer who checks a person. The answer then has the wanted verdict, and
    ///   the cards of open searches, also under a block. Papers for others have neither.
    func findPersons(
        _ query: SubjectQuery, showsSearches: Bool = false, caller: Caller
    ) async throws(NodeError) -> PersonFindAnswer {
        let cards = OpenedCards.current ?? OpenedCards()
        return try await OpenedCards.$current.withValue(cards) { () -> Result<PersonFindAnswer, NodeError> in
            do throws(NodeError) {
                if showsSearches { return .success(try await findWithVerdict(query, caller: caller)) }
                return .success(try await findForPaper(query, caller: caller))
            } catch {
                return .failure(error)
            }
        }.get()
    }

    private func findWithVerdict(_ query: SubjectQuery, caller: Caller) async throws(NodeError) -> PersonFindAnswer {
        // The verdict must name the same gaps as the rest of the answer, which is read from the store.
        try readCoverage()
        var listing: Listing?
        let (results, freshness) = try await wantedChecks.check([query], for: caller) { verdict throws(NodeError) in
            listing = try list(query, with: verdict.hits, showsSearches: true)
            return (listing?.shown ?? [], listing?.notices ?? [])
        }
        let verdict = try results[0].get()
        guard let listing else { preconditionFailure("a verdict was returned without a call of `alsoShown`") }
        var answer = try answer(listing, conflicting: verdict.conflicting, for: query, showsSearches: true, freshness)
        answer.isPartlyCompared = answer.isPartlyCompared || verdict.isPartlyCompared
        answer.searchesLeftOut = max(answer.searchesLeftOut, verdict.answer.leftOut)
        answer.isCut = answer.isCut || verdict.answer.leftOut > 0
        answer = answer.answering(verdict.answer)
        answer.wanted = answer.wanted.map { WantedWords(law.catalogue, .en, on: SystemClock.today).phrased($0) }
        return answer
    }

    private func findForPaper(_ query: SubjectQuery, caller: Caller) async throws(NodeError) -> PersonFindAnswer {
        let (position, term) = try await acts.leaderPosition()
        let freshness = try overview.freshness()
        let listing = try list(query, with: [], showsSearches: false)
        var shown = listing.shown
        let (anchors, isPartial) = try valueConflicts.anchors(matching: query)
        for anchor in anchors { shown += try NodeError.translated(store.records.subjects(of: anchor)) }
        try await acts.journal("person.find", Set(shown).sorted(), at: position, terms: query.words, caller)
        try acts.requireLeadership(in: term)
        var answer = try answer(listing, conflicting: anchors, for: query, showsSearches: false, freshness)
        answer.isPartlyCompared = answer.isPartlyCompared || isPartial
        return answer
    }

    private func list(_ query: SubjectQuery, with hits: [WatchHit], showsSearches: Bool) throws(NodeError) -> Listing {
        let openLoads = store.lawInForce.current.senders.openLoads
        return try inOneSnapshot { () throws(NodeError) in
            let percent = try derivedPercent()
            let areSearchesStale = percent == nil ? false : try NodeError.translated(store.isDerivingSearches())
            let (found, persons) = try NodeError.translated(
                store.subjects.search(query, with: hits, showsSearches: showsSearches))
            return Listing(
                found: found, persons: persons, percent: percent, areSearchesStale: areSearchesStale,
                openLoads: openLoads)
        }
    }

    /// Describes the listed persons. Call this after the commit of the audit log entry.
    private func answer(
        _ listing: Listing, conflicting: [Int64], for query: SubjectQuery, showsSearches: Bool,
        _ freshness: [FreshnessAnswer]
    ) throws(NodeError) -> PersonFindAnswer {
        var answer = PersonFindAnswer(
            freshness: freshness, subjects: [], isCut: listing.found.isCut, leftOut: UInt64(listing.found.leftOut),
            derivedPercent: listing.percent)
        if !listing.persons.isEmpty || !conflicting.isEmpty {
            // A new snapshot includes the restrictions that were applied during the commit.
            (answer.subjects, answer.conflicts) = try inOneSnapshot { () throws(NodeError) in
                try describe(listing.persons, conflicting: conflicting, for: query, showsSearches: showsSearches)
            }
        }
        answer.areSearchesDerived = listing.percent != nil && !listing.areSearchesStale
        answer.openLoads = listing.openLoads
        answer.searchesLeftOut = UInt64(listing.found.searchesLeftOut)
        answer.isPartlyCompared = listing.found.isPartlyCompared
        answer.unreadRecords = try unreadRecords()
        return answer
    }

    func inOneSnapshot<Value>(_ body: () throws(NodeError) -> Value) throws(NodeError) -> Value {
        try NodeError.translated(store.pinningSnapshot(body)).get()
    }

    /// - Parameter conflicting: anchors of the records that match the query by a value in conflict.
    private func describe(
        _ persons: [(person: StoredSubject, perhaps: PossiblePersons)], conflicting: [Int64], for query: SubjectQuery,
        showsSearches: Bool
    ) throws(NodeError) -> ([SubjectAnswer], [ConflictMark]) {
        let day = try NodeError.translated(store.day())
        var anchors = conflicting
        var subjects: [SubjectAnswer] = []
        let question = AskedIdentity.Card(query.party, PlainPerson(query.party, year: query.year))
        for (subject, others) in persons {
            var answer = try answer(about: subject, others, question, showsSearches: showsSearches, on: day)
            answer.isOtherSpelling = query.isOtherSpelling(of: subject)
            answer.foundBy = ComparedFacts(subject.facts)
            answer.isCertain = subject.facts.isCertain
            answer.isSomebodyElse = !subject.canBeSought
            answer.isApproximate = subject.isApproximate
            subjects.append(answer)
            if subject.canBeSought, answer.blocks.isEmpty { anchors += subject.records.map(\.anchor) }
        }
        let ofEntries = subjects.filter { !$0.isSomebodyElse }.flatMap(\.accounts).flatMap(\.conflicts)
        return (subjects, Set(try valueConflicts.marks(anchors: anchors) + ofEntries).sorted { $0.record < $1.record })
    }

    /// Returns what a search shows of a person. Of a blocked person, these are the acts and the open searches.
    ///
    /// - Parameter others: persons who are perhaps the same.
    private func answer(
        about subject: StoredSubject, _ others: PossiblePersons, _ question: AskedIdentity.Card, showsSearches: Bool,
        on day: Day
    ) throws(NodeError) -> SubjectAnswer {
        let blocks = try blocks(of: subject.members)
        let isBlocked = !blocks.isEmpty
        var answer =
            isBlocked
            ? SubjectAnswer(subject: String(subject.number.number), blockedBy: blocks) : view(subject, on: day)
        if isBlocked, !showsSearches { return answer }
        let known = isBlocked ? try NodeError.translated(store.subjects.identities(of: [subject.number])) : nil
        let asked = AskedIdentity(question: question, known: (known ?? subject.identities).map { .init(stating: $0) })
        func entries(
            _ accounts: [StoredAccount], _ blocks: [RestrictionAnswer], areSearchesOnly: Bool
        ) throws(NodeError) -> [SubjectAnswer.Account] {
            let shown = accounts.filter { !areSearchesOnly || showsSearches && $0.isOpenSearch }
            let standings = try standings.answers(for: shown, on: day)
            return try shown.map { one throws(NodeError) in
                var answer = try described(
                    one, try entry(of: one), of: asked, blocks: blocks, showsSearch: showsSearches, on: day)
                answer.standing = standings[one.number]
                return answer
            }
        }
        answer.accounts = try entries(subject.accounts, blocks, areSearchesOnly: isBlocked)
        for other in others.shown {
            let blocks = try self.blocks(of: other.members)
            // Common facts tell who a blocked person is. Only an open search outweighs that.
            let isHidden = isBlocked || !blocks.isEmpty
            let accounts = try entries(other.accounts, blocks, areSearchesOnly: isHidden)
            if isHidden, accounts.isEmpty { continue }
            answer.perhaps.append(
                .init(subject: String(other.number.number), facts: ComparedFacts(other.facts), accounts: accounts))
        }
        answer.hasTooManyNamesakes = others.areTooMany
        answer.isPartlyCompared = others.isPartlyCompared
        answer.searchesLeftOut = UInt64(others.searchesLeftOut)
        return answer
    }

    /// Returns an account entry with what it is about, what stands against it, and what ties it to the asked person.
    ///
    /// - Parameters:
    ///   - asked: nil to leave out the tie.
    ///   - blocks: acts that block the person of the entry.
    func described(
        _ account: StoredAccount, _ entry: AccountEntry?, of asked: AskedIdentity?, blocks: [RestrictionAnswer],
        showsSearch: Bool, on day: Day
    ) throws(NodeError) -> SubjectAnswer.Account {
        var answer = view(account, on: day)
        answer.grounds = try grounds(of: account, entry, on: day)
        answer.remarks = answer.grounds.map(\.code)
        guard let entry else { return answer }
        if blocks.isEmpty { answer.substance = try substances.answer(about: entry) }
        guard !account.isEnded(on: day) else { return answer }
        // A tie names facts, and none of their values.
        let cards = try NodeError.translated(store.subjects.stated(in: entry, showsBlocked: account.isOpenSearch))
        answer.tie = asked?.tie(of: cards.map { .init(stating: $0) })
        if showsSearch, account.isOpenSearch {
            answer.search = try searchCards.search(entry, stated: cards.first, blocks: blocks)
        }
        return answer
    }

    /// Returns the number of records whose personal data cannot be read; nil if there are none. Call this after the
    /// records are read, because a read notes what it could not open.
    func unreadRecords() throws(NodeError) -> UInt64? {
        let count = try NodeError.translated(store.unread.count())
        return count > 0 ? UInt64(count) : nil
    }

    /// Returns the acts that block these persons. Until they are lifted, answers show only their open searches.
    func blocks(of subjects: [SubjectNumber]) throws(NodeError) -> [RestrictionAnswer] {
        try NodeError.translating { () throws(StorageError) in try store.personalData.blocks(of: subjects) }
            .map(RestrictionAnswer.init)
    }

    /// Returns the acts that block somebody who is perhaps the same person. A search leaves such persons out.
    func blocks(besides subject: SubjectNumber) throws(NodeError) -> [RestrictionAnswer] {
        let others = try NodeError.translated(store.subjects.perhaps(subject))
        return try blocks(of: others.shown.flatMap(\.members))
    }

    /// Returns how far the centre has derived the accounts again; nil if no work is left. Call this before the accounts
    /// are read, because the work can end in between.
    func derivedPercent() throws(NodeError) -> UInt64? {
        try NodeError.translating { () throws(StorageError) in try store.derivedPercent() }
    }

    func account(type: String, number: String, caller: Caller) async throws(NodeError) -> AccountAnswer {
        let position = try await acts.confirmedReadIndex(.cards)
        let percent = try derivedPercent()
        let found = try NodeError.translating { () throws(StorageError) in
            try store.accounts.entry(type: type, number: number)
        }
        guard let entry = found, try await isVisible(entry, to: caller) else {
            throw NodeError(
                .notFound, "Register \(type) has no entry \(number).",
                remedy: "Give the number as an answer about the person shows it, such as 3/2026/00000052.",
                field: "number")
        }
        let subjects = entry.subject.map { [$0] } ?? []
        try await acts.journal("account.show", subjects, at: position, terms: number, caller)
        let blocks = try blocks(of: subjects)
        let account = StoredAccount(entry)
        guard blocks.isEmpty || account.isOpenSearch else {
            return AccountAnswer(type: type, number: number, blockedBy: blocks)
        }
        let day = try NodeError.translating { () throws(StorageError) in try store.day() }
        var answer = try OpenedCards().use { () throws(NodeError) in
            var answer = try view(account, entry: entry, on: day)
            answer.standing = try standings.answers(for: [account], on: day)[account.number]
            return answer
        }
        answer.blocks = blocks
        if blocks.isEmpty { (answer.tie, answer.tiedTo) = try tieToOtherCards(of: entry) }
        answer.derivedPercent = percent
        answer.unreadRecords = try unreadRecords()
        return answer
    }

    /// Returns by which facts an entry without a number belongs to a person with one, and who that person is.
    private func tieToOtherCards(of entry: AccountEntry) throws(NodeError) -> (CardTie?, String?) {
        let cards = try NodeError.translated(store.subjects.stated(in: entry))
        guard let person = entry.subject, !cards.isEmpty, cards.allSatisfy({ $0.ownNumber == nil && !$0.isEntity })
        else { return (nil, nil) }
        let others = try NodeError.translated(store.subjects.subject(person)).identities.filter { $0.ownNumber != nil }
        var tie = CardTie(cards, PersonComparison(others, cards))
        tie.byOtherCards = true
        return (tie, others.isEmpty ? nil : others.nameAndNumber)
    }

    /// An account that the caller may not see is answered like one that does not exist.
    private func isVisible(_ entry: AccountEntry, to caller: Caller) async throws(NodeError) -> Bool {
        switch caller.reach {
        case .nation: return true
        case .territory, .decided: return false
        case .found:
            guard let subject = entry.subject else { return false }
            return try await !PersonSearches(store: store, acts: acts).found(among: [subject], by: caller).isEmpty
        }
    }

    func accountCounts() async throws(NodeError) -> [AccountCountAnswer.Count] {
        _ = try await acts.confirmedReadIndex(.cards)
        let (today, counts) = try NodeError.translating { () throws(StorageError) in
            (try store.day(), try store.accounts.openCounts())
        }
        return law.catalogue.edition(on: today).accountTypes
            .filter { $0.status == .active }
            .map { AccountCountAnswer.Count(type: $0.code, count: counts[$0.code] ?? 0) }
    }

    func view(_ subject: StoredSubject, on day: Day) -> SubjectAnswer {
        let identities = subject.identities
        var names: [String] = []
        for identity in identities {
            let own = identity.name.map { [$0] } ?? []
            for name in own.map(\.text) + identity.previousNames.map(\.text) + identity.entityNames
            where !name.isEmpty && !names.contains(name) {
                names.append(name)
            }
        }
        let matters = law.current.personal.matters
        return SubjectAnswer(
            subject: String(subject.number.number),
            linked: Set(subject.bonds.flatMap { [$0.first, $0.second] }).subtracting([subject.number]).sorted()
                .map { String($0.number) },
            bonds: subject.bonds.map(SubjectPair.init),
            iin: identities.lazy.compactMap(\.iin).first, bin: identities.lazy.compactMap(\.bin).first, names: names,
            birth: identities.lazy.compactMap(\.birthDay).first?.text,
            records: subject.records.map {
                SubjectAnswer.Record(
                    number: ConfirmedNumber($0.confirmed).text, kind: $0.kind, territory: $0.territory,
                    restrictions: $0.closures.compactMap { matters[$0].map(RestrictionAnswer.init) })
            },
            accounts: subject.accounts.map { view($0, on: day) })
    }

    func view(_ account: StoredAccount, on day: Day) -> SubjectAnswer.Account {
        var answer = SubjectAnswer.Account(
            type: account.scope.type, number: account.number.text,
            state: store.accounts.state(of: account, on: day), until: account.until?.text)
        answer.ended = account.ended?.text
        return answer
    }

    /// Returns what an account entry is about in the words of a paper; empty if nothing of it can be shown.
    func about(
        _ account: SubjectAnswer.Account, without omitted: Set<Value> = [], in language: Language
    ) throws(NodeError) -> String {
        let found = try NodeError.translating { () throws(StorageError) in
            try store.accounts.entry(type: account.type, number: account.number)
        }
        guard let entry = found else { return "" }
        // The paper is about a person with an IIN, so it must say if the cards lack the number.
        let tie = account.tie.flatMap { $0.statesNumber ? nil : WantedWords.tie($0, in: language) }
        return [try substances.words(about: entry, without: omitted, in: language), tie ?? ""].filter { !$0.isEmpty }
            .joined(separator: "; ")
    }

    var valueConflicts: ValueConflicts { RecordQueries(store: store, law: law, acts: acts).valueConflicts }

    var standings: Standings { Standings(queries: RecordQueries(store: store, law: law, acts: acts)) }

    private var searchCards: SearchCards { SearchCards(queries: RecordQueries(store: store, law: law, acts: acts)) }

    private var substances: EntrySubstances {
        EntrySubstances(queries: RecordQueries(store: store, law: law, acts: acts))
    }

    /// Returns an account entry with its history.
    func entry(of account: StoredAccount) throws(NodeError) -> AccountEntry? {
        let entries = try NodeError.translating { () throws(StorageError) in
            try store.accounts.entries(in: account.scope)
        }
        return entries.first { $0.number == account.number }
    }

    /// Returns the remarks that stand beside an account entry.
    private func grounds(of account: StoredAccount, _ entry: AccountEntry?, on day: Day) throws(NodeError)
        -> [RemarkAnswer]
    {
        try NodeError.translated(store.remarks.grounds(of: account, on: day)).map { RemarkAnswer($0) }
            + valueConflicts.remarks(on: entry)
    }

    func view(
        _ account: StoredAccount, entry: AccountEntry?, on day: Day
    ) throws(NodeError) -> AccountAnswer {
        let blocks = account.isOpenSearch ? try blocks(of: account.subject.map { [$0] } ?? []) : []
        let present = entry == nil ? try self.entry(of: account) : entry
        let cards = try present.map { entry throws(NodeError) in
            try NodeError.translated(store.subjects.stated(in: entry))
        }
        var answer = AccountAnswer(
            type: account.scope.type, number: account.number.text, state: store.accounts.state(of: account, on: day),
            subject: blocks.isEmpty ? try subjectLine(of: account, cards: cards ?? []) : "",
            basis: (entry?.basis ?? []).map { ConfirmedNumber($0).text },
            history: (entry?.history ?? []).map(AccountAnswer.Change.init), isConflict: account.isConflict)
        answer.until = account.until?.text
        answer.ended = account.ended?.text
        answer.grounds = try grounds(of: account, present, on: day)
        answer.remarks = answer.grounds.map(\.code)
        guard let entry else { return answer }
        if blocks.isEmpty { answer.substance = try substances.answer(about: entry) }
        answer.search = try searchCards.search(entry, stated: cards?.first, blocks: blocks)
        return answer
    }

    /// Returns name and number as the cards of an entry state them. If the cards have no name, or are about somebody
    /// else now, the person's name stands in. Programs find entries by the number, so one that only other cards state
    /// follows, marked as such.
    private func subjectLine(of account: StoredAccount, cards: [PartyIdentity]) throws(NodeError) -> String {
        guard let person = account.subject else { return "" }
        let (hasName, hasNumber) = (cards.contains { $0.fullName != nil }, cards.contains { ($0.iin ?? $0.bin) != nil })
        if hasName, hasNumber { return cards.nameAndNumber }
        let known = try NodeError.translated(store.subjects.subject(person)).identities
        let name = hasName ? nil : known.lazy.compactMap(\.fullName).first
        let line = [name ?? "", cards.nameAndNumber].filter { !$0.isEmpty }.joined(separator: ", ")
        guard !hasNumber, let number = known.lazy.compactMap({ $0.iin ?? $0.bin }).first else { return line }
        return WantedWords.subject(line, numberOfOtherCards: number)
    }
}

extension AccountAnswer.Change {
    fileprivate init(_ step: AccountEntry.Step) {
        self.init(state: step.state, day: step.day.text, basis: ConfirmedNumber(step.basis).text)
    }
}
