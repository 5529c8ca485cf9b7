import Contract
import Law
import Reports

/// Published table as SDMX-ML 2.1, in which statistical offices exchange figures. `SDMXStructure` explains its codes.
enum SDMXData {
    static func message(_ table: OpenTable) -> HTML {
        let structure = SDMXStructure.id(of: table)
        let source = [table.title + ".", table.method, table.terms.contact, table.terms.licence]
            .filter { !$0.isEmpty }.joined(separator: " ")
        let series: [HTML] = (table.cells + table.parts).map { cell in
            let parts: [HTML] = table.cuts.map { cut in
                let own = cell.part.flatMap { $0.cut == cut.name ? $0.value : nil }
                return value(SDMXStructure.concept(of: cut), SDMXStructure.code(own ?? OpenTable.total))
            }
            let whole: [HTML] = [
                value("FREQ", SDMXStructure.frequency(of: table).code), value("REF_AREA", cell.territory.code),
                value("INDICATOR", SDMXStructure.code(cell.indicator.name)),
                value("UNIT_MEASURE", SDMXStructure.code(cell.indicator.unit)),
            ]
            return """
                <gen:Series><gen:SeriesKey>\(whole + parts)</gen:SeriesKey><gen:Obs>\
                <gen:ObsDimension value="\(SDMXStructure.period(of: table))"/>\
                \(content(of: cell))</gen:Obs></gen:Series>

                """
        }
        return """
            <?xml version="1.0" encoding="UTF-8"?>
            <mes:GenericData xmlns:mes="\(SDMXStructure.schemas)/message" \
            xmlns:gen="\(SDMXStructure.schemas)/data/generic" xmlns:com="\(SDMXStructure.schemas)/common">
            <mes:Header>\(SDMXStructure.header(table))\
            <mes:Structure structureID="\(structure)" dimensionAtObservation="TIME_PERIOD"><com:Structure>\
            <Ref agencyID="\(SDMXStructure.agency)" id="\(structure)" version="1.0"/></com:Structure></mes:Structure>\
            <mes:Source xml:lang="\(table.language.rawValue)">\(source)</mes:Source></mes:Header>
            <mes:DataSet structureRef="\(structure)">
            \(series)</mes:DataSet></mes:GenericData>

            """
    }

    private static func value(_ concept: String, _ code: String) -> HTML {
        "<gen:Value id=\"\(concept)\" value=\"\(code)\"/>"
    }

    private static func content(of cell: OpenTable.Cell) -> HTML {
        let number = if case .number(let amount) = cell.content { amount.json.line } else { "NaN" }
        let status: HTML = "<gen:Attributes>\(value("OBS_STATUS", cell.status ?? ""))</gen:Attributes>"
        return "<gen:ObsValue value=\"\(number)\"/>\(status, if: cell.status != nil)"
    }
}
