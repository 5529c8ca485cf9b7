import Contract
import Law
import Records
import Synchronization
import Testing
import Transport
import Vault

@testable import Admin
@testable import NodeBase

/// Sessions, tokens, certificates and passes of officers.
struct OfficerSessionTests {
    private let office: SignInsTests.Office

    init() throws { office = try SignInsTests.Office() }

    private func session(
        _ desk: SignIns, _ login: String = "aigul", code: String? = nil
    ) async throws(NodeError) -> String {
        try await desk.signIn(SignInRequest(login: login, password: login, code: code), from: "10.0.0.1").session
    }

    private func isOpen(_ session: String, at desk: SignIns) async -> Bool {
        do throws(NodeError) {
            _ = try await desk.officer(bearing: session)
            return true
        } catch {
            #expect(error == .sessionEnded)
            return false
        }
    }

    // MARK: Sessions

    @Test func aSessionEndsAfterThirtyMinutesWithoutARequest() async throws {
        office.add("aigul")
        let desk = office.desk()
        let session = try await session(desk)
        for _ in 0..<3 {
            office.wait(seconds: 29 * 60)
            #expect(await isOpen(session, at: desk))
        }
        office.wait(seconds: 30 * 60)
        #expect(await !isOpen(session, at: desk))
    }

    @Test func aSessionEndsAfterTwelveHoursInAnyCase() async throws {
        office.add("aigul")
        let desk = office.desk()
        let session = try await session(desk)
        for _ in 0..<47 {
            office.wait(seconds: 15 * 60)
            #expect(await isOpen(session, at: desk))
        }
        office.wait(seconds: 15 * 60)
        #expect(await !isOpen(session, at: desk))
    }

    @Test func aChangeOfTheOfficerEndsAllSessions() async throws {
        var officer = office.add("aigul")
        let desk = office.desk()
        let sessions = [try await session(desk), try await session(desk)]
        officer.revision += 1
        officer.isDisabled = true
        office.decide(.disabled, officer)
        for session in sessions { #expect(await !isOpen(session, at: desk)) }
    }

    @Test func signingOutEndsOneSession() async throws {
        office.add("aigul")
        let desk = office.desk()
        let (first, second) = (try await session(desk), try await session(desk))
        await desk.signOut(first)
        await desk.signOut("unknown")
        #expect(await !isOpen(first, at: desk))
        #expect(await isOpen(second, at: desk))
    }

    @Test func anOfficerHasALimitedNumberOfSessions() async throws {
        office.add("aigul")
        office.add("dana")
        let desk = office.desk()
        let other = try await session(desk, "dana")
        let first = try await session(desk)
        for _ in 0..<OfficerSessions.mostOfOfficer {
            office.wait(seconds: 1)
            _ = try await session(desk)
        }
        #expect(await !isOpen(first, at: desk))
        #expect(await isOpen(other, at: desk))
    }

    // MARK: Tokens and certificates

    @Test func aTokenIdentifiesTheProgramOfOneSenderUntilItsLastDay() async throws {
        let today = Day(milliseconds: SignInsTests.Office.start)
        office.add("police") { officer in
            officer.tokens = [
                AgencyToken(hash: Digest.of(Array("good".utf8)).bytes, sender: "POL-KZ-75", to: today),
                AgencyToken(
                    hash: Digest.of(Array("ended".utf8)).bytes, sender: "POL-KZ-75", to: today.adding(days: -1)),
            ]
        }
        let desk = office.desk(at: "KZ-75")
        let program = try await desk.officer(bearing: "good")
        #expect(program.sender == "POL-KZ-75" && program.lastDay == today.text)
        await #expect(throws: NodeError.tokenEnded(today.adding(days: -1)), "the refusal names the day") {
            try await desk.officer(bearing: "ended")
        }
        #expect(await !isOpen("invented", at: desk))
        #expect(await !isOpen("good", at: office.desk(at: "KZ-71")), "another territory's node")
        #expect(office.lines.map(\.officer) == ["officer:police", "officer:police"])
    }

    @Test func aCertificateIdentifiesAnActiveOfficerOfThisTerritory() {
        office.add("aigul") { $0.certificateKey = [1] }
        office.add("off") { ($0.certificateKey, $0.isDisabled) = ([2], true) }
        let desk = office.desk(at: "KZ-75")
        #expect(desk.officer(withCertificateKey: [1])?.login == "aigul")
        #expect(desk.officer(withCertificateKey: [2]) == nil && desk.officer(withCertificateKey: [3]) == nil)
        #expect(desk.officer(withCertificateKey: []) == nil)
        #expect(office.desk(at: "KZ-71").officer(withCertificateKey: [1]) == nil)
    }

