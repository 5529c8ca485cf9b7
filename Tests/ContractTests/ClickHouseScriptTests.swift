@testable import ClientCommands
import Contract
import Testing

/// Order and number of the statements for ClickHouse. `Tests/Interop/clickhouse` runs them on real engines.
struct ClickHouseScriptTests {
    private static let first: UInt64 = 1 << 29

    /// Returns the lines of a feed in which each page has one card in the first of two tables.
    private func lines(pages: UInt64, known: [UInt64: String] = [:]) -> [String] {
        var lines: [String] = []
        var script = ClickHouseScript(known: known, cluster: nil, shard: nil, run: 7) { lines.append($0) }
        while let page = script.walk.page {
            let next = max(page + 1, Self.first)
            var answer = FeedAnswer(sql: "", next: next < Self.first + pages ? next : nil, position: 9, moment: "")
            answer.layout = "aa"
            answer.digest = "aabb"
            answer.tables = (page == 0 ? ["a", "b"] : ["a"]).map {
                FeedAnswer.Table(name: $0, columns: ["page"], types: ["UInt64"], rows: page == 0 ? [] : ["(\(page))"])
            }
            script.advance(by: answer)
        }
        return lines
    }

    @Test func theNumberOfStatementsFollowsThePartitionsAndNotThePages() {
        let all = lines(pages: 25_000)
        #expect(all.count { $0.hasPrefix("ALTER TABLE `esep`.`a` REPLACE") } == 98)
        #expect(all.count < 1_600)
    }

    @Test func aKnownPageIsInvalidWhileItLeavesEveryTable() throws {
        let all = lines(pages: 1, known: [0: "aabb", Self.first: "cc"])
        let steps = [
            "(\(Self.first),'0',", "`a` REPLACE", "`b` REPLACE", "(\(Self.first),'aabb',1,", "`state` REPLACE",
        ]
        let places = steps.compactMap { step in all.firstIndex { $0.contains(step) } }
        #expect(places.count == steps.count && places == places.sorted())
        #expect(!all.contains { $0.contains("DROP TABLE") })
    }

    @Test func otherColumnsRecreateTheTablesBeginningWithTheList() {
        let drops = lines(pages: 1, known: [0: "ffbb", Self.first: "cc"]).filter { $0.contains("DROP TABLE") }
        #expect(drops.count == 4 && drops.first?.contains("`page`") == true)
    }

    @Test func textCannotEndItsQuotesOrItsLine() {
        #expect(ClickHouseText.string("Ә\\');\n") == #"'Ә\x5C\x27)\x3B\x0A'"#)
        #expect(ClickHouseText.name("a`\u{301}") == "`a\\x60\u{301}`")
    }

    @Test func eachPageBelongsToOneShard() {
        let shards = ["1/3", "2/3", "3/3"].compactMap { FeedShard($0) }
        let shares = shards.map { shard in (Self.first..<Self.first + 30).filter { shard.contains($0) } }
        #expect(shares.map(\.count) == [10, 10, 10] && Set(shares.joined()).count == 30)
        for text in ["", "1", "0/2", "3/2", "1/0", "1//2", "a/b"] { #expect(FeedShard(text) == nil, "\(text)") }
    }
}
