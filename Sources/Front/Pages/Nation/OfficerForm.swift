import Contract
import Law

/// Forms with which an operator changes officers. Each form is one verb of the request.
enum OfficerForm {
    enum Verb: String, CaseIterable {
        case add, reset, disable, token
    }

    /// Returns a folded form for each verb. A refused one is open, with its fields and problems.
    static func html(_ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let parts: [HTML] = Verb.allCases.map { verb in
            let own = form.part(id: verb.rawValue)
            let title = visit(title(of: verb))
            let content: HTML = """
                \(AuditedReadForm.hidden("verb", verb.rawValue))\(own.row("login", login, hint: loginHint))\
                \(rows(of: verb, own))\(ActRows.html(own))\
                \(OwnPassword.rows(own))\
                <button class="button first">\(title)</button>
                """
            return """
                <details class="panel" id="\(own.id)"\(" open", if: own.id == form.id)><summary>\(title)</summary>\
                \(visit.form(to: AuditedReadText.path(visit), sendsFiles: true, content))</details>
                """
        }
        return "\(parts)"
    }

    /// Returns the fields that belong to the verb. The node refuses all others.
    private static func rows(of verb: Verb, _ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        switch verb {
        case .add:
            let roles = OfficerRole.allCases.map { ($0.rawValue, visit($0.labels)) }
            return """
                \(form.row("name", name, width: "w-n"))\(form.row("post", OfficersPage.post, width: "w-n"))\
                \(form.row("body", body, width: "w-n"))\
                \(form.choice("role", OfficersPage.role, [("", "–")] + roles, isOptional: false))\
                \(form.territory("territory", CommonWords.territory))\
                \(form.row("deputy_for", replaced, isOptional: true))\(accessRows(form))
                """
        case .reset: return accessRows(form)
        case .disable: return .empty
        case .token:
            return form.row("sender", sender, hint: senderHint, isOptional: true)
                + form.day("to", lastDay, isOptional: false)
        }
    }

    private static func accessRows(_ form: AuditedReadForm) -> HTML {
        """
        \(form.day("from", firstDay))\(form.day("to", lastDay))\
        \(form.row("iin", person, hint: personHint, isOptional: true, more: " inputmode=\"numeric\""))\
        \(form.file("certificate", certificate, more: " accept=\".pem,.crt,.cer\""))
        """
    }

    // MARK: Sending

    /// Sends the change. The password goes along only if the node asks for it, because most changes need none.
    static func send(_ visit: Visit) async throws(ProblemAnswer) -> OfficerSecretsAnswer {
        var request = try request(visit)
        do throws(ProblemAnswer) {
            return try await visit.node.ask(.changeOfficer, body: request)
        } catch {
            let own = OwnPassword.given(visit)
            guard error.code == "invalid", error.field == "password", !own.password.isEmpty else { throw error }
            request.password = own.password
            request.code = own.code
            return try await visit.node.ask(.changeOfficer, body: request)
        }
    }

    private static func request(_ visit: Visit) throws(ProblemAnswer) -> OfficerChangeRequest {
        func text(_ name: String) -> String? { visit.field(name).isEmpty ? nil : visit.field(name) }
        return OfficerChangeRequest(
            verb: visit.field("verb"), login: visit.field("login"), name: text("name"), post: text("post"),
            body: text("body"), role: text("role"), territory: text("territory"), deputyFor: text("deputy_for"),
            from: try ActRows.day("from", visit), to: try ActRows.day("to", visit),
            certificate: try visit.certificate("certificate"), sender: text("sender"), iin: text("iin"),
            act: try ActRows.act(visit))
    }

    // MARK: Texts

    private static func title(of verb: Verb) -> Labels {
        switch verb {
        case .add: Labels(en: "Add an officer", kk: "Қызметкер қосу", ru: "Добавить сотрудника")
        case .reset:
            Labels(
                en: "Reset a password or re-enable an officer", kk: "Жаңа құпиясөз беру немесе қайта қосу",
                ru: "Выдать новый пароль или включить снова")
        case .disable:
            Labels(
                en: "Disable an officer", kk: "Қызметкердің рұқсатын тоқтату", ru: "Прекратить доступ сотрудника")
        case .token:
            Labels(
                en: "Issue an API token", kk: "Бағдарламаға токен беру", ru: "Выдать токен программе")
        }
    }

    private static let login = Labels(en: "Login", kk: "Логин", ru: "Логин")
    private static let loginHint = Labels(
        en: "Latin letters, digits, dots and hyphens: a.serikova",
        kk: "Латын әріптері, цифрлар, нүкте мен сызықша: a.serikova",
        ru: "Латинские буквы, цифры, точки и дефисы: a.serikova")
    private static let name = Labels(en: "Full name", kk: "Аты-жөні", ru: "ФИО")
    private static let body = Labels(en: "Office or agency", kk: "Мекеме немесе орган", ru: "Учреждение или орган")
    private static let replaced = Labels(
        en: "Login of the officer who is on leave", kk: "Демалыстағы қызметкердің логині",
        ru: "Логин сотрудника, который в отпуске")
    private static let firstDay = Labels(en: "First day", kk: "Алғашқы күні", ru: "Первый день")
    private static let lastDay = Labels(en: "Last day", kk: "Соңғы күні", ru: "Последний день")
    private static let person = Labels(en: "IIN of the officer", kk: "Қызметкердің ЖСН-і", ru: "ИИН сотрудника")
    private static let personHint = Labels(
        en: "Used to check that two officers are different persons. Nodes do not store it in plain text",
        kk: "Екі қызметкердің екі бөлек адам екенін көрсетеді. Тораптар оны ашық сақтамайды",
        ru: "Показывает, что два сотрудника – разные лица. Узлы не хранят его открыто")
    private static let certificate = Labels(
        en: "Sign-in certificate", kk: "Кіруге арналған сертификат", ru: "Сертификат для входа")
    private static let sender = Labels(en: "Sender code", kk: "Жіберушінің коды", ru: "Код отправителя")
    private static let senderHint = Labels(
        en: "Leave empty for an analyst's token, which reads only feeds and figures",
        kk: "Талдаушының токені үшін бос қалдырыңыз: ол тек деректер ағыны мен көрсеткіштерді оқиды",
        ru: "Оставьте пустым для токена аналитика: он читает только выгрузки и показатели")
}
