import Foundation
import Logging
import Storage
import TestSupport
import Testing

@testable import Node
@testable import NodeBase

/// Start of a centre whose store and forms have no page checksums.
struct StartRewriteTests {
    private let folder: TemporaryFolder
    private let directory: NodeDirectory
    private let logger = Logger(label: "test")

    init() async throws {
        folder = try TemporaryFolder()
        directory = NodeDirectory(folder.path("centre-1"))
        _ = try await LocalNodeFactory(logger: Logger(label: "test")).initCentre(
            directory: directory.root.path, name: "centre-1", listen: "127.0.0.1:1", http: nil,
            secretFile: folder.path("secret"))
        for path in [directory.store, directory.forms] { try directory.write(Self.emptyDatabase, to: path) }
    }

    /// Database of one page without reserved bytes, in SQLite's file format.
    private static var emptyDatabase: [UInt8] {
        var page = [UInt8](repeating: 0, count: 4_096)
        let header: [UInt8] = [0, 0x10, 0, 1, 1, 0, 64, 32, 32]
        page.replaceSubrange(0..<24, with: Array("SQLite format 3".utf8) + header)
        // Change counter, pages, schema format, encoding, valid counter, and an empty table of the schema.
        let fields: [Int: UInt8] = [27: 1, 31: 1, 47: 4, 59: 1, 95: 1, 100: 0x0D, 105: 0x10]
        for (offset, byte) in fields { page[offset] = byte }
        return page
    }

    private func start(freeBytes: UInt64 = 1 << 30, owner: String? = nil) throws -> OldFiles {
        var files = try OpenedFiles.open(OpenOptions(directory: directory.root.path))
        defer { try? files.keyring.close() }
        if let owner { files.configuration.place = owner }
        let old = OldFiles(directory) { _ in freeBytes }
        try StartRewrite(files, old: old, logger: logger).run()
        return old
    }

    private func checksums() throws -> [Bool] {
        try [directory.store, directory.forms].map { try PageFormat.hasChecksums($0) }
    }

    @Test func withoutSpaceTheOldFilesStayUntilALaterStart() throws {
        let cramped = try start(freeBytes: DiskSpace.needed)
        #expect(cramped.warning?.contains("store.sqlite, forms.sqlite. Free disk space") == true && !cramped.wantsTurn)
        #expect(try directory.read(directory.store) == Self.emptyDatabase)
        #expect(try start().warning == nil)
        #expect(try checksums() == [true, true])
    }

    @Test func aStartAfterRepeatedKillsServesTheOldFiles() throws {
        var history = RewriteHistory()
        for _ in 0..<RewriteHistory.interruptionLimit { history.beginAttempt() }
        try OldFiles(directory).save(history)
        #expect(try start().warning?.contains("interrupted repeatedly") == true)
        #expect(try checksums() == [false, false])
        #expect(try start().isEmpty)
    }

    @Test func aStoreThatIsRefusedKeepsAllFilesAsTheyAre() throws {
        _ = try start()
        try directory.write(Self.emptyDatabase, to: directory.forms)
        #expect(try start(owner: "another").warning?.contains("Their last rewrite failed") == true)
        #expect(try directory.read(directory.forms) == Self.emptyDatabase)
    }
}
