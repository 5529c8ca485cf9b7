extension Proceeding {
    /// Rule by which officers decide on the last day of a matter. Later cards only request another day.
    package struct ValidityRule: Hashable, Sendable {
        /// State whose step grants the day that its author saw.
        var granted: String
        /// State that replaces it while the cards request another day, and the working days for the decision.
        var reopened: String
        var workingDays: Int
        /// Holds for a step that refuses only the requested day.
        var refusal: Condition
        /// Reasons for such a refusal, by the findings of the requesting cards.
        var grounds: [Ground]
    }

    /// Kinds of later cards that can request another last day.
    package var validityCards: [OpenCard] {
        validity == nil ? [] : openCards.filter { $0.reference != nil && $0.until != nil }
    }

    func lastDay(statedBy card: ProceedingCard) -> Day? {
        openCards.first { $0.kind == card.kind }?.until.flatMap { card.values.day($0) }
    }
}

/// Last day of a matter: as its cards request it, and as officers have granted it.
package struct Validity: Hashable, Sendable {
    private struct Request: Hashable {
        var card: ProceedingCard
        var day: Day
    }

    let rule: Proceeding.ValidityRule
    private let original: Day?
    /// Requests that no officer has refused.
    private var requests: [Request]
    /// Days that were granted and not revoked, the newest last.
    private var grants: [Day] = []

    /// Beginning of the word in which the basis of a step stores the requested day.
    package static let basisPrefix = "end:"

    init?(_ proceeding: Proceeding, opening: ProceedingCard, later: [ProceedingCard]) {
        guard let rule = proceeding.validity else { return nil }
        self.rule = rule
        original = proceeding.lastDay(statedBy: opening)
        requests = later.sorted { $0.order < $1.order }.compactMap { card in
            proceeding.lastDay(statedBy: card).map { Request(card: card, day: $0) }
        }
        if opening.imported != nil, let day = latest(where: { $0.imported != nil }) { grants = [day] }
    }

    package var requested: Day? { latest { _ in true } }
    var granted: Day? { grants.last ?? original }
    var isUndecided: Bool { requested != granted }

    /// Last day for the public. A sender can withdraw a granted extension, but can add no day.
    package var lastDay: Day? { granted.map { min($0, requested ?? $0) } }

    /// Cards that request the present day.
    package var requesting: [ProceedingCard] { requests.filter { $0.day == requested }.map(\.card) }

    /// Returns the day that the author of a step saw. A stored step without that day covers the cards before it.
    func day(seenBy step: ProceedingCard) -> Day? {
        step.basis.flatMap(Self.day(inBasis:)) ?? latest { $0.order < step.order }
    }

    package static func day(inBasis text: String) -> Day? {
        let word = text.split(separator: " ").first { $0.hasPrefix(basisPrefix) }
        return word.flatMap { Day(text: String($0.dropFirst(basisPrefix.count))) }
    }

    mutating func grant(by step: ProceedingCard) {
        if let day = day(seenBy: step) { grants.append(day) }
    }

    /// A later card can request the refused day again.
    mutating func refuse(by step: ProceedingCard) {
        let day = day(seenBy: step)
        grants.removeAll { $0 == day }
        requests.removeAll { $0.day == day && ($0.card.order < step.order || $0.card.order.isSuspect) }
    }

    private func latest(where counts: (ProceedingCard) -> Bool) -> Day? {
        (requests.filter { counts($0.card) }.map(\.day) + [original].compactMap(\.self)).max()
    }
}

extension Edition {
    /// Returns the field by which a card of this kind names the proceeding whose last day it can move.
    package func validityReference(of kind: String) -> FieldNumber? {
        for place in proceedings.indices where proceedings[place].validity != nil {
            if let card = proceedings[place].validityCards.first(where: { $0.kind == kind }) { return card.reference }
        }
        return nil
    }
}
