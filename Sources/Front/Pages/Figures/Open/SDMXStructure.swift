import Law
import Reports

/// Structure of a published table in SDMX-ML 2.1: dimensions, and names of all codes in three languages. The periods
/// that one edition counts have equal structures.
enum SDMXStructure {
    static let schemas = "http://www.sdmx.org/resources/sdmxml/schemas/v2_1"
    static let agency = "ESEP"

    /// Dimension or attribute with a list of codes.
    private struct Coded {
        var concept: String
        var labels: Labels
        var codes: [OpenTable.Name]
    }

    static func message(_ table: OpenTable) -> HTML {
        let dimensions = dimensions(of: table)
        let status = Coded(concept: "OBS_STATUS", labels: statusLabels, codes: statuses)
        let suffix = suffix(of: table)
        let lists: [HTML] = (dimensions + [status]).map { coded in
            let codes: [HTML] = coded.codes.map { "<str:Code id=\"\(code($0))\">\(names($0.labels))</str:Code>\n" }
            return """
                <str:Codelist \(identity("CL_" + coded.concept + suffix))>\(names(coded.labels))
                \(codes)</str:Codelist>

                """
        }
        var named = (dimensions + [status]).map { OpenTable.Name(code: $0.concept, labels: $0.labels) }
        named.append(.init(code: "TIME_PERIOD", labels: FormTexts.period))
        named.append(.init(code: "OBS_VALUE", labels: FormTexts.figure))
        let concepts: [HTML] = named.map { "<str:Concept id=\"\($0.code)\">\(names($0.labels))</str:Concept>\n" }
        return """
            <?xml version="1.0" encoding="UTF-8"?>
            <mes:Structure xmlns:mes="\(schemas)/message" xmlns:str="\(schemas)/structure" \
            xmlns:com="\(schemas)/common">
            <mes:Header>\(header(table))</mes:Header>
            <mes:Structures><str:Codelists>
            \(lists)</str:Codelists>
            <str:Concepts><str:ConceptScheme \(identity("CONCEPTS" + suffix))>\(names(FormTexts.form))
            \(concepts)</str:ConceptScheme></str:Concepts>
            <str:DataStructures><str:DataStructure \(identity(id(of: table)))>\(names(table.form.labels))
            <str:DataStructureComponents>\(components(dimensions, status, suffix))</str:DataStructureComponents>
            </str:DataStructure></str:DataStructures></mes:Structures></mes:Structure>

            """
    }

    /// Returns the first elements of the header of a message.
    static func header(_ table: OpenTable) -> HTML {
        """
        <mes:ID>\(table.form.code)_\(table.period.text)</mes:ID><mes:Test>false</mes:Test>\
        <mes:Prepared>\(table.placed.text)T00:00:00+05:00</mes:Prepared><mes:Sender id="\(agency)"/>
        """
    }

    // MARK: Codes

    static func id(of table: OpenTable) -> String { "FORM" + suffix(of: table) }

    private static func suffix(of table: OpenTable) -> String { "_" + table.form.code + "_" + table.edition.text }

    /// Returns the code as SDMX allows it: `1M_01` for `1M.01`.
    static func code(_ name: OpenTable.Name) -> String { name.code.replacing(".", with: "_") }

    /// Returns the dimension of a breakdown: `PERSON_SEX` for `person.sex`.
    static func concept(of cut: OpenTable.Cut) -> String { code(cut.name).uppercased() }

    static func frequency(of table: OpenTable) -> OpenTable.Name {
        let length = PeriodWords.length(table.period)
        return frequencies[length.flatMap(ReportPeriod.Length.allCases.firstIndex) ?? frequencies.count - 1]
    }

    /// Returns the period as SDMX writes it. The first months of a year are a first day and a duration.
    static func period(of table: OpenTable) -> String {
        let period = table.period
        guard PeriodWords.length(period) != nil else {
            return "\(period.firstDay.text)/P\(period.lastDay.civil.month)M"
        }
        return period.text.replacing("H", with: "S")
    }

    private static func dimensions(of table: OpenTable) -> [Coded] {
        var units: [OpenTable.Name] = []
        for indicator in table.indicators where !units.contains(indicator.unit) { units.append(indicator.unit) }
        let parts = table.cuts.map { cut in
            Coded(concept: concept(of: cut), labels: cut.name.labels, codes: [OpenTable.total] + cut.values)
        }
        let whole = [
            Coded(concept: "FREQ", labels: frequencyLabels, codes: frequencies),
            Coded(concept: "REF_AREA", labels: CommonWords.territory, codes: table.areas),
            Coded(concept: "INDICATOR", labels: FormTexts.figure, codes: table.indicators.map(\.name)),
            Coded(concept: "UNIT_MEASURE", labels: FormTexts.unit, codes: units),
        ]
        return whole + parts
    }

