package import Law
package import Records

extension AccountClaim {
    /// A condition on a later card. The claim counts only if such a card causes it.
    package struct FollowUp: Hashable, Sendable {
        package var rule: AccountRule.FollowUp
        /// The name of the record that makes the claim.
        private var name: String
        /// The name by which later cards are found: that of the record, or of one that both name.
        package var common: String?
        /// The day that orders this record and other cards about the same person or record.
        private var order: Day?
        /// Values of this record that a card about the same matter has, and values that it does not have.
        private var equal: [Value?] = []
        private var different: [Value?] = []
        /// Amount and currency of this record.
        private var sum: [Value?] = []
        /// Present and former number of the case.
        private var numbers: [String?] = []

        /// - Parameters:
        ///   - name: name of the record that makes the claim.
        ///   - values: values of that record.
        init(_ rule: AccountRule.FollowUp, of name: String, _ values: Values) {
            self.rule = rule
            self.name = name
            switch rule.link {
            case .reference: common = name
            case .common(let link):
                common = values.text(link.own)
                order = link.order.flatMap(values.day)
            case .person(_, let field): order = values.day(field)
            case .alike(let alike):
                order = values.day(alike.order.own)
                equal = alike.equal.map { values.first($0.own) }
                different = alike.different.map { values.first($0.own) }
            case .moved(let moved): numbers = [values.text(moved.present), values.text(moved.former)]
            }
            if let cover = rule.cover { sum = [values.first(cover.amount), values.first(cover.currency)] }
        }

        /// Leaves out the conditions of the rule, because hashing them takes longer than comparing a few claims.
        package func hash(into hasher: inout Hasher) {
            hasher.combine(rule.kind)
            hasher.combine(common)
        }

        /// The search for the later cards. It is the same for all rules about cards that name this record.
        fileprivate var search: FollowUp {
            guard case .reference = rule.link else { return self }
            var search = self
            search.rule = AccountRule.FollowUp(kind: rule.kind, link: rule.link, condition: .always, day: 0)
            return search
        }

        /// Returns the first card that causes the claim, with the day of the effect; nil if there is none.
        ///
        /// - Parameter first: the first day that the effect can have.
        fileprivate func cause(among cards: [FollowUpCard], from first: Day?) -> (day: Day, card: FollowUpCard)? {
            if cards.isEmpty { return nil }
            let fitting = cards.filter {
                $0.kind == rule.kind && rule.condition.holds(over: $0.values, in: $0.context)
            }
            let causing =
                switch rule.link {
                case .reference(let field, _): fitting.filter { $0.values.text(field) == name }
                case .common(let link): fitting.filter { names(link, in: $0.values) }
                case .person(_, let field): next(of: fitting, by: field)
                case .alike(let alike): fitting.filter { isAlike(alike, $0.values) }
                case .moved(let moved): earlier(moved, of: fitting, among: cards)
                }
            let dated = causing.filter { rule.last.holds(over: $0.values, in: $0.context) }
                .map { (day: $0.values.day(rule.day) ?? $0.context.received, card: $0) }
            if let cover = rule.cover { return last(of: dated, paying: cover) }
            return dated.filter { one in first.map { $0 <= one.day } ?? true }
                .min { ($0.day, $0.card.stamp) < ($1.day, $1.card.stamp) }
        }

        /// Returns false if a new card about the person cannot cause the claim, whatever the conditions of the rule.
        func mayBeCaused(by card: Values) -> Bool {
            switch rule.link {
            case .alike(let alike) where alike.reference == nil: isAlike(alike, card)
            // Only a card with both numbers tells that the case moved.
            case .moved: !numbers.contains(nil)
            case .reference, .common, .person, .alike: true
            }
        }

        /// Returns the last cause that counted until a card was corrected or cancelled, with the time of that; nil if
        /// none counted after the record had made the claim.
        fileprivate func lostCause(
            among cards: [FollowUpCard], after opened: Stamp
        ) -> (cause: (day: Day, card: FollowUpCard), until: Stamp)? {
            for until in Set(cards.compactMap(\.until)).sorted(by: >) where until > opened {
                let stated = cards.filter { $0.until.map { $0 >= until } ?? true }
                if let found = cause(among: stated, from: nil) { return (found, until) }
            }
            return nil
        }

        /// Returns true for a card that names the same record and, if the link has an order, is later.
        private func names(_ link: AccountRule.FollowUp.Common, in values: Values) -> Bool {
            guard let common, values.text(link.field) == common else { return false }
            guard let field = link.order else { return true }
            guard let order, let day = values.day(field) else { return false }
            return day > order
        }

        /// Returns the cards of the next day after that of this record; none if one of them names this record.
        private func next(of cards: [FollowUpCard], by field: FieldNumber) -> [FollowUpCard] {
            guard let order else { return [] }
            let later = cards.filter { $0.values.day(field).map { $0 > order } ?? false }
            let day = later.compactMap { $0.values.day(field) }.min()
            let next = later.filter { $0.values.day(field) == day }
            return next.contains { $0.values.all.contains { $0.value == .text(name) } } ? [] : next
        }

        /// Returns true for a later card about the same matter.
        private func isAlike(_ alike: AccountRule.FollowUp.Alike, _ values: Values) -> Bool {
            // On the same day, the later card can be about what came before this one.
            guard let order, let day = values.day(alike.order.later), day > order else { return false }
            // A card that names this one has its own rules.
            if let reference = alike.reference { return values.text(reference.field) != name }
            func theirs(_ pairs: [AccountRule.FollowUp.Pair]) -> [Value?] { pairs.map { values.first($0.later) } }
            return zip(equal, theirs(alike.equal)).allSatisfy { $0 != nil && $0 != .unknown && $0 == $1 }
                && zip(different, theirs(alike.different)).allSatisfy { $0 != nil && $1 != nil && $0 != $1 }
        }

        /// Returns the cards with a number that the case had before it moved.
        private func earlier(
            _ moved: AccountRule.FollowUp.Moved, of fitting: [FollowUpCard], among cards: [FollowUpCard]
        ) -> [FollowUpCard] {
            let former = formerNumbers(moved, in: cards)
            return fitting.filter { former.contains($0.values.text(moved.other) ?? "") }
        }

        /// Returns all numbers that the case had before, as the cards about the person state them.
        private func formerNumbers(_ moved: AccountRule.FollowUp.Moved, in cards: [FollowUpCard]) -> Set<String> {
            guard let present = numbers[0], let last = numbers[1] else { return [] }
            let moves = cards.filter { $0.kind == moved.kind }.map(\.values)
            let former = WrittenNumbers.reached(
                from: last, by: moves.map { (from: $0.text(moved.present), to: $0.text(moved.former)) })
            // A case can come back.
            return Set(former).subtracting([present])
        }

        /// Returns the payment with which all that is owed is paid. Amounts in other currencies do not count.
        private func last(
            of cards: [(day: Day, card: FollowUpCard)], paying cover: AccountRule.FollowUp.Cover
        ) -> (day: Day, card: FollowUpCard)? {
            guard case .decimal(let own, _)? = sum[0] else { return nil }
            var left = own
            var payments: [(day: Day, card: FollowUpCard, amount: Int64)] = []
            for (day, card) in cards where card.name != name && card.values.first(cover.currency) == sum[1] {
                guard case .decimal(let amount, _)? = card.values.first(cover.amount) else { continue }
                if cover.paying.holds(over: card.values, in: card.context) {
                    payments.append((day, card, amount))
                } else {
                    left = left.addingReportingOverflow(amount).partialValue
                }
            }
            payments.sort {
                ($0.day, $0.card.stamp, $0.card.number.year, $0.card.number.serial)
                    < ($1.day, $1.card.stamp, $1.card.number.year, $1.card.number.serial)
            }
            for payment in payments {
                left = left.subtractingReportingOverflow(payment.amount).partialValue
                if left <= 0 { return (payment.day, payment.card) }
            }
            return nil
        }
    }
}

