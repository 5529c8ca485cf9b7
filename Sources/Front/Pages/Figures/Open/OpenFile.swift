import Contract
import Law

/// File of a published table for statistical programs. The raw value is the ending of its address.
enum OpenFile: String, CaseIterable {
    /// The standard CSV on the Web sets this ending.
    case columns = "csv-metadata.json"
    case jsonStat = "jsonstat.json"
    case jsonStatParts = "parts.jsonstat.json"
    case sdmx = "sdmx.xml"
    case structure = "structure.xml"

    var name: Labels {
        switch self {
        case .columns: Labels(en: "Columns of the CSV", kk: "CSV бағандары", ru: "Столбцы CSV")
        case .jsonStat: Labels(en: "JSON-stat", kk: "JSON-stat", ru: "JSON-stat")
        case .jsonStatParts:
            Labels(en: "JSON-stat, breakdowns", kk: "JSON-stat, бөліністер", ru: "JSON-stat, разрезы")
        case .sdmx: Labels(en: "SDMX-ML", kk: "SDMX-ML", ru: "SDMX-ML")
        case .structure: Labels(en: "Structure for SDMX", kk: "SDMX құрылымы", ru: "Структура для SDMX")
        }
    }

    func bytes(_ table: OpenTable) -> [UInt8] {
        switch self {
        case .columns: CSVDescription.metadata(table).bytes(pretty: true)
        case .jsonStat: JSONStat.figures(table).bytes()
        case .jsonStatParts: JSONStat.parts(table).bytes()
        case .sdmx: Array(SDMXData.message(table).text.utf8)
        case .structure: Array(SDMXStructure.message(table).text.utf8)
        }
    }
}
