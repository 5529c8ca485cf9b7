import Accounts
import Consensus
import Law
import Records
import Roles
import Wire

/// Applies decisions of officials about subjects and records. Such a decision is an access entry in the centre's log.
struct SubjectActs: ApplyComponent {
    let apply: CentreApply

    /// Applies the decision in an access entry, if there is one. The entry is in the journal already.
    func take(_ access: AccessEntry, at: LogAddress, index: LogIndex) throws -> OwnOutcome {
        if let matter = KeptAddressees.dropped(by: access) {
            try PersonalDataErasure(apply: apply).dropAddressees(of: matter)
        }
        return try SubjectAct(access).flatMap { try refusal(of: $0, at: at) }
            ?? HoldAct(access).flatMap { try HoldActs(apply: apply).refusal(of: $0, seen: access.position) }
            ?? .recorded(at: at, index: index)
    }

    /// Carries out an act. Returns nil, or the reason why the act has no effect.
    private func refusal(of act: SubjectAct, at: LogAddress) throws -> OwnOutcome? {
        switch act {
        case .judge(let first, let second, let verdict):
            return try apply.likenessReview.judge(first, second, verdict, at: at)
        case .join(let first, let second):
            return try RecordJoining(apply: apply).join(first, second)
        case _ where law.persons == .present:
            return try PersonDecisions(apply: apply, set: .present).take(act, at: at)
        case .link(let pair), .unlink(let pair):
            guard law.persons == .deriving, try apply.personDerivation.note(pair, isSame: act == .link(pair), at: at)
            else { return .refused(code: "no-subject", reason: "the centre knows no such subject") }
            // The subjects may not be derived yet. The decision is then taken over with the others.
            _ = try PersonDecisions(apply: apply, set: .next).take(act, at: at)
            return nil
        case .part, .restore:
            return .refused(
                code: "deriving", reason: "the centre still finds out who is who, so repeat the act when that is done")
        }
    }
}

extension AccessEntry {
    /// True if the entry changes more than the audit log, once it is in the centre's own log.
    var isAct: Bool {
        SubjectAct(self) != nil || HoldAct(self) != nil
            || [Self.standingDecision, KeptAddressees.dropping].contains(action)
    }
}
