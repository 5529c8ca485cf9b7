/// Card that takes part in a proceeding, merged. Cancelled cards take no part.
package struct ProceedingCard: Hashable, Sendable {
    /// Order between steps that were taken without knowledge of each other.
    package struct Order: Hashable, Comparable, Sendable {
        package var isSuspect: Bool
        package var stamp: UInt64
        package var address: Int64

        package init(isSuspect: Bool, stamp: UInt64, address: Int64) {
            self.isSuspect = isSuspect
            self.stamp = stamp
            self.address = address
        }

        package static func < (one: Order, other: Order) -> Bool {
            if one.isSuspect != other.isSuspect { return other.isSuspect }
            return (one.stamp, one.address) < (other.stamp, other.address)
        }
    }

    /// `SENDER/DOCUMENT`.
    package var name: String
    package var kind: String
    package var values: Values
    /// Name of the card that the author saw as the last step; nil for the opening.
    package var seen: String?
    /// Day on which a node accepted the card. A card of an earlier register counts from its own day.
    package var accepted: Day
    /// Day on which a node accepted a card of an earlier register; nil for other cards.
    package var imported: Day?
    package var order: Order
    /// Digest of the cards that the author saw. Nil for a step that no correction reopens.
    package var basis: String?
    /// True if a card on which the step rests differs from `basis`.
    package var isOutdated = false

    /// - Parameter earlierDay: own day of a card from an earlier register; nil for other cards.
    package init(
        name: String, kind: CardKind, values: Values, accepted: Day, earlierDay: Day? = nil, order: Order
    ) {
        self.name = name
        self.kind = kind.code
        self.values = values
        seen = kind.field(role: .seenStep).flatMap { values.text($0.number) }
        basis = kind.field(role: .stepBasis).flatMap { values.text($0.number) }
        self.accepted = earlierDay ?? accepted
        imported = earlierDay == nil ? nil : accepted
        self.order = order
    }
}

/// State of one proceeding, computed from its cards. The same cards give the same state at every node, in any order.
package struct ProceedingState: Hashable, Sendable {
    /// Card that names the proceeding but changes nothing.
    package struct Idle: Hashable, Sendable {
        package enum Reason: Hashable, Sendable {
            /// Another step follows the same earlier step, and counts.
            case forked
            /// The step cannot follow the state that its author saw, or its author saw a step that does not count.
            case outOfOrder
            /// A card on which the step rests was corrected, and its author did not see the correction.
            case outdated
        }

        package var card: ProceedingCard
        package var reason: Reason
    }

    package var proceeding: Proceeding
    package var state: Proceeding.State
    package var opening: ProceedingCard
    /// Steps that count, in their order.
    package fileprivate(set) var steps: [ProceedingCard] = []
    package fileprivate(set) var idle: [Idle] = []
    /// Last day for the next step.
    package fileprivate(set) var until: Day?
    /// Working days before the last day from which the desk reminds.
    package fileprivate(set) var reminder: Int
    /// Last step that decided on the opening card, and not only on another last day.
    package fileprivate(set) var decision: ProceedingCard?
    package fileprivate(set) var validity: Validity?

    /// True if the matter is in force: by a decision, or as a card of a legacy register.
    fileprivate var isGranted: Bool {
        state.code == validity?.rule.granted || opening.imported != nil && decision == nil && !state.isClosed
    }

    /// True if only another last day awaits a decision.
    package var isReopened: Bool { state.code == validity?.rule.reopened }

    package var last: ProceedingCard { steps.last ?? opening }

    /// True if an officer must cancel one of two steps that follow the same earlier step.
    package var isForked: Bool { idle.contains { $0.reason == .forked } }

    /// True if no step is awaited: in a final state, and if the last card is from an earlier register and came in after
    /// its term.
    package var isClosed: Bool {
        if state.isClosed { return true }
        // An officer has refused another last day for a migrated matter.
        if !steps.isEmpty, decision == nil, until == nil { return true }
        guard let until, let imported = last.imported else { return false }
        return until < imported
    }

    package func isLate(on day: Day) -> Bool { !isClosed && until.map { $0 < day } ?? false }
}

extension CardKind {
    /// Returns the values that the last step of a proceeding gives to fields of its opening card.
    package func values(from step: Values, of kind: CardKind) -> [FieldValue] {
        stepFields.flatMap { field -> [FieldValue] in
            guard case .step(let path)? = field.computed, let source = kind.field(path: path) else { return [] }
            return step[source.number].map { FieldValue(field: field.number, value: $0.value) }
        }
    }
}

extension CardKind {
    /// Returns the decision that a migrated opening card states, in the fields that otherwise only a step fills.
    package func confirmedValues(ofMigrated values: Values) -> [FieldValue] {
        stepFields.filter { $0.requirement == .computed }.flatMap { field in
            stepFields.filter { $0.requirement != .computed && $0.computed == field.computed }
                .flatMap { values[$0.number] }.map { FieldValue(field: field.number, value: $0.value) }
        }
    }

    /// True if `confirmedValues(ofMigrated:)` can have a result.
    package var confirmsMigrated: Bool { Set(stepFields.map(\.computed)).count < stepFields.count }
}

extension Values {
    /// Returns the values with others in place of those of the same fields.
    package func replacing(by others: [FieldValue]) -> Values {
        guard !others.isEmpty else { return self }
        let fields = Set(others.map(\.field))
        return Values(all.filter { !fields.contains($0.field) } + others)
    }
}

