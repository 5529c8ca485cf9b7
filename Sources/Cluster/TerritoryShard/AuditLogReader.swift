package import Records
import Roles
package import Storage
import StoreBase
import Wire

/// Reads a shard's audit log entries, newest first. It merges the logs of all the territory's nodes by timestamp.
package struct AuditLogReader {
    package struct Line {
        package var at: LogAddress
        /// Nil if the entry cannot be decoded.
        package var entry: Entry?
        package var salt: UInt64
    }

    /// Journal of one node: its logs from the present seat back.
    private struct Part {
        var authors: [AuthorNumber]
        var before: LogAddress?
        var addresses: ArraySlice<LogAddress> = []
        var head: Line?
    }

    private let store: TerritoryStore
    private var parts: [Part]

    package init(_ store: TerritoryStore) {
        self.store = store
        let formers = store.formers
        parts = [
            Part(authors: formers.filter { $0.kind == .continued }.map(\.author) + [store.seat.author]),
            Part(authors: formers.filter { $0.kind != .continued }.map(\.author)),
        ]
    }

    /// Returns nil after the oldest entry.
    package mutating func next() throws(StorageError) -> Line? {
        for place in parts.indices where parts[place].head == nil {
            let head = try Self.read(&parts[place], store)
            parts[place].head = head
        }
        // An entry that cannot be decoded follows the one before it at once.
        let stamps = parts.enumerated().compactMap { place, part in
            part.head.map { (place, $0.entry?.stamp.bits ?? .max) }
        }
        return stamps.max { $0.1 < $1.1 }.flatMap { parts[$0.0].head.take() }
    }

    private static func read(_ part: inout Part, _ store: TerritoryStore) throws(StorageError) -> Line? {
        while part.addresses.isEmpty, let author = part.authors.last {
            let end = part.before ?? LogAddress(author: author, index: 1 << 40 - 1)
            part.addresses = try store.journal(before: end, limit: 1_000).prefix { $0.author == author }
            part.before = part.addresses.last
            if part.addresses.isEmpty { part.authors.removeLast() }
        }
        guard let at = part.addresses.popFirst() else { return nil }
        return try line(at: at, store)
    }

    static func line(at: LogAddress, _ store: TerritoryStore) throws(StorageError) -> Line {
        let stored = try store.entry(at)
        return Line(at: at, entry: stored.flatMap { try? EntryCodec.decode($0.bytes) }, salt: stored?.nonceSalt ?? 0)
    }
}
