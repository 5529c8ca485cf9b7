import Basics

/// Rules for lost decisions about officers, settings, approvals, reports and offices (design, "Centre behind").
///
/// A loss never widens access: if the lost history and the present one disagree about an officer, the officer is
/// disabled. The rules use only the log and the returned decisions, so any leader can continue the work.
package struct ReturnedAdministration: Sendable {
    package enum Step: Hashable, Sendable {
        case inForce
        case decide(Decision.Matter)
        /// The officer is disabled in place of the lost change, and needs a new credential.
        case disabled(Officer)
        /// A decision made after the loss takes precedence.
        case superseded
    }

    private typealias Logged = (decision: Decision, index: EntryIndex)
    /// Returned and committed decisions by subject, in their order.
    private var returned: [String: [Decision]] = [:]
    private var logged: [String: [Logged]] = [:]

    package init(returned: [Decision], logged: [(decision: Decision, index: EntryIndex)]) {
        for one in returned { if let key = one.subject { self.returned[key, default: []].append(one) } }
        for (decision, index) in logged { add(decision, at: index) }
    }

    /// Notes a decision that the centre has committed.
    package mutating func add(_ decision: Decision, at index: EntryIndex = .max) {
        if let key = decision.subject { logged[key, default: []].append((decision, index)) }
    }

    /// - Parameters:
    ///   - kept: last entry of the centre's log from before the loss.
    ///   - hasCredential: true if the centre has the password that the decision names.
    package func step(for lost: Decision, after kept: EntryIndex, hasCredential: Bool) -> Step {
        let key = lost.subject ?? ""
        let (all, returned) = (logged[key] ?? [], returned[key] ?? [])
        if lost.endsSetup { return all.isEmpty ? .decide(lost.matter) : .inForce }
        let later = all.filter { $0.index > kept }.map(\.decision)
        let fresh = later.filter { one in !returned.contains(where: one.repeats) }
        let repetition = all.last { $0.decision.repeats(lost) }?.decision
        if case .officer(let change) = lost.matter {
            let disabling = fresh.last { $0.act == lost.act && $0.officer?.isDisabled == true }
            if let done = (repetition ?? disabling)?.officer {
                return done.isDisabled && !change.officer.isDisabled ? .disabled(done) : .inForce
            }
            if fresh.contains(where: { $0.replacesCredential(of: lost) }) { return .superseded }
            let present = all.last?.decision.officer
            guard fresh.isEmpty, change.officer.revision == (present?.revision ?? 0) + 1 else {
                return .decide(Self.disabling(present, for: change.officer))
            }
            // A state that a later lost change has ended must not be usable, even for a moment.
            return .decide(hasCredential && returned.last == lost ? lost.matter : lost.matter.withoutLostParts)
        }
        // The same order can have switched a rule on, off and on again.
        let isUndone =
            lost.matter.narrowsAccess && returned.last == lost && all.last?.decision.matter != lost.matter
            && !all.contains { $0.decision == lost } && later.count < returned.count
        if repetition != nil, !isUndone || !fresh.isEmpty { return .inForce }
        return fresh.isEmpty ? .decide(lost.matter.withoutLostParts) : .superseded
    }

    private static func disabling(_ present: Officer?, for lost: Officer) -> Decision.Matter {
        var officer = present ?? lost
        officer.revision = (present?.revision ?? 0) + 1
        officer.isDisabled = true
        (officer.credential, officer.certificateKey, officer.tokens) = (lost.credential, [], [])
        return .officer(OfficerChange(.disabled, officer))
    }
}

extension Decision {
    /// The end of setup is a subject of its own, because no later setting supersedes it.
    fileprivate var subject: String? { endsSetup ? Act.endOfSetup : matter.subject }

    /// The officer after this decision; nil if it changes no officer.
    package var officer: Officer? { if case .officer(let change) = matter { change.officer } else { nil } }

    /// Returns true if an operator has issued a new credential, with no more rights than a lost change had left. An
    /// officer's own new password does not count, because a leaked password is enough to get it.
    package func replacesCredential(of lost: Decision) -> Bool {
        guard case .officer(let change) = matter, let before = lost.officer, !before.isDisabled,
            change.verb == .added || change.verb == .reset, act.number != OfficerChange.ownPasswordAct
        else { return false }
        let now = change.officer
        return (now.login, now.role, now.territory, now.to) == (before.login, before.role, before.territory, before.to)
    }
}

extension Decision.Matter {
    /// Name of the thing that the decision sets; nil for decisions that cards need, which have rules of their own.
    package var subject: String? {
        switch self {
        case .officer(let change): change.officer.login
        case .officerPerson(let login, _): "person of \(login)"
        case .officerCertificate(let login, _): "certificate of \(login)"
        case .setting(let setting, _): "setting \(setting.action)"
        case .reportPlaced(let report): "form \(report.form) for \(report.period)"
        case .succession(let closed, _): "successor of \(closed)"
        case .approval(.asked(let approval)): "request \(approval.number)"
        case .approval(.given(let number)), .approval(.withdrawn(let number)): "request \(number)"
        case .certificateRenewed(let node, let key): "key \(key) of \(node)"
        case .resourceConnected(let resource): "resource \(resource.code)"
        case .resourceDisconnected(let code): "resource \(code)"
        case .unknown(let kind, _): "kind \(kind)"
        case .personal, .editionEnacted, .senderRegistered, .senderRevoked, .senderOwes, .earlierRegister,
            .loadOpened, .loadClosed, .authorityReplaced, .seatClosed, .officeClosed:
            nil
        }
    }

    fileprivate var narrowsAccess: Bool { if case .resourceDisconnected = self { true } else { isStrictSetting } }

    /// True for the more restrictive value of a setting.
    package var isStrictSetting: Bool {
        guard case .setting(let setting, let isOn) = self else { return false }
        switch setting {
        case .requiresOfficers, .requiresLoadApproval, .requiresArticlePrefix: return isOn
        case .takesUnregisteredSenders, .answersLooksWithoutBasis: return !isOn
        }
    }

    /// The decision without the parts that only a lost centre could use: a password, or a position in its log.
    var withoutLostParts: Self {
        switch self {
        case .officer(var change):
            change.officer.isDisabled = true
            return .officer(change)
        case .reportPlaced(var report):
            report.position = 0
            return .reportPlaced(report)
        default: return self
        }
    }
}