/// A card that may cause a claim of an earlier record.
package struct FollowUpCard: Sendable {
    /// `SENDER/DOCUMENT` of the document that opened the card's record.
    package var name: String
    package var kind: String
    package var values: Values
    /// The edition of the card, and the day on which the centre applied it.
    package var context: ConditionContext
    /// The card's confirmed number.
    package var number: Serial
    /// The greatest stamp among the card's entries.
    package var stamp: Stamp
    /// Stamp of the correction or cancellation after which the card did not say this any more; nil if it still does.
    package var until: Stamp?

    package init(
        name: String, kind: String, values: Values, context: ConditionContext, number: Serial, stamp: Stamp,
        until: Stamp? = nil
    ) {
        self.name = name
        self.kind = kind
        self.values = values
        self.context = context
        self.number = number
        self.stamp = stamp
        self.until = until
    }
}

/// Returns the events of claims whose persons are known. A claim about unknown persons gives no event. It is evaluated
/// again when the record that it names arrives (`AccountRules.awaiting`).
///
/// If a correction has put others into a slot, the entries of the former persons are cancelled and concern nobody.
///
/// - Parameters:
///   - basis: the record's confirmed number.
///   - stamp: the greatest stamp among the record's entries.
///   - slot: returns who is and was in a slot of the record.
///   - partiesOf: returns the same for the record with this name, in the order of its slots.
///   - standing: tells whether the centre has applied the named card and the condition holds.
///   - followUps: returns the accounted cards that may cause the claim, or did so before they changed. Those that do
///     not fit are ignored.
package func accountEvents(
    of claims: [AccountClaim], basis: Serial, stamp: Stamp, isCancelled: Bool,
    slot: (UInt16) -> SlotHistory?, partiesOf: (String) throws -> [SlotHistory],
    standing: (AccountClaim.NamedCard) throws -> AccountClaim.NamedCard.Standing,
    followUps: (AccountClaim.FollowUp) throws -> [FollowUpCard]
) rethrows -> [AccountEvent] {
    var events: [UnnumberedEvent] = []
    var known: [AccountClaim.FollowUp: [FollowUpCard]] = [:]
    for claim in claims {
        let opened = claim.opened ?? stamp
        var (end, execution) = (claim.withdrawn, claim.execution)
        if let named = claim.named {
            switch try standing(named) {
            case .holds: break
            case .imposes(let penalty): execution = penalty
            case .held(let until) where claim.effect == .open: end = min(end ?? until, until)
            case .held, .fails: continue
            }
        }
        var cause: (day: Day, card: FollowUpCard)?
        for followUp in claim.followUps {
            // Rules for several accounts ask for the same cards.
            let cards: [FollowUpCard]
            let search = followUp.search
            if let held = known[search] {
                cards = held
            } else {
                cards = try followUps(search)
                known[search] = cards
            }
            if cards.isEmpty {
                cause = nil
                break
            }
            cause = followUp.cause(among: cards.filter { $0.until == nil }, from: cause?.day)
            if cause == nil, claim.effect == .open, let lost = followUp.lostCause(among: cards, after: opened) {
                // The entry was given out, so it does not disappear.
                cause = lost.cause
                end = min(end ?? lost.until, lost.until)
            }
            if cause == nil { break }
        }
        if cause == nil, !claim.followUps.isEmpty { continue }
        var (day, until) = (cause?.day ?? claim.day, claim.until)
        if let execution {
            // A fine can be paid before the decision comes into force.
            (day, until) = (max(day, claim.day), execution.reported(on: day).lastDay)
        }
        for (place, holder) in try claim.holders(until: end, slot: slot, partiesOf: partiesOf).enumerated() {
            let ended = [holder.left, end].compactMap(\.self).min().map { max($0, opened) }
            // An entry has the number of the card that opens it.
            let source = claim.effect == .open ? basis : cause?.card.number ?? basis
            let event = AccountEvent(
                scope: claim.scope, effect: claim.effect, state: claim.state, concerns: holder.concerns,
                day: day, until: until, basis: source, part: 0,
                stamp: ended ?? max(stamp, cause?.card.stamp ?? stamp), isCancelled: isCancelled || ended != nil,
                act: claim.act)
            events.append(
                UnnumberedEvent(
                    event: event, since: max(opened, holder.since), place: place,
                    isLeft: holder.left != nil || claim.isOfOthers))
        }
    }
    return events.numbered(isCancelled: isCancelled)
}

