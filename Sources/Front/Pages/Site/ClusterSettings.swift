import Contract
import Law

/// Settings of the cluster. An operator changes them by an act, to which another operator agrees.
struct ClusterSettings: Page {
    let path = "cluster/settings"
    let operations = [Contract.Operation.showConfig]
    let formOperations = [Contract.Operation.changeConfig]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        .page(title: visit(Self.title), try await page(AuditedReadForm(visit: visit)))
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        do throws(ProblemAnswer) {
            let request = ConfigRequest(
                takesUnregisteredSenders: Self.flag(Self.senders, visit),
                answersLooksWithoutBasis: Self.flag(Self.looks, visit),
                requiresOfficers: Self.flag(Self.officers, visit), requiresLoadApproval: Self.flag(Self.loads, visit),
                requiresArticlePrefix: Self.flag(Self.articles, visit),
                act: try ActRows.act(visit))
            let config: ConfigAnswer = try await visit.node.ask(.changeConfig, body: request)
            guard config.endsSetup else { return .redirect(visit.link(path)) }
            return .page(title: visit(Self.title), try await page(AuditedReadForm(visit: visit), endsSetup: true))
        } catch {
            if let waiting = ApprovalsPage.waiting(error, visit) { return waiting }
            let form = AuditedReadForm(visit: visit, problems: [AuditedReadProblem(error, visit)])
            return .page(title: visit(Self.title), try await page(form), status: error.status)
        }
    }

    /// Returns the chosen value; nil if the setting stays as it is.
    private static func flag(_ name: String, _ visit: Visit) -> Bool? {
        visit.field(name).isEmpty ? nil : visit.field(name) == "true"
    }

    private func page(_ form: AuditedReadForm, endsSetup: Bool = false) async throws(ProblemAnswer) -> HTML {
        let visit = form.visit
        let config: ConfigAnswer = try await visit.node.ask(.showConfig)
        let choices = [
            ("", "–"), ("true", visit(Labels.word(for: true))), ("false", visit(Labels.word(for: false))),
        ]
        let rows = Self.values(of: config).map { name, _ in
            form.choice(name, CodeNames.name(.member, name), choices)
        }
        let content: HTML = """
            <div class="sheet"><section><h2>\(visit(Self.change))</h2>\(rows)\(ActRows.html(form))</section>\
            <div class="bar"><button class="button first">\(visit(Self.change))</button></div></div>
            """
        let ended: HTML = "<p class=\"remark warn\" role=\"status\">\(visit(SetupWords.ended))</p>"
        return """
            \(AuditedReadText.head(visit(Self.title), "\(visit(Self.meaning))"))<div class="wide stack">\(form.summary)\
            \(ended, if: endsSetup)<div class="panel">\(Self.list(config, visit))</div>\
            \(visit.form(to: path, content), if: visit.may(.changeConfig))</div>
            """
    }

    static func list(_ config: ConfigAnswer, _ visit: Visit) -> HTML {
        let lines: [HTML] = values(of: config).map { name, isOn in
            let value: Labels = name == senders && isOn && !config.isInSetup ? held : Labels.word(for: isOn)
            return "<dt>\(visit.name(of: .member, name))</dt><dd>\(visit(value))</dd>"
        }
        return "<dl class=\"given\">\(lines)</dl>"
    }

    /// Returns the settings by the names that they have in requests.
    private static func values(of config: ConfigAnswer) -> [(name: String, isOn: Bool)] {
        [
            (senders, config.takesUnregisteredSenders), (looks, config.answersLooksWithoutBasis),
            (officers, config.requiresOfficers), (loads, config.requiresLoadApproval),
            (articles, config.requiresArticlePrefix),
        ]
    }

    private static let senders = "takes_unregistered_senders"
    private static let looks = "answers_looks_without_basis"
    private static let officers = "requires_officers"
    private static let loads = "requires_load_approval"
    private static let articles = "requires_article_prefix"
    static let title = Labels(en: "Settings", kk: "Баптаулар", ru: "Настройки")
    private static let meaning = Labels(
        en: "Access rules that apply on all nodes.", kk: "Барлық торапта қолданылатын рұқсат тәртібі.",
        ru: "Правила доступа, которые действуют на всех узлах.")
    private static let held = Labels(
        en: "yes, but held until the sender is registered", kk: "иә, бірақ жіберуші тіркелгенше тоқтатыла тұрады",
        ru: "да, но приостанавливаются до регистрации отправителя")
    private static let change = Labels(
        en: "Change the settings", kk: "Баптауларды өзгерту", ru: "Изменить настройки")
}
