import Contract
import Law
import Reports
import Sheets

/// Tables of a form on paper: the one that is signed, and one for each breakdown.
struct FormTables {
    private typealias Place = FormFigures.Place

    /// Figures and parts of one period.
    private struct Values {
        private var amounts: [Place: Amount?] = [:]

        init(_ figures: [ReportRunAnswer.Figure], _ parts: [ReportRunAnswer.Part]) {
            for figure in figures { amounts[Place(figure)] = .some(Amount(figure.value)) }
            for part in parts { amounts[Place(part)] = .some(Amount(part.value)) }
        }

        /// Only parts with records are in an answer. The others are zero, but not a share or a mean, and not the parts
        /// of a figure that nobody knows.
        subscript(head: IndicatorHead, line: Line) -> Amount? {
            let place = Place(indicator: head.code, territory: line.territory, cut: line.cut, code: line.code)
            if let amount = amounts[place] { return amount }
            guard !line.cut.isEmpty, self[head, Line(territory: line.territory)] != nil else { return nil }
            return head.hasChange ? Amount(0, scale: Int(head.scale)) : nil
        }
    }

    /// Territory, or a value of a breakdown in it.
    private struct Line {
        var name = ""
        var territory: String
        var cut = ""
        var code = ""
    }

    private let visit: Visit
    private let figures: FormFigures
    /// Indicators that were asked for.
    private let heads: [IndicatorHead]
    private let now: Values
    private let before: Values

    /// - Parameter earlier: the same months of the year before; nil if they cannot be counted.
    init(_ figures: FormFigures, earlier: ReportRunAnswer?, _ visit: Visit) {
        (self.visit, self.figures) = (visit, figures)
        let asked = Set(figures.report.figures.map(\.indicator))
        heads = figures.heads.filter { asked.contains($0.code) }
        now = Values(figures.report.figures, figures.report.parts)
        before = Values(earlier?.figures ?? [], earlier?.parts ?? [])
    }

    private var whole: Line { Line(name: visit(Self.total), territory: figures.whole) }
    private var layout: Form.Layout { figures.form.layout }

    private func name(_ head: IndicatorHead) -> String { visit(head.labels).capitalizedFirst }

    private func name(ofCut name: String) -> String {
        heads.flatMap(\.cuts).first { $0.name == name }.map { visit($0.labels).capitalizedFirst } ?? name
    }

    /// Returns the number of an indicator's row in the layout.
    private func number(of head: IndicatorHead) -> Int? {
        layout.rows.filter { if case .indicator = $0 { true } else { false } }
            .firstIndex(of: .indicator(head.code)).map { $0 + 1 }
    }

    private func comparison(_ head: IndicatorHead, _ line: Line) -> [PaperTable.Cell] {
        let earlier = before[head, line]
        let change = head.hasChange ? earlier.flatMap { now[head, line]?.change(since: $0) } : nil
        return [visit.cell(now[head, line]), visit.cell(earlier), visit.cell(change: change)]
    }

    private func comparisonColumns(_ group: String) -> [PaperTable.Column] {
        [visit.period(figures.period), visit.period(figures.period.yearBefore), visit(FormTexts.change)]
            .map { .init(name: $0, group: group) }
    }

    // MARK: Signed table

    /// Table with the rows and columns of the layout. A layout that an act has approved gets no further column.
    var signed: PaperTable { rows(parts: layoutParts, comparesYears: layout.act == nil) }

    /// Columns of the layout, and one for records without a value, so that the parts add up.
    private var layoutParts: [Line] {
        layout.columns.flatMap { group -> [Line] in
            guard let cut = heads.flatMap(\.cuts).first(where: { $0.name == group.cut }) else { return [] }
            let isIncomplete = figures.report.parts.contains { $0.cut == group.cut && $0.code.isEmpty }
            return (group.codes + (isIncomplete ? [""] : [])).map { code in
                let name = visit(cut.labels(of: code, in: figures.edition))
                return Line(name: name, territory: figures.whole, cut: cut.name, code: code)
            }
        }
    }

