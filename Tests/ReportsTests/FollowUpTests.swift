import HandMade
import Law
import Reports
import Testing

/// Checks which cards prove figures of March 2026 incomplete, and which held cards concern them.
struct FollowUpTests {
    private static let day = Day(year: 2026, month: 3, day: 10)
    private static let march = Day(year: 2026, month: 3, day: 1)...Day(year: 2026, month: 3, day: 31)
    private static let dayValue = FactValue.integer(Int64(day.number))

    private static func card(_ kind: String, _ name: String, _ values: [String: FactValue], on day: Day = day)
        -> FactRow
    {
        FactRow(kind: kind, name: "S/" + name, territory: "KZ-10", day: day, values: values)
    }

    private static func ofCase(_ kind: String, _ values: [String: String] = [:], number: String = "1") -> FactRow {
        card(kind, kind + number, values.merging(["case_no": number]) { $1 }.mapValues { .text($0) })
    }

    private static func missing(_ figure: String, _ rows: [FactRow], today: Day = march.upperBound) throws -> Int64 {
        let edition = try PeriodTests.edition.get()
        let tables = FactTables(rows)
        return try Set(edition.forms.flatMap(\.followUps)).filter { $0.figures.contains(figure) }.flatMap { followUp in
            let counting = try FollowUpCounting(followUp, edition: edition, days: march)
            return counting.gaps(counting.plans.map(tables.answer), today: today)
        }.reduce(0) { $0 + $1.cards }
    }

    @Test func everyFollowUpCanBeCountedAndNamesFiguresThatExist() throws {
        let edition = try PeriodTests.edition.get()
        let columns = edition.forms.flatMap { form in
            form.sections.flatMap { section in
                section.columns.map { ExpectedCards.name(ofColumn: $0.number, in: section.code, of: form.key) }
            }
        }
        let known = Set(edition.forms.flatMap(\.indicators).map(\.code) + columns)
        #expect(edition.forms.allSatisfy { $0.paperDefect == nil })
        for followUp in Set(edition.forms.flatMap(\.followUps)) {
            #expect(known.isSuperset(of: followUp.figures))
            _ = try FollowUpCounting(followUp, edition: edition, days: Self.march, byDay: true)
        }
    }

    @Test(
        arguments: [
            ([], 1, 2), (["LIGHT"], 1, 1), (["DEAD-0", "LIGHT", "HEAVY"], 0, 0),
            (["DEAD-0", "DEAD-30", "HEAVY"], 0, 0),
            (["LIGHT", "LIGHT", "LIGHT"], 1, 0), (["DEAD-0", "DEAD-30"], 0, 1),
        ] as [([String], Int64, Int64)])
    func eachAccidentNeedsTheVictimsThatItStates(injuries: [String], dead: Int64, injured: Int64) throws {
        func victim(_ injury: String, of name: String) -> FactRow {
            let later = Self.march.upperBound.adding(days: 2)
            return Self.card("RA-2", "v", ["accident_ref": .text("S/" + name), "injury": .text(injury)], on: later)
        }
        var rows = [Self.card("RA-1", "a", ["dead": .integer(1), "injured": .integer(2)])]
        rows += injuries.map { victim($0, of: "a") }
        // Neither the surplus of another accident nor an accident of another month matters.
        rows += [Self.card("RA-1", "b", ["dead": .integer(0), "injured": .integer(0)]), victim("DEAD-0", of: "b")]
        rows.append(Self.card("RA-1", "c", ["dead": .integer(5)], on: Self.day.adding(days: -30)))
        #expect(try [Self.missing("DTP.02.DEAD", rows), Self.missing("DTP.02.INJURED", rows)] == [dead, injured])
    }

    @Test func onlyAnAccidentThatCanCountLacksVictims() throws {
        var accident = Self.card("RA-1", "a", ["dead": .integer(0), "injured": .integer(2)])
        let brief = Self.card(
            "RA-2", "v", ["accident_ref": .text("S/a"), "injury": .text("UNGRADED"), "treatment": .text("BRIEF")])
        let figures = ["DTP.01", "DTP-1/1.1", "DTP.02.INJURED", "DTP-1/1.2", "DTP-1/1.6", "DTP-1/1.7"]
        #expect(try figures.map { try Self.missing($0, [accident, brief]) } == [1, 1, 1, 1, 1, 0])
        accident.values["exclusion"] = .text("FENCED")
        #expect(try figures.map { try Self.missing($0, [accident, brief]) } == [0, 0, 0, 0, 0, 0])
    }

