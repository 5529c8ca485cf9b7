import Accounts
import Foundation
import Law
import TestSupport
import Testing

/// Tests of the search for persons with bad input, and of the facts that it reads.
struct PersonLookupTests {
    @Test func theLastOfFiveThousandNamesakesIsFoundAsWanted() throws {
        let first = try #require(Day(text: "1880-01-02"))
        let register = try SearchedRegister(
            (0..<5_000).map { (PartyIdentity("Ким Олег - \(first.adding(days: $0).text)"), $0 == 4_999) })
        let found = try register.persons(for: PartyIdentity("Ким Олег - -"))
        let choice = found.choice(of: FoundPerson.maxShown)
        #expect(choice.shown.first?.number == register.subjects.last && choice.shown.first?.open == .search)
        #expect(choice.leftOut.count == 4_990 && choice.searchesLeftOut == 0 && !found.isPartlyCompared)
        let reads = register.reads
        #expect(try register.others(like: register.subjects[0]).all.isEmpty)
        #expect(register.reads - reads < 60, "only namesakes with a near birth date are read")
    }

    @Test func aQuestionWithoutAFirstNameFindsEverybodyWhoIsWanted() throws {
        let names = ["Ким Олег - 1880-05-07", "Ким Иван - 1880-05-07", "Ким - - 1880-05-07", "Пак Олег - 1880-05-07"]
        let register = try SearchedRegister(names.map { (PartyIdentity($0), true) })
        let found = try register.persons(for: PartyIdentity("Ким - - 1880-05-07")).all
        #expect(found.filter(\.isUrgent).map(\.number).sorted() == Array(register.subjects.prefix(3)))
    }

