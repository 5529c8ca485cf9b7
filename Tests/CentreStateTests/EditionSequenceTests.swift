import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TestSupport
import Testing
import Uplink
import Vault
import Wire

@testable import CentreState
@testable import TerritoryShard

/// Files of the program's edition, with changes.
private struct EditionDraft {
    var from: Day
    var files: [String: String]

    /// - Parameter day: month and day in 2026. The fixtures' today is 3 March.
    init(_ month: Int, _ day: Int, hasNewKind: Bool = false) {
        from = Day(year: 2026, month: month, day: day)
        let source = hasNewKind ? EditionSource(TestAuthority.edition(from: from)) : EditionSource.embedded().last
        files = (source?.files ?? [:]).mapValues { String(decoding: $0, as: UTF8.self) }
    }

    var source: EditionSource { EditionSource(from: from, files: files.mapValues { Array($0.utf8) }) }
    var decision: Decision { TestAuthority.decided(.editionEnacted(source.text)) }

    /// The text of release 4 for the same day.
    var ofReleaseFour: EditionDraft {
        var draft = self
        draft.files = (ReleasedLaw.sources(at: 4).last?.files ?? [:]).mapValues { String(decoding: $0, as: UTF8.self) }
        return draft
    }

    func replacing(_ text: String, with other: String, in file: String) -> EditionDraft {
        var draft = self
        draft.files[file] = files[file]?.replacing(text, with: other, maxReplacements: 1)
        #expect(draft.files[file] != files[file], "\(file) has no \(text)")
        return draft
    }

    func adding(_ item: String, to list: String, in file: String) -> EditionDraft {
        replacing("\"\(list)\":[", with: "\"\(list)\":[\(item),", in: file)
    }

    func withCode(_ code: String) -> EditionDraft {
        let first = "{\"code\":\"ERR\","
        let added = "{\"code\":\"\(code)\",\"labels\":[\"letter\",\"хат\",\"письмо\"]},"
        return replacing(first, with: added + first, in: "code_lists.json")
    }

    /// Adds field 120 to DS-1.
    func withField(_ type: String) -> EditionDraft {
        let field = "{\"n\":120,\"path\":\"extra\",\"type\":\"\(type)\",\"labels\":[\"More\",\"Тағы\",\"Ещё\"]}"
        return adding(field, to: "fields", in: "DS-1.json")
    }
}

extension CentreFixture {
    fileprivate static let today = Day(milliseconds: noon)

    /// Returns the reason of the refusal; nil if the decision took effect.
    @discardableResult
    fileprivate func decide(_ decision: Decision) throws -> String? {
        if case .refused(_, let reason) = try own(.control(.decision(decision))) { reason } else { nil }
    }

    fileprivate func reasons(against draft: EditionDraft) throws -> [String] {
        try store.defects(of: draft.source, on: Self.today).map(\.reason)
    }

    /// Returns a writer for a seat that uses the centre's present editions.
    fileprivate func writer(_ seat: TestTerritory) -> TestTerritory {
        TestTerritory(territory: seat.territory, author: seat.author, seat: seat.seat, catalogue: store.catalogue)
    }
}

@Suite struct EditionSequenceTests {
    @Test func anUrgentEditionWaitsUntilTheLaterOneHasWhatItAdds() throws {
        let fixture = try CentreFixture()
        #expect(try fixture.decide(EditionDraft(6, 1).decision) == nil)
        let urgent = EditionDraft(3, 3, hasNewKind: true).withCode("LETTER").withField("text:10")
        let lacking = ["field extra of DS-1", "card kind ZZ-1", "code LETTER of the list correction_reason"]
        #expect(
            Set(try fixture.reasons(against: urgent))
                == Set(lacking.map { "the edition of 2026-06-01 lacks \($0), which this edition adds" }))
        #expect(try fixture.decide(urgent.decision)?.contains("first replace that edition") == true)

