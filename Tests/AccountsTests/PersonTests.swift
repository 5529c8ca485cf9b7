import Accounts
import Law
import TestSupport
import Testing

/// Checks who is who, in many orders of the same cards.
@Suite struct PersonTests {
    private static let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ")
    private static let ali = "Дәуренов Алан Бекзатұлы 1880-05-07"
    private static let twin = "Дәуренов Мансұр Бекзатұлы 1880-05-07"
    private let one = PersonCase.numbers[0]
    private let two = PersonCase.numbers[1]
    private let register = PersonRegister()

    /// Returns the persons as `AB C?`, for cards that arrive in this order.
    private func answer(_ one: PersonCase, _ order: [Int]) throws -> String {
        let register = PersonRegister()
        var numbers: [Int: SubjectNumber] = [:]
        for place in order { numbers[place] = try register.add(one.cards[place].party, event: one.cards[place].event) }
        let persons = Dictionary(grouping: one.cards.indices) { register.person(of: numbers[$0]!)[0] }
        let text = persons.values.sorted { $0[0] < $1[0] }.map { String($0.map { Self.letters[$0] }) }
        return try text.joined(separator: " ") + (register.questions().isEmpty ? "" : "?")
    }

    @Test(arguments: PersonCase.all) func theOrderOfCardsNeverDecidesWhoIsWho(one: PersonCase) throws {
        var dice = Dice(seed: 39)
        var answers: Set<String> = []
        for _ in 0..<(one.cards.count > 4 ? 20 : 40) {
            answers.insert(try answer(one, one.cards.indices.shuffled(using: &dice)))
        }
        #expect(answers == [one.right])
    }

    // MARK: Officials

    @Test func anAnswerOfAnOfficialHoldsForLaterCards() throws {
        let later = [
            PartyIdentity(Self.ali, iin: one), PartyIdentity(Self.twin, iin: two),
            PartyIdentity("Дауренов Алан - 1880-05-07", iin: one),
            PartyIdentity("Дауренов Мансур - 1880-05-07", iin: two),
        ]
        var dice = Dice(seed: 1)
        for _ in 0..<50 {
            let register = PersonRegister()
            let (own, other) = (try register.add(later[0]), try register.add(later[1]))
            let wrong = try register.add(PartyIdentity(Self.twin, iin: one))
            #expect(try register.questions().count == 2)
            try register.sort([own], [other, wrong])
            for place in later.indices.shuffled(using: &dice) { try register.add(later[place]) }
            #expect(register.all.map(\.count) == [2, 3])
            #expect(register.person(of: wrong)[0] == other)
            #expect(try register.questions() == [])
        }
    }

    /// A man had his brother's papers. All that the card says is true of the brother.
    @Test func aCardCanBeAboutSomebodyElseThanItSays() throws {
        let own = try register.add(PartyIdentity(Self.ali, iin: one))
        let misused = try register.add(PartyIdentity(Self.ali, iin: one), owner: "act 7")
        #expect(register.person(of: own) == [own] && register.person(of: misused) == [misused])
        let brother = try register.add(PartyIdentity(Self.twin, iin: two))
        try register.sort([brother, misused], [own])
        #expect(try register.add(PartyIdentity(Self.ali, iin: one)) == own)
        let later = try register.add(PartyIdentity("Дауренов Алан - 1880-05-07", iin: one))
        #expect(register.all == [[own, later], [misused, brother]])
        #expect(try register.questions() == [])
    }

    /// A clerk wrote the father's number on a card of his son. Both have the same surname and first name.
    @Test func anAnswerPartsNobodyFromTheOwnCards() throws {
        func add(_ text: String) throws -> SubjectNumber { try register.add(PartyIdentity(text, iin: one)) }
        let father = [try add("Ким Олег Иванович 1880-05-07"), try add("Ким Олег - 1880-05-07")]
        let son = try add("Ким Олег Олегович 1905-03-02")
        #expect(register.all == [father + [son]])
        try register.decide(father[0], son, areSame: false)
        #expect(register.all == [father, [son]])
        #expect(try register.questions() == [])
        let later = try add("Ким Олег Иванович -")
        #expect(register.all == [father + [later], [son]])
        let unclear = try add("Ким Олег - -")
        #expect(register.all == [father + [later], [son], [unclear]])
    }

