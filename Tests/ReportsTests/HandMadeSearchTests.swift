import HandMade
import Law
import Reports
import Testing

/// Checks more figures of March 2026: search, corruption, terrorism, inspections and discipline. Comments show how each
/// figure was computed by hand.
struct HandMadeSearchTests {
    private static func report(_ form: String) throws -> FinishedReport {
        try HandMadeMonthTests.report(form, rows: HandMadeMonth.rows())
    }

    private static func figure(
        _ report: FinishedReport, _ indicator: String, _ territory: String? = nil, _ cut: String? = nil,
        _ code: String? = nil
    ) -> String? {
        HandMadeMonthTests.figure(report, indicator, territory, cut, code)
    }

    private static func movement(_ report: FinishedReport, _ type: String, _ territory: String? = nil) -> [String?] {
        ["START", "TAKEN", "ENDED", "END"].map { figure(report, "SR.01.\(type).\($0)", territory) }
    }

    @Test func theMonthHasMoreThanSixtyCards() throws {
        #expect(HandMadeMonth.rows().count > 60)
    }

    @Test func formSearchBalancesForEachOfItsSixAccounts() throws {
        let report = try Self.report("1-P-SEARCH")
        // w1 w2 open at the start; w3 w4 w5 opened; w1 w5 ended; w2 w3 w4 open at the end.
        #expect(Self.movement(report, "3") == ["2", "3", "2", "3"])
        // w1 w3 w5 are of Almaty: the territory of the start card.
        #expect(Self.movement(report, "3", "KZ-75") == ["1", "2", "2", "1"])
        #expect(Self.movement(report, "3", "KZ-10") == ["1", "1", "0", "2"])
        #expect(Self.figure(report, "SR.01.3.END", nil, "minor", "1") == "1")
        #expect(Self.figure(report, "SR.01.3.ENDED", nil, "wanted_ground", "INQ") == "1")
        #expect(Self.movement(report, "15") == ["0", "1", "0", "1"])
        #expect(Self.movement(report, "4") == ["1", "0", "1", "0"])
        #expect(Self.figure(report, "SR.01.4.START", nil, "child_flag", "1") == "1")
        #expect(Self.movement(report, "16-2") == ["0", "1", "0", "1"])
        // The corpse that was buried unidentified is still unknown.
        #expect(Self.movement(report, "5") == ["1", "2", "1", "2"])
        #expect(Self.movement(report, "16-3") == ["0", "1", "1", "0"])
        // e1 of the wanted and e1 of the missing persons. CANCEL does not mean found, and SELF is in April.
        #expect(Self.figure(report, "SR.02") == "2")
        #expect(Self.figure(report, "SR.02", nil, "outcome", "DETAINED") == "1")
        // u1 by DNA, the other person by documents. u2 was buried unidentified.
        #expect(Self.figure(report, "SR.03") == "2")
        #expect(Self.figure(report, "SR.03", nil, "method", "DNA") == "1")
        #expect(report.defects() == [])
    }

    /// Two offices searched for the first wanted man, and both report that he is detained.
    @Test func aPersonWhomTwoSearchesFoundCountsOnce() throws {
        var rows = HandMadeMonth.searches()
        for name in ["W/1", "W/e1"] {
            var again = try #require(rows.first { $0.name == name })
            again.name += "-2"
            if name == "W/e1" { again.values["start_ref"] = .text("W/1-2") }
            rows.append(again)
        }
        let report = try HandMadeMonthTests.report("1-P-SEARCH", rows: rows)
        #expect(Self.figure(report, "SR.02") == "2")
        #expect(Self.figure(report, "SR.02", nil, "outcome", "DETAINED") == "1")
        #expect(report.defects() == [])
    }

    /// The account of unidentified corpses keeps a corpse that was buried unknown.
    @Test func aCorpseThatWasBuriedUnknownIsStillUnidentified() throws {
        let edition = try Catalogue.embedded().newest
        let report = try HandMadeMonthTests.report("1-P-SEARCH", rows: HandMadeMonth.rows(), by: edition)
        // u2 open at the start; u1 u3 taken on; u1 identified; u2, buried in March, and u3 open at the end.
        #expect(Self.movement(report, "5") == ["1", "2", "1", "2"])
        #expect(report.defects() == [])
    }

    /// The accounts of missing persons end through the card of the corpse or of the person who was identified, too.
    @Test func aMissingPersonIsFoundWhenACorpseOrAHelplessPersonIsIdentified() throws {
        let edition = try Catalogue.embedded().newest
        var rows = HandMadeMonth.searches().filter { $0.kind != "MS-2" }
        func movements() throws -> [[String?]] {
            let report = try HandMadeMonthTests.report("1-P-SEARCH", rows: rows, by: edition)
            #expect(report.defects() == [])
            return ["4", "16-2"].map { Self.movement(report, $0) }
        }
        #expect(try movements() == [["1", "0", "0", "1"], ["0", "1", "0", "1"]])
        func name(_ missing: String, in card: String) throws {
            let place = try #require(rows.firstIndex { $0.name == card })
            rows[place].values["missing_ref"] = .text(missing)
        }
        // A corpse that was buried unknown is nobody's end.
        try name("M/1", in: "U/e2")
        #expect(try movements() == [["1", "0", "0", "1"], ["0", "1", "0", "1"]])
        try name("M/1", in: "U/e1")
        try name("M/2", in: "P/e1")
        #expect(try movements() == [["1", "0", "1", "0"], ["0", "1", "1", "0"]])
    }

