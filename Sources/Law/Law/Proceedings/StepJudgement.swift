/// Judgement on a new step before a node registers it.
package struct StepJudgement {
    /// Node that judges.
    package enum Node: Hashable, Sendable {
        /// A territory that holds the opening card.
        case holder
        case centre
    }

    /// Codes of the rules. Their general texts are in the catalogue.
    enum Code {
        static let order = "P001"
        static let role = "P002"
        static let place = "P003"
        static let decided = "P004"
        static let ground = "P005"
        static let forked = "P006"
        static let late = "P007"
        static let need = "P011"
    }

    let state: ProceedingState
    let edition: Edition
    /// Role of the officer, `Proceeding.sender` for an agency, or nil for a system account, which may do everything.
    let role: String?
    let node: Node
    /// Codes of rules that the centre has found broken by the opening card.
    let broken: Set<String>
    /// True if the figures that the opening card asks for are published.
    let isPublished: Bool
    let today: Day

    package init(
        state: ProceedingState, edition: Edition, role: String?, node: Node, broken: Set<String> = [],
        isPublished: Bool = false, today: Day
    ) {
        self.state = state
        self.edition = edition
        self.role = role
        self.node = node
        self.broken = broken
        self.isPublished = isPublished
        self.today = today
    }

    /// Returns the first reason for which the step is not possible, or nil.
    package func problem(of values: Values, kind: CardKind) -> Problem? {
        let card = card(values, kind)
        guard let step = state.proceeding.step(for: card, in: edition) else { return problem(Code.order) }
        if state.isForked { return problem(Code.forked) }
        guard state.proceeding.follows(card, state.state, edition) else { return problem(Code.order) }
        if step.mustBeInTerm, let until = state.until, until < today { return problem(Code.late) }
        if step.place == .centre, node != .centre { return problem(Code.place) }
        if let role, !step.roles.contains(role) {
            return problem(Code.role, Labels { _ in step.roles.joined(separator: ", ") })
        }
        if let path = step.same.first(where: { differs(at: $0, values, kind) }) {
            return refusal(difference(at: path, kind), path: path)
        }
        return passedGround(by: values, kind)
    }

    private func card(_ values: Values, _ kind: CardKind) -> ProceedingCard {
        ProceedingCard(
            name: "", kind: kind, values: values, accepted: today,
            order: .init(isSuspect: false, stamp: 0, address: 0))
    }

    /// Returns true if the step states another value than the opening card.
    private func differs(at path: String, _ values: Values, _ kind: CardKind) -> Bool {
        guard let stated = kind.field(path: path).flatMap({ values.first($0.number) }),
            let field = edition.kind(state.opening.kind)?.field(path: path)
        else { return false }
        return state.opening.values.first(field.number) != stated
    }

    private func difference(at path: String, _ kind: CardKind) -> Labels {
        let card: (kind: CardKind, values: Values)? = edition.kind(state.opening.kind).map {
            (kind: $0, values: state.opening.values)
        }
        return Labels { language in
            let name = kind.field(path: path)?.labels[language] ?? path
            return name + Self.stated[language] + LetterText.filled("{\(path)}", from: card, in: edition, language)
        }
    }

    /// Returns the facts that the step needs. The centre looks them up in its records.
    package func needs(of values: Values, kind: CardKind) -> [Proceeding.Need] {
        state.proceeding.step(for: card(values, kind), in: edition)?.needs ?? []
    }

    /// Returns the rule of a step that a correction can reopen; nil for any other step.
    package func reopenableStep(of values: Values, kind: CardKind) -> Proceeding.Step? {
        let card = card(values, kind)
        guard kind.field(role: .stepBasis) != nil, let step = state.proceeding.step(for: card, in: edition),
            let code = step.state(of: card)
        else { return nil }
        return state.proceeding.neverReopened.contains(code) ? nil : step
    }

    /// Returns the problem of a need that does not hold.
    ///
    /// - Parameter card: card that the need is about; nil if the centre does not have it.
    package func problem(of need: Proceeding.Need, about card: (kind: CardKind, values: Values)?) -> Problem {
        refusal(need.reason(about: card, in: edition))
    }

    /// True if the step is taken in the term of the state before it.
    package var isInTerm: Bool { state.until.map { today <= $0 } ?? true }

    /// Field in which an officer explains why a ground for a refusal does not count.
    package static let explanation = "overruled"

    private func passedGround(by values: Values, _ kind: CardKind) -> Problem? {
        guard let field = kind.field(path: Self.explanation), values.first(field.number) == nil,
            // A ground that an officer has set aside once needs no second explanation.
            state.isReopened
                || !state.steps.contains(where: { $0.kind == kind.code && $0.values.first(field.number) != nil })
        else { return nil }
        let grounds = state.grounds(in: edition, broken: broken, isPublished: isPublished)
        let reasons = kind.fields.filter { one in grounds.contains { $0.list == one.codeList } }
        guard !grounds.isEmpty, !reasons.contains(where: { values.first($0.number) != nil }) else { return nil }
        let names = Labels { language in
            grounds.map { edition.codeList($0.list)?.code($0.code)?.labels[language] ?? $0.code }.joined(
                separator: "; ")
        }
        return problem(Code.ground, names, path: field.path)
    }

    /// Returns the problem of a fact that forbids the step. The reason is the whole message.
    private func refusal(_ reason: Labels, path: String = "") -> Problem {
        Problem(code: Code.need, path: path, message: reason, remedy: Self.correct)
    }

    /// Returns a problem with the words of its rule. Only a step out of order or out of term needs the present state
    /// and the possible steps.
    private func problem(_ code: String, _ detail: Labels? = nil, path: String = "") -> Problem {
        var problem = edition.problem(code, path: path, severity: .error)
        let (message, remedy) = (problem.message, problem.remedy)
        if let detail { problem.message = Labels { message[$0] + ": " + detail[$0] } }
        guard code == Code.order || code == Code.late else { return problem }
        let next = state.nextSteps(in: edition).map(\.state.labels)
        problem.message = Labels { message[$0] + ". " + Self.present[$0] + state.state.labels[$0] }
        problem.remedy = Labels { language in
            let steps = next.map { "«\($0[language])»" }.joined(separator: ", ")
            return next.isEmpty ? Self.none[language] : remedy[language] + ": " + steps
        }
        return problem
    }

    private static let correct = Labels(
        en: "if this is wrong, have the card corrected", kk: "бұл қате болса, карточканы түзету керек",
        ru: "если это неверно, нужно исправить карточку")
    private static let stated = Labels(
        en: " – the opening card says ", kk: " – ашатын карточкада ", ru: " – в исходной карточке ")
    private static let present = Labels(en: "Present state: ", kk: "Қазіргі күйі: ", ru: "Текущее состояние: ")
    private static let none = Labels(
        en: "no further step is possible", kk: "бұдан әрі қадам жасалмайды", ru: "других шагов больше нет")
}

