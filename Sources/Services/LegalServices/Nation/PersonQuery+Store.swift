import Admin
import CentreState
import Law

extension SubjectQuery {
    init(_ query: PersonQuery) {
        switch query {
        case .iin(let number): self = .iin(number)
        case .bin(let number): self = .bin(number)
        case .name(let surname, let name, let birth, let patronymic, let document, let iin, let year):
            self = .name(
                surname: surname, name: name, birth: birth, patronymic: patronymic, document: document, iin: iin,
                year: year)
        }
    }
}

extension PersonQuery {
    /// Search terms for the journal. Only the sealed block of the access entry contains them.
    var words: String {
        switch self {
        case .iin(let number): "iin \(number)"
        case .bin(let number): "bin \(number)"
        case .name(let surname, let name, let birth, let patronymic, let document, let iin, let year):
            (["name", surname, name, birth?.text ?? year.map { String($0) } ?? ""]
                + [patronymic, document, iin ?? ""].filter { !$0.isEmpty }).joined(separator: " ")
        }
    }
}
