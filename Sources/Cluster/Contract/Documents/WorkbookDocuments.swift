package import Law
package import Sheets

/// Documents from all sheets of a workbook that have a header, read row by row.
package struct WorkbookDocuments: Sendable {
    private var tables: [(sheet: Workbook.Sheet, documents: TableDocuments)] = []
    private var place = (table: 0, row: 0)
    /// Names of skipped sheets: hidden ones, and those without a header that names fields.
    package private(set) var passedOver: [String] = []
    /// Rows that look like cards, on visible sheets without a header.
    private var headless: [(sheet: String, row: SheetRow)] = []
    private let language: Language

    /// Number of rows in one batch.
    private static let rowsAtOnce = 500

    /// - Parameter byteLimit: limit for all sheets in memory.
    /// - Throws: `FileProblem` if the bytes are no workbook, or if no visible sheet has a header.
    package init(
        _ file: [UInt8], _ tables: DocumentReader.Tables, language: Language, byteLimit: Int = Workbook.byteLimit
    ) throws(FileProblem) {
        let archive = try ZipFile(file)
        guard let workbook = try Workbook(archive, byteLimit: byteLimit) else { throw .archive(of: archive.names) }
        try self.init(workbook, tables, language: language)
    }

    /// - Throws: `FileProblem` if no visible sheet has a header.
    package init(_ workbook: Workbook, _ tables: DocumentReader.Tables, language: Language) throws(FileProblem) {
        self.language = language
        let known = Headings(catalogue: tables.catalogue, kind: tables.kind)
        var firstRows: [SheetRow] = []
        for sheet in workbook.sheets where !sheet.rows.isEmpty || sheet.isHidden {
            // The clerk does not see hidden sheets and columns, and so does not mean to submit them.
            let rows = sheet.isHidden ? [] : sheet.rows.prefix(TableHead.searchedRows).map(sheet.shown)
            if firstRows.isEmpty { firstRows = rows }
            var kind = tables.kind
            let head: TableHead?
            do throws(FileProblem) {
                if kind == nil, Self.namesKind(sheet, above: rows, known, in: tables.catalogue) { kind = sheet.name }
                let own = kind == tables.kind ? known : Headings(catalogue: tables.catalogue, kind: kind)
                head = try TableHead(in: rows, own)
            } catch {
                throw error.inSheet(sheet.name)
            }
            guard let head else {
                passedOver.append(sheet.name)
                for row in sheet.rows where !sheet.isHidden && !row.isHidden && row.resemblesCard {
                    headless.append((sheet.name, row))
                }
                continue
            }
            let reader = TableReader(head: head, kind: kind, leavesOutEmptyCells: true)
            var documents = TableDocuments(reader: reader, sheet: sheet.name, tables, language: language)
            documents.hiddenColumns = sheet.hiddenHeadings(inLine: head.line)
            documents.head = (head.line, kind)
            self.tables.append((sheet, documents))
        }
        guard !self.tables.isEmpty else {
            throw passedOver.isEmpty ? FileProblem.noCards : .noHeader(kind: tables.kind, in: firstRows)
        }
    }

    /// True if the name of a sheet is a card kind, as in `CardWorkbook`, and its rows do not name their own kinds.
    private static func namesKind(
        _ sheet: Workbook.Sheet, above rows: [SheetRow], _ known: Headings, in catalogue: Catalogue
    ) -> Bool {
        guard catalogue.findLast({ $0.kind(sheet.name) }) != nil else { return false }
        do throws(FileProblem) {
            _ = try TableHead(in: rows, known)
            return false
        } catch {
            return error.remedy == FileProblem.noKindColumn.remedy
        }
    }

    private mutating func nextHeadless() -> DocumentBatch? {
        var batch = DocumentBatch()
        for (sheet, row) in headless.dropFirst(place.row).prefix(Self.rowsAtOnce) {
            batch.rejects.append(.init(row, sheet: sheet, code: "CSV-HEADER", .rowWithoutHeader, language))
        }
        place.row += batch.rejects.count
        return batch.rejects.isEmpty ? nil : batch
    }

    /// Returns the documents of the next rows, or nil at the end.
    package mutating func next() throws(FileProblem) -> DocumentBatch? {
        guard place.table < tables.count else { return nextHeadless() }
        var batch = DocumentBatch()
        let sheet = tables[place.table].sheet
        let end = min(sheet.rows.count, place.row + Self.rowsAtOnce)
        do throws(FileProblem) {
            for row in sheet.rows[place.row..<end] {
                try tables[place.table].documents.add(sheet.shown(row), to: &batch)
            }
            if end == sheet.rows.count { try tables[place.table].documents.finish(isCut: false, to: &batch) }
        } catch {
            throw error.inSheet(sheet.name)
        }
        place = end == sheet.rows.count ? (place.table + 1, 0) : (place.table, end)
        return batch
    }
}

extension FileProblem {
    /// Returns the problem of an archive that is no workbook, from the names of its files.
    fileprivate static func archive(of names: [String]) -> FileProblem {
        if names.contains("word/document.xml") {
            return .named(en: "a Word document", kk: "Word құжаты", ru: "документ Word")
        }
        if names.contains("content.xml"), names.contains("mimetype") {
            return .named(
                en: "an OpenDocument file without sheets", kk: "парағы жоқ OpenDocument файлы",
                ru: "файл OpenDocument без листов")
        }
        return .archive
    }
}
