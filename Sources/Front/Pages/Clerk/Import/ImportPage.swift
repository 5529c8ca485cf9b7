import Contract
import Law

/// Form to load a file with many cards.
struct ImportPage: Page {
    let path = "import"
    let operations: [Contract.Operation] = [.submitDocuments]
    let menu: MenuEntry? = MenuEntry(title, place: 30)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        if let kind = visit.query["table"],
            let table = CardWorkbook(kind, catalogue: visit.catalogue, on: visit.today, language: visit.language)
        {
            return .workbook(name: kind + ".xlsx", table.bytes())
        }
        return page(visit)
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard let file = visit.form.first(where: { $0.name == "file" })?.file, !file.bytes.isEmpty else {
            return page(visit, problem: .fileMissing)
        }
        let kind = visit.field("kind")
        do throws(FileProblem) {
            let read = try await CardFile.read(file, kind: kind.isEmpty ? nil : kind, for: visit)
            try ImportTotals(visit: visit).check(read)
            // The clerk sees what is left out before anything is registered.
            let omissions = read.remarks.omissions(skippedSheets: read.skippedSheets)
            let isCheck = visit.field("do") == "check" || !omissions.isEmpty
            let run = visit.imports.start(read, kind: kind.isEmpty ? nil : kind, isCheck: isCheck, for: visit)
            return .redirect(visit.link("import/" + run.key))
        } catch {
            return page(visit, problem: error)
        }
    }

    // MARK: Page

    private func page(_ visit: Visit, problem: FileProblem? = nil) -> PageReply {
        let words = ClerkWords(visit)
        let title = visit(Self.title)
        let head = words.head(title, below: "<p>\(visit(Self.meaning))</p>")
        let rows: HTML = "\(fileRow(visit, problem))\(kindRow(visit))\(ImportTotals(visit: visit).row)"
        let load: HTML = "<button class=\"button first\" name=\"do\" value=\"import\">\(visit(Self.load))</button>"
        let check: HTML = "<button class=\"button\" name=\"do\" value=\"check\">\(visit(Self.check))</button>"
        let sheet: HTML =
            "<div class=\"sheet\"><section>\(rows)</section><div class=\"bar\">\(load) \(check)</div></div>"
        let form = visit.form(to: path, sendsFiles: true, sheet)
        let content: HTML = "\(head)<div class=\"wide\">\(form)\(recent(words))\(help(visit))</div>"
        return .page(title: title, content, status: problem == nil ? 200 : 422)
    }

    private func fileRow(_ visit: Visit, _ problem: FileProblem?) -> HTML {
        let remark: HTML =
            problem.map { problem in
                let text = visit(problem.message) + " " + visit(problem.remedy)
                return
                    "<p class=\"remark bad\" id=\"file-r\" role=\"alert\"><b>\(visit(Self.notLoaded))</b> \(text)</p>"
            } ?? .empty
        let state: HTML = problem == nil ? .empty : " aria-invalid=\"true\" aria-describedby=\"file-r\" autofocus"
        let accepted = ".xlsx,.ods,.csv,.txt,.tsv,.json,.ndjson"
        let input: HTML = "<input type=\"file\" id=\"file\" name=\"file\" accept=\"\(accepted)\" required\(state)>"
        let hint: HTML = "<span class=\"hint\">\(visit(Self.formats))</span>"
        return row("file", Self.file, "\(input)\(hint)", margin: remark, visit)
    }

    private func kindRow(_ visit: Visit) -> HTML {
        let chosen = visit.field("kind")
        let kinds = visit.catalogue.edition(on: visit.today).kinds
        let options = kinds.map { kind -> HTML in
            let name = kind.code + " " + visit(kind.labels).capitalizedFirst
            return "<option value=\"\(kind.code)\"\(" selected", if: kind.code == chosen)>\(name)</option>"
        }
        let first: HTML = "<option value=\"\">\(visit(Self.asNamed))</option>"
        return row("kind", CommonWords.card, "<select id=\"kind\" name=\"kind\">\(first)\(options)</select>", visit)
    }

    private func row(_ id: String, _ label: Labels, _ answer: HTML, margin: HTML = .empty, _ visit: Visit) -> HTML {
        let name: HTML = "<label class=\"name\" for=\"\(id)\">\(visit(label))</label>"
        let notes: HTML = "<div class=\"margin\">\(margin)</div>"
        let isWrong = !margin.isEmpty
        let parts: HTML = "\(name)<div class=\"answer\">\(answer)</div>\(notes, if: isWrong)"
        return "<div class=\"row\(" wrong", if: isWrong)\">\(parts)</div>"
    }

    /// Returns the officer's imports of the last day.
    private func recent(_ words: ClerkWords) -> HTML {
        let visit = words.visit
        let runs = visit.imports.all(for: visit)
        guard !runs.isEmpty else { return .empty }
        let lines = runs.map { run -> HTML in
            let present = run.present
            let link: HTML = "<a href=\"\(visit.link("import/" + run.key))\">\(run.fileName)</a>"
            let refused = visit(ImportReport.refused) + ": " + visit.number(present.refusedCount)
            return "<li>\(link) <span class=\"hint\">\(visit.moment(run.since)), \(refused)</span></li>"
        }
        let title: HTML = "<h2>\(visit(Self.recentTitle))</h2>"
        return "<section class=\"panel part\">\(title)<ul class=\"plain\">\(lines)</ul></section>"
    }

    /// Returns what a file should look like, with an empty table for each kind.
    private func help(_ visit: Visit) -> HTML {
        let kinds = visit.catalogue.edition(on: visit.today).kinds
        let options: [HTML] = kinds.map { kind in
            "<option value=\"\(kind.code)\">\(kind.code) \(visit(kind.labels).capitalizedFirst)</option>"
        }
        let label: HTML = "<label for=\"table\">\(visit(Self.table))</label>"
        let select: HTML = "<div>\(label)<select id=\"table\" name=\"table\">\(options)</select></div>"
        let button: HTML = "<button class=\"button\">\(visit(Self.download))</button>"
        let form: HTML = "<form class=\"ask-line\" action=\"\(visit.link(path))\">\(select)\(button)</form>"
        let text: HTML = "<h2>\(visit(Self.howTitle))</h2><p>\(visit(Self.how))</p>"
        return "<section class=\"panel part\">\(text)\(form)</section>"
    }
}

