import Contract
import Law
@testable import Admin
@testable import NodeBase
import Records
import Testing

/// Requests that wait for a second officer.
struct ApprovalTests {
    private typealias Officers = OfficerOperationsTests
    private static let today = Officers.today
    private static let first = Caller(officer: "officer:first")

    /// Rules with two operators and one officer of other roles, and one request of the operator `first`.
    private func rules(_ steps: [(ApprovalStep, by: String)] = [], daysLater: Int = 0) -> ApprovalRules {
        let officers = Officers.register([
            (.added, Officers.officer("first", .operator)), (.added, Officers.officer("second", .operator)),
            (.added, Officers.officer("clerk", .registrar)), (.added, Officers.officer("analyst", .analyst)),
            (.added, Officers.officer("chief", .supervisor)), (.added, Officers.officer("dpo", .dpo)),
        ])
        var approvals = ApprovalRegister()
        let asked = Approval(
            number: 1, operation: "changeMembers", role: "operator", officer: "officer:first", request: [1],
            until: Self.today.adding(days: ApprovalRules.days))
        for (step, officer) in [(.asked(asked), "officer:first")] + steps {
            approvals.apply(
                Decision(
                    act: Decision.Act(number: "request 1", date: Self.today, basis: "", officer: officer),
                    matter: .approval(step)))
        }
        return ApprovalRules(approvals: approvals, officers: officers, today: Self.today.adding(days: daysLater))
    }

    private func refusal(_ body: () throws -> Void) throws -> NodeError {
        let error = #expect(throws: NodeError.self) { try body() }
        return try #require(error)
    }

    @Test func onlyTheFirstOfficerOfARoleDecidesAlone() {
        #expect(rules().needsConsent(to: .changeMembers, [], role: .operator, of: Self.first))
        #expect(!rules().needsConsent(to: .enactEdition, [], role: .supervisor, of: Self.first))
        var later = rules()
        Self.change(&later, .added, "successor", .supervisor) { $0.from = Self.today.adding(days: 1) }
        #expect(!later.needsConsent(to: .enactEdition, [], role: .supervisor, of: Self.first), "not before the day")
        later.today = Self.today.adding(days: 1)
        #expect(later.needsConsent(to: .enactEdition, [], role: .supervisor, of: Self.first))
    }

    private static func change(
        _ rules: inout ApprovalRules, _ verb: OfficerChange.Verb, _ login: String, _ role: OfficerRole,
        by change: (inout Officer) -> Void
    ) {
        var officer = Officers.officer(login, role)
        officer.revision = verb == .added ? 1 : 2
        change(&officer)
        rules.officers.apply(
            Decision(
                act: Decision.Act(number: "8", date: today, basis: "order", officer: "system:root"),
                matter: .officer(OfficerChange(verb, officer))))
    }

    /// Otherwise one person would decide as soon as all colleagues are disabled, or their last days have passed.
    @Test func theLastOfficerOfARoleDoesNotDecideAlone() throws {
        let changes: [(inout Officer) -> Void] = [
            { $0.isDisabled = true }, { $0.to = Self.today.adding(days: -1) },
            { $0.from = Self.today.adding(days: 30) },
        ]
        let removal = StoredRequest(ServiceCall(.changeMembers, caller: Self.first))
        for leave in changes {
            var rules = rules()
            #expect(throws: Never.self) { try rules.checkAsker(Self.first, of: removal, role: .operator) }
            Self.change(&rules, .reset, "second", .operator, by: leave)
            #expect(rules.needsConsent(to: .changeMembers, [], role: .operator, of: Self.first))
            let error = try refusal { try rules.checkAsker(Self.first, of: removal, role: .operator) }
            #expect(error.code == .refused && error.remedy.contains("esep officer add LOGIN --role operator"))
        }
        let alone = try refusal {
            try rules().checkAsker(Caller(officer: "officer:chief"), of: removal, role: .supervisor)
        }
        #expect(alone.remedy.contains("Ask the operators"))
    }

