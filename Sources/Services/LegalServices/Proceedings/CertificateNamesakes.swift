import Accounts
import CentreState
import Contract
import NodeBase
import Records

/// Finds the applicant for a certificate, and everybody whose convictions can be the applicant's.
struct CertificateNamesakes {
    let persons: PersonOperations
    /// True if ended convictions count. A search that is cut short leaves these out first.
    let includesEnded: Bool

    /// Returns the answer to a search by the IIN, and the others who fit name and birth date. Both are audited.
    func search(
        for applicant: CertificateApplicant, _ subject: StoredSubject?, _ caller: Caller
    ) async throws(NodeError) -> (found: PersonFindAnswer, named: PersonFindAnswer) {
        var found = try await persons.findPersons(applicant.byNumber, caller: caller)
        // Others can have the number on a card, too.
        if let subject { found.subjects.removeAll { $0.subject != String(subject.number.number) } }
        var named = try await namesakes(applicant.byName, of: subject, caller)
        if let subject { try removeStrangers(to: subject, from: &found, and: &named) }
        return (found, named)
    }

    /// Returns the persons without the IIN who fit the facts of the request. Cards about the person can lack these
    /// facts, so they are always sought, too.
    private func namesakes(_ query: SubjectQuery, of person: StoredSubject?, _ caller: Caller) async throws(NodeError)
        -> PersonFindAnswer
    {
        var named = try await persons.findPersons(query, caller: caller)
        let found = try NodeError.translated(persons.store.subjects.search(query))
        let others = found.subjects.filter { !$0.canBeSought || $0.isOnlyMentioned || $0.hasNumber }
        named.subjects.removeAll { subject in others.contains { String($0.number.number) == subject.subject } }
        // A conviction can be under a previous name or birth date, which only the person's cards state.
        let store = persons.store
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
        named.isCut = found.mayLackConviction || similar.isCut || includesEnded && found.isCut
        return named
    }

    /// Removes the namesakes who have both another IIN and another patronymic. Another IIN alone can be mistyped.
    private func removeStrangers(
        to person: StoredSubject, from found: inout PersonFindAnswer, and named: inout PersonFindAnswer
    ) throws(NodeError) {
        var strangers: Set<String> = []
        for subject in Set(found.subjects.flatMap(\.perhaps).map(\.subject) + named.subjects.map(\.subject)) {
            guard let number = UInt64(subject) else { continue }
            let other = try NodeError.translated(persons.store.subjects.subject(SubjectNumber(number)))
            let facts = PersonComparison(person.identities, other.identities).different
            if facts.contains(.number), facts.contains(.patronymic) { strangers.insert(subject) }
        }
        named.subjects.removeAll { strangers.contains($0.subject) }
        for place in found.subjects.indices {
            found.subjects[place].perhaps.removeAll { strangers.contains($0.subject) }
        }
    }
}

extension StoredSubject {
    fileprivate var hasNumber: Bool { facts.same.contains(.number) }
}
