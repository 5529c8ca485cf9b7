import Testing

@testable import Law

/// Names of persons in identifiers, which no destruction removes.
struct IdentifierTests {
    @Test(
        arguments: [
            ("Ахметов", "wn-akhmetov-17", true), ("Ахметов", "17AHMETOVA", true), ("Akhmetov", "x_ahmetov", true),
            ("Жақыпов", "Zhakypov.2027", true), ("Ким", "KIM-17", true), ("Ким", "wantedKim", true),
            ("Ли", "li-kairat", true), ("Ким", "akimat-17", false), ("Ли", "LI-2027-17", false),
            ("Пол", "POL-KZ-39-17", false), ("Абе", "1abe7-40fd", false), ("Ахметов", "wn-000017", false),
        ] as [(String, String, Bool)])
    func anIdMustNotNameThePerson(surname: String, id: String, isRefused: Bool) throws {
        var desk = try Desk()
        let card = try desk.example("WN-1").setting("person.surname", .text(surname))
            .setting("person.name", .text("Қайрат")).setting("doc_id", .text(id))
        #expect(desk.codes(card).contains("D001 doc_id") == isRefused)
    }

    @Test func aStoredCardWithSuchAnIdCanBeCorrected() throws {
        var desk = try Desk()
        let card = try desk.example("WN-1").setting("person.surname", .text("Ахметов")).setting("kind", .text("COR"))
            .setting("supersedes", .text("akhmetov-17")).setting("correction_reason", .text("ERR"))
        #expect(!desk.codes(card).contains { $0.hasPrefix("D001") })
    }

    @Test func anUnmarkedFieldInheritsTheTraitOfItsNamesake() throws {
        let edition = try Catalogue.embedded().newest
        func trait(_ path: String, _ mark: FieldTrait? = nil) -> FieldTrait {
            var field = Field(number: 700, path: path, labels: Labels(en: "", kk: "", ru: ""), type: .flag)
            field.trait = mark
            return edition.trait(of: field)
        }
        #expect(trait("witness.sex") == .personal && trait("person.disability") == .personal)
        #expect(trait("injury") == .inQueries && trait("sex", .impersonal) == .impersonal)
        #expect(trait("disability") == .impersonal && trait("disability", .personal) == .personal)
    }
}
