import Contract
import Law
import Sheets

/// Content of an import's page: progress, result, and reasons for refused rows.
struct ImportReport {
    let visit: Visit
    let run: ImportRun
    let present: ImportRun.Progress
    /// Form for one refused row; nil if there is none.
    var repair: RowRepair?

    private static let rowsMost = 100
    private static let reasonsMost = 10

    private var words: ClerkWords { ClerkWords(visit) }

    func reply() -> PageReply {
        let hasErrors = !present.isRunning && !present.refused.isEmpty
        let refused = visit(Self.refused) + ": " + visit.number(present.refusedCount)
        let head = words.head(
            hasErrors ? refused : state, over: visit(ImportPage.title) + " · " + run.fileName,
            below: hasErrors ? "<p role=\"alert\">\(state)</p>" : .empty)
        let isWaiting: HTML = present.isRunning ? " data-wait" : .empty
        let top: HTML = "<div id=\"progress\"\(isWaiting)>\(sums)\(bar)</div>"
        let rest: HTML =
            present.isRunning
            ? .empty
            : "\(trouble)\(nextStep)\(repair?.section(hasSimilarRows: hasSimilarRows) ?? .empty)\(reasons)\(rows)"
        return .page(
            title: run.fileName, "\(head)<div class=\"wide\">\(top)\(held)\(remarks)\(skipped)\(rest)</div>",
            status: repair?.isRefused == true ? 422 : 200)
    }

    /// True if other refused rows have an error of the row that is being repaired.
    private var hasSimilarRows: Bool {
        guard let row = repair?.row else { return false }
        return present.refused.values.contains { $0.place != row.place && !$0.problems(sharedWith: row).isEmpty }
    }

    // MARK: Progress

    /// True for a checked file of which a registration would skip a part.
    private var awaitsConsent: Bool {
        run.isCheck && !run.remarks.omissions(skippedSheets: run.skippedSheets).isEmpty
    }

    private var state: String {
        if present.isRunning { return visit(Self.running) }
        if present.taken > 0 { return visit(Self.taken) }
        if present.trouble != nil { return visit(Self.stopped) }
        if awaitsConsent { return visit(Self.partlySkipped) }
        if run.isCheck { return visit(present.refused.isEmpty ? Self.allSound : Self.someWrong) }
        return visit(present.refused.isEmpty ? Self.complete : Self.someRefused)
    }

    private var sums: HTML {
        let first = run.isCheck ? sum(Self.sound, present.sound) : sum(Self.registered, present.registered)
        let repeated = run.isCheck ? .empty : sum(Self.repeated, present.repeated)
        let parts: HTML = "\(first)\(repeated)\(sum(Self.refused, present.refusedCount))"
        return "<div class=\"panel\"><dl class=\"sums\">\(parts)</dl></div>"
    }

    private func sum(_ label: Labels, _ count: Int) -> HTML {
        "<div><dt>\(visit(label))</dt><dd>\(visit.number(count))</dd></div>"
    }

    private var bar: HTML {
        guard present.isRunning else { return .empty }
        let text = visit.number(present.answered) + " / " + visit.number(run.rowCount)
        let progress: HTML =
            "<progress max=\"\(run.rowCount)\" value=\"\(present.answered)\" aria-label=\"\(text)\"></progress>"
        let again: HTML = "<a href=\"\(visit.link(visit.path))\">\(visit(Self.refresh))</a>"
        return "<p class=\"note\">\(progress) \(text) \(again)</p>"
    }

