import Law
import Testing

/// Editions that the nation enacted from the text of an earlier release.
@Suite struct FormerEditionTests {
    private let base: Catalogue
    /// An edition of release 0.1.0 with one new field.
    private var source: EditionSource

    init() throws {
        base = try Catalogue.embedded()
        source = try FirstRelease.edition(from: EditionValidatorTests.day)
        let field = #"{"n":3900,"path":"at_night","type":"flag","labels":["At night","Түнде","Ночью"],"fact":true}"#
        try change("CR-1.json", #""fields":["#, to: #""fields":["# + field + ",")
    }

    /// Replaces the first occurrence of a text in a file.
    private mutating func change(_ file: String, _ text: String, to other: String) throws {
        var old = String(decoding: try #require(source.files[file]), as: UTF8.self)
        old.replaceSubrange(try #require(old.firstRange(of: text), "\(file) has no \(text)"), with: other)
        source.files[file] = Array(old.utf8)
    }

    private static func rules(of type: String, in edition: Edition) -> [AccountRule] {
        edition.accountTypes.first { $0.code == type }?.rules ?? []
    }

    // MARK: Renewal

    @Test func itTakesThePresentTextAndKeepsWhatTheNationAdded() throws {
        let (renewed, kept) = source.renewed()
        let edition = try renewed.load()
        #expect(edition.accountTypes.map(\.rules) == base.newest.accountTypes.map(\.rules))
        #expect(Set(edition.kinds.map(\.code)) == Set(base.newest.kinds.map(\.code)))
        #expect(edition.proceedings.map(\.code) == base.newest.proceedings.map(\.code))
        #expect(edition.kind("CR-1")?.field(path: "at_night") != nil)
        #expect(edition.kind("CT-1")?.field(path: "review") != nil)
        #expect(edition.rule("R304") != nil)
        #expect(kept.filter { $0.hasPrefix("rules.json") } == [])
        #expect(EditionValidator(source: source, base: base).defects() == [])
        #expect(
            renewed.level == ReleasedLaw.presentLevel && renewed.renewed().source.files == renewed.files,
            "it is renewed once")
    }

    @Test func anEditionOfRelease3TakesThePresentTextWhole() throws {
        let former = try #require(ReleasedLaw.sources(at: 3).last)
        let (renewed, kept) = former.renewed()
        #expect(kept == [])
        let edition = try renewed.load()
        #expect(edition.accountTypes == base.newest.accountTypes && edition.rules == base.newest.rules)
        #expect(edition.kinds.map(\.fields) == base.newest.kinds.map(\.fields))
    }

    @Test mutating func itsFormsGetTheCodesOfTheOrder() throws {
        source = try #require(ReleasedLaw.sources(at: 3).last)
        try change("forms.json", #""order_code":"1-М","#, to: "")
        #expect(try source.load().form("1-M")?.code(in: .ru) == "1-M")
        let (renewed, kept) = source.renewed()
        #expect(kept == [])
        #expect(try renewed.load().form("1-M")?.code(in: .ru) == "1-М")
    }

    @Test mutating func aRuleThatTheNationChangedStaysAndIsListed() throws {
        let rule = #""kind":"AD-1","effect":"open","state":"DEPRIVED","if":["all","#
        try change("account_types.json", rule, to: rule + #"["present","protocol_at"],"#)
        try change("rules.json", #""code":"V208","severity":"E""#, to: #""code":"V208","severity":"W""#)
        let (renewed, kept) = source.renewed()
        #expect(kept.contains("account_types.json 8 AD-1") && kept.contains("rules.json V208"), "\(kept)")
        let edition = try renewed.load()
        #expect(edition.rule("V208")?.severity == .warning)
        let (own, present) = (Self.rules(of: "8", in: edition), Self.rules(of: "8", in: base.newest))
        #expect(own.filter { $0.kind == "CT-1" } == present.filter { $0.kind == "CT-1" })
        #expect(own.filter { $0.kind == "AD-1" } != present.filter { $0.kind == "AD-1" })
    }

    /// A card that the nation has removed stays away, and a card that it never had comes.
    @Test mutating func aRemovedFieldDoesNotReturn() throws {
        let text = String(decoding: try #require(source.files["CR-1.json"]), as: UTF8.self)
        let start = try #require(text.firstRange(of: #",{"n":111,"path":"victim_minor""#)).lowerBound
        let next = try #require(text[text.index(after: start)...].firstRange(of: #",{"n":"#)).lowerBound
        source.files["CR-1.json"] = Array((text[..<start] + text[next...]).utf8)
        let kind = try #require(try source.renewed().source.load().kind("CR-1"))
        #expect(kind.field(path: "victim_minor") == nil && kind.field(path: "joined_case_no") != nil)
    }

    @Test func itsProblemsHaveTheMessagesOfLaterRules() throws {
        let edition = try source.load()
        #expect(edition.rule("D006") == nil)
        let message = base.adding(edition).newest.problem("D006", path: "case_no").message
        #expect(message == base.newest.rule("D006")?.message)
    }

    @Test mutating func anAccountRuleThatIsChangedInOneOfTwoPlacesIsADefect() throws {
        source = try #require(ReleasedLaw.sources(at: 3).last)
        source.from = EditionValidatorTests.day
        let rule = #""kind":"CT-1","effect":"open","state":"CONV","if":["#
        try change("account_types.json", rule + #""all","#, to: rule + #""all",["present","case_no"],"#)
        #expect(
            EditionValidator(source: source, base: base).defects().map(\.reason)
                == ["account type 1 has a change for CT-1 in rules and none in rules_2"])
    }

    // MARK: Editions of the last release

    /// The missing member must not count as one that the edition's release did not know.
    @Test mutating func aMemberThatTheNationRemovedDoesNotReturn() throws {
        source = try #require(ReleasedLaw.sources(at: 7).last)
        try change("forms.json", #""order_code":"1-М","#, to: "")
        let renewed = source.renewed().source
        #expect(renewed.level == ReleasedLaw.presentLevel)
        #expect(try renewed.load().form("1-M")?.code(in: .ru) == "1-M")
    }

    @Test mutating func anEditionOfALaterReleaseIsADefect() throws {
        source = try #require(EditionSource.embedded().last)
        source.from = EditionValidatorTests.day
        let level = ReleasedLaw.presentLevel
        try change("envelope.json", #""level":\#(level)"#, to: #""level":\#(level + 1)"#)
        let defects = EditionValidator(source: source, base: base).defects()
        #expect(defects.map(\.file) == ["envelope.json"] && defects.first?.remedy.hasPrefix("upgrade") == true)
        // A territory receives such an edition from an upgraded centre.
        #expect(try source.renewed().source.load().kinds.count == base.newest.kinds.count)
    }

    // MARK: Editions that keep their text

    @Test func thePresentRulesCheckItsCards() throws {
        var desk = Desk(catalogue: try ReleasedLaw.catalogue(at: 3))
        let card = try desk.example("CR-2").setting("case_no", .text("б/н"))
        #expect(desk.catalogue.newest.isOfEarlierRelease && !base.newest.isOfEarlierRelease)
        #expect(desk.codes(card).contains("D006 case_no"))
    }

    @Test func itBorrowsTheNationalTestsThatItsReleaseLacked() throws {
        let edition = try source.load()
        #expect(!edition.nationalTests.contains { $0.code == "R301" })
        #expect(base.adding(edition).newest.nationalTests.contains { $0.code == "R301" })
    }

    /// A stored edition can have a defect in these members.
    @Test(arguments: [
        (
            "account_types.json", #""rules_2":[\#n  {"kind":"CT-1""#, #""rules_2":[\#n  {"kind":"ZZ-1""#,
            "no card kind ZZ-1"
        ),
        ("rules.json", #""nation_2":[\#n  {"on":"CT-1""#, #""nation_2":[\#n  {"on":"ZZ-1""#, "no card kind ZZ-1"),
        ("rules.json", #""intake":{"severity":"W"}"#, #""intake":{"severity":"X"}"#, "a severity is E or W"),
    ])
    mutating func anEditionWithADefectInLaterMembersStillLoads(
        file: String, text: String, other: String, reason: String
    ) throws {
        source = try #require(ReleasedLaw.sources(at: 3, of: .first).last)
        source.from = EditionValidatorTests.day
        try change(file, text, to: other)
        let edition = try source.load()
        #expect(edition.laterDefect?.reason == reason)
        #expect(base.adding(edition).newest.rule("R301") != nil)
    }
}
