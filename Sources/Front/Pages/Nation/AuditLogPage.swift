import Contract
import Law

/// Audit log page: actions with their officers, subjects and reasons.
struct AuditLogPage: AuditedReadPage {
    let path = "journal"
    let look = Contract.Operation.showJournal
    let menu: MenuEntry? = MenuEntry(Self.name, place: 140)

    func title(_ visit: Visit) -> String { visit(Self.name) }

    func intro(_ visit: Visit) -> HTML {
        let others: [(page: any Page, title: Labels)] = [
            (ProofsPage(), ProofsPage.title), (EvidencePage(), EvidencePage.name),
        ]
        let links: [HTML] = others.filter { $0.page.missingRight(of: visit.visitor.role) == nil }.map { page, title in
            " <a href=\"\(visit.link(page.path))\">\(visit(title))</a>."
        }
        return "\(visit(Self.meaning))\(links)"
    }

    func fields(_ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let actions =
            [("", visit(Self.anyAction))] + AuditLogActions.filters.map { ($0, AuditLogActions.name($0, visit)) }
        return """
            \(personRows(form))\(form.row("officer", Self.officer, hint: Self.loginHint, isOptional: true))\
            \(form.choice("action", Self.action, actions))\
            \(form.row("basis_text", Self.basisText, isOptional: true))\(Self.dayRows(form))\(LineLimit.row(form))
            """
    }

    // MARK: Days

    static func dayRows(_ form: AuditedReadForm) -> HTML { form.day("from", from) + form.day("to", to) }

    static func wrongDays(_ visit: Visit) -> [AuditedReadProblem] {
        ["from", "to"].filter { !visit.field($0).isEmpty && Day(written: visit.field($0)) == nil }
            .map { AuditedReadProblem($0, visit(AuditedReadWords.wrongDay)) }
    }

    /// Returns the submitted days as a query.
    static func days(_ visit: Visit) -> [String: String] {
        var query: [String: String] = [:]
        for name in ["from", "to"] { query[name] = Day(written: visit.field(name))?.text }
        return query
    }

    // MARK: Question

    /// Returns the field for a person. Some roles need reasons only if they fill it in.
    private func personRows(_ form: AuditedReadForm) -> HTML {
        guard form.visit.may(.searchJournal) else { return "" }
        let number = form.row("iin", Self.person, isOptional: true, more: " inputmode=\"numeric\"")
        guard !AuditedReadForm.needs(look, form.visit).basis else { return number }
        let basis = form.row("basis", AuditedReadForm.basis, width: "w-n", isOptional: true)
        return "\(number)\(basis)\(form.row("purpose", AuditedReadForm.purpose, width: "w-n", isOptional: true))"
    }

    func problems(_ visit: Visit) -> [AuditedReadProblem] {
        var problems: [AuditedReadProblem] = []
        let number = visit.field("iin")
        if !number.isEmpty, !AuditedReadForm.needs(look, visit).basis {
            problems += AuditedReadForm.missingReasons(for: .searchJournal, visit)
        }
        if !number.isEmpty, Self.read(number) == nil {
            problems.append(AuditedReadProblem("iin", visit(PersonPage.wrongNumber)))
        }
        return problems + Self.wrongDays(visit)
    }

    /// Returns the login in a text that was copied from the list: `Serikova A. (a.serikova), Kostanay Region`.
    private static func login(in typed: String) -> String {
        guard let start = typed.lastIndex(of: "("), let end = typed[start...].firstIndex(of: ")") else { return typed }
        return String(typed[typed.index(after: start)..<end])
    }

