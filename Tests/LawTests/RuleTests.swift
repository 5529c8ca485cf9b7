import Law
import Testing

@Suite struct RuleTests {
    @Test(arguments: allRuleCases)
    func aRuleFiresOnTheChangeAndNotOnTheExample(rule: RuleCase) throws {
        var desk = try Desk()
        let example = try desk.example(rule.kind)
        let blamed = rule.code + " " + rule.path
        #expect(!desk.codes(example).contains(blamed))
        let changed = rule.changes.reduce(example) { $0.setting($1.0, $1.1) }
        let codes = desk.codes(changed)
        #expect(codes.contains(blamed), "\(codes)")
    }

    /// Stored cards can have placeholders as names.
    @Test(arguments: [
        ("Отсутствует", true), ("НЕТ", true), ("null", true), ("***", true), ("Ким", false), ("Нетребко", false),
    ])
    func aPlaceholderInAStoredCardIsDamage(surname: String, isDamage: Bool) throws {
        let edition = try Catalogue.embedded().newest
        let kind = try #require(edition.kind("WN-1"))
        let field = try #require(kind.field(path: "person.surname"))
        let values = Values([FieldValue(field: field.number, value: .text(surname))])
        let doubts = edition.doubts(about: values, kind: kind, accounted: Day(20_515))
        #expect(doubts.contains { $0.code == "D006" && $0.path == "person.surname" } == isDamage)
    }

    @Test func everyRuleOfDocumentScopeHasACase() throws {
        let edition = try Catalogue.embedded().newest
        let elsewhere: Set = ["V002", "V003", "V006", "V020"]
        let covered = Set(allRuleCases.map(\.code))
        for rule in edition.rules where rule.scope == .document && !["J", "I"].contains(rule.code.first) {
            let isElsewhere = elsewhere.contains(rule.code) || CoverageTests.elsewhere[rule.code] != nil
            #expect(covered.contains(rule.code) || isElsewhere, "\(rule.code)")
        }
    }

    /// V111: only who committed the act must be old enough, or have the mark for minors.
    @Test func aChildCanBeAVictim() throws {
        var desk = try Desk()
        let child = try desk.example("CR-2").setting("person.iin", nil)
            .setting("person.no_iin_reason", .text("UNKNOWN")).setting("person.birth_date", .text("2018-01-09"))
        #expect(desk.codes(child.setting("status", .text("VICT"))).filter { $0.hasPrefix("V111") } == [])
        let codes = desk.codes(child.setting("status", .text("SUSP")))
        #expect(codes.contains("V111 marks") && codes.contains("V111 person.birth_date"), "\(codes)")
    }

    /// V406: some passports have one name.
    @Test(arguments: ["person.surname", "person.name"]) func aMissingPersonCanHaveOneName(missing: String) throws {
        var desk = try Desk()
        let card = try desk.example("MS-1").setting(missing, nil)
        #expect(desk.codes(card).filter { $0.hasPrefix("V406") } == [])
    }

    /// V111: a case against a person below the age of liability ends without a penalty.
    @Test func anAdministrativeCaseAgainstAChildCanBeClosed() throws {
        var desk = try Desk()
        let child = try desk.example("AD-1").setting("person.iin", nil)
            .setting("person.no_iin_reason", .text("UNKNOWN")).setting("person.birth_date", .text("2010-09-01"))
            .setting("marks", .array([.text("MINOR")]))
        let closed = child.setting("outcome", .text("NONE")).setting("fine", nil)
            .setting("paid_voluntarily_until", nil)
        #expect(desk.codes(closed).filter { $0.hasPrefix("V111") } == [])
        #expect(desk.codes(child).contains("V111 person.birth_date"))
    }

    /// V303: a court gives an arrest in days and community service in hours.
    @Test(arguments: [
        ("ARREST", "sentence_days", true), ("COMMUNITY", "sentence_hours", true), ("PRISON", "sentence_days", false),
        ("ARREST", "sentence_hours", false), ("ARREST", "sentence_months", true),
    ])
    func aSentenceHasASizeInTheUnitOfItsKind(kind: String, size: String, isAccepted: Bool) throws {
        var desk = try Desk()
        let sentence = try desk.example("CT-1").setting("sentence_months", nil).setting("conditional", nil)
            .setting("sentence_kind", .text(kind)).setting(size, .number("40"))
        let found = desk.codes(sentence).filter { $0.hasPrefix("V303") }
        #expect(found == (isAccepted ? [] : ["V303 sentence_months"]))
    }

