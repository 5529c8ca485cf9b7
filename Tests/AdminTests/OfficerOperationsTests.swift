import Contract
import Law
@testable import Admin
@testable import NodeBase
import Records
import Testing

/// Checks of changes to officers, before anything is drawn or committed.
struct OfficerOperationsTests {
    static let today = Day(text: "2026-03-31") ?? Day(0)

    /// Register with these officers, each in the state after the given verb.
    static func register(_ changes: [(OfficerChange.Verb, Officer)]) -> OfficerRegister {
        var register = OfficerRegister()
        for (verb, officer) in changes {
            register.apply(
                Decision(
                    act: Decision.Act(number: "1", date: today, basis: "order", officer: "system:root"),
                    matter: .officer(OfficerChange(verb, officer))))
        }
        return register
    }

    static func officer(_ login: String, _ role: OfficerRole, isDisabled: Bool = false) -> Officer {
        var officer = Officer(
            login: login, name: login.uppercased(), post: "specialist", body: "office", role: role.rawValue,
            territory: role == .registrar ? "KZ-75" : "", from: Day(0))
        officer.credential = [1]
        officer.isDisabled = isDisabled
        return officer
    }

    private static let senders: SenderRegister = {
        var senders = SenderRegister()
        senders.apply(
            Decision(
                act: Decision.Act(number: "1", date: today, basis: "order", officer: "system:root"),
                matter: .senderRegistered(SenderRegistration(code: "MVD-75", name: "Police", certificate: nil))))
        return senders
    }()

    private func request(
        _ verb: String, _ login: String, role: String? = nil, territory: String? = nil, name: String? = nil,
        deputyFor: String? = nil, to: String? = nil, sender: String? = nil
    ) -> OfficerChangeRequest {
        let text = verb == "add" ? "text" : nil
        return OfficerChangeRequest(
            verb: verb, login: login, name: name ?? text, post: text, body: text, role: role, territory: territory,
            deputyFor: deputyFor, to: to, sender: sender,
            act: ActFields(number: "7", date: "2026-03-31", basis: "order"))
    }

    private func changed(
        _ request: OfficerChangeRequest, _ officers: [Officer] = [], certificateKey: [UInt8]? = nil
    ) throws -> Officer {
        let rules = OfficerRules(
            officers: Self.register(officers.map { (.added, $0) }), senders: Self.senders, today: Self.today)
        return try rules.changed(request, certificateKey: certificateKey) { code throws(NodeError) in
            guard code.uppercased() == "KZ-75" else { throw NodeError(.invalid, "unknown", field: "territory") }
            return "KZ-75"
        }
    }

