import Contract
import Roles
import Synchronization

/// Freshness of all territories, reused for a second unless a seat or its frontier changes.
final class FreshnessCache: Sendable {
    private struct Entry {
        var seats: [CentreSeat]
        var expiry: ContinuousClock.Instant
        var list: [FreshnessAnswer]
    }

    private static let lifetimeSeconds: UInt64 = 1
    private let last = Mutex<Entry?>(nil)

    /// Returns the list with the ages that apply at its expiry, so that reuse never understates an age.
    func list(
        for seats: [CentreSeat], at now: ContinuousClock.Instant = .now, build: () -> [FreshnessAnswer]
    ) -> [FreshnessAnswer] {
        if let entry = last.withLock({ $0 }), now < entry.expiry, entry.seats == seats { return entry.list }
        var list = build()
        for place in list.indices { list[place].ageSeconds? += Self.lifetimeSeconds }
        let entry = Entry(seats: seats, expiry: now + .seconds(Self.lifetimeSeconds), list: list)
        last.withLock { $0 = entry }
        return list
    }
}
