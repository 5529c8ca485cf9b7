import Foundation
import Logging
@testable import Node
@testable import NodeBase
@testable import Replication
import Testing

/// Plan for the recovery of a centre that has lost its quorum.
struct RecoveryPlanTests {
    static func author(_ number: UInt32, _ place: String, last: UInt64, logged: UInt64? = nil)
        -> StoppedNodeSummary.Author
    {
        StoppedNodeSummary.Author(
            number: number, role: place == "centre" ? "centre" : "territory", place: place,
            name: "\(place.lowercased())-1", frontier: last, digest: "d\(last)", logged: logged ?? last)
    }

    /// Returns the remains of a centre's node. Its log begins at entry 1 and has one entry for each of `terms`.
    static func centre(
        _ name: String, _ number: UInt32, terms: [UInt64], applied: UInt64 = 0, voters: [UInt64] = [1, 2, 3],
        generation: UInt32 = 0, authors: [StoppedNodeSummary.Author] = [author(4, "KZ-75", last: 10)],
        lines: [UInt64: StoppedNodeSummary.Line] = [:]
    ) -> StoppedNodeSummary {
        var runs = [StoppedNodeSummary.Run(index: 0, term: 0)]
        for (place, term) in terms.enumerated() where runs.last?.term != term {
            runs.append(.init(index: UInt64(place) + 1, term: term))
        }
        let tail = terms.enumerated().map { place, term in
            let index = UInt64(place) + 1
            return lines[index]
                ?? StoppedNodeSummary.Line(
                    index: index, term: term, what: "entries of author 4", author: 4, first: index, last: index)
        }
        return StoppedNodeSummary(
            cluster: "c", name: name, number: number, place: "centre", directory: "/\(name)", address: "h:1",
            centre: StoppedNodeSummary.Centre(
                generation: generation, term: terms.last ?? 0, base: 0, last: UInt64(terms.count),
                lastTerm: terms.last ?? 0, applied: applied, voters: voters, outgoing: [], learners: [],
                highest: voters.max() ?? 0, terms: runs, authors: authors, tail: tail),
            territory: nil)
    }

    static func territory(_ place: String, _ number: UInt32, last: UInt64, told: UInt64) -> StoppedNodeSummary {
        StoppedNodeSummary(
            cluster: "c", name: "\(place.lowercased())-1", number: number, place: place, directory: "/\(place)",
            address: "", centre: nil,
            territory: StoppedNodeSummary.Territory(
                last: last, digest: "d\(last)", told: told, toldDigest: "d\(told)", generation: 0,
                entries: (1...last).map { .init(index: $0, what: "register", confirmed: $0 <= told ? "2026/1" : nil) }))
    }

    @Test func aLaterTermOutranksALongerLogAndALaterGenerationOutranksBoth() throws {
        let long = Self.centre("centre-1", 1, terms: [1, 1, 1, 1, 1])
        let late = Self.centre("centre-2", 2, terms: [1, 1, 2], voters: [1, 2, 3, 6, 7])
        #expect(try RecoveryPlan([long, late]).chosen.name == "centre-2")
        let old = Self.centre("centre-9", 9, terms: [1, 7, 7, 7])
        let recovered = Self.centre("centre-2", 70, terms: [1, 2], voters: [70, 71, 72], generation: 1)
        let plan = try RecoveryPlan([old, recovered])
        #expect(plan.chosen.number == 70 && plan.generation == 2 && plan.lost.isEmpty)
        #expect(plan.warnings.contains { $0.contains("generation 0, which an earlier recovery gave up") })
    }

