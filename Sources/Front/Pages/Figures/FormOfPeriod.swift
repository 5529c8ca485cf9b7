import Contract
import Law
import Reports

/// Form of one period with its charts, maps and tables. With an ending such as `.csv`, its figures as a file.
/// With `?at=`, the form at an earlier position of the log.
struct FormOfPeriod: Page {
    let path = "forms/{form}/{period}"
    let operations = [Contract.Operation.runReport]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let (text, file) = FigureFile.split(visit.name("period"))
        guard let period = ReportPeriod(text) else {
            throw .invalid(
                Sentence(visit(Self.noPeriod)), remedy: Sentence(visit(Self.choosePeriod)), field: "period")
        }
        let form = FormTexts.key(in: visit)
        if file == nil, let known = visit.catalogue.edition(on: period.lastDay).form(form), known.indicators.isEmpty {
            return Self.notCounted(known, visit)
        }
        let territory = visit.query["territory"].flatMap { $0.isEmpty ? nil : $0 }
        if let position = visit.query["at"] {
            let view = try await RecountView(form: form, period: period, territory: territory, at: position, for: visit)
            guard let file else { return view.reply }
            guard let bytes = view.bytes(of: file) else { throw .noSuchPage(visit) }
            let name = [form, period.text, territory, "at\(view.report.position)"].compactMap(\.self)
            return .file(name: name.joined(separator: "_") + "." + file.rawValue, type: file.type, bytes)
        }
        let figures = try await FormFigures(
            form: form, period: period, territory: territory, figure: visit.query["figure"],
            comparesPeriods: file == nil,
            for: visit)
        if let file {
            let name = [form, period.text, territory ?? ""].filter { !$0.isEmpty }.joined(separator: "_")
            return .file(
                name: name + "." + file.rawValue, type: file.type, file.bytes(figures, visit.language))
        }
        let order = FormView.Order(rawValue: visit.query["order"] ?? "") ?? .figure
        let view = FormView(visit: visit, figures: figures, order: order)
        return .page(title: view.title + ", " + visit.period(period), view.page)
    }

    /// Returns the page of a form that the catalogue cannot count yet.
    private static func notCounted(_ form: Form, _ visit: Visit) -> PageReply {
        let title = FormTexts.subject(form.labels, visit.language)
        let reason = form.lacks.map { visit($0).capitalizedFirst } ?? ""
        let words = Labels(
            en: "This report cannot be calculated yet.",
            kk: "Бұл нысан әзірге есептелмейді, сондықтан оның сандары жоқ.",
            ru: "Эта форма пока не считается, поэтому цифр нет.")
        let all: HTML = "<a href=\"\(visit.link("forms"))\">\(visit(FormList.title))</a>"
        let text: HTML = "<p><b>\(visit(words))</b> \(reason)</p><p class=\"note\">\(all)</p>"
        let head: HTML =
            "<div class=\"head\"><p class=\"over\">\(form.code(in: visit.language))</p><h1>\(title)</h1></div>"
        return .page(title: title, "<div class=\"wide\">\(head)<div class=\"panel\">\(text)</div></div>")
    }

    private static let noPeriod = Labels(
        en: "The URL does not specify a period.", kk: "Мекенжайда кезең көрсетілмеген.",
        ru: "В адресе не указан период.")
    private static let choosePeriod = Labels(
        en: "Choose a period on the report's page.", kk: "Кезеңді нысан бетінен таңдаңыз.",
        ru: "Выберите период на странице формы.")
}

/// Way to the page of a period from the choices above the figures. Without a choice, to the newest period that ended.
struct FormChoice: Page {
    let path = "forms/{form}"
    let operations = [Contract.Operation.runReport]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let key = FormTexts.key(in: visit)
        let found = visit.catalogue.find(on: visit.today) { $0.form(key) }
        guard let form = found else {
            throw .noSuchPage(visit)
        }
        let chosen = ReportPeriod(visit.query["period"] ?? "") ?? FormPeriods.ended(form, on: visit.today)
        let address = FormAddress(
            form: form.key, period: chosen.text, territory: visit.query["territory"],
            figure: visit.query["figure"],
            order: visit.query["order"],
            years: visit.query["years"])
        return .redirect(address.link(visit))
    }
}
