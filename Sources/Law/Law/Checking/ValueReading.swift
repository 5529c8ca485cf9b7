import JSON

/// Reason for refusing the value of a field.
struct ValueProblem: Error, Hashable {
    enum Rule: Hashable, CaseIterable {
        case wrongType
        case outOfLimits
        case damaged
        case unknownNotAllowed
        case notInList
        case notInRegions
        case numberDigits
        case numberCheck
        case binDigits
    }

    var rule: Rule
    /// Ambiguity or damage that explains the problem.
    var doubt: Spelling.Doubt?

    init(_ rule: Rule, _ doubt: Spelling.Doubt? = nil) {
        self.rule = rule
        self.doubt = doubt
    }

    /// Codes for refused values. V009 is left out, because it also reports missing values.
    static let refusals = Set(Rule.allCases.map { ValueProblem($0).code }).subtracting(["V009"])

    /// The code of the rule.
    var code: String {
        switch rule {
        case .wrongType: "D002"
        case .outOfLimits: "D003"
        case .damaged: "D006"
        case .unknownNotAllowed: "V009"
        case .notInList: "V010"
        case .notInRegions: "V007"
        case .numberDigits: "V101"
        case .numberCheck: "V102"
        case .binDigits: "V112"
        }
    }
}

/// Reads single values by the types of their fields. It accepts correct JSON values and texts as people and
/// spreadsheets write them. Cells of tables, options of commands and fields of web pages are read here, too.
struct ValueReader {
    let bytes: UnsafeBufferPointer<UInt8>
    let edition: Edition
    /// The day on which codes must be valid.
    let day: Day
    /// The sender to add to a reference that names none.
    var sender = ""
    /// The region whose clocks showed the times without an offset; nil if it is not known.
    var region: String?
    /// True while values are read that a correction removes.
    var acceptsEarlyDays = false
    /// True for a card of an earlier register.
    var isLegacy = false
    /// Senders of earlier registers.
    var legacySenders: Set<String> = []

    /// The lower bound of all days and times. Programs send the year 1 or 1753 for a day that was
    /// never set. Old archives have persons who were born in the 1800s.
    static let firstDay = Day(year: 1800, month: 1, day: 1)

    /// Returns the value, or nil for null and for an empty text.
    func value(_ node: Tape.Node, _ entry: KindPlan.Entry) throws(ValueProblem) -> Value? {
        if node.kind == .null { return nil }
        if node.kind == .string {
            if !node.hasEscapes {
                return try text(Tape.slice(node, in: bytes), entry)
            }
            return try lending(Tape.decoded(node, in: bytes)) { buffer throws(ValueProblem) in try text(buffer, entry) }
        }
        switch (entry.form, node.kind) {
        case (.flag, .true): return .flag(true)
        case (.flag, .false): return .flag(false)
        case (.integer(let least, let most), .number): return try limited(integer(node), least, most)
        case (.decimal(let scale, _), .number):
            if let value = try? decimal(Tape.slice(node, in: bytes), scale: scale) { return value }
            guard let plain = Spelling.plain(json: Tape.string(node, in: bytes)) else {
                throw ValueProblem(.outOfLimits)
            }
            return try lending(Array(plain.utf8)) { buffer throws(ValueProblem) in try decimal(buffer, scale: scale) }
        case (.settlement, .number): return try settlement(integer(node))
        default: throw ValueProblem(.wrongType)
        }
    }

    /// Reads a text that is a part of the text in the document.
    func value(written text: String, _ entry: KindPlan.Entry) throws(ValueProblem) -> Value? {
        try lending(Array(text.utf8)) { buffer throws(ValueProblem) in try self.text(buffer, entry) }
    }

    /// Reads a JSON number by its value: some programs write `2.0` or `1.25E7` for a whole number.
    private func integer(_ node: Tape.Node) throws(ValueProblem) -> Int64 {
        if let integer = Tape.integer(node, in: bytes) { return integer }
        guard let plain = Spelling.plain(json: Tape.string(node, in: bytes)), let integer = Int64(plain) else {
            throw ValueProblem(.wrongType)
        }
        return integer
    }

