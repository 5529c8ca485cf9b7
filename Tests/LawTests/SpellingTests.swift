import Testing

@testable import Law

/// Checks values as people and spreadsheets write them, and the decoding of files.
@Suite struct SpellingTests {
    @Test(arguments: [
        ("02.12.2026", "2026-12-02"), ("2.12.2026", "2026-12-02"), ("02.12.2026 г.", "2026-12-02"),
        ("2 декабря 2026 г.", "2026-12-02"), ("2026 жылғы 2 желтоқсан", "2026-12-02"), ("2-Dec-2026", "2026-12-02"),
        ("2026/12/02", "2026-12-02"), ("25/12/2026", "2026-12-25"), ("12/25/2026", "2026-12-25"),
        ("02/02/2026", "2026-02-02"), ("02.12.2026 0:00:00", "2026-12-02"), ("2026-12-02 14:35", "2026-12-02"),
        ("2026-12-02T00:00:00Z", "2026-12-02"), ("2026-12-02T00:00:00.000+05:00", "2026-12-02"),
        ("1985-07-07T00:00:00+05:00", "1985-07-07"), ("1985-07-07T16:59:00Z", "1985-07-07"),
        ("2026-12-02T17:30:00Z", "2026-12-02"),
        ("02122026", "2026-12-02"), ("20261202", "2026-12-02"), ("20122012", "2012-12-20"), ("20101201", "2010-12-01"),
        ("02.12.2026 14.35", "2026-12-02"), ("2026 г. 02.12", "2026-02-12"), ("2 12 2026", "2026-12-02"),
    ])
    func aDayIsReadInEachSpelling(text: String, day: String) throws {
        #expect(try Spelling.day(text)?.text == day)
    }

    /// Programs write local midnight in UTC. Almaty was at UTC+7 in the summers until 2004, and Aktau at UTC+4 in the
    /// winters.
    @Test(arguments: [
        ("1985-07-06T17:00:00.000Z", "1985-07-06"), ("1985-01-14T18:00:00Z", "1985-01-14"),
        ("2026-12-01T19:00:00Z", "2026-12-01"), ("2023-05-10T00:00:00+06:00", "2023-05-09"),
        ("1999-01-10T00:30:00+05:00", "1999-01-09"),
    ])
    func aMomentThatWasTwoDaysInTheCountryIsNoDay(text: String, first: String) throws {
        let day = try #require(Day(text: first))
        #expect(throws: Spelling.Doubt.twoDays(day, day.adding(days: 1))) { try Spelling.day(text) }
    }

    @Test(arguments: ["30.02.2026", "2026-13-01", "12.2026", "вчера", "31022026", "", "12:30"])
    func otherTextsAreNoDays(text: String) throws {
        #expect(try Spelling.day(text) == nil)
    }

    @Test func anAmbiguousDayIsRefusedWithBothMeanings() throws {
        let (december, february) = (Day(year: 2026, month: 12, day: 2), Day(year: 2026, month: 2, day: 12))
        #expect(throws: Spelling.Doubt.dayOrMonth(december, february)) { try Spelling.day("02/12/2026") }
        #expect(throws: Spelling.Doubt.shortYear) { try Spelling.day("02.12.26") }
        #expect(throws: Spelling.Doubt.serialDay(december)) { try Spelling.day("46358") }
    }

    @Test func aTimeWithoutOffsetIsInTheCountrysTime() throws {
        let moment = try Spelling.time("2026-12-02T18:40:00+05:00")
        #expect(moment == 1_796_218_800_000)
        for text in [
            "02.12.2026 18.40", "02.12.2026 18:40", "2026-12-02 18:40:00", "2026-12-02T13:40:00Z",
            "2026-12-02T18:40+0500", "02.12.2026, 18:40", "02.12.2026 г. в 18:40",
            "2026 жылғы 2 желтоқсан, сағат 18:40", "02.12.2026 18 час. 40 мин.", "2 декабря 2026 г. в 18ч.40мин.",
            "02.12.2026 ж. 18 сағат 40 минут",
        ] {
            #expect(try Spelling.time(text) == moment, "\(text)")
        }
        #expect(throws: Spelling.Doubt.noOffset) { try Spelling.time("10.05.2023 09:00") }
        for text in ["02.12.2026", "02.12.2026 40 мин.", "02.12.2026 18 час. 75 мин.", "18 час. 40 мин."] {
            #expect(try Spelling.time(text) == nil, "\(text)")
        }
    }

