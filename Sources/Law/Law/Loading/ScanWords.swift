import JSON

extension CatalogueDefect {
    /// Explains a JSON error to the author of the file: what is wrong at this place, and how to correct it.
    init(_ problem: ScanProblem, in file: String, _ bytes: UnsafeBufferPointer<UInt8>) {
        let (reason, remedy) = Self.words(problem, bytes)
        self.init(file: file, place: SourceFile.place(of: problem.offset, in: bytes), reason: reason, remedy: remedy)
    }

    private static func words(
        _ problem: ScanProblem, _ bytes: UnsafeBufferPointer<UInt8>
    ) -> (reason: String, remedy: String) {
        switch problem.code {
        case .empty: ("the file is empty", "copy it from the edition in force: esep catalogue export")
        case .unexpectedByte: unexpected(at: problem.offset, bytes)
        case .invalidUTF8: ("this byte is not UTF-8", "save the file as UTF-8")
        case .unfinished: ("the file ends in the middle", "close the brackets and quotation marks that are open")
        case .trailingBytes: ("there is text after the end of the JSON value", "remove the text after the last bracket")
        case .duplicateName: ("this member occurs twice in one object", "keep one of the two")
        case .tooDeep: ("brackets are nested too deeply", "nest them at most \(Tape.depthLimit) levels deep")
        case .tooLarge: ("the file is too large", "make it shorter")
        case .controlCharacter, .nul: ("a string contains a control character", "remove it")
        case .badEscape, .loneSurrogate: ("this escape sequence is not valid", "write the character itself")
        case .badNumber: ("this is not a number", "write it with digits and a point: 0.5")
        }
    }

    private static func unexpected(
        at offset: Int, _ bytes: UnsafeBufferPointer<UInt8>
    ) -> (reason: String, remedy: String) {
        let character = String(decoding: bytes[offset...].prefix(4), as: UTF8.self).first.map(String.init) ?? ""
        let reason = "\(character) is not allowed here"
        if "“”„«»‘’'".contains(character) { return (reason, "write straight quotation marks: \"") }
        if character == "\u{FEFF}" { return ("there is a byte order mark here", "save the file as UTF-8 without it") }
        let before = bytes[..<offset].last { ![0x20, 0x09, 0x0A, 0x0D].contains($0) }
        if before == UInt8(ascii: ","), character == "}" || character == "]" {
            return (reason, "remove the comma before it")
        }
        return (reason, "check whether a comma, a colon or a quotation mark is missing before it")
    }
}
