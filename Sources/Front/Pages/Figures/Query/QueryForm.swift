import Contract
import Law
import Reports

/// Controls of a query. They need no script: each submission adds empty rows for further conditions.
struct QueryForm {
    private let visit: Visit
    private let request: QueryRequest
    private let fields: [QueryField]
    /// Choices for conditions: the fields of the kind, then those of the linked kinds.
    private var conditionFields: [(String, String)] = []

    init(_ request: QueryRequest, _ visit: Visit) {
        func fields(of code: String) -> [QueryField] {
            let found = visit.catalogue.find(on: visit.today) { edition in edition.kind(code).map { ($0, edition) } }
            guard let (kind, edition) = found else { return [] }
            return QueryField.all(of: kind).filter { visit.may(.showRecord) || !$0.isFreeText(of: kind, in: edition) }
                + QueryField.derived(of: kind, in: edition, on: visit.today)
        }
        (self.visit, self.request, self.fields) = (visit, request, fields(of: request.kind))
        conditionFields = choices(self.fields)
        for code in request.with + request.without {
            conditionFields += choices(fields(of: code)).map { ("\(code).\($0)", "\(code): \($1)") }
        }
    }

    private func choices(_ fields: [QueryField]) -> [(String, String)] {
        fields.map { ($0.name, visit($0.labels).capitalizedFirst) }
    }

    private var kinds: [(String, String)] {
        visit.catalogue.allKinds.map { ($0.code, $0.code + " " + visit($0.labels)) }
    }

    private func text(_ en: String, _ kk: String, _ ru: String) -> String { visit(Labels(en: en, kk: kk, ru: ru)) }

    /// - Parameter usual: name of the choice that applies if the URL has none.
    private func select(_ name: String, _ label: String, _ values: [(String, String)], usual: String = "–") -> HTML {
        FigureChoice.select(name, label, [("", usual)] + values, chosen: visit.query[name] ?? "")
    }

    private func input(_ name: String, _ label: String) -> HTML {
        let control: HTML = "<input id=\"\(name)\" name=\"\(name)\" value=\"\(visit.query[name] ?? "")\">"
        return "<div><label for=\"\(name)\">\(label)</label>\(control)</div>"
    }

    private func line(_ controls: [HTML]) -> HTML { "<div class=\"ask-line\">\(controls)</div>" }

    private func rows(of name: String, spare: Int) -> ClosedRange<Int> {
        let last = (1...QueryRequest.conditionsMost).last { visit.query[name + "\($0)"]?.isEmpty == false }
        return 1...min(QueryRequest.conditionsMost, max(1, (last ?? 0) + spare))
    }

    var html: HTML {
        let action = visit.link(QueryPage.address)
        let kind = FigureChoice.select("kind", visit(CommonWords.card), kinds, chosen: request.kind)
        let hint = text(
            """
            Periods: 2026, 2026-03 or 2026-03-01..2026-04-15. Values: codes or names with commas between them, or a \
            range such as 188..194. An empty value finds cards without the field.
            """,
            """
            Кезеңдер: 2026, 2026-03 не 2026-03-01..2026-04-15. Мәндер: үтірмен бөлінген кодтар не атаулар, немесе \
            188..194 сияқты аралық. Бос мән өрісі толтырылмаған карточкаларды табады.
            """,
            """
            Периоды: 2026, 2026-03 или 2026-03-01..2026-04-15. Значения: коды или названия через запятую либо \
            диапазон, например 188..194. Пустое значение находит карточки без этого поля.
            """)
        let forms: HTML = """
            <form class="ask-line query" method="get" action="\(action)">\(kind)\
            <button class="button">\(text("New query", "Жаңа сұрау", "Новый запрос"))</button></form>\
            <form class="panel query" method="get" action="\(action)#result">\
            <input type="hidden" name="kind" value="\(request.kind)">\(periods)\(conditions)\(groups)\(more)\
            <p class="note">\(hint)</p><p><button class="button first">\(visit(FormTexts.show))</button></p></form>
            """
        return visit.offering(forms, needing: [.runQuery])
    }

    private var periods: HTML {
        let dates = fields.filter { $0.isDate && $0.column != .accountingDay }
        return line([
            input("period", visit(FormTexts.period)),
            input("compare", text("Compare with", "Салыстыру кезеңі", "Сравнить с")),
            select(
                "date", text("By date", "Қай күн бойынша", "По дате"), choices(dates),
                usual: visit(QueryField.accounted.labels)),
            visit.visitor.place == nil ? .empty : source,
        ])
    }

    private var source: HTML {
        let local = text("This office, provisional", "Осы орган, алдын ала", "Этот орган, предварительно")
        return select(
            "local", text("Source", "Дереккөз", "Источник"), [("true", local)],
            usual: visit(CommonWords.centre).capitalizedFirst)
    }

    private var conditions: [HTML] {
        let signs = Array(zip(QueryCondition.signs.dropFirst(), ["≠", "<", "≤", ">", "≥"]))
        return rows(of: "field", spare: request.where.isEmpty ? 2 : 1).map { place in
            line([
                select("field\(place)", text("Condition", "Шарт", "Условие") + " \(place)", conditionFields),
                select("sign\(place)", text("Operator", "Белгі", "Знак"), signs, usual: "="),
                input("value\(place)", text("Value", "Мәні", "Значение")),
            ])
        }
    }

    private var groups: HTML {
        let sums = choices(fields.filter(\.isSummable)).map { ($0, text("Sum", "Сома", "Сумма") + ": " + $1) }
        let measure = select(
            "measure", text("Count", "Не саналады", "Что считать"),
            [("persons", text("Persons", "Тұлғалар", "Лица"))] + sums,
            usual: text("Cards", "Карточкалар", "Карточки"))
        let name = text("Group", "Топтау", "Группировка")
        return line(
            (1...QueryRequest.groupsMost).map { select("by\($0)", "\(name) \($0)", choices(fields)) } + [measure])
    }

    private var more: HTML {
        let with = text("With a linked card", "Байланысты карточкасы бар", "Есть связанная карточка")
        let without = text("Without a linked card", "Байланысты карточкасы жоқ", "Нет связанной карточки")
        let rate = text("Per 100,000 inhabitants", "100 000 тұрғынға", "На 100 000 жителей")
        let orders = [
            ("value", text("Value", "Мәні", "Значение")), ("rate", rate),
            ("change", text("Change", "Өзгеріс", "Изменение")), ("percent", visit(FormTexts.change)),
        ]
        let yes = [("true", visit(Labels.word(for: true)))]
        var links = rows(of: "with", spare: 1).map { select("with\($0)", with, kinds) }
        links += rows(of: "without", spare: 1).map { select("without\($0)", without, kinds) }
        let keys = [("case", text("Case", "Іс", "Дело")), ("person", text("Person", "Тұлға", "Лицо"))]
        let usual = text("As in report forms", "Нысандардағыдай", "Как в формах")
        links.append(select("link", text("Link by", "Байланыс", "Связь"), keys, usual: usual))
        return line(links)
            + line([
                select("rate", rate, yes), select("share", text("Share, %", "Үлесі, %", "Доля, %"), yes),
                select("sort", text("Sort by", "Сұрыптау", "Сортировка"), orders),
                select("ascending", text("Smallest first", "Өсу ретімен", "По возрастанию"), yes),
                input("top", text("Maximum number of rows", "Ең көп жол саны", "Строк, не более")),
            ])
    }
}