    /// Two persons hold this way out: the operator, and another one at the machine.
    @Test func onlyTheLastOperatorAgreesAtOnceToAnotherOneWhomTheSystemAccountWants() throws {
        let root = Caller(officer: "system:root")
        let act = ActFields(number: "7", date: "2026-03-31", basis: "order")
        func request(_ verb: String, _ login: String, _ role: OfficerRole?) -> StoredRequest {
            let change = OfficerChangeRequest(verb: verb, login: login, role: role?.rawValue, act: act)
            return StoredRequest(ServiceCall(.changeOfficer, body: change.json.bytes(), caller: root))
        }
        let approval = Approval(
            number: 2, operation: "changeOfficer", role: "operator", officer: root.officer, request: [2],
            until: Self.today.adding(days: ApprovalRules.days))
        for wanted in [request("add", "third", .operator), request("reset", "second", nil)] {
            var rules = rules()
            #expect(throws: Never.self) { try rules.checkAsker(root, of: wanted, role: .operator) }
            #expect(!rules.isUndisputed(wanted, approval, by: Self.first), "the second operator can object")
            let early = try refusal { try rules.checkApprover(Self.first, of: approval) }
            #expect(early.remedy.contains("from \(rules.objectionEnd(of: approval).text) on"))
            Self.change(&rules, .disabled, "second", .operator) { $0.isDisabled = true }
            #expect(rules.isUndisputed(wanted, approval, by: Self.first))
            #expect(!rules.isUndisputed(wanted, approval, by: root))
            rules.today = rules.objectionEnd(of: approval)
            #expect(rules.isUndisputed(wanted, approval, by: root), "all operators may have lost their phones")
        }
        for other in [request("add", "third", .registrar), request("reset", "clerk", nil)] {
            #expect(throws: NodeError.self) { try rules().checkAsker(root, of: other, role: .operator) }
        }
    }

    /// With a registrar's password, an operator would see the persons of a territory.
    @Test func everyNewOfficerPasswordAndTokenNeedsConsent() {
        let act = ActFields(number: "7", date: "2026-03-31", basis: "order")
        let requests = [
            OfficerChangeRequest(verb: "add", login: "newcomer", role: "registrar", territory: "KZ-71", act: act),
            OfficerChangeRequest(verb: "reset", login: "clerk", act: act),
            OfficerChangeRequest(verb: "reset", login: "analyst", act: act),
            OfficerChangeRequest(verb: "token", login: "clerk", to: "2026-12-31", sender: "POLICE-75", act: act),
        ]
        for request in requests {
            let body = request.json.bytes()
            #expect(SecondOfficer.isNeeded(for: .changeOfficer, body), "\(request)")
            #expect(rules().needsConsent(to: .changeOfficer, body, role: .operator, of: Self.first), "\(request)")
        }
    }

    @Test func aNewAuthorityNeedsConsentButNotItsDryRun() {
        for isDryRun in [false, true] {
            let request = MemberChangeRequest(verb: .rekey, nodes: ["centre-2"], isDryRun: isDryRun, force: "")
            #expect(SecondOfficer.isNeeded(for: .changeMembers, request.json.bytes()) == !isDryRun)
        }
    }

    private static func disabling(_ login: String) -> ServiceCall {
        let act = ActFields(number: "7", date: "2026-03-31", basis: "order")
        return ServiceCall(
            .changeOfficer, body: OfficerChangeRequest(verb: "disable", login: login, act: act).json.bytes(),
            caller: first)
    }

    /// Nobody could agree to requests of the last officer of a role, so nobody may bring that about alone.
    @Test func officersOfRolesThatDecideByTwoAreDisabledWithConsent() {
        func needsConsent(_ login: String, _ caller: Caller = Self.first) -> Bool {
            let call = Self.disabling(login)
            return SecondOfficer.isNeeded(for: call.operation, call.body)
                && rules().needsConsent(to: call.operation, call.body, role: .operator, of: caller)
        }
        #expect(needsConsent("second") && needsConsent("second", Caller(officer: "system:root")))
        #expect(needsConsent("chief") && needsConsent("dpo"))
        #expect(!needsConsent("first") && !needsConsent("analyst") && !needsConsent("clerk"))
        func disputed(_ login: String) -> String? {
            rules().operatorOpenToObjection(in: StoredRequest(Self.disabling(login)), of: Self.first)
        }
        #expect(disputed("second") == "second")
        #expect(disputed("chief") == nil, "to disable a supervisor needs consent always")
    }

    @Test func twoLoginsOfOnePersonDoNotAgreeWithEachOther() throws {
        var rules = rules()
        for login in ["first", "second"] { Self.identify(login, "0a1b", &rules) }
        let error = try refusal {
            try rules.checkApprover(Caller(officer: "officer:second"), of: try rules.waiting("1"))
        }
        #expect(error.code == .refused && error.sentence.contains("one person"))
    }

