import Contract
import Metrics
import Synchronization

/// Counters and durations of this process, recorded through the interface of swift-metrics.
///
/// A process runs one node, so all its parts share one store. A library that uses swift-metrics appears here, too.
final class MetricStore: MetricsFactory {
    static let shared = MetricStore()
    /// Largest number of series. Later ones are not recorded, so that a label with many values cannot fill the memory.
    static let seriesMost = 4_000

    private struct Series: Hashable {
        var name: String
        var labels: [MetricFamily.Label]
    }

    private let series = Mutex<[Series: any RecordedSeries]>([:])

    /// Returns everything that was recorded, sorted by name and labels.
    ///
    /// - Parameter help: explanations by name.
    func families(help: [String: String]) -> [MetricFamily] {
        let recorded = series.withLock { Array($0) }.sorted { first, second in
            (first.key.name, first.key.labels.map(\.value).joined(separator: "\n"))
                < (second.key.name, second.key.labels.map(\.value).joined(separator: "\n"))
        }
        var families: [MetricFamily] = []
        for (key, value) in recorded {
            if families.last?.name != key.name {
                families.append(MetricFamily(key.name, value.kind, help[key.name] ?? "Recorded by a library.", []))
            }
            families[families.count - 1].samples += value.samples(key.labels)
        }
        return families
    }

    /// Returns the series with this name and these labels. Creates it if there is none yet, or returns a series that
    /// nobody reads if there are too many.
    private func found<Value: RecordedSeries>(
        _ label: String, ending: String, _ dimensions: [(String, String)], _ make: () -> Value
    ) -> Value {
        let name = Self.plain(label)
        let key = Series(
            name: name.hasSuffix(ending) ? name : name + ending,
            labels: dimensions.map { .init(Self.plain($0.0), $0.1) })
        return series.withLock { series in
            if let known = series[key] as? Value { return known }
            let value = make()
            if series[key] == nil, series.count < Self.seriesMost { series[key] = value }
            return value
        }
    }

    /// Returns the name with only the characters that Prometheus accepts.
    private static func plain(_ name: String) -> String {
        // Each request looks its series up, and the names of this program need no change.
        if name.utf8.allSatisfy(isPlain) { return name }
        return String(name.map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" })
    }

    private static func isPlain(_ byte: UInt8) -> Bool {
        switch byte {
        case 48...57, 65...90, 97...122, UInt8(ascii: "_"): true
        default: false
        }
    }

    func makeCounter(label: String, dimensions: [(String, String)]) -> any CounterHandler {
        found(label, ending: "_total", dimensions) { CountedSeries() }
    }

    func makeTimer(label: String, dimensions: [(String, String)]) -> any TimerHandler {
        found(label, ending: "_seconds", dimensions) { TimedSeries() }
    }

    func makeRecorder(label: String, dimensions: [(String, String)], aggregate: Bool) -> any RecorderHandler {
        found(label, ending: "", dimensions) { LastValueSeries() }
    }

    // A series stays until the process ends, because Prometheus expects that counters never disappear.
    func destroyCounter(_ handler: any CounterHandler) {}
    func destroyTimer(_ handler: any TimerHandler) {}
    func destroyRecorder(_ handler: any RecorderHandler) {}
}

/// Values of one name with one set of labels.
protocol RecordedSeries: Sendable {
    var kind: MetricFamily.Kind { get }
    func samples(_ labels: [MetricFamily.Label]) -> [MetricFamily.Sample]
}

final class CountedSeries: CounterHandler, RecordedSeries {
    private let count = Atomic<Int64>(0)
    let kind = MetricFamily.Kind.counter

    func increment(by amount: Int64) { count.wrappingAdd(amount, ordering: .relaxed) }
    func reset() { count.store(0, ordering: .relaxed) }

    func samples(_ labels: [MetricFamily.Label]) -> [MetricFamily.Sample] {
        [.init(labels, Double(count.load(ordering: .relaxed)))]
    }
}

/// Last recorded value.
final class LastValueSeries: RecorderHandler, RecordedSeries {
    private let value = Mutex<Double>(0)
    let kind = MetricFamily.Kind.gauge

    func record(_ value: Int64) { record(Double(value)) }
    func record(_ value: Double) { self.value.withLock { $0 = value } }

    func samples(_ labels: [MetricFamily.Label]) -> [MetricFamily.Sample] { [.init(labels, value.withLock { $0 })] }
}

/// Histogram of durations.
final class TimedSeries: TimerHandler, RecordedSeries {
    /// Upper bounds of the buckets, in nanoseconds: from a fast sync to a request that somebody gives up.
    static let bounds: [Int64] = [
        500_000, 1_000_000, 2_500_000, 5_000_000, 10_000_000, 25_000_000, 50_000_000, 100_000_000, 250_000_000,
        500_000_000, 1_000_000_000, 2_500_000_000, 5_000_000_000, 10_000_000_000, 30_000_000_000,
    ]

    private struct State {
        /// Number of durations in each bucket. The last bucket has no bound.
        var counts = [UInt64](repeating: 0, count: TimedSeries.bounds.count + 1)
        var nanoseconds: Double = 0
    }

    private let state = Mutex(State())
    let kind = MetricFamily.Kind.histogram

    func recordNanoseconds(_ duration: Int64) {
        let bucket = Self.bounds.firstIndex { duration <= $0 } ?? Self.bounds.count
        state.withLock { state in
            state.counts[bucket] += 1
            state.nanoseconds += Double(duration)
        }
    }

    func samples(_ labels: [MetricFamily.Label]) -> [MetricFamily.Sample] {
        let state = state.withLock { $0 }
        var total: UInt64 = 0
        var samples: [MetricFamily.Sample] = []
        for (count, bound) in zip(state.counts, Self.bounds.map { Double($0) / 1e9 } + [.infinity]) {
            total += count
            let limit = MetricFamily.Label("le", MetricFamily.digits(bound))
            samples.append(.init(ending: "_bucket", labels + [limit], Double(total)))
        }
        samples.append(.init(ending: "_sum", labels, state.nanoseconds / 1e9))
        samples.append(.init(ending: "_count", labels, Double(total)))
        return samples
    }
}