extension Proceeding.Need {
    /// Returns the day on which the need must hold for a step.
    package func day(in step: Values, today: Day) -> Day {
        if let on, case .day(let day)? = step.first(on) { day } else { today }
    }

    /// Returns the reason for a refusal.
    ///
    /// - Parameter card: card that the need is about; nil if the centre does not have it.
    package func reason(about card: (kind: CardKind, values: Values)?, in edition: Edition) -> Labels {
        Labels { LetterText.filled(text[$0], from: card, in: edition, $0) }
    }
}

extension ProceedingState {
    /// Returns the reason for which the sender can no longer correct or cancel the opening card; nil before the first
    /// step. An officer who decided on the card must find it unchanged.
    package func problemOfChange(in edition: Edition) -> Problem? {
        steps.isEmpty ? nil : edition.problem(StepJudgement.Code.decided, path: "supersedes", severity: .error)
    }

    /// Returns true if, without this card, an earlier step would decide again that needs a second officer.
    package func restoresSharedDecision(without card: ProceedingCard, in edition: Edition) -> Bool {
        guard card.name == steps.last?.name, let before = steps.dropLast().last,
            // In a fork, the other step takes the place of this one.
            !idle.contains(where: { $0.reason == .forked && $0.card.seen == before.name })
        else { return false }
        return proceeding.step(for: before, in: edition)?.needsSecondOfficer ?? false
    }
}
