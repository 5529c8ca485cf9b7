import Consensus
package import Replication
import Wire

/// Wait of a follower for the entries that its leader has committed.
///
/// A follower checks passwords and tokens itself, but applies a decision some ticks after the leader has answered.
package enum LeaderCommit {
    /// Question to the leader. The answer is its commit index in decimal digits.
    package static let question = Array("committed\n".utf8)
    /// Longest wait. Operators must be able to sign in while the leader or this node's disk hangs.
    private static let patience = Duration.seconds(3)

    package static func answer(at node: CentreNode) -> [UInt8] { Array(String(node.published.committed.number).utf8) }

    /// Returns when the node has applied these entries, or after `patience`.
    static func awaitApplied(at node: CentreNode, _ peers: Peers) async {
        guard let standing = node.published.standing, standing.role != .leader, let leader = standing.leader
        else { return }
        // A task group would wait for `ask`, which cannot be cancelled.
        let (waiting, end) = AsyncStream<Void>.makeStream()
        let following = Task {
            defer { end.finish() }
            guard let answer = await peers.ask(leader, question),
                let committed = UInt64(String(decoding: answer, as: UTF8.self))
            else { return }
            while node.published.applied.number < committed { try await Task.sleep(for: .milliseconds(10)) }
        }
        let timer = Task {
            try await Task.sleep(for: patience)
            end.finish()
        }
        for await _ in waiting {}
        following.cancel()
        timer.cancel()
    }
}
