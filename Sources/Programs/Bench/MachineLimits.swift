import Foundation
import Storage
import Terminal
import Transport
import Vault

/// The limits of this machine: the work of a benchmark without the node, on the same bytes and rows.
///
/// Every call takes seconds of CPU or disk time. No node may work meanwhile.
enum MachineLimits {
    /// Returns the syncs per second of a file that grows by 4 KiB each time. A separate commit for each document cannot
    /// be faster.
    ///
    /// - Parameter directory: directory on the file system to measure.
    static func syncsPerSecond(in directory: String) throws(Failure) -> Double {
        let path = directory + "/syncs"
        let descriptor = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw failed("open \(path)") }
        defer {
            close(descriptor)
            unlink(path)
        }
        let page = [UInt8](repeating: 0x45, count: 4096)
        let begun = ContinuousClock.now
        var count = 0
        while ContinuousClock.now - begun < .seconds(1) {
            guard write(descriptor, page, page.count) == page.count, fdatasync(descriptor) == 0 else {
                throw failed("write and sync \(path)")
            }
            count += 1
        }
        return Double(count) / seconds(since: begun)
    }

    /// Returns the seconds that plain SQLite needs to insert all rows of a stopped node's store into an empty file with
    /// the same tables and indices, in one synced transaction. The rows are read from the system's cache.
    static func secondsToInsert(rowsOf store: String, in directory: String) throws(Failure) -> Double {
        let path = directory + "/insert.sqlite"
        defer { ScratchStore.remove(path) }
        return try stored { () throws(StorageError) in
            let file = try ScratchStore.open(path)
            let begun = ContinuousClock.now
            try file.transaction { connection in
                try connection.execute("ATTACH \(SQLText.string(store)) AS given")
                let parts = try parts(of: connection)
                // Indices are created before the rows, as in the node's own store. Creating them afterwards is cheaper.
                for part in parts { try connection.execute(part.sql) }
                for part in parts where part.isTable {
                    try connection.execute("INSERT INTO main.\"\(part.name)\" SELECT * FROM given.\"\(part.name)\"")
                }
            }
            let spent = seconds(since: begun)
            try file.close()
            return spent
        }
    }

    /// Returns the tables and indices with the SQL that created them. SQLite's internal tables have no SQL.
    private static func parts(
        of connection: Storage.Connection
    ) throws(StorageError) -> [(isTable: Bool, name: String, sql: String)] {
        let select = try connection.statement(
            """
            SELECT type = 'table', name, sql FROM given.sqlite_master
            WHERE sql IS NOT NULL AND type <> 'trigger' AND name <> 'owner' AND name NOT LIKE 'sqlite_%' ORDER BY rowid
            """)
        var found: [(isTable: Bool, name: String, sql: String)] = []
        while try select.next() { found.append((select.integer(0) == 1, select.text(1), select.text(2))) }
        return found
    }

    /// Time to compress and seal documents on one core, with one block for each document.
    struct Sealing: Sendable {
        var documents: Int
        var bytes: Int
        var packedBytes: Int
        var packSeconds: Double
        var sealSeconds: Double
    }

    /// - Parameter dictionary: dictionary for the compression of short blocks.
    static func sealing(of documents: [[UInt8]], dictionary: [UInt8]) -> Sealing {
        let prepared = LZ4Dictionary(dictionary)
        var begun = ContinuousClock.now
        let packed = documents.map { LZ4Block.compress($0, dictionary: prepared) }
        let packSeconds = seconds(since: begun)
        guard let seed = Secret((0..<Secret.byteCount).map { _ in UInt8.random(in: .min ... .max) }) else {
            preconditionFailure("a secret has \(Secret.byteCount) bytes")
        }
        var tree = KeyTree(seed: seed)
        begun = ContinuousClock.now
        var sealedBytes = 0
        for (leaf, block) in packed.enumerated() {
            let place = SealingContext(recordHigh: UInt64(leaf), recordLow: 1, author: 1, slot: 1)
            guard let key = tree.leafKey(UInt64(leaf)),
                let sealed = try? Vault.Sealing.seal(block, key: key, leaf: UInt64(leaf), salt: 7, at: place)
            else { preconditionFailure("a fresh key tree has no leaf \(leaf)") }
            sealedBytes += sealed.count
        }
        let sealSeconds = seconds(since: begun)
        precondition(sealedBytes > packed.count, "encrypting wrote \(sealedBytes) bytes for \(packed.count) blocks")
        return Sealing(
            documents: documents.count, bytes: documents.reduce(0) { $0 + $1.count },
            packedBytes: packed.reduce(0) { $0 + $1.count }, packSeconds: packSeconds, sealSeconds: sealSeconds)
    }

    private static func seconds(since begun: ContinuousClock.Instant) -> Double {
        (ContinuousClock.now - begun) / .seconds(1)
    }

    private static func stored<Value>(_ body: () throws(StorageError) -> Value) throws(Failure) -> Value {
        do throws(StorageError) {
            return try body()
        } catch {
            throw Failure("\(error)", remedy: "Give a directory with space that this user may write.")
        }
    }

    private static func failed(_ what: String) -> Failure {
        Failure(
            "The machine could not \(what): \(String(cString: strerror(errno))).",
            remedy: "Give a directory with space that this user may write.")
    }
}
