import Contract
import Law
import Reports

/// Published table as JSON-stat 2.0, which programs in R and Python read.
enum JSONStat {
    /// Returns all figures by territory.
    static func figures(_ table: OpenTable) -> JSONValue {
        dataset(table, table.indicators, table.territories, nil, table.cells)
    }

    /// Returns the first figure for the whole country, and its parts.
    ///
    /// Parts of all breakdowns share a dimension. With a dimension for each breakdown, most numbers would be missing.
    static func parts(_ table: OpenTable) -> JSONValue {
        let cells = Array(table.cells.prefix(1)) + table.parts
        let names = cells.map { cell -> OpenTable.Name in
            guard let (cut, value) = cell.part else { return OpenTable.total }
            let labels = Labels(
                en: cut.labels.en + ": " + value.labels.en, kk: cut.labels.kk + ": " + value.labels.kk,
                ru: cut.labels.ru + ": " + value.labels.ru)
            return OpenTable.Name(code: cut.code + ":" + value.code, labels: labels)
        }
        return dataset(table, Array(table.indicators.prefix(1)), Array(table.territories.prefix(1)), names, cells)
    }

    /// - Parameter parts: names of the parts; nil for a dataset without this dimension.
    private static func dataset(
        _ table: OpenTable, _ indicators: [OpenTable.Indicator], _ territories: [OpenTable.Name],
        _ parts: [OpenTable.Name]?, _ cells: [OpenTable.Cell]
    ) -> JSONValue {
        let units = indicators.map { indicator in
            JSONValue.Member(
                indicator.name.code,
                .members([
                    "label": .string(indicator.unit.labels[table.language]),
                    "decimals": .integer(Int64(indicator.decimals)),
                ]))
        }
        let period = OpenTable.Name(code: table.period.text, labels: PeriodWords.name(table.period))
        let unit = JSONValue.Member("unit", .object(units))
        var names = ["indicator", "territory", "period"]
        var sizes = [indicators.count, territories.count, 1]
        var dimensions = [
            dimension(FormTexts.figure, indicators.map(\.name), table.language, [unit]),
            dimension(CommonWords.territory, territories, table.language),
            dimension(FormTexts.period, [period], table.language),
        ]
        if let parts {
            names.append("part")
            sizes.append(parts.count)
            dimensions.append(dimension(part, parts, table.language))
        }
        let status = cells.enumerated().compactMap { position, cell in
            cell.status.map { JSONValue.Member(String(position), .string($0)) }
        }
        return .members([
            "version": .string("2.0"), "class": .string("dataset"), "label": .string(table.title),
            "updated": .string(table.placed.text), "note": .texts([table.method]), "id": .texts(names),
            "size": .array(sizes.map { .integer(Int64($0)) }),
            "role": .members([
                "metric": .texts(["indicator"]), "geo": .texts(["territory"]), "time": .texts(["period"]),
            ]),
            "dimension": .object(zip(names, dimensions).map { JSONValue.Member($0, $1) }),
            "value": .array(cells.map { number($0.content) }), "status": .object(status), "extension": table.facts,
        ])
    }

    private static let part = Labels(en: "Part", kk: "Бөлігі", ru: "Часть")

    private static func dimension(
        _ labels: Labels, _ names: [OpenTable.Name], _ language: Language, _ more: [JSONValue.Member] = []
    ) -> JSONValue {
        let texts = names.map { JSONValue.Member($0.code, .string($0.labels[language].capitalizedFirst)) }
        var category = [JSONValue.Member("index", .texts(names.map(\.code))), .init("label", .object(texts))]
        category += more
        return .members(["label": .string(labels[language]), "category": .object(category)])
    }

    private static func number(_ content: OpenTable.Content) -> JSONValue {
        guard case .number(let amount) = content else { return .null }
        return amount.json
    }
}
