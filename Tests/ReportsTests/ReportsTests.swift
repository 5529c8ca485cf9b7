import Law
import Reports
import Testing

/// Checks periods and due days against the calendar of the catalogue.
struct PeriodTests {
    static let edition = Result { try Catalogue.embedded().newest }

    @Test(arguments: [
        ("2026-03", "2026-03-01", "2026-03-31"), ("2024-02", "2024-02-01", "2024-02-29"),
        ("2026-12", "2026-12-01", "2026-12-31"), ("2026-Q1", "2026-01-01", "2026-03-31"),
        ("2026-Q4", "2026-10-01", "2026-12-31"), ("2026-H1", "2026-01-01", "2026-06-30"),
        ("2026-H2", "2026-07-01", "2026-12-31"), ("2026", "2026-01-01", "2026-12-31"),
        ("2026-9M", "2026-01-01", "2026-09-30"), ("2024-2M", "2024-01-01", "2024-02-29"),
        ("2026-11M", "2026-01-01", "2026-11-30"),
    ])
    func aPeriodHasItsFirstAndLastDay(text: String, first: String, last: String) throws {
        let period = try #require(ReportPeriod(text))
        #expect(period.firstDay.text == first)
        #expect(period.lastDay.text == last)
        #expect(period.text == text)
    }

    @Test(arguments: [
        "", "2026-13", "2026-00", "2026-3", "2026-Q5", "2026-Q0", "2026-H3", "26", "2026-", "2026-+1", "1", "2026-0M",
        "2026-13M", "2026-09M", "2026-M", "2026-9M-1", "26-9M",
    ])
    func otherTextsAreNoPeriods(text: String) {
        #expect(ReportPeriod(text) == nil)
    }

    @Test func theFirstMonthsOfAYearCanEqualAMonthQuarterHalfOrYear() throws {
        for (months, same) in [(1, "2026-01"), (3, "2026-Q1"), (6, "2026-H1"), (12, "2026")] {
            let period = try #require(ReportPeriod("2026-\(months)M"))
            #expect(period == ReportPeriod(same) && period.text == same)
        }
        let nine = try #require(ReportPeriod("2026-9M"))
        #expect(nine.yearBefore.text == "2025-9M" && nine.next.text == "2027-9M")
    }

    @Test func aZeroReportHasOnlyPeriodsInTheirStoredSpelling() {
        #expect(ReportPeriod(ofZeroReport: "2026-9M") == nil && ReportPeriod(ofZeroReport: "2026-3M") == nil)
        #expect(ReportPeriod(ofZeroReport: "2026-Q3")?.text == "2026-Q3")
    }

    @Test(arguments: [
        ("2026-03", 1, "2026-03"), ("2025-12..2026-11", 12, "2025-12..2026-11"),
        ("2025-Q4..2026-Q2", 3, "2025-Q4..2026-Q2"),
        ("2022..2026", 5, "2022..2026"), ("2024-9M..2026-9M", 3, "2024-9M..2026-9M"),
        ("2026-03..2026-03", 1, "2026-03"), ("2006-02..2026-01", 240, "2006-02..2026-01"),
    ])
    func aSeriesHasItsPeriodsInOrder(text: String, count: Int, spelt: String) throws {
        let series = try #require(ReportSeries(text))
        #expect(series.periods.count == count && series.text == spelt)
        #expect(zip(series.periods, series.periods.dropFirst()).allSatisfy { $0.next == $1 })
    }

    /// The 14th of the month after the period, or the next working day (Order 25, paragraphs 12 and 13).
    @Test(arguments: [
        ("CRIME", "2024-Q1", "2024-04-15"), ("CRIM-PROSECUTION", "2026-H1", "2026-07-14"),
        ("CRIM-PROSECUTION", "2025", "2026-01-14"),
    ])
    func aCollectionIsDueAfterItsPeriod(key: String, period: String, due: String) throws {
        let catalogue = Catalogue(editions: [try Self.edition.get()])
        let day = try #require(Day(text: due))
        let rows = ReportSchedule.collections(of: catalogue, due: day...day)
        #expect(rows.contains { $0.collection.key == key && $0.period.text == period }, "\(rows.map(\.period.text))")
        let year = Day(year: 2026, month: 1, day: 1)...Day(year: 2026, month: 12, day: 31)
        #expect(ReportSchedule.collections(of: catalogue, due: year).count == 22, "five each quarter, one twice")
    }

