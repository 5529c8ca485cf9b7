import Law
import Testing

@Suite struct DocumentTests {
    private func accepted(_ desk: inout Desk, _ document: JSONValue) throws -> CheckedDocument {
        switch desk.check(document) {
        case .accepted(let checked): return checked
        case .refused(let problems):
            Issue.record("\(problems.map { $0.code + " " + $0.path })")
            throw CancellationError()
        }
    }

    private func correction(_ desk: Desk, _ kind: String, _ members: [(String, JSONValue)]) throws -> JSONValue {
        var document = JSONValue.object([])
        let example = try desk.example(kind)
        guard case .object(let all) = example else { return example }
        for name in ["form_code", "sender_subject", "sender_unit", "official", "doc_date"] {
            document = document.setting(name, all.first { $0.name == name }?.value)
        }
        document = document.setting("doc_id", .text("cor-1")).setting("kind", .text("COR"))
            .setting("supersedes", .text("old-1")).setting("correction_reason", .text("ERR"))
        for (path, value) in members { document = document.setting(path, value) }
        return document
    }

    @Test func valuesAreSortedComputedAndTyped() throws {
        var desk = try Desk()
        let document = try accepted(&desk, try desk.example("CR-2"))
        #expect(document.values.map(\.field) == document.values.map(\.field).sorted())
        let kind = document.kind
        let values = Values(document.values)
        func value(_ path: String) throws -> Value? { values.first(try #require(kind.field(path: path)).number) }
        #expect(try value("age_on_act") == .integer(40))
        #expect(try value("minor") == .flag(false))
        #expect(try value("offence") == .text("POL-KZ-39/cr1-000017"))
        #expect(try value("person.birth_date") == .day(Day(year: 1985, month: 7, day: 7)))
    }

    @Test func aFieldIsFoundAmongFewAndManyValues() {
        for count in [0, 1, 5, 40] {
            // Two values for each field, and numbers without a field between them.
            let near: [FieldValue] = (0..<count).map { place in
                let field = FieldNumber(place / 2 * 3 + 1)
                return FieldValue(field: field, value: .integer(Int64(place)))
            }
            let far: [FieldValue] = near + [FieldValue(field: 40_000, value: .flag(true))]
            let fields: [FieldNumber] = Array(0...70) + [40_000, 50_000]
            for all in [near, far] {
                let values = Values(all)
                for field in fields {
                    let wanted = all.filter { $0.field == field }
                    #expect(Array(values[field]) == wanted && values.first(field) == wanted.first?.value)
                }
            }
        }
    }

    @Test func addedValuesComeLastInTheirField() {
        func value(_ field: FieldNumber, _ number: Int64) -> FieldValue {
            FieldValue(field: field, value: .integer(number))
        }
        let values = Values([value(2, 1), value(4, 1)]).adding([value(4, 2), value(1, 3), value(4, 4), value(9, 5)])
        #expect(values.all == [value(1, 3), value(2, 1), value(4, 1), value(4, 2), value(4, 4), value(9, 5)])
    }

    @Test func moneyIsCountedInTenge() throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        func tenge(_ document: JSONValue) throws -> Value? {
            let checked = try accepted(&desk, document)
            return Values(checked.values).first(try #require(checked.kind.field(path: "damage.tenge")).number)
        }
        #expect(try tenge(example) == .decimal(unscaled: 18_500_000, scale: 2))
        let dollars = example.setting("damage.currency", .text("USD")).setting("damage.amount", .number("10"))
        #expect(try tenge(dollars) == nil)
        let counted = dollars.setting("damage.tenge_equivalent", .text("5200.5"))
            .setting("damage.rate_date", .text("2026-03-02"))
        #expect(try tenge(counted) == .decimal(unscaled: 520_050, scale: 2))
    }

    @Test func aCorrectionChangesSingleValuesAndSets() throws {
        var desk = try Desk()
        let marks = JSONValue.object([("add", .array([.text("GROUP")])), ("remove", .array([.text("ALCO")]))])
        let document = try accepted(
            &desk,
            try correction(
                desk, "CR-2", [("status", .text("ACCU")), ("measure_of_restraint", .null), ("marks", marks)]))
        let kind = document.kind
        let status = try #require(kind.field(path: "status")).number
        let restraint = try #require(kind.field(path: "measure_of_restraint")).number
        let mark = try #require(kind.field(path: "marks")).number
        #expect(
            document.changes == [
                .set(status, .text("ACCU")), .clear(restraint), .remove(mark, .text("ALCO")),
                .add(mark, .text("GROUP")),
            ])
        #expect(document.supersedes == "old-1")
        #expect(document.values.allSatisfy { kind.field($0.field)?.isOfAct == true })
    }

    @Test func whatACorrectionSetsIsChecked() throws {
        var desk = try Desk()
        #expect(
            desk.codes(try correction(desk, "CR-2", [("person.iin", .text("850707100018"))])) == ["V102 person.iin"])
        #expect(
            desk.codes(try correction(desk, "CR-2", [("confidentiality", .text("SECRET"))])) == ["V013 confidentiality"]
        )
        #expect(desk.codes(try correction(desk, "CR-2", [("marks", .text("ALCO"))])) == ["D002 marks"])
        #expect(desk.codes(try correction(desk, "CR-2", [("marks", .array([.text("NO")]))])) == ["V010 marks"])
        #expect(desk.codes(try correction(desk, "CR-2", [("articles", .array([]))])) == ["V009 articles"])
    }

    @Test func everyCardCanBeSentAgainAsItsOwnCorrection() throws {
        var desk = try Desk()
        for kind in desk.catalogue.newest.kinds {
            let again = try desk.example(kind.code).setting("kind", .text("COR"))
                .setting("supersedes", .text("old-1")).setting("correction_reason", .text("ERR"))
            let document = try accepted(&desk, again)
            for case .add(let list, _) in document.changes {
                #expect(document.changes.first { $0.field == list } == .clear(list), "\(kind.code)")
            }
        }
    }

    @Test(
        arguments: [
            ("KZ-75/2026/CR-1/000123-P", "KZ-75/2026/CR-1/000123-P"), ("2026/00000123", "2026/00000123"),
            ("№ 2026 / 00000123", "2026/00000123"), ("POL-KZ-39/old-1", nil), ("old 1", nil),
        ] as [(String, String?)])
    func aCorrectionNamesTheEarlierCardByItsIDOrItsNumber(written: String, read: String?) throws {
        var desk = try Desk()
        let document = try correction(desk, "CR-1", [("supersedes", .text(written))])
        if read == nil {
            #expect(desk.codes(document) == ["D003 supersedes"])
        } else {
            #expect(try accepted(&desk, document).supersedes == read)
        }
    }

    @Test func aRefusalSaysWhatWasSentInPlaceOfACard() throws {
        var desk = try Desk()
        let card = try desk.example("CR-1")
        let cases: [(JSONValue, String, String)] = [
            (.array([card]), "D002", "this is a list"), (.text("CR-1"), "D002", "a single value"),
            (.object([("count", .number("1")), ("documents", .array([card]))]), "V001", "member «documents»"),
            (.object([("none", .array([])), ("card", card)]), "V001", "member «card»"),
            (card.setting("form_code", nil), "V001", "does not name its kind"),
            (.object([]), "V001", "does not name its kind"),
        ]
        for (sent, code, words) in cases {
            guard case .refused(let problems) = desk.check(sent) else {
                Issue.record("accepted: \(words)")
                continue
            }
            #expect(problems.map(\.code) == [code] && problems[0].message.en.contains(words), "\(problems)")
        }
    }

    @Test func aCancellationAndAZeroReportNeedOnlyTheirEnvelope() throws {
        var desk = try Desk()
        let base = try correction(desk, "CR-2", [])
        let cancelled = try accepted(&desk, base.setting("kind", .text("CAN")))
        #expect(cancelled.act == .cancellation)
        let zero = base.setting("kind", .text("ZERO")).setting("supersedes", nil).setting("correction_reason", nil)
        #expect(desk.codes(zero) == ["V009 period"])
        #expect(try accepted(&desk, zero.setting("period", .text("2026-03"))).act == .zero)
    }

    @Test func canonicalBytesDoNotDependOnOrderAndSignature() throws {
        var desk = try Desk()
        let example = try desk.example("WN-2")
        guard case .object(let members) = example else {
            Issue.record("the example is no object")
            return
        }
        let one = try accepted(&desk, example)
        let two = try accepted(
            &desk, JSONValue.object(members.reversed()).setting("signature", .text("s")).setting("cert_id", .text("c")))
        let three = try accepted(
            &desk, JSONValue.object(members.reversed()).setting("cert_id", .text("c")))
        #expect(two.canonical == three.canonical)
        #expect(one.canonical != two.canonical)
        #expect(try accepted(&desk, .object(members.reversed())).canonical == one.canonical)
    }

    @Test func aRefusalNamesTheLimitThatWasPassed() throws {
        var desk = try Desk()
        let (offence, accident) = try (desk.example("CR-1"), desk.example("RA-1"))
        let article = JSONValue.object([(name: "code", value: .text("CC-188"))])
        let cards = [
            (offence.setting("articles", .array(Array(repeating: article, count: 257))), "256"),
            (accident.setting("lat", .text("95")), "from -90 to 90"),
        ]
        for (card, limit) in cards {
            guard case .refused(let problems) = desk.check(card) else {
                Issue.record("The card is accepted.")
                continue
            }
            #expect(problems.contains { $0.code == "D003" && $0.remedy.en.contains(limit) }, "\(problems)")
        }
    }

    @Test func aLetterWithACombiningMarkIsComposedOrRefused() throws {
        var desk = try Desk()
        let example = try desk.example("CR-2")
        let document = try accepted(&desk, example.setting("person.name", .text("Сергеи\u{306}")))
        let name = try #require(document.kind.field(path: "person.name")).number
        #expect(Values(document.values).text(name).map { Array($0.utf8) } == Array("Сергей".utf8))
        let loose = example.setting("person.name", .text("Сергей \u{306}"))
        #expect(desk.codes(loose).contains("D003 person.name"))
        if case .refused(let problems) = desk.check(loose) {
            #expect(problems.contains { $0.remedy.en == Spelling.Doubt.looseMark.remedy.en }, "\(problems)")
        }
        let stressed = try accepted(&desk, example.setting("person.name", .text("Серге\u{301}й")))
        #expect(Values(stressed.values).text(name).map { Array($0.utf8) } == Array("Сергей".utf8))
        let parted = "Loe\u{308} Lo\u{302}lo\u{302}-Toc\u{327}vo\u{308}su\u{308} Dvor\u{30C}a\u{301}k"
        let foreign = try accepted(&desk, example.setting("person.name", .text(parted)))
        #expect(
            Values(foreign.values).text(name).map { Array($0.utf8) } == Array("Loë Lôlô-Toçvösü Dvořák".utf8))
        // Unicode has no composed form for the last letter of the third name.
        let pairs = [
            ("T\u{326}a\u{306}ranu", "\u{21A}\u{103}ranu"), ("Nguye\u{302}\u{303}n", "Nguy\u{1EC5}n"),
            ("Ade\u{301}\u{323}", "Ad\u{1EB9}\u{301}"), ("\u{1112}\u{1161}\u{11AB}", "\u{D55C}"),
        ]
        for (written, stored) in pairs {
            let card = try accepted(&desk, example.setting("person.name", .text(written)))
            #expect(Values(card.values).text(name).map { Array($0.utf8) } == Array(stored.utf8))
        }
    }

    @Test func aConditionIsFalseWithoutTheFieldThatItNeeds() throws {
        let path = FieldPath(field: 7)
        let number = Operand.constant(.integer(1))
        let operands: [Operand] = [
            .field(path), .moment(path), .least(path), .attributes(path, list: "severity", name: "days", .total),
            .offset(.field(path), by: 1), .quotient(number, by: .field(path)), .product(.field(path), number),
            .workingDays(number, after: .field(path)), .dayOfYear(.field(path), years: 1, month: 3, day: 1),
            .rate(list: "mci", name: "value", on: .field(path)),
        ]
        let compared = operands.flatMap { operand in
            [
                Condition.compare(operand, .less, number), .compare(number, .less, operand),
                .compare(operand, .equal, operand),
            ]
        }
        let context = ConditionContext(edition: try Desk().catalogue.newest, received: Day(20_000))
        for condition in compared + [.present(path), .isUnknown(path), .all([.always, .present(path)])] {
            #expect(condition.neededField == 7 && !condition.holds(over: Values([]), in: context), "\(condition)")
        }
        let others: [Condition] = [
            .not(.present(path)), .any([.always, .present(path)]), .compare(.count(path), .less, number),
        ]
        for condition in others {
            #expect(condition.neededField == nil && condition.holds(over: Values([]), in: context), "\(condition)")
        }
    }

    @Test func aCodeOfAnotherDecisionNamesItsOwn() throws {
        var desk = try Desk()
        let card = try desk.example("CR-3").setting("decision", .text("ACCEPT")).setting("decision_code", .text("2107"))
        guard case .refused(let problems) = desk.check(card) else { return _ = Issue.record("it is accepted") }
        #expect(problems.contains { $0.code == "V218" && $0.remedy.en.contains("2107 needs decision RESUME") })
    }

    @Test func anUnknownKindOfDocumentIsShownWithTheKnownOnes() throws {
        var desk = try Desk()
        guard case .refused(let problems) = desk.check(try desk.example("CR-1").setting("kind", .text("NEW."))) else {
            Issue.record("it is accepted")
            return
        }
        #expect(problems.map(\.code) == ["V010"])
        #expect(problems[0].message.en.hasSuffix("«NEW.»") && problems[0].remedy.en.contains("NEW ("), "\(problems)")
    }

    @Test func aRecordIsFoundByItsPartiesKeysAndPlates() throws {
        var desk = try Desk()
        let wanted = try accepted(&desk, try desk.example("WN-1"))
        let values = Values(wanted.values)
        let terms = wanted.kind.searchTerms(of: values) + wanted.kind.parties(in: values).flatMap(\.exactTerms)
        #expect(Set(terms.map(\.domain)) == ["WN-1.case_no", "WN-1.initiator", "document", "iin"])
        let accident = try accepted(&desk, try desk.example("RA-1"))
        let plates = accident.kind.searchTerms(of: Values(accident.values)).filter { $0.domain == "plate" }
        #expect(plates.map(\.text) == ["123KDA39", "777ABC10"])
    }

    @Test func aCardTellsWhoAPersonIs() throws {
        var desk = try Desk()
        let birth = JSONValue.object([("birth_date", .text("1985-07-08")), ("document", .text("№ 7"))])
        let document = try accepted(
            &desk,
            try desk.example("CR-2").setting("person.birth_changes", .array([birth]))
                .setting("person.death.date", .text("2026-03-04")).setting("person.death.act", .text("№ 8"))
                .setting("person.iin", nil).setting("person.no_iin_reason", .text("UNKNOWN"))
                .setting("person.identity_kind", .text("WORDS")).setting("person.citizenship", .text("UZ")))
        let values = Values(document.values)
        let person = try #require(document.kind.parties(in: values).first)
        #expect(person.previousBirthDays == [Day(year: 1985, month: 7, day: 8)])
        #expect(person.deathDay == Day(year: 2026, month: 3, day: 4) && person.isUnproven && person.sex == "M")
        #expect(person.citizenship == "UZ" && person.birthCountry == "KZ" && person.documentNumbers == ["039911225"])
        #expect(document.kind.eventDay(in: values) == Day(year: 2026, month: 3, day: 2))
        let victim = Values([FieldValue(field: 103, value: .day(Day(1))), FieldValue(field: 204, value: .text("Ким"))])
        #expect(desk.catalogue.newest.kind("RA-2")?.parties(in: victim).first?.deathDay == Day(1))
    }

    @Test func eachPersonOfASetHasASlot() throws {
        var desk = try Desk()
        func one(_ surname: String) -> JSONValue {
            .object([
                ("surname", .text(surname)), ("name", .text("Асан")), ("no_iin_reason", .text("UNKNOWN")),
            ])
        }
        let document = try accepted(
            &desk, try desk.example("CR-3").setting("per_person", .array([one("Омаров"), one("Оспанов")])))
        let parties = document.kind.parties(in: Values(document.values))
        #expect(parties.map(\.slot) == [1, 2])
        #expect(parties.map { $0.name?.surname } == ["Омаров", "Оспанов"])
    }

    @Test func eachFactColumnHasOneFact() throws {
        var desk = try Desk()
        let document = try accepted(
            &desk,
            try desk.example("CR-1").setting("severity_reason", .text("QUAL")).setting(
                "articles",
                .array([.object([("code", .text("CC-190"))]), .object([("code", .text("CC-188"))])])))
        let facts = document.kind.facts(of: Values(document.values))
        let columns = document.kind.factColumns
        #expect(facts.count == columns.count)
        func fact(_ name: String) -> FactValue? { columns.firstIndex { $0.name == name }.map { facts[$0] } }
        #expect(fact("articles_code") == .text(",CC-188,CC-190,"))
        #expect(fact("iccs") == .text(",05,07,"))
        #expect(fact("severity") == .text("MEDIUM"))
        #expect(fact("damage_tenge") == .integer(18_500_000))
        #expect(fact("marks") == .absent)
    }
}
