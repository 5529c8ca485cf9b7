import Contract
import Law
import Logging
import Records
import Roles
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import TestSupport
import Testing
import Transport
import Vault
import Wire

@testable import Admin
@testable import NodeBase
@testable import Replication

/// Sign-ins and sessions at one node, without files and connections.
struct SignInsTests {
    /// Officers of a nation, with their passwords, and a clock that the test sets.
    final class Office: Sendable {
        struct Line: Hashable {
            var action: String
            var officer: String
            var what: String
        }

        struct Journal: SignInAuditLog {
            let lines = Lines()

            func write(_ action: String, _ caller: Caller) async throws(NodeError) {
                lines.all.withLock { $0.append(Line(action: action, officer: caller.officer, what: caller.purpose)) }
            }
        }

        final class Lines: Sendable {
            let all = Mutex<[Line]>([])
        }

        static let cluster = [UInt8](repeating: 3, count: 16)
        /// The clock shows 20 December 2026.
        static let start: UInt64 = 1_797_724_800_000
        static let cost = EpochSlot.Cost(logRounds: 10, blockSize: 8, parallelism: 1)

        let law: LawInForce
        let journal = Journal()
        private let key: SenderPrivateKey
        private let secrets = Mutex<[String: [UInt8]]>([:])
        private let passed = Mutex<UInt64>(0)

        init() throws {
            key = try SenderPrivateKey(pem: try NodeKey.make(name: "authority").keyPEM)
            law = LawInForce(
                NationLaw(
                    catalogue: try Catalogue.embedded(), cluster: Self.cluster,
                    authorities: [key.publicKey]))
        }

        func desk(
            at territory: String? = nil, passKey: OfficerSessionToken.Key? = nil,
            askCentre: (@Sendable (OfficerQuestion) async throws(NodeError) -> [UInt8])? = nil,
            claimCode: (@Sendable (UsedCode) async -> Bool?)? = nil
        ) -> SignIns {
            SignIns(
                SignIns.Parts(
                    law: law, territory: territory,
                    secret: { [self] name throws(StorageError) in secrets.withLock { $0[name] } }, passKey: passKey,
                    journal: journal, askCentre: askCentre, claimCode: claimCode, logger: Logger(label: "test"),
                    moment: { [self] in moment }),
                cost: Self.cost)
        }

        var moment: Moment {
            let passed = passed.withLock { $0 }
            return Moment(wallMilliseconds: Self.start + passed, steadyMilliseconds: passed)
        }

        func wait(seconds: UInt64) { passed.withLock { $0 += seconds * 1000 } }

        var lines: [Line] { journal.lines.all.withLock { $0 } }

        func decide(_ verb: OfficerChange.Verb, _ officer: Officer) { decide(.officer(OfficerChange(verb, officer))) }

        func decide(_ matter: Decision.Matter) {
            var decision = Decision(
                act: Decision.Act(number: "1", date: Day(milliseconds: Self.start), basis: "Order 1", officer: "test"),
                matter: matter)
            decision.signature = key.signature(over: DecisionCodec.signed(decision, cluster: Self.cluster))
            #expect(law.refusal(of: decision) == nil)
        }

        /// Adds an officer whose password is the login.
        @discardableResult
        func add(
            _ login: String, _ role: OfficerRole = .registrar, territory: String = "KZ-75",
            changing: (inout Officer) -> Void = { _ in }
        ) -> Officer {
            var officer = Officer(
                login: login, name: login, post: "clerk", body: "Office", role: role.rawValue, territory: territory,
                from: Day(milliseconds: Self.start))
            officer.credential = Array(login.utf8)
            changing(&officer)
            let credential = OfficerCredential(
                password: PasswordHash(
                    of: login, salt: [UInt8](repeating: 1, count: PasswordHash.saltLength), cost: Self.cost),
                oneTimeSecret: Self.oneTimeSecret)
            secrets.withLock { $0[OfficerSecretName.credential(officer.credential)] = credential.bytes }
            decide(.added, officer)
            return officer
        }