    @Test func aCertificateIdentifiesItsOfficerOnlyWhileItIsValid() throws {
        let cluster = SignInsTests.Office.cluster
        let begin = SignInsTests.Office.start / 1000
        let bytes = try Authority(cluster: cluster, nowSeconds: begin).sign(
            request: try NodeKey.make(name: "aigul").signingRequest,
            as: PeerName(cluster: cluster, role: .territory, place: "KZ-75", name: "aigul"), nowSeconds: begin,
            lifeSeconds: 1000)
        let file = try X509File(der: bytes)
        office.add("aigul") { $0.certificateKey = Digest.of(file.key).bytes }
        let desk = office.desk(at: "KZ-75")
        for (now, login) in [
            (file.notBefore - 1, nil), (file.notBefore, "aigul"), (file.notAfter, "aigul"), (file.notAfter + 1, nil),
        ] {
            #expect(try desk.officer(withCertificate: bytes, atSeconds: now)?.login == login, "\(now)")
        }
        let known = try desk.officer(withCertificate: bytes, atSeconds: file.notAfter)
        let last = Day(milliseconds: file.notAfter * 1000)
        #expect(known?.lastDay == last.text, "the officer learns the near end")
        office.decide(.setting(.requiresOfficers, isOn: true))
        #expect(throws: NodeError.certificateEnded(last), "the refusal names the day") {
            try desk.officer(withCertificate: bytes, atSeconds: file.notAfter + 1)
        }
    }

    // MARK: Passes

    /// Returns desks of the centre and of KZ-75, connected to each other.
    private func desks() throws -> (centre: SignIns, territory: SignIns) {
        let centre = office.desk(passKey: OfficerSessionToken.Key(searchKey: SystemRandom.secret()))
        let territory = office.desk(at: "KZ-75") { question throws(NodeError) in
            guard let read = OfficerQuestion(question.bytes) else { return [] }
            return await centre.answer(read, from: .territory("KZ-75"))
        }
        return (centre, territory)
    }

    @Test func aSupervisorOfATerritoryGetsAPassThatTheCentreAccepts() async throws {
        var officer = office.add("timur", .supervisor)
        let (centre, territory) = try desks()
        let known = try await territory.officer(bearing: try await session(territory, "timur", code: office.code))
        let pass = try #require(known.pass)
        #expect(try await centre.officer("timur", forwardedBy: "KZ-75", pass: pass).pass == pass)
        #expect(try await centre.officer("timur", forwardedBy: "KZ-75", pass: nil).pass == nil)
        #expect(try await centre.officer("timur", forwardedBy: "KZ-75", pass: pass + "A").pass == nil)
        office.add("dana", .supervisor)
        #expect(try await centre.officer("dana", forwardedBy: "KZ-75", pass: pass).pass == nil, "a pass of another")
        office.wait(seconds: 12 * 60 * 60)
        #expect(try await centre.officer("timur", forwardedBy: "KZ-75", pass: pass).pass == nil, "it has ended")
        officer.revision += 1
        office.decide(.reset, officer)
        #expect(try await centre.officer("timur", forwardedBy: "KZ-75", pass: pass).pass == nil)
    }

    @Test func aTerritorysNodeSpeaksOnlyForItsOwnOfficers() async throws {
        office.add("dana", .supervisor, territory: "KZ-71")
        office.add("timur", .supervisor, territory: "")
        let (centre, _) = try desks()
        for login in ["dana", "timur", "nobody"] {
            await #expect(throws: NodeError.notAccepted) {
                try await centre.officer(login, forwardedBy: "KZ-75", pass: nil)
            }
            let request = SignInRequest(login: login, password: login, code: office.code)
            let answer = await centre.answer(.pass(request, address: "10.0.0.1"), from: .territory("KZ-75"))
            #expect(PassAnswer(answer) == .refused)
        }
        #expect(try await centre.officer("dana", forwardedBy: nil, pass: nil).territory == "KZ-71")
    }

    /// Otherwise one stolen node could fetch the answers to all bodies.
    @Test func aTerritorysNodeSpeaksOnlyForSendersWhoseTokensItsOfficersHave() async throws {
        let today = Day(milliseconds: SignInsTests.Office.start)
        office.add("police") { officer in
            officer.tokens = [
                AgencyToken(hash: Digest.of(Array("one".utf8)).bytes, sender: "POL-KZ-75", to: today),
                AgencyToken(hash: Digest.of(Array("two".utf8)).bytes, sender: "COURT-75", to: today.adding(days: -1)),
            ]
        }
        let (centre, _) = try desks()
        try await centre.requireToken(of: "police", for: "POL-KZ-75")
        for (login, sender) in [("police", "COURT-75"), ("police", "POL-KZ-71"), ("nobody", "POL-KZ-75")] {
            await #expect(throws: NodeError.sessionEnded) { try await centre.requireToken(of: login, for: sender) }
        }
    }

    @Test func withoutALineAnOfficerSignsInWithoutAPass() async throws {
        office.add("timur", .supervisor)
        let territory = office.desk(at: "KZ-75") { _ throws(NodeError) in throw .noLine }
        let session = try await session(territory, "timur", code: office.code)
        #expect(try await territory.officer(bearing: session).pass == nil)
    }

    /// The centre can know that an officer was disabled before the territory does.
    @Test func aSignInThatTheCentreRefusesIsRefused() async throws {
        office.add("timur", .supervisor)
        let territory = office.desk(at: "KZ-75") { _ throws(NodeError) in PassAnswer.refused.bytes }
        await #expect(throws: NodeError.notAccepted) {
            try await session(territory, "timur", code: office.code)
        }
    }

    @Test func onlyTheCentresNodesWriteItsJournalThroughTheLeader() async throws {
        let (centre, _) = try desks()
        let line = OfficerQuestion.journal(
            action: "officer.refused", Caller(officer: "network:10.0.0.1", purpose: "wrong"))
        for asker in [ForwardingPeer.territory("KZ-75"), .stranger("centre-9")] {
            #expect(await centre.answer(line, from: asker) == [])
        }
        #expect(office.lines.isEmpty)
        let read = try #require(OfficerQuestion(line.bytes))
        #expect(await centre.answer(read, from: .centre("centre-2")) == OfficerQuestion.done)
        #expect(office.lines.map(\.officer) == ["network:10.0.0.1"])
        #expect(OfficerQuestion(Array("{\"method\":\"GET\"}".utf8)) == nil)
        let long = OfficerQuestion.pass(
            SignInRequest(login: "a", password: "b"), address: String(repeating: "1", count: 65))
        #expect(OfficerQuestion(long.bytes) == nil, "the centre keeps addresses in memory")
    }
}
