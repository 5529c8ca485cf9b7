import Contract
import Law
import NodeBase
import Reports

/// Conditions of a query on one card kind, bound to its columns.
struct QueryFilter {
    /// Codes that a condition requires or excludes, and the place of its test.
    struct Choice {
        var field: String
        var codes: [String]
        var isExcluded: Bool
        var test: Int
    }

    let fields: QueryFields
    let senders: [String]
    private(set) var tests: [FactTest] = []
    /// Values that no list has, such as an unregistered sender. Each is an error unless a card has it.
    private(set) var unlisted: [(test: FactTest, error: NodeError)] = []
    private(set) var choices: [Choice] = []
    /// Days that the conditions on each date admit.
    private(set) var days: [FactColumn: RangeSet<Day>] = [:]
    /// Regions of the required settlements; nil without such a condition.
    private(set) var settled: Set<String>?
    /// End of the first condition that ends the accounting days. Further conditions then only select among its cards.
    private(set) var lastAccountingDay: Day?

    init(_ fields: QueryFields, senders: [String]) { (self.fields, self.senders) = (fields, senders) }

    func admits(_ code: String, in field: String) -> Bool {
        choices.allSatisfy { $0.field != field || $0.codes.contains(code) != $0.isExcluded }
    }

    func required(in field: String) -> [String] {
        choices.filter { $0.field == field && !$0.isExcluded }.flatMap(\.codes)
    }

    /// Derived fields that the conditions use.
    var derived: [QueryField] {
        fields.all.filter { field in field.column.offence != nil && choices.contains { $0.field == field.name } }
    }

    mutating func add(_ condition: QueryCondition) throws(NodeError) {
        let field = try fields.field(condition.field, for: "where")
        guard condition.sign == "=" || condition.sign == "!=" else {
            let range = try range(condition.value, of: field)
            let limit = ["<", ">="].contains(condition.sign) ? range.lowerBound : range.upperBound + 1
            let above = try atLeast(limit, field)
            tests.append(condition.sign.hasPrefix(">") ? above : .all([.present(field.column), .not(above)]))
            if field.isDate {
                let later = RangeSet(Day(Int32(clamping: limit))..<Day(.max))
                restrict(field, to: later, isExcluded: !condition.sign.hasPrefix(">"))
            }
            return
        }
        var (parts, codes): ([FactTest], [String]) = ([], [])
        var ranges: [ClosedRange<Int64>] = []
        for text in condition.values {
            if text.isEmpty {
                guard condition.value.isEmpty else { throw Self.unreadable(condition.value, field) }
                parts.append(.not(.present(field.column)))
            } else if field.column.storage == .text || field.isSet {
                codes += try self.codes(text, of: field)
            } else {
                let range = try range(text, of: field)
                ranges.append(range)
                parts.append(try within(range, field))
            }
        }
        if !codes.isEmpty { parts.append(.isOneOf(field.column, codes.map(FactValue.text))) }
        let isExcluded = condition.sign == "!="
        choices.append(Choice(field: field.name, codes: codes, isExcluded: isExcluded, test: tests.count))
        if field.isDate, !ranges.isEmpty { restrict(field, to: RangeSet(ranges.map(\.days)), isExcluded: isExcluded) }
        if field.type == .settlement, !ranges.isEmpty, !isExcluded {
            settled = Set(ranges.compactMap { fields.edition.settlement($0.lowerBound)?.region })
        }
        tests.append(condition.sign == "=" ? .any(parts) : .not(.any(parts)))
    }

    private mutating func restrict(_ field: QueryField, to chosen: RangeSet<Day>, isExcluded: Bool) {
        let before = days[field.column] ?? .always
        days[field.column] = isExcluded ? before.subtracting(chosen) : before.intersection(chosen)
        if field.column == .accountingDay { lastAccountingDay = lastAccountingDay ?? days[field.column]?.lastDay }
    }

    func within(_ range: ClosedRange<Int64>, _ field: QueryField) throws(NodeError) -> FactTest {
        .all([try atLeast(range.lowerBound, field), .not(try atLeast(range.upperBound + 1, field))])
    }

    private func atLeast(_ limit: Int64, _ field: QueryField) throws(NodeError) -> FactTest {
        if field.bucket == .age, !fields.seesPersons {
            let group = FactBucket.age.range(holding: limit)
            guard limit <= group.lowerBound || limit > group.upperBound else {
                throw NodeError(
                    .forbidden, "Your role sees ages only in groups. Nothing was counted.",
                    remedy: "Give one of \(FactBucket.ageGroups.joined(separator: ", ")).", field: field.name)
            }
        }
        return .compare(.column(field.column), .greaterOrEqual, .constant(limit))
    }

    // MARK: Values

