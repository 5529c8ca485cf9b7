import Law
import Testing

/// Electronic collections of an edition: who gets how many copies of which figures.
@Suite struct CollectionTests {
    private static let file = "collections.json"

    private let base: Catalogue
    private var source: EditionSource

    init() throws {
        base = try Catalogue.embedded()
        source = try #require(EditionSource.embedded().last)
        source.from = EditionValidatorTests.day
    }

    /// Order 25 says for each collection how many copies there are.
    @Test func eachCopyIsForARecipientOrWaitsForAnAct() throws {
        let collections = base.newest.collections
        #expect(collections.recipients.count == 23 && collections.defect == nil)
        let totals = collections.list.map { collection in
            collection.copies.values.reduce(0, +) + collection.unclear.reduce(0) { $0 + $1.copies }
        }
        #expect(totals == [33, 32, 24, 28, 29, 30])
        #expect(collections.list.flatMap(\.unclear).count == 9)
        for collection in collections.list {
            let named = collection.copies.keys + collection.unclear.flatMap(\.among)
            #expect(named.count == Set(named).count, "\(collection.key) names a recipient twice")
        }
    }

    private static let mistakes: [(text: String, other: String, words: String)] = [
        (#""form":"3-K""#, #""form":"9-K""#, "there is no form 9-K"),
        (#"["3K.02"]"#, #"["3K.99"]"#, "has no indicator 3K.99"),
        (#""position_body""#, #""colour""#, "has no breakdown colour"),
        (#""GPO-LEAD":7,"GPO-OFFICE":1"#, #""GPO-LEAD":7,"GPO":1"#, "there is no recipient GPO"),
        (#""among":["AP","CC","SENATE"]"#, #""among":[]"#, "at least one recipient is expected"),
        (#""H1""#, #""H3""#, "a period is Q1 to Q4"),
        (#""key":"CRIME""#, #""key":"CRIME 1""#, "a name of capital Latin letters"),
        (#""key":"DRUGS""#, #""key":"COURTS""#, "another collection COURTS"),
    ]

    /// Older voters ignore the file. So all others must accept the edition, too.
    @Test(arguments: mistakes.indices)
    func aMistakeIsReportedAndEndsAllCollections(place: Int) throws {
        let mistake = Self.mistakes[place]
        var wrong = source
        var text = String(decoding: try #require(source.files[Self.file]), as: UTF8.self)
        text.replaceSubrange(try #require(text.firstRange(of: mistake.text), "\(mistake.text)"), with: mistake.other)
        wrong.files[Self.file] = Array(text.utf8)
        let found = EditionValidator(source: wrong, base: base).defects()
        #expect(found.count == 1 && found.first?.file == Self.file, "\(found.map(\.sentence))")
        #expect(found.first?.reason.contains(mistake.words) == true, "\(found.map(\.sentence))")
        #expect(throws: Never.self) { try EditionValidator(source: wrong, base: base).requireSound() }
        #expect(try wrong.load().collections.list.isEmpty)
    }
}
