import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import StoreBase

/// The part of an answer of the information exchange that lists register entries. It has those that the catalogue
/// shows to an authorised body.
struct ReleasedEntries {
    private let verification: PersonVerification
    private let query: SubjectQuery
    private let found: PersonFindAnswer
    /// Requested registers; empty for all.
    private let types: [String]
    private let language: Language
    private let today: Day
    private let position: UInt64
    private let catalogue: Catalogue
    private let accountTypes: [AccountType]
    private let audiences: Audiences

    private var persons: PersonOperations { verification.persons }

    /// - Parameter found: result of `query`, with the standings of its entries.
    init(
        _ verification: PersonVerification, query: SubjectQuery, found: PersonFindAnswer, types: [String],
        _ language: Language, on today: Day, at position: UInt64
    ) {
        (self.verification, self.query, self.found, self.types) = (verification, query, found, types)
        (self.language, self.today, self.position) = (language, today, position)
        catalogue = verification.queries.law.catalogue
        accountTypes = catalogue.all(\.accountTypes, by: \.code, on: today)
        audiences = catalogue.audiences(on: today)
    }

    /// Returns the entries of the person whom the question names, or the reason why none is released.
    func draft(
        about person: AskedPerson, _ verdict: PersonVerification.Verdict, for caller: Caller
    ) async throws(NodeError) -> ReleaseDraft {
        if case .blocked(let one, let blocks) = verdict {
            let check = try await persons.findPersons(query, showsSearches: true, caller: caller)
            return searches(of: one.subject, in: check, under: blocks)
        }
        guard case .verified(let one, _) = verdict else {
            return refusal(verdict.refusal ?? PersonVerification.stranger)
        }
        let held = shown(one.accounts)
        // Answers that deny an entry of somebody who is perhaps the same person cannot be taken back.
        let isUndecided = shown(one.perhaps.flatMap(\.accounts)).contains { other in
            !held.contains { $0.type == other.type && (isOver(other) || !isOver($0)) }
        }
        if isUndecided { return refusal(Self.undecided) }
        let isUnderReview = try persons.mayLackEntries(of: one, in: types)
        let mayBeWanted = try await mayDenySearch(besides: held)
        // An answer with only ended entries denies every entry in force, as an empty one does.
        let deniesOpenEntries = held.allSatisfy(isOver)
        if deniesOpenEntries, one.hasTooManyNamesakes { return refusal(Self.crowded) }
        if deniesOpenEntries, try person.party.iin == nil ? true : verification.isMention(one) {
            // Unless a card has the IIN, the entry of anybody who fits the question can be meant.
            let others = found.subjects.filter { !$0.isSomebodyElse && $0.subject != one.subject }
            if found.isCut || !shown(others.flatMap(\.accounts)).isEmpty {
                return refusal(PersonVerification.uncertain)
            }
        }
        if mayBeWanted { return refusal(Self.undecided) }
        let listed = try held.map { account throws(NodeError) in try line(of: account) }
        var lines = try persons.markingArmed(listed, of: held, in: language)
        if isUnderReview { lines.append(HoldMark.notice[language]) }
        let released = namingOmissions(release(lines.isEmpty ? [Self.nothing[language]] : lines, held))
        return marked(isUnderReview ? released.markedIncomplete : released)
    }

    /// Returns the requested entries that an authorised body may see, the ended ones last.
    private func shown(_ accounts: [SubjectAnswer.Account]) -> [SubjectAnswer.Account] {
        var shown = accounts.filter { account in
            (types.isEmpty || types.contains(account.type))
                && audiences.shows(entryClass(of: account), in: account.type, to: .authorisedBody)
        }
        // The missing facts are for officers. They can name cards of a case that the asker may not see.
        for place in shown.indices { shown[place].standing?.missing = [] }
        return shown.filter { !isOver($0) } + shown.filter(isOver)
    }

    private func entryClass(of account: SubjectAnswer.Account) -> EntryClass {
        audiences.entryClass(type: account.type, state: account.state, isOver: isOver(account))
    }

    private func isOver(_ account: SubjectAnswer.Account) -> Bool {
        if let standing = account.standing, standing.kind != .openCase { return standing.isOver }
        return account.ended != nil || account.until.flatMap { Day(text: $0) }.map { $0 < today } ?? false
    }

    /// Adds the classes of entries that are left out. The words depend only on the catalogue, so that they reveal no
    /// omitted entry.
    private func namingOmissions(_ answer: ReleaseDraft) -> ReleaseDraft {
        let classes = audiences.omitted(for: .authorisedBody)
        guard !classes.isEmpty, case .object(let members) = answer.content else { return answer }
        let words = classes.compactMap { audiences.rows[$0]?.labels[language] }.joined(separator: "; ")
        return ReleaseDraft(
            lines: answer.lines + ["\(Self.omitted[language]): \(words)."], position: answer.position,
            content: .object(members + [.init("omitted", .texts(classes.map(\.rawValue)))]))
    }

    private func refusal(_ reason: Labels) -> ReleaseDraft { release([reason[language]], []) }

    /// Returns true if a wanted check finds a notice of a requested register in which the person has no entry. The
    /// answer shows nothing of that notice, so the audit log entry of the search is enough.
    private func mayDenySearch(besides held: [SubjectAnswer.Account]) async throws(NodeError) -> Bool {
        let denied = accountTypes.filter { type in
            type.states.contains { $0.code == "WANTED" } && (types.isEmpty || types.contains(type.code))
                && !held.contains { $0.type == type.code }
        }
        guard !denied.isEmpty else { return false }
        _ = try await persons.wantedChecks.position()
        let wanted = try persons.wantedChecks.verdict(on: query, freshness: found.freshness).answer
        return wanted.needsName || wanted.leftOut > 0
            || wanted.searches.contains { search in denied.contains { $0.code == search.entry.type } }
    }

