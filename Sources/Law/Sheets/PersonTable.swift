import Law

/// Rows of a list of persons that share a header, or that have none.
struct PersonTable {
    private(set) var headings: [String] = []
    private(set) var columns: [PersonColumn] = []
    /// Columns that can hold the names, in a table that has no heading for them.
    private(set) var unheadedNames: Set<Int> = []
    private var rows: [SheetRow] = []

    /// Divides the filled rows of a sheet at each header. Only titles, headers and numbering are left out.
    static func tables(in rows: [SheetRow]) -> [PersonTable] {
        let scores = rows.prefix(TableHead.searchedRows).map { row in
            // A cell with data can say `passport` or `client`, but hardly `surname`.
            let facts = Set(meanings(of: row).filter(\.isFact))
            let certain = facts.intersection([.iin, .bin, .surname, .fullName, .birth, .party])
            return (facts.count + 2 * certain.count, row.cells.count { !$0.isEmpty })
        }
        guard let best = scores.indices.max(by: { scores[$0] < scores[$1] }), scores[best].0 > 0 else {
            return [PersonTable(rows: rows)]
        }
        // The best header can be the lower row of two, or belong to a later table.
        var start = rows[..<best].firstIndex(where: isHeader) ?? best
        if start > 0, scores[start - 1].0 > 0, scores[start - 1].1 > 1,
            !rows[start - 1].texts.contains(where: { $0.hasSuffix(":") })
        {
            start -= 1
        }
        let width = scores[start].1
        let above = rows[..<start].filter { row in
            row.texts.contains { ListedNumbers.all(in: $0).contains { !ListedNumbers.isBIN($0) } }
                || row.cells.count { !$0.isEmpty } > max(1, width * 3 / 4)
        }
        var tables = [PersonTable(rows: above), PersonTable(headings: rows[start].texts)]
        for place in rows.indices.dropFirst(start + 1) {
            let (row, last) = (rows[place], tables.count - 1)
            if row.texts == tables[last].headings { continue }
            let isLower = tables[last].rows.isEmpty && (place == best || tables[last].isContinued(by: row))
            if !isLower, !isHeader(row), row.texts != rows[start].texts {
                tables[last].rows.append(row)
            } else if tables[last].rows.isEmpty {
                tables[last].addLowerHeadings(row.texts)
            } else {
                tables.append(PersonTable(headings: row.texts))
            }
        }
        return tables
    }

    func persons(onSheet sheet: String?) -> [PersonRow] {
        var table = self
        table.rows.removeAll(where: isNumbering)
        table.decideColumns()
        return table.rows.flatMap { PersonRow.rows(of: $0, in: table, sheet: sheet) }
    }

    /// Returns the heading of a column, or else its letters.
    func title(of column: Int) -> String {
        let heading = column < headings.count ? headings[column].split(whereSeparator: \.isWhitespace) : []
        return heading.isEmpty ? SheetCell.letters(ofColumn: column) : String(heading.joined(separator: " ").prefix(80))
    }

    private static func meanings(of row: SheetRow) -> [PersonColumn] {
        let isData = row.texts.contains { $0.count(where: \.isNumber) >= 9 }
        return isData ? [] : row.texts.filter { !$0.isEmpty }.map { PersonColumn(heading: $0) }
    }

    /// The test is strict, because the person of a row that passes is not checked.
    private static func isHeader(_ row: SheetRow) -> Bool {
        guard !row.texts.contains(where: { $0.count(where: \.isNumber) >= 4 }) else { return false }
        let facts = Set(meanings(of: row).filter(\.isFact))
        return facts.count > 1 && !facts.isDisjoint(with: [.surname, .fullName, .bin])
    }

    /// True for the row that numbers the columns, and for an empty row of a form that has only its own number.
    private func isNumbering(_ row: SheetRow) -> Bool {
        let texts = row.texts.filter { !$0.isEmpty }
        if texts.count > 1 { return texts == (1...texts.count).map { String($0) } }
        return row.cells.count > 1 && (1...5).contains(row.texts[0].count)
            && row.texts[0].allSatisfy { $0.isNumber || $0 == "." } && !PersonColumn(heading: title(of: 0)).isFact
    }

