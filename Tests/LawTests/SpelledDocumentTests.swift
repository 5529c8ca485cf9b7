import Law
import Testing

/// Checks that cards with values as people and spreadsheets write them have the same values as correct cards.
@Suite struct SpelledDocumentTests {
    private func values(_ desk: inout Desk, _ document: JSONValue) throws -> [FieldValue] {
        switch desk.check(document) {
        case .accepted(let checked): return checked.values
        case .refused(let problems):
            Issue.record("\(problems.map { "\($0.code) \($0.path): \($0.message.en)" })")
            return []
        }
    }

    @Test(arguments: [
        ("event_date", "02.03.2026"), ("doc_date", " 3 марта 2026 г."), ("settlement", "1 519 928"),
        ("settlement", "Костанай"), ("settlement", "г. Костанай"), ("settlement", "Қостанай қаласы"),
        ("reported_at", "02.03.2026 18:40"), ("victims_count", "1.0"), ("victim_minor", "ЛОЖЬ"),
        ("victim_minor", "жоқ"), ("damage.amount", "185 000,00"), ("damage.amount", "185\u{A0}000,00\u{A0}₸"),
        ("damage.currency", "kzt"), ("kind", "new "),
        ("severity", "Medium\u{A0}"), ("severity", "преступление средней тяжести"), ("region", "\u{41A}Z-39"),
        ("region", "Костанайская обл."),
        ("means", "NULL"),
        ("doc_id", "\tcr1-000017\r\n"),
    ])
    func aValueIsReadInEachSpelling(path: String, text: String) throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        var context = Desk.context(for: example)
        context.territory = nil
        let plain = path == "means" ? example.setting("means", nil) : example
        guard case .accepted(let expected) = desk.check(plain, in: context),
            case .accepted(let read) = desk.check(example.setting(path, .text(text)), in: context)
        else {
            Issue.record("\(desk.codes(example.setting(path, .text(text)), in: context))")
            return
        }
        #expect(read.values == expected.values)
        #expect(read.documentDay == expected.documentDay)
    }

    /// A spreadsheet can show all sums with the sign of one currency, whatever the column beside them says.
    @Test(arguments: [
        ("185 000,00 ₸", "KZT", true), ("₸185,000.00", "тенге", true), ("185 000,00 ₸", "USD", false),
        ("$185,000.00", "KZT", false), ("₸", "KZT", false), ("185 000 тг.", "KZT", true),
        ("185 000 теңге", "KZT", true), ("KZT 185000", "KZT", true), ("185 000 руб.", "KZT", false),
    ])
    func theSignOfASumAgreesWithItsCurrency(amount: String, currency: String, isRead: Bool) throws {
        var desk = try Desk()
        let card = try desk.example("CR-1").setting("damage.amount", .text(amount))
            .setting("damage.currency", .text(currency))
        #expect(desk.codes(card).contains("D002 damage.amount") != isRead)
    }

    /// Tables of offices have one letter for a sex.
    @Test(
        arguments: [
            ("М", "M"), ("муж.", "M"), ("Мужчина", "M"), ("е", "M"), ("Ж", "F"), ("жен", "F"), ("Женщина", "F"),
            ("ә", "F"), ("жоқ", nil), ("нет", nil), ("м/ж", nil), ("не указан", nil),
        ] as [(String, String?)])
    func aSexIsReadByItsFirstLetters(text: String, code: String?) throws {
        let list = try #require(try Desk().catalogue.newest.codeList("sex"))
        let position = list.position(reading: text, on: Day(year: 2026, month: 3, day: 3))
        #expect(position.map { list.codes[$0].code } == code)
    }

    /// Almaty is a city, and a region around it.
    @Test(
        arguments: [
            ("г. Алматы", "KZ-75"), ("Алматы г.", "KZ-75"), ("г.Астана", "KZ-71"), ("Алматы қ.", "KZ-75"),
            ("Алматинская обл", "KZ-19"), ("Алматы обл.", "KZ-19"), ("обл. Абай", "KZ-10"), ("Алматы", nil),
            ("г. Костанай", nil), ("обл.", nil),
        ] as [(String, String?)])
    func aRegionIsReadWithAShortWordForItsKind(text: String, code: String?) throws {
        let list = try #require(try Desk().catalogue.newest.codeList("region"))
        let position = list.position(reading: text, on: Day(year: 2026, month: 3, day: 3))
        #expect(position.map { list.codes[$0].code } == code)
    }

    /// A clerk writes the number of an article, or its name.
    @Test(arguments: ["188", "188 УК", "ст. 188 УК РК", "cc-188", "ұрлық", "Кража"])
    func anArticleIsReadByItsNumberAndItsName(text: String) throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        let written = example.setting("articles", .array([.object([("code", .text(text)), ("part", .text("2"))])]))
        #expect(try values(&desk, written) == values(&desk, example))
    }

    /// A clerk writes article and part in one cell, as they stand on paper.
    @Test(arguments: [
        "188 ч.2", "ст. 188 ч. 2", "Ч. 2 СТ. 188", "188-бап 2-бөлігі", "188\u{2011}баптың 2-бөлігі", "188 2-бөлігі",
        "Art. 188, part 2", "ст. 188 ч. 2 УК РК", "ҚР ҚК-нің 188-бабының 2-бөлігі",
    ])
    func anArticleIsReadWithItsPart(text: String) throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        let article = JSONValue.object([("code", .text(text))])
        for part in [nil, .null, .text(""), .text("2")] as [JSONValue?] {
            let written = example.setting("articles", .array([article.setting("part", part)]))
            #expect(try values(&desk, written) == values(&desk, example))
        }
        let contradiction = example.setting("articles", .array([article.setting("part", .text("3"))]))
        #expect(desk.codes(contradiction).contains("V010 articles.code"))
    }

    @Test func aPointOfAnArticleIsReadAndTwoArticlesAreNot() throws {
        let article = try #require(WrittenArticle("п. 3) ч. 2 ст. 188-1", prefix: "CC-"))
        #expect([article.number, article.part, article.point] == ["188-1", "2", "3"])
        for text in [
            "188", "188-1", "188 190", "188, 190 ч.2", "188 ч.2, ч.3", "2-бөлігі 188", "188 РК", "188 КоАП",
            "188 УК РФ", "УК РК", "188(2)",
        ] {
            #expect(WrittenArticle(text, prefix: "CC-") == nil, "\(text)")
        }
    }

    /// Several regions have a town of this name.
    @Test func aSettlementIsReadByItsNameAndTheRegionBesideIt() throws {
        var desk = try Desk()
        let example = try desk.example("CR-2")
        for (region, name, id) in [("Павлодарская обл.", "Аксу", "1524298"), ("KZ-39", "Федоровка", "1524282")] {
            let card = example.setting("person.birth_place.region", .text(region))
            let named = card.setting("person.birth_place.settlement", .text(name))
            let numbered = card.setting("person.birth_place.settlement", .number(id))
            #expect(try values(&desk, named) == values(&desk, numbered))
        }
    }

    /// Several codes or places can have a part of a name, so nothing is guessed.
    @Test func aPartOfANameIsRefusedWithWhatItCanMean() throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        let article = JSONValue.object([("code", .text("188 ч.2, ч.3"))])
        for (path, value, wanted) in [
            ("articles", .array([article]), "CC-188 (theft)"), ("settlement", .text("Аксу"), "1524298 (Pavlodar"),
        ] as [(String, JSONValue, String)] {
            guard case .refused(let problems) = desk.check(example.setting(path, value)) else {
                Issue.record("\(path) was accepted")
                continue
            }
            #expect(problems[0].remedy.en.contains(wanted), "\(problems[0].remedy.en)")
        }
    }

    /// Java writes large numbers with an exponent, and other programs write whole numbers with a fraction.
    @Test(arguments: [
        ("damage.amount", ["12500000", "1.25E7", "12500000.000"]), ("victims_count", ["20", "2.0E+1", "20.00"]),
        ("settlement", ["1519928", "1519928.0"]),
    ])
    func aJSONNumberIsReadByItsValue(path: String, numbers: [String]) throws {
        var desk = try Desk()
        let example = try desk.example("CR-1")
        let plain = try values(&desk, example.setting(path, .number(numbers[0])))
        for number in numbers {
            #expect(try values(&desk, example.setting(path, .number(number))) == plain, "\(number)")
        }
        #expect(desk.codes(example.setting("damage.amount", .number("1.001E0"))).contains("D003 damage.amount"))
    }

    @Test func nullMeansAnEmptyField() throws {
        var desk = try Desk()
        let example = try desk.example("CR-2")
        let bare = example.setting("person.patronymic", nil).setting("marks", nil).setting("measure_of_restraint", nil)
        let nulls = example.setting("person.patronymic", .null).setting("marks", .null)
            .setting("measure_of_restraint", .null).setting("confirmed_no", .null)
        #expect(try values(&desk, nulls) == values(&desk, bare))
        #expect(desk.codes(example.setting("status", .null)).contains("V009 status"))
    }

    @Test func unknownIsReadInThreeLanguages() throws {
        var desk = try Desk()
        let example = try desk.example("CR-2")
        let plain = try values(&desk, example.setting("person.patronymic", .text("unknown")))
        for word in ["Неизвестно", "UNKNOWN", "белгісіз", "не установлено"] {
            #expect(try values(&desk, example.setting("person.patronymic", .text(word))) == plain, "\(word)")
        }
        // This is a surname, for example of a sculptor.
        #expect(try values(&desk, example.setting("person.patronymic", .text("Неизвестный"))) != plain)
    }

    @Test func aNumberInGroupsIsRead() throws {
        var desk = try Desk()
        let example = try desk.example("CR-2")
        let plain = try values(&desk, example)
        for text in ["850707 100 017", "850707-100017", "'850707100017", "=\"850707100017\"", "850707100017\u{200B}"] {
            #expect(try values(&desk, example.setting("person.iin", .text(text))) == plain, "\(text)")
        }
    }

    /// Path, refused value, and texts that message and remedy must contain.
    @Test(arguments: [
        ("severity", "SMALL", "«SMALL»", "MISD ("),
        ("event_date", "02/03/2026", "«02/03/2026»", "2026-03-02 or 2026-02-03"),
        ("event_date", "46083", "spreadsheet's number", "2026-03-02"),
        ("victims_count", "two", "«two»", "from 0 to 100000"),
        ("damage.amount", "1,250", "fraction or thousands", "1250.5"),
        ("victim_minor", "maybe", "«maybe»", "true or false"),
        ("case_no", "2,675E+14", "shortened", "format the column as text"),
        ("articles", "CC-188", "wrong type", "catalogue"), ("form_code", "cr1", "«cr1»", "write CR-1"),
    ])
    func aRefusalShowsTheValueAndAValidForm(path: String, text: String, seen: String, wanted: String) throws {
        var desk = try Desk()
        guard case .refused(let problems) = desk.check(try desk.example("CR-1").setting(path, .text(text))) else {
            Issue.record("\(path) \(text) was accepted")
            return
        }
        let problem = try #require(problems.first { $0.path == path && $0.severity == .error })
        #expect(problem.message.en.contains(seen), "\(problem.message.en)")
        #expect(problem.remedy.en.contains(wanted), "\(problem.remedy.en)")
        for language in [Language.kk, .ru] {
            #expect(problem.remedy[language] != problem.remedy.en && problem.message[language] != problem.message.en)
        }
    }

    @Test func aWrongArticleIsReportedOnce() throws {
        var desk = try Desk()
        let article = JSONValue.object([("code", .text("CC-X"))])
        let codes = desk.codes(try desk.example("CR-1").setting("articles", .array([article])))
        #expect(codes.filter { $0.contains("articles") } == ["V010 articles.code"])
    }

    /// Cards with `б/н` would all be of one case, and its end would clear everybody in it.
    @Test(arguments: ["б/н", "нет", "без номера", "-"]) func theNumberOfACaseHasADigit(text: String) throws {
        var desk = try Desk()
        let card = try desk.example("CR-2")
        #expect(desk.codes(card.setting("case_no", .text(text))) == ["D006 case_no"])
        #expect(!desk.codes(card.setting("case_no", .text("б/н KZ-75/118"))).contains("D006 case_no"))
    }

    @Test func aRefusedNumberIsNotReportedAsMissing() throws {
        var desk = try Desk()
        let document = try desk.example("CR-2").setting("person.iin", .text("8,50707E+11"))
        #expect(desk.codes(document) == ["V101 person.iin"])
    }

    /// Texts with question marks, hashes and web addresses are not damaged.
    @Test(arguments: [
        "Когда? Где?", "Кімнен (?Алматы)?", "https://egov.kz/a?b=1", "№ 12E1", "#1 шаршы", "Үй 5-10", "Бұл не?",
    ])
    func anUndamagedTextIsKept(text: String) throws {
        var desk = try Desk()
        let document = try desk.example("CR-1").setting("fabula_kk", .text(text))
        let kind = try #require(desk.catalogue.newest.kind("CR-1")?.field(path: "fabula_kk")).number
        #expect(Values(try values(&desk, document)).text(kind) == text)
    }
}
