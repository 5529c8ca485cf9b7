import Accounts
import Consensus
import Law
import Records
import Roles
import Storage
import StoreBase
import Synchronization
import TestSupport
import Testing
import Wire

@testable import CentreState

/// Tests that the watch list of a store holds what its cards state.
@Suite(FollowedByWatchList()) struct WatchListStoreTests {
    private static let (iin, otherIIN) = ("850707400018", "850707400028")
    private static let asel = StatedPerson("Абенова Асель Маратовна", birth: "1985-07-07", iin: iin)

    private let centre: StoryCentre
    private var store: CentreStore { centre.fixture.store }

    init() throws { centre = try StoryCentre(.asWritten, [.search("W1", Self.asel)]) }

    /// Returns the statements of all watched persons, such as `linked Абенова 850707400018`.
    private func statements() throws -> [String] {
        try store.watch.read { $0.persons.flatMap(\.statements) }.map { one in
            ["\(one.source)", one.identity.name?.surname, one.identity.iin].compactMap(\.self).joined(separator: " ")
        }
    }

    private func versions() throws -> [UInt64] { try store.watch.read { $0.persons.flatMap(\.notices).map(\.version) } }

    @Test func allCardsOfThePersonCountUntilTheyAreCancelled() throws {
        try centre.send(.suspect("S1", StatedPerson("Серикова Асель Маратовна", birth: "1985-07-07", iin: Self.iin)))
        try centre.send(.suspect("S2", Self.asel, in: "75-2"))
        #expect(try statements() == ["notice(0) Абенова \(Self.iin)", "linked Серикова \(Self.iin)"])
        try centre.cancel("S1")
        #expect(try statements() == ["notice(0) Абенова \(Self.iin)"])
        try centre.cancel("W1")
        #expect(try statements() == [])
    }

    @Test func aCorrectionLeavesTheFormerNameAndNotTheFormerNumber() throws {
        try centre.correct("W1", to: StatedPerson("Серикова Дана", birth: "1985-07-07", iin: Self.otherIIN))
        #expect(try statements() == ["notice(0) Серикова \(Self.otherIIN)", "former Абенова"])
        // The name now belongs to somebody with a card of her own.
        try centre.send(.suspect("S1", Self.asel, in: "75-2"))
        #expect(try statements() == ["notice(0) Серикова \(Self.otherIIN)"])
    }

    @Test func aNoticeThatLosesItsLastIdentifierStaysSearchable() throws {
        let before = StoryCard.search("W1", Self.asel).fields
        let after = before.filter { !$0.0.hasPrefix("person.") } + [("person.identity_kind", Value.text("UNK"))]
        centre.almaty.correct("WN-1", "W1", as: "W1-c", at: centre.almaty.last, from: before, to: after)
        try centre.fixture.send(centre.almaty)
        #expect(try statements().last == "removed Абенова \(Self.iin)")
        let question = PlainPerson(SubjectQuery.iin(Self.iin).party)
        #expect(try store.watch.read { $0.scan(for: question) }.map(\.isByRemovedValue) == [true])
    }

    @Test func blockedDataStayAndDestroyedDataLeave() throws {
        let parts = try centre.fixture.parts(of: store.subjects.subject(centre.fixture.subject(of: "W1")))
        let (before, number) = (try versions(), store.lawInForce.current.personal.next)
        func act(_ verb: PersonalAct.Verb, _ parts: [PersonalAct.Part]) -> PersonalAct {
            PersonalAct(verb, number: number, parts: parts, ground: "94-V/25/2/8", day: Day(20_515))
        }
        try centre.fixture.decide(act(.block, parts))
        #expect(try statements().count == 1 && versions() != before)
        try centre.fixture.decide(act(.destroy, []))
        #expect(try statements() == [])
    }

    @Test func onlyWhatConcernsANoticeChangesItsVersion() throws {
        let before = try versions()
        _ = store.watch.takeChanged()
        let revision = store.revision
        let read = AccessEntry(officer: "a", action: "person.find", subjects: [], position: 1, block: nil)
        try centre.fixture.own(.access(read))
        #expect(store.revision == revision)
        try centre.send(.suspect("S1", StatedPerson("Ким Олег"), in: "75-2"))
        #expect(try versions() == before && store.watch.takeChanged() == [] && store.revision > revision)
        // The notice has no articles. The report of its case can tell the offence, but an accomplice's card cannot.
        try centre.send(.suspect("S2", StatedPerson("Пак Иван"), in: "75-1"))
        #expect(try versions() == before && store.watch.takeChanged() == [])
        try centre.send(StoryCard("CR-1", "C1", nil, ["registration_no": "7", "case_no": "75-1"]))
        #expect(try versions() != before && store.watch.takeChanged()?.count == 1)
    }

    @Test func aHeldEndRereadsNoAccomplice() throws {
        try centre.send(.search("W2", StatedPerson("Пак Иван", birth: "1970-01-01")))
        let before = try versions()
        try centre.send(.end("E", of: "W2", "DETAINED", on: "2025-09-01"))
        #expect(try centre.findings("R360") == ["R360 E"])
        let after = try versions()
        #expect(after.count == 2 && Set(after).intersection(before).count == 1)
    }

    /// The suite's oracle compares each state with a reading that reuses nothing.
    @Test func aFurtherNoticeOpensNoOtherNoticeOfItsPerson() throws {
        for place in 2...18 { try centre.send(.search("W\(place)", Self.asel, in: "75-\(place)")) }
        let known = try #require(store.watchMemory.upkeep.withLock { $0.stated.values.first })
        try centre.send(.search("W19", Self.asel, in: "75-19"))
        let notices = try store.watch.read { $0.persons.flatMap(\.notices) }
        let scope = try #require(notices.first).scope
        func read(_ known: [WatchedCards.Party: WatchedCards.Stated]) throws -> (opened: Int, inputs: Set<Int>) {
            let cards = OpenedCards()
            let inputs = try OpenedCards.$current.withValue(cards) {
                try store.file.read { connection in
                    let reading = try WatchReading(store, connection)
                    return try reading.searches(in: scope).flatMap {
                        try reading.entry(of: $0, version: 0, known: known).inputs
                    }
                }
            }
            return (cards.counts.decrypted, Set(inputs))
        }
        let (fresh, further) = (try read([:]), try read(known))
        #expect(notices.count == 19 && fresh.opened == 19)
        // The grounds of a remark can open a card, too.
        #expect(further.opened <= 3 && further.inputs == fresh.inputs)

        try centre.correct("W5", to: StatedPerson("Серикова Асель Маратовна", birth: "1985-07-07", iin: Self.iin))
        #expect(try statements().contains { $0.hasPrefix("notice") && $0.contains("Серикова") })
        try centre.cancel("W5")
        #expect(try statements().count == 18)
    }

    @Test func aTrialLeavesNoTrace() throws {
        let before = try versions()
        centre.almaty.registerWanted("W2", iin: Self.otherIIN)
        var preparer = try store.preparer()
        let batch = preparer.prepare(
            Proposal(leaderMilliseconds: centre.fixture.leaderMilliseconds, payload: centre.almaty.batch()))
        try store.undoing { work in
            let mark = LogPosition(index: try CentreStore.applied(work.connection).next, term: 1)
            _ = try work.perform([.proposal(mark, batch)])
            #expect(work.watchChanges.searches.count == 1)
        }
        try centre.fixture.apply([.own([])])
        #expect(try versions() == before)
    }

    @Test func aDamagedCardIsAGapAndAClosedStoreAnError() throws {
        try centre.fixture.edit("UPDATE archive SET bytes = x'ff' WHERE at IN (SELECT at FROM record)")
        #expect(try statements() == [] && store.watch.unreadCards == 1)
        let closed = store
        try centre.fixture.reopen()
        #expect(throws: StorageError.self) { try closed.watch.read { $0.count } }
    }

    @Test func aLoadOfManyStepsKeepsWhatChangesMeanwhile() throws {
        for place in 2...150 {
            let card = StoryCard.search(
                "W\(place)", StatedPerson("", paper: "N\(1_234_500 + place)"), in: "75-\(place)")
            centre.almaty.register(card.kind, card.name, card.fields)
        }
        try centre.fixture.send(centre.almaty)
        try centre.fixture.reopen()
        var steps = 0
        try WatchOracle.$followsFixtures.withValue(false) {
            while try store.watchMemory.gate.withLock(WatchUpdate(store: store).loadMore) {
                steps += 1
                centre.almaty.amend(.cancel, "WN-1", record: ("MVD", "W\(steps * 7)"), "X\(steps)", [])
                try centre.send(.search("V\(steps)", StatedPerson("", paper: "N\(7_654_300 + steps)")))
            }
        }
        #expect(try steps > 5 && store.watch.read { $0.count } == 150)
        try centre.fixture.apply([.own([])])
    }

    @Test(arguments: Sweep.seeds(2, of: 1...8))
    func randomChecksEqualAScanOfAllNoticesAndTheirPersons(seed: UInt64) throws {
        var story = RandomSearches(centre: centre, dice: Dice(seed: seed))
        var found = 0
        for step in 0..<50 {
            try story.step(step)
            found += try story.compareChecks(at: store)
        }
        // A member that has followed the log holds the same list, and so does one that starts from the stored rows.
        let follower = try CentreFixture(isStarted: false)
        #expect(try follower.store.watch.read { $0.count } == 0)
        try follower.replay(centre.fixture, inGroupsOf: 5)
        #expect(follower.store.watch.isLoaded)
        found += try story.compareChecks(at: follower.store)
        try follower.reopen(withoutIndex: true)
        found += try story.compareChecks(at: follower.store)
        #expect(found > 20)
    }
}

