import Law

extension SheetCell {
    /// Returns the cell of a number with the text that the sheet shows for it.
    init(_ number: CellNumber, shown: String) {
        let text = number.text
        self.init(text, shown == text ? .number : .formattedNumber(shown: shown))
    }
}

/// Compares the number that a cell holds with the text that the sheet shows for it.
struct ShownNumber {
    private let value: CellNumber
    private let shown: String
    /// Words and signs beside the digits, in small letters: `тыс`, `₸`, `%`.
    private let units: [Substring]

    private static let multipliers: Set<Substring> = [
        "тыс", "тысяч", "млн", "млрд", "мың", "k", "m", "mln", "bn", "thousand", "million",
    ]

    init?(_ text: String, shown: String) {
        guard let value = CellNumber(text) else { return nil }
        self.value = value
        // A sheet shows an exponent if a column is narrow. The cell still holds all digits.
        let isScientific = shown.utf8.count <= 30 && (shown.contains("E+") || shown.contains("E-"))
        self.shown = isScientific && CellNumber(shown.replacing(",", with: ".")) != nil ? text : shown
        units = self.shown.lowercased().split { !$0.isLetter && !$0.isCurrencySymbol && $0 != "%" }
    }

    /// Code of the currency that the sheet shows.
    var currency: String? { units.lazy.compactMap(Spelling.currency).first }

    /// The value for a field of text: a mask such as `FA0123456` stays, separators of thousands do not. It is nil if
    /// the sheet hides the number.
    var text: String? {
        guard !shown.isEmpty else { return nil }
        let groups = shown.unicodeScalars.split { $0 == "." || $0 == "," || Blanks.isBlank($0) }
        let hasOnlyDigits = groups.joined().allSatisfy { $0.value &- 48 <= 9 }
        guard hasOnlyDigits, let first = groups.first, first.count == 1 || first.first != "0",
            let places = places(of: value),
            groups.dropFirst().dropLast(places > 0 ? 1 : 0).allSatisfy({ $0.count == 3 })
        else { return shown }
        return value.rounded(places: places).text
    }

    /// Returns the value for a field with so many digits behind the point. A value with more digits is rounded as the
    /// sheet shows it. Returns nil if the sheet shows another quantity, such as `15%` for 0.15.
    func quantity(places scale: Int) -> String? {
        if value.isZero || shown == value.text { return value.text }
        guard !units.contains("%") else { return nil }
        if units.contains(where: Self.multipliers.contains) {
            // `185 тыс.` is right for 185000, and wrong for 185.
            return [-3, -6, -9].contains { places(of: value.shifted(by: $0)) != nil } ? value.text : nil
        }
        guard let places = places(of: value) else { return nil }
        if value.places <= scale { return value.text }
        // A count has no fraction that could be rounded.
        return scale == 0 && places == 0 ? nil : value.rounded(places: places).text
    }

    /// Returns the number of digits behind the point with which a number has the shown digits; nil if there is none.
    private func places(of number: CellNumber) -> Int? {
        let all = shown.utf8.filter { $0 &- 48 <= 9 }
        guard !all.isEmpty else { return nil }
        // Zeros at the end of `185.000` can be a fraction only behind a separator.
        let last = shown.utf8.reversed().drop { $0 &- 48 > 9 }
        let behind = last.prefix { $0 &- 48 <= 9 }.count
        let hasFraction = last.dropFirst(behind).first.map { ".,".utf8.contains($0) } ?? false
        return (hasFraction ? [behind, 0] : [0]).first { places in
            let rounded = number.rounded(places: places)
            let digits = rounded.whole + rounded.fraction(places: places)
            return digits.utf8.drop { $0 == 48 }.elementsEqual(all.drop { $0 == 48 })
        }
    }
}
