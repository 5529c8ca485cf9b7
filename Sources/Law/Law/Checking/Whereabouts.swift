/// A statement of one card or account entry about where a person is.
package struct Whereabouts: Hashable, Sendable {
    package var fact: WhereaboutsSource.Fact
    package var day: Day
    /// The last day of a custody or sentence, if it is known.
    package var until: Day?
    /// The name of the card, or the number of the card that opened the account entry.
    var basis: String
    /// The number of the case.
    var number: String?
    /// False if the case has gone past the fact. The fact still shows that the person was alive.
    var isCurrent = true

    /// Returns the last known whereabouts that hold on a day. The order of the statements has no effect.
    static func last(of all: [Whereabouts], on today: Day) -> Whereabouts? {
        func latest(_ isCounted: (Whereabouts) -> Bool) -> Day? { all.filter(isCounted).map(\.day).max() }
        let alive = latest { [.held, .found, .alive].contains($0.fact) }
        let deaths = all.filter { $0.fact == .dead && $0.day >= alive ?? $0.day }
        if let death = deaths.min(by: isEarlier) { return death }
        let lost = latest { $0.fact == .lost && $0.isCurrent }
        let holding = all.compactMap { one -> Whereabouts? in
            guard [.held, .sentenced, .tried, .found].contains(one.fact), one.isCurrent,
                lost.map({ one.day > $0 }) ?? true
            else { return nil }
            var one = one
            if one.fact == .held || one.fact == .sentenced {
                let releases = all.filter { $0.fact == .released && $0.number == one.number && $0.day > one.day }
                one.until = (releases.map(\.day) + [one.until].compactMap(\.self)).min()
            }
            return today <= one.until ?? today ? one : nil
        }
        return holding.max(by: isEarlier)
    }

    /// On one day, custody says more than the end of a search by the arrest.
    private static func isEarlier(_ one: Whereabouts, than other: Whereabouts) -> Bool {
        (one.day, one.fact == .found ? 0 : 1, one.basis) < (other.day, other.fact == .found ? 0 : 1, other.basis)
    }
}

extension WhereaboutsSource {
    /// Returns what a card of the source's kind states; nil if the source does not apply.
    package func whereabouts(in card: NationRecord, _ context: ConditionContext) -> Whereabouts? {
        let values = card.values
        guard condition.holds(over: values, in: context) else { return nil }
        // A death counts without its day, because no search is compared with that day.
        let stated = days.lazy.compactMap(values.dayOrTime).first
        guard let day = stated ?? (fact == .dead ? Day(milliseconds: card.acceptedMilliseconds) : nil) else {
            return nil
        }
        let length = months.flatMap(values.integer).map { day.adding(months: Int($0)) }
        return Whereabouts(
            fact: fact, day: day, until: until.flatMap(values.day) ?? length, basis: card.name,
            number: key.flatMap(values.text))
    }

    /// Returns the statements about the person of a record.
    fileprivate func all(
        about record: NationRecord, in view: some NationView, _ context: ConditionContext
    ) -> [Whereabouts] {
        func accounts(_ selection: NationAccount.Selection) -> [NationAccount] {
            guard let entries else { return [] }
            return entries.types
                .flatMap { view.accounts(type: $0, of: record, slot: NationalTest.ownSlot, only: selection) }
                .filter { entries.states.contains($0.state) }
        }
        guard !kind.isEmpty else {
            return accounts(.ended).compactMap { entry in
                entry.ended.map { Whereabouts(fact: fact, day: $0, basis: entry.opening) }
            }
        }
        let cards = view.records(kind: kind, sameSubjectAs: record, slot: NationalTest.ownSlot)
        return cards.compactMap { card in
            guard var found = whereabouts(in: card, context) else { return nil }
            if entries != nil {
                found.isCurrent = !accounts(.scope(found.number.map(view.scope) ?? "=" + card.name)).isEmpty
            }
            return found
        }
    }
}

extension NationalTest.Sighting {
    /// Returns the last known whereabouts of a sought person, if the test reports them.
    package func whereabouts(
        of record: NationRecord, in view: some NationView, _ context: ConditionContext
    ) -> Whereabouts? {
        let number = key.flatMap(record.values.text)
        // Other facts only refute the reported ones, and most wanted persons have none of these.
        let reported = sources.map { facts.contains($0.fact) ? $0.all(about: record, in: view, context) : nil }
        guard reported.contains(where: { $0?.isEmpty == false }) else { return nil }
        var all = zip(sources, reported).flatMap { $1 ?? $0.all(about: record, in: view, context) }
            .filter { $0.fact != .tried || $0.number == number }
        // A sentence proves no custody, so it must not hide a custody in another case.
        let unsentenced = all.filter { $0.fact != .sentenced }
        if Whereabouts.last(of: unsentenced, on: context.received)?.fact == .held {
            all = unsentenced
        }
        guard let last = Whereabouts.last(of: all, on: context.received), facts.contains(last.fact) else { return nil }
        // A search can begin for a person who is dead already. A prisoner can have escaped before it.
        if last.fact == .dead { return last }
        return since.lazy.compactMap(record.values.dayOrTime).first.flatMap { last.day > $0 ? last : nil }
    }
}
