import Law
import Testing

@Suite struct CatalogueTests {
    let catalogue: Catalogue

    init() throws {
        catalogue = try Catalogue.embedded()
    }

    @Test func theFirstEditionHasItsCards() throws {
        let cards = """
            AD-1 AD-2
            CF-1 CO-1
            CR-1 CR-2 CR-3 CR-4
            CT-1 CT-2
            CV-1 CV-2
            DS-1 DS-2
            ED-1 ED-2
            FC-1
            FP-1
            IN-1 IN-2 IN-3 IN-4
            MR-1
            MS-1 MS-2
            PL-1
            RA-1 RA-2
            RF-1
            UC-1 UC-2
            UP-1 UP-2
            WN-1 WN-2
            """
        let files = try #require(EditionSource.embedded().last).files
        let own = catalogue.newest.kinds.map(\.code).filter { files[$0 + ".json"] != nil }
        #expect(own == cards.split { $0 == " " || $0 == "\n" }.map(String.init))
        // The others belong to proceedings.
        let steps = Set(catalogue.newest.proceedings.flatMap { $0.steps.map(\.kind) })
        #expect(catalogue.newest.kinds.map(\.code).allSatisfy { own.contains($0) || steps.contains($0) })
    }

    @Test func everyAccountTypeHasItsStatus() {
        let types = catalogue.newest.accountTypes
        #expect(types.count == 28)
        #expect(types.filter { $0.status == .active }.count == 24)
        #expect(types.filter { $0.status == .excluded }.map(\.code) == ["6-1", "19", "20"])
        #expect(types.filter(\.rules.isEmpty).map(\.code) == ["6-1", "19", "20"])
    }

    @Test func type12HasTwoVersions() throws {
        let edition = catalogue.newest
        let now = try #require(edition.accountType("12", on: Day(year: 2026, month: 12, day: 31)))
        let later = try #require(edition.accountType("12", on: Day(year: 2027, month: 1, day: 1)))
        #expect(now.status == .active)
        #expect(later.status == .future)
    }

    @Test func allTwentySixFormsCanBeCounted() {
        let forms = catalogue.newest.forms.filter { $0.dueDay != nil }
        #expect(forms.count == 26 && forms.allSatisfy { !$0.indicators.isEmpty && $0.lacks == nil && $0.defect == nil })
        let codes = catalogue.newest.forms.flatMap(\.indicators).map(\.code)
        #expect(codes.count == 371 && Set(codes).count == 371)
    }
}
