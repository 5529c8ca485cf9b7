import Accounts

/// Watched persons whose notices the background task must describe.
///
/// A description reads all documents of all notices of a person. A changed person therefore waits for a whole period
/// without changes, so that a series of cards costs one description. A check in the meantime describes the person
/// itself.
struct DescriptionQueue {
    static let period = Duration.seconds(2)

    /// Persons who have changed in the current period.
    private var changing: Set<WatchedPerson.Key> = []
    /// Persons whose last change was in the period before.
    private var resting: Set<WatchedPerson.Key> = []
    private var periodEnd: ContinuousClock.Instant
    /// Due persons. `order` can also have persons who have changed again since.
    private var due: Set<WatchedPerson.Key> = []
    private var order: [WatchedPerson.Key] = []

    init(at now: ContinuousClock.Instant) { periodEnd = now + Self.period }

    var hasDue: Bool { !due.isEmpty }

    /// Postpones the changed persons. Call it without changes too, so that a period can end.
    mutating func note(changed: Set<WatchedPerson.Key>, at now: ContinuousClock.Instant) {
        for key in changed {
            changing.insert(key)
            resting.remove(key)
            due.remove(key)
        }
        guard now >= periodEnd else { return }
        order += resting
        due.formUnion(resting)
        (resting, changing, periodEnd) = (changing, [], now + Self.period)
    }

    /// Makes these persons due at once, and forgets all others.
    mutating func replace(by all: [WatchedPerson.Key]) { (changing, resting, due, order) = ([], [], Set(all), all) }

    /// Removes and returns a due person.
    mutating func next() -> WatchedPerson.Key? {
        // New collections release the capacity that a whole list has needed.
        defer { if due.isEmpty { (due, order) = ([], []) } }
        while let key = order.popLast() {
            if due.remove(key) != nil { return key }
        }
        return nil
    }
}
