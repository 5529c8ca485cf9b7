extension ReportPeriod {
    /// Reads a period as people write it in three languages: `9 месяцев 2026`, `2026 жылғы III тоқсан`, `March 2026`,
    /// `03.2026`. Returns nil if any word is unknown, because that word could name another period.
    package init?(reading text: String) {
        guard let period = ReportPeriod(text) ?? WrittenPeriod(text)?.period else { return nil }
        self = period
    }
}

/// Numbers and words of a period.
private struct WrittenPeriod {
    private var years: [Int] = []
    private var numbers: [Int] = []
    private var months: [Int] = []
    private var lengths: [ReportPeriod.Length] = []

    /// Beginnings of the names of the months.
    private static let monthStems = [
        "jan январ қаңтар", "feb феврал ақпан", "mar март наурыз", "apr апрел сәуір", "may май мая мае мамыр",
        "jun июн маусым", "jul июл шілде", "aug август тамыз", "sep сентябр қыркүйек", "oct октябр қазан",
        "nov ноябр қараша", "dec декабр желтоқсан",
    ]
    private static let ordinalStems = [
        "first перв бірінші", "second втор екінші", "third трет үшінші", "fourth четв төртінші",
    ]
    private static let lengthStems: [(ReportPeriod.Length, String)] = [
        (.month, "month мес ай"), (.quarter, "q кв тоқсан"), (.half, "half полугод жарты"),
    ]
    private static let roman = ["i", "ii", "iii", "iv"]
    private static let fillers = Set(
        """
        year of for in the to from st nd rd th г год года году за в с по й е ое ый ой ий жыл жылы жылғы жылдың ж ші \
        ыншы
        """
        .split(separator: " ").map(String.init))

    init?(_ text: String) {
        for part in text.lowercased().split(whereSeparator: { !$0.isLetter && !$0.isNumber }) {
            var rest = part
            while let first = rest.first {
                let word = rest.prefix { $0.isNumber == first.isNumber }
                rest = rest.dropFirst(word.count)
                guard take(String(word)) else { return nil }
            }
        }
    }

    /// - Returns: false for an unknown word.
    private mutating func take(_ word: String) -> Bool {
        func begins(_ stems: String) -> Bool { stems.split(separator: " ").contains { word.hasPrefix($0) } }
        if let number = Int(word) {
            if word.count == 4 { years.append(number) } else { numbers.append(number) }
        } else if let place = Self.roman.firstIndex(of: word) ?? Self.ordinalStems.firstIndex(where: begins) {
            numbers.append(place + 1)
        } else if let place = Self.monthStems.firstIndex(where: begins) {
            months.append(place + 1)
        } else if let length = Self.lengthStems.first(where: { begins($0.1) }) {
            lengths.append(length.0)
        } else {
            return Self.fillers.contains(word)
        }
        return true
    }

    var period: ReportPeriod? {
        guard let year = years.first, years.allSatisfy({ $0 == year }) else { return nil }
        switch (numbers.count, months.count, lengths.count) {
        case (0, 0, 0): return ReportPeriod(year: year, months: 12)
        case (1, 0, 0): return ReportPeriod(year: year, length: .month, ordinal: numbers[0])
        case (1, 0, 1) where lengths == [.month]: return ReportPeriod(year: year, months: numbers[0])
        case (1, 0, 1): return ReportPeriod(year: year, length: lengths[0], ordinal: numbers[0])
        case (0, 1, _) where lengths.allSatisfy { $0 == .month }:
            return ReportPeriod(year: year, length: .month, ordinal: months[0])
        case (0, 2, 0) where months[0] == 1: return ReportPeriod(year: year, months: months[1])
        case (0, 2, 0):
            guard let length = ReportPeriod.Length(rawValue: months[1] - months[0] + 1),
                months[1].isMultiple(of: length.rawValue)
            else { return nil }
            return ReportPeriod(year: year, length: length, ordinal: months[1] / length.rawValue)
        default: return nil
        }
    }
}
