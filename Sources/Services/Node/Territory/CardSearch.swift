import Accounts
import Admin
import CentreState
import Contract
import Law
import NodeBase

/// Validated search of a territory's cards.
struct CardSearch {
    let party: PartySearch
    private var plate: SearchTerm?
    private var caseNumber: String?
    /// Index terms of the numbers.
    private(set) var terms: Set<SearchTerm>

    init(_ request: RecordSearchRequest, _ catalogue: Catalogue) throws(NodeError) {
        let facts = try SoughtFacts(request)
        party = PartySearch(facts.party, year: facts.year)
        (plate, caseNumber, terms) = (request.plate.map(SearchTerm.plate), request.caseNumber, party.terms)
        if let plate { terms.insert(plate) }
        terms.formUnion(RecordFilter(limit: 1, first: FirstDocument(caseNumber: caseNumber)).terms(in: catalogue) ?? [])
        let hasName = !party.names.keySets.isEmpty
        guard !terms.isEmpty || hasName, !terms.contains(where: \.text.isEmpty) else {
            throw NodeError(
                .invalid, "This office's cards were not searched, because that needs a surname or a whole number.",
                field: "surname")
        }
    }

    /// Returns the party that matches best. As at the centre, a name that a correction has replaced also finds a card.
    func bestParty(of record: ReadRecord) -> (PartyIdentity, NameSearch.Match)? {
        let present = record.possibleParties
        let best = present.map { ($0, party.match($0)) }.max { $0.1 < $1.1 }
        guard best?.1 ?? NameSearch.Match.none < .approximate else { return best }
        for version in record.versions.prefix(min(record.documents.count - 1, Self.versionsMost)) {
            for former in version.possibleParties where party.names.match(former) >= .approximate {
                if let now = present.first(where: { $0.slot == former.slot }) { return (now, .approximate) }
            }
        }
        return best
    }

    /// Each version needs a merge of its own.
    private static let versionsMost = 100

    /// True if the record has the plate or the case number. The index also has corrected and restricted values.
    func matchesNumber(of record: ReadRecord, _ documents: [FirstDocument]) -> Bool {
        if caseNumber != nil, FirstDocument(caseNumber: caseNumber).admits(documents) { return true }
        guard let plate else { return false }
        return record.readings.contains { record.kind.searchTerms(of: $0).contains(plate) }
    }
}

extension NodeError {
    static let territorySearchOnly = NodeError(
        .wrongRole, "Only a territory's node searches its own cards. Nothing was shown.",
        remedy: "At the centre, use `esep person find` or `esep record list`.")
    static let territoryListOnly = NodeError(
        .wrongRole, "Only a territory's node knows its unsent documents. Repeat the request there.")
}
