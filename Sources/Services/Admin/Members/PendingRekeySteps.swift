import CentreState
import Consensus
import Contract
import Law
import NodeBase
import Records
import Replication
import Roles
import StoreBase
import Vault

/// Steps that remain after a CA rotation. Until all are done, a stolen centre node still gives access, or a node cannot
/// be restored.
struct PendingRekeySteps {
    /// Node of a territory that is in use.
    struct Seat {
        var name: String
        /// Digest of the node's key, in hexadecimal.
        var key: String
        /// Time of the last backup that the node has reported, in Unix milliseconds.
        var backup: UInt64 = 0
    }

    var authority: AuthorityRegister
    var officers: OfficerRegister
    var progress: RekeyingProgress
    var seats: [Seat]
    /// Connected members of the centre, with the time of the last backup of their keys.
    var members: [(name: String, backup: UInt64)]
    var today: Day

    /// Number of names in one warning.
    private static let namedMost = 25

    /// Sentences about the open steps, each with the names that are left and the command.
    var warnings: [String] {
        guard authority.last != nil else { return [] }
        let refused = seats.filter { authority.isRefused($0.key) }
        let trusting = seats.filter { authority.mayRenew($0.key) }
        // A node that has joined since is noted as renewed at its first connection, too.
        let unsaved = seats.filter { seat in progress.renewals[seat.name].map { seat.backup < $0 } ?? false }
        let unsavedMembers = members.filter { $0.backup < progress.replaced }.map(\.name)
        let exposed = officers.list.filter { officers.isExposed($0.login) && $0.to.map { today <= $0 } ?? true }
        let bundles = "The centre still opens bundles with a key from before the new authority. "
        return [
            Self.step(
                "These nodes still trust the former authority", trusting.map(\.name),
                "Connect them, or carry a bundle and its receipt there and back."),
            Self.step(
                "These nodes got no certificate of the new authority", refused.map(\.name),
                "Give their territories other nodes: `esep territory reseat`."),
            Self.step(
                "These officers were not reset since the new authority", exposed.map(\.login),
                "Run `esep officer reset-list --exposed`; for the two operators who decide it, `esep officer reset`."),
            progress.hasOldBundleKey ? bundles + "Run `esep bundle rekey --close`." : nil,
            Self.step(
                "These nodes have no backup with the new authority", unsavedMembers + unsaved.map(\.name),
                "Run `esep backup create --keys-to` at each."),
        ].compactMap(\.self)
    }

    private static func step(_ fact: String, _ names: [String], _ advice: String) -> String? {
        guard !names.isEmpty else { return nil }
        let more = names.count > namedMost ? " and \(names.count - namedMost) more" : ""
        return "\(fact): \(names.prefix(namedMost).joined(separator: ", "))\(more). \(advice)"
    }
}

extension MemberOperations {
    /// Warnings about the steps that are left after the last replacement of the authority.
    package var theftWarnings: [String] {
        do throws(NodeError) { return try theftRemains()?.warnings ?? [] } catch { return [error.description] }
    }

    private func theftRemains() throws(NodeError) -> PendingRekeySteps? {
        let law = decisions.law.current
        guard law.authority.last != nil else { return nil }
        let seats = try NodeError.translated(store.seats()).filter(\.isInUse).compactMap { seat in
            let backup = overview.reports.report(of: seat.name, in: seat.territory)?.backup?.succeededAt
            // Reports have whole seconds.
            let milliseconds = NodeReportAnswer.milliseconds(backup).map { UInt64(max(0, $0)) + 999 } ?? 0
            return seat.key.map { PendingRekeySteps.Seat(name: seat.name, key: $0.hex, backup: milliseconds) }
        }
        let members = (node.published.membership?.members ?? []).compactMap { member in
            peers.keysSaved(at: member).map { (peers.name(of: member) ?? "number \(member.number)", $0) }
        }
        return PendingRekeySteps(
            authority: law.authority, officers: law.officers,
            progress: try NodeError.translated(store.rekeyingProgress()), seats: seats,
            members: members, today: SystemClock.today
        )
    }
}