    private func release(_ lines: [String], _ entries: [SubjectAnswer.Account]) -> ReleaseDraft {
        ReleaseDraft(
            lines: lines, position: position,
            content: .members(["accounts": .values(entries), "freshness": .values(found.freshness)]))
    }

    /// Adds the notice if a conflict can change one of the requested registers.
    private func marked(_ answer: ReleaseDraft) -> ReleaseDraft {
        let registers = found.conflicts.flatMap { persons.valueConflicts.registers(of: $0.kind) }
        guard registers.contains(where: { types.isEmpty || types.contains($0.code) }),
            case .object(let members) = answer.content
        else { return answer }
        return ReleaseDraft(
            lines: [ConflictMark.notice[language]] + answer.lines, position: answer.position,
            content: .object(members + [.init("has_conflicts", .bool(true))]))
    }

    private func line(of account: SubjectAnswer.Account) throws(NodeError) -> String {
        let type = accountTypes.first { $0.code == account.type }
        let state = type?.states.first { $0.code == account.state }?.labels[language] ?? account.state
        let day = (account.ended ?? account.until).flatMap { Day(text: $0) }.map { " – \($0.words)" }
        let standing = account.standing.map { "; " + $0.words(in: language) } ?? day ?? ""
        let remarks = WantedWords(catalogue, language, on: today)
            .remarks(account.remarks, account.grounds, isForOutsider: true).map { ". " + $0 }
        let beside = standing + remarks.joined()
        let name = "\(Self.account[language]) \(account.type), \(type?.labels[language] ?? "")"
        let line = "\(name): \(state)\(beside), \(account.number)"
        var parts = [try persons.about(account, in: language)]
        if let entry = try NodeError.translated(
            persons.store.accounts.entry(type: account.type, number: account.number))
        {
            parts += try EntrySubstances(queries: verification.queries)
                .particulars(of: entry, class: entryClass(of: account), in: language).items
        }
        let about = parts.filter { !$0.isEmpty }.joined(separator: "; ")
        return about.isEmpty ? line : "\(line). \(about)"
    }

    /// Returns the answer under a block: the acts, and the open searches for the person, which no act may hide.
    private func searches(
        of subject: String, in answer: PersonFindAnswer, under blocks: [RestrictionAnswer]
    ) -> ReleaseDraft {
        let person = answer.subjects.first { $0.subject == subject }
        let open = WantedAnswer(answer, about: person).searches.filter { search in
            search.subject == subject && (types.isEmpty || types.contains(search.entry.type))
        }
        let words = WantedWords(catalogue, language, on: today)
        let sorted = open.filter(\.isArmed) + open.filter { !$0.isArmed }
        let lines = sorted.map { words.line($0).text } + [PersonVerification.blocked(by: blocks)[language]]
        return release(lines, open.map(\.entry))
    }

    private static let account = Labels(en: "Account", kk: "Есепке алу", ru: "Учёт")
    private static let undecided = Labels(
        en: """
            The centre must first decide whether this person and another one are the same, so nothing is released yet. \
            A supervisor finds the person on the page “Persons” and decides there. Then ask again.
            """,
        kk: """
            Алдымен орталық бұл адам мен басқа адам бір адам ба, соны шешуі керек, сондықтан мәлімет әзірге \
            берілмейді. Бақылаушы адамды «Адамдар» бетінен тауып, сонда шешім қабылдайды. Содан кейін қайта сұраңыз.
            """,
        ru: """
            Сначала центр должен решить, одно ли это лицо с другим, поэтому сведения пока не выдаются. Контролёр \
            находит лицо на странице «Лица» и принимает там решение. После этого повторите запрос.
            """)
    private static let crowded = Labels(
        en: """
            Too many persons have this name and birth date to compare all of them, so nothing is released yet. A \
            supervisor finds the person on the page “Persons” and decides there who is somebody else. Then ask again.
            """,
        kk: """
            Аты-жөні мен туған күні осындай адамдар тым көп, бәрін салыстыру мүмкін емес, сондықтан мәлімет әзірге \
            берілмейді. Бақылаушы адамды «Адамдар» бетінен тауып, кім басқа адам екенін сонда шешеді. Содан кейін \
            қайта сұраңыз.
            """,
        ru: """
            Лиц с таким именем и такой датой рождения слишком много, чтобы сравнить всех, поэтому сведения пока не \
            выдаются. Контролёр находит лицо на странице «Лица» и решает там, кто является другим лицом. После этого \
            повторите запрос.
            """)
    private static let nothing = Labels(
        en: "The asked accounts have no entry about this person that may be released.",
        kk: "Сұралған есептерде бұл адам туралы берілуге жататын жазба жоқ.",
        ru: "В запрошенных учётах нет записей об этом лице, подлежащих выдаче.")
    private static let omitted = Labels(
        en: "No answer lists the following, whether or not the person has such entries",
        kk: "Адамда мұндай жазбалардың бар-жоғына қарамастан, ешбір жауапта мыналар көрсетілмейді",
        ru: "Независимо от того, есть ли у лица такие записи, ни один ответ не содержит следующего")
}