    @Test(arguments: [
        "Нұрғалиева Нұргүл Ғалымқызы", "Ахметов Ахмет Болатұлы", "Ахметов Болат Ахметович", "Омаров Болат Болатұлы",
        "Иванов Иван Иванович",
    ])
    func wordsWithTheSameSoundFindEveryNoticeThatFits(name: String) throws {
        let names = [name, name + "щ", name.split(separator: " ").dropLast().joined(separator: " ") + " -"]
        func parties(born births: [String]) -> [String] { names.flatMap { name in births.map { "\(name) \($0)" } } }
        for (card, formerNames) in parties(born: ["1880-05-07", "-"]).flatMap({ [($0, [String]()), ($0, ["Петров"])] })
        {
            var party = PartyIdentity(card)
            party.previousNames = formerNames.map { PartyIdentity.Name(surname: $0, name: "", patronymic: "") }
            let register = try SearchedRegister([(party, true)])
            let said = try #require(register.statement(of: register.subjects[0]))
            for question in parties(born: ["1880-05-07", "1880-05-08", "1893-11-21", "-"]) {
                let sought = try #require(SoughtPerson(PartyIdentity(question), hash: PersonRegister.hash))
                let isFound = try register.persons(for: PartyIdentity(question)).all.contains { $0.isUrgent }
                #expect(
                    isFound == (sought.fit(said) > .none), "\(question) against the notice of \(card) \(formerNames)")
            }
        }
    }

    @Test(arguments: [
        ("N12345870", "№ 12345870", "UZ", true), ("серия 45 09 № 118822", "45 09 118822", "UZ", true),
        ("123456789", "123456789", "UZ", false), ("AB 4417305", "AB4417305", "RO", false),
    ])
    func equalDigitsFindANoticeButAFillerOrAnotherStateShowsNoStranger(
        paper: String, asked: String, country: String, showsStranger: Bool
    ) throws {
        let notice = PartyIdentity("Каримов Али - 1880-05-07", papers: [paper], country: "UZ")
        let register = try SearchedRegister([(notice, true)])
        func isShown(_ question: PartyIdentity) throws -> Bool {
            try register.persons(for: question).all.contains { $0.isUrgent }
        }
        #expect(try isShown(PartyIdentity("", papers: [asked])))
        #expect(
            try isShown(PartyIdentity("Popescu Vasile - 1893-11-21", papers: [asked], country: country))
                == showsStranger)
    }

    @Test func twoWordsWithTheSameSoundListNobodyWhoHasOnlyOneOfThem() throws {
        let names = ["Ахметов Ахмет Болатұлы -", "Ахметов Ерлан Серікұлы -", "Омаров Ахмет Серікұлы -"]
        let register = try SearchedRegister(names.map { (PartyIdentity($0), false) })
        let found = try register.persons(for: PartyIdentity("Ахметов Ахмет - -"))
        #expect(found.all.map(\.number) == [register.subjects[0]] && !found.isPartlyCompared)
    }

    /// Few names, dates and numbers, so that cards often join and part persons.
    private static func card(_ dice: inout Dice, iins: [String?]) -> PartyIdentity {
        func pick<Value>(_ values: [Value]) -> Value { values[dice.below(values.count)] }
        let words = [
            pick(["Ахметов", "Ахметов", "Ахметав", "Омаров"]), pick(["Ерлан", "Ерлан", "Ержан", "Болат", "-"]),
            pick(["Серікұлы", "Серікұлы", "Маратұлы", "-", "-"]),
            pick(["1880-05-07", "1880-05-07", "1880-05-08", "1880-01-01", "1893-11-21", "-"]),
        ]
        return PartyIdentity(
            words.joined(separator: " "), iin: pick(iins), papers: pick([[], [], [], ["N1234567"], ["N7654321"]]),
            country: pick([nil, nil, "KZ", "UZ"]))
    }

    /// Returns the places of the searches that the first line has.
    private static func shown(_ question: PartyIdentity, in register: SearchedRegister, searches: Int) throws -> Set<
        Int
    > {
        let sought = try #require(SoughtPerson(question, hash: PersonRegister.hash))
        var lookup = PersonLookup(register, hash: PersonRegister.hash)
        var persons: Set<SubjectNumber> = []
        for person in try lookup.persons(for: sought).all where person.fit > .none {
            persons.insert(person.number)
            guard sought.isMet(by: person) else { continue }
            persons.formUnion(try lookup.others(like: person.number, for: sought).all.map(\.number))
        }
        return Set((0..<searches).filter { persons.contains(register.person(of: register.subjects[$0])[0]) })
    }

    @Test func noFurtherCardOfAnybodyTakesASearchOutOfAnAnswer() throws {
        let worlds: UInt64 = Sweep.of(12, long: 600)
        let iins = ["800507100014", "800507100025", "800507100036", nil, nil, nil]
        // In world 219, only the list of the nearest persons has a search.
        for seed in Set(1...worlds).union([219]).sorted() {
            var dice = Dice(seed: seed)
            var cards = (0..<3).map { _ in (party: Self.card(&dice, iins: iins), isSearch: true) }
            let questions = (0..<3).map { _ in Self.card(&dice, iins: [iins[0], nil]) }
            var before: [Set<Int>] = [[], [], []]
            for _ in 0..<8 {
                let register = try SearchedRegister(cards)
                let after = try questions.map { try Self.shown($0, in: register, searches: 3) }
                #expect(zip(before, after).allSatisfy { $0.isSubset(of: $1) }, "\(seed): \(before), then \(after)")
                before = after
                cards.append((Self.card(&dice, iins: iins), false))
            }
        }
    }

    /// Fields about a person that say something else than who the person is, or that rules of intake read.
    private static let others: [String: [String]] = [
        "why a fact is missing": ["no_iin_reason"],
        "where a fact comes from": [
            "id_document.kind", "id_document.issued", "id_document.by", "death.act", "previous_names.from",
            "previous_names.to", "previous_names.document", "previous_names.kind", "birth_changes.document",
        ],
        "how the person lives, and can be reached": [
            "residence.region", "residence.settlement", "residence.text", "education", "occupation",
            "legal_representative", "residence.country", "residence.district", "profession",
        ],
        "what an officer looks at in the record": ["photo_ref", "ethnicity", "birth_place.district"],
    ]

    @Test func everyFactAboutWhoSomebodyIsChangesAComparison() throws {
        let edition = try Catalogue.embedded().newest
        let others = Set(Self.others.values.joined())
        var read: Set<String> = []
        for kind in edition.kinds where kind.field(path: "person.identity_kind") != nil {
            let fields = kind.fields.filter { $0.path.hasPrefix("person.") }
            for field in fields {
                for member in field.members.isEmpty ? [nil] : field.members.map(Optional.some) {
                    let path = String(field.path.dropFirst("person.".count)) + (member.map { "." + $0.path } ?? "")
                    guard !others.contains(path) else { continue }
                    #expect(try Self.isCompared(field, member, in: kind), "nothing reads \(path) of \(kind.code)")
                    read.insert(path)
                }
            }
        }
        #expect(read.isSuperset(of: PersonDetail.allCases.map(\.rawValue) + ["iin", "previous_names.surname"]))
    }

    @Test func aFurtherDocumentOfAWantedPersonIdentifiesThePerson() throws {
        let kind = try #require(try Catalogue.embedded().newest.kind("WN-1"))
        let (first, others) = (
            try #require(kind.field(path: "person.id_document.number")),
            try #require(kind.field(path: "other_documents"))
        )
        let number = try #require(others.members.first { $0.path == "number" })
        let values = Values([
            FieldValue(field: first.number, value: .text("N1234567")),
            FieldValue(field: others.number, value: .group([.init(field: number.number, value: .text("7654321"))])),
        ])
        #expect(kind.parties(in: values).map(\.documentNumbers) == [["N1234567", "7654321"]])
    }

    /// True if a card that has the field compares in another way than one that lacks it.
    private static func isCompared(_ field: Field, _ member: Field?, in kind: CardKind) throws -> Bool {
        let leaf = member ?? field
        var value: Value =
            switch leaf.type {
            case .day: .day(try #require(Day(text: "1880-05-07")))
            case .settlement: .integer(1_519_928)
            default: .text(leaf.role == .identityKind ? "WORDS" : leaf.role == .documentNumber ? "N123" : "Ахметов")
            }
        if let member { value = .group([.init(field: member.number, value: value)]) }
        let reason = try #require(kind.field(path: "person.no_iin_reason")).number
        let base = [FieldValue(field: reason, value: .text("FOREIGN"))]
        let with = kind.parties(
            in: Values((base + [FieldValue(field: field.number, value: value)]).sorted { $0.field < $1.field }))
        let without = kind.parties(in: Values(base))
        // A death only speaks against later events, which the stored subjects have.
        if leaf.role == .deathDay { return with.first?.deathDay != nil }
        let dated = [PartyIdentity("- - - 1880-05-07")]
        return PersonComparison(with, with + dated) != PersonComparison(without, with + dated)
            || PersonComparison(with, dated) != PersonComparison(without, dated)
    }
}
