package import Law

/// The header of a table: the row that names the columns.
package struct TableHead: Sendable {
    package let line: Int
    /// Headings by column, as written; empty for columns without a heading.
    let headings: [String]
    /// Headings without the empty ones.
    let filled: [String]
    /// Headings of columns that are no field of any card, such as «Remarks». These columns are left out.
    let ownColumns: [String]
    /// Column in which each row names its card kind.
    let kindColumn: Int?
    let known: Headings

    /// Number of rows in which the header is searched. A few rows with titles can be above it.
    package static let searchedRows = 50

    /// Finds the row that names the most fields, and the first of several such rows. Returns nil if no row names two.
    ///
    /// - Throws: if the header is not Unicode, if a row above it looks like a card, or if no column names the kind of
    ///   each row.
    package init?(in rows: [SheetRow], _ known: Headings) throws(FileProblem) {
        var best: (row: SheetRow, count: Int)?
        var above: [SheetRow] = []
        var passed: [SheetRow] = []
        for row in rows.prefix(Self.searchedRows) {
            let count = row.cells.count { !$0.isEmpty && known.isField($0.text) }
            if count >= 2, count > best?.count ?? 0 {
                best = (row, count)
                above = passed
            }
            passed.append(row)
        }
        guard let (row, _) = best else { return nil }
        // Headings in another encoding are lost, so every later message would name a wrong cause.
        guard row.isText else { throw FileProblem(TextDecoder.Fault(line: row.line, reason: .notUnicode)) }
        headings = row.texts.map(Blanks.trimmed)
        line = row.line
        self.known = known
        filled = headings.filter { !$0.isEmpty }
        ownColumns = headings.filter { known.isOwn($0) && !Self.isAboutRow($0) }
        let width = filled.count
        // A title fills one or two cells. A row that is nearly as full as the header is a card and must not be skipped.
        if let full = above.first(where: { row in
            row.cells.count { !$0.isEmpty } > max(3, width * 3 / 4) || row.resemblesCard
        }) {
            throw .cardsAbove(header: row.line, line: full.line)
        }
        kindColumn = headings.firstIndex(where: known.isKind)
        if known.kind == nil, kindColumn == nil { throw .noKindColumn }
        for (heading, name) in zip(ownColumns, known.nearNames(of: ownColumns)) {
            if let name, !filled.contains(where: { $0.lowercased() == name }) {
                throw .misspelt(heading: heading, name)
            }
        }
    }

    /// True if most texts of a row are names of fields. Other headings count the rows, or are the office's own.
    func isHeader(_ texts: [String]) -> Bool {
        // Nearly every card has several numbers and dates, so few rows are compared with the names.
        guard texts.count > 2, texts.count(where: { ($0.utf8.first ?? 0) &- 48 <= 9 }) < 3 else { return false }
        return texts.count { known.isField($0) } * 2 > texts.count
    }

    /// True if a row repeats this header, with each heading in its column.
    func isRepeated(by row: SheetRow) -> Bool {
        func names(_ texts: [String]) -> [String] { texts.reversed().drop(while: \.isEmpty).map(FieldNames.folded) }
        return names(row.texts) == names(headings)
    }

    /// Returns the field of each column for cards of a kind; nil for a column that is empty, counts the rows, names the
    /// error of each row or is the office's own.
    ///
    /// - Throws: if a heading can mean several fields, or if two columns mean the same field.
    func columns(ofKind kind: String) throws(FileProblem) -> [String?] {
        var columns: [String?] = []
        let names = known.names(of: kind)
        let named = names.flatMap(capitalisedPaths)
        for (column, heading) in headings.enumerated() {
            let paths = named.map { [$0[column]] } ?? names?.paths(of: heading) ?? []
            guard paths.count < 2 else { throw .ambiguous(heading: heading, paths) }
            let isField = !heading.isEmpty && !Self.isAboutRow(heading) && !ownColumns.contains(heading)
            let path = paths.first ?? (isField ? heading : nil)
            if let path, let first = columns.firstIndex(of: path) { throw .oneField(headings[first], heading) }
            columns.append(path)
        }
        return columns
    }

    /// Returns the path of each column if all headings are capitalised paths; else nil.
    ///
    /// So `Kind` beside `Doc_id` is a path. Beside `doc_id` it can be a label.
    private func capitalisedPaths(_ names: FieldNames) -> [String]? {
        guard headings.allSatisfy({ $0.first?.isUppercase == true }),
            headings.contains(where: { $0.contains("_") || $0.contains(".") })
        else { return nil }
        let paths = headings.compactMap(names.path)
        return paths.count == headings.count ? paths : nil
    }

    /// True for columns that are no field: `№`, `№ п/п`, `р/с №` and the like, which most tables have, and the errors
    /// in a table of refused rows. So a corrected table can be loaded as it is.
    private static func isAboutRow(_ heading: String) -> Bool {
        let letters = heading.lowercased().filter { $0.isLetter || $0 == "№" || $0 == "#" }
        return ["№", "#", "№пп", "пп", "рс№", "№рс", "рс", "nпп", "error", "қате", "ошибка"].contains(letters)
    }
}

