import Law
import Sheets

/// Splitter for documents that extend over several lines or are elements of an array.
struct JSONCutter {
    private enum Place {
        /// Outside all documents.
        case between
        case document
        /// Inside a string of a document.
        case text
        case escape
    }

    private var place = Place.between
    private var depth = 0
    private var document: [UInt8] = []
    private var line = 1
    private var followsReturn = false
    private var documentLine = 1
    private var isInArray = false
    private var hasBegun = false
    /// True if the present document has passed the limit. Its bytes are then dropped.
    private var isTooLarge = false
    private let language: Language

    init(language: Language) { self.language = language }

    mutating func add(_ piece: [UInt8], to batch: inout DocumentBatch) throws(FileProblem) {
        for byte in piece {
            let endsLine = byte == 0x0D || byte == 0x0A && !followsReturn
            followsReturn = byte == 0x0D
            if endsLine { line += 1 }
            switch place {
            case .between: try pass(byte)
            case .document:
                // Documents are sent one a line, so a line end inside a document becomes a blank.
                document.append(byte == 0x0A || byte == 0x0D ? 0x20 : byte)
                if byte == UInt8(ascii: "\"") { place = .text }
                if byte == UInt8(ascii: "{") || byte == UInt8(ascii: "[") { depth += 1 }
                if byte == UInt8(ascii: "}") || byte == UInt8(ascii: "]") { depth -= 1 }
                if depth == 0 { end(&batch) }
            case .text:
                guard byte != 0x0A, byte != 0x0D else { throw .brokenJSON(line: line - (endsLine ? 1 : 0)) }
                document.append(byte)
                if byte == UInt8(ascii: "\"") { place = .document }
                if byte == UInt8(ascii: "\\") { place = .escape }
            case .escape:
                document.append(byte)
                place = .text
            }
            if document.count > LineCutter.lineBytesMost { (document, isTooLarge) = ([], true) }
        }
    }

    /// - Throws: `FileProblem` if the last document or the array is not closed.
    func finish() throws(FileProblem) {
        guard place == .between, !isInArray else { throw .brokenJSON(line: place == .between ? line : documentLine) }
    }

    private mutating func pass(_ byte: UInt8) throws(FileProblem) {
        switch byte {
        case 0...0x20, UInt8(ascii: ","): return
        case UInt8(ascii: "["):
            guard !hasBegun else { throw .brokenJSON(line: line) }
            isInArray = true
        case UInt8(ascii: "]"):
            guard isInArray else { throw .brokenJSON(line: line) }
            isInArray = false
        case UInt8(ascii: "{"):
            document = [byte]
            depth = 1
            documentLine = line
            place = .document
        default: throw .brokenJSON(line: line)
        }
        hasBegun = true
    }

    private mutating func end(_ batch: inout DocumentBatch) {
        let source = FilePosition(line: documentLine)
        if isTooLarge {
            batch.rejects.append(.tooLarge(at: source, in: language))
        } else {
            batch.chunk.add(document[...], source: source)
        }
        (document, isTooLarge) = ([], false)
        place = .between
    }
}

extension FileProblem {
    fileprivate static func brokenJSON(line: Int) -> FileProblem {
        FileProblem(
            Labels(
                en: "The JSON is broken at line \(line): a card there does not begin or end.",
                kk: "JSON \(line)-жолда бұзылған: ондағы карточка басталмайды не аяқталмайды.",
                ru: "JSON нарушен в строке \(line): карточка там не начинается или не заканчивается."),
            remedy: Labels(
                en: "Correct the file there, or put each card on one line.",
                kk: "Файлды сол жерде түзетіңіз не әр карточканы бір жолға жазыңыз.",
                ru: "Исправьте файл в этом месте или запишите каждую карточку в одну строку."))
    }
}
