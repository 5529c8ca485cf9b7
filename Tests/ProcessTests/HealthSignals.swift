import TestSupport
import Testing

extension Seat {
    /// Waits for an outage, and checks that the probe, the metrics, the status and the Nagios check all report it.
    func expectOutage(_ reason: String, state: String) throws {
        func get(_ path: String) throws -> RawHTTP { try RawHTTP.exchange(socket: socket, "GET", path) }
        try untilTrue("\(name) is unready") { try get("/readyz").status == 503 }
        try untilTrue("\(name) reports: \(reason)") { try nodeStatus()["reason"].text?.contains(reason) == true }
        let status = try nodeStatus()
        #expect(status["state"].text == state && status["health"]["ready"].flag == false, "\(status)")
        let metrics = String(decoding: try get("/metrics").body, as: UTF8.self)
        #expect(metrics.contains("\nesep_ready 0\n") && metrics.contains("esep_state{state=\"\(state)\"} 1\n"))
        let check = try run(["node", "status", "--nagios"])
        let start = "NODE CRITICAL - " + (status["reason"].text ?? "").prefix(16)
        #expect(check.status == 2 && check.output.hasPrefix(start), "\(check)")
    }

    /// Checks that the cluster's Nagios check is critical, and begins with this reason.
    func expectCentreOutage(_ reason: String) throws {
        let check = try run(["cluster", "check", "--nagios"])
        #expect(check.status == 2 && check.output.hasPrefix("CENTRE CRITICAL - " + reason), "\(check)")
    }
}
