import CentreState
import Consensus
import Contract
import Law
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import Wire

/// Changes of the members. Each one is checked when it arrives, again directly before its proposal, and by Raft.
extension MemberOperations {
    func change(_ call: ServiceCall) async throws(NodeError) -> MemberChangeAnswer {
        let request: MemberChangeRequest = try call.request()
        let present = try await self.basis(of: request)
        let basis = call.query[MembershipBasis.parameter].map(MembershipBasis.init(text:)) ?? present
        let voters = NewVoters { step throws(NodeError) in try await change(step, on: basis, caller: call.caller) }
        if let delay = try await voters.prepare(request) { throw delay }
        return try await change(request, on: basis, caller: call.caller)
    }

    /// Returns the present basis of a request.
    func basis(of request: MemberChangeRequest) async throws(NodeError) -> MembershipBasis {
        MembershipBasis(request, try await settledKnowledge())
    }

    /// Returns true if the request repeats a change that is complete.
    func isInEffect(_ request: MemberChangeRequest) async throws(NodeError) -> Bool {
        let known = try await settledKnowledge()
        switch request.verb {
        case .rekey: return try hasShutOut(request.nodes, known)
        case .goOn: return try awaitedSeats().isEmpty
        // A request that cannot be planned is not in effect. Its execution reports the reason.
        default: return (try? MembershipPlan(request, known))?.steps.isEmpty ?? false
        }
    }

    func change(
        _ change: MemberChangeRequest, on basis: MembershipBasis, caller: Caller
    ) async throws(NodeError) -> MemberChangeAnswer {
        let known = try await settledKnowledge()
        if change.verb == .goOn { return try await goOn(change, known, caller) }
        if change.verb == .rekey { return try await replaceAuthority(change, known, on: basis, caller) }
        let plan = try permittedPlan(change, known, on: basis)
        var outcome = MemberChangeAnswer(before: plan.before, after: plan.after, isDone: false, warning: plan.warning)
        if change.isDryRun { return outcome }
        guard !plan.steps.isEmpty else {
            // A leader that was cut off can know a group that the others have changed since.
            _ = try await acts.confirmedReadIndex()
            outcome.finish(isChanged: false)
            return outcome
        }
        let (planned, steps) = (known.membership, plan.steps)
        let audit = steps.map { entry(change.verb.rawValue, about: $0.id, known, caller) }
        let check: Preconditions.Check = { () throws(NodeError) in
            _ = try permittedPlan(change, knowledge(unchangedSince: planned), on: basis)
        }
        let result = try await Preconditions.holding(check) { () async throws(NodeError) in
            try await acts.changeGroup { .change($0, steps, plannedOn: planned, audit: audit) }
        }
        switch result {
        case .done: break
        case .refused(let refusal): throw NodeError(refusal: refusal) { known.name($0) }
        case .indefinite: throw .movedOn
        }
        try await waitForPendingChange()
        outcome.finish()
        return outcome
    }

    /// Returns the plan, or throws the reason why the request is refused now. A dry run makes the same checks.
    private func permittedPlan(
        _ change: MemberChangeRequest, _ known: MembershipPlan.Knowledge, on basis: MembershipBasis
    ) throws(NodeError) -> MembershipPlan {
        let running = known.names.keys.filter { peers.lastState(of: $0) != nil }
        var plan = try MembershipPlan(change, known, running: Set(running))
        guard !plan.steps.isEmpty else { return plan }
        try basis.require(plan.steps, in: known.membership)
        if plan.warning.isEmpty { plan.warning = upgrade.warning(aboutVoters: plan.after.voters) ?? "" }
        guard plan.warning.isEmpty || change.force == MemberChangeRequest.sentence else {
            throw NodeError(
                .refused, "Refused: \(plan.warning).",
                remedy: "To do it anyway, type --force-unsafe \"\(MemberChangeRequest.sentence)\".", field: "force")
        }
        try requireWritable()
        guard node.published.upgrade == .current else { throw NodeError(refusal: .busy) { known.name($0) } }
        return plan
    }

    /// Throws if the leader appends no entry now.
    func requireWritable() throws(NodeError) {
        let published = node.published
        if published.isWaitingForSpace { throw NodeError(Unavailability.diskFull) }
        if published.isDraining { throw .draining }
    }

    /// Returns the facts about the group after the change in progress. A repeated request can arrive during its own
    /// change, and an uncommitted membership can still be undone.
    func settledKnowledge() async throws(NodeError) -> MembershipPlan.Knowledge {
        try await waitForPendingChange()
        let known = try knowledge()
        guard !node.published.isChangingMembers else { throw NodeError(refusal: .changeInFlight) { known.name($0) } }
        return known
    }