    /// The offsets are those of the tz database.
    @Test(arguments: [
        ("KZ-75", "10.05.2023 00:10", "2023-05-10T00:10:00+06:00"),
        ("KZ-23", "10.05.2023 00:10", "2023-05-10T00:10+05:00"),
        ("KZ-43", "20.12.2018 22:59", "2018-12-20T22:59:00+06:00"),
        ("KZ-43", "21.12.2018 00:00", "2018-12-21T00:00+05:00"),
        ("KZ-75", "29.02.2024 22:59", "2024-02-29T22:59:00+06:00"),
        ("KZ-75", "01.03.2024 00:00", "2024-03-01T00:00+05:00"),
    ])
    func aTimeOfEarlierYearsIsByTheClocksOfItsRegion(region: String, text: String, moment: String) throws {
        #expect(try Spelling.time(text, in: region) == Spelling.time(moment))
    }

    /// In the last hour of February 2024, clocks went back by an hour. Until 2004 there was summer time.
    @Test(arguments: ["29.02.2024 23:30", "31.10.2004 12:00"])
    func aTimeThatClocksShowedTwiceNeedsItsOffset(text: String) {
        #expect(throws: Spelling.Doubt.noOffset) { try Spelling.time(text, in: "KZ-75") }
    }

    @Test(arguments: [
        ("185000,5", "185000.5"), ("185 000,50", "185000.50"), ("185\u{A0}000,50", "185000.50"),
        ("185,000.50", "185000.50"), ("185.000,50", "185000.50"), ("1.250.000", "1250000"), ("\u{2212}5,5", "-5.5"),
        ("0,250", "0.250"), ("1250,125", "1250.125"), ("1 000", "1000"), ("1.25E7", "12500000"), ("1.5E0", "1.5"),
    ])
    func aNumberIsReadWithEachSeparator(text: String, number: String) throws {
        #expect(try Spelling.number(text) == number)
    }

    @Test func anAmbiguousNumberIsRefused() throws {
        #expect(throws: Spelling.Doubt.fractionOrThousands) { try Spelling.number("1,250") }
        #expect(try Spelling.number("43,253", isAngle: true) == "43.253")
        for text in ["12 34", "1..2", "1,2,3", "5 тг", "", "1e5", "1.25E+7", "1,25E7"] {
            #expect(try Spelling.number(text) == nil, "\(text)")
        }
    }

    @Test(arguments: ["\u{FEFF}ab\r\nў", "ab\r\nў"])
    func aTextIsReadInEachUnicodeEncoding(text: String) throws {
        let plain = Array("ab\r\nў".utf8)
        #expect(try TextDecoder.text(of: Array(text.utf8)) == plain)
        let units = Array(text.utf16)
        #expect(try TextDecoder.text(of: units.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }) == plain)
        #expect(try TextDecoder.text(of: units.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }) == plain)
    }

    @Test func aTextIsDecodedInPiecesOfAnySize() throws {
        let text = "Қайрат 😀\nӘли"
        let units = Array("\u{FEFF}\(text)".utf16).flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
        for bytes in [Array(text.utf8), units] {
            for size in [1, 2, 3, 5] {
                var decoder = TextDecoder()
                var read: [UInt8] = []
                for start in stride(from: 0, to: bytes.count, by: size) {
                    read += try decoder.add(Array(bytes[start..<min(start + size, bytes.count)]))
                }
                read += try decoder.finish()
                #expect(String(decoding: read, as: UTF8.self) == text, "\(size)")
            }
        }
    }

