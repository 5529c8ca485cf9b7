package import Records
package import Storage
import Vault
import Wire

/// State of all logs that the centre has applied. Within one generation, every later state extends it.
struct Checkpoint: Equatable {
    /// Number of leaves of the tree over all logs.
    var size: UInt64
    /// Timestamp of the last entry in the centre's own log.
    var stamp: Stamp
    /// First bytes of the tree's root. Each downlink message has a checkpoint, so it must be short.
    var root: [UInt8]

    private static let rootBytes = 16
    static let byteCount = 16 + rootBytes

    var bytes: [UInt8] { bigEndianBytes(size) + bigEndianBytes(stamp.bits) + root }

    init?(_ bytes: [UInt8]) {
        guard bytes.count == Self.byteCount else { return nil }
        func number(at start: Int) -> UInt64 { bytes[start..<start + 8].reduce(0) { $0 << 8 | UInt64($1) } }
        (size, stamp, root) = (number(at: 0), Stamp(bits: number(at: 8)), Array(bytes[16...]))
        guard size > 0 else { return nil }
    }

    /// Reads the present state. Returns nil before the first entry.
    init?(_ connection: Connection) throws {
        size = try CentreMerkleTree.size(connection)
        guard size > 0 else { return nil }
        stamp = try Self.ownStamp(upTo: (1 << 40) - 1, connection)
        root = Array(try CentreMerkleTree.root(of: size, connection).bytes.prefix(Self.rootBytes))
    }

    /// Returns true if the store has all entries of this state.
    func isContained(in connection: Connection) throws -> Bool {
        try size <= CentreMerkleTree.size(connection)
            && CentreMerkleTree.root(of: size, connection).bytes.starts(with: root)
    }

    /// Returns the timestamp of the centre's last own entry up to an index.
    static func ownStamp(upTo index: EntryIndex, _ connection: Connection) throws -> Stamp {
        try connection.row(
            "SELECT bytes FROM archive WHERE at BETWEEN ? AND ? ORDER BY at DESC LIMIT 1",
            LogAddress(author: .centre, index: 0).packed, LogAddress(author: .centre, index: index).packed
        ) { try EntryCodec.decode($0.bytes(0)).stamp } ?? Stamp(bits: 0)
    }
}

/// Issues checkpoints to territories, and checks those that they return. Only the centre has the key of their HMAC, so
/// a territory cannot invent a loss.
package struct Checkpoints: Sendable {
    private let store: CentreStore
    private let key: BlindIndexKey?

    /// - Parameter authorityKey: private key of the present authority. A replaced one can be stolen.
    package init(store: CentreStore, authorityKey: String) {
        self.store = store
        key = Secret(Digest.of(Array(("esep checkpoint\n" + authorityKey).utf8)).bytes).map { BlindIndexKey($0) }
    }

    /// Returns the checkpoint of the present state; no bytes before the first entry.
    package func issue() throws(StorageError) -> [UInt8] {
        let recovery = try store.lastRecovery()
        guard let checkpoint = try store.file.read({ try Checkpoint($0) }) else { return [] }
        return authenticated(checkpoint, after: recovery)
    }

    /// Returns the entry that records a rollback, if this centre has issued the checkpoint and lacks its state.
    ///
    /// - Parameter node: name of the node that has returned the checkpoint.
    package func evidence(in shown: [UInt8], from node: String) throws(StorageError) -> ControlEntry? {
        guard let checkpoint = Checkpoint(Array(shown.prefix(Checkpoint.byteCount))) else { return nil }
        let recovery = try store.lastRecovery()
        // The time of a comparison of digests reveals nothing about the expected bytes.
        guard Digest.of(shown) == Digest.of(authenticated(checkpoint, after: recovery)),
            try !store.file.read({ try checkpoint.isContained(in: $0) })
        else { return nil }
        return .member(
            action: Rollback.action, number: UInt64(recovery?.generation ?? 0), name: node,
            address: Hex.encode(checkpoint.bytes), officer: node)
    }

    /// A void recovery can have the same generation as a valid one, so the HMAC also covers the time.
    private func authenticated(_ checkpoint: Checkpoint, after recovery: CentreStore.StoredRecovery?) -> [UInt8] {
        let history = "\(recovery?.generation ?? 0)/\(recovery?.milliseconds ?? 0)"
        return key.map { checkpoint.bytes + $0.token(history, bytes: checkpoint.bytes).bytes } ?? []
    }
}