    /// Frequencies in the order of `ReportPeriod.Length`, then that of the first months of a year.
    private static let frequencies: [OpenTable.Name] = [
        .init(code: "M", labels: Labels(en: "Monthly", kk: "Ай сайын", ru: "Ежемесячно")),
        .init(code: "Q", labels: Labels(en: "Quarterly", kk: "Тоқсан сайын", ru: "Ежеквартально")),
        .init(code: "S", labels: Labels(en: "Half-yearly", kk: "Жарты жыл сайын", ru: "Раз в полгода")),
        .init(code: "A", labels: Labels(en: "Annual", kk: "Жыл сайын", ru: "Ежегодно")),
        .init(code: "I", labels: Labels(en: "From the start of the year", kk: "Жыл басынан", ru: "С начала года")),
    ]
    private static let statuses: [OpenTable.Name] = [
        .init(
            code: "Q",
            labels: Labels(en: "Too few persons or cases", kk: "Адам не іс тым аз", ru: "Слишком мало лиц или дел")),
        .init(
            code: "M",
            labels: Labels(
                en: "No cases or no data", kk: "Оқиғалар не деректер жоқ", ru: "Нет случаев или нет данных")),
        .init(code: "P", labels: FormView.isIncomplete),
        .init(
            code: "D",
            labels: Labels(
                en: "Counted under former rules", kk: "Бұрынғы ережелермен саналған",
                ru: "Посчитано по прежним правилам")),
    ]
    private static let frequencyLabels = Labels(en: "Frequency", kk: "Жиілігі", ru: "Периодичность")
    private static let statusLabels = Labels(
        en: "Status of the number", kk: "Санның мәртебесі", ru: "Статус числа")

    // MARK: Elements

    private static func components(_ dimensions: [Coded], _ status: Coded, _ suffix: String) -> HTML {
        let coded: [HTML] = dimensions.enumerated().map { place, dimension in
            """
            <str:Dimension id="\(dimension.concept)" position="\(place + 1)">\(concept(dimension.concept, suffix))\
            \(list(of: dimension, suffix))</str:Dimension>

            """
        }
        return """
            <str:DimensionList id="DimensionDescriptor">
            \(coded)<str:TimeDimension id="TIME_PERIOD" position="\(dimensions.count + 1)">\
            \(concept("TIME_PERIOD", suffix))<str:LocalRepresentation>\
            <str:TextFormat textType="ObservationalTimePeriod"/></str:LocalRepresentation></str:TimeDimension>
            </str:DimensionList><str:AttributeList id="AttributeDescriptor">
            <str:Attribute id="\(status.concept)" assignmentStatus="Conditional">\(concept(status.concept, suffix))\
            \(list(of: status, suffix))<str:AttributeRelationship><str:PrimaryMeasure><Ref id="OBS_VALUE"/>\
            </str:PrimaryMeasure></str:AttributeRelationship></str:Attribute>
            </str:AttributeList><str:MeasureList id="MeasureDescriptor">
            <str:PrimaryMeasure id="OBS_VALUE">\(concept("OBS_VALUE", suffix))</str:PrimaryMeasure></str:MeasureList>
            """
    }

    private static func concept(_ id: String, _ suffix: String) -> HTML {
        """
        <str:ConceptIdentity><Ref id="\(id)" maintainableParentID="CONCEPTS\(suffix)" maintainableParentVersion="1.0" \
        agencyID="\(agency)" package="conceptscheme" class="Concept"/></str:ConceptIdentity>
        """
    }

    private static func list(of coded: Coded, _ suffix: String) -> HTML {
        """
        <str:LocalRepresentation><str:Enumeration><Ref id="CL_\(coded.concept)\(suffix)" version="1.0" \
        agencyID="\(agency)" package="codelist" class="Codelist"/></str:Enumeration></str:LocalRepresentation>
        """
    }

    private static func identity(_ id: String) -> HTML {
        "id=\"\(id)\" agencyID=\"\(agency)\" version=\"1.0\""
    }

    private static func names(_ labels: Labels) -> HTML {
        let names: [HTML] = Language.allCases.map { language in
            "<com:Name xml:lang=\"\(language.rawValue)\">\(labels[language])</com:Name>"
        }
        return "\(names)"
    }
}