        private static let oneTimeSecret = [UInt8](repeating: 2, count: OneTimeCode.secretLength)

        var code: String {
            OneTimeCode.code(
                Self.oneTimeSecret, step: OneTimeCode.step(atSeconds: moment.wallMilliseconds / 1000))
        }
    }

    private let office: Office

    init() throws { office = try Office() }

    private func refusal(
        of desk: SignIns, _ login: String, _ password: String, code: String? = nil,
        from address: String = "10.0.0.1"
    ) async -> NodeError? {
        do throws(NodeError) {
            _ = try await desk.signIn(SignInRequest(login: login, password: password, code: code), from: address)
            return nil
        } catch {
            return error
        }
    }

    // MARK: Replicated sessions

    private func replicate(_ source: SignIns, to target: SignIns, as asker: ForwardingPeer = .centre("c1")) async throws
    {
        let updates = source.state.withLock { $0.sessions.updates(after: 0, at: office.moment.steadyMilliseconds) }
        let message = try #require(OfficerQuestion(OfficerQuestion.sessions(updates.updates).bytes))
        _ = await target.answer(message, from: asker)
    }

    private func session(at desk: SignIns) async throws -> String {
        office.add("aigul")
        return try await desk.signIn(SignInRequest(login: "aigul", password: "aigul"), from: "10.0.0.1").session
    }

    @Test func aReplicatedSessionIsValidUntilASignOutAtAnyMember() async throws {
        let (first, second) = (office.desk(), office.desk())
        let session = try await session(at: first)
        try await replicate(first, to: second)
        #expect(try await second.officer(bearing: session).login == "aigul")
        await second.signOut(session)
        try await replicate(first, to: second)
        try await replicate(second, to: first)
        for desk in [first, second] {
            await #expect(throws: NodeError.self) { try await desk.officer(bearing: session) }
        }
    }

    @Test func replicationDoesNotExtendASession() async throws {
        let (first, second) = (office.desk(), office.desk())
        let session = try await session(at: first)
        office.wait(seconds: 1_799)
        try await replicate(first, to: second)
        office.wait(seconds: 1)
        await #expect(throws: NodeError.self) { try await second.officer(bearing: session) }
    }

    @Test func sessionsFromATerritoryOrFromBeforeARekeyAreNotValid() async throws {
        let (first, second, rekeyed) = (office.desk(), office.desk(), office.desk())
        rekeyed.state.withLock { $0.sessions.salt = [1] }
        let session = try await session(at: first)
        try await replicate(first, to: second, as: .territory("KZ-75"))
        try await replicate(first, to: rekeyed)
        for desk in [second, rekeyed] {
            await #expect(throws: NodeError.self) { try await desk.officer(bearing: session) }
        }
    }

    // MARK: Signing in