        var june = urgent
        june.from = Day(year: 2026, month: 6, day: 1)
        #expect(try fixture.decide(june.decision) == nil)
        #expect(try fixture.decide(urgent.decision) == nil)
        #expect(fixture.store.catalogue.editions.map { $0.kind("ZZ-1") != nil } == [false, true, true])
        #expect(try fixture.decide(urgent.decision)?.contains("an edition in force is never changed") == true)
        try fixture.reopen()
        #expect(fixture.store.catalogue.editions.map { $0.kind("ZZ-1") != nil } == [false, true, true])
    }

    @Test func aFieldNumberHasOneMeaningInAllEditions() throws {
        let own = try Catalogue.embedded()
        func reasons(_ draft: EditionDraft, beside others: [EditionDraft]) throws -> [String] {
            let base = try others.reduce(own) { $0.adding(try $1.source.load()) }
            return EditionValidator(source: draft.source, base: base, today: CentreFixture.today).defects().map(
                \.reason)
        }
        let june = EditionDraft(6, 1).withField("day")
        #expect(
            try reasons(EditionDraft(3, 3).withField("text:10"), beside: [june])
                == ["extra has another type than before (edition of 2026-06-01)"])
        #expect(try reasons(EditionDraft(8, 1).withField("text:10"), beside: [june, EditionDraft(7, 1)]).count == 1)
        // A stored catalogue can have both. The replacement ends the contradiction.
        let urgent = EditionDraft(3, 3).withField("text:10")
        #expect(try reasons(EditionDraft(6, 1).withField("text:10"), beside: [june, urgent]) == [])
    }

    @Test func aChangeThatANeighbourUndoesIsNamed() throws {
        let base = try Catalogue.embedded().adding(try EditionDraft(6, 1).source.load())
        let renamed = EditionDraft(4, 1).replacing("clerical error", with: "slip", in: "code_lists.json")
        let change = "code ERR of the list correction_reason in code_lists.json."
        #expect(
            EditionValidator(source: renamed.source, base: base).remarks()
                == ["The edition of 2026-06-01 undoes the change of " + change])
        #expect(
            EditionValidator(source: EditionDraft(4, 1).source, base: base.adding(try renamed.source.load())).remarks()
                == [
                    "It replaces the edition of 2026-04-01.", "It drops what the replaced edition changed: " + change,
                ])
    }

    /// A territory without a line registers cards under the replaced edition.
    @Test func aReplacementReadsTheCardsOfTheReplacedEdition() throws {
        let fixture = try CentreFixture()
        let seat = try fixture.seat("KZ-75")
        let first = EditionDraft(3, 4, hasNewKind: true).withField("day").withCode("LETTER")
        #expect(try fixture.decide(first.decision) == nil)
        let offline = fixture.writer(seat)
        let careless = EditionDraft(3, 4).adding("\"Жаңа сөз\"", to: "words", in: "dictionary.json")
        let reasons = try fixture.reasons(against: careless)
        for lost in ["card kind ZZ-1", "code LETTER", "compressed", "extra, number 120"] {
            #expect(reasons.contains { $0.contains(lost) }, "\(lost): \(reasons)")
        }
        #expect(try fixture.decide(careless.decision) != nil)
        #expect(try fixture.decide(first.withCode("CALL").decision) == nil)
        #expect(fixture.store.law.catalogue.newest.codeList("correction_reason")?.code("CALL") != nil)
        offline.registerWanted("w-1")
        _ = try fixture.send(offline)
        #expect(try fixture.store.subjects.find(.iin("850707100017")).count == 1)
    }

    @Test func aKindIsEndedAndNeverRemoved() throws {
        let fixture = try CentreFixture()
        #expect(try fixture.decide(EditionDraft(3, 2, hasNewKind: true).decision) == nil)
        #expect(try fixture.decide(EditionDraft(6, 1).decision)?.contains("card kind ZZ-1 is missing") == true)
        let ended = EditionDraft(3, 3, hasNewKind: true).replacing(
            "\"term\":", with: "\"to\":\"2026-03-02\",\"term\":", in: "ZZ-1.json")
        #expect(try fixture.reasons(against: ended) == [])
        let edition = try ended.source.load()
        var checker = Checker(catalogue: Catalogue(editions: [edition]))
        func codes(_ act: String) throws -> [String] {
            let card = try #require(edition.kind("ZZ-1")).example.replacing("\"NEW\"", with: "\"\(act)\"")
            let context = CheckContext(territory: nil, receivedMilliseconds: CentreFixture.noon + 200 * 86_400_000)
            guard case .refused(let problems) = checker.check(Array(card.utf8), in: context) else { return [] }
            return problems.map(\.code)
        }
        #expect(try codes("NEW") == ["V001"])
        #expect(try !codes("COR").contains("V001"))
    }

    /// Release 4 accepted an edition that lacks a kind of the one before. Today's check would refuse it.
    @Test func aCardOfAKindThatALaterEditionLacksStaysInItsPersonsPlan() throws {
        let fixture = try CentreFixture()
        let seat = try fixture.seat("KZ-75")
        for draft in [EditionDraft(3, 2), EditionDraft(6, 1)] { #expect(try fixture.decide(draft.decision) == nil) }
        var march = EditionDraft(3, 2).ofReleaseFour
        march.files["DS-3.json"] = march.files["DS-1.json"]?.replacing("\"DS-1\"", with: "\"DS-3\"")
        let stored = Hex.encode(fixture.entry(.control(.decision(march.decision))))
        try fixture.upgrade(
            from: 4, changing: "UPDATE archive SET bytes = x'\(stored)' WHERE at = (SELECT min(at) FROM decision)")
        try fixture.finishDeferredWork()
        let writer = TestTerritory(
            territory: seat.territory, author: seat.author, seat: seat.seat,
            catalogue: Catalogue(editions: fixture.store.catalogue.editions.dropLast()))
        writer.registerWanted("w-1")
        writer.register("DS-3", "d-1", person(iin: "850707100017", "Әбенова", "Әсел"))
        _ = try fixture.send(writer)
        #expect(fixture.store.catalogue.newest.kind("DS-3") == nil)
        let subject = try #require(try fixture.store.subjects.find(.iin("850707100017")).first)
        #expect(try fixture.store.personalData.lines(of: subject.members).map(\.kind).sorted() == ["DS-3", "WN-1"])
    }
}