/// Random cards, corrections and acts about a few persons who resemble each other.
private struct RandomSearches {
    let centre: StoryCentre
    var dice: Dice
    /// Cards that are neither corrected nor cancelled yet.
    private var untouched: [String] = []
    private var cards: [String] = ["W1"]
    private var ended: [String] = []

    init(centre: StoryCentre, dice: Dice) { (self.centre, self.dice) = (centre, dice) }

    private var fixture: CentreFixture { centre.fixture }

    private mutating func somebody() -> StatedPerson {
        let surname = ["Абенова", "Касенова", "Хасенова", "Серикова"][dice.below(4)]
        let name = ["Асель", "Дана", "Лариса"][dice.below(3)] + ["", " Маратовна"][dice.below(2)]
        return StatedPerson(
            surname + " " + name, birth: ["1985-07-07", "1985-07-17"][dice.below(2)],
            iin: dice.below(2) == 0 ? "8507074000\(dice.below(6))8" : nil,
            paper: dice.below(4) == 0 ? "N482913\(dice.below(3))" : nil)
    }

    private mutating func takeUntouched() -> String? {
        untouched.isEmpty ? nil : untouched.remove(at: dice.below(untouched.count))
    }

    private mutating func subject() throws -> SubjectNumber { try fixture.subject(of: cards[dice.below(cards.count)]) }

