import CentreState
import Consensus
import Law
import Records
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import Uplink
import Vault
import Wire

/// Keys of one simulated node: the product's keyring on the node's disk, and in memory the trees that open blocks, as
/// in `BlockOpener`.
final class NodeKeys: BlockDecryptor {
    /// Last order to delete keys that a node of the centre has carried out, with the log index of its act.
    struct Erased {
        var number: UInt64 = 0
        var index: LogIndex = 0
    }

    let keyring: Keyring
    private let trees: Mutex<[UInt32: KeyTree]>
    /// The only author whose blocks may be opened, while a restored node does not know yet whose data were destroyed.
    private let only: AuthorNumber?

    static let file = "keyring.sqlite"
    private static let slot = "epoch.slot"
    private static let seedMark = "seed "
    private static let erasedName = "erased"
    private static let asOfName = "keys as of"

    init(_ disk: DiskImage, owner: FileOwner, only: AuthorNumber? = nil) throws {
        // The cheapest cost that the product accepts. A run starts nodes hundreds of times.
        keyring = try Keyring(
            path: disk.file(Self.file), slot: disk.file(Self.slot), owner: owner,
            secret: Array(repeating: 9, count: 16),
            cost: EpochSlot.Cost(logRounds: 10, blockSize: 1, parallelism: 1)
        ) { count in (0..<count).map { _ in UInt8.random(in: .min ... .max) } }
        self.only = only
        trees = Mutex(Dictionary(uniqueKeysWithValues: try keyring.trees().map { ($0.author, $0.tree) }))
    }

    func close() throws { try keyring.close() }

    // MARK: Trees

    private static func seedName(_ author: UInt32) -> String { seedMark + "\(author)" }

    /// Stores the key tree of an author that was seated, and its seed, as `CentreKeys.plant` does. An author that ever
    /// had a tree here keeps it.
    func plant(_ author: AuthorNumber) throws {
        guard trees.withLock({ $0[author.number] == nil }) else { return }
        let seed = SimulatedKeys.seed(of: author.number)
        try keyring.store(seed.bytes, name: Self.seedName(author.number))
        try keyring.plant(author: author.number, seed: seed)
        trees.withLock { $0[author.number] = KeyTree(seed: seed) }
    }

    /// Stores keys that the centre granted. They must be durable before the entries that they open.
    func grant(_ keys: [(author: UInt32, leaf: UInt64, key: Secret)]) throws {
        guard !keys.isEmpty else { return }
        try keyring.grant(keys)
        trees.withLock { trees in
            for (author, leaf, key) in keys {
                if trees[author] == nil { trees[author] = KeyTree(nodes: []) }
                trees[author]?.grant(leaf, key)
            }
        }
    }

    /// Returns the key trees of these authors for a territory's node on a bare disk, as `CentreKeys.copy` does.
    func copy(of authors: Set<UInt32>) throws -> KeyringCopy {
        var copy = try keyring.copy { _ in false }
        copy.nodes.removeAll { !authors.contains($0.author) }
        copy.punctured.removeAll { !authors.contains($0.author) }
        return copy
    }

    /// Adds the keys to the logs that are marked with `hasKeys`, as `CentreKeys.addingKeys` does.
    func addingKeys(to logs: [TerritoryLog]) throws -> [TerritoryLog] {
        try logs.map { log in
            guard log.hasKeys else { return log }
            var log = log
            log.keys = try copy(of: [log.author]).nodes.map {
                Reseated.Key(author: $0.author, node: KeyNode(depth: $0.depth, place: $0.place, key: $0.key))
            }
            log.hasKeys = !log.keys.isEmpty
            return log
        }
    }

    /// Reads the trees of these authors again, after others have written to the keyring.
    func reload(_ authors: Set<UInt32>) throws {
        for author in authors {
            let tree = try keyring.tree(of: author)
            trees.withLock { $0[author] = tree }
        }
    }

    func merge(_ copy: KeyringCopy) throws {
        let new = try keyring.merge(copy)
        guard !new.isEmpty else { return }
        for (author, tree) in try keyring.trees() where new.contains(author) { trees.withLock { $0[author] = tree } }
    }

    // MARK: Keys from another node of the centre

    /// Stores the keys of another node of the centre, as `CentreKeys.merge` does.
    func merge(from other: NodeKeys) throws {
        let copy = try other.keyring.copy { $0.hasPrefix(Self.seedMark) }
        let asOf = try other.erased().index
        let held = Set(try keyring.trees().map(\.author))
        // First, because an interrupted call must not leave trees without the note.
        if asOf > (try missingBefore()), !Set(copy.nodes.map(\.author)).isSubset(of: held) {
            try store(Erased(index: asOf), Self.asOfName)
        }
        try merge(copy)
    }

