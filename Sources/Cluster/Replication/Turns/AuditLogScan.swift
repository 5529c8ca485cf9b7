import Law
import NodeBase
import Records

/// Scans a territory's audit log backwards from the newest entry.
///
/// After the last match, the scan continues until it has counted each officer's reads on the days of the matches. Only
/// if a count is high does it also read earlier days, to find the officer's usual rate.
struct AuditLogScan {
    private let filter: AuditLogFilter
    /// Matching entries, the newest first.
    private(set) var lines: [AuditLogEntry] = []
    private(set) var looks = AuditedReadCounts()
    private(set) var isComplete = false
    /// Time of the last entry that was read.
    private(set) var lastMilliseconds: UInt64?
    /// True if all requested entries were found.
    private(set) var hasLines = false
    /// Day of the last entry scanned after the matches. All entries of such a day are counted.
    private var countedDay: Day?

    init(_ filter: AuditLogFilter) {
        self.filter = filter
    }

    /// Counts an entry. Returns true if the entry may match the filter, so that its notes must be decrypted.
    mutating func take(_ entry: Entry, in territory: String) -> Bool {
        lastMilliseconds = entry.stamp.milliseconds
        let day = Day(milliseconds: entry.stamp.milliseconds)
        if case .access(let access) = entry.body, AuditedReadCounts.actions.contains(access.action) {
            looks.add(by: AuditedOfficer(access.officer).person(in: territory), on: day)
        }
        if filter.from.map({ day < $0 }) ?? false { hasLines = true }
        guard hasLines else { return filter.to.map { day <= $0 } ?? true }
        if day != countedDay {
            isComplete = !isCompared(day)
            countedDay = day
        }
        return false
    }

    /// Returns true if this day's reads must be counted to flag matches as unusual.
    private func isCompared(_ day: Day) -> Bool {
        guard let days = lines.comparedDays else { return false }
        let firstShown = days.lowerBound.adding(days: Int(AuditedReadCounts.comparedDays))
        return day >= firstShown || day >= days.lowerBound && looks.exceedUsual
    }

    /// Adds an entry if it matches the filter.
    mutating func add(_ line: AuditLogEntry) {
        guard !hasLines else { return }
        let isWanted =
            filter.officer.map(AuditedOfficer(line.officer).matches) ?? true
            && (filter.action ?? line.action) == line.action && filter.admits(basisOf: line)
        if isWanted || line.action == AuditLogEntry.unreadable { lines.append(line) }
        hasLines = lines.count >= filter.limit
    }
}
