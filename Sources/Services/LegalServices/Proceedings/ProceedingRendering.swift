package import Contract
package import Law
package import NodeBase
package import Records
import Reports
import StoreBase
import TerritoryShard

/// Answers of the API about proceedings, in the language of the request.
package struct ProceedingRendering {
    let language: Language
    let today: Day

    package init(language: Language, today: Day) {
        self.language = language
        self.today = today
    }

    package func line(_ found: FoundProceeding) -> ProceedingListAnswer.Line {
        let state = found.state
        let opening = found.opening
        return ProceedingListAnswer.Line(
            number: opening.confirmed.map { ConfirmedNumber($0).text },
            provisional: opening.provisional(of: opening.documents[0]), kind: opening.kind.code,
            proceeding: state.proceeding.code, name: state.proceeding.labels[language], state: state.state.code,
            stateName: state.state.labels[language], until: state.until?.text, term: term(of: found).rawValue,
            isForked: state.isForked)
    }

    enum Term: String {
        case late, soon, open
    }

    /// Returns `soon` in the last working days before the term ends.
    private func term(of found: FoundProceeding) -> Term {
        let state = found.state
        guard let until = state.until, !state.isClosed else { return .open }
        if state.isLate(on: today) { return .late }
        return found.edition.terms.workingDays(after: today, through: until) <= state.reminder ? .soon : .open
    }

    package func proceeding(_ found: FoundProceeding) -> ProceedingAnswer {
        let state = found.state
        var steps = state.steps.map { taken($0, "counted", found) }
        steps += state.idle.map { taken($0.card, Self.word(for: $0.reason), found) }
        let grounds = state.grounds(
            in: found.edition, broken: found.brokenRules, isPublished: found.published != nil)
        var answer = ProceedingAnswer(
            line: line(found), law: state.proceeding.law, isClosed: state.isClosed, steps: steps,
            grounds: state.steps.isEmpty || state.isReopened ? grounds.map { ground($0, found) } : [],
            next: state.nextSteps(in: found.edition).map { next($0, found.edition) })
        answer.restsOn = found.basis.text
        if let validity = state.validity, !found.requesting.isEmpty || state.isReopened {
            answer.lastDay = validity.lastDay?.text
            answer.requestedDay = state.isClosed ? nil : validity.requested?.text
            answer.requestedBy = state.isClosed ? [] : found.requesting.map(\.number)
        }
        return answer
    }

    private static func word(for reason: ProceedingState.Idle.Reason) -> String {
        switch reason {
        case .forked: "forked"
        case .outOfOrder: "out-of-order"
        case .outdated: "outdated"
        }
    }

    private func taken(_ card: ProceedingCard, _ standing: String, _ found: FoundProceeding) -> ProceedingAnswer.Taken {
        let proceeding = found.state.proceeding
        let code = proceeding.step(for: card, in: found.edition)?.state(of: card) ?? ""
        return ProceedingAnswer.Taken(
            number: found.number(of: card), state: code,
            stateName: proceeding.state(code)?.labels[language] ?? code, day: card.accepted.text, standing: standing)
    }

    private func ground(_ ground: Proceeding.Ground, _ found: FoundProceeding) -> ProceedingAnswer.Ground {
        var name = found.edition.codeList(ground.list)?.code(ground.code)?.labels[language] ?? ground.code
        if case .published = ground.test, let address = found.published {
            name += ": " + FigureAddress.worded(address, in: found.edition, language)
        }
        return ProceedingAnswer.Ground(code: ground.code, name: name)
    }

    private func next(_ next: NextStep, _ edition: Edition) -> ProceedingAnswer.Next {
        ProceedingAnswer.Next(
            state: next.state.code, stateName: next.state.labels[language], kind: next.step.kind,
            field: next.field.flatMap { edition.kind(next.step.kind)?.field($0)?.path }, roles: next.step.roles,
            place: next.step.place.rawValue, needsSecondOfficer: next.step.needsSecondOfficer)
    }

    /// Returns the letter about the last step.
    ///
    /// - Parameters:
    ///   - record: the last step, with the values that the journal allows to show.
    ///   - officer: the officer who signs; nil if the paper leaves room for the name.
    ///   - caller: an analyst sees no person, so the paper then leaves room for the addressee and for free texts.
    ///   - answer: lines that the release gate has released; nil for a letter without it.
    package func letter(
        _ found: FoundProceeding, step record: ReadRecord, opening: ReadRecord, from officer: Officer?,
        names: PaperNames, for caller: Caller, answer: [String]? = nil
    ) throws(NodeError) -> String {
        let seesPersons = caller.reach != .decided
        func card(_ record: ReadRecord) -> (CardKind, Values) {
            (record.kind, seesPersons ? record.values : record.valuesWithGaps)
        }
        let letter = LetterText(
            proceeding: found.state.proceeding, edition: found.edition, step: card(record),
            opening: card(opening), number: found.numberOfLetter(about: found.state.last),
            until: found.state.until, answer: answer)
        let hasConflict = [opening, record].contains { !$0.shownDiscrepancies.isEmpty }
        let paper = names.worded(letter).paper(
            in: language, on: found.state.last.accepted, from: officer?.body ?? "",
            signedBy: officer?.nameWithPost ?? "", namesAddressee: seesPersons,
            warnings: hasConflict ? [ConflictMark.notice[language]] : [])
        guard let paper else {
            throw NodeError(
                .notFound, "This proceeding has no letter about its last step.",
                remedy: "`esep desk show` shows the state and the possible steps.", field: "number", words: .noLetter)
        }
        return paper
    }
}

extension ReadRecord {
    /// Present values with a gap in place of each sealed one. The letter keeps its sentences, and shows what it lacks.
    fileprivate var valuesWithGaps: Values {
        Values(
            values.all.map {
                kind.placement(of: $0.field) == .clear ? $0 : FieldValue(field: $0.field, value: .text("________"))
            })
    }
}

extension OfficerRegister {
    /// Returns the officer whom a card names as its official; nil for the official of an agency.
    package func officer(of record: ReadRecord) -> Officer? {
        record.kind.field(role: .official).flatMap { record.values.text($0.number) }.flatMap { officer(named: $0) }
    }
}
