package import Law

/// The question that one row of a list asks.
package struct PersonRow: Hashable, Sendable {
    /// The raw values are the members of a request to find persons.
    package enum Fact: String, CaseIterable, Sendable {
        case iin, bin, organisation, surname, name, patronymic, birth, document
    }

    package var line: Int
    /// Name of the sheet, if the workbook has several.
    package var sheet: String?
    /// The number, or else the name, or else the beginning of the row.
    package var label: String
    package var facts: [Fact: String] = [:]
    /// Further questions about the same person, each with another name or document of the row.
    package var alternatives: [[Fact: String]] = []
    /// Reasons why a part of the row cannot be compared. Such a row clears nobody.
    package var faults: [Labels] = []
    /// Headings of the cells that `facts` come from, and of the other filled cells.
    package var compared: [String] = []
    package var ignored: [String] = []

    package init(line: Int, label: String, facts: [Fact: String] = [:]) {
        self.line = line
        self.label = label
        self.facts = facts
    }

    package var place: String { String(line) + (sheet.map { ", \($0)" } ?? "") }
    /// True if the row has more than a birth date. The centre decides whether that is enough for a search.
    package var canBeAsked: Bool { facts.keys.contains { $0 != .birth } }

    /// Returns the question of a row, and one more for each further IIN in it.
    static func rows(of source: SheetRow, in table: PersonTable, sheet: String?) -> [PersonRow] {
        var reader = RowReader(source, table)
        let rows = reader.read()
        return rows.map { row in
            var row = row
            row.sheet = sheet
            return row
        }
    }
}

private struct RowReader {
    private let source: SheetRow
    private let table: PersonTable
    /// Filled columns, without those that only say that there is no value.
    private let filled: [Int]
    private var row: PersonRow
    private var used: Set<Int> = []
    /// Numbers that are checked alone, with their columns.
    private var others: [(number: String, column: Int)] = []

    private static let placeholders = Set(
        [
            "", "нет", "бн", "нд", "нетданных", "отсутствует", "неизвестно", "жоқ", "na", "none", "null", "unknown",
            "неменял", "неменяла", "неменялась", "неизменялась", "өзгермеген",
        ]
        .map(LookAlikes.folded))

    init(_ source: SheetRow, _ table: PersonTable) {
        (self.source, self.table) = (source, table)
        row = PersonRow(line: source.line, label: "")
        filled = source.cells.indices.filter { column in
            let cell = source.cells[column]
            guard cell.content == .text, cell.text.utf8.count <= 24 else { return !cell.isEmpty }
            let signs = cell.text.filter { $0.isLetter || $0.isNumber || "#?".contains($0) }
            // `Na` is also a name.
            let isName = signs == cell.text && signs.uppercased() == "NA"
            return isName || !Self.placeholders.contains(LookAlikes.folded(signs))
        }
    }

    mutating func read() -> [PersonRow] {
        readNumbers()
        readName()
        readBirth()
        readDocument()
        readOrganisation()
        readAlternatives()
        if source.enclosesRows { row.faults.append(Self.joinedRows) }
        let hasNames = filled.contains { column in
            table.unheadedNames.contains(column) && PersonTable.resemblesName(source.cells[column].text, words: 1)
        }
        if hasNames, row.canBeAsked { row.faults.append(Self.unheadedNames) }
        if !row.canBeAsked, row.faults.isEmpty { row.faults.append(Self.nothing) }
        let name = [.surname, .name, .patronymic, .organisation].compactMap { row.facts[$0] }.joined(separator: " ")
        let whole = filled.map { source.cells[$0].shown }.joined(separator: " ")
        let label = row.facts[.iin] ?? row.facts[.bin] ?? (name.isEmpty ? row.facts[.document] ?? whole : name)
        row.label = String(label.prefix(80))
        row.compared = used.sorted().map(table.title)
        row.ignored = filled.filter { column in !used.contains(column) && !others.contains { $0.column == column } }
            .map(table.title)
        return [row]
            + others.map { number, column in
                var other = PersonRow(line: row.line, label: number, facts: [Self.fact(of: number): number])
                other.compared = [table.title(of: column)]
                return other
            }
    }

    private static func fact(of number: String) -> PersonRow.Fact { ListedNumbers.isBIN(number) ? .bin : .iin }

    private func columns(_ meaning: PersonColumn) -> [Int] { filled.filter { table.columns[$0] == meaning } }