    private mutating func codes(_ text: String, of field: QueryField) throws(NodeError) -> [String] {
        func doubt(_ code: String, _ error: NodeError) {
            unlisted.append((.isOneOf(field.column, [.text(code)]), error))
        }
        guard case .code(let name) = field.type, let list = fields.edition.codeList(name) else {
            if field.column == .sender, !senders.contains(text) {
                doubt(text, .unknown(text, for: field.name, among: senders))
            } else if text.contains("..") {
                doubt(text, Self.unordered(field))
            } else if field.name == QueryArticles.part, !(49...57).contains(text.utf8.first ?? 0) {
                doubt(text, .unknown(text, for: field.name, among: ["1", "2", "3"]))
            }
            return [text]
        }
        let day = fields.edition.from
        let ends = text.split(separator: "..").map { list.code(reading: String($0), on: day) }
        // The list lacks most articles of a former Code, so a range of them would miss cards.
        let numbers = ends.map { $0.flatMap { list.isFormer($0) ? nil : Self.numbers($0) } }
        if !list.numberPrefix.isEmpty, ends.count == 2, let first = numbers[0], let last = numbers[1] {
            let codes = list.codes.map(\.code).filter { !list.isFormer($0) }.filter {
                !Self.numbers($0).lexicographicallyPrecedes(first) && !last.lexicographicallyPrecedes(Self.numbers($0))
            }
            if !codes.isEmpty { return codes }
        }
        let code = list.code(reading: text, on: day) ?? text
        if list.code(code) == nil {
            let language: Language = text.allSatisfy(\.isASCII) ? .en : .ru
            // The shortest name is the closest: a city precedes the region around it.
            let named = list.codes(matching: text, on: day).sorted {
                $0.labels[language].count < $1.labels[language].count
            }
            let error = NodeError.unknown(
                text, for: field.name, among: list.codes.map(\.code), first: named.map(\.code)
            ) { code in
                list.code(code).map { "\(code) (\($0.labels[language]))" } ?? code
            }
            doubt(code, error)
        }
        guard unlisted.count <= QueryRequest.conditionsMost else { throw unlisted[0].error }
        return [code]
    }

    /// Returns the numbers in a code. They order articles as the law does: 99, 188, 188-1, 189.
    static func numbers(_ code: String) -> [Int] { code.split { !$0.isNumber }.compactMap { Int($0) } }

    /// Reads a value or a range of a column with numbers.
    private func range(_ text: String, of field: QueryField) throws(NodeError) -> ClosedRange<Int64> {
        switch field.type {
        case .day: return try Self.days(text, for: field.name).numbers
        case .flag:
            guard let flag = Spelling.flag(text) else {
                throw .unknown(text, for: field.name, among: ["true", "false"])
            }
            return flag ? 1...1 : 0...0
        case .settlement:
            let edition = fields.edition
            let found = Int64(text).flatMap(edition.settlement).map { [$0] } ?? edition.settlements(named: text)
            if found.count == 1 { return found[0].id...found[0].id }
            let names = edition.settlements.map { text.allSatisfy(\.isASCII) ? $0.labels.en : $0.labels.ru }
            throw .unknown(
                text, for: field.name, among: found.isEmpty ? names : found.map { "\($0.id) (\($0.region))" })
        case .integer, .decimal:
            let ends = text.split(separator: "..", omittingEmptySubsequences: false).map { end in
                (field.bucket == .age ? FactBucket.ages(named: String(end)) : nil)
                    ?? Self.number(end, scale: Int(field.scale)).map { $0...$0 }
            }
            guard ends.count <= 2, let first = ends.first??.lowerBound, let last = ends.last??.upperBound, first <= last
            else { throw Self.unreadable(text, field) }
            return first...last
        default: throw Self.unordered(field)
        }
    }

    private static func unordered(_ field: QueryField) -> NodeError {
        NodeError(
            .invalid, "The values of \(field.name) have no order. Nothing was counted.",
            remedy: "Compare them with = or !=.", field: "where")
    }

    private static func number(_ text: Substring, scale: Int) -> Int64? {
        let parts = text.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
        let fraction = parts.dropFirst().first ?? ""
        guard Int64(parts[0]) != nil, fraction.count <= scale, parts[0].count + scale <= 18 else { return nil }
        // A leading zero is the rest of a number with commas, such as 1,000.
        guard parts[0].count == 1 || !parts[0].hasPrefix("0") else { return nil }
        return Int64("\(parts[0])\(fraction)" + String(repeating: "0", count: scale - fraction.count))
    }

    private static func unreadable(_ text: String, _ field: QueryField) -> NodeError {
        NodeError(
            .invalid, "\(text) is not valid for \(field.name). Nothing was counted.",
            remedy: "Separate values with commas, and write numbers like 1500, 12.50 or 10..20.", field: field.name)
    }

    static func days(_ text: String, for member: String) throws(NodeError) -> ClosedRange<Day> {
        guard let days = FactBucket.days(named: text) else {
            throw NodeError(
                .invalid, "\(text) is not a period. Nothing was counted.",
                remedy: "Give 2026, 2026-Q1, 2026-03, 2026-W10, 2026-03-31, or a range such as 2025-12-20..2026-01.",
                field: member)
        }
        return days
    }
}