    @Test func anInvalidByteIsReportedWithItsLineAndNeverReplaced() {
        let cyrillic = Array("a;b\r\nx;".utf8) + [0xCA, 0xE0, 0xE9] + Array("\r\n".utf8)
        #expect(throws: TextDecoder.Fault(line: 2, reason: .notUnicode)) { try TextDecoder.text(of: cyrillic) }
        #expect(throws: TextDecoder.Fault(line: 3, reason: .nul)) { try TextDecoder.text(of: Array("a\rb\rc\0d".utf8)) }
        #expect(throws: TextDecoder.Fault(line: 1, reason: .notUnicode)) {
            try TextDecoder.text(of: Array("ab".utf8) + [0xD2])
        }
        var stream = TextDecoder(passingBadBytes: true)
        #expect((try? stream.add(cyrillic)) == cyrillic)
    }

    @Test(arguments: [
        ([0x50, 0x4B, 3, 4], FileKind.zip), (Array("%PDF-1.7".utf8), .pdf), ([0xD0, 0xCF, 0x11, 0xE0], .compound),
        ([], .empty), (Array("\n <html>".utf8), .markup), (Array("doc_id;kind".utf8), .text),
    ])
    func theKindOfAFileIsRecognisedByItsFirstBytes(head: [UInt8], kind: FileKind) {
        #expect(FileKind(head: head) == kind)
    }
}

@Suite struct NameReadingTests {
    /// Names with letters of the wrong keyboard layout, a zero, or letters of fonts from before Unicode.
    @Test(arguments: [
        ("Cафронов", "Сафронов"), ("Иpина", "Ирина"), ("Hурлан", "Нурлан"), ("Б0лат", "Болат"),
        ("Єбдірахманов", "Әбдірахманов"), ("Ќасымов", "Қасымов"), ("Ўзаќ", "Ұзақ"),
        ("Жјнібек", "Жәнібек"), ("Mуsa", "Musa"),
    ])
    func aNameWithLookAlikesIsFoundByTheRightName(written: String, meant: String) {
        func terms(_ name: String) -> [SearchTerm] {
            var party = PartyIdentity(slot: 1, isEntity: false)
            party.name = .init(surname: name, name: "Айгүл", patronymic: "")
            return party.searchTerms.map { SearchTerm(domain: $0.domain, text: $0.text) }
        }
        let asked = SearchTerm.finding(surname: meant, name: "Айгүл", birth: nil)
        #expect(terms(written).contains { asked.contains($0) }, "\(terms(written)) \(asked)")
        let askedOddly = SearchTerm.finding(surname: written, name: "Айгүл", birth: nil)
        #expect(terms(meant).contains { askedOddly.contains($0) })
    }

    /// The centre stores hashes of these keys, so a change needs a migration step.
    @Test func linkingKeepsItsKeys() {
        var party = PartyIdentity(slot: 1, isEntity: false)
        party.name = .init(surname: "Cафронов", name: "Айгүл", patronymic: "")
        party.birthDay = Day(year: 1990, month: 1, day: 2)
        let linked = party.searchTerms.filter { ["name", "name+birth", "surname"].contains($0.domain) }.map(\.text)
        #expect(linked == ["CAFRONOV|AIGUL|1990-01-02", "CAFRONOV|AIGUL", "CAFRONOV"])
    }

