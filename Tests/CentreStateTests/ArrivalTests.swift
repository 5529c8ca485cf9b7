import Accounts
import Law
import Storage
import Synchronization
import TestSupport
import Testing
import Vault

@testable import CentreState

/// Cards and notices are compared when they arrive, and the results outlast a restart.
struct ArrivalTests {
    private static let iin = "850707400017"
    private static let notice = StoryCard.search("W1", StatedPerson("Kuznetcova Larissa", birth: "1985-07-07"))
    private static let driver = fine("A1", StatedPerson("Кузнецова Лариса", birth: "1985-07-07", iin: iin))

    private static func fine(_ name: String, _ person: StatedPerson) -> StoryCard {
        StoryCard("AD-1", name, person, ["outcome": "FINE", "in_force": "2025-05-05"])
    }

    /// Returns somebody from a small pool, so that many cards resemble each other.
    private static func somebody(_ dice: inout Dice) -> StatedPerson {
        let surname = ["Кузнецова", "Kuznetcova", "Касенова", "Хасенова"][dice.below(4)]
        let name = ["Лариса", "Larissa", "Асель"][dice.below(3)] + ["", " Ивановна", " Маратовна"][dice.below(3)]
        return StatedPerson(
            surname + " " + name, birth: ["1985-07-07", "1985-07-17", "1990-01-01", nil][dice.below(4)],
            iin: dice.below(2) == 0 ? "8507074000\(dice.below(6))7" : nil,
            paper: dice.below(4) == 0 ? "N482913\(dice.below(3))" : nil)
    }

    private static func cards(_ dice: inout Dice) -> [StoryCard] {
        (0..<24).map { place in
            place % 4 == 0
                ? .search("W\(place)", somebody(&dice), in: "75-\(place)") : fine("A\(place)", somebody(&dice))
        }
    }

    @Test(arguments: [1, 2] as [UInt64])
    func everyOrderOfArrivalGivesThePairsOfAFullComparison(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let cards = Self.cards(&dice)
        let pairs = try (0..<3).map { _ in
            let centre = try StoryCentre(.asWritten, [])
            for card in cards.shuffled(using: &dice) {
                try centre.send(card)
                if dice.below(3) > 0 { try centre.settle() }
            }
            #expect(try centre.settle() == centre.fullComparison())
            return try centre.matchedCards(among: cards.map(\.name))
        }
        #expect(!pairs[0].isEmpty && Set(pairs).count == 1)
    }

    @Test(arguments: [3, 4] as [UInt64])
    func correctionsAndRulingsLeaveThePairsOfAFullComparison(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let cards = Self.cards(&dice)
        let centre = try StoryCentre(.asWritten, cards)
        let names = cards.map(\.name).shuffled(using: &dice)
        for (place, name) in names.prefix(12).enumerated() {
            try centre.settle()
            let (one, other) = (try centre.person(of: name), try centre.person(of: names[place + 12]))
            switch place % 4 {
            case 0: try centre.correct(name, to: Self.somebody(&dice))
            case 1: try centre.cancel(name)
            case 2: if one != other { _ = try centre.fixture.act(.link(SubjectBonds.Bond(one, other))) }
            default: if one != other { _ = try centre.fixture.act(.unlink(SubjectBonds.Bond(one, other))) }
            }
            #expect(try centre.settle() == centre.fullComparison(), "step \(place)")
        }
    }

