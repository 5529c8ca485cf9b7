import Law

/// Follows the relationships of an Excel workbook (ECMA-376, part 2) to its sheets, texts and formats.
struct ExcelWorkbook {
    private struct Relation {
        var id: String
        /// The last word of the type, in small letters. It is the same in strict and in transitional workbooks.
        var type: String
        var target: String
    }

    private let file: ZipFile
    private var budget: MemoryBudget
    private var reading = SheetReading()

    /// Memory for an entry of a list, such as a sheet or a format, without its texts.
    private static let entryBytes = 128

    init(_ file: ZipFile, _ budget: MemoryBudget) {
        self.file = file
        self.budget = budget
    }

    /// Returns the sheets, or nil if the file is no Excel workbook.
    ///
    /// - Parameter readsHidden: false to leave hidden sheets without rows.
    mutating func sheets(readsHidden: Bool = false) throws(FileProblem) -> [Workbook.Sheet]? {
        guard let path = try relations(of: "").first(where: { $0.type == "officedocument" })?.target else {
            if file.names.contains("xl/workbook.xml") { throw .missingPart("_rels/.rels") }
            return nil
        }
        guard !path.lowercased().hasSuffix(".bin") else { throw .binaryWorkbook }
        guard let listed = try listedSheets(in: path) else { return nil }
        let related = try relations(of: path)
        if let part = related.first(where: { $0.type == "sharedstrings" }) { try readStrings(part.target) }
        if let part = related.first(where: { $0.type == "styles" }) { try readFormats(part.target) }
        let byID = Dictionary(related.map { ($0.id, $0) }) { first, _ in first }
        var sheets: [Workbook.Sheet] = []
        for (sheet, id) in listed {
            guard readsHidden || !sheet.isHidden else {
                sheets.append(sheet)
                continue
            }
            guard let relation = byID[id] else { throw .missingPart(sheet.name) }
            // A sheet can be a chart.
            guard relation.type == "worksheet" else { continue }
            var markup = try open(relation.target)
            var read = try reading.sheet(named: sheet.name, &markup, &budget)
            read.isHidden = sheet.isHidden
            sheets.append(read)
        }
        return sheets
    }

    /// Opens a part to which another part refers.
    private mutating func open(_ name: String) throws(FileProblem) -> MarkupReader {
        guard let markup = try MarkupReader(name, in: file, &budget) else { throw .missingPart(name) }
        return markup
    }

    /// Reads the main part. Returns nil if it belongs to another kind of document.
    private mutating func listedSheets(in path: String) throws(FileProblem) -> [(Workbook.Sheet, id: String)]? {
        var listed: [(Workbook.Sheet, id: String)] = []
        var isWorkbook = false
        var markup = try open(path)
        while let event = try markup.next() {
            guard event == .open else { continue }
            guard isWorkbook || markup.isNamed("workbook") else { return nil }
            isWorkbook = true
            if markup.isNamed("workbookPr"), let flag = try markup.flag("date1904") { reading.countsFrom1904 = flag }
            if markup.isNamed("calcPr") {
                // Libraries store 0 or an old result for a formula, and ask the spreadsheet to calculate it.
                let isManual = try markup.attribute("calcMode") == "manual"
                let marks = [
                    try markup.flag("fullCalcOnLoad") == true, try markup.flag("calcCompleted") == false,
                    try markup.flag("calcOnSave") == false && isManual,
                ]
                reading.hasOutdatedResults = marks.contains(true)
            }
            if markup.isNamed("sheet") {
                let (name, id) = (try markup.attribute("name") ?? "", try markup.attribute("id") ?? "")
                let state = try markup.attribute("state") ?? "visible"
                try budget.spend(Self.entryBytes + name.utf8.count + id.utf8.count)
                listed.append((Workbook.Sheet(name: name, isHidden: state != "visible"), id))
            }
        }
        return listed
    }

