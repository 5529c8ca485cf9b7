import Law

/// The rows of one card. Printed registers give a second article a row of its own, below merged or empty cells.
package struct TableCard: Sendable {
    package let kind: String
    /// Numbers of all its rows.
    package private(set) var lines: [Int]
    let columns: CardColumns
    /// The first row, and the rows that add elements to its sets.
    private(set) var rows: [[SheetCell]]
    /// Refused cells of the first row, by column.
    private(set) var faults: [Int: CellFault] = [:]
    /// True if the spreadsheet shows none of its rows.
    private(set) var isHidden: Bool
    /// True for a text file, where a line end in a cell moves the next row down.
    private let isOfText: Bool

    init(_ row: SheetRow, kind: String, _ columns: CardColumns, isOfText: Bool) {
        self.kind = kind
        self.columns = columns
        self.isOfText = isOfText
        (lines, rows, isHidden) = ([row.line], [row.cells], row.isHidden)
    }

    package var line: Int { lines[0] }

    /// The sender and its document id; nil if the card has no id. Another row can reuse a struck-out id.
    package var identity: (sender: String, id: String)? {
        if let column = columns.idColumn, rows[0][column].content == .struck { return nil }
        guard let id = columns.idColumn.map({ rows[0][$0].shown }), !id.isEmpty else { return nil }
        return (columns.senderColumn.map { rows[0][$0].text } ?? "", id)
    }

    var isExample: Bool { identity?.id.hasPrefix(TableReader.exampleMark) ?? false }

    /// Refuses the card, because another row has its document id and other values.
    package mutating func refuseID(sharedWith other: FilePosition) {
        if let column = columns.idColumn { faults[column] = .repeatedID(other) }
    }

    /// Adds a row that has no document id of its own. The card is refused if the row may belong to it, but cannot be
    /// joined for certain.
    ///
    /// - Returns: false if the row is a note, a total or another card.
    mutating func add(_ row: SheetRow) -> Bool {
        guard let id = columns.idColumn, row.cells[id].isEmpty || row.cells[id].isMerged else { return false }
        let isMerged = row.cells[id].isMerged
        let own = fields(in: row.cells).filter { !row.cells[$0].isMerged }
        let new = own.filter { columns.all[$0]?.set != nil || row.cells[$0].text != rows[0][$0].text }
        let isOnlySets = new.allSatisfy { columns.all[$0]?.set != nil }
        let isShort = own.count * 2 <= fields(in: rows[0]).count
        let isNext = row.line <= lastLine + 1
        // Notes begin in the first column.
        let mayBeNote = own.count == 1 && own[0] == columns.all.firstIndex { $0 != nil }
        if !isMerged {
            let isSum = own.allSatisfy { row.cells[$0].isFormula }
            guard !new.isEmpty, isOnlySets || isNext && isShort && !isSum && !mayBeNote else { return false }
        }
        lines.append(row.line)
        guard !new.isEmpty else { return true }
        if isOnlySets, row.isHidden == isHidden, isMerged || isNext && isShort && !mayBeNote {
            rows.append(row.cells)
        } else {
            for column in new where faults[column] == nil {
                faults[column] = .secondValue(row.cells[column].shown.excerpt, line: row.line)
            }
            isHidden = isHidden && row.isHidden
        }
        return true
    }

    /// Returns the columns in which a row gives a value to a field.
    private func fields(in cells: [SheetCell]) -> [Int] {
        cells.indices.filter { !cells[$0].isEmpty && columns.all[$0] != nil }
    }

    var lastLine: Int {
        let breaks = isOfText ? rows[rows.count - 1].reduce(0) { $0 + $1.text.count(where: \.isNewline) } : 0
        return lines[lines.count - 1] + breaks
    }
}
