import Contract
import Law

/// Editions of the catalogue with their files. A supervisor enacts a new one, to which another supervisor agrees.
struct EditionsPage: Page {
    let path = "help/editions"
    let operations: [Contract.Operation] = [.listEditions, .showEdition]
    let formOperations = [Contract.Operation.enactEdition]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard let day = visit.query["at"] else {
            return .page(title: visit(Self.title), try await page(AuditedReadForm(visit: visit)))
        }
        let edition: EditionFilesAnswer = try await visit.node.ask(.showEdition, query: ["at": day])
        guard let name = visit.query["file"] else {
            return .page(title: visit(Self.title), Self.filePage(of: edition, visit))
        }
        guard let file = edition.files.first(where: { $0.name == name }) else { throw .noSuchPage(visit) }
        return .file(name: name, type: "application/json", Array(file.text.utf8))
    }

    /// Enacts an edition that has the submitted files, and all others of the edition before it.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        do throws(ProblemAnswer) {
            let _: EditionAnswer = try await visit.node.ask(.enactEdition, body: try await Self.request(visit))
            return .redirect(visit.link(path))
        } catch {
            if let waiting = ApprovalsPage.waiting(error, visit) { return waiting }
            let form = AuditedReadForm(visit: visit, problems: [AuditedReadProblem(error, visit)])
            return .page(title: visit(Self.title), try await page(form), status: error.status)
        }
    }

    private static func request(_ visit: Visit) async throws(ProblemAnswer) -> EditionEnactRequest {
        guard let from = Day(written: visit.field("from")) else {
            throw ActRows.missing("from", AuditedReadWords.wrongDay)
        }
        let act = try ActRows.act(visit)
        let changed = try submitted(visit)
        let before: EditionFilesAnswer = try await visit.node.ask(.showEdition, query: ["at": from.text])
        var files = Dictionary(before.files.map { ($0.name, $0.text) }) { first, _ in first }
        // This file names the first day and the act of the edition before.
        files["edition.json"] = nil
        for file in changed { files[file.name] = file.text }
        return EditionEnactRequest(
            from: from.text, files: files.sorted { $0.key < $1.key }.map { EditionFile(name: $0.key, text: $0.value) },
            act: act)
    }

    /// Returns the submitted files without a byte order mark. A wrong byte must not become another letter of the law.
    private static func submitted(_ visit: Visit) throws(ProblemAnswer) -> [EditionFile] {
        var files: [EditionFile] = []
        for field in visit.form where field.name == "files" {
            guard let file = field.file, !file.bytes.isEmpty else { continue }
            let bytes = file.bytes.dropFirst(TextDecoder.markLength(of: file.bytes))
            guard let text = String(validating: bytes, as: UTF8.self) else { throw ActRows.missing("files", notUTF8) }
            files.append(EditionFile(name: file.name, text: text))
        }
        guard !files.isEmpty else { throw ActRows.missing("files", noFile) }
        return files
    }

    // MARK: Parts of the page

    private func page(_ form: AuditedReadForm) async throws(ProblemAnswer) -> HTML {
        let visit = form.visit
        let editions: [EditionAnswer] = try await visit.node.list(.listEditions)
        let rows: [HTML] = editions.map { one in
            let act = one.act.map { $0 + ", " + visit.day(one.date ?? "") } ?? visit(Self.ofProgram)
            let address = visit.link(path) + "?at=" + one.from
            return """
                <tr><th scope="row">\(visit.day(one.from))</th><td>\(act)</td>\
                <td><a href="\(address)">\(visit(Self.files))</a></td></tr>
                """
        }
        let content: HTML = """
            <div class="sheet"><section><h2>\(visit(Self.enact))</h2>\
            \(form.day("from", Self.from, isOptional: false))\
            \(form.file("files", Self.changed, isOptional: false, more: " accept=\".json\" multiple"))\
            \(ActRows.html(form))</section>\
            <div class="bar"><button class="button first">\(visit(Self.enact))</button></div></div>
            """
        let table = AuditedReadText.table(visit(Self.title), [Self.from, Self.enactedBy, nil], rows, visit)
        return """
            \(AuditedReadText.head(visit(Self.title), "\(visit(Self.meaning))"))<div class="wide stack">\(form.summary)\
            <div class="panel">\(table)</div>\
            \(visit.form(to: path, sendsFiles: true, content), if: visit.may(.enactEdition))</div>
            """
    }

    private static func filePage(of edition: EditionFilesAnswer, _ visit: Visit) -> HTML {
        let links: [HTML] = edition.files.map { file in
            let path = ClerkWords.path("help/editions", ["at": edition.from, "file": file.name])
            let name = EditionWords(file: file.name, place: [], visit).place
            return "<li><a href=\"\(visit.link(path))\">\(file.name)</a> \(name)</li>"
        }
        return """
            \(AuditedReadText.head(visit(title) + ": " + visit.day(edition.from), ""))\
            <div class="wide"><div class="panel">\
            <ul class="plain">\(links)</ul></div></div>
            """
    }
}

extension EditionsPage {
    static let title = Labels(en: "Editions of the rules", kk: "Қағидалар редакциялары", ru: "Редакции правил")
    private static let meaning = Labels(
        en: "A document is validated against the edition in force on its date. An edition in force never changes.",
        kk: "Құжат өз күніндегі редакция бойынша тексеріледі. Қолданыстағы редакция ешқашан өзгермейді.",
        ru: "Документ проверяется по редакции, действовавшей на его дату. Введённая редакция не меняется.")
    private static let from = Labels(en: "In force from", kk: "Қолданыла бастайтын күні", ru: "Действует с")
    private static let enactedBy = Labels(en: "Order", kk: "Акт", ru: "Акт")
    private static let files = Labels(en: "Files", kk: "Файлдары", ru: "Файлы")
    private static let ofProgram = Labels(
        en: "built in", kk: "бағдарламамен бірге келген", ru: "поставлена с программой")
    private static let enact = Labels(
        en: "Enact a new edition", kk: "Жаңа редакцияны қолданысқа енгізу", ru: "Ввести новую редакцию")
    private static let changed = Labels(
        en: "Changed files. All others stay as they are", kk: "Өзгерген файлдар. Қалғандары сол күйінде қалады",
        ru: "Изменённые файлы. Остальные остаются прежними")
    private static let noFile = Labels(
        en: "Choose the changed files.", kk: "Өзгерген файлдарды таңдаңыз.", ru: "Выберите изменённые файлы.")
    private static let notUTF8 = Labels(
        en: "A file is not UTF-8. Save it as UTF-8, and choose the files again.",
        kk: "Бір файл UTF-8 емес. Оны UTF-8 түрінде сақтап, файлдарды қайта таңдаңыз.",
        ru: "Один из файлов не в UTF-8. Сохраните его как UTF-8 и выберите файлы снова.")
}