    @Test func restoresOfOneBackupShareNoNumberAndEachHasALaterGeneration() throws {
        var backup = Self.centre("centre-1", 1, terms: [1], voters: [1])
        backup.centre?.isCopied = true
        let seconds: [UInt64] = [0, 1, 2, 60, 3_600, 86_400, 7 * 86_400]
        let plans = try seconds.map { try RecoveryPlan([backup], wallMilliseconds: (1_790_000_000 + $0) * 1000) }
        let numbers = plans.map(\.number).sorted()
        #expect(zip([4] + numbers, numbers).allSatisfy { $0 + 64 <= $1 }, "\(numbers)")
        #expect(zip(plans, plans.dropFirst()).allSatisfy { $0.generation < $1.generation })
        // A clock that is behind, or far ahead, still gives a later generation.
        backup.centre?.generation = 1_800_000_000
        #expect(try RecoveryPlan([backup], wallMilliseconds: 0).generation == 1_800_000_001)
        #expect(try RecoveryPlan([backup], wallMilliseconds: .max).generation < .max)
    }

    /// A territory ignores a centre of an earlier generation than it knows.
    @Test func theGenerationIsLaterThanAnyThatATerritoryKnows() throws {
        var territory = Self.territory("KZ-75", 4, last: 10, told: 10)
        territory.territory?.generation = 2
        #expect(try RecoveryPlan([Self.centre("centre-1", 1, terms: [1]), territory]).generation == 3)
    }

    /// If they counted, the plan would tell the operator to start them, but they refuse to start.
    @Test func nodesOnCopiedFilesMakeNoQuorum() throws {
        var nodes = (1...3).map { Self.centre("centre-\($0)", $0, terms: [1, 1]) }
        #expect(try RecoveryPlan(nodes).quorum.stands)
        for place in 0..<2 { nodes[place].centre?.isCopied = true }
        let plan = try RecoveryPlan(nodes)
        #expect(!plan.quorum.stands && plan.quorum.here == 1)
        #expect(plan.warnings.contains { $0.contains("the files of centre-2 were copied here") })
    }

    @Test func aQuorumOfNodesThatAreAllBehindNeedsARecovery() throws {
        var nodes = (1...2).map { Self.centre("centre-\($0)", $0, terms: [1, 1]) }
        nodes[0].centre?.isBehind = true
        #expect(try RecoveryPlan(nodes).quorum.stands)
        nodes[1].centre?.isBehind = true
        let plan = try RecoveryPlan(nodes)
        #expect(!plan.quorum.stands && plan.warnings.contains { $0.contains("behind after the upgrade") })
    }

    @Test func thePlanListsEachLostEntryAndWhetherATerritorySendsItAgain() throws {
        let own = StoppedNodeSummary.Line(
            index: 4, term: 1, what: "journal: person.find by operator", author: nil, first: nil, last: nil)
        let unseated = StoppedNodeSummary.Line(
            index: 5, term: 1, what: "entries 1 to 1 of author 5", author: 5, first: 1, last: 1)
        let chosen = Self.centre("centre-2", 2, terms: [1, 1, 2], voters: [1, 2, 3, 6, 7])
        let other = Self.centre(
            "centre-1", 1, terms: [1, 1, 1, 1, 1], voters: [1, 2, 3, 6, 7], lines: [4: own, 5: unseated])
        let plan = try RecoveryPlan([other, chosen])
        #expect(plan.lost.map(\.index) == [3, 4, 5])
        #expect(plan.lost.map(\.comesAgain) == [true, false, false])
        #expect(plan.lost.allSatisfy { $0.node == "centre-1" })
    }

    @Test func thePlanListsEntriesAndConfirmedNumbersThatATerritorySendsAgain() throws {
        let chosen = Self.centre(
            "centre-1", 1, terms: [1], authors: [Self.author(4, "KZ-75", last: 10, logged: 12)])
        let plan = try RecoveryPlan([chosen, Self.territory("KZ-75", 4, last: 30, told: 20)])
        let again = try #require(plan.again.first)
        #expect(again.first == 13 && again.last == 30 && again.told == 8)
        #expect(again.entries.count == 18 && again.entries.filter { $0.confirmed != nil }.count == 8)
        let stranger = try RecoveryPlan([chosen, Self.territory("KZ-10", 5, last: 3, told: 3)])
        #expect(stranger.again.isEmpty && stranger.warnings.contains { $0.contains("the entry that seated") })
        #expect(stranger.warnings.contains { $0.contains("`esep node adopt /KZ-10 --data NEW`") })
        let behind = try RecoveryPlan([chosen, Self.territory("KZ-75", 4, last: 5, told: 5)])
        #expect(behind.warnings.contains { $0.contains("restored from an older copy") })
    }

