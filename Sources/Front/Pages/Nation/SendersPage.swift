import Contract
import Law

/// Register of senders with their certificates and the cards that they owe. A supervisor changes it by an act.
struct SendersPage: Page {
    let path = "senders"
    let operations = [Contract.Operation.listSenders]
    let formOperations = [Contract.Operation.registerSender, .revokeSender]
    let menu: MenuEntry? = MenuEntry(Self.name, place: 335)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        .page(title: visit(Self.name), try await page(AuditedReadForm(visit: visit)))
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        do throws(ProblemAnswer) {
            let act = try ActRows.act(visit)
            if [Self.revoke, Self.withdraw].contains(visit.field("verb")) {
                let isWhole = visit.field("verb") == Self.withdraw
                let request = SenderRevokeRequest(certificateID: nil, registration: isWhole ? true : nil, act: act)
                let _: SenderAnswer = try await visit.node.ask(
                    .revokeSender, names: ["code": visit.field("code")], body: request)
            } else {
                let _: SenderAnswer = try await visit.node.ask(.registerSender, body: try Self.request(visit, act))
            }
            return .redirect(visit.link(path))
        } catch {
            let form = AuditedReadForm(visit: visit, problems: [AuditedReadProblem(error, visit)])
            return .page(title: visit(Self.name), try await page(form), status: error.status)
        }
    }

    /// Returns the request of the form. An empty field changes nothing.
    private static func request(_ visit: Visit, _ act: ActFields) throws(ProblemAnswer) -> SenderRegisterRequest {
        func text(_ name: String) -> String? { visit.field(name).isEmpty ? nil : visit.field(name) }
        let (certificate, last) = (try visit.certificate("certificate"), try ActRows.day("to", visit))
        guard last == nil || certificate != nil else { throw ActRows.missing("certificate", noCertificate) }
        let written = text("owes")?.replacing(visit(Self.everyQuarter), with: Self.everyQuarter[.en])
        let owes = written?.split { ", ".contains($0) }.map(String.init)
        return SenderRegisterRequest(
            code: visit.field("code"), name: text("name"), certificate: certificate, to: last,
            owes: owes == [Self.nothing] ? [] : owes, territory: text("territory"), act: act)
    }

    private func page(_ form: AuditedReadForm) async throws(ProblemAnswer) -> HTML {
        let visit = form.visit
        let senders: [SenderAnswer] = try await visit.node.list(.listSenders, query: ["unregistered": "true"])
        let rows = senders.filter { $0.review != SenderAnswer.unregistered }.map { Self.row($0, visit) }
        let heads = [CommonWords.sender, Self.certificates, Self.owed, PersonalWords.act]
        let table = AuditedReadText.table(visit(Self.name), heads, rows, visit)
        let none: HTML = "<p>\(visit(Self.none))</p>"
        return """
            \(AuditedReadText.head(visit(Self.name), "\(visit(Self.meaning))"))<div class="wide">\(form.summary)\
            <div class="panel">\(rows.isEmpty ? none : table)</div>\(Self.review(senders, visit))\
            \(controls(form), if: visit.may(.registerSender))</div>
            """
    }

    /// Returns the table of the senders that no officer has registered; nothing if there are none.
    private static func review(_ senders: [SenderAnswer], _ visit: Visit) -> HTML {
        let rows: [HTML] = senders.filter { $0.review != nil }.map { sender in
            let unknown = sender.resembles.map { visit(Self.lookAlike) + " " + $0 } ?? visit(Self.unregistered)
            let state = sender.review == SenderAnswer.automatic ? visit(Self.automatic) : unknown
            let counts = [sender.cards, sender.heldCards].map { count in count.map { visit.number(Int($0)) } ?? "–" }
            return """
                <tr><th scope="row">\(sender.code)</th><td>\(state)</td><td>\(counts[0])</td><td>\(counts[1])</td></tr>
                """
        }
        guard !rows.isEmpty else { return "" }
        let heads = [CommonWords.sender, Self.registration, Self.submitted, Self.held]
        return """
            <h2>\(visit(Self.toReview))</h2><p>\(visit(Self.reviewHint))</p>\
            <div class="panel">\(AuditedReadText.table(visit(Self.toReview), heads, rows, visit))</div>
            """
    }

    private static func row(_ sender: SenderAnswer, _ visit: Visit) -> HTML {
        let certificates: [HTML] = sender.certificates.map { one in
            let days = visit.day(one.from) + " – " + visit.day(one.to)
            let state = one.revoked.map { visit(Self.revokedBy) + " " + $0 } ?? days
            return "<li>\(one.id): \(state)</li>"
        }
        let list: HTML = "<ul class=\"plain\">\(certificates)</ul>"
        let place = sender.territory.isEmpty ? "" : ". " + FormTexts.territory(sender.territory, visit)
        let cards = sender.owes.joined(separator: ", ").replacing(everyQuarter[.en], with: visit(everyQuarter))
        let owes = sender.owes.isEmpty ? "–" : cards + place
        let order = sender.review == nil ? sender.act : visit(Self.automatic)
        return """
            <tr><th scope="row">\(sender.name)<br><span class="hint">\(sender.code)</span></th>\
            <td>\(certificates.isEmpty ? "–" : list)</td><td>\(owes)</td>\
            <td>\(order), \(visit.day(sender.date))</td></tr>
            """
    }

    private func controls(_ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let accepted: HTML = " accept=\".pem,.crt,.cer\""
        let file = form.file("certificate", Self.certificate, isOptional: false, more: accepted)
        let content: HTML = """
            <div class="sheet"><section><h2>\(visit(Self.change))</h2>\(form.row("code", CommonWords.code))\
            \(form.row("name", Self.nameOfBody, width: "w-n", isOptional: true))\
            \(form.row("owes", Self.owed, hint: Self.owedHint, isOptional: true))\
            \(form.territory("territory", CommonWords.territory))\(file)\(form.day("to", Self.lastDay))\
            \(ActRows.html(form))</section>\
            <div class="bar"><button class="button first">\(visit(Self.register))</button> \
            <button class="button" name="verb" value="\(Self.revoke)">\(visit(Self.revokeAll))</button> \
            <button class="button" name="verb" value="\(Self.withdraw)">\(visit(Self.withdrawAll))</button></div></div>
            """
        return visit.form(to: path, sendsFiles: true, content)
    }
}