    /// Rules that hold accepted rows, each with the first lines that it holds.
    private var held: HTML {
        guard !present.isRunning, !present.held.isEmpty else { return .empty }
        let holds = present.held.sorted { $0.key < $1.key }.flatMap { _, row in row.holds.map { ($0, row.source) } }
        let rules = Dictionary(grouping: holds) { "\($0.0.code) \($0.0.holds ?? "")" }.sorted { $0.key < $1.key }
        let lines = rules.map { _, rows -> HTML in
            let problem = rows[0].0
            let text = PlainWords(visit, about: [run.kind].compactMap(\.self)).sentences(of: words.translated(problem))
            let places = rows.prefix(Self.reasonsMost).map { visit($0.1.words) }.joined(separator: ", ")
            return """
                <p class="remark warn"><b>\(places)\(" …", if: rows.count > Self.reasonsMost):</b> \(text) \
                \(HeldWords.consequence(problem.holds, visit)) <code>\(problem.code)</code></p>
                """
        }
        let link: HTML = "<p><a href=\"\(visit.link(HeldPage.address))\">\(visit(HeldPage.title))</a></p>"
        let title: HTML = "<h2>\(visit(HeldWords.held)): \(visit.number(present.held.count))</h2>"
        return "<section class=\"panel part\">\(title)\(lines)\(link, if: !run.isCheck)</section>"
    }

    private var trouble: HTML {
        guard let problem = present.trouble else { return .empty }
        let safe: HTML = "<p>\(visit(Self.safe))</p>"
        return "<div class=\"notice bad\" role=\"alert\">\(safe)\(Refusal(problem, visit).reason)</div>"
    }

    // MARK: What to do next

    private var nextStep: HTML {
        var parts: [HTML] = []
        let hasRows = present.taken == 0
        if hasRows, run.isCheck, present.sound > 0 {
            parts.append(button("register", awaitsConsent ? Self.registerRest : Self.registerSound, isFirst: true))
        }
        if hasRows, present.trouble != nil { parts.append(button("again", Self.goOn, isFirst: true)) }
        if !run.isCheck, present.trouble == nil, present.refused.count > 1 {
            parts.append(button("again", Self.sendAgain, isFirst: false))
        }
        if !present.refused.isEmpty { parts.append(download(Self.refusedFile, Self.downloadRefused)) }
        if !present.numbers.isEmpty { parts.append(download(Self.numbersFile, Self.downloadNumbers)) }
        parts.append("<a href=\"\(visit.link("import"))\">\(visit(Self.another))</a>")
        return "<div class=\"acts\">\(parts)</div>"
    }

    private func button(_ act: String, _ label: Labels, isFirst: Bool) -> HTML {
        let classes = isFirst ? "button first" : "button"
        return visit.form(
            to: visit.path, "<button class=\"\(classes)\" name=\"do\" value=\"\(act)\">\(visit(label))</button>")
    }

    private func download(_ file: String, _ label: Labels) -> HTML {
        let address = visit.link(ClerkWords.path(visit.path, ["file": file]))
        return "<a class=\"button\" href=\"\(address)\">\(visit(label))</a>"
    }

    /// Remarks about the table: parts that were left out, and texts that were read by their meaning.
    private var remarks: HTML {
        let lines: [HTML] = run.remarks.sentences(in: visit.language).map { "<li>\($0)</li>" }
        return lines.isEmpty ? .empty : "<section class=\"panel part\"><ul class=\"plain\">\(lines)</ul></section>"
    }

    private var skipped: HTML {
        guard !run.skippedSheets.isEmpty else { return .empty }
        return "<p class=\"note\">\(visit(Self.skippedSheets)) \(run.skippedSheets.joined(separator: ", "))</p>"
    }
}

// MARK: Refused rows

extension ImportReport {
    private struct Reason: Hashable {
        var code: String
        var field: String
    }

    /// Returns the most frequent reasons for refused rows.
    private var reasons: HTML {
        let problems = present.refusedInOrder.flatMap(\.problems)
        let groups = Dictionary(grouping: problems) { Reason(code: $0.code, field: $0.field) }
        guard groups.count > 1 || problems.count > 3 else { return .empty }
        let sorted = groups.sorted { ($1.value.count, $0.key.code) < ($0.value.count, $1.key.code) }
        let lines = sorted.prefix(Self.reasonsMost).map { reason, found -> HTML in
            let text = plain.sentences(of: found[0])
            let name: HTML = "<b>\(fieldName(reason.field))</b>"
            return "<li>\(visit.number(found.count)) × \(name) \(text) <code>\(reason.code)</code></li>"
        }
        let title: HTML = "<h2>\(visit(Self.reasonsTitle))</h2>"
        return "<section class=\"panel part\">\(title)<ul class=\"plain\">\(lines)</ul></section>"
    }

