import Contract
import Law
import Reports

extension ReportSection {
    /// - Parameter territory: nil for the whole country.
    init(_ table: SectionTable, territory: String?, language: Language) {
        let (section, values, unstated) = (table.section, table.values(in: territory), table.unstated(in: territory))
        let columns = section.columns.enumerated().map { place, own -> Column in
            var column = Column(number: Int64(own.number), label: own.labels[language], lacks: own.lacks?[language])
            (column.unit, column.unstated) = (own.unit, unstated.columns[place])
            column.unstatedField = table.optionalFields[place]?[language]
            return column
        }
        let rows = table.rows.enumerated().map { place, own -> Row in
            var row = Row(code: own.code, label: own.labels[language], depth: Int64(own.depth), values: values[place])
            if unstated.rows[place].contains(where: { $0 != 0 }) { row.unstated = unstated.rows[place] }
            row.unstatedField = own.optionalField?[language]
            return row
        }
        self.init(
            code: section.code, name: section.labels[language], unit: section.unit,
            territory: territory ?? ReportOperations.nation, columns: columns, rows: rows)
    }
}
