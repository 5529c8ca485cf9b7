package import Basics

/// The personal data that orders have restricted, built by applying all decisions in order.
package struct PersonalRegister: Hashable, Sendable {
    package enum State: String, Hashable, Sendable {
        case blocked
        case unblocked
        case destroyed
        case held
        case released
    }

    /// A restriction case: a restriction or a legal hold, with the orders that followed it.
    package struct Matter: Hashable, Sendable {
        package var number: UInt32
        package var parts: [PersonalAct.Part]
        package var ground: String
        package var state: State
        /// The day of the last order, and the last day of a hold.
        package var day: Day
        package var until: Day?
        package var begun: Decision.Act
        /// The last order of the restriction case.
        package var act: Decision.Act
        /// Number of searches without a result that the destruction names. They are not listed in `parts`.
        package var searches = 0

        /// True if the data are hidden.
        package var isClosed: Bool { state == .blocked || state == .destroyed }

        /// Returns true if the restriction case concerns the block of this slot in a document of the record.
        package func includes(_ slot: UInt16, of record: RecordID, in at: LogAddress, opens: Bool) -> Bool {
            parts.contains { $0.record == record && $0.slot == slot && $0.scope.includes(at, opens: opens) }
        }

        /// Returns true if the hold is in force on a day.
        package func isHeld(on day: Day) -> Bool { state == .held && until.map { day <= $0 } ?? false }
    }

    /// The reason why an order has no effect, in the form of `NationLaw.Refusal`.
    package struct Refusal: Hashable, Sendable {
        package var code: String
        package var reason: String
        package var remedy: String
    }

    /// The restriction cases by number.
    package private(set) var matters = ShardedDictionary<UInt32, Matter>()
    /// Numbers of the restriction cases whose data are destroyed, in order of destruction.
    package private(set) var destroyed: [UInt32] = []
    /// Number of orders that have restricted or destroyed data.
    package private(set) var closings = 0
    private var numbers = ShardedDictionary<RecordID, [UInt32]>()
    private var blockedNumbers: Set<UInt32> = []

    package init() {}

    /// The restriction cases in ascending order of numbers.
    package var list: [Matter] { latest(matters.count) }

    /// The restrictions in force, in ascending order of numbers. Ended cases are not read.
    package var blocked: [Matter] { blockedNumbers.sorted().compactMap { matters[$0] } }
    package var hasBlocked: Bool { !blockedNumbers.isEmpty }

    /// Returns the last restriction cases in ascending order of numbers, which have no gaps.
    package func latest(_ limit: Int, before number: Int = .max) -> [Matter] {
        let end = min(matters.count, max(1, number) - 1)
        return (max(0, end - limit)..<end).compactMap { matters[UInt32($0) + 1] }
    }

    /// The number of the next restriction case.
    package var next: UInt32 { UInt32(matters.count) + 1 }

    /// Returns the restriction cases that concern a record, ascending.
    package func matters(of record: RecordID) -> [Matter] {
        numbers[record]?.compactMap { matters[$0] } ?? []
    }

    /// Returns the restriction cases that hide data of a record, ascending.
    ///
    /// - Parameter isApart: true if an earlier record has the same id. Only orders that name single entries concern
    ///   this one.
    package func closures(of record: RecordID, isApart: Bool = false) -> [Matter] {
        let closures = matters(of: record).filter(\.isClosed)
        guard isApart else { return closures }
        return closures.compactMap { closure in
            var own = closure
            own.parts.removeAll { part in
                if case .entry = part.scope { part.record != record } else { true }
            }
            return own.parts.isEmpty ? nil : own
        }
    }

    /// Returns true if an order has destroyed exactly this part.
    package func isDestroyed(_ part: PersonalAct.Part) -> Bool {
        matters(of: part.record).contains { $0.state == .destroyed && $0.parts.contains(part) }
    }

    // MARK: Rules

    /// Returns the reason why an order cannot take effect; nil if it can.
    package func refusal(of act: PersonalAct) -> Refusal? {
        switch act.verb {
        case .block, .hold: refusal(toBegin: act)
        case .unblock, .destroy: refusal(of: act, in: .blocked)
        case .release: refusal(of: act, in: .held)
        }
    }

    private func refusal(toBegin act: PersonalAct) -> Refusal? {
        guard act.number == next else {
            return Refusal(
                code: "outdated", reason: "another officer has opened restriction case \(act.number) meanwhile",
                remedy: "repeat the command")
        }
        guard !act.parts.isEmpty else {
            return Refusal(code: "personal-empty", reason: "the act names no data", remedy: "name a person or a record")
        }
        if act.verb == .hold {
            guard let until = act.until, until >= act.day else {
                return Refusal(
                    code: "personal-until", reason: "the hold has no last day, or it has passed",
                    remedy: "give a later day with --until")
            }
            return nil
        }
        return equivalentCase(as: act.parts).map { same in
            Refusal(
                code: "personal-closed",
                reason: "restriction case \(same.number) has \(same.state.rawValue) these data already",
                remedy: "see `esep personal status \(same.number)`")
        }
    }

    /// Returns a restriction case that makes restricting these parts redundant; nil if there is none.
    ///
    /// Cases can overlap. Each case hides all its parts until it ends, so ending one case reveals nothing that another
    /// hides.
    private func equivalentCase(as parts: [PersonalAct.Part]) -> Matter? {
        let left = parts.filter { !isDestroyed($0) }
        guard let one = left.first else {
            return parts.first.flatMap { part in
                closures(of: part.record).first { $0.state == .destroyed && $0.parts.contains(part) }
            }
        }
        return closures(of: one.record).first { matter in
            matter.state == .blocked && Set(matter.parts.filter { !isDestroyed($0) }) == Set(left)
        }
    }

    private func refusal(of act: PersonalAct, in state: State) -> Refusal? {
        guard let matter = matters[act.number], matter.state == state else {
            let found = matters[act.number].map { "is \($0.state.rawValue)" } ?? "does not exist"
            return Refusal(
                code: "personal-state",
                reason: "restriction case \(act.number) \(found), and only one that is \(state.rawValue) "
                    + "can be continued so", remedy: "see `esep personal status`")
        }
        guard act.verb == .destroy else { return nil }
        for part in matter.parts {
            guard let hold = matters(of: part.record).first(where: { $0.isHeld(on: act.day) }) else { continue }
            return Refusal(
                code: "personal-held",
                reason: "act \(hold.begun.number) bars the destruction until \(hold.until?.text ?? "")",
                remedy: "wait, or let a supervisor run `esep personal release \(hold.number)`")
        }
        return nil
    }

    // MARK: Orders

    package mutating func apply(_ decision: Decision) {
        guard case .personal(let act) = decision.matter else { return }
        if act.verb == .block || act.verb == .destroy { closings += 1 }
        if act.verb == .block { blockedNumbers.insert(act.number) } else { blockedNumbers.remove(act.number) }
        switch act.verb {
        case .block, .hold:
            matters[act.number] = Matter(
                number: act.number, parts: act.parts, ground: act.ground, state: act.verb == .block ? .blocked : .held,
                day: act.day, until: act.until, begun: decision.act, act: decision.act)
            for record in Set(act.parts.map(\.record)) { numbers[record] = (numbers[record] ?? []) + [act.number] }
        case .unblock: follow(act, decision.act, .unblocked)
        case .destroy:
            follow(act, decision.act, .destroyed)
            matters[act.number]?.parts += act.parts.filter { $0.look != nil }
            matters[act.number]?.searches = act.looks.count
            destroyed.append(act.number)
        case .release: follow(act, decision.act, .released)
        }
    }

    private mutating func follow(_ act: PersonalAct, _ paper: Decision.Act, _ state: State) {
        matters[act.number]?.state = state
        matters[act.number]?.day = act.day
        matters[act.number]?.act = paper
    }
}
