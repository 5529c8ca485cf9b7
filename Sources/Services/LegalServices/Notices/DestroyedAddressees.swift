import Synchronization

/// Addressees of the notices about destructions. No data lead to these persons any more, so the leader keeps name and
/// number in memory until the delivery is confirmed. They are stored nowhere, and a later leader does not know them.
package final class DestroyedAddressees: Sendable {
    private let known = Mutex<[UInt32: (addressees: [String], areSecret: Bool)]>([:])

    package init() {}

    /// Returns the addressees of a matter; nothing if they are not known.
    func addressees(of matter: UInt32) -> [String] { known.withLock { $0[matter]?.addressees ?? [] } }

    /// Returns true if the data were secret when they were destroyed.
    func areSecret(_ matter: UInt32) -> Bool { known.withLock { $0[matter]?.areSecret ?? false } }

    /// Call this after the destruction is committed.
    ///
    /// - Parameter areSecret: true if the notice could warn one of them of an open investigation.
    func keep(_ addressees: [String], areSecret: Bool, of matter: UInt32) {
        known.withLock { $0[matter] = (addressees, areSecret) }
    }

    func forget(_ matter: UInt32) { known.withLock { $0[matter] = nil } }
}
