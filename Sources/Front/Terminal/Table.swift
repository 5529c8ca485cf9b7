/// Text table for people. Columns are as wide as their widest cell, and numbers are aligned to the right.
///
/// A table that is wider than the screen wraps its text cells at spaces. It never cuts a value or breaks a number.
package struct Table {
    /// Columns of the screen. Nil keeps each row on one line, which `grep`, `awk` and `wc -l` need in a pipe.
    @TaskLocal package static var screenWidth: Int?

    package struct Column {
        package var title: String
        var isNumber: Bool

        package static func text(_ title: String) -> Column { Column(title: title, isNumber: false) }
        package static func number(_ title: String) -> Column { Column(title: title, isNumber: true) }
    }

    private let columns: [Column]
    private var rows: [[String]] = []

    package init(_ columns: Column...) {
        self.init(columns)
    }

    package init(_ columns: [Column]) {
        self.columns = columns
    }

    /// Adds a row, which must have one cell for each column.
    package mutating func add(_ cells: String...) {
        add(cells)
    }

    package mutating func add(_ cells: [String]) {
        precondition(cells.count == columns.count, "a row has \(cells.count) cells for \(columns.count) columns")
        rows.append(cells.map(DisplayText.printable))
    }

    package var isEmpty: Bool { rows.isEmpty }

    package var text: String {
        let all = Array(columns.indices)
        let full = all.map { index in cells(of: index).reduce(0) { max($0, DisplayText.width($1)) } }
        guard let screen = Self.screenWidth, Self.span(full) > screen else { return text(of: all, widths: full) }
        let least = all.map { leastWidth(of: $0, full: full[$0]) }
        return parts(least: least, screen: screen).map { part in
            let widths = Self.narrowed(part.map { full[$0] }, least: part.map { least[$0] }, screen: screen)
            return text(of: part, widths: widths)
        }.joined(separator: "\n\n")
    }

    // MARK: Widths

    private static let gap = "  "

    private static func span(_ widths: [Int]) -> Int { widths.reduce(0, +) + gap.count * (widths.count - 1) }

    private func cells(of column: Int) -> [String] { [columns[column].title] + rows.map { $0[column] } }

    /// Returns the width of the longest word or number. A long text gets more, so that it does not take a line a word.
    private func leastWidth(of column: Int, full: Int) -> Int {
        let whole = columns[column].isNumber ? rows.map { $0[column] } : []
        return (cells(of: column).flatMap(Self.words) + whole).reduce(min(full / 6, 24)) {
            max($0, DisplayText.width($1))
        }
    }

    /// Divides columns that do not fit side by side into parts. Each part repeats the first column that identifies the
    /// rows. Without such a column the table stays whole, because a reader could join the wrong halves of two rows.
    private func parts(least: [Int], screen: Int) -> [[Int]] {
        let all = Array(columns.indices)
        guard Self.span(least) > screen, let key = all.first(where: identifiesRows) else { return [all] }
        var parts: [[Int]] = []
        var part = [key]
        for column in all where column != key {
            if part.count > 1, Self.span((part + [column]).map { least[$0] }) > screen {
                parts.append(part)
                part = [key]
            }
            part.append(column)
        }
        return parts + [part]
    }

    private func identifiesRows(_ column: Int) -> Bool {
        !columns[column].isNumber && Set(rows.map { $0[column] }).subtracting([""]).count == rows.count
    }

    /// Narrows the widest columns first. Changes nothing if the columns cannot fit: the terminal then wraps the lines.
    private static func narrowed(_ full: [Int], least: [Int], screen: Int) -> [Int] {
        guard span(least) <= screen else { return full }
        var widths = full.map { min($0, screen) }
        while span(widths) > screen,
            let widest = widths.indices.filter({ widths[$0] > least[$0] }).max(by: { widths[$0] < widths[$1] })
        {
            widths[widest] -= 1
        }
        return widths
    }

    // MARK: Lines

    private func text(of part: [Int], widths: [Int]) -> String {
        ([columns.map(\.title)] + rows).flatMap { row in
            let cells = zip(part, widths).map { Self.lines(of: row[$0], width: $1) }
            return (0..<cells.reduce(1) { max($0, $1.count) }).map { place in
                line(cells.map { place < $0.count ? $0[place] : "" }, of: part, widths: widths)
            }
        }.joined(separator: "\n")
    }

    private func line(_ cells: [String], of part: [Int], widths: [Int]) -> String {
        var line = ""
        for (index, cell) in cells.enumerated() {
            if index > 0 { line += Self.gap }
            let space = String(repeating: " ", count: max(0, widths[index] - DisplayText.width(cell)))
            line += columns[part[index]].isNumber ? space + cell : cell + space
        }
        while line.last == " " { line.removeLast() }
        return line
    }

    /// Wraps a text at spaces, as a cell is wrapped. Further lines have two more spaces in front than the first.
    package static func wrapped(_ text: String, width: Int, indent: Int = 0) -> String {
        let space = String(repeating: " ", count: indent)
        return space + lines(of: text, width: max(1, width - indent - 2)).joined(separator: "\n  " + space)
    }

    private static func lines(of cell: String, width: Int) -> [String] {
        guard DisplayText.width(cell) > width else { return [cell] }
        return joined(words(cell)) { DisplayText.width($0) + 1 + DisplayText.width($1) <= width }
    }

    /// Splits a text where a line may end. An indent stays with its word, and `1 200 000` is one word.
    private static func words(_ text: String) -> [String] {
        joined(text.split(separator: " ", omittingEmptySubsequences: false).map(String.init)) { before, next in
            before.allSatisfy { $0 == " " }
                || before.last?.isNumber == true && next.prefix(while: \.isNumber).count == 3
        }
    }

    /// Joins neighbouring pieces with a space where they belong together.
    private static func joined(_ pieces: [String], where belong: (String, String) -> Bool) -> [String] {
        pieces.reduce(into: []) { result, piece in
            if let last = result.last, belong(last, piece) {
                result[result.count - 1] += " " + piece
            } else {
                result.append(piece)
            }
        }
    }
}