/// Editions that the centre has lost (design, "Centre behind").
@Suite struct ReturnedEditionTests {
    private static func bytes(_ decision: Decision, _ index: EntryIndex) -> [UInt8] {
        EntryCodec.encode(Entry(stamp: Stamp(bits: index), seen: 0, body: .control(.decision(decision))))
    }

    /// A restored centre with one seat, and a batch with a wanted person under an edition that it has lost.
    private struct Loss {
        let centre: CentreFixture
        let author: AuthorNumber
        let batch: Proposal.Payload

        init(of draft: EditionDraft, keeping kept: EditionDraft? = nil) throws {
            let lost = try CentreFixture()
            let seat = try lost.seat("KZ-75")
            if let kept { #expect(try lost.decide(kept.decision) == nil) }
            let history = lost.history
            #expect(try lost.decide(draft.decision) == nil)
            let writer = lost.writer(seat)
            writer.registerWanted("w-1")
            (author, batch) = (seat.author, writer.batch())
            centre = try CentreFixture(isStarted: false)
            try centre.replay(history, inGroupsOf: 3, reopening: false)
            let recovery = Recovery(generation: 1, number: 68, name: "centre-1", address: "h:1", kept: 9, officer: "o")
            try centre.own(.control(.recovered(recovery)))
        }

        func report(_ decisions: [Decision]) throws {
            let items = decisions.enumerated().map { place, decision in
                let at = LogAddress(author: .centre, index: 900 + EntryIndex(place))
                let entry = ForeignEntry(at: at, bytes: bytes(decision, at.index), nonceSalt: 0, granted: [])
                return DownlinkItem.entry(entry).encoded()
            }
            try centre.apply([.told(ReceivedNumbers(author: author.number, through: 0, items: items, isLast: true))])
        }

        /// Does the leader's work, and returns the actions that it has decided again.
        func decideAgain() throws -> [String] {
            var round = try LostDecisionReplay(store: centre.store) { _ in false }
            var actions: [String] = []
            while let step = try round.next() {
                guard case .decide(let decision) = step else { return actions + ["refused"] }
                #expect(try centre.decide(TestAuthority.decided(decision.matter, number: decision.act.number)) == nil)
                actions.append(decision.matter.action)
            }
            return actions
        }

        func gaps() throws -> [String] { try centre.store.editionGaps(on: CentreFixture.today) }

        func isBatchApplied() throws -> Bool {
            guard case .advanced = try centre.apply([batch]).entries[0].result else { return false }
            return try centre.store.subjects.find(.iin("850707100017")).count == 1
        }
    }