    private func text(_ whole: UnsafeBufferPointer<UInt8>, _ entry: KindPlan.Entry) throws(ValueProblem) -> Value? {
        let text = try Self.withoutFraction(Spelling.unwrapped(Blanks.trimmed(whole)), entry.form)
        if text.isEmpty { return nil }
        if entry.unknownAllowed ? Spelling.isUnknown(text) : Self.isUnknown(text) {
            guard entry.unknownAllowed else { throw ValueProblem(.unknownNotAllowed) }
            return .unknown
        }
        if case .text(let limit, let manner) = entry.form { return try free(text, limit: Int(limit), manner) }
        if Spelling.isNull(text) { return nil }
        if !legacySenders.isEmpty, let value = legacyValue(text, entry) { return value }
        switch entry.form {
        case .identifier: return try identifier(text)
        case .identifierOrNumber:
            if text.contains(UInt8(ascii: "/")), let number = Self.recordNumber(text) { return .text(number) }
            return try identifier(text)
        case .code(let list, let isRegion): return try code(text, list: Int(list), isRegion: isRegion)
        case .decimal(let scale, let isAngle): return try decimal(text, scale: scale, isAngle: isAngle)
        case .day:
            if let day = Day(bytes: text) { return try bounded(.day(day)) }
            return try bounded(.day(spelled(text, Spelling.day)))
        case .time:
            if let time = Self.time(text) { return try bounded(.time(time)) }
            let time = try spelled(text) { text throws(Spelling.Doubt) in try Spelling.time(text, in: region) }
            return try bounded(.time(time))
        case .iin: return try identification(text, isOfEntity: false)
        case .bin: return try identification(text, isOfEntity: true)
        case .reference: return try reference(text)
        case .integer(let least, let most): return try limited(spelled(text, Spelling.integer), least, most)
        case .flag: return .flag(try spelled(text, Spelling.flag))
        case .settlement:
            if text[0] &- 48 > 9, text.count <= 200 {
                let named = edition.settlements(named: String(decoding: text, as: UTF8.self))
                if named.count == 1 { return .integer(named[0].id) }
            }
            return try settlement(spelled(text, Spelling.integer))
        case .text, .group: throw ValueProblem(.wrongType)
        }
    }

    /// Returns `2` for `2.0` in a field that has a number, key or code. Programs write a column of whole numbers so if
    /// one of its cells is empty.
    private static func withoutFraction(
        _ text: UnsafeBufferPointer<UInt8>, _ form: KindPlan.Entry.Form
    ) throws(ValueProblem) -> UnsafeBufferPointer<UInt8> {
        guard let digits = Spelling.wholeDigits(text) else { return text }
        switch form {
        // A document keeps the id that its sender wrote. Otherwise a stored document would be registered again.
        case .identifier, .decimal, .integer: return text
        case .text(let limit, .free) where limit > 100: return text
        case .reference: throw ValueProblem(.damaged, .damage(.becameFraction))
        default:
            // A floating-point number keeps 15 digits.
            guard digits.count <= 15 else { throw ValueProblem(.damaged, .damage(.becameFraction)) }
            return digits
        }
    }

    /// Reads a text whose spelling differs from the spelling in the JSON Schema.
    private func spelled<Read>(
        _ text: UnsafeBufferPointer<UInt8>, _ read: (String) throws(Spelling.Doubt) -> Read?
    ) throws(ValueProblem) -> Read {
        // The limit is longer than any spelling of such a value.
        guard text.count <= 80 else { throw ValueProblem(.wrongType) }
        let found: Read?
        do throws(Spelling.Doubt) {
            found = try read(String(decoding: text, as: UTF8.self))
        } catch {
            throw ValueProblem(.wrongType, error)
        }
        guard let found else { throw ValueProblem(.wrongType, damage(text, .free)) }
        return found
    }

