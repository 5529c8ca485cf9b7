import Contract
import Law
import Sheets

/// Page of one import: its progress, its result, and the repair of refused rows.
struct ImportPart: Page {
    let path = "import/{part}"
    let operations: [Contract.Operation] = [.submitDocuments]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard let run = visit.imports.run(visit.name("part"), for: visit) else { return gone(visit) }
        let present = run.present
        switch visit.query["file"] {
        case ImportReport.refusedFile?:
            return RefusedTable(rows: present.refusedInOrder, kind: run.kind, words: ClerkWords(visit)).reply()
        case ImportReport.numbersFile?: return numbers(present, visit)
        default: break
        }
        var report = ImportReport(visit: visit, run: run, present: present)
        let chosen = visit.query["row"].flatMap { Int($0) }.flatMap { present.refused[$0] }
        if !run.isCheck, !present.isRunning, let row = chosen ?? present.refusedInOrder.first {
            report.repair = RowRepair(row, kind: run.kind, isWhole: visit.query["whole"] == "true", visit: visit)
        }
        return report.reply()
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard let run = visit.imports.run(visit.name("part"), for: visit) else { return gone(visit) }
        let here = visit.link(visit.path)
        switch visit.field("do") {
        case "register" where run.isCheck && run.present.taken == 0:
            let next = visit.imports.start(run.checkedFile, kind: run.kind, isCheck: false, for: visit)
            return .redirect(visit.link("import/" + next.key))
        case "again":
            visit.imports.resume(run, for: visit)
            return .redirect(here)
        case let act:
            guard !run.isCheck, let place = RowRepair.place(in: visit), let row = run.present.refused[place] else {
                return .redirect(here)
            }
            return try await repair(row, of: run, act, visit)
        }
    }

    private func repair(
        _ row: ImportFile.Row, of run: ImportRun, _ act: String, _ visit: Visit
    ) async throws(ProblemAnswer) -> PageReply {
        let isWhole = RowRepair.isWhole(in: visit)
        var form = RowRepair(row, kind: run.kind, isWhole: isWhole, visit: visit)
        if act.contains(":") {
            form.changeElements(act)
        } else {
            let corrected: ImportFile.Row
            do throws(ProblemAnswer) {
                corrected = try form.corrected()
                if act == RowRepair.all {
                    let others = try form.mended(run.present.refusedInOrder, like: corrected, run.remarks)
                    run.replaceRefused(by: [corrected] + others)
                    visit.imports.resume(run, for: visit)
                    return .redirect(visit.link(visit.path))
                }
            } catch {
                guard !error.problems.isEmpty else { throw error }
                form.refuse(error.problems)
                return ImportReport(visit: visit, run: run, present: run.present, repair: form).reply()
            }
            let outcome = await run.send(corrected, by: ImportSender(visit, kind: run.kind))
            if case .stopped = outcome {
                // The report says why. The corrected texts stay in the form.
                form = RowRepair(corrected, kind: run.kind, isWhole: isWhole, visit: visit)
                return ImportReport(visit: visit, run: run, present: run.present, repair: form).reply()
            }
            // The next refused row is shown, so that a clerk repairs one after the other.
            guard let refused = run.present.refused[row.place] else {
                return .redirect(visit.link(visit.path) + "#repair")
            }
            form = RowRepair(refused, kind: run.kind, isWhole: isWhole, visit: visit)
            form.isRefused = true
        }
        return ImportReport(visit: visit, run: run, present: run.present, repair: form).reply()
    }

    /// Returns the number of each registered row, in the order of the file.
    private func numbers(_ present: ImportRun.Progress, _ visit: Visit) -> PageReply {
        var table = CardTable()
        let headings = [Self.line, Self.number, Self.documentID, Self.sheet]
        let width = present.numbers.contains { $0.source.sheet != nil } ? 4 : 3
        table.add(headings.prefix(width).map { visit($0) })
        for one in present.numbers.sorted(by: { $0.place < $1.place }) {
            table.add(Array([String(one.source.line), one.number, one.id, one.source.sheet ?? ""].prefix(width)))
        }
        return table.reply(name: "numbers.csv")
    }

    /// Imports are kept for a day, and lost when the node restarts.
    private func gone(_ visit: Visit) -> PageReply {
        let title = visit(Self.isGone)
        let link: HTML = "<a class=\"button first\" href=\"\(visit.link("import"))\">\(visit(ImportPage.title))</a>"
        let text: HTML = "<p>\(visit(Self.loadAgain))</p><p class=\"acts\">\(link)</p>"
        let content: HTML =
            "\(ClerkWords(visit).head(title))<div class=\"wide\"><div class=\"panel\">\(text)</div></div>"
        return .page(title: title, content, status: 404)
    }

    private static let line = Labels(en: "line", kk: "жол", ru: "строка")
    private static let number = Labels(en: "number", kk: "нөмір", ru: "номер")
    private static let documentID = Labels(en: "document id", kk: "құжат нөмірі", ru: "номер документа")
    private static let sheet = Labels(en: "sheet", kk: "парақ", ru: "лист")
    private static let isGone = Labels(
        en: "This import is no longer available", kk: "Бұл енгізу енді мұнда жоқ", ru: "Этой загрузки здесь больше нет")
    private static let loadAgain = Labels(
        en: "Its registered rows are safe. Upload the same file again to see the others: nothing is registered twice.",
        kk: "Тіркелген жолдар сақтаулы. Қалғандарын көру үшін сол файлды қайта жүктеңіз: ештеңе екі рет тіркелмейді.",
        ru:
            "Зарегистрированное сохранено. Загрузите файл снова, чтобы увидеть остальное: повторов не будет."
    )
}
