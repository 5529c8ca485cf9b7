package import Admin
package import CentreState
import Consensus
import Contract
import Law
import NodeBase
import Records
package import Replication
import Roles
package import Storage
import Wire

/// Nodes that have held restricted data, and how far each of them has carried out the act.
///
/// A territory that has ever had a node counts until it has confirmed. The leader can have started a moment ago, and
/// has then heard of no territory yet.
package struct PersonalHolders {
    /// Name for the error of a closure. The compiler does not count such an error as a use of its import.
    package typealias Failure = StorageError

    let store: CentreStore
    let node: CentreNode
    let peers: Peers
    let overview: TerritoryOverview
    /// Last order that this node has carried out.
    let erased: @Sendable () throws(Failure) -> UInt64

    package init(
        store: CentreStore, node: CentreNode, peers: Peers, overview: TerritoryOverview,
        erased: @escaping @Sendable () throws(Failure) -> UInt64
    ) {
        self.store = store
        self.node = node
        self.peers = peers
        self.overview = overview
        self.erased = erased
    }

    static let done = "done"
    private static let waiting = "waiting"
    private static let offline = "offline"
    private static let closed = "closed"

    /// Progress of all nodes, as they last reported it.
    struct View {
        /// Last order of each member of the centre; nil for a node without a connection.
        var members: [(name: String, erased: UInt64?)]
        var territories: [Territory]
        /// Matters that hide late cards, each with the matter that has closed the other data of the person.
        var lateBlocks: [UInt32: UInt32]
        /// Matters whose persons are not recognised on new cards.
        var forgotten: Set<UInt32>
        /// Nodes with backups of keys, each with the time of the oldest one; nil if its program does not tell.
        var keyBackups: [(node: String, milliseconds: UInt64?)]
        var destructions: [UInt32: Stamp]

        /// Returns the nodes with a backup of keys that is older than the destruction of a matter.
        func keyBackups(before matter: PersonalRegister.Matter) -> [PersonalMatterAnswer.KeyBackup] {
            let act = destructions[matter.number]?.milliseconds ?? .max
            return keyBackups.filter { $0.milliseconds ?? 0 <= act }.map { node, milliseconds in
                .init(node: node, madeAt: milliseconds.map { Moments.text(milliseconds: $0) })
            }
        }
    }

    struct Territory {
        var code: String
        var isConnected: Bool
        /// True if an act has closed the body or all its nodes.
        var isClosed: Bool
        /// Position up to which all its nodes have taken the downlink.
        var taken: DownlinkPosition

        fileprivate func holder(isDone: Bool) -> PersonalMatterAnswer.Holder {
            PersonalMatterAnswer.Holder(
                name: code, state: isDone ? done : isClosed ? closed : isConnected ? waiting : offline)
        }
    }

    func view() throws(NodeError) -> View {
        let (own, lateBlocks, forgotten) = try NodeError.translating { () throws(StorageError) in
            (try erased(), try store.personalData.blocksOfLateCards(), try store.personalData.forgotten())
        }
        let published = node.published
        let members = (published.membership?.members ?? []).map { member -> (String, UInt64?) in
            if member == peers.own.replica { return (peers.own.name, own) }
            return (peers.name(of: member) ?? "number \(member.number)", peers.lastState(of: member)?.erased)
        }
        let watched = try overview.seats()
        let seats = Dictionary(grouping: watched, by: \.territory).sorted { $0.key < $1.key }
        let territories = seats.map { code, seats in
            Territory(
                code: code, isConnected: seats.allSatisfy { published.contacts[$0.author]?.isConnected ?? false },
                isClosed: !seats.contains(where: \.isInUse),
                taken: seats.map { published.downlinksTaken[$0.author] ?? 0 }.min() ?? 0)
        }
        return View(
            members: members, territories: territories, lateBlocks: lateBlocks, forgotten: forgotten,
            keyBackups: keyBackups(of: published.membership?.members ?? [], watched),
            destructions: try NodeError.translated(store.erasures.stamps()))
    }

    private func keyBackups(
        of members: some Sequence<ReplicaID>, _ seats: [CentreSeat]
    ) -> [(node: String, milliseconds: UInt64?)] {
        var backups: [(node: String, milliseconds: UInt64?)] = members.map { member in
            let name = member == peers.own.replica ? peers.own.name : peers.name(of: member)
            return (name ?? "number \(member.number)", peers.oldestKeys(at: member))
        }
        for seat in seats {
            guard let report = overview.reports.report(of: seat.name, in: seat.territory) else { continue }
            let oldest = UInt64(clamping: NodeReportAnswer.milliseconds(report.oldestKeys) ?? 0)
            backups.append((seat.name, report.hidesKeyBackups ? nil : oldest))
        }
        return backups.filter { $0.milliseconds != 0 }
    }

    /// Returns the state of each node of the centre, and of each territory, after a destruction.
    func states(
        of matter: PersonalRegister.Matter, _ view: View
    ) throws(NodeError) -> (centre: [PersonalMatterAnswer.Holder], territories: [PersonalMatterAnswer.Holder]) {
        let (last, holders) = try NodeError.translating { () throws(StorageError) in
            (try store.erasures.last(of: matter.number)?.number, try store.erasures.holders(of: matter))
        }
        let centre = view.members.map { member in
            let state = member.erased.map { $0 >= last ?? 0 ? Self.done : Self.waiting } ?? Self.offline
            return PersonalMatterAnswer.Holder(name: member.name, state: state)
        }
        let territories = view.territories.compactMap { territory in
            holders[territory.code].map { territory.holder(isDone: $0) }
        }
        return (centre, territories)
    }

    /// Returns for each territory whether its node hides the data of a block. A closed body shows no personal data.
    func hiding(
        _ matter: PersonalRegister.Matter, _ view: View
    ) throws(NodeError) -> [PersonalMatterAnswer.Holder] {
        let open = view.territories.filter { !$0.isClosed }
        let showing = try NodeError.translating { () throws(StorageError) in
            try store.personalData.territories(
                awaiting: matter, after: open.map { (territory: $0.code, taken: $0.taken) })
        }
        return open.map { $0.holder(isDone: !showing.contains($0.code)) }
    }
}
