import Contract
import Law
package import NodeBase

/// Answers of the running nodes of the centre to a stopped one, before a recovery.
package struct AskedVoters: Codable, Sendable, Equatable {
    package struct Answer: Codable, Sendable, Equatable {
        package var name: String
        package var number: UInt64
        package var address: String
        package var generation: UInt32 = 0
        /// Number of the leader that this node follows, or its own number if it leads. Nil without a quorum.
        package var leader: UInt64?
        /// Last entry of its Raft log.
        package var last: UInt64 = 0
        /// Time of the operation that removed the asking node, in Unix milliseconds; 0 if it is not known. Nil if the
        /// asking node is a member.
        package var removed: UInt64?
    }

    package var answers: [Answer] = []

    /// Returns why a node must not be recovered, with the right next step. Nil if no quorum answered.
    package func refusal(of node: StoppedNodeSummary) -> NodeError? {
        guard let centre = node.centre else { return nil }
        if let copy = answers.first(where: { $0.number == UInt64(node.number) }) {
            return NodeError(
                .refused, "\(node.name) runs at \(copy.address), on other files than these. Nothing was changed.",
                remedy: "Use that node. To continue from these files instead, stop it first.", field: "data")
        }
        let who = answers.map(\.name).joined(separator: " and ")
        if let removed = answers.compactMap(\.removed).max() {
            return NodeError(
                .refused,
                "\(Self.removed(node.name, at: removed)) The centre runs, as \(who) answered. Nothing was changed.",
                remedy: EndMark.remedy, field: "data")
        }
        if let later = answers.first(where: { $0.generation > centre.generation }) {
            return NodeError(
                .refused,
                "The centre was recovered without \(node.name) and runs, as \(later.name) answered. Nothing was "
                    + "changed.",
                remedy: EndMark.remedy, field: "data")
        }
        let current = answers.filter { $0.generation == centre.generation }
        if centre.isRolledBack == true, !current.isEmpty {
            return NodeError(
                .refused, "The centre was reset to an older state, and still runs at \(who). Nothing was changed.",
                remedy: "Stop all nodes of the centre, then repeat the command.", field: "data")
        }
        let next: Sentence = """
            Start this node: `esep node start --data \(node.directory.shellWord)`. It catches up by itself. If it was \
            removed from the centre, join a new node instead, in an empty directory.
            """
        if let follower = current.first(where: { $0.leader != nil }) {
            let leader = centre.name(of: follower.leader ?? 0)
            return NodeError(
                .refused, "The centre has its quorum: \(leader) leads it, as \(who) answered. Nothing was changed.",
                remedy: next, field: "data")
        }
        let running = Set(current.map(\.number))
        guard centre.hasQuorum(running) else { return nil }
        return NodeError(
            .refused, "\(who) run and are a quorum, so the centre works again in a moment. Nothing was changed.",
            remedy: next, field: "data")
    }

    /// Says that a node was removed, by an operation at `milliseconds`; 0 if no operation is known.
    static func removed(_ name: String, at milliseconds: UInt64) -> Sentence {
        guard milliseconds > 0 else { return "\(name) was removed from the centre. Its number can never return." }
        return "\(name) was removed from the centre on \(Day(milliseconds: milliseconds).text)."
    }
}

extension AskedVoters {
    /// Returns what the operator must know about the voters whose files are not in the plan.
    ///
    /// - Parameter examined: numbers of the nodes whose files are in the plan.
    func warnings(_ centre: StoppedNodeSummary.Centre, examined: Set<UInt64>) -> [String] {
        let running = answers.filter { $0.generation == centre.generation && !examined.contains($0.number) }
        var warnings = running.map {
            "\($0.name) runs at \($0.address) without a quorum, and its log ends at entry \($0.last): stop it, and add "
                + "its directory or summary to this plan"
        }
        let silent = silent(centre, examined: examined)
        if !silent.isEmpty {
            warnings.append(
                """
                no answer from \(silent.joined(separator: " and ")). If only the connection is down, they may still \
                work as the centre, and a recovery here would be void: make sure at their machines that they are lost
                """)
        }
        return warnings
    }

    /// Returns the names of the voters that did not answer and whose files are not in the plan.
    func silent(_ centre: StoppedNodeSummary.Centre, examined: Set<UInt64>) -> [String] {
        Set(centre.voters + centre.outgoing).subtracting(examined).subtracting(answers.map(\.number)).sorted()
            .map(centre.name)
    }
}

extension StoppedNodeSummary.Centre {
    func name(of number: UInt64) -> String { members?.first { $0.number == number }?.name ?? "number \(number)" }

    /// Returns true if these nodes are a majority of the voters and, during a joint change, of the outgoing ones.
    func hasQuorum(_ nodes: Set<UInt64>) -> Bool {
        func majority(_ voters: [UInt64]) -> Bool {
            voters.isEmpty || voters.count(where: nodes.contains) > voters.count / 2
        }
        return !voters.isEmpty && majority(voters) && majority(outgoing)
    }
}
