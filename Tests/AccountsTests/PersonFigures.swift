import Accounts
import Foundation
import Law
import TestSupport
import Testing

/// Results of the rules for an invented register with mistakes (`Tests/Persons/register`). Runs only if `ESEP_FIGURES`
/// is set. `ESEP_PERSONS` is the number of persons.
@Suite(.enabled(if: ProcessInfo.processInfo.environment["ESEP_FIGURES"] != nil, "only with ESEP_FIGURES"))
struct PersonFigures {
    private static let persons = ProcessInfo.processInfo.environment["ESEP_PERSONS"].flatMap { Int($0) } ?? 100_000
    /// Persons of one register. Larger ones would not fit into the memory.
    private static let size = min(50_000, persons)
    private static let seeds = 1...max(1, persons / size)

    private struct Figures {
        var persons = 0
        var cards = 0
        /// Persons who share a person with somebody else, and those of them whom only a wrong number has brought there.
        var mixed = 0
        var byNumberAlone = 0
        /// Persons whose cards belong to several persons.
        var inPieces = 0
        /// Pairs in the list of the officials.
        var questions = 0
        var time = Duration.zero
    }

    private struct Card {
        var who: Int
        var party: PartyIdentity

        init(_ line: Substring) {
            let words = line.split(separator: "\t", omittingEmptySubsequences: false)
            func text(_ place: Int) -> String? { words[place].isEmpty ? nil : String(words[place]) }
            who = Int(words[0])!
            party = PartyIdentity(
                "", iin: text(1), papers: text(10).map { [$0] } ?? [], sex: text(7), isUnproven: words[11] == "1")
            party.name = .init(surname: text(2) ?? "", name: text(3) ?? "", patronymic: text(4) ?? "")
            party.previousNames = text(5).map { [.init(surname: $0, name: "", patronymic: "")] } ?? []
            party.birthDay = text(6).flatMap { Day(text: $0) }
            (party.citizenship, party.birthCountry) = (text(8), text(9))
        }
    }

    private static func cards(_ seed: Int) throws -> [Card] {
        let program = Repository.root.appendingPathComponent("Tests/Persons/register").path
        let result = try Tool(["python3", program, String(seed), String(size)], seconds: 600)
        try #require(result.status == 0, "\(result.output.prefix(1_000))")
        return result.output.split(separator: "\n").map { Card($0) }
    }

    private static func add(_ seed: Int, to figures: inout Figures) throws {
        let cards = try cards(seed)
        let register = PersonRegister()
        var subjects: [SubjectNumber] = []
        figures.time += try ContinuousClock().measure { subjects = try register.load(cards.map(\.party)) }
        var (inside, named): ([SubjectNumber: Set<Int>], [SubjectNumber: Set<Int>]) = ([:], [:])
        var parts: [Int: Set<SubjectNumber>] = [:]
        for (card, subject) in zip(cards, subjects) {
            let person = register.person(of: subject)[0]
            inside[person, default: []].insert(card.who)
            if !(card.party.name?.surname ?? "").isEmpty { named[person, default: []].insert(card.who) }
            parts[card.who, default: []].insert(person)
        }
        func several(_ groups: [SubjectNumber: Set<Int>]) -> Set<Int> {
            Set(groups.values.filter { $0.count > 1 }.joined())
        }
        let mixed = several(inside)
        figures.persons += parts.count
        figures.cards += cards.count
        figures.byNumberAlone += mixed.subtracting(several(named)).count
        figures.mixed += mixed.count
        figures.inPieces += parts.values.count { $0.count > 1 }
        figures.questions += try register.questions().count
    }

    @Test func lessThanTwoInAHundredThousandAreTakenForSomebodyElse() throws {
        var figures = Figures()
        for seed in Self.seeds { try Self.add(seed, to: &figures) }
        func rate(_ count: Int, of whole: Int) -> Double { (Double(count) * 1_000_000 / Double(whole)).rounded() / 10 }
        let wrong = rate(figures.mixed - figures.byNumberAlone, of: figures.persons)
        print(
            """
            \(figures.persons) persons, \(figures.cards) cards, \(figures.time / figures.cards) for a card
            of 100,000 persons: \(wrong) are mixed with somebody else, \
            \(rate(figures.byNumberAlone, of: figures.persons)) by a card that states only a wrong number, \
            \(rate(figures.inPieces, of: figures.persons)) in pieces
            officials' list: \(figures.questions) pairs, \(rate(figures.questions, of: figures.cards)) for 100,000 cards
            """)
        #expect(wrong < 2)
    }

