package import Contract
import Law
import Metrics

/// Measuring points of a node. Each costs far less than the work that it measures.
package enum Instruments {
    private static let turn = Timer(label: "esep_turn_duration_seconds", factory: MetricStore.shared)
    private static let commit = Timer(label: "esep_commit_duration_seconds", factory: MetricStore.shared)
    private static let registered = Counter(label: "esep_documents_registered_total", factory: MetricStore.shared)
    private static let repeated = Counter(label: "esep_documents_repeated_total", factory: MetricStore.shared)
    private static let differences = Counter(label: "esep_state_differences_total", factory: MetricStore.shared)
    private static let followerReads = Counter(label: "esep_follower_reads_total", factory: MetricStore.shared)

    /// Explanation of each name. `OPERATION` is an id of `ops/docs/reference/http-api.md`.
    package static let help = [
        "esep_turn_duration_seconds": "Duration of event-loop iterations that wrote data.",
        "esep_commit_duration_seconds": "Time that event-loop iterations waited for the disk.",
        "esep_documents_registered_total": "Documents registered.",
        "esep_documents_repeated_total": "Resubmitted documents that were already registered.",
        "esep_documents_refused_total": "Refused documents by the first letter of the rule's code.",
        "esep_state_differences_total": "Times that this node found derived data to differ between voters.",
        "esep_follower_reads_total": "Requests that this node served from its own store as a follower or learner.",
        "esep_resource_calls_total": "Calls of the information exchange by resource.",
        "esep_resource_failures_total": "Calls that left a resource unavailable, by resource.",
        "esep_requests_total": "Completed requests by operation and HTTP status.",
        "esep_request_duration_seconds": "Request latency until the end of the response, by operation.",
        "esep_log_messages_total": "Log messages by level.",
    ]

    /// Lets libraries that use swift-metrics record into the same store. Call it once, before the node starts.
    package static func begin() { MetricsSystem.bootstrap(MetricStore.shared) }

    /// Returns everything that was measured since the start of the process.
    package static var families: [MetricFamily] {
        // A counter must exist before its first event, or Prometheus does not notice that event.
        for timer in [turn, commit] { _ = timer }
        for counter in [registered, repeated, differences, followerReads] { counter.increment(by: 0) }
        for letter in ["D", "J", "P", "V"] { refused(letter).increment(by: 0) }
        for level in ["warning", "error", "critical"] { logged(level).increment(by: 0) }
        return MetricStore.shared.families(help: help)
    }

    /// Notes a turn that stored something, and the part of it in which the disk stored.
    package static func note(turn whole: Duration, commit part: Duration) {
        turn.recordNanoseconds(whole.nanoseconds)
        commit.recordNanoseconds(part.nanoseconds)
    }

    /// Counts a difference between the derived tables of the centre's members.
    package static func noteDifference() { differences.increment() }

    package static func noteFollowerRead() { followerReads.increment() }

    package static func note(callOf resource: String, hasFailed: Bool) {
        let (labels, store) = ([("resource", resource)], MetricStore.shared)
        Counter(label: "esep_resource_calls_total", dimensions: labels, factory: store).increment()
        Counter(label: "esep_resource_failures_total", dimensions: labels, factory: store)
            .increment(by: hasFailed ? 1 : 0)
    }

    /// Counts the outcomes of submitted documents.
    package static func count(_ outcomes: [SubmissionOutcome]) {
        var (new, old) = (0, 0)
        for outcome in outcomes {
            switch outcome {
            case .registered: new += 1
            case .repeated: old += 1
            case .refused(let problems): refused(String(problems.first?.code.prefix(1) ?? "")).increment()
            case .sound: break
            }
        }
        if new > 0 { registered.increment(by: new) }
        if old > 0 { repeated.increment(by: old) }
    }

    private static func refused(_ letter: String) -> Counter {
        Counter(label: "esep_documents_refused_total", dimensions: [("class", letter)], factory: MetricStore.shared)
    }

    package static func note(request operation: String, status: Int, _ duration: Duration) {
        let store = MetricStore.shared
        let labels = [("operation", operation), ("status", "\(status)")]
        Counter(label: "esep_requests_total", dimensions: labels, factory: store).increment()
        Timer(label: "esep_request_duration_seconds", dimensions: [labels[0]], factory: store)
            .recordNanoseconds(duration.nanoseconds)
    }

    package static func note(logMessage level: String) { logged(level).increment() }

    private static func logged(_ level: String) -> Counter {
        Counter(label: "esep_log_messages_total", dimensions: [("level", level)], factory: MetricStore.shared)
    }
}

extension Duration {
    fileprivate var nanoseconds: Int64 { components.seconds * 1_000_000_000 + components.attoseconds / 1_000_000_000 }
}
