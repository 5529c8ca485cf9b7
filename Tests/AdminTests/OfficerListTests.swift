import CentreState
import Contract
import Law
import Records
import Testing

@testable import Admin
@testable import NodeBase

/// Rules for lists of officers, and the steps that are left after a new authority.
struct OfficerListTests {
    private typealias Known = OfficerOperationsTests
    private static let act = ActFields(number: "7", date: "2026-03-31", basis: "order")

    private func planned(
        _ verb: String, _ rows: [OfficerListRequest.Row], among officers: [Officer] = [], deciders: [String] = []
    ) throws(NodeError) -> [Officer] {
        let rules = OfficerRules(
            officers: Known.register(officers.map { (.added, $0) }), senders: SenderRegister(), today: Known.today)
        let changes = OfficerListRequest(verb: verb, officers: rows, act: Self.act).changes
        return try rules.planned(list: changes, deciders: deciders) { rules, change throws(NodeError) in
            PlannedOfficer(
                verb: try ServiceCall.verb(change.verb), officer: try rules.changed(change) { $0 },
                others: change.iin.map { [.officerPerson(login: change.login, mark: $0)] } ?? [])
        }.map(\.officer)
    }

    private func new(_ login: String, deputyFor: String? = nil, iin: String? = nil) -> OfficerListRequest.Row {
        .init(login: login, name: "N", post: "P", body: "B", role: "operator", deputyFor: deputyFor, iin: iin)
    }

    @Test func eachOfficerOfAListIsJudgedAfterTheEarlierOnes() throws {
        #expect(try planned("add", [new("a"), new("b", deputyFor: "a")]).map(\.deputyFor) == ["", "a"])
        let twice = #expect(throws: NodeError.self) { try planned("add", [new("a"), new("A")]) }
        #expect(twice?.sentence.text.hasPrefix("The list is refused at A. The list has this login twice.") == true)
        let unknown = #expect(throws: NodeError.self) { try planned("add", [new("a", iin: "1"), new("b"), new("c")]) }
        #expect(unknown?.field == "iin" && unknown?.sentence.text.hasSuffix("officers: 1, such as c.") == true)
    }

    @Test func aListOnlyAddsOrResetsALimitedNumberOfOfficers() {
        let clerk = Known.officer("a", .registrar)
        for verb in ["disable", "token", "other"] {
            let error = #expect(throws: NodeError.self) { try planned(verb, [.init(login: "a")], among: [clerk]) }
            #expect(error?.field == "verb")
        }
        for count in [0, OfficerListRequest.most + 1] {
            let error = #expect(throws: NodeError.self) { try planned("add", (0..<count).map { new("o\($0)") }) }
            #expect(error?.field == "officers")
        }
    }

    @Test func theResetOfAListStopsNoProgramAndBringsNobodyBack() throws {
        var program = Known.officer("police", .registrar)
        program.tokens = [AgencyToken(hash: [1], sender: "MVD-75", to: Known.today)]
        program.certificateKey = [2]
        let all = [program, Known.officer("gone", .analyst, isDisabled: true), Known.officer("first", .operator)]
        let reset = try planned("reset", [.init(login: "police")], among: all)[0]
        #expect(reset.tokens == program.tokens && reset.certificateKey == [2] && reset.credential.isEmpty)
        for login in ["gone", "first"] {
            let error = #expect(throws: NodeError.self) {
                try planned("reset", [.init(login: "police"), .init(login: login)], among: all, deciders: ["first"])
            }
            #expect(error?.code == .refused && error?.remedy.contains("esep officer reset \(login)") == true)
        }
    }

    @Test func theCheckNamesWhatIsLeftAfterANewAuthorityUntilNothingIs() {
        let officers = ["a", "b", "c"].map { Known.officer($0, .analyst) }
        var remains = PendingRekeySteps(
            authority: AuthorityRegister(), officers: Known.register(officers.map { (.added, $0) }),
            progress: RekeyingProgress(replaced: 10, hasOldBundleKey: true),
            seats: [.init(name: "kz-75-1", key: "75", backup: 15), .init(name: "kz-10-1", key: "10")],
            members: [("centre-1", 5), ("centre-3", 11)], today: Known.today)
        func decide(_ matter: Decision.Matter, act: String = "1") {
            let decision = Decision(
                act: Decision.Act(number: act, date: Known.today, basis: "order", officer: "x"), matter: matter)
            remains.authority.apply(decision)
            remains.officers.apply(decision)
        }
        func named() -> [String] { remains.warnings.map { $0.firstMatch(of: /: ([^.`]+)\./).map { "\($0.1)" } ?? "" } }
        #expect(remains.warnings.isEmpty)
        decide(.authorityReplaced(AuthorityChange(number: 1, key: [1], refused: ["10"])))
        #expect(named() == ["kz-75-1", "kz-10-1", "a, b, c", "", "centre-1"])

        decide(.certificateRenewed(node: "kz-75-1", key: "75"))
        remains.progress = RekeyingProgress(replaced: 10, renewals: ["kz-75-1": 20])
        remains.seats.removeLast()
        decide(.officer(OfficerChange(.reset, officers[0])))
        // The thief also has the secret for one-time codes, which these two changes leave.
        decide(.officer(OfficerChange(.reset, officers[1])), act: OfficerChange.ownPasswordAct)
        decide(.officer(OfficerChange(.token, officers[2])))
        #expect(named() == ["b, c", "centre-1, kz-75-1"])

        decide(.officer(OfficerChange(.reset, officers[1])))
        decide(.officer(OfficerChange(.disabled, officers[2])))
        (remains.members[0].backup, remains.seats[0].backup) = (21, 21)
        #expect(remains.warnings.isEmpty)
    }
}
