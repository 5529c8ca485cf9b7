import Law
import Reports
import Testing

struct FactBucketTests {
    @Test(arguments: [("2021-01-03", "2020-W53"), ("2024-12-30", "2025-W01"), ("2026-03-08", "2026-W10")])
    func aWeekBelongsToTheYearOfItsThursday(text: String, week: String) throws {
        let day = Int64(try #require(Day(text: text)).number)
        #expect(FactBucket.week.code(holding: day) == week)
        #expect(FactBucket.days(named: week)?.numbers == FactBucket.week.range(holding: day))
    }

    @Test(arguments: ["2025-W53", "2026..2025", "2026..", "", "2026-02-30", "2024..2025..2026"])
    func anImpossiblePeriodIsNotRead(text: String) { #expect(FactBucket.days(named: text) == nil) }
}
