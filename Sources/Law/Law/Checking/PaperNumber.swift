import Alphabets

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

    /// Returns the parts of series and number. Leaves out labels, dates, and remarks after the number.
    private static func parts(of text: String) -> [String] {
        var parts: [String] = []
        var (digitCount, numberEnd) = (0, 0)
        for clause in text.unicodeScalars.split(whereSeparator: ",;(".unicodeScalars.contains) {
            let runs = runs(of: clause, hasNumber: digitCount > 0)
            if digitCount >= leastNumber, !(runs.first.map { seriesWords.contains($0.lowercased()) } ?? false) { break }
            for run in runs {
                let (part, word) = (SearchTerm.compact(run.uppercased()), run.lowercased())
                if digitCount >= 3, issueWords.contains(word) { break }
                if seriesWords.contains(word) {
                    // The series can follow the number: 118822 серия 45 09.
                    if digitCount >= leastNumber { numberEnd = parts.count }
                } else if run.utf8.allSatisfy(isDigit) {
                    parts.append(part)
                    digitCount += part.utf8.count
                } else if run.unicodeScalars.count <= maxSeries, !labels.contains(word) {
                    parts.append(part)
                }
            }
        }
        return Array(parts[numberEnd...] + parts[..<numberEnd])
    }

    /// Divides a text into runs of letters and runs of digits, up to a date after the number.
    private static func runs(of text: Substring.UnicodeScalarView, hasNumber: Bool) -> [String] {
        var (runs, hasNumber) = ([String](), hasNumber)
        for word in text.split(whereSeparator: Blanks.isBlank) {
            if hasNumber, isDate(word) { break }
            var wasDigit: Bool?
            for scalar in word {
                let digit = zeros.first { scalar.value &- $0 <= 9 }.map { String(scalar.value - $0) }
                guard digit != nil || scalar != "º" && Letters.isLetter(scalar) else {
                    wasDigit = nil
                    continue
                }
                if wasDigit != (digit != nil) { runs.append("") }
                wasDigit = digit != nil
                hasNumber = hasNumber || digit != nil
                runs[runs.count - 1] += digit ?? String(scalar)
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
            scalars[first...last].allSatisfy({ "0123456789OЗ".unicodeScalars.contains($0) })
        else { return key }
        for place in first...last where scalars[place] > "9" { scalars[place] = scalars[place] == "O" ? "0" : "3" }
        return String(String.UnicodeScalarView(scalars))
    }

    /// The zeros of the ASCII, Arabic, Persian and full-width digits.
    private static let zeros: [UInt32] = [0x30, 0x660, 0x6F0, 0xFF10]
    /// Fewer digits are a series.
    private static let leastNumber = 6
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
