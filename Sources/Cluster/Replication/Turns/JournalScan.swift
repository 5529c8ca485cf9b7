import Law
import NodeBase
import Records

/// Search through a territory's journal, from the newest entry back.
///
/// It reads on after the last wanted line, until it knows how often each officer looked on the days of the lines. Only
/// if somebody looked often, it also reads the days before, to learn what is usual for the officer.
struct JournalScan {
    private let filter: JournalFilter
    /// Wanted lines, the newest first.
    private(set) var lines: [JournalLine] = []
    private(set) var looks = LookCounts()
    private(set) var isComplete = false
    /// Time of the last entry that was read.
    private(set) var lastMilliseconds: UInt64?
    /// True if all wanted lines were found.
    private(set) var hasLines = false
    /// Day of the last entry after the wanted lines. All entries of such a day are counted.
    private var countedDay: Day?

    init(_ filter: JournalFilter) {
        self.filter = filter
    }

    /// Counts an entry. Returns true if the entry may be wanted, so that its notes must be opened.
    mutating func take(_ entry: Entry, in territory: String) -> Bool {
        lastMilliseconds = entry.stamp.milliseconds
        let day = Day(milliseconds: entry.stamp.milliseconds)
        if case .access(let access) = entry.body, LookCounts.actions.contains(access.action) {
            looks.add(by: JournalName(access.officer).person(in: territory), on: day)
        }
        if filter.from.map({ day < $0 }) ?? false { hasLines = true }
        guard hasLines else { return filter.to.map { day <= $0 } ?? true }
        if day != countedDay {
            isComplete = !isCompared(day)
            countedDay = day
        }
        return false
    }

    /// Returns true if the looks of this day must be counted for the marks of the lines.
    private func isCompared(_ day: Day) -> Bool {
        guard let days = lines.comparedDays else { return false }
        let firstShown = days.lowerBound.adding(days: Int(LookCounts.comparedDays))
        return day >= firstShown || day >= days.lowerBound && looks.exceedUsual
    }

    /// Adds a line if it is wanted.
    mutating func add(_ line: JournalLine) {
        guard !hasLines else { return }
        let isWanted =
            filter.officer.map(JournalName(line.officer).matches) ?? true
            && (filter.action ?? line.action) == line.action && filter.admits(basisOf: line)
        if isWanted || line.action == JournalLine.unreadable { lines.append(line) }
        hasLines = lines.count >= filter.limit
    }
}
