import Law
import LegalServices
import NodeBase
import Records
import StoreBase

/// Duplicates among a territory's own cards, which its counts hold before the centre has judged them.
extension TerritoryService {
    /// Earlier cards with one search term that a test about a person reads. Thousands can have the number `б/н`.
    private static let comparedCards = 16
    /// Cards with one key that a test without a person reads. A case can have thousands of offences.
    private static let firstCards = 64

    /// Returns true if another of the territory's cards can have a key of this one that must be unique.
    func mayBeDuplicate(_ document: ReadDocument, _ law: NationLaw) throws(NodeError) -> Bool {
        let edition = law.catalogue.edition(on: document.entry.edition)
        let writes = document.entry.writes + document.openedWrites
        for (test, search) in edition.duplicateTests(of: document.entry.kind) {
            guard let key = search.key else { return true }
            guard let value = writes.first(where: { $0.field == key.own && $0.value != nil })?.value,
                let text = edition.kind(test.kind)?.compared(Values([FieldValue(field: key.own, value: value)])).text(
                    key.own)
            else { continue }
            if try openings(kind: test.kind, path: key.otherPath, text: text).count > 1 { return true }
        }
        return false
    }

    /// Returns the findings that the centre will raise if the card repeats another one of this territory.
    func duplicates(of record: ReadRecord) throws(NodeError) -> [Law.Finding] {
        let tests = record.edition.duplicateTests(of: record.kind.code)
        guard !tests.isEmpty, var own = NationRecord(held: record) else { return [] }
        own.values = record.kind.compared(own.values)
        let searches = tests.map(\.search).filter { $0.subject != nil }
        let peers = searches.isEmpty ? nil : try peers(of: record, own.values, searches)
        var findings: [Law.Finding] = []
        for (test, search) in tests {
            let compared = search.subject == nil ? try firstOfMany(search, like: own) : peers
            let view = ShardView(referenced: own, cards: self, peers: compared)
            let finding = NationalRules.finding(
                of: test, about: own, in: view, edition: record.edition, today: Day(milliseconds: now()))
            if let failure = view.failure { throw failure }
            if let finding { findings.append(finding) }
        }
        return findings
    }

    /// Returns the first cards with a card's key, as many as the centre compares. Nil if there are no more than that,
    /// or if the test also compares values: any card can then be the only equal one.
    private func firstOfMany(_ search: NationalTest.Search, like own: NationRecord) throws(NodeError) -> [ReadRecord]? {
        guard search.equal.isEmpty, let key = search.key, let text = own.values.text(key.own) else { return nil }
        let found = try openings(kind: own.kind, path: key.otherPath, text: text)
        guard found.count > Self.firstCards else { return nil }
        var first: [ReadRecord] = []
        for opening in found.prefix(Self.firstCards) {
            first += try records(linkedTo: opening).filter { $0.kind.code == own.kind }
        }
        return first
    }

    /// Returns the card after the latest earlier ones of its kind that share a compared key, or a number of its person.
    private func peers(
        of record: ReadRecord, _ values: Values, _ searches: [NationalTest.Search]
    ) throws(NodeError) -> [ReadRecord] {
        let (kind, first) = (record.kind, record.documents[0])
        let pairs = searches.flatMap { search in search.key.map { [$0] } ?? search.equal }
        var terms = Set(kind.parties(in: values).flatMap(\.exactTerms))
        for field in pairs.compactMap({ kind.field($0.own) }) where field.isKey {
            guard let text = values.text(field.number) else { continue }
            terms.insert(SearchTerm(domain: kind.code + "." + field.path, text: text))
        }
        var earlier: Set<LogAddress> = []
        for term in terms {
            let found = try openings(found: term).filter { $0.author != first.at.author || $0 < first.at }
            earlier.formUnion(found.suffix(Self.comparedCards))
        }
        var peers: [LogAddress: ReadRecord] = [:]
        for at in earlier {
            guard let other = try read(opening: at), other.kind.code == kind.code else { continue }
            peers[other.documents[0].at] = other
        }
        peers[first.at] = record
        return peers.values.sorted {
            ($0.documents[0].stamp, $0.documents[0].at) < ($1.documents[0].stamp, $1.documents[0].at)
        }
    }
}

extension Edition {
    /// Returns the tests that hold a card because an earlier one of its kind has the same key or person.
    fileprivate func duplicateTests(of kind: String) -> [(test: NationalTest, search: NationalTest.Search)] {
        nationPlan(of: kind).presence.compactMap { test in
            guard test.holds != .nothing, case .found(let search) = test.probe, search.kind == kind, search.isEarlier,
                search.key != nil || search.subject != nil
            else { return nil }
            return (test, search)
        }
    }
}
