import Accounts
import Alphabets
import CentreState
package import Contract
package import Law
package import NodeBase

/// Facts of a search in the form in which the centre and an office compare them.
///
/// An empty result reads as a clean record. So a fact that no search can use is refused, and never dropped.
package struct SoughtFacts {
    /// The facts in the form of a card. `entityNames` has the typed name if it can also be that of an organisation.
    package private(set) var party = PartyIdentity(slot: 0, isEntity: false)
    /// Year of birth, if the search has no date.
    package private(set) var year: Int?

    /// Longest text of one field. No card has a longer name.
    private static let maxLength = 500
    /// Most digits of a number in an organisation's name. A longer number is an IIN or that of a document.
    private static let maxDigits = 4

    package init(_ request: RecordSearchRequest, today: Day = SystemClock.today) throws(NodeError) {
        if let iin = try Self.text(request.iin, of: "iin") {
            party.iin = try SubjectQuery.number(iin, isOfEntity: false, field: "iin")
        }
        if let bin = try Self.text(request.bin, of: "bin") {
            party.bin = try SubjectQuery.number(bin, isOfEntity: true, field: "bin")
        }
        if let document = try Self.text(request.document, of: "document") {
            guard PaperNumber(document) != nil else { throw Self.noDocument(document) }
            try TypedFact(text: document, field: "document").requireOneDocument(besides: party.iin)
            party.documentNumbers = [document]
        }
        if let birth = try Self.text(request.birth, of: "birth") { try setBirth(birth, today: today) }
        try setName(request, today: today)
    }

    /// Returns the text of a field in NFC and without invisible characters; nil for a blank field.
    static func text(_ typed: String?, of field: String) throws(NodeError) -> String? {
        guard let typed else { return nil }
        guard typed.unicodeScalars.count <= maxLength else { throw tooLong(field) }
        let visible = typed.unicodeScalars.filter { $0.isASCII || $0.properties.generalCategory != .format }
        let words = Alphabets.composed(String(String.UnicodeScalarView(visible))).split(whereSeparator: \.isWhitespace)
        return words.isEmpty ? nil : words.joined(separator: " ")
    }

    static func noDocument(_ text: String) -> NodeError {
        NodeError(
            .invalid, "\(text) is no number of a passport or identity card. There was no search.",
            remedy: "Compare the number with the document.", field: "document")
    }

    private static func tooLong(_ field: String) -> NodeError {
        NodeError(
            .invalid, "The text is too long for a name or a number. There was no search.",
            remedy: "Enter each fact about one person in its own field. Enter an organisation's name as organisation.",
            field: field)
    }

    // MARK: Birth

    private mutating func setBirth(_ text: String, today: Day) throws(NodeError) {
        let day = Day.birthYear(text) == nil ? try Day(text, of: "birth") : nil
        let born = day?.civil.year ?? Day.birthYear(text) ?? 0
        guard (Day.birthYears.lowerBound...today.civil.year).contains(born), day ?? today <= today else {
            throw NodeError(
                .invalid, "\(text) cannot be a birth date. There was no search.",
                remedy: "Enter the birth date as in the identity document.", field: "birth")
        }
        guard party.birthDay?.civil.year ?? year ?? born == born, day == nil || party.birthDay ?? day == day else {
            throw NodeError(
                .invalid, "The request has two birth dates. There was no search.",
                remedy: "Enter the birth date as in the identity document.", field: "birth")
        }
        party.birthDay = party.birthDay ?? day
        year = party.birthDay == nil ? born : nil
    }

    /// Divides a text such as `Ким Олег, 03.02.1981 г.р.` Returns nil unless it has a name and a date or a past year.
    private static func splittingBirth(_ text: String, today: Day) -> (name: String, birth: String)? {
        guard let start = text.firstIndex(where: \.isNumber), let end = text.lastIndex(where: \.isNumber),
            text[..<start].last?.isLetter != true
        else { return nil }
        let date = String(text[start...end])
        let isDate = Day(written: date) != nil || date.split { "./-".contains($0) }.count == 3
        func words(_ part: Substring) -> [Substring] {
            part.split { $0.isWhitespace || $0 == "," }.filter { $0.contains(where: \.isLetter) }
        }
        let later = words(text[end...].dropFirst()).drop { bornWords.contains($0.lowercased().filter(\.isLetter)) }
        let name = (words(text[..<start]) + later).joined(separator: " ")
        guard isDate || Day.birthYear(date) ?? .max <= today.civil.year, !name.isEmpty else { return nil }
        return (name, date)
    }

    /// Russian and Kazakh words that follow a birth date, without their dots.
    static let bornWords: Set<String> = [
        "г", "р", "гр", "год", "года", "рожд", "рождения", "ж", "т", "жт", "жылы", "туған",
    ]

    // MARK: Name

    private mutating func setName(_ request: RecordSearchRequest, today: Day) throws(NodeError) {
        let fields = ["surname", "name", "patronymic"]
        let typed = try zip(fields, [request.surname, request.name, request.patronymic]).map {
            field, text throws(NodeError) in try Self.personName(text, of: field)
        }
        let given = typed.filter { !$0.isEmpty }
        let isAlone = given.count == 1 && party.birthDay == nil && year == nil
        let canBeEntity = isAlone && (!typed[0].isEmpty || Self.isWholeName(given[0]))
        if canBeEntity {
            if party.bin == nil { try TypedFact(text: given[0], field: "surname").requireOneOrganisation() }
            party.entityNames = given
        }
        var parts: [String] = []
        for (field, text) in zip(fields, typed) {
            let split = Self.splittingBirth(text, today: today)
            if let split { try setBirth(split.birth, today: today) }
            parts.append(try Self.part(split?.name ?? text, of: field, canBeEntity: canBeEntity))
        }
        // Only the surname is divided into the parts of a whole name.
        if let first = parts.firstIndex(where: { !$0.isEmpty && !Names.isMissing($0) }), first > 0 {
            let words = Names.words(parts[first])
            if Self.isWholeName(parts[first]) {
                (parts[0], parts[first]) = (parts[first], "")
            } else if words.count == 1, Self.initialCount(in: parts[first]) == 1 {
                // The initial is that of the first name in `Ким О.`, and of the patronymic in `Олег И.` A wrong guess
                // would hide the person.
                parts[first] = words[0]
            }
        }
        party.name = PartyIdentity.Name(surname: parts[0], name: parts[1], patronymic: parts[2])
        if !canBeEntity { try requireComparableLength() }
    }

    /// Checks the text as it was typed, because line breaks and invisible characters are evidence.
    private static func personName(_ typed: String?, of field: String) throws(NodeError) -> String {
        guard let typed, let name = try text(typed, of: field) else { return "" }
        let fact = TypedFact(text: typed, field: field)
        try fact.requireUndamaged()
        try fact.requireOnePerson()
        return name
    }

    /// Throws if the matcher would compare only the beginning of the name. An organisation's name can be longer.
    func requireComparableLength() throws(NodeError) {
        let words = party.name.map { [$0.surname, $0.name, $0.patronymic].flatMap(Names.words) } ?? []
        guard words.count <= PlainPerson.maxWords, words.allSatisfy({ $0.count <= PlainPerson.maxLetters }) else {
            throw Self.tooLong("surname")
        }
    }

    /// True if a text has a surname and more: `Олег Ким`, `Ким О. И.`, but not `Олег Иванович`.
    private static func isWholeName(_ text: String) -> Bool {
        let words = Names.words(text)
        guard words.count > 1 else { return words.count == 1 && initialCount(in: text) > 1 }
        return text.contains(" ") && (words.count > 2 || !Names.isPatronymic(text))
    }

    private static func initialCount(in text: String) -> Int {
        text.split { $0 == " " || $0 == "." }.count { $0.count == 1 && !Names.hasWord(String($0)) }
    }

    /// Returns one part of a name with blanks between its words. Throws if a search would ignore it.
    ///
    /// - Parameter canBeEntity: true if short numbers are compared, because they can be part of an organisation's name.
    private static func part(_ text: String, of field: String, canBeEntity: Bool) throws(NodeError) -> String {
        let dashed = String(text.map { $0.unicodeScalars.first?.properties.isDash == true ? "-" : $0 })
        // A dash or a word such as `нет` says that the person lacks this part.
        if dashed.allSatisfy({ $0 == "-" }) || Names.isMissing(text) && !Names.fold(text).isEmpty { return dashed }
        let words = dashed.split { " ,;:/\\|()[]<>«»_".contains($0) }.map(String.init)
        let hasNumber = words.contains { word in
            let digits = word.count(where: \.isNumber)
            return digits > maxDigits || !canBeEntity && digits > 0 && digits >= word.count(where: \.isLetter)
        }
        let name = words.joined(separator: " ")
        var party = PartyIdentity(slot: 0, isEntity: false)
        party.name = PartyIdentity.Name(surname: name, name: "", patronymic: "")
        let isInitials = !Names.hasWord(name) && name.contains(where: \.isLetter)
        guard !hasNumber, !text.contains(where: { $0 == "*" || $0 == "%" }),
            isInitials || PlainPerson(party).wordCount > 0
        else {
            throw NodeError(
                .invalid, "\(text) cannot be searched as a name. There was no search.",
                remedy: "Enter the name in Cyrillic or Latin letters, without numbers or wildcards.", field: field)
        }
        return name
    }
}
