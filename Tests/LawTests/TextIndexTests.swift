import Law
import Testing

struct TextIndexTests {
    private static var person: PartyIdentity {
        var person = PartyIdentity(slot: 1, isEntity: false)
        person.iin = "850707100017"
        person.name = .init(surname: "Ахметов", name: "Ержан", patronymic: "Маратович")
        person.previousNames = [.init(surname: "Ли-Цой", name: "Павел", patronymic: "")]
        person.birthDay = Day(text: "1985-07-07")
        person.documentNumbers = ["N 12345678", "KA12"]
        return person
    }

    private let marks = PersonMarks(person: [person], others: [])

    @Test func eachTextThatIdentifiesAPersonSharesATermWithThePerson() throws {
        let own = try #require(marks.indexTerms)
        let words = [
            "Ахметовым", "ахметов", "Yerzhan", "Е.", "К.", "Павла", "Цоя", "Ли", "850707100017", "n12345678", "ка12",
            "07.07.1985", "1985-07-07", "дело", "7",
        ]
        var identified = 0
        for first in words {
            for joint in ["", " ", "-", ", ", " Серікұлы ", " Маратовича Серікұлы "] {
                for text in words.map({ first + joint + $0 }) where marks.isPersonIdentified(in: text) {
                    identified += 1
                    #expect(PersonMarks.indexTerms(of: text, limit: 99)?.isDisjoint(with: own) == false, "\(text)")
                }
            }
        }
        #expect(identified > 400)
    }

    @Test(arguments: ["проверка Омарова Ержана", "Ахметов Серік", "дело 7 от 01.02.2026", "Ахметов К."])
    func aSingleSharedNameSelectsNoText(text: String) throws {
        let own = try #require(marks.indexTerms)
        #expect(PersonMarks.indexTerms(of: text, limit: 99)?.isDisjoint(with: own) == true)
    }

    @Test func incompleteTermsAreNeverReturned() {
        var person = Self.person
        person.documentNumbers = ["none"]
        #expect(PersonMarks(person: [person], others: []).indexTerms == nil)
        #expect(PersonMarks.indexTerms(of: "1 2 3", limit: 2) == nil)
    }
}
