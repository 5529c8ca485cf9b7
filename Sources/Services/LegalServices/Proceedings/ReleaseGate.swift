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
        let derivation = question.isCounted ? try await DerivationGuard(queries.store) : nil
        try await acts.journal(code + ".released", [], at: try position(), terms: number, caller)
        let draft = try await self.answer(question, language, caller)
        try derivation?.requireUnchanged()
        let rendering = ProceedingRendering(language: language, today: today)
        let letter = try? rendering.letter(
            found, step: found.record(of: found.state.last), opening: found.opening,
            from: law.current.officers.officer(named: caller.officer), names: PaperNames(law.current), for: caller,
            answer: draft.lines)
        let answer = ReleaseAnswer(
            text: letter ?? OfficialPaper.text(of: draft.lines), position: draft.position, content: draft.content)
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

        /// An answer about a person can be a wanted check, so it never waits. Its letter names a derivation.
        var isCounted: Bool {
            switch self {
            case .figures, .enclosure(.some): true
            case .enclosure(.none), .accounts: false
            }
        }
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
    ) async throws(NodeError) -> ReleaseDraft {
        switch question {
        case .figures(let asked):
            let report = try await reports.runReport(asked.question)
            let released = ReleasedFigures(report: report.withoutZerosOfMissingData, asked: asked)
            let content = ReleasedFigures(report: report, asked: asked).content
            return ReleaseDraft(lines: released.lines, position: report.position, content: content.json)
        case .enclosure(let query?): return try await query.answer(queries, language)
        case .enclosure(nil):
            return ReleaseDraft(
                lines: [EnclosedQuery.reference[language]], position: try position(), content: .object([]))
        case .accounts(let query, let person, let types, let request):
            let refused = try persons.acts.refusedTerritories()
            let position = try position()
            let found = try await persons.findPersons(query, caller: caller)
            let verification = PersonVerification(queries: queries, persons: persons)
            let verdict = try verification.verify(person, in: found)
            var answer = ReleaseDraft(
                lines: [verdict.refusal?[language] ?? ""], position: position, content: .object([]))
            var unread: [String] = []
            if !types.isEmpty || request.codes.isEmpty {
                let entries = ReleasedEntries(
                    verification, query: query, found: found, types: types, language, on: today, at: position)
                answer = try await entries.draft(about: person, verdict, for: caller)
                unread = try UnreadNotice.lines(persons.store, refused: refused, in: language)
                unread += UnreadNotice.lines(deriving: found, types: types, of: law.catalogue, in: language)
            }
            let mark = law.current.isInSetup ? [SetupWords.unofficial[language]] : []
            answer.lines = mark + person.heading(in: language) + unread + answer.lines
            if !unread.isEmpty { answer = answer.markedIncomplete }
            guard !request.codes.isEmpty else { return answer }
            try await gateway.complete(&answer, request, about: verdict.identifiers(of: person), language, caller)
            // The calls take seconds, in which an act can block the person.
            guard case .verified(let one, _) = verdict, let subject = try verification.subject(one) else {
                return answer
            }
            guard try !persons.blocks(of: subject.members).isEmpty else { return answer }
            throw NodeError(
                .refused, "The person was blocked while the resources were called. Nothing was released.",
                remedy: "Ask again to see the act.")
        }
    }

    private static let accountTypes = "account_type"
}
