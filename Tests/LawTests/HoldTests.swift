import Law
import Testing

/// Tests of what the built-in rules about one document hold of a card.
struct HoldTests {
    private var desk: Desk
    private var edition: Edition { desk.catalogue.newest }

    init() throws { desk = try Desk() }

    private typealias Change = (String, JSONValue?)

    /// Returns articles from texts such as `CC-190/3/2`: code, part and point.
    private static func articles(_ citations: String...) -> Change {
        let elements = citations.map { citation in
            let texts = citation.split(separator: "/").map { JSONValue.text(String($0)) }
            return JSONValue.object(zip(["code", "part", "point"], texts).map { (name: $0, value: $1) })
        }
        return ("articles", .array(elements))
    }

    private static func marks(_ codes: String...) -> Change { ("marks", .array(codes.map { .text($0) })) }

    private mutating func accepted(_ kind: String, _ changes: [Change]) throws -> CheckedDocument {
        let document = changes.reduce(try desk.example(kind)) { $0.setting($1.0, $1.1) }
        let checked: CheckedDocument? = if case .accepted(let checked) = desk.check(document) { checked } else { nil }
        let codes = desk.codes(document)
        return try #require(checked, "\(codes)")
    }

    private func holds(of card: CheckedDocument) -> [Hold] {
        edition.holds(in: card.valuesByField, of: card.kind, received: card.received)
    }

    /// Returns the code of each hold, followed by `card` or the held paths. Checks that the sender is told.
    private mutating func held(_ kind: String, _ changes: Change...) throws -> [String] {
        let card = try accepted(kind, changes)
        let holds = holds(of: card)
        let told = card.warnings.filter { $0.holds != nil }.map(\.code)
        #expect(told.sorted() == holds.map(\.code).sorted())
        return holds.map { hold in
            let paths = hold.heldFields.compactMap { card.kind.field($0)?.path }.sorted()
            return ([hold.code] + (hold.extent == .card ? ["card"] : paths)).joined(separator: " ")
        }
    }

