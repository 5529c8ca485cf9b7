/// Checks individual (IIN) and business (BIN) identification numbers: twelve digits, the last a check digit.
///
/// The digits prove nothing about a person. Since Government resolution No. 853 of 26 August 2013 they may disagree
/// with birth date and sex. The check digit misses nine of ten errors in the eleventh digit.
package enum Identification {
    /// True for twelve ASCII digits if the last is the check digit of the others.
    package static func hasValidCheckDigit(_ text: String) -> Bool {
        var text = text
        return text.withUTF8 { isTwelveDigits($0) && hasValidCheckDigit($0) }
    }

    /// Returns the number without blanks and dashes between its digits, or nil if intake refuses the number. Then no
    /// record can contain it.
    package static func number(reading text: String, isOfEntity: Bool) -> String? {
        var plain = text.utf8.count == 12 ? text : Spelling.ungrouped(text)
        let isIssued = plain.withUTF8 {
            isTwelveDigits($0) && hasValidCheckDigit($0) && (!isOfEntity || hasMonth(bin: $0))
        }
        return isIssued ? plain : nil
    }

    /// - Precondition: twelve digits.
    static func hasValidCheckDigit(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        checkDigit(bytes) == bytes[11]
    }

    static func isTwelveDigits(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        bytes.count == 12 && bytes.allSatisfy { $0 &- 48 <= 9 }
    }

    /// Returns the check digit (ASCII) of eleven ASCII digits; nil if no number begins with these digits.
    package static func checkDigit(ofFirstEleven digits: [UInt8]) -> UInt8? {
        precondition(digits.count == 11, "a check digit belongs to eleven digits")
        return digits.withUnsafeBufferPointer { checkDigit($0) }
    }

    /// Computes S1 = 1·a1 + … + 11·a11 modulo 11. If S1 is 10, computes S2 with the weights 3…11, 1, 2. If S2 is 10,
    /// too, there is no check digit.
    private static func checkDigit(_ digits: UnsafeBufferPointer<UInt8>) -> UInt8? {
        var first = 0
        var second = 0
        for index in 0..<11 {
            let digit = Int(digits[index]) - 48
            first += digit * (index + 1)
            second += digit * (index < 9 ? index + 3 : index - 8)
        }
        let remainder = first % 11 < 10 ? first % 11 : second % 11
        return remainder < 10 ? UInt8(remainder + 48) : nil
    }

    /// True if the first six digits are year, month and day of the birth day, two digits each.
    ///
    /// The century digit is ignored. Test numbers are of the 1800s, so that they belong to nobody, and an age over 120
    /// is refused anyway.
    package static func agrees(_ iin: String, withBirthDay day: Day) -> Bool {
        let (year, month, monthDay) = day.civil
        var expected: [UInt8] = []
        for number in [year % 100, month, monthDay] {
            expected.append(UInt8(48 + number / 10))
            expected.append(UInt8(48 + number % 10))
        }
        return iin.utf8.prefix(6).elementsEqual(expected)
    }

    /// Returns the sex from the seventh digit (odd `M`, even `F`); nil for 0, which foreigners have, and for 7…9.
    package static func sex(of iin: String) -> String? {
        guard let digit = iin.utf8.dropFirst(6).first, (49...54).contains(digit) else { return nil }
        return digit % 2 == 1 ? "M" : "F"
    }

    /// True if the text contains the number of a person, apart from other digits.
    package static func containsIIN(_ text: String) -> Bool {
        var text = text
        return text.withUTF8 { containsIIN($0, onlyAlone: true) }
    }

    /// True if the text contains twelve digits in a row that can be a person's number: a birth date and a valid check
    /// digit. Ids are stored unsealed, so they must not contain such numbers.
    ///
    /// - Parameter onlyAlone: true to ignore twelve digits within a longer number, such as that of a case.
    static func containsIIN(_ bytes: UnsafeBufferPointer<UInt8>, onlyAlone: Bool = false) -> Bool {
        guard bytes.count >= 12 else { return false }
        func isDigit(_ place: Int) -> Bool { bytes.indices.contains(place) && bytes[place] &- 48 <= 9 }
        for start in 0...(bytes.count - 12) {
            if onlyAlone, isDigit(start - 1) || isDigit(start + 12) { continue }
            let candidate = UnsafeBufferPointer(rebasing: bytes[start..<start + 12])
            guard isTwelveDigits(candidate), hasValidCheckDigit(candidate) else { continue }
            let month = (candidate[2] - 48) * 10 + candidate[3] - 48
            let day = (candidate[4] - 48) * 10 + candidate[5] - 48
            if (1...12).contains(month), (1...31).contains(day) { return true }
        }
        return false
    }

    /// True if the fifth digit is a known kind: 4 resident, 5 non-resident, 6 joint entrepreneurs.
    package static func hasKnownKind(bin: String) -> Bool {
        bin.utf8.dropFirst(4).first.map { (52...54).contains($0) } ?? false
    }

    /// True if digits 3 and 4 are a month.
    static func hasMonth(bin bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        let tens: UInt8 = bytes[2] - 48
        let month: UInt8 = tens * 10 + bytes[3] - 48
        return (1...12).contains(month)
    }
}