    @Test func aCardThatHasATermIsMissingOnlyAfterIt() throws {
        let fine = Self.card("AD-1", "f", ["outcome": .text("FINE"), "paid_voluntarily_until": Self.dayValue])
        #expect(try Self.missing("1AD.03.UNPAID", [fine], today: Self.day.adding(days: 3)) == 0)
        #expect(try Self.missing("1AD.03.UNPAID", [fine]) == 1)
        #expect(try Self.missing("1AD.03.UNPAID", [fine, Self.card("AD-2", "p", ["decision_ref": .text("S/f")])]) == 0)

        let inspection = Self.card("IN-1", "i", ["confirmed_decision": .text("REG"), "term_to": Self.dayValue])
        func beside(_ kind: String, _ values: [String: FactValue]) throws -> Int64 {
            let card = Self.card(kind, "n", values.merging(["appointment_ref": .text("S/i")]) { $1 })
            return try Self.missing("IP.02.ALL", [inspection, card])
        }
        #expect(
            try [beside("IN-4", ["change": .text("STAFF")]), beside("IN-2", ["new_end": Self.dayValue])] == [1, 1])
        let april = FactValue.integer(Int64(Self.day.number) + 30)
        #expect(try [beside("IN-4", ["change": .text("CANCEL")]), beside("IN-2", ["new_end": april])] == [0, 0])
        #expect(try beside("IN-3", [:]) == 0)
    }

    @Test func theCardsOfACaseShowWhichOthersItMustHave() throws {
        let (offence, sent) = (Self.ofCase("CR-1"), Self.ofCase("CR-3", ["decision": "COURT"]))
        let (suspect, victim) = (Self.ofCase("CR-2", ["status": "SUSP"]), Self.ofCase("CR-2", ["status": "VICT"]))
        let (verdict, appeal) = (
            Self.ofCase("CT-1", ["instance": "FIRST"]), Self.ofCase("CT-1", ["instance": "APPEAL"])
        )
        let joined = [
            Self.ofCase("CR-1", ["joined_case_no": "1"], number: "2"),
            Self.ofCase("CR-2", ["status": "SUSP"], number: "2"),
        ]
        var (hiding, harmful) = (Self.ofCase("CR-3", ["decision": "SUSP-WANT"]), offence)
        (hiding.values["decision_date"], harmful.values["victims_count"]) = (Self.dayValue, .integer(1))
        let accident = Self.card("RA-1", "a", [:])
        let cases: [(figure: String, rows: [FactRow], closing: [FactRow])] = [
            ("1E.04", [offence, sent, victim], [suspect]), ("1E.04", [sent], joined),
            ("1M.03", [offence, verdict], [sent]), ("1M.03", [sent], [offence]), ("F6.05", [appeal], [verdict]),
            ("SR.01.3.TAKEN", [hiding], [Self.ofCase("WN-1")]), ("CIS3.04", [harmful, suspect], [victim]),
            ("DTP.01", [Self.card("RA-2", "v", ["accident_ref": .text("S/a")])], [accident]),
        ]
        for (figure, rows, closing) in cases {
            #expect(try [Self.missing(figure, rows), Self.missing(figure, rows + closing)] == [1, 0], "\(figure)")
        }
    }

    @Test func aHeldCardConcernsOnlyThePlansThatReadIt() throws {
        let edition = try PeriodTests.edition.get()
        let period = ReportPeriod(holding: Self.day, length: .month)
        let plans = try FormCounting(form: #require(edition.form("1-M")), edition: edition, period: period).plans
        let inputs = PlanInputs(of: plans, on: period.days, in: edition)
        func affects(_ kind: String, _ path: String?, on day: Day = Self.day) throws -> Bool {
            let field = try path.map { try #require(edition.kind(kind)?.field(path: $0)).number }
            return inputs.areAffected(by: kind, countedOn: day, held: field.map { [$0] })
        }
        #expect(try affects("CR-1", nil) && affects("CR-1", "severity") && affects("CR-3", "decision"))
        #expect(try !affects("CR-1", "marks") && !affects("AD-1", nil))
        // An earlier offence can still be in proceedings.
        #expect(try affects("CR-1", nil, on: Self.day.adding(days: -30)))
        #expect(try !affects("CR-1", nil, on: Self.day.adding(days: 30)))
    }
}
