import Contract
import Law

/// Numbers of open entries in the special accounts. It shows no person, so it needs no reasons.
struct AccountsPage: Page {
    let path = "accounts"
    let operations = [Contract.Operation.countAccounts]
    let menu: MenuEntry? = MenuEntry(Self.name, place: 110)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let answer: AccountCountAnswer = try await visit.node.ask(.countAccounts, query: ["derivation": "true"])
        let words = AuditedReadWords(visit)
        let most = answer.counts.map(\.count).max() ?? 0
        let rows: [HTML] = answer.counts.map { count in
            """
            <tr><th scope="row"><span class="hint num">\(count.type)</span> \(name(of: count.type, words))</th>\
            <td class="num">\(visit.number(Int(count.count)))</td>\
            <td class="share">\(bar(count.count, of: most))</td></tr>
            """
        }
        let heads: HTML = """
            <th scope="col">\(visit(Self.account))</th><th scope="col">\(visit(Self.open))</th>\
            <td class="share"></td>
            """
        let page: HTML = """
            \(AuditedReadText.head(visit(Self.name), "\(visit(Self.intro))"))<div class="wide"><div class="panel">\
            \(words.derivation(answer.derivedPercent))\
            <div class="scroll" tabindex="0" role="group" aria-label="\(visit(Self.name))">\
            <table class="table accounts"><thead><tr>\(heads)</tr></thead>\
            <tbody>\(rows)</tbody></table></div></div></div>
            """
        return .page(title: visit(Self.name), page)
    }

    private func name(of type: String, _ words: AuditedReadWords) -> HTML {
        let name = words.account(type)
        guard words.visit.may(.listAccounts) else { return "\(name)" }
        return "<a href=\"\(words.visit.link("accounts/" + type))\">\(name)</a>"
    }

    private func bar(_ count: UInt64, of most: UInt64) -> HTML {
        guard most > 0, count > 0 else { return "" }
        let width = max(1, Int(count * 200 / most))
        return """
            <svg viewBox="0 0 200 10" preserveAspectRatio="none" aria-hidden="true">\
            <rect width="\(width)" height="10" fill="#005b73"/></svg>
            """
    }

    private static let name = Labels(en: "Registers", kk: "Арнайы есепке алу", ru: "Специальные учёты")
    private static let intro = Labels(
        en: "Open entries in the national registers. Only the centre holds them.",
        kk: "Бүкіл ел бойынша қолданыстағы жазбалар. Олар тек орталықта сақталады.",
        ru: "Открытые записи по всей стране. Они хранятся только в центре.")
    private static let account = Labels(en: "Register", kk: "Есепке алу түрі", ru: "Учёт")
    private static let open = Labels(en: "Open entries", kk: "Қолданыстағы жазбалар", ru: "Открытые записи")
}
