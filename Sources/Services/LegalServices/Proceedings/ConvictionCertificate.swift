import Accounts
import Admin
import CentreState
package import Contract
import Law
package import NodeBase
import Records
import Replication
import Storage
import StoreBase
import TerritoryShard
import Vault

/// Certificate of the convictions in force of a person who asks for it (Law 510, Art. 6(12-11)). No node stores it.
///
/// Employers rely on the paper. So it is refused while a conviction can be that of the person or of a namesake.
package struct ConvictionCertificate {
    let disclosure: Disclosure

    package init(disclosure: Disclosure) {
        self.disclosure = disclosure
    }

    package func answer(_ call: ServiceCall) async throws(NodeError) -> DisclosureAnswer {
        let request: CertificateRequest = try call.request()
        var caller = call.caller
        (caller.basis, caller.purpose) = (request.basis, request.purpose)
        let language = try Language(query: request.language)
        let names = try Self.names(of: request)
        let iin = try SubjectQuery.number(request.iin, isOfEntity: false, field: "iin")
        let birth = try Day(request.birth, of: "birth")
        let byNumber = try SubjectQuery(
            PersonFindRequest(iin: iin, basis: request.basis, purpose: request.purpose))
        let byName = try SubjectQuery(
            PersonFindRequest(
                iin: iin, surname: request.surname, name: request.name, birth: birth.text, basis: request.basis,
                purpose: request.purpose))
        let (persons, acts, law) = (disclosure.persons, disclosure.acts, disclosure.law)
        let edition = law.catalogue.edition(on: SystemClock.today)
        let warnings = try Self.warnings(about: request, iin: iin, birth: birth, edition, language)
        let (position, term) = try await acts.leaderPosition()
        let refused = try acts.refusedTerritories()
        let holders = try NodeError.translated(persons.store.subjects.find(.iin(iin)))
        let subject =
            holders.contains(where: \.isOnlyMentioned) ? nil : try disclosure.subject(iin, chosen: request.subject)
        guard Self.isNamed(names, in: subject?.identities ?? []) else {
            throw NodeError(
                .refused, "The cards with this IIN have another surname. Nothing was shown.",
                remedy: "Compare the request with the identity document. If it is right, correct the IIN on the cards: "
                    + "`esep personal plan` lists them.", field: "surname")
        }
        if request.subject == nil { try Self.requireFirstName(names, in: subject?.identities ?? []) }
        let day = try NodeError.translated(persons.store.day())
        var found = try await persons.findPersons(byNumber, caller: caller)
        // The audit log entry was the first proposal of a new day, and has put that day's verdicts in force.
        if day < SystemClock.today { found = try await persons.findPersons(byNumber, caller: caller) }
        // Others can have the number on a card, too.
        if let subject { found.subjects.removeAll { $0.subject != String(subject.number.number) } }
        var named = try await namesakes(byName, of: subject, caller)
        if let subject { try removeStrangers(to: subject, from: &found, and: &named) }
        if let subject { try Self.requireNone(persons.blocks(besides: subject.number)) }
        let inForce = try Self.convictions(of: found, among: named, in: edition)
        try requireNoHold(about: found, among: named, in: edition)
        if inForce.allSatisfy(\.isForeignConviction) {
            try requireCompleteVerdicts(about: found.subjects + named.subjects)
        }
        let conflicts = inForce.flatMap(\.conflicts) + [found, named].flatMap { Self.conflicts(in: $0, edition) }
        let convictions = try conflicts.notice(in: language) + lines(inForce, edition, language)

        let official = law.current.officers.officer(named: caller.officer)
        let person = "\(names.joined(separator: " ")), \(birth.words), \(iin)"
        let head = [
            (AnswerSheet.Words.number, String(position)), (AnswerSheet.Words.person, person),
            (AnswerSheet.Words.day, AnswerSheet.moment(SystemClock.wallMilliseconds)),
            (AnswerSheet.Words.office, official?.body ?? ""),
        ].filter { !$0.1.isEmpty }.map { "\($0.0[language]): \($0.1)" }
        let notices = try UnreadNotice.lines(persons.store, refused: refused, in: language)
        let text = OfficialPaper(
            title: Self.title[language], lines: head,
            sections: [notices + convictions + [Self.scope[language]]],
            official: official?.nameWithPost ?? ""
        ).text(in: language)
        let digest = Digest.of(Array(text.utf8)).hex
        caller.purpose += " [sha256:\(digest)]"
        try await acts.journal(
            AccessEntry.disclosure, subject?.members ?? [], at: position, terms: "certificate iin \(iin)", caller)
        try acts.requireLeadership(in: term)
        var answer = DisclosureAnswer(text: text, digest: digest)
        (answer.warnings, answer.silentTerritories) = (warnings, found.freshness.filter(\.isSilent))
        return answer
    }

    /// Validates the person as on a card. A mistyped name or birth date hides the convictions that have no IIN.
    private static func warnings(
        about request: CertificateRequest, iin: String, birth: Day, _ edition: Edition, _ language: Language
    ) throws(NodeError) -> [DocumentProblemAnswer] {
        let names = ["surname": request.surname, "name": request.name].filter {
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

    /// Returns the persons without the IIN who fit the facts of the request. Cards about the person can lack these
    /// facts, so they are always sought, too.
    private func namesakes(_ query: SubjectQuery, of person: StoredSubject?, _ caller: Caller) async throws(NodeError)
        -> PersonFindAnswer
    {
        var named = try await disclosure.persons.findPersons(query, caller: caller)
        let found = try NodeError.translated(disclosure.persons.store.subjects.search(query))
        let others = found.subjects.filter { !$0.canBeSought || $0.isOnlyMentioned || $0.hasNumber }
        named.subjects.removeAll { subject in others.contains { String($0.number.number) == subject.subject } }
        // A conviction can be under a previous name or birth date, which only the person's cards state.
        let (persons, store) = (disclosure.persons, disclosure.persons.store)
        let statements = [query.party] + (person?.identities ?? [])
        let similar = try NodeError.translated(store.subjects.namesakes(of: statements, holder: person?.number))
        let known = Set(
            named.subjects.map(\.subject) + found.subjects.filter(\.hasNumber).map { String($0.number.number) })
        let day = try NodeError.translated(store.day())
        for number in similar.persons where !known.contains(String(number.number)) {
            let other = try NodeError.translated(store.subjects.subject(number))
            var answer = persons.view(other, on: day)
            answer.blocks = try persons.blocks(of: other.members)
            named.subjects.append(answer)
        }
        named.isCut = found.mayLackConviction || similar.isCut
        return named
    }

    /// Removes the namesakes who have both another IIN and another patronymic. Another IIN alone can be mistyped.
    private func removeStrangers(
        to person: StoredSubject, from found: inout PersonFindAnswer, and named: inout PersonFindAnswer
    ) throws(NodeError) {
        var strangers: Set<String> = []
        for subject in Set(found.subjects.flatMap(\.perhaps).map(\.subject) + named.subjects.map(\.subject)) {
            guard let number = UInt64(subject) else { continue }
            let other = try NodeError.translated(disclosure.persons.store.subjects.subject(SubjectNumber(number)))
            let facts = PersonComparison(person.identities, other.identities).different
            if facts.contains(.number), facts.contains(.patronymic) { strangers.insert(subject) }
        }
        named.subjects.removeAll { strangers.contains($0.subject) }
        for place in found.subjects.indices {
            found.subjects[place].perhaps.removeAll { strangers.contains($0.subject) }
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
        for (field, text) in zip(["surname", "name"], fields) where names.contains(text) {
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

    private func requireCompleteVerdicts(about subjects: [SubjectAnswer]) throws(NodeError) {
        let persons = subjects.flatMap { [$0.subject] + $0.perhaps.map(\.subject) }.compactMap { UInt64($0) }
        let verdict = try NodeError.translated(disclosure.persons.store.incompleteVerdict(about: persons))
        guard let number = verdict.map({ ConfirmedNumber($0).text }) else { return }
        throw NodeError(
            .conflict, "The old verdict \(number) about this person or a namesake is incomplete. Nothing was shown.",
            remedy: "Ask the court for the values that finding D021 names, and correct the record.")
    }

    private func requireNoHold(
        about found: PersonFindAnswer, among named: PersonFindAnswer, in edition: Edition
    ) throws(NodeError) {
        func number(_ subject: String) -> SubjectNumber? { UInt64(subject).map { SubjectNumber($0) } }
        let person = found.subjects.first
        let others = (person?.perhaps.map(\.subject) ?? []) + named.subjects.map(\.subject)
        let holds = CertificateHolds(persons: disclosure.persons) { edition.isConviction($1, in: $0) }
        try holds.requireNone(about: person.flatMap { number($0.subject) }, namesakes: others.compactMap(number))
    }

    private static func requireNone(_ blocks: [RestrictionAnswer]) throws(NodeError) {
        guard let block = blocks.first else { return }
        throw NodeError(
            .refused, "Act \(block.act) blocks data of this person or of a namesake. Nothing was shown.",
            remedy: "Wait until the block is lifted.")
    }

    /// Returns the convictions in force of a person.
    ///
    /// - Parameters:
    ///   - found: answer to a search by the IIN.
    ///   - named: others who fit the name and birth date of the request.
    /// - Throws: if the accounts do not show yet whether the person was convicted.
    static func convictions(
        of found: PersonFindAnswer, among named: PersonFindAnswer, in edition: Edition
    ) throws(NodeError) -> [SubjectAnswer.Account] {
        let types = edition.accountTypes.filter { !$0.convicted.isEmpty }
        guard !types.isEmpty, found.derivedPercent == nil, named.derivedPercent == nil else {
            throw NodeError(
                .refused, "The registers do not follow the rules for certificates yet. Nothing was shown.",
                remedy: "Wait until `esep cluster status` shows no registers that are derived again.")
        }
        func convictions(_ accounts: [SubjectAnswer.Account]) -> [SubjectAnswer.Account] {
            accounts.filter { edition.isConviction($0.state, in: $0.type) }
        }
        let person = found.subjects.first
        try requireNone(((person.map { [$0] } ?? []) + named.subjects).flatMap(\.blocks))
        let own = convictions(person?.accounts ?? [])
        let isConvictedHere = !own.allSatisfy(\.isForeignConviction)
        let others = (person?.perhaps.map(\.accounts) ?? []) + named.subjects.map(\.accounts)
        let areTooMany = named.isCut || person?.hasTooManyNamesakes ?? false
        guard others.allSatisfy({ convictions($0).isEmpty }), !areTooMany || isConvictedHere else {
            throw NodeError(
                .conflict, "A conviction can be that of this person or of a namesake. Nothing was shown.",
                remedy: """
                    Resolve the possible matches on the page “Persons”. If no card has the IIN yet, register the \
                    request as a claim about personal data first.
                    """)
        }
        guard isConvictedHere || found.openLoads.isEmpty else {
            throw NodeError(
                .refused,
                """
                A conviction can be in a legacy register that is still being loaded: \(found.openLoads.abridged). No \
                certificate was issued.
                """, remedy: "Repeat the request after a supervisor has closed the load with `esep sender close`.")
        }
        return own
    }

    /// Returns the conflicts that can hide a conviction: those of verdicts and ended entries. A mark for another card
    /// could reveal an open investigation.
    private static func conflicts(in found: PersonFindAnswer, _ edition: Edition) -> [ConflictMark] {
        let types = edition.accountTypes.filter { !$0.convicted.isEmpty }.map(\.code)
        let ended = found.subjects.flatMap(\.accounts).filter { types.contains($0.type) && $0.ended != nil }
        return ended.flatMap(\.conflicts)
            + found.conflicts.filter { edition.kind($0.kind)?.field(path: "sentence_kind") != nil }
    }

    // MARK: Words

    private func lines(
        _ convictions: [SubjectAnswer.Account], _ edition: Edition, _ language: Language
    ) throws(NodeError) -> [String] {
        guard !convictions.isEmpty else { return [Self.none[language]] }
        let (foreign, domestic) = (
            convictions.filter(\.isForeignConviction), convictions.filter { !$0.isForeignConviction }
        )
        var lines = [(domestic.isEmpty ? Self.noneHere : Self.some)[language]]
        for account in domestic + foreign {
            if account.number == foreign.first?.number { lines.append(Self.abroad[language]) }
            let states = edition.accountTypes.filter { $0.code == account.type }.flatMap(\.states)
            let state = states.last { $0.code == account.state }?.labels[language] ?? account.state
            let about = try disclosure.persons.about(account, in: language)
            lines.append("– № \(account.number): \(state)" + (about.isEmpty ? "" : "; \(about)"))
        }
        return lines
    }

    static let title = Labels(
        en: "Certificate of convictions", kk: "Соттылықтың болуы не болмауы туралы анықтама",
        ru: "Справка о наличии либо отсутствии судимости")
    static let none = Labels(
        en: "According to the special accounts, this person has no conviction in force.",
        kk: "Арнайы есепке алу деректері бойынша бұл адамның жойылмаған немесе алынбаған соттылығы жоқ.",
        ru: "По данным специальных учётов непогашенной или неснятой судимости у этого лица нет.")
    static let some = Labels(
        en: "According to the special accounts, this person has a conviction in force:",
        kk: "Арнайы есепке алу деректері бойынша бұл адамның жойылмаған немесе алынбаған соттылығы бар:",
        ru: "По данным специальных учётов у этого лица есть непогашенная или неснятая судимость:")
    private static let noneHere = Labels(
        en: "The special accounts hold no conviction of this person by a court of Kazakhstan that is in force.",
        kk: "Арнайы есепке алуда бұл адамның Қазақстан сотының үкімі бойынша өтелмеген соттылығы туралы дерек жоқ.",
        ru: "В специальных учётах нет действующей судимости этого лица по приговору суда Казахстана.")
    private static let abroad = Labels(
        en: "They hold a foreign conviction. The law of that state decides whether it is still in force:",
        kk: "Шет мемлекетте сотталғаны туралы дерек бар. Оның күші сол мемлекеттің заңымен айқындалады:",
        ru: "Имеются сведения об осуждении за рубежом. Действует ли эта судимость, определяет закон того государства:")
    private static let scope = Labels(
        en: "The certificate covers what the centre had received by this time. It does not cover open investigations.",
        kk: "Анықтама осы уақытқа дейін орталыққа түскен мәліметтерді қамтиды. Аяқталмаған тергеулер оған кірмейді.",
        ru: "Справка охватывает сведения, поступившие в центр к этому времени, кроме незавершённых расследований.")
}

extension StoredSubject {
    fileprivate var hasNumber: Bool { facts.same.contains(.number) }
}

extension SubjectAnswer.Account {
    fileprivate var isForeignConviction: Bool { Edition.isForeignConviction(state, in: type) }
}

extension Edition {
    /// True if an entry in this state of a register is a conviction in force.
    fileprivate func isConviction(_ state: String, in type: String) -> Bool {
        Self.isForeignConviction(state, in: type)
            || accountTypes.contains { $0.code == type && $0.convicted.contains(state) }
    }

    fileprivate static func isForeignConviction(_ state: String, in type: String) -> Bool {
        type == "6-2" && ["CONV", "SERV", "SERVED", "RELEASED", "TRANSFERRED"].contains(state)
    }
}