    /// Returns the text of a cell, or notes why it has none. A value that is struck out is still checked.
    private mutating func text(at column: Int, as target: CellRule.Target) -> String? {
        let cell = source.cells[column]
        do throws(CellFault) {
            return cell.content == .struck ? cell.text : try CellRule.text(of: cell, for: target) { nil }
        } catch {
            note(CellProblem(error, of: cell, at: "").message, at: column)
            return nil
        }
    }

    private mutating func note(_ fault: Labels, at column: Int) {
        let cell = "\(table.title(of: column)) «\(source.cells[column].shown.excerpt)»: "
        let text = Labels(en: cell + fault.en, kk: cell + fault.kk, ru: cell + fault.ru)
        if !row.faults.contains(text) { row.faults.append(text) }
    }

    private mutating func set(_ fact: PersonRow.Fact, _ value: String, from column: Int) {
        row.facts[fact] = value
        used.insert(column)
    }

    private mutating func readNumbers() {
        // A line of a plain list has one cell, wherever the other lines have their numbers.
        let isPlain = filled.count == 1 && source.cells.count == 1 && table.columns[0] == .unknown
        for column in isPlain ? filled : columns(.iin) {
            for number in ListedNumbers.candidates(in: source.cells[column].text) {
                if !ListedNumbers.isValid(number) {
                    note(Self.wrongNumber, at: column)
                } else if row.facts.isEmpty {
                    set(Self.fact(of: number), number, from: column)
                } else if !row.facts.values.contains(number) {
                    others.append((number, column))
                }
            }
        }
        for column in isPlain ? [] : filled where ![.iin, .unrelated].contains(table.columns[column]) {
            let isOwn = table.columns[column].isFact || table.headings.isEmpty
            for number in ListedNumbers.all(in: source.cells[column].text) where Identification.containsIIN(number) {
                if isOwn, row.facts.isEmpty {
                    set(.iin, number, from: column)
                } else if row.facts[.iin] != number {
                    others.append((number, column))
                }
            }
        }
    }

    private mutating func name(at column: Int) -> String? {
        guard let text = text(at: column, as: .name) else { return nil }
        if text.contains("?") { note(Self.lostLetters, at: column) }
        guard text.hasPrefix("#") else { return text }
        note(Self.formulaError, at: column)
        return nil
    }

    private mutating func readName() {
        var parts: [PersonColumn: (text: String, column: Int)] = [:]
        for meaning in [PersonColumn.surname, .name, .patronymic, .fullName, .party] {
            if meaning == .party, !parts.isEmpty || row.facts[.iin] == nil { break }
            guard let column = columns(meaning).first, var text = name(at: column) else { continue }
            if let number = row.facts[.iin], text.contains(number) {
                let words = text.replacing(number, with: " ").split { $0.isWhitespace || ",:()".contains($0) }
                text = words.filter { PersonColumn(heading: String($0)) != .iin }.joined(separator: " ")
            }
            if !text.isEmpty { parts[meaning] = (text, column) }
        }
        if let full = parts[.fullName] ?? parts[.party] {
            if let surname = parts[.surname], parts[.name] != nil {
                if full.text.lowercased().contains(surname.text.lowercased()) { used.insert(full.column) }
            } else if let surname = parts[.surname], !full.text.lowercased().contains(surname.text.lowercased()) {
                // Beside a surname, `Name` and `Аты-жөні` mean the rest of the name.
                parts[.name] = full
            } else {
                parts = [.surname: full, .patronymic: parts[.patronymic]].compactMapValues(\.self)
            }
        }
        for (meaning, fact) in [
            (PersonColumn.surname, PersonRow.Fact.surname), (.name, .name), (.patronymic, .patronymic),
        ] {
            if let part = parts[meaning] { set(fact, part.text, from: part.column) }
        }
    }

    /// Reads the most exact of the columns. Of an unreadable date, the year can still find a notice.
    private mutating func readBirth() {
        for column in columns(.birth) where row.facts[.birth]?.contains("-") != true {
            guard let text = text(at: column, as: .day) else { continue }
            // `г.р.` or the place of birth can follow.
            let date = String(text[...(text.lastIndex(where: \.isNumber) ?? text.startIndex)])
            let day = Day(written: text) ?? Day(written: date)
            if let day, Day.birthYears.contains(day.civil.year) {
                set(.birth, day.text, from: column)
                continue
            }
            let years = text.split { !$0.isNumber }.compactMap { Day.birthYear(String($0)) }
            if years.count == 1 { set(.birth, String(years[0]), from: column) }
            if Day.birthYear(date) == nil { note(Self.wrongDate, at: column) }
        }
    }