    private func rows(parts: [Line], comparesYears: Bool) -> PaperTable {
        var table = PaperTable(
            columns: [FormTexts.figure, FormSheet.row, FormTexts.unit].map { .init(name: visit($0)) })
        table.columns += comparesYears ? comparisonColumns(whole.name) : [.init(name: whole.name)]
        table.columns += parts.map { .init(name: $0.name, group: name(ofCut: $0.cut)) }
        table.rows = layout.rows.compactMap { row in
            switch row {
            case .heading(let labels): return .init(cells: [.init(text: visit(labels).capitalizedFirst)])
            case .indicator(let code):
                guard let head = heads.first(where: { $0.code == code }) else { return nil }
                let number = visit.cell(number(of: head).map { Amount(Int64($0)) })
                let unit = PaperTable.Cell(text: visit(figures.edition.unitLabels(head.unit)))
                let cells = parts.map { head.has(cut: $0.cut) ? visit.cell(now[head, $0]) : Self.noBreakdown }
                let totals = comparison(head, whole).prefix(comparesYears ? 3 : 1)
                return .init(cells: [.init(text: name(head)), number, unit] + totals + cells)
            }
        }
        return table
    }

    // MARK: Breakdowns

    /// Tables that follow the signed one, with their names. Settlements are too many for paper.
    var breakdowns: [(name: String, table: PaperTable)] {
        var tables = layout.act == nil ? [] : [(visit(Self.yearBefore), rows(parts: [], comparesYears: true))]
        let territories = figures.report.figures.map(\.territory).unique.filter { $0 != figures.whole }
            .map { Line(name: FormTexts.territory($0, visit), territory: $0) }
            .sorted { visit.isInOrder($0.name, $1.name) }
        tables += breakdown(visit(CommonWords.territory), territories, of: heads)
        let cuts = heads.flatMap(\.cuts).filter { !$0.isSettlement }.map(\.name).unique
        for cut in cuts where !layout.columns.contains(where: { $0.cut == cut }) {
            let parts = figures.report.parts.filter { $0.cut == cut && $0.territory == figures.whole }
            let names = Dictionary(parts.map { ($0.code, $0.codeLabel) }) { first, _ in first }
            let lines = parts.map(\.code).unique.map { code in
                let name = SectionSheet.name(names[code] ?? code, code: code)
                return Line(name: name, territory: figures.whole, cut: cut, code: code)
            }
            // Indicators can use one path for the gravest article and for all cited articles.
            func title(_ head: IndicatorHead) -> String? {
                head.cuts.first { $0.name == cut }.map { visit($0.labels).capitalizedFirst }
            }
            for own in heads.compactMap(title).unique {
                tables += breakdown(own, lines, of: heads.filter { title($0) == own })
            }
        }
        return tables
    }

    /// Returns tables with a column for each indicator. The first one is compared with the year before. Many
    /// indicators are named by their rows in the signed table.
    private func breakdown(_ title: String, _ lines: [Line], of heads: [IndicatorHead]) -> [(String, PaperTable)] {
        guard let first = lines.first else { return [] }
        var total = whole
        if heads.flatMap(\.cuts).contains(where: { $0.name == first.cut && $0.overlaps }) {
            total.name += " (\(visit(Self.overlapping)))"
        }
        return heads.chunks(of: 10).map { chunk in
            let columns = chunk.dropFirst().map { head -> PaperTable.Column in
                guard chunk.count > 4, let number = number(of: head) else { return .init(name: name(head)) }
                return .init(name: "\(visit(FormSheet.row)) \(number)")
            }
            let rows = (lines + [total]).enumerated().map { place, line in
                let others = chunk.dropFirst().map { visit.cell(now[$0, line]) }
                return PaperTable.Row(
                    cells: [.init(text: line.name)] + comparison(chunk[0], line) + others,
                    isStrong: place == lines.count)
            }
            let heads = [.init(name: title)] + comparisonColumns(name(chunk[0])) + columns
            return (title, PaperTable(columns: heads, rows: rows))
        }
    }

    // MARK: Several periods

    /// Tables with a row for each period of a series. Two periods are compared.
    var periods: [(name: String, table: PaperTable)] {
        let values = Dictionary(grouping: figures.report.figures) { $0.period ?? "" }.mapValues { Values($0, []) }
        let periods = figures.report.figures.compactMap(\.period).unique
        return heads.chunks(of: 6).map { chunk in
            var table = PaperTable(columns: ([visit(FormTexts.period)] + chunk.map(name)).map { .init(name: $0) })
            table.rows = periods.map { period in
                .init(cells: [.init(text: visit.period(period))] + chunk.map { visit.cell(values[period]?[$0, whole]) })
            }
            if periods.count == 2 {
                let changes = chunk.map { head in
                    let amounts = periods.compactMap { values[$0]?[head, whole] }
                    return visit.cell(
                        change: head.hasChange && amounts.count == 2 ? amounts[1].change(since: amounts[0]) : nil)
                }
                table.rows.append(.init(cells: [.init(text: visit(FormTexts.change))] + changes, isStrong: true))
            }
            return (visit(FormTexts.period), table)
        }
    }