    @Test func everyWantedPersonWhomTheHashesFindIsAMatch() throws {
        var dice = Dice(seed: 5)
        let cards = Self.cards(&dice)
        let centre = try StoryCentre(.asWritten, cards)
        let results = try centre.settle()
        var count = 0
        for person in Set(try cards.map { try centre.person(of: $0.name) }) {
            let others = try centre.fixture.store.file.read { connection in
                var lookup = SearchRows(centre.fixture.store, connection).lookup
                return try lookup.others(like: person).all
            }
            for wanted in others where wanted.open == .search {
                #expect(results[wanted.number]?.matches.contains { $0.person == person } == true)
                count += 1
            }
        }
        #expect(count > 0)
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aBareIINFindsANoticeInAnotherSpellingUntilAnOfficialDecides(order: StoryCentre.Order) throws {
        let centre = try StoryCentre(order, [Self.notice, Self.driver])
        let (subjects, driver) = (centre.fixture.store.subjects, try centre.person(of: "A1"))
        #expect(try subjects.openSearches(about: driver).perhaps.map(\.number) == [centre.person(of: "W1")])
        #expect(try centre.hits(for: Self.iin) == [[driver]])
        #expect(try centre.pairs() == ["R323"] && centre.pairsOnDesk() == 1)
        #expect(try subjects.isKnownByName(iin: Self.iin) && !subjects.isKnownByName(iin: "850707400027"))
        try centre.decide("W1", "A1", areSame: false)
        #expect(try centre.hits(for: Self.iin) == [] && centre.pairs() == [] && subjects.perhaps(driver).isEmpty)
        #expect(try centre.settle().values.flatMap(\.matches).map(\.kind) == [.parted])
    }

    @Test func aCheckComparesItsOwnPersonAheadOfTheQueue() throws {
        let centre = try StoryCentre(.asWritten, [])
        try centre.settle()
        let others = (2..<12).map { StoryCard.search("W\($0)", StatedPerson(paper: "N\(4_829_100 + $0)")) }
        for card in others + [Self.notice] { centre.almaty.register(card.kind, card.name, card.fields) }
        try centre.fixture.send(centre.almaty)
        try centre.fixture.store.subjects.compareSearches(1)
        try centre.send(Self.driver)
        let before = centre.comparisons
        #expect(try centre.hits(for: Self.iin) == [[centre.person(of: "A1")]])
        #expect(centre.comparisons == before)
    }

    @Test func aCheckFindsANamesakeWhomACrowdedNoticeHasLeftOut() throws {
        let centre = try StoryCentre(.asWritten, [.search("W1", StatedPerson("Ким Олег", birth: nil))])
        let numbers = (0...PersonMatches.limit).map { "850707\(100_000 + $0)" }
        for (place, iin) in numbers.enumerated() {
            let card = Self.fine("A\(place)", StatedPerson("Ким Олег", birth: Day(Int32(3 * place)).text, iin: iin))
            centre.almaty.register(card.kind, card.name, card.fields)
        }
        try centre.fixture.send(centre.almaty)
        #expect(try centre.settle().values.map(\.isCut) == [true])
        #expect(try centre.hits(for: numbers[PersonMatches.limit]) == [[centre.person(of: "A\(PersonMatches.limit)")]])
    }

    @Test func aStrangerAndARestartCauseNoComparison() throws {
        let centre = try StoryCentre(.asWritten, [Self.notice, Self.driver])
        let (results, before) = (try centre.settle(), centre.comparisons)
        try centre.send(Self.fine("A2", StatedPerson("Петренко Олег", birth: "1985-07-07", iin: "850707100027")))
        #expect(try centre.settle() == results && centre.comparisons == before)
        try centre.fixture.reopen()
        #expect(try centre.hits(for: Self.iin).count == 1)
        #expect(try centre.settle() == results && centre.comparisons == 0)
        try centre.send(Self.fine("A3", StatedPerson("Кузнецова Лариса", birth: "1985-07-07", iin: "850707400037")))
        #expect(try centre.settle() == centre.fullComparison() && centre.comparisons > 0)
    }

    @Test(arguments: [false, true])
    func aStartWithAnOlderOrDamagedFileCatchesUp(isDamaged: Bool) throws {
        let centre = try StoryCentre(.asWritten, [Self.notice, .search("W2", StatedPerson("Ким Олег"), in: "75-2")])
        try centre.settle()
        try centre.fixture.store.subjects.saveMatches()
        let path = centre.matchFolder + "/matches"
        var bytes = try #require(try SmallFile.read(path, limit: 1 << 20))
        if isDamaged { bytes[bytes.count / 2] ^= 1 }
        try centre.send(Self.driver)
        try centre.fixture.reopen { try SmallFile.replace(path, with: bytes) }
        let results = try centre.settle()
        #expect(try results == centre.fullComparison() && results.values.flatMap(\.matches).count == 1)
        #expect(centre.comparisons == (isDamaged ? 2 : 1))
    }

    @Test func aDestructionRemovesItsPairAndTheFile() throws {
        let centre = try StoryCentre(.asWritten, [Self.notice, Self.driver])
        let subjects = centre.fixture.store.subjects
        try centre.settle()
        try subjects.saveMatches()
        #expect(SmallFile.exists(centre.matchFolder))
        try centre.fixture.destroy(
            centre.fixture.store.personalData.lines(of: [centre.person(of: "A1")]).flatMap(\.parts))
        try subjects.saveMatches(ifOlderThan: .seconds(3_600))
        #expect(!SmallFile.exists(centre.matchFolder))
        #expect(try centre.hits(for: Self.iin) == [] && centre.pairs() == [])
        try centre.fixture.reopen()
        #expect(try centre.settle().values.map(\.related) == [[]])
    }
}

extension StoryCentre {
    fileprivate var matchFolder: String { SavedMatches.folder(ofStore: fixture.store.file.path) }
    fileprivate var comparisons: Int { fixture.store.possibleMatches.state.withLock { $0.comparisons } }

    fileprivate func person(of card: String) throws -> SubjectNumber {
        let subject = try fixture.subject(of: card)
        return try fixture.store.file.read { try fixture.store.persons($0).person(of: subject) }
    }

    /// Does all pending comparisons, and returns the results.
    @discardableResult
    fileprivate func settle() throws -> [SubjectNumber: PersonMatches] {
        try #require(try !fixture.store.subjects.compareSearches(1_000))
        return fixture.store.possibleMatches.state.withLock { $0.ledger.results }
    }

    fileprivate func fullComparison() throws -> [SubjectNumber: PersonMatches] {
        let store = fixture.store
        return try store.file.read { connection in
            var results: [SubjectNumber: PersonMatches] = [:]
            for person in try store.subjects.searches(connection).keys {
                var finder = MatchFinder(SearchRows(store, connection), hash: store.blind.short)
                results[person] = try finder.matches(of: person)
            }
            return results
        }
    }

    /// Returns the pairs by the names of their cards, because subject numbers depend on the order of arrival.
    fileprivate func matchedCards(among names: [String]) throws -> Set<String> {
        let cards = try Dictionary(grouping: names, by: person(of:))
        return Set(
            try settle().flatMap { person, result in
                result.matches.map { "\(cards[person] ?? []) \($0.kind) \(cards[$0.person] ?? [])" }
            })
    }

    /// Checks a bare IIN. Returns for each hit the persons through whom the check finds it.
    fileprivate func hits(for iin: String) throws -> [[SubjectNumber]] {
        let question = SubjectQuery.iin(iin).party
        try fixture.store.subjects.completeMatches(for: question)
        return try fixture.store.watch.read { $0.hits(for: PlainPerson(question)).map(\.through) }
    }
}
