/// Reads the sections of a form.
extension FormLoader {
    /// - Parameter earlier: the sections that `like` can name.
    mutating func section(_ cell: Cell, after earlier: [FormSection]) throws(CatalogueDefect) -> FormSection {
        if let model = cell.member("like") { return try copy(cell, of: model, among: earlier) }
        let (kind, unit) = (try cell.text("kind"), try cell.text("unit"))
        let rows = try sectionRows(cell, try resolver(kind, cell))
        let cells = try cell.elements("columns")
        var columns: [FormSection.Column] = []
        for column in cells {
            let read = try self.column(column, of: kind, in: unit)
            guard !columns.contains(where: { $0.number == read.number }) else {
                throw column.defect("the column \(read.number) occurs twice")
            }
            columns.append(read)
        }
        let counted = columns
        for (place, column) in cells.enumerated() {
            columns[place].sources += try sources(ofColumns: column.elements("sum"), among: counted)
            guard columns[place].sources.isEmpty == (columns[place].lacks != nil) else {
                throw column.defect("a column has either `sources` or `sum`, or says what the cards lack in `lacks`")
            }
            guard let part = column.member("stated") else { continue }
            let own = try sectionSources(part.elements("of"), of: kind, in: columns[place].unit ?? unit)
            let borrowed = try sources(ofColumns: part.elements("among"), among: counted)
            columns[place].stated = try stated(part, by: own + borrowed)
        }
        guard !rows.isEmpty, !columns.isEmpty else { throw cell.defect("a section needs rows and columns") }
        return FormSection(
            code: try cell.text("code"), labels: try cell.labels("labels"), kind: kind, unit: unit,
            beside: beside(kind, in: unit), rows: rows, columns: columns)
    }

    /// Reads a section with the rows and columns of another one. With `span`, it counts only cards of the period.
    private func copy(
        _ cell: Cell, of model: Cell, among earlier: [FormSection]
    ) throws(CatalogueDefect) -> FormSection {
        let code = try model.text()
        guard var section = earlier.first(where: { $0.code == code }) else {
            throw model.unresolved("no section \(code) precedes this one")
        }
        (section.code, section.labels) = (try cell.text("code"), try cell.labels("labels"))
        guard let span = cell.member("span") else { return section }
        guard try span.text() == "period" else { throw span.defect("`period` is expected") }
        for (place, column) in section.columns.enumerated() {
            section.columns[place].sources = try ofPeriod(column.sources, span)
            let candidates = try ofPeriod(column.stated?.candidates ?? [], span)
            section.columns[place].stated?.candidates = candidates
        }
        return section
    }

    private func ofPeriod(
        _ sources: [FormSection.Source], _ cell: Cell
    ) throws(CatalogueDefect) -> [FormSection.Source] {
        var kept: [FormSection.Source] = []
        for var source in sources where source.cards.span != .before {
            guard [Indicator.Span.any, .through, .period].contains(source.cards.span) else {
                throw cell.defect("a column that counts by a day field cannot be limited to the period")
            }
            source.cards.span = .period
            kept.append(source)
        }
        guard kept.isEmpty == sources.isEmpty else { throw cell.defect("a column counts no card of the period") }
        return kept
    }

    // MARK: Columns

    private mutating func column(
        _ cell: Cell, of kind: String, in unit: String
    ) throws(CatalogueDefect) -> FormSection.Column {
        let own = try cell.member("unit")?.text()
        let sources = try sectionSources(cell.elements("sources"), of: kind, in: own ?? unit)
        return FormSection.Column(
            number: Int(try cell.required("n").integer()), labels: try cell.labels("labels"), sources: sources,
            lacks: try cell.member("lacks")?.labels(), unit: own)
    }

    private mutating func sectionSources(
        _ cells: [Cell], of kind: String, in unit: String
    ) throws(CatalogueDefect) -> [FormSection.Source] {
        var sources: [FormSection.Source] = []
        for cell in cells {
            var read = FormSection.Source(cards: try source(cell))
            if let own = read.cards.kind, let reference = cell.member("via") {
                read.via = try resolver(own, cell).path(reference)
                if let named = cell.member("of") { read.named = try resolver(kind, cell).condition(named) }
                if let beside = beside(own, in: unit) {
                    read.cards.condition = .all([read.cards.condition, .not(beside)])
                }
            }
            let isSum = if case .sum = read.cards.measure { true } else { false }
            guard read.cards.kind == kind || read.via != nil, read.cards.measure == .count || isSum,
                read.cards.persons == nil
            else { throw cell.defect("a column can only count or sum cards \(kind), or cards that name one in `via`") }
            sources.append(read)
        }
        return sources
    }

