import Law
import Testing

/// Checks the wide and the narrow key of an identity document.
struct PaperNumberTests {
    @Test(arguments: [
        "45 09 118822", "серия 45 09 № 118822", "паспорт РФ серии 4509 номер 118822", "118822, серия 45 09",
        "4509-118822 от 12.03.2015", "4509 118822 12.03.2015г.", "4509118822, выдан ОВД № 5", "45О9 118822",
        "No. 4509 118822 (код 770-001)", "４５０９１１８８２２",
    ])
    func labelsAndRemarksAreNoPartOfTheNumber(text: String) {
        #expect(PaperNumber(text)?.key == "4509118822")
    }

    @Test(arguments: ["№ 12345870", "12345870", "n 1234 5870", "012345870", "АВ12345870", "уд. личности 12345870"])
    func anotherSeriesChangesOnlyTheNarrowKey(text: String) throws {
        let number = try #require(PaperNumber(text))
        #expect(number.digits == PaperNumber("N12345870")?.digits && !number.isFiller)
        #expect((number.key == "N12345870") == text.hasPrefix("n"))
    }

    @Test(arguments: ["123456789", "№ 1234567890", "987654", "12121212", "паспорт 123123123"])
    func aFillerFindsAndDoesNotIdentify(text: String) {
        var party = PartyIdentity(slot: 1, isEntity: false)
        party.documentNumbers = [text]
        #expect(party.papers.isEmpty && party.paperDigits.count == 1)
    }
}
