import Law
import Testing

/// Editions that a nation made from the text of release 7 get the changes of the present release, and keep their own.
@Suite struct EditionMergeTests {
    private static let labels = #""labels":["Own","Өз","Своё"]"#
    private let base: Catalogue
    private var source: EditionSource
    private var kept: [String] = []
    private var desk: Desk
    private var edition: Edition { desk.catalogue.newest }

    init() throws {
        desk = try Desk()
        base = desk.catalogue
        source = try #require(ReleasedLaw.sources(at: 7).last)
        source.from = Day(year: 2026, month: 1, day: 1)
    }

    /// Replaces the first occurrence of a text that follows `start`.
    private mutating func change(_ file: String, after start: String = "{", _ text: String, to other: String) throws {
        var old = String(decoding: try #require(source.files[file]), as: UTF8.self)
        let rest = old[try #require(old.utf8.firstRange(of: start.utf8), "\(file) has no \(start)").lowerBound...]
        old.replaceSubrange(try #require(rest.firstRange(of: text), "\(file) has no \(text)"), with: other)
        source.files[file] = Array(old.utf8)
    }

    /// Adds an element at the beginning of the first array `member` that follows `start`.
    private mutating func add(_ element: String, to member: String, in file: String, after start: String = "{") throws {
        try change(file, after: start, "\"\(member)\":[", to: "\"\(member)\":[\(element),")
    }

    private mutating func addField(_ number: Int, _ path: String, _ type: String, to kind: String) throws {
        let field = #"{"n":\#(number),"path":"\#(path)","type":"\#(type)",\#(Self.labels)}"#
        try add(field, to: "fields", in: kind + ".json")
    }

    /// Renews the edition, and checks that the stored cards of the former text keep their meaning.
    private mutating func renew() throws {
        let former = try source.load()
        let result = source.renewed()
        kept = result.kept
        desk = Desk(catalogue: base.adding(try result.source.load()))
        #expect(edition.level == ReleasedLaw.presentLevel)
        // No card holds the code of a yearly rate.
        let lost = Catalogue(editions: [former]).defect(ofReplacingBy: edition)?.reason
        #expect(lost == nil || lost?.hasPrefix("code MCI-27 of the list mci") == true)
        // The nation's next edition begins as an export of this one.
        var next = result.source
        next.from = Day(year: 2028, month: 1, day: 1)
        try EditionValidator(source: next, base: desk.catalogue).requireSound()
    }

    private func code(_ code: String, of list: String) -> Code? { edition.codeList(list)?.code(code) }

    private func causes(_ type: String, in edition: Edition) -> [AccountRule] {
        edition.accountTypes.first { $0.code == type }?.rules ?? []
    }

    /// Returns a card of 6 January 2027 about an act.
    private func card(_ kind: String, _ article: String, part: String, act: String) throws -> JSONValue {
        let cited = JSONValue.object([("code", .text(article)), ("part", .text(part))])
        var card = try desk.example(kind).setting("articles", .array([cited])).setting("severity", nil)
        let days = [
            (["event_date", "act_from", "act_to", "offence_at", "protocol_at"], act),
            (["doc_date", "decision_at", "in_force", "paid_voluntarily_until"], "2027-01-06"),
            (["reported_at", "registered_at"], "2027-01-06T09:00:00+05:00"),
        ]
        for (paths, text) in days {
            for path in paths where edition.kind(kind)?.field(path: path) != nil {
                card = card.setting(path, .text(text))
            }
        }
        return card
    }

    private mutating func severity(_ article: String, part: String, act: String) throws -> String? {
        guard case .accepted(let card) = desk.check(try card("CR-1", article, part: part, act: act)) else { return "?" }
        return card.kind.field(path: "severity").flatMap { card.valuesByField.text($0.number) }
    }

    private mutating func isOutsideLimits(_ tenge: Int, _ article: String, act: String) throws -> Bool {
        desk.codes(try card("AD-1", article, part: "1", act: act).setting("fine.amount", .text("\(tenge)")))
            .contains("V502 fine.amount")
    }

    /// Returns the errors of a kind's example with other values.
    private mutating func errors(_ kind: String, _ values: KeyValuePairs<String, JSONValue?>) throws -> [String] {
        let card = values.reduce(try desk.example(kind)) { $0.setting($1.key, $1.value) }
        guard case .refused(let problems) = desk.check(card) else { return [] }
        return problems.map { $0.code + " " + $0.path }
    }

    // MARK: Sanctions

    @Test mutating func aRewordedArticleGetsItsAmendment() throws {
        try change("code_lists.json", #""cruelty to an animal""#, to: #""animal cruelty""#)
        try renew()
        #expect(kept == ["code_lists.json article CC-316"])
        let official = base.newest.codeList("article")?.code("CC-316")?.labels.kk
        #expect(code("CC-316", of: "article")?.labels.en == "animal cruelty")
        #expect(code("CC-316", of: "article")?.labels.kk == official)
        #expect(try severity("CC-316", part: "3", act: "2026-08-19") == "MINOR")
        #expect(try severity("CC-316", part: "3", act: "2026-08-20") == "MEDIUM")
    }

    @Test mutating func amendmentsThatTheNationEnteredGetTheirDates() throws {
        source.from = Day(year: 2026, month: 8, day: 20)
        try change("code_lists.json", after: #""CC-316""#, #""MINOR""#, to: #""MEDIUM""#)
        try change("code_lists.json", after: #""AC-407-1""#, #""fine_from":["5"]"#, to: #""fine_from":["30"]"#)
        try change("code_lists.json", after: #""AC-407-1""#, #""fine_to":["40"]"#, to: #""fine_to":["90"]"#)
        try change("code_lists.json", after: #""AC-407-2""#, #""part_count":["2"]"#, to: #""part_count":["6"]"#)
        let part = #""parts":[{"code":"1","with":{"severity":["MINOR"]}}]"#
        try add(
            #"{"code":"CC-380-3",\#(Self.labels),\#(part)}"#, to: "codes", in: "code_lists.json", after: #""article""#)
        let known = #"{"code":"CC-247-1",\#(Self.labels),"with":{"chapter":["8"]},\#(part)}"#
        try add(known, to: "codes", in: "code_lists.json", after: #""article""#)
        try renew()
        #expect(try severity("CC-316", part: "3", act: "2026-08-19") == "MINOR")
        #expect(try severity("CC-316", part: "3", act: "2026-08-20") == "MEDIUM")
        #expect(try severity("CC-380-3", part: "1", act: "2026-03-07") == nil)
        #expect(try severity("CC-380-3", part: "4", act: "2026-03-08") == "GRAVE")
        #expect(try severity("CC-247-1", part: "1", act: "2027-01-01") == "MINOR")
        #expect(code("CC-247-1", of: "article")?.attribute("text") == [])
        #expect(try !isOutsideLimits(10 * 4_325, "AC-407-1", act: "2026-08-19"))
        #expect(try isOutsideLimits(10 * 4_325, "AC-407-1", act: "2026-08-20"))
        #expect(try isOutsideLimits(41 * 4_325, "AC-407-1", act: "2026-08-19"), "the harsher limit is not retroactive")
        #expect(try isOutsideLimits(95 * 4_325, "AC-407-1", act: "2026-08-20"), "the nation's own limit stays")
        #expect(code("AC-407-2", of: "adm_article")?.attribute("part_count") == ["8"], "a later amendment follows")
    }

    @Test(arguments: [(1, "GRAVE"), (9, "MINOR")])
    mutating func anOwnSeverityReachesEarlierActsOnlyIfItIsOlderThanTheAmendment(month: Int, earlier: String) throws {
        source.from = Day(year: 2026, month: month, day: 1)
        try change("code_lists.json", after: #""CC-316""#, #""MINOR""#, to: #""GRAVE""#)
        try renew()
        #expect(kept == ["code_lists.json article CC-316"])
        #expect(try severity("CC-316", part: "3", act: "2026-08-19") == earlier)
        #expect(try severity("CC-316", part: "3", act: "2026-08-20") == "GRAVE")
    }

    @Test(arguments: [("2027", 4_693), ("MCI-27", 4_700)])
    mutating func aNewYearEditionKeepsItsIndexAndHolidays(name: String, index: Int) throws {
        let year = #""from":"2027-01-01","to":"2027-12-31","with":{"tenge":["\#(index)"]}"#
        try add(#"{"code":"\#(name)",\#(Self.labels),\#(year)}"#, to: "codes", in: "code_lists.json", after: #""mci""#)
        try add(#"["2028-01-03","observed","Own","Өз","Своё"]"#, to: "days", in: "calendar.json")
        try renew()
        #expect(edition.codeList("mci")?.codes.map(\.code).sorted() == ["2024", "2025", "2026", "2027"])
        #expect(try !isOutsideLimits(100 * index, "AC-407-1", act: "2027-01-01"))
        #expect(try isOutsideLimits(100 * index + 1, "AC-407-1", act: "2027-01-01"))
        #expect(edition.calendar.adding(workingDays: 1, to: Day(year: 2027, month: 12, day: 31)).text == "2028-01-04")
    }

    // MARK: Rules, fields and registers

    @Test mutating func changedRulesAndCardsGetTheRelaxedRequirements() throws {
        try change("rules.json", #""a search without ground, initiator, date or measure""#, to: #""incomplete""#)
        try add(
            #"{"if":["not",["present","priority"]],"path":"priority"}"#, to: "when", in: "rules.json", after: #""V401""#
        )
        try change("WN-1.json", #""term":1"#, to: #""term":2"#)
        try change("WN-1.json", #""Scope""#, to: #""Reach""#)
        try change("CONSENT.json", after: #""path":"valid_to""#, #""labels":[""#, to: #""labels":["Own: "#)
        try renew()
        #expect(Set(kept).isSuperset(of: ["rules.json V401", "WN-1.json", "WN-1.json 105"]), "\(kept)")
        #expect(edition.rule("V401")?.message.en == "incomplete")
        #expect(try errors("WN-1", ["measure": nil, "scope": nil, "armed": .flag(true)]) == [])
        #expect(try errors("WN-1", ["priority": nil]) == ["V401 priority"])
        #expect(try errors("CN-1", ["valid_to": nil]) == [])
        #expect(edition.kind("WN-1")?.term == (try source.load().kind("WN-1")?.term))
    }

    @Test mutating func theRulesForOffencesLeaveOutAFieldThatTheNationDefinedInAnotherWay() throws {
        try addField(950, "stage", "flag", to: "CR-1")
        try renew()
        let rules = try #require(try source.renewed().source.load().offences)
        #expect(rules.registrations.unfinished.column == nil && rules.registrations.duplicate.column != nil)
    }

    @Test mutating func aRegisterWithOwnCausesGetsTheNewExits() throws {
        let cause = #""effect":"end","state":"ENDED","if":["in","outcome","WARN"],"scope":"record","who":"party:1""#
        let type = #"{"code":"14""#
        try add(#"{"kind":"AD-1",\#(cause),"day":"decision_at"}"#, to: "causes", in: "account_types.json", after: type)
        try change("account_types.json", after: type, #""day":"paid""#, to: #""day":"doc_date""#)
        let (own, released) = (
            causes("14", in: try source.load()), causes("14", in: try ReleasedLaw.catalogue(at: 7).newest)
        )
        try renew()
        #expect(kept == ["account_types.json 14"])
        let (renewed, present) = (causes("14", in: edition), causes("14", in: base.newest))
        #expect(present.count > released.count && renewed.count == present.count + 1)
        #expect(renewed.first == own.first)
        #expect(renewed.count { !present.contains($0) } == 2)
    }

    /// A search that ends by limitation has not found the missing person.
    @Test(arguments: [#"["present","started"]"#, #"["all",["present","missing_ref"],["present","started"]]"#])
    mutating func aChangedConditionGetsTheNewException(condition: String) throws {
        let cause = #""kind":"UP-2","effect":"end","state":"FOUND-A","if":"#
        try change("account_types.json", cause + #"["present","missing_ref"]"#, to: cause + condition)
        try renew()
        let text = String(decoding: try #require(source.renewed().source.files["account_types.json"]), as: UTF8.self)
        let merged = try #require(text.firstRange(of: cause).map { text[$0.upperBound...].prefix { $0 != "}" } })
        #expect(merged.contains(#"["present","started"]"#) && merged.contains("LIMITATION"), "\(merged)")
    }

    @Test mutating func aReformattedEditionTakesThePresentTextWhole() throws {
        for name in ["WN-1.json", "CONSENT.json", "account_types.json", "blocks.json"] {
            let text = String(decoding: try #require(source.files[name]), as: UTF8.self)
            source.files[name] = Array(try JSONValue(parsing: text).text.utf8)
        }
        try renew()
        #expect(kept == [])
        #expect(edition.accountTypes == base.newest.accountTypes)
        #expect(edition.kinds.map(\.fields) == base.newest.kinds.map(\.fields))
    }

    // MARK: Collisions

    @Test(arguments: ["flag", "text:10"]) mutating func anOwnFieldOfTheSamePathStays(type: String) throws {
        try addField(108, "armed", type, to: "WN-1")
        try addField(119, "search_case_no", "integer:0..9", to: "WN-1")
        try addField(107, "outcome", "text:10", to: "UP-2")
        try addField(104, "released", "flag", to: "AD-2")
        try renew()
        #expect(edition.kind("WN-1")?.field(path: "armed")?.number == 108)
        #expect(try errors("WN-1", ["measure": nil, "convicted_before": .flag(true)]) == [])
        #expect(try severity("CC-316", part: "3", act: "2026-08-20") == "MEDIUM")
    }

    @Test mutating func aNewFieldLeavesItsNumberToTheNation() throws {
        let present = try #require(base.newest.kind("WN-1"))
        let (armed, ethnicity) = (present.field(path: "armed"), present.field(path: "person.ethnicity"))
        try addField(Int(try #require(armed).number), "own_mark", "day", to: "WN-1")
        try addField(Int(try #require(ethnicity).number), "own_day", "day", to: "WN-1")
        try renew()
        let kind = try #require(edition.kind("WN-1"))
        #expect(kind.field(path: "own_mark")?.number == armed?.number)
        #expect(kind.field(path: "armed")?.placement == .person(slot: 1))
        #expect(kind.field(path: "person.ethnicity")?.placement == .person(slot: 1))
        #expect(try errors("WN-1", ["armed": .flag(true), "own_mark": .text("2026-03-01")]) == [])
    }

    @Test mutating func anOwnCodeKeepsItsCauseAndNeedsNoNewField() throws {
        let type = #"{"code":"14""#
        try add(#"{"code":"RELEASED",\#(Self.labels)}"#, to: "codes", in: "code_lists.json", after: #""fine_state""#)
        try add(#"["RELEASED","Own","Өз","Своё",1,2]"#, to: "states", in: "account_types.json", after: type)
        let cause = #""state":"RELEASED","if":["in","state","RELEASED"],"scope":"ref:decision_ref","who":"scope""#
        try add(
            #"{"kind":"AD-2","effect":"end",\#(cause),"day":"doc_date"}"#, to: "causes", in: "account_types.json",
            after: type)
        let own = try #require(causes("14", in: try source.load()).first)
        try renew()
        #expect(code("RELEASED", of: "fine_state")?.labels.en == "Own")
        #expect(causes("14", in: edition).filter { $0.kind == "AD-2" && $0.effect == own.effect } == [own])
        #expect(try errors("AD-2", ["state": .text("RELEASED")]) == [])
    }

    @Test mutating func anOwnRuleAndListKeepTheirNames() throws {
        let words = #""message":["Own","Өз","Своё"],"remedy":["Own","Өз","Своё"]"#
        let rule = #"{"code":"V520","severity":"W","scope":"document","kinds":["WN-1"],"basis":"A",\#(words)}"#
        try add(rule, to: "rules", in: "rules.json")
        let list = #"{"name":"helpless_outcome",\#(Self.labels),"codes":[{"code":"IDENT",\#(Self.labels)}]}"#
        try add(list, to: "lists", in: "code_lists.json")
        try renew()
        #expect(edition.rule("V520")?.message.en == "Own")
        #expect(edition.rule("V520-8")?.message == (try #require(base.newest.rule("V520")).message))
        let day = source.from
        #expect(edition.codeList("helpless_outcome")?.codes.filter { $0.isValid(on: day) }.map(\.labels.en) == ["Own"])
        let name = try #require(edition.kind("UP-2")?.field(path: "outcome")?.codeList)
        #expect(edition.codeList(name)?.codes == base.newest.codeList("helpless_outcome")?.codes)
    }
}
