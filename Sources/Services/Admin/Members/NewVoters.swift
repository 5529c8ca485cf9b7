import Contract
import NodeBase

/// First phase of `promote` and `replace`: adds joined nodes as learners, and waits until they have caught up.
///
/// The phase changes no quorum and keeps no state, so a repeated request continues an interrupted one.
struct NewVoters {
    /// Pause between two checks. A caller repeats the request if the nodes need longer than all checks.
    var pause = Duration.milliseconds(100)
    /// Executes a single change of the group, or its dry run.
    let change: (MemberChangeRequest) async throws(NodeError) -> MemberChangeAnswer

    private static let checks = 150

    /// Returns the reason why the nodes cannot vote yet; nil if the request need not wait any longer.
    func prepare(_ request: MemberChangeRequest) async throws(NodeError) -> NodeError? {
        guard !request.isDryRun, [.promote, .replace].contains(request.verb) else { return nil }
        switch try await plan(request) {
        case .failure(let delay): return delay
        case .success(let plan):
            // A change that will be refused must not leave a learner behind.
            let isAllowed = plan.warning.isEmpty || request.force == MemberChangeRequest.sentence
            guard isAllowed, plan.addsMembers else { return nil }
        }
        let nodes = request.verb == .replace ? Array(request.nodes.dropFirst()) : request.nodes
        _ = try await change(MemberChangeRequest(verb: .add, nodes: nodes, isDryRun: false, force: ""))
        for _ in 0..<Self.checks {
            if case .success(let plan) = try await plan(request), !plan.addsMembers { return nil }
            do { try await Task.sleep(for: pause) } catch { break }
        }
        let names = nodes.joined(separator: ", ")
        return NodeError(
            .conflict, "New learners are still catching up: \(names). The voters are unchanged.",
            remedy: "Repeat the request to finish the change.", field: "nodes")
    }

    /// Returns the dry run, or its refusal if a new voter is offline or behind.
    private func plan(_ request: MemberChangeRequest) async throws(NodeError) -> Result<MemberChangeAnswer, NodeError> {
        var request = request
        request.isDryRun = true
        do throws(NodeError) {
            return .success(try await change(request))
        } catch {
            guard error.code == .refused, error.field == "nodes" else { throw error }
            return .failure(error)
        }
    }
}

extension MemberChangeAnswer {
    fileprivate var addsMembers: Bool { !Set(after.voters).isSubset(of: before.voters + before.learners) }
}