    mutating func step(_ step: Int) throws {
        switch dice.below(16) {
        case 0..<4: try send(.search("N\(step)", somebody(), in: "75-1"))
        case 4..<7: try send(.suspect("S\(step)", somebody(), in: "75-\(step)"))
        case 7, 8: if let card = takeUntouched() { try centre.correct(card, to: somebody()) }
        case 9: if let card = takeUntouched() { try centre.cancel(card) }
        case 10:
            guard let search = cards.last(where: { $0.hasPrefix("N") }) else { return }
            try centre.send(.end("E\(step)", of: search, "DETAINED", on: "2025-05-05"))
            ended.append("E\(step)")
        case 11: if let end = ended.popLast() { try centre.cancel(end) }
        case 12, 13:
            let (one, other) = (try subject(), try subject())
            guard one != other else { return }
            let pair = SubjectBonds.Bond(one, other)
            // The centre refuses some of these acts, which then change nothing.
            _ = try fixture.act(dice.below(2) == 0 ? .link(pair) : .unlink(pair))
        case 14: try restrict(isDestroying: dice.below(2) == 0)
        default: try fixture.reopen()
        }
    }

    private mutating func send(_ card: StoryCard) throws {
        try centre.send(card)
        untouched.append(card.name)
        cards.append(card.name)
    }

