/// Step that can be taken now.
package struct NextStep: Hashable, Sendable {
    package var step: Proceeding.Step
    package var state: Proceeding.State
    /// Field of the step's card that must have the state's code; nil if the card leads to one state only.
    package var field: FieldNumber?
}

extension ProceedingState {
    /// Returns the steps that can follow the present state, in the order of the file. Returns none while the proceeding
    /// is forked, because an officer must first cancel one of two steps.
    package func nextSteps(in edition: Edition) -> [NextStep] {
        guard !isForked else { return [] }
        var next: [NextStep] = []
        for step in proceeding.steps where step.reference != nil {
            for (code, field) in step.results(in: edition) {
                guard let state = proceeding.state(code), state.follows.contains(self.state.code),
                    !next.contains(where: { $0.step.kind == step.kind && $0.state.code == code })
                else { continue }
                next.append(NextStep(step: step, state: state, field: field))
            }
        }
        return next
    }

    /// Returns the reasons for a refusal that the opening card suggests.
    ///
    /// - Parameters:
    ///   - broken: codes of rules that the centre has found broken by the card.
    ///   - isPublished: true if the figures that the card asks for are published.
    package func grounds(
        in edition: Edition, broken: Set<String>, isPublished: Bool = false
    ) -> [Proceeding.Ground] {
        let context = ConditionContext(edition: edition, received: opening.accepted)
        let possible = isReopened ? proceeding.validity?.grounds ?? [] : proceeding.grounds
        let found = possible.filter { ground in
            switch ground.test {
            case .condition(let condition): return condition.holds(over: opening.values, in: context)
            case .published(let condition): return isPublished && condition.holds(over: opening.values, in: context)
            case .rule(let code):
                let rules = edition.kind(opening.kind)?.rules ?? []
                return broken.contains(code)
                    || rules.contains {
                        $0.code == code && $0.condition.holds(over: opening.values, in: context)
                            && $0.intakeCondition.holds(over: opening.values, in: context)
                    }
            }
        }
        return found.reduce(into: []) { all, one in
            if !all.contains(where: { ($0.list, $0.code) == (one.list, one.code) }) { all.append(one) }
        }
    }
}

extension Proceeding.Step {
    /// Returns the states to which the step can lead, with the field that decides.
    fileprivate func results(in edition: Edition) -> [(code: String, field: FieldNumber?)] {
        switch result {
        case .state(let code): return [(code, condition.fields.first)]
        case .field(let field):
            let codes = edition.kind(kind)?.field(field)?.codeList.flatMap(edition.codeList)?.codes ?? []
            let context = ConditionContext(edition: edition, received: Day(0))
            return codes.filter { code in
                condition.holds(over: Values([FieldValue(field: field, value: .text(code.code))]), in: context)
            }.map { ($0.code, field) }
        }
    }
}
