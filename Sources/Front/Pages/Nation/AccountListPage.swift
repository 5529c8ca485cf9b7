import Contract
import Law

/// Entries of one special account.
struct AccountListPage: AuditedReadPage {
    let path = "accounts/{type}"
    let look = Contract.Operation.listAccounts

    func title(_ visit: Visit) throws(ProblemAnswer) -> String {
        let type = visit.name("type")
        if type == Self.allChanged { return visit(Self.changedEntries) }
        guard let known = AuditedReadWords(visit).accountType(type) else { throw .noSuchPage(visit) }
        return "\(type). " + visit(known.labels).capitalizedFirst
    }

    func intro(_ visit: Visit) -> HTML {
        "\(AuditedReadWords(visit).accountType(visit.name("type"))?.lawReference ?? "")"
    }

    func fields(_ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let words = AuditedReadWords(visit)
        let type = visit.name("type")
        guard type != Self.allChanged else { return LineLimit.row(form) }
        let states = (words.accountType(type)?.states ?? []).map { ($0.code, words.state($0.code, of: type)) }
        let changed = (Self.changedByRules, visit(Self.changed))
        let groups = [("", visit(Self.anyState)), (Self.notEnded, visit(Self.onlyOpen)), changed]
        return """
            \(form.choice("state", Self.state, groups + states))\(form.territory("territory", CommonWords.territory))\
            \(form.day("from", Self.from))\(form.day("to", Self.to))\(LineLimit.row(form))
            """
    }

    func problems(_ visit: Visit) -> [AuditedReadProblem] { AuditLogPage.wrongDays(visit) }

    private func query(_ visit: Visit) -> [String: String] {
        var query = AuditLogPage.days(visit).merging(["blocks": "true", "territory": visit.field("territory")]) { $1 }
        let isOfAll = visit.name("type") == Self.allChanged
        if !isOfAll { query["type"] = visit.name("type") }
        switch isOfAll ? Self.changedByRules : visit.field("state") {
        case Self.changedByRules: query["changed"] = "true"
        case Self.notEnded: query["open"] = "true"
        case let state: query["state"] = state
        }
        if query["changed"] == nil { query["details"] = "true" }
        return AuditedReadQuery.of(visit, query)
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        var query = query(visit)
        query["persons"] = query["changed"]
        return Paging.stored(try await visit.node.page(look, query: query, body: nil))
    }

    func download(_ visit: Visit) async throws(ProblemAnswer) -> PageReply? {
        guard visit.field("do") == "workbook" else { return nil }
        var book = RegisterWorkbook(visit.catalogue, visit.language, filter: query(visit), after: nil, on: visit.today)
        while let query = book.nextQuery {
            let page = try await visit.node.page(look, query: query, body: nil)
            do { try book.add(page) } catch { throw .unreadable(look, error) }
        }
        return .workbook(name: "register-\(visit.name("type"))-\(visit.today.text).xlsx", book.bytes)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let page = try Paging.page(kept.answer)
        let list = try AccountListAnswer(json: page.json)
        let (entries, blocks, visit) = (list.entries, list.blocks, form.visit)
        let leftOut: HTML =
            "<p class=\"remark\">\(visit(Self.leftOut)) \(AuditedReadWords(visit).blocked(by: blocks))</p>"
        let isOfAll = visit.name("type") == Self.allChanged
        let rows: [HTML] = entries.map { entry in
            let history = AccountView.history(entry, visit)
            let account: HTML = "<br><span class=\"hint\">\(AuditedReadWords(visit).account(entry.type))</span>"
            let acts = entry.search?.disputedBy ?? []
            let stated = entry.subject.isEmpty ? "–" : WantedWords.subject(of: entry, in: visit.language)
            let name = acts.isEmpty ? stated : AuditedReadWords(visit).blocked(by: acts)
            let subject: HTML = "\(name)\(account, if: isOfAll)"
            let place = entry.territory.map(AuditedReadWords(visit).territory) ?? ""
            let opened: HTML = "<td>\(entry.opened.map(AuditedReadWords(visit).day) ?? "–")<br>\(place)</td>"
            return """
                <tr><th scope="row">\(subject)</th><td>\(AccountView.state(entry, visit))</td>\(opened)<td><details>\
                <summary class="num">\(entry.number)</summary>\(AuditedReadWords(visit).about(entry.substance))\
                \(WantedView(visit).card(entry.search, nil))\(history)\
                </details></td></tr>
                """
        }
        guard !rows.isEmpty || !list.persons.isEmpty else {
            let isOfChanges = isOfAll || kept.field("state") == Self.changedByRules
            let none =
                list.derivedPercent.map(AccountListWords.deriving)
                ?? (isOfChanges ? AccountListWords.nothingChanged : Self.none)
            return "<div class=\"panel\"><h2>\(visit(none))</h2>\(leftOut, if: !blocks.isEmpty)</div>"
        }
        let name = isOfAll ? visit(Self.changedEntries) : AuditedReadWords(visit).account(visit.name("type"))
        let table = AuditedReadText.table(name, [Self.subject, Self.state, Self.opened, Self.entry], rows, visit)
        let derivation = AuditedReadWords(visit).derivation(entries.first?.derivedPercent)
        // Only the first page counts the register.
        let total = page.total.map { String($0) } ?? kept.field("total")
        let count: HTML = Int(total).map { "<h2>\(visit(RegisterWorkbook.total)): \(visit.number($0))</h2>" } ?? .empty
        let download = Paging.button(Self.workbook, ["do": "workbook"], kept, visit)
        return """
            <div class="panel">\(count)\(download)\(derivation)\(table, if: !rows.isEmpty)\
            \(persons(list.persons, visit))\(leftOut, if: !blocks.isEmpty)\
            \(Paging.next(page.next, with: ["total": total], kept, visit))</div>
            """
    }

