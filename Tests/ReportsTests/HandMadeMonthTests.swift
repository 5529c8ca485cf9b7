import HandMade
import Law
import Reports
import Testing

/// Checks the figures of March 2026 (`HandMadeMonth`). Comments show how each figure was computed by hand.
struct HandMadeMonthTests {
    static func report(
        _ form: String, rows: [FactRow], duties: [DutyRow] = [], by edition: Edition? = nil,
        for text: String = "2026-03"
    ) throws -> FinishedReport {
        let edition = try edition ?? PeriodTests.edition.get()
        let form = try #require(edition.form(form))
        let period = try #require(ReportPeriod(text))
        let counting = try FormCounting(form: form, edition: edition, period: period)
        let tables = FactTables(rows, duties: duties)
        return counting.report(territories: ["KZ-10", "KZ-75"]) { tables.answer($0) }
    }

    /// Returns the text of a figure; for the nation without a territory, and the total without a cut.
    static func figure(
        _ report: FinishedReport, _ indicator: String, _ territory: String? = nil, _ cut: String? = nil,
        _ code: String? = nil
    ) -> String? {
        report.figures.first {
            $0.indicator == indicator && $0.territory == territory && $0.cut?.name == cut && $0.cut?.code == code
        }?.text
    }

    @Test func form1MCountsOffencesByAccountingDay() throws {
        let report = try Self.report("1-M", rows: HandMadeMonth.offencesFinesAccidents())
        // c1 c3 in Almaty, c4 c5 c8 in Abai. c2 was removed.
        #expect(["1M.01", "1M.01.GROSS", "1M.01.REMOVED"].map { Self.figure(report, $0) } == ["5", "6", "1"])
        #expect(Self.figure(report, "1M.01", "KZ-75") == "2")
        #expect(Self.figure(report, "1M.01", "KZ-10") == "3")
        #expect(Self.figure(report, "1M.01", nil, "severity", "MEDIUM") == "4")
        // Without c3, which is a misdemeanour.
        #expect(Self.figure(report, "1M.02") == "4")
        #expect(Self.figure(report, "1M.02", "KZ-75") == "1")
        #expect(Self.figure(report, "1M.01", nil, "articles.code", "CC-188") == "2")
        #expect(Self.figure(report, "1M.01.REMOVED", "KZ-75", "removal", "TERMINATION") == "1")
        // n1 and n6. n6 was registered in February.
        #expect(Self.figure(report, "1M.03") == "2")
        #expect(Self.figure(report, "1M.03", "KZ-10") == "1")
        #expect(Self.figure(report, "1M.03", "KZ-10", "severity", "GRAVE") == "1")
    }

    @Test func form1ADCountsCasesPersonsAndFines() throws {
        let report = try Self.report("1-AD", rows: HandMadeMonth.offencesFinesAccidents())
        #expect(Self.figure(report, "1AD.01") == "6")
        #expect(Self.figure(report, "1AD.01", "KZ-75", "outcome", "NONE") == "1")
        // Persons 1 and 2; person 1 counts in both territories and once in the nation.
        #expect(Self.figure(report, "1AD.02.P") == "2")
        #expect(Self.figure(report, "1AD.02.P", "KZ-75") == "1")
        #expect(Self.figure(report, "1AD.02.P", "KZ-10") == "2")
        #expect(Self.figure(report, "1AD.02.E") == "1")
        // 10000.00 + 5000.50 + 100000.00; 1000.00 + 2000.00.
        #expect(Self.figure(report, "1AD.03.SUM", "KZ-75") == "115000.50")
        #expect(Self.figure(report, "1AD.03.SUM", "KZ-10") == "3000.00")
        #expect(Self.figure(report, "1AD.03.SUM") == "118000.50")
        // A/1, A/2, A/3 and A/5 were due in March. A/1 is unpaid, and A/2 was paid late.
        #expect(Self.figure(report, "1AD.03.UNPAID") == "50.00")
        #expect(Self.figure(report, "1AD.03.UNPAID", "KZ-75") == "66.67")
        #expect(Self.figure(report, "1AD.03.UNPAID", "KZ-10") == "0.00")
        #expect(Self.figure(report, "1AD.03.UNPAID", "KZ-75", "body", "B1") == "66.67")
    }

