import Law
import Sheets
import Testing

struct PersonListTests {
    private static let numbers = ["850707100017", "900101300017"]
    private static let kim = "850707100017|Ким Олег Иванович|1985-07-07"

    /// Returns the facts of each row, and `!` for a row with a fault.
    private func read(_ bytes: some Sequence<UInt8>) throws -> [String] {
        try PersonList.rows(in: Array(bytes)).map { row in
            let facts = PersonRow.Fact.allCases.compactMap { row.facts[$0] }
            return (facts + (row.faults.isEmpty ? [] : ["!"])).joined(separator: "|")
        }
    }

    @Test(arguments: [
        "850707100017\n\n900101300017", "\u{FEFF}ЖСН\r\n850707 100 017\r\n'900101300017\r\n",
        "850707100017, 900101300017", "1;850707100017;87011234567\n2;900101300017;\n3;;",
        "Список ИИН\n1;850707100017\n2;900101300017", "Список ИИН\nИИН\n850707100017\n900101300017",
        "№,IIN,Phone\n1,2,3\n1,850707100017,87011234567\n2,900101300017,\n",
    ]) func aListOfNumbersIsReadAsPeopleSaveIt(text: String) throws {
        #expect(try read(text.utf8) == Self.numbers)
    }

    @Test(arguments: [
        "ФИО;Дата рождения;ИИН", "Ф.И.О. сотрудника;Д.р.;ИИН/БИН", "Фамилия, имя, отчество;Дата рожд.;ИИН (12 цифр)",
        "Тегі, аты, әкесінің аты;Туған күні;ЖСН", "Аты-жөні;Туған күні, айы, жылы;ЖСН", "Т.А.Ә.;Туған жылы;ЖСН",
        "Full name;Date of birth;IIN", "name;birth_date;iin", "Employee;DOB;Code", "Контрагент;г.р.;ИИН",
        "Список сотрудников организации на 01.02.2026\n\nФИО;Дата рождения;ИИН",
    ]) func headingsAreReadAsPeopleWriteThem(header: String) throws {
        let rows = try read("\(header)\nКим Олег Иванович;07.07.1985 г.р.;850707100017\n".utf8)
        #expect(rows == [Self.kim])
    }

    @Test(arguments: [
        "Фамилия;Имя;Отчество;Год рождения;Серия;Номер", "Тегі;Аты;Әкесінің аты;Туған жылы;Сериясы;Құжат нөмірі",
        "Last name;First name;Middle name;Year of birth;Series;Passport No.",
        "ФИО;;;Год рождения;Паспорт;\nФамилия;Имя;Отчество;;Серия;Номер",
    ]) func aRowNeedsNoIIN(header: String) throws {
        let rows = try read("\(header)\nКим;Олег;Иванович;1985;45 09;118822\nЛи;Анна;-;;;нет".utf8)
        #expect(rows == ["Ким|Олег|Иванович|1985|45 09 118822", "Ли|Анна"])
    }

    @Test(arguments: [
        ("Фамилия;Имя;Прежняя фамилия\nКим;Анна;Ли, Пак", ["Ли|Анна", "Пак|Анна"]),
        ("ФИО;Девичья фамилия\nКим Анна Ивановна;Ли", ["Ли|Анна|Ивановна"]),
        ("Name;Maiden name\nAnna Kim;Li", ["Li|Kim", "Li|Anna"]),
        ("ФИО;Прежние ФИО;Год рождения\nКим Анна;Ли Аня;1990", ["Ли Аня|1990"]),
        ("ФИО;Full name\nКим Анна;Kim Anna", ["Kim Anna"]), ("ФИО;Прежняя фамилия\nКим Анна;не меняла", []),
        ("ФИО;Паспорт;Удостоверение\nКим Анна;N0811223;041188220", ["Ким Анна|041188220"]),
    ]) func eachOtherNameOrDocumentIsAFurtherQuestion(text: String, expected: [String]) throws {
        let rows = try PersonList.rows(in: Array(text.utf8))
        let questions = rows[0].alternatives.map { facts in
            PersonRow.Fact.allCases.compactMap { facts[$0] }.joined(separator: "|")
        }
        #expect(questions == expected && rows.count == 1 && rows[0].faults.isEmpty)
    }

