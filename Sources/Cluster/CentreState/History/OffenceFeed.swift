import Law
import Reports
import Storage

/// States of offences for the feed, and the offences whose states can have changed since a position.
///
/// Applying a card notes only that card. Its offences are found here, when a feed is read.
struct OffenceFeed {
    private let store: CentreStore
    private let rules: OffenceRules
    private let offences: FactTable
    private let kinds: [ConnectedCases.Kind]

    /// Changed cards of a kind above which a feed compares every page.
    private static let changeLimit = 2_000_000
    /// Changed cards up to which a search for each one is faster than a scan of the earlier facts.
    private static let searchLimit = 10_000

    /// Returns nil if the law derives no states.
    init?(_ store: CentreStore) {
        let law = store.law
        guard let rules = law.catalogue.newest.offences, let offences = law.tables[rules.kind] else { return nil }
        self.store = store
        self.rules = rules
        self.offences = offences
        kinds = ConnectedCases.Kind.all(of: rules, in: law.tables)
    }

    func anchors(at addresses: ClosedRange<Int64>, _ connection: Connection) throws -> [Int64] {
        let select = "SELECT record FROM \(offences.name) WHERE record BETWEEN ? AND ?"
        return try connection.rows(select, addresses.lowerBound, addresses.upperBound) { $0.integer(0) }
    }

    /// Runs `body` with the spans of the offences at these addresses, on the snapshot that gave them.
    ///
    /// Histories are built from the connected cards alone. Those of all offences would be outdated by each card that
    /// arrives during a feed.
    func read<Result>(
        _ ranges: [ClosedRange<Int64>], _ body: ([Int64: [CentreFacts.Span]], Connection) throws -> Result
    ) throws(StorageError) -> Result {
        let plain = try store.file.read { connection -> Result? in
            try ranges.allSatisfy { try anchors(at: $0, connection).isEmpty } ? .some(try body([:], connection)) : nil
        }
        if let plain { return plain }
        return try store.columns.read(store) { count, connection -> [String: [Int64]] in
            let own = try ranges.flatMap { try anchors(at: $0, connection) }
            return try ConnectedCases(kinds, count).cards(connectedWith: own)
        } then: { cards, connection in
            var source = FactSource.present
            source.records = cards
            let own = (cards[offences.kind] ?? []).filter { anchor in ranges.contains { $0.contains(anchor) } }
            return try body(store.withCount(from: source, connection) { try spans(of: own, $0) }, connection)
        }
    }

    /// Returns the spans of some offences. Neighbours that differ only in facts outside the feed become one span.
    func spans(of anchors: [Int64], _ count: FactCount) throws -> [Int64: [CentreFacts.Span]] {
        let view = try count.offences(by: rules)
        var spans: [Int64: [CentreFacts.Span]] = [:]
        for anchor in anchors {
            var own: [CentreFacts.Span] = []
            for span in view.spans(of: anchor) {
                let facts = CentreFacts.spanFacts.map { span[$0] }
                if own.last?.facts == facts {
                    own[own.count - 1].until = span.until
                } else {
                    own.append(CentreFacts.Span(from: span.from, until: span.until, facts: facts))
                }
            }
            spans[anchor] = own
        }
        return spans
    }

    /// Returns the offences whose spans can have changed, ascending; nil if they are unknown.
    func changed(since point: FeedHistory.Point) throws(StorageError) -> [Int64]? {
        try store.columns.read(store) { count, connection -> [Int64]? in
            guard let former = try formerCases(since: point, connection) else { return nil }
            var cards: [Int64] = []
            for kind in kinds {
                guard let own = try point.changedRecords(in: kind.table.name, limit: Self.changeLimit, connection)
                else { return nil }
                cards += own
            }
            if cards.isEmpty { return [] }
            return try ConnectedCases(kinds, count).cards(connectedWith: cards, cases: former)[offences.kind] ?? []
        }
    }

    /// Returns those of `changed(since:)` that are on one page. The point of a page can be years old, so the search
    /// starts from the page and not from the changes.
    func changed(at addresses: ClosedRange<Int64>, since point: FeedHistory.Point) throws(StorageError) -> [Int64]? {
        if try store.file.read({ try anchors(at: addresses, $0).isEmpty }) { return [] }
        return try store.columns.read(store) { count, connection -> [Int64]? in
            guard let former = try formerCases(since: point, connection) else { return nil }
            let cases = try ConnectedCases(kinds, count)
            let connected = cases.cards(connectedWith: try anchors(at: addresses, connection)).values.joined()
            let cards = try connected.filter { try point.precedesChange(of: $0, connection) }
            if cards.isEmpty, former.isEmpty { return [] }
            let found = cases.cards(connectedWith: cards, cases: former)[offences.kind] ?? []
            return found.filter { addresses.contains($0) }
        }
    }

    /// Returns the cases that cards have named before their changes; nil if a derivation has not kept these facts.
    private func formerCases(since point: FeedHistory.Point, _ connection: Connection) throws -> Set<String>? {
        let changes = "feed_change INDEXED BY feed_change_of_index"
        func hasChanges(above number: Int) throws -> Bool {
            try connection.holds("SELECT 1 FROM \(changes) WHERE idx > ? LIMIT 1 OFFSET ?", point.index, Int64(number))
        }
        guard try hasChanges(above: 0) else { return [] }
        var counters = CentreCounters(connection: connection)
        guard try counters.value(PastRows.oldest) <= point.index, try TableSet.all(in: connection) == [.present] else {
            return nil
        }
        let isScanned = try hasChanges(above: Self.searchLimit)
        var cases: Set<String> = []
        for kind in kinds where try !kind.columns.isEmpty && kind.table.hasPast(connection) {
            let past = "\(kind.table.pastName) AS own"
            let rows =
                isScanned ? "\(past) WHERE" : "\(changes) CROSS JOIN \(past) USING(record) WHERE idx > ?1 AND"
            let names = kind.columns.map { "own." + $0.quotedName }.joined(separator: ", ")
            let select = try connection.statement("SELECT \(names) FROM \(rows) own.until > ?1")
            select.bind(point.index)
            defer { select.reset() }
            while try select.next() {
                for column in 0..<Int32(kind.columns.count) where !select.isNull(column) {
                    cases.insert(select.text(column))
                }
            }
        }
        return cases
    }
}
