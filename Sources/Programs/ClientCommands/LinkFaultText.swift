package import Contract

/// Describes failed connections to the centre's addresses.
package enum LinkFaultText {
    /// Title of a row.
    package static let title = "no connection"

    /// Returns a text such as `centre-2 at 10.0.0.2:7510 since 2026-12-22 18:04:11 (UTC+5): no program listens there`.
    package static func text(_ fault: LineFaultAnswer) -> String {
        "\(place(fault)) since \(LocalTime.text(fault.since)) (UTC+5): \(fault.reason)"
    }

    /// Returns one line for each fault.
    static func lines(_ faults: [LineFaultAnswer]) -> String {
        faults.map { "\n\(title) to \(text($0))" }.joined()
    }

    static func place(_ fault: LineFaultAnswer) -> String {
        fault.node.isEmpty ? fault.address : "\(fault.node) at \(fault.address)"
    }
}

extension LineFaultAnswer {
    /// True if the fault does not end by itself. A territory can also be without a line for days, which is normal.
    var needsOperator: Bool {
        switch Cause(rawValue: cause) {
        case .unknownHost, .notOfCentre, .certificate, .clock, .rejected: true
        case .refused, .noAnswer, .notLeader, nil: false
        }
    }
}