    @Test func theColumnsThatWereNotComparedAreNamed() throws {
        let text = """
            №;ФИО;ИИН;Счёт;БИН;Место рождения;Дата выдачи паспорта;ФИО супруги;ИИН супруги;
            1;Ким Олег;850707100017;900101300017;100140000013;Алматы;01.02.2020;Ким Анна;900101300017;x
            """
        #expect(try read(text.utf8) == ["850707100017|Ким Олег", "900101300017"])
        #expect(
            try PersonList.columnNotes(of: PersonList.rows(in: Array(text.utf8))).map(\.en) == [
                "Columns compared: «ФИО», «ИИН», «ИИН супруги».",
                "Columns not compared: «№», «Счёт», «БИН», «Место рождения», «Дата выдачи паспорта», "
                    + "«ФИО супруги», «J».",
            ])
    }

    @Test func aRowWithoutAPersonIsAnOrganisation() throws {
        func facts(_ text: String) throws -> [[PersonRow.Fact: String]] {
            try PersonList.rows(in: Array(text.utf8)).map(\.facts)
        }
        let company: [PersonRow.Fact: String] = [.bin: "100140000013", .organisation: "ТОО Нива"]
        for header in ["Наименование;БИН", "Name;BIN", "ФИО;ИИН/БИН", "Организация;БИН", "Клиент;БИН"] {
            #expect(try facts("\(header)\nТОО Нива;100140000013") == [company], "\(header)")
        }
        #expect(try facts("100140000013\n850707100017") == [[.bin: "100140000013"], [.iin: "850707100017"]])
        #expect(try read("ФИО;ИИН\nКим Олег;100140000013".utf8) == ["Ким Олег|!"])
        #expect(try facts("Организация\nНива") == [[.organisation: "Нива"]])
        #expect(try facts("Поставщик\nКим Олег") == [[.surname: "Ким Олег"]])
    }

    @Test func eachTableOfASheetHasItsOwnHeader() throws {
        let text = "ФИО;ИИН\nКим Олег;850707100017\nЛи Анна;нет ИИН\nИИН;ФИО\n900101300017;Омаров Ержан"
        #expect(try read(text.utf8) == ["850707100017|Ким Олег", "Ли Анна|!", "900101300017|Омаров Ержан"])
    }

    @Test(arguments: [
        "1. Ким, ИИН 850707100017", "Ким;Олег;850707100017", "ИИН\nКим Олег 850707100017",
        "Субъект;ИИН\nКим Олег;850707100017",
    ]) func aNameWithoutAHeadingClearsNobody(text: String) throws {
        #expect(try read(text.utf8) == ["850707100017|!"])
    }

    @Test func theEncodingsOfExcelAreRead() throws {
        func windows1251(_ text: String) -> [UInt8] { text.utf16.map { UInt8($0 < 0x80 ? $0 : $0 - 0x350) } }
        let text = "ФИО;Ту?ан жылы\r\nКим Олег;1985\r\n?асенов Ержан;1990\r\n"
        #expect(try read(windows1251(text)) == ["Ким Олег|1985", "?асенов Ержан|1990|!"])
        #expect(try read(Array("Name\nM".utf8) + [0xFC] + "ller Hans".utf8) == ["M?ller Hans|!"])
        // These bytes are Ким Олег in KOI8-R.
        #expect(try read(windows1251("Name\nлЙН пМЕЗ\nKim Oleg")) == ["лЙН пМЕЗ|!", "Kim Oleg"])
        let wide: [UInt8] = "\r\n850707100017\r\n900101300017\r\n".utf8.flatMap { [$0, 0] }
        #expect(try read([0xFF, 0xFE] + wide) == Self.numbers)
    }

    @Test func aNumberInAWorkbookGetsItsLeadingZerosBack() throws {
        let young = try #require((0...9).map { "00030550012\($0)" }.first(where: Identification.hasValidCheckDigit))
        var book = WorkbookWriter()
        book.add([.text("Name"), .text("IIN"), .text("Born")])
        book.add([.text("Li Anna"), .number(String(young.dropFirst(3))), .number("2000")])
        #expect(try read(book.bytes(sheet: "Staff")) == ["\(young)|Li Anna|2000"])
    }

    @Test func anUnreadableCellIsAFaultAndTheOtherCellsAreKept() throws {
        let cells = [
            "8,50707E+11;;", "850707100018;;", "850707000000;;", ";02/03/1985;", ";07.07.85;", ";31235;", ";;1,2E+08",
        ]
        let text = "name;iin;birth;passport\n" + cells.map { "Li Anna;\($0)\n" }.joined() + ";;1985;"
        let expected = ["", "", "", "|1985", "", "", ""].map { "Li Anna\($0)|!" } + ["1985|!"]
        #expect(try read(text.utf8) == expected)
    }

    @Test func aListThatNamesNobodyOrIsTooLongIsRefused() {
        let texts = [
            "", "IIN\n", "%PDF-1.7", "Ким Олег;07.07.1985\nЛи Анна;01.01.1990",
            String(repeating: "850707100017\n", count: 10_001),
        ]
        for text in texts { #expect(throws: FileProblem.self) { try read(text.utf8) } }
    }
}