    /// Receives trees that this node has already, as after a request for another key. Its own trees must stay as they
    /// are.
    func mergeAgain(from other: NodeKeys) throws {
        try merge(try other.copy(of: Set(try keyring.trees().map(\.author))))
    }

    /// Log index before which this node cannot open all data that the entries there describe. It must not apply them.
    func missingBefore() throws -> LogIndex { try read(Self.asOfName).index }

    // MARK: Deletions

    func erased() throws -> Erased { try read(Self.erasedName) }

    /// Carries out orders at a node of the centre, as `CentreKeys.erase` does.
    func erase(_ orders: [CentreErasures.Order], planted: PlantedNodeBug?) throws {
        guard let last = orders.last else { return }
        for (author, own) in Dictionary(grouping: orders, by: \.author).sorted(by: { $0.key < $1.key }) {
            try erase(author.number, own.map(\.leaf), planted: planted)
        }
        try store(Erased(number: last.number, index: last.index), Self.erasedName)
    }

    /// Deletes the keys of an author's blocks, and the seed from which all keys of the author follow.
    func erase(_ author: UInt32, _ leaves: [UInt64], planted: PlantedNodeBug?) throws {
        let name = Self.seedName(author)
        if planted != .seedKept, let seed = try keyring.secret(name), !seed.isEmpty {
            try keyring.store([], name: name, destroysFormer: true)
        }
        trees.withLock { trees in
            for leaf in leaves { trees[author]?.puncture(leaf) }
        }
        try keyring.puncture(author: author, leaves: leaves)
    }

    /// Number of destructions that a territory's node has confirmed.
    func confirmed() throws -> Int { Int(try read("erased matters").number) }

    func confirm(_ count: Int) throws { try store(Erased(number: UInt64(count)), "erased matters") }

    private func store(_ mark: Erased, _ name: String) throws {
        try keyring.store(bigEndianBytes(mark.number) + bigEndianBytes(mark.index.number), name: name)
    }

    private func read(_ name: String) throws -> Erased {
        guard let bytes = try keyring.secret(name) else { return Erased() }
        func value(_ part: ArraySlice<UInt8>) -> UInt64 { part.reduce(0) { $0 << 8 | UInt64($1) } }
        return Erased(number: value(bytes.prefix(8)), index: LogIndex(value(bytes.dropFirst(8))))
    }

    // MARK: Opening

    func leafKey(author: AuthorNumber, leaf: UInt64) -> Secret? {
        trees.withLock { $0[author.number]?.leafKey(leaf) }
    }

    func open(_ entry: DocumentEntry, at address: LogAddress, salt: UInt64) -> [OpenedBlock] {
        plains(of: entry, at: address, salt: salt).map { slot, plain in
            OpenedBlock(slot: slot, writes: plain.writes, content: plain.content)
        }
    }

    func plains(of entry: DocumentEntry, at address: LogAddress, salt: UInt64) -> [(slot: UInt16, plain: BlockPlain)] {
        if let only, only != address.author { return [] }
        return SimulatedKeys.plains(of: entry, at: address, salt: salt) { leafKey(author: address.author, leaf: $0) }
    }

    func open(_ entry: AccessEntry, at address: LogAddress, salt: UInt64) -> [Write]? { nil }

    func learn(_ catalogue: Catalogue) {}
}

/// Secrets that a node's keyring still has. Each is tried on a block, also a seed that was only kept by its name.
struct SurvivingKeys {
    private var trees: [UInt32: KeyTree]
    private let seeds: Set<[UInt8]>
    private let node: NodeKeys

    init(_ node: NodeKeys) throws {
        self.node = node
        trees = Dictionary(uniqueKeysWithValues: try node.keyring.trees().map { ($0.author, $0.tree) })
        seeds = Set(try node.keyring.names(withPrefix: "").compactMap { try node.keyring.secret($0) })
    }

    /// Returns true if a secret of the keyring, or a key in the memory of the node, opens this block.
    mutating func open(_ author: AuthorNumber, _ leaf: UInt64) -> Bool {
        trees[author.number]?.leafKey(leaf) != nil || node.leafKey(author: author, leaf: leaf) != nil
            || seeds.contains(SimulatedKeys.seed(of: author.number).bytes)
    }
}