    private func sources(
        ofColumns numbers: [Cell], among columns: [FormSection.Column]
    ) throws(CatalogueDefect) -> [FormSection.Source] {
        var all: [FormSection.Source] = []
        for part in numbers {
            let number = Int(try part.integer())
            guard let own = columns.first(where: { $0.number == number })?.sources, !own.isEmpty else {
                throw part.unresolved("the section has no column \(number) with sources")
            }
            all += own
        }
        return all
    }

    private mutating func stated(
        _ cell: Cell, by candidates: [FormSection.Source]
    ) throws(CatalogueDefect) -> FormSection.Stated {
        guard let kind = candidates.first?.cards.kind, candidates.allSatisfy({ $0.cards.kind == kind }) else {
            throw cell.defect("`of` or `among` must name cards of one kind")
        }
        let resolver = try resolver(kind, cell)
        let field = try resolver.path(cell.required("field"))
        var stated = FormSection.Stated(
            candidates: candidates, field: field, condition: .present(field),
            isEssential: cell.member("dash") == nil || cell.flag("dash"))
        if let condition = cell.member("if") { stated.condition = try resolver.condition(condition) }
        stated.joins = unless(cell, resolver)
        return stated
    }

    // MARK: Rows

    private func sectionRows(_ cell: Cell, _ resolver: PathResolver) throws(CatalogueDefect) -> [FormSection.Rows] {
        var rows: [FormSection.Rows] = []
        for row in try cell.elements("rows") {
            if row.member("each") != nil {
                rows.append(try outline(row, resolver))
            } else if let parent = row.member("below") {
                let code = try parent.text()
                guard case .outline(var outline)? = rows.last, resolver.codes(of: outline.path)?.contains(code) == true
                else { throw parent.unresolved("the row must follow an outline with the code \(code)") }
                outline.parts[code, default: []].append(try self.row(row, resolver))
                rows[rows.count - 1] = .outline(outline)
            } else {
                rows.append(.one(try self.row(row, resolver)))
            }
        }
        return rows
    }

    /// Reads a row with all cards, or with some of them: those of `if`, or of `by` with `in` or `not_in`.
    private func row(_ cell: Cell, _ resolver: PathResolver) throws(CatalogueDefect) -> FormSection.Row {
        var row = FormSection.Row(
            code: try cell.text("code"), labels: try cell.labels("labels"),
            depth: Int(try cell.member("depth")?.integer() ?? 0), codes: [], isNegated: true)
        guard (0...3).contains(row.depth) else { throw cell.defect("`depth` is a number from 0 to 3") }
        if let condition = cell.member("if") { row.condition = try resolver.condition(condition) }
        guard let field = cell.member("by") else { return row }
        row.isOptional = cell.flag("stated")
        let (path, known) = try coded(field, resolver)
        row.path = path
        row.isNegated = cell.member("in") == nil
        for part in try (row.isNegated ? cell.required("not_in") : cell.required("in")).elements() {
            let code = try part.text()
            guard known.contains(code) else { throw part.unresolved("the field has no code \(code)") }
            row.codes.append(code)
        }
        return row
    }

    private func outline(_ cell: Cell, _ resolver: PathResolver) throws(CatalogueDefect) -> FormSection.Rows {
        var headings: [FormSection.Outline.Heading] = []
        for (word, labels) in try cell.required("headings").members() {
            headings.append(.init(word: word, labels: try labels.labels()))
        }
        let (path, known) = try coded(cell.required("each"), resolver)
        var outline = FormSection.Outline(
            path: path, attribute: try cell.text("under"), headings: headings, rest: try cell.labels("rest"))
        for (code, field) in try cell.member("stated")?.members() ?? [] {
            guard known.contains(code) else { throw field.unresolved("the field has no code \(code)") }
            outline.optionalFields[code] = try coded(field, resolver).path
        }
        return .outline(outline)
    }

    private func coded(
        _ cell: Cell, _ resolver: PathResolver
    ) throws(CatalogueDefect) -> (path: FieldPath, codes: [String]) {
        let path = try resolver.path(cell)
        guard let codes = resolver.codes(of: path) else { throw cell.unresolved("the field has no code list") }
        return (path, codes)
    }
}