    @Test func warningsAcceptAndErrorsRefuse() throws {
        var desk = try Desk()
        let late = try desk.example("CR-1").setting("reported_at", .text("2026-03-01T09:00:00+05:00"))
        guard case .accepted(let document) = desk.check(late) else {
            Issue.record("a warning refused the document")
            return
        }
        #expect(document.warnings.map(\.code) == ["V204"])
        #expect(document.warnings.allSatisfy { $0.severity == .warning && !$0.message.kk.isEmpty })
    }

    @Test(arguments: [("ბერიძე", "გიორგი"), ("王", "伟"), ("حسن", "محمد")])
    func aNoticeThatNoQuestionFindsAsksForASpelling(surname: String, name: String) throws {
        var desk = try Desk()
        let example = try desk.example("WN-1")
        let removed = ["iin", "patronymic", "previous_names", "id_document"]
        let card = removed.reduce(example) { $0.setting("person." + $1, nil) }
            .setting("person.no_iin_reason", .text("FOREIGN")).setting("person.surname", .text(surname))
            .setting("person.name", .text(name))
        let finding = "V115 person.surname"
        let codes = desk.codes(card)
        #expect(codes.contains(finding) && !codes.contains { $0.hasPrefix("V107") }, "\(codes)")
        #expect(!desk.codes(card.setting("person.surname_orig", .text("BERIDZE"))).contains(finding))
        #expect(!desk.codes(card.setting("person.iin", .text("850707100017"))).contains(finding))
        #expect(!desk.codes(example).contains(finding))
    }

    /// V114: the decision about one person of a list would change no account entry.
    @Test func aPersonOfAListWithoutNumberAndBirthDateIsAcceptedWithAWarning() throws {
        var desk = try Desk()
        let card = try desk.example("CR-3")
        func naming(_ more: (String, JSONValue)...) -> JSONValue {
            let name: [(String, JSONValue)] = [("surname", .text("Каримов")), ("name", .text("Рустам"))]
            return card.setting("per_person", .array([.object(name + more)]))
        }
        let foreigner = ("no_iin_reason", JSONValue.text("FOREIGN"))
        guard case .accepted(let taken) = desk.check(naming(foreigner)) else {
            Issue.record("the card was refused: \(desk.codes(naming(foreigner)))")
            return
        }
        #expect(taken.warnings.map(\.code) == ["V114"] && taken.warnings.map(\.path) == ["per_person.birth_date"])
        #expect(taken.warnings.allSatisfy { $0.severity == .warning && $0.message.en.contains("not recognised") })
        #expect(desk.catalogue.newest.doubtCodes.contains("V114"), "`esep finding list` finds accepted cards")
        #expect(desk.codes(naming(foreigner, ("birth_date", .text("1990-01-01")))) == [])
        #expect(desk.codes(naming(("iin", .text("850707100017")))) == [])
    }

