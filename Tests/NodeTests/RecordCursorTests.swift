import Contract
import NodeBase
import Records
import Testing

@testable import Node

/// Tests of the pages of a territory's list that has the logs of two nodes.
@Suite struct RecordCursorTests {
    /// Returns the page after an address of a log whose entries have these stamps.
    private func page(_ stamps: [UInt64], of author: UInt32, after: LogAddress?, limit: Int) -> RecordPage {
        let all = stamps.enumerated().map { offset, stamp in
            RecordPage.Line(
                at: LogAddress(author: AuthorNumber(author), index: UInt64(offset) + 1), stamp: Stamp(bits: stamp),
                shown: RecordListAnswer.Line(
                    number: nil, provisional: "", kind: "", territory: "", state: .registered, first: FirstDocument()))
        }
        let lines = Array(all.dropFirst(Int(after?.index ?? 0)).prefix(limit))
        return RecordPage(lines: lines, next: lines.count == limit ? lines.last?.at : nil)
    }

    @Test(arguments: 1...8) func pagesHaveEachRecordOfBothNodesOnceAndInTheOrderOfTime(limit: Int) {
        let logs: [[UInt64]] = [[1, 2, 3, 7, 11], [4, 5, 6, 8, 9, 10, 12]]
        var text: String?
        var stamps: [UInt64] = []
        for _ in 0..<20 {
            var cursor = RecordCursor(text, count: 2)
            let pages = (0...1).map { place in
                cursor.hasEnded(place)
                    ? RecordPage(lines: [])
                    : page(logs[place], of: 4 + UInt32(place), after: cursor.address(place), limit: limit)
            }
            stamps += cursor.merge(pages, limit: limit, isNewestFirst: false).map(\.stamp.bits)
            text = cursor.text
            if text == nil { break }
        }
        #expect(text == nil && stamps == Array(1...12))
    }

    @Test func theCursorOfOneNodeIsAPackedAddress() {
        var cursor = RecordCursor(nil, count: 1)
        #expect(
            cursor.merge([page([1, 2, 3], of: 4, after: nil, limit: 2)], limit: 2, isNewestFirst: false).count == 2)
        #expect(cursor.text == String(LogAddress(author: AuthorNumber(4), index: 2).packed))
    }
}
