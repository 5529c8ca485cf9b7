import Law
import Reports
import Storage
import Synchronization
import Testing

@testable import CentreState

/// Database in memory that reads only the changes that `FeedHistory` reports.
struct FeedMirror {
    @TaskLocal static var followsFixtures = false

    /// Hashes of the fingerprints, which take too long to make after each transaction.
    private static let fingerprints = Mutex<[OffenceRules: Int]>([:])

    private var cursor: String?
    private var stamps: [Int64: String] = [:]
    private var cards: [Int64: [Int: CentreFacts.Card]] = [:]

    /// Reads the changes, and expects the result of a complete feed. Returns the pages and cards that it has read.
    @discardableResult
    mutating func follow(_ store: CentreStore, as database: String = "test") throws -> (pages: Int, cards: Int) {
        let facts = store.facts
        let layout = facts.tables.map { "\($0.slots.count) \($0.columns.count)," }.joined() + Self.rules(of: store)
        guard let history = try FeedHistory(store, key: facts.numbering(for: database), layout: layout) else {
            return (0, 0)
        }
        var complete: [Int64: [Int: CentreFacts.Card]] = [:]
        while let page = try facts.page(after: complete.keys.max() ?? 0) {
            complete[page] = Self.byLine(try facts.cards(on: page))
        }
        let all = Set(complete.keys).union(cards.keys).sorted()
        let pages = try cursor.flatMap { try history.pages(changedSince: $0) } ?? all
        var count = 0
        for page in pages {
            switch try history.change(of: page, since: stamps[page]) {
            case .nothing: continue
            case .everything:
                cards[page] = complete[page]
                count += complete[page]?.count ?? 0
            case .lines(let lines):
                let new = Self.byLine(try facts.cards(on: page, lines: lines))
                let kept = cards[page, default: [:]].filter { line, _ in !lines.contains { $0.contains(line) } }
                cards[page] = kept.merging(new) { old, _ in old }
                count += new.count
            }
            stamps[page] = history.stamp
        }
        cursor = history.stamp
        for page in all {
            let (own, wanted) = (cards[page] ?? [:], complete[page] ?? [:])
            #expect(own == wanted, "the incremental feed has missed a change")
        }
        try expectSpansOfWholeStore(store)
        return (pages.count, count)
    }

    func presentState(of name: String) -> FactValue? {
        cards.values.flatMap(\.values).first { $0.name == name }?.spans.last?.facts[0]
    }

    /// A page gets its spans from the connected cards alone, and forms read all cards.
    private func expectSpansOfWholeStore(_ store: CentreStore) throws {
        var own: [Int64: [CentreFacts.Span]] = [:]
        for (page, lines) in cards {
            for (line, card) in lines where !card.spans.isEmpty {
                own[page << CentreFacts.pageBits + Int64(line)] = card.spans
            }
        }
        guard !own.isEmpty, let feed = OffenceFeed(store) else { return }
        let wanted = try store.columns.read(store) { count, _ in try feed.spans(of: Array(own.keys), count) }
        #expect(own == wanted, "the feed and the forms have different states")
    }

    private static func rules(of store: CentreStore) -> String {
        guard let rules = store.facts.editions.catalogue.newest.offences else { return "" }
        return fingerprints.withLock { known in
            let hash = known[rules] ?? rules.fingerprint.hashValue
            known[rules] = hash
            return String(hash)
        }
    }

    private static func byLine(_ cards: [String: [CentreFacts.Card]]) -> [Int: CentreFacts.Card] {
        Dictionary(uniqueKeysWithValues: cards.values.joined().map { ($0.line, $0) })
    }
}

/// Compares an incremental feed with a complete one after each transaction of a suite's `CentreFixture`.
struct FollowedByFeed: SuiteTrait, TestTrait, TestScoping {
    var isRecursive: Bool { true }

    func provideScope(
        for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
    ) async throws {
        try await FeedMirror.$followsFixtures.withValue(true) { try await function() }
    }
}
