import Law
import Testing

/// Data by which pages offer and list cards.
@Suite struct PresentationTests {
    private static let file = "presentation.json"

    private let base: Catalogue
    private var source: EditionSource

    init() throws {
        base = try Catalogue.embedded()
        source = try #require(EditionSource.embedded().last)
        source.from = EditionValidatorTests.day
    }

    @Test func eachKindThatIsNoStepNamesFieldsThatItHas() throws {
        let (edition, text) = (base.newest, String(decoding: try #require(source.files[Self.file]), as: UTF8.self))
        for kind in edition.kinds where !edition.isStep(kind.code) {
            let entry = try #require(text.split(separator: "\n").first { $0.contains("\"kind\":\"\(kind.code)\"") })
            let paths = try #require(entry.split(separator: "[").dropFirst().first).prefix { $0 != "]" }
            let shown = edition.presentation.shown(of: kind).map { "\"\($0.path)\"" }
            #expect(shown.joined(separator: ",") == paths, "\(kind.code)")
            let own = edition.presentation.of(kind)
            #expect((own.follows + own.asks).allSatisfy { kind.field(path: $0) != nil }, "\(kind.code)")
        }
        #expect(edition.presentation.centreRegion.flatMap(edition.region) != nil)
    }

    @Test(arguments: [3, 4]) func aReleasedEditionIsListedByTheProgramsOwnData(level: Int) throws {
        #expect(ReleasedLaw.sources(at: level).allSatisfy { $0.files[Self.file] == nil })
        let edition = try ReleasedLaw.catalogue(at: level).newest
        let search = try #require(edition.kind("WN-1"))
        #expect(edition.presentation.shown(of: search).first?.role == .surname)
        #expect(edition.kinds.allSatisfy { !edition.presentation.shown(of: $0).isEmpty || edition.isStep($0.code) })
    }

    @Test func anEditionReplacesTheDataOfTheKindsThatItNames() throws {
        var own = source
        own.files[Self.file] = Array(#"{"kinds":[{"kind":"CR-1","shows":["registration_no"]}]}"#.utf8)
        #expect(EditionValidator(source: own, base: base).defects().isEmpty)
        let edition = try own.load()
        func shown(_ code: String) throws -> [String] {
            edition.presentation.shown(of: try #require(edition.kind(code))).map(\.path)
        }
        #expect(try shown("CR-1") == ["registration_no"] && shown("RS-1") == ["name", "owner", "result"])
    }

    /// Older voters ignore the file. So all others must accept the edition, too.
    @Test(arguments: [
        (#"{"kinds":[{"kind":"CR-1","shows":["colour"]}]}"#, "CR-1 has no field colour"),
        (#"{"kinds":[{"kind":"CR-1","shows":[]}]}"#, "1 to 6 fields"), (#"{"daily":{"dpo":["XX-1"]}}"#, "no card kind"),
    ])
    func aMistakeIsReportedAndRefusesNoEnactedEdition(text: String, words: String) throws {
        var wrong = source
        wrong.files[Self.file] = Array(text.utf8)
        let found = EditionValidator(source: wrong, base: base).defects()
        #expect(found.count == 1 && found.first?.reason.contains(words) == true, "\(found.map(\.sentence))")
        #expect(throws: Never.self) { try wrong.load() }
    }
}