    /// Kazakh names as in Russian documents and in Latin letters. Each spelling finds a record with the other.
    @Test(arguments: [
        ("Ләззат", "Ляззат"), ("Бақытжан", "Бахытжан"), ("Күләш", "Куляш"), ("Гүлнәр", "Гюльнар"),
        ("Гүлнәр", "Гульнар"),
        ("Қасен", "Хасен"), ("Рақымжан", "Рахимжан"), ("Мөлдір", "Молдир"), ("Мөлдір", "Мульдир"), ("Өтеген", "Утеген"),
        ("Төлеген", "Тёлеген"), ("Таңат", "Тангат"), ("Таңат", "Танат"), ("Шыңғыс", "Шынгыс"), ("Жаһан", "Жахан"),
        ("Жаһан", "Жакан"), ("Гауһар", "Гаухар"), ("Мәриям", "Марьям"), ("Ілияс", "Ильяс"), ("Ғалым", "Галым"),
        ("Жәмилә", "Джамиля"), ("Ләззат", "Lyazzat"), ("Ләззат", "Lazzat"), ("Бақытжан", "Bakhytzhan"),
        ("Бақытжан", "Baqytjan"), ("Күләш", "Kulyash"), ("Ербол", "Yerbol"), ("Нұралиев", "Nuraliyev"),
        ("Дәурен", "Dawren"), ("Жақсылық", "Zhaxylyk"), ("Өтеген", "Ötegen"), ("Жәмилә", "Dzhamilya"),
        ("Шыңғыс", "Shyngys"), ("Мұхтар", "Mukhtar"), ("Дәулет", "Давлет"), ("Жүсіп", "Жусуп"), ("Жүсіп", "Юсуп"),
        ("Жүсіпов", "Юсупов"), ("Тұрсынов", "Турсунов"), ("Үміт", "Умут"), ("Шолпан", "Чолпан"), ("Шыңғыс", "Чингиз"),
        ("Ескендір", "Искандер"), ("Ескендіров", "Iskanderov"), ("Шоқан", "Чокан"), ("Уәлиханова", "Валиханова"),
        ("Бауыржан", "Бауржан"), ("Жақып", "Якуб"), ("Нұрсұлтан", "Nursultan"),
    ])
    func aKazakhNameIsFoundByItsOtherSpellings(kazakh: String, other: String) {
        for (written, asked) in [(kazakh, other), (other, kazakh)] {
            for birth in [nil, Day(year: 1990, month: 1, day: 2)] {
                var party = PartyIdentity(slot: 0, isEntity: false)
                party.name = .init(surname: "Ахметова", name: written, patronymic: "")
                party.birthDay = birth
                let found = Set(party.searchTerms).intersection(
                    SearchTerm.finding(surname: "Акметова", name: asked, birth: birth))
                #expect(!found.isEmpty, "\(written) by \(asked)")
            }
        }
    }

    @Test(arguments: [
        ("Диана", "Дана"), ("Асан", "Әсен"), ("Омар", "Умар"), ("Марат", "Мұрат"), ("Алма", "Алия"), ("Ким", "Хим"),
        ("Кан", "Хан"), ("Kim", "Khim"), ("Кегай", "Хегай"), ("Шадрин", "Чадрин"), ("Хан", "Kan"),
    ])
    func otherNamesAreNotFound(one: String, other: String) {
        var party = PartyIdentity(slot: 0, isEntity: false)
        party.name = .init(surname: "Омарова", name: one, patronymic: "")
        #expect(
            Set(party.searchTerms).isDisjoint(with: SearchTerm.finding(surname: "Омарова", name: other, birth: nil)))
        party.name?.name = other
        #expect(Set(party.searchTerms).isDisjoint(with: SearchTerm.finding(surname: "Омарова", name: one, birth: nil)))
    }

    @Test func aNameWithManyAmbiguousLettersHasFourReadings() {
        #expect(
            Names.otherKeys(surname: "Омаров", name: "Мөлдёрё") == [
                "OMAROV|MULDERE", "OMAROV|MOLDORE", "OMAROV|MULDORE",
            ])
        #expect(Names.otherKeys(surname: "ОМАРОВ", name: "МӨЛДЁРЁ").count == 3)
    }

    @Test func anOrdinaryNameHasNoOtherKeys() {
        for name in ["Сәбитов", "Ivanov", "Салтыков-Щедрин", "Омаров"] {
            #expect(Names.otherKeys(surname: name, name: "Қайрат") == [], "\(name)")
        }
    }
}

extension SearchTerm {
    /// Returns the terms to find a person of this name: by the fold that voters use, and by all ways to read the name.
    /// The first term is the name as it is spelled here.
    fileprivate static func finding(surname: String, name: String, birth: Day?) -> [SearchTerm] {
        let key = Names.key(surname: surname, name: name)
        let others = Names.otherKeys(surname: surname, name: name)
        // A correctly spelled name is indexed only under the plain key. Any other name is indexed under every key that
        // it can be read as.
        let terms = ([key] + others).flatMap { key in
            [false, true].flatMap { named(key, birth: birth?.text, isOther: $0, slot: 0) }
        }
        return birth == nil ? terms : terms.filter { $0.domain.hasPrefix("name+birth") }
    }
}
