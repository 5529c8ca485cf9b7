import Contract
import Testing

@testable import ClientCommands

struct FeedWalkTests {
    /// Feeds a list from a node with the pages 10, 20 and 30, of which 20 has changed. Returns the requested pages.
    private func feed(_ list: inout [UInt64: String], stamp: String? = "ab", lagsAt: UInt64? = nil) -> [UInt64] {
        var walk = FeedWalk(known: list)
        var asked: [UInt64] = []
        while let page = walk.page {
            asked.append(page)
            let next: UInt64? = [10, 20, 30].first { $0 > page }
            var answer = FeedAnswer(sql: "", next: next, position: page == lagsAt ? 4 : 5, moment: "")
            answer.stamp = stamp
            if list[page] == nil || page == 20 { answer.digest = list[page, default: ""] + "c" }
            if walk.query.contains(where: { $0.0 == "since" && $0.1 == "ab" }) { answer.changed = [20] }
            if let digest = answer.digest { list[page] = digest }
            walk.advance(by: answer)
        }
        if let cursor = walk.cursor { list[FeedWalk.cursorPage] = cursor }
        return asked
    }

    @Test func aCursorIsValidOnlyWithTheListThatItsFeedLeft() {
        var list: [UInt64: String] = [:]
        #expect(feed(&list) == [0, 10, 20, 30])
        for _ in 0..<2 { #expect(feed(&list) == [0, 20]) }
        for digest in [nil, "0"] {
            list[30] = digest
            #expect(feed(&list) == [0, 10, 20, 30])
        }
        list[15] = "c"
        #expect(feed(&list) == [0, 10, 15, 20, 30])
    }

    @Test func anOlderReleaseOrALaggingMemberLeavesNoCursor() {
        var list: [UInt64: String] = [:]
        _ = feed(&list, stamp: nil)
        _ = feed(&list, lagsAt: 20)
        #expect(list[FeedWalk.cursorPage] == nil)
    }
}
