import Testing

@testable import Law
@testable import LegalServices

/// Tests of the names of forms, and of the card kinds that their sections need.
struct FormInputsTests {
    @Test func aFormIsFoundInAnyLetterCase() throws {
        let catalogue = try Catalogue.embedded()
        let keys = ["2-ж", "2-zh", "ДТП-1", "1-m", "1-p", ""].map { catalogue.formKey(typed: $0) }
        #expect(keys == ["2-G", "2-G", "DTP-1", "1-M", "1-p", ""])
    }

    @Test func aSectionNeedsOnlyTheKindsThatItReads() throws {
        let edition = try Catalogue.embedded().newest
        let section = try #require(edition.form("DTP-1")?.sections.first)
        #expect(section.countedKinds(in: edition) == ["RA-1", "RA-2"])
    }
}
