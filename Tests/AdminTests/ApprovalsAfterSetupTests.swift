import Contract
import Law
import Records
import Testing

@testable import Admin
@testable import NodeBase

/// Approvals after the end of setup, and the ways out of each state in which no second officer can agree.
struct ApprovalsAfterSetupTests {
    private typealias Officers = OfficerOperationsTests
    private static let today = Officers.today
    private static let act = ActFields(number: "7", date: "2026-03-31", basis: "order")
    private static let iin = "850707100017"
    private let first = Caller(officer: "officer:first")
    private let second = Caller(officer: "officer:second")
    private let root = Caller(officer: "system:root")
    private let pair = [Officers.officer("first", .operator), Officers.officer("second", .operator)]

    /// - Parameters:
    ///   - known: logins with an IIN, each of another person.
    ///   - order: value of `--officers` that an order has given after the end of setup.
    private func rules(_ officers: [Officer], known: [String] = [], order: Bool? = nil) -> ApprovalRules {
        var register = Officers.register(officers.map { (.added, $0) })
        func decide(_ matter: Decision.Matter, _ number: String = "8") {
            let act = Decision.Act(number: number, date: Self.today, basis: "order", officer: "system:root")
            register.apply(Decision(act: act, matter: matter))
        }
        for login in known { decide(.officerPerson(login: login, mark: login)) }
        decide(.endOfSetup, Decision.Act.endOfSetup)
        if let order { decide(.setting(.requiresOfficers, isOn: order)) }
        return ApprovalRules(approvals: ApprovalRegister(), officers: register, today: Self.today)
    }

    private func change(_ verb: String, _ login: String, role: String? = nil, by caller: Caller) -> ServiceCall {
        let request = OfficerChangeRequest(verb: verb, login: login, role: role, iin: Self.iin, act: Self.act)
        return ServiceCall(.changeOfficer, body: request.bytes, caller: caller)
    }

    private func waits(_ call: ServiceCall, _ rules: ApprovalRules) -> Bool {
        rules.needsConsent(to: call.operation, call.body, role: .operator, of: call.caller)
    }

    private func approval(of caller: Caller) -> Approval {
        Approval(
            number: 1, operation: "changeOfficer", role: "operator", officer: caller.officer, request: [1],
            until: Self.today.adding(days: ApprovalRules.days))
    }

    @Test func aSoleSupervisorIsToldToGetASecondOne() throws {
        let chief = Caller(officer: "officer:chief")
        let rules = rules(pair + [Officers.officer("chief", .supervisor)], known: ["first", "second", "chief"])
        #expect(rules.needsConsent(to: .requestExport, [], role: .supervisor, of: chief))
        let request = StoredRequest(ServiceCall(.requestExport, caller: chief))
        let error = #expect(throws: NodeError.self) { try rules.checkAsker(chief, of: request, role: .supervisor) }
        #expect(try #require(error).remedy.contains("esep officer add LOGIN --role supervisor"))
    }

    @Test func operatorsWithoutIINsCanOnlyRecordThem() throws {
        let unknown = rules(pair)
        let error = #expect(throws: NodeError.self) { try unknown.checkApprover(second, of: approval(of: first)) }
        #expect(try #require(error).remedy.contains("esep officer reset LOGIN --iin -"))
        #expect(!waits(change("reset", "first", by: first), unknown))
        #expect(waits(change("add", "third", role: "operator", by: first), rules(pair, known: ["first"])))
        let other = change("reset", "second", by: first)
        #expect(waits(other, unknown), "one operator must not get the password of another")
        try unknown.checkAsker(first, of: StoredRequest(other), role: .operator)
        try unknown.checkApprover(second, of: approval(of: first), StoredRequest(other))
        #expect(!waits(change("reset", "second", by: second), rules(pair, known: ["first"])))
        let complete = rules(pair, known: ["first", "second"])
        #expect(waits(change("reset", "first", by: first), complete))
        try complete.checkApprover(second, of: approval(of: first))
        #expect(unknown.officers.accountWarnings(territories: [], on: Self.today).count == 1)
    }

    @Test func aSoleOperatorAddsOnlyASecondOperator() {
        let sole = rules([pair[0], Officers.officer("second", .operator, isDisabled: true)], known: ["first"])
        #expect(!waits(change("add", "third", role: "operator", by: first), sole))
        #expect(waits(change("add", "third", role: "supervisor", by: first), sole))
        #expect(waits(change("reset", "second", by: first), sole))
    }

