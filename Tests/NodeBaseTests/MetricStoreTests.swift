import Contract
import Metrics
@testable import NodeBase
import Testing

/// Tests of the metrics that the node and its libraries record through swift-metrics.
struct MetricStoreTests {
    /// Reading the journal of a month can take longer than the pause between two requests for the metrics.
    @Test func nobodyWaitsWhileLooksAreCounted() {
        let watch = AuditedReadWatch()
        let first = watch.officers(counting: {
            #expect(watch.officers(counting: { 9 }) == nil, "there is no number yet")
            return 3
        })
        #expect(first == 3)
        #expect(watch.officers(counting: { 9 }) == 3, "the number is kept")
    }

    @Test func countersAndLastValuesHaveNamesThatPrometheusAccepts() {
        let store = MetricStore()
        Counter(label: "http.server.requests", dimensions: [("http.route", "/a")], factory: store).increment(by: 2)
        Counter(label: "http.server.requests", dimensions: [("http.route", "/a")], factory: store).increment()
        Gauge(label: "pool-size", factory: store).record(7)
        #expect(
            MetricFamily.text(of: store.families(help: ["pool_size": "Connections."])) == """
                # HELP http_server_requests_total Recorded by a library.
                # TYPE http_server_requests_total counter
                http_server_requests_total{http_route="/a"} 3
                # HELP pool_size Connections.
                # TYPE pool_size gauge
                pool_size 7

                """)
    }

    @Test func bucketsOfADurationCountAllShorterOnes() {
        let store = MetricStore()
        let timer = Timer(label: "wait", factory: store)
        for milliseconds in [1, 3, 3, 70_000] { timer.recordMilliseconds(milliseconds) }
        let text = MetricFamily.text(of: store.families(help: [:]))
        for line in [
            "wait_seconds_bucket{le=\"0.0005\"} 0", "wait_seconds_bucket{le=\"0.001\"} 1",
            "wait_seconds_bucket{le=\"0.005\"} 3", "wait_seconds_bucket{le=\"30\"} 3",
            "wait_seconds_bucket{le=\"+Inf\"} 4", "wait_seconds_sum 70.007", "wait_seconds_count 4",
        ] {
            #expect(text.contains(line + "\n"), "\(line) is missing in\n\(text)")
        }
    }

    @Test func aLabelWithManyValuesCannotFillTheMemory() {
        let store = MetricStore()
        for number in 0..<(MetricStore.seriesMost + 50) {
            Counter(label: "asked", dimensions: [("by", "\(number)")], factory: store).increment()
        }
        #expect(store.families(help: [:]).first?.samples.count == MetricStore.seriesMost)
    }

    @Test func everyInstrumentIsExplainedAndPresentBeforeItsFirstEvent() {
        let families = Instruments.families
        for family in families where family.name.hasPrefix("esep_") {
            #expect(Instruments.help[family.name] == family.help, "\(family.name)")
        }
        for name in ["esep_commit_duration_seconds", "esep_documents_registered_total", "esep_log_messages_total"] {
            #expect(families.contains { $0.name == name }, "\(name)")
        }
        let refused = families.first { $0.name == "esep_documents_refused_total" }?.samples.flatMap(\.labels) ?? []
        // The classes of the rules that refuse a document.
        #expect(Set(refused.map(\.value)).isSuperset(of: ["D", "J", "P", "V"]))
    }
}