    // MARK: Checks

    private struct Checks {
        var searches = 0
        /// Searches that the question about the wanted person does not show.
        var missed = 0
        var checks = 0
        /// Checks that show the search of somebody else.
        var strangers = 0
        var reads = 0
        var time = Duration.zero

        var text: String {
            """
            \(missed) of \(searches) searches are not shown; \(strangers) of \(checks) checks show a stranger's; \
            \(time / checks) and \(reads / checks) compared subjects for a question
            """
        }
    }

    /// Returns the cards of one register as a part of the whole, with its own year of birth, IINs and persons.
    ///
    /// Makes 1 person in 100 wanted, and the first card with a name becomes the search. It is assumed that half of the
    /// searches have neither IIN nor paper, and that 3 in 100 of these have no birth date.
    private static func part(_ seed: Int) throws -> (searches: [Card], others: [Card]) {
        var (searches, others): ([Int: Card], [Card]) = ([:], [])
        var dice = Dice(seed: UInt64(seed))
        for var card in try cards(seed) {
            card.who += seed * 2 * size
            card.party.iin = card.party.iin.map { "\(seed) \($0)" }
            card.party.birthDay = card.party.birthDay.map(\.civil).map {
                Day(year: $0.year + seed, month: $0.month, day: $0.day)
            }
            guard card.who % 100 == 0, searches[card.who] == nil, card.party.birthDay != nil else {
                others.append(card)
                continue
            }
            if dice.below(2) == 0 {
                (card.party.iin, card.party.documentNumbers) = (nil, [])
                if dice.below(100) < 3 { card.party.birthDay = nil }
            }
            searches[card.who] = card
        }
        return (searches.values.sorted { $0.who < $1.who }, others)
    }

    /// Checks each wanted person of a register and every tenth other one, beside the searches of all registers.
    private static func check(_ seed: Int, _ searches: [Card], byIIN: inout Checks, byName: inout Checks) throws {
        let others = try part(seed).others
        let register = try SearchedRegister(searches.map { ($0.party, true) } + others.map { ($0.party, false) })
        var wanted: [SubjectNumber: Set<Int>] = [:]
        for (card, subject) in zip(searches, register.subjects) {
            wanted[register.person(of: subject)[0], default: []].insert(card.who)
        }
        let allWanted = Set(searches.map(\.who))
        func count(_ who: Int, _ checks: inout Checks, _ ask: () throws -> [SubjectNumber]) throws {
            let reads = register.reads
            var shown: [SubjectNumber] = []
            checks.time += try ContinuousClock().measure { shown = try ask() }
            let owners = Set(shown.flatMap { wanted[$0] ?? [] })
            checks.reads += register.reads - reads
            checks.checks += 1
            if !owners.isSubset(of: [who]) { checks.strangers += 1 }
            if allWanted.contains(who) { checks.searches += 1 }
            if allWanted.contains(who), !owners.contains(who) { checks.missed += 1 }
        }
        var checked: Set<Int> = []
        for (card, subject) in zip(others, register.subjects.dropFirst(searches.count))
        where card.who % 10 == 0 && card.party.iin != nil && card.party.birthDay != nil
            && checked.insert(card.who).inserted
        {
            try count(card.who, &byIIN) {
                try [register.person(of: subject)[0]] + register.others(like: subject).all.map(\.number)
            }
            var question = PartyIdentity(slot: 0, isEntity: false)
            (question.name, question.birthDay) = (card.party.name, card.party.birthDay)
            try count(card.who, &byName) { try register.persons(for: question).all.filter(\.isUrgent).map(\.number) }
        }
    }

    @Test func atMostTwoChecksInAThousandShowAStrangerAsPerhapsWanted() throws {
        let searches = try Self.seeds.flatMap { try Self.part($0).searches }
        var (byIIN, byName) = (Checks(), Checks())
        for seed in Self.seeds { try Self.check(seed, searches, byIIN: &byIIN, byName: &byName) }
        print("\(Self.persons) persons\nby IIN: \(byIIN.text)\nby name and birth date: \(byName.text)")
        for checks in [byIIN, byName] {
            #expect(checks.strangers * 1_000 <= checks.checks * 2)
            #expect(checks.missed * 100 <= checks.searches * 2)
        }
    }
}
