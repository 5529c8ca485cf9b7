import Accounts
import Law
import Testing

@testable import LegalServices

/// Tests when the background task describes the notices of a watched person.
struct DescriptionQueueTests {
    private static let large = WatchedPerson.Key.person(SubjectNumber(1))
    private static let other = WatchedPerson.Key.person(SubjectNumber(2))

    @Test func aSeriesOfChangesCostsOneDescription() {
        let start = ContinuousClock.now
        var queue = DescriptionQueue(at: start)
        var described: [WatchedPerson.Key] = []
        for second in 0..<110 {
            var changed: Set<WatchedPerson.Key> = second < 100 ? [Self.large] : []
            if second == 50 { changed.insert(Self.other) }
            queue.note(changed: changed, at: start + .seconds(second))
            while let key = queue.next() { described.append(key) }
        }
        #expect(described == [Self.other, Self.large] && !queue.hasDue)
    }

    @Test func aWholeListIsDueAtOnceExceptForPersonsWhoChangeAgain() {
        let start = ContinuousClock.now
        var queue = DescriptionQueue(at: start)
        queue.replace(by: [Self.other, Self.large])
        queue.note(changed: [Self.large], at: start)
        let first = [queue.next(), queue.next()]
        #expect(first == [Self.other, nil])
        for periods in 1...2 { queue.note(changed: [], at: start + DescriptionQueue.period * periods) }
        let later = [queue.next(), queue.next()]
        #expect(later == [Self.large, nil])
    }
}
