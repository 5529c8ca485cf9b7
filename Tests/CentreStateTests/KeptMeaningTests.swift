import Accounts
import CentreState
import Records
import Testing

/// Decisions that reach a person of their case by facts which a destruction deletes.
struct KeptMeaningTests {
    /// Destroys the person of a card, and lets the only seat confirm that, so that the fingerprints go.
    private func destroy(_ card: String, in centre: StoryCentre) throws {
        let fixture = centre.fixture
        try fixture.destroy(fixture.parts(of: fixture.store.subjects.subject(fixture.subject(of: card))))
        let confirmation = AccessEntry(
            officer: "node", action: PersonalAct.erasedAction, subjects: [], position: 1, block: nil)
        centre.almaty.append(.access(confirmation))
        try fixture.send(centre.almaty)
        try #require(try fixture.store.erasures.nodesAwaited(forFingerprintsOf: 1) == nil)
    }

    @Test(arguments: ["P1", "C1"]) func aVerdictStillReachesItsSuspectAfterADestruction(destroyed: String) throws {
        let listed = StatedPerson("Хан Али", birth: "1990-01-01")
        let suspect = StatedPerson("Хан Али", birth: "1990-01-01", paper: "AB1234567")
        let centre = try StoryCentre(.asWritten, [.suspect("P1", suspect), .verdict("C1", listed, "FINE")])
        let before = try centre.entry("1", of: "P1").state
        try destroy(destroyed, in: centre)
        #expect(try before != "SUSP" && centre.entry("1", of: "P1").state == before)
        #expect(try centre.fixture.store.check.accounts().differences == [])
        try centre.cancel("C1")
        #expect(try centre.says("1", of: "P1") == "SUSP")
    }

    @Test func aDecisionThatFitsFatherAndSonDoesNotClearTheSonAfterTheFathersDestruction() throws {
        let father = StatedPerson("Бөкенов Досым", birth: "1952-03-14", iin: "520314100012")
        let son = StatedPerson("Бөкенов Досым", birth: "1985-07-07", iin: "850707100017")
        let decision = StoryCard.decision("D1", StatedPerson("Бөкенов Досым", birth: nil))
        let centre = try StoryCentre(.asWritten, [.suspect("P1", father), .suspect("P2", son), decision])
        try destroy("P1", in: centre)
        #expect(try centre.says("1", of: "P2") == "SUSP R322")
        try centre.decide("D1", "P2", areSame: true)
        #expect(try centre.says("1", of: "P2") == "TERM")
    }
}