    /// A court and an investigator search for one man. The search of the court ends, and the other one goes on.
    @Test func aPersonIsWantedUntilTheLastSearchHasEnded() throws {
        func row(_ kind: String, _ name: String, _ month: Int, _ values: [String: String]) -> FactRow {
            FactRow(
                kind: kind, name: name, territory: "KZ-75", day: Day(year: 2026, month: month, day: 5),
                subjects: kind == "WN-1" ? [1: 8] : [:], values: values.mapValues { .text($0) })
        }
        let rows = [
            row("WN-1", "W/1", 2, ["wanted_ground": "COURT"]), row("WN-1", "W/2", 3, ["wanted_ground": "INQ"]),
            row("WN-2", "W/e1", 3, ["start_ref": "W/1"]), row("WN-2", "W/e2", 4, ["start_ref": "W/2"]),
        ]
        let months: [(String, [String?])] = [("2026-03", ["1", "0", "0", "1"]), ("2026-04", ["1", "0", "1", "0"])]
        for (month, right) in months {
            let report = try HandMadeMonthTests.report("1-P-SEARCH", rows: rows, for: month)
            #expect(Self.movement(report, "3") == right && report.defects() == [])
        }
    }

    /// The wife and the firm of a man report him missing. One of the two offices finds him.
    @Test func aMissingPersonCountsOnceAndIsFoundForAllOffices() throws {
        func card(
            _ kind: String, _ name: String, _ territory: String, _ day: String, _ days: [String: String],
            _ codes: [String: String]
        ) throws -> FactRow {
            var values = codes.mapValues { FactValue.text($0) }
            for (column, text) in days { values[column] = .integer(Int64(try #require(Day(text: text)).number)) }
            return FactRow(
                kind: kind, name: name, territory: territory, day: try #require(Day(text: day)),
                subjects: kind == "MS-1" ? [1: 8] : [:], values: values)
        }
        func search(_ name: String, _ territory: String, _ day: String, seen: String) throws -> FactRow {
            try card("MS-1", name, territory, day, ["last_seen_at": seen], ["missing_kind": "MISS"])
        }
        func movements(_ rows: [FactRow], _ month: String) throws -> [[String?]] {
            let report = try HandMadeMonthTests.report("1-P-SEARCH", rows: rows, for: month)
            #expect(report.defects() == [])
            return [nil, "KZ-75", "KZ-10"].map { Self.movement(report, "4", $0) }
        }
        var rows = [
            try search("M/wife", "KZ-75", "2026-02-10", seen: "2026-02-09"),
            try search("M/firm", "KZ-10", "2026-02-12", seen: "2026-02-10"),
        ]
        #expect(
            try movements(rows, "2026-03") == [["1", "0", "0", "1"], ["1", "0", "0", "1"], ["1", "0", "0", "1"]])
        rows.append(
            try card(
                "MS-2", "M/found", "KZ-75", "2026-03-06", ["date": "2026-03-05"],
                ["start_ref": "M/wife", "outcome": "FOUND-A"]))
        #expect(
            try movements(rows, "2026-03") == [["1", "0", "1", "0"], ["1", "0", "1", "0"], ["1", "0", "1", "0"]])
        // He goes missing again.
        rows.append(try search("M/again", "KZ-75", "2026-04-02", seen: "2026-04-01"))
        #expect(try movements(rows, "2026-04").prefix(2) == [["0", "1", "0", "1"], ["0", "1", "0", "1"]])
    }

    @Test func form3KCountsCrimesPersonsOnceAndTheMovementOfCases() throws {
        let report = try Self.report("3-K")
        // K/2 K/3 K/3b.
        #expect(Self.figure(report, "3K.01") == "3")
        #expect(Self.figure(report, "3K.01", "KZ-10", "articles.code", "CC-366") == "2")
        // Persons 22, 24 and 25. 21 reached this status in February, 23 has not, 26 did in April.
        #expect(Self.figure(report, "3K.02") == "3")
        #expect(Self.figure(report, "3K.02.OFF") == "1")
        #expect(Self.figure(report, "3K.02.OFF", nil, "position_body", "B2") == "1")
        #expect(Self.figure(report, "3K.03.CONV") == "1")
        // k1 open at the start; k2 k3 opened; k1 k2 ended; k3 open at the end.
        #expect(
            ["START", "TAKEN", "ENDED", "END"].map { Self.figure(report, "3K.03.\($0)") } == ["1", "2", "2", "1"])
        #expect(Self.figure(report, "3K.03.COURT") == "1")
        #expect(Self.figure(report, "3K.03.TERM", "KZ-75") == "1")
        #expect(report.defects() == [])
    }

