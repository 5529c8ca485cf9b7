import Contract
import Law

/// Form for an audited read of personal data. Each validation error appears in the margin beside its field.
struct AuditedReadForm {
    var visit: Visit
    var problems: [AuditedReadProblem] = []
    /// Prefix of the ids of fields, if a page has several forms.
    var id = "f"

    /// Returns the form of one part of the page. Only the part that was just refused has submitted fields.
    func part(id: String) -> AuditedReadForm {
        guard id != self.id else { return self }
        var part = AuditedReadForm(visit: visit, id: id)
        part.visit.form = []
        return part
    }

    /// Returns a row with one field, filled with the submitted text.
    ///
    /// - Parameter width: class of the style sheet, such as `w-m`.
    func row(
        _ name: String, _ label: Labels, width: String = "w-m", hint: Labels? = nil, isOptional: Bool = false,
        more: HTML = ""
    ) -> HTML {
        let value = visit.field(name)
        let input: HTML = "<input id=\"\(id)-\(name)\" name=\"\(name)\" value=\"\(value)\" class=\"\(width)\""
        let hints: HTML = hint.map { "<span class=\"hint\" id=\"\(id)-\(name)-h\">\(visit($0))</span>" } ?? ""
        let told = described(name, hasHint: hint != nil)
        return around(
            name, label, isOptional: isOptional, "\(input) autocomplete=\"off\"\(told)\(more)>\(hints)")
    }

    /// Returns a row with a field for a day.
    func day(_ name: String, _ label: Labels, isOptional: Bool = true) -> HTML {
        row(
            name, label, width: "w-day", hint: Self.dayHint, isOptional: isOptional,
            more: " data-kind=\"day\" inputmode=\"numeric\"")
    }

    /// Returns a row with a list of choices.
    func choice(
        _ name: String, _ label: Labels, _ options: [(String, String)], isOptional: Bool = true
    ) -> HTML {
        let chosen = visit.field(name)
        let list: [HTML] = options.map { value, text in
            "<option value=\"\(value)\"\(" selected", if: value == chosen)>\(text)</option>"
        }
        let told = described(name, hasHint: false)
        return around(
            name, label, isOptional: isOptional, "<select id=\"\(id)-\(name)\" name=\"\(name)\"\(told)>\(list)</select>"
        )
    }

    /// Returns a row with the territories to choose from.
    func territory(_ name: String, _ label: Labels, isOptional: Bool = true) -> HTML {
        let regions = visit.catalogue.edition(on: visit.today).regions.map { ($0.code, visit($0.labels)) }
        return choice(name, label, [("", "–")] + regions, isOptional: isOptional)
    }

    /// Returns a row with a field for a file. After a refusal, the officer must choose the file again.
    func file(_ name: String, _ label: Labels, isOptional: Bool = true, more: HTML = "") -> HTML {
        let told = described(name, hasHint: false)
        return around(
            name, label, isOptional: isOptional,
            "<input type=\"file\" id=\"\(id)-\(name)\" name=\"\(name)\"\(told)\(more)>")
    }

    private func around(_ name: String, _ label: Labels, isOptional: Bool, _ answer: HTML) -> HTML {
        let optional: HTML = isOptional ? " <span class=\"opt\">\(visit(Self.optional))</span>" : ""
        let title: HTML = "<label class=\"name\" for=\"\(id)-\(name)\">\(visit(label))\(optional)</label>"
        let margin = remarks(of: name)
        let classes = margin.isEmpty ? "row" : "row wrong"
        return """
            <div class="\(classes)">\(title)<div class="answer">\(answer)</div>\
            \("<div class=\"margin\">\(margin)</div>", if: !margin.isEmpty)</div>
            """
    }