    @Test func formDTP1CountsAccidentsVictimsAndMissingCards() throws {
        let report = try Self.report("DTP-1", rows: HandMadeMonth.offencesFinesAccidents())
        #expect(Self.figure(report, "DTP.01") == "2")
        #expect(Self.figure(report, "DTP.01", nil, "accident_type", "PED") == "1")
        #expect(Self.figure(report, "DTP.02.DEAD") == "1")
        #expect(Self.figure(report, "DTP.02.DEAD", "KZ-10") == "0")
        #expect(Self.figure(report, "DTP.02.INJURED") == "2")
        #expect(Self.figure(report, "DTP.02.INJURED", nil, "minor", "1") == "1")
        // Only c4. c5 has an accident card, and the term of c8 has not ended by the end of the month.
        #expect(Self.figure(report, "DTP.03") == "1")
        #expect(Self.figure(report, "DTP.03", "KZ-10") == "1")
        #expect(Self.figure(report, "DTP.03", "KZ-75") == "0")
    }

    /// The term for the accident card of c8 ends on the first working day of April.
    @Test(arguments: [("2026-02", "0"), ("2026-03", "1"), ("2026-04", "1"), ("2026-05", "0"), ("2026-Q2", "1")])
    func aCaseWithoutAnAccidentCardCountsWhenTheTermForTheCardEnds(period: String, count: String) throws {
        let report = try Self.report("DTP-1", rows: HandMadeMonth.offencesFinesAccidents(), for: period)
        #expect(Self.figure(report, "DTP.03") == count)
    }

    /// The accident of c4 has a card with the number of another case.
    @Test func aCaseThatNamesItsAccidentHasAnAccidentCard() throws {
        let edition = try Catalogue.embedded().newest
        var rows = HandMadeMonth.offencesFinesAccidents()
        #expect(Self.figure(try Self.report("DTP-1", rows: rows, by: edition), "DTP.03") == "1")
        let place = try #require(rows.firstIndex { $0.name == "S/c4" })
        rows[place].values["accident_ref"] = .text("R/1")
        #expect(Self.figure(try Self.report("DTP-1", rows: rows, by: edition), "DTP.03") == "0")
    }

    /// The case of c2 was joined to the case of c1, which went to court in March.
    @Test func anOffenceGoesToCourtWithTheCaseThatItsOwnWasJoinedTo() throws {
        let edition = try Catalogue.embedded().newest
        var rows = HandMadeMonth.offencesFinesAccidents()
        func figures() throws -> [String?] {
            let (offences, work) = (
                try Self.report("1-M", rows: rows, by: edition), try Self.report("1-E", rows: rows, by: edition)
            )
            return [
                Self.figure(offences, "1M.03"), Self.figure(offences, "1M.03", "KZ-75"), Self.figure(work, "1E.08"),
            ]
        }
        // Only c1 of the five offences of March went to court by the end of the month.
        #expect(try figures() == ["2", "1", "20.00"])
        // The case of c2 is joined instead of terminated.
        rows.removeAll { $0.name == "S/d2" }
        rows.append(
            HandMadeMonth.row(
                "CR-3", "S/d2", "KZ-75", "2026-03-15", ["decision": .text("JOIN"), "case_no": .text("n2")]))
        for place in rows.indices where rows[place].kind == "CR-3" {
            rows[place].values["decision_date"] = .integer(Int64(rows[place].day.number))
        }
        let place = try #require(rows.firstIndex { $0.name == "S/c2" })
        rows[place].values["joined_case_no"] = .text("n1")
        #expect(try figures() == ["3", "2", "33.33"])
    }