    /// V214: the article was in its list on the day of the document, but not on the day of the act.
    @Test func anArticleIsInForceOnTheDayOfTheAct() throws {
        var source = try #require(EditionSource.embedded().last)
        let lists = String(decoding: try #require(source.files["code_lists.json"]), as: UTF8.self)
        let example = try Desk().example("CR-1")
        for (from, isEarly) in [("2026-03-02", false), ("2026-03-03", true)] {
            source.files["code_lists.json"] = Array(
                lists.replacing("{\"code\":\"CC-188\"", with: "{\"from\":\"\(from)\",\"code\":\"CC-188\"").utf8)
            var desk = Desk(catalogue: Catalogue(editions: [try source.load()]))
            let codes = desk.codes(example)
            #expect(codes.contains("V214 articles") == isEarly, "\(codes)")
        }
    }

    /// V112, a warning: the fifth digit is not 4 to 6. Applies to an organisation of the card and to one in a set.
    @Test func aBusinessNumberOfAnUnknownKindIsAcceptedWithAWarning() throws {
        var desk = try Desk()
        let strange = "940770000013"
        #expect(Identification.hasValidCheckDigit(strange))
        for (kind, path, document) in [
            ("IN-1", "subject.bin", try desk.example("IN-1").setting("subject.bin", .text(strange))),
            (
                "PL-1", "subjects.bin",
                try desk.example("PL-1").setting(
                    "subjects",
                    .array([
                        .object([
                            ("bin", .text(strange)), ("name_kk", .text("«Жер» ЖШС")), ("name_ru", .text("ТОО «Жер»")),
                            ("location", .text("Рудный қаласы")), ("starts_on", .text("2026-05-04")),
                            ("ends_on", .text("2026-05-20")), ("matter_kk", .text("Есеп")),
                            ("matter_ru", .text("Учёт")),
                        ])
                    ]))
            ),
        ] {
            guard case .accepted(let taken) = desk.check(document) else {
                Issue.record("\(kind) was refused: \(desk.codes(document))")
                continue
            }
            #expect(taken.warnings.contains { $0.code == "V112" && $0.path == path && $0.severity == .warning })
            guard case .accepted(let sound) = desk.check(try desk.example(kind)) else { continue }
            #expect(!sound.warnings.contains { $0.code == "V112" }, "\(kind)")
        }
    }

    /// A number that nobody issued, one within a longer number, and a BIN name no person.
    @Test(arguments: ["850707100018", "26850707100017", "8507071000171", "940740000109", "2026-03-02", "202603021530"])
    func otherNumbersInATextAreNoPersonsNumber(text: String) throws {
        var desk = try Desk()
        let codes = desk.codes(try desk.example("CR-1").setting("registration_no", .text(text)))
        #expect(!codes.contains("D001 registration_no"), "\(codes)")
    }

    @Test func aCorrectionMustNotPutAPersonsNumberIntoAClearText() throws {
        var desk = try Desk()
        let correction = try desk.example("CR-1").setting("kind", .text("COR")).setting("supersedes", .text("a"))
            .setting("correction_reason", .text("ERR")).setting("registration_no", .text("850707100017"))
        guard case .refused(let problems) = desk.check(correction) else {
            Issue.record("the correction was accepted")
            return
        }
        let problem = try #require(problems.first { $0.code == "D001" })
        #expect(problem.path == "registration_no" && problem.message.en.contains("the field holds"))
        #expect(problem.remedy.en.contains("the person's own field"))
    }

    @Test func allProblemsAreReportedTogether() throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        let codes = desk.codes(
            example.setting("severity", .text("HUGE")).setting("case_no", nil).setting("colour", .flag(true)))
        #expect(Set(codes) == ["V010 severity", "V009 case_no", "V008 colour"])
    }

