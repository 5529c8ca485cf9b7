import ArgumentParser
import Client
@testable import ClientCommands
import Contract
import Foundation
import Terminal
import TestSupport
import Testing
import esep

/// Tests of the remembered cluster, of failover, and of the advice that operators get.
@Suite struct WorkstationTests {
    private let folder: TemporaryFolder
    private var environment: [String: String] { ["XDG_RUNTIME_DIR": folder.url.path] }

    init() throws { folder = try TemporaryFolder() }

    @discardableResult
    private func signIn(at node: String) throws -> SessionFile.Entry {
        var entry = SessionFile.Entry(node: node, login: "d.akhmetov", role: "operator", session: "s")
        (entry.cluster, entry.authority, entry.isDefault) = ("one", "/ca.pem", true)
        try SessionFile.ofUser(environment).keep(entry)
        return entry
    }

    private func remote(_ options: String..., variables: [String: String] = [:]) throws -> Remote {
        try Credential.$environment.withValue(environment.merging(variables) { $1 }) {
            try Connection.parse(options).remote()
        }
    }

    // MARK: Selecting the cluster

    @Test func optionsOverrideTheEnvironmentWhichOverridesTheSignIn() throws {
        try signIn(at: "https://a,https://b")
        #expect(try remote().addresses == ["https://a", "https://b"])
        #expect(try remote("--address", "https://B/").authority == "/ca.pem")
        let variables = ["ESEP_ADDRESS": "https://x", "ESEP_AUTHORITY": "/x.pem"]
        let other = try remote(variables: variables)
        #expect(other.addresses == ["https://x"] && other.authority == "/x.pem" && other.session == nil)
        let listed = try remote("--address", "https://c, https://d", "--address", "https://e", variables: variables)
        #expect(listed.addresses == ["https://c", "https://d", "https://e"])
    }

    @Test(arguments: ["a:1", "https://a,", "https://a,b", "https://", "https://a https://b"])
    func aMalformedListIsRefused(list: String) throws {
        try signIn(at: "https://a")
        #expect(throws: (any Error).self) { try remote("--address", list) }
        #expect(throws: Failure.self) { try remote(variables: ["ESEP_ADDRESS": list]) }
    }

    @Test func theClientNeverGuessesTheCluster() throws {
        try signIn(at: "https://production")
        #expect(throws: Failure.self) { try remote(variables: ["ESEP_TOKEN": "t"]) }
        let test = try signIn(at: "https://test")
        #expect(throws: Failure.self) { try remote() }
        try SessionFile.ofUser(environment).forget(test)
        #expect(throws: Failure.self, "a sign-out does not switch to another cluster") { try remote() }
    }

    @Test func aSignInElsewhereDoesNotRedirectARunningCommand() throws {
        let first = try signIn(at: "https://test")
        try Credential.$environment.withValue(environment) {
            let connection = try Connection.parse([])
            #expect(connection.address == "https://test")
            try Credential.sessions.forget(first)
            try signIn(at: "https://production")
            #expect(connection.address == "https://test")
        }
    }

    @Test func onlyNodesOfTheExpectedClusterAreUsedAndReadyOnesFirst() throws {
        let probes: [(address: String, probe: Probe)] = [
            ("dead", .failed(Failure("Dead."))), ("foreign", .responded(cluster: "two", isReady: true)),
            ("unnamed", .responded(cluster: nil, isReady: true)), ("cut", .responded(cluster: "one", isReady: false)),
            ("ready", .responded(cluster: "one", isReady: true)),
        ]
        let selection = try NodeSelection(probes, expected: "one")
        #expect(selection.addresses == ["ready", "cut"] && selection.skipped.count == 3)
        #expect(throws: Failure.self) { try NodeSelection(probes, expected: nil) }
        #expect(throws: Failure.self) { try NodeSelection(probes, expected: "one/KZ-75") }
    }

    // MARK: Failover

    private func isRepeated(_ operation: Contract.Operation, after error: any Error) async -> Bool {
        let failover = Failover(["a", "b"], areReplicas: true, patience: .seconds(3_600))
        let used = try? await failover.send(RetryRule(operation), hasCredential: operation != .signIn) { address in
            if address == "a" { throw error }
            return address
        }
        return used == "b"
    }

    @Test func aWriteIsRepeatedOnlyIfItCertainlyHadNoEffect() async {
        let lost = ConnectionFailure(Failure("Lost."), isUnsent: false)
        let reads: [Contract.Operation] = [
            .findPersons, .checkWanted, .checkWantedList, .certifyPerson, .disclosePerson, .searchRecords,
        ]
        for read in reads {
            #expect(await isRepeated(read, after: lost), "\(read.id)")
        }
        #expect(await !isRepeated(.issueToken, after: lost))
        #expect(await isRepeated(.decideApproval, after: ConnectionFailure(Failure("Dead."), isUnsent: true)))
        var noLeader = ProblemAnswer(code: "no-leader", status: 503, title: "", detail: "")
        #expect(await isRepeated(.issueToken, after: noLeader))
        #expect(await !isRepeated(.decideApproval, after: noLeader))
        noLeader.isDefinite = false
        #expect(await !isRepeated(.issueToken, after: noLeader))
        #expect(await isRepeated(.listMembers, after: noLeader))
    }

    @Test func aSessionIsTriedAtEachNodeButAWrongPasswordIsNot() async {
        let refused = ProblemAnswer(code: "not-signed-in", status: 401, title: "", detail: "")
        #expect(await isRepeated(.issueToken, after: refused))
        #expect(await !isRepeated(.signIn, after: refused))
    }

    // MARK: Output

    @Test(arguments: [
        ("cluster stauts", "cluster status"), ("status", "cluster status"), ("member list", "centre member list"),
        ("center member promote c4", "centre member promote"), ("signin a.serikova", "sign-in"),
        ("cluster member list --json", "centre member list"), ("approve lsit", "approve list"),
        ("user list", "officer list"), ("login a.serikova", "sign-in"), ("audit", "journal"), ("snapshot", "backup"),
        ("version", "--version"),
    ])
    func aMistypedCommandGetsASuggestion(typed: String, meant: String) {
        let suggestion = CommandSuggestion(typed.split(separator: " ").map(String.init), root: Esep.self)
        #expect(suggestion?.commands.contains("esep " + meant) == true)
    }

    @Test(arguments: ["", "cluster", "cluster status extra", "approve 7", "help node", "xyzzy"])
    func otherCommandLinesAreLeftToTheParser(typed: String) {
        #expect(CommandSuggestion(typed.split(separator: " ").map(String.init), root: Esep.self) == nil)
    }

    @Test func aHealthCheckNamesTheFailedNodeFirst() {
        var check = ClusterCheckAnswer(leader: "c2", quorum: 2, tolerated: 0, live: 2, verdicts: [])
        check.failures = ["c1 is not connected."]
        #expect(PluginResult(check).line.hasPrefix("CENTRE WARNING - c1 is not connected. c2 leads"))
        check.failures = []
        #expect(PluginResult(check).line.contains("The failure of one voter would stop the centre."))
    }

    @Test func theStatusOfADestructionKeepsItsReleasedMembers() throws {
        var status = PersonalMatterAnswer(
            matter: 1, state: "destroyed", ground: "", act: "1", date: "2026-01-05", until: nil, records: [])
        (status.persons, status.kinds, status.accounts) = (0, [], [])
        let fields = try JSONFields(status.json)
        #expect(try fields.count("persons") == 0)
        #expect(fields.value("kinds") == .array([]) && fields.value("accounts") == .array([]))
    }
}