    @Test(arguments: [nil, false, true] as [Bool?]) func looseningNeedsTwoOperators(order: Bool?) {
        let rules = rules(pair, known: ["first", "second"], order: order)
        func config(isStrict: Bool) -> [ConfigRequest] {
            [
                ConfigRequest(takesUnregisteredSenders: !isStrict, act: Self.act),
                ConfigRequest(answersLooksWithoutBasis: !isStrict, act: Self.act),
                ConfigRequest(requiresOfficers: isStrict, act: Self.act),
                ConfigRequest(requiresLoadApproval: isStrict, act: Self.act),
                ConfigRequest(requiresArticlePrefix: isStrict, act: Self.act),
            ]
        }
        for request in config(isStrict: false) {
            let call = ServiceCall(.changeConfig, body: request.bytes, caller: root)
            #expect(waits(call, rules) && waits(ServiceCall(.changeConfig, body: request.bytes, caller: first), rules))
            #expect(throws: NodeError.self) { try rules.checkAsker(root, of: StoredRequest(call), role: .operator) }
        }
        for request in config(isStrict: true) {
            #expect(waits(ServiceCall(.changeConfig, body: request.bytes, caller: root), rules) == (order == true))
        }
        #expect(waits(change("add", "third", role: "operator", by: root), rules))
        #expect(waits(change("reset", "first", by: root), rules))
        #expect(waits(change("add", "third", role: "analyst", by: root), rules) == (order != false))
    }

    @Test(arguments: [OfficerRole.supervisor, .dpo])
    func optionalOfficersDoNotOpenAnApprovingRole(role: OfficerRole) {
        let rules = rules(pair + [Officers.officer("chief", role)], known: ["first", "second", "chief"], order: false)
        for call in [change("add", "third", role: role.rawValue, by: root), change("reset", "chief", by: root)] {
            #expect(waits(call, rules))
            #expect(throws: NodeError.self) { try rules.checkAsker(root, of: StoredRequest(call), role: .operator) }
        }
    }

    @Test func aLookAlikeOfAnOfficeIsFound() {
        let found = ["KZ75", "kz_75", "KZ-75", "KZ-750", "-"].map {
            SenderRegister().office(resembledBy: $0, among: ["KZ-71", "KZ-75"])
        }
        #expect(found == ["KZ-75", "KZ-75", nil, nil, nil])
    }

    @Test func aClusterWithoutOperatorsGetsThemBackAfterThreeDays() throws {
        let losses: [(inout Officer) -> Void] = [
            { $0.isDisabled = true }, { $0.to = Self.today.adding(days: -1) }, { $0.credential = [] }, { _ in },
        ]
        for lose in losses {
            var lost = pair
            for place in lost.indices { lose(&lost[place]) }
            for call in [change("reset", "first", by: root), change("add", "third", role: "operator", by: root)] {
                var rules = rules(lost)
                let (request, approval) = (StoredRequest(call), approval(of: root))
                #expect(waits(call, rules) && !rules.isUndisputed(request, approval, by: root))
                try rules.checkAsker(root, of: request, role: .operator)
                let early = #expect(throws: NodeError.self) { try rules.checkApprover(root, of: approval, request) }
                rules.today = rules.objectionEnd(of: approval)
                #expect(try #require(early).remedy.contains(rules.today.text))
                #expect(rules.isUndisputed(request, approval, by: root) && !rules.halvesSecret(request, approval))
                try rules.checkUndisputed(approval, root)
            }
        }
    }

    @Test func anOfficeWithoutARegistrarRegistersUntilAnOrderRequiresOfficers() {
        let officers = pair + [Officers.officer("clerk", .registrar)]
        let register = rules(officers, known: ["first", "second"]).officers
        #expect(register.letsSystemAccountRegister(in: "KZ-71", on: Self.today))
        #expect(!register.letsSystemAccountRegister(in: "KZ-75", on: Self.today))
        let warnings = register.accountWarnings(territories: ["KZ-75", "KZ-71"], on: Self.today)
        #expect(warnings.count == 1 && warnings.allSatisfy { $0.contains("cards: KZ-71.") })
        #expect(!rules(officers, order: true).officers.letsSystemAccountRegister(in: "KZ-71", on: Self.today))
    }
}
