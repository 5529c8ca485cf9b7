import Accounts
import Admin
import CentreState
import Contract
import Law
import NodeBase
import Records

/// Person who asks for a certificate, as the identity document states it.
struct CertificateApplicant {
    /// Surname and first name, or an only name.
    let names: [String]
    let iin: String
    let birth: Day
    var patronymic: String?
    var birthplace: String?
    let byNumber: SubjectQuery
    /// The query has no patronymic, because a wrong one would hide the convictions of namesakes.
    let byName: SubjectQuery
    let warnings: [DocumentProblemAnswer]

    private static let maxLetters = 200

    init(_ request: CertificateRequest, _ edition: Edition, _ language: Language) throws(NodeError) {
        names = try Self.names(of: request)
        iin = try SubjectQuery.number(request.iin, isOfEntity: false, field: "iin")
        birth = try Day(request.birth, of: "birth")
        patronymic = try Self.stated(request.patronymic, field: "patronymic")
        try Self.requireIntact(patronymic ?? "", field: "patronymic")
        birthplace = try Self.stated(request.birthplace, field: "birthplace")
        byNumber = try SubjectQuery(PersonFindRequest(iin: iin, basis: request.basis, purpose: request.purpose))
        byName = try SubjectQuery(
            PersonFindRequest(
                iin: iin, surname: request.surname, name: request.name, birth: birth.text, basis: request.basis,
                purpose: request.purpose))
        warnings = try Self.warnings(about: request, iin: iin, birth: birth, edition, language)
    }

    /// Returns the stored person with the IIN; nil if no card describes one. Throws if the cards can be about another.
    func subject(chosen: UInt64?, _ disclosure: Disclosure) throws(NodeError) -> StoredSubject? {
        let holders = try NodeError.translated(disclosure.persons.store.subjects.find(.iin(iin)))
        let subject = holders.contains(where: \.isOnlyMentioned) ? nil : try disclosure.subject(iin, chosen: chosen)
        guard Self.isNamed(names, in: subject?.identities ?? []) else {
            throw NodeError(
                .refused, "The cards with this IIN have another surname. Nothing was shown.",
                remedy: "Compare the request with the identity document. If it is right, correct the IIN on the cards: "
                    + "`esep personal plan` lists them.", field: "surname")
        }
        if chosen == nil { try Self.requireFirstName(names, in: subject?.identities ?? []) }
        return subject
    }

    /// Returns the members of the request that no card with the IIN confirms, although a card states the item.
    func differences(from identities: [PartyIdentity]) -> [String] {
        var party = Self.party(names)
        party.name?.patronymic = patronymic ?? ""
        party.birthDay = birth
        let facts = PersonComparison([party], identities)
        return [PersonFact.patronymic, .birth].filter((facts.different + facts.similar).contains).map(\.rawValue)
    }

    /// Fills in the items that the request lacks, where all cards that state one agree.
    mutating func complete(from identities: [PartyIdentity]) {
        func agreed(_ values: [String?]) -> String? {
            let stated = values.compactMap(\.self).filter { !Names.isMissing($0) }
            return Set(stated.map { $0.lowercased() }).count == 1 ? stated.last : nil
        }
        patronymic = patronymic ?? agreed(identities.map { $0.name?.patronymic })
        birthplace = birthplace ?? agreed(identities.map { $0.text(.birthText) })
    }

    private static func stated(_ text: String?, field: String) throws(NodeError) -> String? {
        guard let text, !text.allSatisfy(\.isWhitespace) else { return nil }
        guard text.unicodeScalars.count <= maxLetters else {
            throw NodeError(
                .invalid, "This item of a certificate has at most \(maxLetters) letters. No certificate was issued.",
                remedy: "Enter it as in the identity document.", field: field)
        }
        return text
    }

    /// Validates the person as on a card. A mistyped name or birth date hides the convictions that have no IIN.
    private static func warnings(
        about request: CertificateRequest, iin: String, birth: Day, _ edition: Edition, _ language: Language
    ) throws(NodeError) -> [DocumentProblemAnswer] {
        let names = ["surname": request.surname, "name": request.name, "patronymic": request.patronymic ?? ""].filter {
            $0.value.contains { $0.isLetter || $0.isNumber }
        }
        let problems = edition.problems(ofPerson: names, birth: birth, iin: iin, on: SystemClock.today)
        if problems.contains(where: { $0.path == "birth_date" && $0.severity == .error }) {
            throw NodeError(
                .invalid, "The birth date is in the future, or over 120 years ago. No certificate was issued.",
                remedy: "Enter the birth date as in the identity document.", field: "birth")
        }
        return problems.map {
            DocumentProblemAnswer(
                code: $0.code, field: $0.path == "birth_date" ? "birth" : $0.path, message: $0.message[language],
                remedy: $0.remedy[language])
        }
    }

