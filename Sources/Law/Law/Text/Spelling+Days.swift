extension Day {
    /// Reads a day as people write it. Returns nil for a text that is no day, or that can mean two days.
    package init?(written text: String) {
        guard let day = try? Spelling.day(text) else { return nil }
        self = day
    }
}

extension Spelling {
    /// Reads a day: `02.12.2026`, `2 декабря 2026 г.`, `2026-12-02 14:35`.
    package static func day(_ text: String) throws(Doubt) -> Day? {
        let (first, rest) = parted(text)
        guard let day = try date(first) else { return nil }
        if rest.isEmpty { return day }
        guard let (milliseconds, offset) = clock(rest) else { return nil }
        guard let offset else { return day }
        // Programs write a day as its midnight at the country's present offset, also for earlier years.
        if milliseconds == 0, offset == countryOffset { return day }
        // They also write local midnight in UTC. So the written day counts only if all clocks of the country showed it.
        let minutes = Int(milliseconds / 60_000) - offset
        let hours = RegionTime.possibleHours(on: day)
        if minutes + hours.lowerBound * 60 < 0 { throw .twoDays(day.adding(days: -1), day) }
        if minutes + hours.upperBound * 60 >= 1440 { throw .twoDays(day, day.adding(days: 1)) }
        return day
    }

    /// Reads a moment as milliseconds since 1970. A time without an offset is by the clocks of a region on that day.
    ///
    /// - Parameter region: code of the region. For nil, a time from before the whole country was at UTC+5 is in doubt.
    package static func time(_ text: String, in region: String? = nil) throws(Doubt) -> Int64? {
        let (first, rest) = parted(text)
        guard !rest.isEmpty, let day = try date(first), let (milliseconds, offset) = clock(rest) else { return nil }
        if let offset { return Int64(day.number) * 86_400_000 + milliseconds - Int64(offset) * 60_000 }
        guard let moment = RegionTime.moment(on: day, at: milliseconds, in: region) else { throw .noOffset }
        return moment
    }

    /// The day since which the whole country is at UTC+5.
    package static let oneOffsetSince = Day(year: 2024, month: 3, day: 1)
    private static let countryOffset = 300

    /// Splits a text into the date and the time of day. The clock can have a point, as in `02.12.2026 18.40`.
    private static func parted(_ text: String) -> (date: String, clock: String) {
        if let parts = partedInWords(text) { return parts }
        if let gap = text.lastIndex(where: \.isWhitespace) {
            let figures = text[text.index(after: gap)...].split(separator: ".", omittingEmptySubsequences: false)
            let isClock = figures.count == 2 && figures[0].utf8.count <= 2 && figures[1].utf8.count == 2
            // `2026 г. 02.12` is a date.
            if isClock, let date = dateParts(String(text[..<gap])),
                date.numbers.count + (date.month == nil ? 0 : 1) == 3
            {
                return (Blanks.trimmed(String(text[..<gap])), figures.joined(separator: ":"))
            }
        }
        guard let colon = text.firstIndex(of: ":"),
            let gap = text[..<colon].lastIndex(where: { $0 == "T" || $0 == "t" || $0.isWhitespace })
        else { return (text, "") }
        return (Blanks.trimmed(String(text[..<gap])), Blanks.trimmed(String(text[text.index(after: gap)...])))
    }

    /// Splits a text such as `02.12.2026 г. в 18 час. 40 мин.` and returns its clock as `18:40`. Returns nil for any
    /// other text.
    private static func partedInWords(_ text: String) -> (date: String, clock: String)? {
        var rest = text[...]
        /// Removes the characters at the end of the text that are parts of one word or number.
        func removeLast(_ isPart: (Character) -> Bool) -> String {
            while let last = rest.last, last == "." || last.isWhitespace { rest.removeLast() }
            let start = rest.lastIndex { !isPart($0) }.map { rest.index(after: $0) } ?? rest.startIndex
            let removed = String(rest[start...])
            rest = rest[..<start]
            return removed
        }
        guard ["мин", "минут", "минута", "минуты"].contains(removeLast(\.isLetter).lowercased()) else { return nil }
        let minute = removeLast(\.isNumber)
        guard ["ч", "час", "часа", "часов", "сағ", "сағат"].contains(removeLast(\.isLetter).lowercased()) else {
            return nil
        }
        let hour = removeLast(\.isNumber)
        guard (1...2).contains(hour.utf8.count), (1...2).contains(minute.utf8.count) else { return nil }
        return (Blanks.trimmed(String(rest)), hour + ":" + minute)
    }

