import Contract
import Law
import Reports

/// Placing of a form for a finished period: its figures become official by an act.
struct FilingForm: Page {
    let path = "forms/{form}/{period}/place"
    let operations = [Contract.Operation.placeReport, .runReport]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { await Self.page(visit, nil) }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let request = ReportPlaceRequest(
            period: visit.name("period"), note: visit.field("note"),
            act: ActFields(number: visit.field("act"), date: Self.day(visit.field("date")), basis: visit.field("basis"))
        )
        let form = FormTexts.key(in: visit)
        do throws(ProblemAnswer) {
            let _: ReportRunAnswer = try await visit.node.ask(.placeReport, names: ["form": form], body: request)
        } catch {
            return await Self.page(visit, error)
        }
        return .redirect(FormAddress(form: form, period: visit.name("period")).link(visit))
    }

    /// Returns the day as the API expects it. Other texts stay as they are, and the node says what is wrong.
    private static func day(_ text: String) -> String {
        let parts = text.split(separator: ".")
        guard parts.count == 3, parts[2].utf8.count == 4 else { return text }
        let (day, month) = (parts[0].utf8.count == 1 ? "0" : "", parts[1].utf8.count == 1 ? "0" : "")
        return "\(parts[2])-\(month)\(parts[1])-\(day)\(parts[0])"
    }

    /// - Parameter problem: reason why the last attempt was refused. The form then keeps what was typed.
    private static func page(_ visit: Visit, _ problem: ProblemAnswer?) async -> PageReply {
        let (key, period) = (FormTexts.key(in: visit), visit.name("period"))
        let figures = await counted(visit)
        let form = visit.catalogue.find(on: visit.today) { $0.form(key) }
        let name = form.map { FormTexts.name(of: $0, visit.language) } ?? key
        let title = visit(Labels(en: "Publish the report", kk: "Нысанды орналастыру", ru: "Разместить форму"))
        let date = visit.form.isEmpty ? visit.day(visit.today) : visit.field("date")
        let remark = visit.form.isEmpty ? proposedNote(figures, visit) : visit.field("note")
        let rows: [HTML] = [
            row("act", actNumber, "w-s", visit.field("act"), visit, problem),
            row("date", actDate, "w-day", date, visit, problem),
            row("basis", basis, "w-n", visit.field("basis"), visit, problem),
            row("note", note, "w-n", remark, visit, problem),
        ]
        let isBesideField = ["act", "date", "basis", "note"].contains(problem?.field ?? "")
        let refused: HTML = problem.map { "<p class=\"remark bad\" role=\"alert\">\(words($0, visit))</p>" } ?? .empty
        let place = "forms/\(PercentCoding.encode(key))/\(PercentCoding.encode(period))"
        let buttons: HTML = """
            <div class="bar"><button class="button first">\(title)</button>\
            <a href="\(visit.link(place))">\(visit(CommonWords.cancel))</a></div>
            """
        let fields: HTML = "<section><h2>\(visit(order))</h2>\(rows)</section>"
        let notes = figures.map { FormView(visit: visit, figures: $0).notes } ?? []
        let known: HTML = "<div class=\"known\">\(notes)</div>"
        let sheet = visit.form(to: place + "/place", "<div class=\"sheet\">\(fields)\(buttons)</div>")
        let head: HTML = "<p class=\"over\">\(name) · \(visit.period(period))</p>"
        return .page(
            title: title,
            """
            <div class="wide"><div class="head">\(head)<h1>\(title)</h1></div>\(refused, if: !isBesideField)\
            \(known)\(sheet)</div>
            """, status: problem?.status ?? 200)
    }

    /// Returns the figures to place; nil if they cannot be counted. The node then says why when the form is sent.
    private static func counted(_ visit: Visit) async -> FormFigures? {
        guard let period = ReportPeriod(visit.name("period")) else { return nil }
        do throws(ProblemAnswer) {
            return try await FormFigures(
                form: FormTexts.key(in: visit), period: period, territory: nil, figure: nil, comparesPeriods: false,
                for: visit)
        } catch {
            return nil
        }
    }

    /// Returns a note that names the missing territories with a node. The form is refused while one of them is behind
    /// and not named. The note of a revision must also say the reason, so nothing is proposed.
    private static func proposedNote(_ figures: FormFigures?, _ visit: Visit) -> String {
        guard let figures, figures.report.placed.isEmpty else { return "" }
        let behind = figures.incomplete.subtracting(figures.report.missingKinds.map(\.territory)).intersection(
            figures.report.freshness.map(\.territory))
        guard !behind.isEmpty else { return "" }
        let codes = behind.sorted().joined(separator: ", ")
        return visit(Labels(en: "without \(codes)", kk: "\(codes) деректерінсіз", ru: "без данных \(codes)"))
    }

    private static func words(_ problem: ProblemAnswer, _ visit: Visit) -> HTML {
        let sentences: [HTML] = ProblemText.sentences(of: problem).map { " \(visit.language.sentence($0))" }
        return "<b>\(visit(notPlaced))</b>\(sentences)"
    }

    private static func row(
        _ name: String, _ label: Labels, _ width: String, _ value: String, _ visit: Visit, _ problem: ProblemAnswer?
    ) -> HTML {
        let isWrong = problem?.field == name
        let wrong: HTML = " aria-invalid=\"true\" aria-describedby=\"\(name)-r\""
        let remark: HTML = problem.map { words($0, visit) } ?? .empty
        let margin: HTML = "<p class=\"remark bad margin\" id=\"\(name)-r\">\(remark)</p>"
        let input: HTML =
            "<input id=\"\(name)\" name=\"\(name)\" class=\"\(width)\" value=\"\(value)\"\(wrong, if: isWrong)>"
        return """
            <div class="row"><label class="name" for="\(name)">\(visit(label))</label>\
            <div class="answer">\(input)</div>\(margin, if: isWrong)</div>
            """
    }

    private static let order = Labels(
        en: "Order to publish the figures", kk: "Сандарды орналастыру туралы акт", ru: "Акт о размещении цифр")
    private static let actNumber = Labels(en: "Order number", kk: "Акт нөмірі", ru: "Номер акта")
    private static let actDate = Labels(en: "Order date", kk: "Акт күні", ru: "Дата акта")
    private static let basis = Labels(en: "Basis", kk: "Негізі", ru: "Основание")
    private static let note = Labels(
        en: "Reason for a revision, or codes of missing territories (this text is public)",
        kk: "Түзету себебі не дерегі жоқ аумақтардың кодтары (мұны кез келген адам оқи алады)",
        ru: "Причина пересмотра или коды недостающих территорий (это может прочитать каждый)")
    private static let notPlaced = Labels(
        en: "The report was not published.", kk: "Нысан орналастырылмады.", ru: "Форма не размещена.")
}
