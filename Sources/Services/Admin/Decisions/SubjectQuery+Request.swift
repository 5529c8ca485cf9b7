package import CentreState
package import Contract
import Law
package import NodeBase

extension SubjectQuery {
    /// Reads a request to find persons. Throws unless it has a basis and a purpose, and names a person or an
    /// organisation.
    package init(_ request: PersonFindRequest) throws(NodeError) {
        for (name, text) in [("basis", request.basis), ("purpose", request.purpose)]
        where text.allSatisfy(\.isWhitespace) {
            throw NodeError(
                .invalid, "\(name) is empty.", remedy: "Give the reason for the query: the audit log keeps it.",
                field: name)
        }
        let texts = [request.surname, request.name, request.patronymic, request.document, request.birth]
        let byFacts = texts.contains { $0 != nil }
        guard (request.bin != nil) != (request.iin != nil || byFacts) else {
            throw NodeError(
                .invalid, "The request must name either a person or an organisation.",
                remedy: "Give bin alone, or any of iin, names, birth and document.", field: "iin")
        }
        let iin = try request.iin.map { text throws(NodeError) in try Self.number(text, isOfEntity: false, field: "iin")
        }
        if let bin = request.bin {
            self = .bin(try Self.number(bin, isOfEntity: true, field: "bin"))
        } else if let iin, !byFacts {
            self = .iin(iin)
        } else {
            self = try Self.facts(of: request, iin: iin)
        }
    }

    /// Reads facts about a person. A name alone has too many bearers.
    private static func facts(of request: PersonFindRequest, iin: String?) throws(NodeError) -> SubjectQuery {
        var (surname, name) = (request.surname ?? "", request.name ?? "")
        let (patronymic, document) = (request.patronymic ?? "", request.document ?? "")
        let year = request.birth.flatMap(Day.birthYear)
        let birth = year != nil ? nil : try request.birth.map { text throws(NodeError) in try Day(text, of: "birth") }
        let hasBirth = request.birth != nil
        // The field of the first name can have the whole name: `Олег Ким`.
        let isAlone = [surname, patronymic, document].allSatisfy(\.isEmpty) && !hasBirth && iin == nil
        if isAlone, !Names.isPatronymic(name) { (surname, name) = (name, "") }
        let query = SubjectQuery.name(
            surname: surname, name: name, birth: birth, patronymic: patronymic, document: document, iin: iin, year: year
        )
        guard document.isEmpty else {
            if PartyIdentity.paper(document) != nil { return query }
            throw NodeError(
                .invalid, "\(document) is no number of a passport or identity card. There was no search.",
                remedy: "Compare the number with the document.", field: "document")
        }
        // `-` stands for a missing first name.
        let isFact = Names.hasWord(name) || hasBirth || Names.isMissing(name)
        if iin != nil || !surname.isEmpty && !name.isEmpty && isFact { return query }
        let words = [surname, name, patronymic].flatMap(Names.words)
        guard !words.isEmpty else {
            throw NodeError(
                .invalid, "The request has no name. There was no search.",
                remedy: "Give a surname or a first name, and the birth date, or the number of a paper.",
                field: "surname")
        }
        var parts = PartyIdentity.Name(surname: surname, name: name, patronymic: patronymic)
        let initials = parts.removeInitials()
        guard words.count > 1 || hasBirth || initials.name != nil || initials.father != nil else {
            throw NodeError(
                .invalid, "Too many persons can have this name. There was no search.",
                remedy: "Add the birth date, the father's name or a paper.", field: "birth")
        }
        return query
    }

    /// Returns a number that a card can contain. Throws if the number is mistyped, because the answer "nobody found"
    /// would then read as a clean record.
    package static func number(_ text: String, isOfEntity: Bool, field: String) throws(NodeError) -> String {
        if let number = Identification.number(reading: text, isOfEntity: isOfEntity) { return number }
        let name = isOfEntity ? "a BIN" : "an IIN"
        let digits = Spelling.ungrouped(text)
        let isComplete = digits.utf8.count == 12 && digits.utf8.allSatisfy { (0x30...0x39).contains($0) }
        let wrong = isOfEntity ? "its check digit or its month is wrong" : "its check digit is wrong"
        let reason = isComplete ? wrong : "it has not twelve digits"
        throw NodeError(
            .invalid, "\(text) cannot be \(name): \(reason). There was no search.",
            remedy: "Compare the number with the document.", field: field)
    }

    /// Search terms for the journal. Only the sealed block of the access entry contains them.
    package var words: String {
        switch self {
        case .iin(let number): "iin \(number)"
        case .bin(let number): "bin \(number)"
        case .organisation(let name, let bin): "organisation \(name)" + (bin.map { " \($0)" } ?? "")
        case .name(let surname, let name, let birth, let patronymic, let document, let iin, let year):
            (["name", surname, name, birth?.text ?? year.map { String($0) } ?? ""]
                + [patronymic, document, iin ?? ""].filter { !$0.isEmpty }).joined(separator: " ")
        }
    }
}
