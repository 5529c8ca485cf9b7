import Contract
import Law
import Reports

extension ReportSection {
    /// - Parameter territory: nil for the whole country.
    init(_ table: SectionTable, territory: String?, language: Language) {
        let section = table.section
        self.init(
            code: section.code, name: section.labels[language], unit: section.unit,
            territory: territory ?? ReportOperations.nation,
            columns: section.columns.map {
                Column(number: Int64($0.number), label: $0.labels[language], lacks: $0.lacks?[language])
            },
            rows: zip(table.rows, table.values(in: territory)).map { row, values in
                Row(code: row.code, label: row.labels[language], depth: Int64(row.depth), values: values)
            })
    }
}