    private func lending<Read>(
        _ bytes: [UInt8], _ read: (UnsafeBufferPointer<UInt8>) throws(ValueProblem) -> Read
    ) throws(ValueProblem) -> Read {
        let result: Result<Read, ValueProblem> = bytes.withUnsafeBufferPointer { buffer in
            do throws(ValueProblem) { return .success(try read(buffer)) } catch { return .failure(error) }
        }
        return try result.get()
    }

    private func damage(_ text: UnsafeBufferPointer<UInt8>, _ manner: Damage.Manner) -> Spelling.Doubt? {
        Damage.found(in: text, TextSigns(of: text), manner).map { .damage($0) }
    }

    private func limited(_ integer: Int64, _ least: Int64, _ most: Int64) throws(ValueProblem) -> Value {
        guard least <= integer, integer <= most else { throw ValueProblem(.outOfLimits) }
        return .integer(integer)
    }

    private func bounded(_ value: Value) throws(ValueProblem) -> Value {
        let isEarly =
            switch value {
            case .day(let day): day < Self.firstDay
            // The first day began at most 14 hours earlier than in UTC.
            case .time(let milliseconds): milliseconds < (Int64(Self.firstDay.number) * 24 - 14) * 3_600_000
            default: false
            }
        if isEarly, !acceptsEarlyDays { throw ValueProblem(.outOfLimits) }
        return value
    }

    private func settlement(_ id: Int64) throws(ValueProblem) -> Value {
        guard edition.hasSettlement(id) || id > 0 && id <= Int32.max && edition.acceptsUnlistedSettlements else {
            throw ValueProblem(.notInList)
        }
        return .integer(id)
    }

    private func code(
        _ text: UnsafeBufferPointer<UInt8>, list: Int, isRegion: Bool
    ) throws(ValueProblem) -> Value {
        let rule: ValueProblem.Rule = isRegion ? .notInRegions : .notInList
        guard list >= 0 else { throw ValueProblem(rule) }
        let codes = edition.codeLists[list]
        if let position = codes.position(of: text) {
            if codes.isOpen || codes.isValid(position, on: day) { return .text(codes.codes[position].code) }
        } else if let code = codes.code(reading: String(decoding: text, as: UTF8.self), on: day) {
            return .text(code)
        }
        throw ValueProblem(rule, damage(text, .number))
    }

    /// Reads an IIN or a BIN: twelve digits, possibly in groups.
    private func identification(
        _ text: UnsafeBufferPointer<UInt8>, isOfEntity: Bool
    ) throws(ValueProblem) -> Value {
        let rule: ValueProblem.Rule = isOfEntity ? .binDigits : .numberDigits
        guard text.count <= 80 else { throw ValueProblem(rule) }
        let written = String(decoding: text, as: UTF8.self)
        if let number = Identification.number(reading: written, isOfEntity: isOfEntity) { return .text(number) }
        let plain = Spelling.ungrouped(written).utf8
        guard plain.allSatisfy({ $0 &- 48 <= 9 }) else { throw ValueProblem(rule, damage(text, .number)) }
        switch plain.count {
        case 12: throw ValueProblem(isOfEntity ? .binDigits : .numberCheck)
        case 7...11: throw ValueProblem(rule, .damage(.lostZeros(digits: 12)))
        default: throw ValueProblem(rule, damage(text, .number))
        }
    }