    // MARK: Data

    /// Tab with a row for each figure and part of each territory, for own calculations. It is not printed.
    var data: WrittenSheet {
        var book = WorkbookWriter()
        let names = [
            FormTexts.period, Self.figureCode, FormTexts.figure, FormTexts.unit, Self.territoryCode,
            CommonWords.territory, Self.breakdown, Self.partCode, Self.part, Self.value, Self.submitters,
        ]
        book.add(names.map { .text(visit($0)) })
        let territories = Set(figures.report.figures.map(\.territory)).map { ($0, FormTexts.territory($0, visit)) }
        let places = Dictionary(uniqueKeysWithValues: territories)
        func add(_ figure: ReportRunAnswer.Figure, _ part: [String]) {
            let texts = [
                visit.period(figure.period ?? figures.period.text), figure.indicator, figure.label,
                visit(figures.edition.unitLabels(figure.unit)), figure.territory, places[figure.territory] ?? "",
            ]
            let value: WorkbookWriter.Cell = Amount(figure.value).map { .number($0.json.line) } ?? .text("–")
            let bodies = (figure.handedInBy ?? []).joined(separator: ", ")
            book.add((texts + part).map { .text($0) } + [value, .text(bodies)])
        }
        for figure in figures.report.figures { add(figure, ["", "", ""]) }
        let cuts = Dictionary(heads.flatMap(\.cuts).map { ($0.name, visit($0.labels)) }) { first, _ in first }
        for part in figures.report.parts { add(part.figure, [cuts[part.cut] ?? part.cut, part.code, part.codeLabel]) }
        var sheet = book.sheet(named: visit(Self.dataName))
        sheet.isPrinted = false
        return sheet
    }

    /// Mark of a cell that stays empty in official forms.
    private static let noBreakdown = PaperTable.Cell(text: "×", isFigure: true)
    private static let total = Labels(en: "Total", kk: "Барлығы", ru: "Всего")
    private static let overlapping = Labels(
        en: "a record can count in several rows", kk: "бір жазба бірнеше жолда саналуы мүмкін",
        ru: "одна запись может входить в несколько строк")
    private static let yearBefore = Labels(en: "The year before", kk: "Алдыңғы жыл", ru: "Предыдущий год")
    private static let dataName = Labels(
        en: "All data (not printed)", kk: "Барлық дерек (басылмайды)", ru: "Все данные (не для печати)")
    private static let figureCode = Labels(en: "Code of the figure", kk: "Көрсеткіш коды", ru: "Код показателя")
    private static let territoryCode = Labels(en: "Code of the territory", kk: "Аумақ коды", ru: "Код территории")
    private static let breakdown = Labels(en: "Breakdown", kk: "Бөлініс", ru: "Разрез")
    private static let partCode = Labels(en: "Code of the part", kk: "Бөлік коды", ru: "Код части")
    private static let part = Labels(en: "Part", kk: "Бөлік", ru: "Часть")
    private static let value = Labels(en: "Value", kk: "Мәні", ru: "Значение")
    private static let submitters = Labels(en: "Submitted by", kk: "Кім тапсырды", ru: "Кем сдано")
}

extension IndicatorHead {
    /// False for shares and means: their change in percent misleads, and a part without records has no value.
    fileprivate var hasChange: Bool { nature != .share && nature != .mean }

    fileprivate func has(cut: String) -> Bool { cuts.contains { $0.name == cut } }
}

extension Array {
    /// Returns the elements in as few groups of nearly equal size as the limit allows.
    fileprivate func chunks(of most: Int) -> [[Element]] {
        let groups = (count + most - 1) / most
        return (0..<groups).map { Array(self[$0 * count / groups..<($0 + 1) * count / groups]) }
    }
}

extension [String] {
    /// The texts without repetitions, in the order of their first place.
    fileprivate var unique: [String] {
        var seen: Set<String> = []
        return filter { seen.insert($0).inserted }
    }
}