    /// Returns the present facts about the group, or throws if its membership is no longer the planned one.
    func knowledge(unchangedSince planned: Membership) throws(NodeError) -> MembershipPlan.Knowledge {
        let known = try knowledge()
        guard known.membership == planned else { throw .outdatedMembership }
        return known
    }

    /// Returns the audit log entry of an action on a node.
    func entry(_ action: String, about id: ReplicaID, _ known: MembershipPlan.Knowledge, _ caller: Caller)
        -> ControlEntry
    {
        .member(
            action: action, number: id.number, name: known.name(id), address: peers.address(of: id) ?? "",
            officer: caller.officer)
    }

    /// Waits until a change is committed with the end of its joint phase, but at most 5 seconds. It needs no help.
    private func waitForPendingChange() async throws(NodeError) {
        for _ in 0..<500 {
            guard node.published.isChangingMembers else { return }
            do {
                try await Task.sleep(for: .milliseconds(10))
            } catch {
                throw .movedOn
            }
        }
    }

    // MARK: End of a recovery

    /// Returns the seats for which a recovered centre waits. Throws if the centre has never waited for any.
    private func awaitedSeats() throws(NodeError) -> [CentreSeat] {
        let replaced = try NodeError.translated(store.replacedSeatsWithLostDecisions())
        let awaited = try overview.seats().filter(\.isAwaited) + replaced
        guard awaited.isEmpty, try NodeError.translated(store.lastRecovery()) == nil else { return awaited }
        throw NodeError(
            .conflict,
            "The centre waits for no territory: all have sent again what the centre lost, or it lost nothing.")
    }

    /// Ends the wait for all territories. The wait ends when this entry is applied, so it ends at the same point of the
    /// log on every voter.
    private func goOn(
        _ change: MemberChangeRequest, _ known: MembershipPlan.Knowledge, _ caller: Caller
    ) async throws(NodeError) -> MemberChangeAnswer {
        let group = known.group(known.membership.voters, learners: known.membership.learners)
        var outcome = MemberChangeAnswer(before: group, after: group, isDone: false, warning: "")
        let awaited = try awaitedSeats()
        guard !awaited.isEmpty else {
            if !change.isDryRun { outcome.finish(isChanged: false) }
            return outcome
        }
        let names = awaited.map { "\($0.name) of \($0.territory)" }.joined(separator: ", ")
        let numbers =
            awaited.contains(where: \.holdsNumbersBack)
            ? "confirmed numbers that \(names) received may go to other records, and their records then get new ones"
            : "lost documents that \(names) send in bundles get new confirmed numbers"
        outcome.warning =
            numbers + ". Blocks and destructions of personal data that only they know are missing until they connect"
        if try NodeError.translated(store.awaitsLostDecisions()), !store.lawInForce.current.officers.officers.isEmpty {
            outcome.warning += """
                . No territory has confirmed the user accounts, so each is disabled until `esep officer reset`. \
                Operators who have acted since the recovery stay enabled, and all operators if fewer than two have: \
                review them with `esep officer list`
                """
        }
        guard change.force == MemberChangeRequest.sentence else {
            throw NodeError(
                .refused, "Refused: \(outcome.warning).",
                remedy: "To continue all the same, add --force-unsafe \"\(MemberChangeRequest.sentence)\".",
                field: "force")
        }
        try requireWritable()
        if change.isDryRun { return outcome }
        // Before the wait ends, so that no revoked account works after an interruption.
        try await disableUnconfirmedOfficers(after: awaited.compactMap(\.gathering?.own).max() ?? 0, caller)
        let entry = ControlEntry.member(
            action: MemberAction.goesOn, number: UInt64(replica.number), name: peers.own.name, address: "",
            officer: caller.officer)
        guard case .recorded? = try await acts.commit([.control(entry)]).first else { throw .movedOn }
        outcome.finish()
        return outcome
    }

    /// Number of officers that one proposal disables.
    private static let officersAtOnce = 100

    /// Disables the accounts whose lost changes no territory has returned.
    ///
    /// - Parameter kept: last entry of the centre's log from before the recovery.
    private func disableUnconfirmedOfficers(after kept: EntryIndex, _ caller: Caller) async throws(NodeError) {
        guard try NodeError.translated(store.awaitsLostDecisions()) else { return }
        let later = try NodeError.translated(store.decisions()).filter { $0.at.index > kept }.map(\.decision)
        let (register, today) = (store.lawInForce.current.officers, SystemClock.today)
        let officers = UnconfirmedOfficers(officers: register, decisions: later, today: today).disabled()
        let act = ActRequest(number: "recovery", date: today, basis: "no territory has confirmed the account")
        for first in stride(from: 0, to: officers.count, by: Self.officersAtOnce) {
            let part = officers[first...].prefix(Self.officersAtOnce)
            try await decisions.decide(part.map { .officer(OfficerChange(.disabled, $0)) }, act, caller)
        }
    }
}
