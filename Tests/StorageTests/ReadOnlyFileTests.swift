import Foundation
import Glibc
import Storage
import StoreFixtures
import Testing
import Vault

/// Tests of files that are opened read-only, and of reading after an unclean end.
struct ReadOnlyFileTests {
    private static let schema = Schema(kind: "test", steps: ["CREATE TABLE rows(id INTEGER PRIMARY KEY)"])

    private func open(_ path: String, steps: [String] = [], isReadOnly: Bool = false) throws(StorageError)
        -> DatabaseFile
    {
        var schema = Self.schema
        schema.steps += steps
        return try DatabaseFile(
            path: path, schema: schema, owner: Fixture.owner, durability: .durable, isReadOnly: isReadOnly)
    }

    @Test func aReadOnlyFileIncludesItsLogAndStaysUnchanged() throws {
        let scratch = try Scratch()
        let file = try open(scratch.file("live.sqlite"))
        try file.transaction { try $0.execute("INSERT INTO rows VALUES(1)") }
        try file.checkpoint()
        try file.transaction { try $0.execute("INSERT INTO rows VALUES(2)") }
        // This is the state after a crash: only the log has the second row.
        let other = try Scratch()
        for end in ["", "-wal"] {
            try FileManager.default.copyItem(
                atPath: scratch.file("live.sqlite" + end), toPath: other.file("left.sqlite" + end))
        }
        let before = try other.bytes()
        // A newer program runs its schema steps and writes.
        let seen = try open(other.file("left.sqlite"), steps: ["INSERT INTO rows VALUES(3)"], isReadOnly: true)
        #expect(try seen.countRows() == 3)
        try seen.transaction { try $0.execute("INSERT INTO rows VALUES(4)") }
        #expect(try seen.countRows() == 4)
        #expect(try seen.checkpoint() > 0)
        try seen.close()
        #expect(try other.bytes() == before)
        #expect(
            try FileManager.default.contentsOfDirectory(atPath: other.path).sorted() == [
                "left.sqlite", "left.sqlite-wal",
            ])
        // After the read-only use, the file is opened as usual.
        #expect(try open(other.file("left.sqlite")).countRows() == 2)
    }

    @Test func aReadOnlyFileWithoutALogGetsNone() throws {
        let scratch = try Scratch()
        let file = try open(scratch.file("closed.sqlite"))
        try file.transaction { try $0.execute("INSERT INTO rows VALUES(1)") }
        try file.close()
        let seen = try open(scratch.file("closed.sqlite"), isReadOnly: true)
        #expect(try seen.countRows() == 1)
        try seen.close()
        #expect(try FileManager.default.contentsOfDirectory(atPath: scratch.path) == ["closed.sqlite"])
    }

    /// An unfinished reader keeps the deleted keys in the file.
    @Test func deletedKeysHeldByAReaderAreErasedWithTheNextChange() throws {
        let scratch = try Scratch()
        let name = "bundle of keys"
        let ring = try Keyring(
            path: scratch.file("keyring.sqlite"), slot: scratch.file("epoch.slot"), owner: Fixture.owner,
            secret: [1, 2, 3], cost: KeyringTests.cost,
            draw: { count in (0..<count).map { _ in UInt8.random(in: 0...255) } })
        try ring.store([1], name: name)
        let reader = try Connection(path: scratch.file("keyring.sqlite"))
        try reader.execute("BEGIN; SELECT count(*) FROM secrets")
        #expect(throws: StorageError.notErased(file: scratch.file("keyring.sqlite"))) { try ring.remove(name) }
        #expect(try ring.secret(name) == nil)
        try reader.execute("COMMIT")
        try reader.close()
        try ring.remove(name)
        #expect(Data(try scratch.bytes()).range(of: Data(name.utf8)) == nil)
    }

    /// Returns how many pages of the first MiB of a file are in the page cache.
    private static func cachedPages(_ path: String) -> Int {
        let descriptor = Glibc.open(path, O_RDONLY)
        defer { close(descriptor) }
        guard let map = mmap(nil, 1 << 20, PROT_READ, MAP_SHARED, descriptor, 0), map != MAP_FAILED else { return -1 }
        defer { munmap(map, 1 << 20) }
        var pages = [UInt8](repeating: 0, count: 256)
        guard mincore(map, 1 << 20, &pages) == 0 else { return -1 }
        return pages.count { $0 & 1 == 1 }
    }

    /// False if the folder for temporary files is in memory. Its pages cannot be dropped from the cache.
    private static let hasDisk: Bool = {
        guard let scratch = try? Scratch() else { return false }
        let path = scratch.file("data")
        let descriptor = Glibc.open(path, O_RDWR | O_CREAT, 0o600)
        defer { close(descriptor) }
        let bytes = [UInt8](repeating: 7, count: 1 << 20)
        guard write(descriptor, bytes, bytes.count) == bytes.count, fsync(descriptor) == 0 else { return false }
        posix_fadvise(descriptor, 0, 0, POSIX_FADV_DONTNEED)
        return cachedPages(path) < 256
    }()

    @Test(.enabled(if: hasDisk, "needs temporary files on a disk"))
    func theCacheIsDroppedAfterAnUncleanEnd() throws {
        let scratch = try Scratch()
        let path = scratch.file("data")
        try Data(repeating: 7, count: 1 << 20).write(to: URL(fileURLWithPath: path))
        func hold(inOrder: Bool) throws {
            let lock = try DirectoryLock(directory: scratch.path)
            if inOrder { lock.closeInOrder() }
        }
        try hold(inOrder: true)
        #expect(Self.cachedPages(path) < 256)
        _ = try Data(contentsOf: URL(fileURLWithPath: path))
        #expect(Self.cachedPages(path) == 256)
        try hold(inOrder: false)
        #expect(Self.cachedPages(path) == 256, "the cache stays after an orderly end")
        try hold(inOrder: true)
        #expect(Self.cachedPages(path) == 0)
    }

    @Test func faultyReleasesOfSQLiteAreKnown() {
        for sound in [3_006_023, 3_044_006, 3_044_009, 3_050_007, 3_051_003, 3_052_000] as [Int32] {
            #expect(!SQLiteRelease.canLoseLog(sound), "\(sound)")
        }
        for faulty in [3_007_000, 3_040_001, 3_044_005, 3_045_000, 3_050_006, 3_051_002] as [Int32] {
            #expect(SQLiteRelease.canLoseLog(faulty), "\(faulty)")
        }
    }
}
