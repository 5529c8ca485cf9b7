import Law
package import Records
package import Storage
package import StoreBase
import Synchronization

/// Records of a kind that no edition defines, or with a block that fails to decrypt although no official order made it
/// inaccessible. Query results about persons are incomplete while any exist. Cancelled records are excluded.
///
/// The records that `UnreadableRecordRetry` tracks are replicated state. Each node also remembers its own decryption
/// failures, because corruption or a wrong keyring affects only that node.
package struct UnreadableRecords {
    let store: CentreStore

    /// Number of records that a node remembers from its own reads. Each count reads them again.
    private static let seenMost = 20
    /// Number at which the count of noted records ends.
    private static let notedMost = 100_000

    /// Remembers a record that a read could not open in full.
    func see(_ anchor: Int64) {
        store.seenUnread.withLock { if $0.count < Self.seenMost { _ = $0.insert(anchor) } }
    }

    /// Remembers a record for the status if reading it finds damage. Results that do not need it stay complete.
    func notingDamage<Value>(in anchor: Int64, _ read: () throws -> Value) throws -> Value {
        do {
            return try read()
        } catch let error as StorageError where error.isDamage {
            store.seenDamaged.withLock { if $0.count < Self.seenMost { _ = $0.insert(anchor) } }
            throw error
        }
    }

    /// True if a read of this node has failed to open a record. Otherwise only the log can change `count`.
    package var isAnySeen: Bool { store.seenUnread.withLock { !$0.isEmpty } }

    /// Returns the least number of such records. Call this after the reads of an answer.
    package func count() throws(StorageError) -> Int {
        try store.file.read { try count(CentreReading(store: store, connection: $0)) }
    }

    /// Returns their number, and names the first ones. Also tries the last record of each author, which lacks its key
    /// or edition first.
    package func list() throws(StorageError) -> UnreadableData {
        try store.file.read { connection in
            let reading = CentreReading(store: store, connection: connection)
            let newest = try connection.rows(
                """
                SELECT (SELECT MAX(at) FROM record WHERE at BETWEEN number << 40 AND number << 40 | 1099511627775)
                FROM author
                """
            ) { $0.optionalInteger(0) }
            var unread = UnreadableData()
            for anchor in store.seenDamaged.withLock({ $0 }).union(newest).sorted() {
                do {
                    _ = try reading.record(anchor)
                } catch StorageError.damaged(_, let what) {
                    unread.add("record " + reading.name(ofDamaged: anchor), .undecodable(what))
                }
            }
            let total = try count(reading)
            let noted = try connection.rows("SELECT due.record \(Self.noted) LIMIT \(UnreadableData.examplesMost)") {
                $0.integer(0)
            }
            for anchor in store.seenUnread.withLock({ $0 }).union(noted).sorted() {
                guard let record = try reading.record(anchor), let cause = cause(of: record) else { continue }
                unread.add(Self.name(of: record), cause)
            }
            unread.raise(to: total)
            return unread
        }
    }

    /// Tables and condition of the noted records.
    private static let noted = """
        FROM due CROSS JOIN record ON record.at = due.record
        WHERE due.day IN (\(DeferredWork.day.number), \(UnreadableRecordRetry.never.number))
            AND due.code = '\(DeferredWork.unread.rawValue)' AND record.state <> \(RecordStatus.cancelled.rawValue)
        """

    private func count(_ reading: CentreReading) throws -> Int {
        let connection = reading.connection
        let noted = try connection.row("SELECT COUNT(*) FROM (SELECT 1 \(Self.noted) LIMIT \(Self.notedMost))") {
            Int($0.integer(0))
        }
        var count = noted ?? 0
        for anchor in store.seenUnread.withLock({ $0 }) {
            guard let record = try reading.record(anchor), cause(of: record) != nil,
                try !isCancelled(anchor, connection)
            else {
                store.seenUnread.withLock { _ = $0.remove(anchor) }
                continue
            }
            if try !connection.holds("SELECT 1 \(Self.noted) AND due.record = ?", anchor) { count += 1 }
        }
        return count
    }

    private func isCancelled(_ anchor: Int64, _ connection: Connection) throws -> Bool {
        try connection.holds("SELECT 1 FROM record WHERE at = ? AND state = ?", anchor, RecordStatus.cancelled.rawValue)
    }

    /// Returns the reason why a record cannot be read in full; nil if it can.
    private func cause(of record: CentreReading.Record) -> UnreadableCause? {
        let catalogue = store.catalogue
        for document in record.documents {
            guard let block = document.unread.first else { continue }
            return store.opening.cause(of: block, in: document.entry, by: document.at.author, catalogue)
        }
        if record.documents.haveKind(in: catalogue) { return nil }
        return record.documents.first.map { .unknownEdition($0.entry.edition) }
    }

    private static func name(of record: CentreReading.Record) -> String {
        "record \(ConfirmedNumber(record.number).text)"
    }

    // MARK: All blocks

    /// Opens every block of all records and of the journal.
    ///
    /// - Parameter isDeleted: true for a key that this node has deleted. A restored store can be older than the act.
    package func census(
        isDeleted: (AuthorNumber, UInt64) throws -> Bool = { _, _ in false }
    ) throws(StorageError) -> BlockCensus {
        try store.file.read { connection in
            let reading = CentreReading(store: store, connection: connection)
            var census = BlockCensus()
            let records = try connection.statement("SELECT at FROM record ORDER BY at")
            while try records.next() {
                guard let record = try reading.record(records.integer(0)) else { continue }
                try add(record, to: &census, connection, isDeleted)
            }
            let journal = try connection.statement("SELECT at FROM journal ORDER BY at")
            while try journal.next() {
                try add(look: LogAddress(packed: journal.integer(0)), to: &census, reading, isDeleted)
            }
            return census
        }
    }

    private func add(
        _ record: CentreReading.Record, to census: inout BlockCensus, _ connection: Connection,
        _ isDeleted: (AuthorNumber, UInt64) throws -> Bool
    ) throws {
        var (unopened, isDamaged) = (0, !record.documents.haveKind(in: store.catalogue))
        for document in record.documents {
            let slots = document.opened.filter { !$0.isOfDestroyedPerson }.map(\.slot)
            census.add(opened: slots)
            unopened += document.entry.blocks.count - slots.count
            for block in document.unread where try !isDeleted(document.at.author, block.leaf) { isDamaged = true }
        }
        guard isDamaged, let cause = cause(of: record), try !isCancelled(record.anchor, connection) else {
            return census.skipped += unopened
        }
        census.unread.add(Self.name(of: record), cause)
    }

    private func add(
        look at: LogAddress, to census: inout BlockCensus, _ reading: CentreReading,
        _ isDeleted: (AuthorNumber, UInt64) throws -> Bool
    ) throws {
        guard case .access(let access) = try reading.entry(at).body else { return }
        let unopened = store.opening.unopened(in: access, at: at, salt: try reading.salt(of: at))
        census.opened += [access.block, access.terms].count { $0 != nil } - unopened.count
        for block in unopened {
            if try CentreErasures.isErased(block, by: at.author, reading.connection) || isDeleted(at.author, block.leaf)
            {
                census.skipped += 1
                continue
            }
            let cause = store.opening.cause(of: block, in: nil, by: at.author, store.catalogue)
            return census.unread.add("audit log entry \(at.index) of author \(at.author.number)", cause)
        }
    }
}
