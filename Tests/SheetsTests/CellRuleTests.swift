import Law
import Testing

@testable import Sheets

@Suite struct CellRuleTests {
    private static let sum = CellRule.Target.quantity(places: 2)
    private static let count = CellRule.Target.quantity(places: 0)

    /// Returns the text that a field gets, or the name of the refusal.
    private func read(_ cell: SheetCell, _ target: CellRule.Target) -> String {
        do throws(CellFault) {
            return try CellRule.text(of: cell, for: target) { "KZT" }
        } catch {
            return "\(error)"
        }
    }

    private func cell(_ raw: String, _ format: String) -> SheetCell {
        NumberFormat(code: format).cell(number: raw, countsFrom1904: false)
    }

    @Test func onlyTheListedPairsOfCellAndFieldGiveAValue() {
        let targets: [CellRule.Target] = [.name, .text, Self.count, Self.sum, .day, .moment, .flag]
        let pairs: [(SheetCell, taken: [CellRule.Target])] = [
            (SheetCell("1"), targets), (cell("1", ""), Array(targets.dropFirst())),
            (cell("1", "000"), Array(targets.dropFirst())), (cell("46358", "d.m.y"), [.day]),
            (cell("46358.5", "d.m.y h:mm"), [.day, .moment]), (SheetCell(flag: "1"), [.flag]),
            (cell("0.5", "h:mm"), []), (cell("46358", "mmm-yy"), []), (cell("1985", "d.m.y"), []),
            (SheetCell("#N/A", .error), []), (.uncalculated, []), (SheetCell(flag: "2"), []), (cell("1,5", ""), []),
        ]
        for (cell, taken) in pairs {
            #expect(targets.filter { (try? CellRule.text(of: cell, for: $0)) != nil } == taken, "\(cell)")
        }
    }

    @Test(arguments: [
        ("123456", #""FA"0000000"#, "FA0123456"), ("412345678", #"00\ 00\ 000000"#, "04 12 345678"),
        ("39911225", "000000000", "039911225"), ("122026", "00-0000", "12-2026"), ("7", #""№ "General"#, "№ 7"),
        ("12", #"0"/2026""#, "12/2026"), ("267500031000017", "#,##0", "267500031000017"), ("2", "0.00", "2"),
        ("267500031000017", "0.00E+00", "267500031000017"), ("12.345", "0.0", "12.3"), ("0.15", "0%", "15%"),
        ("2551234", "[<=9999999]###-####;(###) ###-####", "255-1234"), ("5", ";;;", "otherValue"),
        ("7272551234", "[<=9999999]###-####;(###) ###-####", "(727) 255-1234"), ("0.5", "# ?/?", "unreadable"),
        ("5", "@", "5"), ("46357", "mmm-yy", "dateForOther"), ("0.52", "h:mm", "dateForOther"),
    ])
    func aFieldOfTextGetsTheNumberAsItIsShown(raw: String, format: String, text: String) {
        #expect(read(cell(raw, format), .text) == text)
    }

    @Test(arguments: [
        ("185000.33333333334", "#,##0.00", "185000.33"), ("648.375", "#,##0.00", "648.38"), ("99.999", "0.00", "100"),
        ("0.004", "0.00", "0"), ("185000.5", "#,##0", "185000.5"), ("-5.5", "0.00;(0.00)", "-5.5"),
        ("0", #"0.00;-0.00;"-""#, "0"), ("1.23456", "General", "1.23456"), ("12", #"0" км""#, "12"),
        ("185000", #"#,##0,\ "тыс.""#, "185000"), ("185", #"0" тыс.""#, "otherValue"), ("185000", "0,", "otherValue"),
        ("2500000", #"0.0,," млн""#, "2500000"), ("0.15", "0%", "otherValue"), ("5", #"0"000""#, "otherValue"),
        ("1200", "#,##0.00\\ [$₸-43F]", "1200"), ("1200", "[$$-409]#,##0.00", #"otherCurrency("KZT")"#),
        ("1200.5", #"_-* #,##0.00\ "₸"_-;\-* #,##0.00\ "₸"_-;_-* "-"??\ "₸"_-;_-@_-"#, "1200.5"),
    ])
    func aSumIsWhatTheSheetShows(raw: String, format: String, text: String) {
        #expect(read(cell(raw, format), Self.sum) == text)
    }

    /// LibreOffice stores the shown text, with the separators of its language.
    @Test(arguments: [
        ("185000.333333333", "185 000,33", "185000.33"), ("185000", "185.000", "185000"),
        ("185000", "185,000.00 ₸", "185000"), ("185000", "1,85E+05", "185000"), ("185000", "185", "otherValue"),
    ])
    func aShownTextIsComparedWithItsValue(raw: String, shown: String, text: String) throws {
        #expect(read(SheetCell(try #require(CellNumber(raw)), shown: shown), Self.sum) == text)
    }

    @Test func aCountIsNotRounded() {
        #expect(read(cell("2.5", "0"), Self.count) == "otherValue")
        #expect(read(cell("2", "0.00"), Self.count) == "2")
    }

    @Test(arguments: [
        ("31235", "dd\\.mm\\.yyyy", "1985-07-07"), ("31235", "[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy", "1985-07-07"),
        ("31235.5", "m/d/yy h:mm AM/PM", "1985-07-07 12:00:00"), ("31048", "yyyy", "incompleteDate"),
        ("31229", "mmmm\\ yyyy", "incompleteDate"), ("46093", "d-mmm", "incompleteDate"),
        ("46093", "dddd mm.yyyy", "incompleteDate"), ("46093.5", "dd.yyyy hh:mm", "incompleteDate"),
        ("46093.5", "h:mm", "incompleteDate"), ("0", "d.m.y", "numberAsDate"), ("2100", "d.m.y", "numberAsDate"),
        ("2101", "d.m.y", "1905-10-01"), ("-1", "d.m.y", "unreadable"), ("3000000", "d.m.y", "unreadable"),
    ])
    func aDayMustBeShownWhole(raw: String, format: String, text: String) {
        #expect(read(cell(raw, format), .day) == text)
    }

    @Test func aFormatCanAddToAText() {
        #expect(NumberFormat(code: #""FA"@"#).cell(text: "0123456").text == "FA0123456")
        #expect(NumberFormat(code: "0.00;-0.00;0;_-@_-").cell(text: "x").text == "x")
    }
}