    private mutating func restrict(isDestroying: Bool) throws {
        let person = try fixture.store.subjects.subject(subject())
        let parts = try fixture.parts(of: person)
        guard !parts.isEmpty, person.records.allSatisfy(\.closures.isEmpty) else { return }
        let number = fixture.store.lawInForce.current.personal.next
        for verb in isDestroying ? [PersonalAct.Verb.block, .destroy] : [.block] {
            let act = PersonalAct(
                verb, number: number, parts: verb == .block ? parts : [], ground: "94-V/25/2/8", day: Day(20_515))
            try fixture.own(.control(.decision(TestAuthority.decided(.personal(act)))))
        }
    }

    /// Compares some checks with a scan, and returns the number of hits.
    mutating func compareChecks(at store: CentreStore) throws -> Int {
        let plain = try Self.scan(store)
        let listed = try store.watch.read { Array($0.persons) }
        func present(_ persons: some Sequence<WatchedPerson>) -> [WatchedPerson.Key: Set<PartyIdentity>] {
            Dictionary(
                uniqueKeysWithValues: persons.map { person in
                    (person.key, Set(person.statements.filter(\.source.isPresent).map(\.identity)))
                })
        }
        #expect(present(listed) == present(plain.persons), "seed \(dice.seed)")
        let corrected = listed.filter { !$0.statements.allSatisfy(\.source.isPresent) }.map(\.key)
        return try (0..<4).reduce(0) { count, _ in
            let question = PlainPerson(question())
            let expected = plain.scan(for: question)
            let hits = try store.watch.read { $0.hits(for: question) { false } }
            let (found, wanted) = (Set(hits.map(\.person.key)), Set(expected.map(\.person.key)))
            #expect(found.isSuperset(of: wanted) && found.subtracting(corrected).isSubset(of: wanted))
            #expect(hits.filter(\.isMeant).map(\.person.key) == expected.filter(\.isMeant).map(\.person.key))
            return count + hits.count
        }
    }

    private mutating func question() -> PartyIdentity {
        let person = somebody()
        var party = PartyIdentity(slot: 0, isEntity: false)
        (party.iin, party.documentNumbers) = (person.iin, person.paper.map { [$0] } ?? [])
        if party.iin != nil, dice.below(2) == 0 { return party }
        party.name = PartyIdentity.Name(surname: person.surname, name: person.name, patronymic: person.patronymic)
        party.birthDay = person.birth.flatMap { Day(text: $0) }
        return party
    }

    /// Returns the open searches with every card of their persons, by the queries that do not use the list.
    private static func scan(_ store: CentreStore) throws -> WatchList {
        var list = WatchList()
        let open = try store.accounts.list(limit: 1_000).filter(\.isOpenSearch)
        for (number, accounts) in Dictionary(grouping: open, by: \.subject) {
            let person = try store.subjects.subject(#require(number))
            var statements: [WatchedPerson.Statement] = []
            for card in person.records where !card.isCancelled {
                let notice = accounts.firstIndex { $0.number.serial == card.confirmed }
                let parties = try store.file.read {
                    try store.subjects.parties(of: card.anchor, subjects: person.members, $0, showsBlocked: true)
                }
                for var party in parties {
                    party.slot = 0
                    statements.append(.init(party, from: notice.map { .notice($0) } ?? .linked))
                }
            }
            let notices = accounts.map { WatchedPerson.Notice(scope: $0.scope, number: $0.number, version: 0) }
            list.set(
                WatchedPerson(
                    key: .person(person.number), members: person.members, notices: notices, statements: statements))
        }
        return list
    }
}