    /// Returns surname and first name, or the only name of a person. The request has `-` for the other one: if it could
    /// be empty, a forgotten first name would hide the convictions of namesakes.
    static func names(of request: CertificateRequest) throws(NodeError) -> [String] {
        let fields = [request.surname, request.name]
        let names = fields.filter { $0.contains(where: \.isLetter) }
        guard !names.isEmpty, !fields.contains(where: { $0.allSatisfy(\.isWhitespace) }) else {
            throw NodeError(
                .invalid, "A certificate needs surname and first name. Nothing was shown.",
                remedy: "Write - for a name that the identity document does not have.",
                field: names.first == request.surname ? "name" : "surname")
        }
        for (field, text) in zip(["surname", "name"], fields) {
            try requireIntact(text, field: field)
            guard names.contains(text) else { continue }
            guard isAbbreviated(text, isOnlyName: names.count == 1) else { continue }
            throw NodeError(
                .invalid, "A certificate needs surname and first name. Nothing was shown.",
                remedy: "Enter each name in full, as in the identity document.", field: field)
        }
        guard names.contains(where: Names.hasWord) else {
            throw NodeError(
                .invalid, "A certificate needs surname and first name. Nothing was shown.",
                remedy: "Enter each name in full, as in the identity document.", field: "name")
        }
        return names
    }

    /// Throws for a name with a character that can split a word, and so hide the conviction of a namesake.
    private static func requireIntact(_ name: String, field: String) throws(NodeError) {
        let isDamaged = name.unicodeScalars.contains { scalar in
            switch scalar.properties.generalCategory {
            case .control, .format, .lineSeparator, .paragraphSeparator, .privateUse, .unassigned: true
            case .mathSymbol, .currencySymbol: true
            default: scalar.properties.isDefaultIgnorableCodePoint || #"{}[]\&#@*%^_;:"#.unicodeScalars.contains(scalar)
            }
        }
        guard isDamaged else { return }
        throw NodeError(
            .invalid,
            "This name has a line break, an invisible character or a sign that no name has. No certificate was issued.",
            remedy: "Type it again as in the identity document.", field: field)
    }

    /// True if a field has only initials or shortened words, or if an only name has one of them. A vowel without a dot
    /// can be a whole name, such as the Korean Ю.
    private static func isAbbreviated(_ text: String, isOnlyName: Bool) -> Bool {
        let words = text.replacing(".", with: ". ").split(whereSeparator: \.isWhitespace).map(String.init)
        let whole = words.filter { word in
            !word.hasSuffix(".")
                && (Names.hasWord(word) || word.count == 1 && "аеиоуэюяaeiouy".contains(word.lowercased()))
        }
        return whole.isEmpty || isOnlyName && whole.count < words.count
    }

    /// Returns false if the cards with the IIN name somebody else, such as after a typing error that gives a valid
    /// number.
    ///
    /// - Parameter names: surname and first name, or an only name. Cards can have an only name in either field.
    static func isNamed(_ names: [String], in identities: [PartyIdentity]) -> Bool {
        var known = identities
        for position in known.indices where names.count == 1 {
            guard let name = known[position].name, Names.isMissing(name.surname) else { continue }
            known[position].name?.surname = name.name
        }
        return !PersonComparison([party(names)], known).different.contains(.surname)
    }

    /// Throws if the cards can be about a twin, whose surname and birth date are the same.
    private static func requireFirstName(_ names: [String], in identities: [PartyIdentity]) throws(NodeError) {
        guard PersonComparison([party(names)], identities).different.contains(.name) else { return }
        throw NodeError(
            .conflict,
            "The cards with this IIN state another first name. They can be about somebody else. Nothing was shown.",
            remedy: "See with `esep personal plan` whose cards they are. If they are about the person who asks, repeat "
                + "the command with `--subject`. Otherwise correct the IIN on them first.", field: "subject")
    }

    /// - Parameter names: surname and first name, or an only name.
    private static func party(_ names: [String]) -> PartyIdentity {
        var party = PartyIdentity(slot: 1, isEntity: false)
        party.name = PartyIdentity.Name(surname: names[0], name: names.count > 1 ? names[1] : "", patronymic: "")
        return party
    }
}
