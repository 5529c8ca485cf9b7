import Law

/// The format of a cell in an Excel workbook (ECMA-376, part 1, 18.8.31). It distinguishes a day from a count, and
/// gives the text that the sheet shows for a number.
struct NumberFormat: Sendable {
    /// The formats of positive numbers, negative numbers and zero, or of the numbers that meet their conditions.
    private var sections: [FormatSection] = []
    /// The format of texts, such as `"FA"@`.
    private var textSection: FormatSection?

    static let general = NumberFormat(code: "")
    /// Limit for the characters of a format. Excel allows no more.
    private static let lengthLimit = 255

    /// Returns the format that every workbook has under this number (18.8.30). Separators and signs of currencies
    /// depend on the reader's machine, and are left out.
    init(builtIn id: Int) {
        let code =
            switch id {
            case 1, 3, 5, 6, 37, 38, 41, 42: "0"
            case 2, 4, 7, 8, 39, 40, 43, 44: "0.00"
            case 9: "0%"
            case 10: "0.00%"
            case 12, 13: "# ?/?"
            case 14, 15, 27...31, 36, 50...54, 57, 58: "d.m.y"
            case 16: "d-mmm"
            case 17: "mmm-yy"
            case 18...21, 32...35, 45, 47, 55, 56: "h:mm"
            case 22: "d.m.y h:mm"
            case 46: "[h]:mm"
            default: ""
            }
        self.init(code: code)
    }

    /// - Parameter code: format as the workbook stores it, such as `dd\.mm\.yyyy` or `"FA"0000000`.
    init(code: String) {
        var rest = Substring(String(code.unicodeScalars.prefix(Self.lengthLimit)))
        var hasMore = !rest.isEmpty
        while hasMore {
            let section = FormatSection(&rest)
            if section.pieces.contains(.text) { textSection = section } else { sections.append(section) }
            hasMore = rest.popFirst() != nil
        }
        if sections.count == 1, sections[0].pieces == [.general] { sections = [] }
    }

    /// Returns the cell of a number.
    ///
    /// - Parameter raw: number as the workbook stores it, such as `46358` or `1.5E-2`.
    func cell(number raw: String, countsFrom1904: Bool) -> SheetCell {
        if let first = sections.first {
            if first.isSpan, let days = Double(raw), (0..<3_000_000).contains(days) {
                return SheetCell(Moments.clock(seconds: Int64((days * 86_400).rounded())), .clock)
            }
            if !first.dateParts.isEmpty {
                return SheetCell(serial: raw, showing: first.dateParts, countsFrom1904: countsFrom1904)
            }
        }
        guard let number = CellNumber(raw) else { return SheetCell(raw, .unreadable) }
        guard let section = section(for: number) else { return SheetCell(number.text, .number) }
        guard let shown = section.shown(number) else { return SheetCell(number.text, .unreadable) }
        return SheetCell(number, shown: shown)
    }

    /// Returns the cell of a date that is stored as a text.
    func cell(date raw: String) -> SheetCell {
        let parts = sections.first?.dateParts ?? []
        return SheetCell(iso: raw, showing: parts.isEmpty ? .date : parts)
    }

    func cell(text: String) -> SheetCell {
        // An empty fourth section, as in `;;;`, hides a text.
        if sections.count == 4, sections[3].pieces.isEmpty, !text.isEmpty { return SheetCell(text, .unreadable) }
        guard let textSection, textSection.pieces.count > 1, !text.isEmpty,
            textSection.pieces.count(where: { $0 == .text }) == 1
        else { return SheetCell(text) }
        return SheetCell(textSection.pieces.map { $0 == .text ? text : $0.literal }.joined())
    }

    private func section(for number: CellNumber) -> FormatSection? {
        guard sections.count > 1 else { return sections.first }
        if sections[0].condition != nil {
            let value = Double(number.text) ?? 0
            return sections.first { $0.condition?.holds(for: value) ?? true }
        }
        return sections[number.isNegative ? 1 : number.isZero && sections.count > 2 ? 2 : 0]
    }
}

/// The part of a format between two semicolons.
private struct FormatSection: Sendable {
    enum Piece: Hashable {
        /// `0`, `#` or `?`. Only `0` shows a zero where the number has no digit.
        case digit(isPadded: Bool)
        case point, general, text
        case literal(String)

        var literal: String { if case .literal(let text) = self { text } else { "" } }
        var isDigit: Bool { if case .digit = self { true } else { false } }
    }

    /// `[<=9999999]`
    struct Condition {
        var signs: Substring
        var bound: Double

        func holds(for value: Double) -> Bool { signs.contains(value < bound ? "<" : value > bound ? ">" : "=") }
    }