    @Test func theSummaryOfATerritoryIsWrittenWithoutAPlanAndServesAPlanElsewhere() async throws {
        func answer(_ summaries: [StoppedNodeSummary]) async throws(NodeError) -> RecoveryAnswer {
            try await LocalNodeFactory(logger: Logger(label: "test")).planRecovery(
                RecoveryOptions(directories: [], summaries: summaries, going: nil, secretFile: nil, isWhole: false))
        }
        let alone = try await answer([Self.territory("KZ-75", 4, last: 30, told: 20)])
        #expect(throws: NodeError.self) { try alone.requiredPlan() }
        let carried = try JSONDecoder().decode(RecoveryAnswer.self, from: JSONEncoder().encode(alone))
        let plan = try await answer([Self.centre("centre-1", 1, terms: [1])] + carried.remains).requiredPlan()
        #expect(plan.again.map(\.last) == [30])
        await #expect(throws: NodeError.self) { try await answer([]) }
    }

    @Test func theNewNumberAndTermAreHigherThanAllThatCanHaveBeenUsed() throws {
        let plan = try RecoveryPlan([
            Self.centre("centre-1", 1, terms: [1, 9]), Self.territory("KZ-10", 41, last: 1, told: 0),
        ])
        #expect(plan.number > 41 + 32 && plan.term == 10)
        let other = try RecoveryPlan([Self.centre("centre-1", 1, terms: [1], voters: [1, 2, 200])])
        #expect(other.number > 200)
    }

    @Test func aQuorumNeedsMajoritiesOfBothGroupsInAJointPhase() throws {
        let two = [Self.centre("centre-1", 1, terms: [1]), Self.centre("centre-2", 2, terms: [1])]
        #expect(try RecoveryPlan(two).quorum.stands)
        #expect(try !RecoveryPlan([two[0]]).quorum.stands)
        let joint = two.map { node in
            var node = node
            node.centre?.outgoing = [4, 5, 6]
            return node
        }
        #expect(try !RecoveryPlan(joint).quorum.stands)
    }

    @Test func differentDigestsAreReportedAndWrongSetsOfNodesAreRefused() throws {
        let chosen = Self.centre("centre-1", 1, terms: [1])
        var other = Self.centre("centre-2", 2, terms: [1], voters: [1, 2, 3])
        other.centre?.authors[0].digest = "another"
        #expect(try RecoveryPlan([chosen, other]).warnings.contains { $0.contains("different entries") })
        #expect { try RecoveryPlan([chosen, chosen]) } throws: { "\($0)".contains("given twice") }
        var foreign = other
        foreign.cluster = "f"
        #expect { try RecoveryPlan([chosen, foreign]) } throws: { "\($0)".contains("another cluster") }
        #expect { try RecoveryPlan([Self.territory("KZ-75", 4, last: 1, told: 0)]) } throws: { _ in true }
    }

    @Test func choosingANodeWithFewerEntriesCausesAWarning() throws {
        let more = Self.centre("centre-1", 1, terms: [1, 1, 1], applied: 3, voters: [1, 2, 3, 6, 7])
        let less = Self.centre("centre-2", 2, terms: [1], voters: [1, 2, 3, 6, 7])
        let plan = try RecoveryPlan([more, less], going: "2")
        #expect(plan.chosen.name == "centre-2" && plan.lost.map(\.index) == [2, 3])
        #expect(plan.warnings.contains { $0.contains("centre-1 has more") })
        #expect(plan.silent == ["number 3", "number 6", "number 7"])
        #expect(
            plan.sentence == "number 3 and number 6 and number 7 did not answer, will never run again, and I give up "
                + "what only lost nodes held after entry 1 of centre-2")
        #expect { try RecoveryPlan([more, less], going: "centre-9") } throws: { "\($0)".contains("centre-9") }
    }
}