extension SendersPage {
    private static let revoke = "revoke"
    private static let withdraw = "withdraw"
    /// Text that ends a duty, because an empty field changes nothing.
    private static let nothing = "-"
    /// Ending of a card that is due every quarter. Requests and answers have the English one.
    private static let everyQuarter = Labels(en: "/quarter", kk: "/тоқсан", ru: "/квартал")
    private static let name = Labels(en: "Senders", kk: "Жіберушілер", ru: "Отправители")
    private static let meaning = Labels(
        en: "Agencies that submit cards, the cards that each must submit every month, and their signing certificates.",
        kk: "Карточка тапсыратын органдар, олар ай сайын тапсыратын карточкалар және қолтаңба сертификаттары.",
        ru: "Органы, которые сдают карточки, их ежемесячные обязанности и сертификаты для подписи.")
    private static let none = Labels(
        en: "No sender is registered.", kk: "Тіркелген жіберуші жоқ.", ru: "Отправителей нет.")
    private static let certificates = Labels(en: "Certificates", kk: "Сертификаттар", ru: "Сертификаты")
    private static let revokedBy = Labels(en: "revoked by order", kk: "қайтарып алынды, акт", ru: "отозван актом")
    private static let owed = Labels(en: "Required cards", kk: "Міндетті карточкалары", ru: "Обязательные карточки")
    private static let owedHint = Labels(
        en: "Card codes. Add /quarter to a card that is due every quarter. Enter a dash to require none",
        kk: "Карточка кодтары. Тоқсан сайын болса, /тоқсан қосыңыз. Сызықша міндетті тоқтатады",
        ru: "Коды карточек. Если карточка ежеквартальная, добавьте /квартал. Дефис прекращает обязанность")
    private static let change = Labels(
        en: "Register or change a sender", kk: "Жіберушіні тіркеу не өзгерту",
        ru: "Зарегистрировать или изменить отправителя")
    private static let nameOfBody = Labels(en: "Name", kk: "Атауы", ru: "Наименование")
    private static let certificate = Labels(
        en: "Signing certificate, if any", kk: "Қол қойса, сертификаты", ru: "Сертификат, если подписывает")
    private static let lastDay = Labels(
        en: "Last day of its use, such as the end of the agreement",
        kk: "Оны қолданудың соңғы күні, мысалы, келісімнің аяқталуы",
        ru: "Последний день его использования, например конец соглашения")
    private static let noCertificate = Labels(
        en: "Choose the certificate that expires on this date.", kk: "Осы күні аяқталатын сертификатты таңдаңыз.",
        ru: "Выберите сертификат, который заканчивается в этот день.")
    private static let register = Labels(en: "Register", kk: "Тіркеу", ru: "Зарегистрировать")
    private static let toReview = Labels(
        en: "Senders to review", kk: "Тексерілетін жіберушілер", ru: "Отправители для проверки")
    private static let reviewHint = Labels(
        en: "Register each real sender: its held cards then count. Withdraw a wrong registration. "
            + "Confirm the cards of a look-alike under Held cards, or cancel them.",
        kk: "Әр нақты жіберушіні тіркеңіз: оның тоқтатылған карточкалары есепке алынады. Қате тіркеуді жойыңыз. "
            + "Ұқсас кодтың тоқтатылған карточкаларын растаңыз не жойыңыз.",
        ru: "Зарегистрируйте каждого настоящего отправителя: его приостановленные карточки будут учтены. "
            + "Ошибочную регистрацию отмените. Приостановленные карточки похожего кода подтвердите или аннулируйте.")
    private static let registration = Labels(en: "Registration", kk: "Тіркелуі", ru: "Регистрация")
    private static let automatic = Labels(
        en: "automatic, at the end of setup", kk: "баптау аяқталғанда автоматты түрде",
        ru: "автоматически, по окончании настройки")
    private static let unregistered = Labels(en: "not registered", kk: "тіркелмеген", ru: "не зарегистрирован")
    private static let lookAlike = Labels(en: "look-alike of", kk: "мына кодқа ұқсас:", ru: "похож на")
    private static let submitted = Labels(en: "Submitted cards", kk: "Тапсырылған карточкалар", ru: "Сдано карточек")
    private static let held = Labels(en: "Held cards", kk: "Тоқтатылған карточкалар", ru: "Приостановлено карточек")
    private static let withdrawAll = Labels(
        en: "Withdraw its registration", kk: "Тіркеуін жою", ru: "Отменить регистрацию отправителя")
    private static let revokeAll = Labels(
        en: "Revoke its certificates", kk: "Сертификаттарын қайтарып алу", ru: "Отозвать сертификаты отправителя")
}