    /// Person 1 is a suspect in the cases of c1 and c2, and was convicted in the first. Person 2 is a suspect in the
    /// second.
    @Test func suspectsAndSeverityFollowACaseToTheOneThatItWasJoinedTo() throws {
        let edition = try Catalogue.embedded().newest
        var rows = HandMadeMonth.offencesFinesAccidents()
        let suspects: [(name: String, person: Int64, number: String)] = [
            ("S/p1", 1, "n1"), ("S/p2", 1, "n2"), ("S/p3", 2, "n2"),
        ]
        rows += suspects.map { suspect in
            HandMadeMonth.row(
                "CR-2", suspect.name, "KZ-75", "2026-03-05", subjects: [1: suspect.person],
                ["status": .text("ACCU"), "case_no": .text(suspect.number)])
        }
        rows.append(
            HandMadeMonth.row(
                "CT-1", "S/a1", "KZ-75", "2026-03-31", subjects: [1: 1],
                [
                    "case_no": .text("n1"), "instance": .text("FIRST"), "outcome": .text("CONV"),
                    "court_in_force": .integer(Int64(Day(year: 2026, month: 3, day: 31).number)),
                ]))
        func figures() throws -> [String?] {
            let (work, acts) = (
                try Self.report("1-E", rows: rows, by: edition), try Self.report("10", rows: rows, by: edition)
            )
            return [
                Self.figure(work, "1E.04"), Self.figure(acts, "F10.03.MEDIUM"), Self.figure(acts, "F10.03.GRAVE"),
            ]
        }
        // Only the case of c1 went to court.
        #expect(try figures() == ["1", "1", "0"])
        let place = try #require(rows.firstIndex { $0.name == "S/c2" })
        rows[place].values["joined_case_no"] = .text("n1")
        // c2 is grave. Person 1 counts once.
        #expect(try figures() == ["2", "0", "1"])
    }

    @Test func theSameRowsInAnyOrderGiveTheSameFigures() throws {
        for form in ["1-M", "1-AD", "DTP-1"] {
            let rows = HandMadeMonth.offencesFinesAccidents()
            let forward = try Self.report(form, rows: rows)
            let backward = try Self.report(form, rows: rows.reversed())
            #expect(forward.figures == backward.figures)
        }
    }

    @Test func totalsAreTheSumsOfTheirParts() throws {
        for form in ["1-M", "1-AD", "DTP-1"] {
            #expect(try Self.report(form, rows: HandMadeMonth.offencesFinesAccidents()).sumDefects() == [])
        }
    }

    @Test func aLostRowOfAnAnswerBreaksASum() throws {
        let edition = try PeriodTests.edition.get()
        let form = try #require(edition.form("1-M"))
        let period = try #require(ReportPeriod("2026-03"))
        let counting = try FormCounting(form: form, edition: edition, period: period)
        let tables = FactTables(HandMadeMonth.offencesFinesAccidents())
        var answers = counting.plans.map(tables.answer)
        // The first plan is the total by territory, the second the same by severity.
        answers[1].removeLast()
        let report = counting.report(territories: ["KZ-10", "KZ-75"], answers: answers)
        #expect(!report.sumDefects().isEmpty)
        #expect(report.sumDefects().allSatisfy { $0.code == "V903" && $0.indicator == "1M.01" })
    }

    @Test func everyFigureHasItsUnitAndIsReadInThreeLanguages() throws {
        for form in ["1-M", "1-AD", "DTP-1"] {
            let report = try Self.report(form, rows: HandMadeMonth.offencesFinesAccidents())
            for figure in report.figures {
                #expect(!figure.unit.isEmpty)
                #expect(!report.unitLabels(figure.unit).kk.isEmpty)
                #expect(figure.cut.map { !$0.labels.kk.isEmpty && !$0.labels.ru.isEmpty } ?? true)
            }
        }
    }

    @Test func aMonthWithoutRecordsIsAReportOfZeros() throws {
        let report = try Self.report("1-M", rows: [])
        #expect(report.figures.map(\.text) == Array(repeating: "0", count: 24))
        let shares = try Self.report("1-AD", rows: []).figures.filter { $0.indicator == "1AD.03.UNPAID" }
        #expect(shares.allSatisfy { $0.unscaled == nil && $0.text.isEmpty } && shares.count == 3)
    }

}
