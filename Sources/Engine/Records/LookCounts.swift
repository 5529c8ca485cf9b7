package import Basics

/// Numbers of looks at persons and records by officer and day. They show on which days an officer looked unusually
/// often, so that a supervisor can ask for the reason.
package struct LookCounts: Hashable, Sendable {
    /// Actions of the journal that show persons or records.
    package static let actions: Set<String> = [
        "record.show", "record.history", "letter.show", "discrepancy.list", "discrepancy.show", "person.find",
        "person.conflicts", "person.candidates", "person.disclose", "account.list", "account.show", "record.list",
    ]
    /// Beginnings of the actions whose entries name the numbers of records.
    package static let recordActions = ["record.", "discrepancy.", "letter."]
    /// Field of the sealed notes with these numbers, separated by spaces. Other actions have search terms there.
    package static let termsField: FieldNumber = 3
    /// Number of looks on one day that is never unusual.
    package static let usual = 50
    /// Multiple of the officer's median day that is not unusual yet.
    package static let factor = 5
    /// Number of earlier days that are compared.
    package static let comparedDays: Int32 = 30

    private var counts: [JournalName: [Day: Int]] = [:]

    package init() {}

    package mutating func add(_ looks: Int = 1, by officer: JournalName, on day: Day) {
        counts[officer, default: [:]][day, default: 0] += looks
    }

    /// True if some officer has more than the usual number of looks on one day. Otherwise no earlier day needs to be
    /// counted.
    package var exceedUsual: Bool { counts.values.contains { $0.values.contains { $0 > Self.usual } } }

    /// Returns true if the officer looked more than `usual` times on this day. Otherwise no earlier day needs to be
    /// counted for the officer.
    package func exceedUsual(by officer: JournalName, on day: Day) -> Bool {
        counts[officer]?[day].map { $0 > Self.usual } ?? false
    }

    /// Returns the officers who looked more than `usual` times on this day, in no order.
    package func officers(exceedingUsualOn day: Day) -> [JournalName] {
        counts.keys.filter { exceedUsual(by: $0, on: day) }
    }

    /// Returns true if the officer looked more than `usual` times on this day, and more than `factor` times as often as
    /// on the median day. The median is that of the earlier days with looks, so that a leave does not change it.
    package func areUnusual(by officer: JournalName, on day: Day) -> Bool {
        guard let days = counts[officer], let looks = days[day], looks > Self.usual else { return false }
        let earlier = days.filter { $0.key < day && $0.key.number >= day.number - Self.comparedDays }.values.sorted()
        return looks > Self.factor * (earlier.isEmpty ? 0 : earlier[earlier.count / 2])
    }
}