    @Test func aDocumentAfterItsTermIsMarkedLate() throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        var context = Desk.context(for: example)
        // The card's term is 24 hours. It was registered 45 minutes before the time of this context.
        context.receivedMilliseconds += 86_400_000 - 45 * 60_000
        #expect(!desk.codes(example, in: context).contains("V006 registered_at"))
        context.receivedMilliseconds += 1
        #expect(desk.codes(example, in: context).contains("V006 registered_at"))
    }

    @Test func theTermOfEveryCardOfSendersRunsFromItsAct() throws {
        let edition = try Catalogue.embedded().newest
        let (act, today) = (Day(year: 2026, month: 6, day: 3), Day(year: 2026, month: 12, day: 28))
        for kind in edition.kinds where !edition.kindsOfOfficers.contains(kind.code) {
            let written = try #require(kind.field(role: .documentDay)).number
            // Cards of the former shape lack the day on which their search case was opened.
            let isDemanded = !["MS-1", "UC-1", "UP-1"].contains(kind.code)
            #expect(kind.field(try #require(kind.termStarts.last)).map(kind.demands) == isDemanded, "\(kind.code)")
            #expect(kind.termStarts.contains(written) == ["CR-2", "FC-1"].contains(kind.code))
            for start in kind.termStarts where start != written {
                let values = Values([.init(field: start, value: .day(act)), .init(field: written, value: .day(today))])
                #expect(edition.isLate(kind, values: values, received: today), "\(kind.code)")
            }
        }
    }

    @Test(arguments: [("CR-2", "status_date"), ("FC-1", "source_received")])
    func aFreshDocumentDateDoesNotHideAnOldAct(kind: String, path: String) throws {
        var desk = try Desk()
        let card = try desk.example(kind).setting("doc_date", .text("2026-12-28"))
        let context = Desk.context(for: card)
        #expect(desk.codes(card, in: context) == ["V009 " + path])
        #expect(desk.codes(card.setting(path, .text("2026-06-03")), in: context) == ["V006 " + path])
        #expect(desk.codes(card.setting(path, .text("2027-06-03")), in: context) == ["V005 " + path])
        #expect(desk.codes(card.setting(path, .text("2026-12-27")), in: context) == [])
    }

    @Test(arguments: [nil, 3, 1] as [Int?])
    func aZeroReportForAQuarterIsLateOnlyForAMonthlyDuty(months: Int?) throws {
        let edition = try Catalogue.embedded().newest
        let kind = try #require(edition.kind("CR-1"))
        let values = Values([.init(field: try #require(kind.field(path: "period")).number, value: .text("2026-Q1"))])
        let isLate = edition.isLate(
            kind, values: values, zeroOf: { _ in months }, received: Day(year: 2026, month: 4, day: 1))
        #expect(isLate == (months == 1))
    }

    @Test func aCardWithoutItsKindIsTheSameCardIfTheCallerNamesTheKind() throws {
        var desk = try Desk()
        let card = try desk.example("CR-1")
        let contents = [card, card.setting("form_code", nil)].map { one -> [UInt8]? in
            let outcome = desk.checker.check(Array(one.text.utf8), as: "CR-1", in: Desk.context(for: card))
            return if case .accepted(let checked) = outcome { checked.canonical } else { nil }
        }
        #expect(contents[0] != nil && contents[0] == contents[1])
    }

    @Test func theFirstRefusalNamesAllMissingFields() throws {
        var desk = try Desk()
        let paths = ["kind", "unit", "victims_count", "official"]
        let card = try (paths + ["victim_minor"]).reduce(desk.example("CR-1")) { $0.setting($1, nil) }
        let problems: [Problem] = if case .refused(let found) = desk.check(card) { found } else { [] }
        #expect(problems.map(\.path) == paths && problems.contains { $0.remedy.en.contains("victim_minor") })
        let nobody = desk.codes(try desk.example("WN-1").setting("person", nil))
        #expect(Set(nobody).isSuperset(of: ["V104 person.iin", "V105 person.surname", "V113 person.sex"]))
    }

    @Test func aDocumentOfAnEarlierRegisterIsNeverLate() throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        var context = Desk.context(for: example)
        context.receivedMilliseconds += 400 * 86_400_000
        #expect(desk.codes(example, in: context).contains("V006 registered_at"))
        context.isOfEarlierRegister = { sender, day in !sender.isEmpty && day == Day(year: 2026, month: 3, day: 3) }
        #expect(!desk.codes(example, in: context).contains("V006 registered_at"))
    }

    @Test func aDocumentOfTomorrowIsRefusedBeyondTheClockTolerance() throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        var context = Desk.context(for: example)
        context.receivedMilliseconds = UInt64(Day(year: 2026, month: 3, day: 3).number) * 86_400_000 - 5 * 3_600_000
        let midnight = context.receivedMilliseconds
        context.receivedMilliseconds = midnight - 4 * 60_000
        #expect(!desk.codes(example, in: context).contains("V005 doc_date"))
        context.receivedMilliseconds = midnight - 6 * 60_000
        #expect(desk.codes(example, in: context).contains("V005 doc_date"))
    }

    /// Like the day of the document, the day of an act can be tomorrow by a clock that is a little slow.
    @Test func aCourtActOfTomorrowIsRefusedBeyondTheClockTolerance() throws {
        var desk = try Desk()
        let example = try desk.example("CT-1")
        var context = Desk.context(for: example)
        let midnight = UInt64(Day(year: 2026, month: 6, day: 5).number) * 86_400_000 - 5 * 3_600_000
        context.receivedMilliseconds = midnight - 4 * 60_000
        #expect(!desk.codes(example, in: context).contains("V302 court.act_date"))
        context.receivedMilliseconds = midnight - 6 * 60_000
        #expect(desk.codes(example, in: context).contains("V302 court.act_date"))
    }

    @Test func aNodeAcceptsEventsOfItsRegionAndABodyWithoutARegionAcceptsAll() throws {
        var desk = try Desk()
        let example = try desk.example("AD-1")
        var context = Desk.context(for: example)
        context.territory = "KZ-75"
        #expect(desk.codes(example, in: context).contains("V007 region"))
        for territory in ["MIL", nil] {
            context.territory = territory
            #expect(!desk.codes(example, in: context).contains("V007 region"))
        }
    }

    @Test func anOfficeAcceptsTheCardsOfACaseAboutAnotherRegion() throws {
        var desk = try Desk()
        for kind in ["CR-1", "CR-2", "CR-3", "CR-4", "CT-1"] {
            let example = try desk.example(kind)
            var context = Desk.context(for: example)
            #expect(!desk.codes(example, in: context).contains("V020 region"))
            context.territory = "KZ-75"
            let codes = desk.codes(example, in: context)
            #expect(codes.contains("V020 region") && !codes.contains("V007 region"), "\(kind)")
        }
    }

    /// A spreadsheet drops leading zeros.
    @Test(arguments: ["0040", "40", "40.0"]) func anOfficialCodeIsReadWithoutItsZeros(written: String) throws {
        var desk = try Desk()
        let card = try desk.example("CR-3").setting("decision", .text("TRANS")).setting("decision_code", .text(written))
        guard case .accepted(let checked) = desk.check(card) else {
            Issue.record("the card was refused: \(desk.codes(card))")
            return
        }
        #expect(checked.values.contains { $0.value == .text("0040") })
    }

    /// Cards of an earlier register. Karaganda Region has its code since 2022, and account 3 its present name.
    @Test func aCardFromBeforeTheFirstEditionNamesRegionsAndAccountsOfToday() throws {
        var desk = try Desk()
        let example = try desk.example("CR-1").setting("account_types", .array([.text("3")]))
        var context = Desk.context(for: example)
        context.territory = nil
        for region in ["KZ-35", "Карагандинская обл."] {
            let card = example.setting("region", .text(region)).setting("event_date", .text("2010-05-03"))
                .setting("doc_date", .text("2010-05-04"))
            let codes = desk.codes(card, in: context)
            #expect(!codes.contains("V007 region") && !codes.contains("V016 account_types"), "\(codes)")
        }
    }

    @Test func aSuccessorAcceptsEventsOfAClosedBodysRegion() throws {
        var desk = try Desk()
        let example = try desk.example("AD-1")
        let known = Desk.context(for: example)
        func context(_ succeeded: Set<String>) -> CheckContext {
            CheckContext(
                territory: "KZ-75", succeeded: succeeded, receivedMilliseconds: known.receivedMilliseconds)
        }
        #expect(desk.codes(example, in: context([])).contains("V007 region"))
        #expect(!desk.codes(example, in: context([try #require(known.territory)])).contains("V007 region"))
    }

    @Test func unknownSendersAndWrongSignaturesAreRefused() throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        var context = Desk.context(for: example)
        context.standing = { _ in .unknown }
        #expect(desk.codes(example, in: context).contains("V002 sender_subject"))
        context.standing = { _ in .certified }
        #expect(desk.codes(example, in: context).contains("V003 signature"))
        let signed = example.setting("signature", .text("good")).setting("cert_id", .text("c1"))
        context.verify = { signed in
            if signed.certificate != "c1" || signed.day != Day(year: 2026, month: 3, day: 3) {
                return .certificateNotValid
            }
            let isOverTheRest = !String(decoding: signed.canonical, as: UTF8.self).contains("good")
            return signed.signature == "good" && isOverTheRest ? .good : .wrong
        }
        #expect(!desk.codes(signed, in: context).contains("V003 signature"))
        #expect(!desk.codes(signed, in: context).contains("V002 cert_id"))
        #expect(desk.codes(signed.setting("signature", .text("bad")), in: context).contains("V003 signature"))
        let last = Day(year: 2026, month: 3, day: 9)
        context.verify = { _ in .certificateEnded(last, isRefused: false) }
        guard case .accepted(let late) = desk.checker.check(Array(signed.text.utf8), in: context) else {
            Issue.record("a document that was signed before its certificate ended was refused")
            return
        }
        #expect(late.warnings.contains { $0.code == "V002" && $0.message.en.contains(last.text) })
        #expect(desk.codes(signed.setting("cert_id", .text("c2")), in: context).contains("V002 cert_id"))
        context.verify = { _ in .certificateEnded(last, isRefused: true) }
        guard case .refused(let problems) = desk.checker.check(Array(signed.text.utf8), in: context) else {
            Issue.record("a document that was signed with an ended certificate was accepted")
            return
        }
        #expect(problems.contains { $0.code == "V002" && $0.message.en.contains(last.text) })
    }

    @Test func invalidJSONIsRefusedWithTheOffset() throws {
        var desk = try Desk()
        let context = CheckContext(territory: nil, receivedMilliseconds: 1_780_000_000_000)
        guard case .refused(let problems) = desk.checker.check(Array("{\"a\":1,\"a\":2}".utf8), in: context) else {
            Issue.record("a repeated member was accepted")
            return
        }
        #expect(problems.map(\.code) == ["J013"])
        #expect(problems.first?.offset == 7)
        for text in ["[]", "7", "{}", "null"] {
            guard case .refused(let problems) = desk.checker.check(Array(text.utf8), in: context) else {
                Issue.record("\(text) was accepted")
                continue
            }
            #expect(problems.count == 1)
        }
    }
}
