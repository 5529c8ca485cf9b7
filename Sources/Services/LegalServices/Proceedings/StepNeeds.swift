import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import StoreBase

/// Facts that a step needs, as the records of the centre show them now.
struct StepNeeds {
    let cards: any ProceedingStore
    let queries: RecordQueries
    let found: FoundProceeding
    let today: Day

    /// Returns the first need that does not hold, as a problem; nil if the step is possible.
    func problem(of step: CheckedDocument, by judgement: StepJudgement) throws(NodeError) -> Problem? {
        let values = Values(step.values)
        for need in judgement.needs(of: values, kind: step.kind) {
            if let held = try heldCard(behind: need) { return problem(of: need, waitingFor: held, judgement) }
            var card: ReadRecord?
            let holds: Bool
            switch need.test {
            case .card(let condition, let field):
                card = try self.card(namedBy: field)
                let day = need.day(in: values, today: today)
                holds = if let card { try isMet(condition, by: card, on: day) } else { false }
            case .rule(let code):
                holds = try !isBarred(by: code) && !found.opening.findings.contains { $0.code == code }
            // About a sender who asks, so `ReleaseRight` judges it.
            case .registered: holds = true
            case .act(.expired): holds = isExpired
            case .act(let act) where act.isOfClaim:
                let stated = ClaimActs.Stated(values, of: step.kind)
                holds = try ClaimActs(queries: queries, claim: found).find(act, stated) != nil
            case .act(.listed):
                guard let publication = found.state.proceeding.publication else {
                    return judgement.problem(of: need, about: nil)
                }
                let reading = try PublicationReading(cards: cards, queries: queries, today: today)
                guard let bar = reading.person(proposedBy: found.opening, publication).check.refusal else { continue }
                return problem(of: need, bar.words, remedy: bar.remedy, judgement)
            case .act(.open): holds = try isOpen()
            case .act: holds = false
            }
            guard holds else {
                var problem = judgement.problem(
                    of: try namingEnd(need), about: card.map { ($0.kind, $0.computedValues) })
                if let remedy = remedy(for: need, refusedBy: problem.code) { problem.remedy = remedy }
                return problem
            }
        }
        return nil
    }

    /// Returns the number of a card whose held part would decide a need.
    private func heldCard(behind need: Proceeding.Need) throws(NodeError) -> Serial? {
        switch need.test {
        case .card(let condition, let field?):
            guard let card = try card(namedBy: field) else { return nil }
            return card.holds.holdsCard || !card.heldFields.isDisjoint(with: condition.fields) ? card.confirmed : nil
        default: return nil
        }
    }

    private func problem(of need: Proceeding.Need, waitingFor card: Serial, _ judgement: StepJudgement) -> Problem {
        let number = ConfirmedNumber(card).text
        let remedy = Labels(
            en: "take the step after the card is corrected, or a supervisor has confirmed it",
            kk: "қадамды карточка түзетілгеннен не бақылаушы оны растағаннан кейін жасаңыз",
            ru: "сделайте шаг после того, как карточку исправят или её подтвердит контролёр")
        return problem(of: need, PublicationBar(reason: .held, detail: number).words, remedy: remedy, judgement)
    }

    private func problem(of need: Proceeding.Need, _ text: Labels, remedy: Labels, _ judgement: StepJudgement)
        -> Problem
    {
        var need = need
        need.text = text
        var problem = judgement.problem(of: need, about: nil)
        problem.remedy = remedy
        return problem
    }

    /// Returns the advice for a need that no correction of a card has to meet; nil for a need about a card.
    private func remedy(for need: Proceeding.Need, refusedBy code: String) -> Labels? {
        if case .card = need.test { return nil }
        if case .act(let act) = need.test, let remedy = ClaimActs.remedy(for: act) { return remedy }
        return found.edition.rule(code)?.remedy
    }

    /// Returns true if a rule would find a decided card, had no correction reopened it. A clerk must not lift a bar.
    private func isBarred(by code: String) throws(NodeError) -> Bool {
        let opening = found.opening
        for test in opening.edition.nationalTests where test.code == code && test.kind == opening.kind.code {
            guard case .found(let search) = test.probe, opening.edition.opensProceeding(search.kind),
                let key = search.key, let text = opening.values.text(key.own),
                opening.fulfils(test.condition, on: today)
            else { continue }
            let reopened = try cards.decided(search.kind, by: key.otherPath, text).filter { $0.step == nil }
            if reopened.contains(where: { $0.card.fulfils(search.condition, after: $0.taken, on: today) }) {
                return true
            }
        }
        return false
    }

