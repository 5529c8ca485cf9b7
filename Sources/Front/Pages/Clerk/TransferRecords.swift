import Contract
import Law

/// Gives records with their history and future entries to another territory. A trial shows the holders first.
struct TransferRecords: Page {
    let path = "records/transfer"
    let operations = [Contract.Operation.transferRecords]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        var filled = visit
        filled.form = [FormField("numbers", visit.query["number"] ?? "")]
        var result = HTML.empty
        if let key = visit.query["answer"], let kept = await visit.answers.answer(key, for: visit) {
            let isTrial = kept.field("verb") == ActRows.trial
            // After a trial, the officer sends the same form again.
            filled.form = isTrial ? kept.form : []
            result = Self.holders(kept.answer, isTrial: isTrial, visit)
        }
        return .page(title: visit(Self.title), page(AuditedReadForm(visit: filled), above: result))
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        do throws(ProblemAnswer) {
            let answer = try await visit.node.ask(
                .transferRecords, names: [:], query: [:], body: try Self.request(visit).json)
            let key = await visit.answers.keep(answer, for: visit)
            return .redirect(visit.link(path) + "?answer=" + key)
        } catch {
            let form = AuditedReadForm(visit: visit, problems: [AuditedReadProblem(error, visit)])
            return .page(title: visit(Self.title), page(form), status: error.status)
        }
    }

    private static func request(_ visit: Visit) throws(ProblemAnswer) -> RecordTransferRequest {
        guard !visit.field("to").isEmpty else { throw ActRows.missing("to", noReceiver) }
        return RecordTransferRequest(
            numbers: visit.field("numbers").split { $0.isWhitespace || $0 == "," }.map(String.init),
            to: visit.field("to"), isReleasing: visit.field("release") == "true",
            isDryRun: visit.field("verb") == ActRows.trial, act: try ActRows.act(visit))
    }

    private func page(_ form: AuditedReadForm, above: HTML = .empty) -> HTML {
        let visit = form.visit
        let present = [("", visit(Self.goesOn)), ("true", visit(Self.ends))]
        let content: HTML = """
            <div class="sheet"><section>\(form.row("numbers", Self.numbers, width: "w-n", hint: Self.numbersHint))\
            \(form.territory("to", Self.receiver, isOptional: false))\
            \(form.choice("release", Self.present, present, isOptional: false))\(ActRows.html(form))</section>\
            \(ActRows.trialBar(Self.title, visit))</div>
            """
        return """
            \(AuditedReadText.head(visit(Self.title), "\(visit(Self.meaning))"))<div class="wide stack">\(above)\
            \(form.summary)\(visit.form(to: path, content))</div>
            """
    }

    private static func holders(_ answer: JSONValue, isTrial: Bool, _ visit: Visit) -> HTML {
        func names(_ codes: [String]) -> String {
            codes.map { FormTexts.territory($0, visit) }.joined(separator: ", ")
        }
        let rows: [HTML] = ((try? RecordTransferAnswer.list(answer)) ?? []).map { one in
            """
            <tr><th scope="row">\(AuditedReadWords(visit).record(one.number))</th><td>\(names(one.before))</td>\
            <td>\(names(one.after))</td></tr>
            """
        }
        let table = AuditedReadText.table(visit(title), [CommonWords.record, before, after], rows, visit)
        let outcome = visit(isTrial ? ActRows.tried : done)
        return "<section class=\"panel\" role=\"status\"><h2>\(outcome)</h2>\(table)</section>"
    }
}

extension TransferRecords {
    static let title = Labels(
        en: "Transfer to another territory", kk: "Басқа аумаққа беру", ru: "Передать другой территории")
    private static let meaning = Labels(
        en: "The territory receives the full history of the records and all later changes.",
        kk: "Аумақ жазбалардың бүкіл тарихын және олар туралы кейін жазылатынның бәрін алады.",
        ru: "Территория получит всю историю записей и всё, что будет внесено в них позже.")
    private static let numbers = Labels(
        en: "Record numbers", kk: "Жазбалардың нөмірлері", ru: "Номера записей")
    private static let numbersHint = Labels(
        en: "Up to 1,000, separated by spaces", kk: "Мыңға дейін, арасына бос орын қойыңыз",
        ru: "До тысячи, через пробел")
    private static let receiver = Labels(en: "To the territory", kk: "Қай аумаққа", ru: "Какой территории")
    private static let noReceiver = Labels(
        en: "Choose the territory that receives the records.", kk: "Жазбаларды алатын аумақты таңдаңыз.",
        ru: "Выберите территорию, которая получит записи.")
    private static let present = Labels(
        en: "New entries for the current holders", kk: "Қазіргі аумақтарға жаңа жазбалар",
        ru: "Новые данные нынешним держателям")
    private static let goesOn = Labels(
        en: "are sent as before", kk: "бұрынғыдай жіберіледі", ru: "отправляются, как прежде")
    private static let ends = Labels(en: "are no longer sent", kk: "енді жіберілмейді", ru: "больше не отправляются")
    private static let before = Labels(en: "Holders before", kk: "Бұрын сақтаған аумақтар", ru: "Держатели до передачи")
    private static let after = Labels(
        en: "Holders afterwards", kk: "Енді сақтайтын аумақтар", ru: "Держатели после передачи")
    private static let done = Labels(en: "The records are transferred", kk: "Жазбалар берілді", ru: "Записи переданы")
}
