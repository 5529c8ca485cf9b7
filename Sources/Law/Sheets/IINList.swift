package import Law

/// Reads the IINs in a text file, a CSV file or a workbook. Every filled row below the header yields a line, also a
/// hidden or unreadable one, because a skipped person would pass as not wanted.
package enum IINList {
    package struct Line: Hashable, Sendable {
        package var line: Int
        /// The number, or the beginning of a text that is not a valid IIN.
        package var text: String
        package var isReadable = true
        /// Name of the sheet, if the workbook has several.
        var sheet: String?

        package init(line: Int, text: String) {
            self.line = line
            self.text = text
        }

        package var place: String { String(line) + (sheet.map { ", \($0)" } ?? "") }
    }

    private static let (lineLimit, byteLimit) = (2_000, 16 << 20)
    private static let headings = Set(["IIN", "ИИН", "ЖСН"].map(LookAlikes.folded))

    package static func lines(in file: [UInt8]) throws(FileProblem) -> [Line] {
        guard file.count <= byteLimit else { throw tooLong }
        var lines: [Line] = []
        switch FileKind(head: Array(file.prefix(64))) {
        case .text, .empty: lines = read(try textRows(file), sheet: nil)
        case .zip:
            guard let book = try Workbook(ZipFile(file), byteLimit: 4 * byteLimit) else { throw noNumbers }
            let sheets = book.sheets.filter { !$0.rows.isEmpty }
            lines = sheets.flatMap { read($0.rows, sheet: sheets.count > 1 ? $0.name : nil) }
        default: throw noNumbers
        }
        guard lines.contains(where: \.isReadable) else { throw noNumbers }
        guard lines.count <= lineLimit else { throw tooLong }
        return lines
    }

    private static func textRows(_ file: [UInt8]) throws(FileProblem) -> [SheetRow] {
        let text = (try? TextDecoder.text(of: file)) ?? windows1251(file)
        guard text.count(where: { $0 == 0x0A || $0 == 0x0D || Separator.separators.contains($0) }) <= 250 * lineLimit
        else { throw tooLong }
        func cells(_ separator: UInt8) -> Int { Separator.rows(of: text, separator).flatMap(\.cells).count }
        var reader = DelimitedReader(separator: Separator.separators.max { cells($0) < cells($1) } ?? 0x2C)
        return try reader.add(text[...]) + [reader.finish()].compactMap(\.self)
    }

    /// Decodes the CSV of Excel on Russian Windows. Only digits and headings matter, so rare letters become blanks.
    private static func windows1251(_ file: [UInt8]) -> [UInt8] {
        let units: [UInt16] = file.map { $0 < 0x80 ? UInt16($0) : $0 < 0xC0 ? 0x20 : UInt16($0) + 0x350 }
        return Array(String(decoding: units, as: UTF16.self).utf8)
    }

    private static func read(_ rows: [SheetRow], sheet: String?) -> [Line] {
        let rows = rows.filter { $0.texts.contains { !Blanks.trimmed($0).isEmpty } }
        // A title can mention IINs too, so the header is the last such row before the data.
        let top = rows.prefix { $0.texts.allSatisfy { $0.count(where: \.isNumber) < 9 || isHeading($0) } }
        let header = top.lastIndex { $0.texts.contains(where: isHeading) }
        let named = header.map { top[$0].texts.enumerated().filter { isHeading($1) }.map(\.offset) } ?? []
        let filled = rows.flatMap {
            $0.texts.enumerated().filter { candidates($1).contains(where: isIIN) }.map(\.offset)
        }
        let columns = Set(named.contains(where: filled.contains) || filled.isEmpty ? named : filled)
        return rows.dropFirst(header.map { $0 + 1 } ?? 0).flatMap { row in
            var texts = row.texts.map(Blanks.trimmed).enumerated().filter { !$1.isEmpty }.flatMap { column, text in
                columns.contains(column) || row.cells.count == 1
                    ? candidates(text).map(padded) : candidates(text).filter(isIIN)
            }
            if texts.isEmpty { texts = [Blanks.trimmed(row.texts.joined(separator: " "))] }
            return texts.map { text in
                var line = Line(line: row.line, text: String(text.prefix(80)))
                (line.isReadable, line.sheet) = (isIIN(text), sheet)
                return line
            }
        }
    }

    private static func isHeading(_ text: String) -> Bool {
        digitRuns(text).isEmpty
            && text.split { !$0.isLetter }.contains { headings.contains(LookAlikes.folded(String($0))) }
    }

    private static func digitRuns(_ text: String) -> [String] {
        text.split { !$0.isNumber }.filter { $0.count >= 9 }.map(String.init)
    }

    /// Returns the long numbers in a cell, or else its text.
    private static func candidates(_ text: String) -> [String] {
        if let number = Identification.number(reading: text, isOfEntity: false) { return [number] }
        // The digits after the point of `8.5070710002E+11` are no number of their own.
        let runs = text.uppercased().contains("E+") ? [] : digitRuns(text)
        return runs.isEmpty ? [text] : runs
    }

    /// Restores the leading zeros that spreadsheets drop from the IINs of persons born in 2000 to 2009. The result must
    /// look like such an IIN, because one in ten mistyped numbers has a valid check digit.
    private static func padded(_ text: String) -> String {
        guard (9...11).contains(text.utf8.count), let value = Int(text) else { return text }
        let (month, day, century) = (value / 100_000_000 % 100, value / 1_000_000 % 100, value / 100_000 % 10)
        let number = String(repeating: "0", count: 12 - text.utf8.count) + text
        let isPlausible = (1...12).contains(month) && (1...31).contains(day) && [0, 5, 6].contains(century)
        return isPlausible && isIIN(number) ? number : text
    }

    /// Excel rounds a long number to six digits when it saves CSV, and the result can have a valid check digit.
    private static func isIIN(_ text: String) -> Bool {
        Identification.hasValidCheckDigit(text) && !text.hasSuffix("000000")
    }

    package static let notChecked = Labels(en: "NOT CHECKED", kk: "ТЕКСЕРІЛМЕДІ", ru: "НЕ ПРОВЕРЕНО")
    package static let unreadable = Labels(
        en: "This is not a valid IIN. Compare it with the document, and format the column as text.",
        kk: "Бұл жарамды ЖСН емес. Құжатпен салыстырып, бағанға мәтіндік пішім беріңіз.",
        ru: "Это недействительный ИИН. Сверьте с документом и задайте столбцу текстовый формат.")
    private static let noNumbers = FileProblem(
        Labels(
            en: "The file has no readable IIN. Nobody was checked.", kk: "Файлда оқылатын ЖСН жоқ. Ешкім тексерілмеді.",
            ru: "В файле нет читаемых ИИН. Никто не проверен."),
        remedy: Labels(
            en: "Format the IINs as text, and save the file as .xlsx, .ods, .csv or .txt.",
            kk: "ЖСН-ге мәтіндік пішім беріп, файлды .xlsx, .ods, .csv не .txt түрінде сақтаңыз.",
            ru: "Задайте ИИН текстовый формат и сохраните файл как .xlsx, .ods, .csv или .txt."))
    private static let tooLong = FileProblem(
        Labels(
            en: "The file has more than 2,000 rows or 16 MiB. Nobody was checked.",
            kk: "Файл 2000 жолдан немесе 16 МиБ-тан асады. Ешкім тексерілмеді.",
            ru: "В файле больше 2000 строк или 16 МиБ. Никто не проверен."),
        remedy: Labels(en: "Split the file.", kk: "Файлды бөліңіз.", ru: "Разделите файл."))
}
