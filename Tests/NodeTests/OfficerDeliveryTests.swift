import CentreState
import Consensus
import Contract
import Foundation
import Law
import Logging
import Records
import ServiceLifecycle
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Vault
import Wire

@testable import Admin
@testable import Node
@testable import NodeBase
@testable import Replication

/// Passwords of officers on their way to other nodes. The tests run a real centre and a real territory.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct OfficerDeliveryTests {
    typealias Territory = CertificateTests.Territory

    /// A centre that issues passwords.
    private struct Office {
        let centre: BadPeerTests.Centre
        let service: CentreService

        init() async throws {
            centre = try await BadPeerTests.Centre()
            service = try #require(centre.node as? CentreService)
        }

        func decide(_ verb: OfficerChange.Verb, _ officer: Officer) async throws {
            try await service.decisions.decide(
                [.officer(OfficerChange(verb, officer))],
                ActRequest(number: "17-o", date: SystemClock.today, basis: "Order 17"), Caller(officer: "operator"))
        }

        /// Limits a territory's line to some minutes of the day. Equal minutes remove the limit.
        func cap(_ territory: String, from: UInt64, to: UInt64) async throws {
            _ = try await service.bodies.changeBody(
                BodyChangeRequest(
                    verb: .cap, territory: territory, from: from, to: to, isDryRun: false,
                    act: ActFields(number: "4-o", date: SystemClock.today.text, basis: "Tariff")),
                caller: Caller(officer: "operator"))
        }

        func add(
            _ login: String, territory: String, role: OfficerRole = .registrar
        ) async throws -> (officer: Officer, password: String) {
            let issued = try await service.secrets.issue(to: login)
            var officer = Officer(
                login: login, name: login, post: "clerk", body: "Committee", role: role.rawValue,
                territory: territory, from: SystemClock.today)
            officer.credential = issued.id
            try await decide(.added, officer)
            return (officer, issued.password)
        }
    }

    private static func canSignIn(_ login: String, _ password: String, at node: (any RunningNode)?) async -> Bool {
        let answer = try? await node?.officers.signIn(SignInRequest(login: login, password: password), from: "10.0.0.1")
        return answer != nil
    }

    private static func credentials(_ territory: Territory) throws -> [String] {
        let service = try #require(territory.node as? TerritoryService)
        return try service.files.keyring.names(withPrefix: OfficerSecretName.credentialMark)
    }

    @Test func aTerritorySignsItsOwnOfficersInWithoutTheCentre() async throws {
        let office = try await Office()
        let territory = try await Territory(at: office.centre)
        try await territory.start()
        var (officer, password) = try await office.add("aigul", territory: "KZ-75")
        let other = try await office.add("dana", territory: "KZ-71")
        let first = OfficerSecretName.credential(officer.credential)
        try await office.centre.until("the password has arrived") { try Self.credentials(territory) == [first] }
        try await office.centre.until("the officer is known") {
            await Self.canSignIn("aigul", password, at: territory.node)
        }
        #expect(await !Self.canSignIn("dana", other.password, at: territory.node))
        #expect(await Self.canSignIn("dana", other.password, at: office.centre.node), "the centre knows all officers")

        let issued = try await office.service.secrets.issue(to: "aigul")
        officer.credential = issued.id
        officer.revision += 1
        try await office.decide(.reset, officer)
        let second = OfficerSecretName.credential(issued.id)
        try await office.centre.until("the old password is deleted") { try Self.credentials(territory) == [second] }
        try await office.centre.until("the change is known") {
            await Self.canSignIn("aigul", issued.password, at: territory.node)
        }
        password = issued.password

        try await office.centre.close()
        try await territory.stop()
        try await territory.start()
        #expect(await Self.canSignIn("aigul", password, at: territory.node))
        try await territory.stop()
    }

    /// The centre sends a new password at once, but the decision that names it waits for the hours of the line.
    @Test func anOldPasswordIsValidUntilTheDecisionArrivesAndThatOfADisabledOfficerIsNot() async throws {
        let office = try await Office()
        let territory = try await Territory(at: office.centre)
        try await territory.start()
        let service = try #require(territory.node as? TerritoryService)
        var (officer, password) = try await office.add("aigul", territory: "KZ-75")
        var left = try await office.add("dana", territory: "KZ-75")
        try await office.centre.until("both passwords and officers are known") {
            try Self.credentials(territory).count == 2 && service.law.current.officers.list.count == 2
        }
        #expect(await Self.canSignIn("dana", left.password, at: territory.node))

        // Data flows for an hour that begins in two hours. The change of the cap ends the connection.
        let minute = (SystemClock.wallMilliseconds / 60_000 + 5 * 60) % 1_440
        try await office.cap("KZ-75", from: (minute + 120) % 1_440, to: (minute + 180) % 1_440)
        let issued = try await office.service.secrets.issue(to: "aigul")
        let (first, second) = (
            OfficerSecretName.credential(officer.credential), OfficerSecretName.credential(issued.id)
        )
        officer.credential = issued.id
        officer.revision += 1
        try await office.decide(.reset, officer)
        left.officer.isDisabled = true
        left.officer.revision += 1
        try await office.decide(.disabled, left.officer)
        try await office.centre.until("the new list has arrived") {
            try Set(Self.credentials(territory)) == [first, second]
        }
        #expect(service.law.current.officers.officer("aigul")?.revision == 1, "the decision waits")
        #expect(await Self.canSignIn("aigul", password, at: territory.node))
        #expect(await !Self.canSignIn("dana", left.password, at: territory.node))

        try await office.cap("KZ-75", from: 0, to: 0)
        try await office.centre.until("the decision has arrived, and the old password is deleted") {
            try service.law.current.officers.officer("aigul")?.revision == 2
                && Self.credentials(territory) == [second]
        }
        password = issued.password
        #expect(await Self.canSignIn("aigul", password, at: territory.node))
        try await territory.stop()
        try await office.centre.close()
    }

    @Test func aSessionAloneGetsNoNewPasswordAndNobodyGetsANewSecretForCodes() async throws {
        let office = try await Office()
        let (secrets, handlers) = (office.service.secrets, office.service.handlers)
        func renew(_ login: String, _ request: OwnPasswordRequest?) async throws -> OfficerSecretsAnswer? {
            let call = ServiceCall(
                .resetOwnPassword, body: request?.bytes ?? [], caller: Caller(officer: "officer:\(login)"))
            guard case .value(let answer) = try await handlers.answer(call) else { return nil }
            return answer as? OfficerSecretsAnswer
        }
        let (timur, password) = try await office.add("timur", territory: "", role: .supervisor)
        let secret = try #require(try secrets.oneTimeSecret(of: timur.credential))
        let code = OneTimeCode.code(secret, step: OneTimeCode.step(atSeconds: SystemClock.wallMilliseconds / 1000))
        let earlier = await #expect(throws: NodeError.self) { try await renew("timur", nil) }
        #expect(earlier?.code == .invalid && earlier?.field == "password")

        let issued = try #require(try await renew("timur", OwnPasswordRequest(password: password, code: code)))
        let renewed = try #require(office.service.law.current.officers.officer("timur"))
        #expect(issued.oneTimeSecret == nil && renewed.credential != timur.credential)
        #expect(try secrets.oneTimeSecret(of: renewed.credential) == secret)
        let next = try #require(issued.password)
        let used = await #expect(throws: NodeError.self) {
            try await renew("timur", OwnPasswordRequest(password: next, code: code))
        }
        #expect(used?.code == .forbidden, "a code is valid once, also with another password")

        _ = try await office.add("dana", territory: "KZ-71")
        let wrong = await #expect(throws: NodeError.self) {
            try await renew("dana", OwnPasswordRequest(password: "wrong"))
        }
        #expect(wrong?.code == .forbidden, "clients take not-signed-in for an ended session")
        #expect(office.service.law.current.officers.officer("dana")?.revision == 1)
        try await office.centre.close()
    }

    @Test func theCentreKnowsTwoLoginsOfOnePersonWithoutStoringTheIIN() async throws {
        let office = try await Office()
        let act = ActFields(number: "12-o", date: SystemClock.today.text, basis: "Order 12")
        let persons: [(login: String, iin: String?)] = [
            ("c", nil), ("d", nil), ("a", "850707100017"), ("b", "850707100017"),
        ]
        for (login, iin) in persons {
            let request = OfficerChangeRequest(
                verb: "add", login: login, name: "A", post: "operator", body: "Committee", role: "operator", iin: iin,
                act: act)
            _ = try await office.service.handlers.answer(
                ServiceCall(.changeOfficer, body: request.bytes, caller: Caller(officer: "system:root")))
            let isWarned = office.service.approvals.warnings.contains { $0.contains("knows the IIN of no officer") }
            #expect(isWarned == (login == "d"), "two logins can agree until the first IIN: \(login)")
        }
        let officers = office.service.law.current.officers
        #expect(officers.areOnePerson("a", "b") && !officers.areOnePerson("a", "c"))
        #expect(try !office.service.store.decisions().contains { "\($0)".contains("850707100017") })
        try await office.centre.close()
    }

    @Test func theCentreListsTheEndOfAnOfficersCertificate() async throws {
        let office = try await Office()
        let request = OfficerChangeRequest(
            verb: "add", login: "a", name: "A", post: "auditor", body: "Committee", role: "auditor",
            certificate: SampleKeys.rsaCertificate,
            act: ActFields(number: "12-o", date: SystemClock.today.text, basis: "Order 12"))
        _ = try await office.service.handlers.answer(
            ServiceCall(.changeOfficer, body: request.bytes, caller: Caller(officer: "system:root")))
        let law = office.service.law.current
        let last = try #require(law.officers.officer("a").flatMap(law.officers.certificateEnd))
        #expect(last.text == "2126-11-27")
        for (days, isListed) in [(-31, false), (-30, true), (30, true), (31, false)] {
            let warnings = ExpiryWarning.all(in: law, on: last.adding(days: days))
            #expect(warnings.contains { $0.sentence.contains("client certificate of a is") } == isListed, "\(days)")
        }
        try await office.centre.close()
    }

    @Test func anOfficerOfAClosedTerritoryCannotSignInAtTheCentre() async throws {
        let office = try await Office()
        let act = ActFields(number: "12-o", date: SystemClock.today.text, basis: "Order 12")
        func change(_ verb: BodyChangeRequest.Verb, isDryRun: Bool = false) async throws -> BodyAnswer {
            try await office.service.bodies.changeBody(
                BodyChangeRequest(
                    verb: verb, territory: "KZ-62", name: verb == .add ? "Ulytau" : "", isDryRun: isDryRun, act: act),
                caller: Caller(officer: "operator"))
        }
        _ = try await change(.add)
        let closed = try await office.add("aigul", territory: "KZ-62")
        let other = try await office.add("dana", territory: "KZ-71")
        #expect(await Self.canSignIn("aigul", closed.password, at: office.centre.node))
        #expect(try await change(.retire, isDryRun: true).warning.contains("disables the officers of KZ-62: 1."))
        _ = try await change(.retire)
        try await office.centre.until("the officer is disabled") {
            office.service.law.current.officers.officer("aigul")?.isDisabled == true
        }
        #expect(await !Self.canSignIn("aigul", closed.password, at: office.centre.node))
        #expect(await Self.canSignIn("dana", other.password, at: office.centre.node))
        try await office.centre.close()
    }

    /// The centre's leader can lack a password until another node has sent it.
    @Test func aTerritoryKeepsAPasswordThatTheCentreOnlyNames() async throws {
        let office = try await Office()
        let keyring = office.service.files.keyring
        let received = ReceivedCredentials(keyring: keyring, logger: Logger(label: "test"))
        let names = [[1], [2], [3]].map(OfficerSecretName.credential)
        received.replace(
            with: KeyringCopy(secrets: [.init(name: names[0], bytes: [1]), .init(name: names[1], bytes: [2])]))
        received.replace(
            with: KeyringCopy(secrets: [.init(name: names[0], bytes: []), .init(name: names[2], bytes: [])]))
        #expect(try names.map { name in try keyring.secret(name) } == [[1], nil, nil])
        // The receipt of an earlier bundle, from before the officer got the present password.
        received.replace(with: KeyringCopy(secrets: [.init(name: names[1], bytes: [2])]), keeping: [names[0]])
        #expect(try names.map { name in try keyring.secret(name) } == [[1], [2], nil])
        try await office.centre.close()
    }

    @Test func onlyATerritoryWithoutANodeGetsATokenFromOneOperator() async throws {
        let office = try await Office()
        let territory = try await Territory(at: office.centre)
        for (role, code, expected) in [
            ("centre", "", true), ("territory", "kz-75", true), ("territory", "KZ-71", false),
        ] {
            let request = TokenIssueRequest(role: role, territory: code, ttlSeconds: 60)
            #expect(try office.service.tokens.opensPresentData(request) == expected, "\(role) \(code)")
        }
        #expect(territory.node == nil, "a node that does not run can be replaced, too")
        try await office.centre.close()
    }

    @Test func noNodeJoinsWithTheTokenOfADisabledOfficer() async throws {
        let office = try await Office()
        var officer = try await office.add("timur", territory: "", role: .operator).officer
        let request = TokenIssueRequest(role: "territory", territory: "KZ-71", ttlSeconds: 600)
        let issued = try await office.service.tokens.issue(request, caller: Caller(officer: "officer:timur"))
        func join() async throws {
            let listen = "127.0.0.1:\(try Ports.free())"
            _ = try await office.centre.house.join(
                JoinOptions(
                    directory: office.centre.folder.path("kz-71-1"), token: issued.token, name: "kz-71-1",
                    listen: listen, http: nil, peer: nil, secretFile: nil))
        }
        (officer.isDisabled, officer.revision) = (true, 2)
        try await office.decide(.disabled, officer)
        let error = await #expect(throws: NodeError.self) { try await join() }
        #expect(error?.sentence.contains("timur, who issued the token") ?? false, "\(String(describing: error))")
        (officer.isDisabled, officer.revision) = (false, 3)
        try await office.decide(.reset, officer)
        try await join()
        try await office.centre.close()
    }

    @Test func aStoredRequestReadsBackAndAnUnknownOneDoesNot() async throws {
        let office = try await Office()
        let body = [UInt8](repeating: 7, count: 100_000)
        let id = try await office.service.secrets.keep(request: body)
        #expect(try office.service.secrets.request(id) == body)
        #expect(try office.service.secrets.request([1]) == nil)
        try office.service.secrets.tidy()
        #expect(try office.service.secrets.request(id) == body, "the decision that names it may still come")
        try await office.centre.close()
    }

    /// The second operator compares the IIN, so the request has it until then.
    @Test func noFileHasTheIINOfAnOfficerWhoseRequestWaits() async throws {
        let office = try await Office()
        let iin = "850707100017"
        let change = OfficerChangeRequest(
            verb: "add", login: "aigul", iin: iin,
            act: ActFields(number: "17-o", date: SystemClock.today.text, basis: "Order 17"))
        let call = ServiceCall(.changeOfficer, body: change.json.bytes(), caller: Caller(officer: "officer:timur"))
        let id = try await office.service.secrets.keep(request: StoredRequest(call).bytes)
        let kept = try #require(try office.service.secrets.request(id))
        #expect(StoredRequest(bytes: kept)?.officerChange?.iin == iin)
        let root = office.service.files.directory.root.path
        #expect(Self.files(with: iin, under: root) == [])
        try TestFile.write(Array("an IIN: \(iin)".utf8), to: "\(root)/note")
        #expect(Self.files(with: iin, under: root) == ["note"], "the search finds an IIN")
        try await office.centre.close()
    }

    private static func files(with text: String, under root: String) -> [String] {
        let names = FileManager.default.enumerator(atPath: root)?.compactMap { $0 as? String } ?? []
        return names.filter { name in
            FileManager.default.contents(atPath: "\(root)/\(name)")?.range(of: Data(text.utf8)) != nil
        }
    }

    /// A follower can read an old decision after the leader has deleted the password that it names. It must not wait
    /// for that password for ever.
    @Test func anEntryIsAcceptedWithoutASecretThatTheOtherNodesHaveDeleted() async throws {
        let office = try await Office()
        let keys = office.service.keys
        var officer = Officer(
            login: "aigul", name: "", post: "", body: "", role: "registrar", territory: "KZ-75", from: Day(0))
        officer.credential = [7]
        let decision = Decision(
            act: Decision.Act(number: "1", date: Day(0), basis: "Order", officer: "operator"),
            matter: .officer(OfficerChange(.added, officer)))
        let entry = EntryCodec.encode(
            Entry(stamp: Stamp(milliseconds: 1), seen: 0, body: .control(.decision(decision))))
        let proposal = Proposal(leaderMilliseconds: 1, payload: .own([entry]))
        let entries = [RaftEntry(index: 1, term: 1, payload: .proposal(proposal.encoded()))]
        #expect(keys.lacksSecret(entries))
        #expect(keys.mayAsk(isSender: false))
        for part in try keys.copies() { try keys.merge(part) }
        #expect(keys.lacksSecret(entries), "a node that has not sent the entry can lack its secret, too")
        #expect(keys.mayAsk(isSender: true))
        try keys.merge(KeyringCopy(secrets: [.init(name: "bundle 1", bytes: [1])]))
        #expect(keys.lacksSecret(entries), "one secret does not show what the sender lacks")
        for part in try keys.copies() { try keys.merge(part) }
        #expect(!keys.lacksSecret(entries))
        try await office.centre.close()
    }
}
