import CentreState
import Law
import Records
import StoreBase
import Testing

/// After setup, the cards of `MVD` count only while that sender is registered.
@Suite(FollowedByFeed()) struct UnknownSenderTests {
    private static let man = StatedPerson("Ахметов Ержан", birth: "1980-01-01", iin: "800101300011")

    private static func registering(_ code: String) -> Decision.Matter {
        .senderRegistered(SenderRegistration(code: code, name: "", certificate: nil))
    }

    private func decide(_ matter: Decision.Matter, by number: String = "17-o", _ centre: StoryCentre) throws {
        _ = try centre.fixture.own(.control(.decision(TestAuthority.decided(matter, number: number))))
        try centre.fixture.finishDeferredWork()
    }

    private func endSetup(_ centre: StoryCentre) throws {
        try decide(.endOfSetup, by: Decision.Act.endOfSetup, centre)
    }

    /// Returns the number of entries in a state, after comparing the store with its archive and with another voter.
    private func entries(_ state: String, _ centre: StoryCentre) throws -> Int {
        #expect(try centre.fixture.store.check.accounts().differences == [])
        let other = try CentreFixture(isStarted: false)
        try other.replay(centre.fixture, inGroupsOf: 50)
        let digests = try [centre.fixture, other].map { try $0.store.check.stateDigests().tables.map(\.digest) }
        #expect(digests[0] == digests[1])
        return try centre.fixture.rows("SELECT 1 FROM account WHERE state = '\(state)'").count
    }

    @Test func cardsAreHeldAfterSetupUntilTheirSenderIsRegistered() throws {
        let centre = try StoryCentre(.asWritten, [.verdict("V1", Self.man, "PRISON")])
        #expect(try centre.findings("V031").isEmpty)
        try endSetup(centre)
        try centre.send(.verdict("V2", Self.man, "PRISON", in: "75-2"))
        #expect(try centre.fixture.store.senders.heldCounts() == ["MVD": 2] && entries("CONV", centre) == 0)
        try decide(Self.registering("MVD"), centre)
        #expect(try centre.findings("V031").isEmpty && entries("CONV", centre) == 2)
        try decide(.senderRevoked(code: "MVD", certificateID: ""), centre)
        #expect(try centre.fixture.store.senders.heldCounts() == ["MVD": 2] && entries("CONV", centre) == 0)
    }

    @Test func aStoredEndCardOfALookAlikeClearsNobodyAfterSetup() throws {
        let end = StoryCard.end("E1", of: "W1", "DETAINED", on: "2025-09-01")
        let centre = try StoryCentre(.asWritten, [.search("W1", Self.man), end])
        try decide(Self.registering("M.V.D"), centre)
        try endSetup(centre)
        #expect(try centre.findings("V030").count == 2 && entries("WANTED", centre) == 1)
    }

    @Test func aRegistrationReleasesMoreCardsThanOneStepOpens() throws {
        let centre = try StoryCentre(.asWritten, [])
        try endSetup(centre)
        for number in 1...140 {
            try centre.send(StoryCard("CR-1", "C\(number)", nil, ["registration_no": "\(number)"]))
        }
        #expect(try centre.fixture.store.senders.heldCounts() == ["MVD": 140])
        let steps = try centre.fixture.store.derivationSteps()
        _ = try centre.fixture.own(.control(.decision(TestAuthority.decided(Self.registering("MVD"), number: "17-o"))))
        #expect(try centre.fixture.store.isRecomputing(), "no report is filed with a part of the cards")
        try centre.fixture.finishDeferredWork()
        #expect(try centre.fixture.store.senders.heldCounts().isEmpty)
        #expect(try !centre.fixture.store.isRecomputing() && centre.fixture.store.derivationSteps() > steps)
    }
}
