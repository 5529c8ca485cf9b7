package import Admin
package import CentreState
import Contract
import Law
package import NodeBase
import Records
package import Replication
package import StoreBase
import TerritoryShard

/// Operations that restrict or destroy personal data (Law 94-V Art. 18, 24, 25). They name persons or records; the
/// decision in the log names only records and slots.
package struct PersonalDataOperations {
    let law: LawInForce
    let scope: PersonalScope
    let plans: PersonalPlans
    package let matters: RestrictionOrders
    package let answers: RestrictionViews
    let expiry: ExpiredRecords
    let checks: DestructionChecks

    package init(
        store: CentreStore, law: LawInForce, acts: CentreActs, decisions: DecisionOperations, queries: RecordQueries,
        cards: any DocumentService, holders: PersonalHolders
    ) {
        self.law = law
        scope = PersonalScope(store: store, law: law, queries: queries)
        plans = PersonalPlans(store: store, law: law, acts: acts, queries: queries, scope: scope)
        answers = RestrictionViews(store: store, law: law, scope: scope, holders: holders)
        matters = RestrictionOrders(
            store: store, law: law, decisions: decisions, queries: queries, scope: scope,
            corrections: PersonalCorrections(store: store, law: law, queries: queries, cards: cards, scope: scope),
            answers: answers)
        expiry = ExpiredRecords(store: store, acts: acts, scope: scope, matters: matters)
        checks = DestructionChecks(store: store, law: law, queries: queries, cards: cards, scope: scope)
    }

    package func add(to handlers: inout Handlers) {
        handlers[.planPersonal] = { call throws(NodeError) in
            .value(try await plans.plan(try call.request(), call.caller))
        }
        handlers[.changePersonal] = { call throws(NodeError) in
            let request: PersonalChangeRequest = try call.request()
            let verb: Change = try ServiceCall.verb(request.verb)
            try requireFitting(request)
            switch verb {
            case .block: return .value(try await matters.begin(.block, request, call.caller))
            case .unblock: return .value(try await matters.go(on: .unblock, request, call.caller))
            case .destroy: return .value(try await destroy(request, call.caller))
            case .correct: return .value(try await matters.correct(request, call.caller))
            }
        }
        handlers.repeats[.changePersonal] = { call throws(NodeError) in
            let request: PersonalChangeRequest = try call.request()
            return try request.isExpired ? expiry.repeatedDestruction(request) : matters.repeatedDestruction(request)
        }
        handlers[.holdPersonal] = { call throws(NodeError) in
            let request: PersonalChangeRequest = try call.request()
            let verb: Hold = try ServiceCall.verb(request.verb)
            try requireFitting(request)
            let matter =
                verb == .hold
                ? try await matters.begin(.hold, request, call.caller)
                : try await matters.go(on: .release, request, call.caller)
            return .value(try shown([matter], to: call.caller)[0])
        }
        handlers[.listPersonal] = { call throws(NodeError) in
            let matters = try answers.latest(call)
            let next = matters.first.flatMap { $0.matter > 1 ? ListCursor([Int64($0.matter)]) : nil }
            return .page(try shown(matters, to: call.caller), next: next)
        }
        handlers[.listExpired] = { call throws(NodeError) in .value(try await expiry.expired(call)) }
        handlers[.showPersonal] = { call throws(NodeError) in
            .value(try shown([try answers.status(of: UInt64(call.name("matter")))], to: call.caller)[0])
        }
    }

    private enum Change: String, CaseIterable { case block, unblock, destroy, correct }
    private enum Hold: String, CaseIterable { case hold, release }

    /// Throws if a member of the request has no meaning for its verb.
    private func requireFitting(_ request: PersonalChangeRequest) throws(NodeError) {
        let strange =
            request.correction != nil && request.verb != "correct"
            ? "correction" : !request.keptTexts.isEmpty && request.verb != "block" ? "keep_texts" : nil
        guard !request.isExpired || request.verb == "destroy" else {
            throw NodeError(
                .invalid, "`expired` does not belong to \(request.verb). Nothing was changed.",
                remedy: "Leave it out, or use `destroy`.", field: "expired")
        }
        guard let strange else { return }
        throw NodeError(
            .invalid, "`\(strange)` does not belong to \(request.verb). Nothing was changed.",
            remedy: "Leave it out, or use `correct` for a correction and `block` for texts that stay.", field: strange)
    }

    private func destroy(
        _ request: PersonalChangeRequest, _ caller: Caller
    ) async throws(NodeError) -> PersonalMatterAnswer {
        // With two such officers, a request arrives here only after the second one has agreed.
        let role = OfficerRole.dpo.rawValue
        guard caller.login != nil, law.current.officers.active(role: role, on: SystemClock.today) >= 2 else {
            throw NodeError(
                .refused, "A destruction needs two officers with the role dpo. Nothing was changed.",
                remedy: "Add them with `esep officer add LOGIN --role dpo`. One asks for it, the other approves it.")
        }
        if request.isExpired { return try await expiry.destroyExpired(request, caller) }
        let matter = try scope.matter(request.matter, field: "matter")
        if matter.state == .blocked { try checks.requireDestructible(matter) }
        return try await matters.go(on: .destroy, request, caller)
    }

    /// Returns answers without what tells of blocked persons, unless the caller decides about them. Such answers are
    /// not journaled. A search for a blocked person names the matter, so the matter must not name the records.
    private func shown(
        _ matters: [PersonalMatterAnswer], to caller: Caller
    ) throws(NodeError) -> [PersonalMatterAnswer] {
        guard !caller.decidesAboutBlockedData else { return matters }
        let parts = law.current.personal.blocked.flatMap(\.parts)
        let blocked = Set(
            try NodeError.translated(scope.store.personalData.numbers(of: parts)).map { ConfirmedNumber($0).text })
        return matters.map { matter in
            var matter = matter
            let hidden: [String]? = matter.state == "destroyed" && matter.kinds != nil ? [] : nil
            (matter.kinds, matter.accounts) = (hidden, hidden)
            if !blocked.isDisjoint(with: matter.records) {
                (matter.recordsLeftOut, matter.records) = (UInt64(matter.records.count), [])
            }
            return matter
        }
    }
}