    @Test func aBreakdownByAFlagSaysYesAndNo() throws {
        let report = try Self.report("1-ET")
        let parts = report.figures.compactMap(\.cut).filter { $0.name == "minor" && $0.code == "1" }
        #expect(Set(parts.map(\.labels.ru)) == ["да"])
        let cut = report.heads.flatMap(\.cuts).first { $0.name == "minor" }
        #expect(cut?.labels(of: "0", in: report.edition).ru == "нет")
    }

    @Test func formETCountsAPersonOfTwoCardsOnce() throws {
        let report = try Self.report("1-ET")
        #expect(Self.figure(report, "ET.01.TERR") == "1")
        #expect(Self.figure(report, "ET.01.EXTR") == "0")
        // 31 is in a criminal and an administrative case, 32 in an administrative one; 33 is a victim.
        #expect(Self.figure(report, "ET.02") == "2")
        #expect(Self.figure(report, "ET.02", nil, "minor", "1") == "1")
        // In force in March. It was registered in February.
        #expect(Self.figure(report, "ET.03", nil, "mark", "EXTR") == "1")
        #expect(report.defects() == [])
    }

    @Test func formInspectionsCountsActsViolationsAndTerms() throws {
        let report = try HandMadeMonthTests.report("1-P-INSP", rows: HandMadeMonth.inspections())
        #expect(Self.figure(report, "IP.01.REG") == "2")
        #expect(Self.figure(report, "IP.01.REFUSED") == "1")
        #expect(Self.figure(report, "IP.01.REFUSED", nil, "refusal_codes", "IA-02") == "1")
        #expect(Self.figure(report, "IP.02.FOUND") == "2")
        #expect(Self.figure(report, "IP.02.ALL", nil, "body", "B1") == "3")
        #expect(Self.figure(report, "IP.02.SHARE") == "66.67")
        #expect(Self.figure(report, "IP.03") == "1" && Self.figure(report, "IP.03", nil, "body", "B1") == "1")
        // (5 + 12 + 17) / 3.
        #expect(Self.figure(report, "IP.03.DAYS", "KZ-75") == "11.33")
        #expect(report.defects() == [])
    }

    @Test func completenessIsTheShareOfOwedCardsThatArrived() throws {
        func duty(
            _ territory: String, _ sender: String, _ kind: String, _ month: String, _ isMet: Bool
        ) throws -> DutyRow {
            DutyRow(
                territory: territory, sender: sender, kind: kind, period: try #require(ReportPeriod(month)),
                isMet: isMet)
        }
        let report = try HandMadeMonthTests.report(
            "DISCIPLINE", rows: [],
            duties: [
                try duty("KZ-75", "S", "CR-1", "2026-03", true), try duty("KZ-75", "S", "CR-2", "2026-03", false),
                try duty("KZ-75", "E", "CR-1", "2026-03", true), try duty("KZ-10", "C", "CT-1", "2026-03", false),
                // The duty of this sender names no territory, so it counts only for the nation.
                try duty("", "N", "CR-1", "2026-03", true),
                // Duties of other months do not count.
                try duty("KZ-75", "S", "CR-1", "2026-02", false),
                try duty("KZ-75", "S", "CR-1", "2026-04", false),
            ])
        // Three of five duties, two of three, and none of one.
        #expect(Self.figure(report, "DI.02") == "60.00")
        #expect(Self.figure(report, "DI.02", "KZ-75") == "66.67")
        #expect(Self.figure(report, "DI.02", "KZ-10") == "0.00")
        #expect(Self.figure(report, "DI.02", "KZ-75", "sender", "S") == "50.00")
        #expect(Self.figure(report, "DI.02", nil, "form_code", "CR-1") == "100.00")
        #expect(Self.figure(report, "DI.02", nil, "sender", "C") == "0.00")
        #expect(report.defects() == [])
        // Without duties there is no share.
        #expect(Self.figure(try HandMadeMonthTests.report("DISCIPLINE", rows: []), "DI.02") == "")
    }

    @Test func disciplineIsTheShareOfCardsInTerm() throws {
        var rows = HandMadeMonth.cases().filter { $0.day >= Day(year: 2026, month: 3, day: 1) }
        rows = rows.filter { $0.day <= Day(year: 2026, month: 3, day: 31) }
        for place in rows.indices where rows[place].kind == "CR-3" { rows[place].isLate = true }
        // A citizen's claim and the decision on it are no cards of senders.
        rows += ["PD-1", "PD-2"].map { HandMadeMonth.row($0, "E/" + $0, "KZ-75", "2026-03-05") }
        let report = try HandMadeMonthTests.report("DISCIPLINE", rows: rows)
        // Fifteen cards of March, two of them late.
        #expect(Self.figure(report, "DI.01.ALL") == "15")
        #expect(Self.figure(report, "DI.01") == "86.67")
        #expect(Self.figure(report, "DI.01", nil, "form_code", "CR-3") == "0.00")
        #expect(Self.figure(report, "DI.01", nil, "sender", "E") == "100.00")
        #expect(report.defects() == [])
    }
}