    private func refusal(
        _ request: OfficerChangeRequest, _ officers: [Officer] = [], certificateKey: [UInt8]? = nil
    ) throws -> NodeError {
        let error = #expect(throws: NodeError.self) {
            try changed(request, officers, certificateKey: certificateKey)
        }
        return try #require(error)
    }

    @Test func aNewRegistrarGetsTheKnownSpellingOfTheTerritory() throws {
        let officer = try changed(request("add", "a.serikova", role: "registrar", territory: "kz-75"))
        #expect(officer.territory == "KZ-75" && officer.revision == 1 && officer.from == Self.today)
        #expect(officer.isActive(on: Self.today))
    }

    @Test(arguments: ["", "a serikova", "а.серикова", "a/b", "a_b", String(repeating: "a", count: 65)])
    func aMalformedLoginIsRefused(login: String) throws {
        let error = try refusal(request("add", login, role: "analyst"))
        #expect(error.code == .invalid && error.field == "login")
    }

    @Test func aKnownLoginInAnyCaseIsAConflictThatNamesTheReset() throws {
        let error = try refusal(
            request("add", "A.Serikova", role: "analyst"), [Self.officer("a.serikova", .analyst)])
        #expect(error.code == .conflict && error.remedy.contains("esep officer reset a.serikova"))
    }

    @Test func anUnknownRoleIsRefusedWithTheKnownRoles() throws {
        let error = try refusal(request("add", "b", role: "chief"))
        #expect(error.field == "role" && error.remedy.contains("registrar") && error.remedy.contains("operator"))
    }

    @Test func aRegistrarNeedsATerritoryThatExists() throws {
        #expect(try refusal(request("add", "b", role: "registrar")).field == "territory")
        #expect(try refusal(request("add", "b", role: "registrar", territory: "KZ-00")).field == "territory")
    }

    @Test func aDeputyReplacesAnOfficerWhoExists() throws {
        let known = Self.officer("a", .analyst)
        #expect(try refusal(request("add", "b", role: "analyst", deputyFor: "x"), [known]).field == "deputy_for")
        #expect(try changed(request("add", "b", role: "analyst", deputyFor: "a"), [known]).deputyFor == "a")
    }

    @Test func aLastDayThatIsOverIsRefused() throws {
        #expect(try refusal(request("add", "b", role: "analyst", to: "2026-03-30")).field == "to")
        for day in ["2026-03-31", "31.03.2026"] {
            #expect(try changed(request("add", "b", role: "analyst", to: day)).to == Self.today)
        }
    }

    @Test func aMemberOfAnotherVerbIsRefusedByItsName() throws {
        let known = [Self.officer("a", .analyst)]
        #expect(try refusal(request("disable", "a", to: "2026-12-31"), known).field == "to")
        #expect(try refusal(request("reset", "a", role: "operator"), known).field == "role")
        #expect(try refusal(request("token", "a", name: "B"), known).field == "name")
        #expect(try refusal(request("add", "b", role: "analyst", sender: "MVD-75")).field == "sender")
    }

    @Test func anUnknownOfficerCannotBeChanged() throws {
        for verb in ["disable", "reset", "token"] {
            #expect(try refusal(request(verb, "nobody")).code == .notFound)
        }
    }

    @Test func aDisabledOfficerLosesEveryWayInAndReturnsByAReset() throws {
        var officer = Self.officer("a", .registrar)
        officer.certificateKey = [2]
        officer.tokens = [AgencyToken(hash: [3], sender: "MVD-75", to: Self.today)]
        let disabled = try changed(request("disable", "a"), [officer])
        #expect(disabled.isDisabled && disabled.revision == 2)
        #expect(disabled.credential.isEmpty && disabled.certificateKey.isEmpty && disabled.tokens.isEmpty)
        #expect(try refusal(request("disable", "a"), [disabled]).remedy.contains("esep officer reset a"))
        #expect(try !changed(request("reset", "a"), [disabled]).isDisabled)
    }

    private func rulesAfterClosing(_ officers: [Officer]) -> OfficerRules {
        OfficerRules(
            officers: Self.register(officers.map { (.added, $0) }), senders: Self.senders, closed: ["KZ-75"],
            today: Self.today)
    }

    @Test func aClosedTerritorysOfficersAreDisabledAndGetNoNewPassword() throws {
        var supervisor = Self.officer("supervisor", .supervisor)
        supervisor.territory = "KZ-75"
        let rules = rulesAfterClosing([
            Self.officer("clerk", .registrar), Self.officer("former", .registrar, isDisabled: true),
            Self.officer("national", .supervisor), supervisor,
        ])
        let disabled = rules.disabledByClosing()
        #expect(disabled.map(\.login) == ["clerk", "supervisor"])
        #expect(disabled.allSatisfy { $0.isDisabled && $0.credential.isEmpty && $0.revision == 2 })
        for login in ["clerk", "former", "supervisor"] {
            let error = #expect(throws: NodeError.self) {
                try rules.changed(request("reset", login)) { code throws(NodeError) in code }
            }
            #expect(error?.code == .refused && error?.sentence.contains("KZ-75, which is closed") == true)
        }
        #expect(throws: Never.self) {
            try rules.changed(request("reset", "national")) { code throws(NodeError) in code }
        }
    }

    @Test func theOnlyOperatorsRemainAfterTheirTerritoryWasClosed() {
        var local = Self.officer("local", .operator)
        local.territory = "KZ-75"
        #expect(rulesAfterClosing([local]).disabledByClosing().isEmpty)
        let national = Self.officer("national", .operator)
        #expect(rulesAfterClosing([local, national]).disabledByClosing().map(\.login) == ["local"])
    }

    @Test func aCertificateBelongsToOneOfficer() throws {
        var other = Self.officer("a", .analyst)
        other.certificateKey = [2]
        let error = try refusal(request("add", "b", role: "analyst"), [other], certificateKey: [2])
        #expect(error.code == .conflict && error.field == "certificate")
        #expect(try changed(request("reset", "a"), [other], certificateKey: [2]).certificateKey == [2])
    }

    @Test func aTokenWithoutASenderIsForAnAnalystOfTheCentre() throws {
        let wanted = request("token", "a", to: "2027-03-31")
        var analyst = Self.officer("a", .analyst)
        #expect(try changed(wanted, [analyst]).tokens.map(\.sender) == [""])
        analyst.territory = "KZ-75"
        #expect(try refusal(wanted, [analyst]).field == "login")
        #expect(try refusal(wanted, [Self.officer("a", .supervisor)]).field == "login")
        #expect(try refusal(wanted, [Self.officer("a", .registrar)]).field == "sender")
    }

    @Test func aTokenNeedsARegistrarARegisteredSenderAndAnEndThatIsNear() throws {
        let registrar = [Self.officer("a", .registrar)]
        let good = request("token", "a", to: "2027-03-31", sender: "MVD-75")
        #expect(try changed(good, registrar).tokens.map(\.sender) == ["MVD-75"])
        #expect(try refusal(good, [Self.officer("a", .analyst)]).field == "login")
        #expect(try refusal(good, [Self.officer("a", .registrar, isDisabled: true)]).field == "login")
        #expect(try refusal(request("token", "a", to: "2027-03-31", sender: "X"), registrar).field == "sender")
        for to in [nil, "2026-03-30", "2027-05-06"] {
            #expect(try refusal(request("token", "a", to: to, sender: "MVD-75"), registrar).field == "to")
        }
    }

    @Test func anOfficerHasALimitedNumberOfTokens() throws {
        var officer = Self.officer("a", .registrar)
        let token = AgencyToken(hash: [1], sender: "other", to: Self.today)
        officer.tokens = Array(repeating: token, count: OfficerRules.tokensMost - 1)
        let wanted = request("token", "a", to: "2027-03-31", sender: "MVD-75")
        #expect(try changed(wanted, [officer]).tokens.count == OfficerRules.tokensMost)
        officer.tokens.append(token)
        #expect(try refusal(wanted, [officer]).code == .refused)
    }

    @Test func theTokenBeforeANewOneEndsAfterAWeek() throws {
        var officer = Self.officer("a", .registrar)
        officer.tokens = [
            AgencyToken(hash: [1], sender: "MVD-75", to: Self.today.adding(days: -1)),
            AgencyToken(hash: [2], sender: "MVD-75", to: Self.today.adding(days: 300)),
            AgencyToken(hash: [3], sender: "other", to: Self.today.adding(days: 300)),
        ]
        let tokens = try changed(request("token", "a", to: "2027-03-31", sender: "MVD-75"), [officer]).tokens
        #expect(tokens.map(\.hash) == [[2], [3], []])
        #expect(tokens.map { $0.to.number - Self.today.number } == [7, 300, 365])
    }

    /// Otherwise one person could get a second login, and agree with the first one.
    @Test func onceTheCentreKnowsPersonsANewOfficerNeedsAnIIN() throws {
        var officers = Self.register([(.added, Self.officer("a", .operator)), (.added, Self.officer("b", .operator))])
        officers.apply(
            Decision(
                act: Decision.Act(number: "2", date: Self.today, basis: "order", officer: "system:root"),
                matter: .officerPerson(login: "a", mark: "0a1b")))
        let rules = OfficerRules(officers: officers, senders: Self.senders, today: Self.today)
        func isRefused(_ request: OfficerChangeRequest) -> Bool {
            do throws(NodeError) {
                _ = try rules.changed(request) { code throws(NodeError) in code }
                return false
            } catch {
                return error.field == "iin"
            }
        }
        #expect(isRefused(request("add", "c", role: "operator")) && isRefused(request("reset", "b")))
        #expect(!isRefused(request("reset", "a")) && !isRefused(request("add", "c", role: "analyst")))
        var known = request("add", "c", role: "operator")
        known.iin = "850707100017"
        #expect(!isRefused(known))
    }

    @Test func officersAreRequiredOnlyWithTwoActiveOperators() throws {
        let (first, second) = (Self.officer("a", .operator), Self.officer("b", .operator, isDisabled: true))
        let alone = Self.register([(.added, first), (.added, second)])
        let error = #expect(throws: NodeError.self) { try alone.requireOperators(on: Self.today) }
        #expect(try #require(error).remedy.contains("esep officer add LOGIN --role operator"))
        var both = Self.register([(.added, first), (.added, Self.officer("c", .operator))])
        #expect(throws: Never.self) { try both.requireOperators(on: Self.today) }
        for login in ["a", "c"] {
            both.apply(
                Decision(
                    act: Decision.Act(number: "2", date: Self.today, basis: "order", officer: "system:root"),
                    matter: .officerPerson(login: login, mark: "0a1b")))
        }
        #expect(throws: NodeError.self) { try both.requireOperators(on: Self.today) }
    }
}
