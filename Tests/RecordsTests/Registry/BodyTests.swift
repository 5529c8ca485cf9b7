import Basics
import Records
import Testing

/// Rules by which offices are opened, closed and succeeded.
struct BodyTests {
    /// KZ-75 and KZ-10 have nodes, KZ-61 was only added, KZ-47 is closed, and KZ-99 is unknown.
    private let registry = Registry(
        authors: [
            .centre: Registry.Author(territory: "centre"), AuthorNumber(2): Registry.Author(territory: "KZ-75"),
            AuthorNumber(3): Registry.Author(territory: "KZ-10"), AuthorNumber(4): Registry.Author(territory: "KZ-47"),
        ],
        bodies: ["KZ-61": Registry.Body(), "KZ-47": Registry.Body(isClosed: true, successor: "KZ-75")])

    private func refusal(_ verb: TerritoryAct.Verb, _ territory: String, successor: String = "") -> String? {
        let basis = Decision.Act(
            number: "1", date: Day(year: 2026, month: 3, day: 1), basis: "CPC art. 187", officer: "operator")
        do {
            try registry.check(TerritoryAct(verb: verb, territory: territory, successor: successor, act: basis))
            return nil
        } catch {
            return error.code
        }
    }

    @Test func anOfficeIsOpenedOnce() {
        #expect(refusal(.added, "KZ-99") == nil)
        for known in ["KZ-61", "KZ-75", "KZ-47"] { #expect(refusal(.added, known) == "territory-known") }
    }

    @Test func aKnownOfficeIsClosedOnce() {
        #expect(refusal(.retired, "KZ-75") == nil)
        #expect(refusal(.retired, "KZ-61") == nil, "its node never joined")
        #expect(refusal(.retired, "KZ-99") == "territory-unknown")
        #expect(refusal(.retired, "KZ-47") == "territory-closed")
    }

    @Test func aSuccessorIsAnotherOpenTerritory() {
        #expect(refusal(.retired, "KZ-75", successor: "KZ-10") == nil)
        #expect(refusal(.retired, "KZ-75", successor: "KZ-61") == nil)
        for unfit in ["KZ-75", "KZ-47", "KZ-99", "centre"] {
            #expect(refusal(.retired, "KZ-75", successor: unfit) == "successor")
        }
    }

    /// The centre stores and sends the sentence.
    @Test func aClosedNodeReadsWhyItWasClosed() {
        let closures: [(SeatClosure, String)] = [
            (.body(territory: "KZ-47", act: "act 30-o of 2026-12-22", successor: ""), "was closed by act 30-o"),
            (.body(territory: "KZ-47", act: "act 3; 4 of 2026-12-22", successor: "KZ-61"), "; KZ-61 holds its records"),
            (.node(territory: "KZ-47", act: "act 5 of 2026-12-22"), "goes on with another node by act 5"),
        ]
        for (closure, part) in closures {
            #expect(closure.sentence.hasPrefix("KZ-47 ") && closure.sentence.contains(part))
            #expect(SeatClosure(closure.sentence) == closure)
        }
        for other in ["", "this log has ended", "a copy was closed by nobody"] { #expect(SeatClosure(other) == nil) }
    }

    @Test func onlyAnOpenOfficeGetsAnotherNode() {
        #expect(refusal(.reseated, "KZ-75") == nil)
        #expect(refusal(.reseated, "KZ-47") == "territory-unknown")
        #expect(refusal(.reseated, "KZ-99") == "territory-unknown")
    }

    @Test func aTerritoryHoldsRecordsUnlessItIsUnknownClosedOrTheCentre() {
        #expect(registry.obstacle(toHolder: "KZ-75") == nil)
        #expect(registry.obstacle(toHolder: "KZ-61") == nil)
        #expect(registry.obstacle(toHolder: "KZ-47") == "KZ-47 was closed")
        #expect(
            registry.obstacle(toHolder: "KZ-99")
                == "no territory KZ-99 is known: add it, or let a node of it join")
        // A node that continued the centre after a recovery has an author number of its own.
        var recovered = registry
        recovered.authors[AuthorNumber(9)] = Registry.Author(territory: "centre")
        #expect(recovered.obstacle(toHolder: "centre") == "the centre holds every record")
    }

    @Test func theHeirIsTheFirstSuccessorThatIsOpen() {
        var registry = registry
        #expect(registry.heir(of: "KZ-47") == "KZ-75")
        registry.bodies["KZ-75"] = Registry.Body(isClosed: true, successor: "KZ-10")
        #expect(registry.heir(of: "KZ-47") == "KZ-10")
        registry.bodies["KZ-10"] = Registry.Body(isClosed: true)
        #expect(registry.heir(of: "KZ-47") == "", "the last body of the line has no successor")
    }
}
