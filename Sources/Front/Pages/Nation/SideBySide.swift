import Law

/// Table that compares persons or records before a decision: a column for each, and a row for each fact.
struct SideBySide {
    struct Row {
        var name: String
        var cells: [HTML]
        /// Word beside a highlighted row, such as "differs"; nil for an ordinary row.
        var mark: Labels?
    }

    let heads: [String]
    let rows: [Row]

    func html(_ visit: Visit) -> HTML {
        let lines: [HTML] = rows.map { row in
            let cells: [HTML] = row.cells.map { "<td>\($0.isEmpty ? "–" : $0)</td>" }
            let mark: HTML = row.mark.map { "<br><span class=\"hint\">\(visit($0))</span>" } ?? .empty
            let name: HTML = "<th scope=\"row\">\(row.name)\(mark)</th>"
            return "<tr\(" class=\"lit\"", if: row.mark != nil)>\(name)\(cells)</tr>"
        }
        let columns = [Self.fact] + heads.map { Labels(en: $0, kk: $0, ru: $0) }
        return AuditedReadText.table(visit(Self.name), columns, lines, visit)
    }

    static let differs = Labels(en: "differs", kk: "әртүрлі", ru: "различается")
    static let agrees = Labels(en: "matches", kk: "сәйкес", ru: "совпадает")
    static let name = Labels(en: "Comparison", kk: "Салыстыру", ru: "Сравнение")
    private static let fact = Labels(en: "Attribute", kk: "Белгі", ru: "Признак")
}
