import Accounts
import Foundation
import Law
import TestSupport
import Testing

/// Compares the rules with `Tests/Persons/model`, which has them a second time.
@Suite struct PersonModelTests {
    private struct World {
        var parties: [(party: PartyIdentity, event: Day?)] = []
        var answers: [(one: Int, other: Int, areSame: Bool)] = []
        var persons: [[Int]] = []
        /// The doubt between two persons, by their places in `persons`.
        var doubts: [(one: Int, other: Int, doubt: String)] = []
    }

    /// Returns a subject from `number sex citizenship country papers surnames names fathers births died event words`.
    private static func party(_ words: [String]) -> (PartyIdentity, Day?) {
        func list(_ place: Int) -> [String] {
            words[place] == "-" ? [] : words[place].split(separator: ",").map(String.init)
        }
        var party = PartyIdentity(
            "", iin: list(0).first, papers: list(4), sex: list(1).first, death: list(9).first,
            isUnproven: !list(11).isEmpty)
        (party.citizenship, party.birthCountry) = (list(2).first, list(3).first)
        let (surnames, names, fathers) = (list(5), list(6), list(7))
        for place in 0..<max(surnames.count, names.count, fathers.count) {
            func value(_ list: [String]) -> String { place < list.count ? list[place] : "" }
            let name = PartyIdentity.Name(surname: value(surnames), name: value(names), patronymic: value(fathers))
            if place == 0 { party.name = name } else { party.previousNames.append(name) }
        }
        let births = list(8).compactMap { Day(text: $0) }
        party.birthDay = births.first
        party.previousBirthDays = Array(births.dropFirst())
        return (party, Day(text: words[10]))
    }

    private static func worlds(_ count: Int, seed: Int) throws -> [World] {
        let model = Repository.root.appendingPathComponent("Tests/Persons/model").path
        let result = try Tool(["python3", model, String(seed), String(count)])
        try #require(result.status == 0, "\(result)")
        var worlds: [World] = []
        var world = World()
        for line in result.output.split(separator: "\n") {
            let words = line.split(separator: " ").map(String.init)
            switch words[0] {
            case "subject": world.parties.append(party(Array(words.dropFirst())))
            case "answer": world.answers.append((Int(words[1])!, Int(words[2])!, words[3] == "same"))
            case "person": world.persons.append(words.dropFirst().map { Int($0)! })
            case "doubt": world.doubts.append((Int(words[1])!, Int(words[2])!, words[3]))
            default:
                worlds.append(world)
                world = World()
            }
        }
        return worlds
    }

    /// Cards and answers come in any order, and cards of other persons come and are cancelled.
    @Test func theProgramAndTheModelAgreeInEveryOrder() throws {
        let seeds = Sweep.of(1, long: 5)
        let worlds = try (1...seeds).flatMap { try Self.worlds(2_000, seed: $0) }
        #expect(worlds.count == 2_000 * seeds)
        var dice = Dice(seed: 39)
        var wrong: [String] = []
        for (place, world) in worlds.enumerated() where wrong.count < 5 {
            let others = place % 4 == 1 ? worlds[place - 1].parties : []
            let register = PersonRegister()
            var (numbers, passing): ([Int: SubjectNumber], [(SubjectNumber, Day?)]) = ([:], [])
            var answers = world.answers
            for step in (0..<world.parties.count + others.count).shuffled(using: &dice) {
                if step < world.parties.count {
                    let (party, event) = world.parties[step]
                    numbers[step] = try register.add(party, event: event, owner: "own \(step)")
                } else {
                    let (party, event) = others[step - world.parties.count]
                    passing.append((try register.add(party, event: event, owner: "other \(step)"), event))
                }
                if dice.below(3) == 0, !passing.isEmpty {
                    let (number, event) = passing.remove(at: dice.below(passing.count))
                    try register.remove(number, event: event)
                }
                answers.removeAll { answer in
                    guard let one = numbers[answer.one], let other = numbers[answer.other], dice.below(2) == 0 else {
                        return false
                    }
                    return (try? register.decide(one, other, areSame: answer.areSame)) != nil
                }
            }
            for (number, event) in passing { try register.remove(number, event: event) }
            for answer in answers {
                try register.decide(numbers[answer.one]!, numbers[answer.other]!, areSame: answer.areSame)
            }
            if let fault = try Self.fault(world, register, numbers) { wrong.append("world \(place): \(fault)") }
        }
        #expect(wrong == [])
    }

    /// Returns a sentence about the first difference; nil if there is none.
    private static func fault(
        _ world: World, _ register: PersonRegister, _ numbers: [Int: SubjectNumber]
    ) throws -> String? {
        let places = Dictionary(uniqueKeysWithValues: numbers.map { ($0.value, $0.key) })
        let persons = register.all.map { $0.map { places[$0]! }.sorted() }.sorted { $0[0] < $1[0] }
        if persons != world.persons { return "persons \(persons), in the model \(world.persons)" }
        let groups = try persons.map { try register.group(numbers[$0[0]]!) }
        for (one, other, doubt) in world.doubts {
            let question = groups[one].question(about: groups[other])?.rawValue
            let found = question ?? (groups[one].mayBe(groups[other]) ? "perhaps" : "-")
            if found != doubt {
                return "persons \(persons[one]) and \(persons[other]): \(found), in the model \(doubt)"
            }
        }
        return nil
    }
}