    @Test func twoNumbersAfterAnAnswerAreAskedAbout() throws {
        func guest(_ paper: String, _ number: String?) throws -> SubjectNumber {
            try register.add(PartyIdentity("Каримов Али - 1880-05-07", iin: number, papers: [paper], country: "UZ"))
        }
        let (first, second) = (try guest("A1000001", nil), try guest("A3000003", nil))
        try register.decide(first, second, areSame: true)
        #expect(register.all == [[first, second]])
        _ = (try guest("A1000001", one), try guest("A3000003", two))
        #expect(register.all.count == 3)
        #expect(try register.questions().contains(.severalFit))
        try register.decide(first, second, areSame: false)
        #expect(register.all.map(\.count) == [2, 2])
        #expect(try register.questions() == [])
    }

    @Test func answersThatContradictEachOtherJoinNobody() throws {
        let subjects = try PersonCase.crowd(papers: []).prefix(3).map { try register.add($0) }
        try register.decide(subjects[0], subjects[1], areSame: true)
        try register.decide(subjects[1], subjects[2], areSame: true)
        #expect(register.all == [subjects])
        try register.decide(subjects[0], subjects[2], areSame: false)
        #expect(register.all.count == 3)
        try register.decide(subjects[1], subjects[2], areSame: false)
        #expect(register.all == [Array(subjects[...1]), [subjects[2]]])
    }

    // MARK: Many cards

