import Consensus
import NodeBase
package import Transport
import Wire

/// Questions to running nodes of the centre, each on a connection of its own. The node asks with its certificate, like
/// a member that connects. Each node then answers with its state, which names the leader.
package struct VoterInquiry: Sendable {
    let identity: Transport.Identity
    /// Last index of the node's Raft log. Other nodes refuse a process that has less than it had before.
    let logEnd: UInt64
    /// State of a recovered node. Voters from before the recovery then decide which centre continues. Nil for a stopped
    /// node that only asks.
    var state: PeerState?

    struct Reply: Sendable {
        var answer: AskedVoters.Answer
        var refusal: PeerRefusal?
        var isOfOtherRelease = false
    }

    /// Timeouts. An unreachable address takes the whole connect timeout.
    private static let connectMilliseconds: Int64 = 1_500
    private static let greetingMilliseconds: Int64 = 2_000
    private static let patience = Duration.milliseconds(1_500)
    /// Time limit for the judgement of a recovery. A voter that waits for an election needs longest.
    private static let judgementTime = Duration.seconds(4)

    /// Asks all addresses at the same time. Returns the replies by number, one of each node.
    func ask(_ addresses: [String]) async -> [Reply] {
        await withTaskGroup(of: Reply?.self) { group in
            for address in Set(addresses) { group.addTask { await ask(address) } }
            var replies: [UInt64: Reply] = [:]
            for await case let reply? in group { replies[reply.answer.number] = reply }
            return replies.sorted { $0.key < $1.key }.map(\.value)
        }
    }

    /// Returns nil if no node of the cluster greets at the address.
    func connect(to address: String) async -> Transport.Connection? {
        guard let (host, port) = HostAndPort.parse(address) else { return nil }
        // No node may stop because of a question, so the greeting names no level of a group.
        var configuration = Configuration { .first }
        let logEnd = logEnd
        configuration.logEnd = { logEnd }
        configuration.connectMilliseconds = Self.connectMilliseconds
        configuration.handshakeMilliseconds = Self.greetingMilliseconds
        configuration.greetingMilliseconds = Self.greetingMilliseconds
        return try? await Dialer.connect(
            host: host, port: port, cluster: identity.cluster, identity: identity,
            trust: .authorities(identity.authorities), configuration: configuration)
    }

    private func ask(_ address: String) async -> Reply? {
        guard let connection = await connect(to: address) else { return nil }
        let wasSentState = state != nil
        let limit = Task {
            try await Task.sleep(for: wasSentState ? Self.judgementTime : Self.patience)
            connection.close("the answer took too long")
        }
        defer {
            limit.cancel()
            connection.close("the answer is read")
        }
        guard let peer = connection.peer, let replica = peer.replica else { return nil }
        var reply = Reply(
            answer: AskedVoters.Answer(
                name: peer.name, number: replica.number, address: address, last: connection.greeting.logEnd))
        reply.isOfOtherRelease = connection.greeting.refusalOfMember(release: Release.software) != nil
        if let state { connection.post(.peer(.state(state)), .control) }
        var messages = connection.messages.makeAsyncIterator()
        while let message = try? await messages.next() {
            switch message {
            case .peer(.refused(let refusal)):
                reply.refusal = refusal
                if refusal.code == .removed { reply.answer.removed = refusal.milliseconds }
                if wasSentState { return reply }
            case .peer(.state(let state)):
                reply.answer.generation = state.generation
                reply.answer.leader = state.leader?.number
                if !wasSentState { return reply }
            default: break
            }
        }
        return reply
    }
}

extension VoterInquiry {
    /// Asks all addresses of the centre that a stopped node knows, its own included: a copy of the node may run there.
    /// Returns nil if the node's configuration cannot be read.
    package static func ask(as node: StoppedNodeSummary, _ identity: Transport.Identity) async -> AskedVoters? {
        guard let centre = node.centre,
            let configuration = try? NodeConfiguration.load(NodeDirectory(node.directory))
        else { return nil }
        let addresses =
            (centre.members ?? []).map(\.address) + configuration.centre + (configuration.formerCentre ?? [])
        let inquiry = VoterInquiry(identity: identity, logEnd: centre.last)
        return AskedVoters(answers: await inquiry.ask(addresses).map(\.answer))
    }
}
