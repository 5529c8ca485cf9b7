import CentreState
import Contract
import Law
package import Logging
package import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Wire

/// The leader's job that ends the cluster's setup when `SetupRule` says so. The end is one proposal, so a new leader
/// finds all of its decisions or none.
package struct SetupEnding {
    let decisions: DecisionOperations
    let secrets: OfficerSecrets
    /// Keeps a request and the background task from both proposing the end.
    let access: SerialAccess
    let logger: Logger

    package init(decisions: DecisionOperations, secrets: OfficerSecrets, access: SerialAccess, logger: Logger) {
        self.decisions = decisions
        self.secrets = secrets
        self.access = access
        self.logger = logger
    }

    private var isInSetup: Bool { decisions.law.current.isInSetup }

    /// Lets each request that can make the end due carry it out. Call this after the handlers were added.
    package func extend(_ handlers: inout Handlers) {
        for operation in [Contract.Operation.changeOfficer, .changeOfficers, .changeConfig, .decideApproval] {
            guard let handler = handlers[operation] else { continue }
            handlers[operation] = { call throws(NodeError) in
                guard isInSetup else { return try await handler(call) }
                let answer = try await handler(call)
                do throws(NodeError) {
                    // The request has ended its own exemption from approval.
                    try await Preconditions.lifted { () async throws(NodeError) in try await endIfDue() }
                } catch {
                    // The answer can have passwords that no node shows again.
                    logger.warning("setup has not ended yet, and the leader will retry: \(error)")
                }
                return isInSetup ? answer : announcingEnd(in: answer)
            }
        }
    }

    /// Ends setup without a request: after an upgrade, on an officer's first day, or after a failure.
    package func tendSetup() async {
        while !Task.isCancelled, isInSetup {
            var pause = Duration.milliseconds(500)
            do throws(NodeError) {
                try await endIfDue()
            } catch {
                logger.warning("setup has not ended yet, and the leader will retry: \(error)")
                pause = .seconds(5)
            }
            try? await Task.sleep(for: pause)
        }
        // The node stops when one of its tasks returns.
        while !Task.isCancelled { try? await Task.sleep(for: .seconds(86_400)) }
    }

    private func endIfDue() async throws(NodeError) {
        try await access.runAlone { () async throws(NodeError) in
            let published = decisions.acts.node.published
            guard published.openTerm != nil, published.upgrade == .current, !published.isDraining,
                try SetupRule(decisions.law.current.officers, secrets).isDue
            else { return }
            // A recovered centre passes through outdated officers and settings while lost decisions return.
            try decisions.acts.requireCurrentOfficers()
            let check: Preconditions.Check = { () throws(NodeError) in
                guard try SetupRule(decisions.law.current.officers, secrets).isDue else { throw .outdatedPlan }
            }
            try await Preconditions.holding(check) { () async throws(NodeError) in try await end() }
        }
    }

    private func end() async throws(NodeError) {
        let senders = try decisions.registrationsOfSeenSenders()
        let settings: [Decision.Matter] = [
            .setting(.answersLooksWithoutBasis, isOn: false), .setting(.requiresLoadApproval, isOn: true), .endOfSetup,
        ]
        let basis =
            decisions.law.current.officers.areRequired
            ? "officers are required" : "two operators and two supervisors have accounts"
        let act = ActRequest(number: Decision.Act.endOfSetup, date: SystemClock.today, basis: basis)
        try await decisions.decide(senders + settings, act, Caller(officer: "node"))
        logger.notice("setup has ended: \(basis)", metadata: ["registered_senders": "\(senders.count)"])
    }

    private func announcingEnd(in answer: Answer) -> Answer {
        guard case .value(let value) = answer else { return answer }
        if var one = value as? OfficerSecretsAnswer {
            one.endsSetup = true
            return .value(one)
        }
        if var list = value as? OfficerListAnswer {
            list.endsSetup = true
            return .value(list)
        }
        guard value is ConfigAnswer else { return answer }
        var config = decisions.law.configAnswer
        config.endsSetup = true
        return .value(config)
    }
}

extension SetupRule {
    /// Makes the rule for today, with the passwords that this node's keyring has.
    init(_ officers: OfficerRegister, _ secrets: OfficerSecrets) throws(NodeError) {
        self.init(officers: officers, today: SystemClock.today)
        for officer in candidates where try secrets.oneTimeSecret(of: officer.credential) == nil {
            withoutPassword.insert(officer.login)
        }
    }
}

extension MemberOperations {
    /// Adds what the cluster still permits. A new cluster in setup gets no warning, so that a trial stays healthy.
    func describeSetup(in check: inout ClusterCheckAnswer) throws(NodeError) {
        let law = decisions.law.current
        let rule = try SetupRule(law.officers, secrets)
        check.lenientSettings = Setting.lenient(isInSetup: law.isInSetup, isOn: law.isOn)
        guard law.isInSetup else { return }
        let major = "\(Release.software.prefix { $0 != "." })."
        if let first = try NodeError.translated(store.founding()),
            rule.isOverdue(founded: Day(milliseconds: first.milliseconds), isUpgraded: !first.software.hasPrefix(major))
        {
            check.warnings.append(rule.advice)
        } else {
            check.lenientSettings.append(rule.advice)
        }
    }
}
