import Contract
import Law

extension Page {
    /// Shows the page or carries out its form. If that is not possible, the reply says why.
    package func reply(to visit: Visit, isForm: Bool) async -> PageReply {
        let obstacle = isForm ? nil : FormObstacle(to: operations, visit)
        // A cached answer needs no other node.
        if let obstacle, visit.query["answer"] == nil, !obstacle.leavesOwnData(of: operations) {
            return obstacle.page(visit)
        }
        var visit = visit
        // A refused form must come back with its entries, also if the connection has ended since it was shown.
        if isForm { visit.centre = CentreAccess() }
        do throws(ProblemAnswer) {
            return try await isForm ? act(visit) : show(visit)
        } catch {
            let mayPass = (502...504).contains(error.status) || error.status == 401
            if mayPass, let obstacle { return obstacle.page(visit) }
            // A page about one record needs the centre only if this territory lacks the record.
            if error.status == 401, let late = FormObstacle(forwarding: operations, visit) { return late.page(visit) }
            let repetition = isForm && mayPass ? RepeatedForm.html(visit) : .empty
            return .page(
                title: ProblemText(error).title[visit.language],
                ProblemText.page(error, in: visit.language) + repetition, status: error.status)
        }
    }
}

/// Submitted form whose page cannot be shown without the centre. The entries stay in the browser, not at the node.
private enum RepeatedForm {
    static func html(_ visit: Visit) -> HTML {
        let fields = OwnPassword.removed(from: visit).form.filter { $0.file == nil }
        let content: HTML = """
            \(fields.map { AuditedReadForm.hidden($0.name, $0.text) })<p>\(visit(kept))</p>\
            <p class="after"><button class="button first">\(visit(send))</button></p>
            """
        let form = visit.form(to: ClerkWords(visit).here, content)
        return "<div class=\"wide\"><div class=\"panel\">\(form)</div></div>"
    }

    private static let kept = Labels(
        en: """
            Keep this page open: it has your entries, except files and passwords. The request may have been carried \
            out, so check that before you send it again.
            """,
        kk: """
            Бұл бетті жаппаңыз: онда файлдар мен құпиясөздерден басқа енгізгеніңіз сақталған. Сұрау орындалған болуы \
            мүмкін, сондықтан қайта жібермес бұрын тексеріңіз.
            """,
        ru: """
            Не закрывайте эту страницу: в ней сохранено введённое, кроме файлов и паролей. Запрос мог быть выполнен, \
            поэтому проверьте это перед повторной отправкой.
            """)
    private static let send = Labels(en: "Send again", kk: "Қайта жіберу", ru: "Отправить ещё раз")
}
