/// Reads the sections of a form.
extension FormLoader {
    mutating func section(_ cell: Cell) throws(CatalogueDefect) -> FormSection {
        let (kind, unit) = (try cell.text("kind"), try cell.text("unit"))
        let resolver = try resolver(kind, cell)
        var rows: [FormSection.Rows] = []
        for row in try cell.elements("rows") {
            rows.append(row.member("each") == nil ? .one(try self.row(row, resolver)) : try outline(row, resolver))
        }
        let cells = try cell.elements("columns")
        var columns: [FormSection.Column] = []
        for column in cells {
            let read = try self.column(column, of: kind)
            guard !columns.contains(where: { $0.number == read.number }) else {
                throw column.defect("the column \(read.number) occurs twice")
            }
            columns.append(read)
        }
        let counted = columns
        for (place, column) in cells.enumerated() {
            for part in try column.elements("sum") {
                let number = Int(try part.integer())
                guard let sources = counted.first(where: { $0.number == number })?.sources, !sources.isEmpty else {
                    throw part.unresolved("the section has no column \(number) with sources")
                }
                columns[place].sources += sources
            }
            guard columns[place].sources.isEmpty == (columns[place].lacks != nil) else {
                throw column.defect("a column has either `sources` or `sum`, or says what the cards lack in `lacks`")
            }
        }
        guard !rows.isEmpty, !columns.isEmpty else { throw cell.defect("a section needs rows and columns") }
        return FormSection(
            code: try cell.text("code"), labels: try cell.labels("labels"), kind: kind, unit: unit,
            beside: beside(kind, in: unit), rows: rows, columns: columns)
    }

    private mutating func column(_ cell: Cell, of kind: String) throws(CatalogueDefect) -> FormSection.Column {
        var sources: [Indicator.Source] = []
        for part in try cell.elements("sources") {
            let source = try source(part)
            guard source.kind == kind, source.measure == .count, source.persons == nil else {
                throw part.defect("a column of this section can only count cards \(kind)")
            }
            sources.append(source)
        }
        return FormSection.Column(
            number: Int(try cell.required("n").integer()), labels: try cell.labels("labels"), sources: sources,
            lacks: try cell.member("lacks")?.labels())
    }

    /// Reads a row with all cards, or with `by` and one of `in` and `not_in` a row with some of them.
    private func row(_ cell: Cell, _ resolver: PathResolver) throws(CatalogueDefect) -> FormSection.Row {
        var row = FormSection.Row(
            code: try cell.text("code"), labels: try cell.labels("labels"),
            depth: Int(try cell.member("depth")?.integer() ?? 0), codes: [], isNegated: true)
        guard (0...3).contains(row.depth) else { throw cell.defect("`depth` is a number from 0 to 3") }
        guard let field = cell.member("by") else { return row }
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
        return .outline(
            FormSection.Outline(
                path: try coded(cell.required("each"), resolver).path, attribute: try cell.text("under"),
                headings: headings, rest: try cell.labels("rest")))
    }

    private func coded(
        _ cell: Cell, _ resolver: PathResolver
    ) throws(CatalogueDefect) -> (path: FieldPath, codes: [String]) {
        let path = try resolver.path(cell)
        guard let codes = resolver.codes(of: path) else { throw cell.unresolved("the field has no code list") }
        return (path, codes)
    }
}
