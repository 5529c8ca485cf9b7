import Contract
import Law

/// Connected resources of the information exchange. Two supervisors connect one, and one disconnects it.
struct ResourcesPage: Page {
    let path = "resources"
    let operations = [Contract.Operation.listResources, .connectResource]
    let menu: MenuEntry? = MenuEntry(Self.name, place: 336)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        .page(title: visit(Self.name), try await page(AuditedReadForm(visit: visit)))
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        do throws(ProblemAnswer) {
            let (act, code) = (try ActRows.act(visit), visit.field("resource"))
            if visit.field("verb") == "disconnect" {
                let _: ResourcesAnswer = try await visit.node.ask(
                    .disconnectResource, names: ["code": code], body: ResourceDisconnectRequest(act: act))
            } else {
                let request = ResourceConnectRequest(
                    resource: code, record: visit.field("record"), url: visit.field("url"),
                    authority: try visit.certificate("authority") ?? "", act: act)
                let _: ResourcesAnswer = try await visit.node.ask(.connectResource, body: request)
            }
            return .redirect(visit.link(path))
        } catch {
            if error.approval != nil { return .redirect(ApprovalsPage.address(error.approval, visit)) }
            let form = AuditedReadForm(visit: visit, problems: [AuditedReadProblem(error, visit)])
            return .page(title: visit(Self.name), try await page(form), status: error.status)
        }
    }

    private func page(_ form: AuditedReadForm) async throws(ProblemAnswer) -> HTML {
        let visit = form.visit
        let answer: ResourcesAnswer = try await visit.node.ask(.listResources)
        let controls: HTML = """
            <div class="sheet"><section><h2>\(visit(Self.change))</h2>\(form.row("resource", CommonWords.code))\
            \(form.row("record", Self.card, width: "w-n"))\(form.row("url", Self.url, width: "w-n"))\
            \(form.file("authority", Self.serverCA, isOptional: false, more: " accept=\".pem,.crt,.cer\""))\
            \(ActRows.html(form))</section>\
            <div class="bar"><button class="button first">\(visit(Self.connect))</button> \
            <button class="button" name="verb" value="disconnect">\(visit(Self.disconnect))</button></div></div>
            """
        return """
            \(AuditedReadText.head(visit(Self.name), "\(visit(Self.meaning))"))<div class="wide">\(form.summary)\
            <div class="panel">\(Self.table(answer.resources, visit))\
            <details><summary>\(visit(Self.clientCA))</summary>\
            <pre tabindex="0">\(answer.clientAuthority)</pre></details></div>\
            \(visit.form(to: path, sendsFiles: true, controls))</div>
            """
    }

    static func table(_ resources: [ResourcesAnswer.Resource], _ visit: Visit) -> HTML {
        guard !resources.isEmpty else { return "<p>\(visit(none))</p>" }
        let rows: [HTML] = resources.map { one in
            """
            <tr><th scope="row">\(one.resource)<br><span class="hint">\(one.name)</span></th>\
            <td>\(AuditedReadWords(visit).record(one.record))</td><td>\(visit(Labels.word(for: one.isInForce)))</td>\
            <td>\(one.url)</td></tr>
            """
        }
        return AuditedReadText.table(visit(name), [CommonWords.code, card, inForce, url], rows, visit)
    }

    private static let name = Labels(en: "Resources", kk: "Ресурстар", ru: "Ресурсы")
    private static let meaning = Labels(
        en: "Systems of other bodies that the centre asks in the information exchange.",
        kk: "Ақпарат алмасу кезінде орталық сұрау салатын басқа органдардың жүйелері.",
        ru: "Системы других органов, которые центр запрашивает при информационном обмене.")
    private static let none = Labels(
        en: "No resource is connected.", kk: "Қосылған ресурс жоқ.", ru: "Подключённых ресурсов нет.")
    private static let change = Labels(
        en: "Connect or disconnect a resource", kk: "Ресурсты қосу не ажырату", ru: "Подключить или отключить ресурс")
    private static let card = Labels(en: "Number of its card", kk: "Карточкасының нөмірі", ru: "Номер его карточки")
    private static let inForce = Labels(en: "In force", kk: "Қолданыста", ru: "Действует")
    private static let url = Labels(en: "HTTPS address", kk: "HTTPS мекенжайы", ru: "Адрес HTTPS")
    private static let serverCA = Labels(
        en: "Root CA certificate of its server", kk: "Сервердің түбірлік сертификаты",
        ru: "Корневой сертификат его сервера")
    private static let clientCA = Labels(
        en: "CA certificate by which resources verify the centre",
        kk: "Ресурстар орталықты тексеретін түбірлік сертификат",
        ru: "Корневой сертификат, по которому ресурсы проверяют центр")
    private static let connect = Labels(en: "Connect", kk: "Қосу", ru: "Подключить")
    private static let disconnect = Labels(en: "Disconnect", kk: "Ажырату", ru: "Отключить")
}
