import Accounts
import Law
import Testing

struct NameSearchTests {
    private let card = PartyIdentity("Сәдуақасова-Ким Жанель Болатқызы 1890-05-21")

    @Test(
        arguments: [
            ("Ким - - -", .exact), ("Saduakasova Janel - 1890-05-21", .exact), ("Жанель Ким - -", .compatible),
            ("Ким Болат - -", .compatible),
            ("- Жанель Болатовна -", .exact), ("Ким Ж. Б. -", .exact), ("Ким Жан - -", .approximate),
            ("Ким Жанель - 1890-05-22", .approximate), ("Петрова Жанель - 1890-05-21", .approximate),
            ("Петрова Жанель Болатовна -", .distant), ("Ким Айгуль - -", .none), ("Ким А. - -", .none),
            ("Ким Жанель - 1871-11-03", .distant), ("Жанель - - -", .none),
        ] as [(String, NameSearch.Match)])
    func aCardMatchesAsCloselyAsItsFactsAgree(query: String, expected: NameSearch.Match) {
        let search = NameSearch(PartyIdentity(query))
        #expect(search.match(card) == expected && search.finds(card) == (expected > .none))
    }

    @Test(arguments: [
        ("Кузнецова Лариса", "KUZNETCOVA LARISA"), ("Валенса Лукаш", "Walesa Lukasz"), ("Чжао Цзюань", "ZHAO JUAN"),
        ("ბერიძე გიორგი", "ბერიძე გიორგი"),
    ])
    func theBirthDateFindsAnySpelling(stated: String, asked: String) {
        let search = NameSearch(PartyIdentity(asked + " - 1890-05-21"))
        let own = PartyIdentity(stated + " - 1890-05-21")
        #expect(search.finds(own) && search.match(own) >= .approximate && !search.finds(card))
    }

    @Test(arguments: ["Ким - - -", "- Жанель - -", "- - Болатовна -", "- - - 1890-05-21"])
    func aCorrectionOfOneFactIsACandidate(correction: String) {
        let keys = NameSearch.keys(of: PartyIdentity(correction), isCorrection: true)
        #expect(NameSearch(card).keySets.contains { $0.least == 1 && $0.keys.contains(where: keys.contains) })
    }
}
