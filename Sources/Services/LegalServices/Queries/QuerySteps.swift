import Contract
import Law
import NodeBase
import Reports

/// Ranges into which a time group divides the periods of a query. Ranges with equal keys are compared.
struct QuerySteps {
    /// Ranges of each period, by key. Keys ascend with time.
    private(set) var ranges: [[Int64: ClosedRange<Int64>]] = []

    /// Returns nil if there are too many ranges.
    init?(_ spans: [ClosedRange<Int64>], by bucket: FactBucket) {
        let starts = spans.map { Day(Int32(clamping: $0.lowerBound)) }
        for (span, start) in zip(spans, starts) {
            var (own, next): ([Int64: ClosedRange<Int64>], Int64) = ([:], span.lowerBound)
            while next <= span.upperBound {
                guard own.count < QueryRequest.cellsMost else { return nil }
                let range = bucket.range(holding: next)
                own[Int64(Self.key(of: Day(Int32(clamping: next)), since: start, among: starts, bucket) ?? own.count)] =
                    range
                next = range.upperBound + 1
            }
            ranges.append(own)
        }
    }

    /// Returns a key by the day of the month or the number of the week; nil if only positions can be compared.
    private static func key(of day: Day, since start: Day, among starts: [Day], _ bucket: FactBucket) -> Int? {
        let (civil, first) = (day.civil, start.civil)
        let isSameDay = starts.allSatisfy { $0.civil.day == first.day }
        if bucket == .day, isSameDay {
            return ((civil.year - first.year) * 12 + civil.month - first.month) * 32 + civil.day
        }
        guard bucket == .week else { return nil }
        let week = FactBucket.isoWeek(of: day)
        if isSameDay, starts.allSatisfy({ $0.civil.month == first.month }) {
            return (week.year - first.year) * 64 + week.number
        }
        let firstWeek = FactBucket.isoWeek(of: start)
        guard starts.allSatisfy({ FactBucket.isoWeek(of: $0).number == firstWeek.number }) else { return nil }
        return (week.year - firstWeek.year) * 64 + week.number
    }
}