    /// Reads the references of a part to other parts. An empty `part` means the file itself.
    private mutating func relations(of part: String) throws(FileProblem) -> [Relation] {
        let steps = part.split(separator: "/")
        let folder = steps.dropLast()
        let name = (folder + ["_rels", "\(steps.last ?? "").rels"]).joined(separator: "/")
        guard var markup = try MarkupReader(name, in: file, &budget) else {
            guard part.isEmpty else { throw .missingPart(name) }
            return []
        }
        var relations: [Relation] = []
        while let event = try markup.next() {
            guard event == .open, markup.isNamed("Relationship"), let id = try markup.attribute("Id"),
                let target = try markup.attribute("Target"), let type = try markup.attribute("Type"),
                try markup.attribute("TargetMode") != "External"
            else { continue }
            let word = type.split(separator: "/").last?.lowercased() ?? ""
            let path = Self.resolved(target, in: Array(folder))
            try budget.spend(Self.entryBytes + id.utf8.count + word.utf8.count + path.utf8.count)
            relations.append(Relation(id: id, type: word, target: path))
        }
        return relations
    }

    /// Resolves a relative reference (RFC 3986, 5.2).
    private static func resolved(_ target: String, in folder: [Substring]) -> String {
        func isSlash(_ sign: Character) -> Bool { sign == "/" || sign == "\\" }
        var steps = target.first.map(isSlash) == true ? [] : folder
        for step in target.prefix(while: { $0 != "#" }).split(whereSeparator: isSlash) where step != "." {
            if step == ".." { _ = steps.popLast() } else { steps.append(step) }
        }
        return steps.joined(separator: "/")
    }

    /// Reads the texts to which cells refer by number.
    private mutating func readStrings(_ part: String) throws(FileProblem) {
        var markup = try open(part)
        while let event = try markup.next() {
            guard event == .open, markup.isNamed("si") else { continue }
            let (text, isStruck) = try SheetReading.richText(&markup)
            if isStruck { reading.struckStrings.insert(reading.strings.count) }
            try budget.spend(MemoryLayout<String>.stride + text.utf8.count)
            reading.strings.append(text)
        }
    }

    /// Reads the number format and strikethrough of each style to which cells refer.
    private mutating func readFormats(_ part: String) throws(FileProblem) {
        var formats: [String: NumberFormat] = [:]
        var (isOfCells, isOfFonts) = (false, false)
        var struckFonts: [Bool] = []
        var markup = try open(part)
        while let event = try markup.next() {
            if event == .text { continue }
            if markup.isNamed("cellXfs") { isOfCells = event == .open }
            if markup.isNamed("fonts") { isOfFonts = event == .open }
            guard event == .open else { continue }
            if isOfFonts, markup.isNamed("font") {
                try budget.spend(1)
                struckFonts.append(false)
            }
            if isOfFonts, markup.isNamed("strike"), let font = struckFonts.indices.last {
                struckFonts[font] = try markup.flag("val") ?? true
            }
            if markup.isNamed("numFmt"), let id = try markup.attribute("numFmtId") {
                let code = try markup.attribute("formatCode") ?? ""
                try budget.spend(Self.entryBytes * (1 + code.utf8.count))
                formats[id] = NumberFormat(code: code)
            }
            if isOfCells, markup.isNamed("xf") {
                let id = try markup.attribute("numFmtId") ?? "0"
                try budget.spend(Self.entryBytes * 4)
                let font = try markup.attribute("fontId").flatMap { Int($0) } ?? 0
                if struckFonts.indices.contains(font), struckFonts[font] {
                    reading.struckStyles.insert(reading.formats.count)
                }
                reading.formats.append(formats[id] ?? NumberFormat(builtIn: Int(id) ?? 0))
            }
        }
    }
}

extension FileProblem {
    static let binaryWorkbook = FileProblem(
        Labels(
            en: "The file is a binary workbook (.xlsb): no cards can be read from it.",
            kk: "Файл – екілік кітап (.xlsb): одан карточка оқылмайды.",
            ru: "Файл – двоичная книга (.xlsb): карточек из него не прочитать."),
        remedy: Labels(
            en: "In Excel, choose Save As and the type \"Excel Workbook (.xlsx)\".",
            kk: "Excel-де «Басқаша сақтау» пәрменін және «Excel кітабы (.xlsx)» түрін таңдаңыз.",
            ru: "В Excel выберите «Сохранить как» и тип «Книга Excel (.xlsx)»."))
}
