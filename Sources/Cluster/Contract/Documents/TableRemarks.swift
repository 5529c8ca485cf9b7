package import Law
package import Sheets

/// Parts of a table that are left out, and texts that are read by their meaning. People see this before the first card
/// is sent.
package struct TableRemarks: Sendable {
    package enum Matter: Hashable, Sendable {
        case rows(TableReader.LeftOut)
        /// Rows that add elements to the lists of the card above them.
        case joinedRows
        /// Cells in a column without a heading, which is named by its letters.
        case unnamedColumn(String)
        /// Column that is no field of a card.
        case column(String)
        /// Column that the spreadsheet does not show.
        case hiddenColumn(String)
        /// Number of a code, such as `188` for an article, with the name of the code.
        case number(String, Labels)
        /// Date that can have two meanings, with the meaning that the other dates of its column show.
        case day(String, Day)
        /// Date that can have two meanings, in the column of a field whose other dates have both orders.
        case mixedDays(String, path: String)
    }

    /// The first lines that a remark is about, and the number of all.
    private struct Lines {
        var first: [Int]
        var count: Int
    }

    private struct Remark: Hashable {
        var matter: Matter
        /// Nil in a text file, and for a matter that names no rows or columns.
        var sheet: String?
    }

    private var found: [Remark: Lines] = [:]
    /// Order in which the remarks were found.
    private var order: [Remark] = []
    /// True if a card has content in a column that is no field. An empty column loses nothing.
    var hasFilledOwnColumn = false

    private static let linesMost = 10

    package init() {}

    package var isEmpty: Bool { order.isEmpty }

    /// Number of hidden rows, totals and notes that are left out.
    package var skippedRows: Int {
        found.filter { [.rows(.hidden), .rows(.total), .rows(.note)].contains($0.key.matter) }
            .reduce(0) { $0 + $1.value.count }
    }

    /// Returns the kinds of content that are left out.
    ///
    /// - Parameter skippedSheets: names of the file's sheets that were not read.
    package func omissions(skippedSheets: [String] = []) -> [TableOmission] {
        let kinds = order.compactMap { remark -> TableOmission? in
            switch remark.matter {
            case .rows(.hidden): .hiddenRows
            case .rows(.total), .rows(.note): .notes
            case .hiddenColumn: .hiddenColumns
            case .unnamedColumn: .unknownColumns
            // The rows of another table are rejected, not skipped.
            case .rows(.example), .rows(.title), .rows(.otherTable), .column, .joinedRows, .number, .day, .mixedDays:
                nil
            }
        }
        var all = Set(kinds)
        if hasFilledOwnColumn { all.insert(.unknownColumns) }
        if !skippedSheets.isEmpty { all.insert(.sheets) }
        return TableOmission.allCases.filter(all.contains)
    }

    /// True if the column of a field has dates with the day first, and others with the month first.
    package func hasMixedDays(at path: String) -> Bool {
        order.contains { if case .mixedDays(_, let column) = $0.matter { column == path } else { false } }
    }

    package mutating func note(_ matter: Matter, at place: FilePosition) {
        var remark = Remark(matter: matter, sheet: place.sheet)
        if case .number = matter { remark.sheet = nil }
        add(remark, Lines(first: [place.line], count: 1))
    }

    package mutating func add(_ other: TableRemarks) {
        hasFilledOwnColumn = hasFilledOwnColumn || other.hasFilledOwnColumn
        for remark in other.order { if let lines = other.found[remark] { add(remark, lines) } }
    }

    private mutating func add(_ remark: Remark, _ lines: Lines) {
        guard var known = found[remark] else {
            order.append(remark)
            found[remark] = lines
            return
        }
        known.first += lines.first.prefix(Self.linesMost - known.first.count)
        known.count += lines.count
        found[remark] = known
    }

    /// Returns a sentence for each remark.
    package func sentences(in language: Language) -> [String] {
        order.compactMap { remark in
            found[remark].map { Self.text(of: remark.matter, $0).inSheet(remark.sheet)[language] }
        }
    }

    private static func text(of matter: Matter, _ lines: Lines) -> Labels {
        let list = lines.first.map(String.init).joined(separator: ", ") + (lines.count > lines.first.count ? " …" : "")
        switch matter {
        case .rows(let reason): return text(of: reason, list)
        case .joinedRows:
            return Labels(
                en: "These rows are read as a part of the card above them: \(list).",
                kk: "Мына жолдар үстіндегі карточканың жалғасы ретінде оқылады: \(list).",
                ru: "Эти строки читаются как продолжение карточки над ними: \(list).")
        case .unnamedColumn(let letters):
            return Labels(
                en: "The column \(letters) is left out: it has no heading. Its filled rows are \(list).",
                kk: "\(letters) бағаны алынбайды: оның атауы жоқ. Толтырылған жолдары: \(list).",
                ru: "Столбец \(letters) пропускается: у него нет заголовка. Заполнены строки: \(list).")
        case .column(let heading):
            return Labels(
                en: "The column «\(heading)» is left out: no field of the card has this name.",
                kk: "«\(heading)» бағаны алынбайды: карточкада мұндай өріс жоқ.",
                ru: "Столбец «\(heading)» пропускается: такого поля в карточке нет.")
        case .hiddenColumn(let heading):
            return Labels(
                en: "The hidden column «\(heading)» is left out. To register it, show it in the spreadsheet first.",
                kk: "Жасырын «\(heading)» бағаны алынбайды. Оны тіркеу үшін алдымен кестеде көрсетіңіз.",
                ru: "Скрытый столбец «\(heading)» пропускается. Чтобы его зарегистрировать, сначала покажите его.")
        case .number(let number, let name):
            return Labels(
                en: "«\(number)» is read as «\(name.en)».", kk: "«\(number)» – бұл «\(name.kk)».",
                ru: "«\(number)» читается как «\(name.ru)».")
        case .day(let text, let day):
            return Labels(
                en: "«\(text)» is read as \(day.text), as the other dates of the column show.",
                kk: "«\(text)» – бұл \(day.words): бағандағы басқа күндер солай жазылған.",
                ru: "«\(text)» читается как \(day.words): так записаны другие даты столбца.")
        case .mixedDays(let text, _):
            return Labels(
                en: "«\(text)» can be two days, and its column has dates in both orders. Compare each with its paper.",
                kk:
                    "«\(text)» екі күн болуы мүмкін, ал бағандағы күндер реті әртүрлі. Әрқайсысын қағазынан қараңыз.",
                ru: "«\(text)» может быть двумя днями, а в столбце есть оба порядка. Сверьте каждую дату с документом.")
        }
    }

    private static func text(of reason: TableReader.LeftOut, _ list: String) -> Labels {
        switch reason {
        case .title:
            return Labels(
                en: "Rows above the header are left out: no. \(list).",
                kk: "Баған атауларының үстіндегі жолдар алынбайды: № \(list).",
                ru: "Строки над заголовком пропускаются: № \(list).")
        case .hidden:
            return Labels(
                en: "Hidden rows are left out: no. \(list). To register them, show them in the spreadsheet first.",
                kk: "Жасырын жолдар алынбайды: № \(list). Оларды тіркеу үшін алдымен кестеде көрсетіңіз.",
                ru: "Скрытые строки пропускаются: № \(list). Чтобы их зарегистрировать, сначала покажите их.")
        case .total:
            return Labels(
                en: "Rows with totals are left out: no. \(list).", kk: "Қорытынды жолдар алынбайды: № \(list).",
                ru: "Строки с итогами пропускаются: № \(list).")
        case .note:
            return Labels(
                en: "Rows with notes and signatures are left out: no. \(list).",
                kk: "Ескертпелер мен қол қойылған жолдар алынбайды: № \(list).",
                ru: "Строки с примечаниями и подписями пропускаются: № \(list).")
        case .otherTable:
            return Labels(
                en: "Rows below a header with other columns are rejected. Such headers: \(list).",
                kk: "Бағандары өзге кестенің жолдары қабылданбайды. Оның атаулар жолы: \(list).",
                ru: "Строки под заголовком с другими столбцами отклоняются. Такие заголовки: \(list).")
        case .example:
            return Labels(
                en: "The example is left out: row \(list).", kk: "Мысал алынбайды: \(list)-жол.",
                ru: "Пример пропускается: строка \(list).")
        }
    }
}