    @Test func cardsWaitUntilTheirEditionIsBack() throws {
        let edition = EditionDraft(3, 2).withCode("LETTER")
        let loss = try Loss(of: edition)
        #expect(try !loss.isBatchApplied())
        try loss.report([TestAuthority.decided(edition.decision.matter, signed: false)])
        #expect(try loss.decideAgain() == [])
        // This report comes unasked, as after `node adopt`.
        let earlier = TestAuthority.decided(.earlierRegister(sender: "KUI", until: Day(20_000)))
        let setting = TestAuthority.decided(.setting(.requiresOfficers, isOn: true))
        try loss.report([edition.decision, earlier, setting])
        #expect(try !loss.isBatchApplied())
        #expect(try loss.decideAgain() == ["edition.enacted", "sender.earlier", setting.matter.action])
        #expect(try loss.isBatchApplied())
        #expect(try loss.decideAgain() == [] && loss.gaps() == [])
    }

    @Test func aLostReplacementComesBackAfterItsFirstDay() throws {
        let replacement = EditionDraft(3, 4, hasNewKind: true)
        let loss = try Loss(of: replacement, keeping: EditionDraft(3, 4))
        loss.centre.leaderMilliseconds += 5 * 86_400_000
        try loss.report([replacement.decision])
        #expect(try !loss.isBatchApplied())
        #expect(try loss.decideAgain() == ["edition.enacted"])
        #expect(try loss.isBatchApplied())
    }

    @Test func twoEditionsOfOneDayAreReplacedByOneThatReadsBoth() throws {
        let lost = EditionDraft(3, 2).withCode("LETTER")
        let loss = try Loss(of: lost)
        #expect(try loss.centre.decide(EditionDraft(3, 2).withCode("CALL").decision) == nil)
        try loss.report([lost.decision])
        #expect(try loss.decideAgain() == ["refused"])
        #expect(try !loss.isBatchApplied())
        #expect(try loss.centre.decide(lost.withCode("CALL").decision) == nil)
        #expect(try loss.isBatchApplied())
        #expect(try loss.decideAgain() == [])
    }

    /// The lost edition begins after the new one, or before it. Both have begun.
    @Test(arguments: [true, false])
    func aGapBesideAReturnedEditionIsNamedUntilAReplacementClosesIt(isLostLater: Bool) throws {
        let (earlier, later) = (EditionDraft(3, 1, hasNewKind: true).withField("day"), EditionDraft(3, 2))
        let (lost, new) = isLostLater ? (later, earlier) : (earlier, later)
        let loss = try Loss(of: lost)
        #expect(try loss.centre.decide(new.decision) == nil)
        #expect(try loss.gaps() == [])
        try loss.report([lost.decision])
        #expect(try loss.decideAgain() == ["edition.enacted"])
        let gap = "the edition of 2026-03-02 lacks what the edition of 2026-03-01 has"
        #expect(try loss.gaps().map { $0.contains(gap + " (field extra of DS-1, card kind ZZ-1)") } == [true])
        #expect(try loss.isBatchApplied())
        try loss.centre.reopen()
        #expect(try loss.centre.decide(later.withCode("CALL").decision)?.contains("ZZ-1 is missing") == true)
        var united = earlier
        united.from = later.from
        #expect(try loss.centre.reasons(against: united) == [])
        #expect(try loss.centre.decide(united.decision) == nil)
        #expect(try loss.gaps() == [] && loss.decideAgain() == [])
        #expect(try loss.centre.decide(united.withCode("CALL").decision)?.contains("never changed") == true)
    }