    private var plain: PlainWords { PlainWords(visit, about: [run.kind].compactMap(\.self)) }

    private func fieldName(_ path: String) -> String {
        let edition = visit.catalogue.edition(on: visit.today)
        let own = run.kind.flatMap { edition.kind($0) }?.fieldLabels(at: path)
        let labels = own ?? edition.kinds.lazy.compactMap { $0.fieldLabels(at: path) }.first
        return labels.map { visit($0).capitalizedFirst } ?? path
    }

    private var rows: HTML {
        let refused = present.refusedInOrder
        guard refused.count > 1 || repair == nil, !refused.isEmpty else { return .empty }
        let lines = refused.prefix(Self.rowsMost).map(row)
        let table = words.table(visit(Self.refused), [CommonWords.line, Self.why, CommonWords.nextStep], lines)
        let more: HTML = "<p class=\"note\">\(visit(Self.rowsFollow))</p>"
        let isCut = refused.count > Self.rowsMost
        return "<div class=\"panel part\">\(table)\(more, if: isCut)</div>"
    }

    private func row(_ row: ImportFile.Row) -> HTML {
        let texts = row.problems.map { problem -> HTML in
            let name: HTML = "<b>\(fieldName(problem.field))</b>"
            return "<li>\(name) \(plain.sentence(problem.message)) <code>\(problem.code)</code></li>"
        }
        let address = visit.link(ClerkWords.path(visit.path, ["row": String(row.place)])) + "#repair"
        let line = visit(row.source.words)
        let about: HTML = "<span class=\"hidden\">: \(visit(CommonWords.line)) \(line)</span>"
        let link: HTML = "<a href=\"\(address)\">\(visit(Self.repairRow))\(about)</a>"
        let act: HTML = "<td>\(link, if: !run.isCheck)</td>"
        return "<tr><th scope=\"row\">\(line)</th><td><ul class=\"plain\">\(texts)</ul></td>\(act)</tr>"
    }
}

extension ImportReport {
    static let refusedFile = "refused"
    static let numbersFile = "numbers"