    private mutating func document(at column: Int) -> String? {
        guard let number = text(at: column, as: .text) else { return nil }
        // Such a column can name the kind of document instead.
        guard ListedNumbers.isRounded(number) else { return number.contains(where: \.isNumber) ? number : nil }
        note(Self.roundedNumber, at: column)
        return nil
    }

    private mutating func readDocument() {
        let numbers = columns(.document).compactMap { column in document(at: column).map { ($0, column) } }
        guard let (number, column) = numbers.first else { return }
        var series = ""
        if let place = columns(.series).first, let text = text(at: place, as: .text) {
            series = text + " "
            used.insert(place)
        }
        set(.document, series + number, from: column)
    }

    /// Adds a question for each former name, second spelling and further document of a person.
    private mutating func readAlternatives() {
        guard row.facts[.bin] == nil, row.facts[.organisation] == nil else { return }
        var all = names(in: [.formerSurname, .formerName, .formerPatronymic, .formerFullName])
        all += names(in: [.surname, .name, .patronymic, .fullName])
        for column in columns(.document) where !used.contains(column) {
            guard let number = document(at: column) else { continue }
            all.append(row.facts.merging([.document: number]) { $1 })
            used.insert(column)
        }
        var seen: Set = [row.facts]
        all = all.filter { seen.insert($0).inserted }
        if !row.canBeAsked, !all.isEmpty { row.facts = all.removeFirst() }
        if all.count > Self.mostAlternatives { row.faults.append(Self.tooManyNames) }
        row.alternatives = Array(all.prefix(Self.mostAlternatives))
    }

    /// Returns the row's facts with each name from the columns that were not compared yet.
    ///
    /// - Parameter meanings: columns of the surname, first name, patronymic and full name.
    private mutating func names(in meanings: [PersonColumn]) -> [[PersonRow.Fact: String]] {
        var values: [[String]] = meanings.map { _ in [] }
        for (place, meaning) in meanings.enumerated() {
            for column in columns(meaning) where !used.contains(column) {
                guard let text = name(at: column) else { continue }
                // A comma in a full name follows the surname.
                let parts = text.split { ";/".contains($0) || $0 == "," && place < 3 }
                values[place] += parts.map { Blanks.trimmed(String($0)) }.filter { !$0.isEmpty }
                used.insert(column)
            }
        }
        let wholeNames = values[3].filter { $0.contains(" ") }
        values[0] += values[3].filter { !$0.contains(" ") }
        let changes = (0..<(values[..<3].map(\.count).max() ?? 0)).prefix(Self.mostAlternatives + 1).flatMap { place in
            let parts = values[..<3].map { place < $0.count ? $0[place] : nil }
            return renamed(surname: parts[0], name: parts[1], patronymic: parts[2])
        }
        let nameless = row.facts.filter { ![.surname, .name, .patronymic].contains($0.key) }
        return changes + wholeNames.map { nameless.merging([.surname: $0]) { $1 } }
    }

    /// Returns the row's facts with parts of the name replaced. A full name in one cell can begin or end with the
    /// surname, so it can give two results.
    private func renamed(surname: String?, name: String?, patronymic: String?) -> [[PersonRow.Fact: String]] {
        var readings = [row.facts]
        if row.facts[.name] == nil, let full = row.facts[.surname] {
            let words = full.split { $0.isWhitespace || $0 == "," }.map(String.init)
            if let last = words.last, words.count > 1 {
                let orders = Names.isPatronymic(last) ? [words] : [words, [last] + words.dropLast()]
                readings = orders.map { order in
                    var facts = row.facts
                    (facts[.surname], facts[.name]) = (order[0], order[1])
                    if order.count > 2 { facts[.patronymic] = order[2...].joined(separator: " ") }
                    return facts
                }
            }
        }
        let parts: [PersonRow.Fact: String?] = [.surname: surname, .name: name, .patronymic: patronymic]
        return readings.map { $0.merging(parts.compactMapValues(\.self)) { $1 } }
    }

