import Contract
import Law
import Records

/// Accounts that a recovered centre must disable if no territory returns its lost decisions. Any of them can have been
/// disabled, or have got a new password, in the lost part of the log.
struct UnconfirmedOfficers {
    var officers: OfficerRegister
    /// Decisions since the recovery. Meanwhile only operators on a machine of the centre can decide.
    var decisions: [Decision]
    var today: Day

    /// Returns the officers as they are after their disabling. They keep the id of their password, like all officers
    /// whom a recovery disables.
    func disabled() -> [Officer] {
        let renewed = Set(decisions.compactMap(Self.loginWithNewPassword))
        let kept = renewed.union(keptOperators(renewed: renewed))
        return officers.list.filter { officer in
            !officer.isDisabled && today <= officer.to ?? today && !kept.contains(officer.login)
        }.map { officer in
            var officer = officer
            (officer.isDisabled, officer.certificateKey, officer.tokens) = (true, [], [])
            officer.revision += 1
            return officer
        }
    }

    /// Returns the operators who have acted or got a new password since the recovery. Enabling an account takes two
    /// operators, so all operators stay unless two of these can approve each other's requests.
    private func keptOperators(renewed: Set<String>) -> [String] {
        let all = officers.list.filter { $0.role == OfficerRole.operator.rawValue && $0.isActive(on: today) }
            .map(\.login)
        let acting = Set(decisions.compactMap { officers.officer(named: $0.act.officer)?.login })
        let confirmed = all.filter { acting.contains($0) || renewed.contains($0) }
        let known = confirmed.filter { officers.unknownPersons(among: [$0]).isEmpty }
        let hasPair = known.contains { first in known.contains { !officers.areOneOfficer(first, $0) } }
        return hasPair ? confirmed : all
    }

    /// An officer's own new password does not count, because the old password is enough to get it.
    private static func loginWithNewPassword(_ decision: Decision) -> String? {
        guard case .officer(let change) = decision.matter, change.verb == .added || change.verb == .reset,
            decision.act.number != OfficerChange.ownPasswordAct
        else { return nil }
        return change.officer.login
    }
}
