/// Compares numbers of cases, acts and registrations. Their clerks write one number in several ways:
/// `26-7500-0310 00417`, `№ 267500031000417`.
package enum WrittenNumbers {
    /// Returns the form in which numbers are compared: without blanks, dashes, the sign `№` and the word before it, in
    /// capital letters, and with Cyrillic letters as the Latin letters that look like them. Other signs stay, because
    /// `12/3` and `1/23` are two numbers.
    package static func compared(_ text: String) -> String {
        var text = text
        let isPlain = text.withUTF8 { $0.allSatisfy { $0 &- 0x30 <= 9 || $0 == UInt8(ascii: "/") } }
        if isPlain { return text }
        let form = text.withUTF8(latin) ?? plain(withoutSign(text), hasDashes: false)
        // A text of dashes alone is still a text.
        return form.isEmpty ? text : form
    }

    /// True for a text with a digit. Clerks write `б/н`, `нет` or `-` if a matter has no number, so such a text does
    /// not tell which matter is meant.
    package static func isNumber(_ text: String) -> Bool { text.utf8.contains { $0 &- 48 <= 9 } }

    /// Returns a number and all numbers to which steps lead from it. A case can move several times, and come back.
    package static func reached(from first: String, by steps: [(from: String?, to: String?)]) -> [String] {
        var numbers = [first]
        var place = 0
        while place < numbers.count {
            for step in steps where step.from == numbers[place] {
                if let next = step.to, !numbers.contains(next) { numbers.append(next) }
            }
            place += 1
        }
        return numbers
    }

    /// Returns the compared form of a text that has only Latin letters, digits, slashes and dashes, as most numbers do.
    /// Returns nil for any other text.
    private static func latin(_ text: UnsafeBufferPointer<UInt8>) -> String? {
        var form: [UInt8] = []
        form.reserveCapacity(text.count)
        for byte in text {
            switch byte {
            case UInt8(ascii: "/")...UInt8(ascii: "9"), UInt8(ascii: "A")...UInt8(ascii: "Z"): form.append(byte)
            case UInt8(ascii: "a")...UInt8(ascii: "z"): form.append(byte - 32)
            case UInt8(ascii: "-"): continue
            default: return nil
            }
        }
        return String(decoding: form, as: UTF8.self)
    }

    /// Returns a text with the signs that numbers of records have: without blanks and `№`, with plain dashes, and with
    /// Cyrillic letters as the Latin capitals that look like them.
    package static func printed(_ text: String) -> String { plain(text[...].unicodeScalars, hasDashes: true) }

    /// Returns a text without blanks and `№`, with Cyrillic letters as the Latin capitals that look like them.
    ///
    /// This is a loop, because the centre reads several numbers of each card, and a string is made from a lazy view far
    /// more slowly.
    private static func plain(_ text: Substring.UnicodeScalarView, hasDashes: Bool) -> String {
        var plain = String.UnicodeScalarView()
        for scalar in text where !Blanks.isBlank(scalar) && scalar != "№" {
            if isDash(scalar) {
                if hasDashes { plain.append("-") }
            } else if let letter = Unicode.Scalar(LookAlikes.plain(scalar)) {
                plain.append(letter)
            }
        }
        return String(plain)
    }

    /// Returns the text behind the sign for "number", if no digit comes before it.
    private static func withoutSign(_ text: String) -> Substring.UnicodeScalarView {
        let scalars = Blanks.trimmed(text)[...].unicodeScalars
        let start = scalars.firstIndex { ("0"..."9").contains($0) } ?? scalars.endIndex
        if let sign = scalars[..<start].lastIndex(of: "№") { return scalars[scalars.index(after: sign)...] }
        // `N 12` and `No. 12`, but not `N12`, which can be the number itself.
        let words = scalars[..<start].split { Blanks.isBlank($0) || $0 == "." }
        let hasGap = scalars[..<start].last.map { Blanks.isBlank($0) || $0 == "." } ?? false
        let isSign = words.count == 1 && hasGap && ["N", "NO", "NR"].contains(String(words[0]).uppercased())
        return isSign ? scalars[start...] : scalars
    }

    static func isDash(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x2D, 0x2010...0x2015, 0x2212, 0xFE58, 0xFE63, 0xFF0D: true
        default: false
        }
    }
}

extension Field {
    /// True for the number of a case, an act or a registration, and for a list with such numbers. The paths of numbers
    /// end with `_no`.
    var hasWrittenNumber: Bool {
        if case .text = type { return path.hasSuffix("_no") }
        return members.contains(where: \.hasWrittenNumber)
    }
}

extension FactColumn {
    /// True for a column with numbers of cases, acts or registrations.
    package var hasWrittenNumber: Bool { storage == .text && name.hasSuffix("_no") }
}

extension CardKind {
    /// Returns the values with numbers in the form in which they are compared. A number is the text of a key field.
    package func compared(_ values: Values) -> Values {
        var all = values.all
        for number in keyTexts {
            for place in values[number].indices {
                guard case .text(let text) = all[place].value else { continue }
                let form = WrittenNumbers.compared(text)
                if form != text { all[place].value = .text(form) }
            }
        }
        return Values(all)
    }
}
