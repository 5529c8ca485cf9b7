package import Accounts
package import Law
package import Storage
import StoreBase
import Vault

/// Finds persons by their birth date, and compares their decrypted names by distance. Stored keys miss spellings such
/// as Zaitcev Ilia for Зайцев Илья.
extension CentreSubjects {
    /// Most persons or organisations that one such search returns.
    static let maxSimilar = 1_000
    /// Cards of one subject that are opened. They state the same facts, but can use different alphabets.
    private static let comparedCards: Int64 = 4

    /// Returns everybody who was born on a date of the statements and can be the person whom they describe. Another
    /// IIN or a ruling excludes a person. `isCut` is true if there were too many to compare.
    ///
    /// - Parameters:
    ///   - statements: descriptions of one person. The first has the IIN.
    ///   - holder: the stored person with that IIN.
    package func namesakes(
        of statements: [PartyIdentity], holder: SubjectNumber?
    ) throws(StorageError) -> (persons: [SubjectNumber], isCut: Bool) {
        try store.file.read { connection in
            let rows = SearchRows(store, connection)
            let similar = try similar(to: statements, holders: holder.map { [$0] } ?? [], rows, connection) { _ in true
            }
            return (similar.found.map(\.number), similar.isCut)
        }
    }

    /// - Parameters:
    ///   - statements: descriptions of one person. The IIN of the first excludes persons with other IINs.
    ///   - holders: stored persons with that IIN. Their rulings exclude others.
    ///   - isCompared: false for a person whose cards need not be opened.
    func similar(
        to statements: [PartyIdentity], holders: [SubjectNumber], _ rows: SearchRows, _ connection: Connection,
        isCompared: (SubjectNumber) throws -> Bool
    ) throws -> (found: [FoundPerson], isCut: Bool) {
        let keys = statements.compactMap { PersonFacts($0) }.flatMap {
            StatedIdentity($0, hash: store.blind.short).birthKeys
        }
        guard !keys.isEmpty, let sought = SoughtPerson(statements[0], hash: store.blind.short) else {
            return ([], false)
        }
        let limit = PersonLookup<SearchRows>.maxCompared
        let born = try rows.bearers(of: Array(Set(keys)), limit: limit + 1)
        let questions = statements.map { PlainPerson($0) }
        var lookup = rows.lookup
        var found: [SubjectNumber: FoundPerson] = [:]
        for subject in Set(born.joined()).sorted() {
            guard let person = try rows.person(describedAs: subject), found[person] == nil, !holders.contains(person),
                try isCompared(person),
                try cards(of: subject, connection).contains(where: { card in questions.contains { $0.fit(card) > .none }
                })
            else { continue }
            let group = try lookup.group(person)
            guard !sought.comparison(with: group).different.contains(.number),
                try !holders.contains(where: { try group.isRuledOut(by: lookup.group($0)) })
            else { continue }
            guard found.count < Self.maxSimilar else { return (found.values.sorted { $0.number < $1.number }, true) }
            let points = try rows.statement(of: subject).map(sought.points) ?? 0
            found[person] = FoundPerson(person, open: try rows.openEntry(of: person), points: points, fit: .loose)
        }
        return (found.values.sorted { $0.number < $1.number }, born.contains { $0.count > limit })
    }

    /// Returns what the newest cards of a subject state, blocked data included.
    private func cards(of subject: SubjectNumber, _ connection: Connection) throws -> [PlainPerson] {
        try connection.rows(
            "SELECT record FROM link WHERE subject = ? AND event IS NOT NULL ORDER BY record DESC LIMIT ?",
            Int64(subject.number), Self.comparedCards
        ) { $0.integer(0) }
        .flatMap { try parties(of: $0, subjects: [subject], connection, showsBlocked: true) }.map { PlainPerson($0) }
    }
}
