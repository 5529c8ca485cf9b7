import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import TestSupport
import Testing
import Wire

/// Persons and accounts follow from the set of cards and decisions, in whatever order three territories deliver them.
struct PersonOrderTests {
    private static let territories = ["KZ-75", "KZ-39", "KZ-10"]

    /// Cards of a small world: a few persons, written with all usual mistakes.
    private struct World {
        private static let numbers = ["800507100014", "800507100025", "800507100036", nil, nil]
        private static let names = [
            "Дәуренов Алан Бекзатұлы", "Дауренов Алан Бекзатович", "Daurenov Alan", "Дәуренов Мансұр Бекзатұлы",
            "Дәуренов Алан", "Ким Олег Иванович", "Алан Дәуренов Бекзатұлы", "Дәуренов -", "",
        ]
        private static let papers = ["A1000001", "B2000002", nil, nil, nil]

        static func person(_ dice: inout Dice) -> StatedPerson {
            func pick<Value>(_ values: [Value]) -> Value { values[dice.below(values.count)] }
            return StatedPerson(
                pick(names), birth: pick(["1880-05-07", "1880-05-07", "1880-05-07", "1880-01-01", nil]),
                iin: pick(numbers), paper: pick(papers), country: pick(["KZ", "KZ", "UZ", nil]))
        }
    }

    private struct Card {
        var territory: Int
        var kind: String
        var person: StatedPerson
        var later: StatedPerson?
        var isCancelled: Bool
    }

    /// Officials' answers about two cards.
    private struct Answer {
        var cards: (Int, Int)
        var isSame: Bool
    }

    private static func fields(_ card: Card, _ person: StatedPerson) -> [(String, Value)] {
        person.fields
            + (card.kind == "WN-1"
                ? [("wanted_ground", .text("INQ")), ("started", .day(Day(20_500)))]
                : [("case_no", .text("75-1")), ("status", .text("SUSP")), ("doc_date", .day(Day(20_500)))])
    }

    /// Delivers the first cards, then the answers, then the other cards with corrections and cancellations.
    ///
    /// - Parameter isMigrated: true for a store that release 3 wrote at first. The persons are derived while the
    ///   second part arrives.
    private static func deliver(
        _ cards: [Card], _ answers: [Answer], _ dice: inout Dice, isMigrated: Bool = false
    ) throws -> CentreFixture {
        let fixture = try CentreFixture()
        let authors = try territories.map { try fixture.seat($0) }
        let half = cards.count / 2
        var openings: [Int: LogAddress] = [:]
        for part in [0..<half, half..<cards.count] {
            var payloads = authors.map { _ in [Proposal.Payload]() }
            for place in part {
                let card = cards[place]
                authors[card.territory].register(card.kind, "C\(place)", fields(card, card.person))
                openings[place] = authors[card.territory].last
                payloads[card.territory].append(authors[card.territory].batch())
            }
            for (place, card) in cards.enumerated() where part.lowerBound > 0 {
                let author = authors[card.territory]
                guard let opening = openings[place] else { continue }
                if let later = card.later {
                    author.correct(
                        card.kind, "C\(place)", as: "C\(place)-c", at: opening, from: fields(card, card.person),
                        to: fields(card, later))
                }
                if card.isCancelled {
                    author.amend(.cancel, card.kind, record: ("MVD", "C\(place)"), "C\(place)-x", [])
                }
                payloads[card.territory].append(author.batch())
            }
            while let left = payloads.indices.filter({ !payloads[$0].isEmpty }).randomElement(using: &dice) {
                try fixture.apply([payloads[left].removeFirst()])
                if isMigrated, part.lowerBound > 0, dice.below(3) == 0 { try fixture.apply([.own([])]) }
            }
            guard part.lowerBound == 0 else { continue }
            if isMigrated { try fixture.rewindToLevelThree() }
            for answer in answers {
                let pair = SubjectBonds.Bond(
                    try fixture.subject(of: "C\(answer.cards.0)"), try fixture.subject(of: "C\(answer.cards.1)"))
                guard pair.first != pair.second else { continue }
                _ = try fixture.act(answer.isSame ? .link(pair) : .unlink(pair))
            }
        }
        if isMigrated { try fixture.finishDeferredWork() }
        return fixture
    }

    private static func cards(_ dice: inout Dice) -> [Card] {
        (0..<14).map { _ in
            Card(
                territory: dice.below(3), kind: dice.below(2) == 0 ? "WN-1" : "CR-2", person: World.person(&dice),
                later: dice.below(4) == 0 ? World.person(&dice) : nil, isCancelled: dice.below(6) == 0)
        }
    }

    @Test(arguments: Sweep.seeds(4, of: 1...12)) func theOrderOfArrivalDecidesNothing(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let cards = Self.cards(&dice)
        let answers = (0..<dice.below(3)).map { _ in
            Answer(cards: (dice.below(7), dice.below(7)), isSame: dice.below(2) == 0)
        }
        let first = try Self.deliver(cards, answers, &dice)
        let (persons, accounts) = (try first.persons(), try first.accountsOfPersons())
        #expect(persons.count > 2 && !accounts.isEmpty)
        #expect(try first.store.check.accounts().differences == [])
        for _ in 0..<2 {
            let other = try Self.deliver(cards, answers, &dice)
            #expect(try other.persons() == persons, "seed \(seed)")
            #expect(try other.accountsOfPersons() == accounts, "seed \(seed)")
            try other.reopen(withoutIndex: true)
            #expect(try other.store.check.accounts().differences == [], "seed \(seed)")
        }
    }

