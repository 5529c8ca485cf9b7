import Accounts
import Law
import Testing

@testable import LegalServices
@testable import NodeBase

/// Tests of whether a known person can be the one whom a question names.
struct AskedPersonTests {
    private static func person(
        _ surname: String, _ name: String = "", _ patronymic: String = "", iin: String? = nil, formerly: String? = nil
    ) -> PartyIdentity {
        var person = PartyIdentity(slot: 1, isEntity: false)
        person.iin = iin
        person.name = .init(surname: surname, name: name, patronymic: patronymic)
        person.previousNames = formerly.map { [.init(surname: $0, name: "", patronymic: "")] } ?? []
        return person
    }

    /// Returns true if the question means the person of these cards. One more card has only the IIN of the question.
    private static func means(_ asked: PartyIdentity, _ cards: [PartyIdentity]) -> Bool {
        AskedPerson(party: asked).isMeant(by: PersonComparison([asked], cards + [person("", iin: asked.iin)]), cards)
    }

    @Test(arguments: [
        ("Смағұлова", true), ("Smagulova", true), ("Ахметова", true), ("Оспанова", false), ("", true),
    ])
    func aNumberFindsOnlyAPersonWithTheSurname(surname: String, isPossible: Bool) {
        let known = Self.person("Смағұлова", "Айгүл", formerly: "Ахметова")
        #expect(Self.means(Self.person(surname, iin: "850707100017"), [known]) == isPossible)
    }

    /// Otherwise a married woman gets no certificate, and no body learns that she is wanted.
    @Test(arguments: [
        ("Сәдуақасова-Ким", "Ким", true), ("Сәдуақасова-Ким", "Садуакасова", true), ("Ким", "Сәдуақасова Ким", true),
        ("Сәдуақасова-Ким", "Пак", false), ("Аль-Хасан", "Аль-Рашид", false),
    ])
    func halfOfAJointSurnameIsEnoughBesideTheNumber(known: String, asked: String, isPossible: Bool) {
        #expect(Self.means(Self.person(asked, iin: "900521200222"), [Self.person(known, "Жанель")]) == isPossible)
    }

    @Test func aNumberAloneFindsItsPerson() {
        var asked = PartyIdentity(slot: 1, isEntity: false)
        asked.iin = "850707100017"
        #expect(Self.means(asked, [Self.person("Смағұлова", "Айгүл")]))
        #expect(Self.means(Self.person("Смағұлова", iin: "850707100017"), []), "no record has a name")
    }

    /// A clerk has written the IIN of the question on the card of a brother.
    @Test(arguments: [("1985-07-07", true), ("1990-05-21", false), (nil, true)] as [(String?, Bool)])
    func aNumberDoesNotLeadToARelativeWithAnotherBirthDate(birth: String?, isOwner: Bool) {
        var known = Self.person("Смағұлов", "Ерлан")
        known.birthDay = birth.flatMap { Day(text: $0) }
        #expect(Self.means(Self.person("Смағұлов", iin: "850707100017"), [known]) == isOwner)
    }

    /// Only the first name tells twins apart.
    @Test(arguments: [("Ерлан", false), ("Қайрат", true), ("Kairat", true), ("Кайрат", true), ("", true)])
    func aNumberDoesNotLeadToATwin(name: String, isOwner: Bool) {
        var known = Self.person("Смағұлов", "Қайрат")
        known.birthDay = Day(year: 1985, month: 7, day: 7)
        // Some cards state only the surname.
        let cards = [Self.person("Смағұлов"), known]
        #expect(Self.means(Self.person("Смағұлов", name, iin: "850707100017"), cards) == isOwner)
    }

    @Test(arguments: [("Маратқызы", true), ("", true), ("Болатқызы", false)])
    func aNamesakeWithAnotherPatronymicIsAnotherPerson(patronymic: String, isPossible: Bool) {
        var known = Self.person("Смағұлова", "Айгүл", "Маратқызы")
        var asked = Self.person("Смағұлова", "Айгүл", patronymic)
        #expect(!Self.means(asked, [known]), "a name alone identifies nobody")
        (known.birthDay, asked.birthDay) = (Day(year: 1985, month: 7, day: 7), Day(year: 1985, month: 7, day: 7))
        #expect(Self.means(asked, [known]) == isPossible)
        #expect(AskedPerson(party: asked).isDescribed(by: known) == isPossible)
    }

    @Test(arguments: [
        ("7594-26-00-2/417", "№ 7594-26-00-2/417", true), ("7594-26-00-2/417", "7594-26-00-2/418", false),
        ("б/н", "б/н", false),
    ])
    func onlyAWrittenNumberJoinsTheCardsOfACase(asked: String, stored: String, isJoined: Bool) {
        let person = AskedPerson(party: Self.person("Смағұлова"), caseNumber: asked)
        #expect(person.isInCase(numbered: stored) == isJoined)
    }

    @Test(arguments: [("ОП № 1 г. Рудный", true), ("ОП № 2 г. Рудный", false), (nil, true)] as [(String?, Bool)])
    func aShortNumberJoinsOnlyTheCardsOfOneBody(stored: String?, isJoined: Bool) {
        let person = AskedPerson(party: Self.person("Смағұлова"), caseNumber: "17", caseBody: "ОП №1 г.Рудный")
        #expect(person.isInCase(numbered: "17", of: stored) == isJoined)
    }

    @Test(arguments: [("ADM", "Rudny"), ("CRIM", nil)] as [(String, String?)])
    func theBodyOfACriminalCaseCanChange(branch: String, body: String?) throws {
        var cards = ProceedingCards(try Catalogue.embedded())
        try cards.add(
            "IX-1", "a", sender: "INV-1", on: Day(year: 2026, month: 9, day: 21),
            texts: [("branch", branch), ("case_body", "Rudny")])
        #expect(cards.cards[0].caseBody == body)
    }
}
