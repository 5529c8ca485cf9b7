import HandMade
import Law
import Reports
import Testing

/// Checks the accident form and its table 1 against cards of March 2026 that are counted by hand.
struct AccidentFormTests {
    private typealias Facts = [String: FactValue]

    private static let day = Int64(Day(year: 2026, month: 3, day: 2).number)

    private static func accident(_ name: String, _ codes: [String: String] = [:], _ more: Facts = [:]) -> FactRow {
        var facts: Facts = codes.mapValues { .text($0) }
        facts["injured"] = .integer(1)
        return HandMadeMonth.row("RA-1", "S/" + name, "KZ-10", "2026-03-03", facts.merging(more) { $1 })
    }

    private static func victim(of name: String, _ injury: String, _ more: Facts = [:], on: String = "2026-03-03")
        -> FactRow
    {
        let facts: Facts = [
            "accident_ref": .text("S/" + name), "injury": .text(injury), "event_date": .integer(day),
            "person_sex": .text("M"), "minor": .integer(0),
        ]
        return HandMadeMonth.row("RA-2", "S/v", "KZ-10", on, facts.merging(more) { $1 })
    }

    /// Columns of an accident with `victims(of:)`.
    private static let columns: [Int64?] = [1, 11, 5, 3, 2, 1, 6, 4, 2, 3]

    private static func victims(of name: String) -> [FactRow] {
        let persons: [(injury: String, sex: String, minor: Int64)] = [
            ("HEAVY", "M", 0), ("MEDIUM", "M", 0), ("LIGHT", "M", 0), ("UNGRADED", "F", 0), ("LIGHT", "F", 1),
            ("DEAD-0", "M", 0), ("DEAD-0", "M", 0), ("DEAD-30", "M", 1), ("DEAD-0", "M", 1), ("DEAD-30", "F", 0),
            ("DEAD-0", "F", 1),
        ]
        return persons.map { victim(of: name, $0.injury, ["person_sex": .text($0.sex), "minor": .integer($0.minor)]) }
    }

    private static func table(_ rows: [FactRow], for text: String = "2026-03") throws -> [[Int64?]] {
        let edition = try PeriodTests.edition.get()
        let section = try #require(edition.form("DTP-1")?.sections.first)
        let period = try #require(ReportPeriod(text))
        let counting = try SectionCounting(section: section, edition: edition, period: period)
        return counting.table(answers: counting.plans.map(FactTables(rows).answer)).values(in: nil)
    }

    /// Returns the numbers of accidents, injured and killed. The table and the indicators must agree on them.
    private static func totals(_ rows: [FactRow], for text: String = "2026-03") throws -> [Int64] {
        let report = try HandMadeMonthTests.report("DTP-1", rows: rows, for: text)
        let figures = ["DTP.01", "DTP.02.INJURED", "DTP.02.DEAD"].compactMap { code in
            HandMadeMonthTests.figure(report, code).flatMap { Int64($0) }
        }
        let total = try table(rows, for: text)[0]
        #expect([total[0], total[2], total[6]].compactMap(\.self) == figures)
        return figures
    }

    /// Kind of road, culprit and type of each accident, and its rows besides the total.
    private static let month: [(road: String, culprit: String, type: String, rows: [Int])] = [
        ("INTERNATIONAL", "CAR", "HEAD-ON", [2, 7, 21]), ("REPUBLICAN", "TAXI", "SIDE", [3, 7, 8, 22]),
        ("REGIONAL", "TAXI-FLEET", "REAR", [4, 7, 8, 9, 23]), ("DISTRICT", "TAXI-OWN", "STAND", [5, 7, 8, 10, 24]),
        ("SETTLEMENT", "BUS", "OBST", [6, 11, 25]), ("SETTLEMENT", "BUS-ROUTE", "PED", [6, 11, 12, 26]),
        ("SETTLEMENT", "TRUCK", "CYC", [6, 13, 27]), ("DISTRICT", "MOPED", "CART", [5, 14, 28]),
        ("DISTRICT", "SMALL-EV", "ANIM", [5, 15, 29]), ("SETTLEMENT", "SCOOTER", "OVER", [6, 16, 30]),
        ("SETTLEMENT", "CYCLIST", "PASS", [6, 17, 31]), ("REGIONAL", "VEHICLE", "SCOOTER", [4, 18, 32]),
        ("SETTLEMENT", "PEDESTRIAN", "SMALL-EV", [6, 19, 33]), ("REPUBLICAN", "OTHER", "MOPED", [3, 20, 34]),
        ("INTERNATIONAL", "CAR", "OTHER", [2, 7, 35]),
    ]

