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
        let others = ["kk/index.html", "kk/1-M/2026-10.html", "kk/DTP-1/2026-11.html", "en/1-M/2026-11.html"]
        let files = (withdrawn + others).map { ($0, Array($0.utf8)) }
        #expect(try site.write(files) == 6)
        #expect(try site.write(files) == 0, "equal files are not written again")
        #expect(try site.delete("2026-11", of: "1-M", except: ["en/1-M/2026-11.html"]) == 2)
        #expect(try site.delete("2026-11", of: "1-M", except: ["en/1-M/2026-11.html"]) == 0)
        func isThere(_ path: String) -> Bool { FileManager.default.fileExists(atPath: folder.path("open/" + path)) }
        #expect(!withdrawn.contains(where: isThere))
        #expect(others.allSatisfy(isThere))
    }

    @Test func noOldCopyOfTheListStaysAfterAFailedWrite() throws {
        let folder = try TemporaryFolder()
        let site = SiteFolder(URL(fileURLWithPath: folder.path("open"), isDirectory: true))
        // A directory in the place of the first file makes its write fail.
        let old = ["en/persons.html/x", "en/persons.csv.gz", "kk/persons.json", "ru/persons.html"]
        _ = try site.write((old + ["ru/index.html"]).map { ($0, [1]) })
        #expect(throws: (any Error).self) {
            try site.replace("persons", by: [("en/persons.html", [2]), ("ru/persons.html", [2])])
        }
        func bytes(_ path: String) -> [UInt8]? { try? TestFile.bytes(folder.path("open/" + path)) }
        #expect(old.map(bytes) == [nil, nil, nil, [2]] && bytes("ru/index.html") == [1])
    }

    @Test func thePageOfAnOffenceWithoutCasesLeavesTheDirectory() throws {
        let folder = try TemporaryFolder()
        let site = SiteFolder(URL(fileURLWithPath: folder.path("open"), isDirectory: true))
        let paths = ["en/1-M/offences/CC-99.html", "en/1-M/offences/CC-188.html", "en/1-M/2026-11.html"]
        _ = try site.write(paths.map { ($0, []) })
        #expect(try site.delete(in: ["en/1-M/offences", "en/1-M/regions"], except: [paths[1]]) == 1)
        #expect(paths.map { FileManager.default.fileExists(atPath: folder.path("open/" + $0)) } == [false, true, true])
    }
}
