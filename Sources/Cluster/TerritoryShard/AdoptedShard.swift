package import Records
package import Roles
package import Storage
import StoreBase
package import Uplink
import Vault

/// Shard of another directory, from which `TerritoryStore.adopt` copies entries. If it has damaged pages, it returns
/// everything that is still readable.
package struct AdoptedShard {
    /// Log that the shard's node wrote or continued.
    struct Log {
        var author: AuthorNumber
        var seat: UInt32
        /// Last entry that the centre has acknowledged, and the digest after it if that is known.
        var acknowledged: EntryIndex
        var digest: Digest?
        var last: EntryIndex
    }

    /// Limits for one read.
    private static let bytesAtOnce = 1 << 20
    private static let salvagedAtOnce = 256

    /// Nil if damage prevents the opening.
    private let store: TerritoryStore?
    /// Nil unless the shard has damaged pages.
    private let salvaged: SalvagedEntries?
    /// Former logs, followed by the shard's own log.
    let logs: [Log]

    init(_ store: TerritoryStore) {
        self.store = store
        salvaged = nil
        logs = Self.logs(of: store)
    }

    /// Opens the shard of a stopped node, and changes nothing in it.
    package init(path: String, seat: TerritorySeat, formers: [FormerLog]) throws(StorageError) {
        let salvaged = try SalvagedEntries(path: path)
        let store = try Self.attempt(isDamaged: salvaged != nil) { () throws(StorageError) -> TerritoryStore? in
            try TerritoryStore(path: path, seat: seat, formers: formers, isReadOnly: true)
        }
        var logs = store.map(Self.logs(of:)) ?? Self.logs(of: seat, formers, in: salvaged)
        if let salvaged {
            // The stored state can be unreadable, or older than the last entries.
            let told = try AcknowledgedIndexFile(beside: path, isReadOnly: true).lastAcknowledged(
                by: seat.author.number)
            let own = logs.count - 1
            logs[own].last = max(logs[own].last, salvaged.last(of: seat.author), told)
        }
        self.store = store
        self.salvaged = salvaged
        self.logs = logs
    }

    private static func logs(of store: TerritoryStore) -> [Log] {
        let (state, seat) = (store.recovered, store.seat)
        // A log that another node still writes is not lost.
        let formers = state.formers.filter { $0.local > 0 && $0.kind != .partner }.map {
            Log(author: $0.author, seat: $0.seat, acknowledged: $0.held, digest: $0.digest, last: $0.local)
        }
        let own = Log(
            author: seat.author, seat: seat.seat, acknowledged: state.frontier, digest: state.frontierDigest,
            last: state.last)
        return formers + [own]
    }

    private static func logs(of seat: TerritorySeat, _ formers: [FormerLog], in salvaged: SalvagedEntries?) -> [Log] {
        let earlier = formers.map { former in
            let author = AuthorNumber(former.author)
            return Log(
                author: author, seat: former.seat, acknowledged: former.last, last: salvaged?.last(of: author) ?? 0)
        }
        return earlier + [Log(author: seat.author, seat: seat.seat, acknowledged: 0, last: 0)]
    }

    /// Last entry of the shard's own log.
    package var last: EntryIndex { logs[logs.count - 1].last }

    /// False if it is known that no quarantined entry waits to be moved.
    var mayHaveWaitingEntries: Bool { store?.recovered.aside != 0 }

    package func close() throws(StorageError) { try store?.close() }

    // MARK: Reading

    /// Returns the result of a read; nil if damaged pages prevent it. Errors of a shard without such pages are thrown.
    func read<Value>(_ body: (TerritoryStore) throws(StorageError) -> Value?) throws(StorageError) -> Value? {
        guard let store else { return nil }
        return try Self.attempt(isDamaged: salvaged != nil) { () throws(StorageError) -> Value? in try body(store) }
    }

    private static func attempt<Value>(
        isDamaged: Bool, _ body: () throws(StorageError) -> Value?
    ) throws(StorageError) -> Value? {
        do throws(StorageError) {
            return try body()
        } catch {
            switch error {
            case .damaged, .shortLog, .failed(_, _, _, .disk?):
                guard isDamaged else { throw error }
                return nil
            default: throw error
            }
        }
    }

    /// Returns consecutive entries from `first` on. Empty if the first one is lost to damage.
    ///
    /// - Parameter endsAtDigest: true to end with the first entry after which the shard has stored a digest.
    func entries(
        from first: LogAddress, through last: EntryIndex, endsAtDigest: Bool
    ) throws(StorageError) -> [[UInt8]] {
        if let store, salvaged == nil {
            let entries = try store.readLog(of: first.author, from: first.index, maximumBytes: Self.bytesAtOnce)
            guard entries.isEmpty else { return entries }
            throw .damaged(
                file: store.file.path, what: "entry \(first.index) of author \(first.author.number) is missing")
        }
        var entries: [[UInt8]] = []
        var bytes = 0
        for index in (first.index...last).prefix(Self.salvagedAtOnce) where bytes < Self.bytesAtOnce {
            let at = LogAddress(author: first.author, index: index)
            // The table comes first, because a free page can hold an entry that was replaced.
            let stored = try read { store throws(StorageError) -> [UInt8]? in
                try store.entries(from: at, count: 1).first
            }
            guard let entry = stored ?? salvaged?.entry(at) else { break }
            entries.append(entry)
            bytes += entry.count
            if endsAtDigest, try digest(after: at) != nil { break }
        }
        return entries
    }

    /// Returns the digest that the shard has stored after the last entry of a turn; nil for other entries.
    func digest(after at: LogAddress) throws(StorageError) -> Digest? {
        let bytes = try read { store throws(StorageError) -> [UInt8]? in
            try store.file.read { connection -> [UInt8]? in
                try connection.row("SELECT digest FROM chain WHERE at = ?", at.packed) { $0.bytes(0) }
            }
        }
        return bytes.flatMap { Digest($0) }
    }
}
