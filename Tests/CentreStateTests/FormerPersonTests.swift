import Accounts
import CentreState
import Law
import Records
import Roles
import TestSupport
import Testing
import Wire

/// A card stops being about a person. It spelt the name unlike all other cards, so its subject leaves the person, too.
struct FormerPersonTests {
    private static let full = StatedPerson("Бөкенов Досым Серікұлы", birth: "1985-07-07", iin: "850707100017")
    private static let short = StatedPerson("Бөкенов Досым", birth: "1985-07-07", iin: "850707100017")
    private static let misspelt = StatedPerson("Букенов Досым Серікұлы", birth: "1985-07-07", iin: "850707100017")
    private static let brother = StatedPerson("Бөкенов Қайрат", birth: "1990-01-01", iin: "900101300017")

    enum Removal: CaseIterable {
        case cancellation, correction, reassignment
    }

    enum Story: CaseIterable {
        case movedCase, custody, verdict, secondSearch

        /// The card `A` stays, and the card `B` is removed from the person.
        func cards(_ person: StatedPerson) -> [StoryCard] {
            let offence = ["offence": "MVD/O1"]
            return switch self {
            case .movedCase:
                [.suspect("A", full, offence), .suspect("B", person, in: "75-2", on: "2025-03-03", offence)]
            case .custody: [.search("A", full), .custody("B", person)]
            case .verdict: [.search("A", full), .verdict("B", person, "IMPR", in: "10-7")]
            case .secondSearch: [.search("A", full), .search("B", person, from: "2025-04-01")]
            }
        }

        var register: String { cards(full)[0].kind == "WN-1" ? "3" : "1" }
    }

    private func remove(_ card: StoryCard, by removal: Removal, at centre: StoryCentre) throws {
        switch removal {
        case .cancellation: try centre.cancel(card.name)
        case .correction: try centre.correct(card.name, to: Self.brother)
        case .reassignment:
            let number = try centre.fixture.number(of: card.name)
            let act = SubjectAct.part([number], of: try centre.fixture.subject(of: card.name), to: nil)
            #expect(try centre.fixture.act(act) == .recorded)
        }
    }

    /// Returns the entry and the open findings of the card that stays.
    private func state(of story: Story, at centre: StoryCentre) throws -> [String] {
        let number = try centre.fixture.number(of: "A")
        let findings = try centre.fixture.store.findings.list(.init(isOpen: true)).filter { $0.number == number }
        return [try centre.says(story.register, of: "A")] + findings.map(\.finding.code).sorted()
    }

    @Test(arguments: Story.allCases, Removal.allCases)
    func aCardThatLeavesAPersonNoLongerAffectsTheOtherCards(story: Story, removal: Removal) throws {
        for order in [StoryCentre.Order.asWritten, .reversed] {
            let centres = try [Self.short, Self.full].map { person in
                let centre = try StoryCentre(order, story.cards(person))
                try remove(story.cards(person)[1], by: removal, at: centre)
                return centre
            }
            let alone = try StoryCentre(order, [story.cards(Self.full)[0]])
            for centre in centres {
                let (found, expected) = (try state(of: story, at: centre), try state(of: story, at: alone))
                #expect(found == expected, "\(order)")
            }
        }
    }

    @Test(arguments: [full, short, misspelt], [false, true])
    func aSearchGetsARemarkIfItsOnlySuspectCardIsCancelled(person: StatedPerson, isSearchLate: Bool) throws {
        let search = StoryCard.search("A", Self.full)
        let suspects: [StoryCard] = [.suspect("B", person), .suspect("C", Self.brother)]
        let centre = try StoryCentre(.asWritten, suspects + (isSearchLate ? [] : [search]))
        try centre.cancel("B")
        if isSearchLate { try centre.send(search) }
        #expect(try centre.says("3", of: "A").hasPrefix("WANTED R306 CANCELLED"))
        try centre.send(.suspect("D", Self.full))
        #expect(try centre.says("3", of: "A") == "WANTED", "the card was registered again")
    }

    @Test(arguments: [brother, StatedPerson("Бөкенов Досым Серікұлы", birth: "1990-01-01", iin: "900101300017")])
    func aSearchGetsNoRemarkIfTheCardOfAnotherSuspectIsCancelled(other: StatedPerson) throws {
        let centre = try StoryCentre(.asWritten, [.search("A", Self.full), .suspect("B", other)])
        try centre.cancel("B")
        #expect(try centre.says("3", of: "A") == "WANTED")
    }

    @Test func noRemarkLeadsToACancelledCardWhoseDataAreDestroyed() throws {
        let centre = try StoryCentre(.asWritten, [.search("A", Self.full), .suspect("B", Self.short)])
        let fixture = centre.fixture
        try centre.cancel("B")
        try fixture.destroy(fixture.store.personalData.lines(of: [fixture.subject(of: "B")]).flatMap(\.parts))
        #expect(try centre.says("3", of: "A") == "WANTED")
    }

    // MARK: Random stories

    /// Returns a card of one of two cases. Its day follows from its place in the story.
    private func card(_ place: Int, about person: StatedPerson, _ dice: inout Dice) -> StoryCard {
        let (name, number, day) = ("C\(place)", "75-\(dice.below(2))", "2025-0\(place + 2)-05")
        return switch dice.below(7) {
        case 0, 1: .search(name, person, in: number, from: day)
        case 2: .suspect(name, person, in: number, on: day, ["offence": "MVD/O1"])
        case 3: .suspect(name, person, in: number, on: day)
        case 4: .custody(name, person, from: day)
        case 5: .verdict(name, person, "IMPR", in: number, on: day)
        default: .decision(name, person, in: number, on: day)
        }
    }

    /// Plays a story, and returns the entries that are not cancelled, and the open findings, after each step.
    private func play(seed: UInt64, spellings: [StatedPerson]) throws -> [[String]] {
        var dice = Dice(seed: seed)
        let centre = try StoryCentre(.asWritten, [])
        let store = centre.fixture.store
        var (left, states): ([StoryCard], [[String]]) = ([], [])
        for place in 0..<8 {
            if left.count > 1, dice.below(2) == 0 {
                let card = left.remove(at: dice.below(left.count))
                try remove(card, by: card.listed.isEmpty ? Removal.allCases[dice.below(3)] : .cancellation, at: centre)
            } else {
                left.append(card(place, about: spellings[dice.below(3)], &dice))
                try centre.send(left[left.count - 1])
            }
            #expect(try store.check.accounts().differences == [], "seed \(seed), step \(place)")
            let entries = try ["1", "2", "3"].flatMap { try store.accounts.list(type: $0, limit: 99) }
                .filter { $0.state != AccountType.cancelledState }.map { "\($0.scope.type) \($0.state)" }
            // A cancelled entry prevents R311 only for its own subject. V211 is judged again when subjects change.
            let findings = try store.findings.list(.init(isOpen: true))
                .filter { !["R311", "V211"].contains($0.finding.code) }.map { "\($0.number.serial) \($0.finding.code)" }
            states.append((entries + findings).sorted())
        }
        return states
    }

    @Test func theSpellingOfANameChangesNoEntryAndNoRemark() throws {
        for seed in UInt64(1)...40 {
            let plain = try play(seed: seed, spellings: [Self.full, Self.full, Self.full])
            let varied = try play(seed: seed, spellings: [Self.full, Self.short, Self.misspelt])
            let difference = zip(plain, varied).enumerated().first { $1.0 != $1.1 }
            #expect(difference == nil, "seed \(seed)")
        }
    }
}
