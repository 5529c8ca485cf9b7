import Accounts
import Contract
import Law
import NodeBase

/// The text of one field of a search. Its checks refuse a text that the matcher would accept but misread.
struct TypedFact {
    let text: String
    let field: String

    /// Throws if an encoding has lost or changed letters of a name.
    func requireUndamaged() throws(NodeError) {
        let words = text.unicodeScalars.split(separator: " ")
        guard
            text.unicodeScalars.contains(where: { $0 == "?" || $0 == "\u{FFFD}" }) || words.contains(where: Self.isUTF8)
        else { return }
        throw NodeError(
            .invalid, "Letters of the name are lost or garbled. There was no search.",
            remedy: "Enter the name as in the document, or search by a number.", field: field)
    }

    /// Throws if the text lists several persons.
    func requireOnePerson() throws(NodeError) {
        guard text.utf8.contains(0x20) || text.utf8.contains(0x2E) else { return }
        let names = clauses.filter { $0.count > 1 && $0.contains(where: Names.hasWord) }
        let words = Names.words(text)
        func isPatronymic(_ word: String) -> Bool { Names.isPatronymic(word) || word.lowercased().hasSuffix("ич") }
        guard names.count > 1 || words.count > 5 && words.count(where: isPatronymic) > 1 else { return }
        // The name of one organisation can have commas and conjunctions.
        guard names.joined().count(where: Self.isLegalForm) != 1 else { return }
        throw NodeError(
            .invalid, "The field seems to have several names. There was no search.",
            remedy: "Search for one person at a time, with surname and first name in their own fields.", field: field)
    }

    /// Throws unless the text is the name of exactly one organisation.
    func requireOneOrganisation() throws(NodeError) {
        guard Self.isLegalForm(text) || clauses.count(where: { $0.count > 1 && Self.isLegalForm($0[0]) }) > 1 else {
            return
        }
        throw NodeError(
            .invalid, "The field has only a legal form, or several organisations. There was no search.",
            remedy: "Enter the organisation's whole name in Cyrillic or Latin letters, or its BIN.", field: field)
    }

    /// Throws if the text has several document numbers, or an IIN. Neither would be compared.
    ///
    /// - Parameter iin: the IIN of the same search, which the text can repeat.
    func requireOneDocument(besides iin: String?) throws(NodeError) {
        let number = Identification.number(reading: text, isOfEntity: false) ?? text
        if Identification.containsIIN(number), !(iin.map { number.contains($0) } ?? false) {
            throw NodeError(
                .invalid, "The document number is an IIN. There was no search.",
                remedy: "Enter this number as the IIN.", field: field)
        }
        // A blank can divide two numbers, or the groups of one number.
        let grouped = text.split { !$0.isNumber && $0 != " " }.count { $0.count(where: \.isNumber) >= Self.minDigits }
        let plain = text.split { !$0.isNumber && $0 != "-" }.count { word in
            word.split(separator: "-").contains { $0.count >= Self.minDigits }
        }
        guard max(grouped, plain) > 1 else { return }
        throw NodeError(
            .invalid, "The field has several document numbers. There was no search.",
            remedy: "Search for one number at a time.", field: field)
    }

    /// Fewer digits are a series or a part of a date.
    private static let minDigits = 6
    private static let conjunctions: Set = ["и", "или", "және", "and", "or"]

    /// Words and initials of each item of a list.
    private var clauses: [[String]] {
        text.split { ",;/\\|&+".contains($0) || $0.isNewline }.flatMap { clause in
            let words = clause.split { !$0.isLetter && !"-'’".contains($0) }.map(String.init)
            return words.filter { !SoughtFacts.bornWords.contains($0) && $0.contains(where: \.isLetter) }
                .split(whereSeparator: Self.conjunctions.contains).map(Array.init)
        }
    }

    /// True if the text has only legal forms. A key omits the forms that follow another word.
    private static func isLegalForm(_ text: String) -> Bool {
        text.contains(where: \.isLetter) && EntityName.key("1 " + text) == EntityName.key("1")
    }

    /// True for a word in UTF-8 that a program has read in a Windows code page: `РЁРµРІ` or `Ð¨ÐµÐ²` for `Шев`.
    private static func isUTF8(_ word: Substring.UnicodeScalarView) -> Bool {
        codePages.contains { page in
            let all: [UInt8] = word.compactMap { $0.isASCII ? UInt8($0.value) : page[$0] }
            // Names such as Рі and MÍŠA are valid UTF-8 by chance.
            return all.count >= 4 && all.count == word.count && all.contains(where: leadBytes.contains)
                && TextDecoder.isText(all[...])
        }
    }

    /// First bytes of Latin and Cyrillic letters in UTF-8.
    private static let leadBytes: Set<UInt8> = [0xC3, 0xC4, 0xC5, 0xD0, 0xD1, 0xD2, 0xD3]

    /// Bytes of the characters of Windows-1251 and Windows-1252 outside ASCII. Foundation's encoders for these
    /// code pages can crash on a text that they convert only in part.
    private static let codePages: [[Unicode.Scalar: UInt8]] = [
        page(
            "ЂЃ‚ѓ„…†‡€‰Љ‹ЊЌЋЏђ‘’“”•–—\u{98}™љ›њќћџ\u{A0}ЎўЈ¤Ґ¦§Ё©Є«¬\u{AD}®Ї°±Ііґµ¶·ё№є»јЅѕї", then: 0x410...0x44F),
        page("€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8D}Ž\u{8F}\u{90}‘’“”•–—˜™š›œ\u{9D}žŸ", then: 0xA0...0xFF),
    ]

    private static func page(_ first: String, then rest: ClosedRange<UInt32>) -> [Unicode.Scalar: UInt8] {
        let scalars = Array(first.unicodeScalars) + rest.compactMap { Unicode.Scalar($0) }
        return Dictionary(zip(scalars, UInt8(0x80)...0xFF)) { first, _ in first }
    }
}
