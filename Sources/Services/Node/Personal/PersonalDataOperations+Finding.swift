import Accounts
import Contract
import Law
import Records
import Storage

/// Person or organisation that a request names.
struct NamedPerson {
    /// Identities with the numbers of the request alone. A text can have them even if no record describes the person.
    let numbers: [PartyIdentity]
    /// Persons whose cards state one number of the request; empty if there is only one. An act concerns one of them.
    let bearers: [StoredSubject]
    /// Data of the person, ascending by the numbers of their records.
    let lines: [CentrePersonalData.Line]

    /// Throws if the request can mean several persons.
    func requireOne() throws(NodeError) {
        guard !bearers.isEmpty else { return }
        let known = bearers.map { one in
            let records = one.records.prefix(3).map { ConfirmedNumber($0.confirmed).text }
            return "\(one.number.number) (\(records.joined(separator: ", ")))"
        }
        throw NodeError(
            .conflict,
            "\(bearers.count) persons have this number on their cards: subjects \(known.joined(separator: ", ")). "
                + "Nothing was changed.",
            remedy: "See with `esep personal plan` who they are, and repeat the command with `--subject`.",
            field: "subject")
    }
}

extension [StoredSubject] {
    /// Returns the one of several persons with a number to whom this subject belongs.
    func named(by subject: UInt64) throws(NodeError) -> [StoredSubject] {
        let own = filter { $0.members.contains(SubjectNumber(subject)) }
        guard own.isEmpty else { return own }
        throw NodeError(
            .notFound, "No card of subject \(subject) states this number. Nothing was changed.",
            remedy: "Give a subject as `esep personal plan` prints it.", field: "subject")
    }
}

/// Finds the data that a query or an act is about.
extension PersonalDataOperations {
    /// Lists the data of a person, of records or of a matter. A search of all texts continues with the next request.
    func plan(_ request: PersonalPlanRequest, _ caller: Caller) async throws(NodeError) -> PersonalPlanAnswer {
        var caller = caller
        (caller.basis, caller.purpose) = (request.basis, request.purpose)
        let position = try await acts.vouched()
        let person = try person(iin: request.iin, bin: request.bin, subject: request.subject, in: request.records)
        let texts = try PersonalTexts(store, queries, about: person)
        let own = request.after == nil ? try lines(about: person, request) : []
        let search = try await search(request, person, texts)
        var subjects = Set((own + (person?.lines ?? [])).flatMap(\.subjects))
        for line in own + search.lines where line.isTextOnly {
            // Persons whom the record describes were looked at, too.
            subjects.formUnion(
                try NodeError.translating { () throws(StorageError) in try store.records.subjects(of: line.anchor) })
        }
        let matter = request.matter.map { "matter \($0)" }
        let terms = [request.iin, request.bin, request.subject.map { "subject \($0)" }, matter].compactMap(\.self)
        try await acts.journal(
            "personal.plan", subjects.sorted(), at: position,
            terms: (terms + request.records + (request.searchesAll ? ["all texts"] : [])).joined(separator: " "),
            caller)
        let register = register
        let hidden = try hidden(subjects, from: caller)
        // The texts of several persons with one number are shown when the officer has chosen one.
        let readable = hidden.isEmpty ? search.lines + (person?.bearers.isEmpty ?? true ? own : []) : []
        let found = try texts.texts(of: readable)
        var answer = PersonalPlanAnswer(
            records: (own + search.lines).map { line in
                PersonalPlanAnswer.Record(
                    number: ConfirmedNumber(line.confirmed).text,
                    kind: hidden.isDisjoint(with: line.subjects) ? line.kind : "", territory: line.territory,
                    namesOthers: line.namesOthers, isTextOnly: line.isTextOnly, isClaim: isClaim(line),
                    restrictions: register.closures(of: line.record).map(RestrictionAnswer.init),
                    texts: found.byRecord[line.anchor] ?? [])
            }, areTextsCut: found.isCut, searched: UInt64(search.count),
            next: search.next.map { ConfirmedNumber($0).text })
        // The later parts of a search of all texts name no persons.
        guard !own.isEmpty else { return answer }
        let parted = try NodeError.translated(store.subjects.partedCards())
        answer.areMisusedCut = parted.isCut
        for one in try persons(in: own) where hidden.isDisjoint(with: one.members) {
            var shown = PersonalPlanAnswer.Person(one)
            shown.perhaps = try others(besides: one.number, for: caller)
            let numbers = Self.numbers(in: one.identities)
            shown.misused = parted.cards.filter { !numbers.isDisjoint(with: Self.numbers(in: $0.stated)) }.map {
                ConfirmedNumber($0.number).text
            }
            answer.persons.append(shown)
        }
        return answer
    }

    /// Returns the IINs and the numbers of identity documents.
    private static func numbers(in identities: [PartyIdentity]) -> Set<String> {
        Set(identities.compactMap(\.ownNumber) + identities.flatMap(\.papers))
    }

