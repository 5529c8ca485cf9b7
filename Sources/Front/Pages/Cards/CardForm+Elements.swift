import Law

/// Sets of groups, such as several vehicles. "Add another" and "Remove" send the form, so they need no script.
extension CardForm {
    func elements(_ set: Field) -> HTML {
        var numbers = typed.elements(of: set)
        if numbers.isEmpty, demanded.contains(set.number) { numbers = [0] }
        let elements = numbers.enumerated().map { place, number in element(number, place: place + 1, of: set) }
        return "\(elements)" + add(set)
    }

    private func element(_ number: Int, place: Int, of set: Field) -> HTML {
        let members = set.members.filter(CardLayout.isWritable)
        let isShort = members.count <= 4
        let first = members.filter { isShort || isShownFirst($0, named: "\(set.path).\(number).\($0.path)") }
        let more = members.filter { !first.contains($0) }
        let controls = first.map { member($0, number: number, place: place, of: set) }
        let folded = more.map { member($0, number: number, place: place, of: set) }
        let summary: HTML = "<summary>\(visit(Self.more)) (\(more.count))</summary>"
        let details: HTML = "<details>\(summary)<div class=\"element\">\(folded)</div></details>"
        let button = self.button("remove:\(set.path).\(number)", of: set, visit(Self.remove), about: " \(place)")
        return "<div class=\"element\">\(controls)\(button)\(details, if: !more.isEmpty)</div>"
    }

    private func isShownFirst(_ member: Field, named name: String) -> Bool {
        if member.requirement == .required || member.isFact || !typed[name].isEmpty || typed.isUnknown(name) {
            return true
        }
        if case .text(let limit) = member.type { return limit <= 8 }
        return member.role != nil
    }

    private func member(_ member: Field, number: Int, place: Int, of set: Field) -> HTML {
        let name = "\(set.path).\(number).\(member.path)"
        let text = words.name(member)
        let label: HTML = "<label for=\"\(Self.id(name))\">\(text)</label>"
        return "<div class=\"member\">\(label)\(control(member, named: name, label: "\(text) \(place)"))</div>"
    }

    func add(_ set: Field) -> HTML {
        button("add:\(set.path)", of: set, visit(Self.add), about: ": " + words.name(set))
    }

    /// Returns a button that sends the form and comes back to the same field.
    private func button(_ act: String, of set: Field, _ text: String, about: String) -> HTML {
        let target = visit.link(visit.path) + "#" + Self.id(set.path)
        let head: HTML = "<button class=\"button small\" name=\"do\" value=\"\(act)\" formaction=\"\(target)\">"
        return "\(head)\(text)<span class=\"hidden\">\(about)</span></button>"
    }

    private static let add = Labels(en: "Add another", kk: "Тағы қосу", ru: "Добавить ещё")
    private static let remove = Labels(en: "Remove", kk: "Алып тастау", ru: "Убрать")
}