    private static func read(_ number: String) -> String? { Identification.number(reading: number, isOfEntity: false) }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        var query = Self.days(visit)
        for name in ["action", "basis_text"] { query[name] = visit.field(name) }
        query["officer"] = Self.login(in: visit.field("officer"))
        query = AuditedReadQuery.of(visit, query)
        guard let number = Self.read(visit.field("iin")) else {
            return Paging.stored(try await visit.node.page(look, query: query, body: nil))
        }
        let request = JournalSearchRequest(
            iin: number, basis: query.removeValue(forKey: "basis") ?? "",
            purpose: query.removeValue(forKey: "purpose") ?? "")
        return Paging.stored(try await visit.node.page(.searchJournal, query: query, body: request.json))
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let page = try Paging.page(kept.answer)
        let lines = try JournalAnswer.list(page.json)
        let visit = form.visit
        guard !lines.isEmpty else { return "<div class=\"panel\"><h2>\(visit(Self.none))</h2></div>" }
        return """
            <div class="panel">\(purposes(of: lines, AuditedReadWords(visit)))\(Self.table(lines, visit))\
            \(Paging.next(page.next, kept, visit))</div>
            """
    }

    static func table(_ lines: [JournalAnswer], _ visit: Visit) -> HTML {
        // The node lists the oldest line first.
        let rows = lines.reversed().map { row($0, AuditedReadWords(visit)) }
        return AuditedReadText.table(visit(name), [time, officer, action, reasons, about], rows, visit)
    }

    /// Returns how many of the looks had each purpose of the list, and how many had another one (Law 510, Art. 12(1)).
    private func purposes(of lines: [JournalAnswer], _ words: AuditedReadWords) -> HTML {
        let visit = words.visit
        let looks = lines.filter { AuditLogActions.looks.contains($0.action) && !$0.purpose.isEmpty }
            .map { AuditLogTexts.text($0.purpose, of: $0.action, words) }
        guard !looks.isEmpty else { return .empty }
        let listed = AuditedReadForm.purposes.map { purpose in (visit(purpose), looks.count { $0 == visit(purpose) }) }
        let others = looks.count - listed.map(\.1).reduce(0, +)
        let counts = (listed + [(visit(Self.otherPurpose), others)]).filter { $0.1 > 0 }
            .map { "\($0.0): \(visit.number($0.1))" }
        return "<p>\(visit(Self.looksByPurpose)): \(counts.joined(separator: "; ")).</p>"
    }

    private static func row(_ line: JournalAnswer, _ words: AuditedReadWords) -> HTML {
        let visit = words.visit
        let unusual: HTML = "<br><span class=\"remark warn block\">\(visit(Self.unusual))</span>"
        let reasons = [line.basis, line.purpose].filter { !$0.isEmpty }
            .map { AuditLogTexts.text($0, of: line.action, words) }.joined(separator: " · ")
        let seat = line.seat.map { " P\($0)" } ?? ""
        let log: HTML = "<span class=\"hint\">\(words.territory(line.author))\(seat), № \(String(line.index))</span>"
        let officer: HTML = "<td>\(words.officer(line.officer))\(unusual, if: line.isUnusual)</td>"
        return """
            <tr><th scope="row">\(words.moment(line.at))<br>\(log)</th>\
            \(officer)<td>\(AuditLogActions.name(line.action, visit))</td>\
            <td>\(reasons)</td><td>\(concerned(line, words))</td></tr>
            """
    }

    /// Returns the first subjects and records of a line. The others fold away.
    private static func concerned(_ line: JournalAnswer, _ words: AuditedReadWords) -> HTML {
        let subjects: [HTML] = line.subjects.map { "\(words.visit(Self.subject)) \($0)" }
        let all = subjects + line.records.map(words.record)
        let items: [HTML] = all.map { "<li>\($0)</li>" }
        guard items.count > 3 else { return "<ul class=\"plain\">\(items)</ul>" }
        return """
            <details><summary>\(items.count)</summary><ul class="plain">\(items)</ul></details>
            """
    }

    static let name = Labels(en: "Audit log", kk: "Кім қарады", ru: "Кто смотрел")
    private static let meaning = Labels(
        en: "The audit log records who did what, to whose data, and on what basis. It cannot be changed.",
        kk:
            "Журналда кімнің не істегені, кімге қатысты және қандай негізде екені жазылған. Оны ешкім өзгерте алмайды.",
        ru: "В журнале записано, кто, что, в отношении кого и на каком основании делал. Изменить его нельзя.")
    private static let person = Labels(
        en: "About this person: IIN or BIN", kk: "Кім туралы: ЖСН немесе БСН", ru: "О ком: ИИН или БИН")
    private static let officer = Labels(en: "Officer", kk: "Қызметкер", ru: "Сотрудник")
    private static let loginHint = Labels(
        en: "the login, such as a.serikova", kk: "логині, мысалы: a.serikova", ru: "логин, например a.serikova")
    private static let action = Labels(en: "Action", kk: "Әрекет", ru: "Действие")
    private static let anyAction = Labels(en: "Any action", kk: "Кез келген әрекет", ru: "Любое действие")
    private static let basisText = Labels(
        en: "Basis contains", kk: "Негіздегі сөз немесе нөмір", ru: "Основание содержит")
    private static let from = Labels(en: "From", kk: "Қай күннен", ru: "С")
    private static let to = Labels(en: "To", kk: "Қай күнге дейін", ru: "По")
    private static let time = Labels(en: "Time", kk: "Уақыты", ru: "Время")
    private static let reasons = Labels(en: "Basis and purpose", kk: "Негізі мен мақсаты", ru: "Основание и цель")
    private static let about = Labels(en: "About", kk: "Кім туралы", ru: "О ком")
    private static let subject = Labels(en: "subject", kk: "субъект", ru: "субъект")
    private static let looksByPurpose = Labels(
        en: "Views by purpose", kk: "Қараулар мақсаты бойынша", ru: "Просмотры по целям")
    private static let otherPurpose = Labels(en: "another purpose", kk: "басқа мақсат", ru: "другая цель")
    private static let none = Labels(en: "No matching entries", kk: "Мұндай жолдар жоқ", ru: "Таких строк нет")
    private static let unusual = Labels(
        en: "unusually many views on this day", kk: "бұл күні қарау саны әдеттегіден көп",
        ru: "в этот день необычно много просмотров")
}
