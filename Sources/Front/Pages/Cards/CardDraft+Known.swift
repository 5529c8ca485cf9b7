import Contract
import Law

/// Answers that follow from others: the birth date and the sex from the IIN, and the severity from the article.
extension CardDraft {
    /// Returns texts for controls that are still empty, by the names of the controls.
    func known() -> [(name: String, text: String)] {
        let codes = kind.fields.compactMap { field -> (name: String, text: String)? in
            // A control with an answer would keep it after a change of the part, so the node fills such a field in.
            guard !field.isSet, field.filling == nil, CardLayout.isWritable(field), !typed.hasValue(field),
                let list = field.codeList, let code = code(of: list)
            else { return nil }
            return (field.path, code)
        }
        return persons.flatMap { answers(about: $0) } + codes
    }

    // MARK: Persons

    /// Names of the controls for each person, by the roles of their fields.
    private var persons: [[FieldRole: String]] {
        var persons: [[FieldRole: String]] = []
        for field in kind.fields {
            if field.role == .iin {
                let start = String(field.path.dropLast("iin".count))
                persons.append(Self.names(of: kind.fields.filter { $0.path.hasPrefix(start) }, in: ""))
            } else if field.members.contains(where: { $0.role == .iin }) {
                persons += typed.elements(of: field).map { Self.names(of: field.members, in: "\(field.path).\($0).") }
            }
        }
        return persons
    }

    private static func names(of fields: [Field], in element: String) -> [FieldRole: String] {
        var names: [FieldRole: String] = [:]
        for field in fields {
            if let role = field.role, names[role] == nil { names[role] = element + field.path }
        }
        return names
    }

    private func answers(about person: [FieldRole: String]) -> [(name: String, text: String)] {
        guard let control = person[.iin],
            let iin = Identification.number(reading: typed[control], isOfEntity: false)
        else { return [] }
        var answers: [(name: String, text: String)] = []
        func add(_ role: FieldRole, _ text: String?) {
            guard let name = person[role], let text, typed[name].isEmpty, !typed.isUnknown(name) else { return }
            answers.append((name, text))
        }
        add(.birthDay, Self.birthDay(of: iin, until: visit.today)?.typed)
        add(.sex, Identification.sex(of: iin))
        return answers
    }

    /// Returns the birth date in an IIN. Its seventh digit means sex and century. Numbers for training are of the
    /// 1800s, so that they belong to nobody, and stand for the latest possible date.
    private static func birthDay(of iin: String, until today: Day) -> Day? {
        guard let digit = iin.dropFirst(6).first?.wholeNumberValue, (1...6).contains(digit) else { return nil }
        let centuries = digit < 3 ? [20, 19] : [17 + (digit + 1) / 2]
        let (year, month, day) = (iin.prefix(2), iin.dropFirst(2).prefix(2), iin.dropFirst(4).prefix(2))
        return centuries.compactMap { Day(text: "\($0)\(year)-\(month)-\(day)") }.first { $0 <= today }
    }

    // MARK: Codes

    /// Returns the codes that the node fills in for an empty field, by the articles typed so far.
    func filling(of field: Field) -> [Code] {
        guard let fact = field.filling, let set = kind.field(fact.field),
            let list = field.codeList.flatMap(edition.codeList)
        else { return [] }
        var separate = typed
        separate.separateArticles(of: kind, in: edition)
        let elements = separate.elements(of: set).compactMap { number -> FieldValue? in
            let members = set.members.compactMap { member -> Value.Member? in
                let text = separate["\(set.path).\(number).\(member.path)"]
                let code = member.codeList.flatMap(edition.codeList)?.code(reading: text, on: visit.today)
                return text.isEmpty ? nil : Value.Member(field: member.number, value: .text(code ?? text))
            }
            return members.isEmpty ? nil : FieldValue(field: set.number, value: .group(members))
        }
        // The dates decide whether the present Code applies.
        let days = kind.fields.filter { $0.type == .day }.compactMap { field in
            (Day(text: typed[field.path]) ?? (try? Spelling.day(typed[field.path])))
                .map { FieldValue(field: field.number, value: .day($0)) }
        }
        return fact.words(from: Values(elements + days), in: edition).compactMap(list.code)
    }

    /// Returns the code of a list that the typed codes have in common, such as the severity of the articles. Nil if
    /// they have none, or several.
    func code(of list: String) -> String? {
        var codes: Set<String> = []
        for field in kind.fields {
            guard field.type == .group else {
                codes.formUnion(words(list, of: field, named: field.path))
                continue
            }
            for number in typed.elements(of: field) {
                for member in field.members {
                    codes.formUnion(words(list, of: member, named: "\(field.path).\(number).\(member.path)"))
                }
            }
        }
        return codes.count == 1 ? codes.first : nil
    }

    /// Returns what the catalogue says under an attribute of the code in a control.
    private func words(_ attribute: String, of field: Field, named name: String) -> [String] {
        guard !typed[name].isEmpty, let list = field.codeList.flatMap(edition.codeList),
            list.codes.contains(where: { !$0.attribute(attribute).isEmpty })
        else { return [] }
        let found = CodeSearch(list: list, day: visit.today).codes(for: typed[name])
        return found.count == 1 ? found[0].attribute(attribute) : []
    }
}
