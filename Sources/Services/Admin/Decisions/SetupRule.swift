import Contract
import Law
import Records

/// Rule that says when the cluster's setup ends: as soon as two-person approval can work, or officers are required.
struct SetupRule {
    let officers: OfficerRegister
    let today: Day
    /// Logins whose password this node lacks, for example after a restore with older keys.
    var withoutPassword: Set<String> = []

    /// Days for which a new cluster can stay in setup without a warning.
    static let patienceDays = 14

    /// Operators and national supervisors who are active and have an IIN. A deputy is no second person.
    var candidates: [Officer] {
        officers.officers.values.filter { officer in
            let isNational = officer.role == OfficerRole.supervisor.rawValue && officer.territory.isEmpty
            return (isNational || officer.role == OfficerRole.operator.rawValue) && officer.isActive(on: today)
                && officer.deputyFor.isEmpty && !officer.credential.isEmpty && officers.person(officer.login) != nil
        }
    }

    /// Further persons who need an account. A person with both roles counts as an operator first.
    var missing: (operators: Int, supervisors: Int) {
        let able = candidates.filter { !withoutPassword.contains($0.login) }
        func persons(_ role: OfficerRole) -> Set<String> {
            Set(able.filter { $0.role == role.rawValue }.compactMap { officers.person($0.login) })
        }
        let (operators, supervisors) = (persons(.operator), persons(.supervisor))
        let missingOperators = max(0, 2 - operators.count)
        let missingPersons = 4 - operators.union(supervisors).count - missingOperators
        return (missingOperators, max(0, 2 - supervisors.count, missingPersons))
    }

    var isDue: Bool { officers.isInSetup && (officers.areRequired || missing == (0, 0)) }

    /// Returns true if the cluster should have left setup: it is an upgraded one, or was founded long ago.
    func isOverdue(founded: Day, isUpgraded: Bool) -> Bool {
        officers.isInSetup && (isUpgraded || founded.adding(days: Self.patienceDays) < today)
    }

    /// Sentences that say what the end of setup waits for.
    var advice: String {
        let state: Sentence = "The cluster is in setup, so its certificates are unofficial."
        let due: Sentence = "The leader is about to end setup, and logs the reason if it cannot."
        guard !isDue else { return state.text + " " + due.text }
        let missing = missing
        let operators: Sentence = "More operators with an IIN are needed: \(missing.operators)."
        let supervisors: Sentence = "More supervisors with an IIN and no territory are needed: \(missing.supervisors)."
        let remedy: Sentence = "Run `esep officer add` or `esep officer reset` with `--iin -`, for different persons."
        let parts = [
            state, missing.operators > 0 ? operators : nil, missing.supervisors > 0 ? supervisors : nil, remedy,
        ]
        return parts.compactMap { $0?.text }.joined(separator: " ")
    }
}
