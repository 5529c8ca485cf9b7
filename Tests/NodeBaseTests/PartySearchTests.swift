import Accounts
import Law
import NodeBase
import Testing

/// Tests of an office's search for organisations and documents.
struct PartySearchTests {
    private func finds(_ card: PartyIdentity, by question: PartyIdentity) -> Bool {
        let search = PartySearch(question)
        return !search.terms.isDisjoint(with: card.lookupTerms) && search.match(card) >= .approximate
    }

    @Test(arguments: [("Ақ Бидай", true), ("Ак Бидай ТОО", true), ("Ak Bidai", true), ("ТОО «Достык»", false)])
    func anOrganisationIsFoundWithAnyLegalForm(name: String, isFound: Bool) {
        var (card, question) = (PartyIdentity(slot: 1, isEntity: true), PartyIdentity(slot: 0, isEntity: false))
        (card.entityNames, question.entityNames) = (["ТОО «Ак Бидай»"], [name])
        #expect(finds(card, by: question) == isFound)
    }

    @Test(arguments: [
        ("N12345870", "№ 12345870", true), ("серия 45 09 № 118822", "45 09 118822", true),
        ("N12345870", "N12345871", false),
    ])
    func aDocumentIsFoundByItsDigits(stated: String, asked: String, isFound: Bool) {
        var (card, question) = (PartyIdentity(slot: 1, isEntity: false), PartyIdentity(slot: 0, isEntity: false))
        (card.documentNumbers, question.documentNumbers) = ([stated], [asked])
        #expect(finds(card, by: question) == isFound)
    }
}
