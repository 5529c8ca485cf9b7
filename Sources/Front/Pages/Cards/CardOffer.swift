import Contract
import Law

/// Value that a remark offers instead of a wrong one. The button "Take it" fills it in.
struct CardOffer {
    let problem: DocumentProblemAnswer
    /// Name of the control that the value is for.
    let control: String
    let text: String
    /// Name of the value in the language of the page.
    let name: String

    func html(_ visit: Visit) -> HTML {
        let button: HTML = "<button class=\"button small\" name=\"do\" value=\"take:\(control):\(text)\">"
        return "\(visit(Self.perhaps)) «\(name)»? \(button)\(visit(Self.take))</button> "
    }

    private static let perhaps = Labels(en: "Did you mean", kk: "Мүмкін,", ru: "Возможно,")
    private static let take = Labels(en: "Use this value", kk: "Осыны алу", ru: "Подставить")
}

extension CardDraft {
    /// Fills in the value of a pressed button, such as `severity:MEDIUM`.
    mutating func take(_ offer: String) {
        let parts = offer.split(separator: ":", maxSplits: 1).map(String.init)
        if parts.count == 2 { typed[parts[0]] = parts[1] }
    }

    /// Returns the values that follow from other answers, and those that a wrong text nearly names.
    func offers(for problems: [DocumentProblemAnswer]) -> [CardOffer] {
        problems.flatMap { problem in
            controls(of: problem).compactMap { control, field -> CardOffer? in
                let text = typed[control]
                guard !text.isEmpty, let right = right(for: text, of: field), right.text != text else { return nil }
                return CardOffer(problem: problem, control: control, text: right.text, name: right.name)
            }
        }
    }

    /// Returns the controls with the value that a problem is about. The path of a problem does not say which element of
    /// a set it means, but its message quotes the text.
    private func controls(of problem: DocumentProblemAnswer) -> [(name: String, field: Field)] {
        if let field = kind.field(path: problem.field) { return field.isSet ? [] : [(field.path, field)] }
        guard let (set, member) = kind.member(path: problem.field) else { return [] }
        return typed.elements(of: set).map { (name: "\(set.path).\($0).\(member.path)", field: member) }
            .filter { problem.message.contains("«\(typed[$0.name])»") }
    }

    private func right(for text: String, of field: Field) -> (text: String, name: String)? {
        if field.type == .settlement { return settlement(near: text, of: field) }
        guard let list = field.codeList.flatMap(edition.codeList) else { return nil }
        let search = CodeSearch(list: list, day: visit.today)
        let meant = field.filling == nil ? code(of: list.name).flatMap(list.code) : filling(of: field).first
        guard let code = meant ?? (search.code(for: text) == nil ? search.code(near: text) : nil) else { return nil }
        return (code.code, (search.isNumbered ? search.short(code.code) + " " : "") + visit(code.labels))
    }

    /// Returns the only settlement with such a name, first of those in the region beside the field.
    private func settlement(near text: String, of field: Field) -> (text: String, name: String)? {
        let near = edition.settlements.filter { settlement in
            Language.allCases.contains { LookAlikes.areNear(text, settlement.labels[$0]) }
        }
        let region = CardDocument(kind: kind, edition: edition, day: visit.today).region(beside: field, in: typed)
        let own = near.filter { $0.region == region }
        let found = own.isEmpty ? near : own
        return found.count == 1 ? (String(found[0].id), visit(found[0].labels)) : nil
    }
}
