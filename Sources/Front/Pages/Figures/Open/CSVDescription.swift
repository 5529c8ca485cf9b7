import Contract
import Law
import Reports

/// Description of the CSV file of a published table (CSV on the Web, W3C). Programs look for it beside the file.
enum CSVDescription {
    static func metadata(_ table: OpenTable) -> JSONValue {
        let columns = columns.map { column in
            JSONValue.members([
                "name": .string(column.name), "titles": .string(column.name), "datatype": .string(column.type),
                "required": .bool(!column.isOptional), "dc:description": .string(column.labels[table.language]),
            ])
        }
        var members: [JSONValue.Member] = [
            .init(
                "@context",
                .array([
                    .string("http://www.w3.org/ns/csvw"), .members(["@language": .string(table.language.rawValue)]),
                ])),
            .init("url", .string(table.period.text + ".csv")), .init("dc:title", .string(table.title)),
            .init("dc:description", .string(table.method)), .init("dc:issued", .string(table.placed.text)),
            .init("notes", .array([table.facts])),
        ]
        if !table.terms.licence.isEmpty {
            members.append(.init("dc:license", .members(["@id": .string(table.terms.licence)])))
        }
        let key = JSONValue.texts(["indicator", "territory", "cut", "code"])
        members.append(.init("tableSchema", .members(["columns": .array(columns), "primaryKey": key])))
        return .object(members)
    }

    private struct Column {
        var name: String
        var type = "string"
        /// True if the cell can be empty.
        var isOptional = false
        var labels: Labels
    }

    /// Columns of `ReportRunAnswer.csv`.
    private static let columns = [
        Column(name: "form", labels: FormTexts.form), Column(name: "period", labels: FormTexts.period),
        Column(
            name: "edition", type: "date",
            labels: Labels(
                en: "First day of the rules of counting", kk: "Санау ережелерінің алғашқы күні",
                ru: "Первый день действия правил подсчёта")),
        Column(
            name: "indicator", isOptional: true,
            labels: Labels(
                en: "Code of the figure; empty in lines that name missing data",
                kk: "Көрсеткіштің коды; жетіспейтін деректер туралы жолдарда бос",
                ru: "Код показателя; пусто в строках о недостающих данных")),
        Column(name: "label", isOptional: true, labels: FormTexts.figure),
        Column(name: "unit", isOptional: true, labels: FormTexts.unit),
        Column(name: "territory", isOptional: true, labels: CommonWords.territory),
        Column(
            name: "cut", isOptional: true,
            labels: Labels(
                en: "Breakdown; empty for a whole figure", kk: "Бөлінісі; тұтас көрсеткіште бос",
                ru: "Разрез; пусто у показателя в целом")),
        Column(
            name: "code", isOptional: true,
            labels: Labels(en: "Part of the breakdown", kk: "Бөліністің бөлігі", ru: "Часть разреза")),
        Column(
            name: "value", type: "decimal", isOptional: true,
            labels: Labels(
                en: "Value; empty for a share or sum of too few, and if there are no cases or no data",
                kk: "Мәні; үлес не сома үшін адам не іс тым аз болса, оқиғалар не деректер болмаса, бос",
                ru: "Значение; пусто, если для доли или суммы мало лиц или дел, нет случаев или нет данных")),
    ]
}
