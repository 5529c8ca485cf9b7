import Terminal
import Testing

@Suite struct TableLayoutTests {
    private func lines(_ table: Table, screen: Int?) -> [String] {
        Table.$screenWidth.withValue(screen) { table.text }
            .split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }

    private var debts: Table {
        var table = Table(.text("entry"), .number("size"), .text("about"))
        table.add("14/2026/01", "1.5 KiB", "айыппұл due: 1 200 000 KZT by order")
        table.add("  14/2026/02", "7 B", "paid")
        return table
    }

    @Test func columnsAlignInAnyAlphabet() {
        var table = Table(.text("сала"), .number("n"))
        table.add("Ақтөбе", "1")
        table.add("KZ", "1200")
        #expect(table.text == "сала       n\nАқтөбе     1\nKZ      1200")
    }

    @Test func withoutATerminalEachRowIsOneLine() {
        var table = debts
        table.add("14/2026/03", "0 B", String(repeating: "word ", count: 100))
        #expect(lines(table, screen: nil).count == 4)
    }

    @Test func aTableThatFitsLooksAsInAPipe() {
        #expect(lines(debts, screen: 58) == lines(debts, screen: nil))
        #expect(lines(debts, screen: 57) != lines(debts, screen: nil))
    }

    @Test func textWrapsWhileNumbersAndIndentsStayWhole() {
        #expect(
            lines(debts, screen: 33) == [
                "entry            size  about",
                "14/2026/01    1.5 KiB  айыппұл",
                "                       due:",
                "                       1 200 000",
                "                       KZT by",
                "                       order",
                "  14/2026/02      7 B  paid",
            ])
    }

    @Test func columnsThatDoNotFitContinueBesideTheColumnThatIdentifiesTheRows() {
        var table = Table(.text("unit"), .text("row"), .number("1"), .number("2"))
        table.add("case", "ALL", "100000", "200000")
        table.add("case", "MISD", "3", "4")
        #expect(
            lines(table, screen: 20) == [
                "row   unit       1", "ALL   case  100000", "MISD  case       3", "",
                "row        2", "ALL   200000", "MISD       4",
            ])
    }

    @Test func rowsThatNoColumnIdentifiesAreNotDivided() {
        var table = Table(.text("unit"), .number("1"), .number("2"))
        table.add("case", "100000", "200000")
        table.add("case", "3", "4")
        #expect(lines(table, screen: 15) == lines(table, screen: nil))
    }

    @Test func noWidthLosesAWordAndEachWidthThatCanFitDoes() {
        let words = Set(debts.text.split(whereSeparator: \.isWhitespace))
        for screen in 1...60 {
            let lines = lines(debts, screen: screen)
            #expect(Set(lines.flatMap { $0.split(separator: " ") }) == words, "\(screen)")
            #expect(lines.contains { $0.contains("1 200 000") }, "\(screen)")
            // The entry and the amount need 23 columns.
            #expect(lines.allSatisfy { DisplayText.width($0) <= screen } == (screen >= 23), "\(screen)")
        }
    }
}
