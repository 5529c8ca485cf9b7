import Contract
import Law

/// Start of a new card: the daily cards of the role, and a search among the others. Steps are not here, because the
/// page of their proceeding takes them.
struct ChooseKind: Page {
    let path = "cards"
    let operations: [Contract.Operation] = [.openProceeding]
    let menu: MenuEntry? = MenuEntry(name, place: 20)

    private static let field = "find"

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { page(visit.query[Self.field] ?? "", visit) }

    /// Searches for the submitted text. It comes into an address only if it finds a card, because people also type
    /// names of persons.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let text = visit.field(Self.field)
        guard text.isEmpty || !found(text, visit).isEmpty else { return page(text, visit) }
        return .redirect(visit.link(ClerkWords.path(path, [Self.field: text])))
    }

    private func page(_ text: String, _ visit: Visit) -> PageReply {
        let (words, kinds) = (ClerkWords(visit), kinds(visit))
        let usual = visit.catalogue.edition(on: visit.today).presentation.daily[visit.visitor.role.rawValue] ?? []
        let daily = usual.compactMap { code in kinds.first { $0.code == code } }
        let others = kinds.filter { !usual.contains($0.code) && !$0.needsSignature }
        let first = text.isEmpty ? daily : found(text, visit)
        let none: HTML = "<p role=\"status\">\(visit(Self.none))</p>"
        let heading: HTML = "<h2>\(visit(text.isEmpty ? Self.daily : Self.result))</h2>"
        let top: HTML = "\(heading)\(first.isEmpty ? none : list(first, visit))"
        let rest = text.isEmpty ? others : kinds.filter { !$0.needsSignature }
        let name: HTML = "<summary>\(visit(text.isEmpty ? Self.others : Self.all)) (\(rest.count))</summary>"
        let folded: HTML = "<details\(" open", if: first.isEmpty)>\(name)\(list(rest, visit))</details>"
        let steps: HTML = "<p class=\"note\"><a href=\"\(visit.link("proceedings"))\">\(visit(Self.steps))</a></p>"
        let panel: HTML = "\(top, if: !first.isEmpty || !text.isEmpty)\(folded, if: !rest.isEmpty)\(steps)"
        let title = visit(Self.title)
        let content: HTML = "\(search(text, visit))<section class=\"panel\">\(panel)</section>"
        return .page(title: title, "\(words.head(title))<div class=\"wide\">\(content)</div>")
    }

    /// Returns the kinds that the officer may fill in, in the order of their names.
    private func kinds(_ visit: Visit) -> [CardKind] {
        let (edition, words) = (visit.catalogue.edition(on: visit.today), ClerkWords(visit))
        return edition.kinds(on: visit.today).filter { visit.mayFillIn($0.code, of: edition) }
            .map { (kind: $0, name: words.form(of: $0.code)) }
            .sorted { visit.isInOrder($0.name, $1.name) }.map(\.kind)
    }

    /// Returns the kinds with this code, or with these words in their name or in that of their proceeding.
    private func found(_ text: String, _ visit: Visit) -> [CardKind] {
        let edition = visit.catalogue.edition(on: visit.today)
        return kinds(visit).filter { (kind: CardKind) -> Bool in
            let proceeding = edition.proceeding(openedBy: kind.code)?.labels
            let names: [Labels] = [edition.presentation.of(kind).name, kind.labels, proceeding].compactMap(\.self)
            func joined(_ language: Language) -> String { names.map { $0[language] }.joined(separator: " ") }
            let labels = Labels(en: joined(.en), kk: joined(.kk), ru: joined(.ru))
            let list = CodeList(name: "", labels: labels, codes: [Code(code: kind.code, labels: labels)])
            return !list.codes(matching: text, on: visit.today).isEmpty
        }
    }

    private func search(_ text: String, _ visit: Visit) -> HTML {
        let label: HTML = "<label for=\"\(Self.field)\">\(visit(Self.words))</label>"
        let input: HTML = "<input class=\"w-n\" id=\"\(Self.field)\" name=\"\(Self.field)\" value=\"\(text)\">"
        let button: HTML = "<button class=\"button\">\(visit(CommonWords.find))</button>"
        return visit.form(to: path, "<div class=\"ask-line\"><div>\(label)\(input)</div>\(button)</div>")
    }

    private func list(_ kinds: [CardKind], _ visit: Visit) -> HTML {
        let lines = kinds.map { kind -> HTML in
            let name = ClerkWords(visit).form(of: kind.code)
            guard !kind.needsSignature else {
                return "<li>\(name) <span class=\"hint\">\(visit(Self.signed))</span></li>"
            }
            let link: HTML = "<a href=\"\(visit.link("cards/" + kind.code))\">\(name)</a>"
            return "<li>\(link) <span class=\"hint num\">\(kind.code)</span></li>"
        }
        return "<ul class=\"kinds\">\(lines)</ul>"
    }

    static let name = Labels(en: "New card", kk: "Жаңа карточка", ru: "Новая карточка")
    private static let title = Labels(
        en: "Which card do you want to fill in?", kk: "Қай карточканы толтырасыз?", ru: "Какую карточку заполнить?")
    private static let words = Labels(
        en: "Search by card name", kk: "Карточка атауындағы сөз", ru: "Слово из названия карточки")
    private static let daily = Labels(en: "Daily cards", kk: "Жиі толтырылатын карточкалар", ru: "Частые карточки")
    private static let result = Labels(en: "Found", kk: "Іздеу нәтижесі", ru: "Результат поиска")
    private static let others = Labels(en: "Other cards", kk: "Басқа карточкалар", ru: "Другие карточки")
    private static let all = Labels(en: "All cards", kk: "Барлық карточкалар", ru: "Все карточки")
    private static let none = Labels(
        en: "No card available to your role has these words in its name.",
        kk: "Рөліңіздің карточкалары арасында мұндай атау жоқ.",
        ru: "Среди карточек вашей роли нет такого названия.")
    private static let steps = Labels(
        en: "For a decision or another step, open its proceeding.",
        kk: "Шешім қабылдау не басқа қадам жасау үшін іс жүргізуді ашыңыз.",
        ru: "Чтобы принять решение или сделать другой шаг, откройте производство.")
    private static let signed = Labels(
        en: "submitted by the agency's API client, because it needs a signature",
        kk: "жіберушінің қолтаңбасы қажет, сондықтан органның бағдарламасы жібереді",
        ru: "нужна подпись отправителя, поэтому отправляет программа органа")
}

extension Visit {
    /// Returns true if the visitor's role begins cards of this kind.
    func mayFillIn(_ kind: String, of edition: Edition) -> Bool {
        may(.submitDocuments) ? !edition.isStep(kind) : edition.isOpened(kind, by: visitor.role.rawValue)
    }
}

extension ClerkWords {
    /// Returns the name of an empty form. The name of the kind can say that something is registered.
    func form(of code: String) -> String {
        let edition = edition(of: code)
        return edition.kind(code).flatMap { edition.presentation.of($0).name }.map { visit($0) } ?? kind(code)
    }
}

extension CardKind {
    /// True if no page can register the card, because a page cannot sign for the sender.
    fileprivate var needsSignature: Bool { fields.contains { $0.role == .signature && demands($0) } }
}