    /// Returns the need with the last day of the card that its rule misses, if such a card has ended.
    private func namingEnd(_ need: Proceeding.Need) throws(NodeError) -> Proceeding.Need {
        guard case .rule(let code) = need.test, let last = try lastDay(missedBy: code) else { return need }
        var need = need
        need.text = Labels(
            en: "\(need.text.en); the last one ended on \(last.text)",
            kk: "\(need.text.kk); соңғысының мерзімі \(last.text) күні аяқталды",
            ru: "\(need.text.ru); срок последней закончился \(last.text)")
        return need
    }

    private func lastDay(missedBy code: String) throws(NodeError) -> Day? {
        let opening = found.opening
        var days: [Day] = []
        for test in opening.edition.nationalTests where test.code == code && test.kind == opening.kind.code {
            guard case .missing(let search) = test.probe, let key = search.key,
                let text = opening.values.text(key.own)
            else { continue }
            for one in try cards.decided(search.kind, by: key.otherPath, text) {
                guard let last = one.card.lastDay, last < today,
                    one.card.fulfils(search.condition, after: one.step, on: last)
                else { continue }
                days.append(last)
            }
        }
        return days.max()
    }

    /// Returns the clear values on which the needs rest, by path. The second officer sees them beside the request.
    func facts(behind needs: [Proceeding.Need]) throws(NodeError) -> [String: String] {
        var facts: [String: String] = [:]
        for need in needs {
            if case .act(.listed) = need.test { facts.merge(try factsOfPublication()) { $1 } }
            guard case .card(let condition, let field) = need.test, let card = try card(namedBy: field) else {
                continue
            }
            let values = card.computedValues
            for field in condition.fields.compactMap(card.kind.field) {
                facts[field.path] = values.first(field.number).flatMap(Self.text)
            }
        }
        return facts
    }

    private func factsOfPublication() throws(NodeError) -> [String: String] {
        guard let publication = found.state.proceeding.publication, let card = try card(namedBy: publication.reference),
            let limits = queries.law.catalogue.publicationLimits(on: today)
        else { return [:] }
        let tested = card.kind.code == publication.kind ? publication.condition.fields.compactMap(card.kind.field) : []
        var facts: [String: String] = [:]
        for path in tested.map(\.path) + [limits.inForce, limits.offender.path]
        where card.kind.field(path: path)?.placement == .clear {
            facts[path] = card.value(at: path).flatMap(Self.text)
        }
        return facts
    }

    private static func text(_ value: Value) -> String? {
        switch value {
        case .text(let text): text
        case .day(let day): day.text
        case .integer(let number): String(number)
        default: nil
        }
    }

    /// - Parameter field: field of the opening card; nil for the opening card itself.
    private func card(namedBy field: FieldNumber?) throws(NodeError) -> ReadRecord? {
        guard let field else { return found.opening }
        return try named(by: field)?.record
    }

    private func named(by field: FieldNumber) throws(NodeError) -> (anchor: Int64, record: ReadRecord)? {
        guard let name = try cards.name(in: field, of: found.opening) else { return nil }
        return try queries.card(named: name)
    }

    /// Returns true if a valid card fulfils a condition on a day, with the values that its last step gives to it.
    private func isMet(_ condition: Condition, by card: ReadRecord, on day: Day) throws(NodeError) -> Bool {
        guard !card.merged.isCancelled else { return false }
        return card.fulfils(condition, after: try cards.lastStep(of: card), on: day)
    }

    /// True if the storage terms in force today have ended for the opening card.
    private var isExpired: Bool {
        let opening = found.opening
        let end = queries.law.catalogue.edition(on: today).storageEnd(
            of: opening.kind.code, opening.computedValues, received: found.state.opening.accepted)
        return end.map { $0 < today } ?? false
    }

    /// True if no act has blocked or destroyed data of the person who is to be published.
    private func isOpen() throws(NodeError) -> Bool {
        guard let publication = found.state.proceeding.publication, let verdict = try named(by: publication.reference)
        else { return false }
        return try !PublicationReading.isRestricted(verdict, queries)
    }
}