extension ImportPage {
    static let title = Labels(en: "Import a file", kk: "Файлдан енгізу", ru: "Загрузить файл")
    private static let meaning = Labels(
        en: "Valid rows are registered immediately. You can correct the others here, or upload the file again later.",
        kk: "Дұрыс жолдар бірден тіркеледі. Қалғандарын осында түзетуге не сол файлды кейін қайта жүктеуге болады.",
        ru: "Верные строки регистрируются сразу. Остальные можно исправить здесь или позже загрузить тот же файл снова."
    )
    private static let file = Labels(en: "File", kk: "Файл", ru: "Файл")
    private static let formats = Labels(
        en: "workbook (.xlsx, .ods), CSV or JSON", kk: "Excel кітабы (.xlsx, .ods), CSV не JSON",
        ru: "книга (.xlsx, .ods), CSV или JSON")
    private static let asNamed = Labels(
        en: "As specified in the file", kk: "Файлда көрсетілгендей", ru: "Как указано в файле")
    private static let load = Labels(en: "Import", kk: "Енгізу", ru: "Загрузить")
    private static let check = Labels(en: "Check only", kk: "Тек тексеру", ru: "Только проверить")
    private static let notLoaded = Labels(
        en: "Nothing was registered.", kk: "Ештеңе тіркелген жоқ.", ru: "Ничего не зарегистрировано.")
    private static let recentTitle = Labels(en: "Today's imports", kk: "Бүгінгі енгізулер", ru: "Загрузки за сутки")
    private static let howTitle = Labels(
        en: "What the file should look like", kk: "Файл қандай болуы керек", ru: "Как должен выглядеть файл")
    private static let how = Labels(
        en: "Put one card in each row, below a header row with the field names. The template includes an example.",
        kk: "Әр жолда бір карточка, үстінде өріс атаулары. Бос кестеде олар дайын, тізімдері мен мысалы да бар.",
        ru: "Одна карточка в строке, сверху названия полей. В пустой таблице есть названия, списки и пример.")
    private static let table = Labels(en: "Template for", kk: "Бос кесте", ru: "Пустая таблица для")
    private static let download = Labels(en: "Download", kk: "Жүктеп алу", ru: "Скачать")
}

extension FileProblem {
    fileprivate static let fileMissing = FileProblem(
        Labels(
            en: "No file is chosen, or it is empty.", kk: "Файл таңдалмаған не бос.", ru: "Файл не выбран или пуст."),
        remedy: Labels(en: "Choose a file.", kk: "Файлды таңдаңыз.", ru: "Выберите файл."))
}