    @Test func aRegistrarSignsInWithThePasswordAlone() async throws {
        office.add("aigul")
        let desk = office.desk(at: "KZ-75")
        let answer = try await desk.signIn(SignInRequest(login: "aigul", password: "aigul"), from: "10.0.0.1")
        #expect(answer.role == "registrar" && answer.territory == "KZ-75" && answer.idleSeconds == 1_800)
        #expect(answer.expires == "2026-12-20T12:00:00Z")
        let officer = try await desk.officer(bearing: answer.session)
        #expect(officer == KnownOfficer(login: "aigul", role: .registrar, territory: "KZ-75"))
        office.decide(.officerPerson(login: "aigul", mark: "0a1b"))
        #expect(try await desk.officer(bearing: answer.session).person == "0a1b")
        #expect(
            office.lines == [.init(action: "officer.signed-in", officer: "officer:aigul", what: "from 10.0.0.1")])
    }

    @Test func allWrongCredentialsAreRefusedWithOneText() async {
        office.add("aigul")
        office.add("dana", territory: "KZ-71")
        office.add("later") { $0.from = $0.from.adding(days: 1) }
        office.add("off") { $0.isDisabled = true }
        office.add("certified") { $0.credential = [] }
        office.add("stranger") { $0.role = "minister" }
        office.add("timur", .supervisor)
        let desk = office.desk(at: "KZ-75")
        #expect(await refusal(of: desk, "aigul", "dana") == .notAccepted)
        for login in ["nobody", "dana", "later", "off", "certified", "stranger", "timur", ""] {
            #expect(await refusal(of: desk, login, login) == .notAccepted, "\(login)")
        }
        #expect(office.lines.count == 9 && office.lines.allSatisfy { $0.action == "officer.refused" })
    }

    @Test func anOfficerLearnsTheLastDayOfTheLoginInTime() async throws {
        let officer = office.add("deputy") { $0.to = $0.from.adding(days: 20) }
        let desk = office.desk(at: "KZ-75")
        let request = SignInRequest(login: "deputy", password: "deputy")
        #expect(try await desk.signIn(request, from: "10.0.0.1").lastDay == nil)
        office.wait(seconds: 15 * 24 * 60 * 60)
        #expect(try await desk.signIn(request, from: "10.0.0.1").lastDay == officer.to?.text)
    }

    @Test func anOfficerLearnsTheLastDayOfAnEndedLoginWithTheRightPassword() async {
        let officer = office.add("gone") { $0.to = $0.from }
        let desk = office.desk(at: "KZ-75")
        #expect(await refusal(of: desk, "gone", "gone") == nil)
        office.wait(seconds: 24 * 60 * 60)
        #expect(await refusal(of: desk, "gone", "wrong") == .notAccepted)
        office.wait(seconds: 1)
        #expect(await refusal(of: desk, "gone", "gone") == .loginEnded(officer.from))
    }

    @Test func anUnknownLoginIsNotWrittenToTheJournal() async {
        let desk = office.desk()
        #expect(await refusal(of: desk, "my-secret-password", "x") == .notAccepted)
        #expect(office.lines.map(\.officer) == ["network:10.0.0.1"])
        #expect(!office.lines.contains { "\($0)".contains("my-secret-password") })
    }

    @Test func aSupervisorNeedsAOneTimeCodeThatWasNotUsed() async {
        office.add("timur", .supervisor, territory: "")
        let desk = office.desk()
        #expect(await refusal(of: desk, "timur", "timur") == .notAccepted)
        office.wait(seconds: 1)
        let code = office.code
        #expect(await refusal(of: desk, "timur", "timur", code: code) == nil)
        #expect(
            await refusal(of: desk, "timur", "timur", code: code) == .notAccepted, "another person may have seen it")
        office.wait(seconds: 30)
        #expect(await refusal(of: desk, "timur", "timur", code: office.code) == nil)
    }

    @Test func aCodeIsValidAtOneNodeOfTheCentre() async {
        office.add("timur", .supervisor, territory: "")
        let leader = office.desk()
        let follower = office.desk(claimCode: { code in
            let question = OfficerQuestion(OfficerQuestion.code(code).bytes)
            guard let question else { return nil }
            return await leader.answer(question, from: .centre("centre-2")) == OfficerQuestion.done
        })
        let code = office.code
        #expect(await refusal(of: follower, "timur", "timur", code: code) == nil)
        #expect(await refusal(of: leader, "timur", "timur", code: code) == .notAccepted)
        office.wait(seconds: 60)
        #expect(await refusal(of: leader, "timur", "timur", code: office.code) == nil)
        #expect(await refusal(of: follower, "timur", "timur", code: office.code) == .notAccepted)
    }

    @Test func withoutALeaderACodeIsStillAccepted() async {
        office.add("timur", .operator, territory: "")
        let desk = office.desk(claimCode: { _ in nil })
        #expect(await refusal(of: desk, "timur", "timur", code: office.code) == nil)
        #expect(await refusal(of: desk, "timur", "timur", code: office.code) == .notAccepted)
    }

    @Test func theFirstCodeOfANewSecretIsValidAtOnce() async {
        office.add("timur", .supervisor, territory: "")
        let desk = office.desk()
        #expect(await refusal(of: desk, "timur", "timur", code: office.code) == nil)
        office.add("timur", .supervisor, territory: "") { ($0.credential, $0.revision) = ([9], 2) }
        #expect(await refusal(of: desk, "timur", "timur", code: office.code) == nil)
    }

    // MARK: Pauses

    @Test func wrongPasswordsSlowDownOnlyTheSameLoginFromTheSameAddress() async {
        office.add("aigul")
        office.add("dana")
        let desk = office.desk()
        for seconds in [1, 2, 4, 8, 16, 32, 60, 60] as [UInt64] {
            #expect(await refusal(of: desk, "aigul", "wrong") == .notAccepted)
            #expect(await refusal(of: desk, "aigul", "aigul") == .slowedDown(milliseconds: seconds * 1000))
            office.wait(seconds: seconds)
        }
        #expect(await refusal(of: desk, "aigul", "wrong") == .notAccepted)
        #expect(await refusal(of: desk, "aigul", "aigul", from: "10.0.0.2") == nil)
        #expect(await refusal(of: desk, "dana", "dana") == nil)
        office.wait(seconds: 60)
        #expect(await refusal(of: desk, "aigul", "aigul") == nil)
        #expect(await refusal(of: desk, "aigul", "aigul") == nil, "the right password ends the pauses")
    }

    @Test func allAddressesOfAnIPv6NetworkWaitTogether() async {
        office.add("aigul")
        let desk = office.desk()
        #expect(await refusal(of: desk, "aigul", "wrong", from: "2001:db8:1:2::1") == .notAccepted)
        #expect(
            await refusal(of: desk, "aigul", "aigul", from: "2001:db8:1:2:ffff::9")
                == .slowedDown(milliseconds: 1_000))
        #expect(await refusal(of: desk, "aigul", "aigul", from: "2001:db8:1:3::1") == nil)
    }

    @Test func wrongCodesWithTheRightPasswordStopTheLoginAtEveryAddress() async throws {
        office.add("timur", .supervisor, territory: "")
        let desk = office.desk()
        for number in 1..<CodePauses.most {
            #expect(await refusal(of: desk, "timur", "timur", code: "1", from: "10.0.1.\(number)") == .notAccepted)
        }
        #expect(await refusal(of: desk, "timur", "wrong", code: "1", from: "10.0.2.1") == .notAccepted)
        #expect(desk.warnings.isEmpty)
        let pauses: [UInt64] = [1, 2, 4, 8, 16, 32, 60, 60]
        for (number, minutes) in pauses.enumerated() {
            let expected = NodeError.wrongCodes(milliseconds: minutes * 60_000)
            #expect(await refusal(of: desk, "timur", "timur", code: "1", from: "10.0.3.\(number)") == expected)
            #expect(await refusal(of: desk, "timur", "timur", code: office.code, from: "10.0.4.\(number)") == expected)
            #expect(
                await refusal(of: desk, "timur", "wrong", from: "10.0.5.\(number)") == .notAccepted,
                "a stranger does not learn who must wait")
            office.wait(seconds: minutes * 60)
        }
        #expect(office.lines.count { $0.what.hasPrefix("too many wrong one-time codes") } == pauses.count)
        #expect(desk.warnings.count == 1 && desk.warnings[0].contains("esep officer reset timur"))
        var request = SignInRequest(login: "timur", password: "timur", code: office.code)
        #expect(try await desk.signIn(request, from: "10.0.0.1").wrongCodes == UInt64(CodePauses.most + 7))

        office.add("timur", .supervisor, territory: "") { ($0.credential, $0.revision) = ([9], 2) }
        #expect(desk.warnings.isEmpty, "a new password ends the pauses")
        office.wait(seconds: 60)
        request.code = office.code
        #expect(try await desk.signIn(request, from: "10.0.0.1").wrongCodes == 0)
    }

    /// Gives wrong codes with the right password until the login must wait.
    private func stop(_ login: String, at desk: SignIns) async {
        for number in 1...CodePauses.most {
            _ = await refusal(of: desk, login, login, code: "1", from: "10.0.1.\(number)")
        }
    }

    @Test func aLoginThatMustWaitAtATerritoryWaitsAtTheCentreOnceThereIsALine() async throws {
        office.add("timur", .supervisor)
        let (leader, follower) = (office.desk(), office.desk())
        let hasLine = Mutex(false)
        let territory = office.desk(at: "KZ-75") { question throws(NodeError) in
            guard hasLine.withLock({ $0 }), let read = OfficerQuestion(question.bytes) else { throw .noLine }
            return await leader.answer(read, from: .territory("KZ-75"))
        }
        await stop("timur", at: territory)
        await territory.reportWrongCodes()
        #expect(leader.wrongCodes == nil)
        hasLine.withLock { $0 = true }
        await territory.reportWrongCodes()
        let expected = NodeError.wrongCodes(milliseconds: 60_000)
        #expect(await refusal(of: leader, "timur", "timur", code: office.code) == expected)
        let told = try #require(leader.wrongCodes.flatMap { OfficerQuestion($0.bytes) })
        #expect(await follower.answer(told, from: .centre("centre-1")) == OfficerQuestion.done)
        #expect(await refusal(of: follower, "timur", "timur", code: office.code) == expected)
        office.wait(seconds: 60)
        #expect(await refusal(of: follower, "timur", "timur", code: office.code) == nil)
    }

    @Test func aLoginThatMustWaitAtTheCentreWaitsAtItsTerritory() async {
        office.add("timur", .supervisor)
        let centre = office.desk()
        let territory = office.desk(at: "KZ-75") { question throws(NodeError) in
            guard let read = OfficerQuestion(question.bytes) else { return [] }
            return await centre.answer(read, from: .territory("KZ-75"))
        }
        await stop("timur", at: centre)
        let expected = NodeError.wrongCodes(milliseconds: 60_000)
        #expect(await refusal(of: territory, "timur", "timur", code: office.code) == expected)
    }

    /// Otherwise somebody with the password could try four codes at each node, and nobody would learn of it.
    @Test func wrongCodesAtAllNodesCountTogether() async throws {
        office.add("timur", .supervisor)
        let (leader, follower) = (office.desk(), office.desk())
        let territory = office.desk(at: "KZ-75") { question throws(NodeError) in
            guard let read = OfficerQuestion(question.bytes) else { return [] }
            return await leader.answer(read, from: .territory("KZ-75"))
        }
        for (number, desk) in [leader, leader, follower, territory].enumerated() {
            #expect(await refusal(of: desk, "timur", "timur", code: "1", from: "10.0.1.\(number)") == .notAccepted)
        }
        let told = try #require(follower.wrongCodes.flatMap { OfficerQuestion($0.bytes) })
        for _ in 1...3 { #expect(await leader.answer(told, from: .centre("centre-2")) == OfficerQuestion.done) }
        await territory.reportWrongCodes()
        #expect(leader.warnings.isEmpty, "a repeated message counts once")
        let expected = NodeError.wrongCodes(milliseconds: 60_000)
        #expect(await refusal(of: territory, "timur", "timur", code: "1", from: "10.0.1.9") == expected)
        await territory.reportWrongCodes()
        #expect(await refusal(of: leader, "timur", "timur", code: office.code) == expected)
        #expect(leader.warnings.count == 1)
        office.wait(seconds: 60)
        #expect(await leader.answer(told, from: .centre("centre-2")) == OfficerQuestion.done)
        #expect(await refusal(of: leader, "timur", "timur", code: office.code) == nil, "the pause is over")
    }

    @Test func anOfficerLearnsAtTheTerritoryOfWrongCodesAtTheCentre() async throws {
        office.add("timur", .supervisor)
        let centre = office.desk(passKey: OfficerSessionToken.Key(searchKey: SystemRandom.secret()))
        let territory = office.desk(at: "KZ-75") { question throws(NodeError) in
            guard let read = OfficerQuestion(question.bytes) else { return [] }
            return await centre.answer(read, from: .territory("KZ-75"))
        }
        await stop("timur", at: centre)
        office.wait(seconds: 60)
        let request = SignInRequest(login: "timur", password: "timur", code: office.code)
        #expect(try await territory.signIn(request, from: "10.0.0.1").wrongCodes == UInt64(CodePauses.most))
    }

    /// Otherwise one stolen node could keep all officers out.
    @Test func aTerritorysNodeStopsOnlyItsOwnOfficers() async {
        let other = office.add("dana", .supervisor, territory: "KZ-71")
        let centre = office.desk()
        let codes = CodePauses.WrongCodes(credential: other.credential, counts: [1: 9], age: 0)
        for asker in [ForwardingPeer.territory("KZ-75"), .stranger("centre-9")] {
            _ = await centre.answer(.wrongCodes([codes]), from: asker)
            #expect(centre.wrongCodes == nil)
        }
        _ = await centre.answer(.wrongCodes([codes]), from: .territory("KZ-71"))
        #expect(centre.wrongCodes != nil)
    }

    /// Adding to the largest number would end the process of the centre. Counts without end would fill its memory.
    @Test func aTerritorysNodeCannotSendCountsThatEndTheCentre() async throws {
        let officer = office.add("dana", .supervisor, territory: "KZ-71")
        let centre = office.desk()
        let many = Dictionary(uniqueKeysWithValues: (0...UInt64(CodePauses.nodesMost)).map { ($0, 1) })
        let messages: [(counts: [UInt64: Int], isTaken: Bool)] = [([1: Int.max], false), (many, false), ([1: 9], true)]
        for (counts, isTaken) in messages {
            let codes = CodePauses.WrongCodes(credential: officer.credential, counts: counts, age: 0)
            let question = try #require(OfficerQuestion(OfficerQuestion.wrongCodes([codes]).bytes))
            _ = await centre.answer(question, from: .territory("KZ-71"))
            #expect((centre.wrongCodes != nil) == isTaken)
        }
    }

    @Test func manyAttemptsAtTheSameTimeAreNotAllChecked() {
        var pauses = SignInPauses()
        let attempt = SignInPauses.Attempt(login: "aigul", address: "10.0.0.1")
        #expect((0..<10).count { _ in pauses.begin(attempt, at: 0) == nil } == 3)
        pauses.end(attempt, isRight: nil, at: 0)
        #expect(pauses.begin(attempt, at: 0) == nil, "a password that was not checked does not count")
    }

    @Test func oneAddressCannotKeepAllOthersOut() {
        var pauses = SignInPauses()
        func attempt(_ login: Int, from address: String) -> SignInPauses.Attempt {
            SignInPauses.Attempt(login: "\(login)", address: address)
        }
        let begun = (0..<100).count { pauses.begin(attempt($0, from: "10.0.0.1"), at: 0) == nil }
        #expect(begun == SignInPauses.openMostOfAddress)
        #expect(pauses.begin(attempt(0, from: "10.0.0.2"), at: 0) == nil)
        pauses.end(attempt(0, from: "10.0.0.1"), isRight: true, at: 0)
        #expect(pauses.begin(attempt(100, from: "10.0.0.1"), at: 0) == nil)
    }

    @Test func theTableOfPausesDoesNotGrowWithoutEnd() {
        var pauses = SignInPauses()
        for number in 0..<UInt64(SignInPauses.most + 10) {
            let attempt = SignInPauses.Attempt(login: "\(number)", address: "10.0.0.1")
            #expect(pauses.begin(attempt, at: number) == nil)
            pauses.end(attempt, isRight: false, at: number)
        }
        #expect(pauses.count <= SignInPauses.most)
        let last = SignInPauses.Attempt(login: "\(SignInPauses.most + 9)", address: "10.0.0.1")
        #expect(pauses.begin(last, at: UInt64(SignInPauses.most + 9)) == 1_000, "the newest records are kept")
    }

    @Test func refusalsCannotFillTheJournal() async {
        let desk = office.desk()
        for number in 0..<60 { #expect(await refusal(of: desk, "\(number)", "x") == .notAccepted) }
        #expect(office.lines.count == 30)
        office.wait(seconds: 10)
        _ = await refusal(of: desk, "one more", "x")
        #expect(office.lines.count == 31 && office.lines.last?.what.hasSuffix("30 others before it") == true)
    }
}