extension Proceeding {
    /// Walks from the opening card along the steps that the authors saw. Returns nil if the card opens no proceeding.
    ///
    /// - Parameters:
    ///   - cards: step cards that name the opening card, in any order.
    ///   - later: its `validityCards`, in any order.
    package func state(
        of opening: ProceedingCard, after cards: [ProceedingCard], later: [ProceedingCard] = [], in edition: Edition
    ) -> ProceedingState? {
        guard let step = step(for: opening, in: edition), let code = step.state(of: opening), let state = state(code)
        else { return nil }
        var current = ProceedingState(proceeding: self, state: state, opening: opening, reminder: step.reminder)
        current.until = step.until?.day(over: opening.values, in: context(opening, edition))
        current.validity = Validity(self, opening: opening, later: later)
        var left = cards.sorted { $0.order < $1.order }
        let outdated = outdated(among: left, in: edition)
        current.idle = left.filter { outdated.contains($0.name) }.map { .init(card: $0, reason: .outdated) }
        left.removeAll { outdated.contains($0.name) }
        while true {
            let place = current.last.name
            let next = left.filter { ($0.seen ?? opening.name) == place }
            guard let taken = next.first(where: { follows($0, self.state(of: current, seenBy: $0), edition) }),
                let step = self.step(for: taken, in: edition),
                let state = step.state(of: taken).flatMap(self.state)
            else { break }
            for other in next where other.name != taken.name {
                let isPossible = follows(other, self.state(of: current, seenBy: other), edition)
                current.idle.append(.init(card: other, reason: isPossible ? .forked : .outOfOrder))
            }
            left.removeAll { ($0.seen ?? opening.name) == place }
            current.steps.append(taken)
            if decidesOnlyValidity(taken, leadingTo: state, &current, edition) { continue }
            (current.state, current.decision) = (state, taken)
            let start = step.extendsDeadline ? current.until : nil
            current.until = step.until?.day(over: taken.values, in: context(taken, edition, from: start))
            current.reminder = step.reminder
        }
        current.idle += left.map { .init(card: $0, reason: .outOfOrder) }
        reopenIfUndecided(&current, edition)
        return current
    }

    /// Returns the state that a step follows. Its basis tells whether another last day was requested.
    private func state(of current: ProceedingState, seenBy step: ProceedingCard) -> State {
        guard let validity = current.validity, current.state.code == validity.rule.granted,
            validity.day(seenBy: step) != validity.granted
        else { return current.state }
        return state(validity.rule.reopened) ?? current.state
    }

    /// Applies a step to the last day. Returns true if the state stays as it is.
    private func decidesOnlyValidity(
        _ step: ProceedingCard, leadingTo state: State, _ current: inout ProceedingState, _ edition: Edition
    ) -> Bool {
        guard let rule = validity else { return false }
        if state.code == rule.granted {
            current.validity?.grant(by: step)
            return current.state.code == rule.granted
        }
        // A stored refusal can lack the requested day. It then concerns the whole matter.
        guard step.basis.flatMap(Validity.day(inBasis:)) != nil,
            rule.refusal.holds(over: step.values, in: context(step, edition))
        else { return false }
        current.validity?.refuse(by: step)
        return current.isGranted
    }

    private func reopenIfUndecided(_ current: inout ProceedingState, _ edition: Edition) {
        guard let validity = current.validity, current.isGranted else { return }
        guard validity.isUndecided else {
            if !current.steps.isEmpty, current.decision == nil { current.until = nil }
            return
        }
        if current.decision != nil { current.state = state(validity.rule.reopened) ?? current.state }
        let since = validity.requesting.map(\.accepted).reduce(current.last.accepted, max)
        current.until = edition.terms.adding(workingDays: validity.rule.workingDays, to: since)
    }

    /// Returns the names of the steps that corrections have reopened. A step before one that still holds stays part of
    /// the history. Otherwise a correction would undo a withdrawal together with the permission before it.
    private func outdated(among cards: [ProceedingCard], in edition: Edition) -> Set<String> {
        var outdated = Dictionary(cards.filter(\.isOutdated).map { ($0.name, $0) }) { first, _ in first }
        var holding = outdated.isEmpty ? [] : cards.filter { !$0.isOutdated }
        while let later = holding.popLast() {
            guard let earlier = later.seen.flatMap({ outdated[$0] }),
                let state = step(for: earlier, in: edition)?.state(of: earlier).flatMap(state),
                follows(later, state, edition)
            else { continue }
            outdated[earlier.name] = nil
            holding.append(earlier)
        }
        return Set(outdated.keys)
    }

    /// Returns the rule for a card: the first whose condition holds.
    package func step(for card: ProceedingCard, in edition: Edition) -> Step? {
        steps.first {
            $0.kind == card.kind && $0.condition.holds(over: card.values, in: context(card, edition))
        }
    }

    /// Returns true if the state of a step can come after another state.
    func follows(_ card: ProceedingCard, _ state: State, _ edition: Edition) -> Bool {
        guard let code = step(for: card, in: edition)?.state(of: card) else { return false }
        return self.state(code)?.follows.contains(state.code) ?? false
    }

    private func context(_ card: ProceedingCard, _ edition: Edition, from start: Day? = nil) -> ConditionContext {
        var context = ConditionContext(edition: edition, received: start ?? card.accepted)
        context.isOfTerm = true
        return context
    }
}

extension Proceeding.Step {
    /// Returns the code of the state to which a card leads.
    package func state(of card: ProceedingCard) -> String? {
        switch result {
        case .state(let code): code
        case .field(let field): card.values.text(field)
        }
    }
}
