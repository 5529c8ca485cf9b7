import Law
import Sheets

/// Splitter for text with one document a line.
struct LineCutter {
    /// Maximum bytes of a document. No valid document is as long.
    static let lineBytesMost = 4 * 1024 * 1024

    /// True if the input is the reject file of an earlier run. Each line then contains the corrected document and its
    /// former problems.
    let areRejects: Bool
    private let language: Language
    private var carry: [UInt8] = []
    private var isTooLong = false
    private var line = 1

    init(areRejects: Bool, language: Language) {
        self.areRejects = areRejects
        self.language = language
    }

    mutating func add(_ piece: [UInt8], to batch: inout DocumentBatch) {
        var start = 0
        while let end = piece[start...].firstIndex(of: UInt8(ascii: "\n")) {
            if carry.isEmpty {
                endLine(piece[start..<end], &batch)
            } else {
                endLine((carry + piece[start..<end])[...], &batch)
                carry = []
            }
            start = end + 1
        }
        if carry.count + piece.count - start > Self.lineBytesMost {
            isTooLong = true
            carry = []
        } else if !isTooLong {
            carry.append(contentsOf: piece[start...])
        }
    }

    mutating func finish(_ batch: inout DocumentBatch) {
        if !carry.isEmpty || isTooLong { endLine(carry[...], &batch) }
        carry = []
    }

    /// Adds a line to the batch. An overlong line is refused here and sent empty, so that the node's line numbers match
    /// the file.
    private mutating func endLine(_ bytes: ArraySlice<UInt8>, _ batch: inout DocumentBatch) {
        let source = FilePosition(line: line)
        if isTooLong {
            isTooLong = false
            batch.rejects.append(.tooLarge(at: source, in: language))
            batch.chunk.add([], source: source)
        } else {
            batch.chunk.add(areRejects ? Self.document(in: bytes)[...] : bytes, source: source)
        }
        line += 1
    }

    /// Returns the document of a reject. A document that was no valid JSON is stored there as a string.
    private static func document(in line: ArraySlice<UInt8>) -> [UInt8] {
        guard let reject = try? JSONReader.read(Array(line)), let document = reject["document"] else {
            return Array(line)
        }
        if case .string(let text) = document { return Array(text.utf8).filter { $0 != UInt8(ascii: "\n") } }
        return document.bytes()
    }
}

extension DocumentBatch.Reject {
    /// Returns the refusal of a document that is too large to be kept.
    static func tooLarge(at source: FilePosition, in language: Language) -> Self {
        let size = LineCutter.lineBytesMost >> 20
        let message = Labels(
            en: "The document has more than \(size) MiB.", kk: "Құжат \(size) МиБ-тан үлкен.",
            ru: "Документ больше \(size) МиБ.")
        let remedy = Labels(
            en: "A card has at most 256 KiB. Put each card on its own line, and leave attached files out.",
            kk: "Карточка ең көбі 256 КиБ болады. Әр карточканы жеке жолға жазып, тіркелген файлдарды қоспаңыз.",
            ru: "В карточке не больше 256 КиБ. Пишите каждую карточку в своей строке, без вложенных файлов.")
        let problem = DocumentProblemAnswer(
            code: "J002", field: "", message: message[language], remedy: remedy[language])
        return Self(source: source, problems: [problem], document: [])
    }
}
