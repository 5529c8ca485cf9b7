import Law

/// Finds IINs and BINs in the cells of a list.
enum ListedNumbers {
    /// Returns the valid numbers in a text.
    static func all(in text: String) -> [String] {
        text.utf8.count < 9 ? [] : candidates(in: text).filter(isValid)
    }

    /// Returns the long numbers in a text with their leading zeros, or else the text.
    static func candidates(in text: String) -> [String] {
        if let number = Identification.number(reading: text, isOfEntity: false) { return [number] }
        // The digits after the point of `8.5070710002E+11` are no number of their own.
        let runs = isRounded(text) ? [] : text.split { !$0.isNumber }.filter { $0.count >= 9 }
        return runs.isEmpty ? [text] : runs.map { padded(String($0)) }
    }

    /// True for a number that a spreadsheet has written with an exponent.
    static func isRounded(_ text: String) -> Bool { text.contains("+") && text.uppercased().contains("E+") }

    /// Excel rounds a long number to six digits when it saves CSV, and the result can have a valid check digit.
    static func isValid(_ text: String) -> Bool {
        Identification.hasValidCheckDigit(text) && !text.hasSuffix("000000")
    }

    /// True if the number is a BIN. Its fifth digit begins no day of a month, so no IIN has this form.
    static func isBIN(_ number: String) -> Bool {
        Identification.hasKnownKind(bin: number) && Identification.number(reading: number, isOfEntity: true) != nil
    }

    /// Restores the leading zeros that spreadsheets drop from the numbers of the years 2000 to 2009. The result must
    /// look like such a number, because one in ten mistyped numbers has a valid check digit.
    private static func padded(_ text: String) -> String {
        guard (9...11).contains(text.utf8.count), let value = Int(text) else { return text }
        let (month, day, century) = (value / 100_000_000 % 100, value / 1_000_000 % 100, value / 100_000 % 10)
        let number = String(repeating: "0", count: 12 - text.utf8.count) + text
        let isIIN = (1...12).contains(month) && (1...31).contains(day) && [0, 5, 6].contains(century)
        return isValid(number) && (isIIN || isBIN(number)) ? number : text
    }
}
