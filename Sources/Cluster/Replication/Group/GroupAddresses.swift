package import CentreState
package import Consensus
package import Logging
package import NodeBase
import Records
import Roles
import Storage
import Synchronization
package import Wire

/// Names and addresses of the centre's nodes. This node learns them from the log, and sends them to the territories.
package final class GroupAddresses: Sendable {
    private let directory: NodeDirectory
    private let store: CentreStore
    private let node: CentreNode
    private let acts: CentreActs
    private let peers: Peers
    private let logger: Logger

    private struct State {
        var recovery: CentreStore.StoredRecovery?
        /// Address at which this node listens after its next start. Territories and the other nodes of the centre learn
        /// the address before the node moves.
        var next: String
    }

    private let state: Mutex<State>

    package init(
        _ directory: NodeDirectory, store: CentreStore, acts: CentreActs, peers: Peers, logger: Logger
    ) throws(NodeError) {
        self.directory = directory
        self.store = store
        node = acts.node
        self.acts = acts
        self.peers = peers
        self.logger = logger
        let recovery = try NodeError.translated(store.lastRecovery())
        state = Mutex(State(recovery: recovery, next: peers.own.address))
    }

    /// Generation of the centre, as far as this node has applied the log.
    var generation: UInt32 { state.withLock { $0.recovery?.generation ?? 0 } }

    /// Address at which this node listens after its next start; empty if it stays the same.
    var next: String {
        let next = state.withLock { $0.next }
        return next == peers.own.address ? "" : next
    }

    func ownState() -> PeerState {
        let published = node.published
        let recovery = state.withLock { $0.recovery }
        return PeerState(
            replica: peers.own.replica, name: peers.own.name, address: peers.own.address,
            applied: published.applied, term: published.standing?.term ?? 0, leader: published.standing?.leader,
            generation: recovery?.generation ?? 0, recoveredMilliseconds: recovery?.milliseconds ?? 0)
    }

    /// Returns the addresses of the centre's nodes for territories. The leader is the first, or this node if it knows
    /// no leader. The last ones can be addresses at which nodes listen only after their next start.
    package func map(_ standing: Replica.RoleStatus?) -> CentreMap {
        let members = node.published.membership?.members ?? [peers.own.replica]
        let first = standing?.leader ?? peers.own.replica
        let order = members.sorted { ($0 == first ? 0 : 1, $0) < ($1 == first ? 0 : 1, $1) }
        var addresses: [String] = []
        // A stored address can be a wildcard.
        for address in order.compactMap({ peers.address(of: $0) }) + [next] + nextOfOthers()
        where HostAndPort.isDialable(address) && !addresses.contains(address) {
            addresses.append(address)
        }
        return CentreMap(
            addresses: addresses, isLeader: standing?.role == .leader, generation: generation)
    }

    /// Returns the addresses at which the other connected members listen only after their next start.
    private func nextOfOthers() -> [String] {
        let members = node.published.membership?.members ?? []
        return members.compactMap { peers.lastState(of: $0)?.nextAddress }.filter { !$0.isEmpty }
    }

    /// Learns the members from the log, informs the territories and checks the addresses, at intervals.
    func watch() async {
        var sent: CentreMap?
        while !Task.isCancelled {
            do {
                try learnMembers()
                let published = node.published
                let map = map(published.standing)
                if map != sent {
                    sent = map
                    node.lines.broadcast(.centre(map))
                }
                if published.standing?.role == .leader { try await writeAddresses() }
                for peer in peers.connected() where node.published.isRetired(peer) {
                    peers.close(peer, reason: "number \(peer) is no member of the centre any more")
                }
                try await Task.sleep(for: .milliseconds(300))
            } catch is CancellationError {
                return
            } catch {
                logger.debug("the members or addresses of the group cannot be updated now: \(error)")
                try? await Task.sleep(for: .seconds(1))
            }
        }
    }

    private func learnMembers() throws(StorageError) {
        let members = try store.members()
        peers.learn(
            members.map { .init(replica: $0.replica, name: $0.name, address: $0.address) },
            retired: Set(members.map(\.replica).filter(node.published.isRetired)))
        let held = try store.lastRecovery()
        state.withLock { $0.recovery = held }
        // The operator may be editing an unreadable file. It is read again within a second.
        if let written = try? NodeConfiguration.load(directory) {
            state.withLock { $0.next = HostAndPort.announced(written.listen ?? "") }
            // If all nodes move together, the log has only their old addresses, and no node can write the new ones.
            let next = nextOfOthers()
            if !Set(next).isSubset(of: written.centre) {
                _ = try? NodeConfiguration.change(directory) { $0.add(centre: next) }
            }
        }
    }

    /// Writes changed or missing addresses of members to the Raft log. Only the leader calls this.
    private func writeAddresses() async throws {
        let written = Dictionary(uniqueKeysWithValues: try store.members().map { ($0.replica, $0) })
        var wanted = [(peers.own.replica, peers.own.name, peers.own.address)]
        for member in node.published.membership?.members ?? [] {
            if let state = peers.lastState(of: member) { wanted.append((member, state.name, state.address)) }
        }
        for (member, name, address) in wanted
        where !address.isEmpty && written[member]?.address != address || written[member]?.name != name {
            let entry = ControlEntry.member(
                action: "listens", number: member.number, name: name, address: address, officer: name)
            _ = try await acts.commit([.control(entry)])
        }
    }
}
