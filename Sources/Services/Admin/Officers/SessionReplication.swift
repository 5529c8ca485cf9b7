import Consensus
import NodeBase
import Replication
import Roles
import StoreBase
import Synchronization
import Wire

/// Replication of sessions among the members of the centre. It bypasses Raft, because operators must be able to sign
/// in and out without a quorum.
extension OfficerRounds {
    private static let sessionInterval = Duration.milliseconds(200)
    /// Rounds after which a member gets all sessions again, in case it restarted between two rounds.
    private static let roundsPerFullCopy = 300

    /// Runs one sender for each connected member until the task is cancelled, so that a slow member delays no other.
    package func replicateSessions() async {
        let served = Mutex<Set<ReplicaID>>([])
        await withDiscardingTaskGroup { group in
            while (try? await Task.sleep(for: Self.sessionInterval)) != nil {
                for peer in sessionPeers where served.withLock({ $0.insert(peer).inserted }) {
                    group.addTask { @Sendable in
                        await sendSessions(to: peer)
                        served.withLock { _ = $0.remove(peer) }
                    }
                }
            }
        }
    }

    private var sessionPeers: [ReplicaID] {
        peers.connected().filter { node.published.isMember($0) }
    }

    /// Sends all sessions, then their changes. Returns at the first failure.
    private func sendSessions(to peer: ReplicaID) async {
        var cursor: UInt64 = 0
        for _ in 0..<Self.roundsPerFullCopy {
            guard sessionPeers.contains(peer) else { return }
            let now = signIns.parts.moment().steadyMilliseconds
            let next = signIns.state.withLock { $0.sessions.updates(after: cursor, at: now) }
            if !next.updates.isEmpty {
                let response = await peers.ask(peer, OfficerQuestion.sessions(next.updates).bytes)
                guard response == OfficerQuestion.done else { return }
            }
            cursor = next.cursor
            do { try await Task.sleep(for: Self.sessionInterval) } catch { return }
        }
    }
}
