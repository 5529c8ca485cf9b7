import Basics
import Records
import Testing

struct AuditedReadCountsTests {
    private let officer = AuditedOfficer("officer:aliya")
    private let today = Day(year: 2026, month: 3, day: 31)

    /// Counts audited reads on the days before today, the latest first, and then today's.
    private func counts(today looks: Int, before: [Int]) -> AuditedReadCounts {
        var counts = AuditedReadCounts()
        for (place, number) in before.enumerated() where number > 0 {
            counts.add(number, by: officer, on: today.adding(days: -place - 1))
        }
        counts.add(looks, by: officer, on: today)
        return counts
    }

    @Test(arguments: [
        (50, [], false), (51, [], true), (51, [10, 10, 10], true), (51, [11, 11, 11], false),
        // The median of 2, 20 and 20 is 20, so one quiet day does not change what is usual.
        (100, [20, 2, 20], false), (101, [20, 2, 20], true),
        // Days without audited reads do not count, because the officer was away.
        (100, [0, 0, 0, 0, 20], false),
    ])
    func aDayIsUnusualAboveFiftyReadsAndFiveTimesTheMedian(looks: Int, before: [Int], isUnusual: Bool) {
        #expect(counts(today: looks, before: before).areUnusual(by: officer, on: today) == isUnusual)
    }

    @Test func onlyTheThirtyDaysBeforeAreCompared() {
        let busy = Array(repeating: 0, count: 29) + [100]
        #expect(!counts(today: 60, before: busy).areUnusual(by: officer, on: today))
        #expect(counts(today: 60, before: [0] + busy).areUnusual(by: officer, on: today))
    }

    @Test func anotherOfficersReadsDoNotCount() {
        let counts = counts(today: 60, before: [])
        #expect(!counts.areUnusual(by: AuditedOfficer("officer:marat"), on: today))
        #expect(counts.exceedUsual && !AuditedReadCounts().exceedUsual)
    }

    @Test func anAuditedNameIdentifiesTheOfficerAndTheTerritory() {
        for text in ["officer:aliya at KZ-75", "officer:aliya", "system:root at KZ-75", "network:10.0.0.1", "a at", ""]
        {
            #expect(AuditedOfficer(text).text == text)
        }
        let name = AuditedOfficer("officer:aliya at KZ-75")
        #expect(name.officer == "officer:aliya" && name.territory == "KZ-75")
        for wanted in ["aliya", "officer:aliya", "officer:aliya at KZ-75"] { #expect(name.matches(wanted)) }
        for other in ["ali", "officer:aliya at KZ-71", "KZ-75", ""] { #expect(!name.matches(other)) }
    }

    @Test func anOfficerIsOnePersonInAllLogsButASystemAccountIsNot() {
        #expect(AuditedOfficer("officer:aliya at KZ-75").person(in: "centre") == officer.person(in: "KZ-75"))
        let root = AuditedOfficer("system:root")
        #expect(root.person(in: "KZ-75") != root.person(in: "KZ-10"))
        #expect(AuditedOfficer("system:root at KZ-75").person(in: "centre") == root.person(in: "KZ-75"))
    }
}
