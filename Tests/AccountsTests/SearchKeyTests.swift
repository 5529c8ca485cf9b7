import Accounts
import Law
import Testing

/// Checks by which facts a search finds a person.
struct SearchKeyTests {
    private func keys(
        _ surname: String, _ name: String, _ patronymic: String = "", birth: Bool = true
    ) throws -> Set<PersonTie> {
        var party = PartyIdentity(slot: 1, isEntity: false)
        party.name = PartyIdentity.Name(surname: surname, name: name, patronymic: patronymic)
        if birth { party.birthDay = Day(year: 1890, month: 5, day: 21) }
        let said = StatedIdentity(try #require(PersonFacts(party)), hash: PersonRegister.hash)
        return Set(said.datedKeys + said.wordKeys)
    }

    /// A question finds a card if they have a common key.
    @Test func anyTwoFactsFindAPerson() throws {
        let card = try keys("Сәдуақасова-Ким", "Жанель", "Маратқызы")
        let questions = [
            try keys("Сәдуақасова", "Жанель"), try keys("Ким", "Жанель"), try keys("Жанель", "Ким"),
            try keys("Садуакасова", ""), try keys("Маратовна", "Жанель", birth: false),
            try keys("Saduakasova", "Janel", birth: false), try keys("Садуакасова", "Ж.", "М."),
            try keys("Петрова", "Жанель", "Маратовна", birth: false),
        ]
        for (place, question) in questions.enumerated() { #expect(!card.isDisjoint(with: question), "\(place)") }
        #expect(try card.isDisjoint(with: keys("Петрова", "Жанель", birth: false)))
        #expect(try keys("Suharjono", "", birth: false) == keys("", "Suharjono", birth: false))
        #expect(StatedIdentity.nothing.datedKeys + StatedIdentity.nothing.wordKeys + StatedIdentity.nothing.ties == [])
    }
}