    /// True if a row has headings, and no value below a heading that asks for a fact.
    private func isContinued(by row: SheetRow) -> Bool {
        Self.meanings(of: row).contains(where: \.isFact)
            && zip(headings, row.texts).allSatisfy { above, own in
                own.isEmpty || PersonColumn(heading: own).isFact
                    || [.document, .unknown, .related, .unrelated].contains(PersonColumn(heading: above))
            }
    }

    /// Joins the second row of a header. A heading such as `Number` needs the one above it.
    private mutating func addLowerHeadings(_ lower: [String]) {
        let upper = headings.count { !$0.isEmpty } > 1 ? headings : []
        headings = (0..<max(upper.count, lower.count)).map { column in
            let (above, own) = (column < upper.count ? upper[column] : "", column < lower.count ? lower[column] : "")
            let isEnough = PersonColumn(heading: own).isFact && PersonColumn(heading: above) != .related
            return isEnough || above == own ? own : Blanks.trimmed(above + " " + own)
        }
    }

    private mutating func decideColumns() {
        let width = max(headings.count, rows.map(\.cells.count).max() ?? 0)
        columns = (0..<width).map { $0 < headings.count ? PersonColumn(heading: headings[$0]) : .unknown }
        if !has(.surname, .fullName), let column = columns.firstIndex(of: .holder) { columns[column] = .fullName }
        // A heading such as `Surname, also a former one` can be the only one for the name.
        let former: Set<PersonColumn> = [.formerSurname, .formerFullName]
        if !has(.surname, .fullName), let column = columns.firstIndex(where: { former.contains($0) }) {
            columns[column] = columns[column] == .formerSurname ? .surname : .fullName
        }
        if has(.bin), !has(.surname, .organisation), let column = columns.firstIndex(of: .fullName),
            headings[column].lowercased() == "name" || PersonColumn(heading: headings[column]) == .holder
        {
            columns[column] = .party
        }
        if let series = columns.firstIndex(of: .series), !has(.document) {
            let isNumberNext = series + 1 < width && columns[series + 1] == .unknown
            columns[series + (isNumberNext ? 1 : 0)] = .document
        }
        findNumbersWithoutHeading()
        guard !has(.surname, .fullName, .party) else { return }
        unheadedNames = Set(
            columns.indices.filter { column in
                let isHeaded = column < headings.count && !headings[column].isEmpty && columns[column] != .iin
                return [.unknown, .iin].contains(columns[column])
                    && (!isHeaded || isMostly(in: column) { Self.resemblesName($0, words: 2) })
            })
    }

    /// A header is optional for numbers, and a title such as `List of IINs` can stand above another column.
    private mutating func findNumbersWithoutHeading() {
        func hasNumber(_ text: String) -> Bool { ListedNumbers.all(in: text).contains { !ListedNumbers.isBIN($0) } }
        let named = columns.indices.filter { columns[$0] == .iin }
        guard
            !rows.contains(where: { row in named.contains { $0 < row.cells.count && hasNumber(row.cells[$0].text) } }),
            let found = columns.indices.first(where: { columns[$0] == .unknown && isMostly(in: $0, hasNumber) })
        else { return }
        for column in named { columns[column] = .unknown }
        columns[found] = .iin
    }

    private func has(_ wanted: PersonColumn...) -> Bool { columns.contains(where: wanted.contains) }

    private func isMostly(in column: Int, _ test: (String) -> Bool) -> Bool {
        let texts = rows.filter { column < $0.cells.count }.map { $0.cells[column].text }.filter { !$0.isEmpty }
        return !texts.isEmpty && 2 * texts.count(where: test) >= texts.count
    }

    /// True if a text has so many words that begin with a capital, apart from labels such as `IIN`.
    static func resemblesName(_ text: String, words least: Int) -> Bool {
        let words = text.split { !$0.isLetter }.filter { $0.first?.isLowercase == false }
        return words.count { ![.iin, .bin].contains(PersonColumn(heading: String($0))) && $0 != "E" } >= least
    }
}
