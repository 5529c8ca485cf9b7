package import ArgumentParser
package import Contract
import Terminal

/// Result of a check in the form of a Nagios plugin: one line, and the exit status of its state.
package struct PluginResult: Hashable {
    package enum State: Int32 {
        case ok = 0
        case warning, critical, unknown
    }

    package var state: State
    /// Subject and state, text, and figures for charts.
    package var line: String

    /// - Parameter figures: values in the form `name=value`, with the unit after the value.
    package init(_ subject: String, _ state: State, _ text: String, figures: [String] = []) {
        self.state = state
        // A bar begins the figures, so the text must not have one.
        let signs = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).joined(separator: " ")
            .unicodeScalars.map { $0 == "|" ? "/" : $0 }
        let text = String(String.UnicodeScalarView(signs))
        let rest = figures.isEmpty ? "" : " | " + figures.joined(separator: " ")
        line = "\(subject) \("\(state)".uppercased()) - \(text)\(rest)"
    }

    /// Result of a check that got no answer. A refused caller learns nothing about the node.
    package init(_ subject: String, error: any Error) {
        switch error {
        case let problem as ProblemAnswer where problem.code == "no-leader":
            // The remedy names the voters that are down.
            self.init(subject, .critical, "\(problem.detail.text) \(problem.remedy.text)")
        case let problem as ProblemAnswer:
            let isMisdirected = [401, 403].contains(problem.status) || problem.code == "wrong-role"
            self.init(subject, isMisdirected ? .unknown : .critical, problem.detail.text)
        case let failure as Failure: self.init(subject, failure.exit == 64 ? .unknown : .critical, failure.sentence)
        default: self.init(subject, .unknown, "\(error)")
        }
    }

    /// Seconds after which a check gives up. A monitoring system ends it after ten.
    package static let patience: Int64 = 8

    package func say() throws(ExitCode) {
        Console.say(line)
        if state != .ok { throw ExitCode(state.rawValue) }
    }
}

extension PluginResult {
    /// Free space below which an operator should act, in bytes.
    private static let littleSpace: UInt64 = 1 << 30
    /// Difference from other clocks that the node itself reports, in milliseconds.
    private static let wrongClock: Int64 = 5 * 60_000

    /// Judges the state of a node.
    package init(_ node: NodeStatusAnswer) {
        let health = node.health
        let reason = health?.hindrance ?? node.reason
        var concerns: [String] = []
        if reason.isEmpty, let fault = node.partner?.reason, !fault.isEmpty {
            concerns.append("No second copy: \(fault).")
        }
        if node.diskFreeBytes < Self.littleSpace {
            concerns.append("Only \(DisplayText.bytes(node.diskFreeBytes)) of the disk are free.")
        }
        if let days = health?.lastContactSeconds.map({ $0 / 86_400 }), days >= Arrivals.silentDays {
            concerns.append("There was no connection to the centre for \(days) days.")
        }
        if let seconds = health?.stalledSeconds {
            concerns.append("There is a connection, but no waiting entry has reached the centre for \(seconds) s.")
        }
        if let ahead = health?.clockAheadMilliseconds, ahead.magnitude > Self.wrongClock {
            concerns.append("The clock is \(ahead.magnitude / 60_000) minutes \(ahead > 0 ? "fast" : "slow").")
        }
        let faults = node.lineFaults.map { fault in
            (text: "No connection to \(LinkFaultText.place(fault)): \(fault.reason).", isConcern: fault.needsOperator)
        }
        concerns += faults.filter(\.isConcern).map(\.text)
        concerns += node.warnings.filter { $0 != reason }
        // The alert rules rate the same problems as critical.
        var critical = reason.isEmpty ? [] : [reason.hasSuffix(".") ? reason : reason + "."]
        if !reason.isEmpty, let next = node.seating?.next, !next.isEmpty { critical.append(next) }
        if node.damage != nil { critical.append("A database is damaged.") }
        if node.unreadRecords ?? 0 > 0 { critical.append("Some records cannot be decrypted.") }
        let state: State = if !critical.isEmpty { .critical } else { concerns.isEmpty ? .ok : .warning }
        let first = critical.isEmpty ? ["\(node.name) is \(node.state)."] : critical
        let text = (first + concerns + faults.filter { !$0.isConcern }.map(\.text)).joined(separator: " ")
        self.init(
            "NODE", state, text,
            figures: [
                "disk_free=\(node.diskFreeBytes)B", "memory=\(node.residentBytes)B",
                "certificate=\(node.certificateDays)",
            ] + (node.copies.map { ["copies=\($0)"] } ?? []))
    }
}

extension PluginResult {
    /// Judges the state of the centre's group.
    package init(_ check: ClusterCheckAnswer) {
        let state: State =
            if check.live < check.quorum || !check.critical.isEmpty { .critical } else {
                check.tolerated == 0 || !check.warnings.isEmpty ? .warning : .ok
            }
        let text = "\(check.leader) leads, \(check.live) voters connected, quorum \(check.quorum)."
        let failures = check.failures.map { $0.hasSuffix(".") ? $0 : $0 + "." }
        let isFragile = check.tolerated == 0 && check.live >= check.quorum
        let risk: String? = isFragile ? "The failure of one voter would stop the centre." : nil
        let summary: [String] = [text, risk, check.arrivals].compactMap(\.self)
        self.init(
            "CENTRE", state, (check.critical + failures + summary + check.otherWarnings).joined(separator: " "),
            figures: ["live=\(check.live)", "quorum=\(check.quorum)", "tolerated=\(check.tolerated)"])
    }
}