    private func described(_ name: String, hasHint: Bool) -> HTML {
        let isWrong = problems.contains { $0.field == name }
        let ids = (hasHint ? ["\(id)-\(name)-h"] : []) + (isWrong ? ["\(id)-\(name)-r"] : [])
        guard !ids.isEmpty else { return "" }
        let list = ids.joined(separator: " ")
        return " aria-describedby=\"\(list)\"\(" aria-invalid=\"true\"", if: isWrong)"
    }

    func remarks(of name: String) -> HTML {
        let texts = problems.filter { $0.field == name }.map(\.text)
        guard !texts.isEmpty else { return "" }
        let text = texts.joined(separator: " ")
        return "<p class=\"remark bad\" id=\"\(id)-\(name)-r\"><b>\(visit(CommonWords.error)).</b> \(text)</p>"
    }

    /// Returns the list of all problems, for the top of the page. The browser moves the focus there.
    var summary: HTML {
        guard !problems.isEmpty else { return "" }
        let lines: [HTML] = problems.map { problem in
            let details: [HTML] = problem.details.map { " \(visit.language.sentence($0))" }
            guard !problem.field.isEmpty else { return "<li>\(problem.text)\(details)</li>" }
            return "<li><a href=\"#\(id)-\(problem.field)\">\(problem.text)</a>\(details)</li>"
        }
        let title = visit(problems.allSatisfy(\.isDefinite) ? Self.notDone : Self.notKnown)
        return """
            <div class="refusal" role="alert" tabindex="-1" autofocus><h2>\(title)</h2>\
            <ul>\(lines)</ul></div>
            """
    }

    // MARK: Reasons

    /// Returns the section for the reasons that the role needs; empty if it needs none.
    func reasons(for operation: Contract.Operation) -> HTML {
        let needs = Self.needs(operation, visit)
        guard needs.basis || needs.purpose else { return "" }
        let basis = needs.basis ? row("basis", Self.basis, width: "w-n", hint: Self.basisHint) : ""
        let choices: [HTML] = Self.purposes.map { "<option value=\"\(visit($0))\"></option>" }
        let purpose = row("purpose", Self.purpose, width: "w-n", more: " list=\"\(id)-purposes\"")
        return """
            <section><h2>\(visit(Self.why))</h2>\(basis)\(purpose)\
            <datalist id="\(id)-purposes">\(choices)</datalist>\
            <p class="remark warn journaled">\(visit(Self.journaled))</p></section>
            """
    }

    static func needs(_ operation: Contract.Operation, _ visit: Visit) -> (basis: Bool, purpose: Bool) {
        let needs = AccessTable.grant(of: operation, for: visit.visitor.role)?.needs ?? []
        let basis = needs.contains(.basis) || visit.demandsBasis && operation.row.takesBasisInQuery
        return (basis, basis || needs.contains(.purpose))
    }

    /// Returns a problem for each missing reason.
    static func missingReasons(for operation: Contract.Operation, _ visit: Visit) -> [AuditedReadProblem] {
        let needs = needs(operation, visit)
        var problems: [AuditedReadProblem] = []
        if needs.basis, visit.field("basis").isEmpty { problems.append(AuditedReadProblem("basis", visit(noBasis))) }
        if needs.purpose, visit.field("purpose").isEmpty {
            problems.append(AuditedReadProblem("purpose", visit(noPurpose)))
        }
        return problems
    }

    /// Returns hidden fields with the reasons of an answer, for a further query about the same matter.
    static func sameReasons(_ kept: KeptAnswers.Kept) -> HTML {
        hidden("basis", kept.field("basis")) + hidden("purpose", kept.field("purpose"))
    }

    static func hidden(_ name: String, _ value: String) -> HTML {
        "<input type=\"hidden\" name=\"\(name)\" value=\"\(value)\">"
    }
}

extension AuditedReadForm {
    static let basis = Labels(en: "Legal basis", kk: "Құқықтық негізі", ru: "Правовое основание")
    static let purpose = Labels(en: "Purpose", kk: "Мақсаты", ru: "Цель")
    static let noBasis = Labels(
        en: "Enter the number of the case, request or letter.",
        kk: "Істің, сұрау салудың немесе хаттың нөмірін көрсетіңіз.",
        ru: "Укажите номер дела, запроса или письма.")

    private static let basisHint = Labels(
        en: "Number of the case, request or letter", kk: "Істің, сұрау салудың немесе хаттың нөмірі",
        ru: "Номер дела, запроса или письма")
    private static let noPurpose = Labels(
        en: "Say why you need the data.", kk: "Деректер не үшін керек екенін жазыңыз.",
        ru: "Укажите, зачем нужны данные.")
    static let purposes = AuditedReadGround.all.map(\.labels)
    private static let why = Labels(en: "Why", kk: "Не үшін", ru: "Основание и цель")
    private static let journaled = Labels(
        en: """
            The query is written to the audit log with your name before you see the result. The person can be \
            informed.
            """,
        kk:
            "Жауап көрсетілмей тұрып, сұрау журналға сіздің атыңызбен жазылады. Адам бұл туралы біле алады.",
        ru: "Запрос записывается в журнал с вашим именем до показа ответа. Лицо может узнать о нём.")
    private static let dayHint = Labels(en: "dd.mm.yyyy", kk: "кк.аа.жжжж", ru: "дд.мм.гггг")
    private static let optional = Labels(en: "optional", kk: "міндетті емес", ru: "необязательно")
    private static let notDone = Labels(
        en: "The request was not carried out", kk: "Сұрау орындалмады", ru: "Запрос не выполнен")
    private static let notKnown = Labels(
        en: "The result is not known", kk: "Нәтижесі белгісіз", ru: "Результат неизвестен")
}