    private mutating func counted(_ path: String, _ kind: String, _ changes: Change...) throws -> [Value] {
        let card = try accepted(kind, changes)
        let values = card.kind.values(card.valuesByField, without: holds(of: card), in: edition)
        return values[try #require(card.kind.field(path: path)).number].map(\.value)
    }

    @Test func everyRuleThatLetsACardInSaysWhatItHolds() {
        // Swift code makes warnings of these errors.
        let eased = ["V002", "V009", "V010", "V106", "V112", "V808"]
        let asked = edition.rules.filter { edition.acceptsCards(breaking: $0) || eased.contains($0.code) }
        #expect(asked.count > 100)
        #expect(asked.filter { $0.holds == nil }.map(\.code) == [])
    }

    @Test mutating func noExampleIsHeld() throws {
        for kind in edition.kinds { #expect(try held(kind.code) == [], "\(kind.code)") }
    }

    @Test(arguments: ["CR-1", "CR-2", "CT-1"], ["CORR", "TERR", "EXTR", "LAUN", "SEXMIN"])
    mutating func aStrayMarkIsHeldAlone(kind: String, mark: String) throws {
        #expect(try held(kind, Self.marks(mark, "GROUP")) == ["V209 marks"])
        #expect(try counted("marks", kind, Self.marks(mark, "GROUP")) == [.text("GROUP")])
    }

    @Test mutating func aMarkThatTheArticleAllowsCountsBesideStrayOnes() throws {
        let marks = Self.marks("CORR", "TERR", "SEXMIN")
        #expect(try counted("marks", "CT-1", Self.articles("CC-366/2"), marks) == [.text("CORR")])
        #expect(try held("CT-1", Self.articles("CC-366/2"), marks) == ["V209 marks"])
        #expect(try held("CT-1", Self.articles("CC-188/1", "CC-122/1"), Self.marks("SEXMIN")) == [])
        #expect(try held("CT-1", Self.articles("CC-999"), Self.marks("TERR")) == ["V209 marks", "V213 articles"])
    }

    @Test(arguments: [("CORR", "AC-677"), ("TERR", "AC-477"), ("EXTR", "AC-490")])
    mutating func anAdministrativeMarkNeedsItsArticle(mark: String, article: String) throws {
        #expect(try held("AD-1", Self.marks(mark)) == ["V209 marks"])
        let warned: [Change] = [("outcome", .text("WARN")), ("fine", nil), Self.marks(mark), Self.articles(article)]
        let card = try accepted("AD-1", warned)
        #expect(holds(of: card) == [])
    }

    @Test mutating func aSuspectIsMarkedOnlyWithAVictimUnderAge() throws {
        let (rape, mark) = (Self.articles("CC-120/1"), Self.marks("SEXMIN"))
        #expect(try held("CR-2", rape, mark) == ["V208 marks"])
        #expect(try held("CR-2", rape, mark, ("victim_age", .number("15"))) == [])
        #expect(try held("CR-2", Self.articles("CC-124/1"), mark) == [])
    }

    @Test mutating func aMissingMarkIsADoubt() throws {
        let bribe = Self.articles("CC-366/2")
        #expect(try held("CR-2", bribe, Self.marks("GROUP")) == ["V217 marks"])
        #expect(try counted("marks", "CR-2", bribe, Self.marks("GROUP")) == [.text("GROUP")])
        // A verdict with other marks only would close the person's entry in the register of corruption.
        #expect(try counted("marks", "CT-1", bribe, Self.marks("GROUP")) == [])
    }

    @Test(arguments: ["CR-1", "CT-1"])
    mutating func aDisputedSeverityIsHeldAlone(kind: String) throws {
        let grave: Change = ("severity", .text("ESPGRAVE"))
        #expect(try held(kind, grave) == ["V202 severity"])
        #expect(try held(kind, grave, Self.articles("CC-188")) == ["V202 severity"])
        #expect(try held(kind, ("severity", .text("GRAVE")), Self.articles("CC-188")) == [])
    }

    @Test mutating func theCardWinsWhereTheListIsUncertain() throws {
        let part = try #require(edition.codeList("article")?.code("CC-119")?.parts?.first { $0.number == "3" })
        let other = try #require(part.attribute("severity_else")?.first)
        #expect(try held("CR-1", Self.articles("CC-119/3"), ("severity", .text(other))) == [])
        #expect(try held("CR-1", Self.articles("CC-119/3"), ("severity", .text("MISD"))) == ["V202 severity"])
        #expect(try held("CR-1", Self.articles("CC-999"), ("severity", .text("ESPGRAVE"))) == ["V213 articles"])
        #expect(try held("CR-1", Self.articles("CC-197"), ("severity", .text("MINOR"))) == [])
        let old: Change = ("event_date", .text("2012-05-05"))
        #expect(try held("CT-1", old, Self.articles("CC97-311"), Self.marks("CORR")) == [])
        #expect(try held("CR-1", Self.marks("DRUG", "ROAD")) == [])
    }

    @Test mutating func anAmbiguousCodeHoldsWhatFollowsFromTheArticle() throws {
        let (old, theft): (Change, Change) = (("event_date", .text("2014-05-05")), Self.articles("175"))
        #expect(try held("CT-1", old, theft) == [])
        #expect(
            try held("CT-1", old, theft, Self.marks("TERR"), ("severity", .text("GRAVE"))) == ["V214 marks severity"])
        let days: (Change, Change) = (("act_from", .text("2014-05-05")), ("act_to", .text("2014-05-05")))
        #expect(try held("CR-1", old, days.0, days.1, theft) == ["V214 articles marks severity"])
    }

    @Test(arguments: ["CC-197", "CC97-175"])
    mutating func nobodyIsConvictedUnderAnArticleThatWasNotInForce(article: String) throws {
        #expect(try held("CT-1", Self.articles(article)) == ["V214 articles marks severity"])
        #expect(try held("CR-2", Self.articles(article)) == ["V214 articles marks"])
        #expect(try held("CR-2", Self.articles(article), ("status", .text("VICT"))) == [])
    }

    @Test(arguments: ["CR-2", "CT-1", "AD-1"])
    mutating func aChildBelowTheAgeOfLiabilityIsNotAccused(kind: String) throws {
        #expect(try held(kind, ("person.birth_date", .text("2016-07-07")), Self.marks("MINOR")) == ["V111 card"])
        #expect(try held(kind, ("person.birth_date", .text("2009-01-07")), Self.marks("MINOR")) == [])
    }

    @Test mutating func anAbsurdFineLeavesTheSums() throws {
        #expect(try counted("fine.tenge", "AD-1").count == 1)
        for amount in ["4325000000.00", "1.00"] {
            #expect(try held("AD-1", ("fine.amount", .text(amount))) == ["V502 fine.amount"])
            #expect(try counted("fine.tenge", "AD-1", ("fine.amount", .text(amount))) == [])
        }
    }

    @Test mutating func aDoubtfulExclusionAFarPlaceAndAFarDayOfForceAreHeld() throws {
        let death: [Change] = [
            ("injury", .text("DEAD-30")), ("died_at", .text("2026-08-01")), ("doc_date", .text("2026-08-02")),
        ]
        #expect(try held("RA-2", death[0], death[1], death[2]) == [], "the form itself counts the person as injured")
        #expect(
            try held("RA-1", ("exclusion", .text("OFF-ROAD")), ("road_kind", .text("DISTRICT"))) == ["V608 exclusion"])
        #expect(try held("CR-1", ("lat", .text("43.25")), ("lon", .text("76.9"))) == ["V606 lat lon settlement"])
        #expect(try held("CT-1", ("court.in_force", .text("2062-03-03"))) == ["R325 court.in_force"])
    }

    @Test mutating func aFindingHoldsAfterItsValuesAreGone() throws {
        let card = try accepted("CT-1", [])
        let hold = edition.hold(
            code: "V111", path: "person.birth_date", in: Values([]), of: card.kind, received: card.received)
        #expect(hold?.extent == .card)
        for (code, path) in [("V215", "articles"), ("V606", "region")] {
            let hold = edition.hold(
                code: code, path: path, in: card.valuesByField, of: card.kind, received: card.received)
            #expect(hold == nil)
        }
    }
}