    private func persons(_ persons: [AccountAnswer], _ visit: Visit) -> HTML {
        guard !persons.isEmpty else { return .empty }
        let rows: [HTML] = persons.map { one in
            """
            <tr><td class="num">\(one.formerPerson ?? "")</td><td class="num">\(one.person ?? "")</td>\
            <th scope="row">\(one.subject.isEmpty ? "–" : one.subject)</th></tr>
            """
        }
        let name = visit(AccountListWords.persons)
        return "<h2>\(name)</h2>\(AuditedReadText.table(name, AccountListWords.personColumns, rows, visit))"
    }

    /// Name in the address of the list of all accounts. It has only entries that new rules have changed.
    static let allChanged = "changed"
    static let changedEntries = Labels(
        en: "Register entries changed by new rules", kk: "Жаңа қағидалар өзгерткен есепке алу жазбалары",
        ru: "Записи учётов, изменённые новыми правилами")
    /// Choice that is no state: entries whose state the last change of the rules has changed.
    private static let changedByRules = "~changed"
    private static let changed = Labels(
        en: "Changed by new rules", kk: "Жаңа қағидалармен өзгерген", ru: "Изменилось по новым правилам")
    private static let state = Labels(en: "State", kk: "Жай-күйі", ru: "Состояние")
    /// Choice for all states that are not final.
    private static let notEnded = "~open"
    static let onlyOpen = Labels(en: "Open entries", kk: "Ашық жазбалар", ru: "Открытые записи")
    static let opened = Labels(en: "Opened", kk: "Ашылған", ru: "Открыта")
    static let from = Labels(en: "Opened on or after", kk: "Осы күннен бастап ашылған", ru: "Открыта не ранее")
    static let to = Labels(en: "Opened on or before", kk: "Осы күнге дейін ашылған", ru: "Открыта не позднее")
    private static let workbook = Labels(
        en: "Download as a workbook", kk: "Excel кітабын жүктеп алу", ru: "Скачать книгу Excel")
    private static let anyState = Labels(en: "Any state", kk: "Кез келген", ru: "Любое")
    static let subject = Labels(
        en: "Person or organisation", kk: "Адам немесе ұйым", ru: "Лицо или организация")
    private static let entry = Labels(en: "Number and history", kk: "Нөмірі мен тарихы", ru: "Номер и история")
    private static let none = Labels(en: "No entries", kk: "Жазба жоқ", ru: "Записей нет")
    static let leftOut = Labels(
        en: "Entries of some persons are not shown.", kk: "Кейбір адамдардың жазбалары көрсетілмейді.",
        ru: "Записи некоторых лиц не показаны.")
}

/// Page of an entry in a special account, with its history. The address ends with the number of the entry.
struct AccountEntryPage: AuditedReadPage {
    let path = "accounts/{type}/{number}"
    let look = Contract.Operation.showAccount

    private func number(_ visit: Visit) -> String { visit.name("type") + "/" + visit.name("number") }

