/// Removal of everything that could be personal data or a secret from a text for people outside the office.
///
/// Log messages and states of a node contain neither. This is a second protection, so it removes too much rather than
/// too little.
package enum Masking {
    /// Mark in place of the removed text.
    package static let mark = "…"
    /// Signs of an account, an address of a caller, or a mail address.
    private static let accounts = ["officer:", "system:", "network:", "@"]
    /// Length of an IIN or a BIN. Shorter numbers are sizes and positions.
    private static let digits = 12
    /// Length from which a word can be a key, a token or a digest.
    private static let secret = 32

    /// Returns the text without logins, numbers of persons, secrets, and words in other than Latin letters. People in
    /// Kazakhstan write names of persons in such words.
    package static func text(_ text: String) -> String {
        var masked = ""
        var word = ""
        for sign in (text + "\n").unicodeScalars {
            if isPartOfWord(sign) {
                word.unicodeScalars.append(sign)
            } else {
                masked += self.word(word)
                masked.unicodeScalars.append(sign)
                word = ""
            }
        }
        masked.unicodeScalars.removeLast()
        return masked
    }

    /// True for combining marks, too. With them, a word has other letters and is removed.
    private static func isPartOfWord(_ sign: Unicode.Scalar) -> Bool {
        switch sign.properties.generalCategory {
        case .nonspacingMark, .spacingMark, .enclosingMark: true
        default:
            sign.properties.isAlphabetic || sign.properties.numericType != nil
                || "_-+=:@.".unicodeScalars.contains(sign)
        }
    }

    private static func word(_ word: String) -> String {
        if accounts.contains(where: word.contains) { return mark }
        let hasOtherLetters = word.unicodeScalars.contains { !$0.isASCII }
        let run = word.reduce(into: (now: 0, most: 0)) { run, character in
            run.now = character.isNumber ? run.now + 1 : 0
            run.most = max(run.most, run.now)
        }
        return hasOtherLetters || run.most >= digits || word.count >= secret ? mark : word
    }

    /// Returns the value with every string in it masked. Names of members and numbers stay.
    package static func json(_ value: JSONValue) -> JSONValue {
        switch value {
        case .string(let text): .string(self.text(text))
        case .array(let elements): .array(elements.map(json))
        case .object(let members): .object(members.map { .init($0.name, json($0.value)) })
        case .null, .bool, .integer, .number: value
        }
    }
}
