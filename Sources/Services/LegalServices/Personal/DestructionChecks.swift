import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Storage
import StoreBase
import TerritoryShard

/// Reasons for which blocked data must not be destroyed yet.
struct DestructionChecks {
    let store: CentreStore
    let law: LawInForce
    let queries: RecordQueries
    let cards: any ProceedingStore
    let scope: PersonalScope

    /// Throws if a destruction would take another person's data, hide a search, or leave records on which the person's
    /// accounts rest.
    func requireDestructible(_ matter: PersonalRegister.Matter) throws(NodeError) {
        let lines = try scope.lines(of: matter)
        let (omitted, corrected) = try NodeError.translating { () throws(StorageError) in
            (try store.personalData.omitted(from: lines), try store.personalData.corrected(since: matter))
        }
        func list(_ records: [Serial]) -> String {
            records.prefix(10).map { ConfirmedNumber($0).text }.joined(separator: ", ")
        }
        // This comes first: the accounts of a person who replaced the blocked one rest on other records.
        guard corrected.isEmpty else {
            throw NodeError(
                .refused,
                "Since the block, a correction has put another person into \(list(corrected)). "
                    + "Restriction case \(matter.number) would destroy the data of that person, too. "
                    + "Nothing was changed.",
                remedy: "Unblock restriction case \(matter.number), and block the data of the right person again. "
                    + "Former values in a corrected record can be destroyed with `esep record correct --erase-old`.",
                field: "matter")
        }
        try requireNoSearch(for: Set(lines.flatMap(\.subjects)))
        guard omitted.isEmpty else {
            throw NodeError(
                .refused,
                "Register entries of this person also depend on \(list(omitted)), which restriction case "
                    + "\(matter.number) does not name. Nothing was changed.",
                remedy: "Unblock restriction case \(matter.number), and block these records together with its own.",
                field: "matter")
        }
        try requireOpenClaim(of: matter, lines)
        try requireKnown(Set(lines.flatMap(\.subjects)))
    }

    /// Throws while one of the persons is searched for (Law 510, Art. 13(4)). Also the card of a fine can be all that
    /// ties the search to the person's IIN.
    private func requireNoSearch(for subjects: Set<SubjectNumber>) throws(NodeError) {
        for subject in subjects.sorted() {
            guard let search = try NodeError.translated(store.subjects.openSearches(about: subject)).own.first else {
                continue
            }
            throw NodeError(
                .refused,
                "The active wanted notice \(search.number.text) prevents the destruction. Nothing was changed.",
                remedy: "The data can stay blocked. Ask the body that searches to end or cancel the search first.",
                field: "matter")
        }
    }

    /// Throws if the claim for which the data were blocked has ended in another way.
    private func requireOpenClaim(
        of matter: PersonalRegister.Matter, _ lines: [CentrePersonalData.Line]
    ) throws(NodeError) {
        var claims: [FoundProceeding] = []
        for line in try scope.persons(in: lines).flatMap(\.records)
        where law.catalogue.find(on: SystemClock.today, { $0.proceeding(openedBy: line.kind) })?.isAboutOwnData == true
        {
            let stored = try NodeError.translated(store.records.record(at: line.anchor))
            guard let opening = stored.flatMap(queries.read), let claim = try cards.proceeding(openedBy: opening) else {
                continue
            }
            if claim.states(matter) { claims.append(claim) }
        }
        guard !claims.isEmpty, claims.allSatisfy(\.state.state.isClosed) else { return }
        throw NodeError(
            .refused,
            "The claim for which restriction case \(matter.number) blocks the data has ended, or the person has "
                + "withdrawn it. Nothing was changed.",
            remedy:
                "Unblock restriction case \(matter.number). To destroy the data on another ground, block them again.",
            field: "matter")
    }

    /// Throws if an official must decide first who somebody is. Without the data, nobody could decide it later.
    private func requireKnown(_ subjects: Set<SubjectNumber>) throws(NodeError) {
        for subject in subjects.sorted() {
            let others = try NodeError.translating { () throws(StorageError) in try store.subjects.perhaps(subject) }
            guard !others.areTooMany else {
                throw NodeError(
                    .refused,
                    "Subject \(subject.number) has too many namesakes to compare all of them. Nothing was changed.",
                    remedy: "Let a supervisor decide first: `esep person link` or `unlink`. Then repeat the command.",
                    field: "matter")
            }
            guard let other = others.shown.first?.number else { continue }
            throw NodeError(
                .refused,
                "Subject \(subject.number) is perhaps the same person as subject \(other.number). Nothing was changed.",
                remedy: "Let a supervisor decide first: `esep person link` or `unlink`. Then repeat the command.",
                field: "matter")
        }
    }
}
