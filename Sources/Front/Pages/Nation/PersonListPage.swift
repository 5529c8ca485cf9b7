import Contract
import Law
import Sheets

/// Checks every row of an uploaded file, and lists wanted persons first. Each row has its own audit log entry.
struct PersonListPage: AuditedReadPage {
    let path = "persons/list"
    let look = Contract.Operation.checkWantedList
    let button = Labels(en: "Check", kk: "Тексеру", ru: "Проверить")
    let sendsFiles = true

    func title(_ visit: Visit) -> String { visit(Self.name) }

    func intro(_ visit: Visit) -> HTML { "\(visit(Self.formats))" }

    func fields(_ form: AuditedReadForm) -> HTML { form.file("file", Self.file, isOptional: false) }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        let rows: [PersonRow]
        do throws(FileProblem) {
            rows = try PersonList.rows(in: visit.form.first { $0.name == "file" }?.file?.bytes ?? [])
        } catch {
            throw ActRows.missing("file", error.message, remedy: error.remedy)
        }
        var check = PersonListCheck(rows, basis: visit.field("basis"), purpose: visit.field("purpose"))
        while let request = check.nextRequest() {
            do throws(ProblemAnswer) {
                check.add(try await visit.node.ask(look, body: request))
            } catch {
                // A failure in the middle must not hide the wanted persons before it.
                guard check.hasResponse else { throw error }
                check.stop(for: error)
            }
        }
        let results = check.results.map { result in
            JSONValue.members([
                "place": .string(result.row.place), "label": .string(result.row.label), "facts": result.factsJSON,
                "wanted": result.wanted?.json ?? .null, "local": result.local?.json ?? .null,
                "faults": .texts(result.row.faults.map { visit($0) }), "refusal": result.refusal?.json ?? .null,
            ])
        }
        return .members([
            "results": .array(results), "freshness": .values(check.freshness),
            "columns": .texts(PersonList.columnNotes(of: rows).map { visit($0) }),
        ])
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let (fields, visit) = (try JSONFields(kept.answer), form.visit)
        var rows: [WantedAnswer.State?: [HTML]] = [:]
        var armed: [String] = []
        for json in try fields.list("results") {
            let result = try JSONFields(json)
            let local: RecordListAnswer? = try result.optionalValue("local")
            let wanted: WantedAnswer? = try result.optionalValue("wanted")
            let facts = PersonPage.facts { if case .string(let text)? = json["facts"]?[$0] { text } else { "" } }
            rows[wanted?.state, default: []].append(try row(result, facts, wanted, local, kept, visit))
            if wanted?.isArmed ?? (local?.records.contains(where: \.isArmed) == true) {
                armed.append(try result.text("place"))
            }
        }
        let groups = WantedAnswer.State.listOrder.compactMap { state in
            rows[state].map { (title: "\(visit(Self.heading(state))): \(visit.number($0.count))", rows: $0) }
        }
        let panels: [HTML] = groups.map { title, rows in
            let table = AuditedReadText.table(title, [Self.who, Self.line, PersonPage.result, nil], rows, visit)
            return "<section class=\"panel\"><h2>\(title)</h2>\(table)</section>"
        }
        let warning = "\(visit(WantedWords.armed)): \(visit(Self.line).lowercased()) \(armed.joined(separator: ", "))"
        let summary = (groups.map(\.title) + (armed.isEmpty ? [] : [warning])).joined(separator: " · ")
        let columns: [HTML] = try fields.texts("columns").map { "<p>\($0)</p>" }
        let known: [FreshnessAnswer] = try fields.values("freshness")
        let freshness = known.isEmpty ? .empty : AuditedReadWords(visit).freshness(known)
        return "<p role=\"status\"><b>\(summary)</b></p>\(columns)\(freshness)\(panels)"
    }

    private func row(
        _ result: JSONFields, _ facts: [PersonRow.Fact: String], _ wanted: WantedAnswer?, _ local: RecordListAnswer?,
        _ kept: KeptAnswers.Kept, _ visit: Visit
    ) throws(ContractError) -> HTML {
        let (label, place) = (try result.text("label"), try result.text("place"))
        var lines: [HTML] = try result.texts("faults").map { "\($0)" }
        if let refusal: ProblemAnswer = try result.optionalValue("refusal") {
            let problem = AuditedReadProblem(refusal, visit)
            let details: [HTML] = problem.details.map { " \(visit.language.sentence($0))" }
            lines.append("\(problem.text)\(details)")
        }
        if let wanted {
            let words = WantedWords(visit.catalogue, visit.language, on: visit.today)
            let searches = [words.line(wanted)] + wanted.searches.dropFirst().map { words.line($0) }
            let causes: [HTML] = lines.map { "<b>\(visit(PersonListCheck.partlyChecked))</b>: \($0)" }
            lines = searches.map { "\($0.text)" } + causes
        }
        if let local { lines.insert("\(LocalWords.headline(of: local, in: visit.language))", at: 0) }
        let text: [HTML] = lines.enumerated().map { place, line in place == 0 ? line : "<br>\(line)" }
        let cards = local.map { LocalCards(found: $0, visit: visit).list } ?? .empty
        let details = PersonListCheck.details(facts, besides: label)
        let open = wanted == nil ? .empty : PersonPage.fullResponse(about: facts, kept, visit)
        return """
            <tr><th scope="row">\(label)<br>\(details)</th><td>\(place)</td><td>\(text)\(cards)</td>\
            <td>\(open)</td></tr>
            """
    }

    private static func heading(_ state: WantedAnswer.State?) -> Labels {
        switch state {
        case .wanted: Labels(en: "Wanted", kk: "Іздеуде", ru: "В розыске")
        case .askFirst:
            Labels(en: "Wanted, but ask first", kk: "Іздеуде, алдымен нақтылаңыз", ru: "В розыске, сначала уточните")
        case .perhaps: Labels(en: "Possibly wanted", kk: "Іздеуде болуы мүмкін", ru: "Возможно, в розыске")
        case .unknown: Labels(en: "Not known", kk: "Белгісіз", ru: "Неизвестно")
        case .noOpenSearch: WantedView.notWanted
        case nil: PersonList.notChecked
        }
    }

    static let name = Labels(en: "Check a list", kk: "Тізімді тексеру", ru: "Проверка списка")
    private static let file = Labels(en: "File", kk: "Файл", ru: "Файл")
    private static let line = Labels(en: "Row", kk: "Жол", ru: "Строка")
    private static let who = Labels(en: "Person or organisation", kk: "Адам не ұйым", ru: "Лицо или организация")
    private static let formats = Labels(
        en:
            "Upload a workbook, a CSV file or a text file with up to 10,000 rows. Each row is checked by its IIN, "
            + "name, date of birth and document, or by the BIN and name of an organisation. Names need headings.",
        kk: "10 000 жолға дейінгі Excel, CSV не мәтіндік файлды жүктеңіз. Әр жол ЖСН, аты-жөні, туған күні мен құжаты "
            + "немесе ұйымның БСН-і мен атауы бойынша тексеріледі. Аты-жөні бар бағандардың атауы болуы керек.",
        ru: "Загрузите книгу Excel, CSV или текстовый файл, до 10 000 строк. Каждая строка проверяется по ИИН, имени, "
            + "дате рождения и документу либо по БИН и наименованию организации. Столбцам с именами нужны заголовки.")
}
