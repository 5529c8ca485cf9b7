import Contract
import Foundation
import Terminal
import TestSupport
import Testing

@testable import ClientCommands

struct ExportFileTests {
    private static let pages = zip([ExportLine.export, .record, .totals], ["1", "2", nil]).map { type, next in
        let line = type.bytes(.members(["name": .string("Ә")]))
        return ExportPage(lines: String(decoding: line, as: UTF8.self), next: next, totals: ExportTotals())
    }
    private static let whole = Data(pages.flatMap { Array($0.lines.utf8) + $0.checkpoint })

    @Test func aFileThatIsCutAtAnyByteIsContinuedToTheSameContent() throws {
        let folder = try TemporaryFolder()
        for length in 0..<Self.whole.count {
            let url = URL(fileURLWithPath: folder.path("\(length)"))
            try Self.whole.prefix(length).write(to: url)
            let file = try ExportFile(url.path)
            for page in Self.pages.dropFirst(file.cursor.flatMap { Int($0) } ?? 0) { try file.append(page) }
            #expect(try Data(contentsOf: url) == Self.whole, "\(length)")
        }
    }

    @Test func aFinishedExportAndAForeignFileStayUnchanged() throws {
        let folder = try TemporaryFolder()
        for content in [Self.whole, Data("notes\n".utf8)] {
            let url = URL(fileURLWithPath: folder.path("\(content.count)"))
            try content.write(to: url)
            #expect(throws: Failure.self) { _ = try ExportFile(url.path) }
            #expect(try Data(contentsOf: url) == content)
        }
    }

    @Test func aPartialExportEndsWithStatus2() {
        for count in [\ExportTotals.unreadable, \.arrivedMeanwhile] {
            var totals = ExportTotals()
            totals[keyPath: count] = 1
            let failure = #expect(throws: Failure.self) { try RecordExport.report(totals) }
            #expect(failure?.exit == 2)
        }
    }
}
