import Accounts
import CentreState
import Contract
import Law
import NodeBase

/// Names and numbers of the persons whom a notice is about, also if the data are blocked.
struct Addressees: Sendable {
    /// Persons who may learn of the matter, as the cards that are not secret name them.
    private(set) var told: [String] = []
    /// Persons whom the notice would warn of an open investigation.
    private(set) var withheld: [String] = []
    /// Subjects of the persons in `told`, for the journal.
    private(set) var subjects: [SubjectNumber] = []
    /// Conflicts in the cards that are not secret, by addressee.
    private(set) var conflicts: [String: [ConflictMark]] = [:]

    init(told: [String] = [], withheld: [String] = []) { (self.told, self.withheld) = (told, withheld) }

    /// - Parameter isTold: returns true if the person of a subject may learn of the matter.
    init(
        _ all: [SubjectNumber], _ queries: RecordQueries,
        isTold: (SubjectNumber, OwnRecords) throws(NodeError) -> Bool
    ) throws(NodeError) {
        var seen: Set<SubjectNumber> = []
        for subject in all where !seen.contains(subject) {
            let person = try NodeError.translated(queries.store.subjects.subject(subject, showsBlocked: true))
            let members = all.filter { $0 == subject || person.members.contains($0) }
            seen.formUnion(members)
            let own = try OwnRecords(of: person, queries)
            var mayLearn = false
            for member in members where !mayLearn { mayLearn = try isTold(member, own) }
            if mayLearn, let name = Self.name(own.person.identities) {
                told.append(name)
                subjects += members
                conflicts[name, default: []] += try queries.valueConflicts.marks(
                    anchors: own.person.records.map(\.anchor))
            } else if let name = Self.name(person.identities) {
                withheld.append(name)
            }
        }
    }

    /// Addressees of an act on these data. A person learns of it if it concerns one card that is not secret.
    init(of lines: [CentrePersonalData.Line], _ queries: RecordQueries) throws(NodeError) {
        try self.init(Set(lines.flatMap(\.subjects)).sorted(), queries) { subject, own throws(NodeError) in
            for line in lines where line.subjects.contains(subject) {
                if try queries.mayLearn(own, of: line.anchor) { return true }
            }
            return false
        }
    }

    var all: [String] { told + withheld }

    /// Returns name and number of a person or an organisation.
    static func name(_ identities: [PartyIdentity]) -> String? {
        let person = identities.lazy.compactMap(\.name).first.map { [$0.surname, $0.name, $0.patronymic] }
        let name = (person ?? identities.lazy.compactMap(\.entityNames.first).first.map { [$0] } ?? [])
            .filter { !$0.isEmpty }.joined(separator: " ")
        let numbers = identities.compactMap { $0.iin ?? $0.bin }
        let number = numbers.first(where: identities.fit) ?? numbers.first
        let parts = [name, number ?? ""].filter { !$0.isEmpty }
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }
}
