import Law
import Testing

/// The articles of both codes, and what follows from their parts.
struct ArticleTests {
    private var desk: Desk
    private var edition: Edition { desk.catalogue.newest }
    private let day = Day(year: 2026, month: 3, day: 3)

    init() throws { desk = try Desk() }

    /// Returns articles from texts such as `190/3/2`: number, part and point.
    private func articles(_ citations: [String]) -> JSONValue {
        .array(
            citations.map { citation in
                let texts = citation.split(separator: "/").map { JSONValue.text(String($0)) }
                return .object(zip(["code", "part", "point"], texts).map { (name: $0, value: $1) })
            })
    }

    private func card(_ kind: String, _ citations: String...) throws -> JSONValue {
        try desk.example(kind).setting("articles", articles(citations)).setting("severity", nil)
    }

    private mutating func accepted(_ document: JSONValue) throws -> CheckedDocument {
        let outcome = desk.check(document)
        let checked: CheckedDocument? = if case .accepted(let checked) = outcome { checked } else { nil }
        let codes = checked == nil ? desk.codes(document) : []
        return try #require(checked, "\(codes)")
    }

    private func words(_ path: String, of card: CheckedDocument) -> [String] {
        let found = card.kind.member(path: path).map { FieldPath(field: $0.0.number, member: $0.1.number) }
        let field = found ?? FieldPath(field: card.kind.field(path: path)?.number ?? 0)
        return field.values(in: card.valuesByField).compactMap { if case .text(let word) = $0 { word } else { nil } }
    }

    @Test func theListsHaveEveryArticleOfBothCodes() throws {
        let criminal = try #require(edition.codeList("article")).codes
        let inForce = criminal.filter { $0.to == nil && !$0.attribute("chapter").isEmpty }
        #expect(inForce.count == 388 && criminal.count == 404)
        #expect(inForce.reduce(0) { $0 + max(1, $1.parts?.count { $0.to == nil } ?? 0) } == 1_053)
        let administrative = try #require(edition.codeList("adm_article")).codes
        #expect(administrative.count { $0.to == nil } == 657 && administrative.count == 705)
        for code in criminal + administrative {
            #expect(code.labels.en.allSatisfy { $0.isASCII || $0 == "–" }, "\(code.code)")
            #expect(code.labels.kk != code.labels.ru || code.labels.ru.count < 12, "\(code.code)")
        }
    }

