import Accounts
package import Law

/// Search for a person or an organisation.
package enum SubjectQuery: Hashable, Sendable {
    case iin(String)
    case bin(String)
    /// Name of an organisation, with or without its legal form. The BIN is found beside the name.
    case organisation(name: String, bin: String? = nil)
    /// Any facts about a person. Names match in any spelling, also previous ones. `year` stands for a birth date.
    /// `organisation` is the name as it was typed, if an organisation of that name is sought, too.
    case name(
        surname: String, name: String, birth: Day?, patronymic: String = "", document: String = "", iin: String? = nil,
        year: Int? = nil, organisation: String = "")

    var isNumber: Bool {
        switch self {
        case .iin, .bin: true
        case .name, .organisation: false
        }
    }

    /// Returns true if the subject has the name only in another spelling, if another fact of the query differs, or if
    /// the query has a birth date and the subject none.
    package func isOtherSpelling(of subject: StoredSubject) -> Bool {
        guard case .name(let surname, let name, let birth, _, _, _, _, _) = self else { return false }
        if birth != nil, subject.hasUnknownBirth { return true }
        if !subject.facts.similar.isEmpty || !subject.facts.different.isEmpty { return true }
        guard !surname.isEmpty, !name.isEmpty else { return false }
        let key = Names.key(surname: surname, name: name)
        return !subject.identities.flatMap(\.allNames).contains { Names.key(surname: $0.surname, name: $0.name) == key }
    }
}