    func title(_ visit: Visit) throws(ProblemAnswer) -> String {
        guard AuditedReadWords(visit).accountType(visit.name("type")) != nil else { throw .noSuchPage(visit) }
        return visit(Self.entry) + " " + number(visit)
    }

    func intro(_ visit: Visit) -> HTML { "\(AuditedReadWords(visit).account(visit.name("type")))" }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        try await visit.node.ask(
            look, names: ["type": visit.name("type"), "number": number(visit)], query: AuditedReadQuery.of(visit),
            body: nil)
    }

    func headline(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let (entry, visit) = (try AccountAnswer(json: kept.answer), form.visit)
        if let wanted = WantedAnswer(entry) { return WantedView(visit).banner(wanted) }
        // An ended search still shows its measure, such as "detain".
        let words = AuditedReadWords(visit)
        guard entry.blocks.isEmpty, words.isEnded(entry.state, of: entry.type) else { return .empty }
        let state = words.state(entry.state, of: entry.type) + (entry.ended.map { " (\(words.day($0)))" } ?? "")
        return "<div class=\"head\"><h1>\(visit(Self.ended)): \(state)</h1></div>"
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let entry = try AccountAnswer(json: kept.answer)
        let visit = form.visit
        let words = AuditedReadWords(visit)
        let tied = entry.tiedTo.map { WantedWords.tied(to: $0, in: visit.language) }
        let subject: HTML = "<p class=\"subject\">\(WantedWords.subject(of: entry, in: visit.language))</p>"
        return """
            <section class="panel"><h2>\(words.account(entry.type))</h2>\(subject, if: !entry.subject.isEmpty)\
            <p>\(AccountView.state(entry, visit))</p>\(words.about(entry.substance))\
            \(WantedView(visit).card(entry.search, entry.tie))\("<p>\(tied ?? "")</p>", if: tied != nil)\
            \(words.derivation(entry.derivedPercent))</section>\
            <section class="panel"><h2>\(visit(Self.history))</h2>\(AccountView.history(entry, visit))</section>
            """
    }

    private static let entry = Labels(en: "Register entry", kk: "Есепке алу жазбасы", ru: "Запись учёта")
    private static let ended = Labels(en: "Ended", kk: "Жазба жабылды", ru: "Запись закрыта")
    private static let history = Labels(en: "History", kk: "Тарихы", ru: "История")
}

/// State and history of an account entry.
enum AccountView {
    static func state(_ entry: AccountAnswer, _ visit: Visit) -> HTML {
        guard entry.blocks.isEmpty else { return "<b>\(AuditedReadWords(visit).blocked(by: entry.blocks))</b>" }
        let state = AuditedReadWords(visit).state(entry.state, of: entry.type)
        let conflict: HTML = "<span class=\"remark warn block\">\(visit(disagrees))</span>"
        // An entry that new rules have removed has no state.
        let beside =
            entry.state.isEmpty
            ? "" : AuditedReadWords(visit).beside(until: entry.until, ended: entry.ended, entry.remarks, entry.grounds)
        let former = entry.formerState.map { $0.isEmpty ? "–" : AuditedReadWords(visit).state($0, of: entry.type) }
        let before: HTML = former.map { "<span class=\"hint\">\($0) →</span> " } ?? ""
        let standing = AuditedReadWords(visit).standing(entry.standing, of: entry.number)
        let mark: HTML = " class=\"wanted\""
        return "\(before)<b\(mark, if: entry.isOpenSearch)>\(entry.state.isEmpty ? "–" : state)</b>"
            + "\(beside)\(standing)\(conflict, if: entry.isConflict)"
    }

    static func history(_ entry: AccountAnswer, _ visit: Visit) -> HTML {
        let words = AuditedReadWords(visit)
        let steps: [HTML] = entry.history.map { change in
            """
            <li><span class="num">\(words.day(change.day))</span> \(words.state(change.state, of: entry.type)) \
            <span class="hint">\(visit(basis)): \(words.record(change.basis))</span></li>
            """
        }
        return "<ol class=\"steps\">\(steps)</ol>"
    }

    static let disagrees = Labels(
        en: "A card contradicts this state: compare the documents.",
        kk: "Бір карточка бұл жай-күймен сәйкес келмейді: құжаттарды салыстырыңыз.",
        ru: "Одна из карточек противоречит этому состоянию: сверьте документы.")
    private static let basis = Labels(en: "record", kk: "жазба", ru: "запись")
}