    /// Reads `18:40` or `18:40:05.123`, with `Z`, an offset or neither.
    private static func clock(_ text: String) -> (milliseconds: Int64, offset: Int?)? {
        var rest = text
        var offset: Int?
        if rest.last == "Z" || rest.last == "z" {
            rest.removeLast()
            offset = 0
        } else if let sign = rest.lastIndex(where: { $0 == "+" || $0 == "-" || $0 == "\u{2212}" }) {
            let figures = rest[rest.index(after: sign)...].filter { $0 != ":" }
            guard figures.utf8.count == 2 || figures.utf8.count == 4, let number = digits(figures) else { return nil }
            let minutes = figures.utf8.count == 2 ? number * 60 : number / 100 * 60 + number % 100
            guard minutes <= 14 * 60, figures.utf8.count == 2 || number % 100 < 60 else { return nil }
            offset = rest[sign] == "+" ? minutes : -minutes
            rest = Blanks.trimmed(String(rest[..<sign]))
        }
        let parts = rest.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard (2...3).contains(parts.count), let hour = digits(parts[0]), hour < 24, let minute = digits(parts[1]),
            minute < 60
        else { return nil }
        let seconds = (parts.count == 3 ? parts[2] : "0").split(omittingEmptySubsequences: false) {
            $0 == "." || $0 == ","
        }
        guard seconds.count <= 2, let second = digits(String(seconds[0])), second < 60 else { return nil }
        var fraction = 0
        if seconds.count == 2 {
            guard let thousandths = digits(String((seconds[1] + "00").prefix(3))) else { return nil }
            fraction = thousandths
        }
        return (Int64(((hour * 60 + minute) * 60 + second) * 1000 + fraction), offset)
    }

    /// Reads one to four ASCII digits.
    private static func digits(_ text: String) -> Int? {
        guard (1...4).contains(text.utf8.count), text.utf8.allSatisfy({ $0 &- 48 <= 9 }) else { return nil }
        return Int(text)
    }

    // MARK: Dates

    /// The numbers, separators and month name of a date.
    private struct DateParts {
        var numbers: [(value: Int, width: Int)] = []
        /// The separators between the numbers, without blanks.
        var marks: [String] = []
        var month: Int?
    }

    /// Returns `02.12.2026` for `02122026`, and `2026-12-02` for `20261202`. Any other text stays as it is.
    package static func separated(_ text: String) -> String {
        guard text.utf8.count == 8, text.utf8.allSatisfy({ $0 &- 48 <= 9 }) else { return text }
        let pairs = (0..<4).map { text.dropFirst(2 * $0).prefix(2) }
        // A year begins with these digits, and no month does.
        let centuries = ["18", "19", "20", "21"]
        return centuries.contains(String(pairs[0])) && !centuries.contains(String(pairs[2]))
            ? "\(pairs[0])\(pairs[1])-\(pairs[2])-\(pairs[3])" : "\(pairs[0]).\(pairs[1]).\(pairs[2])\(pairs[3])"
    }

    /// The order of day and month in a date with slashes or dashes.
    package enum Order: Hashable, Sendable {
        case dayFirst, monthFirst
    }

    /// Returns the order that a date shows, such as `25/12/2026`; nil if it can have both orders, or has another form.
    package static func order(in text: String) -> Order? {
        guard let parts = dateParts(parted(text).date), parts.month == nil, parts.numbers.count == 3,
            parts.marks[0] != ".", parts.numbers[2].width == 4
        else { return nil }
        let (first, second) = (parts.numbers[0].value, parts.numbers[1].value)
        return second > 12 ? .monthFirst : first > 12 ? .dayFirst : nil
    }

    /// Returns `2026-12-07` for `07/12/2026` and the order `dayFirst`. A text with one meaning stays as it is.
    package static func settled(_ text: String, by order: Order) -> String {
        do throws(Doubt) {
            _ = try day(text)
            return text
        } catch {
            guard case .dayOrMonth(let dayFirst, let monthFirst) = error else { return text }
            let clock = parted(text).clock
            return (order == .dayFirst ? dayFirst : monthFirst).text + (clock.isEmpty ? "" : " " + clock)
        }
    }

    /// Returns the order in which a date with two meanings is a day; nil if the date has one meaning, or never is this
    /// day.
    package static func order(of text: String, meaning day: Day) -> Order? {
        [Order.dayFirst, .monthFirst].first { order in
            let read = settled(text, by: order)
            return read != text && Day(written: read) == day
        }
    }