    @Test mutating func everyPartIsRegisteredWithoutAFindingAndGetsItsSeverity() throws {
        let example = try card("CR-1")
        var counts: [String: Int] = [:]
        for code in try #require(edition.codeList("article")).codes where code.to == nil && code.from == nil {
            let parts = try #require(code.parts).filter { $0.to == nil }.map { "/" + $0.number }
            for part in parts.isEmpty ? [""] : parts {
                let checked = try accepted(example.setting("articles", articles([code.code + part])))
                #expect(checked.warnings.isEmpty, "\(code.code)\(part)")
                counts[words("severity", of: checked).first ?? "none", default: 0] += 1
            }
        }
        #expect(counts == ["MISD": 149, "MINOR": 177, "MEDIUM": 279, "GRAVE": 328, "ESPGRAVE": 113, "none": 2])
    }

    @Test func everyArticleInForceIsFoundByItsNumberAndByEachTitle() throws {
        for name in ["article", "adm_article"] {
            let list = try #require(edition.codeList(name))
            for code in list.codes where code.to == nil {
                let number = String(code.code.dropFirst(list.numberPrefix.count))
                for text in [number, code.labels.en, code.labels.kk, code.labels.ru.uppercased()] {
                    #expect(list.code(reading: text, on: day) == code.code, "\(text)")
                }
            }
        }
    }

    @Test(arguments: [
        ("188-1 ч.2", "CC-188-1", "2"), ("Хулиганство, часть 3", "CC-293", "3"), ("ұрлық 2-бөлігі", "CC-188", "2"),
        ("хищение оружия", "CC-291", ""), ("188 (кража)", "CC-188", ""), ("побои", "CC-109-1", ""),
        ("клевета", "CC-130", ""), ("экстремистская группа", "CC-182", ""), ("ст. 380-3 ч. 1", "CC-380-3", "1"),
    ])
    mutating func anArticleIsReadFromItsNumberOrItsTitle(text: String, code: String, part: String) throws {
        let checked = try accepted(card("CR-1", text))
        #expect(words("articles.code", of: checked) == [code] && words("articles.part", of: checked).joined() == part)
    }

    @Test(arguments: ["угон", "нарушение правил", "190 кража", "188 2", "AC-73", "12345", "188-", "ст. 188 КоАП"])
    mutating func aTextThatNamesNoSingleArticleIsRefused(text: String) throws {
        #expect(desk.codes(try card("CR-1", text)) == ["V010 articles.code"])
    }

    @Test func aSearchFindsWordsInAnyOrderAndFormAndPutsExcludedArticlesLast() throws {
        let list = try #require(edition.codeList("article"))
        func found(_ text: String) -> [String] { list.codes(matching: text, on: day).map(\.code) }
        #expect(found("взятка") == ["CC-366", "CC-367", "CC-368", "CC-417"])
        #expect(found("188") == ["CC-188", "CC-188-1"] && found("КРАЖА ч.2") == ["CC-188"])
        #expect(found("bankruptcy") == ["CC-237", "CC-238", "CC-240"] && found("нет таких слов").isEmpty)
    }

    @Test(
        arguments: [
            (["188/3"], "GRAVE", []), (["187/1", "99/1", "188/2"], "ESPGRAVE", []), (["188/ч. 3"], "GRAVE", []),
            (["100"], "MEDIUM", []), (["100/1"], "MEDIUM", []), (["000"], "", []), (["99"], "ESPGRAVE", ["V215"]),
            (["188"], "", ["V215"]), (["188/77"], "", ["V216"]), (["100/2"], "MEDIUM", ["V216"]),
            (["999/1"], "", ["V213"]), (["188/2", "999"], "", ["V213"]), (["99/1", "999"], "ESPGRAVE", ["V213"]),
            (["197/1"], "", ["V214"]), (["293/4"], "", ["V214"]), (["24/3", "188/2"], "MEDIUM", []),
            (["24"], "", ["V213"]),
        ] as [([String], String, [String])])
    mutating func aSeverityIsStoredOnlyIfItIsCertain(citations: [String], severity: String, findings: [String]) throws {
        let checked = try accepted(card("CR-1").setting("articles", articles(citations)))
        #expect(words("severity", of: checked).joined() == severity && checked.warnings.map(\.code) == findings)
        let doubts = edition.doubts(about: checked.valuesByField, kind: checked.kind, accounted: day)
        #expect(doubts.map(\.code) == findings && findings.allSatisfy(edition.doubtCodes.contains))
    }

    @Test mutating func anotherSeverityIsStoredWithAFindingWhateverItsReason() throws {
        let murder = try card("CR-1", "99/1").setting("severity", .text("MISD"))
        for document in [murder, murder.setting("severity_reason", .text("QUAL"))] {
            let checked = try accepted(document)
            #expect(words("severity", of: checked) == ["MISD"] && checked.warnings.map(\.code) == ["V202"])
        }
    }

    @Test(arguments: [("174/1", "14"), ("256/1", "14"), ("188/2", "14"), ("297/1", "16"), ("188/1", "16")])
    mutating func aSuspectOfFifteenIsLiableByThePart(citation: String, age: String) throws {
        let suspect = try card("CR-2", citation).setting("person.birth_date", .text("2010-07-07"))
        let checked = try accepted(suspect.setting("marks", .array([.text("MINOR")])))
        #expect(words("liable_from", of: checked) == [age])
        #expect(checked.warnings.contains { $0.code == "V111" } == (age == "16"))
    }

    @Test(
        arguments: [
            ("190/1", [], false), ("190/3", [], true), ("190/3/1", [], false), ("190/3/1, 2", ["CORR"], true),
            ("190/4", [], true), ("218/3", ["LAUN"], true), ("218/3/1", ["CORR", "LAUN"], true),
            ("366/1", ["CORR"], true),
            ("120/1", [], false),
        ] as [(String, [String], Bool)])
    mutating func marksBelongToThePartOrPoint(citation: String, filled: [String], allowsCorruption: Bool) throws {
        for kind in ["CR-1", "CR-2", "CT-1"] {
            let checked = try accepted(card(kind, citation))
            let aboutArticles = checked.warnings.filter { ["articles", "marks", "severity"].contains($0.path) }
            #expect(words("marks", of: checked) == filled && aboutArticles.isEmpty, "\(kind)")
        }
        let marked = try accepted(card("CR-1", citation).setting("marks", .array([.text("CORR")])))
        #expect(words("marks", of: marked) == ["CORR"])
        #expect(marked.warnings.contains { $0.code == "V209" } == !allowsCorruption)
        #expect(marked.warnings.contains { $0.code == "V217" } == filled.contains("LAUN"))
    }

    /// A card of an earlier release has no `groups`, and keeps the entry that it had.
    @Test(arguments: [("190/1", true, true), ("190/1", false, false), ("190/4", true, false), ("218/3", false, true)])
    mutating func aConvictionUnderAPartWithoutCorruptionEndsTheEntry(citation: String, isNew: Bool, ends: Bool) throws {
        let act = try accepted(card("CT-1", citation))
        let added = ["groups", "marks"].compactMap { act.kind.field(path: $0)?.number }
        let values = Values(act.values.filter { isNew || !added.contains($0.field) })
        let rules = try #require(edition.accountType("9", on: day)).rules.filter { rule in
            if case .exclude = rule.effect { rule.kind == "CT-1" } else { false }
        }
        let context = ConditionContext(edition: edition, received: day)
        #expect(rules.contains { $0.condition.holds(over: values, in: context) } == ends)
    }

    @Test(
        arguments: [
            ("188/2", "", "188/3", ["GRAVE"]), ("188", "", "188/3", ["GRAVE"]), ("188/2", "MISD", "188/3", []),
            ("188/2", "", "999", []), ("188/2", "", "366/1", ["+CORR"]), ("366/2", "", "190/1", ["MINOR", "-CORR"]),
            ("366/2", "", "190/4", []),
        ] as [(String, String, String, [String])])
    mutating func severityAndMarksFollowACorrectedArticle(
        old: String, severity: String, new: String, following: [String]
    ) throws {
        let stored = try accepted(card("CR-1", old).setting("severity", .text(severity)))
        let change = JSONValue.object([("remove", articles([old])), ("add", articles([new]))])
        var correction = JSONValue.object([
            ("kind", .text("COR")), ("supersedes", .text("a")), ("correction_reason", .text("ERR")),
            ("articles", change),
        ])
        guard case .object(let members) = try desk.example("CR-1") else {
            Issue.record("the example is no object")
            return
        }
        for (name, value) in members where name != "kind" && stored.kind.field(path: name)?.isOfAct == true {
            correction = correction.setting(name, value)
        }
        let changes = try accepted(correction).completed(correcting: stored.values).changes.compactMap { change in
            switch change {
            case .set(_, .text(let word)): word
            case .add(_, .text(let word)): "+" + word
            case .remove(_, .text(let word)): "-" + word
            default: String?.none
            }
        }
        #expect(changes == following)
    }

    @Test mutating func anArticleThatTheNationAddedWithoutPartsStillWorks() throws {
        var source = try #require(EditionSource.embedded().last)
        let lists = String(decoding: try #require(source.files["code_lists.json"]), as: UTF8.self)
        let own = #"{"code":"CC-380-9","labels":["a","ә","я"],"with":{"severity":["GRAVE"],"groups":["CORR"]}},"#
        source.files["code_lists.json"] = Array(
            lists.replacing(#"{"code":"CC-99","#, with: own + #"{"code":"CC-99","#).utf8)
        desk = Desk(catalogue: Catalogue(editions: [try source.load()]))
        for citation in ["380-9", "380-9/5"] {
            let checked = try accepted(card("CR-1", citation).setting("marks", .array([.text("CORR")])))
            #expect(words("severity", of: checked) == ["GRAVE"] && checked.warnings.isEmpty)
        }
    }

    // MARK: Former Codes

    /// Returns a card about an offence of 2012 that was decided on a day.
    private func old(_ kind: String, _ citation: String, decided: String = "2012-06-05") throws -> JSONValue {
        var card = try card(kind, citation)
        let offence = ["event_date", "offence_at", "protocol_at"]
        for path in offence + ["doc_date", "decision_at", "court.act_date"]
        where edition.kind(kind)?.field(path: path) != nil {
            card = card.setting(path, .text(offence.contains(path) ? "2012-03-02" : decided))
        }
        return card
    }

    @Test(arguments: [
        ("CT-1", "177/1", "CC97-177"), ("CT-1", "ст. 175 ч.1 УК", "CC97-175"), ("CR-2", "255/1", "CC97-255"),
        ("CR-2", "cc97-96 ч.1", "CC97-96"), ("AD-1", "462/1", "AC01-462"),
    ])
    mutating func aNumberOnACardBefore2015MeansTheFormerCode(kind: String, text: String, code: String) throws {
        let checked = try accepted(old(kind, text))
        #expect(words("articles.code", of: checked) == [code])
        #expect(words("marks", of: checked) == [] && words("severity", of: checked) == [])
        #expect(!checked.warnings.contains { $0.code.hasPrefix("V21") })
    }

    @Test mutating func theDatesOfACardLimitItsCode() throws {
        #expect(desk.codes(try old("CT-1", "CC-177")).contains("V010 articles.code"))
        #expect(desk.codes(try old("CT-1", "177", decided: "2015-01-01")).contains("V010 articles.code"))
        #expect(desk.codes(try card("CT-1", "CC97-177")).contains("V214 articles"))
        #expect(desk.codes(try old("CT-1", "233")).contains("V213 marks"))
        let late = try accepted(old("CT-1", "177").setting("doc_date", .text("2026-06-05")))
        #expect(words("articles.code", of: late) == ["CC97-177"])
    }

    @Test(arguments: ["CR-2", "CT-1"])
    mutating func anAmbiguousArticleWarnsAndGivesNoMark(kind: String) throws {
        let checked = try accepted(old(kind, "255/1", decided: "2016-06-06"))
        #expect(checked.ambiguousArticle != nil && checked.warnings.contains { $0.code == "V214" })
        #expect(words("marks", of: checked) == [] && words("severity", of: checked) == [])
    }

    @Test mutating func thePresentCodeMarksAnEarlierOffenceOnlyIfItsEditionIsStated() throws {
        let verdict = try old("CT-1", "CC-255/1", decided: "2016-06-06")
        let unconfirmed = try accepted(verdict)
        #expect(words("marks", of: unconfirmed) == [] && unconfirmed.warnings.contains { $0.code == "V214" })
        let article = try JSONValue(parsing: #"[{"code":"CC-255","part":"1","edition":"2015-01-01"}]"#)
        let confirmed = try accepted(verdict.setting("articles", article))
        #expect(words("marks", of: confirmed).contains("TERR") && !confirmed.warnings.contains { $0.code == "V214" })
    }

    @Test(arguments: [("2012-06-05", "CC97-177", "177"), ("2016-06-06", "177", "CC97-177")])
    mutating func aCardOfAnEarlierReleaseHasAFindingUntilItsCodeIsCorrected(
        decided: String, shown: String, corrected: String
    ) throws {
        var earlier = self
        earlier.desk = Desk(catalogue: try ReleasedLaw.catalogue(at: 5))
        let stored = try earlier.accepted(old("CT-1", "177", decided: decided))
        let kind = try #require(edition.kind("CT-1"))
        let doubts = edition.doubts(about: stored.valuesByField, kind: kind, accounted: day)
        #expect(doubts.contains { $0.code == "V214" && $0.path == "marks" })
        var read = stored
        read.valuesByField = kind.datingArticles(stored.valuesByField, in: edition, isAboutPerson: true)
        #expect(words("articles.code", of: read) == [shown])

        guard case .object(let members) = try desk.example("CT-1") else {
            Issue.record("the example is no object")
            return
        }
        let correction = JSONValue.object(members.filter { kind.field(path: $0.name)?.isOfAct == true })
            .setting("kind", .text("COR")).setting("supersedes", .text("a")).setting("correction_reason", .text("ERR"))
            .setting("articles", articles([corrected]))
        let (dated, problems) = try accepted(correction).datingArticles(correcting: stored.values)
        let marks = try #require(kind.field(path: "marks")).number
        let severity = try #require(kind.field(path: "severity")).number
        let changes = dated.completed(correcting: stored.values).changes
        #expect(
            problems.isEmpty && changes.contains(.remove(marks, .text("TERR"))) && changes.contains(.clear(severity)))
        #expect(!dated.completed(correcting: stored.values, confirmed: [marks]).changes.contains { $0.field == marks })
    }

    // MARK: Fines

    /// The index of 2026 is 4,325 tenge. Article 590 allows up to 400 indexes, and article 599 from 10 to 15.
    @Test(
        arguments: [
            ("590/1", 400, "2026-02-11", []), ("599/1", 60, "2026-02-11", ["V502"]), ("599/1", 10, "2031-02-11", []),
            ("599/1", 60, "2028-01-01", []), ("599/1", 60, "2026-12-31", ["V502"]),
            ("599/77", 10, "2026-02-11", ["V216"]),
            ("613/13", 15, "2026-02-11", []),
            ("73-2", 10, "2026-02-11", ["V214"]), ("999", 10, "2026-02-11", ["V213"]),
            ("275", 99_999, "2026-02-11", []),
        ] as [(String, Int, String, [String])])
    mutating func aFineOutsideTheLimitsWarnsOnlyInAYearWithAnIndex(
        citation: String, indexes: Int, day: String, findings: [String]
    ) throws {
        var fine = try card("AD-1", citation).setting("fine.amount", .text(String(indexes * 4_325)))
        for path in ["event_date", "doc_date", "offence_at", "protocol_at", "decision_at", "in_force"] {
            fine = fine.setting(path, .text(day))
        }
        #expect(try accepted(fine).warnings.map(\.code) == findings)
    }
}