    private(set) var pieces: [Piece] = []
    private(set) var condition: Condition?
    private(set) var dateParts: DateParts = []
    /// True for `[h]:mm`, which can have more than 24 hours.
    private(set) var isSpan = false
    /// Power of ten by which the number is shown: 2 for `%`, -3 for each comma behind the digits.
    private var power = 0
    private var isScientific = false
    private var isFraction = false

    /// Reads up to the next semicolon.
    init(_ rest: inout Substring) {
        var letters = ""
        while let first = rest.first, first != ";" {
            let start = rest.prefix(8).lowercased()
            if let word = ["general", "standard", "основной"].first(where: { start.hasPrefix($0) }) {
                pieces.append(.general)
                rest = rest.dropFirst(word.count)
                continue
            }
            rest.removeFirst()
            switch first {
            case "\"", "[":
                let word = rest.prefix { $0 != (first == "[" ? "]" : "\"") }
                rest = rest.dropFirst(word.count + 1)
                if first == "[" { add(bracket: word) } else { pieces.append(.literal(String(word))) }
            case "\\": pieces.append(.literal(rest.popFirst().map(String.init) ?? ""))
            case "_", "*": rest = rest.dropFirst()
            case "0", "#", "?": pieces.append(.digit(isPadded: first == "0"))
            case ".": pieces.append(pieces.contains(.point) ? .literal(".") : .point)
            case "@": pieces.append(.text)
            case ",": if !"0#?".contains(rest.first ?? " "), pieces.last?.isDigit == true { power -= 3 }
            default:
                if first == "%" { power += 2 }
                if "Ee".contains(first), "+-".contains(rest.first ?? " ") { isScientific = true }
                if first == "/", pieces.last == .digit(isPadded: false) { isFraction = true }
                letters += first.lowercased()
                pieces.append(.literal(String(first)))
            }
        }
        if !pieces.contains(.text) { dateParts = Self.dateParts(letters.replacing("am/pm", with: "")) }
    }

    private mutating func add(bracket word: Substring) {
        let signs = word.prefix { "<=>".contains($0) }
        if word.first == "$" {
            // `[$₸-43F]` has a currency and a language.
            pieces.append(.literal(String(word.dropFirst().prefix { $0 != "-" })))
        } else if !signs.isEmpty, let bound = Double(word.dropFirst(signs.count)) {
            condition = Condition(signs: signs, bound: bound)
        } else if !word.isEmpty, word.allSatisfy({ "hmsHMS".contains($0) }) {
            isSpan = true
        }
    }

    /// - Parameter letters: the characters of the format that are neither quoted nor digits.
    private static func dateParts(_ letters: String) -> DateParts {
        var runs: [(letter: Character, count: Int)] = []
        var previous: Character?
        for letter in letters {
            defer { previous = letter }
            guard "ymdhs".contains(letter) else { continue }
            if letter == previous { runs[runs.count - 1].count += 1 } else { runs.append((letter, 1)) }
        }
        var parts: DateParts = []
        for (place, run) in runs.enumerated() {
            switch run.letter {
            case "y": parts.insert(.year)
            // `ddd` is the day of the week.
            case "d": if run.count <= 2 { parts.insert(.day) }
            case "m":
                let isMinute = runs[..<place].last?.letter == "h" || runs[(place + 1)...].first?.letter == "s"
                parts.insert(isMinute && run.count <= 2 ? .clock : .month)
            default: parts.insert(.clock)
            }
        }
        return parts.isEmpty && !runs.isEmpty ? .day : parts
    }

    /// Returns what the sheet shows, without separators of thousands. Returns nil for a common fraction.
    func shown(_ value: CellNumber) -> String? {
        if isScientific || isFraction { return isScientific || value.places == 0 ? value.text : nil }
        let point = pieces.firstIndex(of: .point) ?? pieces.count
        let places = pieces[point...].count(where: \.isDigit)
        let number = value.shifted(by: power).rounded(places: places)
        var whole = Array(number.whole)
        var front: [String] = []
        let firstDigit = pieces[..<point].firstIndex(where: \.isDigit)
        for place in (0..<point).reversed() {
            if case .digit(let isPadded) = pieces[place] {
                // The first placeholder takes all digits that are left.
                let digits = whole.suffix(place == firstDigit ? whole.count : 1)
                front.append(digits.isEmpty && isPadded ? "0" : String(digits))
                whole.removeLast(digits.count)
            } else {
                front.append(pieces[place] == .general ? value.text : pieces[place].literal)
            }
        }
        var text = front.reversed().joined()
        var fraction = number.fraction(places: places)[...]
        for piece in pieces[point...] {
            if piece == .point {
                text += (pieces.contains(.general) ? "" : String(whole)) + "."
            } else {
                text += piece.isDigit ? fraction.popFirst().map(String.init) ?? "" : piece.literal
            }
        }
        let hasSign = text.contains("-") || !number.isNegative
        return Blanks.trimmed(hasSign ? text : "-" + text)
    }
}
