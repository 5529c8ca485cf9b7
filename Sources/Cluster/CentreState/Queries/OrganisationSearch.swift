import Accounts
import Law
import Storage
import StoreBase
import Vault

extension BlindIndexKey {
    /// Returns the tokens that lead from the names of an organisation to its records.
    func organisationTokens(of party: PartyIdentity) -> [Token] {
        party.entityKeys.map { organisationToken(high: token("organisation name", $0).high) }
    }

    /// True for one of `organisationTokens`. A destruction must recognise them without the name.
    func isOfOrganisation(_ token: Token) -> Bool { token == organisationToken(high: token.high) }

    private func organisationToken(high: UInt64) -> Token {
        Token(high: high, low: short(withUnsafeBytes(of: high.littleEndian) { Array($0) }))
    }
}

extension CentreSubjects {
    /// Records of one name that a search reads. A bank can be the party of thousands.
    private static let maxOrganisationRecords = 100_000

    /// Returns the organisations that a card names so, with any legal form and in any alphabet.
    func organisations(
        named party: PartyIdentity, _ rows: SearchRows, _ connection: Connection
    ) throws -> (found: [FoundPerson], isCut: Bool) {
        let keys = party.entityKeys
        guard !keys.isEmpty else { return ([], false) }
        let limit = Self.maxOrganisationRecords
        let anchors = try store.index.values(of: store.blind.organisationTokens(of: party), limit: limit + 1).joined()
        var found: [SubjectNumber: FoundPerson] = [:]
        var named: Set<SubjectNumber> = []
        for anchor in anchors.prefix(limit).map({ Int64(clamping: $0) }) {
            let subjects = try connection.rows(
                """
                SELECT subject FROM party
                WHERE record = ? AND NOT EXISTS(SELECT 1 FROM said WHERE said.subject = party.subject)
                """, anchor
            ) { SubjectNumber(UInt64($0.integer(0))) }
            for subject in subjects where !named.contains(subject) {
                // The index also has corrected names.
                guard let owner = try rows.person(describedAs: subject),
                    try parties(of: anchor, subjects: [subject], connection, showsBlocked: true)
                        .contains(where: { $0.entityKeys.contains(where: keys.contains) })
                else { continue }
                guard found.count < Self.maxSimilar else { return (Array(found.values), true) }
                named.insert(subject)
                found[owner] = FoundPerson(owner, open: try rows.openEntry(of: owner), fit: .close)
            }
        }
        return (Array(found.values), anchors.count > limit)
    }
}
