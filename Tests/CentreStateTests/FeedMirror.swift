import CentreState
import Law
import Storage
import Testing

/// Database in memory that reads only the changes that `FeedHistory` reports.
struct FeedMirror {
    @TaskLocal static var followsFixtures = false

    private var cursor: String?
    private var stamps: [Int64: String] = [:]
    private var cards: [Int64: [Int: CentreFacts.Card]] = [:]

    /// Reads the changes, and expects the result of a complete feed. Returns the pages and cards that it has read.
    @discardableResult
    mutating func follow(_ store: CentreStore, as database: String = "test") throws -> (pages: Int, cards: Int) {
        let facts = store.facts
        let layout = facts.tables.map { "\($0.slots.count) \($0.columns.count)," }.joined()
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
        return (pages.count, count)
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
