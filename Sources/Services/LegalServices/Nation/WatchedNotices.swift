import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Storage

/// Describes the notices of watched persons: from memory, or else from their cards.
struct WatchedNotices {
    let persons: PersonOperations

    /// Persons whom the background task describes between two pauses.
    private static let step = 20

    private var store: CentreStore { persons.store }
    private var cache: NoticeDescriptions { persons.memory.descriptions }

    func notices(of person: WatchedPerson, on today: Day) throws(NodeError) -> DescribedNotices {
        if let known = cache.notices(of: person, on: today) { return known }
        return try describe(person, on: today)
    }

    func isArmed(_ person: WatchedPerson, on today: Day) throws(NodeError) -> Bool {
        if let known = cache.isArmed(person, on: today) { return known }
        return try describe(person, on: today).isArmed
    }

    /// Returns true if the watch list still has these persons with the same versions of their notices.
    func areCurrent(_ watched: [WatchedPerson]) throws(NodeError) -> Bool {
        guard !watched.isEmpty else { return true }
        return try NodeError.translated(
            store.watch.read { list in watched.allSatisfy { list[$0.key]?.notices == $0.notices } })
    }

    /// Reads the cards in a snapshot that begins after `person` was taken from the list, so it is at least as new.
    private func describe(_ person: WatchedPerson, on today: Day) throws(NodeError) -> DescribedNotices {
        let described = try (OpenedCards.current ?? OpenedCards()).use { () throws(NodeError) in
            try persons.inOneSnapshot { () throws(NodeError) in try read(person) }
        }
        guard !described.isOutdated else { return described }
        cache.store(described, of: person, on: today)
        // The background task can have handled a destruction of this person in the meantime.
        if (try? areCurrent([person])) != true { cache.remove([person.key]) }
        return described
    }

    private func read(_ person: WatchedPerson) throws(NodeError) -> DescribedNotices {
        let day = try NodeError.translated(store.day())
        let blocks = try persons.blocks(of: person.members)
        var described = DescribedNotices()
        if let number = person.number {
            described.isLinkedByAct = try NodeError.translated(store.subjects.isLinkedByAct(number))
        }
        for (place, notice) in person.notices.enumerated() {
            let entries = try NodeError.translated(store.accounts.entries(in: notice.scope))
            guard let entry = entries.first(where: { $0.number == notice.number && StoredAccount($0).isOpenSearch })
            else {
                described.isOutdated = true
                continue
            }
            let account = try persons.described(
                StoredAccount(entry), entry, of: nil, blocks: blocks, showsSearch: true, on: day)
            if account.isOpenSearch { described.entries.append((place, account)) }
        }
        return described
    }

    /// Follows the watch list until the task is cancelled: drops outdated descriptions, and prepares the new ones.
    func tend() async {
        var queue = DescriptionQueue(at: .now)
        var (day, lacksAll) = (SystemClock.today, true)
        while !Task.isCancelled {
            let (started, today) = (ContinuousClock.now, SystemClock.today)
            // An idle follower applies nothing that would resume the load.
            store.watch.resume()
            // A list that is not loaded reports no destruction, so no description may stay.
            let changed = store.watch.isLoaded ? store.watch.takeChanged() : nil
            cache.remove(today == day ? changed : nil)
            (lacksAll, day) = (lacksAll || changed == nil || today != day, today)
            queue.note(changed: changed ?? [], at: started)
            if store.watch.isLoaded {
                if lacksAll, let all = try? store.watch.read({ $0.persons.map(\.key) as [WatchedPerson.Key] }) {
                    queue.replace(by: all)
                    lacksAll = false
                }
                for _ in 0..<Self.step {
                    guard let key = queue.next() else { break }
                    // After a failure, the check that needs the notice reads it, and reports the error.
                    if let person = try? store.watch.read({ $0[key] }) { _ = try? isArmed(person, on: today) }
                }
            }
            let isBusy = queue.hasDue && store.watch.isLoaded
            // The pause leaves three quarters of the time to other work.
            let pause: Duration = min(.seconds(1), (ContinuousClock.now - started) * 3)
            try? await Task.sleep(for: isBusy ? pause : max(pause, .milliseconds(200)))
        }
    }
}

extension PersonOperations {
    /// Keeps the descriptions of all open notices ready until the task is cancelled. Every member runs this.
    package func tendNotices() async { await WatchedNotices(persons: self).tend() }
}
