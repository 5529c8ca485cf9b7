import Law
import Testing

/// Checks the findings about cards that end a matter of somebody else, of nobody, too early or in two ways (R310 to
/// R313, R319, R321, R326, R327).
struct MisplacedCardTests {
    private var desk: Desk
    private var nation: SmallNation

    init() throws {
        desk = try Desk()
        nation = SmallNation(edition: desk.catalogue.newest)
    }

    private func found(_ own: NationRecord, beside others: NationRecord..., codes: Set<String>) -> [String] {
        var nation = nation
        nation.all = [own] + others
        return NationalRules.findings(
            about: own, in: nation, edition: nation.edition, today: Day(year: 2026, month: 12, day: 1)
        ).map(\.code).filter(codes.contains)
    }

    private static let sister: [(String, JSONValue?)] = [
        ("person.iin", .text("900101200010")), ("person.birth_date", .text("1990-01-01")),
    ]

    @Test func aSentenceNeedsAConvictionOfThePerson() throws {
        var suite = self
        let event = try suite.desk.record("CT-2", [])
        let act = try suite.desk.record("CT-1", [])
        #expect(suite.found(event, codes: ["R310"]) == ["R310"])
        #expect(suite.found(event, beside: act, codes: ["R310"]) == [])
        let other = try suite.desk.record("CT-2", [("case_no", .text("263900031000018"))])
        #expect(suite.found(other, beside: act, codes: ["R310"]) == ["R310"])
        let acquitted = try suite.desk.record("CT-1", [("outcome", .text("ACQ"))])
        #expect(suite.found(event, beside: acquitted, codes: ["R310"]) == ["R310"])
    }

    @Test(arguments: ["ACQ", "TERM"])
    func aDecisionAboutSomebodyWhomTheCaseDoesNotNameIsFound(outcome: String) throws {
        var suite = self
        let cleared = try suite.desk.record("CT-1", [("outcome", .text(outcome))])
        let decided = try suite.desk.record("CR-3", [("decision", .text("TERM-R"))])
        for card in [cleared, decided] {
            suite.nation.entries = [:]
            #expect(suite.found(card, codes: ["R311"]) == ["R311"])
            suite.nation.entries = ["1": [NationAccount(scope: "#263900031000017", state: "TERM")]]
            #expect(suite.found(card, codes: ["R311"]) == [])
            suite.nation.entries = ["1": [NationAccount(scope: "#263900031000018", state: "SUSP")]]
            #expect(suite.found(card, codes: ["R311"]) == ["R311"], "the person is suspect in another case")
        }
        let day = Day(year: 2026, month: 6, day: 5)
        suite.nation.entries = ["1": [NationAccount(scope: "#263900031000018", state: "ACQ", ended: day)]]
        #expect(suite.found(cleared, codes: ["R311"]) == [], "the act has ended the entry of a joined case")
        let suspended = try suite.desk.record("CR-3", [])
        #expect(suite.found(suspended, codes: ["R311"]) == [])
    }

    @Test func aJoinWithoutItsMainCaseIsFound() throws {
        var suite = self
        let join = try suite.desk.record("CR-3", [("decision", .text("JOIN"))])
        let duplicate = try suite.desk.record("CR-3", [("decision", .text("JOIN")), ("decision_code", .text("2031"))])
        let alone = try suite.desk.record("CR-1", [])
        let joined = try suite.desk.record("CR-1", [("joined_case_no", .text("263900031000018"))])
        #expect(suite.found(join, beside: alone, codes: ["R326"]) == ["R326"])
        #expect(suite.found(join, beside: joined, codes: ["R326"]) == [])
        #expect(suite.found(duplicate, beside: alone, codes: ["R326"]) == [])
    }

    @Test func aMainCaseThatIsUnregisteredOrTheCaseItselfIsFound() throws {
        var suite = self
        let (own, other) = (JSONValue.text("263900031000017"), JSONValue.text("263900031000018"))
        let joined = try suite.desk.record("CR-1", [("joined_case_no", other)])
        let circular = try suite.desk.record("CR-1", [("doc_id", .text("b")), ("joined_case_no", own)])
        let main = try suite.desk.record("CR-1", [("doc_id", .text("c")), ("case_no", other)])
        #expect(suite.found(joined, codes: ["R327"]) == ["R327"])
        #expect(suite.found(joined, beside: main, codes: ["R327"]) == [])
        #expect(suite.found(circular, codes: ["R327"]) == ["R327"])
        #expect(suite.found(circular, beside: joined, codes: ["R327"]) == ["R327"])
        #expect(suite.found(main, codes: ["R327"]) == [])
    }

