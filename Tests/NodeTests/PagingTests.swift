import Contract
import Foundation
import Law
@testable import Node
@testable import NodeBase
import Records
import TestSupport
import Testing

/// Lists in pages. Each page reads a limited number of entries, even if few of them match.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct PagingTests {
    private static func discrepancy(_ field: Int) -> DiscrepancyAnswer {
        DiscrepancyAnswer(
            number: nil, provisional: "", kind: "CR-1", territory: "KZ-75", field: "field-\(field)", values: [])
    }

    @Test(arguments: [1, 2, 3, 7, 100]) func everyDiscrepancyIsOnExactlyOnePage(limit: Int) throws {
        let sizes = [3, 1, 5, 2]
        let records = sizes.enumerated().map { position, size in
            (record: Int64(10 * position + 10), shown: (0..<size).map { Self.discrepancy(10 * position + $0) })
        }
        var found: [DiscrepancyAnswer] = []
        var place = DiscrepancyCursor(record: 0)
        for _ in 0...sizes.reduce(0, +) {
            let filter = DiscrepancyFilter(limit: limit, after: place)
            let start = place.shown == 0 ? place.record : place.record - 1
            let page = DiscrepancyListAnswer(records.filter { $0.record > start }, filter, end: nil)
            #expect(page.discrepancies.count <= limit)
            found += page.discrepancies
            guard let next = page.next else { break }
            place = try #require(DiscrepancyCursor(text: next))
            #expect(place.text == next)
        }
        #expect(found == records.flatMap(\.shown))
    }

    @Test(arguments: ["", "a", "-1", "1.0", "1.-1", "1.2.3", "1.", "99999999999999999999"])
    func aMalformedPlaceIsRefused(text: String) {
        #expect(DiscrepancyCursor(text: text) == nil)
    }

    @Test func aSearchWithoutMatchesHasSeveralEmptyPagesAndEnds() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre, name: "kz-39-1", territory: "KZ-39")
        try await territory.start()
        let node = try #require(territory.node)
        let clerk = Caller(officer: "clerk")
        let example = try #require(node.catalogue.newest.kind("WN-1")).example
        var numbers: [String] = []
        for count in 1...12 {
            let document = example.replacingOccurrences(of: "wn1-000004", with: "wn1-\(count)")
            let outcome = try await node.submit(Array(document.utf8), kind: nil, caller: clerk)
            guard case .registered(let number, _) = outcome else {
                Issue.record("refused: \(outcome)")
                return
            }
            numbers.append(number)
        }
        try await centre.until("the centre knows all of them") {
            try await centre.node.records(RecordFilter(limit: 100)).records.count == 12
        }
        for place in [node, centre.node] {
            for isNewestFirst in [false, true] {
                let order = isNewestFirst ? numbers.reversed() : numbers
                let all = try await Self.pages(of: place, kind: "WN-1", isNewestFirst)
                #expect(all.lines == order)
                let other = try await Self.pages(of: place, kind: "CR-1", isNewestFirst)
                #expect(other.lines.isEmpty && other.pages <= 2, "records of other kinds are not read")
                let sender = try await place.records(RecordFilter(limit: 1)).records.first?.sender
                let sent = try await Self.pages(of: place, kind: nil, first: .init(sender: sender), isNewestFirst)
                #expect(sender != nil && sent.lines == order)
                // No index has an empty number.
                let none = try await Self.pages(of: place, kind: "WN-1", first: .init(numbers: [""]), isNewestFirst)
                #expect(none.lines.isEmpty && none.pages >= 4, "12 records, 3 on a page")
            }
        }
        await #expect(throws: NodeError.self) { try await node.records(RecordFilter(after: "-1", limit: 1)) }
        try await territory.stop()
        try await centre.close()
    }

    /// Reads all pages of a list.
    private static func pages(
        of node: any RunningNode, kind: String?, first: FirstDocument = .init(), _ isNewestFirst: Bool
    ) async throws -> (lines: [String], pages: Int) {
        var filter = RecordFilter(kind: kind, limit: 2, first: first)
        filter.scanned = 3
        filter.isNewestFirst = isNewestFirst
        var lines: [String] = []
        for pages in 1...100 {
            let page = try await node.records(filter)
            #expect(page.records.count <= 2)
            lines += page.records.map(\.provisional)
            guard let next = page.next else { return (lines, pages) }
            filter.after = next
        }
        Issue.record("the pages do not end")
        return (lines, 100)
    }
}
