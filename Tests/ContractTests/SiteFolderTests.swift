import ClientCommands
import Foundation
import TestSupport
import Testing

/// Tests of the files that `product build` writes and deletes.
struct SiteFolderTests {
    @Test func aWithdrawnPeriodLeavesTheDirectoryAndOthersStay() throws {
        let folder = try TemporaryFolder()
        let site = SiteFolder(URL(fileURLWithPath: folder.path("open"), isDirectory: true))
        let withdrawn = ["kk/1-M/2026-11.html", "ru/1-M/2026-11.excel.csv"]
        let others = ["kk/index.html", "kk/1-M/2026-10.html", "kk/DTP-1/2026-11.html"]
        let files = (withdrawn + others).map { ($0, Array($0.utf8)) }
        #expect(try site.write(files) == 5)
        #expect(try site.write(files) == 0, "equal files are not written again")
        #expect(try site.read("kk/index.html") == Array("kk/index.html".utf8))
        #expect(try site.read("hidden.json") == nil)
        #expect(throws: (any Error).self, "a file that cannot be read is not missing") { try site.read("kk") }
        #expect(try site.delete("2026-11", of: "1-M") == 2)
        #expect(try site.delete("2026-11", of: "1-M") == 0)
        func isThere(_ path: String) -> Bool { FileManager.default.fileExists(atPath: folder.path("open/" + path)) }
        #expect(!withdrawn.contains(where: isThere))
        #expect(others.allSatisfy(isThere))
        #expect(try site.names().isEmpty)
        #expect(try site.write([("en/1-M/2026-11.html", []), ("en/index.html", [])]) == 2)
        #expect(try site.delete("2026-11", of: "1-M") == 1)
        #expect(try site.names() == ["1-M", "index.html"], "the folder tells that readers may have the form")
    }

    @Test func theFiguresOfEachPageAreFoundInOneLanguage() throws {
        let folder = try TemporaryFolder()
        let site = SiteFolder(URL(fileURLWithPath: folder.path("open"), isDirectory: true))
        #expect(try site.figures().isEmpty)
        let files: [SiteFolder.File] = [
            ("en/index.html", []), ("en/1-M/2026-11.parts.jsonstat.json", []), ("ru/1-M/2026-11.json", []),
            ("en/1-M/2026-11.json", [1]), ("en/11/2026-Q3.json", [2]),
        ]
        _ = try site.write(files)
        #expect(try site.figures() == [[1], [2]])
    }
}
