import NodeBase
import Replication

extension CentreService {
    var followerReads: FollowerReads { FollowerReads(acts: acts, peers: peers, lead: lead, states: states) }

    func readAtFollower<Value: Sendable>(_ body: @Sendable () async -> Value?) async -> Value? {
        await followerReads.read(body)
    }

    func readWithoutForwarding<Value: Sendable>(_ body: @Sendable () async -> Value) async throws(NodeError) -> Value {
        try await followerReads.readWithoutForwarding(body)
    }
}