extension AccountClaim {
    /// Returns those whom the claim concerns. An opening also concerns the persons whom a correction has replaced.
    ///
    /// - Parameter end: time from which on the claim does not count; nil if it counts.
    fileprivate func holders(
        until end: Stamp?, slot: (UInt16) -> SlotHistory?, partiesOf: (String) throws -> [SlotHistory]
    ) rethrows -> [SlotHistory.Holder] {
        let start = SlotHistory.Holder.start
        let all: [SlotHistory.Holder]
        switch who {
        case .nobody: return [SlotHistory.Holder(concerns: .nobody)]
        case .everyone: return [SlotHistory.Holder(concerns: .everyone)]
        case .slot(let number): all = slot(number)?.holders(from: opened ?? start, until: end) ?? []
        case .partiesOf(let name): all = try partiesOf(name).flatMap { $0.holders(from: start, until: end) }
        }
        var holders: [SlotHistory.Holder] = []
        for holder in all where effect == .open || holder.left == nil {
            // Two parties of a card can be one person.
            let isKnown = holder.left == nil && holders.contains { $0.concerns == holder.concerns }
            if !isKnown { holders.append(holder) }
        }
        return holders
    }
}

/// An event of a record, before the events of the record are numbered.
private struct UnnumberedEvent {
    var event: AccountEvent
    /// Stamp from which on the record opened the entry for the person.
    var since: Stamp
    /// Place of the person among those whom the claim concerns.
    var place: Int
    /// True if the record now opens the entry for somebody else.
    var isLeft: Bool