    @Test func everyRowAndColumnCountsItsCards() throws {
        var accidents = Self.month.map { one in
            (codes: ["road_kind": one.road, "culprit": one.culprit, "accident_type": one.type], rows: one.rows)
        }
        // Older cards. Rows 36 to 38 are those without a place, a culprit and a type.
        accidents.append((["accident_type": "COLL", "cause": "SPEED"], [36, 37, 38]))
        accidents.append((["accident_type": "PED", "cause": "PEDESTRIAN"], [19, 26, 36]))
        var cards: [FactRow] = []
        var expected = [Int64](repeating: 0, count: 38)
        for (number, one) in accidents.enumerated() {
            cards += [Self.accident("a\(number)", one.codes)] + Self.victims(of: "a\(number)")
            for row in [1] + one.rows { expected[row - 1] += 1 }
            let wanted: [[Int64?]] = expected.map { count in Self.columns.map { $0.map { $0 * count } } }
            #expect(try Self.table(cards) == wanted, "\(one.codes)")
        }
        #expect(!expected.contains(0))
    }

    @Test func anExcludedAccidentAndItsVictimsCountNowhere() throws {
        let grounds = try #require(PeriodTests.edition.get().codeList("accident_exclusion")).codes.map(\.code)
        #expect(grounds.count == 10)
        for ground in grounds {
            let cards = [Self.accident("a", ["exclusion": ground])] + Self.victims(of: "a")
            #expect(try Self.totals(cards) == [0, 0, 0], "\(ground)")
        }
        let ill = Self.accident("a", ["exclusion": "HEALTH"], ["route_driver": .integer(1)])
        #expect(try Self.totals([ill] + Self.victims(of: "a")) == [1, 5, 6])
    }

    @Test func aVictimCountsByTheDayOfDeathAndTheCare() throws {
        func totals(_ injury: String, _ facts: Facts) throws -> [Int64] {
            try Self.totals([Self.accident("a"), Self.victim(of: "a", injury, facts)])
        }
        #expect(try totals("DEAD-30", ["died_at": .integer(Self.day + 30)]) == [1, 0, 1])
        #expect(try totals("DEAD-30", ["died_at": .integer(Self.day + 31)]) == [1, 1, 0])
        #expect(try totals("DEAD-30", ["death_link": .integer(0)]) == [1, 1, 0])
        #expect(try totals("DEAD-0", ["treatment": .text("BRIEF")]) == [1, 0, 1])
        #expect(try totals("LIGHT", ["treatment": .text("OUTPATIENT")]) == [1, 1, 0])
        #expect(try totals("LIGHT", ["treatment": .text("BRIEF")]) == [0, 0, 0])
    }

    @Test(arguments: [(30, [1, 0, 1]), (31, [1, 1, 0])] as [(Int64, [Int64])])
    func theThirtyDaysAlsoRunFromTheDayOnTheAccidentsCard(days: Int64, totals: [Int64]) throws {
        let accident = Self.accident("a", [:], ["event_date": .integer(Self.day - days)])
        let victim = Self.victim(of: "a", "DEAD-0", ["died_at": .integer(Self.day)])
        #expect(try Self.totals([accident, victim]) == totals)
    }

    @Test func eachCardCountsOnItsOwnDayOfEntry() throws {
        let cards = [Self.accident("a"), Self.victim(of: "a", "HEAVY", on: "2026-04-01")]
        #expect(try Self.totals(cards) == [1, 0, 0])
        #expect(try Self.totals(cards, for: "2026-04") == [0, 1, 0])
        #expect(try Self.totals([cards[0]]) == [1, 0, 0], "the numbers of an accident's card replace no victim's card")
        #expect(try Self.totals([Self.victim(of: "none", "HEAVY")]) == [0, 1, 0])
    }

    @Test func theReportHasNoNumber() throws {
        let form = try #require(PeriodTests.edition.get().form("DTP-1"))
        #expect(Language.allCases.allSatisfy { form.code(in: $0).isEmpty && !form.labels[$0].contains("№") })
    }
}
