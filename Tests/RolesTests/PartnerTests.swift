import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Tests of the copies that two nodes of a territory keep, and of the answers that wait for them.
@Suite struct PartnerTests {
    private func draft(_ name: String, correcting other: String? = nil) -> Draft {
        TerritoryBench.draft(name, act: other == nil ? .register : .correct, of: other)
    }

    @Test func aNumberIsShownOnlyAfterThePartnerHasStoredItsEntry() throws {
        var bench = PartnerBench.paired()
        let first = bench.submit(draft("a"), at: 0)
        let again = bench.submit(draft("a"), at: 0)
        let read = bench.give(at: 0) { .partner(.shows($0, upTo: .max)) }
        let look = AccessEntry(officer: "clerk", action: "record.show", subjects: [], position: 0, block: nil)
        let access = bench.give(at: 0) { .access($0, look) }
        #expect(bench.nodes[0].answers.isEmpty && bench.nodes[0].recorded.isEmpty)
        bench.turn(1)
        #expect(bench.areCopiesWhole, "both turns' entries left without a further request")
        #expect(bench.nodes[0].answers.isEmpty)
        bench.turn(0)
        let at = try #require(bench.nodes[0].answers[first]?.first?.shownEntry)
        #expect(bench.nodes[0].answers[again]?.first?.shownEntry == at)
        #expect(bench.nodes[0].recorded == [read, access])
    }

    @Test func anAnswerWithoutANewNumberDoesNotWait() {
        var bench = PartnerBench.paired()
        let known = bench.outcome(of: draft("a"), at: 0)?.shownEntry
        bench.submit(draft("b"), at: 0)
        let again = bench.submit(draft("a"), draft("x", correcting: "unknown"), at: 0)
        #expect(known != nil && bench.nodes[0].answers[again]?.map(\.shownEntry) == [known, nil])
    }

    @Test func eachNodeKnowsAndCorrectsTheOthersDocuments() throws {
        var bench = PartnerBench.paired()
        let at = try #require(bench.outcome(of: draft("a"), at: 0)?.shownEntry)
        #expect(bench.outcome(of: draft("a"), at: 1) == .repeated(at: at, number: Serial(year: 2026, serial: 1)))
        #expect(bench.outcome(of: TerritoryBench.draft("a", content: 2), at: 1) == .otherContent)
        #expect(bench.outcome(of: draft("b", correcting: "a"), at: 1)?.shownEntry?.author == AuthorNumber(5))
        #expect(bench.outcome(of: draft("c", correcting: "b"), at: 0)?.shownEntry != nil)
        #expect(bench.nodes.map { $0.index[TerritoryBench.id("c")]?.opening } == [at, at])
    }

    @Test func aRepeatThatArrivesWithTheCopyIsComparedInTheNextTurn() {
        var bench = PartnerBench.paired()
        bench.submit(draft("a"), at: 0)
        #expect(bench.outcome(of: draft("a"), at: 1)?.shownEntry?.author == AuthorNumber(4))
    }

    @Test func aDocumentOfThePartnerThatCannotBeDecryptedIsNotCalledDifferent() {
        var bench = PartnerBench.paired()
        _ = bench.outcome(of: draft("a"), at: 0)
        bench.nodes[1].index[TerritoryBench.id("a")]?.content = nil
        #expect(bench.outcome(of: draft("a"), at: 1)?.isReadOnly == true)
    }

