import Accounts
import Law
import NodeBase

/// Person whom a question names. Accounts are released only if exactly one known person can be meant.
struct AskedPerson: Hashable {
    /// Description of the person in the question.
    let party: PartyIdentity
    /// Card kind of the question.
    var question = ""
    /// Number of the asker's case.
    var caseNumber: String?
    /// Body in charge of that case, as `ReadRecord.caseBody` gives it.
    var caseBody: String?
    /// False if the asker can ask about persons of no case of their own.
    var needsCase = true

    /// Returns true unless the records give a known person another name than the question.
    ///
    /// - Parameter identities: identities that the records state. The search has found them by the IIN, or by surname,
    ///   name and birth date.
    func canBe(_ identities: [PartyIdentity]) -> Bool {
        guard let asked = party.name else { return true }
        let names = identities.flatMap(\.allNames)
        // A mistyped IIN can be that of a stranger. Names of one person can differ, so the surname is enough.
        guard party.iin == nil else {
            let surnames = names.map(\.surname).filter { !$0.isEmpty }
            return asked.surname.isEmpty || surnames.isEmpty
                || surnames.contains { !Self.keys(of: $0).isDisjoint(with: Self.keys(of: asked.surname)) }
        }
        let key = Names.key(surname: asked.surname, name: asked.name)
        return names.contains { name in
            Names.key(surname: name.surname, name: name.name) == key
                && (asked.patronymic.isEmpty || name.patronymic.isEmpty
                    || Names.fold(name.patronymic) == Names.fold(asked.patronymic))
        }
    }

    /// Returns false if the records contradict the IIN of the question. A clerk can have written it on the card of
    /// somebody else, such as a brother.
    func canOwn(_ identities: [PartyIdentity]) -> Bool {
        party.iin.map { identities.fit($0) && !hasOtherFirstName(than: identities) } ?? true
    }

    /// Returns true if the records state only first names that the person of the question cannot have. Twins have the
    /// same surname and birth date. Other spellings and a wrong letter make no other name.
    func hasOtherFirstName(than identities: [PartyIdentity]) -> Bool {
        let known = identities.compactMap { PersonFacts($0) }.map { facts in
            KnownSubject(number: SubjectNumber(0), said: StatedIdentity(facts, hash: Self.hashed))
        }
        let asked = PersonGroup(asked: party, hash: Self.hashed)
        return asked?.comparison(with: PersonGroup(known)).different.contains(.name) ?? false
    }

    /// Returns the FNV-1a hash. The hashes are compared with each other and not with stored ones, so they need no key.
    private static func hashed(_ bytes: [UInt8]) -> UInt64 {
        bytes.reduce(14_695_981_039_346_656_037) { ($0 ^ UInt64($1)) &* 1_099_511_628_211 }
    }

    /// Returns true if a description has the number of the question, or without one its name and birth date.
    func isDescribed(by other: PartyIdentity) -> Bool {
        if let iin = party.iin, let number = other.iin { return iin == number && canBe([other]) }
        guard party.name != nil, other.name != nil, let birth = party.birthDay, birth == other.birthDay else {
            return false
        }
        var named = party
        named.iin = nil
        return AskedPerson(party: named).canBe([other])
    }

    /// Returns true if a card's case number is that of the question, and if the bodies agree where both cards name one.
    ///
    /// `б/н` means that a case has no number yet, so it joins no cards.
    func isInCase(numbered text: String, of body: String? = nil) -> Bool {
        guard let number = caseNumber.map(WrittenNumbers.compared), number.contains(where: \.isNumber),
            WrittenNumbers.compared(text) == number
        else { return false }
        guard let body, let caseBody else { return true }
        return Self.key(ofBody: body) == Self.key(ofBody: caseBody)
    }

    private static func key(ofBody name: String) -> String { Names.fold(name) + name.filter(\.isNumber) }

    /// Returns the search keys of all spellings of a surname, such as Әбдірахманов and Абдрахманов, and those of the
    /// halves of a joint one.
    private static func keys(of surname: String) -> Set<String> {
        var party = PartyIdentity(slot: 0, isEntity: false)
        party.name = PartyIdentity.Name(surname: surname, name: "", patronymic: "")
        let known = [Names.key(surname: surname, name: "")] + Names.otherKeys(surname: surname, name: "")
        return Set(known + (PersonFacts(party)?.surnames ?? []))
    }
}

extension ReadRecord {
    /// Body in charge of the card's case; nil if the card names none. Also nil for criminal cases: their numbers are
    /// unique, and such a case goes from one body to the next.
    var caseBody: String? {
        func text(_ path: String) -> String? {
            kind.field(path: path).flatMap { values.first($0.number)?.plainText }
        }
        let branch = text("branch").flatMap { edition.codeList("branch")?.code($0) }
        guard branch?.attribute("case_digits").isEmpty ?? true else { return nil }
        return text("case_body")
    }

    /// True unless the law demands no case number in this question, because the asker has another right.
    func needsCase(on today: Day) -> Bool {
        guard case .requiredWhen(let condition)? = kind.field(role: .caseNumber)?.requirement else { return true }
        return condition.holds(over: values, in: ConditionContext(edition: edition, received: today))
    }
}
