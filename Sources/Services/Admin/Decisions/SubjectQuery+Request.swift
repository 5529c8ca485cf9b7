import Accounts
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
        let organisation = try SoughtFacts.text(request.organisation, of: "organisation")
        if let typed = request.organisation, organisation != nil {
            let fact = TypedFact(text: typed, field: "organisation")
            try fact.requireUndamaged()
            try fact.requireOneOrganisation()
        }
        var person = request
        person.organisation = nil
        let facts = try SoughtFacts(RecordSearchRequest(person))
        let party = facts.party
        let name = party.name ?? PartyIdentity.Name(surname: "", name: "", patronymic: "")
        let hasName = !(name.surname + name.name + name.patronymic).isEmpty
        let hasFacts = hasName || party.birthDay != nil || facts.year != nil || !party.documentNumbers.isEmpty
        // A name in a single field can be that of an organisation, but not beside a person's number.
        let typedName = party.iin == nil && party.documentNumbers.isEmpty ? party.entityNames.first : nil
        switch (organisation, party.bin, party.iin, hasFacts) {
        case (let name?, let bin, nil, false): self = try Self.organisation(named: name, bin: bin)
        case (nil, let bin?, nil, false): self = .bin(bin)
        case (nil, let bin?, nil, true) where typedName != nil:
            self = try Self.organisation(named: typedName ?? "", bin: bin)
        case (nil, nil, let iin?, false): self = .iin(iin)
        case (nil, nil, _, true):
            try Self.requireSearchable(facts)
            self = .name(
                surname: name.surname, name: name.name, birth: party.birthDay, patronymic: name.patronymic,
                document: party.documentNumbers.first ?? "", iin: party.iin, year: facts.year,
                organisation: typedName ?? "")
        default:
            throw NodeError(
                .invalid, "The request must name either a person or an organisation.",
                remedy: "Give bin and organisation, or any of iin, names, birth and document.", field: "iin")
        }
    }

    private static func organisation(named name: String, bin: String?) throws(NodeError) -> SubjectQuery {
        guard EntityName.key(name).isEmpty || name.contains("*") else { return .organisation(name: name, bin: bin) }
        throw NodeError(
            .invalid, "\(name) cannot be searched as a name. There was no search.",
            remedy: "Enter the organisation's whole name in Cyrillic or Latin letters, or its BIN.",
            field: "organisation")
    }

    /// Throws unless the matcher can find a person by these facts.
    private static func requireSearchable(_ facts: SoughtFacts) throws(NodeError) {
        try facts.requireComparableLength()
        var party = facts.party
        party.entityNames = []
        // An office finds the cards with a filler such as 123456789, but such a number clears no person.
        if let document = party.documentNumbers.first, party.papers.isEmpty { throw SoughtFacts.noDocument(document) }
        let question = PlainPerson(party, year: facts.year)
        // The matcher reads one letter both as a surname and as an initial, but it is only one fact.
        let letters = party.name.map { ($0.surname + $0.name + $0.patronymic).count(where: \.isLetter) } ?? 0
        let hasMore = party.iin != nil || party.birthDay != nil || facts.year != nil || !party.papers.isEmpty
        guard !question.isSearchable || letters < 2 && !hasMore else { return }
        guard question.wordCount > 0 else {
            throw NodeError(
                .invalid, "The request has no name. There was no search.",
                remedy: "Give a surname or a first name, and the birth date, or the number of a paper.",
                field: "surname")
        }
        throw NodeError(
            .invalid, "Too many persons can have this name. There was no search.",
            remedy: "Add the birth date, the father's name or a paper. Enter an organisation's name as organisation.",
            field: "birth")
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
        case .name(let surname, let name, let birth, let patronymic, let document, let iin, let year, _):
            (["name", surname, name, birth?.text ?? year.map { String($0) } ?? ""]
                + [patronymic, document, iin ?? ""].filter { !$0.isEmpty }).joined(separator: " ")
        }
    }
}
