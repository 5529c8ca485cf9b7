import Foundation
package import NodeBase
import Storage

/// Content of `store.damage`: the order to replace a damaged store by a Raft snapshot, and the count of recent repairs.
///
/// The order names the store by its inode. It therefore ends when another file takes the store's place, and a crash
/// cannot separate the two steps. A lost order is harmless, because the damage is found again.
package struct StoreRepairOrder: Codable, Equatable, Sendable {
    enum Need: String, Codable, Sendable {
        /// The member cannot run on its store, and waits for a snapshot.
        case required
        /// The member fetches a snapshot, but returns to its store if no member can send one.
        case preferred
        /// The member runs on its store until a member can send a snapshot.
        case postponed
    }

    struct Damage: Codable, Equatable, Sendable {
        var finding: String
        var inode: UInt64
        var foundSeconds: UInt64
        var need = Need.required
    }

    /// Nil while no repair is due.
    private(set) var damage: Damage?
    /// Number of repairs that followed each other within `memorySeconds`.
    private(set) var repairs = 0
    private var repairedSeconds: UInt64 = 0

    private static let memorySeconds: UInt64 = 3_600
    private static let repairsWithoutPause = 3
    private static let longestPause = Duration.seconds(600)

    /// Wait before the snapshot is requested. A failing disk must not keep the leader copying its store.
    var pause: Duration {
        guard repairs >= Self.repairsWithoutPause else { return .zero }
        return min(Self.longestPause, .seconds(5 << min(repairs - Self.repairsWithoutPause, 10)))
    }

    mutating func begin(_ damage: Damage) {
        if damage.foundSeconds > repairedSeconds + Self.memorySeconds { repairs = 0 }
        self.damage = damage
    }

    mutating func postpone() { damage?.need = .postponed }

    mutating func countAttempt(nowSeconds: UInt64) { (repairs, repairedSeconds) = (repairs + 1, nowSeconds) }
}

extension StoreRepairOrder {
    /// Stores an order for the present store.
    static func give(in directory: NodeDirectory, finding: String, need: Need = .required) throws(StorageError) {
        var order = load(directory)
        order.begin(
            Damage(
                finding: finding, inode: inode(directory.store) ?? 0, foundSeconds: SystemClock.wallSeconds, need: need)
        )
        try order.save(directory)
    }

    /// Returns the order if the damaged store is still in place. Ends an order whose store was replaced.
    package static func due(in directory: NodeDirectory) throws(NodeError) -> StoreRepairOrder? {
        let order = load(directory)
        guard let damage = order.damage else { return nil }
        guard let present = inode(directory.store), present != damage.inode else { return order }
        try end(in: directory)
        return nil
    }

    /// Ends the order, if there is one, because the store is sound again.
    static func end(in directory: NodeDirectory) throws(NodeError) {
        var order = load(directory)
        guard order.damage != nil else { return }
        var backup = LastBackup.load(directory)
        if backup.storeDamage != nil {
            backup.damage = nil
            try backup.save(directory)
        }
        order.damage = nil
        order.countAttempt(nowSeconds: SystemClock.wallSeconds)
        try NodeError.translated(order.save(directory))
    }

    private static func load(_ directory: NodeDirectory) -> StoreRepairOrder {
        let bytes = (try? directory.read(directory.storeDamage)) ?? []
        return (try? JSONDecoder().decode(Self.self, from: Data(bytes))) ?? StoreRepairOrder()
    }

    func save(_ directory: NodeDirectory) throws(StorageError) {
        guard let data = try? JSONEncoder().encode(self) else { preconditionFailure("numbers and texts are encodable") }
        try directory.write(Array(data), to: directory.storeDamage)
    }

    private static func inode(_ path: String) -> UInt64? {
        (try? FileManager.default.attributesOfItem(atPath: path))?[.systemFileNumber] as? UInt64
    }
}

extension LastBackup {
    /// Damage that the check before a backup has found in the store.
    var storeDamage: String? { damage.flatMap { $0.file == "store.sqlite" ? $0.finding : nil } }
}
