import Law
import Reports
import Vault

/// Form in which a database outside the centre gets the values of a field.
enum FeedForm: Hashable {
    case code, integer, flag, day, hour, ageGroup
    case decimal(scale: UInt8)
    /// Number that stands for another card, or for a case, in this database.
    case card

    /// Returns nil for free texts and identification numbers, because they can name a person, a case or an act.
    init?(_ field: Field) {
        switch field.type {
        case .text, .iin, .bin, .group: return nil
        case .code: self = .code
        case .integer: self = field.isAge ? .ageGroup : .integer
        case .settlement: self = .integer
        case .decimal(let scale): self = .decimal(scale: scale)
        case .day: self = .day
        case .time: self = .hour
        case .flag: self = .flag
        case .reference: self = .card
        }
    }

    /// Type of the column in PostgreSQL.
    var type: String {
        switch self {
        case .code, .ageGroup: "text"
        case .integer, .card: "bigint"
        case .flag: "boolean"
        case .day: "date"
        case .hour: "timestamptz"
        case .decimal: "numeric"
        }
    }

    /// Returns the text of a value; nil if there is none.
    func text(_ value: FactValue, _ numbering: ShortHash) -> String? {
        switch (self, value) {
        case (_, .absent): nil
        case (.card, .text(let name)): numbering.number(of: name)
        case (_, .text(let text)): text
        case (.flag, .integer(let flag)): flag == 0 ? "f" : "t"
        case (.day, .integer(let day)): Self.isKnown(day) ? Day(Int32(clamping: day)).text : nil
        case (.hour, .integer(let time)):
            Self.isKnown(Self.start(of: time, by: Self.dayMilliseconds) / Self.dayMilliseconds)
                ? Moments.value(milliseconds: Self.start(of: time, by: Self.hourMilliseconds)) : nil
        case (.ageGroup, .integer(let age)): FactBucket.age.code(holding: age)
        case (.decimal(let scale), .integer(let unscaled)): Decimals.text(unscaled: unscaled, scale: scale)
        case (_, .integer(let integer)): String(integer)
        }
    }

    /// Returns the elements of a set, which is stored as `,A,B,`.
    func elements(_ value: FactValue, _ numbering: ShortHash) -> [String]? {
        guard case .text(let set) = value else { return nil }
        let isWord = self == .code || self == .card
        return set.split(separator: ",").compactMap { element -> String? in
            let word = String(element)
            return text(isWord ? .text(word) : Int64(word).map(FactValue.integer) ?? .absent, numbering)
        }
    }

    /// Returns a set as an array of PostgreSQL.
    func array(_ value: FactValue, _ numbering: ShortHash) -> String? {
        guard let elements = elements(value, numbering) else { return nil }
        let quoted = elements.map { "\"" + $0.escaping(["\\": "\\\\", "\"": "\\\""]) + "\"" }
        return "{" + quoted.joined(separator: ",") + "}"
    }

    private static let dayMilliseconds: Int64 = 86_400_000
    private static let hourMilliseconds: Int64 = 3_600_000

    /// True for days that PostgreSQL reads in the form `2026-03-03`.
    private static func isKnown(_ day: Int64) -> Bool {
        (1...9_998).contains(Day(Int32(clamping: day)).civil.year)
    }

    /// Returns the beginning of the hour or day in UTC, also before 1970. The feed has hours, because the minute of a
    /// registration would lead to the case.
    private static func start(of time: Int64, by length: Int64) -> Int64 {
        let rest = time % length
        return time - (rest < 0 ? rest + length : rest)
    }
}

extension ShortHash {
    /// Returns the number that stands for a person or a card.
    func number(of name: String) -> String { String(Int64(bitPattern: hash(Array(name.utf8)))) }
}
