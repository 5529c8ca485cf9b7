import Law
import Testing

/// Checks the defects for which `catalogue check` and the nodes refuse an edition, with file, place and remedy.
@Suite struct EditionValidatorTests {
    static let day = Day(year: 2027, month: 1, day: 1)
    let base: Catalogue
    var source: EditionSource

    init() throws {
        base = try Catalogue.embedded()
        source = try #require(EditionSource.embedded().last)
        source.from = Self.day
    }

    private var defects: [CatalogueDefect] { EditionValidator(source: source, base: base).defects() }

    /// Replaces the first occurrence of a text in a file.
    private mutating func change(_ file: String, _ text: String, to other: String) throws {
        var old = String(decoding: try #require(source.files[file]), as: UTF8.self)
        let range = try #require(old.firstRange(of: text), "\(file) has no \(text)")
        old.replaceSubrange(range, with: other)
        source.files[file] = Array(old.utf8)
    }

    private mutating func addRule(_ condition: String) throws {
        let words = "\"message\":[\"m\",\"м\",\"м\"],\"remedy\":[\"r\",\"р\",\"р\"]"
        try change(
            "rules.json", "{\"code\":\"V001\"",
            to: "{\"code\":\"X001\",\"severity\":\"E\",\"scope\":\"document\",\"kinds\":[\"CR-1\"],\"basis\":\"A\","
                + "\(words),\"when\":[{\"if\":\(condition),\"path\":\"victims_count\"}]},\n{\"code\":\"V001\"")
    }

    @Test func theProgramsOwnEditionIsSound() throws {
        #expect(defects == [])
        #expect(try source.load().from == Self.day)
    }

    @Test(arguments: [
        ("2028-01-01", "tenge", "5000", 0), ("2028-01-01", "tenge", "5 000", 1), ("2028-01-01", "tenge", "5.000", 1),
        ("2028-01-01", "tenge", "0", 1), ("2028-01-01", "tenga", "5000", 1), ("2028-02-01", "tenge", "5000", 1),
        ("2027-01-01", "tenge", "5000", 1),
    ])
    mutating func aMistypedRateIsADefect(from: String, name: String, rate: String, count: Int) throws {
        let last = #"{"code":"2027","labels":["index"#
        let days = #""from":"\#(from)","to":"2028-12-31""#
        let row = #"{"code":"2028","labels":["a","ә","б"],\#(days),"with":{"\#(name)":["\#(rate)"]}},"#
        try change("code_lists.json", last, to: row + last)
        #expect(defects.filter { $0.reason.hasPrefix("the rate 2028 of mci") }.count == count)
    }

    @Test(arguments: [
        (#""CR-1":["registred_at"]"#, "did you mean registered_at?"),
        (#""CR-1":["victims_count"]"#, "registered_at"), (#""CR1":["registered_at"]"#, "did you mean CR-1?"),
    ])
    mutating func aTermStartWithoutEffectIsADefect(entry: String, remedy: String) throws {
        try change("envelope.json", #""CR-1":["registered_at"]"#, to: entry)
        let found = defects.filter { $0.file == "envelope.json" }
        #expect(found.map { $0.remedy.contains(remedy) } == [true], "\(found)")
    }

    /// Cards of an earlier register need codes of former laws, such as the articles of the former Criminal Code.
    @Test mutating func anEditionCanBeginBeforeThoseOfTheProgram() throws {
        let day = Day(year: 1998, month: 1, day: 1)
        source.from = day
        #expect(defects == [])
        let catalogue = base.adding(try source.load())
        #expect(catalogue.edition(on: Day(year: 2010, month: 5, day: 4)).from == day)
        #expect(catalogue.newest.from == base.newest.from)
    }

    @Test mutating func anAccountThatDependsOnATraitOfThePersonIsRefused() throws {
        let condition = "[\"in\",\"status\",\"TERM\"]"
        try change(
            "account_types.json", "\"if\":" + condition,
            to: "\"if\":[\"all\",\(condition),[\"present\",\"person.citizenship\"]]")
        #expect(Set(defects.map(\.reason)) == ["account type 1 depends on person.citizenship of CR-2"])
        #expect(throws: Never.self) { try EditionValidator(source: source, base: base).requireSound() }
    }

    @Test mutating func aBrokenReferenceIsNamedWithFileAndLine() throws {
        try addRule("[\"present\",\"no_such_field\"]")
        let found = defects
        #expect(found.count == 1)
        #expect(found.first?.file == "rules.json")
        #expect(found.first?.place.hasPrefix("line ") == true)
        #expect(found.first?.reason.contains("no_such_field") == true)
        #expect(found.first?.remedy.hasPrefix("name one that the edition has") == true)
    }

    /// A stored edition can have this defect, so it must still load.
    @Test mutating func aBrokenJoinOfAFormIsReportedAndTheEditionAccepted() throws {
        let join = #""exists":true,"unless":[{"kind":"#
        try change("forms.json", join + #""CR-3""#, to: join + #""ZZ-3""#)
        #expect(defects.map(\.reason) == ["no card kind ZZ-3"])
        #expect(throws: Never.self) { try EditionValidator(source: source, base: base).requireSound() }
        #expect(try source.load().forms.filter { $0.defect != nil }.map(\.key) == ["1-E"])
    }

    @Test mutating func aReferenceToAMissingListIsRefused() throws {
        try change("code_lists.json", "\"name\":\"severity\"", to: "\"name\":\"severity_of_old\"")
        #expect(defects.contains { $0.reason.contains("severity") })
    }

    /// An unknown name is reported with its line and a remedy.
    @Test(arguments: [
        ("AD-2.json", "\"ref:AD-1\"", "\"ref:ZZ-1\"", "AD-2 decision_ref: no card kind ZZ-1"),
        ("AD-1.json", "\"code:adm_penalty\"", "\"code:no_list\"", "AD-1 outcome: no code list no_list"),
        ("blocks.json", "\"code:sex\"", "\"code:no_list\"", "no code list no_list"),
        ("envelope.json", "\"code:branch\"", "\"code:no_list\"", "no code list no_list"),
        ("account_types.json", "\"state\":\"WANTED\"", "\"state\":\"NOBODY\"", "has no state NOBODY"),
        ("rules.json", "\"path\":\"correction_reason\"", "\"path\":\"no_field\"", "no field no_field"),
        ("rules.json", "\"path\":\"decision_ref\"", "\"path\":\"no_field\"", "no_field"),
    ])
    mutating func anUnknownNameIsReportedWithItsLine(file: String, text: String, other: String, words: String) throws {
        let old = String(decoding: try #require(source.files[file]), as: UTF8.self)
        let start = try #require(old.firstRange(of: text), "\(file) has no \(text)").lowerBound
        let line = old[..<start].count { $0 == "\n" } + 1
        try change(file, text, to: other)
        let defect = try #require(defects.first { $0.reason.contains(words) }, "\(defects.map(\.sentence))")
        #expect(defect.file == file && defect.place == "line \(line)", "\(defect.sentence), and it is line \(line)")
        #expect(defect.remedy.hasPrefix("name one that the edition has"))
    }

    @Test(arguments: [
        ("[\"cmp\",[\"div\",\"victims_count\",0],\">\",1]", true),
        ("[\"cmp\",[\"div\",100,\"victims_count\"],\">\",1]", true),
        ("[\"all\",[\"cmp\",\"victims_count\",\">\",0],[\"cmp\",[\"div\",100,\"victims_count\"],\">\",1]]", false),
        ("[\"any\",[\"cmp\",\"victims_count\",\">\",0],[\"cmp\",[\"div\",100,\"victims_count\"],\">\",1]]", true),
        ("[\"cmp\",[\"div\",\"victims_count\",2],\">\",1]", false),
    ])
    mutating func aRuleThatDividesByZeroIsRefused(condition: String, isRefused: Bool) throws {
        try addRule(condition)
        let found = defects
        #expect(found.contains { $0.reason.contains("divides by") } == isRefused, "\(found)")
        for defect in found where defect.reason.contains("divides by") {
            #expect(defect.file == "rules.json" && defect.place.hasPrefix("line "))
        }
    }

    @Test mutating func aShareOfNothingIsRefused() throws {
        try change(
            "forms.json", "\"if\":[\"in\",\"outcome\",\"FINE\"],\"measure\":[\"share\"",
            to: "\"if\":[\"any\"],\"measure\":[\"share\"")
        #expect(defects.contains { $0.file == "forms.json" && $0.reason.contains("share of nothing") })
    }

    @Test mutating func aFigureInAUnitThatNoListHasIsRefused() throws {
        try change("forms.json", "\"unit\":\"OFFENCE\"", to: "\"unit\":\"PIECE\"")
        #expect(defects.map(\.reason) == ["V901: 1M.01 counts in PIECE"])
        let lines = String(decoding: source.files["forms.json"] ?? [], as: UTF8.self).split(separator: "\n")
        let line = try #require(lines.firstIndex { $0.contains("PIECE") }) + 1
        #expect(defects.first?.file == "forms.json" && defects.first?.place == "line \(line)")
        try change("forms.json", "\"unit\":\"PIECE\"", to: "\"unit\":\"DAYS\"")
        #expect(defects == [])
    }

    /// Editions that were enacted earlier stay in force.
    @Test mutating func aFormIsKeptFromThePublicOnlyByALaw() throws {
        try change("forms.json", #"{"key":"1-ET","#, to: #"{"key":"1-ET","audience":["PROS","LAW"],"#)
        #expect(defects.map(\.reason) == ["1-ET is kept from the public, and no law is named"])
        #expect(defects.first?.place.hasPrefix("line ") == true)
        #expect(throws: Never.self) { try EditionValidator(source: source, base: base).requireSound() }
        try change("forms.json", #""audience":["#, to: #""restricted_by":"Law 7, Art. 2","audience":["#)
        #expect(defects == [])
    }

    @Test mutating func anOfficerEnactsTheApprovedLayoutOfAForm() throws {
        let present = try #require(try source.load().form("1-M")).layout
        #expect(present.act == nil && present.rows.count == 8 && present.columns.first?.codes.count == 5)
        try change(
            "forms.json", #""layout":{"columns":[["severity"]]}"#,
            to: #""layout":{"act":["A","Ә","А"],"rows":[["B","Б","Б"],"1M.02"],"columns":[["severity","GRAVE"]]}"#)
        #expect(defects == [])
        let layout = try #require(try source.load().form("1-M")).layout
        #expect(layout.act == Labels(en: "A", kk: "Ә", ru: "А"))
        #expect(layout.rows == [.heading(Labels(en: "B", kk: "Б", ru: "Б")), .indicator("1M.02")])
        #expect(layout.columns.map(\.codes) == [["GRAVE"]])
        // A column of a code that does not exist would always show zero.
        try change("forms.json", #"[["severity","GRAVE"]]"#, to: #"[["severity","GRAVER"]]"#)
        #expect(defects.map(\.reason) == ["the breakdown severity has no code GRAVER"])
        #expect(try source.load().form("1-M")?.defect == nil, "the form is counted all the same")
    }

    @Test mutating func theSumsOfAnEarlierReleaseAreNoDefect() throws {
        try change("forms.json", #""key":"12","#, to: #""key":"12","sums":[["F12.01","=","F12.02.14","*"]],"#)
        #expect(defects.isEmpty)
    }

    @Test mutating func aRuleWithoutItsKazakhTextIsRefused() throws {
        try change("rules.json", "\"message\":[\"", to: "\"message\":[\"x\",\"\",\"")
        #expect(defects.contains { $0.file == "rules.json" && $0.place.hasPrefix("line ") })
    }

    @Test mutating func aCodeCannotBeRemoved() throws {
        try change("code_lists.json", "{\"code\":\"REPORT\"", to: "{\"code\":\"REPORT-OLD\"")
        let found = defects
        #expect(found.contains { $0.file == "examples.json" && $0.reason.contains("V010") }, "\(found)")
        let defect = try #require(found.first { $0.reason.contains("code REPORT of the list") }, "\(found)")
        #expect(defect.file == "code_lists.json" && defect.place.hasPrefix("line "))
        #expect(defect.remedy == "keep the code and end it: \"to\":\"2026-12-31\"")
    }

    /// Records can contain a code even if no example and no rule does.
    @Test mutating func anUnusedCodeCannotBeRemovedEither() throws {
        try change("code_lists.json", "{\"code\":\"SOLE\"", to: "{\"code\":\"SOLE-2\"")
        #expect(defects.map(\.file) == ["code_lists.json"])
    }

    @Test mutating func aCodeThatIsEndedIsSound() throws {
        let code = "\"code\":\"SOLE\""
        try change("code_lists.json", "{\(code)", to: "{\"to\":\"2026-12-31\",\(code)")
        #expect(defects == [])
    }

    /// A rule that no node applies yet has the reason in three languages, and no conditions.
    @Test mutating func aRuleThatIsNotAppliedYetSaysWhyAndHasNoCondition() throws {
        let later = base.newest.rules.filter { $0.later != nil }
        #expect(later.map(\.code) == ["V905"])
        #expect(later.allSatisfy { $0.later.map { !$0.en.isEmpty && !$0.kk.isEmpty && !$0.ru.isEmpty } ?? false })
        try change(
            "rules.json", "\"code\":\"V208\",", to: "\"code\":\"V208\",\"later\":[\"why\",\"неге\",\"почему\"],")
        #expect(defects.contains { $0.file == "rules.json" && $0.reason.contains("cannot have conditions") })
    }

    @Test mutating func twoEditionsFromOneDateAreRefused() {
        source.from = base.newest.from
        #expect(defects.contains { $0.reason.contains("already") })
    }

    @Test mutating func anActWithoutANumberIsRefused() {
        let act = "{\"from\":\"2027-01-01\",\n\"act\":{\"number\":\"\",\"date\":\"2026-12-01\"}}"
        source.files["edition.json"] = Array(act.utf8)
        #expect(defects.map(\.reason) == ["the act has no number"])
        #expect(defects.first?.place == "line 2")
        source.files["edition.json"] = Array(act.replacing("\"\"", with: "\"5-q\"").utf8)
        #expect(defects == [])
    }

    @Test mutating func aFieldCannotChangeItsType() throws {
        try change(
            "envelope.json", "\"path\":\"sender_unit\",\"type\":\"text:64\"",
            to: "\"path\":\"sender_unit\",\"type\":\"day\"")
        #expect(defects.contains { $0.reason.contains("sender_unit has another type") })
    }

    @Test mutating func aRuleCannotBeRemoved() throws {
        try change("rules.json", "\"code\":\"V015\"", to: "\"code\":\"V015-B\"")
        #expect(defects.contains { $0.reason == "V015 is missing" && $0.remedy.contains("2026-12-31") })
    }

    @Test mutating func aCardWithoutAnExampleIsRefused() throws {
        try change("examples.json", "\"form_code\":\"CR-1\"", to: "\"form_code\":\"CR-0\"")
        #expect(defects.contains { $0.file == "examples.json" && $0.reason.contains("CR-1 has no example") })
    }
}
