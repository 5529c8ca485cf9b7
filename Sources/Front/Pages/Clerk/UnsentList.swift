import Contract
import Law

/// Forms that the officer has begun and not sent: each with its end, a link to go on, and a button to delete it.
struct UnsentList {
    let words: ClerkWords

    /// Name of the button that deletes a form. Its value is the number of the form.
    static let discard = "discard"

    private var visit: Visit { words.visit }

    var panel: HTML {
        let forms = visit.unsent.forms(of: visit)
        let notes = [
            visit.unsent.loss(of: visit).map { visit(Self.deleted) + " " + visit.moment($0) + "." },
            visit.unsent.lacksEarlierForms ? visit(Self.unread) : nil,
            forms.allSatisfy(\.isOnDisk) ? nil : visit(Self.unwritten),
            forms.count < UnsentForms.formsMost ? nil : "\(visit(Self.full)) \(UnsentForms.formsMost).",
        ].compactMap { note -> HTML? in note.map { "<p class=\"note\">\($0)</p>" } }
        guard !forms.isEmpty || !notes.isEmpty else { return .empty }
        let table = words.table(
            visit(Self.title), [Self.form, Self.changed, Self.until, CommonWords.nextStep], forms.map { row($0) })
        return "<div class=\"panel part\">\(table, if: !forms.isEmpty)\(notes)</div>"
    }

    private func row(_ form: UnsentForms.Form) -> HTML {
        let title = name(of: form)
        let subject = number(of: form)
        let link: HTML = "<a href=\"\(visit.link(form.address))\">\(title)</a>"
        let hint: HTML = "<span class=\"hint\">\(subject)</span>"
        let about: HTML = "<span class=\"hidden\">: \(title) \(subject)</span>"
        let open: HTML =
            "<button class=\"button small\" name=\"\(Self.discard)\" value=\"\(String(form.number))\">"
        let button: HTML = "\(open)\(visit(Self.delete))\(about)</button>"
        let end = form.isOnDisk ? visit.moment(form.until) : visit(Self.untilStop)
        let times: HTML = "<td>\(visit.moment(form.since))</td><td>\(end)</td>"
        return "<tr><th scope=\"row\">\(link) \(hint)</th>\(times)<td>\(visit.form(to: "", button))</td></tr>"
    }

    private func name(of form: UnsentForms.Form) -> String {
        let card = words.form(of: form.kind)
        return switch parts(form).last {
        case "correct": visit(CorrectRecord.title)
        case "cancel": visit(CancelRecord.title)
        case "restore": visit(CancelRecord.restoringTitle)
        case "zero": visit(ZeroReport.title) + ": " + card
        default: card
        }
    }

    private func parts(_ form: UnsentForms.Form) -> [String] { form.path.split(separator: "/").map(String.init) }

    /// Returns the number of the record or of the case that the form is about; empty if it has none yet.
    private func number(of form: UnsentForms.Form) -> String {
        let parts = parts(form)
        switch parts.first {
        case "records": return parts.dropFirst().dropLast().joined(separator: "/")
        case "proceedings": return parts.dropFirst().joined(separator: "/")
        default:
            let field = words.edition(of: form.kind).kind(form.kind)?.field(role: .caseNumber)
            return field.map { form.typed[$0.path] } ?? ""
        }
    }

    private static let title = Labels(
        en: "Drafts", kk: "Басталған, бірақ жіберілмеген", ru: "Начатые, но не отправленные")
    private static let form = Labels(en: "Form", kk: "Нысан", ru: "Форма")
    private static let changed = Labels(en: "Last change", kk: "Соңғы өзгеріс", ru: "Последнее изменение")
    private static let until = Labels(en: "Kept until", kk: "Сақталу мерзімі", ru: "Хранится до")
    private static let delete = Labels(en: "Delete", kk: "Өшіру", ru: "Удалить")
    private static let full = Labels(
        en: "No more drafts can be saved until you submit or delete one of these. The limit is",
        kk: "Біреуін жібермейінше не өшірмейінше, жаңа нысан сақталмайды. Шегі:",
        ru: "Новые формы не сохраняются, пока вы не отправите или не удалите одну из этих. Предел:")
    private static let untilStop = Labels(en: "the node stops", kk: "торап тоқтағанша", ru: "остановки узла")
    private static let unread = Labels(
        en: "Drafts from before the node's last start cannot be read. Ask the operator to check the disk.",
        kk: "Торап соңғы рет қосылғанға дейін басталған нысандар оқылмайды. Оператордан дискіні тексеруді сұраңыз.",
        ru: "Формы, начатые до последнего запуска узла, не читаются. Попросите оператора проверить диск.")
    static let unwritten = Labels(
        en: "Your draft could not be saved to disk and will be lost if the node stops. Tell the node's operator.",
        kk: "Енгізгеніңіз дискіге жазылмады, торап тоқтаса, ол жоғалады. Торап операторына хабарлаңыз.",
        ru: "Введённое не записано на диск и пропадёт при остановке узла. Сообщите оператору узла.")
    private static let deleted = Labels(
        en: "Personal details and texts were removed from drafts, because a person's data were blocked or destroyed:",
        kk: "Біреудің деректері бұғатталды не жойылды, сондықтан басталған нысандардан адамдар мен мәтіндер өшірілді:",
        ru: "Чьи-то данные заблокированы или уничтожены, поэтому из начатых форм удалены лица и свободные тексты:")
}
