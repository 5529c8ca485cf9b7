import Contract
import NodeBase
import Records

/// Request for changes of officers. One officer and a list take the same way through consent and decision.
struct OfficerChanges {
    var changes: [OfficerChangeRequest]
    var isList: Bool
    /// Password and code of the officer who asks; nil if the request has none.
    var proof: OwnPasswordRequest?
    var act: ActFields

    init(_ call: ServiceCall) throws(NodeError) {
        isList = call.operation == .changeOfficers
        guard isList else {
            let one: OfficerChangeRequest = try call.request()
            (changes, act) = ([one], one.act)
            proof = one.password.map { OwnPasswordRequest(password: $0, code: one.code) }
            return
        }
        let list: OfficerListRequest = try call.request()
        (changes, act) = (list.changes, list.act)
        proof = list.password.map { OwnPasswordRequest(password: $0, code: list.code) }
    }
}

/// Officer after a change, without new credentials, and the decisions that go with the change.
struct PlannedOfficer: Sendable {
    var verb: OfficerRules.Verb
    var officer: Officer
    var others: [Decision.Matter] = []
}

/// Rules for lists. Each officer is judged as if the earlier ones of the list were changed already.
extension OfficerRules {
    /// Number of further wrong officers that a refusal names.
    private static let namedMost = 10

    /// - Parameters:
    ///   - deciders: logins of the operators who ask and agree.
    ///   - plan: applies the rules to one officer.
    func planned(
        list changes: [OfficerChangeRequest], deciders: [String],
        plan: (OfficerRules, OfficerChangeRequest) throws(NodeError) -> PlannedOfficer
    ) throws(NodeError) -> [PlannedOfficer] {
        guard (1...OfficerListRequest.most).contains(changes.count) else {
            throw NodeError(
                .invalid, "The list has \(changes.count) officers. Nothing was changed.",
                remedy: "Give 1 to \(OfficerListRequest.most) officers at a time.", field: "officers")
        }
        guard changes.allSatisfy({ [Verb.add, .reset].map(\.rawValue).contains($0.verb) }) else {
            throw NodeError(
                .invalid, "A list can only add or reset officers. Nothing was changed.", field: "verb")
        }
        var rules = self
        var planned: [PlannedOfficer] = []
        var refused: [(login: String, error: NodeError)] = []
        var seen: Set<String> = []
        let act = Decision.Act(number: "", date: today, basis: "", officer: "")
        for change in changes {
            do throws(NodeError) {
                guard seen.insert(change.login.lowercased()).inserted else {
                    throw NodeError(.invalid, "The list has this login twice. Nothing was changed.", field: "login")
                }
                var one = try plan(rules, change)
                if one.verb == .reset { try keepAccess(of: &one.officer, deciders: deciders) }
                for matter in one.matters { rules.officers.apply(Decision(act: act, matter: matter)) }
                planned.append(one)
            } catch {
                refused.append((change.login, error))
            }
        }
        guard var (login, error) = refused.first else { return planned }
        login = String(login.prefix(80))
        let others = refused.dropFirst().prefix(Self.namedMost).map { $0.login.prefix(80) }.joined(separator: ", ")
        let place: Sentence = "The list is refused at \(login). "
        let more: Sentence = " Further wrong officers: \(refused.count - 1), such as \(others)."
        error.sentence = place + error.sentence + (others.isEmpty ? "" : more)
        throw error
    }

    /// Limits the reset of a list to password and one-time secret. Nobody reads each of 500 lines, so a list must not
    /// bring back a dismissed officer, or stop the program of an agency.
    private func keepAccess(of officer: inout Officer, deciders: [String]) throws(NodeError) {
        let present = try known(officer.login)
        guard !present.isDisabled else {
            throw NodeError(
                .refused, "A list enables no disabled officer. Nothing was changed.",
                remedy: "Leave this officer out of the list, or run `esep officer reset \(officer.login)`.",
                field: "login")
        }
        // If the answer is lost, these two can still sign in and repeat the list.
        guard !deciders.contains(officer.login) else {
            throw NodeError(
                .refused, "A list resets no operator who asks for it or agrees to it. Nothing was changed.",
                remedy: "Leave this officer out of the list, or run `esep officer reset \(officer.login)`.",
                field: "login")
        }
        officer.certificateKey = present.certificateKey
        officer.tokens = present.tokens
    }
}

extension PlannedOfficer {
    var matters: [Decision.Matter] {
        let decided: OfficerChange.Verb =
            switch verb {
            case .add: .added
            case .disable: .disabled
            case .reset: .reset
            case .token: .token
            }
        return [.officer(OfficerChange(decided, officer))] + others
    }
}
