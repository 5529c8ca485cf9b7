import Contract
import Law

/// List of all card kinds, grouped by the branch of law.
struct ChooseKind: Page {
    let path = "cards"
    let operations: [Contract.Operation] = [.submitDocuments]
    let menu: MenuEntry? = MenuEntry(Labels(en: "New card", kk: "Жаңа карточка", ru: "Новая карточка"), place: 20)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let edition = visit.catalogue.edition(on: visit.today)
        var groups: [(title: String, kinds: [CardKind])] = []
        let field = groupingField(edition)
        for kind in edition.kinds(on: visit.today) {
            let title = group(of: kind, by: field, edition, visit)
            if let place = groups.firstIndex(where: { $0.title == title }) {
                groups[place].kinds.append(kind)
            } else {
                groups.append((title, [kind]))
            }
        }
        // Cards without the code of a group are last.
        let other = visit(Self.other)
        let lists = (groups.filter { $0.title != other } + groups.filter { $0.title == other }).map { group -> HTML in
            let lines = group.kinds.sorted { $0.code < $1.code }.map { line($0, edition, visit) }
            return "<section class=\"panel after\"><h2>\(group.title)</h2><ul class=\"kinds\">\(lines)</ul></section>"
        }
        let title = visit(Self.title)
        let head: HTML = "<div class=\"head wide\"><h1>\(title)</h1><p>\(visit(Self.hint))</p></div>"
        return .page(title: title, "\(head)<div class=\"wide\">\(lists)</div>")
    }

    private func line(_ kind: CardKind, _ edition: Edition, _ visit: Visit) -> HTML {
        let address = visit.link("cards/" + kind.code)
        let name = visit(kind.labels).capitalizedFirst
        if let obstacle = obstacle(kind, edition, visit) {
            return "<li><span><b>\(kind.code)</b> \(name)</span> <span class=\"hint\">\(obstacle)</span></li>"
        }
        let card: HTML = "<a href=\"\(address)\"><b>\(kind.code)</b> \(name)</a>"
        let about: HTML = "<span class=\"hidden\"> \(visit(Self.zero)): \(kind.code)</span>"
        let zero: HTML = "<a class=\"hint zero\" href=\"\(address + "/zero")\">0\(about)</a>"
        return "<li>\(card) \(zero)</li>"
    }

    /// Returns the reason why the officer cannot register cards of this kind on a page; nil if there is none.
    private func obstacle(_ kind: CardKind, _ edition: Edition, _ visit: Visit) -> String? {
        // A page cannot sign for the sender.
        if kind.fields.contains(where: { $0.role == .signature && kind.demands($0) }) { return visit(Self.signed) }
        let steps = edition.proceeding(withStep: kind.code)?.steps.filter { $0.kind == kind.code } ?? []
        let roles = Set(steps.flatMap(\.roles))
        let isAllowed = roles.contains(visit.visitor.role.rawValue) || roles.contains(Proceeding.sender)
        guard !roles.isEmpty, !isAllowed else { return nil }
        let others = OfficerRole.allCases.map(\.rawValue).filter(roles.contains)
        return visit(Self.taken) + " " + ProceedingWords(visit).roles(others)
    }

    /// Returns the first code that most kinds must have. It is the branch of law.
    private func groupingField(_ edition: Edition) -> Field? {
        let fields = edition.kinds.compactMap { kind in
            kind.fields.first { $0.requirement == .required && $0.codeList != nil && $0.role == nil }
        }
        return Dictionary(grouping: fields, by: \.path).values.max { $0.count < $1.count }?.first
    }

    /// Returns the words for the code that all documents of the kind have in a field.
    private func group(of kind: CardKind, by field: Field?, _ edition: Edition, _ visit: Visit) -> String {
        guard let field, let example = try? JSONReader.read(Array(kind.example.utf8)), let code = example[field.path]
        else { return visit(Self.other) }
        return FieldWords(edition: edition, visit: visit).text(code, of: field)
    }

    private static let title = Labels(
        en: "Which card do you want to fill in?", kk: "Қай карточканы толтырасыз?", ru: "Какую карточку заполнить?")
    private static let hint = Labels(
        en: "If there was nothing to register in a period, choose 0 beside the card and send a zero report.",
        kk: "Кезең ішінде тіркейтін ештеңе болмаса, карточканың жанындағы 0 белгісін басып, нөлдік есеп жіберіңіз.",
        ru: "Если за период регистрировать было нечего, нажмите 0 рядом с карточкой и отправьте нулевой отчёт.")
    private static let signed = Labels(
        en: "sent by the program of the body, because it needs a signature",
        kk: "жіберушінің қолтаңбасы қажет, сондықтан органның бағдарламасы жібереді",
        ru: "нужна подпись отправителя, поэтому отправляет программа органа")
    private static let taken = Labels(
        en: "registered in a proceeding by:", kk: "іс жүргізу барысында тіркейді:", ru: "в производстве регистрирует:")
    private static let other = Labels(en: "Other cards", kk: "Басқа карточкалар", ru: "Другие карточки")
    private static let zero = Labels(en: "zero report", kk: "нөлдік есеп", ru: "нулевой отчёт")
}