    /// Reads free text and brings it to composed form (NFC). Blanks inside the text stay.
    private func free(
        _ text: UnsafeBufferPointer<UInt8>, limit: Int, _ manner: Damage.Manner
    ) throws(ValueProblem) -> Value? {
        let signs = TextSigns(of: text)
        // Each scalar has one byte that is no continuation byte. Up to four scalars compose to one letter.
        let maxScalars = signs.contains(.combining) ? 4 * limit : limit
        guard text.count <= maxScalars || text.count(where: { $0 & 0xC0 != 0x80 }) <= maxScalars else {
            throw ValueProblem(.outOfLimits)
        }
        if let damage = Damage.found(in: text, signs, manner) { throw ValueProblem(.damaged, .damage(damage)) }
        if Spelling.isNull(text) { return nil }
        let string = String(decoding: text, as: UTF8.self)
        guard signs.contains(.combining) else { return .text(string) }
        let composed = Composition.composed(string)
        guard composed.unicodeScalars.count <= limit else { throw ValueProblem(.outOfLimits) }
        if Composition.hasLooseMark(composed) { throw ValueProblem(.outOfLimits, .looseMark) }
        return .text(composed)
    }

    private func identifier(_ text: UnsafeBufferPointer<UInt8>) throws(ValueProblem) -> Value {
        guard text.count <= 64, text.allSatisfy(Self.isIdentifier) else {
            throw ValueProblem(.outOfLimits, damage(text, .number))
        }
        return .text(String(decoding: text, as: UTF8.self))
    }

    /// Returns the number of a record, or nil for any other text. A clerk can have typed the number with blanks, with
    /// `№`, or with another keyboard.
    static func recordNumber(_ text: UnsafeBufferPointer<UInt8>) -> String? {
        guard text.count <= 200 else { return nil }
        let written = String(decoding: text, as: UTF8.self)
        var number = text.allSatisfy(isOfReference) ? written : WrittenNumbers.printed(written)
        let isNumber = number.withUTF8 { isRecordNumber($0) && $0.allSatisfy(isOfReference) }
        return isNumber ? number : nil
    }

    /// Reads `DOCUMENT`, `SENDER/DOCUMENT`, or a number of a record as pages and commands show it.
    private func reference(_ text: UnsafeBufferPointer<UInt8>) throws(ValueProblem) -> Value {
        if !text.allSatisfy(Self.isOfReference), let number = Self.recordNumber(text) {
            return try lending(Array(number.utf8), reference)
        }
        let slashes = text.count { $0 == UInt8(ascii: "/") }
        guard slashes <= 1 || Self.isRecordNumber(text), text.count <= 97,
            text.allSatisfy(Self.isOfReference),
            text[0] != UInt8(ascii: "/"), text[text.count - 1] != UInt8(ascii: "/")
        else { throw ValueProblem(.outOfLimits, damage(text, .number)) }
        let string = String(decoding: text, as: UTF8.self)
        // Numbers have capitals, except for the place in those that the centre gives to its own cards.
        if slashes > 1 { return .text(string.uppercased().replacing("CENTRE/", with: "centre/", maxReplacements: 1)) }
        return .text(slashes == 1 ? string : sender + "/" + string)
    }

    private static func isOfReference(_ byte: UInt8) -> Bool { isIdentifier(byte) || byte == UInt8(ascii: "/") }

    /// True for texts such as `KZ-39/2026/WN-1/000013-P`, `3/2026/00000013` and `2026/00000013`.
    private static func isRecordNumber(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
        let parts = text.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
        guard (2...4).contains(parts.count), !parts.contains(where: \.isEmpty) else { return false }
        let year = parts[parts.count == 2 ? 0 : 1]
        return year.count == 4 && year.allSatisfy { $0 &- 48 <= 9 }
    }