    /// If a termination names a person, R311 reports it.
    @Test func aDecisionInACaseThatNoCardRegistersIsFound() throws {
        var suite = self
        func ending(_ decision: String, registered: String = "2026-03-03") throws -> NationRecord {
            try suite.desk.record(
                "CR-3", [("decision", .text(decision)), ("per_person", nil), ("registered_on", .text(registered))])
        }
        for decision in ["TERM-R", "TERM-N", "JOIN", "TRANS", "RESUME"] {
            #expect(suite.found(try ending(decision), codes: ["R321"]) == ["R321"], "\(decision)")
        }
        #expect(suite.found(try ending("COURT"), codes: ["R321"]) == [])
        let named = try suite.desk.record("CR-3", [("decision", .text("TERM-R"))])
        #expect(suite.found(named, codes: ["R311", "R321"]) == ["R311"])
        let old = try ending("TERM-R", registered: "2023-12-29")
        #expect(suite.found(old, codes: ["R321"]) == [], "the case is older than the first edition")

        let ended = try ending("TERM-R")
        let (number, other) = (JSONValue.text("263900031000017"), JSONValue.text("263900031000018"))
        let cards = [
            try suite.desk.record("CR-1", []), try suite.desk.record("CR-2", []),
            try suite.desk.record("CR-1", [("case_no", other), ("joined_case_no", number)]),
            try suite.desk.record("CR-2", [("case_no", other), ("former_case_no", number)]),
        ]
        for card in cards { #expect(suite.found(ended, beside: card, codes: ["R321"]) == [], "\(card.values)") }
        let elsewhere = try suite.desk.record("CR-1", [("case_no", other)])
        #expect(suite.found(ended, beside: elsewhere, codes: ["R321"]) == ["R321"])
    }

    /// A territory with an older program accepts such a card. The offence of another case has the same text.
    @Test func aDecisionInACaseWithoutANumberIsFound() throws {
        var suite = self
        func unnumbered(_ kind: String, _ changes: [(String, JSONValue?)] = []) throws -> NationRecord {
            var card = try suite.desk.record(kind, changes)
            let field = try #require(suite.nation.edition.kind(kind)?.field(path: "case_no"))
            card.values = card.values.replacing(by: [FieldValue(field: field.number, value: .text("б/н"))])
            return card
        }
        let ended = try unnumbered("CR-3", [("decision", .text("TERM-R")), ("per_person", nil)])
        let (offence, suspect) = (try unnumbered("CR-1"), try unnumbered("CR-2"))
        #expect(suite.found(ended, beside: offence, suspect, codes: ["R321"]) == ["R321"])
    }

    @Test func twoEndsOfOneSearchAreFound() throws {
        var suite = self
        let found = try suite.desk.record("WN-2", [])
        func other(_ outcome: String, of search: String = "POL-KZ-39/wn1-000004") throws -> NationRecord {
            try suite.desk.record(
                "WN-2",
                [("doc_id", .text("second")), ("outcome", .text(outcome)), ("start_ref", .text(search))])
        }
        #expect(suite.found(found, beside: try other("CANCEL"), codes: ["R312"]) == ["R312"])
        #expect(suite.found(found, beside: try other("DETAINED"), codes: ["R312"]) == [])
        #expect(suite.found(found, beside: try other("CANCEL", of: "POL-KZ-39/wn1-5"), codes: ["R312"]) == [])
    }

    private mutating func end(_ id: String, reasons: String...) throws -> NationRecord {
        try desk.record(
            "WN-2", [("doc_id", .text(id)), ("outcome", nil), ("reasons", .array(reasons.map(JSONValue.text)))])
    }

    @Test func codedReasonsThatMeanDeadAndAliveAreFound() throws {
        var suite = self
        let (dead, detained) = (try suite.end("a", reasons: "122", "143"), try suite.end("b", reasons: "121"))
        let arrested = try suite.end("c", reasons: "110")
        #expect(suite.found(dead, beside: detained, codes: ["R312"]) == ["R312"])
        #expect(suite.found(detained, beside: dead, codes: ["R312"]) == ["R312"])
        #expect(suite.found(detained, beside: arrested, codes: ["R312"]) == [])
    }

    @Test func aDebtorsReasonEndsNoCriminalSearch() throws {
        var suite = self
        let notice = try suite.desk.record("WN-1", [])
        let (civil, both) = (try suite.end("a", reasons: "220"), try suite.end("b", reasons: "220", "121"))
        #expect(suite.found(civil, beside: notice, codes: ["R324"]) == ["R324"])
        #expect(suite.found(both, beside: notice, codes: ["R324"]) == [])
    }

    @Test func aMergedSearchNeedsTheSearchThatContinues() throws {
        var suite = self
        let merged = try suite.desk.record("WN-2", [("outcome", .text("MERGED")), ("merged_into_no", .text("R-17"))])
        for (number, expected) in [("R-17", []), ("R-18", ["R335"])] {
            let other = try suite.desk.record("WN-1", [("doc_id", .text("b")), ("search_case_no", .text(number))])
            #expect(suite.found(merged, beside: other, codes: ["R335"]) == expected)
        }
    }

    @Test(arguments: [
        ("MISS", false, "2016-03-01", false), ("MISS", false, "2016-03-02", true), ("MISS", false, "2020-03-01", true),
        ("MISS", true, "2016-03-01", true), ("LOST", false, "2023-03-01", false), ("LOST", false, "2023-03-02", true),
    ])
    func anEndBeforeTheLimitationIsFound(kind: String, isCriminal: Bool, start: String, isEarly: Bool) throws {
        var suite = self
        let search = try suite.desk.record(
            "MS-1",
            [
                ("missing_kind", .text(kind)), ("criminal_search", .flag(isCriminal)), ("last_seen_at", .text(start)),
                ("search_case_opened", .text(start)), ("event_date", .text(start)),
            ])
        let end = try suite.desk.record(
            "MS-2",
            [
                ("start_ref", .text("\(search.sender)/\(search.document)")), ("outcome", .text("LIMITATION")),
                ("date", .text("2026-03-02")), ("started", nil),
            ])
        #expect(suite.found(end, beside: search, codes: ["R336"]) == (isEarly ? ["R336"] : []))
    }

    /// A court act can convict a person of one offence, and acquit of another. It needs one card.
    @Test func twoOutcomesOfOneCourtActAreFound() throws {
        var suite = self
        let act = try suite.desk.record("CT-1", [])
        func other(_ outcome: String, on day: String? = nil) throws -> NationRecord {
            let date: [(String, JSONValue?)] = day.map { [("court.act_date", .text($0))] } ?? []
            return try suite.desk.record("CT-1", [("doc_id", .text("second")), ("outcome", .text(outcome))] + date)
        }
        #expect(suite.found(act, beside: try other("ACQ"), codes: ["R312"]) == ["R312"])
        #expect(suite.found(act, beside: try other("CONV"), codes: ["R312"]) == [])
        #expect(suite.found(act, beside: try other("ACQ", on: "2026-06-04"), codes: ["R312"]) == [], "another act")
    }

    private mutating func decided(_ decision: String, _ day: String) throws -> NationRecord {
        try desk.record(
            "CR-3",
            [("doc_id", .text(decision + day)), ("decision", .text(decision)), ("decision_date", .text(day))])
    }

    /// A decision that clears a person can follow one that does not. Otherwise one of the two cards is wrong.
    @Test func twoOutcomesOfOneCaseForAPersonAreFoundOnce() throws {
        var suite = self
        let cleared = try suite.decided("TERM-R", "2026-03-05")
        for (day, isFound) in [("2026-03-04", false), ("2026-03-05", true), ("2026-03-06", true)] {
            let other = try suite.decided("TERM-N", day)
            #expect(suite.found(cleared, beside: other, codes: ["R312"]) == (isFound ? ["R312"] : []), "\(day)")
            #expect(suite.found(other, beside: cleared, codes: ["R312"]) == [], "\(day)")
            let resumed = try suite.decided("RESUME", "2026-03-06")
            #expect(suite.found(cleared, beside: other, resumed, codes: ["R312"]) == [], "\(day)")
        }
        let again = try suite.decided("TERM-R", "2026-03-06")
        #expect(suite.found(cleared, beside: again, codes: ["R312"]) == [])
    }

    /// The suspect's card is from 5 March.
    @Test func aCaseThatEndsBeforeAnybodyIsSuspectedIsFound() throws {
        var suite = self
        let suspect = try suite.desk.record("CR-2", [])
        let early = try suite.decided("TERM-N", "2026-03-04")
        #expect(suite.found(early, beside: suspect, codes: ["R319"]) == ["R319"])
        let sameDay = try suite.decided("TERM-N", "2026-03-05")
        #expect(suite.found(sameDay, beside: suspect, codes: ["R319"]) == [])
        let resumed = try suite.decided("RESUME", "2026-03-05")
        #expect(suite.found(early, beside: suspect, resumed, codes: ["R319"]) == [])
        let moved = try suite.desk.record("CR-2", [("former_case_no", .text("263900031000018"))])
        #expect(suite.found(early, beside: moved, codes: ["R319"]) == [])
    }

    @Test func theCardOfAnotherMissingPersonIsFound() throws {
        var suite = self
        let patient = try suite.desk.record("UP-2", [])
        let missing = try suite.desk.record("MS-1", [])
        #expect(suite.found(patient, beside: missing, codes: ["R313"]) == [])
        let sister = try suite.desk.record("MS-1", Self.sister)
        #expect(suite.found(patient, beside: sister, codes: ["R313"]) == ["R313"])
    }

    /// A court returned the case, or it was resumed. So the person is truly accused again.
    @Test func aStatusThatGoesBackWithTheCaseIsNoFinding() throws {
        var suite = self
        let accused = try suite.desk.record("CR-2", [("status", .text("ACCU"))], at: 5)
        let defendant = try suite.desk.record("CR-2", [("doc_id", .text("first")), ("status", .text("DEF"))], at: 1)
        #expect(suite.found(accused, beside: defendant, codes: ["V207"]) == ["V207"])
        let returned = try suite.desk.record("CT-1", [("outcome", .text("RETURN"))], at: 3)
        #expect(suite.found(accused, beside: defendant, returned, codes: ["V207"]) == [])
        let resumed = try suite.desk.record("CR-3", [("decision", .text("RESUME"))], at: 3)
        #expect(suite.found(accused, beside: defendant, resumed, codes: ["V207"]) == [])
    }
}