    @Test func aSpanOfCumulativePeriodsGrowsByMonths() throws {
        let series = try #require(ReportSeries("2026-2M..2026-6M"))
        #expect(series.periods.map(\.text) == ["2026-2M", "2026-Q1", "2026-4M", "2026-5M", "2026-H1"])
        #expect(ReportSeries(series.text) == series && !ReportSeries.isTooLong(series.text))
        #expect(ReportSeries("2026-1M..2026-12M")?.periods.count == 12)
        #expect(ReportSeries("2026-6M..2026-2M") == nil && ReportSeries("2025-2M..2026-6M") == nil)
    }

    @Test func aPairHasTheEarlierPeriodFirst() throws {
        let pair = try #require(ReportSeries("2026-11,2025-11"))
        #expect(pair.periods.map(\.text) == ["2025-11", "2026-11"] && pair.text == "2025-11,2026-11")
        #expect(ReportSeries("2026-11,2026-11") == nil && ReportSeries("2026-11,") == nil)
        #expect(ReportSeries("2026-3M,2026-2M,2025")?.text == "2025,2026-2M,2026-Q1")
        #expect(ReportSeries((1900...2140).map(String.init).joined(separator: ",")) == nil)
    }

    @Test(arguments: [
        "", "..", "2026-03..", "..2026-03", "2026-03..2026-02", "2026-01..2026-Q2", "2026-Q1..2026-06",
        "2006-01..2026-01", "2026-01..2026-02..2026-03",
    ])
    func otherTextsAreNoSeries(text: String) {
        #expect(ReportSeries(text) == nil)
    }

    @Test func aSpanOfTooManyPeriodsIsToldApartFromOtherMistakes() {
        #expect(["2006-01..2026-01", "1926-01..2025-12", "1900..2199"].allSatisfy(ReportSeries.isTooLong))
        #expect(!["2006-02..2026-01", "2026-03..2026-02", "2026-03", "..2026"].contains(where: ReportSeries.isTooLong))
    }

    @Test func periodsFollowEachOtherWithoutAGap() throws {
        for length in ReportPeriod.Length.allCases {
            var period = ReportPeriod(holding: Day(year: 2024, month: 1, day: 1), length: length)
            for _ in 0..<2 * length.perYear {
                #expect(period.next.firstDay == period.lastDay.adding(days: 1))
                #expect(ReportPeriod(holding: period.lastDay, length: length) == period)
                period = period.next
            }
            #expect(period.year == 2026)
        }
    }

    @Test(arguments: [
        ("1-M", "2026-03", "2026-04-06"),  // 5 April is a Sunday
        ("1-M", "2026-06", "2026-07-07"),  // 5 July is a Sunday, the 6th a holiday
        ("DTP-1", "2026-02", "2026-03-10"),  // 7 March is a Saturday, the 9th a moved holiday
        ("DTP-1", "2027-4M", "2027-05-06"), ("1-M", "2027-01", "2027-02-04"), ("1-AD", "2027-01", "2027-02-12"),
        ("3-K", "2026-04", "2026-05-12"),  // 9 May is a Saturday and a holiday
        ("1-AD", "2026-Q1", "2026-04-20"),
    ])
    func aDueDayRollsOverToAWorkingDay(form: String, period: String, due: String) throws {
        let edition = try Self.edition.get()
        let form = try #require(edition.form(form))
        let period = try #require(ReportPeriod(period))
        #expect(ReportSchedule.dueDay(of: form, period: period, calendar: edition.calendar)?.text == due)
    }

    @Test func aFormIsLateFromTheDayAfterItsDueDay() throws {
        let edition = try Self.edition.get()
        let form = try #require(edition.form("1-M"))
        let period = try #require(ReportPeriod("2026-03"))
        func isLate(_ day: String) throws -> Bool {
            let day = try #require(Day(text: day))
            return try #require(ReportSchedule.row(form, period: period, asOf: day, calendar: edition.calendar)).isLate
        }
        #expect(try !isLate("2026-04-06"))
        #expect(try isLate("2026-04-07"))
    }

