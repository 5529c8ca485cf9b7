package import CentreState
import Consensus
package import Logging
import NodeBase
import Records
import Roles
package import Storage
import Vault
package import Wire

/// Deletes the keys of destroyed data at a centre node.
///
/// A destruction order makes the data unreadable from its log index on. The keys are deleted only once that index is
/// durable here: after a power loss the node reapplies the last entries, and those before the order need the keys.
extension CentreKeys {
    /// Last destruction order that this node has executed, with its log index.
    package struct Erased: Hashable {
        package var number: UInt64
        var index: LogIndex

        static let name = "erased"

        init(number: UInt64 = 0, index: LogIndex = 0) {
            self.number = number
            self.index = index
        }

        init(bytes: [UInt8]) {
            func value(_ part: ArraySlice<UInt8>) -> UInt64 { part.reduce(0) { $0 << 8 | UInt64($1) } }
            self.init(number: value(bytes.prefix(8)), index: LogIndex(value(bytes.dropFirst(8).prefix(8))))
        }

        var bytes: [UInt8] { bigEndianBytes(number) + bigEndianBytes(index.number) }
    }

    package func erased() throws(StorageError) -> Erased {
        try keyring.secret(Erased.name).map(Erased.init(bytes:)) ?? Erased()
    }

    /// Carries out all orders that this keyring has not seen. Call this before the node serves: the keyring can come
    /// from a backup that is older than the store.
    ///
    /// - Returns: true if the store is the older one, so that it lacks destructions.
    package func eraseMissed() throws(StorageError) -> Bool {
        let isStoreOlder = try erased().number > store.erasures.last()
        // New orders of an older store get numbers that the keyring has seen, and must be carried out all the same.
        if isStoreOlder { try keyring.store(Erased().bytes, name: Erased.name) }
        while true {
            let orders = try store.erasures.orders(after: try erased().number, limit: Self.ordersAtOnce)
            guard !orders.isEmpty else { return isStoreOlder }
            try erase(orders)
        }
    }

    static let ordersAtOnce = 1_000

    /// Deletes keys from the keyring and from memory. An interrupted call can be repeated.
    func erase(_ orders: [CentreErasures.Order]) throws(StorageError) {
        guard let last = orders.last else { return }
        for (author, own) in Dictionary(grouping: orders, by: \.author).sorted(by: { $0.key < $1.key }) {
            try dropSeed(of: author)
            let leaves = own.map(\.leaf)
            opener.puncture(author: author.number, leaves)
            try keyring.puncture(author: author.number, leaves: leaves)
        }
        try keyring.store(Erased(number: last.number, index: last.index).bytes, name: Erased.name)
    }

    /// Deletes the seed from which an author's tree was made, because all keys are derived from it. Its name stays, so
    /// that another node cannot send it again.
    private func dropSeed(of author: AuthorNumber) throws(StorageError) {
        guard let (hash, number) = try store.tokens.seed(of: author) else { return }
        let name = SeedName(tokenHash: hash, seed: number).text
        guard let seed = try keyring.secret(name), !seed.isEmpty else { return }
        try keyring.store([], name: name, destroysFormer: true)
    }
}

extension KeyringCopy {
    /// Nodes of key trees in one part. Each destroyed block adds up to 39 nodes, and a message has a limit.
    private static let nodesInPart = 50_000
    /// Largest number of parts that a joining node accepts.
    package static let mostParts = 10_000

    /// Returns the copy in parts that each fit into a message. The last part has the secrets.
    var parts: [KeyringCopy] {
        guard nodes.count + punctured.count > Self.nodesInPart else { return [self] }
        let trees = stride(from: 0, to: nodes.count, by: Self.nodesInPart).map {
            KeyringCopy(nodes: Array(nodes[$0..<min($0 + Self.nodesInPart, nodes.count)]))
        }
        let leaves = stride(from: 0, to: punctured.count, by: Self.nodesInPart).map {
            KeyringCopy(punctured: Array(punctured[$0..<min($0 + Self.nodesInPart, punctured.count)]))
        }
        return trees + leaves + [KeyringCopy(secrets: secrets)]
    }

    package init(joining parts: [KeyringCopy]) {
        self.init(
            nodes: parts.flatMap(\.nodes), punctured: parts.flatMap(\.punctured), secrets: parts.flatMap(\.secrets))
    }
}

/// Copies of the keys for other nodes of the centre.
extension CentreKeys {
    /// Adds a note of the last destruction order whose keys were deleted, and splits a large copy. Before the first
    /// destruction the copy is unchanged.
    func parted(_ copy: KeyringCopy) throws(StorageError) -> [KeyringCopy] {
        let erased = try erased()
        guard erased.number > 0 else { return [copy] }
        var last = copy
        last.secrets.append(.init(name: KeyImport.asOf, bytes: erased.bytes))
        var parts = last.parts
        guard parts.count > 1 else { return parts }
        for place in parts.indices {
            let bytes = bigEndianBytes(UInt64(place)) + bigEndianBytes(UInt64(parts.count))
            parts[place].secrets.append(.init(name: KeyImport.part, bytes: bytes))
        }
        return parts
    }
}

/// Background task that carries out the orders to delete keys at a node of the centre.
package struct KeyErasure {
    let store: CentreStore
    let node: CentreNode
    let peers: Peers
    let keys: CentreKeys
    let sender: SnapshotSender
    let logger: Logger

    package init(
        store: CentreStore, node: CentreNode, peers: Peers, keys: CentreKeys, sender: SnapshotSender, logger: Logger
    ) {
        self.store = store
        self.node = node
        self.peers = peers
        self.keys = keys
        self.sender = sender
        self.logger = logger
    }

    private var replica: ReplicaID { peers.own.replica }

    /// Polling interval for new orders.
    private static let erasurePause = Duration.milliseconds(500)

    /// Deletes the keys of destroyed data, and compacts the log through the destruction orders. A new member has no
    /// keys for the earlier entries, so it must start from a snapshot.
    func runErasures() async {
        var cut = ErasureCompaction()
        while !Task.isCancelled {
            do {
                var erased = try keys.erased()
                let orders = try store.erasures.orders(after: erased.number, limit: CentreKeys.ordersAtOnce)
                if !orders.isEmpty {
                    try keys.erase(orders)
                    erased = try keys.erased()
                    logger.notice("deleted the keys of \(orders.count) destroyed blocks")
                }
                let act = erased.index
                let isSnapshotInUse = sender.needsLog(before: act)
                if cut.isDue(through: act, isSnapshotInUse: isSnapshotInUse, isApplied: isApplied(act), now: .now) {
                    node.give(.cutLog(through: act))
                }
                if orders.count < CentreKeys.ordersAtOnce { try await Task.sleep(for: Self.erasurePause) }
            } catch is CancellationError {
                return
            } catch {
                logger.error("keys of destroyed data could not be deleted; the node tries again: \(error)")
                try? await Task.sleep(for: .seconds(5))
            }
        }
    }

    /// Returns true if each other member has applied this entry, or has applied nothing and needs a snapshot anyway.
    private func isApplied(_ index: LogIndex) -> Bool {
        let others = node.published.membership?.members.filter { $0 != replica } ?? []
        return others.allSatisfy { other in
            peers.lastState(of: other).map { $0.applied == 0 || $0.applied >= index } ?? false
        }
    }
}