    /// An agency's program writes the number of each fine into the field of the passport.
    @Test func thousandsOfWrongPapersPartNobody() throws {
        var right = [try register.add(PartyIdentity("Каримов Али Саидович 1880-05-07", papers: ["A1000001"]))]
        for place in 0..<1_100 {
            let paper = "7\(100_000 + place)"
            right.append(try register.add(PartyIdentity("Каримов Али Саидович 1880-05-07", papers: [paper])))
            if place % 275 == 274 { #expect(register.all == [right]) }
        }
    }

    /// An agency's program writes its own passport into every card. The next card does not read all of them.
    @Test func aPassportOnThousandsOfCardsIdentifiesNobodyAndDelaysNoCard() throws {
        let crowd = PersonCase.crowd(papers: ["N1234567"])
        let first = Day(year: 1880, month: 1, day: 2)
        let cards = (0..<2_000).map { place in
            var party = crowd[place % crowd.count]
            party.birthDay = first.adding(days: place)
            return party
        }
        try register.load(cards)
        let before = register.reads
        try register.add(PartyIdentity("Ким Олег Иванович 1889-02-03", papers: ["N1234567"]))
        #expect(register.reads - before < 100)
        #expect(register.all.count == 2_001)
    }

    @Test func thousandsOfNamesakesAreTheirOwnPersons() throws {
        let nameless = try register.add(PartyIdentity(Self.ali, sex: "M"))
        for place in 0..<1_100 {
            let number = try register.add(PartyIdentity(Self.ali, iin: "8005071\(10_000 + place)"))
            if place == 0 { #expect(register.person(of: number) == [nameless, number]) }
        }
        #expect(register.all.count == 1_101)
        #expect(try register.questions() == [], "nobody can be asked about each of so many namesakes")
    }

    /// A further card parts nobody, also above the limit of subjects that are compared.
    @Test(arguments: [(257, false), (257, true), (1_331, false), (1_331, true)])
    func differentCardsOfOneNumberOrPassportAreOnePersonHoweverMany(count: Int, isPassport: Bool) throws {
        let syllables = ["ал", "бер", "вик", "ган", "дам", "еле", "зау", "кай", "лем", "мар", "нур"]
        let fathers = syllables.flatMap { one in syllables.flatMap { two in syllables.map { one + two + $0 } } }
        let papers = isPassport ? ["N1234567"] : []
        try register.load(
            fathers.prefix(count).map {
                PartyIdentity("Дәуренов Алан \($0) 1880-05-07", iin: isPassport ? nil : one, papers: papers)
            })
        #expect(register.all.count == 1)
        #expect((register.crowded != nil) == (count > Persons.maxUnlike))
    }

    /// A clerk imports a list in which the column of numbers is one row too low.
    @Test func aShiftedColumnOfNumbersDoesNotTieAllPersonsToEachOther() throws {
        let names = PersonCase.crowd(papers: [])
        var (right, wrong): ([SubjectNumber], [SubjectNumber]) = ([], [])
        for place in 0..<300 {
            var party = names[place % names.count]
            party.birthDay = Day(year: 1880, month: 1, day: 2 + place)
            party.iin = "8005071\(10_000 + place)"
            right.append(try register.add(party))
            party.iin = "8005071\(10_000 + place - 1)"
            wrong.append(try register.add(party))
        }
        #expect(register.all.count == 600)
        #expect(register.mostAffected < 8)
        for place in right.indices { try register.remove(wrong[place]) }
        #expect(register.all == right.map { [$0] })
    }

    @Test func aNumberOfManyNamesIdentifiesNobodyUntilItIsCorrected() throws {
        let owner = try register.add(PartyIdentity("Каримов Алан Саидович 1880-05-10", iin: one, sex: "M"))
        let question = try register.add(PartyIdentity("", iin: one))
        #expect(register.person(of: question) == [owner, question])
        let others = try PersonCase.crowd(papers: []).dropFirst().map { party in
            var party = party
            party.iin = one
            return try register.add(party)
        }
        #expect(register.person(of: question) == [question])
        for other in others { try register.remove(other) }
        #expect(register.all == [[owner, question]])
    }

    @Test func aPreviousSurnameGoesWithThePresentFirstName() throws {
        var married = PartyIdentity("Ким Аида Болатқызы 1880-05-07")
        married.previousNames = [.init(surname: "Айтова", name: "", patronymic: "")]
        let cards = try [married, PartyIdentity("Айтова Аида Болатовна 1880-05-07")].map { try register.add($0) }
        #expect(register.all == [cards])
    }

    /// The fingerprints of a destroyed person cannot get narrow keys.
    @Test func aStatementWithoutNarrowKeysIsComparedByItsWideKeys() throws {
        let party = PartyIdentity("Касенов Марат Болатұлы 1880-05-07")
        let bytes = StatedIdentity(try #require(PersonFacts(party)), hash: PersonRegister.hash).bytes(
            hash: PersonRegister.hash)
        // Version 1 ends before the empty list of digits and the four lists with one narrow key.
        let former = try StatedIdentity(bytes: [1] + bytes.dropFirst().dropLast(21), hash: PersonRegister.hash)
        let destroyed = try register.add(party, stored: former)
        let late = try register.add(party)
        #expect(register.all == [[destroyed, late]])
        let other = try register.add(PartyIdentity("Хасенов Марат Болатұлы 1880-05-07"))
        #expect(!register.person(of: other).contains(late))
    }

    // MARK: Comparing

    @Test func equalWideKeysAreOnlySimilar() {
        let card = PartyIdentity("Касенов Марат Болатұлы 1880-05-07", papers: ["N12345870"])
        let other = PersonComparison(
            [PartyIdentity("Хасенов Марат Болатович 1880-05-07", papers: ["12345870"])], [card])
        #expect(other.similar == [.paper, .surname] && other.same == [.name, .patronymic, .birth] && !other.isCertain)
        #expect(PersonComparison([PartyIdentity("Kasenov Marat - 1880-05-07")], [card]).isCertain)
        #expect(!PersonComparison([PartyIdentity("Касенов Марат Боладұлы 1880-05-07")], [card]).isCertain)
    }

    @Test func aComparisonNamesWhatAgreesAndWhatDiffers() throws {
        let (own, other) = (
            try register.add(
                PartyIdentity("Каримов Али Саидович 1880-01-01", papers: ["A1000001"], sex: "M", country: "UZ")),
            try register.add(PartyIdentity("Каримав Али - 1880-01-01", papers: ["B2000002"], country: "TJ"))
        )
        let (one, two) = (try register.group(own), try register.group(other))
        #expect(one.question(about: two) == nil && one.mayBe(two) && two.mayBe(one))
        let comparison = one.comparison(with: two)
        let asked = PartyIdentity("Karimov Ali - 1896-05-07")
        let question = try #require(SoughtPerson(asked, hash: PersonRegister.hash)).comparison(with: one)
        #expect(question.same == [.surname, .name] && question.different == [.birth])
        #expect(comparison.same == [.name, .birth])
        #expect(comparison.similar == [.surname])
        #expect(comparison.different == [.paper, .citizenship, .birthCountry])
        try register.decide(own, other, areSame: false)
        #expect(try !register.group(own).mayBe(register.group(other)))
    }
}
