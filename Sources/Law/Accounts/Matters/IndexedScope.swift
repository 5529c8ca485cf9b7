import Law

/// The events of one scope, by record and by person.
struct IndexedScope {
    typealias Concerns = AccountEvent.Concerns

    /// Numbers of one person's events.
    struct Tally {
        var records: Set<Int64> = []
        var openings = 0
        var cancelled = 0
        /// Events that are not cancelled, and the openings among them by who has sent the card.
        var valid = 0
        var named = 0
        var decided = 0
    }

    /// Number of events from which the fold of an entry is kept.
    private static let longEntry = 16

    private var type: AccountType?
    private(set) var events: [Int64: [AccountEvent]] = [:]
    private(set) var tallies: [Concerns: Tally] = [:]
    /// Persons with an entry.
    private(set) var opened: Set<Concerns> = []
    /// Persons with a cancelled event.
    private(set) var cancelled: Set<SubjectNumber> = []
    /// Number of events on each day. The first day selects the edition of the type.
    private var days: [Day: Int] = [:]
    private var firstDay: Day?
    private var folds: [Concerns: EntryFold] = [:]

    /// Replaces the events of a record. Returns false if the other events now fall under another edition of the type,
    /// or under none. The value is then unusable.
    mutating func replace(_ record: Int64, by new: [AccountEvent], typeOn: (Day) -> AccountType?) -> Bool {
        let former = events[record] ?? []
        guard former != new else { return true }
        events[record] = nil
        if let type { for event in former { count(event, of: record, times: -1, type) } }
        if former.contains(where: { $0.concerns == .everyone }) { folds = [:] }
        for event in former { folds[event.concerns] = nil }
        let earliest = firstDay.flatMap { days[$0] == nil ? days.keys.min() : $0 }
        let first = (new.map(\.day) + [earliest].compactMap(\.self)).min()
        if let first, first != firstDay {
            guard let found = typeOn(first), events.isEmpty || found == type else { return false }
            type = found
        }
        firstDay = first
        guard let type, !new.isEmpty else { return true }
        events[record] = new
        for event in new.sorted(by: { $0.isBefore($1, type: type) }) {
            count(event, of: record, times: 1, type)
            for concerns in event.concerns == .everyone ? Array(folds.keys) : [event.concerns] {
                let isFolded = folds[concerns]?.append(event) ?? true
                if !isFolded { folds[concerns] = nil }
            }
        }
        return true
    }

    private mutating func count(_ event: AccountEvent, of record: Int64, times step: Int, _ type: AccountType) {
        let onDay = days[event.day, default: 0] + step
        days[event.day] = onDay == 0 ? nil : onDay
        var tally = tallies.removeValue(forKey: event.concerns) ?? Tally()
        if step > 0 { tally.records.insert(record) } else { tally.records.remove(record) }
        if event.isCancelled { tally.cancelled += step } else { tally.valid += step }
        if event.opens { tally.openings += step }
        if event.opens, !event.isCancelled {
            if event.isOfInquiry(type) { tally.named += step } else { tally.decided += step }
        }
        if tally.valid + tally.cancelled > 0 { tallies[event.concerns] = tally }
        if tally.openings > 0 { opened.insert(event.concerns) } else { opened.remove(event.concerns) }
        guard let person = event.concerns.subject else { return }
        if tally.cancelled > 0 { cancelled.insert(person) } else { cancelled.remove(person) }
    }

    /// Returns the entry as `accountEntries` gives it; nil if no event opens it.
    mutating func entry(of concerns: Concerns) -> AccountEntry? {
        guard let type, opened.contains(concerns) else { return nil }
        if let fold = folds[concerns] { return fold.entry(of: concerns.subject) }
        let own = (events(about: concerns) + events(about: .everyone)).sorted { $0.isBefore($1, type: type) }
        let fold = EntryFold(own, type: type)
        if own.count >= Self.longEntry { folds[concerns] = fold }
        return fold.entry(of: concerns.subject)
    }

    private func events(about concerns: Concerns) -> [AccountEvent] {
        (tallies[concerns]?.records ?? []).flatMap { (events[$0] ?? []).filter { $0.concerns == concerns } }
    }

    /// Returns the records with an event about a person that is not cancelled.
    func records(about person: SubjectNumber) -> Set<Int64> {
        let concerns = Concerns.subject(person)
        return (tallies[concerns]?.records ?? []).filter { record in
            (events[record] ?? []).contains { $0.concerns == concerns && !$0.isCancelled }
        }
    }
}
