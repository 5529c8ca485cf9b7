import Contract
import Law
import Testing

@testable import LegalServices

/// Tests of the figures in a released letter.
struct ReleasedFiguresTests {
    private static func figure(
        _ territory: String, _ value: JSONValue, period: String? = nil
    ) -> ReportRunAnswer.Figure {
        ReportRunAnswer.Figure(
            indicator: "ET.01.TERR", label: "Offences", unit: "OFFENCE", territory: territory, value: value,
            period: period)
    }

    private static func part(_ territory: String, _ label: String, _ value: Int64) -> ReportRunAnswer.Part {
        ReportRunAnswer.Part(figure: figure(territory, .integer(value)), cut: "severity", code: label, codeLabel: label)
    }

    private static func released(
        _ figures: [ReportRunAnswer.Figure], _ parts: [ReportRunAnswer.Part] = [], cut: String? = nil
    ) -> ReleasedFigures {
        let change = ReportRunAnswer.Placing.Change(
            indicator: "ET.01.TERR", territory: "KZ-10", before: .integer(1), after: .integer(2))
        let report = ReportRunAnswer(
            form: "ET", name: "", period: "2026", edition: "2026-01-01", position: 1, moment: "", freshness: [],
            figures: figures, parts: parts, checks: [],
            placed: [.init(revision: 2, act: "41", date: "2027-02-01", note: "late cards", changes: [change])])
        return ReleasedFigures(report: report, cut: cut)
    }

    private static func text(
        _ figures: [ReportRunAnswer.Figure], _ parts: [ReportRunAnswer.Part] = [], cut: String? = nil
    ) -> String {
        released(figures, parts, cut: cut).text
    }

    @Test func eachNumberOfABreakdownNamesItsTerritory() {
        let parts = [
            Self.part("KZ", "minor", 7), Self.part("KZ", "grave", 5), Self.part("KZ-39", "minor", 4),
            Self.part("KZ-39", "grave", 0),
        ]
        let whole = [Self.figure("KZ", .integer(12)), Self.figure("KZ-39", .integer(4))]
        #expect(
            Self.text(whole, parts, cut: "severity")
                == "KZ, minor: 7; KZ, grave: 5; KZ-39, minor: 4; KZ-39, grave: 0")
        #expect(Self.text(whole, parts) == "KZ: 12; KZ-39: 4")
        #expect(Self.text(whole, parts, cut: "age") == "KZ: 12; KZ-39: 4", "the form has no such breakdown")
    }

    @Test func theLetterNamesFigureUnitAndPeriod() {
        let released = Self.released([Self.figure("KZ", .integer(12))])
        let unit = Labels(en: "offence", kk: "құқық бұзушылық", ru: "правонарушение")
        #expect(released.head(in: .ru, unit: unit) == "Offences (правонарушение), 2026.")
    }

    @Test func eachNumberOfSeveralPeriodsNamesItsPeriod() {
        let figures = [
            Self.figure("KZ", .integer(12), period: "2025"), Self.figure("KZ", .number("1.5"), period: "2026"),
            Self.figure("KZ-39", .null, period: "2026"),
        ]
        #expect(Self.text(figures) == "KZ, 2025: 12; KZ, 2026: 1.5; KZ-39, 2026: –")
    }

    @Test func aLetterSaysWhatTheFiguresLack() {
        var report = Self.released([Self.figure("KZ", .integer(12))]).report
        func gaps() -> [String] { ReleasedFigures(report: report, cut: nil).gaps(in: .ru) }
        #expect(gaps().isEmpty)
        report.missing = [
            .init(code: "KZ-10", name: "область Абай", territory: "KZ-10"),
            .init(code: "COURT-75", name: "суд", territory: "KZ-75"),
        ]
        report.unfinished = ["2026"]
        #expect(gaps().count == 2 && gaps()[0].contains("предварительные"))
        #expect(gaps()[1].hasSuffix(": область Абай."))
    }

    /// The public site hides KZ-15 beside the small count of KZ-10. A letter with KZ-15 would give KZ-10 away.
    @Test func aPrivateRequesterGetsTheAddressOfTheTableAndNoNumber() {
        let figures = [
            Self.figure("KZ", .integer(22)), Self.figure("KZ-10", .integer(2)), Self.figure("KZ-15", .integer(20)),
        ]
        let released = Self.released(figures, [Self.part("KZ", "minor", 20)], cut: "severity").withoutNumbers
        #expect(released.figures.isEmpty && released.parts.isEmpty && released.checks.isEmpty)
        #expect(released.placed.count == 1 && released.placed.allSatisfy { $0.changes.isEmpty })
        let address = "http://qamqor.gov.kz/ (1-M, 2026-11)"
        for language in Language.allCases {
            let unpublished = ReleasedFigures.place(nil)[language]
            #expect(ReleasedFigures.place(address)[language].contains(": \(address). "))
            #expect(!unpublished.contains("http") && unpublished.contains("5"), "the letter says why")
        }
    }
}
