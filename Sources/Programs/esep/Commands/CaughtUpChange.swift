import Client
import ClientCommands
import Contract
import Terminal

/// Change of the centre's group that creates voters. It waits until they run and have the whole log. A dry run
/// waits, too, because only the wait shows whether the change is possible.
struct CaughtUpChange {
    let client: Client
    let request: MemberChangeRequest
    let limit: Span

    /// Pause between two questions.
    private static let pause = Duration.milliseconds(200)

    func answer() async throws -> MemberChangeAnswer {
        let end = ContinuousClock.now + .seconds(limit.seconds)
        var first: UInt64?
        var said: Sentence?
        var bar = ProgressBar(total: nil, unit: "entries")
        defer { bar.finish() }
        while true {
            var refusal: ProblemAnswer
            switch try await attempt() {
            case .success(let answer): return answer
            case .failure(let delay): refusal = delay
            }
            guard ContinuousClock.now < end else {
                if !refusal.awaitsNewVoters, !request.isDryRun {
                    refusal.remedy += " The voters are unchanged. Repeat the request to finish the change."
                }
                throw refusal
            }
            if said != refusal.detail { Console.complain("\(refusal.detail) Waiting up to \(limit.text).") }
            said = refusal.detail
            let behind = try await behind()
            if first == nil {
                first = behind
                bar.total = behind
            }
            let received = (first ?? 0) - min(first ?? 0, behind)
            bar.update(done: received, count: received)
            try await Task.sleep(for: Self.pause)
        }
    }

    /// Makes the change, or returns the reason why it must wait.
    private func attempt() async throws -> Result<MemberChangeAnswer, ProblemAnswer> {
        if let refusal = try await refusal() { return .failure(refusal) }
        do {
            return .success(try await client.ask(.changeMembers, request))
        } catch let problem as ProblemAnswer where problem.awaitsNewVoters || Self.refusesNodes(problem) {
            return .failure(problem)
        }
    }

    /// Returns the refusal of a dry run while a new voter is away or lacks entries; nil once the change is possible.
    private func refusal() async throws -> ProblemAnswer? {
        var plan = request
        plan.isDryRun = true
        do {
            let _: MemberChangeAnswer = try await client.ask(.changeMembers, plan)
            return nil
        } catch let problem as ProblemAnswer where Self.refusesNodes(problem) {
            return problem
        }
    }

    /// Returns true if a new voter is away or lacks entries. Other refusals concern the resulting group.
    private static func refusesNodes(_ problem: ProblemAnswer) -> Bool {
        problem.code == "refused" && problem.field == "nodes"
    }

    /// Returns the number of entries that the slowest of the nodes lacks. It is 0 while the leader does not know it.
    private func behind() async throws -> UInt64 {
        let members: [GroupMemberAnswer] = try await client.list(.listMembers)
        let named = members.filter { request.nodes.contains($0.name) || request.nodes.contains(String($0.number)) }
        return named.compactMap(\.behind).max() ?? 0
    }
}
