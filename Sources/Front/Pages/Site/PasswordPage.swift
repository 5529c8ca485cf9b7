import Contract
import Law

/// Draws a new password for the officer who asks.
struct PasswordPage: Page {
    let path = "password"
    let operations = [Contract.Operation.resetOwnPassword]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        .page(title: visit(Self.title), page(AuditedReadForm(visit: visit)))
    }

    /// The old password and the sessions of the officer end. So the answer is on this page and not behind a redirect.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        do throws(ProblemAnswer) {
            let answer: OfficerSecretsAnswer = try await visit.node.ask(
                .resetOwnPassword, body: OwnPassword.given(visit))
            return .page(title: visit(Self.title), issued(answer.password ?? "", visit))
        } catch {
            let form = AuditedReadForm(
                visit: OwnPassword.removed(from: visit), problems: [AuditedReadProblem(error, visit)])
            return .page(title: visit(Self.title), page(form), status: error.status)
        }
    }

    private func page(_ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let content: HTML = """
            <div class="sheet"><section>\(OwnPassword.rows(form))</section>\
            <div class="bar"><button class="button first">\(visit(Self.title))</button></div></div>
            """
        return """
            \(AuditedReadText.head(visit(Self.title), "\(visit(Self.meaning))"))<div class="wide">\(form.summary)\
            \(visit.form(to: path, content))</div>
            """
    }

    private func issued(_ password: String, _ visit: Visit) -> HTML {
        """
        \(AuditedReadText.head(visit(Self.title), ""))<div class="wide"><section class="panel" role="status">\
        <dl class="given"><dt>\(visit.name(of: .member, "password"))</dt><dd>\(password)</dd></dl>\
        <p class="remark warn">\(visit(Self.onlyNow))</p>\
        <p><a href="\(visit.link("sign-in"))">\(visit(SignInPage.title))</a></p></section></div>
        """
    }

    static let title = Labels(en: "Get a new password", kk: "Жаңа құпиясөз алу", ru: "Получить новый пароль")
    private static let meaning = Labels(
        en: """
            Esep generates the new password, revokes the old one and ends your sessions. Your authenticator is \
            unchanged.
            """,
        kk:
            "Құпиясөзді бағдарлама таңдайды. Ескісі мен сеанстарыңыз жарамсыз болады. Аутентификатор өзгермейді.",
        ru: "Пароль выбирает программа. Старый пароль и ваши сеансы перестанут действовать. Аутентификатор прежний.")
    private static let onlyNow = Labels(
        en: "The password is never shown again. Write it down before you leave this page.",
        kk: "Құпиясөз қайта көрсетілмейді. Беттен шықпай тұрып жазып алыңыз.",
        ru: "Пароль больше не будет показан. Запишите его, прежде чем покинуть страницу.")
}
