import Law
import Records

/// The first and the last day on which something can have happened.
struct DaySpan: Hashable {
    var first: Day
    var last: Day

    init(_ first: Day, _ last: Day) { (self.first, self.last) = (first, last) }
    init(_ day: Day) { self.init(day, day) }
}

extension Day {
    /// A day before every fact of a card.
    static let longAgo = Day(year: 1800, month: 1, day: 1)
    /// A day after every term. It stands for an end that is unknown.
    static let never = Day(year: 9000, month: 1, day: 1)
}

/// Cards are read by paths, because the editions of one case's cards can lack fields.
extension ConvictionCase.Card {
    func field(_ path: String) -> Field? { edition.kind(kind)?.field(path: path) }

    func all(_ path: String) -> [Value] { field(path).map { values[$0.number].map(\.value) } ?? [] }

    func has(_ path: String) -> Bool { !all(path).isEmpty }

    func day(_ path: String) -> Day? { field(path).flatMap { values.day($0.number) } }

    func text(_ path: String) -> String? { field(path).flatMap { values.text($0.number) } }

    func integer(_ path: String) -> Int? { field(path).flatMap { values.integer($0.number) }.map { Int($0) } }

    func flag(_ path: String) -> Bool? { if case .flag(let flag)? = all(path).first { flag } else { nil } }

    /// Returns the day in a field, or else the limits in two others; nil if all three are empty.
    func span(_ path: String, from: String, to: String) -> DaySpan? {
        if let day = day(path) { return DaySpan(day) }
        return day(from) == nil && day(to) == nil ? nil : DaySpan(day(from) ?? .longAgo, day(to) ?? .never)
    }

    /// Returns the end of a period whose length the card states in two fields; nil if both are empty.
    func end(from start: Day, months: String, days: String) -> Day? {
        guard has(months) || has(days) else { return nil }
        return start.adding(months: integer(months) ?? 0).adding(days: integer(days) ?? 0)
    }

    func gap(_ reason: StandingGap.Reason, _ path: String? = nil) -> StandingGap {
        StandingGap(reason: reason, card: number, path: path)
    }

    /// Returns a gap for the first held field among these, and one for the first field in conflict.
    func doubts(about paths: [String]) -> [StandingGap] {
        [(StandingGap.Reason.held, held), (.conflict, conflicting)].compactMap { reason, fields in
            guard !fields.isEmpty else { return nil }
            return paths.first { field($0).map { fields.contains($0.number) } ?? false }.map { gap(reason, $0) }
        }
    }
}
