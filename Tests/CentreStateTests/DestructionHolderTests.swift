import CentreState
import Law
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import Testing
import Wire

/// Territories whose nodes must delete the keys of destroyed data.
struct DestructionHolderTests {
    private static func holders(_ centre: CentreFixture) throws -> [String: Bool] {
        let matter = try #require(centre.store.lawInForce.current.personal.matters[1])
        return try centre.store.erasures.holders(of: matter)
    }

    private static func confirm(_ territory: TestTerritory, to centre: CentreFixture) throws {
        territory.append(
            .access(
                AccessEntry(officer: "node", action: PersonalAct.erasedAction, subjects: [], position: 1, block: nil)))
        try centre.send(territory)
    }

    /// "Destroyed everywhere" is the proof that the law asks for.
    @Test func eachTerritoryCountsUntilItHasConfirmedAlsoAfterARestartAndAtANewLeader() throws {
        let centre = try CentreFixture()
        let (almaty, shymkent) = (try centre.seat("KZ-75"), try centre.seat("KZ-79"))
        almaty.register("CR-2", "P1", person(iin: "850707100017", "Абенова", "Асел") + [("status", .text("SUSP"))])
        try centre.send(almaty)
        let subject = try #require(try centre.store.subjects.find(.iin("850707100017")).first)
        try centre.destroy(centre.parts(of: subject))
        #expect(try Self.holders(centre) == ["KZ-75": false, "KZ-79": false])

        try Self.confirm(shymkent, to: centre)
        let left = ["KZ-75": false, "KZ-79": true]
        #expect(try Self.holders(centre) == left)
        try centre.reopen()
        #expect(try Self.holders(centre) == left, "after a restart")
        let other = try CentreFixture(blind: 9, isStarted: false)
        try other.replay(centre.history, inGroupsOf: 3, reopening: false)
        #expect(try Self.holders(other) == left, "at a new leader")

        try Self.confirm(almaty, to: centre)
        #expect(try Self.holders(centre) == ["KZ-75": true, "KZ-79": true])
    }
}
