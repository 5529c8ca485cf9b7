package import Law

/// The memory that a workbook may still take. A small file can contain large sheets, because it is packed.
struct MemoryBudget {
    private let limit: Int
    private var rest: Int
    private var unpackedBytes = 0

    init(limit: Int) {
        self.limit = limit
        rest = limit
    }

    mutating func spend(_ bytes: Int) throws(FileProblem) {
        rest -= bytes
        guard rest >= 0 else { throw .largeWorkbook(.bytes(limit)) }
    }

    /// Counts a part before it is unpacked. Parts are read in pieces, so this limits time, not memory.
    mutating func unpack(_ bytes: Int) throws(FileProblem) {
        unpackedBytes += bytes
        guard unpackedBytes / 2 <= limit else { throw .largeWorkbook(.unpacked(limit * 2)) }
    }
}

extension FileProblem {
    /// Limit that a workbook can pass.
    package enum WorkbookLimit {
        /// Bytes in memory.
        case bytes(Int)
        /// Bytes of all unpacked parts.
        case unpacked(Int)
        case columns(Int)
    }

    package static func largeWorkbook(_ limit: WorkbookLimit) -> FileProblem {
        let message: Labels =
            switch limit {
            case .bytes(let count):
                Labels(
                    en: "The workbook takes more than \(count >> 20) MiB of memory. Empty cells in a row count, too.",
                    kk: "Excel кітабы жадтан \(count >> 20) МиБ-тан көп орын алады. Жолдағы бос ұяшықтар да саналады.",
                    ru: "Книга занимает больше \(count >> 20) МиБ памяти. Пустые ячейки в строке тоже считаются.")
            case .unpacked(let count):
                Labels(
                    en: "The workbook unpacks to more than \(count >> 20) MiB.",
                    kk: "Excel кітабы ашылғанда \(count >> 20) МиБ-тан асады.",
                    ru: "В распакованном виде книга больше \(count >> 20) МиБ.")
            case .columns(let count):
                Labels(
                    en: "A sheet has text to the right of column \(count).",
                    kk: "Парақта \(count)-бағанның оң жағында мәтін бар.",
                    ru: "На листе есть текст правее столбца \(count).")
            }
        return FileProblem(
            message,
            remedy: Labels(
                en: "Split it into several workbooks, or save the sheet as \"CSV UTF-8\".",
                kk: "Бірнешеге бөліңіз не парақты «CSV UTF-8» түрінде сақтаңыз.",
                ru: "Разделите её на несколько или сохраните лист как «CSV UTF-8»."))
    }
}
