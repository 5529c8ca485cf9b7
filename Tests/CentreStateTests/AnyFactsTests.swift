import Accounts
import CentreState
import Law
import Records
import Storage
import Testing

/// Tests of searches: any two facts find a person, and the answer says how.
struct AnyFactsTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func want(_ document: String, _ person: StatedPerson) {
        almaty.register(
            "WN-1", document, person.fields + [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515)))])
    }

    private func fine(_ document: String, _ person: StatedPerson) { almaty.register("CR-2", document, person.fields) }

    private func search(
        _ surname: String = "", _ name: String = "", _ patronymic: String = "", birth: String? = nil,
        document: String = ""
    ) throws -> FoundSubjects {
        let query = SubjectQuery.name(
            surname: surname, name: name, birth: birth.flatMap { Day(text: $0) }, patronymic: patronymic,
            document: document)
        let (found, office) = (try fixture.store.subjects.search(query), NameSearch(query.party))
        for subject in found.subjects where document.isEmpty {
            let keys = Set(subject.identities.flatMap { NameSearch.keys(of: $0) })
            #expect(
                office.keySets.contains { $0.keys.count(where: keys.contains) >= $0.least }, "office index: \(query)")
            #expect(subject.identities.contains { office.match($0) > .none }, "office match: \(query)")
        }
        return found
    }

    @Test func anyTwoFactsFindAPersonAndTheAnswerSaysHow() throws {
        want("W1", StatedPerson("Сәдуақасова-Ким Жанель Болатқызы", birth: "1890-05-21", paper: "N1234567"))
        fine("P1", StatedPerson("Петренко Олег Иванович", birth: "1881-02-03"))
        try fixture.send(almaty)
        let birth = "1890-05-21"
        let questions: [(found: FoundSubjects, same: [PersonFact], similar: [PersonFact], different: [PersonFact])] = [
            (try search("Ким", birth: birth), [.birth], [.surname], []),
            (try search("", "Жанель", birth: birth), [.name, .birth], [], []),
            (try search("", "Janel", "Болатовна"), [.patronymic], [.name], []),
            (try search("Жанель", "Садуакасова"), [], [.surname, .name], []),
            (try search("Ким", "Жанель", birth: "1890-05-22"), [.name], [.surname, .birth], []),
            (try search("Ким", "Айгуль", birth: birth), [.birth], [.surname], [.name]),
            (try search(document: "N 1234567"), [.paper], [], []),
            // The whole name in one field.
            (try search("Олег Петренко"), [], [.surname, .name], []),
            (try search("Петренко О. И.", birth: "1881-02-03"), [.surname, .birth, .initials], [], []),
        ]
        for (place, question) in questions.enumerated() {
            let facts = question.found.subjects.map(\.facts)
            #expect(question.found.subjects.map(\.records.count) == [1], "\(place)")
            #expect(
                facts == [.init(same: question.same, similar: question.similar, different: question.different)],
                "\(place)")
        }
        #expect(try search("Ким", "Олег", birth: birth).subjects.count < 2)
        #expect(try fixture.store.subjects.search(.iin("900521200222")).subjects.isEmpty)
    }

    @Test func oneWordOfALongFirstNameIsEnough() throws {
        var guest = StatedPerson("Ахмади", birth: "1890-05-21", country: "IR")
        guest.name = "Мохаммад Реза"
        want("W1", guest)
        try fixture.send(almaty)
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            let found = try search("Ахмади", "Мохаммад").subjects
            #expect(found.map(\.facts) == [.init(same: [.surname], similar: [.name])])
        }
    }

    @Test func surnameAndBirthDateCanBeOnDifferentCards() throws {
        let iin = "900521200222"
        want("W1", StatedPerson("Абенова Асел Маратовна", birth: "1890-05-21", iin: iin))
        want("W2", StatedPerson("Серікова Асел Маратқызы", birth: nil, iin: iin))
        try fixture.send(almaty)
        let found = try search("Серікова", "Асел", birth: "1890-05-21").subjects
        #expect(found.map(\.facts) == [.init(same: [.surname, .name, .birth])])
        #expect(found.map(\.hasUnknownBirth) == [false])
    }

    /// A namesake with the right birth date must not hide a wanted man whose card states none.
    @Test func aBirthDateHidesNobodyWhoseCardsStateNone() throws {
        fine("P1", StatedPerson("Ким Олег", birth: "1881-02-03"))
        for (document, birth) in [("P2", "1881-02-04"), ("P3", nil)] as [(String, String?)] {
            fine(document, StatedPerson("Ким Олег", birth: birth, iin: "800507100014"))
        }
        want("W1", StatedPerson("Ким Олег", birth: nil))
        try fixture.send(almaty)
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            let found = try search("Ким", "Олег", birth: "1881-02-03").subjects
            #expect(found.map(\.hasUnknownBirth) == [true, false])
            #expect(found.first?.accounts.map(\.state) == ["WANTED"])
        }
    }

    /// A wanted man among many namesakes must not be the one who is left out.
    @Test func theLikeliestTenComeFirstAndAmongEqualsThoseWithOpenSearches() throws {
        for day in 10...29 { fine("P\(day)", StatedPerson("Ким Олег", birth: "1881-03-\(day)")) }
        want("W1", StatedPerson("Ким Олег", birth: "1881-04-01"))
        try fixture.send(almaty)
        let found = try search("Ким", "Олег")
        #expect(found.subjects.count == 10 && found.leftOut == 11 && found.isCut)
        #expect(found.subjects.first?.accounts.map(\.state) == ["WANTED"])
        let one = try search("Ким", "Олег", birth: "1881-03-29")
        #expect(one.subjects.first?.identities.first?.birthDay == Day(text: "1881-03-29"))
    }

    /// People write something where they know nothing. It joins nobody and finds nobody.
    @Test func wordsForMissingFactsJoinNobodyAndFindNobody() throws {
        let birth = "1890-05-21"
        for place in 0..<3 {
            fine("U\(place)", StatedPerson("Неизвестно unknown нет", birth: birth, paper: "б/н"))
        }
        fine("P1", StatedPerson("Ким", birth: birth))
        fine("P2", StatedPerson("Ким Олег", birth: birth, paper: "б/н"))
        try fixture.send(almaty)
        #expect(try fixture.persons().count == 5)
        #expect(try search("Неизвестно", "unknown", birth: birth).subjects.isEmpty)
        #expect(try search(document: "б/н").subjects.isEmpty)
        // With the stress mark of an encyclopedia, too.
        for surname in ["Ким", "Ки\u{301}м"] {
            #expect(try search(surname, birth: birth).subjects.map(\.records.count) == [1, 1], "\(surname)")
        }
    }

    /// The index has keys of subjects, not of cards.
    @Test func cardsThatSayTheSameAddOneSubjectToTheIndexInKazakhOrRussian() throws {
        let spellings = ["Дәуренов Алан Бекзатұлы", "Дауренов Алан Бекзатович", "ДАУРЕНОВ АЛАН БЕКЗАТУЛЫ"]
        for place in 0..<300 { fine("P\(place)", StatedPerson(spellings[place % spellings.count])) }
        try fixture.send(almaty)
        #expect(try fixture.rows("SELECT COUNT(*) FROM subject") == [["1"]])
        #expect(try fixture.rows("SELECT COUNT(*) FROM said") == [["1"]])
    }

    // MARK: Perhaps the same

    @Test func whoIsPerhapsTheSameIsShownUntilAnOfficialDecides() throws {
        fine("P1", StatedPerson("Каримов Али Саидович", birth: "1890-01-01", paper: "A1000001", country: "UZ"))
        want("W1", StatedPerson("Каримов Али", birth: "1890-01-01", paper: "B2000002", country: "TJ"))
        fine("P2", StatedPerson("Петренко Олег Иванович", birth: "1890-01-01"))
        try fixture.send(almaty)
        let (own, other) = (try fixture.subject(of: "P1"), try fixture.subject(of: "W1"))
        let accounts = try fixture.accountsOfPersons()
        let perhaps = try fixture.store.subjects.perhaps(own)
        #expect(perhaps.shown.map(\.number) == [other] && !perhaps.areTooMany)
        #expect(perhaps.shown.first?.facts.same == [.surname, .name, .birth])
        #expect(perhaps.shown.first?.facts.different.contains(.paper) == true)
        #expect(perhaps.shown.first?.accounts.map(\.state) == ["WANTED"])
        #expect(try fixture.accountsOfPersons() == accounts, "the comparison moves nothing")
        #expect(try fixture.store.subjects.perhaps(fixture.subject(of: "P2")).isEmpty)
        #expect(try fixture.act(.unlink(SubjectBonds.Bond(own, other))) == .recorded)
        #expect(try fixture.store.subjects.perhaps(own).isEmpty)
    }

    @Test func namesakesWithoutOpenEntriesAreNeverTooMany() throws {
        for place in 0..<18 {
            fine("P\(place)", StatedPerson("Ким Олег", birth: "1881-01-01", paper: "N\(1_234_500 + place)"))
        }
        try fixture.send(almaty)
        let own = try fixture.subject(of: "P0")
        let found = try fixture.store.subjects.perhaps(own)
        #expect(!found.areTooMany && found.shown.count == FoundPerson.maxShown)
    }

    /// An answer shows ten others, and an eleventh can be the one who is wanted.
    @Test func moreWantedNamesakesThanAreShownAreTooMany() throws {
        for place in 0..<12 {
            want("W\(place)", StatedPerson("Ким Олег", birth: "1881-01-01", paper: "N\(1_234_500 + place)"))
        }
        try fixture.send(almaty)
        let own = try fixture.subject(of: "W0")
        let found = try fixture.store.subjects.perhaps(own)
        #expect(found.areTooMany && found.searchesLeftOut == 1 && !found.isPartlyCompared)
        #expect(try fixture.store.subjects.openSearches(about: own).perhaps.count == 11)
        #expect(try fixture.act(.unlink(SubjectBonds.Bond(own, fixture.subject(of: "W1")))) == .recorded)
        #expect(try !fixture.store.subjects.perhaps(own).areTooMany)
    }
}