    /// Returns the subjects that are perhaps the same person, so that the officer can decide about them before an act.
    private func others(besides subject: SubjectNumber, for caller: Caller) throws(NodeError) -> [String] {
        var found: [String] = []
        for other in try NodeError.translated(store.subjects.perhaps(subject)).shown
        where try hidden(Set(other.members), from: caller).isEmpty {
            found.append(String(other.number.number))
        }
        return found
    }

    /// Returns those of these persons who are blocked, if the caller must not see such persons.
    private func hidden(
        _ subjects: Set<SubjectNumber>, from caller: Caller
    ) throws(NodeError) -> Set<SubjectNumber> {
        var hidden: Set<SubjectNumber> = []
        guard !caller.decidesAboutBlockedData else { return hidden }
        for subject in subjects where try !NodeError.translated(store.personalData.blocks(of: [subject])).isEmpty {
            hidden.insert(subject)
        }
        return hidden
    }

    /// Returns the data that a plan lists.
    private func lines(
        about person: NamedPerson?, _ request: PersonalPlanRequest
    ) throws(NodeError) -> [CentrePersonalData.Line] {
        guard let number = request.matter else { return try lines(about: person, in: request.records) }
        guard person == nil, request.records.isEmpty else {
            throw NodeError(
                .invalid, "The request names a matter and also persons or records. Nothing was shown.",
                remedy: "Give `matter` alone.", field: "matter")
        }
        return try lines(of: matter(number, field: "matter"))
    }

    /// Number of persons whose cards one answer opens.
    private static let personsMost = 100

    /// Returns the persons whom records describe, also if their data are blocked.
    func persons(in lines: [CentrePersonalData.Line]) throws(NodeError) -> [StoredSubject] {
        try NodeError.translating { () throws(StorageError) in
            var persons: [StoredSubject] = []
            for subject in Set(lines.flatMap(\.subjects)).sorted() where persons.count < Self.personsMost {
                guard !persons.contains(where: { $0.members.contains(subject) }) else { continue }
                persons.append(try store.subjects.subject(subject, showsBlocked: true))
            }
            return persons
        }
    }

    /// Throws if a request names a person by the IIN alone, and the cards with it can be about somebody else.
    func requireOwners(of person: NamedPerson) throws(NodeError) {
        for iin in person.numbers.compactMap(\.iin) {
            for one in try persons(in: person.lines) { try one.requireOwner(of: iin) }
        }
    }

    private func search(
        _ request: PersonalPlanRequest, _ person: NamedPerson?, _ texts: PersonalTexts
    ) async throws(NodeError) -> PersonalTextSearch.Part {
        guard request.searchesAll else {
            guard request.after == nil else { throw .strangeSearch }
            return PersonalTextSearch.Part()
        }
        guard let person, request.records.isEmpty else { throw .strangeSearch }
        try person.requireOne()
        let after = try request.after.map { text throws(NodeError) in
            guard let number = ConfirmedNumber(text) else { throw .wrongPlace(text) }
            return number.number
        }
        let own = Set(person.lines.map(\.anchor))
        return try await PersonalTextSearch(store: store, person: texts.person ?? [], own: own).find(after: after)
    }

    /// Returns the person whom a request names; nil if it names only records.
    ///
    /// - Parameters:
    ///   - subject: one of several persons with the number, or a person without a number.
    ///   - records: records that tell which of several persons is meant.
    func person(
        iin: String?, bin: String?, subject: UInt64?, in records: [String]
    ) throws(NodeError) -> NamedPerson? {
        var (numbers, found, bearers): ([PartyIdentity], [StoredSubject], [StoredSubject]) = ([], [], [])
        for (text, isOfEntity) in [(iin, false), (bin, true)] {
            guard let text else { continue }
            // A mistyped number finds nothing, which would read as if the centre had no data of the person.
            let number = try PersonQuery.number(text, isOfEntity: isOfEntity, field: isOfEntity ? "bin" : "iin")
            var identity = PartyIdentity(slot: 0, isEntity: isOfEntity)
            if isOfEntity { identity.bin = number } else { identity.iin = number }
            numbers.append(identity)
            let known = try NodeError.translating { () throws(StorageError) in
                try store.subjects.find(isOfEntity ? .bin(number) : .iin(number))
            }
            let meant = try meant(of: known, subject, records)
            found += meant
            if meant.count > 1 { bearers += meant }
        }
        if numbers.isEmpty {
            guard let subject else { return nil }
            found = [
                try NodeError.translating { () throws(StorageError) in
                    try store.subjects.subject(SubjectNumber(subject))
                }
            ]
        }
        let members = Set(found.flatMap(\.members)).sorted()
        let lines = try NodeError.translating { () throws(StorageError) in try store.personalData.lines(of: members) }
        return NamedPerson(numbers: numbers, bearers: bearers, lines: lines)
    }