    /// Reads a row as an organisation only if it names no person, because a list of staff also names the employer.
    private mutating func readOrganisation() {
        let isPerson =
            [.iin, .name, .birth].contains { row.facts[$0] != nil }
            || row.facts[.surname].map { !PersonColumn.hasLegalForm($0) } == true
        if isPerson, row.facts.removeValue(forKey: .bin) != nil {
            for column in columns(.iin) where used.remove(column) != nil { note(Self.wrongNumber, at: column) }
        }
        if let number = row.facts[.bin] {
            // A list of clients has both kinds of numbers in one column, and both kinds of names in another.
            row.facts = [.bin: number, .organisation: row.facts[.surname]].compactMapValues(\.self)
            used.subtract(columns(.patronymic) + columns(.document) + columns(.series))
        } else if !row.canBeAsked, row.faults.isEmpty, !isPerson {
            readBIN()
        }
        guard [.surname, .name, .organisation].allSatisfy({ row.facts[$0] == nil }), row.facts[.iin] == nil else {
            return
        }
        let isEntity = row.facts[.bin] != nil || !isPerson && !row.canBeAsked
        guard let column = ((isEntity ? columns(.organisation) : []) + columns(.party)).first,
            let name = text(at: column, as: .text), name.contains(where: \.isLetter)
        else { return }
        if name.contains("?") { note(Self.lostLetters, at: column) }
        // A whole name in the field of the surname finds both persons and organisations.
        let canBePerson =
            table.columns[column] == .party && row.facts[.bin] == nil
            && (!isEntity || name.contains(" ") && !name.contains(where: \.isNumber))
        set(canBePerson ? .surname : .organisation, name, from: column)
    }

    private mutating func readBIN() {
        let places = table.headings.isEmpty ? filled : Array(columns(.bin).prefix(1))
        for column in places where row.facts[.bin] == nil {
            if let number = ListedNumbers.all(in: source.cells[column].text).first(where: ListedNumbers.isBIN) {
                set(.bin, number, from: column)
            } else if !table.headings.isEmpty {
                note(Self.wrongNumber, at: column)
            }
        }
    }

    private static let mostAlternatives = 12
    private static let tooManyNames = Labels(
        en: "The row has too many other names and documents. Divide it into several rows.",
        kk: "Жолда басқа аты-жөндер мен құжаттар тым көп. Оны бірнеше жолға бөліңіз.",
        ru: "В строке слишком много других имён и документов. Разделите её на несколько строк.")
    private static let wrongNumber = Labels(
        en: "This is not a valid number for this row. Compare it with the document, and format the column as text.",
        kk: "Бұл осы жол үшін жарамды нөмір емес. Құжатпен салыстырып, бағанға мәтіндік пішім беріңіз.",
        ru: "Номер недействителен для этой строки. Сверьте с документом и задайте столбцу текстовый формат.")
    private static let roundedNumber = Labels(
        en: "The spreadsheet has rounded this number. Format the column as text, and enter it again.",
        kk: "Кесте бұл нөмірді дөңгелектеген. Бағанға мәтіндік пішім беріп, қайта жазыңыз.",
        ru: "Таблица округлила этот номер. Задайте столбцу текстовый формат и введите его заново.")
    private static let wrongDate = Labels(
        en: "This is no date, or it can mean two dates. Write it as 31.05.1983, or give only the year.",
        kk: "Бұл күн емес немесе екі түрлі оқылады. 31.05.1983 түрінде не тек жылын жазыңыз.",
        ru: "Это не дата, либо она читается двояко. Напишите её как 31.05.1983 или укажите только год.")
    private static let lostLetters = Labels(
        en: "Letters were lost when the file was saved. Save it as a workbook or as CSV in UTF-8.",
        kk: "Файлды сақтағанда әріптер жоғалған. Оны Excel кітабы не UTF-8 CSV түрінде сақтаңыз.",
        ru: "При сохранении файла пропали буквы. Сохраните его как книгу Excel или как CSV в UTF-8.")
    private static let formulaError = Labels(
        en: "This is the error of a formula. Enter the name.", kk: "Бұл формула қатесі. Аты-жөнін жазыңыз.",
        ru: "Это ошибка формулы. Введите имя.")
    private static let joinedRows = Labels(
        en: "Quotes join several rows. Remove the stray quotes.",
        kk: "Тырнақшалар бірнеше жолды біріктіріп тұр. Артық тырнақшаларды өшіріңіз.",
        ru: "Кавычки объединяют несколько строк. Удалите лишние кавычки.")
    private static let nothing = Labels(
        en: "The row has no number, and no name under a known heading.",
        kk: "Жолда нөмір де, таныс атаулы бағанда аты-жөні де жоқ.",
        ru: "В строке нет ни номера, ни имени под известным заголовком.")
    private static let unheadedNames = Labels(
        en: "The name has no known heading, so it was not compared. " + PersonList.headingAdvice.en,
        kk: "Аты-жөні таныс атаулы бағанда емес, сондықтан салыстырылмады. " + PersonList.headingAdvice.kk,
        ru: "Имя стоит не под известным заголовком, поэтому не сравнивалось. " + PersonList.headingAdvice.ru)
}
