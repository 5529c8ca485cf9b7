import JSON
package import Law

/// The JSON document of a table's card. Whole numbers and flags in JSON's spelling become JSON values. All other cells
/// become texts, which the node reads by the field's type.
package struct TableDocument {
    /// The document on one line. A refused cell has a placeholder that intake refuses.
    package private(set) var bytes: [UInt8] = []
    package private(set) var problems: [CellProblem] = []
    /// Articles that are given by a number or by words, with their names. A mistyped number can be an article, too.
    package private(set) var articles: [(text: String, name: Labels)] = []
    /// Dates whose order of day and month can be in doubt.
    package private(set) var dates: [(path: String, text: String)] = []

    /// The earliest of the dates that decide which Code the card cites.
    private var citedOn: Day?

    private let card: TableCard
    private let dayOrders: [String: Spelling.Order]

    /// - Parameter dayOrders: the order of day and month by path, where the other dates of a column show it.
    package init(_ card: TableCard, dayOrders: [String: Spelling.Order]) {
        self.card = card
        self.dayOrders = dayOrders
        bytes.reserveCapacity(1024)
        append("{")
        if !card.columns.hasKindColumn {
            bytes += "\"form_code\":".utf8
            JSONWriting.append(card.kind, to: &bytes)
        }
        write(card.columns.members)
        // The titles are those of the present Code.
        if !articles.isEmpty, let day = citedOn,
            card.columns.all.contains(where: { $0?.articles?.former.map { day <= $0.to } ?? false })
        {
            articles = []
        }
        append("}")
    }

    private mutating func append(_ sign: Unicode.Scalar) { bytes.append(UInt8(ascii: sign)) }

    private mutating func appendComma() {
        if bytes.last != UInt8(ascii: "{"), bytes.last != UInt8(ascii: "[") { append(",") }
    }

    /// Writes the members that have a value.
    private mutating func write(_ members: [CardColumns.Member]) {
        for member in members {
            let hasGroup = member.members.contains { isFilled($0) }
            let filled = member.columns.first { isFilled(column: $0) }
            guard hasGroup || filled != nil else { continue }
            appendComma()
            bytes += member.key
            if let index = filled, let column = card.columns.all[index] {
                if hasGroup {
                    refuse(.givenTwice, card.rows[0][index], column)
                } else if column.set != nil {
                    writeSet(member.columns)
                } else if let text = text(row: 0, index, column) {
                    write(text, card.rows[0][index], column)
                }
            } else {
                append("{")
                write(member.members)
                append("}")
            }
        }
    }

    private func isFilled(_ member: CardColumns.Member) -> Bool {
        member.columns.contains { isFilled(column: $0) } || member.members.contains { isFilled($0) }
    }

    private func isFilled(column: Int) -> Bool {
        card.rows.contains { !$0[column].isEmpty } || card.faults[column] != nil
    }

    /// Returns the text that a cell gives to its field, or a placeholder if the cell is refused. Returns nil for an
    /// empty cell.
    private mutating func text(row: Int, _ index: Int, _ column: CardColumns.Column) -> String? {
        let cell = card.rows[row][index]
        do throws(CellFault) {
            if row == 0, let fault = card.faults[index] { throw fault }
            if cell.isEmpty { return nil }
            return try CellRule.text(of: cell, for: column.target) { currency(of: column, row: row) }
        } catch {
            problems.append(CellProblem(error, of: cell, at: column.path))
            return error.placeholder
        }
    }

    private mutating func refuse(_ fault: CellFault, _ cell: SheetCell, _ column: CardColumns.Column) {
        problems.append(CellProblem(fault, of: cell, at: column.path))
        JSONWriting.append(fault.placeholder, to: &bytes)
    }

    /// Returns the code of the currency in which a column has its sums; nil if the row does not say.
    private func currency(of column: CardColumns.Column, row: Int) -> String? {
        if column.path.hasSuffix("tenge_equivalent") { return "KZT" }
        let path = column.path.dropLast("amount".count) + "currency"
        guard column.path.hasSuffix("amount"), let list = card.columns.currencies,
            let index = card.columns.all.firstIndex(where: { $0?.path == String(path) })
        else { return nil }
        let text = card.rows[row][index].text
        return list.codes.first { code in
            ([code.code] + Language.allCases.map { code.labels[$0] }).contains { LookAlikes.readSame($0, text) }
        }?.code
    }

    // MARK: Values

    private mutating func write(_ text: String, _ cell: SheetCell, _ column: CardColumns.Column) {
        var text = text
        switch column.field?.type {
        case .integer, .settlement:
            if let integer = Int64(text), String(integer) == text { return bytes += text.utf8 }
        case .flag:
            if text == "true" || text == "false" { return bytes += text.utf8 }
        case .day, .time:
            // With points the day always comes first, and with the year in front the month does.
            let mark = text.utf8.prefix(3).first { $0 &- 48 > 9 }
            guard mark == UInt8(ascii: "/") || mark == UInt8(ascii: "-") else { break }
            dates.append((column.path, text))
            if let order = dayOrders[column.path] { text = Spelling.settled(text, by: order) }
        // A single value can begin with a bracket, such as `[illegible] knife`. Only sets and groups can be JSON.
        case nil where Self.isJSON(text): return writeJSON(text, cell, column)
        default: break
        }
        if column.field?.type == .day, FormerCode.datingPaths.contains(column.path),
            let day = Day(text: text) ?? (try? Spelling.day(text))
        {
            citedOn = min(day, citedOn ?? day)
        }
        if let list = column.articles, list.code(text) == nil,
            let name = column.article(reading: text).flatMap(list.code)?.labels,
            !Language.allCases.contains(where: { LookAlikes.readSame(name[$0], text) })
        {
            articles.append((text, name))
        }
        JSONWriting.append(text, to: &bytes)
    }

    private static func isJSON(_ text: String) -> Bool {
        text.utf8.first == UInt8(ascii: "[") || text.utf8.first == UInt8(ascii: "{")
    }

    private mutating func writeJSON(_ text: String, _ cell: SheetCell, _ column: CardColumns.Column) {
        var tape = Tape()
        var json: [UInt8] = []
        Array(text.utf8).withUnsafeBufferPointer { text in
            if (try? tape.scan(text)) != nil { tape.appendCanonical(0, in: text, to: &json) }
        }
        if json.isEmpty { refuse(.brokenJSON, cell, column) } else { bytes += json }
    }

    // MARK: Sets

    /// A value in an element of a set.
    private struct Part {
        /// Row of the card, and number of the element in that row.
        var element: (row: Int, number: Int)
        /// Name of the member; nil if the value is the whole element.
        var name: String?
        var text: String
        var cell: SheetCell
        var column: CardColumns.Column
    }

    private mutating func writeSet(_ indices: [Int]) {
        var parts: [Part] = []
        for row in card.rows.indices {
            for index in indices {
                guard let column = card.columns.all[index], row == 0 || isNew(column, in: row, among: indices),
                    let text = text(row: row, index, column)
                else { continue }
                parts += Self.parts(of: text, card.rows[row][index], column, row: row)
            }
        }
        if let whole = parts.first(where: { $0.name == nil && Self.isJSON($0.text) }) {
            guard parts.count == 1 else { return refuse(.givenTwice, whole.cell, whole.column) }
            return writeJSON(whole.text, whole.cell, whole.column)
        }
        parts.sort { $0.element < $1.element }
        append("[")
        var current: (row: Int, number: Int)?
        for part in parts {
            if let element = current, element != part.element || part.name == nil {
                append("}")
                current = nil
            }
            appendComma()
            if let name = part.name {
                if current == nil { append("{") }
                current = part.element
                JSONWriting.append(name, to: &bytes)
                append(":")
            }
            write(part.text, part.cell, part.column)
        }
        if current != nil { append("}") }
        append("]")
    }

    /// True if a further row of the card has a cell of its own for the element of a column. Merged cells alone repeat
    /// the element above.
    private func isNew(_ column: CardColumns.Column, in row: Int, among indices: [Int]) -> Bool {
        indices.contains { index in
            let cell = card.rows[row][index]
            let isSame = card.columns.all[index]?.member?.element ?? 1 == column.member?.element ?? 1
            return isSame && !cell.isEmpty && !cell.isMerged
        }
    }

    /// Splits a cell with several codes or articles, such as `188 ч.2; 190`. Any other cell is one part.
    private static func parts(of text: String, _ cell: SheetCell, _ column: CardColumns.Column, row: Int) -> [Part] {
        if let (number, name) = column.member {
            return [Part(element: (row, number), name: name, text: text, cell: cell, column: column)]
        }
        var texts = [text[...]]
        var name: String?
        if !isJSON(text), column.field?.type == .group, let prefix = column.articles?.numberPrefix {
            name = column.field?.firstRequired?.path
            texts = text.split { $0 == ";" || $0.isNewline }.flatMap { part -> [Substring] in
                let pieces = part.split { $0 == "," }
                // `ст. 188, ч. 2` is one article. So is `убийство, совершенное в состоянии аффекта`, although each
                // piece names an article, too.
                guard pieces.count > 1, WrittenArticle(String(part), prefix: prefix) == nil else { return [part] }
                return column.article(reading: part) == nil ? pieces : [part]
            }
        } else if !isJSON(text), column.field?.codeList != nil {
            // Codes contain no separators.
            texts = text.split { $0 == "," || $0 == ";" || $0.isNewline }
        }
        let values = texts.map { Blanks.trimmed(String($0)) }.filter { !$0.isEmpty }
        // The node refuses a cell that has only separators.
        return (values.isEmpty ? [text] : values).enumerated().map { place, text in
            Part(element: (row, place + 1), name: name, text: text, cell: cell, column: column)
        }
    }
}
