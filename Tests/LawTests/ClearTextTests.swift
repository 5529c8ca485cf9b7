import Law
import Testing

/// Free texts are sealed unless the edition names them as clear.
@Suite struct ClearTextTests {
    private static let note = #"{"n":3900,"path":"note","type":"text:200","labels":["Note","Ескертпе","Заметка"]},"#

    /// Returns the files of a level for a later day, with a text added behind the first occurrence of another.
    private static func source(at level: Int, _ file: String, after text: String, _ added: String) throws
        -> EditionSource
    {
        var source = try #require(ReleasedLaw.sources(at: level).last)
        source.from = EditionValidatorTests.day
        var content = String(decoding: try #require(source.files[file]), as: UTF8.self)
        content.insert(contentsOf: added, at: try #require(content.firstRange(of: text)).upperBound)
        source.files[file] = Array(content.utf8)
        return source
    }

    private static func placement(_ kind: String, _ path: String, in edition: Edition) -> Placement? {
        edition.kind(kind)?.field(path: path)?.placement
    }

    @Test func aNewTextWithoutAMarkIsSealed() throws {
        var source = try Self.source(at: 5, "CR-1.json", after: #""fields":["#, Self.note)
        #expect(Self.placement("CR-1", "note", in: try source.load()) == .text)
        source.files["clear_texts.json"] = Array(#"{"texts":[{"path":"note"},{"path":"articles.point"}]}"#.utf8)
        #expect(Self.placement("CR-1", "note", in: try source.load()) == .clear)
    }

    @Test func freeTextInAListWithFactsNeedsAMark() throws {
        let source = try Self.source(at: 5, "blocks.json", after: #"{"name":"ARTICLE","fields":["#, Self.note)
        let defect = #expect(throws: CatalogueDefect.self) { try source.load() }
        #expect(defect?.reason.hasPrefix("articles.note of AD-1 is free text") == true)
    }

    @Test func anEditionOfLevel4IsReadAsBeforeAndItsOwnTextsStayClear() throws {
        let source = try Self.source(at: 4, "CR-1.json", after: #""fields":["#, Self.note)
        #expect(try !source.load().kinds.flatMap(\.fields).contains(where: \.isSealedByDefault))
        let (renewed, kept) = source.renewed()
        let edition = try renewed.load()
        // Level 5 has added the field to this file, so later levels keep the file as a modification.
        #expect(edition.level == ReleasedLaw.presentLevel && kept == ["clear_texts.json"])
        #expect(Self.placement("CR-1", "note", in: edition) == .clear)
        #expect(Self.placement("RQ-2", "why", in: edition) == .text)
        #expect(EditionValidator(source: source, base: try .embedded()).defects() == [])
    }

    @Test func anEditionOfLevel4WhoseStepReadsATextKeepsItsTextsClear() throws {
        let step =
            #"{"kind":"RQ-2","of":"request_ref","if":["present","why"],"state":"@outcome","by":["supervisor"],"#
            + #""at":"holder"},"#
        let source = try Self.source(at: 4, "REQUEST.json", after: #""steps":["#, step)
        let (renewed, kept) = source.renewed()
        let edition = try renewed.load()
        #expect(edition.level == ReleasedLaw.presentLevel && kept.contains("clear_texts.json"))
        #expect(Self.placement("RQ-2", "why", in: edition) == .clear)
        let base = try Catalogue.embedded()
        #expect(EditionValidator(source: source, base: base).defects() == [])
        let both = base.adding(edition).kind("RQ-2", writtenUnder: [base.newest.from, edition.from])
        #expect(both?.field(path: "why")?.placement == .text, "a correction does not open an earlier text")
    }
}