    // MARK: Corrections after an answer

    /// Two wanted persons, each on a card of another territory.
    private struct Pair {
        let fixture: CentreFixture
        private let authors: [TestTerritory]
        private let persons: [StatedPerson]
        private var openings: [LogAddress] = []
        private(set) var subjects = SubjectBonds.Bond(SubjectNumber(0), SubjectNumber(0))

        init(_ persons: [StatedPerson]) throws {
            self.persons = persons
            fixture = try CentreFixture()
            authors = [try fixture.seat("KZ-75"), try fixture.seat("KZ-39")]
            for (place, person) in persons.enumerated() {
                authors[place].register("WN-1", "W\(place)", person.fields + [("wanted_ground", .text("INQ"))])
                openings.append(authors[place].last)
                try fixture.send(authors[place])
            }
            subjects = SubjectBonds.Bond(try fixture.subject(of: "W0"), try fixture.subject(of: "W1"))
        }

        /// Corrects the number on one of the cards.
        func correct(_ place: Int, to iin: String) throws {
            var corrected = persons[place]
            corrected.iin = iin
            authors[place].correct(
                "WN-1", "W\(place)", as: "W\(place)-c", at: openings[place], from: persons[place].fields,
                to: corrected.fields)
            try fixture.send(authors[place])
        }
    }

    private static let numbers = ["800507100014", "800507100025", "800507100036"]

    /// An official has said that two cards are about one person. Then both senders correct the number.
    @Test(arguments: [[0, 1], [1, 0]]) func anAnswerHoldsForBothCorrectedCardsInAnyOrder(order: [Int]) throws {
        let pair = try Pair([StatedPerson("Дәуренов Алан", iin: Self.numbers[0]), StatedPerson("Ким Олег")])
        #expect(try pair.fixture.act(.link(pair.subjects)) == .recorded)
        for place in order { try pair.correct(place, to: Self.numbers[1]) }
        #expect(try pair.fixture.persons().count == 1)
        #expect(try pair.fixture.store.check.accounts().differences == [])
    }

    /// The first sender writes the number of the other card, and the other sender a third number.
    @Test(arguments: [[0, 1], [1, 0]]) func anAnswerOutlastsCardsThatSayTheSame(order: [Int]) throws {
        let pair = try Pair(Self.numbers.prefix(2).map { StatedPerson("Дәуренов Алан Бекзатұлы", iin: $0) })
        #expect(try pair.fixture.act(.link(pair.subjects)) == .recorded)
        for place in order { try pair.correct(place, to: Self.numbers[place + 1]) }
        #expect(try pair.fixture.persons().count == 1)
        #expect(try pair.fixture.store.check.accounts().differences == [])
    }

    /// An official has said that two persons are different. Then a sender writes the number of the other one.
    @Test func anOfficialIsAskedIfACardSaysTheSameAsThatOfAnotherPerson() throws {
        let pair = try Pair(Self.numbers.prefix(2).map { StatedPerson("Дәуренов Алан Бекзатұлы", iin: $0) })
        let fixture = pair.fixture
        func asked() throws -> [SubjectBonds.Bond] {
            try fixture.store.subjects.conflictList(limit: 9).pairs.map(\.pair)
        }
        #expect(try fixture.act(.unlink(pair.subjects)) == .recorded)
        #expect(try asked() == [])
        try pair.correct(1, to: Self.numbers[0])
        #expect(try fixture.persons().count == 1)
        #expect(try asked() == [pair.subjects])
        #expect(try fixture.act(.unlink(pair.subjects)) == .recorded, "the card is about somebody else than it says")
        #expect(try fixture.persons().count == 2)
        #expect(try asked() == [])
        #expect(try fixture.store.check.accounts().differences == [])
        #expect(try fixture.act(.restore([fixture.number(of: "W1")])) == .recorded, "he takes it back")
        #expect(try fixture.persons().count == 1)
    }

    @Test(arguments: Sweep.seeds(2, of: 31...36)) func aMigratedStoreHasThePersonsOfANewOne(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let cards = Self.cards(&dice)
        let new = try Self.deliver(cards, [], &dice)
        let migrated = try Self.deliver(cards, [], &dice, isMigrated: true)
        #expect(try migrated.persons() == new.persons(), "seed \(seed)")
        #expect(try migrated.accountsOfPersons() == new.accountsOfPersons(), "seed \(seed)")
        #expect(try migrated.store.check.accounts().holds)
        try migrated.reopen(withoutIndex: true)
        #expect(try migrated.store.check.accounts().holds)
        try Self.replay(migrated, inGroupsOf: 1 + dice.below(9), seed)
    }

    /// A transaction remembers who is one person, and its later cards can change that.
    @Test(arguments: Sweep.seeds(3, of: 41...46)) func theNumberOfCardsInATransactionDecidesNothing(seed: UInt64) throws
    {
        var dice = Dice(seed: seed)
        let cards = Self.cards(&dice)
        try Self.replay(try Self.deliver(cards, [], &dice), inGroupsOf: 12, seed)
    }

    /// Applies the log of a centre at another one, and compares all tables.
    private static func replay(_ fixture: CentreFixture, inGroupsOf size: Int, _ seed: UInt64) throws {
        let other = try CentreFixture(isStarted: false)
        try other.replay(fixture, inGroupsOf: size)
        let (own, theirs) = (try fixture.store.check.stateDigests(), try other.store.check.stateDigests())
        for (left, right) in zip(own.tables, theirs.tables) {
            #expect(left.name == right.name && left.digest == right.digest, "\(left.name), seed \(seed)")
        }
    }
}