    @Test func everyFormOfTheScheduleIsListedWithWhatItLacks() throws {
        let edition = try Self.edition.get()
        let rows = edition.forms.compactMap { form in
            let ended = ReportPeriod(
                holding: Day(year: 2026, month: 3, day: 31), length: ReportSchedule.length(of: form))
            return ReportSchedule.row(
                form, period: ended, asOf: Day(year: 2026, month: 4, day: 7), calendar: edition.calendar)
        }
        // The form DISCIPLINE is not in the official schedule and has no due day.
        #expect(edition.forms.count { $0.dueDay == nil } == 1)
        #expect(rows.count == 26)
        for row in rows {
            let form = try #require(edition.form(row.form))
            #expect((row.lacks == nil) == !form.indicators.isEmpty, "\(row.form)")
        }
        let ended = try #require(rows.first { $0.form == "1-M" })
        #expect(ended.period.text == "2026-03" && ended.isLate)
    }

    @Test func formsDueInAMonthAreListedByDay() throws {
        let edition = try Self.edition.get()
        let april = try #require(ReportPeriod("2026-04")).days
        let rows = ReportSchedule.rows(
            catalogue: Catalogue(editions: [edition]), due: april, asOf: april.lowerBound)
        // Each form has one due day in April. A monthly form, too, is due for January to March.
        #expect(rows.count == 26)
        #expect(rows.allSatisfy { $0.period.text == "2026-Q1" })
        #expect(rows.map(\.due) == rows.map(\.due).sorted())
        #expect(rows.first?.due.text == "2026-04-06" && rows.allSatisfy { !$0.isLate })
    }

    @Test(arguments: [
        ("1-M", "2026-12-20", "2026-11M"), ("1-M", "2027-01-01", "2026"), ("1-M", "2027-02-28", "2027-01"),
        ("1-N", "2026-12-31", "2026-9M"), ("1-AD", "2026-12-01", "2026-9M"), ("1-AD", "2027-03-01", "2027-2M"),
        ("DISCIPLINE", "2026-12-20", "2026-11"),
    ])
    func theNewestOfficialPeriodBeginsInJanuary(key: String, day: String, period: String) throws {
        let form = try #require(Self.edition.get().form(key))
        #expect(ReportSchedule.period(of: form, before: try #require(Day(text: day))).text == period)
    }

    @Test func aSinglePeriodSaysWhatItCounts() throws {
        let edition = try Self.edition.get()
        func note(_ key: String, _ text: String) throws -> String? {
            let (form, period) = (try #require(edition.form(key)), try #require(ReportPeriod(text)))
            return try FormCounting(form: form, edition: edition, period: period).periodNote()?.en
        }
        #expect(try note("1-M", "2026-03")?.contains("do not add up") == true)
        #expect(try note("1-AD", "2026-Q2")?.contains("do not add up") == false)
        for (key, text) in [("1-M", "2026-01"), ("1-M", "2026-9M"), ("DISCIPLINE", "2026-03")] {
            #expect(try note(key, text) == nil)
        }
    }

    /// A new edition counts more forms than the one before.
    @Test func aPeriodIsListedByTheEditionOfItsLastDay() throws {
        var source = try #require(EditionSource.embedded().last)
        source.from = Day(year: 2026, month: 5, day: 1)
        let catalogue = Catalogue(editions: [try ReleasedLaw.catalogue(at: 3, of: .first).newest, try source.load()])
        let days = Day(year: 2026, month: 1, day: 1)...Day(year: 2026, month: 12, day: 31)
        let rows = ReportSchedule.rows(catalogue: catalogue, due: days, asOf: days.upperBound)
        let added = rows.filter { $0.form == "2-G" }
        #expect(added.contains { $0.lacks == nil } && added.contains { $0.lacks != nil })
        for row in added { #expect((row.lacks == nil) == (row.period.lastDay >= source.from), "\(row.period.text)") }
        #expect(Set(rows.map { $0.form + " " + $0.period.text }).count == rows.count)
    }

    @Test func aFormThatCannotBeCountedIsRefusedWithWhatItLacks() throws {
        let edition = try ReleasedLaw.catalogue(at: 3, of: .first).newest
        let form = try #require(edition.forms.first { $0.indicators.isEmpty })
        let period = try #require(ReportPeriod("2026-Q1"))
        let lacks = try #require(form.lacks)
        #expect(throws: FormDefect.notComputable(form: form.key, lacks: lacks)) {
            try FormCounting(form: form, edition: edition, period: period)
        }
        #expect(!lacks.kk.isEmpty)
    }

    @Test func everyFormWithIndicatorsCanBePlanned() throws {
        let edition = try Self.edition.get()
        let period = try #require(ReportPeriod("2026-H1"))
        for form in edition.forms where !form.indicators.isEmpty {
            #expect(throws: Never.self) { try FormCounting(form: form, edition: edition, period: period) }
        }
    }
}
