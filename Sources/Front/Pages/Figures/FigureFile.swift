import Contract
import Law
import Reports

/// File with the figures of a form. The raw value is the ending of its address.
enum FigureFile: String, CaseIterable {
    case excel = "excel.csv"
    case csv
    case json
    case geojson

    var name: Labels {
        switch self {
        case .excel: Labels(en: "CSV for Excel", kk: "Excel үшін CSV", ru: "CSV для Excel")
        case .csv: Labels(en: "CSV for programs", kk: "Бағдарламалар үшін CSV", ru: "CSV для программ")
        case .json: Labels(en: "JSON", kk: "JSON", ru: "JSON")
        case .geojson: Labels(en: "GeoJSON", kk: "GeoJSON", ru: "GeoJSON")
        }
    }

    var type: String {
        switch self {
        case .excel, .csv: "text/csv; charset=utf-8"
        case .json: "application/json"
        case .geojson: "application/geo+json"
        }
    }

    /// Splits the last part of an address into the period and the file, such as `2026-11.csv`.
    static func split(_ text: String) -> (period: String, file: FigureFile?) {
        guard let dot = text.firstIndex(of: "."),
            let file = FigureFile(rawValue: String(text[text.index(after: dot)...]))
        else { return (text, nil) }
        return (String(text[..<dot]), file)
    }

    /// - Parameter table: published table with the same figures; nil for a file that is not published.
    func bytes(_ figures: FormFigures, _ language: Language, of table: OpenTable? = nil) -> [UInt8] {
        let report = figures.report
        return switch self {
        case .excel: Array(report.csv(.excel).utf8)
        case .csv: Array(report.csv().utf8)
        case .json: report.json.bytes(pretty: true)
        case .geojson: GeoJSON.of(figures, language, table).bytes()
        }
    }
}

/// Figures with places (RFC 7946). A territory lies at its capital, because the catalogue has no boundaries.
enum GeoJSON {
    static func of(_ figures: FormFigures, _ language: Language, _ table: OpenTable?) -> JSONValue {
        let (report, edition) = (figures.report, figures.edition)
        var features: [JSONValue] = []
        let byTerritory = Dictionary(grouping: report.figures, by: \.territory)
        for region in edition.regions {
            guard let figures = byTerritory[region.code], let capital = edition.capital(of: region.code) else {
                continue
            }
            var properties = [
                JSONValue.Member("territory", .string(region.code)), .init("name", .string(region.labels[language])),
            ]
            properties += figures.map { .init($0.indicator, $0.value) }
            features.append(feature(capital, properties))
        }
        for (settlement, parts) in settlements(figures) {
            let values = parts.map { JSONValue.Member($0.figure.indicator, $0.figure.value) }
            features.append(feature(settlement, names(settlement, language) + values))
        }
        for band in figures.bands {
            var values = [
                JSONValue.Member("indicator", .string(band.indicator)), .init("at_least", .integer(band.lowest)),
            ]
            if let highest = band.highest { values.append(.init("at_most", .integer(highest))) }
            features.append(feature(band.settlement, names(band.settlement, language) + values))
        }
        var members: [JSONValue.Member] = [
            .init("type", .string("FeatureCollection")), .init("form", .string(report.form)),
            .init("period", .string(report.period)), .init("missing", .values(report.missing)),
            .init("unfinished", .texts(report.unfinished)),
        ]
        if report.isDeriving { members.append(.init("deriving", .bool(true))) }
        if let count = report.unreadRecords { members.append(.init("unread_records", .integer(Int64(count)))) }
        if !report.closingTerritories.isEmpty {
            members.append(.init("closing_territories", .texts(report.closingTerritories)))
        }
        if !report.refusedTerritories.isEmpty {
            members.append(.init("refused_territories", .texts(report.refusedTerritories)))
        }
        if let table {
            // The licence of the places requires their source.
            members += [
                .init("title", .string(table.title)), .init("note", .string(table.method)),
                .init("places", .string("GeoNames, CC BY 4.0")), .init("extension", table.facts),
            ]
        }
        return .object(members + [.init("features", .array(features))])
    }

    private static func names(_ settlement: Settlement, _ language: Language) -> [JSONValue.Member] {
        [
            .init("settlement", .integer(settlement.id)), .init("territory", .string(settlement.region)),
            .init("name", .string(settlement.labels[language])),
        ]
    }

    /// Returns the national parts of figures that are counted by settlement, in the order of the settlements.
    private static func settlements(_ figures: FormFigures) -> [(Settlement, [ReportRunAnswer.Part])] {
        let cuts = Set(figures.heads.flatMap(\.cuts).filter(\.isSettlement).map(\.name))
        let parts = figures.report.parts.filter { cuts.contains($0.cut) && $0.figure.territory == figures.whole }
        let byCode = Dictionary(grouping: parts, by: \.code)
        return figures.edition.settlements.compactMap { settlement in
            byCode[String(settlement.id)].map { (settlement, $0) }
        }
    }

    private static func feature(_ place: Settlement, _ properties: [JSONValue.Member]) -> JSONValue {
        let coordinates = [place.longitude, place.latitude].map { JSONValue.number("\($0)") }
        let point = JSONValue.members(["type": .string("Point"), "coordinates": .array(coordinates)])
        return .members(["type": .string("Feature"), "geometry": point, "properties": .object(properties)])
    }
}

extension Edition {
    /// Returns the settlement that the catalogue names as the centre of a region, or else its largest.
    func capital(of region: String) -> Settlement? {
        let own = settlements.filter { $0.region == region }
        let name = self.region(region)?.centre
        return own.first { $0.labels.en == name } ?? own.max { $0.population < $1.population }
    }
}
