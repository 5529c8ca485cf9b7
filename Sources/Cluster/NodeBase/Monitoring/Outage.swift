package import Contract

/// State in which a node refuses its main work: registering at a territory, national requests at the centre.
/// `/readyz`, the metrics, the status and the Nagios checks all derive from this value.
package struct Outage: Hashable, Sendable {
    /// The worst cause comes first, and a cause comes before its effects.
    package enum Cause: Comparable, CaseIterable, Sendable {
        case hungDisk, damagedStore, rolledBack, fullDisk, wrongClock
        /// A territory's node is copied, fenced or closed, has a wrong clock, or lacks its required second copy.
        case readOnlyLog
        case notMember, indexing, noLeader, awaitingTerritories, derivingPersons, starting

        /// Value of `state` in the node's status.
        package var state: String {
            switch self {
            case .hungDisk, .rolledBack, .fullDisk, .wrongClock, .readOnlyLog, .noLeader: "read-only"
            case .damagedStore, .notMember, .indexing, .awaitingTerritories, .derivingPersons, .starting: "starting"
            }
        }
    }

    package var cause: Cause
    package var reason: String

    package init(_ cause: Cause, _ reason: String) { (self.cause, self.reason) = (cause, reason) }

    package static func worst(of outages: [Outage?]) -> Outage? {
        outages.compactMap(\.self).min { $0.cause < $1.cause }
    }
}

extension NodeStatusAnswer {
    /// Sets the state, its reason and the readiness together.
    package mutating func report(_ outage: Outage?) {
        (state, reason) = (outage?.cause.state ?? "serving", outage?.reason ?? "")
        health?.hindrance = outage?.reason
    }
}
