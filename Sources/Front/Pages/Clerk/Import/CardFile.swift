import Contract
import Law

/// Reader of the files in which people keep cards.
enum CardFile {
    /// Separate threads for files. A large workbook takes many seconds, in which other pages must be answered.
    private static let threads = WorkThreads("files", threads: 2, waitingMost: 32)

    /// Reads the documents of a whole file.
    ///
    /// - Parameter kind: card kind of all rows; nil if each row names its own.
    /// - Throws: `FileProblem` if the file cannot contain cards, or is damaged, or if too many others wait.
    static func read(
        _ file: FormField.File, kind: String?, for visit: Visit
    ) async throws(FileProblem) -> ImportFile {
        let read = try await threads.run { () async throws(FileProblem) -> ImportFile in
            try documents(of: file, kind: kind, for: visit)
        }
        guard let read else { throw tooMany }
        return read
    }

    private static func documents(
        of file: FormField.File, kind: String?, for visit: Visit
    ) throws(FileProblem) -> ImportFile {
        let tables = DocumentReader.Tables(catalogue: visit.catalogue, kind: kind, areCertain: false)
        do throws(FileProblem) {
            let loaded = try LoadedFile(file.bytes, tables, language: visit.language)
            var read = ImportFile(name: file.name, skippedSheets: loaded.skippedSheets, remarks: loaded.remarks)
            for batch in loaded.batches { read.add(batch) }
            return read
        } catch {
            // The reader's own remedies name options of a command.
            throw error.isAboutHeader(kind: kind) ? FileProblem(error.message, remedy: nameColumns) : error
        }
    }

    private static let tooMany = FileProblem(
        Labels(
            en: "Too many files are being read.", kk: "Қазір тым көп файл оқылып жатыр.",
            ru: "Сейчас читается слишком много файлов."),
        remedy: Labels(
            en: "Upload the file again in a few minutes.", kk: "Файлды бірнеше минуттан кейін қайта жүктеңіз.",
            ru: "Загрузите файл снова через несколько минут."))

    private static let nameColumns = Labels(
        en: "Choose the card below, and add a header row with its field names. The template has this row.",
        kk: "Төменде карточканы таңдап, жолдардың үстіне оның өріс атауларын жазыңыз. Бос кестеде олар дайын тұр.",
        ru: "Выберите карточку ниже и напишите над строками названия её полей. В пустой таблице они уже есть.")
}
