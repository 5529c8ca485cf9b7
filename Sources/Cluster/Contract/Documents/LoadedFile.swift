package import Law
import Sheets

/// Documents of a whole file in memory, such as a file that was sent by a form.
package struct LoadedFile: Sendable {
    package private(set) var batches: [DocumentBatch] = []
    /// Names of skipped sheets of a workbook: hidden ones, and those without a header that names fields.
    package private(set) var skippedSheets: [String] = []
    package private(set) var remarks = TableRemarks()

    private static let pieceBytes = 64 * 1024

    /// - Parameter byteLimit: limit for a workbook in memory, and for the documents. The node needs its memory for
    ///   other work, too.
    /// - Throws: `FileProblem` if the file cannot contain cards, or is damaged.
    package init(
        _ file: [UInt8], _ tables: DocumentReader.Tables, language: Language, byteLimit: Int = Workbook.byteLimit
    ) throws(FileProblem) {
        let kind = FileKind(head: Array(file.prefix(4096)))
        if let problem = kind.problem { throw problem }
        var tables = tables
        try read(file, kind, tables, language, byteLimit)
        var check = try FileCheck(of: batches)
        remarks = check.remarks
        if !check.findings.isEmpty {
            tables.findings = check.findings
            try read(file, kind, tables, language, byteLimit)
            check = try FileCheck(of: batches)
        }
        guard check.hasCards else { throw .withoutCards(remarks) }
        try check.finish()
    }

    private mutating func read(
        _ file: [UInt8], _ kind: FileKind, _ tables: DocumentReader.Tables, _ language: Language, _ byteLimit: Int
    ) throws(FileProblem) {
        batches = []
        var rest = byteLimit
        if kind == .zip {
            var workbook = try WorkbookDocuments(file, tables, language: language, byteLimit: byteLimit)
            skippedSheets = workbook.passedOver
            while let batch = try workbook.next() { try add(batch, &rest, of: byteLimit) }
        } else {
            var reader = DocumentReader(tables: tables, language: language)
            for start in stride(from: 0, to: file.count, by: Self.pieceBytes) {
                let piece = Array(file[start..<min(start + Self.pieceBytes, file.count)])
                try add(try reader.add(piece), &rest, of: byteLimit)
            }
            try add(try reader.finish(), &rest, of: byteLimit)
        }
    }

    private mutating func add(
        _ batch: DocumentBatch, _ rest: inout Int, of byteLimit: Int
    ) throws(FileProblem) {
        rest -= batch.chunk.bytes.count + batch.rejects.reduce(0) { $0 + $1.document.count }
        guard rest >= 0 else { throw .tooManyCards(byteLimit) }
        batches.append(batch)
    }
}

extension FileCheck {
    fileprivate init(of batches: [DocumentBatch]) throws(FileProblem) {
        self.init()
        for batch in batches { try add(batch) }
    }
}

extension FileProblem {
    /// Returns the problem of a file without cards, with the rows that were left out.
    fileprivate static func withoutCards(_ remarks: TableRemarks) -> FileProblem {
        func text(_ language: Language) -> String {
            ([noCards.message[language]] + remarks.sentences(in: language)).joined(separator: " ")
        }
        guard !remarks.isEmpty else { return noCards }
        return FileProblem(Labels(en: text(.en), kk: text(.kk), ru: text(.ru)), remedy: noCards.remedy)
    }

    fileprivate static func tooManyCards(_ byteLimit: Int) -> FileProblem {
        FileProblem(
            Labels(
                en: "The cards of the file take more than \(byteLimit >> 20) MiB.",
                kk: "Файлдағы карточкалар \(byteLimit >> 20) МиБ-тан көп орын алады.",
                ru: "Карточки файла занимают больше \(byteLimit >> 20) МиБ."),
            remedy: Labels(
                en: "Split it into several files.", kk: "Оны бірнеше файлға бөліңіз.",
                ru: "Разделите его на несколько."))
    }

    /// True if the header of a table does not say which fields or which card its columns belong to.
    ///
    /// - Parameter kind: card kind of all rows; nil if each row names its own.
    package func isAboutHeader(kind: String?) -> Bool {
        [FileProblem.noKindColumn, .noHeader(kind: kind, in: [])].contains { $0.remedy == remedy }
    }
}
