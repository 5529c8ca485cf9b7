import Contract
import Law
import NodeBase
import Records

/// Rules after the end of setup. An approval then needs two known persons, and the exceptions here prevent a lockout.
extension ApprovalRules {
    private static let operatorRole = OfficerRole.operator.rawValue

    /// Returns the logins that cannot take part in an approval, because each may be a second login of another officer.
    func unknownPersons(among logins: [String]) -> [String] {
        officers.isInSetup ? officers.unknownPersons(among: logins) : logins.filter { officers.person($0) == nil }
    }

    func activeLogins(_ role: String) -> [String] {
        officers.list.filter { $0.role == role && $0.isActive(on: today) }.map(\.login)
    }

    /// True if setup has ended, and no two operators can approve each other's requests.
    var lacksTwoOperators: Bool {
        let known = activeLogins(Self.operatorRole).filter { officers.person($0) != nil }
        return !officers.isInSetup && !known.contains { one in known.contains { !officers.areOneOfficer(one, $0) } }
    }

    /// Returns true if the change records an operator's missing IIN, without which operators could approve nothing.
    func recordsMissingIIN(_ change: OfficerChangeRequest?) -> Bool {
        guard let change, change.verb == OfficerRules.Verb.reset.rawValue, change.iin != nil, change.from == nil,
            change.to == nil, change.certificate == nil
        else { return false }
        return lacksTwoOperators && activeLogins(Self.operatorRole).contains(change.login)
            && officers.person(change.login) == nil
    }

    /// Returns true if an operator with a known IIN, who has no colleague, adds one who can approve from today on.
    func addsSecondOperator(_ change: OfficerChangeRequest, by login: String) -> Bool {
        change.verb == OfficerRules.Verb.add.rawValue && change.role == Self.operatorRole && change.deputyFor == nil
            && change.from.map { $0 <= today.text } != false && officers.person(login) != nil && lacksTwoOperators
            && activeLogins(Self.operatorRole).allSatisfy { officers.areOneOfficer(login, $0) }
    }

    /// Returns true if the request is carried out without consent, although setup has ended.
    func isExempt(_ call: ServiceCall) -> Bool {
        guard let login = call.caller.login else { return isExemptForSystemAccount(call) }
        guard call.operation == .changeOfficer, let change = try? OfficerChangeRequest(bytes: call.body) else {
            return false
        }
        // A reset shows the new password, so an operator acts alone only on the own login.
        return (change.login == login && recordsMissingIIN(change)) || addsSecondOperator(change, by: login)
    }

    /// The system account can tighten settings until an order requires officers. While officers are optional it also
    /// manages accounts, except those of approving roles: with two logins it could approve its own requests.
    private func isExemptForSystemAccount(_ call: ServiceCall) -> Bool {
        if call.operation == .changeConfig {
            guard !officers.areRequiredByOrder, let request = try? ConfigRequest(bytes: call.body) else { return false }
            return request.settings.allSatisfy { Decision.Matter.setting($0.key, isOn: $0.value).isStrictSetting }
        }
        guard call.operation.changesOfficers, !officers.areRequired, let request = try? OfficerChanges(call) else {
            return false
        }
        let roles = request.changes.flatMap { [$0.role, officers.officer($0.login)?.role] }.compactMap(\.self)
        return Self.rolesOfTwo.isDisjoint(with: roles)
    }

    /// Returns the step after which a second officer of the role can agree.
    func wayToSecondOfficer(_ role: OfficerRole) -> Sentence {
        let unknown = unknownPersons(among: activeLogins(role.rawValue)).joined(separator: ", ")
        if unknown.isEmpty {
            return role == .operator
                ? "Add a second operator, who has another IIN: `esep officer add LOGIN --role operator --iin -`."
                : "Ask the operators to appoint another one: `esep officer add LOGIN --role \(role.rawValue)`."
        }
        return role == .operator && lacksTwoOperators
            ? """
            The IIN of \(unknown) is missing. Each such operator signs in and records the own IIN: \
            `esep officer reset LOGIN --iin -`.
            """
            : "The IIN of \(unknown) is missing. An operator gives the IIN: `esep officer reset LOGIN --iin -`."
    }
}

extension OfficerRegister {
    /// Returns true if the system account of the territory's node may register documents although officers are
    /// required. Otherwise the automatic end of setup would stop an office that has no accounts yet.
    func letsSystemAccountRegister(in territory: String, on day: Day) -> Bool {
        areRequired && !areRequiredByOrder
            && !officers.values.contains {
                $0.role == OfficerRole.registrar.rawValue && $0.territory == territory && $0.isActive(on: day)
            }
    }

    /// Returns warnings about accounts that are still missing or incomplete after setup.
    func accountWarnings(territories: [String], on day: Day) -> [String] {
        guard !isInSetup else { return [] }
        let open = Set(territories).filter { letsSystemAccountRegister(in: $0, on: day) }.sorted()
        let unknown = list.filter {
            ApprovalRules.rolesOfTwo.contains($0.role) && $0.isActive(on: day) && person($0.login) == nil
        }
        let (codes, logins) = (open.joined(separator: ", "), unknown.map(\.login).joined(separator: ", "))
        let noRegistrar = """
            These territories have no registrar, so the system account of their nodes still registers cards: \
            \(codes). Add one: `esep officer add LOGIN --role registrar --territory CODE`.
            """
        let noIIN = """
            These officers have no IIN, so they cannot take part in approvals: \(logins). An operator gives the IIN: \
            `esep officer reset LOGIN --iin -`.
            """
        return (open.isEmpty ? [] : [noRegistrar]) + (unknown.isEmpty ? [] : [noIIN])
    }
}
