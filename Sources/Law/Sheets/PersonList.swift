package import Law

/// The persons and organisations in a text file, a CSV file or a workbook. Every filled row below the header yields a
/// row, also a hidden or unreadable one, because a skipped person would pass as not wanted.
package enum PersonList {
    private static let (rowLimit, cellLimit, byteLimit) = (10_000, 1_000_000, 16 << 20)

    package static func rows(in file: [UInt8]) throws(FileProblem) -> [PersonRow] {
        guard file.count <= byteLimit else { throw tooLong }
        var tables: [(name: String, rows: [SheetRow])]
        var isEncodingGuessed = false
        switch FileKind(head: Array(file.prefix(64))) {
        case .text, .empty:
            let text = try decoded(file)
            (tables, isEncodingGuessed) = ([("", try textRows(text.bytes))], text.isGuessed)
        case .zip:
            guard let book = try Workbook(ZipFile(file), byteLimit: 4 * byteLimit, readsHidden: true) else {
                throw noTable
            }
            tables = book.sheets.map { ($0.name, $0.rows) }
        default: throw noTable
        }
        tables = tables.map { ($0.name, filled($0.rows)) }.filter { !$0.1.isEmpty }
        guard tables.reduce(0, { $0 + $1.rows.count }) <= 2 * rowLimit else { throw tooLong }
        let rows = tables.flatMap { table in
            PersonTable.tables(in: table.rows).flatMap { $0.persons(onSheet: tables.count > 1 ? table.name : nil) }
        }
        guard rows.contains(where: \.canBeAsked) else { throw nobody }
        guard rows.count <= rowLimit else { throw tooLong }
        return isEncodingGuessed ? doubtingEncoding(of: rows) : rows
    }

    /// Only a known Cyrillic heading proves that a file is in Windows-1251. KOI8-R also decodes to Cyrillic letters.
    private static func doubtingEncoding(of rows: [PersonRow]) -> [PersonRow] {
        func isCyrillic(_ text: String) -> Bool { text.contains { $0.isLetter && !$0.isASCII } }
        let headings = Set(rows.flatMap(\.compared))
        if headings.contains(where: { isCyrillic($0) && PersonColumn(heading: $0).isFact }) { return rows }
        return rows.map { row in
            var row = row
            if ([row.facts] + row.alternatives).contains(where: { $0.values.contains(where: isCyrillic) }) {
                row.faults.append(unknownEncoding)
            }
            return row
        }
    }

    /// Returns a sentence that names the columns that were compared, and one for the others, if there are any.
    package static func columnNotes(of rows: [PersonRow]) -> [Labels] {
        func distinct(_ headings: [String]) -> [String] {
            var seen: Set<String> = []
            return headings.filter { seen.insert($0).inserted }
        }
        let (compared, ignored) = (distinct(rows.flatMap(\.compared)), distinct(rows.flatMap(\.ignored)))
        let notes = [
            (comparedNote, compared), (ignoredNote, ignored.filter { !compared.contains($0) }),
            (partlyIgnoredNote, ignored.filter(compared.contains)),
        ]
        return notes.filter { !$0.1.isEmpty }.map { note, headings in
            let list = ": " + headings.map { "«\($0)»" }.joined(separator: ", ") + "."
            return Labels(en: note.en + list, kk: note.kk + list, ru: note.ru + list)
        }
    }

    private static func filled(_ rows: [SheetRow]) -> [SheetRow] {
        rows.compactMap { source in
            var row = source
            for column in row.cells.indices { row.cells[column].trim() }
            return row.cells.allSatisfy(\.isEmpty) || row.line == 1 && row.texts[0].hasPrefix("sep=") ? nil : row
        }
    }

    private static func decoded(_ file: [UInt8]) throws(FileProblem) -> (bytes: [UInt8], isGuessed: Bool) {
        do throws(TextDecoder.Fault) {
            return (try TextDecoder.text(of: file), false)
        } catch {
            guard error.reason == .notUnicode else { throw FileProblem(error) }
            return (windows1251(file), true)
        }
    }

    private static func textRows(_ text: [UInt8]) throws(FileProblem) -> [SheetRow] {
        guard text.count(where: { $0 == 0x0A || $0 == 0x0D || Separator.separators.contains($0) }) <= cellLimit
        else { throw tooLong }
        // Names and headings can contain commas, so a comma must divide more rows than any other separator.
        let separators = Array("\t;|,".utf8)
        let divided = separators.map { Separator.rows(of: text, $0).count { $0.cells.count > 1 } }
        var reader = DelimitedReader(separator: separators[divided.firstIndex { $0 == divided.max() } ?? 0])
        return try reader.add(text[...]) + [reader.finish()].compactMap(\.self)
    }

    /// Decodes the CSV of Excel on Russian Windows. Like Excel, it writes `?` for a letter that is lost. A Cyrillic
    /// letter beside a Latin one is lost, too, because it can be an accented letter of another encoding.
    private static func windows1251(_ file: [UInt8]) -> [UInt8] {
        func isLatin(_ place: Int) -> Bool {
            file.indices.contains(place) && (0x61...0x7A).contains(file[place] | 0x20)
        }
        let units: [UInt16] = file.enumerated().map { place, byte in
            guard byte >= 0xC0 else { return byte < 0x80 ? UInt16(byte) : signs[byte] ?? 0x3F }
            return isLatin(place - 1) || isLatin(place + 1) ? 0x3F : UInt16(byte) + 0x350
        }
        return Array(String(decoding: units, as: UTF16.self).utf8)
    }

    private static let signs: [UInt8: UInt16] = [
        0x91: 0x2018, 0x92: 0x2019, 0x93: 0x201C, 0x94: 0x201D, 0x96: 0x2013, 0x97: 0x2014, 0xA0: 0x20, 0xA8: 0x401,
        0xAB: 0xAB, 0xB2: 0x406, 0xB3: 0x456, 0xB8: 0x451, 0xB9: 0x2116, 0xBB: 0xBB,
    ]

    package static let notChecked = Labels(en: "NOT CHECKED", kk: "ТЕКСЕРІЛМЕДІ", ru: "НЕ ПРОВЕРЕНО")
    static let headingAdvice = Labels(
        en: "Put headings above the columns: IIN, Full name (or Surname, First name, Patronymic), Date of birth, "
            + "Document, BIN, Organisation.",
        kk:
            "Бағандардың үстіне атауларын жазыңыз: ЖСН, ТАӘ (не Тегі, Аты, Әкесінің аты), Туған күні, "
            + "Құжат, БСН, Ұйым.",
        ru: "Поставьте над столбцами заголовки: ИИН, ФИО (или Фамилия, Имя, Отчество), Дата рождения, Документ, БИН, "
            + "Организация.")
    private static let comparedNote = Labels(
        en: "Columns compared", kk: "Салыстырылған бағандар", ru: "Сравнивались столбцы")
    private static let ignoredNote = Labels(
        en: "Columns not compared", kk: "Салыстырылмаған бағандар", ru: "Не сравнивались столбцы")
    private static let partlyIgnoredNote = Labels(
        en: "Columns not compared in some rows", kk: "Кейбір жолдарда салыстырылмаған бағандар",
        ru: "В части строк не сравнивались столбцы")
    private static let unknownEncoding = Labels(
        en: "The file's encoding is unknown, so the letters can be wrong. Save it as a workbook or as CSV in UTF-8.",
        kk: "Файлдың кодтауы белгісіз, әріптер қате болуы мүмкін. Оны Excel кітабы не UTF-8 CSV түрінде сақтаңыз.",
        ru: "Кодировка файла неизвестна, буквы могут быть неверны. Сохраните его как книгу Excel или как CSV в UTF-8.")
    private static let noTable = FileProblem(
        Labels(
            en: "The file is neither a workbook nor a text. Nobody was checked.",
            kk: "Файл Excel кітабы да, мәтін де емес. Ешкім тексерілмеді.",
            ru: "Файл не является ни книгой Excel, ни текстом. Никто не проверен."),
        remedy: Labels(
            en: "Save the file as .xlsx, .ods, .csv or .txt.", kk: "Файлды .xlsx, .ods, .csv не .txt түрінде сақтаңыз.",
            ru: "Сохраните файл как .xlsx, .ods, .csv или .txt."))
    private static let nobody = FileProblem(
        Labels(
            en: "The file has no readable IIN or BIN, and no names under a known heading. Nobody was checked.",
            kk: "Файлда оқылатын ЖСН не БСН де, таныс атаулы бағанда аты-жөні де жоқ. Ешкім тексерілмеді.",
            ru: "В файле нет ни читаемых ИИН или БИН, ни имён под известным заголовком. Никто не проверен."),
        remedy: Labels(
            en: headingAdvice.en + " Format the numbers as text.",
            kk: headingAdvice.kk + " Нөмірлерге мәтіндік пішім беріңіз.",
            ru: headingAdvice.ru + " Задайте номерам текстовый формат."))
    private static let tooLong = FileProblem(
        Labels(
            en: "The file has more than 10,000 rows, a million cells or 16 MiB. Nobody was checked.",
            kk: "Файл 10 000 жолдан, миллион ұяшықтан немесе 16 МиБ-тан асады. Ешкім тексерілмеді.",
            ru: "В файле больше 10 000 строк, миллиона ячеек или 16 МиБ. Никто не проверен."),
        remedy: Labels(en: "Split the file.", kk: "Файлды бөліңіз.", ru: "Разделите файл."))
}