    private static let running = Labels(
        en: "The file is being registered. The import continues if you leave this page.",
        kk: "Файл тіркелуде. Бұл беттен кетуге болады: жұмыс жалғаса береді.",
        ru: "Файл регистрируется. Можно уйти с этой страницы: работа продолжится.")
    private static let stopped = Labels(
        en: "The import has stopped before the end of the file.", kk: "Енгізу файлдың соңына жетпей тоқтады.",
        ru: "Загрузка остановилась, не дойдя до конца файла.")
    private static let taken = Labels(
        en: "Personal data were blocked or destroyed, so the pending rows were deleted. Upload the same file again.",
        kk: "Дербес деректер бұғатталды не жойылды, сондықтан күтіп тұрған жолдар өшірілді. Файлды қайта жүктеңіз.",
        ru: "Персональные данные заблокированы или уничтожены, поэтому ждавшие строки удалены. Загрузите файл снова.")
    private static let safe = Labels(
        en: "All registered rows are safe. Continue when the problem is fixed, or upload the same file again.",
        kk: "Тіркелген жолдар сақтаулы. Себебі жойылған соң жалғастырыңыз не сол файлды қайта жүктеңіз.",
        ru:
            "Зарегистрированное сохранено. Продолжите, когда причина исчезнет, или загрузите файл снова."
    )
    private static let complete = Labels(
        en: "Every row of the file is registered.", kk: "Файлдың барлық жолы тіркелді.",
        ru: "Все строки файла зарегистрированы.")
    private static let someRefused = Labels(
        en: "These rows are not registered. You can correct them here until tomorrow.",
        kk: "Бұл жолдар тіркелмеді. Олар ертеңге дейін осында түзетуді күтеді.",
        ru: "Эти строки не зарегистрированы. Они до завтра ждут здесь исправления.")
    private static let allSound = Labels(
        en: "All rows are correct. Nothing is registered yet.", kk: "Барлық жол дұрыс. Әзірге ештеңе тіркелген жоқ.",
        ru: "Все строки верны. Пока ничего не зарегистрировано.")
    private static let someWrong = Labels(
        en: "Some rows have errors. Nothing is registered yet.",
        kk: "Кейбір жолда қате бар. Әзірге ештеңе тіркелген жоқ.",
        ru: "В некоторых строках ошибки. Пока ничего не зарегистрировано.")
    private static let registered = Labels(en: "Registered", kk: "Тіркелді", ru: "Зарегистрировано")
    private static let repeated = Labels(
        en: "Already registered", kk: "Бұрын тіркелген", ru: "Зарегистрировано раньше")
    private static let sound = Labels(en: "Correct", kk: "Дұрыс", ru: "Верно")
    static let refused = Labels(en: "Rejected rows", kk: "Қабылданбаған жолдар", ru: "Отклонённые строки")
    private static let refresh = Labels(en: "Refresh", kk: "Жаңарту", ru: "Обновить")
    private static let registerSound = Labels(
        en: "Register the valid rows", kk: "Дұрыс жолдарды тіркеу", ru: "Зарегистрировать верные строки")
    private static let partlySkipped = Labels(
        en: "Nothing was registered, because parts of the file would be skipped",
        kk: "Ештеңе тіркелген жоқ, өйткені файлдың кей бөліктері алынбай қалар еді",
        ru: "Ничего не зарегистрировано, потому что части файла были бы пропущены")
    private static let registerRest = Labels(
        en: "Skip these parts and register", kk: "Осы бөліктерсіз тіркеу", ru: "Зарегистрировать без этих частей")
    private static let goOn = Labels(en: "Continue", kk: "Жалғастыру", ru: "Продолжить")
    private static let sendAgain = Labels(
        en: "Retry the rejected rows", kk: "Қабылданбағандарын қайта жіберу", ru: "Отправить отклонённые ещё раз")
    private static let downloadRefused = Labels(
        en: "Download rejected rows (Excel)", kk: "Қабылданбағандарын жүктеп алу (Excel)",
        ru: "Скачать отклонённые (Excel)")
    private static let downloadNumbers = Labels(
        en: "Download numbers (CSV)", kk: "Нөмірлерді жүктеп алу (CSV)", ru: "Скачать номера (CSV)")
    private static let another = Labels(en: "Another file", kk: "Басқа файл", ru: "Другой файл")
    private static let skippedSheets = Labels(
        en: "These sheets were skipped, because they are hidden or have no header row:",
        kk: "Мына парақтар оқылмады, себебі олар жасырын не өріс атаулары жоқ:",
        ru: "Эти листы не прочитаны: они скрыты или в них нет названий полей:")
    private static let reasonsTitle = Labels(
        en: "Most frequent errors", kk: "Ең жиі қателер", ru: "Самые частые ошибки")
    private static let why = Labels(en: "Errors", kk: "Қателер", ru: "Ошибки")
    private static let repairRow = Labels(en: "Correct", kk: "Түзету", ru: "Исправить")
    private static let rowsFollow = Labels(
        en: "More rows appear when you have corrected or skipped these. The workbook contains all of them.",
        kk: "Осылар түзетілген соң қалғандары көрсетіледі. Excel кітабында бәрі бар.",
        ru: "Остальные появятся, когда эти будут исправлены. В книге есть все.")
}