    @Test func aClosedGapMovesOnToTheNextEditionThatHasIt() throws {
        let loss = try Loss(of: EditionDraft(3, 1))
        #expect(try loss.centre.decide(EditionDraft(2, 27, hasNewKind: true).decision) == nil)
        try loss.report([EditionDraft(3, 1).decision, EditionDraft(3, 2).decision])
        #expect(try loss.decideAgain().count == 2)
        for day in 1...2 {
            #expect(try loss.gaps().map { $0.contains("the edition of 2026-03-0\(day) lacks") } == [true])
            #expect(try loss.centre.decide(EditionDraft(3, day, hasNewKind: true).decision) == nil)
        }
        #expect(try loss.gaps() == [])
    }

    /// The next edition has begun, so it cannot get the lost kind first.
    @Test func twoEditionsOfOneDayAreUnitedAlthoughTheNextOneLacksTheLostKind() throws {
        let lost = EditionDraft(3, 1, hasNewKind: true)
        let loss = try Loss(of: lost)
        for day in 1...2 { #expect(try loss.centre.decide(EditionDraft(3, day).withCode("CALL").decision) == nil) }
        try loss.report([lost.decision])
        #expect(try loss.decideAgain() == ["refused"])
        #expect(try loss.centre.reasons(against: lost.withCode("CALL")) == [])
        #expect(try loss.centre.decide(lost.withCode("CALL").decision) == nil)
        #expect(try loss.isBatchApplied())
        #expect(try loss.gaps().map { $0.contains("the edition of 2026-03-02 lacks") } == [true])
        #expect(try loss.centre.decide(EditionDraft(3, 2, hasNewKind: true).withCode("CALL").decision) == nil)
        #expect(try loss.gaps() == [])
    }

    /// A replacement with the earlier meaning would misread the cards of the returned edition.
    @Test func aReturnedEditionThatContradictsAFieldIsNamedAndNotReplaced() throws {
        let lost = EditionDraft(3, 2).withField("day")
        let loss = try Loss(of: lost)
        #expect(try loss.centre.decide(EditionDraft(3, 1).withField("text:10").decision) == nil)
        try loss.report([lost.decision])
        #expect(try loss.decideAgain() == ["edition.enacted"])
        #expect(try loss.gaps().map { $0.contains("another meaning") } == [true])
        let replacement = EditionDraft(3, 2).withField("text:10")
        #expect(try loss.centre.decide(replacement.decision)?.contains("never changed") == true)
        #expect(try loss.centre.decide(EditionDraft(3, 3).withField("day").decision) == nil)
        #expect(try loss.gaps() == [])
    }

    @Test func aLostClosingReturnsWithItsCutoverDay() throws {
        let loss = try Loss(of: EditionDraft(3, 2))
        let load = ClosedLoad(
            sender: "KUI", until: Day(20_000), territories: ["KZ-75"], cards: 7, completeFrom: Day(19_000),
            closedOn: Day(20_100))
        try loss.centre.decide(TestAuthority.decided(.earlierRegister(sender: "KUI", until: Day(20_001))))
        try loss.report([TestAuthority.decided(.loadOpened(sender: "KUI")), TestAuthority.decided(.loadClosed(load))])
        #expect(try loss.decideAgain() == ["load.opened", "load.closed"] && loss.decideAgain() == [])
        let sender = loss.centre.store.lawInForce.current.senders.sender("KUI")
        #expect(sender?.closedLoad == load && sender?.earlierUntil == load.until)
    }

    @Test func lostApprovalsReturnSoThatNoRequestCanBeApprovedTwice() throws {
        let loss = try Loss(of: EditionDraft(3, 2))
        let asked = (1...3).map { (number: UInt32) in
            ApprovalStep.asked(
                Approval(
                    number: number, operation: "issueToken", role: "operator", officer: "officer:a",
                    request: [UInt8](repeating: 1, count: 16), until: Day(30_000)))
        }
        let steps = asked + [.given(number: 1), .withdrawn(number: 2)]
        let lost = steps.map { TestAuthority.decided(.approval($0)) }
        try loss.report(lost)
        #expect(try loss.decideAgain() == lost.map(\.matter.action))
        #expect(try loss.decideAgain() == [])
        let (officer, approvals) = (lost[0].act.officer, loss.centre.store.lawInForce.current.approvals)
        #expect(approvals.list.map(\.state) == [.given(by: officer), .withdrawn(by: officer), .waiting])
    }

    @Test func aClosedOfficeReturnsWithASuccessorThatTheCentreHasLostToo() throws {
        let loss = try Loss(of: EditionDraft(3, 2))
        try loss.report([
            TestAuthority.decided(.succession(closed: "KZ-39", successor: "KZ-62")),
            TestAuthority.decided(.officeClosed(territory: "KZ-39", successor: "KZ-62")),
        ])
        #expect(try loss.decideAgain() == ["territory.succeeded", "closure.office"])
        #expect(try loss.decideAgain() == [])
        #expect(loss.centre.store.lawInForce.current.successions.successor(of: "KZ-39") == "KZ-62")
        let closed = try loss.centre.store.bodies().filter { $0.closedBy != nil }
        #expect(closed.map { [$0.code, $0.successor] } == [["KZ-39", "KZ-62"]])
    }

    @Test func aDecisionAfterTheLossOverridesALostOne() throws {
        let loss = try Loss(of: EditionDraft(3, 2))
        try loss.centre.decide(TestAuthority.decided(.earlierRegister(sender: "KUI", until: Day(20_001))))
        try loss.report([TestAuthority.decided(.earlierRegister(sender: "KUI", until: Day(20_000)))])
        #expect(try loss.decideAgain() == [])
    }

    @Test func aTerritoryKeepsALostEditionUntilTheCentreHasItAgain() throws {
        let (scratch, other) = (try Scratch(), try Scratch())
        let edition = EditionDraft(3, 2, hasNewKind: true).decision
        func take(_ change: ShardChange, in folder: Scratch) throws {
            let store = try StoreBench(folder).store
            var turn = TerritoryTurn()
            turn.taken = [change]
            turn.state = store.recovered
            turn.state?.awaitsDownlink = false
            try store.commit(turn)
            try store.close()
        }
        func receive(at index: EntryIndex, in folder: Scratch) throws {
            let decision = TestAuthority.decided(edition.matter)
            let at = LogAddress(author: .centre, index: index)
            try take(.decision(at: at, bytes: Self.bytes(decision, index), decision), in: folder)
        }
        func start(_ folder: Scratch) throws -> (hasKind: Bool, reported: Int) {
            let store = try StoreBench(folder).store
            let law = LawInForce(
                NationLaw(
                    catalogue: try Catalogue.embedded(), cluster: CentreFixture.cluster,
                    authorities: [TestAuthority.key.publicKey]))
            _ = try store.restore(law, index: folder.file("index.sqlite"))
            defer { try? store.close() }
            return (law.catalogue.newest.kind("ZZ-1") != nil, try store.told(after: 0).flatMap(\.items).count)
        }
        try receive(at: 6, in: scratch)
        // The second loss comes before the edition is back.
        for last: EntryIndex in [5, 7] {
            try take(.givenUp(after: LogAddress(author: .centre, index: last)), in: scratch)
            #expect(try start(scratch) == (true, 1))
        }
        let (old, new) = (try StoreBench(scratch).store, try StoreBench(other).store)
        try new.awaitDownlink()
        _ = try new.adopt(old, isTrial: false)
        try [old, new].forEach { try $0.close() }
        #expect(try !start(other).hasKind, "only the downlink shows what the centre lacks")
        try take(.notice(code: "end", text: "the downlink is complete"), in: other)
        #expect(try start(other) == (true, 1))
        try receive(at: 9, in: other)
        #expect(try start(other) == (true, 0))
    }
}
