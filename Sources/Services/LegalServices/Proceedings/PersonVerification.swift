import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import StoreBase

/// Finds the person whom a question of the information exchange means, among those of the asker's case.
struct PersonVerification {
    let queries: RecordQueries
    let persons: PersonOperations

    /// Result of verifying the person of a question. Registers and resources both follow it.
    enum Verdict {
        case verified(SubjectAnswer, cards: [PartyIdentity])
        /// No card describes the person, and the asker's right needs none.
        case unknown
        case blocked(SubjectAnswer, [RestrictionAnswer])
        case refused(Labels)

        var refusal: Labels? {
            switch self {
            case .verified, .unknown: nil
            case .blocked(_, let blocks): PersonVerification.blocked(by: blocks)
            case .refused(let reason): reason
            }
        }

        /// Returns nil if no resource may be asked about the person.
        func identifiers(of person: AskedPerson) -> JSONValue? {
            guard refusal == nil, !person.isBlocked else { return nil }
            guard case .verified(_, let cards) = self else { return person.identifiers(confirmedBy: []) }
            return person.identifiers(confirmedBy: cards)
        }
    }

    func verify(_ person: AskedPerson, in answer: PersonFindAnswer) throws(NodeError) -> Verdict {
        var known: [SubjectAnswer] = []
        for subject in answer.subjects where !subject.isSomebodyElse {
            if try isInCase(subject, of: person) { known.append(subject) }
        }
        // The search reached its limit, so it can have missed the person.
        if known.isEmpty, answer.isCut { return .refused(Self.uncertain) }
        guard !known.isEmpty else {
            // A known IIN under another name is no unknown person: its holder can be blocked.
            let isNumberKnown = answer.subjects.contains { PersonComparison($0).same.contains(.number) }
            return person.mayBeUnknown && !isNumberKnown ? .unknown : .refused(Self.stranger)
        }
        let possible = try meant(by: person, among: known, in: answer)
        let one = possible.count == 1 ? possible.first : nil
        var blocks = known.flatMap(\.blocks)
        if blocks.isEmpty, let one, let subject = try self.subject(one) {
            blocks = try persons.blocks(besides: subject.number)
        }
        guard let one else { return .refused(blocks.isEmpty ? Self.uncertain : Self.blocked(by: blocks)) }
        guard blocks.isEmpty else { return .blocked(one, blocks) }
        // A single card must have the facts of the question, which the search can have gathered from several.
        let parties = try parties(inCardsOf: one, except: person.question)
        let cards = parties.filter { PersonComparison([person.party], [$0]).isCertain }
        return cards.isEmpty && !parties.isEmpty ? .refused(Self.uncertain) : .verified(one, cards: cards)
    }

    /// Returns those whom a question can mean. Somebody whom cards only mention counts only if nobody else does.
    private func meant(
        by person: AskedPerson, among known: [SubjectAnswer], in answer: PersonFindAnswer
    ) throws(NodeError) -> [SubjectAnswer] {
        var isNumberHeld = false
        for subject in answer.subjects where PersonComparison(subject).same.contains(.number) {
            if try !isMention(subject) { isNumberHeld = true }
        }
        var (described, mentioned): ([SubjectAnswer], [SubjectAnswer]) = ([], [])
        for subject in known {
            let stored = try self.subject(subject)
            var facts = PersonComparison(subject)
            // The cards of the person can lack the IIN. The question is then attached to the person by the name.
            let isAttached = stored?.records.contains { $0.confirmed == person.number } ?? false
            if isAttached, !isNumberHeld, facts.isCertain, !facts.states(.number) { facts.same.append(.number) }
            guard person.isMeant(by: facts, stored?.identities ?? []) else { continue }
            if try isMention(subject) { mentioned.append(subject) } else { described.append(subject) }
        }
        return described.isEmpty ? mentioned : described
    }

    func isMention(_ answer: SubjectAnswer) throws(NodeError) -> Bool {
        guard let number = UInt64(answer.subject) else { return false }
        return try NodeError.translated(persons.store.subjects.isMention(SubjectNumber(number)))
    }

    private func parties(inCardsOf answer: SubjectAnswer, except kind: String) throws(NodeError) -> [PartyIdentity] {
        var parties: [PartyIdentity] = []
        for line in try subject(answer)?.records ?? [] where !line.isCancelled && line.kind != kind {
            let stored = try NodeError.translated(persons.store.records.record(at: line.anchor))
            if let record = stored.flatMap(queries.read) { parties += record.kind.parties(in: record.values) }
        }
        return parties
    }

    func subject(_ answer: SubjectAnswer) throws(NodeError) -> StoredSubject? {
        guard let number = UInt64(answer.subject) else { return nil }
        return try NodeError.translated(persons.store.subjects.subject(SubjectNumber(number)))
    }

    /// Returns true if a card of the asker's case describes the person, or if the question needs no case. Questions do
    /// not count, because their asker writes them.
    private func isInCase(_ answer: SubjectAnswer, of person: AskedPerson) throws(NodeError) -> Bool {
        if let searches = person.searches {
            guard try subject(answer)?.records.contains(where: { searches.contains($0.anchor) }) ?? false else {
                return false
            }
        }
        if !person.needsCase, person.caseNumber == nil { return true }
        guard person.caseNumber != nil, let subject = try subject(answer) else { return false }
        for line in subject.records where !line.isCancelled && line.kind != person.question {
            let stored = try NodeError.translated(persons.store.records.record(at: line.anchor))
            guard let record = stored.flatMap(queries.read), let field = record.kind.field(role: .caseNumber) else {
                continue
            }
            let text = record.values.text(field.number)
            if let text, person.isInCase(numbered: text, of: record.caseBody) { return true }
        }
        return false
    }

    static func blocked(by blocks: [RestrictionAnswer]) -> Labels {
        // The blocks of later cards have the act of the first one.
        let acts = Set(blocks.map(\.act)).sorted().joined(separator: ", ")
        return Labels(
            en: "Data about this person or a namesake are blocked by act \(acts) and are not released.",
            kk: "Бұл адам не оның аттасы туралы деректер № \(acts) актімен бұғатталған және берілмейді.",
            ru: "Данные об этом лице или о его тёзке заблокированы актом № \(acts) и не выдаются.")
    }
    static let stranger = Labels(
        en: "No card of this case describes the person, so nothing is released.",
        kk: "Бұл істің карточкаларында мұндай адам жоқ, сондықтан мәлімет берілмейді.",
        ru: "В карточках этого дела такого лица нет, поэтому сведения не выдаются.")
    static let uncertain = Labels(
        en: """
            It is not certain who is meant, so nothing is released. Ask again with the IIN, and with the name as the \
            identity document states it.
            """,
        kk: """
            Кім туралы сұралғаны анық емес, сондықтан мәлімет берілмейді. ЖСН мен аты-жөнін жеке басын куәландыратын \
            құжаттағыдай көрсетіп, қайта сұраңыз.
            """,
        ru: """
            Неясно, о ком запрос, поэтому сведения не выдаются. Повторите запрос с ИИН и с именем, как в документе, \
            удостоверяющем личность.
            """)
}

extension PersonComparison {
    /// Reads the facts by which a search has found a person.
    fileprivate init(_ subject: SubjectAnswer) {
        let (same, different) = (subject.foundBy?.same ?? [], subject.foundBy?.differs ?? [])
        self.init(same: same.compactMap(PersonFact.init), different: different.compactMap(PersonFact.init))
    }
}