    /// True if another rule opens the same entry for somebody whom the record does not name any more.
    func repeats(_ other: UnnumberedEvent) -> Bool {
        isLeft && other.isLeft && event.scope == other.event.scope && (since, place) == (other.since, other.place)
    }
}

extension [UnnumberedEvent] {
    /// Numbers the events of one record in each scope. Leaves out withdrawn openings beside one that counts.
    fileprivate func numbered(isCancelled: Bool) -> [AccountEvent] {
        var kept: [UnnumberedEvent] = []
        for var one in self {
            let event = one.event
            let isWithdrawn = event.isCancelled && !isCancelled
            let isReplaced =
                isWithdrawn
                && contains { other in
                    !other.event.isCancelled && other.event.effect == .open && other.event.scope == event.scope
                        && other.event.concerns == event.concerns
                }
            if isReplaced || kept.contains(where: one.repeats) { continue }
            if one.isLeft { one.event.concerns = .nobody }
            kept.append(one)
        }
        kept.orderOpenings()
        var counts: [AccountScope: UInt16] = [:]
        return kept.map { one in
            var event = one.event
            event.part = (counts[event.scope] ?? 0) + 1
            counts[event.scope] = event.part
            return event
        }
    }

    /// Puts persons whom a correction has named after those whom the record named before, so that no number passes to
    /// somebody else.
    private mutating func orderOpenings() {
        for scope in Set(filter(\.isLeft).map(\.event.scope)) {
            let places = indices.filter { self[$0].event.effect == .open && self[$0].event.scope == scope }
            let openings = places.map { self[$0] }.sorted { $0.since < $1.since }
            for (place, opening) in zip(places, openings) { self[place] = opening }
        }
    }
}