    @Test func theSurvivorAnswersAfterTwoSecondsAndSaysThatItIsAlone() {
        var bench = PartnerBench.paired()
        bench.nodes[1].runs = false
        let ticket = bench.submit(draft("a"), at: 0)
        bench.pass(1_250)
        #expect(bench.nodes[0].answers[ticket] == nil)
        bench.pass(750)
        #expect(bench.nodes[0].answers[ticket]?.first?.shownEntry != nil)
        #expect(bench.phases[0] == .alone && bench.nodes[0].role.pairing?.copies == 1)
        #expect(bench.outcome(of: draft("b"), at: 0)?.shownEntry != nil)
        for number in 0..<20 { bench.submit(draft("c\(number)"), at: 0) }
        bench.restart(1)
        bench.pass(1_000)
        #expect(bench.phases == [.paired, .paired] && bench.areCopiesWhole)
        #expect(
            bench.nodes[0].journal.map { $0.dropFirst(Pairing.action.count) }
                == ["catching-up", "paired", "alone", "catching-up", "paired"])
    }

    @Test func aQuickRestartOfThePartnerLeavesNoNumberOnOneDisk() {
        var bench = PartnerBench.paired()
        bench.restart(1)
        let ticket = bench.submit(draft("a"), at: 0)
        #expect(bench.nodes[0].answers[ticket] == nil)
        bench.pass(500)
        #expect(bench.nodes[0].answers[ticket] != nil && bench.areCopiesWhole)
        #expect(!bench.nodes[0].journal.contains("partner.alone"))
    }

    @Test func aNodeUnderSteadyLoadBecomesPaired() {
        var bench = PartnerBench()
        bench.nodes[1].inbox.append(.partner(.tick))
        for number in 0..<12 {
            bench.submit(draft("a\(number)"), at: 0)
            bench.submit(draft("b\(number)"), at: 1)
        }
        #expect(bench.phases == [.paired, .paired])
    }

    @Test func withTwoRequiredCopiesALoneNodeRefusesBeforeItAppends() throws {
        var bench = PartnerBench.paired(requiresCopy: true)
        let old = try #require(bench.outcome(of: draft("old"), at: 0)?.shownEntry)
        bench.nodes[1].runs = false
        let waiting = bench.submit(draft("old"), draft("a"), at: 0)
        let last = bench.nodes[0].role.state.last
        bench.pass(2_000)
        #expect(bench.nodes[0].answers[waiting]?.map(\.isIndefinite) == [false, true])
        let count = bench.nodes[0].log.count
        #expect(bench.outcome(of: draft("b"), at: 0)?.isReadOnly == true)
        #expect(bench.outcome(of: draft("a"), at: 0)?.isIndefinite == true)
        #expect(bench.nodes[0].log.count == count)
        let read = bench.give(at: 0) { .partner(.shows($0, upTo: last)) }
        #expect(bench.nodes[0].answers[read]?.first?.isIndefinite == true)
        bench.restart(0, requiresCopy: true)
        #expect(bench.outcome(of: draft("old"), at: 0)?.shownEntry == old, "the acknowledged index is stored")
        bench.restart(1, requiresCopy: true)
        bench.pass(1_000)
        #expect(bench.outcome(of: draft("a"), at: 0)?.shownEntry?.index == last)
    }

    @Test func partnersThatWereCutOffEachKeepTheirNumberOfOneDocument() throws {
        var bench = PartnerBench.paired()
        bench.isCut = true
        bench.pass(10_000)
        let drafts = [draft("a"), draft("b", correcting: "a")]
        let given = (0...1).map { place in drafts.map { bench.outcome(of: $0, at: place)?.shownEntry } }
        #expect(Set(given.joined().compactMap(\.self)).count == 4)
        bench.isCut = false
        bench.pass(2_000)
        #expect(bench.phases == [.paired, .paired] && bench.areCopiesWhole)
        #expect((0...1).map { place in drafts.map { bench.outcome(of: $0, at: place)?.shownEntry } } == given)
        let copies = bench.nodes[0].copied.compactMap(\.indexed)
        #expect(copies.map(\.document.opening) == [given[0][0], given[0][0]], "both entries join one record")
    }

    @Test func aLinkThatFailsEveryFewSecondsWritesFewAuditEntries() {
        var bench = PartnerBench.paired()
        for _ in 0..<75 {
            bench.isCut = true
            bench.pass(3_000)
            bench.isCut = false
            bench.pass(5_000)
        }
        #expect(bench.nodes.allSatisfy { $0.journal.count < 50 }, "without rests they would be 225")
        bench.pass(62_000)
        #expect(bench.phases == [.paired, .paired] && bench.areCopiesWhole)
    }

    @Test(arguments: [0, 5]) func aRestoredImageShowsNoNumberThatThePartnerHasForAnotherDocument(_ own: Int) throws {
        var bench = PartnerBench.paired()
        let image = bench.nodes[1]
        for name in ["a", "b", "c"] { _ = bench.outcome(of: draft(name), at: 1) }
        let copy = bench.nodes[0].copied.map(\.bytes)
        bench.restart(1, from: image)
        let tickets = (0..<own).map { bench.submit(draft("other\($0)"), at: 1) }
        bench.pass(5_000)
        #expect(tickets.allSatisfy { bench.nodes[1].answers[$0]?.first?.isIndefinite == true })
        #expect(bench.outcome(of: draft("other0"), at: 1).map { $0.shownEntry == nil } == true)
        #expect(bench.nodes[0].copied.map(\.bytes) == copy)
        #expect(bench.phases == [.alone, .alone] && bench.reason(0).contains("older image"))
        #expect(bench.nodes[1].role.trust == .copied)
        bench.nodes[0].runs = false
        bench.restart(1)
        bench.pass(3_000)
        #expect(bench.outcome(of: draft("d"), at: 1)?.isReadOnly == true)
    }

    @Test func aPartnerThatHasLostAPartOfItsCopyGetsItAgain() {
        var bench = PartnerBench.paired()
        let image = bench.nodes[1]
        for name in ["a", "b", "c", "d"] { _ = bench.outcome(of: draft(name), at: 0) }
        bench.restart(1, from: image)
        bench.pass(1_000)
        #expect(bench.phases == [.paired, .paired] && bench.areCopiesWhole)
        #expect(bench.nodes[0].journal.suffix(2) == ["partner.catching-up", "partner.paired"])
    }

    @Test func aNodeWithoutPartnerSettingsPermitsEveryReadAtOnce() {
        var bench = TerritoryBench()
        let turn = bench.run(.partner(.shows(Ticket(1), upTo: .max)))
        #expect(turn.effectsAfterCommit.contains { if case .recorded(Ticket(1), _) = $0 { true } else { false } })
        #expect(bench.role.pairing == nil && turn.storesNothing)
    }
}
