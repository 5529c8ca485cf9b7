import Records
import Roles
import Simulation
import Uplink
import Vault

/// Identity of a territory's node: the file beside its store, which a new seat rewrites.
struct NodeIdentityFile: Equatable {
    var seat: TerritorySeat
    var formers: [FormerLog]
}

/// Expected content of a territory's disk, from the turns that were committed. The store must show the same after each
/// start. This is a value, so a copy of the disk has its own.
struct Shard {
    private(set) var seat: TerritorySeat
    /// Digest of the empty log and after each entry of the node's own log; then the entries themselves.
    private(set) var chain: [Digest]
    private(set) var appended: [AppendedEntry] = []
    /// Position up to which the downlink is stored.
    private(set) var downlink: DownlinkPosition = 0
    var numbers = NumbersOnce()
    /// Records that the node may correct, because it has their opening.
    private(set) var openings: [RecordID] = []
    private var origins: Set<Origin> = []
    /// True if the node continues the key numbers of its log, as a real one does. Older seeds keep their numbers.
    var countsLeaves = false
    private var leaves: Set<UInt64> = []

    init(_ seat: TerritorySeat) {
        self.seat = seat
        chain = [Territory.genesis(of: seat).digest]
    }

    var last: EntryIndex { EntryIndex(appended.count) }
    var digest: Digest { chain[chain.count - 1] }

    /// Begins the log of another seat over the same files.
    mutating func begin(as seat: TerritorySeat) {
        self.seat = seat
        chain = [Territory.genesis(of: seat).digest]
        appended = []
        numbers = NumbersOnce()
        origins = []
        leaves = []
    }

    /// - Returns: the entry with the digests before and after it.
    mutating func append(_ entry: AppendedEntry) throws -> WrittenLogs.Line {
        let before = digest
        chain.append(LogChain.digest(after: before, entry.bytes))
        appended.append(entry)
        note(entry)
        if countsLeaves, case .document(let document) = entry.entry.body {
            for block in document.blocks where !leaves.insert(block.leaf).inserted {
                throw Violation("keys", "author \(seat.author.number) seals two blocks with key \(block.leaf)")
            }
        }
        if let origin = entry.entry.origin, !origins.insert(origin).inserted {
            throw Violation("I4", "entry \(origin.at.index) of author \(origin.at.author.number) is moved twice")
        }
        return WrittenLogs.Line(before: before, after: digest, appended: entry)
    }

    mutating func took(_ items: [ShardChange]) {
        for item in items {
            switch item {
            case .former(let entry, _): note(entry)
            // A holder may also correct records that others opened.
            case .entry(let entry, _, _):
                note(entry)
                downlink += 1
            default: if item.isOfDownlink { downlink += 1 }
            }
        }
    }

    private mutating func note(_ entry: AppendedEntry) {
        guard case .document(let document) = entry.entry.body, document.act == .register else { return }
        if !openings.contains(document.record) { openings.append(document.record) }
    }
}

extension ShardChange {
    /// True if the item came on the downlink, which counts it.
    var isOfDownlink: Bool {
        switch self {
        case .receipts, .entry, .decision, .held, .bundleEpoch, .notice: true
        case .checkpoint, .givenUp, .former, .setAside: false
        }
    }
}
