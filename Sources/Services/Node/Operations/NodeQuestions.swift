import Admin
import Contract
import NodeBase
import Replication
import Roles
import Uplink

/// Answers of a node of the centre to the questions of other nodes.
struct NodeQuestions {
    let node: CentreNode
    let signIns: SignIns
    let heads: HeadOperations
    let nodeReports: KnownReports
    let followerReads: FollowerReads
    let health: @Sendable () -> MemberHealth
    /// Returns the function that answers by the HTTP API; nil if the API has not started yet.
    let answerer: @Sendable () -> (@Sendable ([UInt8], ForwardingPeer) async -> [UInt8])?

    /// Answers a question of another node: about a sign-in, a head or the reports of territories here, any other by the
    /// HTTP API.
    /// Returns nil if the API has not started yet.
    func answer(_ question: [UInt8], from asker: ForwardingPeer) async -> [UInt8]? {
        if let asked = OfficerQuestion(question) { return await signIns.answer(asked, from: asker) }
        if let asked = HeadQuestion(question), case .territory(let territory) = asker {
            return (try? await heads.answer(asked, from: territory)) ?? []
        }
        if question == KnownReports.question, case .centre = asker { return nodeReports.bytes }
        if question == RefusedLogs.question, case .centre = asker { return node.refusedLogs.bytes }
        if question == MemberHealth.question, case .centre = asker { return health().bytes }
        if question == LeaderCommit.question, case .centre = asker { return LeaderCommit.answer(at: node) }
        if case .centre = asker, let response = await followerReads.respond(to: question) { return response }
        guard let answer = answerer() else { return nil }
        return await answer(question, asker)
    }

    /// Answers the questions that territories forward, several at a time. An answer goes to the session that asked and
    /// is not stored.
    func answerQuestions() async {
        await withDiscardingTaskGroup { group in
            for await asked in node.questions {
                group.addTask {
                    let asker = ForwardingPeer.territory(asked.peer.territory)
                    guard let bytes = await self.answer(asked.bytes, from: asker) else { return }
                    self.node.lines.send(.answer(number: asked.number, bytes: bytes), to: asked.session)
                }
            }
        }
    }
}
