/// The reason why a submitted file cannot be read. It is reported before anything from the file is stored.
package struct FileProblem: Error, Hashable, Sendable {
    package var message: Labels
    package var remedy: Labels

    package init(_ message: Labels, remedy: Labels) {
        self.message = message
        self.remedy = remedy
    }
}

extension FileProblem {
    /// Describes bytes that are no text.
    package init(_ fault: TextDecoder.Fault) {
        switch fault.reason {
        case .notUnicode:
            self.init(
                Labels(
                    en: "Line \(fault.line) is not UTF-8: some of its letters would be lost.",
                    kk: "\(fault.line)-жол UTF-8 емес: кейбір әріптері жоғалар еді.",
                    ru: "Строка \(fault.line) не в UTF-8: часть её букв пропала бы."),
                remedy: Self.savingAsUnicode)
        case .nul:
            self.init(
                Labels(
                    en: "Line \(fault.line) holds a NUL character: this is no text file.",
                    kk: "\(fault.line)-жолда NUL таңбасы бар: бұл мәтіндік файл емес.",
                    ru: "В строке \(fault.line) символ NUL: это не текстовый файл."),
                remedy: Self.savingAsUnicode)
        }
    }

    /// Instructions with the names that the menus of these programs use.
    private static let savingAsUnicode = Labels(
        en: "In Excel, save it as \"CSV UTF-8\" or as a workbook (.xlsx); in Notepad, with the encoding UTF-8.",
        kk: "Excel-де «CSV UTF-8» түрінде не кітап (.xlsx) етіп сақтаңыз; Блокнотта UTF-8 кодтамасын таңдаңыз.",
        ru: "В Excel сохраните как «CSV UTF-8» или как книгу (.xlsx); в Блокноте выберите кодировку UTF-8.")
}

/// The kind of a file, recognised by its first bytes and not by its name.
package enum FileKind: Hashable, Sendable {
    case empty
    /// Text, or an unknown kind.
    case text
    /// A ZIP archive, or a document in this format, such as a workbook. The files inside tell which.
    case zip
    case pdf
    /// An Excel workbook from before 2007, or any workbook with a password.
    case compound
    case otherArchive
    case picture
    case richText
    /// A web page or other markup. Some programs export markup under the file name of a workbook.
    case markup

    /// - Parameter head: at least the first 64 bytes, or the whole file.
    package init(head: [UInt8]) {
        let marks: [([UInt8], FileKind)] = [
            ([0x50, 0x4B, 0x03, 0x04], .zip), ([0x50, 0x4B, 0x05, 0x06], .zip), (Array("%PDF".utf8), .pdf),
            ([0xD0, 0xCF, 0x11, 0xE0], .compound), ([0x1F, 0x8B], .otherArchive), (Array("Rar!".utf8), .otherArchive),
            ([0x37, 0x7A, 0xBC, 0xAF], .otherArchive), ([0x89, 0x50, 0x4E, 0x47], .picture),
            ([0xFF, 0xD8, 0xFF], .picture), (Array("{\\rtf".utf8), .richText),
        ]
        if head.isEmpty {
            self = .empty
        } else if let known = marks.first(where: { head.starts(with: $0.0) }) {
            self = known.1
        } else {
            let text = head.starts(with: [0xEF, 0xBB, 0xBF]) ? head.dropFirst(3) : head[...]
            let first = text.first { $0 > 0x20 }
            self = first == UInt8(ascii: "<") ? .markup : .text
        }
    }

    /// The reason why no cards can be read from a file of this kind; nil if they can, also if there are none.
    package var problem: FileProblem? {
        switch self {
        case .text, .zip, .empty: nil
        case .pdf: .named(en: "a PDF document", kk: "PDF құжаты", ru: "документ PDF")
        case .compound:
            .named(
                en: "an old Excel workbook (.xls), or one with a password",
                kk: "ескі Excel кітабы (.xls) не құпиясөзі бар кітап",
                ru: "старая книга Excel (.xls) или книга с паролем")
        case .otherArchive: .archive
        case .picture: .named(en: "a picture", kk: "сурет", ru: "изображение")
        case .richText: .named(en: "a formatted text (RTF)", kk: "пішімделген мәтін (RTF)", ru: "текст RTF")
        case .markup: .named(en: "a web page or XML", kk: "веб-бет не XML", ru: "веб-страница или XML")
        }
    }
}

extension FileProblem {
    package static let noCards = FileProblem(
        Labels(en: "The file holds no cards.", kk: "Файлда карточка жоқ.", ru: "В файле нет карточек."),
        remedy: Labels(
            en: "Was its export finished? Make it again.", kk: "Экспорт аяқталды ма? Қайта жасаңыз.",
            ru: "Закончилась ли выгрузка? Сделайте её ещё раз."))

    package static let archive = FileProblem(
        Labels(en: "The file is an archive.", kk: "Файл – мұрағат.", ru: "Файл является архивом."),
        remedy: Labels(
            en: "Unpack it and hand in the file inside.", kk: "Оны ашып, ішіндегі файлды тапсырыңыз.",
            ru: "Распакуйте его и передайте файл изнутри."))

    /// Returns the problem of a file whose kind cannot contain cards.
    package static func named(en: String, kk: String, ru: String) -> FileProblem {
        FileProblem(
            Labels(
                en: "The file is \(en): no cards can be read from it.", kk: "Файл – \(kk): одан карточка оқылмайды.",
                ru: "Файл – \(ru): карточек из него не прочитать."),
            remedy: Labels(
                en: "Hand in a workbook (.xlsx), \"CSV UTF-8\" or NDJSON.",
                kk: "Excel кітабын (.xlsx), «CSV UTF-8» не NDJSON тапсырыңыз.",
                ru: "Передайте книгу (.xlsx), «CSV UTF-8» или NDJSON."))
    }
}
