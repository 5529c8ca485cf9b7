import Contract
import Law
import Reports

/// Result of a query as a chart, a map and a table. Each count links to its cards.
struct QueryView {
    let visit: Visit
    let request: QueryRequest
    let answer: QueryAnswer

    var html: HTML {
        let drawings = [chart, map].filter { !$0.isEmpty }
        return """
            \(answer.remarks)\("<div class=\"cols even\">\(drawings)</div>", if: !drawings.isEmpty)\
            <div class="panel after">\(table.html)\(answer.downloads(visit))\(enclosure)</div>
            """
    }

    private var enclosure: HTML {
        let words = Labels(
            en: "To enclose this result in the answer to a request, copy this query into the decision:",
            kk: "Осы нәтижені сұрау салуға жауапқа қоса беру үшін мына мәтінді шешімге көшіріңіз:",
            ru: "Чтобы приложить этот результат к ответу на запрос, скопируйте этот текст в решение:")
        return visit.may(.answerProceeding) && !request.local
            ? "<p class=\"note\">\(visit(words)) <code>\(request.arguments)</code></p>" : .empty
    }

    private var measure: String { answer.figures.first?.label ?? "" }

    private var table: FigureTable {
        let largest = answer.rows.compactMap { Amount($0.value)?.double }.max() ?? 0
        let rows: [HTML] = answer.rows.map { row in
            let names: [HTML] = row.labels.map { "<th scope=\"row\" class=\"long\">\($0.capitalizedFirst)</th>" }
            let bar = Amount(row.value).flatMap { largest > 0 ? Ink.bar($0.double / largest) : nil }
            return "<tr>\(names)\(cells(row))<td class=\"share\">\(bar ?? .empty)</td></tr>"
        }
        let total = visit(Labels(en: "Total", kk: "Барлығы", ru: "Всего"))
        let name: HTML = "<th scope=\"row\" colspan=\"\(answer.groups.count)\">\(total)</th>"
        let end: HTML = "<td class=\"share\"></td>"
        return FigureTable(
            caption: answer.title, heads: FigureTable.heads((answer.groups + answer.figures).map(\.label)) + [end],
            rows: rows, foot: "<tr>\(name, if: !answer.groups.isEmpty)\(cells(answer.total))\(end)</tr>")
    }

    /// The request whose cards the rows link to. The days of a row must not become the day of the offences' states.
    private var listed: QueryRequest {
        let edition = visit.catalogue.edition(on: visit.today)
        guard request.period == nil || request.date != nil, request.kind == edition.offences?.kind else {
            return request
        }
        let day = QueryField.accounted.name
        let names = request.by + request.where.compactMap { QueryCondition($0)?.field }
        guard names.contains(where: { OffenceFact(rawValue: $0) != nil }),
            request.by.contains(where: { $0 == day || FactBucket(rawValue: $0) != nil })
        else { return request }
        var listed = request
        listed.where.append("\(day)<=\(visit.today.text)")
        return listed
    }

    private func cells(_ row: QueryAnswer.Row) -> [HTML] {
        answer.figures.map { figure in
            let amount = Amount(row[figure.name])
            let content: HTML =
                switch figure.name {
                case "change", "percent": FormView.coloured(amount, visit)
                case "rate", "share": "\(visit.amount(amount))"
                default: listed.cards(of: row, isCompared: figure.name == "compared").linked(amount, visit)
                }
            return "<td>\(row.sign(of: figure.name))\(content)</td>"
        }
    }

    /// Returns a figure by the codes of one group, added up over the others. Unknown figures have no entry. Returns
    /// nothing if the sums would be wrong: rows are left out, or they overlap.
    private func sums(_ figure: String, by group: Int) -> [String: Amount] {
        let kind = visit.catalogue.find(on: visit.today) { $0.kind(request.kind) }
        let hasSets = kind.map { QueryField.all(of: $0).contains { $0.isSet && request.by.contains($0.name) } } ?? true
        guard answer.omitted == 0, answer.groups.count == 1 || !(hasSets || request.persons) else { return [:] }
        let known = answer.rows.compactMap { row in Amount(row[figure]).map { (row.codes[group], $0) } }
        return Dictionary(known) { Amount($0.unscaled + $1.unscaled, scale: $0.scale) }
    }

    /// Returns the steps of the period from the first row to the last, also those without a row.
    private func axis(of group: Int) -> [String] {
        let own = answer.rows.compactMap {
            FactBucket.days(named: $0.codes[group])
        }
        guard let bucket = FactBucket(rawValue: answer.groups[group].name),
            let first = own.map(\.numbers.lowerBound).min(),
            let last = own.map(\.numbers.upperBound).max()
        else { return [] }
        let starts = sequence(first: first) { bucket.range(holding: $0).upperBound + 1 }
        return starts.prefix(QueryRequest.cellsMost).prefix { $0 <= last }.map(bucket.code)
    }

    private var chart: HTML {
        guard let group = answer.groups.firstIndex(where: { FactBucket.calendar.map(\.rawValue).contains($0.name) })
        else { return .empty }
        let codes = axis(of: group)
        let lines = [("value", request.period), ("compared", request.compare)].map { figure, period in
            var sums = sums(figure, by: group)
            // A point without some territories would look like a fall.
            for row in answer.rows where row.partial.contains(figure) { sums[row.codes[group]] = nil }
            let name = request.compare == nil ? "" : String((period ?? "").prefix(7))
            return LineChart.Line(name: name, values: codes.map { sums[$0]?.double }, isMain: figure == "value")
        }.filter { $0.values.contains { $0 != nil } }
        guard codes.count > 1, !lines.isEmpty else { return .empty }
        let marks = codes.enumerated().map { $0.isMultiple(of: (codes.count + 6) / 7) ? $1 : "" }
        let title = answer.groups[group].label + ": " + measure
        let drawing = LineChart(marks: marks, lines: lines, sentence: title).drawing {
            visit.amount(Amount(Int64($0.rounded())))
        }
        return FigureDrawing(title: title, drawing: drawing).html
    }

    private var map: HTML {
        let places = ["territory", "region", "settlement"] + [OffenceFact.office, .firstOffice].map(\.rawValue)
        guard let group = answer.groups.firstIndex(where: { places.contains($0.name) }) else { return .empty }
        let edition = visit.catalogue.edition(on: visit.today)
        let circles = sums("value", by: group).compactMap { code, amount -> RegionMap.Circle? in
            guard let place = Int64(code).flatMap(edition.settlement) ?? edition.capital(of: code) else { return nil }
            let name = visit(edition.region(code)?.labels ?? place.labels)
            return .init(settlement: place, name: name, count: Int(amount.double.rounded()))
        }
        guard circles.contains(where: { $0.count > 0 }) else { return .empty }
        let title = answer.groups[group].label + ": " + measure
        let drawing = RegionMap(edition) { FormTexts.territory($0, visit) }.counts(
            circles, sentence: title, missing: Set(answer.missing.map(\.territory))
        ) { visit.number($0) }
        let notes = [FormView.notBoundaries] + (answer.missing.isEmpty ? [] : [RegionMap.missingWords])
        return FigureDrawing(title: title, drawing: drawing, note: notes.map { visit($0) }.joined(separator: " ")).html
    }
}