    /// Returns those of several persons with one number whom a request means.
    private func meant(
        of bearers: [StoredSubject], _ subject: UInt64?, _ records: [String]
    ) throws(NodeError) -> [StoredSubject] {
        if let subject { return try bearers.named(by: subject) }
        guard bearers.count > 1, !records.isEmpty else { return bearers }
        let anchors = try NodeError.translating { () throws(StorageError) in
            try records.map { number throws(StorageError) in try store.records.find(number)?.anchor }
        }
        let own = bearers.filter { $0.records.contains { anchors.contains($0.anchor) } }
        return own.count == 1 ? own : bearers
    }

    /// Returns true for a claim or a consent of a person about their own data.
    func isClaim(_ line: CentrePersonalData.Line) -> Bool {
        law.catalogue.newest.proceeding(openedBy: line.kind)?.isAboutOwnData ?? false
    }

    /// Returns the data of a person, of records, or of a person in these records only. Other records belong to the act
    /// if a text in them names the person.
    ///
    /// - Parameter person: nil for all persons of the records.
    func lines(
        about person: NamedPerson?, in records: [String]
    ) throws(NodeError) -> [CentrePersonalData.Line] {
        guard person != nil || !records.isEmpty else {
            throw NodeError(
                .invalid, "The request names no person and no record. Nothing was changed.",
                remedy: "Give --iin, --bin or numbers of records.", field: "iin")
        }
        var anchors: [Int64: String] = [:]
        for number in records {
            let record = try NodeError.translating { () throws(StorageError) in try store.records.find(number) }
            guard let record else {
                throw NodeError(
                    .notFound, "The centre has no record \(number). Nothing was changed.",
                    remedy: "Give numbers as `esep personal plan` prints them.", field: "records")
            }
            anchors[record.anchor] = number
        }
        guard let person else {
            return try NodeError.translating { () throws(StorageError) in
                var lines: [CentrePersonalData.Line] = []
                for anchor in anchors.keys.sorted() {
                    if let line = try store.personalData.line(of: anchor) { lines.append(line) }
                }
                return lines
            }
        }
        guard !anchors.isEmpty else { return person.lines }
        let own = person.lines.filter { anchors.removeValue(forKey: $0.anchor) != nil }
        return anchors.isEmpty ? own : own + (try texts(in: anchors, naming: person))
    }

    /// Returns the texts of records that do not describe the person. Throws if no text in one of them names the person.
    private func texts(
        in records: [Int64: String], naming person: NamedPerson
    ) throws(NodeError) -> [CentrePersonalData.Line] {
        let texts = try PersonalTexts(store, queries, about: person)
        var lines: [CentrePersonalData.Line] = []
        for (anchor, number) in records.sorted(by: { $0.key < $1.key }) {
            let line = try NodeError.translating { () throws(StorageError) in
                try store.personalData.text(of: anchor)
            }
            let found = try texts.sources(line.map { [$0] } ?? []).flatMap(texts.texts)
            guard let line, found.contains(where: { $0.names(PersonalTextAnswer.person) }) else {
                throw NodeError(
                    .invalid,
                    "The record \(number) does not describe the person, and no text in it names the person. "
                        + "Nothing was changed.",
                    remedy: "Leave it out. If a text names the person in another way, correct it: "
                        + "`esep record correct --erase-old`.", field: "records")
            }
            lines.append(line)
        }
        return lines
    }
}

extension Caller {
    /// True for officers who block and unblock data, and for system accounts. Only they see whose data are blocked.
    var decidesAboutBlockedData: Bool {
        role.map { AccessTable.grant(of: .changePersonal, for: $0) != nil } ?? true
    }
}

extension NodeError {
    fileprivate static let strangeSearch = NodeError(
        .invalid, "A search of all texts needs the number of a person, and names no records. Nothing was shown.",
        remedy: "Give `search_all` with `iin` or `bin` alone.", field: "search_all")
}

extension PersonalPlanAnswer.Person {
    fileprivate init(_ person: StoredSubject) {
        let identities = person.identities
        var names: [String] = []
        for identity in identities {
            let own = identity.allNames.map { [$0.surname, $0.name, $0.patronymic] }
            for name in own.map({ $0.filter { !$0.isEmpty }.joined(separator: " ") }) + identity.entityNames
            where !name.isEmpty && !names.contains(name) {
                names.append(name)
            }
        }
        self.init(
            subject: String(person.number.number), names: names,
            number: identities.lazy.compactMap { $0.iin ?? $0.bin }.first,
            birth: identities.lazy.compactMap(\.birthDay).first?.text,
            records: person.records.map { ConfirmedNumber($0.confirmed).text },
            accounts: person.accounts.filter { !$0.isEnded(on: SystemClock.today) }.map { account in
                .init(type: account.scope.type, number: account.number.text, state: account.state)
            })
    }
}
