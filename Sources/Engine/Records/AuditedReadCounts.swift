package import Basics

/// Counts audited reads of persons and records by officer and day. A supervisor uses the counts to find days with
/// unusually many reads, and to ask for the reason.
package struct AuditedReadCounts: Hashable, Sendable {
    /// Actions of the audit log that show persons or records.
    package static let actions: Set<String> = [
        "record.show", "record.history", "letter.show", "discrepancy.list", "discrepancy.show", "person.find",
        "person.conflicts", "person.candidates", "person.disclose", "account.list", "account.show", "record.list",
    ]
    /// Prefixes of the actions whose entries name the numbers of records.
    package static let recordActions = ["record.", "discrepancy.", "letter."]
    /// Field of the encrypted notes with these numbers, separated by spaces. Other actions have search terms there.
    package static let termsField: FieldNumber = 3
    /// Daily number of audited reads up to which a day is never unusual.
    package static let usual = 50
    /// Multiple of the officer's daily median up to which a day is not unusual.
    package static let factor = 5
    /// Number of earlier days that are compared.
    package static let comparedDays: Int32 = 30

    private var counts: [AuditedOfficer: [Day: Int]] = [:]

    package init() {}

    package mutating func add(_ looks: Int = 1, by officer: AuditedOfficer, on day: Day) {
        counts[officer, default: [:]][day, default: 0] += looks
    }

    /// True if some officer has more than the usual number of audited reads on one day. Otherwise no earlier day needs
    /// to be counted.
    package var exceedUsual: Bool { counts.values.contains { $0.values.contains { $0 > Self.usual } } }

    /// Returns true if the officer made more than `usual` audited reads on this day. Otherwise no earlier day needs to
    /// be counted for the officer.
    package func exceedUsual(by officer: AuditedOfficer, on day: Day) -> Bool {
        counts[officer]?[day].map { $0 > Self.usual } ?? false
    }

    /// Returns the officers who made more than `usual` audited reads on this day, in no order.
    package func officers(exceedingUsualOn day: Day) -> [AuditedOfficer] {
        counts.keys.filter { exceedUsual(by: $0, on: day) }
    }

    /// Returns true if the officer's audited reads on this day exceed both `usual` and `factor` times the daily median.
    /// The median covers only earlier days with reads, so that days of leave do not change it.
    package func areUnusual(by officer: AuditedOfficer, on day: Day) -> Bool {
        guard let days = counts[officer], let looks = days[day], looks > Self.usual else { return false }
        let earlier = days.filter { $0.key < day && $0.key.number >= day.number - Self.comparedDays }.values.sorted()
        return looks > Self.factor * (earlier.isEmpty ? 0 : earlier[earlier.count / 2])
    }
}