    private static func date(_ text: String) throws(Doubt) -> Day? {
        guard let parts = dateParts(separated(text)) else { return nil }
        let numbers = parts.numbers
        let isShort = numbers.count > 1 && numbers.allSatisfy { $0.width <= 2 }
        if let month = parts.month {
            guard numbers.count == 2 else { return nil }
            if isShort { throw .shortYear }
            guard let year = numbers.first(where: { $0.width == 4 }), let day = numbers.first(where: { $0.width <= 2 })
            else { return nil }
            return valid(year.value, month, day.value)
        }
        if numbers.count == 1, numbers[0].width == 5, (20_000...70_000).contains(numbers[0].value) {
            throw .serialDay(Day(year: 1899, month: 12, day: 30).adding(days: numbers[0].value))
        }
        guard numbers.count == 3, parts.marks[0] == parts.marks[1], ["", ".", "/", "-"].contains(parts.marks[0]) else {
            return nil
        }
        if isShort { throw .shortYear }
        if numbers[0].width == 4 { return valid(numbers[0].value, numbers[1].value, numbers[2].value) }
        guard numbers[2].width == 4, numbers[0].width <= 2, numbers[1].width <= 2 else { return nil }
        let dayFirst = valid(numbers[2].value, numbers[1].value, numbers[0].value)
        // With points or blanks the day always comes first. With slashes and dashes both orders are common.
        if ["", "."].contains(parts.marks[0]) { return dayFirst }
        let monthFirst = valid(numbers[2].value, numbers[0].value, numbers[1].value)
        if let dayFirst, let monthFirst, dayFirst != monthFirst { throw .dayOrMonth(dayFirst, monthFirst) }
        return dayFirst ?? monthFirst
    }

    private static func valid(_ year: Int, _ month: Int, _ day: Int) -> Day? {
        guard (1000...9999).contains(year), (1...12).contains(month), day >= 1,
            day <= Day.days(inMonth: month, year: year)
        else { return nil }
        return Day(year: year, month: month, day: day)
    }

    /// Splits a date. Returns nil if the text contains a word or a sign that no date has.
    private static func dateParts(_ text: String) -> DateParts? {
        var parts = DateParts()
        var mark = ""
        var rest = text.unicodeScalars[...]
        while let first = rest.first {
            let isDigit = (0x30...0x39).contains(first.value)
            let isLetter = first.properties.isAlphabetic
            let run = rest.prefix { scalar in
                isDigit ? (0x30...0x39).contains(scalar.value) : isLetter && scalar.properties.isAlphabetic
            }
            guard isDigit || isLetter else {
                if !Blanks.isBlank(first) { mark.unicodeScalars.append(first) }
                rest = rest.dropFirst()
                continue
            }
            rest = rest.dropFirst(run.count)
            if isDigit {
                guard run.count <= 5, let value = Int(String(run)) else { return nil }
                if !parts.numbers.isEmpty { parts.marks.append(mark) }
                parts.numbers.append((value, run.count))
                mark = ""
            } else if let month = month(String(run)), parts.month == nil {
                parts.month = month
            } else if !["г", "года", "ж", "жылы", "жылғы", "в", "сағат"].contains(String(run).lowercased()) {
                return nil
            }
        }
        // A comma can stand before the time of day.
        return mark.allSatisfy { $0 == "." || $0 == "," } ? parts : nil
    }

    /// True for a date as spreadsheets write it: `Dec-26`, `12.мар`, `01.12.2026`, `2026-12-01 00:00:00`.
    static func isDateOfSpreadsheet(_ text: String) -> Bool {
        let parts = text.unicodeScalars.split { $0 == "-" || $0 == "." }.map { String($0) }
        if parts.count == 2 {
            let (word, number) = digits(parts[0]) == nil ? (parts[0], parts[1]) : (parts[1], parts[0])
            // Series of numbers have capitals: `MAR-12`.
            return digits(number) != nil && number.utf8.count <= 2 && word != word.uppercased()
                && months[word.lowercased()] != nil
        }
        guard parts.count == 3, parts[1].utf8.count == 2 else { return false }
        let written = text.hasSuffix(" 00:00:00") ? String(text.dropLast(9)) : text
        let hasPoints = parts[0].utf8.count == 2 && written.utf8.count == 10 && !written.contains("-")
        guard let day = hasPoints ? Day(written: written) : Day(text: written) else { return false }
        return (1900...2100).contains(day.civil.year)
    }

    /// Returns a month by its first three letters in English, Russian or Kazakh. Programs write such short names.
    private static func month(_ word: String) -> Int? {
        let begin = word.lowercased().prefix(3)
        return months[String(begin)]
    }

    private static let months: [String: Int] = {
        let names = [
            "jan янв қаң", "feb фев ақп", "mar мар нау", "apr апр сәу", "may май мая мам", "jun июн мау", "jul июл шіл",
            "aug авг там", "sep сен қыр", "oct окт қаз", "nov ноя қар", "dec дек жел",
        ]
        var months: [String: Int] = [:]
        for (place, words) in names.enumerated() {
            for word in words.split(separator: " ") { months[String(word)] = place + 1 }
        }
        return months
    }()
}
