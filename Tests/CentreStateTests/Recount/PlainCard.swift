import Foundation
import Synchronization

/// Card as its sender wrote it. It does not use the product's code for reading, computing or storing, so that it can
/// check that code.
struct PlainCard {
    let territory: String
    private let members: [String: Any]

    init(territory: String, line: String) throws {
        self.territory = territory
        members = try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any] ?? [:]
    }

    var kind: String { text("form_code") ?? "" }
    var name: String { (text("sender_subject") ?? "") + "/" + (text("doc_id") ?? "") }
    /// Day on which the card was written, on which it also counts.
    var day: Int { day("doc_date") ?? 0 }

    private func value(_ path: String) -> Any? {
        path.split(separator: ".").reduce(members as Any?) { part, key in (part as? [String: Any])?[String(key)] }
    }

    func text(_ path: String) -> String? { value(path) as? String }
    func number(_ path: String) -> Int? { value(path) as? Int }
    func has(_ path: String) -> Bool { value(path) != nil }
    func isTrue(_ path: String) -> Bool { value(path) as? Bool == true }

    func `is`(_ path: String, _ codes: String...) -> Bool { text(path).map(codes.contains) ?? false }

    /// Returns the codes of a set whose elements are codes or groups with a code.
    func list(_ path: String) -> [String] {
        (value(path) as? [Any] ?? []).compactMap { $0 as? String ?? ($0 as? [String: Any])?["code"] as? String }
    }

    /// Returns an amount in hundredths of a tenge.
    func tenge(_ path: String) -> Int {
        let parts = (text(path + ".amount") ?? "0").split(separator: ".")
        let cents = parts.count > 1 ? (parts[1] + "0").prefix(2) : "0"
        return (Int(parts[0]) ?? 0) * 100 + (Int(cents) ?? 0)
    }

    /// Returns the days since 1970-01-01, counted year by year and month by month.
    func day(_ path: String) -> Int? {
        guard let text = text(path), text.count >= 10 else { return nil }
        let date = String(text.prefix(10))
        return Self.days.withLock { days in
            if days[date] == nil { days[date] = Self.day(of: date) }
            return days[date]
        }
    }

    /// Caches `day(of:)`, which would otherwise take most of the time of a recount.
    private static let days = Mutex<[String: Int]>([:])

    private static func day(of date: String) -> Int? {
        let parts = date.split(separator: "-").compactMap { Int($0) }
        guard parts.count == 3 else { return nil }
        let lengths = [31, Self.isLeap(parts[0]) ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
        let years = parts[0] >= 1970 ? (1970..<parts[0]).reduce(0) { $0 + (Self.isLeap($1) ? 366 : 365) } : 0
        return years + lengths[..<(parts[1] - 1)].reduce(0, +) + parts[2] - 1
    }

    private static func isLeap(_ year: Int) -> Bool { year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) }

    /// Returns the full years from the person's birth to a day of the card.
    func age(on path: String) -> Int? {
        guard let birth = text("person.birth_date"), let day = text(path), let born = Int(birth.prefix(4)),
            let year = Int(day.prefix(4))
        else { return nil }
        return year - born - (day.dropFirst(4) < birth.dropFirst(4) ? 1 : 0)
    }

    var caseNumber: String { text("case_no") ?? "" }
    /// Numbers of the own case, and of the case to which it was joined.
    var cases: [String] { [text("case_no"), text("joined_case_no")].compactMap(\.self) }
    var person: String? { text("person.iin") }
    var entity: String? { text("entity.bin") }
}

/// Cards for which figures are counted in the simplest way, for one period and for the nation or one territory.
struct Recount {
    private let all: [String: [PlainCard]]
    let territory: String?
    let first: Int
    let last: Int
    /// Offences of all territories.
    let offences: [PlainOffence]

    init(_ cards: [PlainCard], territory: String?, first: Int, last: Int) {
        all = Dictionary(grouping: cards, by: \.kind)
        self.territory = territory
        self.first = first
        self.last = last
        offences = PlainOffence.all(all, first: first, last: last)
    }

    /// Returns all cards of a kind from all territories, for comparisons between cards.
    subscript(kind: String) -> [PlainCard] { all[kind] ?? [] }

    /// Returns the cards of the territory.
    func own(_ kind: String) -> [PlainCard] { self[kind].filter { territory == nil || $0.territory == territory } }

    func isNow(_ day: Int?) -> Bool { day.map { first <= $0 && $0 <= last } ?? false }

    /// Returns the cards of the territory in the period.
    func now(_ kind: String) -> [PlainCard] { own(kind).filter { isNow($0.day) } }

    func persons(_ cards: [PlainCard]) -> Int { Set(cards.compactMap(\.person)).count }
    func cases(_ cards: [PlainCard]) -> Int { Set(cards.map(\.caseNumber)).count }
    func tenge(_ cards: [PlainCard], _ path: String) -> Int { cards.reduce(0) { $0 + $1.tenge(path) } }

    /// Returns a share in hundredths of a percent. Nil without cards.
    func share(_ cards: [PlainCard], _ isCounted: (PlainCard) -> Bool) -> Int? {
        cards.isEmpty ? nil : Int((Double(cards.count(where: isCounted)) * 10_000 / Double(cards.count)).rounded())
    }

    /// Returns the case numbers of matching cards.
    func numbers(_ kind: String, _ isMeant: (PlainCard) -> Bool) -> Set<String> {
        Set(self[kind].filter(isMeant).map(\.caseNumber))
    }
}

/// Functions that count figures, by the codes of their indicators.
struct Recounts {
    typealias Figure = (Recount) -> Int?

    private(set) var figures: [String: Figure] = [:]

    mutating func add(_ code: String, _ figure: @escaping Figure) {
        precondition(figures[code] == nil, "\(code) is counted twice")
        figures[code] = figure
    }

    /// Adds the four figures of a stock of cases: at the start, added, ended, and at the end.
    ///
    /// - Parameter state: returns the cases that had arrived by the end of a day, and the cases that had ended by then.
    mutating func addMovement(
        _ code: String, _ state: @escaping (Recount, Int) -> (arrived: Set<String>, ended: Set<String>)
    ) {
        func open(_ count: Recount, _ day: Int) -> Set<String> {
            let (arrived, ended) = state(count, day)
            return arrived.subtracting(ended)
        }
        add(code + ".START") { open($0, $0.first - 1).count }
        add(code + ".END") { open($0, $0.last).count }
        add(code + ".TAKEN") { count in
            let before = state(count, count.first - 1).arrived
            let new = state(count, count.last).arrived.subtracting(before)
            let again = before.intersection(open(count, count.last)).subtracting(open(count, count.first - 1))
            return new.count + again.count
        }
        add(code + ".ENDED") { count in
            let ended = state(count, count.last).arrived.subtracting(open(count, count.last))
            let endedBefore = state(count, count.first - 1).arrived.subtracting(open(count, count.first - 1))
            return ended.subtracting(endedBefore).count
        }
    }
}