    private func decimal(
        _ text: UnsafeBufferPointer<UInt8>, scale: UInt8, isAngle: Bool
    ) throws(ValueProblem) -> Value {
        if text.allSatisfy({ $0 &- 48 <= 9 || $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: "-") }) {
            return try decimal(text, scale: scale)
        }
        let plain = try spelled(text) { text throws(Spelling.Doubt) in try Spelling.number(text, isAngle: isAngle) }
        return try lending(Array(plain.utf8)) { buffer throws(ValueProblem) in try decimal(buffer, scale: scale) }
    }

    /// Reads a number with at most `scale` digits after the point and returns it with exactly `scale`.
    private func decimal(_ text: UnsafeBufferPointer<UInt8>, scale: UInt8) throws(ValueProblem) -> Value {
        var unscaled: Int64 = 0
        var digits = 0
        var fraction = -1
        let negative = text[0] == UInt8(ascii: "-")
        guard text.count <= 20 else { throw ValueProblem(.outOfLimits) }
        for byte in text.dropFirst(negative ? 1 : 0) {
            if byte == UInt8(ascii: "."), fraction < 0, digits > 0 {
                fraction = 0
                continue
            }
            guard byte &- 48 <= 9 else { throw ValueProblem(.wrongType) }
            digits += 1
            if fraction >= 0 { fraction += 1 }
            guard fraction <= Int(scale), digits <= 17 else { throw ValueProblem(.outOfLimits) }
            unscaled = unscaled * 10 + Int64(byte - 48)
        }
        guard digits > 0, fraction != 0 else { throw ValueProblem(.wrongType) }
        for _ in max(0, fraction)..<Int(scale) {
            let (product, overflow) = unscaled.multipliedReportingOverflow(by: 10)
            guard !overflow else { throw ValueProblem(.outOfLimits) }
            unscaled = product
        }
        return .decimal(unscaled: negative ? -unscaled : unscaled, scale: scale)
    }

    /// Reads `2026-03-02T18:40:00+05:00`. Seconds and an offset or `Z` are required, a fraction is optional. Digits
    /// after the third of the fraction are ignored.
    static func time(_ text: UnsafeBufferPointer<UInt8>) -> Int64? {
        guard text.count >= 20, text.count <= 32, text[10] == UInt8(ascii: "T"), text[13] == UInt8(ascii: ":"),
            text[16] == UInt8(ascii: ":"), let day = Day(bytes: UnsafeBufferPointer(rebasing: text[0..<10])),
            let hour = two(text, 11), hour < 24, let minute = two(text, 14), minute < 60, let second = two(text, 17),
            second < 60
        else { return nil }
        var at = 19
        var milliseconds = 0
        if text[at] == UInt8(ascii: ".") {
            at += 1
            var unit = 100
            while at < text.count, text[at] &- 48 <= 9 {
                milliseconds += Int(text[at] - 48) * unit
                unit /= 10
                at += 1
            }
        }
        guard at < text.count else { return nil }
        var offset = 0
        if text[at] == UInt8(ascii: "Z") {
            guard at + 1 == text.count else { return nil }
        } else {
            let sign = text[at] == UInt8(ascii: "+") ? 1 : text[at] == UInt8(ascii: "-") ? -1 : 0
            guard sign != 0, at + 6 == text.count, text[at + 3] == UInt8(ascii: ":"), let hours = two(text, at + 1),
                let minutes = two(text, at + 4), hours <= 14, minutes < 60
            else { return nil }
            offset = sign * (hours * 60 + minutes)
        }
        let minutes = Int64(day.number) * 1440 + Int64(hour * 60 + minute - offset)
        return (minutes * 60 + Int64(second)) * 1000 + Int64(milliseconds)
    }

    private static func two(_ text: UnsafeBufferPointer<UInt8>, _ at: Int) -> Int? {
        guard text[at] &- 48 <= 9, text[at + 1] &- 48 <= 9 else { return nil }
        return Int(text[at] - 48) * 10 + Int(text[at + 1] - 48)
    }

    static func isIdentifier(_ byte: UInt8) -> Bool {
        switch byte {
        case 48...57, 65...90, 97...122, UInt8(ascii: "-"), UInt8(ascii: "."), UInt8(ascii: "_"), UInt8(ascii: ":"):
            true
        default: false
        }
    }

    private static func isUnknown(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
        text.count == 7 && text[0] == UInt8(ascii: "u") && text.elementsEqual("unknown".utf8)
    }
}
