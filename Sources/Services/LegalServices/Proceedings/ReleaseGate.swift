import Accounts
import Admin
import CentreState
import Consensus
package import Contract
package import Law
package import NodeBase
import Records
package import Replication
package import StoreBase
import TerritoryShard
import Vault

/// Only way by which figures and personal data leave for an outsider. It checks the right and the grounds for a
/// refusal, commits the journal entry, and only then computes the answer. Nothing of the answer is stored.
package struct ReleaseGate {
    let cards: any ProceedingStore
    let queries: RecordQueries
    let reports: ReportOperations
    let persons: PersonOperations
    let acts: CentreActs
    let law: LawInForce
    let today: Day
    let gateway: ResourceGateway

    package init(
        cards: any ProceedingStore, queries: RecordQueries, reports: ReportOperations, persons: PersonOperations,
        acts: CentreActs, law: LawInForce, today: Day, gateway: ResourceGateway
    ) {
        self.cards = cards
        self.queries = queries
        self.reports = reports
        self.persons = persons
        self.acts = acts
        self.law = law
        self.today = today
        self.gateway = gateway
    }

    package func open(_ call: ServiceCall) async throws(NodeError) -> ReleaseAnswer {
        let request: ReleaseRequest = try call.request()
        var caller = call.caller
        if !request.basis.isEmpty { caller.basis = request.basis }
        if !request.purpose.isEmpty { caller.purpose = request.purpose }
        let language = try Language(query: request.language)
        let number = call.name("number")
        let record = try await queries.found(number, caller).record
        guard let found = try cards.proceeding(of: record) else { throw .noProceeding(number) }
        // The request itself is the basis, unless the officer gives another one.
        if caller.basis.isEmpty { caller.basis = number }
        if caller.purpose.isEmpty { caller.purpose = found.state.proceeding.labels.en }
        let code = found.state.proceeding.code.lowercased()
        let question: Question
        do throws(NodeError) {
            let right = ReleaseRight(
                found: found, senders: law.current.senders, today: today,
                named: { field throws(NodeError) in try card(namedBy: field, of: found) },
                decided: { kind, path, text throws(NodeError) in try cards.decided(kind, by: path, text) })
            question = try self.question(of: found, try right.content(for: caller), language, caller)
        } catch {
            // The refusal says why, and never what the answer would have been.
            try await acts.journal(code + ".refused", [], at: try position(), terms: number, caller)
            throw error
        }
        try await acts.journal(code + ".released", [], at: try position(), terms: number, caller)
        var answer = try await self.answer(question, language, caller)
        let rendering = ProceedingRendering(language: language, today: today)
        let letter = try? rendering.letter(
            found, step: found.record(of: found.state.last), opening: found.opening,
            from: law.current.officers.officer(named: caller.officer), names: PaperNames(law.current), for: caller,
            answer: answer.text)
        answer.text = letter ?? answer.text
        // Anybody who may read the journal can compare a paper with what has left.
        caller.purpose += " [sha256:\(Digest.of(Array(answer.text.utf8)).hex)]"
        try await acts.journal(code + ".answered", [], at: answer.position, terms: number, caller)
        return answer
    }

    /// Returns the card that a field of an opening card names, with the last step of the proceeding that it opened. Nil
    /// if there is none, or if the field cannot name cards of its kind.
    private func card(
        namedBy field: FieldNumber, of found: FoundProceeding
    ) throws(NodeError) -> (card: ReadRecord, step: ReadRecord?)? {
        guard let name = try cards.name(in: field, of: found.opening),
            let card = try queries.card(named: name)?.record,
            case .reference(let kinds)? = found.opening.kind.field(field)?.type, kinds.contains(card.kind.code)
        else { return nil }
        return (card, try cards.lastStep(of: card))
    }

    private func position() throws(NodeError) -> UInt64 {
        try NodeError.translated(queries.store.applied()).number
    }

    // MARK: The answer

    /// Query that gives the answer. It is complete before the journal says that the answer was released.
    private enum Question {
        case figures(AskedFigures)
        /// Nil if the officer attaches the figures.
        case enclosure(EnclosedQuery?)
        /// Registers of these types, and resources. A question that names neither gets all registers.
        case accounts(SubjectQuery, of: AskedPerson, types: [String], ResourceGateway.Request)
    }

    private func question(
        of found: FoundProceeding, _ content: Proceeding.Answer.Content, _ language: Language, _ caller: Caller
    ) throws(NodeError) -> Question {
        switch content {
        case .figures:
            let step = found.record(of: found.state.last)
            if let query = step.values.text(at: EnclosedQuery.field, of: step.kind) {
                return .enclosure(try EnclosedQuery(query, in: law.catalogue, today: today))
            }
            do throws(AskedFigures.Gap) {
                return .figures(try AskedFigures(found.opening, in: law.catalogue, language: language))
            } catch {
                if step.values.text(at: "overruled", of: step.kind) != nil { return .enclosure(nil) }
                throw NodeError(
                    .refused, Sentence(error.reason[language]), remedy: Sentence(AskedFigures.Gap.remedy[language]))
            }
        case .person:
            // A question about a blocked person is blocked, too. The answer names the act.
            let opening = found.opening.unrestricted
            guard let party = opening.kind.parties(in: opening.values).first else {
                throw NodeError(
                    .refused, "The question names no person.", remedy: "Hand in a question with the person.")
            }
            func stated(_ text: String?) -> String? { text?.isEmpty == false ? text : nil }
            let request = PersonFindRequest(
                iin: party.iin, surname: stated(party.name?.surname), name: stated(party.name?.name),
                patronymic: stated(party.name?.patronymic), birth: party.birthDay?.text, basis: caller.basis,
                purpose: caller.purpose)
            let lists = opening.kind.fields.filter {
                $0.isSet && $0.codeList == Self.accountTypes && $0.number >= 100
            }
            let searches = try SearchCase(citedBy: opening, queries, on: today)?
                .openSearches(of: opening.documents[0].entry.sender)
            return .accounts(
                try SubjectQuery(request),
                of: AskedPerson(
                    party: party, question: opening.kind.code, number: opening.confirmed,
                    caseNumber: opening.kind.field(role: .caseNumber).flatMap { opening.values.text($0.number) },
                    caseBody: opening.caseBody, needsCase: opening.needsCase(on: today),
                    isBlocked: !opening.kind.parties(in: found.opening.values).contains(party),
                    mayBeUnknown: ["right_no", "case_no", "enforcement_no", SearchCase.numberPath].filter {
                        opening.values.text(at: $0, of: opening.kind) != nil
                    } == ["right_no"], searches: searches),
                types: lists.flatMap { opening.values[$0.number].compactMap { $0.value.plainText } },
                try ResourceGateway.Request(opening))
        }
    }

    private func answer(
        _ question: Question, _ language: Language, _ caller: Caller
    ) async throws(NodeError) -> ReleaseAnswer {
        switch question {
        case .figures(let asked):
            let report = try await reports.runReport(asked.question)
            let released = ReleasedFigures(report: report.withoutZerosOfMissingData, asked: asked)
            let content = ReleasedFigures(report: report, asked: asked).content
            return ReleaseAnswer(text: released.text, position: report.position, content: content.json)
        case .enclosure(let query?): return try await query.answer(queries, language)
        case .enclosure(nil):
            return ReleaseAnswer(
                text: EnclosedQuery.reference[language], position: try position(), content: .object([]))
        case .accounts(let query, let person, let types, let request):
            let refused = try persons.acts.refusedTerritories()
            let position = try position()
            let found = try await persons.findPersons(query, caller: caller)
            let verdict = try verify(person, in: found)
            var answer = ReleaseAnswer(text: verdict.refusal?[language] ?? "", position: position, content: .object([]))
            var unread: [String] = []
            if !types.isEmpty || request.codes.isEmpty {
                answer = try await accounts(
                    query, found, verdict, of: person, types: types, language, caller, at: position)
                unread = try UnreadNotice.lines(persons.store, refused: refused, in: language)
                unread += UnreadNotice.lines(deriving: found, types: types, of: law.catalogue, in: language)
            }
            let lines = person.heading(in: language) + unread + [answer.text]
            answer.text = lines.filter { !$0.isEmpty }.joined(separator: "\n")
            if !unread.isEmpty { answer = answer.markedIncomplete }
            guard !request.codes.isEmpty else { return answer }
            try await gateway.complete(&answer, request, about: verdict.identifiers(of: person), language, caller)
            // The calls take seconds, in which an act can block the person.
            guard case .verified(let one, _) = verdict, let subject = try subject(one) else { return answer }
            guard try !persons.blocks(of: subject.members).isEmpty else { return answer }
            throw NodeError(
                .refused, "The person was blocked while the resources were called. Nothing was released.",
                remedy: "Ask again to see the act.")
        }
    }

    /// Result of verifying the person of a question. Registers and resources both follow it.
    private enum Verdict {
        case verified(SubjectAnswer, cards: [PartyIdentity])
        /// No card describes the person, and the asker's right needs none.
        case unknown
        case blocked(SubjectAnswer, [RestrictionAnswer])
        case refused(Labels)

        var refusal: Labels? {
            switch self {
            case .verified, .unknown: nil
            case .blocked(_, let blocks): ReleaseGate.blocked(by: blocks)
            case .refused(let reason): reason
            }
        }

        /// Returns nil if no resource may be asked about the person.
        func identifiers(of person: AskedPerson) -> JSONValue? {
            guard refusal == nil, !person.isBlocked else { return nil }
            guard case .verified(_, let cards) = self else { return person.identifiers(confirmedBy: []) }
            return person.identifiers(confirmedBy: cards)
        }
    }

    private func verify(_ person: AskedPerson, in answer: PersonFindAnswer) throws(NodeError) -> Verdict {
        var known: [SubjectAnswer] = []
        for subject in answer.subjects where !subject.isSomebodyElse {
            if try isInCase(subject, of: person) { known.append(subject) }
        }
        // The search reached its limit, so it can have missed the person.
        if known.isEmpty, answer.isCut { return .refused(Self.uncertain) }
        guard !known.isEmpty else {
            // A known IIN under another name is no unknown person: its holder can be blocked.
            let isNumberKnown = answer.subjects.contains { PersonComparison($0).same.contains(.number) }
            return person.mayBeUnknown && !isNumberKnown ? .unknown : .refused(Self.stranger)
        }
        let possible = try meant(by: person, among: known, in: answer)
        let one = possible.count == 1 ? possible.first : nil
        var blocks = known.flatMap(\.blocks)
        if blocks.isEmpty, let one, let subject = try self.subject(one) {
            blocks = try persons.blocks(besides: subject.number)
        }
        guard let one else { return .refused(blocks.isEmpty ? Self.uncertain : Self.blocked(by: blocks)) }
        guard blocks.isEmpty else { return .blocked(one, blocks) }
        // A single card must have the facts of the question, which the search can have gathered from several.
        let parties = try parties(inCardsOf: one, except: person.question)
        let cards = parties.filter { PersonComparison([person.party], [$0]).isCertain }
        return cards.isEmpty && !parties.isEmpty ? .refused(Self.uncertain) : .verified(one, cards: cards)
    }

    /// Returns those whom a question can mean. Somebody whom cards only mention counts only if nobody else does.
    private func meant(
        by person: AskedPerson, among known: [SubjectAnswer], in answer: PersonFindAnswer
    ) throws(NodeError) -> [SubjectAnswer] {
        var isNumberHeld = false
        for subject in answer.subjects where PersonComparison(subject).same.contains(.number) {
            if try !isMention(subject) { isNumberHeld = true }
        }
        var (described, mentioned): ([SubjectAnswer], [SubjectAnswer]) = ([], [])
        for subject in known {
            let stored = try self.subject(subject)
            var facts = PersonComparison(subject)
            // The cards of the person can lack the IIN. The question is then attached to the person by the name.
            let isAttached = stored?.records.contains { $0.confirmed == person.number } ?? false
            if isAttached, !isNumberHeld, facts.isCertain, !facts.states(.number) { facts.same.append(.number) }
            guard person.isMeant(by: facts, stored?.identities ?? []) else { continue }
            if try isMention(subject) { mentioned.append(subject) } else { described.append(subject) }
        }
        return described.isEmpty ? mentioned : described
    }

    private func isMention(_ answer: SubjectAnswer) throws(NodeError) -> Bool {
        guard let number = UInt64(answer.subject) else { return false }
        return try NodeError.translated(persons.store.subjects.isMention(SubjectNumber(number)))
    }

    private func parties(inCardsOf answer: SubjectAnswer, except kind: String) throws(NodeError) -> [PartyIdentity] {
        var parties: [PartyIdentity] = []
        for line in try subject(answer)?.records ?? [] where !line.isCancelled && line.kind != kind {
            let stored = try NodeError.translated(persons.store.records.record(at: line.anchor))
            if let record = stored.flatMap(queries.read) { parties += record.kind.parties(in: record.values) }
        }
        return parties
    }

    /// Returns open account entries of the person whom the question names, if the person belongs to the case of the
    /// question. An ended entry is left out, because the name of its account could call an acquitted person guilty.
    private func accounts(
        _ query: SubjectQuery, _ answer: PersonFindAnswer, _ verdict: Verdict, of person: AskedPerson, types: [String],
        _ language: Language, _ caller: Caller, at position: UInt64
    ) async throws(NodeError) -> ReleaseAnswer {
        let accountTypes = law.catalogue.all(\.accountTypes, by: \.code, on: today)
        func nothing(_ reason: Labels) -> ReleaseAnswer { release([reason[language]], [], of: answer, at: position) }
        if case .blocked(let one, let blocks) = verdict {
            let check = try await persons.findPersons(query, showsSearches: true, caller: caller)
            return searches(of: one.subject, in: check, types, under: blocks, language, at: position)
        }
        guard case .verified(let one, _) = verdict else { return nothing(verdict.refusal ?? Self.stranger) }
        func open(_ accounts: [SubjectAnswer.Account]) -> [SubjectAnswer.Account] {
            accounts.filter { account in
                let states = accountTypes.filter { $0.code == account.type }.flatMap(\.states)
                return (types.isEmpty || types.contains(account.type)) && account.ended == nil
                    && account.state != AccountType.cancelledState
                    && !states.contains { $0.code == account.state && $0.isEnd }
            }
        }
        let held = open(one.accounts)
        // Answers that deny an entry of somebody who is perhaps the same person cannot be taken back.
        let isUndecided = open(one.perhaps.flatMap(\.accounts)).contains { other in
            !held.contains { $0.type == other.type }
        }
        if isUndecided { return nothing(Self.undecided) }
        let isUnderReview = try persons.mayLackEntries(of: one, in: types)
        let mayBeWanted = try await mayDenySearch(query, types: types, held: held, freshness: answer.freshness)
        guard !held.isEmpty else {
            if one.hasTooManyNamesakes { return nothing(Self.crowded) }
            // Unless a card has the IIN, the entry of anybody who fits the question can be meant.
            let isOpen = answer.subjects.contains { !$0.isSomebodyElse && !open($0.accounts).isEmpty }
            let lacksIIN = try person.party.iin == nil ? true : isMention(one)
            if lacksIIN, answer.isCut || isOpen { return nothing(Self.uncertain) }
            if mayBeWanted { return nothing(Self.undecided) }
            let denial = isUnderReview ? nothing(HoldMark.notice).markedIncomplete : nothing(Self.nothing)
            return marked(denial, by: answer.conflicts, types, language)
        }
        if mayBeWanted { return nothing(Self.undecided) }
        let lines = try held.map { account throws(NodeError) in try line(of: account, accountTypes, language) }
        let warned = try persons.markingArmed(lines, of: held, in: language)
        let released = release(
            warned + (isUnderReview ? [HoldMark.notice[language]] : []), held, of: answer, at: position)
        return marked(isUnderReview ? released.markedIncomplete : released, by: answer.conflicts, types, language)
    }

    /// Returns true if a wanted check finds a notice of a requested register in which the person has no entry. The
    /// answer shows nothing of that notice, so the audit log entry of the search is enough.
    private func mayDenySearch(
        _ query: SubjectQuery, types: [String], held: [SubjectAnswer.Account], freshness: [FreshnessAnswer]
    ) async throws(NodeError) -> Bool {
        let denied = law.catalogue.all(\.accountTypes, by: \.code, on: today).filter { type in
            type.states.contains { $0.code == "WANTED" } && (types.isEmpty || types.contains(type.code))
                && !held.contains { $0.type == type.code }
        }
        guard !denied.isEmpty else { return false }
        _ = try await persons.wantedChecks.position()
        let wanted = try persons.wantedChecks.verdict(on: query, freshness: freshness).answer
        return wanted.needsName || wanted.leftOut > 0
            || wanted.searches.contains { search in denied.contains { $0.code == search.entry.type } }
    }

    private func release(
        _ lines: [String], _ entries: [SubjectAnswer.Account], of answer: PersonFindAnswer, at position: UInt64
    ) -> ReleaseAnswer {
        ReleaseAnswer(
            text: lines.joined(separator: "\n"), position: position,
            content: .members(["accounts": .values(entries), "freshness": .values(answer.freshness)]))
    }

    /// Adds the notice if a conflict can change one of the requested registers.
    private func marked(
        _ answer: ReleaseAnswer, by conflicts: [ConflictMark], _ types: [String], _ language: Language
    ) -> ReleaseAnswer {
        let registers = conflicts.flatMap { persons.valueConflicts.registers(of: $0.kind) }
        guard registers.contains(where: { types.isEmpty || types.contains($0.code) }),
            case .object(let members) = answer.content
        else { return answer }
        return ReleaseAnswer(
            text: ConflictMark.notice[language] + "\n" + answer.text, position: answer.position,
            content: .object(members + [.init("has_conflicts", .bool(true))]))
    }

    private func line(
        of account: SubjectAnswer.Account, _ accountTypes: [AccountType], _ language: Language
    ) throws(NodeError) -> String {
        let type = accountTypes.first { $0.code == account.type }
        let state = type?.states.first { $0.code == account.state }?.labels[language] ?? account.state
        let last = account.until.flatMap { Day(text: $0) }.map { [" – \($0.words)"] } ?? []
        let remarks = WantedWords(law.catalogue, language, on: today)
            .remarks(account.remarks, account.grounds, isForOutsider: true).map { ". " + $0 }
        let beside = (last + remarks).joined()
        let name = "\(Self.account[language]) \(account.type), \(type?.labels[language] ?? "")"
        let line = "\(name): \(state)\(beside), \(account.number)"
        let about = try persons.about(account, in: language)
        return about.isEmpty ? line : "\(line). \(about)"
    }

    /// Returns the answer under a block: the acts, and the open searches for the person, which no act may hide.
    private func searches(
        of subject: String, in answer: PersonFindAnswer, _ types: [String], under blocks: [RestrictionAnswer],
        _ language: Language, at position: UInt64
    ) -> ReleaseAnswer {
        let person = answer.subjects.first { $0.subject == subject }
        let open = WantedAnswer(answer, about: person).searches.filter { search in
            search.subject == subject && (types.isEmpty || types.contains(search.entry.type))
        }
        let words = WantedWords(law.catalogue, language, on: today)
        let sorted = open.filter(\.isArmed) + open.filter { !$0.isArmed }
        let lines = sorted.map { words.line($0).text } + [Self.blocked(by: blocks)[language]]
        return release(lines, open.map(\.entry), of: answer, at: position)
    }

    private func subject(_ answer: SubjectAnswer) throws(NodeError) -> StoredSubject? {
        guard let number = UInt64(answer.subject) else { return nil }
        return try NodeError.translated(persons.store.subjects.subject(SubjectNumber(number)))
    }

    /// Returns true if a card of the asker's case describes the person, or if the question needs no case. Questions do
    /// not count, because their asker writes them.
    private func isInCase(_ answer: SubjectAnswer, of person: AskedPerson) throws(NodeError) -> Bool {
        if let searches = person.searches {
            guard try subject(answer)?.records.contains(where: { searches.contains($0.anchor) }) ?? false else {
                return false
            }
        }
        if !person.needsCase, person.caseNumber == nil { return true }
        guard person.caseNumber != nil, let subject = try subject(answer) else { return false }
        for line in subject.records where !line.isCancelled && line.kind != person.question {
            let stored = try NodeError.translated(persons.store.records.record(at: line.anchor))
            guard let record = stored.flatMap(queries.read), let field = record.kind.field(role: .caseNumber) else {
                continue
            }
            let text = record.values.text(field.number)
            if let text, person.isInCase(numbered: text, of: record.caseBody) { return true }
        }
        return false
    }

    private static let accountTypes = "account_type"
    private static let account = Labels(en: "Account", kk: "Есепке алу", ru: "Учёт")
    private static func blocked(by blocks: [RestrictionAnswer]) -> Labels {
        // The blocks of later cards have the act of the first one.
        let acts = Set(blocks.map(\.act)).sorted().joined(separator: ", ")
        return Labels(
            en: "Data about this person or a namesake are blocked by act \(acts) and are not released.",
            kk: "Бұл адам не оның аттасы туралы деректер № \(acts) актімен бұғатталған және берілмейді.",
            ru: "Данные об этом лице или о его тёзке заблокированы актом № \(acts) и не выдаются.")
    }
    private static let stranger = Labels(
        en: "No card of this case describes the person, so nothing is released.",
        kk: "Бұл істің карточкаларында мұндай адам жоқ, сондықтан мәлімет берілмейді.",
        ru: "В карточках этого дела такого лица нет, поэтому сведения не выдаются.")
    private static let uncertain = Labels(
        en: """
            It is not certain who is meant, so nothing is released. Ask again with the IIN, and with the name as the \
            identity document states it.
            """,
        kk: """
            Кім туралы сұралғаны анық емес, сондықтан мәлімет берілмейді. ЖСН мен аты-жөнін жеке басын куәландыратын \
            құжаттағыдай көрсетіп, қайта сұраңыз.
            """,
        ru: """
            Неясно, о ком запрос, поэтому сведения не выдаются. Повторите запрос с ИИН и с именем, как в документе, \
            удостоверяющем личность.
            """)
    private static let undecided = Labels(
        en: """
            The centre must first decide whether this person and another one are the same, so nothing is released yet. \
            A supervisor finds the person on the page “Persons” and decides there. Then ask again.
            """,
        kk: """
            Алдымен орталық бұл адам мен басқа адам бір адам ба, соны шешуі керек, сондықтан мәлімет әзірге \
            берілмейді. Бақылаушы адамды «Адамдар» бетінен тауып, сонда шешім қабылдайды. Содан кейін қайта сұраңыз.
            """,
        ru: """
            Сначала центр должен решить, одно ли это лицо с другим, поэтому сведения пока не выдаются. Контролёр \
            находит лицо на странице «Лица» и принимает там решение. После этого повторите запрос.
            """)
    private static let crowded = Labels(
        en: """
            Too many persons have this name and birth date to compare all of them, so nothing is released yet. A \
            supervisor finds the person on the page “Persons” and decides there who is somebody else. Then ask again.
            """,
        kk: """
            Аты-жөні мен туған күні осындай адамдар тым көп, бәрін салыстыру мүмкін емес, сондықтан мәлімет әзірге \
            берілмейді. Бақылаушы адамды «Адамдар» бетінен тауып, кім басқа адам екенін сонда шешеді. Содан кейін \
            қайта сұраңыз.
            """,
        ru: """
            Лиц с таким именем и такой датой рождения слишком много, чтобы сравнить всех, поэтому сведения пока не \
            выдаются. Контролёр находит лицо на странице «Лица» и решает там, кто является другим лицом. После этого \
            повторите запрос.
            """)
    private static let nothing = Labels(
        en: "The asked accounts have no open entry about this person.",
        kk: "Сұралған есептерде бұл адам туралы қолданыстағы жазба жоқ.",
        ru: "В запрошенных учётах действующих записей об этом лице нет.")
}

extension ReleaseAnswer {
    /// The answer with the member that tells a program that entries can be missing.
    fileprivate var markedIncomplete: ReleaseAnswer {
        guard case .object(let members) = content, content["incomplete"] == nil else { return self }
        var answer = self
        answer.content = .object(members + [.init("incomplete", .bool(true))])
        return answer
    }
}

extension PersonComparison {
    /// Reads the facts by which a search has found a person.
    fileprivate init(_ subject: SubjectAnswer) {
        let (same, different) = (subject.foundBy?.same ?? [], subject.foundBy?.differs ?? [])
        self.init(same: same.compactMap(PersonFact.init), different: different.compactMap(PersonFact.init))
    }
}
