package import Law

/// A condition over one row of a fact table: a condition of the catalogue whose fields are bound to columns.
///
/// A test is true or false, never unknown: a test of an empty column is false, and its `not` is true.
package indirect enum FactTest: Hashable, Sendable {
    case always
    case all([FactTest])
    case any([FactTest])
    case not(FactTest)
    case present(FactColumn)
    /// The column equals one of these values. A set column (`.textSet`) contains one of them.
    case isOneOf(FactColumn, [FactValue])
    case compare(FactTerm, Comparison, FactTerm)
    /// The document that opened the record arrived after its term (rule V006).
    case isLate

    /// Returns a test that a day column lies in the range.
    static func within(_ column: FactColumn, _ days: ClosedRange<Day>) -> FactTest {
        .all([
            .compare(.column(column), .greaterOrEqual, .constant(Int64(days.lowerBound.number))),
            .compare(.column(column), .lessOrEqual, .constant(Int64(days.upperBound.number))),
        ])
    }

    /// Returns a test that requires both tests, with as little nesting as possible.
    func and(_ other: FactTest) -> FactTest {
        switch (self, other) {
        case (.always, _): other
        case (_, .always): self
        case (.all(let left), .all(let right)): .all(left + right)
        case (.all(let left), _): .all(left + [other])
        case (_, .all(let right)): .all([self] + right)
        default: .all([self, other])
        }
    }
}

/// An operand of a comparison: a whole number, a day, a flag, or a decimal number without its point. All operands of a
/// comparison have the same scale.
package indirect enum FactTerm: Hashable, Sendable {
    case column(FactColumn)
    case constant(Int64)
    /// The sum of several terms. Empty columns count as zero.
    case sum([FactTerm])
    /// The number of values in a set column; 1 or 0 for any other column.
    case count(FactColumn)
    case offset(FactTerm, by: Int64)
}

/// The reason why a form of the catalogue cannot be counted.
package enum FormDefect: Error, Hashable, Sendable {
    /// The form has no indicators yet.
    case notComputable(form: String, lacks: Labels)
    case unknownKind(indicator: String, kind: String)
    /// The field is not a fact, so the centre has no column for it.
    case notAFact(indicator: String, kind: String, field: FieldNumber)
    /// A condition needs data that fact columns do not have, such as the day of receipt, or compares texts as numbers.
    case notCountable(indicator: String, kind: String, reason: String)
    /// The form in the catalogue has a defect.
    case unreadable(form: String, reason: String)
}

/// Binds the conditions of one kind to its fact columns.
struct FactBinder {
    let edition: Edition
    let kind: CardKind
    let indicator: String
    /// The year in which all counted cards were received; nil if they can be of several years.
    var yearOfReceipt: Int?
    /// The period for which the fields of offences are derived, and the day of the count.
    var derivation: (days: ClosedRange<Day>, today: Day)?

    init(edition: Edition, kind code: String, indicator: String) throws(FormDefect) {
        guard let kind = edition.kind(code) else { throw .unknownKind(indicator: indicator, kind: code) }
        self.edition = edition
        self.kind = kind
        self.indicator = indicator
    }

    func column(_ path: FieldPath) throws(FormDefect) -> FactColumn {
        if kind.field(path.field) == nil, let fact = OffenceFact(path) {
            guard let rules = edition.offences(of: kind), let derivation else {
                throw refusal("no valid rules derive \(fact.rawValue)")
            }
            return rules.column(fact, days: derivation.days, today: derivation.today)
        }
        guard let column = kind.factColumns.first(where: { $0.path == path }) else {
            throw .notAFact(indicator: indicator, kind: kind.code, field: path.member ?? path.field)
        }
        return column
    }

    func test(_ condition: Condition) throws(FormDefect) -> FactTest {
        switch condition {
        case .always:
            return .always
        case .all(let parts):
            return .all(try tests(parts))
        case .any(let parts):
            return .any(try tests(parts))
        case .not(let part):
            return .not(try test(part))
        case .present(let path):
            return .present(try column(path))
        case .isUnknown:
            throw refusal("facts do not distinguish unknown and missing values")
        case .isOneOf(let path, let values):
            let column = try column(path)
            var bound: [FactValue] = []
            for value in values { bound.append(try factValue(value, of: column)) }
            return .isOneOf(column, bound)
        case .attribute(let path, let list, let name, let words):
            return try attributeTest(path, list: list, name: name, words: words)
        case .inForce:
            throw refusal("facts do not have the days on which codes are valid")
        case .cited:
            throw refusal("facts do not keep an article together with its part")
        case .compare(let left, let comparison, let right):
            let ownScale = try scale(of: left)
            let otherScale = try scale(of: right)
            let scale = ownScale ?? otherScale ?? 0
            return .compare(try term(left, scale: scale), comparison, try term(right, scale: scale))
        }
    }