extension FileProblem {
    /// - Parameter rows: the first rows of the file. The message quotes the fullest one, so that a person sees what the
    ///   program has read.
    package static func noHeader(kind: String?, in rows: [SheetRow]) -> FileProblem {
        let card = kind ?? "KIND"
        let filled = rows.prefix(TableHead.searchedRows).map { $0.texts.filter { !$0.isEmpty } }
        let fullest = filled.max { $0.count < $1.count } ?? []
        let seen = fullest.prefix(5).map { "«\($0.excerpt)»" }.joined(separator: ", ") + (fullest.count > 5 ? " …" : "")
        func quoting(_ words: String) -> String { seen.isEmpty ? "" : " \(words): \(seen)" }
        return FileProblem(
            Labels(
                en: "No row names the fields of a card, so nothing was sent." + quoting("These headings were read"),
                kk: "Ешбір жол карточка өрістерін атамайды, сондықтан ештеңе жіберілмеді." + quoting("Оқылған атаулар"),
                ru: "Ни одна строка не называет поля карточки, поэтому ничего не отправлено."
                    + quoting("Прочитаны заголовки")),
            remedy: Labels(
                en: "Put field names or their labels above the cards: esep catalogue show \(card) lists them.",
                kk: "Карточкалардың үстіне өріс атауларын жазыңыз: тізімі – esep catalogue show \(card).",
                ru: "Поставьте над карточками заголовок с названиями полей; их список: esep catalogue show \(card)."))
    }

    package static let noKindColumn = FileProblem(
        Labels(
            en: "The table does not name the kind of each card.", kk: "Кестеде әр карточканың түрі көрсетілмеген.",
            ru: "В таблице не сказано, какого вида каждая карточка."),
        remedy: Labels(
            en: "Add the column form_code, or name one kind for all cards with --kind.",
            kk: "form_code бағанын қосыңыз не бәрінің түрін --kind арқылы беріңіз.",
            ru: "Добавьте столбец form_code или укажите вид для всех через --kind."))

    fileprivate static func cardsAbove(header: Int, line: Int) -> FileProblem {
        FileProblem(
            Labels(
                en: "The header is in line \(header), but line \(line) above it looks like a card.",
                kk: "Бағана атаулары \(header)-жолда, ал оның үстіндегі \(line)-жол карточкаға ұқсайды.",
                ru: "Заголовок стоит в строке \(header), а строка \(line) над ним похожа на карточку."),
            remedy: Labels(
                en: "Move the header above all cards.", kk: "Атауларды барлық карточканың үстіне қойыңыз.",
                ru: "Поставьте заголовок над всеми карточками."))
    }

    fileprivate static func ambiguous(heading: String, _ paths: [String]) -> FileProblem {
        let fields = paths.joined(separator: ", ")
        return FileProblem(
            Labels(
                en: "The column «\(heading)» can mean any of these fields: \(fields).",
                kk: "«\(heading)» бағаны мыналардың бірі: \(fields).",
                ru: "Столбец «\(heading)» может означать: \(fields)."),
            remedy: Labels(
                en: "Write the field's name above the column.", kk: "Бағанның үстіне өрістің атауын жазыңыз.",
                ru: "Напишите над столбцом имя поля."))
    }

    fileprivate static func misspelt(heading: String, _ name: String) -> FileProblem {
        FileProblem(
            Labels(
                en: "The column «\(heading)» is no field of the card. Is it «\(name)»?",
                kk: "«\(heading)» бағаны карточка өрісі емес. Бұл «\(name)» ме?",
                ru: "Столбец «\(heading)» не поле карточки. Это «\(name)»?"),
            remedy: Labels(
                en: "Correct the heading. If the column is your own, give it another name.",
                kk: "Атауын түзетіңіз. Баған өзіңіздікі болса, оған басқа атау беріңіз.",
                ru: "Исправьте заголовок. Если столбец ваш собственный, назовите его иначе."))
    }

    /// Names the columns as the table does, because a path says nothing to people.
    fileprivate static func oneField(_ first: String, _ second: String) -> FileProblem {
        FileProblem(
            Labels(
                en: "The columns «\(first)» and «\(second)» are the same field.",
                kk: "«\(first)» және «\(second)» бағандары – бір өріс.",
                ru: "Столбцы «\(first)» и «\(second)» – одно и то же поле."),
            remedy: Labels(
                en: "Delete one of the two columns.", kk: "Екі бағанның бірін өшіріңіз.",
                ru: "Удалите один из двух столбцов."))
    }
}
