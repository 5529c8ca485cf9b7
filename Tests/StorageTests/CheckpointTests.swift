import Foundation
import Storage
import StoreFixtures
import Synchronization
import Testing
import Vault

/// Tests of checkpoints while another program runs one.
struct CheckpointTests {
    private static let schema = Schema(kind: "test", steps: ["CREATE TABLE rows(id INTEGER PRIMARY KEY, bytes BLOB)"])

    private func open(_ scratch: Scratch) throws(StorageError) -> DatabaseFile {
        try DatabaseFile(
            path: scratch.file("test.sqlite"), schema: Self.schema, owner: Fixture.owner, durability: .durable)
    }

    /// An operator may run a checkpoint by hand. SQLite then answers "busy" without numbers. This was once read as
    /// "complete", which is dangerous: the Raft log is cut behind this mark.
    @Test func aCheckpointDuringAnotherOneCopiesNothing() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try file.transaction(synced: false, mark: 7) { try $0.execute("INSERT INTO rows(id) VALUES(1)") }
        let other = try Connection(path: file.path)
        let left = Mutex<[Int]>([])
        // The connection that runs the checkpoint syncs the log. It opens the file only with the first read.
        try other.execute("SELECT count(*) FROM rows")
        let gauge = SyncGauge(other.handle, ofDatabase: true) {
            let pages = (try? file.checkpoint()) ?? 0
            left.withLock { $0.append(pages) }
            #expect(file.durableMark == 0)
        }
        try other.execute("PRAGMA wal_checkpoint(PASSIVE)")
        #expect(gauge.count == 1)
        #expect(left.withLock { $0.allSatisfy { $0 > 0 } && $0.count == 1 })
        #expect(try file.checkpoint() == 0)
        #expect(file.durableMark == 7)
        try other.close()
    }
}

/// Deleted keys must leave the keyring's files before the call returns.
struct KeyringErasingTests {
    private func open(_ scratch: Scratch) throws -> Keyring {
        try Keyring(
            path: scratch.file("keyring.sqlite"), slot: scratch.file("epoch.slot"), owner: Fixture.owner,
            secret: [1, 2, 3], cost: KeyringTests.cost,
            draw: { count in (0..<count).map { _ in UInt8.random(in: 0...255) } })
    }

    /// Returns the encrypted bytes of a row.
    private func wrapped(_ scratch: Scratch, _ query: String) throws -> Data {
        let database = try Connection(path: scratch.file("keyring.sqlite"))
        defer { try? database.close() }
        return try #require(try database.row(query) { Data($0.bytes(0)) })
    }

    private func isStored(_ bytes: Data, in scratch: Scratch) throws -> Bool {
        Data(try scratch.bytes()).range(of: bytes) != nil
    }

    @Test func aRemovedSecretIsInNoFile() throws {
        let scratch = try Scratch()
        let ring = try open(scratch)
        try ring.store([UInt8](repeating: 9, count: 32), name: "bundle 1")
        let bytes = try wrapped(scratch, "SELECT wrapped FROM secrets WHERE name = 'bundle 1'")
        #expect(try isStored(bytes, in: scratch))
        try ring.remove("bundle 1")
        #expect(try !isStored(bytes, in: scratch))
        #expect(try !isStored(Data("bundle 1".utf8), in: scratch))
    }

    @Test func aPuncturedKeyIsInNoFile() throws {
        let scratch = try Scratch()
        let ring = try open(scratch)
        let seed = try #require(Secret([UInt8](repeating: 1, count: Secret.byteCount)))
        try ring.plant(author: 4, seed: seed)
        let bytes = try wrapped(scratch, "SELECT wrapped FROM nodes WHERE author = 4")
        try ring.puncture(author: 4, leaves: [1_000])
        #expect(try !isStored(bytes, in: scratch))
    }

    /// Regression: no checkpoint ran for the keyring, so its log grew with every granted key.
    @Test func theKeyringsLogDoesNotGrowWithGrantedKeys() throws {
        let scratch = try Scratch()
        let ring = try open(scratch)
        let key = try #require(Secret([UInt8](repeating: 2, count: Secret.byteCount)))
        for leaf in 0..<1_000 as Range<UInt64> { try ring.grant([(author: 9, leaf: leaf, key: key)]) }
        let size = try FileManager.default.attributesOfItem(atPath: scratch.file("keyring.sqlite-wal"))[.size]
        #expect((size as? Int ?? 0) < 2 * DatabaseFile.logStep)
    }
}
