package import CentreState
package import Contract
import Law
import Records
import Storage
import Synchronization

/// Counts the officers who read the data of unusually many persons today, for alerting.
///
/// The count is cached for some minutes, because it reads a month of daily totals for each busy officer.
package final class AuditedReadWatch: Sendable {
    private struct Count {
        /// Beginning of a count that has not ended, or end of the last one.
        var at: ContinuousClock.Instant
        /// Nil before the end of the first count.
        var officers: Int?
    }

    private let last = Mutex<Count?>(nil)

    package init() {}
    private static let age = Duration.seconds(600)

    /// Returns nil if the journal cannot be read, and before the end of the first count.
    package func officers(in journal: CentreAuditLog) -> Int? {
        officers { () throws(StorageError) in try journal.unusualReaders(on: SystemClock.today).count }
    }

    /// - Parameter count: can take long. Other callers get the last number meanwhile, and do not wait.
    func officers(counting count: () throws(StorageError) -> Int) -> Int? {
        let known = last.withLock { last -> Count? in
            if let known = last, ContinuousClock.now - known.at < Self.age { return known }
            last = Count(at: .now, officers: last?.officers)
            return nil
        }
        if let known { return known.officers }
        let officers = try? count()
        let counted = officers.map { Count(at: .now, officers: $0) }
        last.withLock { $0 = counted }
        return officers
    }
}

extension MetricFamily {
    package static func unusualLookers(_ count: Int) -> MetricFamily {
        MetricFamily(
            "esep_unusual_lookers", .gauge, "Officers who read the data of unusually many persons today.",
            [.init([], Double(count))])
    }
}