    /// Nobody knows whose login it is, so it may be a second one of the officer who asks.
    @Test func aLoginWithoutAnIINDoesNotAgreeOnceTheCentreKnowsPersons() throws {
        let second = Caller(officer: "officer:second")
        let removal = StoredRequest(ServiceCall(.changeMembers, caller: Self.first))
        var rules = rules()
        #expect(throws: Never.self) { try rules.checkApprover(second, of: try rules.waiting("1")) }
        Self.identify("first", "0a1b", &rules)
        let error = try refusal { try rules.checkApprover(second, of: try rules.waiting("1")) }
        #expect(error.sentence.contains("The IIN of second is not known") && error.remedy.contains("--iin -"))
        let early = try refusal { try rules.checkAsker(Self.first, of: removal, role: .operator) }
        #expect(early.remedy.contains("without signing in") && early.remedy.contains("The IIN of second can be given"))
        let reset = OfficerChangeRequest(
            verb: "reset", login: "second", iin: "850707100017",
            act: ActFields(number: "7", date: "2026-03-31", basis: "order"))
        let root = Caller(officer: "system:root")
        let identifying = StoredRequest(ServiceCall(.changeOfficer, body: reset.bytes, caller: root))
        #expect(throws: NodeError.self, "nobody can agree") {
            try rules.checkAsker(Self.first, of: identifying, role: .operator)
        }
        #expect(throws: Never.self) { try rules.checkAsker(root, of: identifying, role: .operator) }
        Self.identify("second", "0a1c", &rules)
        #expect(throws: Never.self) { try rules.checkApprover(second, of: try rules.waiting("1")) }
        #expect(throws: Never.self) { try rules.checkAsker(Self.first, of: removal, role: .operator) }
    }

    private static func identify(_ login: String, _ mark: String, _ rules: inout ApprovalRules) {
        rules.officers.apply(
            Decision(
                act: Decision.Act(number: "8", date: today, basis: "order", officer: "system:root"),
                matter: .officerPerson(login: login, mark: mark)))
    }

    @Test(arguments: [("second", "first"), ("first", "second")])
    func aDeputyAndTheOneReplacedDoNotAgreeWithEachOther(deputy: String, replaced: String) throws {
        var rules = rules()
        var officer = Officers.officer(deputy, .operator)
        (officer.deputyFor, officer.revision) = (replaced, 2)
        rules.officers.apply(
            Decision(
                act: Decision.Act(number: "8", date: Self.today, basis: "order", officer: "system:root"),
                matter: .officer(OfficerChange(.reset, officer))))
        let error = try refusal {
            try rules.checkApprover(Caller(officer: "officer:second"), of: try rules.waiting("1"))
        }
        #expect(error.code == .refused && error.sentence.contains("deputy"))
    }

    /// Both operators may have lost their phones, so a system account must be able to ask and to carry out.
    @Test func aRequestToDisableAnOperatorNeedsNoConsentIfNobodyObjects() throws {
        let root = Caller(officer: "system:root")
        let request = StoredRequest(Self.disabling("second"))
        #expect(throws: Never.self) { try rules().checkAsker(root, of: request, role: .operator) }
        let approval = try rules().waiting("1")
        #expect(rules().objectionEnd(of: approval) == Self.today.adding(days: ApprovalRules.objectionDays))
        for caller in [Self.first, Caller(officer: "officer:second"), root] {
            #expect(throws: Never.self) { try rules().checkUndisputed(approval, caller) }
        }
        let other = try refusal { try rules().checkUndisputed(approval, Caller(officer: "officer:analyst")) }
        #expect(other.code == .forbidden)
    }

    @Test func aSystemAccountCanNeitherAskNorApprove() throws {
        let root = Caller(officer: "system:root")
        let approval = try rules().waiting("1")
        let removal = StoredRequest(ServiceCall(.changeMembers, caller: root))
        #expect(
            try refusal { try rules().checkAsker(root, of: removal, role: .operator) }.remedy.contains("esep sign-in"))
        #expect(try refusal { try rules().checkApprover(root, of: approval) }.remedy.contains("esep sign-in"))
        #expect(throws: Never.self) { try rules().checkWithdrawer(root, of: approval) }
    }

    @Test func onlyAnotherOfficerOfTheRoleApproves() throws {
        let approval = try rules().waiting("1")
        #expect(throws: Never.self) { try rules().checkApprover(Caller(officer: "officer:second"), of: approval) }
        let own = try refusal { try rules().checkApprover(Caller(officer: "officer:first"), of: approval) }
        #expect(own.code == .refused && own.remedy.contains("esep approve withdraw 1"))
        let other = try refusal { try rules().checkApprover(Caller(officer: "officer:analyst"), of: approval) }
        #expect(other.code == .forbidden)
        for officer in ["officer:first", "officer:second"] {
            #expect(throws: Never.self) { try rules().checkWithdrawer(Caller(officer: officer), of: approval) }
        }
        #expect(
            try refusal { try rules().checkWithdrawer(Caller(officer: "officer:clerk"), of: approval) }.code
                == .forbidden)
    }

    @Test func theRequestOfADisabledOfficerIsNotApproved() throws {
        var rules = rules()
        var first = Officers.officer("first", .operator, isDisabled: true)
        first.revision = 2
        rules.officers.apply(
            Decision(
                act: Decision.Act(number: "8", date: Self.today, basis: "order", officer: "system:root"),
                matter: .officer(OfficerChange(.disabled, first))))
        let error = try refusal {
            try rules.checkApprover(Caller(officer: "officer:second"), of: try rules.waiting("1"))
        }
        #expect(error.sentence.contains("no active operator"))
    }

    @Test func anAnsweredOrExpiredRequestIsRefusedWithItsState() throws {
        #expect(try refusal { _ = try rules().waiting("2") }.code == .notFound)
        #expect(try refusal { _ = try rules().waiting("x") }.code == .notFound)
        let given = rules([(.given(number: 1), by: "officer:second")])
        #expect(try refusal { _ = try given.waiting("1") }.sentence.contains("was approved by officer:second"))
        let withdrawn = rules([(.withdrawn(number: 1), by: "officer:first")])
        #expect(try refusal { _ = try withdrawn.waiting("1") }.sentence.contains("was withdrawn by officer:first"))
        #expect(try rules(daysLater: ApprovalRules.days).waiting("1").number == 1)
        let late = rules(daysLater: ApprovalRules.days + 1)
        #expect(try refusal { _ = try late.waiting("1") }.sentence.contains("expired on 2026-04-08"))
        #expect(late.waiting.isEmpty && late.approvals.list.map(late.state(of:)) == ["expired"])
    }

    @Test func onlyTheRoleSeesWhatIsRequested() throws {
        let approval = try rules().waiting("1")
        #expect(rules().shows(approval, to: Caller(officer: "officer:second")))
        #expect(!rules().shows(approval, to: Caller(officer: "officer:analyst")))
    }

    // MARK: Stored requests

    @Test func aStoredRequestIsCarriedOutAsTheFirstOfficersOwn() throws {
        let call = ServiceCall(
            .changeMembers, names: ["a": "1"], query: ["b": "\n"], body: Array("{\"verb\":\n\"remove\"}".utf8),
            caller: Caller(officer: "officer:first", basis: "order 7", purpose: "repair"))
        let stored = StoredRequest(call)
        let read = try #require(StoredRequest(bytes: stored.bytes))
        #expect(read == stored)
        let again = read.call(of: "officer:first", approvedBy: Caller(officer: "officer:second"))
        #expect(again.caller == call.caller && again.body == call.body && again.operation == call.operation)
    }

    @Test func aRequestOfAnUnknownOperationIsNotRead() {
        let line = #"{"operation":"later","names":{},"query":{},"basis":"","purpose":""}"#
        #expect(StoredRequest(bytes: Array((line + "\n{}").utf8)) == nil)
        #expect(StoredRequest(bytes: Array("{}".utf8)) == nil)
    }

    @Test func aLongTextIsShownByItsDigest() throws {
        let text = String(repeating: "x", count: 5_000)
        let body = JSONValue.members(["files": .array([.members(["name": .string("a"), "text": .string(text)])])])
        let shown = StoredRequest(ServiceCall(.enactEdition, body: body.bytes(), caller: Caller(officer: "a"))).shown
        #expect(shown.line.contains(#""name":"a""#) && shown.line.contains("5000 bytes, SHA-256 "))
        #expect(!shown.line.contains("xxxx"))
    }

    @Test func theSecondOfficerSeesWhichProceedingAStepDecides() {
        let number = "KZ-39/2026/PB-1/000001-P"
        let step = StepRequest(fields: .members(["outcome": .string("PUBLISHED")]), after: "KZ-39/2026/PB-2/000001-P")
        let call = ServiceCall(.takeStep, names: ["number": number], body: step.json.bytes(), caller: Self.first)
        let shown = StoredRequest(call).shown
        #expect(shown["number"] == .string(number))
        #expect(shown["fields"] == step.fields && shown["after"] == .text(step.after))
    }

    @Test func aStepWithTheDigestOfItsCardsIsShownAsValidJSON() throws {
        var step = StepRequest(fields: .members(["outcome": .string("PUBLISHED")]), after: nil)
        step.restsOn = "abcd"
        let call = ServiceCall(.takeStep, names: ["rests_on": "abcd"], body: step.json.bytes(), caller: Self.first)
        #expect(try JSONReader.read(StoredRequest(call).shown.bytes())["rests_on"] == .string("abcd"))
    }

    /// The centre must be able to carry out every request that the table of rights sends to a second officer.
    @Test func everyOperationWithASecondOfficerIsKnown() {
        let operations = Contract.Operation.all.filter { operation in
            OfficerRole.allCases.contains { role in
                let needs = AccessTable.grant(of: operation, for: role)?.needs ?? []
                return needs.contains(.secondOfficer) || needs.contains(.secondOfficerForSome)
            }
        }
        // The nation's service answers the others in any case.
        #expect(operations.filter { !$0.row.isNational }.map(\.id) == ["rekeyBundles"])
    }
}
