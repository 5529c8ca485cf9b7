package import Contract
import Law
import Roles
import Uplink

/// State of replication to the partner node after a turn, for status, reports and responses to clerks.
package struct PartnerReplicationStatus: Sendable {
    private let pairing: Pairing
    private let requiresCopy: Bool
    /// Log of the present or the last partner; nil while the centre has named none.
    private let log: LogCopyProgress?

    /// Returns nil for a node that only listens, and whose territory has no other node. It misses no partner.
    init?(_ role: Territory) {
        guard let pairing = role.pairing, let settings = role.partnerSettings else { return nil }
        let logs = role.state.formers.lazy.filter { $0.kind == .partner }
        log = logs.first { $0.author == pairing.partner } ?? logs.last
        guard log != nil || settings.dials || settings.requiresCopy else { return nil }
        self.pairing = pairing
        requiresCopy = settings.requiresCopy
    }

    package var copies: Int { pairing.copies }

    /// Time since which new documents are stored on one node only, in Unix milliseconds; nil while they are on two.
    var oneCopySince: UInt64? { copies < 2 ? pairing.sinceMilliseconds : nil }

    package var answer: PartnerAnswer {
        var answer = PartnerAnswer(
            node: log?.name ?? "", state: pairing.phase.rawValue,
            oneCopySince: oneCopySince.map { Moments.text(milliseconds: $0) }, reason: pairing.reason ?? "",
            requiredCopies: requiresCopy ? 2 : 1)
        answer.backlog = log.map { $0.held - min($0.held, $0.frontier?.index ?? 0) } ?? 0
        answer.lastContact = pairing.heardMilliseconds.map { Moments.text(milliseconds: $0) }
        return answer
    }

    /// Warnings that need the operator's action.
    package var warnings: [String] {
        let single = "New numbers have one copy, because the partner node is away or behind."
        let clock = "The clocks of this node and its partner differ. Set the wrong one."
        return (copies < 2 && !requiresCopy ? [single] : []) + (pairing.clockOffset == nil ? [] : [clock])
    }
}
