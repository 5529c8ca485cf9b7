import Contract
import Law

/// Desk of proceedings: the open ones, the most urgent first.
struct ProceedingList: Page {
    let path = "proceedings"
    let operations: [Contract.Operation] = [.listProceedings]
    let menu: MenuEntry? = MenuEntry(title, place: 70)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        var query = ListedCards.query.merging(["language": visit.language.rawValue]) { $1 }
        for name in ["proceeding", "late", "after"] {
            if let value = visit.query[name], !value.isEmpty { query[name] = value }
        }
        let page: ProceedingListAnswer = try await visit.node.ask(.listProceedings, query: query)
        let title = visit(Self.title)
        let none: HTML = "<p>\(visit(query["late"] == nil ? Self.none : Self.noneLate))</p>"
        let cards = await ListedCards(visit, lookingAt: page.proceedings.map { ListedCards.Line($0) })
        let list = page.proceedings.isEmpty ? none : Self.table(page.proceedings, cards, visit)
        let next = page.next.map { Self.next($0, visit) } ?? .empty
        let panel: HTML = "<div class=\"panel\">\(list)\(next)\(Self.decided(visit))</div>"
        let head = AuditedReadText.head(title, "\(visit(Self.meaning))")
        return .page(title: title, "\(head)<div class=\"wide\">\(filter(visit))\(cards.note)\(panel)</div>")
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { ReasonsForm(visit: visit).take() }

    // MARK: Filter

    private func filter(_ visit: Visit) -> HTML {
        let own = visit.may(.takeStep) ? [(Proceeding.own, visit(Self.own))] : []
        let kinds = [("", visit(Self.all))] + own + Self.kinds(visit)
        let chosen = visit.query["proceeding"] ?? ""
        let kind = FigureChoice.select("proceeding", visit(ProceedingWords.proceeding), kinds, chosen: chosen)
        let isLate = visit.query["late"] == "true"
        let box: HTML = "<input type=\"checkbox\" name=\"late\" value=\"true\"\(" checked", if: isLate)>"
        let late: HTML = "<label class=\"pick\">\(box)<span>\(visit(Self.onlyLate))</span></label>"
        let button: HTML = "<button class=\"button\">\(visit(AuditedReadText.show))</button>"
        return "<form class=\"ask-line\" action=\"\(visit.link(path))\">\(kind)\(late)\(button)</form>"
    }

    /// Returns all kinds of proceedings. A kind that the present law no longer has can still have open ones.
    private static func kinds(_ visit: Visit) -> [(String, String)] {
        var kinds: [(String, String)] = []
        for proceeding in visit.catalogue.editions.reversed().flatMap(\.proceedings)
        where !kinds.contains(where: { $0.0 == proceeding.code }) {
            kinds.append((proceeding.code, visit(proceeding.labels).capitalizedFirst))
        }
        return kinds
    }

    // MARK: Table

    private static func table(_ lines: [ProceedingListAnswer.Line], _ cards: ListedCards, _ visit: Visit) -> HTML {
        let words = ProceedingWords(visit)
        let rows = lines.map { line -> HTML in
            let number = line.number ?? line.provisional
            let link: HTML = "<a class=\"num\" href=\"\(words.address(line.provisional))\">\(number)</a>"
            let fork: HTML = "<span class=\"remark warn block\">\(visit(ProceedingWords.forked))</span>"
            let state: HTML = "<td>\(line.stateName.capitalizedFirst)\(fork, if: line.isForked)</td>"
            let name: HTML = "<td>\(line.name.capitalizedFirst)</td><td>\(cards.words(about: .init(line)))</td>"
            return "<tr><th scope=\"row\">\(link)</th><td>\(words.lastDay(line))</td>\(name)\(state)</tr>"
        }
        let heads = [
            ProceedingWords.number, ProceedingWords.until, ProceedingWords.proceeding, ListedCards.column,
            ProceedingWords.state,
        ]
        return AuditedReadText.table(visit(title), heads, rows, visit)
    }

    /// Returns a link to the opening cards of the chosen kind. They lead to the proceedings that this list lacks.
    private static func decided(_ visit: Visit) -> HTML {
        let all = visit.catalogue.editions.reversed().flatMap(\.proceedings)
        guard visit.may(.listRecords), let chosen = all.first(where: { $0.code == visit.query["proceeding"] })
        else { return .empty }
        let address = visit.link(ClerkWords.path("records", ["kind": chosen.opening]))
        return "<p class=\"note\"><a href=\"\(address)\">\(visit(withDecided))</a></p>"
    }

    private static func next(_ after: String, _ visit: Visit) -> HTML {
        var parts: [String] = []
        for (name, value) in [
            ("proceeding", visit.query["proceeding"]), ("late", visit.query["late"]), ("after", after),
        ] {
            if let value, !value.isEmpty { parts.append(name + "=" + PercentCoding.encode(value)) }
        }
        let address = visit.link("proceedings") + "?" + parts.joined(separator: "&")
        return "<p class=\"note\"><a href=\"\(address)\">\(visit(more))</a></p>"
    }

    private static let title = Labels(en: "Proceedings", kk: "Іс жүргізулер", ru: "Производства")
    private static let meaning = Labels(
        en: "Proceedings awaiting a decision, with the most urgent first.",
        kk: "Шешімді күтіп тұрған істер. Ең шұғылдары бірінші тұрады.",
        ru: "Дела, которые ждут решения. Самые срочные – первыми.")
    private static let all = Labels(en: "All", kk: "Барлығы", ru: "Все")
    private static let own = Labels(
        en: "Assigned to your role", kk: "Рөліңіз шешетіндер", ru: "Те, которые решает ваша роль")
    private static let onlyLate = Labels(en: "only overdue", kk: "тек мерзімі өткендер", ru: "только просроченные")
    private static let more = Labels(en: "More proceedings", kk: "Келесі іс жүргізулер", ru: "Следующие производства")
    private static let withDecided = Labels(
        en: "All cards of this kind, including decided ones", kk: "Осы түрдегі барлық карточкалар, шешілгендерін қоса",
        ru: "Все карточки этого вида, включая решённые")
    private static let none = Labels(
        en: "No proceeding is open here.", kk: "Мұнда ашық іс жүргізу жоқ.", ru: "Открытых производств здесь нет.")
    private static let noneLate = Labels(
        en: "No proceeding is overdue.", kk: "Мерзімі өткен іс жүргізу жоқ.", ru: "Просроченных производств нет.")
}