    private func tests(_ conditions: [Condition]) throws(FormDefect) -> [FactTest] {
        var bound: [FactTest] = []
        for condition in conditions { bound.append(try test(condition)) }
        return bound
    }

    /// Replaces a condition on an attribute by the list of codes that have it.
    private func attributeTest(
        _ path: FieldPath, list: String, name: String, words: [String]
    ) throws(FormDefect) -> FactTest {
        guard let list = edition.codeList(list) else { throw refusal("there is no code list \(list)") }
        let codes = list.codes.filter { code in code.attribute(name).contains { words.contains($0) } }
        return .isOneOf(try column(path), codes.map { .text($0.code) })
    }

    private func term(_ operand: Operand, scale: UInt8) throws(FormDefect) -> FactTerm {
        switch operand {
        case .field(let path):
            let column = try column(path)
            if case .decimal(let own) = column.storage, own != scale {
                throw refusal("decimals of \(own) and \(scale) digits cannot be compared")
            }
            switch column.storage {
            case .text, .textSet: throw refusal("\(column.name) is a text and cannot be compared as a number")
            case .integer, .decimal, .day: return .column(column)
            }
        case .constant(let value):
            guard case .integer(let number) = try number(value, scale: scale) else {
                throw refusal("a text cannot be compared as a number")
            }
            return .constant(number)
        case .sum(let parts):
            var terms: [FactTerm] = []
            for part in parts { terms.append(try term(part, scale: scale)) }
            return .sum(terms)
        case .count(let path):
            return .count(try column(path))
        case .offset(let inner, let by):
            return .offset(try term(inner, scale: scale), by: try scaled(by, scale))
        case .quotient:
            throw refusal("facts are compared, not divided")
        case .moment:
            throw refusal("facts keep days, not moments")
        case .received:
            throw refusal("facts do not keep the day of receipt")
        case .dayOfYear(.received, let years, let month, let day):
            guard let yearOfReceipt, (-100...100).contains(years) else {
                throw refusal("facts do not keep the day of receipt")
            }
            return .constant(Int64(Day(year: yearOfReceipt + Int(years), month: month, day: day).number))
        case .least, .attributes, .limit, .rate, .product, .workingDays, .dayOfYear, .earliest:
            throw refusal("facts cannot be compared by calendar or rates")
        }
    }

    /// Returns the number of decimal digits of the first decimal column in an operand.
    private func scale(of operand: Operand) throws(FormDefect) -> UInt8? {
        switch operand {
        case .field(let path):
            if case .decimal(let scale) = try column(path).storage { return scale }
            return nil
        case .sum(let parts):
            for part in parts {
                if let scale = try scale(of: part) { return scale }
            }
            return nil
        case .offset(let inner, _), .quotient(let inner, _):
            return try scale(of: inner)
        case .constant, .count, .moment, .received, .least, .attributes, .limit, .rate, .product, .workingDays,
            .dayOfYear,
            .earliest:
            return nil
        }
    }

    private func factValue(_ value: Value, of column: FactColumn) throws(FormDefect) -> FactValue {
        switch column.storage {
        case .text, .textSet:
            if case .text(let text) = value { return .text(text) }
            throw refusal("\(column.name) contains texts")
        case .decimal(let scale):
            return try number(value, scale: scale)
        case .integer, .day:
            return try number(value, scale: 0)
        }
    }

    private func number(_ value: Value, scale: UInt8) throws(FormDefect) -> FactValue {
        switch value {
        case .integer(let number): return .integer(try scaled(number, scale))
        case .decimal(let unscaled, let own) where own <= scale: return .integer(try scaled(unscaled, scale - own))
        case .day(let day): return .integer(Int64(day.number))
        case .time(let milliseconds): return .integer(milliseconds)
        case .flag(let flag): return .integer(flag ? 1 : 0)
        case .text, .decimal, .group, .unknown: throw refusal("this value cannot be compared as a number")
        }
    }

    private func refusal(_ reason: String) -> FormDefect {
        .notCountable(indicator: indicator, kind: kind.code, reason: reason)
    }

    /// Returns the number with more decimal digits. An edition can name a number that is too large for them.
    private func scaled(_ number: Int64, _ digits: UInt8) throws(FormDefect) -> Int64 {
        var scaled = number
        for _ in 0..<digits {
            let (product, isTooLarge) = scaled.multipliedReportingOverflow(by: 10)
            if isTooLarge { throw refusal("\(number) is too large to be compared with decimals") }
            scaled = product
        }
        return scaled
    }
}
