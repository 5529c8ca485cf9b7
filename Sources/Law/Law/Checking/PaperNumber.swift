/// The number of an identity document, however a clerk has written it. It has a wide key that finds (`digits`), and a
/// narrow key that identifies (`key`, together with the state).
package struct PaperNumber: Hashable, Sendable {
    /// The digits without leading zeros, which spreadsheets drop.
    package let digits: String
    /// Series and digits, in the form of `SearchTerm.compact`.
    package let key: String
    /// True for digits without a series that clerks enter in place of a number: 123456789, 987654, 12121212.
    package let isFiller: Bool

    /// Returns nil for a text that is no number, such as "б/н" and "000000".
    package init?(_ text: String) {
        let isPlain = text.utf8.allSatisfy(Self.isDigit)
        key = isPlain ? text : Self.withoutLookAlikeDigits(Self.parts(of: text).joined())
        let all = key.utf8.filter(Self.isDigit)
        guard all.count >= 3, all.contains(where: { $0 != all[0] }) else { return nil }
        digits = String(decoding: all.drop { $0 == UInt8(ascii: "0") }, as: UTF8.self)
        isFiller = all.count == key.utf8.count && Self.isPattern(all)
    }

    /// Returns all letters and digits of a text, if it has a number. Subjects keep this form beside `key`, because the
    /// fingerprints of destroyed persons can have only this one.
    package static func written(_ text: String) -> String? {
        let plain = SearchTerm.compact(String(String.UnicodeScalarView(text.unicodeScalars.filter { $0 != "№" })))
        let digits = plain.utf8.filter(isDigit)
        return digits.count >= 3 && digits.contains { $0 != digits[0] } ? plain : nil
    }

    private static func isDigit(_ byte: UInt8) -> Bool { byte &- UInt8(ascii: "0") <= 9 }

    private static func isPattern(_ digits: [UInt8]) -> Bool {
        guard digits.count >= 6 else { return false }
        let steps = Set(zip(digits, digits.dropFirst()).map { (10 + $1 - $0) % 10 })
        return steps == [1] || steps == [9] || (2...3).contains { digits.dropFirst($0) == digits.dropLast($0) }
    }

    // MARK: Reading

    /// Returns the parts of series and number. Leaves out labels, dates, and everything about the issue.
    private static func parts(of text: String) -> [String] {
        var parts: [String] = []
        var numberEnd = 0
        var hasDigits: Bool { parts.joined().utf8.count(where: isDigit) >= 3 }
        for run in runs(of: text) {
            let part = SearchTerm.compact(run)
            if part.isEmpty { continue }
            let word = run.lowercased()
            if hasDigits, issueWords.contains(word) { break }
            if seriesWords.contains(word) {
                // The series can follow the number: 118822 серия 45 09.
                if parts.joined().utf8.count(where: isDigit) >= 5 { numberEnd = parts.count }
            } else if isDigit(part.utf8.first ?? 0) || run.unicodeScalars.count <= maxSeries && !labels.contains(word) {
                parts.append(part)
            }
        }
        return Array(parts[numberEnd...] + parts[..<numberEnd])
    }

    /// Divides a text into runs of letters and runs of digits. A date after the number is no run.
    private static func runs(of text: String) -> [String] {
        var runs: [String] = []
        var hasNumber = false
        for word in text.unicodeScalars.split(whereSeparator: {
            Blanks.isBlank($0) || ",;()".unicodeScalars.contains($0)
        }) {
            if hasNumber, isDate(word) { break }
            var last: Bool?
            for scalar in word {
                let digit = scalar.properties.numericType == .decimal ? scalar.properties.numericValue : nil
                guard digit != nil || scalar.properties.isAlphabetic && scalar != "º" else {
                    last = nil
                    continue
                }
                if last != (digit != nil) { runs.append("") }
                last = digit != nil
                hasNumber = hasNumber || digit != nil
                runs[runs.count - 1] += digit.map { String(Int($0)) } ?? String(scalar)
            }
        }
        return runs
    }

    /// True for 12.03.2015, 12/03/2015г. and 2015-03-12.
    private static func isDate(_ word: Substring.UnicodeScalarView) -> Bool {
        let numbers = word.split { !("0"..."9").contains($0) }.map { String(String.UnicodeScalarView($0)) }
        let lengths = numbers.map(\.utf8.count)
        guard lengths == [2, 2, 4] || lengths == [4, 2, 2], let year = Int(numbers[lengths[0] == 4 ? 0 : 2]) else {
            return false
        }
        return (1900...2099).contains(year) && (1...12).contains(Int(numbers[1]) ?? 0)
    }

    /// Replaces the letters О and З between digits by 0 and 3.
    private static func withoutLookAlikeDigits(_ key: String) -> String {
        var scalars = Array(key.unicodeScalars)
        let places = scalars.indices.filter { ("0"..."9").contains(scalars[$0]) }
        guard let first = places.first, let last = places.last,
            scalars[first...last].allSatisfy({ "0123456789OЗз".unicodeScalars.contains($0) })
        else { return key }
        for place in first...last where scalars[place] > "9" { scalars[place] = scalars[place] == "O" ? "0" : "3" }
        return String(String.UnicodeScalarView(scalars))
    }

    /// Longer runs of letters are words, such as "паспорт". A birth certificate has the series XVIII-АБ.
    private static let maxSeries = 5
    private static let seriesWords: Set = ["серия", "серии", "сер", "сериясы", "series", "serie", "seria", "ser"]
    private static let issueWords: Set = [
        "от", "выдан", "выдано", "выдана", "выд", "берілген", "берілді", "issued", "мвд", "іім", "код",
    ]
    /// Short words that are no series.
    private static let labels: Set = [
        "номер", "ном", "нөмір", "no", "nr", "num", "уд", "удл", "удост", "личн", "лич", "пасп", "жеке", "куәл", "рк",
        "рф", "внж", "вид", "card",
    ]
}
