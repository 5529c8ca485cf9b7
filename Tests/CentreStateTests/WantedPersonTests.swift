import Accounts
import CentreState
import Law
import Records
import Storage
import TestSupport
import Testing
import Wire

/// Lives in which somebody tries to pass a check, or would be stopped wrongly.
struct WantedPersonTests {
    private static let (iin, otherIIN) = ("800507100014", "800507100025")
    private static let name = "Жақыпбеков Бауыржан Серікұлы"
    private static let birth = "1880-05-07"
    private static let man = StatedPerson(name, iin: iin)

    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private static func search(_ person: StatedPerson, _ more: [(String, Value)] = []) -> [(String, Value)] {
        person.fields + more + [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515)))]
    }

    private func want(_ document: String, _ person: StatedPerson, _ more: [(String, Value)] = []) throws {
        almaty.register("WN-1", document, Self.search(person, more))
        try fixture.send(almaty)
    }

    /// Hands in a card that opens no account entry.
    private func note(_ document: String, _ person: StatedPerson, _ more: [(String, Value)] = []) throws {
        almaty.register("CR-2", document, person.fields + more)
        try fixture.send(almaty)
    }

    private func convict(_ document: String, _ person: StatedPerson) throws {
        let day = Value.day(Day(20_500))
        let verdict: [(String, Value)] = [
            ("case_no", .text("75-" + document)), ("outcome", .text("CONV")), ("court.act_date", day),
            ("court.in_force", day),
        ]
        almaty.register("CT-1", document, verdict + person.fields)
        try fixture.send(almaty)
    }

    private static func question(_ person: StatedPerson, year: Int? = nil) -> SubjectQuery {
        .name(
            surname: person.surname, name: person.name, birth: person.birth.flatMap { Day(text: $0) },
            patronymic: person.patronymic, document: person.paper ?? "", iin: person.iin, year: year)
    }

    private func find(_ person: StatedPerson, year: Int? = nil) throws -> FoundSubjects {
        try fixture.store.subjects.search(Self.question(person, year: year))
    }

    /// Returns the searches and convictions that an answer shows as those of the sought person, or perhaps so.
    private func shown(_ query: SubjectQuery) throws -> Set<String> {
        var accounts: [StoredAccount] = []
        for subject in try fixture.store.subjects.find(query) where subject.canBeSought {
            accounts += subject.accounts
            guard !subject.isApproximate else { continue }
            accounts += try fixture.store.subjects.perhaps(subject.number, for: query).shown.flatMap(\.accounts)
        }
        return Set(accounts.filter { $0.isOpenSearch || $0.state == "CONV" }.map(\.number.text))
    }

    // MARK: A mistake on the card of the search

    @Test(arguments: [
        StatedPerson("Жақыпбаков Бауыржан Серікұлы"), StatedPerson("Жақыпбеков Бауыржан Серілұлы"),
        StatedPerson("Бауыржан Жақыпбеков Серікұлы"), StatedPerson("Жақылбеков Бауыржан"),
        StatedPerson("Бауыржан Жақыпбеков"), StatedPerson("Жақыпбеков Бауыржас Серікұлы"),
        StatedPerson("Жақыпбеков Бауыржас"), StatedPerson(name, birth: "1880-05-08"),
        StatedPerson("Жақыпбеков Бауыржан", birth: "1880-05-17"),
        StatedPerson("Жақыпбеков Бауыржан", birth: "1886-05-07"),
        StatedPerson("Жақыпбеков Бауыржан", birth: "1880-07-05"),
        StatedPerson("Жақыпбеков Бауыржан", birth: "1880-01-01"), StatedPerson("Жақыпбеков Бауыржан", birth: nil),
        StatedPerson(name, birth: "1893-11-21"), StatedPerson("Жақыпбеков Б. С."),
        StatedPerson("Жақыпбеков Боря Серікұлы"), StatedPerson("Жақыпбеков Боря"), StatedPerson("Жақыпбеков"),
    ])
    func aFineDoesNotHideASearchWithAMistake(wanted: StatedPerson) throws {
        try want("W1", wanted)
        let byName = Self.question(StatedPerson(Self.name))
        #expect(try shown(byName).count == 1)
        try note("P1", Self.man)
        for query in [byName, .iin(Self.iin), Self.question(Self.man)] { #expect(try shown(query).count == 1) }
        let searches = try fixture.store.subjects.openSearches(about: fixture.subject(of: "P1"))
        #expect(searches.own.count + searches.perhaps.count == 1)
    }

    @Test func aConvictionWithAWrongLetterStaysBesideTheManWithTheIIN() throws {
        try convict("1", StatedPerson("Жақыпбеков Бауыржас Серікұлы"))
        try note("P1", Self.man)
        #expect(try shown(.iin(Self.iin)).count == 1)
        #expect(try fixture.persons().count == 2, "nobody is joined")
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func aFurtherCardNeverTakesASearchOrAConvictionOutOfAnAnswer(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        func card(withIIN: Bool) -> StatedPerson {
            func written(_ right: String, _ wrong: [String]) -> String {
                dice.below(4) > 0 ? right : wrong[dice.below(wrong.count)]
            }
            var person = Self.man
            person.surname = written(person.surname, ["Жақылбеков", "Zhakypbekov", "Омаров"])
            person.name = written(person.name, ["Бауыржас", "Б.", "Боря", ""])
            person.patronymic = written(person.patronymic, ["", "", "Серілұлы", "Маратұлы"])
            person.birth = written(Self.birth, ["", "1880-05-08", "1880-01-01", "1893-11-21"])
            person.paper = dice.below(4) == 0 ? "N12345\(dice.below(2))" : nil
            if dice.below(10) == 0 { (person.surname, person.name) = (person.name, person.surname) }
            if !withIIN { person.iin = nil }
            return person
        }
        for place in 0..<3 { try want("W\(place)", card(withIIN: false)) }
        for place in 0..<2 { try convict("\(place)", card(withIIN: false)) }
        let questions = [.iin(Self.iin), Self.question(StatedPerson(Self.name)), Self.question(Self.man)]
        var before = try questions.map(shown)
        for place in 0..<14 {
            let further = card(withIIN: dice.below(3) > 0)
            try note("P\(place)", further)
            let after = try questions.map(shown)
            #expect(zip(before, after).allSatisfy { $0.isSubset(of: $1) }, "\(further): \(before), then \(after)")
            before = after
        }
        #expect(before.allSatisfy { !$0.isEmpty })
    }

    /// The search lacks the father's name, so only the fine fits a question with another birth date.
    @Test func aNamesakeWhoPartsASearchFromItsFineDoesNotHideIt() throws {
        try want("W1", StatedPerson("Жақыпбеков Бауыржан"))
        try note("P1", Self.man)
        let question = Self.question(StatedPerson(Self.name, birth: "1893-11-21"))
        #expect(try shown(question).count == 1 && fixture.persons().count == 1)
        try note("P2", StatedPerson("Жақыпбеков Бауыржан Маратұлы", iin: Self.otherIIN))
        #expect(try shown(question).count == 1 && fixture.persons().count == 3)
    }

    /// A card without an IIN has the only tie to the old surname, until a namesake makes it ambiguous.
    @Test func aSearchUnderAnOldSurnameStaysWhenItsOnlyTieBecomesDoubtful() throws {
        try want("W1", StatedPerson("Омаров Бауыржан", paper: "N1234567"))
        try note("P1", StatedPerson("Жақыпбеков Бауыржан", paper: "N1234567"))
        try note("P2", Self.man)
        #expect(try shown(.iin(Self.iin)).count == 1)
        try note("P3", StatedPerson("Жақыпбеков Бауыржан Маратұлы", iin: Self.otherIIN))
        #expect(try shown(.iin(Self.iin)).count == 1 && shown(.iin(Self.otherIIN)).count == 1)
    }

    @Test func aServedSentenceWithAWrongDateStaysWhenAFineGivesItAnotherIIN() throws {
        let mistyped = StatedPerson(Self.name, birth: "1880-05-08")
        try convict("1", mistyped)
        let served: [(String, Value)] = [
            ("case_no", .text("75-1")), ("event", .text("SERVED")), ("date", .day(Day(20_510))),
        ]
        almaty.register("CT-2", "S1", served + mistyped.fields)
        try note("P1", Self.man)
        try note("P2", StatedPerson(Self.name, birth: mistyped.birth, iin: Self.otherIIN))
        let others = try fixture.store.subjects.perhaps(fixture.subject(of: "P1")).shown
        #expect(others.flatMap(\.accounts).contains { $0.state == "SERVED" })
    }

    // MARK: The name as in the passport

    private static func passport(_ surname: String, _ name: String) -> [(String, Value)] {
        [("person.surname_orig", .text(surname)), ("person.name_orig", .text(name))]
    }

    @Test(arguments: [
        ("Чжан Цян", "ZHANG", "QIANG"), ("Гарсия Хуан", "GARCIA", "JUAN"), ("Шмидт Иоганн", "SCHMIDT", "JOHANN"),
    ])
    func aNewPassportDoesNotHideAWantedForeigner(written: String, surname: String, name: String) throws {
        try want("W1", StatedPerson(written, paper: "E1234567"), Self.passport(surname, name))
        let returned = StatedPerson("\(surname) \(name)", paper: "G7654321")
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            let found = try find(StatedPerson("\(surname) \(name)")).subjects
            #expect(found.map(\.hasOpenSearch) == [true] && found.map(\.facts.isCertain) == [true])
        }
        try note("P1", returned)
        let (own, wanted) = (try fixture.subject(of: "P1"), try fixture.subject(of: "W1"))
        #expect(try fixture.store.subjects.perhaps(own).shown.map(\.number) == [wanted])
        #expect(try fixture.store.subjects.perhaps(wanted).shown.map(\.number) == [own])
        #expect(try fixture.store.check.accounts().holds)
    }

    @Test func aMigrationFindsPassportNamesOnCardsFromBefore() throws {
        let former = try CentreFixture()
        let territory = try former.seat("KZ-75")
        territory.register("WN-1", "W1", Self.search(StatedPerson("Чжан Цян"), Self.passport("ZHANG", "QIANG")))
        try former.send(territory)
        let subject = try former.subject(of: "W1")
        try former.upgrade(from: 4, changing: "DELETE FROM document_name")
        try former.finishDeferredWork()
        let found = try former.store.subjects.find(Self.question(StatedPerson("ZHANG QIANG")))
        #expect(found.map(\.number) == [subject] && found.map(\.hasOpenSearch) == [true])
    }

    @Test func aDestroyedPassportNameFindsNobody() throws {
        try note("P1", StatedPerson("Чжан Цян"), Self.passport("ZHANG", "QIANG"))
        let person = try #require(try find(StatedPerson("ZHANG QIANG")).subjects.first)
        try fixture.destroy(fixture.parts(of: person))
        #expect(try find(StatedPerson("ZHANG QIANG")).subjects.isEmpty)
    }

    // MARK: Somebody tries to pass

    @Test func theIINOfABrotherDoesNotHideTheWantedMan() throws {
        try want("W1", StatedPerson("Жақыпбеков Бауыржан", birth: "1880-05-08", iin: Self.iin))
        try note("P1", StatedPerson("Жақыпбеков Ерлан Серікұлы", birth: "1883-02-11", iin: Self.otherIIN))
        let found = try find(StatedPerson(Self.name, iin: Self.otherIIN)).subjects
        #expect(found.map(\.hasOpenSearch) == [true, false] && found.allSatisfy(\.canBeSought))
        #expect(found.last?.facts.same.contains(.number) == true && found.last?.facts.different.contains(.name) == true)
        #expect(found.allSatisfy { !$0.facts.isCertain })
    }

    @Test func aManWithoutAnyCardIsFoundByHisNamesBesideHisIIN() throws {
        try want("W1", StatedPerson("Жақыпбеков Бауыржан"))
        #expect(try shown(.iin(Self.iin)).isEmpty)
        #expect(try shown(Self.question(Self.man)).count == 1)
    }

    /// He lets a fine join his search to a number that is not his.
    @Test func aFineWithABorrowedIINDoesNotCarryTheSearchAway() throws {
        let mistyped = StatedPerson(Self.name, birth: "1880-05-08")
        try want("W1", mistyped)
        try note("P1", Self.man)
        try note("P2", StatedPerson(Self.name, birth: mistyped.birth, iin: Self.otherIIN))
        #expect(try fixture.persons().count == 2)
        #expect(try shown(.iin(Self.iin)).count == 1)
    }

    @Test func manyLaterCardsUnderANewNameDoNotHideTheSearchUnderTheOldOne() throws {
        try want("W1", StatedPerson("Жақыпбеков Бауыржас"))
        try note("P0", Self.man)
        for place in 1...70 {
            let renamed = StatedPerson("Омаров Бауыржан Серікұлы", iin: Self.iin, paper: "N\(1_234_500 + place)")
            almaty.register("CR-2", "P\(place)", renamed.fields)
        }
        try fixture.send(almaty)
        #expect(try shown(.iin(Self.iin)).count == 1)
    }

    @Test func aYearOrAnInitialFindsTheManWhoTellsNoMore() throws {
        try want("W1", StatedPerson(Self.name))
        try note("P1", StatedPerson("Жақыпбеков Ерлан Серікұлы", birth: "1883-02-11"))
        let questions: [(String, Int?, [PersonFact])] = [
            ("Жақыпбеков Бауыржан", 1880, [.surname, .name, .birthYear]), ("Жақыпбеков", 1880, [.surname, .birthYear]),
            ("Жақыпбеков Б.", 1880, [.surname, .birthYear, .initials]),
            ("Жақыпбеков Б. С.", nil, [.surname, .initials]),
        ]
        for (text, year, facts) in questions {
            let found = try find(StatedPerson(text, birth: nil), year: year).subjects
            #expect(found.map(\.facts) == [.init(same: facts)] && found.map(\.hasOpenSearch) == [true], "\(text)")
            #expect(found.allSatisfy { $0.canBeSought && !$0.facts.isCertain }, "\(text)")
        }
    }

    // MARK: Somebody would be stopped wrongly

    @Test func aTwinWithAnotherIINIsNotPerhapsWanted() throws {
        let twin = StatedPerson("Жақыпбеков Бауыржас Серікұлы", iin: Self.otherIIN)
        try want("W1", twin)
        try note("P1", StatedPerson("Жақыпбеков Бауыржас Серікұлы"))
        try note("P2", Self.man)
        #expect(try shown(.iin(Self.iin)).isEmpty && shown(Self.question(Self.man)).isEmpty)
    }

    @Test func aNamesakeOfAnotherAgeIsNotPerhapsWanted() throws {
        try want("W1", StatedPerson("Жақыпбеков Бауыржан", birth: "1893-11-21"))
        let nearest = try find(StatedPerson(Self.name)).subjects
        #expect(nearest.map(\.canBeSought) == [false] && nearest.map(\.facts.different) == [[.birth]])
        try note("P1", Self.man)
        #expect(try shown(.iin(Self.iin)).isEmpty)
    }

    @Test func aManWhomAnOfficialHasClearedIsNotStoppedAgain() throws {
        try want("W1", StatedPerson(Self.name, birth: "1880-05-08"))
        try note("P1", Self.man)
        let pair = SubjectBonds.Bond(try fixture.subject(of: "W1"), try fixture.subject(of: "P1"))
        #expect(try fixture.act(.unlink(pair)) == .recorded)
        try note("P2", StatedPerson("Жақыпбеков Бауыржан", iin: Self.iin))
        #expect(try shown(.iin(Self.iin)).isEmpty && shown(Self.question(Self.man)).isEmpty)
    }

    @Test func theAnswerSaysThatAWantedNamesakeWasBornElsewhere() throws {
        let region = "person.birth_place.region"
        try want("W1", StatedPerson("Жақыпбеков Бауыржан", birth: "1880-07-05"), [(region, .text("KZ-75"))])
        try note("P1", Self.man, [(region, .text("KZ-39"))])
        let facts = try fixture.store.subjects.perhaps(fixture.subject(of: "P1")).shown.map(\.facts)
        #expect(facts == [.init(same: [.surname, .name], similar: [.birth], different: [.birthRegion])])
    }

    // MARK: Many namesakes

    @Test func wantedNamesakesAreCountedAndDoNotHideTheHolderOfTheIIN() throws {
        for day in 10...22 { try want("W\(day)", StatedPerson("Жақыпбеков Бауыржан", birth: "1881-03-\(day)")) }
        try note("P1", Self.man)
        let found = try find(StatedPerson("Жақыпбеков Бауыржан", birth: nil, iin: Self.iin))
        #expect(found.subjects.map(\.hasOpenSearch) == Array(repeating: true, count: 9) + [false])
        #expect(found.searchesLeftOut == 4 && found.leftOut == 4 && found.isCut && !found.isPartlyCompared)
    }

    @Test func theWantedManComesBeforeConvictedNamesakes() throws {
        for day in 10...22 { try convict("\(day)", StatedPerson("Ким Олег", birth: "1881-03-\(day)")) }
        try want("W1", StatedPerson("Ким Олег", birth: "1881-04-01"))
        let found = try find(StatedPerson("Ким Олег", birth: nil))
        #expect(found.subjects.first?.hasOpenSearch == true && found.leftOut == 4 && found.searchesLeftOut == 0)
        #expect(found.mayLackConviction)
    }
}
